/* tools/editor/review/unpublished.h - names the rows of a file that its draft did not publish.
 *
 * They are read from the draft's plan, so they go when that expires or an erasure removes it.
 */
#ifndef TOOLS_EDITOR_REVIEW_UNPUBLISHED_H
#define TOOLS_EDITOR_REVIEW_UNPUBLISHED_H

#include "tools/editor/review/session.h"

/* Add "unpublished", {key, all, rows, others}, to view if a published draft has such rows.  rows
 * has at most rows_max of them, or with is_paged one page of that size. */
void editor_unpublished_add(struct editor_request *request, struct node_view *view,
			    const char *draft_id, size_t rows_max, bool is_paged);

/* Add "undecided_values": the number of listings that keep a value until somebody decides. */
void editor_unpublished_add_waiting(struct editor_request *request, const char *draft_id);

#endif
