/* tools/command/search/dictionary.h - `fedcat dictionary`: manages the dictionaries that translate
 * queries.
 */
#ifndef TOOLS_COMMAND_SEARCH_DICTIONARY_H
#define TOOLS_COMMAND_SEARCH_DICTIONARY_H

#include "tools/command/call.h"

/* Return an exit status. */
int tools_command_dictionary_list(const struct tools_call *call);
int tools_command_dictionary_add(const struct tools_call *call);
int tools_command_dictionary_remove(const struct tools_call *call);

#endif
