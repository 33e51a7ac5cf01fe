/* tools/editor/review/tabs.h - the tabs of the review page: one for each outcome, the contact
 * details, and the notes. */
#ifndef TOOLS_EDITOR_REVIEW_TABS_H
#define TOOLS_EDITOR_REVIEW_TABS_H

#include "tools/editor/review/session.h"

/* Add the counts, and one page of the tab that the query selects.  Returns 0, -ENOENT, -EBADMSG,
 * -ENOMEM. */
int editor_tabs_add(struct editor_review *review);

#endif
