/* tools/editor/source/fetch.h - drafts whose file the harvester fetches from a portal,
 * or that an earlier upload has kept. */
#ifndef TOOLS_EDITOR_SOURCE_FETCH_H
#define TOOLS_EDITOR_SOURCE_FETCH_H

#include "tools/editor/draft/drafts.h"
#include "tools/editor/http/request.h"

/* Create a draft for a source, of which only name, title and portal are used.  Returns as
 * editor_drafts_create(). */
int editor_fetch_create(struct editor *editor, const struct catalog_value *source, const char *user,
			char ret_id[EDITOR_DRAFT_ID_BYTES], struct node_error *ret_error);

/* Make a new draft of the file that a source's last run read, and redirect to it.  If the editor no
 * longer has that file, or never had it, ask for it. */
int editor_fetch_reopen(struct editor_request *request, const struct catalog_value *source);

/* /drafts/ID/fetching requests the pages, waits for them and has them read.  A POST retries after a
 * failure. */
int editor_fetch_handle(struct editor_request *request);

#endif
