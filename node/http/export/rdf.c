/* A page continues from a position in arrival order, which is stable: a listing that changes
 * meanwhile moves to the end and appears on a later page.  Search pages use the search cursor. */
#include "node/http/export/rdf.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/export/export.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/hidden_row.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/runs.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/index/later.h"
#include "catalog/upkeep/index_rebuild.h"
#include "node/answer/follow.h"
#include "node/answer/search.h"
#include "node/budget.h"
#include "node/http/api/api.h"
#include "node/http/export/item.h"
#include "node/http/export/stamp.h"

/* --- finding a page by its number ------------------------------------------------------------- */

/* Finds the n-th listing in arrival order without reading the earlier ones. The search index
 * tells which entries are current, valid and not hidden, and these are counted in
 * each bucket of arrival positions. */

#define BUCKET_PLACES 64

struct histogram {
	struct catalog_index_entry_reader reader;
	struct catalog_arrival_filter filter;
	uint64_t from, end; /* the positions that are counted */
	uint8_t *counts;
};

static void add_to_bucket(struct histogram *histogram, uint64_t place, int count)
{
	if (place >= histogram->from && place < histogram->end)
		histogram->counts[(place - histogram->from) / BUCKET_PLACES] += (uint8_t)count;
}

static int count_run(void *arg, const struct catalog_runs_sequence *sequence, uint64_t first,
		     uint64_t place, uint64_t count)
{
	struct histogram *histogram = arg;

	if (histogram->filter.skip(histogram->filter.arg, sequence->log, first) > 0)
		return 0;
	for (uint64_t i = place < histogram->from ? histogram->from - place : 0; i < count;) {
		uint64_t room = BUCKET_PLACES - (place + i - histogram->from) % BUCKET_PLACES;

		add_to_bucket(histogram, place + i,
			      (int)catalog_index_entry_count(&histogram->reader, sequence->log,
							     first + i,
							     room < count - i ? room : count - i));
		i += room;
	}
	return histogram->reader.error;
}

/* A listing that was unhidden counts at its new position. */
static int count_move(void *arg, uint32_t log, const struct catalog_hidden_place *moved)
{
	const struct catalog_runs_sequence entries = {CATALOG_TABLE_ENTRIES, log, 0};
	struct histogram *histogram = arg;
	uint64_t stored;
	int r;

	if (histogram->filter.skip(histogram->filter.arg, log, moved->index) > 0 ||
	    catalog_index_entry_count(&histogram->reader, log, moved->index, 1) == 0)
		return histogram->reader.error;
	r = catalog_runs_find(histogram->reader.txn, &entries, moved->index, &stored);
	if (r == 0 && moved->place > stored) {
		add_to_bucket(histogram, stored, -1);
		add_to_bucket(histogram, moved->place, 1);
	}
	return r == -ENOENT ? -EIO : r;
}

/* Advance the arrival position *place past at most *count listings, and subtract their number from
 * *count.  The caller walks past the rest: a few, or all if the index is incomplete.  The filter
 * must accept or skip whole logs.  Returns 0, -ENOMEM, -EIO. */
static int advance_by_rank(struct catalog_txn *txn, struct catalog_arrival_filter filter,
			   uint64_t *place, uint64_t *count)
{
	struct histogram histogram = {.reader.txn = txn, .filter = filter, .from = *place};
	uint64_t unindexed = 0;
	bool is_rebuilding = false;
	int64_t newest_s;
	int r;

	if ((r = catalog_index_rebuild_is_due(txn, &is_rebuilding)) != 0 || is_rebuilding ||
	    (r = catalog_index_later_count(txn, &unindexed)) != 0 || unindexed > 0 ||
	    (r = catalog_arrival_end(txn, &histogram.end, &newest_s)) != 0 ||
	    *place >= histogram.end || *count < BUCKET_PLACES)
		return r;
	histogram.counts = calloc((histogram.end - *place) / BUCKET_PLACES + 1, 1);
	if (histogram.counts == NULL)
		return -ENOMEM;
	r = catalog_runs_each(txn, CATALOG_TABLE_ENTRIES, count_run, &histogram);
	if (r == 0)
		r = catalog_hidden_row_each_place(txn, count_move, &histogram);
	for (size_t i = 0; r == 0 && *place < histogram.end && histogram.counts[i] <= *count; i++) {
		*count -= histogram.counts[i];
		*place += BUCKET_PLACES;
	}
	catalog_store_cursor_close(histogram.reader.cursor);
	free(histogram.counts);
	return r;
}

/* --- responses -------------------------------------------------------------------------------- */

struct page {
	struct node_http_context *context;
	struct catalog_buffer *body;
	size_t limit;
	uint64_t skipped; /* listings before the page that "page" names */
	struct catalog_export export;
	struct catalog_export_page view;
	struct catalog_buffer uri, self, first, next; /* the catalogue's URI and the URLs of view */
	struct node_error *error;
};

static enum catalog_export_format format_of(enum node_http_request_form form)
{
	return form == NODE_HTTP_REQUEST_TURTLE   ? CATALOG_EXPORT_TURTLE
	       : form == NODE_HTTP_REQUEST_RDFXML ? CATALOG_EXPORT_RDFXML
	       : form == NODE_HTTP_REQUEST_JSONLD ? CATALOG_EXPORT_JSONLD
						  : CATALOG_EXPORT_NTRIPLES;
}

/* Build the catalogue's URI from its base URL, or else from the federation id. */
static int name_catalogue(struct page *page)
{
	char hex[CATALOG_HASH_HEX_BYTES];

	catalog_hash_to_hex(catalog_charter_federation(page->context->charter), hex);
	if (page->context->site[0] == '\0')
		return catalog_buffer_print(&page->uri, "urn:fedcat:%s%c", hex, '\0');
	return catalog_buffer_print(&page->uri, "%s/catalog%c", page->context->site, '\0');
}

static int begin(struct page *page)
{
	int r = name_catalogue(page);

	if (r < 0)
		return r;
	page->export = (struct catalog_export){
		.format = format_of(page->context->form),
		.catalogue = {.uri = (const char *)page->uri.bytes,
			      .title = catalog_charter_name(page->context->charter),
			      .page = page->view.self != NULL ? &page->view : NULL},
	};
	return catalog_export_begin(&page->export, page->body);
}

static void close_page(struct page *page)
{
	catalog_export_described_close(&page->export.said);
	catalog_buffer_close(&page->uri);
	catalog_buffer_close(&page->self);
	catalog_buffer_close(&page->first);
	catalog_buffer_close(&page->next);
}

/* --- one dataset -------------------------------------------------------------------------- */

/* As node_http_item_find(), with node_http_item_add_contacts(). */
static int find_item(struct node_http_context *context, struct node_http_item *ret_item,
		     struct node_error *ret_error)
{
	struct catalog_txn *txn;
	int r = node_http_item_find(context, ret_item, ret_error);

	if (r != 0)
		return r;
	r = catalog_store_begin(context->store, &txn);
	if (r == 0) {
		r = node_http_item_add_contacts(ret_item, txn, context->charter, context->base);
		catalog_store_end(txn);
	}
	if (r == 0)
		return 0;
	node_http_item_close(ret_item);
	return node_error_set(ret_error, r, "cannot read the store");
}

int node_http_rdf_dataset(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct page page = {.context = context, .body = &reply->body, .error = ret_error};
	struct node_http_item item;
	int r = find_item(context, &item, ret_error);

	if (r != 0)
		return r;
	if (context->form == NODE_HTTP_REQUEST_HTML) { /* redirect browsers to the listing page */
		struct catalog_buffer there = {0};

		r = catalog_buffer_print(&there, "%s/listing/%s%c", context->base, item.path.bytes,
					 '\0');
		if (r == 0)
			r = node_http_reply_redirect(reply, (const char *)there.bytes);
		catalog_buffer_close(&there);
	} else if ((r = node_http_item_redirect(context, &item, reply)) == 0) {
		page.export.format = format_of(context->form);
		r = catalog_export_begin(&page.export, &reply->body);
		if (r == 0)
			r = catalog_export_listing(&page.export, &item.item, &reply->body);
		if (r == 0)
			r = catalog_export_end(&page.export, &reply->body);
		close_page(&page);
	}
	node_http_item_close(&item);
	return r >= 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

/* --- pages in arrival order ----------------------------------------------------------------- */

static const char *parameter(const struct page *page, const char *name)
{
	return node_http_request_parameter(page->context->request, name);
}

/* Whether a member's listings are requested.  Without a "member" parameter, all are. */
static bool is_asked_for(const struct page *page, const struct catalog_member *member)
{
	const struct node_http_request *request = page->context->request;
	bool any = false;

	for (size_t i = 0; i < request->parameter_count; i++) {
		const struct node_http_request_parameter *one = &request->parameters[i];

		if (strcmp(one->name, "member") != 0 || one->value[0] == '\0')
			continue;
		if (strcmp(one->value, member->name) == 0)
			return true;
		any = true;
	}
	return !any;
}

static uint64_t skip_other_members(void *arg, uint32_t log, uint64_t index)
{
	const struct page *page = arg;
	const struct catalog_member *member = catalog_charter_member(page->context->charter, log);

	(void)index; /* the whole log is accepted or skipped */
	return member != NULL && is_asked_for(page, member) ? 0 : UINT64_MAX;
}

/* Append the URL of the page that starts after a position or has a number.  Both may be NULL. */
static int print_target(const struct page *page, const char *after, const char *number,
			struct catalog_buffer *url)
{
	const struct node_http_request *request = page->context->request;
	const char *separator = "?";
	int r = catalog_buffer_print(url, "%s%s", page->context->base, request->route->path);

	for (size_t i = 0; i < request->parameter_count && r == 0; i++) {
		const struct node_http_request_parameter *one = &request->parameters[i];
		char segment[3 * 64 + 1];

		if (one->value[0] == '\0' || strlen(one->value) > 64 ||
		    strcmp(one->name, "after") == 0 || strcmp(one->name, "lang") == 0 ||
		    (strcmp(one->name, "page") == 0 && number == NULL))
			continue;
		(void)catalog_url_segment(one->value, segment); /* it fits */
		r = catalog_buffer_print(url, "%s%s=%s", separator, one->name, segment);
		separator = "&";
	}
	if (r == 0 && after != NULL)
		r = catalog_buffer_print(url, "%safter=%s", separator, after);
	return r < 0 ? r : catalog_buffer_append(url, "", 1);
}

/* Count the listings on all pages. */
static int count_all(const struct page *page, struct catalog_txn *txn, uint64_t *ret_total)
{
	const struct catalog_charter *charter = page->context->charter;
	struct catalog_hidden_counts hidden;
	struct catalog_log_status status;
	int r = 0;

	*ret_total = 0;
	for (size_t i = 0; i < catalog_charter_member_count(charter) && r == 0; i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		if (!is_asked_for(page, member))
			continue;
		r = catalog_hole_status(txn, member->index, &status);
		if (r == 0)
			r = catalog_hidden_count(txn, member->index, &hidden);
		*ret_total += r == 0 ? status.live - hidden.total : 0;
	}
	return r;
}

/* Find the start position: the later of "after" and "modified_since". */
static int find_start(const struct page *page, struct catalog_txn *txn, uint64_t *ret_place)
{
	const char *after = parameter(page, "after"), *since = parameter(page, "modified_since");
	enum node_http_stamp_grain grain;
	uint64_t from = 0;
	int64_t time_s;
	int r = 0;

	*ret_place = 0;
	if (since != NULL && node_http_stamp_read(since, &time_s, &grain) != 0)
		return node_error_set(page->error, -EINVAL,
				      "modified_since: expected a date or a UTC time, such as "
				      "2026-12-20 or 2026-12-20T10:00:00Z");
	if (since != NULL)
		r = catalog_arrival_since(txn, time_s, ret_place);
	if (r != 0 || after == NULL)
		return r;
	r = node_follow_read_place(page->context->store, after, &from, page->error);
	if (r == 0 && from > *ret_place)
		*ret_place = from;
	return r;
}

/* Read the next requested listing.  The item points into the arrival.  Returns 0, -ENOENT after the
 * last, -EAGAIN if too many entries were scanned, -ENOMEM, -EIO. */
static int next_item(const struct page *page, struct catalog_arrival_walk *walk, size_t *looked_at,
		     struct catalog_arrival *ret_arrival, struct node_http_item *ret_item)
{
	const struct node_http_item_place place = {page->context->charter, page->context->site};

	while ((*looked_at)++ < NODE_HTTP_RDF_ENTRIES_MAX) {
		int r = catalog_arrival_walk_next(walk, NODE_HTTP_RDF_ENTRIES_MAX, ret_arrival);

		if (r != 0)
			return r;
		r = node_http_item_read(&place, ret_arrival, ret_item);
		if (r != -ENOENT)
			return r;
	}
	return -EAGAIN;
}

/* Skip one listing.  Returns as next_item(). */
static int skip_item(const struct page *page, struct catalog_arrival_walk *walk)
{
	struct catalog_arrival arrival;
	struct node_http_item item;
	size_t looked_at = 0;
	int r = next_item(page, walk, &looked_at, &arrival, &item);

	if (r == 0)
		node_http_item_close(&item);
	return r;
}

/* Open a walk at the first listing of the page.  The caller closes it, even after an error. */
static int open_walk(struct page *page, struct catalog_txn *txn,
		     struct catalog_arrival_walk **ret_walk)
{
	const struct catalog_arrival_filter filter = {skip_other_members, page};
	uint64_t from, left = page->skipped;
	int r;

	if ((r = find_start(page, txn, &from)) != 0 ||
	    (r = advance_by_rank(txn, filter, &from, &left)) != 0 ||
	    (r = catalog_arrival_walk_open(txn, from, ret_walk)) != 0)
		return r;
	catalog_arrival_walk_filter(*ret_walk, filter);
	for (; left > 0 && (r == 0 || r == -EAGAIN); left -= r == 0)
		r = node_budget_is_spent() ? -EBUSY : skip_item(page, *ret_walk);
	return r == -ENOENT ? 0 : r;
}

/* Write listings until the page is full.  Returns 0 after the last listing, 1 if there may be more,
 * or a negative errno. */
static int write_arrivals(struct page *page, struct catalog_txn *txn,
			  struct catalog_arrival_walk *walk)
{
	size_t looked_at = 0, i = 0;

	for (; i < page->limit && page->body->len < NODE_HTTP_RDF_BYTES; i++) {
		struct catalog_arrival arrival;
		struct node_http_item item;
		int r = next_item(page, walk, &looked_at, &arrival, &item);

		if (r == 0) {
			r = node_http_item_add_contacts(&item, txn, page->context->charter,
							page->context->base);
			if (r == 0)
				r = node_http_item_export(&item, &page->export, page->context->log,
							  page->body);
			node_http_item_close(&item);
		}
		if (r == -EAGAIN)
			break;
		if (r != 0)
			return r == -ENOENT ? 0 : r;
	}
	if (i < page->limit && parameter(page, "page") != NULL)
		return node_error_set(page->error, -EINVAL,
				      "page: this page would be incomplete; omit page and follow "
				      "hydra:next instead");
	return 1;
}

/* Link to the next page if it has a listing, or if finding that out would take too long. */
static int link_next(struct page *page, struct catalog_arrival_walk *walk)
{
	char after[NODE_FOLLOW_PLACE_BYTES];
	int r;

	node_follow_write_place(page->context->store, catalog_arrival_walk_place(walk), after);
	r = skip_item(page, walk);
	if (r == 0 || r == -EAGAIN)
		r = print_target(page, after, NULL, &page->next);
	page->view.next = (const char *)page->next.bytes;
	return r == -ENOENT ? 0 : r;
}

static int write_walk(struct page *page, struct catalog_txn *txn)
{
	struct catalog_arrival_walk *walk = NULL;
	int r = open_walk(page, txn, &walk);

	if (r == 0)
		r = count_all(page, txn, &page->view.total);
	if (r == 0)
		r = print_target(page, parameter(page, "after"), parameter(page, "page"),
				 &page->self);
	if (r == 0)
		r = print_target(page, NULL, NULL, &page->first);
	page->view.self = (const char *)page->self.bytes;
	page->view.first = (const char *)page->first.bytes;
	if (r == 0)
		r = begin(page);
	if (r == 0)
		r = write_arrivals(page, txn, walk);
	if (r == 1)
		r = link_next(page, walk);
	catalog_arrival_walk_close(walk);
	return r;
}

/* --- pages of a search ---------------------------------------------------------------------- */

static int print_search(const struct page *page, const struct node_http_search *search,
			const char *name, const char *value, struct catalog_buffer *url)
{
	const struct node_http_search_change change = {name, value};
	int r = catalog_buffer_print(url, "%s", page->context->base);

	if (r == 0)
		r = node_http_search_target(search, page->context->request->route->path, &change, 1,
					    url);
	return r < 0 ? r : catalog_buffer_append(url, "", 1);
}

/* Write the URL of the next page, if there is one.  The list of translated matches has no
 * cursor. */
static int print_next(struct page *page, const struct node_http_search *search,
		      const struct catalog_value *answer)
{
	const char *translate = node_http_search_get(search, "translate");
	const char *cursor = catalog_value_text(catalog_value_get(answer, "cursor"));
	uint64_t count = catalog_value_count(catalog_value_get(answer, "hits"));
	uint64_t next = catalog_value_get_count(answer, "offset") + count;
	char offset[24];

	if (count == 0)
		return 0;
	if (translate == NULL || strcmp(translate, "only") != 0)
		return cursor != NULL ? print_search(page, search, "cursor", cursor, &page->next)
				      : 0;
	if (next >= catalog_value_get_count(answer, "total"))
		return 0;
	(void)snprintf(offset, sizeof offset, "%" PRIu64, next); /* it fits */
	return print_search(page, search, "offset", offset, &page->next);
}

static int write_hit(struct page *page, const struct catalog_value *hit)
{
	struct node_http_request *request = calloc(1, sizeof *request);
	struct node_http_context context = *page->context;
	struct node_http_item item;
	int r;

	if (request == NULL)
		return -ENOMEM;
	request->route = context.request->route;
	request->member = catalog_value_get_text(hit, "member");
	request->id = catalog_value_get_text(hit, "id");
	context.request = request;
	r = find_item(&context, &item, page->error);
	if (r == 0) {
		r = node_http_item_export(&item, &page->export, page->context->log, page->body);
		node_http_item_close(&item);
	} else if (r == -ENOENT || r == -ENODATA || r == CATALOG_HIDDEN_ERROR ||
		   r == CATALOG_STORED_INVALID_ERROR || r == CATALOG_HOLE_ERROR) {
		r = 0; /* withdrawn, hidden or replaced a moment ago */
	}
	free(request);
	return r;
}

static int write_search(struct page *page)
{
	const struct catalog_value *hits;
	struct catalog_value *answer = NULL;
	struct node_http_search search;
	const char *place;
	int r;

	if (parameter(page, "modified_since") != NULL || parameter(page, "after") != NULL)
		return node_error_set(page->error, -EINVAL,
				      "modified_since and after cannot be combined with a search, "
				      "only with member and limit; use since and cursor instead");
	r = node_http_search_read(page->context->request, &search, page->error);
	if (r == 0)
		r = node_http_api_ask_search(page->context->session, page->context->request,
					     NODE_HTTP_API_EACH, "", &answer, page->error);
	if (r != 0)
		return r;
	/* Harvesters would delete the datasets that a partial result omits. */
	if (catalog_value_get_bool(answer, "partial")) {
		catalog_value_free(answer);
		return node_error_set(page->error, -EAGAIN,
				      "the search results are incomplete; try again later");
	}
	hits = catalog_value_get(answer, "hits");
	place = parameter(page, "cursor") != NULL ? "cursor" : "offset";
	r = print_search(page, &search, place, parameter(page, place), &page->self);
	if (r == 0)
		r = print_search(page, &search, place, NULL, &page->first);
	if (r == 0)
		r = print_next(page, &search, answer);
	page->view = (struct catalog_export_page){
		.self = (const char *)page->self.bytes,
		.first = (const char *)page->first.bytes,
		.next = (const char *)page->next.bytes,
		.total = catalog_value_get_count(answer, "total") +
			 catalog_value_get_count(answer, "more"),
	};
	if (r == 0)
		r = begin(page);
	for (size_t i = 0; i < catalog_value_count(hits) && r == 0; i++)
		r = write_hit(page, catalog_value_at(hits, i, NULL));
	catalog_value_free(answer);
	return r;
}

/* --- pages ---------------------------------------------------------------------------------- */

/* Whether the request has parameters that need a search rather than a walk in arrival order. */
static bool is_search(const struct node_http_request *request)
{
	static const char *const others[] = {"member", "modified_since", "after",
					     "limit",  "lang",           "page"};

	for (size_t i = 0; i < request->parameter_count; i++)
		if (request->parameters[i].value[0] != '\0' &&
		    !catalog_one_of_texts(request->parameters[i].name, others, COUNT(others)))
			return true;
	return false;
}

static int read_parameters(struct page *page)
{
	const struct node_http_request *request = page->context->request;
	const char *limit = parameter(page, "limit");

	page->limit = limit != NULL ? strtoul(limit, NULL, 10) : NODE_HTTP_RDF_LISTINGS;
	if (page->limit < 1 || page->limit > NODE_HTTP_RDF_LISTINGS_MAX)
		return node_error_set(page->error, -EINVAL, "limit: expected a number from 1 to %d",
				      NODE_HTTP_RDF_LISTINGS_MAX);
	for (size_t i = 0; i < request->parameter_count; i++) {
		const struct node_http_request_parameter *one = &request->parameters[i];

		if (strcmp(one->name, "member") == 0 && one->value[0] != '\0' &&
		    catalog_charter_member_named(page->context->charter, one->value) == NULL)
			return node_error_set(page->error, -ENOENT, "member \"%.40s\" not found",
					      one->value);
	}
	return 0;
}

/* Read "page", by which ckanext-dcat numbers pages from 1. */
static int read_number(struct page *page)
{
	const char *text = parameter(page, "page");
	size_t len = text != NULL ? strspn(text, "0123456789") : 0;
	uint64_t number = len > 0 && len < 10 && text[len] == '\0' ? strtoull(text, NULL, 10) : 0;

	if (text == NULL)
		return 0;
	if (number == 0)
		return node_error_set(page->error, -EINVAL, "page: expected a number from 1");
	if (parameter(page, "after") != NULL || parameter(page, "cursor") != NULL ||
	    parameter(page, "offset") != NULL)
		return node_error_set(page->error, -EINVAL,
				      "page cannot be combined with after, cursor or offset");
	page->skipped = (number - 1) * page->limit;
	return 0;
}

/* Write a numbered page of a search, as the same search with a limit and an offset. */
static int write_numbered_search(struct page *page)
{
	struct node_http_context *given = page->context, context = *given;
	struct node_http_request *request;
	char limit[24], offset[24];
	int r = read_parameters(page);

	page->limit = page->limit < NODE_SEARCH_HITS_MAX ? page->limit : NODE_SEARCH_HITS_MAX;
	if (r != 0 || (r = read_number(page)) != 0)
		return r;
	request = calloc(1, sizeof *request);
	if (request == NULL)
		return -ENOMEM;
	(void)snprintf(limit, sizeof limit, "%zu", page->limit);          /* it fits */
	(void)snprintf(offset, sizeof offset, "%" PRIu64, page->skipped); /* it fits */
	request->route = given->request->route;
	request->parameters[0] = (struct node_http_request_parameter){"limit", limit};
	request->parameters[1] = (struct node_http_request_parameter){"offset", offset};
	request->parameter_count = 2;
	for (size_t i = 0; i < given->request->parameter_count && r == 0; i++) {
		const struct node_http_request_parameter *one = &given->request->parameters[i];

		if (strcmp(one->name, "page") == 0 || strcmp(one->name, "limit") == 0 ||
		    one->value[0] == '\0')
			continue;
		if (request->parameter_count < NODE_HTTP_REQUEST_PARAMETERS_MAX)
			request->parameters[request->parameter_count++] = *one;
		else
			r = node_error_set(page->error, -EINVAL, "too many parameters");
	}
	context.request = request;
	page->context = &context;
	if (r == 0)
		r = write_search(page);
	page->context = given;
	free(request);
	return r;
}

int node_http_rdf_catalog(struct node_http_context *context, struct node_http_reply *reply,
			  struct node_error *ret_error)
{
	struct page page = {.context = context, .body = &reply->body, .error = ret_error};
	struct catalog_txn *txn;
	int r;

	if (is_search(context->request)) {
		r = parameter(&page, "page") != NULL ? write_numbered_search(&page)
						     : write_search(&page);
	} else {
		r = read_parameters(&page);
		if (r == 0)
			r = read_number(&page);
		if (r == 0)
			r = catalog_store_begin(context->store, &txn);
		if (r == 0) {
			r = write_walk(&page, txn);
			catalog_store_end(txn);
		}
	}
	if (r == 0)
		r = catalog_export_end(&page.export, &reply->body);
	close_page(&page);
	return r;
}
