/* node/http/page/dataset/files.h - the files and services of a listing, with their download links
 * and commands.
 */
#ifndef NODE_HTTP_PAGE_DATASET_FILES_H
#define NODE_HTTP_PAGE_DATASET_FILES_H

#include "node/http/page/page.h"

/* Add the data of files.html and action.html: the distributions and services of a listing
 * (catalog/model/listing.h), and the main action of its page. */
void node_files_add(struct node_page *page, const struct catalog_value *listing);

#endif
