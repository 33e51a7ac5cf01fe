/* tools/editor/draft/classify.h - gives each item its outcome, and installs the plan.
 * Private to this folder.
 */
#ifndef TOOLS_EDITOR_DRAFT_CLASSIFY_H
#define TOOLS_EDITOR_DRAFT_CLASSIFY_H

#include "tools/editor/draft/listings.h"
#include "tools/editor/draft/storage.h"

/* Compare the items of input, which is a producer's list or an earlier plan, with the log.  The new
 * plan is written to *ret_temporary, which the caller ends in any case, and opened as *ret_plan,
 * which the caller owns.  Returns as editor_builder_commit().
 *
 * choices, which may be NULL, have been applied to an earlier plan.  If that has the node's current
 * stamp (node/answer/compare.h), the ordinary records without a choice keep their outcomes. */
int editor_classify(struct editor_drafts *drafts, struct editor_listings *listings,
		    const struct editor_plan *input, const struct catalog_value *choices,
		    struct editor_temporary *ret_temporary, struct editor_plan **ret_plan,
		    struct node_error *ret_error);

/* Make that plan the draft's, and save the draft with the caller's other changes.  The caller holds
 * the lock. */
int editor_classify_install(struct editor_drafts *drafts, const char *id,
			    struct editor_draft *draft, struct editor_temporary *temporary,
			    const struct editor_plan *plan, struct node_error *ret_error);

/* The shortened title of a listing, which may be NULL. */
#define EDITOR_CLASSIFY_TITLE_BYTES 400
void editor_classify_title(const struct catalog_value *listing,
			   char ret_title[EDITOR_CLASSIFY_TITLE_BYTES]);

#endif
