/* tools/editor/review/customers.h - counts the granted access requests of datasets that are about
 * to be withdrawn or erased.
 *
 * Both functions add the data of review-customers.html to the request's view.  They add no personal
 * data, because the user may be unable to read requests.  An unreadable inbox prevents nothing.
 */
#ifndef TOOLS_EDITOR_REVIEW_CUSTOMERS_H
#define TOOLS_EDITOR_REVIEW_CUSTOMERS_H

#include "tools/editor/review/session.h"

/* Count them for one listing. */
void editor_customers_add_listing(struct editor_request *request, const char *id);

/* Count them for the listings that a review's plan removes. */
void editor_customers_add_plan(const struct editor_review *review);

#endif
