#include "node/answer/search_semantic.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/mention/mention.h"
#include "catalog/search/query/semantic.h"
#include "catalog/search/semantic/nonsense.h"
#include "node/answer/answer.h"
#include "node/budget.h"
#include "node/semantic/cache.h"
#include "node/semantic/embedder.h"

#define BUILT_IN_COSINE_MIN 0.70 /* other models have other scales */

/* Even offset=0 excludes vectors, because the client's next page would use words alone.  A set
 * is the same at every offset. */
static bool needs_vector(const struct catalog_value *request, const struct catalog_query *query)
{
	return (catalog_value_get(request, "offset") == NULL || catalog_index_wants_set(query)) &&
	       strcmp(catalog_value_get_text(request, "translate"), "only") != 0 &&
	       catalog_index_semantic_needs_vector(query) &&
	       !catalog_nonsense_is(query->text, false);
}

/* Copy a query without its places.  Returns false if it has none, or nothing else. */
static bool remove_places(const struct catalog_query *query,
			  char ret_topic[CATALOG_INDEX_QUESTION_BYTES_MAX + 1])
{
	const struct catalog_mention_options options = {.language = query->lang};
	struct catalog_span text = {(const uint8_t *)query->text,
				    strnlen(query->text, CATALOG_INDEX_QUESTION_BYTES_MAX)};
	struct catalog_mention mentions[CATALOG_MENTION_MAX];
	size_t count = catalog_mention_find(text, &options, mentions), len = 0;
	bool has_place = false;

	memcpy(ret_topic, text.bytes, text.len);
	for (size_t i = 0; i < count; i++)
		if (mentions[i].kind == CATALOG_MENTION_PLACE) {
			memset(ret_topic + mentions[i].at, ' ', mentions[i].len);
			has_place = true;
		}
	for (size_t i = 0; i < text.len; i++)
		if (ret_topic[i] != ' ' || (len > 0 && ret_topic[len - 1] != ' '))
			ret_topic[len++] = ret_topic[i];
	ret_topic[len > 0 && ret_topic[len - 1] == ' ' ? len - 1 : len] = '\0';
	return has_place && !catalog_nonsense_is(ret_topic, false);
}

/* A place's name draws a vector to every listing that has it, whatever its topic.  So the query is
 * also embedded without its places, unless the model is too busy. */
static int embed(struct node_embedder *embedder, const struct catalog_query *query,
		 struct catalog_vector *ret_vector)
{
	char topic[CATALOG_INDEX_QUESTION_BYTES_MAX + 1];
	struct catalog_vector second;
	int r = node_embedder_query(embedder, query->text, ret_vector);

	if (r != 0 || !remove_places(query, topic))
		return r;
	node_budget_allow_second_wait();
	r = node_embedder_query(embedder, topic, &second);
	if (r == 0)
		catalog_vector_blend(ret_vector, &second);
	return r == -EAGAIN ? r : 0;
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
	ret_semantic->is_unavailable = ret_semantic->is_preparing = false;
	ret_semantic->is_wanted = strcmp(catalog_value_get_text(request, "semantic"), "yes") == 0;
	if (!ret_semantic->is_wanted || options->embedder == NULL || options->vectors == NULL)
		return 0;
	if ((r = node_answer_begin(options, &txn, "search", ret_error)) != 0)
		return r;
	node_cache_status(options->vectors, txn, &status);
	catalog_store_end(txn);
	ret_semantic->pending = status.pending;
	if (!needs_vector(request, query))
		return 0;
	ret_semantic->is_preparing =
		status.dimensions > 0 && /* the model has worked */
		status.pending * 10 > status.pending + status.embedded + status.skipped;
	if (status.embedded < CATALOG_VECTORS_COUNT_MIN)
		return 0;
	ret_semantic->cosine_min =
		node_embedder_is_built_in(options->embedder) ? BUILT_IN_COSINE_MIN : 0;
	r = embed(options->embedder, query, &ret_semantic->vector);
	if (r == -EAGAIN)
		return node_error_set(ret_error, r, "search: waiting for the embedding model");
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
		query.cosine_min = semantic->cosine_min;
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
	if (semantic->is_preparing && semantic->query->for_page)
		catalog_map_bool(&report, "preparing", true);
	else if (semantic->is_unavailable && semantic->query->for_page)
		catalog_map_bool(&report, "unavailable", true);
	catalog_map_value(fields, "semantic", report);
}
