/* tools/editor/draft/batch.h - finds the source and rows to store with a batch that a browser
 * signed.
 *
 * A browser may send a batch long after signing it, so its draft is recognised by its entries.
 */
#ifndef TOOLS_EDITOR_DRAFT_BATCH_H
#define TOOLS_EDITOR_DRAFT_BATCH_H

#include "tools/editor/draft/drafts.h"

/* Get {[source], rows} for node_hosting_submit(), which the caller owns.  It is NULL if the bundle
 * is invalid or belongs to no approved draft.  Returns as in drafts.h and listings.h. */
int editor_batch_find_rows(struct editor_drafts *drafts, struct catalog_span bundle,
			   struct catalog_value **ret_local, struct node_error *ret_error);

/* The "publication" of the requests that sign a draft (node/source/publication.h).  The caller owns
 * it; NULL when out of memory. */
struct catalog_value *editor_batch_publication(struct editor_drafts *drafts, const char *id);

#endif
