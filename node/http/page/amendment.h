/* node/http/page/amendment.h - the data of the partials "amendment" and "rules". */
#ifndef NODE_HTTP_PAGE_AMENDMENT_H
#define NODE_HTTP_PAGE_AMENDMENT_H

#include "node/http/page/page.h"

enum node_amendment_detail {
	NODE_AMENDMENT_BRIEF,  /* one line for each of the first changes */
	NODE_AMENDMENT_LINES,  /* one line for every change */
	NODE_AMENDMENT_PUBLIC, /* everything except the ids and reasons of delistings */
	NODE_AMENDMENT_FULL,
};

/* Add "amendment", "note" and "objections" to view, from a map with the fields of
 * node/motion/description.h and node/answer/remarks.h. */
void node_amendment_add(struct node_page *page, struct node_view *view,
			const struct catalog_value *description, enum node_amendment_detail detail);

/* The same, with only the changes that affect a member. */
void node_amendment_add_about(struct node_page *page, struct node_view *view,
			      const struct catalog_value *description,
			      enum node_amendment_detail detail, const char *member);

/* Add "amendments" to the page: the most recent ones, newest first.  Only the one that the
 * parameter "amendment" names lists all its changes. */
void node_amendment_add_history(struct node_page *page);

/* Add the data of "rules", from the description of a profile. */
void node_amendment_add_rules(struct node_view *view, const struct catalog_value *profile);

#endif
