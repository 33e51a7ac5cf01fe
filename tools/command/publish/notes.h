/* tools/command/publish/notes.h - the report's notes about input files, such as their encodings and
 * unrecognised columns.
 */
#ifndef TOOLS_COMMAND_PUBLISH_NOTES_H
#define TOOLS_COMMAND_PUBLISH_NOTES_H

#include "catalog/reader/core/types.h"
#include "tools/command/terminal.h"

/* Append a note on file to a list of them; without memory there is one less.  False if the list has
 * it already: the pages of a portal all say the same. */
bool tools_notes_add(struct catalog_value *notes, const char *file,
		     const struct catalog_reader_note *note);

/* Print them, those that say the same on one line. */
void tools_notes_show(const struct tools_terminal *t, const struct catalog_value *notes);

#endif
