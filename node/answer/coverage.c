/* node/answer/coverage.c - sixteen searches, each counted by country: for all listings, for each
 * industry, and for any industry.  An index of its own would be written at every publishing for a
 * table that few look at, so the counts are cached until the store changes.
 */
#include "node/answer/coverage.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/query/index.h"
#include "catalog/search/query/left_out.h"
#include "catalog/ledger/log/log.h"
#include "catalog/search/index/later.h"
#include "catalog/vocabulary/region.h"
#include "catalog/vocabulary/theme.h"
#include "node/answer/answer.h"
#include "node/answer/search.h"
#include "node/memo.h"

#define LETTERS   26
#define COUNTRIES (LETTERS * LETTERS)            /* two letters */
#define ANY       (1 + CATALOG_THEME_INDUSTRIES) /* the column of listings with any industry */
#define COLUMNS   (ANY + 1)

struct table {
	uint64_t counts[COUNTRIES][COLUMNS]; /* column 0: all */
	uint64_t unplaced;                   /* if by_place */
	bool is_country[COUNTRIES], is_least_developed[COUNTRIES];
	bool by_place; /* by the facets place and industry, instead of country and theme */
	bool is_partial;
};

static struct node_memo last_table = NODE_MEMO_OF(struct table, 2);

/* Count the listings with any of the industries (one per line; NULL: all) by country, in a column.
 */
static int count(struct catalog_txn *txn, const char *industries, size_t column,
		 struct table *table, const char **why)
{
	int rows = table->by_place ? CATALOG_INDEX_FACET_PLACE : CATALOG_INDEX_FACET_COUNTRY;
	struct catalog_query query = {.text = "",
				      .facets = UINT32_C(1) << rows,
				      .facet_values = CATALOG_INDEX_VALUES_MAX,
				      .limit = 1};
	struct catalog_found found = {0};
	const struct catalog_facet *facet = &found.facets[rows];
	int r;

	query.values[table->by_place ? CATALOG_INDEX_FACET_INDUSTRY : CATALOG_INDEX_FACET_THEME] =
		industries;
	r = catalog_index_find(txn, &query, &found, why);
	for (size_t i = 0; r == 0 && i < facet->count; i++) {
		const char *code = facet->values[i].value;

		if (strlen(code) == 2 && isalpha((unsigned char)code[0]) &&
		    isalpha((unsigned char)code[1]))
			table->counts[(tolower((unsigned char)code[0]) - 'a') * LETTERS +
				      tolower((unsigned char)code[1]) - 'a'][column] =
				facet->values[i].count;
	}
	table->is_partial = table->is_partial || found.partial;
	if (r == 0)
		catalog_index_found_close(&found);
	return r;
}

/* Every filter by place leaves out the same listings for naming none. */
static int count_unplaced(struct catalog_txn *txn, struct table *table)
{
	const struct catalog_query query = {.text = "", .values[CATALOG_INDEX_FACET_PLACE] = "AQ"};
	struct catalog_found found = {0};
	int r = catalog_index_left_out_count(txn, &query, CATALOG_INDEX_FACET_PLACE, &found,
					     &table->unplaced);

	table->is_partial = table->is_partial || found.partial;
	return r;
}

static void write_code(size_t place, char ret_code[3])
{
	ret_code[0] = (char)('A' + place / LETTERS);
	ret_code[1] = (char)('A' + place % LETTERS);
	ret_code[2] = '\0';
}

static void describe_country(struct table *table, size_t place)
{
	const char *names[CATALOG_REGION_OF_COUNTRY_MAX];
	char country[3];
	int n;

	write_code(place, country);
	n = catalog_region_find(country, names);
	table->is_country[place] = n > 0;
	for (int i = 0; i < n; i++)
		if (strcmp(names[i], "Least developed countries") == 0)
			table->is_least_developed[place] = true;
}

static int count_all(struct catalog_txn *txn, struct table *table, const char **why)
{
	struct catalog_buffer any = {0};
	struct catalog_hash key;
	int r;

	node_memo_key(txn, &table->by_place, sizeof table->by_place, &key);
	if (node_memo_get(&last_table, &key, table))
		return 0;
	for (size_t i = 0; i < COUNTRIES; i++)
		describe_country(table, i);
	r = count(txn, NULL, 0, table, why);
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES && r == 0; i++) {
		const char *name = catalog_theme_industry(i)->name;

		r = count(txn, name, 1 + i, table, why);
		if (r == 0)
			r = catalog_buffer_print(&any, "%s%c", name,
						 i + 1 < CATALOG_THEME_INDUSTRIES ? '\n' : '\0');
	}
	if (r == 0)
		r = count(txn, (const char *)any.bytes, ANY, table, why);
	if (r == 0 && table->by_place)
		r = count_unplaced(txn, table);
	if (r == 0 && !table->is_partial)
		node_memo_put(&last_table, &key, table);
	catalog_buffer_close(&any);
	return r;
}

static int add_country(const struct table *table, size_t place, struct catalog_value *countries)
{
	struct catalog_value *industries = catalog_value_new_map();
	uint64_t all = table->counts[place][0], classified = table->counts[place][ANY];
	uint64_t unclassified = all > classified ? all - classified : 0;
	struct catalog_value *fields;
	char code[3];

	write_code(place, code);
	for (size_t i = 0; i < CATALOG_THEME_INDUSTRIES && industries != NULL; i++) {
		uint64_t number = table->counts[place][1 + i];

		if (number > 0 && catalog_value_set(industries, catalog_theme_industry(i)->name,
						    catalog_value_new_int((int64_t)number)) != 0) {
			catalog_value_free(industries);
			industries = NULL;
		}
	}
	fields = catalog_map_new();
	catalog_map_text(&fields, "country", code);
	catalog_map_bool(&fields, "least_developed", table->is_least_developed[place]);
	catalog_map_count(&fields, "datasets", all);
	catalog_map_value(&fields, "industries", industries);
	catalog_map_count(&fields, "unclassified", unclassified);
	/* A listing that is unclassified, or not indexed yet, may belong to any industry. */
	catalog_map_text(&fields, "gaps",
			 unclassified > 0 || table->is_partial ? "unknown" : "known");
	return catalog_map_append(&fields, countries);
}

int node_coverage_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct catalog_value *countries = NULL;
	const char *by = catalog_value_get_text(request, "by");
	bool by_place = strcmp(by, "place") == 0;
	struct table *table;
	struct catalog_value *fields;
	struct catalog_txn *txn;
	bool is_partial;
	uint64_t missing = 0, unplaced;
	const char *why = "";
	int r;

	if (!by_place && by[0] != '\0' && strcmp(by, "country") != 0)
		return node_error_set(ret_error, -EINVAL,
				      "by: \"%.40s\" is not valid; expected country or place", by);
	table = calloc(1, sizeof *table);
	if (table == NULL)
		return node_answer_failed(ret_error, -ENOMEM, "coverage");
	r = node_answer_begin(options, &txn, "coverage", ret_error);
	if (r != 0) {
		free(table);
		return r;
	}
	table->by_place = by_place;
	r = count_all(txn, table, &why);
	if (r == 0)
		r = catalog_index_later_count(txn, &missing);
	catalog_store_end(txn);
	is_partial = table->is_partial = table->is_partial || missing > 0;
	countries = catalog_value_new_list();
	if (r == 0 && countries == NULL)
		r = -ENOMEM;
	/* Those that nothing is about, too: they are the gaps. */
	for (size_t i = 0; i < COUNTRIES && r == 0; i++)
		if (table->counts[i][0] > 0 || table->is_country[i])
			r = add_country(table, i, countries);
	unplaced = table->unplaced;
	free(table);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_value(&fields, "countries", countries);
		catalog_map_bool(&fields, "partial", is_partial);
		if (by_place)
			catalog_map_count(&fields, "unplaced", unplaced);
		countries = NULL; /* taken */
		r = catalog_map_close(&fields, ret_answer);
	}
	catalog_value_free(countries);
	return r == 0 ? 0 : node_search_failed(ret_error, r, why);
}
