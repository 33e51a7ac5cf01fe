#include "node/answer/search_semantic.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/query/semantic.h"
#include "catalog/search/semantic/nonsense.h"
#include "node/answer/answer.h"
#include "node/semantic/cache.h"
#include "node/semantic/embedder.h"

/* Even offset=0 excludes vectors, because the client's next page would use words alone. */
static bool needs_vector(const struct catalog_value *request, const struct catalog_query *query)
{
	return query->cursor == NULL && catalog_value_get(request, "offset") == NULL &&
	       strcmp(catalog_value_get_text(request, "translate"), "only") != 0 &&
	       catalog_index_semantic_applies(query) && !catalog_nonsense_is(query->text, false);
}

int node_search_semantic_init(const struct node_control_options *options,
			      const struct catalog_value *request,
			      const struct catalog_query *query,
			      struct node_search_semantic *ret_semantic,
			      struct node_error *ret_error)
{
	struct node_cache_status status;
	struct catalog_txn *txn;
	int r;

	ret_semantic->query = query;
	ret_semantic->cache = NULL;
	ret_semantic->pending = 0;
	ret_semantic->is_unavailable = false;
	ret_semantic->is_wanted = strcmp(catalog_value_get_text(request, "semantic"), "yes") == 0;
	if (!ret_semantic->is_wanted || options->embedder == NULL || options->vectors == NULL)
		return 0;
	if ((r = node_answer_begin(options, &txn, "search", ret_error)) != 0)
		return r;
	node_cache_status(options->vectors, txn, &status);
	catalog_store_end(txn);
	ret_semantic->pending = status.pending;
	if (status.embedded < CATALOG_VECTORS_COUNT_MIN || !needs_vector(request, query))
		return 0;
	r = node_embedder_query(options->embedder, query->text, &ret_semantic->vector);
	if (r == -EAGAIN)
		return node_error_set(ret_error, r, "search: waiting for the embedding service");
	if (r == 0)
		ret_semantic->cache = options->vectors;
	ret_semantic->is_unavailable = r != 0;
	return 0;
}

int node_search_semantic_find(const struct node_search_semantic *semantic, struct catalog_txn *txn,
			      struct catalog_found *ret_found, const char **ret_why)
{
	struct catalog_query query = *semantic->query;
	int r;

	if (semantic->cache != NULL) {
		query.vector = &semantic->vector;
		query.vectors = node_cache_begin(semantic->cache, txn, query.vector);
	}
	r = catalog_index_find(txn, &query, ret_found, ret_why);
	if (query.vectors != NULL)
		node_cache_end(semantic->cache, query.vectors);
	return r;
}

void node_search_semantic_report(const struct node_search_semantic *semantic,
				 const struct catalog_found *found, struct catalog_value **fields)
{
	struct catalog_value *report;

	if (!semantic->is_wanted && !found->is_semantic)
		return;
	report = catalog_map_new();
	catalog_map_bool(&report, "used", found->is_semantic);
	catalog_map_count(&report, "pending", semantic->pending);
	if (semantic->is_unavailable && semantic->query->for_page)
		catalog_map_bool(&report, "unavailable", true);
	catalog_map_value(fields, "semantic", report);
}
