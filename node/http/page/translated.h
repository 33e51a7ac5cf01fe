/* node/http/page/translated.h - what a search finds by what its words are called in other
 * languages: the second list, and what was searched for. */
#ifndef NODE_HTTP_PAGE_TRANSLATED_H
#define NODE_HTTP_PAGE_TRANSLATED_H

#include "node/http/page/page.h"

/* Add to search.html's data the translations that a search used, and its second list of hits. */
void node_translated_add(struct node_page *page, const struct catalog_value *found);

#endif
