/* tools/editor/review/marks.h - finds the words that differ between two texts.
 *
 * Uses the algorithm of E. Myers, "An O(ND) Difference Algorithm and Its Variations" (1986), with a
 * limit on D, so time is linear.  Beyond the limit, everything between the common beginning and the
 * common end is marked.  In scripts without spaces, each character is a word.
 */
#ifndef TOOLS_EDITOR_REVIEW_MARKS_H
#define TOOLS_EDITOR_REVIEW_MARKS_H

#include "catalog/base/buffer.h"

#define EDITOR_MARKS_EDITS_MAX 120 /* words that were removed or added */

/* The changed byte ranges of one text, in order.  They do not touch or split a character. */
struct editor_marks {
	struct {
		size_t begin, end;
	} ranges[EDITOR_MARKS_EDITS_MAX];
	size_t count;
};

/* Compare two UTF-8 texts.  Without their ranges, they are equal.  Returns 0, -ENOMEM. */
int editor_marks_find(const struct catalog_span texts[2], struct editor_marks ret_marks[2]);

#endif
