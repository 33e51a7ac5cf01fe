/* tools/editor/draft/plan_item.h - converts between the stored items of a plan and the node's items
 * and outcomes (node/item/).  Nothing else in the editor does.  Private to this folder.
 */
#ifndef TOOLS_EDITOR_DRAFT_PLAN_ITEM_H
#define TOOLS_EDITOR_DRAFT_PLAN_ITEM_H

#include "node/item/item.h"
#include "node/item/outcome.h"
#include "tools/editor/draft/plan_file.h"

enum editor_purpose {
	EDITOR_TO_REVIEW,
	/* The others are for an approved plan. */
	EDITOR_TO_PUT,   /* sign the item's listing, and store its row */
	EDITOR_TO_CHECK, /* any other item; a withdrawal is also signed in this form */
	EDITOR_TO_STORE, /* only the row, whatever the newest entry is */
};

/* Whether the item is a record that is not public. */
static inline bool editor_item_is_hidden(const struct editor_item *item)
{
	return item->action == EDITOR_ACTION_HIDE || item->action == EDITOR_ACTION_STAY;
}

/* Store a reader's record (node/item/record.h) in an item, which borrows from it. */
void editor_plan_item_make(const struct node_item *record, struct editor_item *item);

/* The node's item for one whose action is not EDITOR_ACTION_FIXED.  It borrows from the plan, and
 * from *ret_decoded, which the caller frees.  Returns 0, -EBADMSG, -ENOMEM. */
[[nodiscard]] int editor_plan_item_ask(const struct editor_plan_summary *summary,
				       const struct editor_item *item, enum editor_purpose purpose,
				       struct node_item *ret_item,
				       struct catalog_value **ret_decoded);

/* Reject an item for a problem, which is borrowed and may be NULL.  plan.h has the kinds. */
void editor_plan_item_reject(struct editor_item *item, const char *kind,
			     const struct catalog_problem *problem);

/* Room for the spans of an item that has taken an outcome.  {0} is empty. */
struct editor_plan_item_room {
	struct catalog_buffer listing, conflicts, paths;
};

/* Give an item the outcome of its review, in which an outdated Undo becomes held.  The item then
 * borrows from that and from room.  Returns 0, -ENOMEM. */
[[nodiscard]] int editor_plan_item_take(const struct editor_plan_summary *summary,
					struct editor_item *item, struct node_outcome *outcome,
					struct editor_plan_item_room *room);

#endif
