/* node/http/page/fault.h - error pages.
 *
 * The explanation is a translated sentence of error.html.  It is selected from the error code and
 * the request, never from the English message, which the page shows under "Technical details".
 */
#ifndef NODE_HTTP_PAGE_FAULT_H
#define NODE_HTTP_PAGE_FAULT_H

#include "node/http/page/page.h"

/* Write the page for an HTTP status and its English message.  Sets page->search to NULL. */
void node_fault_write(struct node_page *page, unsigned status, const char *detail);

#endif
