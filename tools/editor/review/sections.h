/* tools/editor/review/sections.h - the totals and the three groups of the review page. */
#ifndef TOOLS_EDITOR_REVIEW_SECTIONS_H
#define TOOLS_EDITOR_REVIEW_SECTIONS_H

#include "tools/editor/review/session.h"

/* Add the first rows of each list, or one page of the list that "?show=" selects.  With
 * "?former=ID", the new rows are offered as successors of that missing listing.  Returns 0,
 * -ENOENT, -EBADMSG, -ENOMEM.  signed_count is that of editor_plan_signed(). */
int editor_sections_add(struct editor_review *review, uint64_t signed_count);

#endif
