/* tools/editor/review/rows.h - one row of a list of the review. */
#ifndef TOOLS_EDITOR_REVIEW_ROWS_H
#define TOOLS_EDITOR_REVIEW_ROWS_H

#include "tools/editor/review/index.h"

/* Add the data of the row at a position in a list.  Returns 0, -EBADMSG, -ENOMEM. */
int editor_review_add_row(struct editor_review *review, struct node_view *view,
			  const struct editor_index_list *list, size_t position,
			  const struct editor_item *item);

/* Whether a person can leave out the item, or include it. */
bool editor_review_may_leave_out(const struct editor_review *review,
				 const struct editor_item *item);

/* Whether the question about the conflict at part also covers the one at other.  The terms of a
 * dataset are asked about together, and with the licences and links that wait for them. */
bool editor_review_asks_together(const struct catalog_value *conflicts, size_t part, size_t other);

/* Whether the conflict at part is the first of its question. */
bool editor_review_is_question(const struct catalog_value *conflicts, size_t part);

/* Add an item's texts, and the reason why it is not published, for review-cause.html. */
void editor_review_add_cause(struct editor_review *review, struct node_view *view,
			     const struct editor_item *item);

#endif
