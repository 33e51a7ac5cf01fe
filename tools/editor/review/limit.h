/* tools/editor/review/limit.h - warns about a plan that gives a hosted member too many listings. */
#ifndef TOOLS_EDITOR_REVIEW_LIMIT_H
#define TOOLS_EDITOR_REVIEW_LIMIT_H

#include "tools/editor/review/session.h"

/* Add "listing_limit" for review-limit.html, if the plan exceeds the limit. */
void editor_limit_add(struct editor_review *review);

#endif
