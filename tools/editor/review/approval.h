/* tools/editor/review/approval.h - starts to publish a draft, for its review page or a token. */
#ifndef TOOLS_EDITOR_REVIEW_APPROVAL_H
#define TOOLS_EDITOR_REVIEW_APPROVAL_H

#include "tools/editor/draft/publisher.h"
#include "tools/editor/review/session.h"

/* Store the plan's files, and pass the draft to the node or to the browser, whichever has the key.
 * needs_key is false if the plan signs nothing.  Returns as editor_files_keep() and
 * editor_publisher_start(). */
int editor_approval_start(struct editor_review *review, struct editor_approval *approval,
			  bool needs_key);

#endif
