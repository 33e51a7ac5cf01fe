/* tools/command/search/understood.h - prints how a search read its query, and what its filters
 * left out. */
#ifndef TOOLS_COMMAND_SEARCH_UNDERSTOOD_H
#define TOOLS_COMMAND_SEARCH_UNDERSTOOD_H

#include "catalog/base/value.h"
#include "tools/command/terminal.h"

/* Print "understood" and "left_out" of a search answer, or nothing if they are empty. */
void tools_understood_print(const struct tools_terminal *t, const struct catalog_value *answer);

#endif
