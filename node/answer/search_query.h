/* node/answer/search_query.h - the request of a search (node/answer/control.h) as catalog/search/index wants it. */
#ifndef NODE_ANSWER_SEARCH_QUERY_H
#define NODE_ANSWER_SEARCH_QUERY_H

#include "catalog/search/query/index.h"
#include "catalog/search/translate/known.h"
#include "node/answer/control.h"

#define NODE_SEARCH_LISTS_BYTES 8192

struct node_search_query {
	struct catalog_query query; /* borrows from the request and from this: not to be copied */
	struct catalog_words_known known;
	char usage[80];
	char lists[NODE_SEARCH_LISTS_BYTES]; /* several values of facets, one a line */
	size_t lists_len;
	uint64_t deadline_ms; /* of the monotonic clock */
};

/* Read a request; what it says is borrowed.  Returns 0, -ENOENT (no such member), -EINVAL, -E2BIG,
 * each with a sentence. */
int node_search_query_read(const struct node_control_options *options,
			   const struct catalog_value *request, struct node_search_query *ret_query,
			   struct node_error *ret_error);

/* Return the meaning of the field "partial" if it is no, close or all. */
enum catalog_query_partial node_search_query_partial(const struct catalog_value *request,
						     enum catalog_query_partial otherwise);

/* Set query->since from the date in a field, or to 0 without one.  Returns 0, -EINVAL. */
int node_search_query_date(const struct catalog_value *request, const char *key,
			   struct catalog_query *query, struct node_error *ret_error);

#endif
