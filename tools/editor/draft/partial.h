/* tools/editor/draft/partial.h - records in the audit log what an incomplete attempt to publish has
 * signed.  Private to this folder.
 *
 * Only the node knows that, and only while the draft still has its plan.  So it is asked after the
 * failure, at the next start, and again before the draft is changed or discarded.
 */
#ifndef TOOLS_EDITOR_DRAFT_PARTIAL_H
#define TOOLS_EDITOR_DRAFT_PARTIAL_H

#include "tools/editor/draft/storage.h"

/* Report the event "partial" if more is signed than was reported before.  Does nothing for a draft
 * that is not partly published.  The caller does not hold the lock.  Returns 0, -EIO if the audit
 * log cannot be written, or as editor_attempt_survey(). */
int editor_partial_record(struct editor_drafts *drafts, const char *id,
			  struct node_error *ret_error);

#endif
