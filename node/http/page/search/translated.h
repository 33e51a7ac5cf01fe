/* node/http/page/search/translated.h - the languages in which a query was searched. */
#ifndef NODE_HTTP_PAGE_SEARCH_TRANSLATED_H
#define NODE_HTTP_PAGE_SEARCH_TRANSLATED_H

#include "node/answer/control.h"
#include "node/http/page/page.h"

/* Add the data of translations.html, and set page->translations from page->highlight. */
void node_translated_add(struct node_page *page, const struct catalog_value *found);

/* Add the catalogue's main languages, as advice for a query that could not be translated. */
void node_translated_suggest(struct node_page *page, struct node_session *session);

#endif
