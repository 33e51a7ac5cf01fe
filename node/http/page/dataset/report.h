/* node/http/page/dataset/report.h - "Request access" and "Report a problem" on a listing's page. */
#ifndef NODE_HTTP_PAGE_DATASET_REPORT_H
#define NODE_HTTP_PAGE_DATASET_REPORT_H

#include "node/http/page/dataset/listing.h"

/* Add the data of report.html.  title is the listing's, or NULL. */
void node_report_add(struct node_page *page, const struct node_listing_answers *answers,
		     const char *title);

/* Likewise for access.html and contact-action.html. */
void node_report_add_request(struct node_page *page, const struct node_listing_answers *answers,
			     const char *title);

#endif
