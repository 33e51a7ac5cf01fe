/* tools/editor/draft/erased.h - removes the text of erased listings from drafts.
 *
 * A published draft loses its plan, files, listing titles and comment.  An open draft of one
 * listing is discarded.  An open draft of a file loses that file, and the listing's row is
 * rejected; an upload that may have unanswered questions is discarded instead.  The file that
 * identifies the listing is changed last, so an interrupted call can be repeated.
 *
 * Errors   -EBUSY if a draft must wait for publishing to end or for the audit log, or as
 *          in drafts.h.  The other drafts are still cleaned.
 */
#ifndef TOOLS_EDITOR_DRAFT_ERASED_H
#define TOOLS_EDITOR_DRAFT_ERASED_H

#include "node/answer/erasures.h"
#include "node/source/mentions.h"
#include "tools/editor/draft/drafts.h"

/* Clean all drafts.  *discarded is incremented for each open draft that is removed. */
int editor_erased_clean(struct editor_drafts *drafts, const struct node_erasures *set,
			size_t *discarded);

/* The same for a copy of a member's editor directory that no editor uses. */
int editor_erased_clean_copy(const char *dir, const struct node_erasures *set);

/* Clean the published drafts for the erasures in a result, before the approver sees that result.
 * The caller holds the lock. */
void editor_erased_apply_result(struct editor_drafts *drafts, const struct editor_plan *result);

/* Clean a draft that has just been published if its file still has the row of an erased listing.
 * The caller holds the lock. */
void editor_erased_clean_held(struct editor_drafts *drafts, struct editor_draft *draft,
			      const struct editor_plan *plan);

/* Whether a plan, which may be NULL, has a text that is being removed as personal data. */
bool editor_erased_mentions(struct node_mentions *mentions, const struct editor_plan *plan);

/* Clean a draft as if the items with that text were erased.  With is_in_file, it loses its files
 * in any case.  The caller holds the lock. */
int editor_erased_clean_text(struct editor_drafts *drafts, struct editor_draft *draft,
			     struct node_mentions *mentions, bool is_in_file);

#endif
