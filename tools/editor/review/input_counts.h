/* tools/editor/review/input_counts.h - what becomes of each part of a draft's file. */
#ifndef TOOLS_EDITOR_REVIEW_INPUT_COUNTS_H
#define TOOLS_EDITOR_REVIEW_INPUT_COUNTS_H

#include "tools/editor/review/session.h"

/* Add "input", for review-input.html, if the plan was made from a file or a portal. */
void editor_review_add_input_counts(struct editor_review *review);

#endif
