/* tools/editor/source/waiting.h - the rows of sources that wait for a decision, and the
 * restrictions that unattended runs have relaxed.
 *
 * Errors   as editor_request_ask().
 */
#ifndef TOOLS_EDITOR_SOURCE_WAITING_H
#define TOOLS_EDITOR_SOURCE_WAITING_H

#include "tools/editor/http/request.h"

#define EDITOR_WAITING_SHOWN_MAX 1000 /* rows of one source on its page */

/* Add the data of the partial "source-waiting", for the entries of source-list. */
int editor_waiting_add(struct editor_request *request, const struct catalog_value *sources,
		       size_t shown_max);

#endif
