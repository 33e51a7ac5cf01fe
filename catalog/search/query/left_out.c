#include "catalog/search/query/left_out.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <string.h>

#include "catalog/search/index/value.h"
#include "catalog/search/query/close_set.h"
#include "catalog/search/query/index_query.h"
#include "catalog/search/query/plan_builder.h"

#define NONE      CATALOG_INDEX_PLAN_NONE
#define NO_FILTER CATALOG_INDEX_LEFT_OUT_FILTERS

const char *catalog_index_left_out_name(int filter)
{
	static const char *const names[] = {"time", "bbox", "since", "issued", "modified"};

	assert(filter >= 0 && filter < CATALOG_INDEX_LEFT_OUT_FILTERS);
	if (filter >= CATALOG_INDEX_LEFT_OUT_TIME)
		return names[filter - CATALOG_INDEX_LEFT_OUT_TIME];
	return filter == CATALOG_INDEX_FACET_POLICY
		       ? "usage"
		       : catalog_index_facet_name((enum catalog_index_facet)filter);
}

/* --- the plan ----------------------------------------------------------------------------- */

static int filter_of_leaf(const struct catalog_index_leaf *leaf)
{
	if (leaf->kind == CATALOG_INDEX_LEAF_VALUE)
		return (int)leaf->facet;
	if (leaf->kind == CATALOG_INDEX_LEAF_TIME)
		return CATALOG_INDEX_LEFT_OUT_TIME;
	if (leaf->kind == CATALOG_INDEX_LEAF_BBOX)
		return CATALOG_INDEX_LEFT_OUT_BBOX;
	if (leaf->kind == CATALOG_INDEX_LEAF_ISSUED)
		return CATALOG_INDEX_LEFT_OUT_ISSUED;
	if (leaf->kind == CATALOG_INDEX_LEAF_MODIFIED) /* a range in the text ends on some day */
		return leaf->to == INT64_MAX ? CATALOG_INDEX_LEFT_OUT_SINCE
					     : CATALOG_INDEX_LEFT_OUT_MODIFIED;
	return NO_FILTER;
}

/* The filter that a node is: a leaf, or alternatives that all test the same thing. */
static int filter_of(const struct catalog_index_plan *plan, const struct catalog_index_node *node)
{
	int filter;

	if (node->kind == CATALOG_INDEX_NODE_LEAF)
		return filter_of_leaf(&plan->leaves[node->leaf]);
	if (node->kind != CATALOG_INDEX_NODE_OR || node->child == NONE)
		return NO_FILTER;
	filter = filter_of(plan, &plan->nodes[node->child]);
	for (uint16_t at = plan->nodes[node->child].next; at != NONE; at = plan->nodes[at].next)
		if (filter_of(plan, &plan->nodes[at]) != filter)
			return NO_FILTER;
	return filter;
}

/* Turn a node into its negation, in its place. */
static int negate(struct catalog_index_plan_builder *maker, uint16_t at)
{
	struct catalog_index_node *nodes = maker->plan->nodes;
	uint16_t child;
	int r = catalog_index_plan_builder_node(maker, CATALOG_INDEX_NODE_NOT, &child);

	if (r != 0)
		return r;
	nodes[child] = nodes[at];
	nodes[child].next = NONE;
	nodes[at] = (struct catalog_index_node){.kind = CATALOG_INDEX_NODE_NOT,
						.leaf = NONE,
						.child = child,
						.next = nodes[at].next,
						.is_filter = nodes[at].is_filter};
	return 0;
}

/* A listing that states no number fails even the widest range. */
static int add_no_number(struct catalog_index_plan_builder *maker, int filter, uint16_t *ret_node)
{
	static const float world[] = {-INFINITY, -INFINITY, INFINITY, INFINITY};
	static const enum catalog_index_leaf_kind kinds[] = {
		CATALOG_INDEX_LEAF_TIME, CATALOG_INDEX_LEAF_BBOX, CATALOG_INDEX_LEAF_MODIFIED,
		CATALOG_INDEX_LEAF_ISSUED, CATALOG_INDEX_LEAF_MODIFIED};
	size_t kind = (size_t)(filter - CATALOG_INDEX_LEFT_OUT_TIME);
	struct catalog_index_leaf *leaf;
	int r;

	if (kind >= sizeof kinds / sizeof kinds[0])
		return -EINVAL;
	r = catalog_index_plan_builder_leaf(maker, kinds[kind], ret_node, &leaf);
	if (r != 0)
		return r;
	leaf->from = INT64_MIN;
	leaf->to = INT64_MAX;
	memcpy(leaf->bbox, world, sizeof world);
	return negate(maker, *ret_node);
}

/* A listing that states no terms of use has the value "unsaid". */
static int add_no_value(struct catalog_index_plan_builder *maker, int filter, uint16_t *ret_node)
{
	static const struct catalog_span unsaid = {(const uint8_t *)"unsaid", 6};
	struct catalog_index_leaf *leaf;
	uint32_t id;
	int r = catalog_index_plan_builder_leaf(maker, CATALOG_INDEX_LEAF_UNSTATED, ret_node,
						&leaf);

	if (r != 0)
		return r;
	leaf->facet = filter == CATALOG_INDEX_FACET_POLICY ? CATALOG_INDEX_FACET_USE
							   : (enum catalog_index_facet)filter;
	leaf->from = -1;
	if (leaf->facet != CATALOG_INDEX_FACET_USE)
		return 0;
	r = catalog_index_value_find(maker->txn, maker->state, leaf->facet, unsaid, &id);
	if (r == 0)
		leaf->from = id;
	return r == -ENOENT ? 0 : r;
}

int catalog_index_left_out_plan(struct catalog_index_plan_builder *maker,
				const struct catalog_query *query)
{
	struct catalog_index_plan *plan = maker->plan;
	int replaced = query->unstated - 1, r = 0;
	uint16_t last = NONE, node;

	plan->filters = 0;
	for (uint16_t at = plan->nodes[plan->root].child; r == 0 && at != NONE;
	     at = plan->nodes[at].next) {
		int filter = filter_of(plan, &plan->nodes[at]);

		if (filter != NO_FILTER)
			plan->filters |= UINT32_C(1) << filter;
		if (filter == replaced) /* it must fail: use=unsaid leaves none of those out */
			r = negate(maker, at);
		last = at;
	}
	if (r != 0 || query->unstated == 0 || last == NONE)
		return r;
	r = replaced < CATALOG_INDEX_LEFT_OUT_TIME ? add_no_value(maker, replaced, &node)
						   : add_no_number(maker, replaced, &node);
	if (r != 0)
		return r;
	plan->nodes[node].is_filter = query->set != NULL; /* its members must meet it too */
	plan->nodes[last].next = node;
	return 0;
}

/* --- counting ----------------------------------------------------------------------------- */

static bool is_parameter(const struct catalog_query *query, int filter)
{
	switch (filter) {
	case CATALOG_INDEX_FACET_COUNTRY:
		return query->country != NULL || query->values[filter] != NULL;
	case CATALOG_INDEX_FACET_THEME:
		return query->theme != NULL || query->values[filter] != NULL;
	case CATALOG_INDEX_FACET_POLICY: return query->usage != NULL;
	case CATALOG_INDEX_LEFT_OUT_TIME: return query->time_from != 0 || query->time_to != 0;
	case CATALOG_INDEX_LEFT_OUT_BBOX: return query->box != CATALOG_QUERY_BOX_NONE;
	case CATALOG_INDEX_LEFT_OUT_SINCE: return query->since > 0;
	default: return filter < CATALOG_INDEX_FACET_COUNTED && query->values[filter] != NULL;
	}
}

/* Whether the set has more than the full matches among those that a filter leaves out.  A filter in
 * the text applies before the close matches are chosen, so they include none of those. */
static bool needs_set(const struct catalog_query *query, int filter)
{
	return query->set != NULL &&
	       (query->set->kind == CATALOG_CLOSE_SET_WIDE ||
		(query->set->kind == CATALOG_CLOSE_SET_LISTED && is_parameter(query, filter)));
}

int catalog_index_left_out_count(struct catalog_txn *txn, const struct catalog_query *query,
				 int filter, struct catalog_found *found, uint64_t *ret_count)
{
	struct catalog_query counting = *query;
	struct catalog_found counted;
	const char *why;
	uint32_t none;
	int r;

	*ret_count = 0;
	if (filter == CATALOG_INDEX_FACET_MEMBER || filter == CATALOG_INDEX_FACET_DOI)
		return 0; /* every listing has a value */
	counting.unstated = (uint8_t)(1 + filter);
	counting.sort = CATALOG_QUERY_BY_ENTRY; /* the cheapest */
	counting.facets = 0;
	counting.cursor = NULL;
	counting.explain = counting.gather = counting.for_page = false;
	counting.for_reader = needs_set(query, filter);
	counting.set = needs_set(query, filter) ? query->set : NULL;
	counting.offset = 0;
	counting.limit = 1;
	counting.least = 0;
	r = catalog_index_query_run(txn, &counting, &counted, &none, &why);
	if (r == -E2BIG) { /* the plan had no room for one more condition */
		found->partial = true;
		return 0;
	}
	if (r != 0)
		return r;
	*ret_count = counted.total + (counting.set != NULL ? counted.more : 0);
	found->partial = found->partial || counted.partial;
	catalog_index_found_close(&counted);
	return 0;
}
