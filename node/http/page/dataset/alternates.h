/* node/http/page/dataset/alternates.h - offers search engines each language of a dataset.
 *
 * With a Chinese and an English title, PAGE?lang=zh and PAGE?lang=en are both canonical, and name
 * each other with hreflang.  PAGE is the default, and is canonical for all other languages.
 * Machine translations do not count, and a dataset that is only in English has one URL.
 */
#ifndef NODE_HTTP_PAGE_DATASET_ALTERNATES_H
#define NODE_HTTP_PAGE_DATASET_ALTERNATES_H

#include "node/http/page/page.h"

/* Add "canonical" and "alternates" for header.html.  url is the canonical URL without a query; if
 * it is empty, nothing is added.  listing may be NULL. */
void node_alternates_add(const struct node_page *page, const struct catalog_value *listing,
			 struct catalog_span url);

#endif
