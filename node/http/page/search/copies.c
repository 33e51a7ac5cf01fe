#include "node/http/page/search/copies.h"

#include <assert.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "node/http/page/language.h"
#include "node/http/page/order.h"

static bool is_equal(const struct catalog_value *a, const struct catalog_value *b, const char *key)
{
	return strcmp(catalog_value_get_text(a, key), catalog_value_get_text(b, key)) == 0;
}

const struct catalog_value *node_page_copies_get(const struct catalog_value *list,
						 const struct catalog_value *listing)
{
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *other = catalog_value_at(list, i, NULL);

		if (is_equal(other, listing, "id") && is_equal(other, listing, "member"))
			return other;
	}
	return NULL;
}

static bool has_copy(const struct catalog_value *hits, size_t hit, size_t copy)
{
	return node_page_copies_get(catalog_value_get(catalog_value_at(hits, hit, NULL), "copies"),
				    catalog_value_at(hits, copy, NULL)) != NULL;
}

/* Whether all hits in the group of leader list a later hit as a copy, and lack the same words. */
static bool can_join(const struct catalog_value *hits, const size_t *leaders, size_t leader,
		     size_t hit)
{
	const struct catalog_value *first = catalog_value_at(hits, leader, NULL);
	const struct catalog_value *later = catalog_value_at(hits, hit, NULL);

	if (!is_equal(first, later, "missing") ||
	    catalog_value_get_bool(first, "closest") != catalog_value_get_bool(later, "closest") ||
	    catalog_value_get_bool(first, "semantic") != catalog_value_get_bool(later, "semantic"))
		return false;
	for (size_t i = leader; i < hit; i++)
		if (leaders[i] == leader && !has_copy(hits, i, hit))
			return false;
	return true;
}

void node_page_copies_fold(const struct node_page *page, const struct catalog_value *hits,
			   bool ret_folded[NODE_SEARCH_HITS_MAX])
{
	size_t leaders[NODE_SEARCH_HITS_MAX], count = catalog_value_count(hits);

	assert(count <= NODE_SEARCH_HITS_MAX);
	memset(ret_folded, 0, NODE_SEARCH_HITS_MAX * sizeof *ret_folded);
	/* These parameters ask to see each listing. */
	if (page->search == NULL || node_page_is_given(page, "like") ||
	    node_page_is_given(page, "explain"))
		return;
	for (size_t i = 0; i < count; i++) {
		leaders[i] = i;
		if (catalog_value_get(catalog_value_at(hits, i, NULL), "copies") == NULL)
			continue;
		for (size_t k = 0; k < i && leaders[i] == i; k++)
			if (leaders[k] == k && can_join(hits, leaders, k, i))
				leaders[i] = k;
		ret_folded[i] = leaders[i] != i;
	}
}

void node_page_copies_add_group(struct node_page *page, struct node_view *view,
				const struct catalog_value *hit)
{
	const struct catalog_value *like = catalog_value_get(hit, "like");
	const struct catalog_value *years = catalog_value_get(hit, "years");
	const struct node_http_search_change with = {"like", catalog_value_get_text(like, "key")};
	int64_t count = catalog_value_get_int(like, "count", 0);
	struct node_view *list;

	if (like == NULL || page->search == NULL) {
		node_view_flag(view, "alike", false);
		return;
	}
	view = node_view_map(view, "alike");
	if (count > (int64_t)catalog_value_count(years))
		node_page_target(page, view, "url", "/", &with, 1);
	else
		node_view_flag(view, "url", false);
	node_view_number(view, "count", count + (catalog_value_count(years) > 0));
	node_view_copy(view, hit, "other_members");
	list = node_view_list(view, "years");
	for (size_t i = 0; i < catalog_value_count(years); i++) {
		const struct catalog_value *year = catalog_value_at(years, i, NULL);
		int from = (int)catalog_value_get_int(year, "from", 0);
		int to = (int)catalog_value_get_int(year, "to", 0);

		view = node_view_map(list, NULL);
		node_view_copy(view, year, "id");
		node_page_terminator(view, CATALOG_ADDRESS_PAGE,
				     catalog_value_get_text(year, "id"));
		node_view_print(view, "label", from == to ? "%d" : "%d–%d", from, to);
	}
}

void node_page_copies_add(struct node_page *page, struct node_view *view,
			  const struct catalog_value *copies, const struct catalog_value *hits)
{
	struct node_view *list = node_view_list(view, "copies");

	for (size_t i = 0; i < catalog_value_count(copies); i++) {
		const struct catalog_value *copy = catalog_value_at(copies, i, NULL);

		view = node_view_map(list, NULL);
		node_view_copy(view, copy, "member member_title id title");
		node_page_terminator(view, CATALOG_ADDRESS_PAGE,
				     catalog_value_get_text(copy, "id"));
		node_language_mark(page, view, node_language_of_hit(copy, hits));
		node_page_copies_add_group(page, view, node_page_copies_get(hits, copy));
	}
	node_order_by_name(page, list, "member_title");
}
