#include "node/http/ckan/filter.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/export/ckan_part.h"
#include "catalog/search/index/bits.h"
#include "catalog/search/index/trigrams.h"
#include "catalog/vocabulary/theme.h"
#include "node/budget.h"
#include "node/http/ckan/call.h"
#include "node/http/ckan/dataset.h"
#include "node/http/ckan/field.h"
#include "node/http/ckan/tag_index.h"
#include "node/http/ckan/time.h"

#define VALUES_MAX CATALOG_INDEX_VALUES_MAX
#define WINDOW     CATALOG_INDEX_LIST_WINDOW

static uint64_t *new_rows(const struct node_ckan_match *match)
{
	return calloc(match->words + 1, sizeof(uint64_t));
}

/* --- the search index --------------------------------------------------------------------- */

struct gathering {
	const struct node_ckan_match *match;
	uint64_t *found; /* NULL: filter without collecting rows */
};

static void gather(void *arg, size_t segment, uint32_t window, uint64_t *bits)
{
	const struct gathering *gathering = arg;
	size_t at = ((size_t)gathering->match->table.firsts[segment] + window) * WINDOW / 64;

	catalog_index_bits_and(bits, gathering->match->rows + at);
	if (gathering->found != NULL)
		catalog_index_bits_or(gathering->found + at, bits);
}

static bool is_over(void *arg)
{
	(void)arg;
	return node_budget_is_spent();
}

/* Search within the set.  A partial result is an error, because clients would treat it as
 * complete. */
static int ask(const struct node_ckan_match *match, const struct catalog_query *query,
	       uint64_t *found, struct catalog_found *ret_found, struct node_error *error)
{
	struct gathering gathering = {.match = match};
	struct catalog_query within = *query;
	const char *why = "";
	int r;

	if (!match->table.is_complete)
		return node_ckan_match_unready(error);
	gathering.found = found;
	if (found != NULL || memcmp(match->rows, match->table.live, match->first_gone / 8) != 0)
		within.sieve = gather;
	within.sieve_arg = &gathering;
	within.is_over = is_over;
	r = catalog_index_find(match->txn, &within, ret_found, &why);
	if (r == 0 && ret_found->partial) {
		catalog_index_found_close(ret_found);
		return node_ckan_match_unready(error);
	}
	return r == -E2BIG || r == -EINVAL ? node_error_set(error, -EINVAL, "%s", why) : r;
}

int node_ckan_filter_index(struct node_ckan_match *match, struct catalog_query *query,
			   struct catalog_found *ret_found, struct node_error *ret_error)
{
	uint64_t *found = new_rows(match);
	int r = found == NULL ? -ENOMEM : ask(match, query, found, ret_found, ret_error);

	if (r != 0) {
		free(found);
		return r;
	}
	free(match->rows);
	match->rows = found;
	return 0;
}

int node_ckan_filter_any(const struct node_ckan_match *match, struct catalog_query *query,
			 struct node_error *ret_error)
{
	struct catalog_found found = {0};
	int r = ask(match, query, NULL, &found, ret_error);

	if (r == 0)
		r = found.total > 0;
	catalog_index_found_close(&found);
	return r;
}

int node_ckan_filter_count(struct node_ckan_match *match, uint32_t facets, size_t values,
			   struct catalog_found *ret_found, struct node_error *ret_error)
{
	struct catalog_query query = {
		.text = "",
		.limit = 1,
		.facets = facets,
		.facet_values = values > 0 && values < VALUES_MAX ? values : VALUES_MAX};

	return ask(match, &query, NULL, ret_found, ret_error);
}

/* Add the rows that match an index query to found. */
static int find(const struct node_ckan_match *match, struct catalog_query *query, uint64_t *found,
		struct node_error *error)
{
	struct catalog_found answer = {0};
	int r;

	query->limit = 1;
	query->sort = CATALOG_QUERY_BY_ENTRY;
	r = ask(match, query, found, &answer, error);
	if (r == 0)
		catalog_index_found_close(&answer);
	return r;
}

/* Search for a word or phrase, quoted so that none of its characters acts as an index operator. */
static int find_words(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		      const char *field, uint64_t *found, struct node_error *error)
{
	struct catalog_buffer text = {0};
	bool is_phrase = node->kind == NODE_CKAN_QUERY_PHRASE ||
			 strpbrk(node->text, " :()\"*") != NULL ||
			 strstr(node->text, "..") != NULL || strcmp(node->text, "OR") == 0;
	size_t skipped = strspn(node->text, "-+ ");
	int r = catalog_buffer_print(&text, "%s%s%s%s%c", field, is_phrase ? "\"" : "",
				     node->text + skipped,
				     is_phrase                              ? "\""
				     : node->kind == NODE_CKAN_QUERY_PREFIX ? "*"
									    : "",
				     '\0');

	for (size_t i = strlen(field) + 1; r == 0 && is_phrase && i + 2 < text.len; i++)
		if (text.bytes[i] == '"')
			text.bytes[i] = ' ';
	if (r == 0) {
		struct catalog_query query = {.text = (const char *)text.bytes};

		r = find(match, &query, found, error);
	}
	catalog_buffer_close(&text);
	return r;
}

/* --- fields that are not indexed ---------------------------------------------------------- */

/* Read the listings of the set, and set found to those that match. */
static int scan(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		uint64_t *found)
{
	const struct node_http_context *http = match->http;
	bool is_url = strcmp(node->field, "url") == 0;
	bool is_brief =
		is_url || node_ckan_call_is_among(node->field, strlen(node->field),
						  "res_name res_description res_url res_format");
	bool is_name = node_ckan_call_is_among(node->field, strlen(node->field),
					       NODE_CKAN_DATASET_NAME_FIELDS);
	struct node_answer_room room = {0};
	int r = 0;

	memcpy(found, match->rows, match->words * sizeof *found);
	if (is_url && node->kind != NODE_CKAN_QUERY_ANY && node->kind != NODE_CKAN_QUERY_RANGE)
		r = catalog_index_trigrams_narrow(
			match->txn, &match->table, CATALOG_INDEX_TRIGRAMS_URL,
			node->kind == NODE_CKAN_QUERY_PREFIX ? node->like : node->text,
			http->site[0] != '\0' ? http->site : http->base, found);
	for (size_t row = 0; r >= 0 && catalog_index_table_next(found, match->words, &row); row++) {
		struct node_ckan_entry at = node_ckan_match_entry(match, row);
		struct catalog_value *dataset = NULL;

		if (row >= match->live_end) {
			catalog_index_table_remove(found, row);
			continue;
		}
		if (node_budget_is_spent())
			r = -EBUSY;
		else if (is_name)
			r = node_ckan_dataset_names(match->txn, at, &room, &dataset);
		else if (is_brief)
			r = node_ckan_dataset_brief(http, match->txn, at, !is_url, &room, &dataset);
		else
			r = node_ckan_dataset_make(match->ckan, match->txn, at, http->site,
						   http->base, &dataset);
		if (r == 0 && (r = node_ckan_field_match(dataset, node)) == 0)
			catalog_index_table_remove(found, row);
		catalog_value_free(dataset);
	}
	node_answer_room_close(&room);
	return r < 0 ? r : 0;
}

/* --- facet values ------------------------------------------------------------------------- */

/* Whether a value matches a query node. */
static bool is_value(const struct node_ckan_query_node *node, const char *value)
{
	if (node->kind == NODE_CKAN_QUERY_ANY)
		return true;
	return node->kind == NODE_CKAN_QUERY_PREFIX ? node_ckan_query_is_like(node->like, value)
						    : strcasecmp(node->text, value) == 0;
}

/* Find the rows with any facet value that matches a query node. */
static int find_values(const struct node_ckan_match *match, enum catalog_index_facet facet,
		       const struct node_ckan_query_node *node, uint64_t *found,
		       struct node_error *error)
{
	struct catalog_query query = {
		.text = "", .limit = 1, .facets = UINT32_C(1) << facet, .facet_values = VALUES_MAX};
	struct catalog_found all = {0};
	int r = ask(match, &query, NULL, &all, error);

	if (r == 0 && all.facets[facet].distinct > all.facets[facet].count) {
		catalog_index_found_close(&all);
		return scan(match, node, found);
	}
	for (size_t i = 0; r == 0 && i < all.facets[facet].count; i++) {
		const char *value = all.facets[facet].values[i].value;
		struct catalog_query one = {.text = ""};
		char name[CATALOG_EXPORT_CKAN_PART_TAG_BYTES];
		const char *value_text = value;

		if (facet == CATALOG_INDEX_FACET_LICENCE) {
			catalog_export_ckan_part_licence(value, name);
			value_text = name;
		} else if (facet == CATALOG_INDEX_FACET_THEME &&
			   catalog_theme_label(value) == NULL) {
			continue; /* not a group */
		}
		if (!is_value(node, value_text))
			continue;
		one.values[facet] = value;
		r = find(match, &one, found, error);
	}
	catalog_index_found_close(&all);
	return r;
}

/* Find rows by licence.  "notspecified" matches the listings without one. */
static int find_licence(const struct node_ckan_match *match,
			const struct node_ckan_query_node *node, uint64_t *found,
			struct node_error *error)
{
	static const struct node_ckan_query_node any = {
		.kind = NODE_CKAN_QUERY_ANY, .field = "license_id", .text = ""};
	int r;

	if (strcmp(node->text, "notspecified") != 0)
		return find_values(match, CATALOG_INDEX_FACET_LICENCE, node, found, error);
	r = find_values(match, CATALOG_INDEX_FACET_LICENCE, &any, found, error);
	for (size_t i = 0; i < match->words; i++)
		found[i] = match->rows[i] & ~found[i];
	return r;
}

/* One facet has the keywords, including those that are invalid as tags.  Another has the tags,
 * such as "R D" for "R&D". */
static int find_tag(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		    uint64_t *found, struct node_error *error)
{
	struct catalog_query query = {.text = "",
				      .values[CATALOG_INDEX_FACET_KEYWORD] = node->text};
	char tag[CATALOG_NAME_TAG_BYTES];
	int r = 0;

	if (node->kind != NODE_CKAN_QUERY_ANY && node->kind != NODE_CKAN_QUERY_PREFIX &&
	    node->kind != NODE_CKAN_QUERY_RANGE &&
	    (match->table.is_complete || catalog_name_tag(node->text, tag) != 0 ||
	     strcmp(tag, node->text) != 0))
		r = find(match, &query, found, error);
	return r == 0 ? node_ckan_tag_index_match(match, node, found) : r;
}

static int find_value(const struct node_ckan_match *match, enum catalog_index_facet facet,
		      const struct node_ckan_query_node *node, uint64_t *found,
		      struct node_error *error)
{
	struct catalog_query query = {.text = ""};

	if (facet == CATALOG_INDEX_FACET_KEYWORD)
		return find_tag(match, node, found, error);
	if (node->kind == NODE_CKAN_QUERY_RANGE)
		return scan(match, node, found);
	if (facet == CATALOG_INDEX_FACET_LICENCE)
		return find_licence(match, node, found, error);
	if (node->kind == NODE_CKAN_QUERY_ANY || node->kind == NODE_CKAN_QUERY_PREFIX)
		return find_values(match, facet, node, found, error);
	if (facet != CATALOG_INDEX_FACET_THEME)
		query.values[facet] = node->text;
	else if (catalog_theme_label(node->text) != NULL)
		query.theme = node->text;
	else
		return 0; /* unknown group */
	return find(match, &query, found, error);
}

/* --- names, members and times -------------------------------------------------------------- */

struct range {
	int64_t from_s, to_s;
};

/* Convert a range or a single time to an inclusive range of seconds. */
static int read_times(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		      struct range *ret_range, struct node_error *error)
{
	bool is_range = node->kind == NODE_CKAN_QUERY_RANGE;
	const char *to = is_range ? node->to : node->text;

	*ret_range = (struct range){INT64_MIN, INT64_MAX};
	if (node->kind == NODE_CKAN_QUERY_ANY)
		return 0;
	if (node_ckan_time_read(node->text, match->now_s, NODE_CKAN_TIME_FIRST,
				&ret_range->from_s) != 0 ||
	    node_ckan_time_read(to, match->now_s, NODE_CKAN_TIME_LAST, &ret_range->to_s) != 0)
		return node_error_set(error, -EINVAL, "\"%.40s\" is not a valid date or time",
				      node->text);
	return 0;
}

static int find_time(const struct node_ckan_match *match, bool is_created,
		     const struct node_ckan_query_node *node, uint64_t *found,
		     struct node_error *error)
{
	struct catalog_arrival_period period = {0};
	struct range range;
	int r = read_times(match, node, &range, error);

	for (size_t row = 0; r == 0 && catalog_index_table_next(match->rows, match->words, &row);
	     row++) {
		int64_t time_s;

		r = node_ckan_match_time(match, row, is_created, &period, &time_s);
		if (r == 0 && time_s >= range.from_s && time_s <= range.to_s)
			catalog_index_table_add(found, row);
	}
	return r;
}

/* The index has the first eight digits of an id.  The entry is read if they do not decide. */
static int find_id(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		   uint64_t *found)
{
	const char *from = node->kind == NODE_CKAN_QUERY_PREFIX ? node->like : node->text;
	bool is_range = node->kind == NODE_CKAN_QUERY_RANGE;
	size_t len = is_range || strcspn(from, "*?") > 8 ? 8 : strcspn(from, "*?");
	uint32_t start = (uint32_t)strtoul(from, NULL, 16);
	bool is_exact = node->kind == NODE_CKAN_QUERY_WORD || node->kind == NODE_CKAN_QUERY_PHRASE;

	for (size_t row = 0; catalog_index_table_next(match->rows, match->words, &row); row++) {
		char text[CATALOG_NAME_UUID_BYTES] = "";
		struct catalog_index_keys keys;
		struct catalog_name name;

		(void)node_ckan_match_keys(match, row, &keys);
		if (is_exact && keys.uuid != start)
			continue;
		for (size_t i = 0; i < 8; i++)
			text[i] = "0123456789abcdef"[keys.uuid >> (28 - 4 * i) & 15];
		if (node->kind != NODE_CKAN_QUERY_ANY &&
		    (strncasecmp(text, from, len) == 0 ||
		     (is_range && strncmp(text, node->to, len) == 0))) {
			int r = node_ckan_dataset_name(match->txn, match->ckan->charter,
						       node_ckan_match_entry(match, row), &name);

			if (r != 0 || node_budget_is_spent())
				return r != 0 ? r : -EBUSY;
			catalog_name_uuid_write(&name.uuid, text);
		}
		if (node_ckan_query_has_text(node, text))
			catalog_index_table_add(found, row);
	}
	return 0;
}

/* Windows whose slugs lack the first literal part of the value are skipped. */
static int find_name(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		     uint64_t *found)
{
	const char *text = node->kind == NODE_CKAN_QUERY_PREFIX ? node->like : node->text;
	char part[CATALOG_NAME_SLUG_BYTES] = "";
	size_t len = 0, window = SIZE_MAX;

	text += strspn(text, "*?");
	for (; node->kind != NODE_CKAN_QUERY_RANGE && len < sizeof part - 1 &&
	       strchr("*?", text[len]) == NULL;
	     len++)
		part[len] = (char)tolower((unsigned char)text[len]);
	for (size_t row = 0; catalog_index_table_next(match->rows, match->words, &row); row++) {
		struct catalog_index_keys keys;
		const char *slug = node_ckan_match_keys(match, row, &keys);

		if (row / WINDOW != window && row < match->first_gone && slug[0] != '\0') {
			struct catalog_span all = match->table.windows[row / WINDOW].keys.bytes;
			size_t rest = all.len - (size_t)((const uint8_t *)slug - all.bytes);

			window = row / WINDOW;
			if (memmem(slug, rest, part, len) == NULL)
				row |= WINDOW - 1;
		}
		if (strstr(slug, part) != NULL && node_ckan_query_has_text(node, slug))
			catalog_index_table_add(found, row);
	}
	return 0;
}

static int find_member(const struct node_ckan_match *match, bool is_by_id,
		       const struct node_ckan_query_node *node, uint64_t *found,
		       struct node_error *error)
{
	const struct catalog_charter *charter = match->ckan->charter;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);
		struct catalog_query query = {.text = "", .member = member->name};
		char text[CATALOG_NAME_URN_BYTES];
		struct catalog_name_uuid uuid;

		if (is_by_id) {
			catalog_name_member(&member->federation, member->name, text);
			catalog_name_uuid_of(text, &uuid);
			catalog_name_uuid_write(&uuid, text);
		}
		if (!node_ckan_query_has_text(node, is_by_id ? text : member->name))
			continue;
		if (match->table.is_complete)
			r = find(match, &query, found, error);
		for (size_t row = match->first_gone;
		     catalog_index_table_next(match->rows, match->words, &row); row++)
			if (node_ckan_match_entry(match, row).log == member->index)
				catalog_index_table_add(found, row);
	}
	return r;
}

/* --- fields ------------------------------------------------------------------------------- */

/* Whether the field has the same value for all datasets.  If so, *ret_is_true is whether it
 * matches. */
static bool is_constant(const struct node_ckan_query_node *node, bool *ret_is_true)
{
	static const char *const values[][2] = {
		{"state", "active"},         {"private", "false"},
		{"capacity", "public"},      {"type", "dataset"},
		{"dataset_type", "dataset"}, {"entity_type", "package"},
		{"site_id", NULL},           {"permission_labels", "public"},
		{"index_id", NULL},
	};

	for (size_t i = 0; i < sizeof values / sizeof *values; i++)
		if (strcmp(values[i][0], node->field) == 0) {
			*ret_is_true = values[i][1] == NULL || node->kind == NODE_CKAN_QUERY_ANY ||
				       strcasecmp(values[i][1], node->text) == 0;
			return true;
		}
	return false;
}

/* A field whose words are in the index.  The author is a creator or the publisher. */
static int find_text(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		     const char *index_field, uint64_t *found, struct node_error *error)
{
	bool is_author = strcmp(node->field, "author") == 0;
	int r;

	if (node->kind == NODE_CKAN_QUERY_RANGE)
		return node_error_set(error, -EINVAL,
				      "ranges are not supported for the field \"%s\"",
				      node->field[0] != '\0' ? node->field : "text");
	if (node->kind != NODE_CKAN_QUERY_ANY) {
		r = find_words(match, node, index_field, found, error);
		return r == 0 && is_author ? find_words(match, node, "creator:", found, error) : r;
	}
	if (is_author || strcmp(node->field, "notes") == 0)
		return scan(match, node, found);
	memcpy(found, match->rows, match->words * sizeof *found);
	return 0;
}

enum source { SOURCE_WORDS, SOURCE_VALUE, SOURCE_ID, SOURCE_NAME, SOURCE_MEMBER, SOURCE_TIME };

static int find_leaf(const struct node_ckan_match *match, const struct node_ckan_query_node *leaf,
		     uint64_t *found, struct node_error *error)
{
	static const struct {
		const char *field, *word;
		enum source source;
		unsigned what;
	} rows[] = {
		{"", "", SOURCE_WORDS, 0},
		{"text", "", SOURCE_WORDS, 0},
		{"title", "title:", SOURCE_WORDS, 0},
		{"notes", "description:", SOURCE_WORDS, 0},
		{"author", "publisher:", SOURCE_WORDS, 0},
		{"tags", "", SOURCE_VALUE, CATALOG_INDEX_FACET_KEYWORD},
		{"groups", "", SOURCE_VALUE, CATALOG_INDEX_FACET_THEME},
		{"res_format", "", SOURCE_VALUE, CATALOG_INDEX_FACET_FORMAT},
		{"license_id", "", SOURCE_VALUE, CATALOG_INDEX_FACET_LICENCE},
		{"id", "", SOURCE_ID, 0},
		{"name", "", SOURCE_NAME, 0},
		{"organization", "", SOURCE_MEMBER, false},
		{"owner_org", "", SOURCE_MEMBER, true},
		{"metadata_created", "", SOURCE_TIME, true},
		{"metadata_modified", "", SOURCE_TIME, false},
	};
	struct node_ckan_query_node copy = *leaf, *node = &copy;
	bool is_true = false;
	size_t i = 0;
	int r;

	if (node->kind == NODE_CKAN_QUERY_RANGE && strcmp(node->to, "*") == 0 &&
	    (strcmp(node->text, "*") == 0 || node->text[0] == '\0'))
		node->kind = NODE_CKAN_QUERY_ANY;
	if (is_constant(node, &is_true)) {
		if (is_true)
			memcpy(found, match->rows, match->words * sizeof *found);
		return 0;
	}
	while (i < sizeof rows / sizeof *rows && strcmp(rows[i].field, node->field) != 0)
		i++;
	if (i == sizeof rows / sizeof *rows) {
		r = node_ckan_field_check(node, error);
		return r == 0 ? scan(match, node, found) : r;
	}
	switch (rows[i].source) {
	case SOURCE_ID: return find_id(match, node, found);
	case SOURCE_NAME: return find_name(match, node, found);
	case SOURCE_MEMBER: return find_member(match, rows[i].what, node, found, error);
	case SOURCE_TIME: return find_time(match, rows[i].what, node, found, error);
	case SOURCE_VALUE: return find_value(match, rows[i].what, node, found, error);
	case SOURCE_WORDS: break;
	}
	return find_text(match, node, rows[i].word, found, error);
}

/* --- the tree ----------------------------------------------------------------------------- */

/* Set found, which must be empty, to the rows of match that satisfy the subtree at node. */
static int find_node(const struct node_ckan_match *match, const struct node_ckan_query *query,
		     uint16_t node, uint64_t *found, struct node_error *error);

static int find_each(const struct node_ckan_match *match, const struct node_ckan_query *query,
		     uint16_t node, uint64_t *found, struct node_error *error)
{
	bool is_and = query->nodes[node].kind == NODE_CKAN_QUERY_AND;
	struct node_ckan_match left = *match;
	int r = 0;

	left.rows = new_rows(match);
	if (left.rows == NULL)
		return -ENOMEM;
	memcpy(left.rows, match->rows, match->words * sizeof *left.rows);
	for (uint16_t child = query->nodes[node].child; r == 0 && child != NODE_CKAN_QUERY_NO_NODE;
	     child = query->nodes[child].next) {
		uint64_t *one = new_rows(match);

		r = one == NULL ? -ENOMEM : find_node(&left, query, child, one, error);
		for (size_t i = 0; r == 0 && i < match->words; i++) {
			/* The next operand tests the remaining matches for AND, and the unmatched
			 * rows for OR. */
			left.rows[i] &= is_and ? one[i] : ~one[i];
			found[i] = is_and ? left.rows[i] : found[i] | one[i];
		}
		free(one);
	}
	free(left.rows);
	return r;
}

static int find_node(const struct node_ckan_match *match, const struct node_ckan_query *query,
		     uint16_t node, uint64_t *found, struct node_error *error)
{
	const struct node_ckan_query_node *at = &query->nodes[node];
	int r;

	switch (at->kind) {
	case NODE_CKAN_QUERY_ALL:
		memcpy(found, match->rows, match->words * sizeof *found);
		return 0;
	case NODE_CKAN_QUERY_AND:
	case NODE_CKAN_QUERY_OR: return find_each(match, query, node, found, error);
	case NODE_CKAN_QUERY_NOT:
		r = find_node(match, query, at->child, found, error);
		for (size_t i = 0; i < match->words; i++)
			found[i] = match->rows[i] & ~found[i];
		return r;
	case NODE_CKAN_QUERY_ANY:
	case NODE_CKAN_QUERY_WORD:
	case NODE_CKAN_QUERY_PHRASE:
	case NODE_CKAN_QUERY_PREFIX:
	case NODE_CKAN_QUERY_RANGE: break;
	}
	return node_budget_is_spent() ? -EBUSY : find_leaf(match, at, found, error);
}

int node_ckan_filter_query(struct node_ckan_match *match, const struct node_ckan_query *query,
			   uint16_t node, struct node_error *ret_error)
{
	uint64_t *found = new_rows(match);
	int r = found == NULL ? -ENOMEM : find_node(match, query, node, found, ret_error);

	if (r != 0) {
		free(found);
		return r;
	}
	free(match->rows);
	match->rows = found;
	return 0;
}
