#include "node/http/ogc/search.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/export/ogc_record.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/index/later.h"
#include "catalog/search/index/table.h"
#include "node/answer/answer.h"
#include "node/answer/search.h"
#include "node/answer/search_query.h"
#include "node/budget.h"
#include "node/clock.h"
#include "node/http/ckan/lookup.h"
#include "node/http/ckan/roster.h"

#define CURSOR_LEN  24 /* without the index */
#define VALUE_BYTES (NODE_HTTP_REQUEST_TARGET_MAX + 1)

struct entry {
	uint64_t log, index;
};

struct search {
	const struct node_http_request *request;
	const struct node_ckan *ckan;
	const struct catalog_member *member; /* NULL: all */
	struct node_ckan_roster *roster;     /* only with search = off */
	struct catalog_txn *txn;
	struct node_search_query asked;
	struct catalog_buffer by_id, by_external_id; /* sorted arrays of struct entry */
	struct catalog_buffer docs;                  /* their document numbers */
	bool has_ids, has_external_ids, has_other_type;
	char value[VALUE_BYTES]; /* the current one of a list */
	struct node_answer_room room;
	int failure; /* of a callback */
	struct node_error *error;
};

static const char *parameter(const struct search *search, const char *name)
{
	return node_http_request_parameter(search->request, name);
}

/* Move the next value of a comma-separated list (may be NULL) to search->value. */
static bool next_value(struct search *search, const char **list)
{
	size_t len;

	if (*list == NULL)
		return false;
	*list += strspn(*list, ", ");
	len = strcspn(*list, ",");
	(void)snprintf(search->value, sizeof search->value, "%.*s", (int)len, *list); /* it fits */
	*list += len;
	return len > 0;
}

/* --- parameters ----------------------------------------------------------------------------- */

/* A comma outside quotes becomes OR, which binds more loosely than adjacent words. */
static struct catalog_value *make_text(const char *q)
{
	struct catalog_buffer text = {0};
	struct catalog_value *value;
	int r = 0;

	while (r == 0 && *(q += strspn(q, ", \t")) != '\0') {
		size_t len = 0;

		for (bool is_quoted = false; q[len] != '\0' && (is_quoted || q[len] != ','); len++)
			if (q[len] == '"')
				is_quoted = !is_quoted && strchr(q + len + 1, '"') != NULL;
		r = catalog_buffer_print(&text, "%s%.*s", text.len > 0 ? " OR " : "", (int)len, q);
		q += len;
	}
	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	value = r == 0 ? catalog_value_new_string((const char *)text.bytes) : NULL;
	catalog_buffer_close(&text);
	return value;
}

/* A box of six numbers has heights, which listings lack. */
static struct catalog_value *make_box(const char *box)
{
	char flat[VALUE_BYTES];
	const char *commas[6];
	size_t count = 0;

	for (const char *at = box; count < 6 && (at = strchr(at, ',')) != NULL; at++)
		commas[count++] = at;
	if (count != 5)
		return catalog_value_new_string(box);
	(void)snprintf(flat, sizeof flat, "%.*s%.*s", (int)(commas[1] - box), box,
		       (int)(commas[4] - commas[2]), commas[2]); /* it is shorter than the box */
	return catalog_value_new_string(flat);
}

/* Read one end of an interval; *day keeps its value if that end is open. */
static bool read_day(const char *text, enum catalog_index_end end, int32_t *day)
{
	if (text[0] == '\0' || strcmp(text, "..") == 0)
		return true;
	*day = catalog_index_facet_day(text, end);
	return catalog_date_check(text) == 0 && *day != CATALOG_INDEX_FACET_NO_DAY;
}

static int read_datetime(struct search *search, const char *text)
{
	const char *slash = strchr(text, '/');
	int32_t from = INT32_MIN + 1, to = INT32_MAX;

	(void)snprintf(search->value, sizeof search->value, "%.*s", (int)strcspn(text, "/"), text);
	if (!read_day(search->value, CATALOG_INDEX_FIRST, &from) ||
	    !read_day(slash != NULL ? slash + 1 : text, CATALOG_INDEX_LAST, &to) || from > to ||
	    (from == INT32_MIN + 1 && to == INT32_MAX))
		return node_error_set(
			search->error, -EINVAL,
			"datetime: \"%.70s\" is not valid; expected a date, a time or an "
			"interval, such as 2020-01-01/2020-12-31 or 2020-01-01T00:00:00Z/..",
			text);
	/* Two zeros would turn the filter off. */
	search->asked.query.time_from = from == 0 && to == 0 ? -1 : from;
	search->asked.query.time_to = to;
	return 0;
}

/* *number keeps its value if the parameter is absent.  A number that overflows is very large. */
static int read_number(const struct search *search, const char *name, unsigned least,
		       uint64_t *number)
{
	const char *text = parameter(search, name);

	if (text == NULL)
		return 0;
	*number = strtoull(text, NULL, 10);
	if (text[strspn(text, "0123456789")] == '\0' && *number >= least)
		return 0;
	return node_error_set(search->error, -EINVAL,
			      "%s: \"%.40s\" is not valid; expected a whole number of at least %u",
			      name, text, least);
}

/* The query borrows from *ret_request, which the caller owns even after an error. */
static int read_query(struct search *search, struct catalog_value **ret_request)
{
	static const struct node_control_options none; /* needed only for facets and spelling */
	const char *q = parameter(search, "q"), *box = parameter(search, "bbox");
	const char *types = parameter(search, "type"), *time = parameter(search, "datetime");
	int r;

	*ret_request = catalog_map_of("text", make_text(q != NULL ? q : ""));
	if (box != NULL)
		catalog_map_value(ret_request, "bbox", make_box(box));
	catalog_map_optional(ret_request, "cursor", parameter(search, "cursor"));
	catalog_map_text(ret_request, "like", "all");
	catalog_map_text(ret_request, "literal", "yes");
	if (*ret_request == NULL)
		return node_error_set(search->error, -ENOMEM, "out of memory");
	r = node_search_query_read(&none, *ret_request, &search->asked, search->error);
	if (r != 0)
		return r;
	search->asked.query.lenient = false;
	search->asked.query.is_known = NULL;
	search->asked.deadline_ms = node_clock_ms() + NODE_OGC_SEARCH_MS;
	search->has_other_type = types != NULL;
	while (next_value(search, &types))
		if (strcasecmp(search->value, CATALOG_EXPORT_OGC_RECORD_TYPE) == 0)
			search->has_other_type = false;
	return time != NULL ? read_datetime(search, time) : 0;
}

/* --- identifiers ---------------------------------------------------------------------------- */

static int compare_entries(const void *left, const void *right)
{
	return memcmp(left, right, sizeof(struct entry));
}

static void sort_entries(struct catalog_buffer *set)
{
	if (set->len > 0)
		qsort(set->bytes, set->len / sizeof(struct entry), sizeof(struct entry),
		      compare_entries);
}

static bool has_entry(const struct catalog_buffer *set, const struct entry *entry)
{
	return set->len > 0 && bsearch(entry, set->bytes, set->len / sizeof *entry, sizeof *entry,
				       compare_entries) != NULL;
}

static bool is_selected(void *arg, uint32_t log, uint64_t index)
{
	const struct search *search = arg;
	const struct entry entry = {log, index};

	return !search->has_other_type && (!search->has_ids || has_entry(&search->by_id, &entry)) &&
	       (!search->has_external_ids || has_entry(&search->by_external_id, &entry));
}

static int select_ids(struct search *search)
{
	const char *list = parameter(search, "ids");
	int r = 0;

	search->has_ids = list != NULL;
	while (r == 0 && next_value(search, &list)) {
		struct node_ckan_entry at;

		r = node_ckan_lookup_name(search->txn, search->ckan, search->value, &at,
					  search->error);
		if (r != 0) {
			r = r == -ENOENT || r == CATALOG_HIDDEN_ERROR ? 0 : r;
			continue;
		}
		r = catalog_buffer_append(&search->by_id, &(struct entry){at.log, at.index},
					  sizeof(struct entry));
	}
	sort_entries(&search->by_id);
	return r;
}

/* Record a candidate if one of its identifiers is exactly search->value.  It is never a hit. */
static bool check_candidate(void *arg, uint32_t log, uint64_t index)
{
	static const struct catalog_value_unread unread[] = {
		{"description", NULL}, {"distribution", NULL}, {"extra", NULL}, {NULL, NULL}};
	struct search *search = arg;
	const struct catalog_value *listing = NULL, *identifiers;
	struct catalog_entry entry;
	int r = search->failure;

	if (r == 0)
		r = node_answer_look(search->txn, log, index, unread, &search->room, &entry,
				     &listing);
	identifiers = r == 0 ? catalog_value_get(listing, "identifier") : NULL;
	for (size_t i = 0; r == 0 && i < catalog_value_count(identifiers); i++)
		if (strcmp(catalog_value_text(catalog_value_at(identifiers, i, NULL)),
			   search->value) == 0)
			r = catalog_buffer_append(&search->by_external_id,
						  &(struct entry){log, index},
						  sizeof(struct entry));
	search->failure = r == -EBADMSG ? 0 : r; /* an earlier release has indexed it */
	return false;
}

/* The index ignores punctuation in identifiers, so it finds candidates, and characters of the query
 * syntax can be replaced.  If it refuses the text, every listing is a candidate. */
static int select_external_id(struct search *search)
{
	char text[VALUE_BYTES];
	struct catalog_query query = {.text = text,
				      .member = search->asked.query.member,
				      .limit = 1,
				      .wants = check_candidate,
				      .wants_arg = search,
				      .is_over = search->asked.query.is_over,
				      .over_arg = search->asked.query.over_arg};
	struct catalog_found found;
	const char *why;
	int r;

	memcpy(text, search->value, strlen(search->value) + 1);
	for (char *at = text; *at != '\0'; at++)
		if (strchr(" \t()\"*", *at) != NULL || (at == text && *at == '-'))
			*at = '/';
	r = catalog_index_find(search->txn, &query, &found, &why);
	if (r == -E2BIG || r == -EINVAL) {
		query.text = "";
		r = catalog_index_find(search->txn, &query, &found, &why);
	}
	if (r != 0)
		return r;
	r = found.partial ? -EAGAIN : search->failure;
	catalog_index_found_close(&found);
	return r;
}

static bool is_in_collection(const struct search *search, const struct node_ckan_roster_row *row)
{
	return search->member == NULL || row->log == search->member->index;
}

static int scan_external_id(struct search *search)
{
	for (size_t i = 0; search->failure == 0 && i < search->roster->count; i++) {
		const struct node_ckan_roster_row *row = &search->roster->rows[i];

		if (node_budget_is_spent())
			return -EBUSY;
		if (is_in_collection(search, row))
			(void)check_candidate(search, row->log, row->index); /* never a hit */
	}
	return search->failure;
}

static int select_external_ids(struct search *search)
{
	const char *list = parameter(search, "externalIds");
	int r = 0;

	search->has_external_ids = list != NULL;
	while (r == 0 && next_value(search, &list))
		r = search->roster != NULL ? scan_external_id(search) : select_external_id(search);
	sort_entries(&search->by_external_id);
	return r;
}

/* Restrict the query to the selected entries. */
static int restrict_query(struct search *search)
{
	const struct catalog_buffer *set =
		search->has_ids ? &search->by_id : &search->by_external_id;
	const struct entry *entries = (const void *)set->bytes;
	int r = 0;

	search->asked.query.wants = is_selected;
	search->asked.query.wants_arg = search;
	search->asked.query.wanted_docs = &search->docs;
	for (size_t i = 0; (r == 0 || r == -ENOENT) && i < set->len / sizeof *entries; i++) {
		uint32_t doc;

		r = catalog_index_entry_get(search->txn, (uint32_t)entries[i].log, entries[i].index,
					    &doc);
		if (r == 0)
			r = catalog_buffer_append(&search->docs, &doc, sizeof doc);
	}
	return r == -ENOENT ? 0 : r;
}

/* --- pages ---------------------------------------------------------------------------------- */

/* The engine skips a limited number of ranked results at once; cursors continue from there. */
static int find_page(struct search *search, uint64_t skip, size_t limit,
		     struct catalog_found *ret_found, const char **ret_why)
{
	struct catalog_query *query = &search->asked.query;
	struct catalog_found before = {0}, found;
	int r;

	for (;;) {
		bool is_last = query->text[0] == '\0' || skip <= CATALOG_INDEX_SKIP_MAX;

		query->skip = is_last ? skip : CATALOG_INDEX_SKIP_MAX - 1;
		query->limit = is_last ? limit : 1;
		skip = is_last ? 0 : skip - CATALOG_INDEX_SKIP_MAX;
		r = catalog_index_find(search->txn, query, &found, ret_why);
		catalog_index_found_close(&before);
		if (r != 0)
			return r;
		if (found.partial || skip == 0 || found.cursor == NULL || skip >= found.total)
			break;
		before = found;
		query->cursor = before.cursor;
	}
	r = found.partial ? -EAGAIN : 0;
	if (r == 0 && skip == 0) {
		*ret_found = found;
		return 0;
	}
	*ret_found = (struct catalog_found){.total = found.total}; /* beyond the last page */
	catalog_index_found_close(&found);
	return r;
}

/* List the rows of the roster.  A cursor is the log and the record of the last one on a page. */
static int list_page(struct search *search, uint64_t skip, size_t limit,
		     struct catalog_found *ret_found)
{
	const char *cursor = parameter(search, "cursor");
	struct catalog_found found = {0};
	char last[CURSOR_LEN + 1] = "", key[CURSOR_LEN + 1];
	bool is_past = cursor == NULL, has_more = false;

	if (cursor != NULL &&
	    (strlen(cursor) != CURSOR_LEN || strspn(cursor, "0123456789abcdef") != CURSOR_LEN))
		return -ESTALE;
	if ((found.hits = calloc(limit, sizeof *found.hits)) == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < search->roster->count; i++) {
		const struct node_ckan_roster_row *row = &search->roster->rows[i];

		if (!is_in_collection(search, row) || !is_selected(search, row->log, row->index))
			continue;
		found.total++;
		has_more = found.count == limit;
		if (has_more)
			continue;
		(void)snprintf(key, sizeof key, "%08" PRIx32 "%016" PRIx64, row->log, row->record);
		is_past = is_past || strcmp(key, cursor) > 0;
		if (is_past && skip > 0) {
			skip--;
		} else if (is_past) {
			found.hits[found.count++] =
				(struct catalog_hit){.log = row->log, .index = row->index};
			memcpy(last, key, sizeof last);
		}
	}
	if (has_more && (found.cursor = strdup(last)) == NULL) {
		catalog_index_found_close(&found);
		return -ENOMEM;
	}
	*ret_found = found;
	return 0;
}

/* Open the roster if the index is incomplete and turned off.  While it is only behind, a client can
 * wait for it, and its cursors stay valid.  Returns -ENOTSUP if the request needs the index. */
static int open_roster(struct search *search)
{
	bool is_complete;
	struct catalog_index_table table;
	uint64_t unindexed = 0;
	int r;

	if (catalog_store_later(search->ckan->store) != 0) {
		r = catalog_index_later_count(search->txn, &unindexed);
		return r == 0 && unindexed > 0 ? -EAGAIN : r;
	}
	r = catalog_index_table_open(search->txn, &table);
	is_complete = table.is_complete;
	catalog_index_table_close(&table);
	if (r != 0 || is_complete)
		return r;
	if (search->asked.query.text[0] != '\0' || parameter(search, "bbox") != NULL ||
	    parameter(search, "datetime") != NULL)
		return -ENOTSUP;
	return node_ckan_roster_get(search->ckan, search->txn, &search->roster);
}

static int run(struct search *search, uint64_t offset, size_t limit,
	       struct catalog_found *ret_found)
{
	const char *why = "";
	int r = open_roster(search);

	if (r == -ENOTSUP)
		return node_error_set(
			search->error, -EAGAIN,
			"q, bbox and datetime need the search index, which is turned off "
			"on this node; omit them, or use another node");
	if (r == 0)
		r = select_ids(search);
	if (r == 0)
		r = select_external_ids(search);
	if (r == 0 && search->roster == NULL &&
	    (search->has_ids || search->has_external_ids || search->has_other_type))
		r = restrict_query(search);
	if (r == 0)
		r = search->roster != NULL ? list_page(search, offset, limit, ret_found)
					   : find_page(search, offset, limit, ret_found, &why);
	if (r == -EAGAIN)
		return node_error_set(
			search->error, r,
			"the search index is incomplete or the search took too long; try "
			"again later, and follow the next links instead of a large offset");
	return r == 0 ? 0 : node_search_failed(search->error, r, why);
}

int node_ogc_search_find(const struct node_http_request *request,
			 const struct catalog_member *member, const struct node_ckan *ckan,
			 struct catalog_txn *txn, struct catalog_found *ret_found,
			 uint64_t *ret_offset, struct node_error *ret_error)
{
	struct search search = {
		.request = request, .ckan = ckan, .member = member, .txn = txn, .error = ret_error};
	uint64_t limit = NODE_OGC_SEARCH_LIMIT_DEFAULT;
	struct catalog_value *fields = NULL;
	int r = read_query(&search, &fields);

	*ret_offset = 0;
	search.asked.query.member = member != NULL ? member->name : NULL;
	if (r == 0)
		r = read_number(&search, "limit", 1, &limit);
	if (r == 0)
		r = read_number(&search, "offset", 0, ret_offset);
	if (r == 0)
		r = run(&search, *ret_offset,
			limit < CATALOG_INDEX_HITS_MAX ? (size_t)limit : CATALOG_INDEX_HITS_MAX,
			ret_found);
	node_ckan_roster_release(search.roster);
	catalog_value_free(fields);
	catalog_buffer_close(&search.docs);
	catalog_buffer_close(&search.by_id);
	catalog_buffer_close(&search.by_external_id);
	node_answer_room_close(&search.room);
	return r;
}
