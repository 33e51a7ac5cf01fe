/* tools/editor/review/table.h - the parts of the review that describe an uploaded file.
 *
 * For example, a price list with the columns Title, Price, Margin and Remarks gets one question
 * about its remarks, shows Title and Price beside the sample, and names Margin as private.
 *
 * Invariants
 * - Every column is published, private or empty, and the page names it as such.
 * - A row or column with an open question is not in the plan, so no answer is needed to publish.
 */
#ifndef TOOLS_EDITOR_REVIEW_TABLE_H
#define TOOLS_EDITOR_REVIEW_TABLE_H

#include "tools/editor/review/session.h"

/* Add "upload", for review-answers.html, review-columns.html and review-private.html, if the draft
 * has a file.  Returns the number of its open questions. */
size_t editor_review_table_add(struct editor_review *review);

#endif
