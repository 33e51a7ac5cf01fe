/* node/http/export/item.h - prepares a listing for the exporters (catalog/export/item.h), with its
 * URLs and timestamps on this node.
 */
#ifndef NODE_HTTP_EXPORT_ITEM_H
#define NODE_HTTP_EXPORT_ITEM_H

#include "catalog/base/date.h"
#include "catalog/export/cite.h"
#include "catalog/export/export.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/model/name.h"
#include "node/http/route.h"

struct node_http_item {
	struct catalog_export_item item; /* points into the other fields */
	int64_t taken_s;
	struct catalog_name name;
	char taken[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_buffer iri, page, email, landing_page;
	struct catalog_buffer path;    /* "MEMBER/ID", as in URLs */
	struct catalog_value *links;   /* receipt and log */
	struct catalog_value *listing; /* owned listing, or the response with it; may be NULL */
};

/* The base for names and links. */
struct node_http_item_place {
	const struct catalog_charter *charter;
	const char *site; /* "": no public URL */
};

/* Prepare the listing that an entry publishes.  The caller releases ret_item with
 * node_http_item_close().
 * Returns 0, -ENOENT for a withdrawal, a removed member or an invalid listing, -ENOMEM. */
int node_http_item_read(const struct node_http_item_place *place,
			const struct catalog_arrival *arrival, struct node_http_item *ret_item);

/* Prepare the listing named by the request path, even if its id ends with the suffix of the path
 * template.  Returns 0, -ENOENT, -ENODATA if it was withdrawn, or as node_control_handle(). */
int node_http_item_find(struct node_http_context *context, struct node_http_item *ret_item,
			struct node_error *ret_error);

/* Prepare the listing in a `show` response, from which ret_item borrows.
 * Returns 0, -ENODATA, -ENOMEM, -EIO. */
int node_http_item_of(struct node_http_context *context, const struct catalog_value *show,
		      struct node_http_item *ret_item);

/* Add where a harvested copy tells its readers to ask: the member's email address and, for closed
 * or sold data without a landing page, its page on the member's site.  local is this node's URL.
 * Returns 0, -ENOMEM, -EIO. */
int node_http_item_add_contacts(struct node_http_item *item, struct catalog_txn *txn,
				const struct catalog_charter *charter, const char *local);

/* Append the citation of an item.  If the node has no public URL, it links to the one that the
 * client used.  Returns 0, -ENOMEM. */
int node_http_item_cite(const struct node_http_context *context, struct node_http_item *item,
			enum catalog_export_cite_style style, struct catalog_buffer *text);

/* If node_http_item_find() took the route's suffix as part of the id, and the client prefers
 * another format than that suffix names, redirect to the listing's IRI.  Returns 1 after a
 * redirect, 0 if none is needed, -E2BIG, -ENOMEM. */
int node_http_item_redirect(struct node_http_context *context, const struct node_http_item *item,
			    struct node_http_reply *reply);

void node_http_item_close(struct node_http_item *item);

/* Interpret the result r of a listing's conversion.  Returns 0, -ENOMEM, or -ENOENT if the listing
 * is at fault.  Its name is then logged, and the caller continues without it.  log may be NULL. */
int node_http_item_result(const struct node_http_item *item, int r, struct node_log *log);

/* Append a listing to a converted export, or skip it as above.  Returns 0, -ENOMEM. */
int node_http_item_export(const struct node_http_item *item, struct catalog_export *export,
			  struct node_log *log, struct catalog_buffer *buffer);

#endif
