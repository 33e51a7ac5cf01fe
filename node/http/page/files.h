/* node/http/page/files.h - the data itself: each file or service of a listing, and how to get it.
 */
#ifndef NODE_HTTP_PAGE_FILES_H
#define NODE_HTTP_PAGE_FILES_H

#include "node/http/page/page.h"

/* The distributions and services of a listing (catalog/model/listing.h); without any, where its publisher
 * shows it, or whom to ask.  member is that of an answer to `show`. */
void node_files_write(struct node_page *page, const struct catalog_value *listing,
		      const struct catalog_value *member);

#endif
