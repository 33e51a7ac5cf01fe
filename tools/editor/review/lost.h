/* tools/editor/review/lost.h - names the datasets that a cut-off has left without a text.
 *
 * The next publication erases such a dataset again unless it includes it
 * (catalog/ledger/log/hole.h), so both the home page and every review must say so.
 */
#ifndef TOOLS_EDITOR_REVIEW_LOST_H
#define TOOLS_EDITOR_REVIEW_LOST_H

#include "tools/editor/review/session.h"

/* Add "lost" to the view from the node's response to "revoked", which may be NULL.  Datasets that
 * the plan signs are left out, unless plan is NULL.  Returns 0, -ENOMEM. */
int editor_lost_add(struct node_view *view, const struct catalog_value *revoked,
		    const struct editor_plan *plan);

/* The same for a review, whose has_lost it sets.  If the node cannot be reached, nothing can be
 * signed either. */
int editor_lost_add_to_review(struct editor_review *review);

#endif
