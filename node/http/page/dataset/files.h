/* node/http/page/dataset/files.h - the files and services of a listing, with their download links
 * and commands.
 */
#ifndef NODE_HTTP_PAGE_DATASET_FILES_H
#define NODE_HTTP_PAGE_DATASET_FILES_H

#include "node/http/page/page.h"

/* The facts about a whole listing that decide the access to each of its files.  Finding them visits
 * all files, so a page does it once. */
struct node_files_access {
	const char *id;
	struct catalog_value *terms, *served; /* catalog/vocabulary/attached.h */
	const struct catalog_value *replaced; /* links that now lead to other bytes */
	bool all_need_sign_in;
};

/* Read them from the response to `show`, which is borrowed.  Without memory, no file is open. */
void node_files_access_init(struct node_files_access *access, const struct catalog_value *show);
void node_files_access_close(struct node_files_access *access);

/* Add the data of files.html and action.html: the distributions and services in the response
 * to `show`, and the main action of its page.  Returns whether that action is to contact the
 * publisher, because nothing leads to the data.  The columns of featured, which may be NULL, are
 * left to the section "Data". */
bool node_files_add(struct node_page *page, const struct catalog_value *show,
		    const struct node_files_access *access, const struct catalog_value *featured);

/* Add "title", the name of a distribution, for text.html. */
void node_files_add_title(const struct node_page *page, struct node_view *view,
			  const struct catalog_value *listing, const struct catalog_value *one);

/* Add the data of row-count.html for a distribution. */
void node_files_add_rows(struct node_view *view, const struct catalog_value *one);

/* Whether the link of an earlier version's file now leads to another file. */
bool node_files_is_replaced(const struct node_files_access *access,
			    const struct catalog_value *one);

/* Whether a distribution is an attached file that the inbox refuses to serve. */
bool node_files_is_withheld(const struct node_files_access *access,
			    const struct catalog_value *one);

#endif
