/* tools/editor/review/choices.h - saves the choices of a review.
 *
 * A button posts "choice" as "VERB LIST [NUMBER PART ID]": a list of index.h and, unless the choice
 * is for the whole list, the row's position in it, its conflict and its id.  VERB is "take" or
 * "keep" for a question, "out" or "in" for a row, and "rename" with the field "former".
 */
#ifndef TOOLS_EDITOR_REVIEW_CHOICES_H
#define TOOLS_EDITOR_REVIEW_CHOICES_H

#include "tools/editor/review/index.h"

struct editor_choice {
	char verb[8], list[EDITOR_INDEX_NAME_BYTES], number[12], part[12];
	char id[CATALOG_ID_BYTES_MAX + 1];
};

/* The posted choice; absent words are "". */
struct editor_choice editor_choices_read(const struct editor_request *request);

/* Apply the posted choices to the draft.  Leaving out a row also works from an outdated page.
 * Returns as editor_builder_choose(), or -EALREADY if none differs from the draft. */
int editor_choices_save(struct editor_review *review);

#endif
