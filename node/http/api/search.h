/* node/http/api/search.h - a search as the parameters of an HTTP request have it: read once, and
 * written again as the target of the same search with something changed, so that a URL holds all
 * of a search and every link keeps what it does not change.
 *
 * What a form without scripts cannot put into one parameter may come as several: usage as may,
 * purpose and where, bbox as west, south, east and north, time as from and to.  docs/reference/api.md lists
 * all.
 */
#ifndef NODE_HTTP_API_SEARCH_H
#define NODE_HTTP_API_SEARCH_H

#include <stdbool.h>

#include "catalog/base/buffer.h"
#include "catalog/search/index/facets.h"
#include "catalog/base/value.h"
#include "node/error.h"
#include "node/http/request.h"

/* The parameters of a search, separated by spaces: of its page and its answer, and of its feeds,
 * which have an order of their own. */
#define NODE_HTTP_SEARCH_SHARED                                                                    \
	"q " CATALOG_INDEX_FACETS_WORDS "usage may purpose where since time from to bbox west "    \
	"south east north box cursor limit lang translate literal"
#define NODE_HTTP_SEARCH_FEED_PARAMETERS NODE_HTTP_SEARCH_SHARED " partial semantic modified like"
#define NODE_HTTP_SEARCH_PARAMETERS                                                                \
	NODE_HTTP_SEARCH_SHARED " sort facets values explain like offset others"

#define NODE_HTTP_SEARCH_FIELDS     (21 + CATALOG_INDEX_FACETS_COUNT)
#define NODE_HTTP_SEARCH_PART_BYTES 128 /* of what is put together, with the NUL */

struct node_http_search {
	const char *values[NODE_HTTP_SEARCH_FIELDS]; /* NULL: not given; of the request, or below */
	char lists[NODE_HTTP_REQUEST_TARGET_MAX];    /* several values of facets, one a line */
	char usage[NODE_HTTP_SEARCH_PART_BYTES], time[NODE_HTTP_SEARCH_PART_BYTES],
		bbox[NODE_HTTP_SEARCH_PART_BYTES], since[NODE_HTTP_SEARCH_PART_BYTES];
};

/* Read; what it holds is the request's or its own: it is not to be copied.  What the values mean
 * is not looked at.  Returns 0, -EINVAL with a sentence if parts of a parameter are missing, too
 * long or there beside the whole. */
int node_http_search_read(const struct node_http_request *request,
			  struct node_http_search *ret_search, struct node_error *ret_error);

/* The value of one of the whole parameters, of a facet one a line; NULL if it is not given. */
const char *node_http_search_get(const struct node_http_search *search, const char *name);

/* Ask for other words, which are borrowed. */
void node_http_search_reword(struct node_http_search *search, const char *text);

/* Whether anything is asked for: more than a language, an order or a place in what is found. */
bool node_http_search_asks(const struct node_http_search *search);

/* Set in request, a map, what node/answer/control.h has for each parameter that is given and that
 * `op`, "search" or "changes", takes; semantic only together with partial=close or partial=all.
 * Returns 0, -EINVAL if one is no number, -ENOMEM. */
int node_http_search_fill(const struct node_http_search *search, const char *op,
			  struct catalog_value *request, struct node_error *ret_error);

/* Leave the first three quarters of the text in a request that node_http_search_fill() made, up to
 * the end of a word if there are several.  Returns false, and changes nothing, if it cannot be
 * shorter, or out of memory. */
bool node_http_search_shorten(struct catalog_value *request);

/* Write the values of a facet with one more, one a line, or without it if it is among them. Returns
 * whether it was. */
bool node_http_search_toggle(const struct node_http_search *search, const char *name,
			     const char *value, char ret_lines[NODE_HTTP_REQUEST_TARGET_MAX]);

/* A parameter to change in a target, of a facet one value a line; NULL removes it. */
struct node_http_search_change {
	const char *name, *value;
};

/* Append path, and the search as its query, with changes.  Its place (cursor, offset) and its
 * explanations are left out unless they are among the changes.  Returns 0, -ENOMEM. */
int node_http_search_target(const struct node_http_search *search, const char *path,
			    const struct node_http_search_change *changes, size_t count,
			    struct catalog_buffer *target);

/* The value of partial with which feeds and exports have the listings of a search's page: "close"
 * or "all".  NULL if the page has no such choice. */
const char *node_http_search_set(const struct node_http_search *search);

/* The same as _target() for the feed of a page: without an order, and with "since" as "modified",
 * because there "since" is when a listing came.  lang is the language that the search was asked in,
 * "" if none: a feed with a query names it, since a feed reader may prefer another. */
int node_http_search_feed(const struct node_http_search *search, const char *path, const char *lang,
			  bool is_semantic, struct catalog_buffer *target);

/* Whether a search is translated into the languages of its filter. */
bool node_http_search_is_translated(const struct node_http_search *search);

#endif
