/* tools/editor/draft/revision.h - prepares a plan for another comparison, with the current settings
 * of its source and the choices of a review.  Private to this folder.
 */
#ifndef TOOLS_EDITOR_DRAFT_REVISION_H
#define TOOLS_EDITOR_DRAFT_REVISION_H

#include "tools/editor/draft/classify.h"

/* As editor_classify(), for an earlier plan.  choices are those of editor_builder_choose(), or
 * NULL. */
int editor_revision_classify(struct editor_drafts *drafts, struct editor_listings *listings,
			     const struct editor_plan *plan, const struct catalog_value *choices,
			     struct editor_temporary *ret_temporary, struct editor_plan **ret_plan,
			     struct node_error *ret_error);

/* The choices made in the earlier plan of a file that still apply to its new plan, in the form of
 * editor_builder_choose().  The caller owns them; NULL when out of memory. */
struct catalog_value *editor_revision_recall(const struct editor_plan *earlier,
					     const struct editor_plan *plan);

#endif
