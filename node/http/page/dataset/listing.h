/* node/http/page/dataset/listing.h - the page of one dataset: files, description, citation, history
 * and provenance.
 */
#ifndef NODE_HTTP_PAGE_DATASET_LISTING_H
#define NODE_HTTP_PAGE_DATASET_LISTING_H

#include "node/http/page/page.h"

/* The inputs of the page: responses of node/answer/control.h (all but show may be NULL) and the
 * dataset's citation. */
struct node_listing_answers {
	const struct catalog_value *show, *history, *like; /* like: a search for similar datasets */
	const char *cite;
	const struct catalog_value *member; /* the response to `member` */
	const char *base;                   /* the URL of this node; "" or NULL: not known */
	bool is_local;                      /* for node_preview_add() */
	struct catalog_buffer *policy;      /* likewise */
};

void node_listing_write(struct node_page *page, const struct node_listing_answers *answers);

/* Add only the data of listing.html, for a page that includes it as a preview.  Returns whether
 * the main action is to contact the publisher. */
bool node_listing_add(struct node_page *page, const struct node_listing_answers *answers);

/* Render the page of a withdrawn listing, with the author, time and reason of the withdrawal. */
void node_listing_write_gone(struct node_page *page, const struct node_listing_answers *answers);

/* Render the page of a cited version that is not stored.  show is the response to `show` about the
 * current version or the withdrawal, and NULL if there is neither. */
void node_listing_write_lost(struct node_page *page, const struct catalog_value *show);

#endif
