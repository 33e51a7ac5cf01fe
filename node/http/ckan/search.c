/* node/http/ckan/search.c - splits a query into words, which the search index ranks, and filters,
 * and sends one page of the matches. */
#include "node/http/ckan/search.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "node/answer/answer.h"
#include "node/clock.h"
#include "node/http/ckan/count.h"
#include "node/http/ckan/dataset.h"
#include "node/http/ckan/field.h"
#include "node/http/ckan/filter.h"
#include "node/http/ckan/lookup.h"
#include "node/http/ckan/order.h"
#include "node/http/ckan/parameter.h"
#include "node/http/ckan/sort.h"

#define RANKED_MAX  CATALOG_INDEX_HITS_MAX /* further matches are in arrival order */
#define WORDS_LEAST 3                      /* minimum query length for partial matching */

/* --- streams ---------------------------------------------------------------------------------- */

/* Streams a list of datasets or of their names as JSON. */

#define NAMES_MAX 65536 /* that are sorted with one snapshot */

/* Allocate it with calloc(), and fill in the first group of members. */
struct stream {
	struct catalog_buffer text, after; /* before and after the list */
	struct catalog_value *fields;      /* dataset fields to include; NULL or empty: all */
	bool is_names;
	size_t names_left; /* that follow those that were added, in the order of names */
	struct node_ckan_sort_position last;

	const struct node_ckan *ckan;
	char *site, *base;
	struct node_ckan_entry *entries;
	size_t count, room, next;
	bool has_one, has_ended;
	size_t read; /* of text */
};

#define STEP_BYTES ((size_t)64 * 1024) /* made with one snapshot, or one dataset that is longer */

/* NULL is allowed */
static void free_stream(struct stream *stream)
{
	if (stream == NULL)
		return;
	catalog_value_free(stream->fields);
	catalog_buffer_close(&stream->text);
	catalog_buffer_close(&stream->after);
	free(stream->site);
	free(stream->base);
	free(stream->entries);
	free(stream);
}

static void end_stream(void *arg)
{
	free_stream(arg);
}

static int separate(struct stream *stream)
{
	int r = stream->has_one ? catalog_buffer_append(&stream->text, ",\n", 2) : 0;

	stream->has_one = true;
	return r;
}

static int add_row(struct stream *stream, const struct node_ckan_match *match, size_t row)
{
	struct catalog_index_keys keys;
	int r;

	if (stream->is_names) /* slugs need no escaping */
		return separate(stream) != 0
			       ? -ENOMEM
			       : catalog_buffer_print(&stream->text, "\"%s\"",
						      node_ckan_match_keys(match, row, &keys));
	r = CATALOG_ARRAY_RESERVE(&stream->entries, &stream->room, stream->count + 1);
	if (r == 0)
		stream->entries[stream->count++] = node_ckan_match_entry(match, row);
	return r;
}

/* Add the live rows of node_ckan_sort_page() to the list, and set last.  Returns likewise. */
static int add_to_stream(struct stream *stream, const struct node_ckan_sort *order, size_t offset,
			 size_t count)
{
	size_t *rows = calloc(count + 1, sizeof *rows);
	int r = rows != NULL ? node_ckan_sort_page(order, offset, count, rows, &stream->last)
			     : -ENOMEM;

	for (size_t i = 0; r == 0 && i < count; i++)
		if (rows[i] < order->match->live_end)
			r = add_row(stream, order->match, rows[i]);
	free(rows);
	return r;
}

static int write_names(struct stream *stream)
{
	struct node_ckan_match match;
	const struct node_ckan_sort order = {
		.match = &match, .sort = "name asc", .previous = &stream->last};
	size_t offset = 0, count = NAMES_MAX;
	struct node_error error;
	int r = node_ckan_match_open(stream->ckan, NULL, &match, &error);

	if (r == 0)
		r = node_ckan_sort_seek(&order, &offset);
	if (r == 0) {
		size_t left = node_ckan_match_size(&match) - offset;

		left = left < stream->names_left ? left : stream->names_left;
		count = left < count ? left : count;
		stream->names_left = left == count ? 0 : stream->names_left - count;
		r = add_to_stream(stream, &order, offset, count);
	}
	node_ckan_match_close(&match);
	return r == -EAGAIN ? -EIO : r;
}

static int write_dataset(struct stream *stream, struct catalog_txn *txn, struct node_ckan_entry at)
{
	bool has_fields = catalog_value_count(stream->fields) > 0;
	struct catalog_value *value = NULL;
	int r = (has_fields ? node_ckan_dataset_make : node_ckan_dataset_make_exact)(
		stream->ckan, txn, at, stream->site, stream->base, &value);

	if (r == 0 && has_fields)
		r = node_ckan_field_select(stream->fields, &value);
	if (r == 0)
		r = separate(stream);
	if (r == 0)
		r = catalog_json_write(value, CATALOG_JSON_COMPACT, &stream->text);
	catalog_value_free(value);
	return r == -ENOENT ? 0 : r;
}

/* Make the next part of the text. */
static int make_more(struct stream *stream)
{
	struct catalog_txn *txn;
	int r;

	stream->text.len = stream->read = 0;
	if (stream->names_left > 0)
		return write_names(stream);
	if (stream->next == stream->count) {
		stream->has_ended = true;
		return catalog_buffer_append(&stream->text, stream->after.bytes, stream->after.len);
	}
	r = catalog_store_begin(stream->ckan->store, &txn);
	if (r != 0)
		return r;
	while (r == 0 && stream->next < stream->count && stream->text.len < STEP_BYTES)
		r = write_dataset(stream, txn, stream->entries[stream->next++]);
	catalog_store_end(txn);
	return r;
}

static ssize_t read_stream(void *arg, char *ret_bytes, size_t len_max)
{
	struct stream *stream = arg;
	size_t len;

	while (stream->read == stream->text.len) {
		int r = stream->has_ended ? 0 : make_more(stream);

		if (r != 0)
			return r;
		if (stream->has_ended && stream->read == stream->text.len)
			return 0;
	}
	len = stream->text.len - stream->read;
	len = len < len_max ? len : len_max;
	memcpy(ret_bytes, stream->text.bytes + stream->read, len);
	stream->read += len;
	return (ssize_t)len;
}

/* Set the list as the reply's body, or as its stream if it is long, and pass its ownership to the
 * reply.  Datasets withdrawn meanwhile are omitted.  Returns 0, -ENOMEM, -EIO. */
static int send_stream(const struct node_http_context *http, struct stream *stream,
		       struct node_http_reply *reply)
{
	stream->ckan = node_ckan_of(http);
	stream->site = strdup(http->site);
	stream->base = strdup(http->base);
	reply->stream = (struct node_http_reply_stream){.read = read_stream,
							.end = end_stream,
							.arg = stream,
							.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	return stream->site != NULL && stream->base != NULL ? node_http_reply_settle(reply)
							    : -ENOMEM;
}

/* --- matching ----------------------------------------------------------------------------- */

/* Keep the rows that match a filter query. */
static int filter(struct node_ckan_call *ask, struct node_ckan_match *match, const char *text)
{
	struct node_ckan_query *query = malloc(sizeof *query);
	int r = query == NULL ? -ENOMEM : node_ckan_query_read(text, query, &ask->error);

	if (r == 0)
		r = node_ckan_filter_query(match, query, query->root, &ask->error);
	free(query);
	return r;
}

static int filter_box(struct node_ckan_call *ask, struct node_ckan_match *match)
{
	struct catalog_query query = {.text = "", .limit = 1, .box = CATALOG_QUERY_BOX_MEETS};
	struct catalog_found found = {0};
	int r = node_ckan_parameter_box(ask, query.bbox);

	if (r == 1)
		r = node_ckan_filter_index(match, &query, &found, &ask->error);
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

/* Append a subtree in the index's query syntax.  Returns whether it consists only of words, which
 * the index can rank. */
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

/* Split q: append its words to *words, and apply the other clauses as filters immediately. */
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
		r = node_ckan_filter_query(match, query, node, &ask->error);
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

/* Keep the rows that contain the words, and rank them. */
static int rank(struct node_ckan_call *ask, struct node_ckan_match *match, const char *words,
		bool is_plain, size_t most, struct catalog_found *ret_ranked)
{
	struct catalog_query query = {.text = words,
				      .limit = most < RANKED_MAX ? most + 1 : RANKED_MAX};
	int r;

	if (!is_plain || count_words(words) < WORDS_LEAST)
		return node_ckan_filter_index(match, &query, ret_ranked, &ask->error);
	r = node_ckan_filter_any(match, &query, &ask->error);
	if (r < 0)
		return r;
	query.lenient = r == 0; /* if no row has all words, accept some of them */
	return node_ckan_filter_index(match, &query, ret_ranked, &ask->error);
}

/* Apply the query and filters, and rank the first `most` matches. */
static int find(struct node_ckan_call *ask, struct node_ckan_match *match, size_t most,
		struct catalog_found *ret_ranked)
{
	const char *q = node_ckan_call_text(ask, "q");
	bool is_plain = q != NULL && node_ckan_query_is_plain(q) && strcmp(q, "*") != 0;
	struct catalog_buffer words = {0};
	int r = filter_all(ask, match);

	if (r == 0 && is_plain)
		r = catalog_buffer_append(&words, q, strlen(q) + 1);
	else if (r == 0 && q != NULL)
		r = split(ask, match, q, &words);
	if (r == 0 && words.len > 1)
		r = rank(ask, match, (const char *)words.bytes, is_plain, most, ret_ranked);
	if (r == -EINVAL)
		r = node_ckan_call_refuse_query(ask, 409, "Search Error", "Search error: ");
	catalog_buffer_close(&words);
	return r;
}

/* --- pages -------------------------------------------------------------------------------- */

/* Hash the parameters that determine the results and their order. */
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

struct page {
	size_t start, most; /* as requested */
	struct node_ckan_match match;
	struct catalog_found ranked;
	struct node_ckan_sort order;
	struct node_ckan_order_mark mark; /* of the client's previous page, then of this one */
	size_t total;                     /* rows of the match */
};

/* Continue the client's harvest, or begin one. */
static int recall(struct node_ckan_call *ask, struct page *page)
{
	const struct node_ckan *ckan = page->match.ckan;
	bool is_by_name = node_ckan_sort_is_by_name(page->order.sort);
	struct node_ckan_order_mark now = {.client = ask->http->client,
					   .used_ms = node_clock_ms(),
					   .next = page->start,
					   .offset = page->start,
					   .amendment = catalog_charter_number(ckan->charter),
					   .with_gone = is_by_name && page->start > 0};
	struct node_ckan_order_mark *mark = &page->mark;
	int64_t time_s;
	int r;

	if ((r = make_key(ask, &now.key)) != 0 ||
	    (r = catalog_arrival_end(page->match.txn, &now.bound, &time_s)) != 0)
		return r;
	*mark = now;
	/* After a jump in the order of names, the client may have been at another node. */
	if (page->start > 0 && node_ckan_order_find(ckan->orders, mark) && is_by_name &&
	    mark->next != page->start && mark->bound != now.bound)
		*mark = now;
	if (mark->bound != now.bound || mark->amendment != now.amendment)
		page->order.previous = &mark->last;
	page->order.bound = mark->bound;
	mark->used_ms = now.used_ms;
	if (mark->with_gone)
		r = node_ckan_match_add_gone(&page->match);
	mark->with_gone = page->match.gone_count > 0;
	if (mark->bound != now.bound)
		node_ckan_match_drop_new(&page->match, mark->bound);
	return r;
}

/* Find the matches, and move the mark to the start of the page. */
static int locate(struct node_ckan_call *ask, struct page *page)
{
	struct node_ckan_order_mark *mark = &page->mark;
	bool has_changed = page->order.previous != NULL;
	int r = find(ask, &page->match, has_changed ? RANKED_MAX : page->start + page->most,
		     &page->ranked);
	size_t total = page->total = node_ckan_match_size(&page->match);

	if (r == 0 && has_changed)
		r = node_ckan_sort_seek(&page->order, &mark->offset);
	/* Clients stop at the count, so it must cover the remaining rows. */
	if ((mark->offset < total || mark->count == 0) &&
	    mark->count + mark->offset < mark->next + total)
		mark->count = mark->next + total - mark->offset;
	mark->offset += page->start;
	mark->offset -= mark->next < mark->offset ? mark->next : mark->offset;
	mark->next = page->start;
	return r;
}

/* Add the rows of the page, and remember its end.  An empty page would be taken for the last, so
 * one of withdrawn listings has the next rows instead. */
static int fill(struct page *page, struct stream *stream)
{
	struct node_ckan_order_mark *mark = &page->mark;
	size_t most = page->most < NAMES_MAX ? page->most : NAMES_MAX;
	int r = 0;

	for (size_t at = mark->offset;
	     r == 0 && most > 0 && at < page->total && stream->count == 0 && !stream->has_one;
	     at += most) {
		r = add_to_stream(stream, &page->order, at,
				  most < page->total - at ? most : page->total - at);
		if (at == mark->offset)
			mark->last = stream->last;
	}
	mark->next += most;
	mark->offset += most;
	if (mark->offset < page->total)
		stream->names_left = page->most - most;
	if (r == 0 && (stream->count > 0 || stream->has_one))
		node_ckan_order_put(page->match.ckan->orders, mark);
	return r;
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

/* Write the members of package_search's result that precede the datasets. */
static int write_frame(struct node_ckan_call *ask, struct page *page, struct catalog_buffer *text)
{
	const char *sort = node_ckan_call_text(ask, "sort");
	struct catalog_value *facets = NULL, *search_facets = NULL;
	int r = node_ckan_count_facets(ask, &page->match, &facets, &search_facets);

	if (sort == NULL || strcmp(sort, "rank") == 0)
		sort = NODE_CKAN_SORT_STANDARD;
	if (r == 0)
		r = catalog_buffer_print(text, "{\"count\":%zu,", page->mark.count);
	if (r == 0)
		r = write_json(text, "sort", catalog_value_new_string(sort));
	if (r != 0) {
		catalog_value_free(facets);
		catalog_value_free(search_facets);
		return r;
	}
	r = write_json(text, "facets", facets);
	if (r == 0)
		r = write_json(text, "search_facets", search_facets);
	else
		catalog_value_free(search_facets);
	return r == 0 ? catalog_buffer_print(text, "\"results\":") : r;
}

enum form { RESULTS, DATASETS, NAMES };

static int send_page(struct node_ckan_call *ask, enum form form, int64_t start, int64_t most)
{
	struct page page = {
		.start = (size_t)start,
		.most = (size_t)most,
		.order = {&page.match, node_ckan_call_text(ask, "sort"), &page.ranked, 0, NULL}};
	struct stream *stream = calloc(1, sizeof *stream);
	int r;

	if (stream == NULL)
		return -ENOMEM;
	stream->is_names = form == NAMES;
	if ((r = node_ckan_match_open(node_ckan_of(ask->http), ask->http, &page.match,
				      &ask->error)) == 0 &&
	    (r = recall(ask, &page)) == 0 && (r = locate(ask, &page)) == 0)
		r = catalog_buffer_append(&stream->text, ask->before.bytes, ask->before.len);
	if (r == 0 && form == RESULTS) {
		stream->fields = node_ckan_call_words(ask, "fl");
		r = stream->fields != NULL ? write_frame(ask, &page, &stream->text) : -ENOMEM;
	}
	if (r == 0 && (r = catalog_buffer_print(&stream->text, "[")) == 0)
		r = fill(&page, stream);
	if (r == 0 && (r = catalog_buffer_print(&stream->after, form == RESULTS ? "]}" : "]")) == 0)
		r = catalog_buffer_append(&stream->after, ask->after.bytes, ask->after.len);
	catalog_index_found_close(&page.ranked);
	node_ckan_match_close(&page.match);
	if (r == 0)
		return send_stream(ask->http, stream, ask->reply);
	free_stream(stream);
	return r;
}

int node_ckan_search_packages(struct node_ckan_call *ask)
{
	int64_t start = 0, rows = 0;
	int r;

	if ((r = node_ckan_parameter_check_search(ask)) != 0 ||
	    (r = node_ckan_call_number(ask, "start", 0, 0, UINT32_MAX, &start)) != 0 ||
	    (r = node_ckan_call_number(ask, "rows", 10, 0, NODE_CKAN_SEARCH_ROWS_MAX, &rows)) != 0)
		return r;
	return send_page(ask, RESULTS, start, rows);
}

/* --- lists -------------------------------------------------------------------------------- */

/* Set a search parameter on behalf of a list action. */
static int set_text(struct node_ckan_call *ask, const char *name, const char *text)
{
	return catalog_value_set(ask->given, name, catalog_value_new_string(text));
}

/* Send a page without the filters that only package_search takes. */
static int send_list(struct node_ckan_call *ask, enum form form, int64_t start, int64_t most)
{
	static const char *const names[] = {"q", "fq_list", "ext_bbox", "extras"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		catalog_value_free(catalog_value_take(ask->given, names[i]));
	return send_page(ask, form, start, most);
}

int node_ckan_search_list(struct node_ckan_call *ask)
{
	int64_t limit, offset;
	int r;

	if ((r = node_ckan_call_number(ask, "limit", UINT32_MAX, 0, UINT32_MAX, &limit)) != 0 ||
	    (r = node_ckan_call_number(ask, "offset", 0, 0, UINT32_MAX, &offset)) != 0 ||
	    (r = set_text(ask, "fq", "")) != 0 || (r = set_text(ask, "sort", "name asc")) != 0)
		return r;
	return send_list(ask, NAMES, offset, limit);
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
	return send_list(ask, DATASETS, offset, limit);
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
	return send_list(ask, DATASETS, 0, limit);
}

int node_ckan_search_first(struct node_ckan_call *ask, const char *filter_text, size_t most,
			   struct catalog_value **ret_datasets)
{
	struct node_ckan *ckan = node_ckan_of(ask->http);
	struct catalog_value *list = catalog_value_new_list();
	size_t *rows = calloc(most + 1, sizeof *rows);
	struct node_ckan_sort_position last;
	struct node_ckan_match match;
	int r = node_ckan_match_open(ckan, ask->http, &match, &ask->error);

	if (r == 0)
		r = list != NULL && rows != NULL ? filter(ask, &match, filter_text) : -ENOMEM;
	if (r == 0 && most > node_ckan_match_size(&match))
		most = node_ckan_match_size(&match);
	if (r == 0)
		r = node_ckan_sort_page(&(struct node_ckan_sort){.match = &match}, 0, most, rows,
					&last);
	for (size_t i = 0; r == 0 && i < most; i++) {
		struct catalog_value *dataset = NULL;

		r = node_ckan_dataset_make(ckan, match.txn, node_ckan_match_entry(&match, rows[i]),
					   ask->http->site, ask->http->base, &dataset);
		if (r == 0)
			r = catalog_value_append(list, dataset);
		r = r == -ENOENT ? 0 : r;
	}
	node_ckan_match_close(&match);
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
	struct node_ckan_entry at;
	int r;

	if (id == NULL)
		return -EINVAL;
	r = catalog_store_begin(ckan->store, &txn);
	if (r != 0)
		return r;
	r = node_ckan_lookup_name(txn, ckan, id, &at, &ask->error);
	if (r == 0 && (r = node_ckan_dataset_make_exact(ckan, txn, at, ask->http->site,
							ask->http->base, &ask->result)) == -ENOENT)
		r = node_answer_unexported(txn, ckan->charter, at.log, at.index, &ask->error);
	catalog_store_end(txn);
	return r;
}
