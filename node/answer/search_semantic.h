/* node/answer/search_semantic.h - supplies a search with the vectors of its query and the listings.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef NODE_ANSWER_SEARCH_SEMANTIC_H
#define NODE_ANSWER_SEARCH_SEMANTIC_H

#include <stdint.h>

#include "catalog/search/query/index.h"
#include "catalog/search/semantic/vector.h"
#include "node/answer/control.h"

struct node_search_semantic {
	const struct catalog_query *query; /* borrowed */
	struct node_cache *cache;          /* NULL unless the query has a vector */
	struct catalog_vector vector;
	bool is_wanted;
	bool is_unavailable; /* the service is busy or down */
	bool is_preparing;   /* over a tenth of the listings await a vector */
	double cosine_min;   /* as in the query */
	uint64_t pending;
};

/* Get the query's vector, if the request has semantic=yes and a vector can be used.  The caller
 * must have no transaction.  Returns 0, -ENOMEM, -EIO, or -EAGAIN as node_embedder_query(). */
int node_search_semantic_init(const struct node_control_options *options,
			      const struct catalog_value *request,
			      const struct catalog_query *query,
			      struct node_search_semantic *ret_semantic,
			      struct node_error *ret_error);

/* Search like catalog_index_find(). */
int node_search_semantic_find(const struct node_search_semantic *semantic, struct catalog_txn *txn,
			      struct catalog_found *ret_found, const char **ret_why);

/* Add "semantic" to a response, if it was requested or the cursor is that of a semantic search.
 * For a page, it has "preparing", or else "unavailable" if the model gave no vector. */
void node_search_semantic_report(const struct node_search_semantic *semantic,
				 const struct catalog_found *found, struct catalog_value **fields);

#endif
