/* node/http/page/fault.h - the error page, with the problem and the next step. */
#ifndef NODE_HTTP_PAGE_FAULT_H
#define NODE_HTTP_PAGE_FAULT_H

#include "node/http/page/page.h"

/* Write the page for an HTTP status and its English message.  Sets page->search to NULL. */
void node_fault_write(struct node_page *page, unsigned status, const char *detail);

#endif
