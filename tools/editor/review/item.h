/* tools/editor/review/item.h - the pages about one item of a plan, which "?id=" selects.  The
 * functions return as a handler does. */
#ifndef TOOLS_EDITOR_REVIEW_ITEM_H
#define TOOLS_EDITOR_REVIEW_ITEM_H

#include "tools/editor/review/session.h"

/* All its changes, unabridged. */
int editor_item_write_changes(struct editor_review *review);

/* Its public page, made with the portal's templates from the bytes that would be signed.  An item
 * without such bytes, such as a withdrawal, is shown as it is now. */
int editor_item_write_preview(struct editor_review *review);

/* Add the data of that page's listing.html to view.  Returns 0 or a negative errno. */
int editor_item_add_preview(struct editor_review *review, struct node_view *view,
			    const struct editor_item *item);

#endif
