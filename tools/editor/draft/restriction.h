/* tools/editor/draft/restriction.h - reduces the plan of a list to its restrictions. */
#ifndef TOOLS_EDITOR_DRAFT_RESTRICTION_H
#define TOOLS_EDITOR_DRAFT_RESTRICTION_H

#include "tools/editor/draft/drafts.h"

/* Replace a draft's plan with one that publishes nothing new.  It still withdraws private rows,
 * signs stricter terms and stores the open questions.  The other changes are not remembered as
 * refused, so the source's next file brings them again.  Returns as editor_builder_commit(). */
int editor_restriction_apply(struct editor_drafts *drafts, const char *id,
			     struct node_error *ret_error);

#endif
