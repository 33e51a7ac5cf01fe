/* node/http/page/dataset/facts.h - the metadata section of a listing's page: publisher, place,
 * period, terms and subjects.
 */
#ifndef NODE_HTTP_PAGE_DATASET_FACTS_H
#define NODE_HTTP_PAGE_DATASET_FACTS_H

#include "node/http/page/page.h"

/* Add three lists for fact.html: "summary" for below the title, "legal" for the terms, and "facts"
 * for the rest.  show is the response to "show"; details are the member's, or NULL. */
void node_facts_add(struct node_page *page, const struct catalog_value *show,
		    const struct catalog_value *details);

/* Add "contacts", for contacts.html. */
void node_facts_add_contacts(struct node_view *view, const struct catalog_value *contacts);

#endif
