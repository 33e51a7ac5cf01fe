/* tools/command/remote/search.h - sends a search to the node at --url or FEDCAT_URL.
 *
 * The node's federation is checked, but search results have no proof.
 */
#ifndef TOOLS_COMMAND_REMOTE_SEARCH_H
#define TOOLS_COMMAND_REMOTE_SEARCH_H

#include "tools/command/call.h"

/* Answer the control request "search".  The caller owns *ret_answer, whose lists and maps have the
 * expected types and whose texts are untrusted.  Returns 0, or an exit status after printing the
 * error. */
int tools_remote_search_ask(const struct tools_call *call, const struct catalog_value *request,
			    struct catalog_value **ret_answer);

#endif
