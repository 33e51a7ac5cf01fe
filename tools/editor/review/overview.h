/* tools/editor/review/overview.h - the review page of a draft that is not published. */
#ifndef TOOLS_EDITOR_REVIEW_OVERVIEW_H
#define TOOLS_EDITOR_REVIEW_OVERVIEW_H

#include "tools/editor/draft/proposal.h"
#include "tools/editor/review/session.h"

/* Write the page of a draft that has a plan.  The forms keep the values of a POST.  mistake is "",
 * the form field that is wrong ("number", "comment"), or "nothing" to publish.  Returns as a
 * handler does. */
int editor_overview_write(struct editor_review *review, const char *mistake);

/* Whether the user may discard the draft: its authors and approvers may. */
bool editor_overview_may_discard(const struct editor_review *review);

/* Whether publishing with these choices would erase, and the user's account may not do so yet. */
bool editor_overview_delays_erasure(const struct editor_review *review,
				    struct editor_proposal choices);

/* The choices in a posted form. */
struct editor_proposal editor_overview_read_choices(const struct editor_request *request);

#endif
