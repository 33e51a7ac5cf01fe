/* node/http/page/past.h - the versions of a dataset in words: when it was listed, what changed, why
 * it went. */
#ifndef NODE_HTTP_PAGE_PAST_H
#define NODE_HTTP_PAGE_PAST_H

#include "node/http/page/page.h"

/* Add the data of history.html; history is the response to "history". */
void node_past_add(struct node_page *page, const struct catalog_value *history);

#endif
