/* node/http/page/terms.h - the localised answer to "May I use it?". */
#ifndef NODE_HTTP_PAGE_TERMS_H
#define NODE_HTTP_PAGE_TERMS_H

#include "node/http/page/page.h"

/* Add and return "use", for availability.html and use.html: the answer in the `use` of a hit or
 * listing (node/answer/control.h).  If use is NULL, it is false and the result is NULL. */
struct node_view *node_terms_add_use(const struct node_page *page, struct node_view *view,
				     const struct catalog_value *use);

/* Add the same with the reason, purposes and conditions, for terms-summary.html and terms.html.
 * use must be the answer for listing. */
void node_terms_add_statement(struct node_page *page, struct node_view *view,
			      const struct catalog_value *use, const struct catalog_value *listing);

/* Add the data of use-reason.html from `because`, which may be NULL. */
void node_terms_add_reason(struct node_view *view, const struct catalog_value *because);

/* Return the English label for `value`, as in the translation table; NULL if there is none. */
const char *node_terms_english(const char *value);

#endif
