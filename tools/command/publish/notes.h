/* tools/command/publish/notes.h - the report's notes about input files, such as their encodings and
 * unrecognised columns.
 */
#ifndef TOOLS_COMMAND_PUBLISH_NOTES_H
#define TOOLS_COMMAND_PUBLISH_NOTES_H

#include "catalog/base/value.h"
#include "tools/command/terminal.h"

/* Print the notes, combining identical ones on one line. */
void tools_notes_show(const struct tools_terminal *t, const struct catalog_value *notes);

#endif
