#include "node/answer/copies.h"
#include "catalog/ledger/proof/entry_pin.h"
#include "catalog/vocabulary/attached.h"
#include "node/http/page/lists.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/csv.h"
#include "catalog/base/value_get.h"
#include "catalog/export/cite.h"
#include "catalog/export/facts.h"
#include "catalog/ledger/hiding/display.h"
#include "catalog/search/index/epoch.h"
#include "catalog/search/query/cursor.h"
#include "catalog/vocabulary/use.h"
#include "node/answer/brief.h"
#include "node/answer/search.h"
#include "node/http/api/search.h"
#include "node/http/export/item.h"
#include "node/http/scope.h"

#define COLUMNS      19
#define STEP_BYTES   ((size_t)64 * 1024) /* written with one snapshot, or one longer hit */
#define DIGEST_BYTES crypto_generichash_BYTES_MIN
#define LIMIT_DIGITS 9
#define BOM          "\xef\xbb\xbf" /* U+FEFF */

struct saving {
	struct node_session *session;
	struct catalog_store *store;
	const struct catalog_charter *charter;
	char *site, *base;
	bool is_table;
	struct catalog_value *request, *found; /* of the current page */
	size_t next;                           /* of the hits in found */
	size_t wanted;                         /* hits that may still be written */
	struct catalog_buffer entry, text;
	size_t read; /* of text */

	/* See end_pass(). */
	bool wants_all, is_second_pass;
	struct catalog_index_renumbering rebuild; /* before the first page */
	struct catalog_buffer written;            /* a digest for each hit of the first pass */
};

/* --- rows --------------------------------------------------------------------------------- */

/* "csv, json": a list as the text of one cell.  Names of formats may have blanks. */
static int join(const struct catalog_value *list, struct catalog_buffer *text)
{
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(list) && r == 0; i++)
		r = catalog_buffer_print(text, "%s%s", i > 0 ? ", " : "",
					 catalog_value_text(catalog_value_at(list, i, NULL)));
	return r == 0 ? catalog_buffer_append(text, "", 1) : r;
}

/* The addresses of a listing's files, separated by spaces, and the number that did not fit. */
static int join_files(const struct catalog_value *listing, struct catalog_buffer *text,
		      size_t *ret_omitted)
{
	const struct catalog_value *files;
	struct catalog_value *copy;
	int r = 0;

	*ret_omitted = 0;
	files = catalog_value_get(catalog_attached_omit_sample(&r, listing, &copy), "distribution");
	for (size_t i = 0; i < catalog_value_count(files) && r == 0; i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);
		const char *url = catalog_value_get_text(file, "downloadURL");
		size_t before = text->len;

		if (url[0] == '\0')
			url = catalog_value_get_text(file, "accessURL");
		if (url[0] != '\0' && before > 0)
			r = catalog_buffer_append(text, " ", 1);
		for (; *url != '\0' && r == 0; url++)
			r = *url == ' ' ? catalog_buffer_append(text, "%20", 3)
					: catalog_buffer_append(text, url, 1);
		if (text->len > NODE_LISTS_FILES_BYTES_MAX) {
			text->len = before;
			(*ret_omitted)++;
		}
	}
	catalog_value_free(copy);
	return r == 0 ? catalog_buffer_append(text, "", 1) : r;
}

/* The licences of a hit, in which custom terms are shortened, with those terms in full. */
static int join_licences(const char *brief, const struct catalog_value *listing,
			 struct catalog_buffer *text)
{
	struct catalog_use_licences all;
	struct catalog_use use;
	int r = 0;

	if (strstr(brief, "...") == NULL)
		return catalog_buffer_append(text, brief, strlen(brief) + 1);
	catalog_use_judge(listing, NULL, &(struct catalog_odrl_question){NULL, NULL}, &use, &all);
	for (size_t i = 0; i < all.count && i < CATALOG_USE_NAMES_MAX && r == 0; i++) {
		const char *name = all.each[i].licence.name;

		r = catalog_buffer_print(text, "%s%s", i > 0 ? ", " : "",
					 name[0] != '\0' ? name : all.each[i].text);
	}
	if (r == 0 && all.count > CATALOG_USE_NAMES_MAX)
		r = catalog_buffer_print(text, ", ...");
	if (r == 0 && text->len > NODE_LISTS_FILES_BYTES_MAX) { /* too long for a cell */
		text->len = 0;
		r = catalog_buffer_print(text, "%s", brief);
	}
	return r == 0 ? catalog_buffer_append(text, "", 1) : r;
}

/* All periods of a listing, separated by semicolons.  "..." stands for those that did not fit. */
static int join_periods(const struct catalog_value *listing, struct catalog_buffer *text)
{
	const struct catalog_value *periods = catalog_value_get(listing, "temporal");
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(periods) && r == 0; i++) {
		size_t before;

		if (text->len > 0)
			r = catalog_buffer_print(text, "; ");
		before = text->len;
		if (r == 0)
			r = node_brief_write_period(catalog_value_at(periods, i, NULL), text);
		if (r == 0 && text->len > NODE_LISTS_FILES_BYTES_MAX) {
			text->len = before;
			r = catalog_buffer_print(text, "...");
			break;
		}
	}
	return r == 0 ? catalog_buffer_append(text, "", 1) : r;
}

/* New columns go at the end, because programs read the released ones by position. */
static int put_header(const struct node_http_request *request, struct catalog_buffer *csv)
{
	static const char *const titles[COLUMNS] = {"title",         "publisher",
						    "country",       "licence",
						    "formats",       "changed",
						    "url",           "use",
						    "member",        "id",
						    "doi",           "files",
						    "files_omitted", "place",
						    "locality",      "partial_match",
						    "fee",           "place_estimated",
						    "period"};
	int r = 0;

	/* CKAN's dumps have the same parameter: programs want no mark, Excel does. */
	if (node_http_request_parameter(request, "bom") != NULL)
		r = catalog_buffer_append(csv, BOM, strlen(BOM));
	return r == 0 ? catalog_csv_row(titles, COLUMNS, CATALOG_CSV_QUOTE_TEXT, csv) : r;
}

static int put_row(struct saving *saving, const struct catalog_value *hit,
		   const struct node_http_item *item)
{
	const char *publisher = catalog_value_get_text(hit, "publisher");
	struct catalog_buffer url = {0}, countries = {0}, formats = {0}, files = {0},
			      licences = {0}, place = {0}, periods = {0};
	char day[sizeof "2024-05-01"]; /* one form in the column: spreadsheets and pandas know it */
	char doi[CATALOG_EXPORT_FACTS_DOI_BYTES], number[24];
	size_t omitted = 0;
	int r = catalog_buffer_print(&url, "%s/listing/%s%c", saving->base,
				     (const char *)item->path.bytes, '\0');

	if (r == 0)
		r = join(catalog_value_get(hit, "countries"), &countries);
	if (r == 0)
		r = join(catalog_value_get(hit, "place"), &place);
	if (r == 0)
		r = join(catalog_value_get(hit, "formats"), &formats);
	if (r == 0)
		r = join_files(item->item.listing, &files, &omitted);
	if (r == 0)
		r = join_periods(item->item.listing, &periods);
	if (r == 0)
		r = join_licences(catalog_value_get_text(hit, "licence"), item->item.listing,
				  &licences);
	(void)snprintf(day, sizeof day, "%s", catalog_value_get_text(hit, "modified"));
	(void)snprintf(number, sizeof number, "%zu", omitted); /* it fits */
	if (r == 0) {
		const char *cells[COLUMNS] = {
			catalog_value_get_text(hit, "title"),
			publisher[0] != '\0' ? publisher : item->item.member_title,
			(const char *)countries.bytes,
			(const char *)licences.bytes,
			(const char *)formats.bytes,
			day,
			(const char *)url.bytes,
			catalog_value_get_text(catalog_value_get(hit, "use"), "answer"),
			item->item.member,
			item->item.id,
			catalog_export_facts_doi(&item->item, doi) ? doi : NULL,
			(const char *)files.bytes,
			number,
			(const char *)place.bytes,
			catalog_value_get_text(hit, "locality"),
			catalog_value_get_bool(hit, "partial_match") ? "true" : "false",
			catalog_value_get_text(hit, "fee"),
			catalog_value_get_bool(hit, "place_estimated") ? "true" : "false",
			(const char *)periods.bytes};

		r = catalog_csv_row(cells, COLUMNS, CATALOG_CSV_QUOTE_ALL, &saving->text);
	}
	catalog_buffer_close(&countries);
	catalog_buffer_close(&place);
	catalog_buffer_close(&periods);
	catalog_buffer_close(&formats);
	catalog_buffer_close(&files);
	catalog_buffer_close(&licences);
	catalog_buffer_close(&url);
	return r;
}

/* Append a hit.  One that was hidden or erased since the search is omitted. */
static int put_hit(struct saving *saving, struct catalog_txn *txn, const struct catalog_value *hit)
{
	const struct node_http_item_place place = {saving->charter, saving->site};
	const struct catalog_member *member = catalog_charter_member_named(
		saving->charter, catalog_value_get_text(hit, "member"));
	struct catalog_arrival arrival = {.index = catalog_value_get_count(hit, "entry")};
	struct node_http_item item;
	char pin[CATALOG_ENTRY_PIN_BYTES];
	int r;

	if (member == NULL)
		return 0;
	arrival.log = member->index;
	saving->entry.len = 0;
	r = catalog_display_read(txn, arrival.log, arrival.index, &saving->entry, NULL);
	if (r == 0 &&
	    catalog_entry_decode(catalog_buffer_span(&saving->entry), &arrival.entry) != 0)
		r = -EIO;
	arrival.time_s = arrival.entry.time_s;
	if (r == 0)
		r = node_http_item_read(&place, &arrival, &item);
	if (r != 0)
		return r == -ENOENT || r == CATALOG_HIDDEN_ERROR ? 0 : r;
	if (!saving->is_table)
		item.item.pin = catalog_entry_pin_write(arrival.index,
							catalog_buffer_span(&saving->entry), pin);
	item.item.shares_landing_page =
		!saving->is_table &&
		node_copies_shares_page(txn, saving->charter, arrival.log, item.listing);
	r = saving->is_table ? put_row(saving, hit, &item)
			     : catalog_export_cite_write(CATALOG_EXPORT_CITE_BIBTEX, &item.item,
							 &saving->text);
	node_http_item_close(&item);
	return r;
}

/* --- pages -------------------------------------------------------------------------------- */

/* Replace the current page by the answer to the request. */
static int ask(struct saving *saving, struct node_error *ret_error)
{
	int r;

	catalog_value_free(saving->found);
	saving->found = NULL;
	saving->next = 0;
	r = node_control_handle(saving->session, saving->request, &saving->found, ret_error);
	/* A file does not say that something is missing in it. */
	if (r == 0 && catalog_value_get_bool(saving->found, "partial"))
		r = node_error_set(ret_error, -EAGAIN,
				   "the search results are incomplete; try again later or add "
				   "filters");
	return r;
}

static int read_rebuild(struct catalog_store *store, struct catalog_index_renumbering *ret_rebuild)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r == 0) {
		*ret_rebuild = catalog_index_epoch_renumbering(txn);
		catalog_store_end(txn);
	}
	return r;
}

static int compare_digests(const void *a, const void *b)
{
	return memcmp(a, b, DIGEST_BYTES);
}

/* Returns 0, -EEXIST if the first pass has written the listing, -ENOMEM. */
static int note_written(struct saving *saving, const struct catalog_value *hit)
{
	const char *member = catalog_value_get_text(hit, "member");
	const char *id = catalog_value_get_text(hit, "id");
	uint8_t digest[DIGEST_BYTES];
	crypto_generichash_state state;

	crypto_generichash_init(&state, NULL, 0, sizeof digest);
	crypto_generichash_update(&state, (const uint8_t *)member, strlen(member) + 1);
	crypto_generichash_update(&state, (const uint8_t *)id, strlen(id));
	crypto_generichash_final(&state, digest, sizeof digest);
	if (!saving->is_second_pass)
		return catalog_buffer_append(&saving->written, digest, sizeof digest);
	return bsearch(digest, saving->written.bytes, saving->written.len / DIGEST_BYTES,
		       DIGEST_BYTES, compare_digests) != NULL
		       ? -EEXIST
		       : 0;
}

/* A pass over the pages misses the listings that a rebuild of the index renumbers meanwhile.  One
 * rebuild renumbers each listing once, so a second pass finds all that the first has missed.  They
 * are then out of order, which would give the wrong rows to an export with a limit or an offset. */
static int end_pass(struct saving *saving)
{
	struct catalog_index_renumbering before = saving->rebuild, now;
	bool was_rebuilding = before.end == UINT32_MAX;
	int r = read_rebuild(saving->store, &now);

	if (r != 0)
		return r;
	if (now.first != before.first && (was_rebuilding || now.old_first != before.first))
		return -EAGAIN; /* two rebuilds */
	if (saving->is_second_pass || (now.first == before.first && !was_rebuilding)) {
		saving->wanted = 0;
		return 0;
	}
	saving->is_second_pass = true;
	qsort(saving->written.bytes, saving->written.len / DIGEST_BYTES, DIGEST_BYTES,
	      compare_digests);
	catalog_value_free(catalog_value_take(saving->request, "cursor"));
	return ask(saving, NULL);
}

static int set_cursor(struct saving *saving, const char *given)
{
	struct catalog_index_cursor cursor;
	char *text = NULL;
	int r = catalog_index_cursor_read(given, &cursor);

	cursor.skips_rebuilt = saving->wants_all;
	if (r == 0)
		r = catalog_index_cursor_write(&cursor, &text);
	if (r == 0)
		r = catalog_value_set(saving->request, "cursor", catalog_value_new_string(text));
	free(text);
	return r;
}

/* Get the next page, or set wanted to 0 after the last. */
static int turn_page(struct saving *saving)
{
	const char *cursor = catalog_value_get_text(saving->found, "cursor");
	int64_t offset = catalog_value_get_int(saving->found, "offset", 0) + (int64_t)saving->next;
	/* The list of translated matches has no cursor. */
	bool by_offset = strcmp(catalog_value_get_text(saving->request, "translate"), "only") == 0;
	int r;

	if (saving->next == 0 ||
	    (by_offset ? offset >= catalog_value_get_int(saving->found, "total", 0)
		       : cursor[0] == '\0')) {
		if (saving->wants_all && catalog_value_get(saving->request, "cursor") != NULL)
			return end_pass(saving);
		saving->wanted = 0;
		return 0;
	}
	if (by_offset && saving->rebuild.end == UINT32_MAX)
		return -EAGAIN; /* a rebuild shifts the offsets */
	r = catalog_value_set(saving->request, "offset",
			      catalog_value_new_int(by_offset ? offset : 0));
	if (r == 0 && !by_offset)
		r = set_cursor(saving, cursor);
	return r == 0 ? ask(saving, NULL) : r;
}

/* Write the next hits of the current page, or turn the page. */
static int write_some(struct saving *saving)
{
	const struct catalog_value *hits = catalog_value_get(saving->found, "hits");
	struct catalog_txn *txn;
	int r;

	if (saving->next == catalog_value_count(hits))
		return turn_page(saving);
	r = catalog_store_begin(saving->store, &txn);
	if (r != 0)
		return r;
	while (r == 0 && saving->wanted > 0 && saving->next < catalog_value_count(hits) &&
	       saving->text.len < STEP_BYTES) {
		const struct catalog_value *hit = catalog_value_at(hits, saving->next++, NULL);

		r = note_written(saving, hit);
		if (r == 0) {
			r = put_hit(saving, txn, hit);
			saving->wanted--;
		} else if (r == -EEXIST) {
			r = 0;
		}
	}
	catalog_store_end(txn);
	return r;
}

static ssize_t read_saving(void *arg, char *ret_bytes, size_t len_max)
{
	struct saving *saving = arg;
	size_t len;

	while (saving->read == saving->text.len) {
		int r;

		if (saving->wanted == 0)
			return 0;
		saving->text.len = saving->read = 0;
		r = write_some(saving);
		if (r != 0)
			return r;
	}
	len = saving->text.len - saving->read;
	len = len < len_max ? len : len_max;
	memcpy(ret_bytes, saving->text.bytes + saving->read, len);
	saving->read += len;
	return (ssize_t)len;
}

static void end_saving(void *arg)
{
	struct saving *saving = arg;

	node_control_session_free(saving->session);
	catalog_value_free(saving->request);
	catalog_value_free(saving->found);
	catalog_buffer_close(&saving->entry);
	catalog_buffer_close(&saving->text);
	catalog_buffer_close(&saving->written);
	free(saving->site);
	free(saving->base);
	free(saving);
}

/* --- the request -------------------------------------------------------------------------- */

/* The number of hits to export: all, unless limit is given.  Returns 0, -EINVAL. */
static int read_limit(const struct node_http_search *search, size_t *ret_wanted,
		      struct node_error *ret_error)
{
	const char *limit = node_http_search_get(search, "limit");
	size_t len = limit != NULL ? strspn(limit, "0123456789") : 0;

	*ret_wanted = limit == NULL ? SIZE_MAX : 0;
	if (len > 0 && len <= LIMIT_DIGITS && limit[len] == '\0')
		*ret_wanted = strtoul(limit, NULL, 10);
	if (*ret_wanted > 0)
		return 0;
	return node_error_set(ret_error, -EINVAL,
			      "limit: expected a number from 1 to 999999999; omit it to export all "
			      "results");
}

static int fill_request(const struct node_http_search *search, struct catalog_value *request,
			struct node_error *ret_error)
{
	int r = node_http_search_fill(search, "search", request, ret_error);

	if (r != 0)
		return r;
	r = catalog_value_set(request, "op", catalog_value_new_string("search"));
	if (r == 0)
		r = catalog_value_set(request, "limit",
				      catalog_value_new_int(NODE_SEARCH_HITS_MAX));
	if (r == 0)
		r = catalog_value_set(request, "skip_tail", catalog_value_new_bool(true));
	/* Each by itself, also those of one title. */
	if (r == 0 && node_http_search_get(search, "like") == NULL)
		r = catalog_value_set(request, "like", catalog_value_new_string("all"));
	catalog_value_free(catalog_value_take(request, "facets")); /* no file has them */
	return r == 0 ? 0 : node_error_set(ret_error, r, "out of memory");
}

int node_lists_answer(struct node_http_context *context, struct node_http_reply *reply,
		      struct node_error *ret_error)
{
	struct saving *saving = malloc(sizeof *saving);
	bool is_table = context->form == NODE_HTTP_REQUEST_CSV;
	struct node_http_search search;
	int r;

	if (saving == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	*saving = (struct saving){
		.session = context->session,
		.store = context->store,
		.charter = context->charter,
		.site = strdup(context->site),
		.base = strdup(context->scope != NULL ? context->scope->url : context->base),
		.is_table = is_table,
		.request = catalog_value_new_map()};
	context->session = NULL; /* taken */
	reply->stream = (struct node_http_reply_stream){.read = read_saving,
							.end = end_saving,
							.arg = saving,
							.len = NODE_HTTP_REPLY_LEN_UNKNOWN};
	if (saving->site == NULL || saving->base == NULL || saving->request == NULL ||
	    (is_table && put_header(context->request, &saving->text) != 0))
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	node_http_reply_name(reply, "search", "results", is_table ? "csv" : "bib");
	r = node_http_search_read(context->request, &search, ret_error);
	if (r == 0)
		r = read_limit(&search, &saving->wanted, ret_error);
	if (r == 0)
		r = fill_request(&search, saving->request, ret_error);
	if (r == 0)
		r = read_rebuild(saving->store, &saving->rebuild);
	if (r == 0)
		r = ask(saving, ret_error);
	saving->wants_all = saving->wanted >= catalog_value_get_count(saving->found, "total") &&
			    catalog_value_get_count(saving->found, "offset") == 0 &&
			    catalog_value_get(saving->request, "cursor") == NULL;
	return r == 0 ? node_http_reply_settle(reply) : r;
}
