/* node/http/page/names.h - localised names of facet values: "KE" is Kenya, "heal" is Health. */
#ifndef NODE_HTTP_PAGE_NAMES_H
#define NODE_HTTP_PAGE_NAMES_H

#include "node/http/page/page.h"

/* Return the name of a facet's value, borrowed or in room; value itself if it has no other. */
const char *node_names_of(struct node_page *page, const char *facet, const char *value,
			  char room[NODE_LOCALE_NAME_BYTES]);

/* The name of a member's sector, borrowed.  Sectors are the same if these differ only in case. */
const char *node_names_sector(const struct node_page *page, const char *value);

/* Add the name of a facet's value to a view; "" for the value "". */
void node_names_add(struct node_page *page, struct node_view *parent, const char *key,
		    const char *facet, const char *value);

/* Add the data of sector.html under key, or to parent itself if key is NULL.  A sector in another
 * script than the page's also gets the name of the industry that it is recognised as. */
void node_names_add_sector(struct node_page *page, struct node_view *parent, const char *key,
			   const char *sector);

/* Add the data of monogram.html. */
void node_names_add_monogram(struct node_view *view, const char *name, const char *title);

/* Add and return the data of by.html and monogram.html for the member with this short name. */
struct node_view *node_names_add_member(struct node_page *page, struct node_view *parent,
					const char *key, const char *name);

/* Return "Updated daily" for the term "daily" of catalog_frequency_find(), in the reader's
 * language. */
const char *node_names_update_phrase(const struct node_page *page, const char *term);

#endif
