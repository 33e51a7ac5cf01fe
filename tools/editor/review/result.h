/* tools/editor/review/result.h - the page of a published draft, and its receipts.  The functions
 * return as a handler does. */
#ifndef TOOLS_EDITOR_REVIEW_RESULT_H
#define TOOLS_EDITOR_REVIEW_RESULT_H

#include "tools/editor/review/session.h"

int editor_result_write(struct editor_review *review);

/* Send the receipt for the entry that the draft signed for "?id=", even if a newer one exists. */
int editor_result_send_receipt(struct editor_review *review);

#endif
