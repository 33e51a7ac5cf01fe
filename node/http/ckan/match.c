#include "node/http/ckan/match.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/export/ckan_part.h"
#include "catalog/ledger/log/log.h"
#include "catalog/search/index/later.h"
#include "catalog/vocabulary/theme.h"
#include "node/clock.h"
#include "node/http/ckan/dataset.h"
#include "node/http/ckan/field.h"
#include "node/http/ckan/tag_table.h"
#include "node/http/ckan/time.h"

#define VALUES_MAX   CATALOG_INDEX_VALUES_MAX
#define TAKES_MS_MAX 10000 /* of one question */

/* --- sets of rows ------------------------------------------------------------------------- */

static uint64_t *new_rows(const struct node_ckan_match *match)
{
	return calloc(match->words + 1, sizeof(uint64_t));
}

static void add(uint64_t *rows, size_t i)
{
	rows[i / 64] |= UINT64_C(1) << i % 64;
}

static bool has(const uint64_t *rows, size_t i)
{
	return (rows[i / 64] >> i % 64 & 1) != 0;
}

bool node_ckan_match_has(const struct node_ckan_match *match, uint32_t row)
{
	return has(match->rows, row);
}

int node_ckan_match_open(const struct node_http_context *http, struct catalog_txn *txn,
			 int64_t now_s, struct node_ckan_match *ret_match)
{
	struct node_ckan *ckan = node_ckan_of(http);
	size_t count = node_ckan_registry_count(ckan->registry);

	*ret_match = (struct node_ckan_match){.http = http,
					      .ckan = ckan,
					      .txn = txn,
					      .now_s = now_s,
					      .due_ms = node_clock_ms() + TAKES_MS_MAX,
					      .words = count / 64 + 1};
	ret_match->rows = new_rows(ret_match);
	if (ret_match->rows == NULL)
		return -ENOMEM;
	for (size_t i = 0; i < count; i++)
		if (node_ckan_registry_row(ckan->registry, i)->is_live)
			add(ret_match->rows, i);
	return 0;
}

void node_ckan_match_add_gone(struct node_ckan_match *match)
{
	for (size_t i = 0; i < node_ckan_registry_count(match->ckan->registry); i++)
		if (node_ckan_registry_row(match->ckan->registry, i)->modified_s >=
		    match->now_s - NODE_CKAN_REGISTRY_GONE_S)
			add(match->rows, i);
}

void node_ckan_match_close(struct node_ckan_match *match)
{
	free(match->rows);
	match->rows = NULL;
}

/* --- the search index --------------------------------------------------------------------- */

struct gathering {
	const struct node_ckan_match *match;
	uint64_t *found; /* NULL: only look whether it is left */
};

static bool gather(void *arg, uint32_t log, uint64_t index)
{
	const struct gathering *gathering = arg;
	uint32_t row = node_ckan_registry_find_entry(gathering->match->ckan->registry, log, index);

	if (row == NODE_CKAN_REGISTRY_NONE || !has(gathering->match->rows, row))
		return false;
	if (gathering->found != NULL)
		add(gathering->found, row);
	return true;
}

static bool is_over(void *arg)
{
	const struct gathering *gathering = arg;

	return node_clock_ms() > gathering->match->due_ms;
}

static int give_up(struct node_error *error)
{
	return node_error_set(error, -EAGAIN, "the query timed out; use a more specific query");
}

/* Ask the index about what is left.  A part of an answer would be taken for the whole. */
static int ask(const struct node_ckan_match *match, struct catalog_query *query, uint64_t *found,
	       struct catalog_found *ret_found, struct node_error *error)
{
	struct gathering gathering = {match, found};
	uint64_t missing = 0;
	const char *why = "";
	int r = catalog_index_later_count(match->txn, &missing);

	query->wants = gather;
	query->wants_arg = &gathering;
	query->is_over = is_over;
	query->over_arg = &gathering;
	if (r == 0 && missing == 0)
		r = catalog_index_find(match->txn, query, ret_found, &why);
	query->wants = NULL;
	query->is_over = NULL;
	query->wants_arg = query->over_arg = NULL;
	if (is_over(&gathering)) {
		if (r == 0 && missing == 0)
			catalog_index_found_close(ret_found);
		return give_up(error);
	}
	if (r == 0 && (missing > 0 || ret_found->partial)) {
		if (missing == 0)
			catalog_index_found_close(ret_found);
		r = -EAGAIN;
	}
	if (r == -EPROTONOSUPPORT)
		r = -EAGAIN;
	if (r == -EAGAIN)
		return node_error_set(error, r, "the search index is being built; try again later");
	return r == -E2BIG || r == -EINVAL ? node_error_set(error, -EINVAL, "%s", why) : r;
}

int node_ckan_match_index(struct node_ckan_match *match, struct catalog_query *query,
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

int node_ckan_match_any(const struct node_ckan_match *match, struct catalog_query *query,
			struct node_error *ret_error)
{
	struct catalog_found found = {0};
	int r = ask(match, query, NULL, &found, ret_error);

	if (r == 0)
		r = found.total > 0;
	catalog_index_found_close(&found);
	return r;
}

int node_ckan_match_count(struct node_ckan_match *match, uint32_t facets, size_t values,
			  struct catalog_found *ret_found, struct node_error *ret_error)
{
	struct catalog_query query = {
		.text = "",
		.limit = 1,
		.facets = facets,
		.facet_values = values > 0 && values < VALUES_MAX ? values : VALUES_MAX};

	return ask(match, &query, NULL, ret_found, ret_error);
}

/* Add what the index finds to found. */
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

/* A word or phrase as the index's own language has it, of which no sign is left. */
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

/* --- what only the listings know ---------------------------------------------------------- */

/* Read the listings that are not found yet, and add those that match. */
static int scan(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		uint64_t *found, struct node_error *error)
{
	int r = 0;

	if (pthread_mutex_trylock(&match->ckan->scan) != 0)
		return node_error_set(error, -EBUSY,
				      "another request is scanning all datasets; try again later");
	for (size_t i = 0; r == 0 && i < node_ckan_registry_count(match->ckan->registry); i++) {
		bool is_it = false;

		if (!has(match->rows, i) || has(found, i))
			continue;
		if (node_clock_ms() > match->due_ms) {
			r = give_up(error);
			break;
		}
		r = node_ckan_dataset_says(match->http, match->txn, (uint32_t)i, node, &is_it);
		if (is_it)
			add(found, i);
	}
	(void)pthread_mutex_unlock(&match->ckan->scan);
	return r;
}

/* --- values of facets --------------------------------------------------------------------- */

/* Whether a value is what a node says. */
static bool is_value(const struct node_ckan_query_node *node, const char *value)
{
	if (node->kind == NODE_CKAN_QUERY_ANY)
		return true;
	return node->kind == NODE_CKAN_QUERY_PREFIX ? node_ckan_query_is_like(node->like, value)
						    : strcasecmp(node->text, value) == 0;
}

/* Rows that have any value of a facet that a node stands for. */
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
		return scan(match, node, found, error);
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

/* "notspecified" is what no listing says. */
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

/* The index has the keywords, including those that are invalid as tags.  The table has the tags,
 * such as "R D" for "R&D". */
static int find_tag(const struct node_ckan_match *match, const struct node_ckan_query_node *node,
		    uint64_t *found, struct node_error *error)
{
	struct catalog_query query = {.text = "",
				      .values[CATALOG_INDEX_FACET_KEYWORD] = node->text};
	int r = 0;

	if (node->kind != NODE_CKAN_QUERY_ANY && node->kind != NODE_CKAN_QUERY_PREFIX &&
	    node->kind != NODE_CKAN_QUERY_RANGE)
		r = find(match, &query, found, error);
	return r == 0 ? node_ckan_tag_table_match(match, node, found) : r;
}

static int find_value(const struct node_ckan_match *match, enum catalog_index_facet facet,
		      const struct node_ckan_query_node *node, uint64_t *found,
		      struct node_error *error)
{
	struct catalog_query query = {.text = ""};

	if (facet == CATALOG_INDEX_FACET_KEYWORD)
		return find_tag(match, node, found, error);
	if (node->kind == NODE_CKAN_QUERY_RANGE)
		return scan(match, node, found, error);
	if (facet == CATALOG_INDEX_FACET_LICENCE)
		return find_licence(match, node, found, error);
	if (node->kind == NODE_CKAN_QUERY_ANY || node->kind == NODE_CKAN_QUERY_PREFIX)
		return find_values(match, facet, node, found, error);
	if (facet != CATALOG_INDEX_FACET_THEME)
		query.values[facet] = node->text;
	else if (catalog_theme_label(node->text) != NULL)
		query.theme = node->text;
	else
		return 0; /* no group of ours */
	return find(match, &query, found, error);
}

/* --- what the registry knows ------------------------------------------------------------------ */

struct range {
	int64_t from_s, to_s;
};

/* What a range or a time is in seconds, both ends included. */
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

enum known { KNOWN_ID, KNOWN_NAME, KNOWN_MEMBER, KNOWN_MEMBER_ID, KNOWN_CREATED, KNOWN_MODIFIED };

static bool is_known(const struct node_ckan_match *match, size_t i, enum known known,
		     const struct node_ckan_query_node *node, const struct range *range)
{
	const struct node_ckan_registry_row *row = node_ckan_registry_row(match->ckan->registry, i);
	const struct catalog_member *member;
	char urn[CATALOG_NAME_URN_BYTES], text[CATALOG_NAME_UUID_BYTES];
	struct catalog_name_uuid uuid;

	switch (known) {
	case KNOWN_ID:
		catalog_name_uuid_write(&row->uuid, text);
		return node_ckan_query_has_text(node, text);
	case KNOWN_NAME:
		return node_ckan_query_has_text(node,
						node_ckan_registry_name(match->ckan->registry, i));
	case KNOWN_CREATED: return row->created_s >= range->from_s && row->created_s <= range->to_s;
	case KNOWN_MODIFIED:
		return row->modified_s >= range->from_s && row->modified_s <= range->to_s;
	case KNOWN_MEMBER:
	case KNOWN_MEMBER_ID: break;
	}
	member = catalog_charter_member(match->ckan->charter, row->log);
	if (member == NULL)
		return false;
	if (known == KNOWN_MEMBER)
		return node_ckan_query_has_text(node, member->name);
	catalog_name_member(catalog_charter_federation(match->ckan->charter), member->name, urn);
	catalog_name_uuid_of(urn, &uuid);
	catalog_name_uuid_write(&uuid, text);
	return node_ckan_query_has_text(node, text);
}

static int find_known(const struct node_ckan_match *match, enum known known,
		      const struct node_ckan_query_node *node, uint64_t *found,
		      struct node_error *error)
{
	struct range range = {0, 0};
	int r = known == KNOWN_CREATED || known == KNOWN_MODIFIED
			? read_times(match, node, &range, error)
			: 0;

	for (size_t i = 0; r == 0 && i < node_ckan_registry_count(match->ckan->registry); i++)
		if (has(match->rows, i) && is_known(match, i, known, node, &range))
			add(found, i);
	return r;
}

/* --- fields ------------------------------------------------------------------------------- */

/* A field that has one value for all there is. */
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
		return scan(match, node, found, error);
	memcpy(found, match->rows, match->words * sizeof *found);
	return 0;
}

enum source { SOURCE_WORDS, SOURCE_VALUE, SOURCE_ROLL };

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
		{"id", "", SOURCE_ROLL, KNOWN_ID},
		{"name", "", SOURCE_ROLL, KNOWN_NAME},
		{"organization", "", SOURCE_ROLL, KNOWN_MEMBER},
		{"owner_org", "", SOURCE_ROLL, KNOWN_MEMBER_ID},
		{"metadata_created", "", SOURCE_ROLL, KNOWN_CREATED},
		{"metadata_modified", "", SOURCE_ROLL, KNOWN_MODIFIED},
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
		return r == 0 ? scan(match, node, found, error) : r;
	}
	if (rows[i].source == SOURCE_ROLL)
		return find_known(match, rows[i].what, node, found, error);
	if (rows[i].source == SOURCE_VALUE)
		return find_value(match, rows[i].what, node, found, error);
	return find_text(match, node, rows[i].word, found, error);
}

/* --- the tree ----------------------------------------------------------------------------- */

/* Set found, which is empty, to those rows of match that the tree below a node finds. */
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
			/* What is asked next: of AND what is left, of OR what is missing. */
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
	return find_leaf(match, at, found, error);
}

int node_ckan_match_query(struct node_ckan_match *match, const struct node_ckan_query *query,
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
