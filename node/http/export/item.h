/* node/http/export/item.h - prepares a listing for the exporters (catalog/export/item.h), with its
 * URLs and timestamps on this node.
 */
#ifndef NODE_HTTP_EXPORT_ITEM_H
#define NODE_HTTP_EXPORT_ITEM_H

#include "catalog/base/date.h"
#include "catalog/export/item.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/model/name.h"
#include "node/http/route.h"

struct node_http_item {
	struct catalog_export_item item; /* points into the rest */
	int64_t taken_s;
	struct catalog_name name;
	char taken[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_buffer iri, page;
	struct catalog_buffer path;    /* "MEMBER/ID", as it stands in URLs */
	struct catalog_value *links;   /* receipt and log */
	struct catalog_value *listing; /* its own, or the answer that it is in; may be NULL */
};

/* Where names and links lead. */
struct node_http_item_place {
	const struct catalog_charter *charter;
	const char *site; /* "": there is no address for others */
};

/* Tell of the listing that an entry puts.  The caller ends ret_item with node_http_item_close().
 * Returns 0, -ENOENT if it is none: a withdrawal, a member that is gone, what is no valid listing;
 * -ENOMEM. */
int node_http_item_read(const struct node_http_item_place *place,
			const struct catalog_arrival *arrival, struct node_http_item *ret_item);

/* Tell of the listing that a request's path names; one whose id ends as the path's template does is
 * found, too.  Returns 0, -ENOENT, -ENODATA if it was withdrawn, or as node_control_handle(). */
int node_http_item_find(struct node_http_context *context, struct node_http_item *ret_item,
			struct node_error *ret_error);

/* The same of an answer to `show`, from which ret_item borrows.  Returns 0, -ENODATA, -ENOMEM,
 * -EIO.
 */
int node_http_item_of(struct node_http_context *context, const struct catalog_value *show,
		      struct node_http_item *ret_item);

/* If node_http_item_find() took the route's suffix as part of the id, and the client prefers
 * another format than that suffix names, redirect to the listing's IRI.  Returns 1 after a
 * redirect, 0 if none is needed, -E2BIG, -ENOMEM. */
int node_http_item_redirect(struct node_http_context *context, const struct node_http_item *item,
			    struct node_http_reply *reply);

void node_http_item_close(struct node_http_item *item);

#endif
