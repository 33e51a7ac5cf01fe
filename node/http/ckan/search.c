/* node/http/ckan/search.c - a question is split in two: what the search index ranks (words), and
 * what only lets through (filters).  What both leave is put in an order that is kept
 * (node/http/ckan/order.h), of which a page is a part. */
#include "node/http/ckan/search.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/clock.h"
#include "node/http/ckan/count.h"
#include "node/http/ckan/dataset.h"
#include "node/http/ckan/match.h"
#include "node/http/ckan/parameter.h"
#include "node/http/ckan/sort.h"
#include "node/http/ckan/stream.h"

#define RANKED_MAX  CATALOG_INDEX_HITS_MAX /* those after them are in the order of their coming */
#define WORDS_LEAST 3 /* of a question of which some may be missing, if nothing has all */

/* --- what is found ------------------------------------------------------------------------ */

/* Leave what a filter lets through. */
static int filter(struct node_ckan_call *ask, struct node_ckan_match *match, const char *text)
{
	struct node_ckan_query *query = malloc(sizeof *query);
	int r = query == NULL ? -ENOMEM : node_ckan_query_read(text, query, &ask->error);

	if (r == 0)
		r = node_ckan_match_query(match, query, query->root, &ask->error);
	free(query);
	return r;
}

static int filter_box(struct node_ckan_call *ask, struct node_ckan_match *match)
{
	struct catalog_query query = {.text = "", .limit = 1, .box = CATALOG_QUERY_BOX_MEETS};
	struct catalog_found found = {0};
	int r = node_ckan_parameter_box(ask, query.bbox);

	if (r == 1)
		r = node_ckan_match_index(match, &query, &found, &ask->error);
	catalog_index_found_close(&found);
	return r;
}

static int filter_all(struct node_ckan_call *ask, struct node_ckan_match *match)
{
	static const char *const names[] = {"fq", "fq_list"};
	int r = filter_box(ask, match);

	for (size_t k = 0; k < 2 && r == 0; k++) {
		struct catalog_value *list = node_ckan_call_list(ask, names[k]);

		if (list == NULL)
			return -ENOMEM;
		for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++)
			r = filter(ask, match, catalog_value_text(catalog_value_at(list, i, NULL)));
		catalog_value_free(list);
	}
	return r;
}

/* Whether all below a node is words, which the search index ranks; appended in its language. */
static bool write_words(const struct node_ckan_query *query, uint16_t node,
			struct catalog_buffer *text)
{
	const struct node_ckan_query_node *at = &query->nodes[node];
	const char *field = strcmp(at->field, "text") == 0    ? ""
			    : strcmp(at->field, "title") == 0 ? "title:"
			    : strcmp(at->field, "notes") == 0 ? "description:"
							      : at->field;
	bool is_leaf = at->kind == NODE_CKAN_QUERY_WORD || at->kind == NODE_CKAN_QUERY_PHRASE ||
		       at->kind == NODE_CKAN_QUERY_PREFIX;
	bool is_phrase = at->kind == NODE_CKAN_QUERY_PHRASE;

	if (is_leaf)
		return (field[0] == '\0' || field != at->field) &&
		       strpbrk(at->text, "\":()*") == NULL && strstr(at->text, "..") == NULL &&
		       strcmp(at->text, "OR") != 0 && at->text[0] != '-' &&
		       catalog_buffer_print(text, "%s%s%s%s ", field, is_phrase ? "\"" : "",
					    at->text,
					    is_phrase                            ? "\""
					    : at->kind == NODE_CKAN_QUERY_PREFIX ? "*"
										 : "") == 0;
	if (at->kind != NODE_CKAN_QUERY_AND && at->kind != NODE_CKAN_QUERY_OR)
		return false;
	if (catalog_buffer_print(text, "(") != 0)
		return false;
	for (uint16_t child = at->child; child != NODE_CKAN_QUERY_NO_NODE;
	     child = query->nodes[child].next) {
		if (child != at->child && at->kind == NODE_CKAN_QUERY_OR &&
		    catalog_buffer_print(text, "OR ") != 0)
			return false;
		if (!write_words(query, child, text))
			return false;
	}
	return catalog_buffer_print(text, ") ") == 0;
}

/* Split q: what is words goes to *words, the rest lets through at once. */
static int split(struct node_ckan_call *ask, struct node_ckan_match *match, const char *q,
		 struct catalog_buffer *words)
{
	struct node_ckan_query *query = malloc(sizeof *query);
	int r = query == NULL ? -ENOMEM : node_ckan_query_read(q, query, &ask->error);

	for (uint16_t node = r == 0 ? query->nodes[query->root].child : NODE_CKAN_QUERY_NO_NODE;
	     r == 0 && node != NODE_CKAN_QUERY_NO_NODE; node = query->nodes[node].next) {
		size_t before = words->len;

		if (write_words(query, node, words))
			continue;
		words->len = before;
		r = node_ckan_match_query(match, query, node, &ask->error);
	}
	free(query);
	return r == 0 ? catalog_buffer_append(words, "", 1) : r;
}

static size_t count_words(const char *text)
{
	size_t count = 0;

	for (text += strspn(text, " "); *text != '\0'; count++) {
		text += strcspn(text, " ");
		text += strspn(text, " ");
	}
	return count;
}

/* Leave what has the words, and rank it. */
static int rank(struct node_ckan_call *ask, struct node_ckan_match *match, const char *words,
		bool is_plain, struct catalog_found *ret_ranked)
{
	struct catalog_query query = {.text = words, .limit = RANKED_MAX};
	int r;

	if (!is_plain || count_words(words) < WORDS_LEAST)
		return node_ckan_match_index(match, &query, ret_ranked, &ask->error);
	r = node_ckan_match_any(match, &query, &ask->error);
	if (r < 0)
		return r;
	query.lenient = r == 0; /* nothing has all words: then what has some of them */
	return node_ckan_match_index(match, &query, ret_ranked, &ask->error);
}

/* Find all, and put it in order; with what is gone, in an order that somebody else began. */
static int find(struct node_ckan_call *ask, struct catalog_txn *txn, bool with_gone,
		uint32_t **ret_rows, size_t *ret_count)
{
	const char *q = node_ckan_call_text(ask, "q");
	bool is_plain = q != NULL && node_ckan_query_is_plain(q) && strcmp(q, "*") != 0;
	struct catalog_buffer words = {0};
	struct catalog_found ranked = {0};
	struct node_ckan_match match;
	int r = node_ckan_match_open(ask->http, txn, (int64_t)time(NULL), &match);

	if (r == 0 && with_gone)
		node_ckan_match_add_gone(&match);
	if (r == 0)
		r = filter_all(ask, &match);
	if (r == 0 && is_plain)
		r = catalog_buffer_append(&words, q, strlen(q) + 1);
	else if (r == 0 && q != NULL)
		r = split(ask, &match, q, &words);
	if (r == 0 && words.len > 1)
		r = rank(ask, &match, (const char *)words.bytes, is_plain, &ranked);
	if (r == -EINVAL)
		r = node_ckan_call_refuse_query(ask, 409, "Search Error", "Search error: ");
	if (r == 0)
		r = node_ckan_sort_rows(&match, node_ckan_call_text(ask, "sort"), &ranked, ret_rows,
					ret_count);
	catalog_index_found_close(&ranked);
	node_ckan_match_close(&match);
	catalog_buffer_close(&words);
	return r;
}

/* --- pages -------------------------------------------------------------------------------- */

/* What decides what is found, and its order. */
static int make_key(const struct node_ckan_call *ask, struct catalog_hash *ret_key)
{
	static const char *const names[] = {"q", "fq", "fq_list", "sort", "ext_bbox", "extras"};
	struct catalog_buffer text = {0};
	int r = 0;

	for (size_t i = 0; i < sizeof names / sizeof *names && r == 0; i++) {
		const struct catalog_value *value = catalog_value_get(ask->given, names[i]);

		if (value != NULL)
			r = catalog_json_write(value, CATALOG_JSON_COMPACT, &text);
		if (r == 0)
			r = catalog_buffer_append(&text, "\n", 1);
	}
	if (r == 0)
		catalog_hash_of(text.bytes, text.len, ret_key);
	catalog_buffer_close(&text);
	return r;
}

/* The order that a request's page is of, found or made. */
static int get_order(struct node_ckan_call *ask, struct catalog_txn *txn, int64_t start,
		     struct node_ckan_order_question *question,
		     const struct node_ckan_order **ret_order)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	uint32_t *rows = NULL;
	size_t count = 0;
	int r;

	*question = (struct node_ckan_order_question){
		.client = ask->http->client,
		.start = (size_t)start,
		.is_by_name = node_ckan_sort_is_by_name(node_ckan_call_text(ask, "sort")),
		.generation = node_ckan_registry_generation(ckan->registry),
		.place = node_ckan_registry_place(ckan->registry),
		.now_ms = node_clock_ms()};
	r = make_key(ask, &question->key);
	if (r != 0)
		return r;
	*ret_order = node_ckan_order_find(ckan->orders, question);
	if (*ret_order != NULL)
		return 0;
	r = find(ask, txn, start > 0 && question->is_by_name, &rows, &count);
	if (r != 0)
		return r;
	*ret_order = node_ckan_order_put(ckan->orders, question, rows, count);
	return *ret_order != NULL ? 0 : -ENOMEM;
}

/* Copy what is there of a page.  A page of which all was withdrawn would be taken for the end: it
 * has what comes next. */
static int cut(const struct node_ckan *ckan, const struct node_ckan_order *order, size_t start,
	       size_t most, uint32_t **ret_rows, size_t *ret_count)
{
	uint32_t *rows = calloc(most + 1, sizeof *rows);
	size_t count = 0;

	if (rows == NULL)
		return -ENOMEM;
	for (size_t i = start; i < order->count && count < most; i++) {
		if (i >= start + most && count > 0)
			break;
		if (node_ckan_registry_row(ckan->registry, order->rows[i])->is_live)
			rows[count++] = order->rows[i];
	}
	*ret_rows = rows;
	*ret_count = count;
	return 0;
}

static int write_json(struct catalog_buffer *text, const char *name, struct catalog_value *value)
{
	int r = value == NULL ? -ENOMEM : catalog_buffer_print(text, "\"%s\":", name);

	if (r == 0)
		r = catalog_json_write(value, CATALOG_JSON_COMPACT, text);
	if (r == 0)
		r = catalog_buffer_append(text, ",", 1);
	catalog_value_free(value);
	return r;
}

struct page {
	uint32_t *rows;
	size_t count;
	struct catalog_buffer before, after;
	struct catalog_value *fields;
	uint64_t generation;
};

static void close_page(struct page *page)
{
	free(page->rows);
	catalog_buffer_close(&page->before);
	catalog_buffer_close(&page->after);
	catalog_value_free(page->fields);
}

/* Send a page, whose rows are taken. */
static int send_page(struct node_ckan_call *ask, enum node_ckan_stream_what what, struct page *page)
{
	struct node_ckan_stream_question question = {.what = what,
						     .fields = page->fields,
						     .rows = page->rows,
						     .count = page->count,
						     .generation = page->generation,
						     .before = &page->before,
						     .after = &page->after};
	int r = catalog_buffer_append(&page->after, ask->after.bytes, ask->after.len);

	if (r != 0)
		return r;
	page->rows = NULL;
	return node_ckan_stream_send(ask->http, &question, ask->reply);
}

/* --- package_search ----------------------------------------------------------------------- */

/* Write what comes before the datasets, and after them. */
static int write_frame(struct node_ckan_call *ask, struct catalog_txn *txn,
		       const struct node_ckan_order *order, struct page *page)
{
	const char *sort = node_ckan_call_text(ask, "sort");
	struct catalog_value *facets = NULL, *search_facets = NULL;
	int r = node_ckan_count_facets(ask, txn, order, &facets, &search_facets);

	if (sort == NULL || strcmp(sort, "rank") == 0)
		sort = NODE_CKAN_SORT_STANDARD;
	if (r == 0)
		r = catalog_buffer_append(&page->before, ask->before.bytes, ask->before.len);
	if (r == 0)
		r = catalog_buffer_print(&page->before, "{\"count\":%zu,", order->count);
	if (r == 0)
		r = write_json(&page->before, "sort", catalog_value_new_string(sort));
	if (r != 0) {
		catalog_value_free(facets);
		catalog_value_free(search_facets);
		return r;
	}
	r = write_json(&page->before, "facets", facets);
	if (r == 0)
		r = write_json(&page->before, "search_facets", search_facets);
	else
		catalog_value_free(search_facets);
	if (r == 0)
		r = catalog_buffer_print(&page->before, "\"results\":[");
	return r == 0 ? catalog_buffer_print(&page->after, "]}") : r;
}

int node_ckan_search_packages(struct node_ckan_call *ask)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	const struct node_ckan_order *order = NULL;
	struct node_ckan_order_question question;
	struct page page = {0};
	int64_t start = 0, rows = 0;
	struct catalog_txn *txn;
	int r;

	if ((r = node_ckan_parameter_check_search(ask)) != 0 ||
	    (r = node_ckan_call_number(ask, "start", 0, 0, UINT32_MAX, &start)) != 0 ||
	    (r = node_ckan_call_number(ask, "rows", 10, 0, NODE_CKAN_SEARCH_ROWS_MAX, &rows)) !=
		    0 ||
	    (r = node_ckan_registry_begin(ckan->registry, ckan->store, ckan->charter, &txn)) != 0)
		return r;
	r = get_order(ask, txn, start, &question, &order);
	if (r == 0)
		r = write_frame(ask, txn, order, &page);
	if (r == 0)
		r = cut(ckan, order, (size_t)start, (size_t)rows, &page.rows, &page.count);
	if (r == 0)
		node_ckan_order_told(ckan->orders, &question, order, (size_t)(start + rows));
	node_ckan_order_drop(ckan->orders, order);
	page.generation = node_ckan_registry_generation(ckan->registry);
	node_ckan_registry_end(ckan->registry, txn);
	if (r == 0) {
		page.fields = node_ckan_call_words(ask, "fl");
		r = page.fields != NULL ? send_page(ask, NODE_CKAN_STREAM_DATASETS, &page)
					: -ENOMEM;
	}
	close_page(&page);
	return r;
}

/* --- lists -------------------------------------------------------------------------------- */

/* Set what the search takes from what a list does. */
static int set_text(struct node_ckan_call *ask, const char *name, const char *text)
{
	return catalog_value_set(ask->given, name, catalog_value_new_string(text));
}

/* Remove the filters that only package_search takes. */
static void drop_filters(struct node_ckan_call *ask)
{
	static const char *const names[] = {"q", "fq_list", "ext_bbox", "extras"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		catalog_value_free(catalog_value_take(ask->given, names[i]));
}

/* A list of all in an order, from a place on. */
static int send_list(struct node_ckan_call *ask, enum node_ckan_stream_what what, int64_t start,
		     int64_t most)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	const struct node_ckan_order *order = NULL;
	struct node_ckan_order_question question;
	struct page page = {0};
	struct catalog_txn *txn;
	int r = node_ckan_registry_begin(ckan->registry, ckan->store, ckan->charter, &txn);

	if (r != 0)
		return r;
	drop_filters(ask);
	r = get_order(ask, txn, start, &question, &order);
	if (r == 0 && most > (int64_t)order->count)
		most = (int64_t)order->count;
	if (r == 0)
		r = cut(ckan, order, (size_t)start, (size_t)most, &page.rows, &page.count);
	if (r == 0)
		node_ckan_order_told(ckan->orders, &question, order, (size_t)(start + most));
	node_ckan_order_drop(ckan->orders, order);
	page.generation = node_ckan_registry_generation(ckan->registry);
	node_ckan_registry_end(ckan->registry, txn);
	if (r == 0)
		r = catalog_buffer_append(&page.before, ask->before.bytes, ask->before.len);
	if (r == 0)
		r = catalog_buffer_print(&page.before, "[");
	if (r == 0)
		r = catalog_buffer_print(&page.after, "]");
	if (r == 0)
		r = send_page(ask, what, &page);
	close_page(&page);
	return r;
}

int node_ckan_search_list(struct node_ckan_call *ask)
{
	int64_t limit, offset;
	int r;

	if ((r = node_ckan_call_number(ask, "limit", UINT32_MAX, 0, UINT32_MAX, &limit)) != 0 ||
	    (r = node_ckan_call_number(ask, "offset", 0, 0, UINT32_MAX, &offset)) != 0 ||
	    (r = set_text(ask, "fq", "")) != 0 || (r = set_text(ask, "sort", "name asc")) != 0)
		return r;
	return send_list(ask, NODE_CKAN_STREAM_NAMES, offset, limit);
}

int node_ckan_search_current(struct node_ckan_call *ask)
{
	int64_t limit, offset, page;
	int r;

	if ((r = node_ckan_call_number(ask, "limit", 10, 0, NODE_CKAN_SEARCH_ROWS_MAX, &limit)) !=
		    0 ||
	    (r = node_ckan_call_number(ask, "offset", 0, 0, UINT32_MAX, &offset)) != 0 ||
	    (r = node_ckan_call_number(ask, "page", 1, 1, UINT32_MAX, &page)) != 0 ||
	    (r = set_text(ask, "fq", "")) != 0 ||
	    (r = set_text(ask, "sort", "metadata_modified desc")) != 0)
		return r;
	if (offset == 0)
		offset = (page - 1) * limit;
	return send_list(ask, NODE_CKAN_STREAM_DATASETS, offset, limit);
}

int node_ckan_search_group(struct node_ckan_call *ask)
{
	const char *id = node_ckan_call_id(ask, "id");
	char group[80];
	int64_t limit;
	int r;

	if (id == NULL)
		return -EINVAL;
	if (node_ckan_count_group(id) == NULL)
		return -ENOENT;
	(void)snprintf(group, sizeof group, "groups:%.8s", node_ckan_count_group(id));
	if ((r = node_ckan_call_number(ask, "limit", NODE_CKAN_SEARCH_ROWS_MAX, 0,
				       NODE_CKAN_SEARCH_ROWS_MAX, &limit)) != 0 ||
	    (r = set_text(ask, "fq", group)) != 0 || (r = set_text(ask, "sort", "")) != 0)
		return r;
	return send_list(ask, NODE_CKAN_STREAM_DATASETS, 0, limit);
}

int node_ckan_search_first(struct node_ckan_call *ask, const char *filter_text, size_t most,
			   struct catalog_value **ret_datasets)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	struct catalog_value *list = catalog_value_new_list();
	struct node_ckan_match match = {0};
	uint32_t *rows = NULL;
	size_t count = 0;
	struct catalog_txn *txn;
	int r;

	if (list == NULL)
		return -ENOMEM;
	r = node_ckan_registry_begin(ckan->registry, ckan->store, ckan->charter, &txn);
	if (r != 0) {
		catalog_value_free(list);
		return r;
	}
	r = node_ckan_match_open(ask->http, txn, 0, &match);
	if (r == 0)
		r = filter(ask, &match, filter_text);
	if (r == 0)
		r = node_ckan_sort_rows(&match, NULL, NULL, &rows, &count);
	for (size_t i = 0; r == 0 && i < count && i < most; i++) {
		struct catalog_value *dataset = NULL;

		r = node_ckan_dataset_make(ckan, txn, rows[i], ask->http->site, ask->http->base,
					   &dataset);
		if (r == 0)
			r = catalog_value_append(list, dataset);
		r = r == -ENOENT ? 0 : r;
	}
	node_ckan_match_close(&match);
	node_ckan_registry_end(ckan->registry, txn);
	free(rows);
	if (r == 0)
		*ret_datasets = list;
	else
		catalog_value_free(list);
	return r;
}

/* --- one dataset -------------------------------------------------------------------------- */

int node_ckan_search_show(struct node_ckan_call *ask)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	const char *id = node_ckan_call_id(ask, "name_or_id");
	struct catalog_txn *txn;
	uint32_t row;
	int r;

	if (id == NULL)
		return -EINVAL;
	r = node_ckan_registry_begin(ckan->registry, ckan->store, ckan->charter, &txn);
	if (r != 0)
		return r;
	r = node_ckan_registry_find(ckan->registry, txn, id, &row, &ask->error);
	if (r == 0)
		r = node_ckan_dataset_make_exact(ckan, txn, row, ask->http->site, ask->http->base,
						 &ask->result);
	node_ckan_registry_end(ckan->registry, txn);
	return r;
}
