#include "tools/source/accepted.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/vocabulary/access.h"
#include "node/source/base.h"
#include "tools/harvest/idset.h"
#include "node/source/layout.h"
#include "node/source/match.h"

#define VALUES_MAX  200 /* of a column; settings have a size limit */
#define CLAUSE_ENDS ",;("

struct search {
	const struct tools_accepted_input *input;
	const char *key;
	struct catalog_value *values; /* {value: whether an unchanged record has it} */
	struct node_base_source hashing;
	struct tools_idset published, contents; /* ids, and the hashes of their last records */
};

static const char *hash_text(uint64_t hash, char room[CATALOG_ID_BYTES_MAX + 1])
{
	(void)snprintf(room, CATALOG_ID_BYTES_MAX + 1, "%" PRIx64, hash);
	return room;
}

static int add_published(struct search *search, const struct catalog_value *row)
{
	char room[CATALOG_ID_BYTES_MAX + 1];
	struct node_base_keys keys;
	int r = tools_idset_add(&search->published, catalog_value_get_text(row, "id"));

	if (r == 0 && node_base_keys_from_value(catalog_value_get(row, "keys"), &keys) == 0)
		r = tools_idset_add(&search->contents,
				    hash_text(keys.exact[NODE_BASE_CONTENT], room));
	return r;
}

static int load_rows(void *arg, struct node_match *match)
{
	struct search *search = arg;
	const struct catalog_value *source = search->input->source, *rows;
	struct catalog_value *page = NULL;
	int r;

	do {
		struct catalog_value *request =
			catalog_map_of("op", catalog_value_new_string("source-rows"));

		catalog_map_text(&request, "name", catalog_value_get_text(source, "name"));
		if (page != NULL)
			catalog_map_value(&request, "cursor", catalog_value_take(page, "cursor"));
		catalog_map_drop(&page);
		r = search->input->ask(search->input->arg, request, &page);
		rows = catalog_value_get(page, "rows");
		if (r == 0)
			r = node_match_add_rows(match, rows);
		for (size_t i = 0; r == 0 && i < catalog_value_count(rows); i++) {
			const struct catalog_value *row = catalog_value_at(rows, i, NULL);

			if (catalog_one_of_words(catalog_value_get_text(row, "state"), "listed") &&
			    catalog_value_get(row, "hold") == NULL &&
			    !catalog_value_get_bool(row, "adoptable"))
				r = add_published(search, row);
		}
	} while (r == 0 && catalog_value_get(page, "cursor") != NULL);
	catalog_value_free(page);
	return r;
}

static int collect(void *arg, const struct catalog_reader_record *record,
		   const struct catalog_value *repairs)
{
	struct search *search = arg;
	const char *prefix = catalog_value_get_text(search->input->source, "prefix");
	char room[CATALOG_ID_BYTES_MAX + 1];
	uint64_t hash;

	(void)repairs;
	if (record->id == NULL || !record->hold.is_undecided ||
	    !node_layout_has_key(record->hold.column, search->key) ||
	    catalog_value_count(search->values) == VALUES_MAX ||
	    catalog_value_get_bool(search->values, record->hold.value) ||
	    !tools_idset_has(&search->published, catalog_prefix_apply(prefix, record->id, room)))
		return 0;
	hash = node_base_hash(&search->hashing, record->encoded.bytes, record->encoded.len);
	return catalog_value_set(
		search->values, record->hold.value,
		catalog_value_new_bool(tools_idset_has(&search->contents, hash_text(hash, room))));
}

/* A value that only changed records have may be new, so it must pass as in a new column. */
static int drop_doubtful(void *arg, const struct catalog_reader_record *record,
			 const struct catalog_value *repairs)
{
	struct search *search = arg;

	(void)repairs;
	if (record->hold.is_undecided && node_layout_has_key(record->hold.column, search->key) &&
	    !catalog_value_get_bool(search->values, record->hold.value))
		catalog_value_free(catalog_value_take(search->values, record->hold.value));
	return 0;
}

/* A record names only one of the cells that hold it, so the other columns are turned off. */
static int complete_column(const struct tools_accepted_input *input, const char *key,
			   struct catalog_value *layout)
{
	struct search search = {.input = input, .key = key, .values = catalog_value_new_map()};
	const struct node_match_options options = {
		.salt = catalog_value_get_text(input->source, "salt"),
		.prefix = catalog_value_get_text(input->source, "prefix"),
		.load = load_rows,
		.each = collect,
		.arg = &search};
	struct catalog_value *trial = catalog_value_clone(layout);
	struct node_match *match = NULL;
	const char *value;
	int r;

	catalog_map_value(&trial, "holds", catalog_value_new_list());
	r = trial == NULL || search.values == NULL ? -ENOMEM
						   : node_layout_set_hold(trial, key, true);
	if (r == 0)
		r = node_base_source_init(options.salt, NULL, &search.hashing);
	if (r == 0)
		r = node_match_new(&options, &match);
	if (r == 0)
		r = input->read(input->arg, trial, node_match_record, match);
	if (r == 0)
		r = node_match_finish(match);
	if (r == 0)
		r = catalog_value_set(trial, "added", catalog_value_take(trial, "holds"));
	if (r == 0)
		r = input->read(input->arg, trial, drop_doubtful, &search);
	for (size_t i = 0; r == 0 && i < catalog_value_count(search.values); i++) {
		(void)catalog_value_at(search.values, i, &value); /* only for the key */
		if (value[0] != '\0' || catalog_value_get_bool(search.values, value))
			r = node_layout_accept(layout, key, value, true);
	}
	node_match_free(match);
	tools_idset_close(&search.published);
	tools_idset_close(&search.contents);
	catalog_value_free(search.values);
	catalog_value_free(trial);
	return r;
}

int tools_accepted_complete(const struct tools_accepted_input *input, struct catalog_value *layout)
{
	const struct catalog_value *holds = catalog_value_get(layout, "holds");
	int r = 0;

	if (catalog_value_count(holds) == 0 ||
	    catalog_value_get_bool(catalog_value_get(layout, "accepted"), "complete"))
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(holds); i++)
		r = complete_column(input, catalog_value_text(catalog_value_at(holds, i, NULL)),
				    layout);
	return r == 0 ? node_layout_set_complete(layout) : r;
}

/* Whether a clause of a cell restricts access: "Confidential, ask the director". */
static bool restricts(const char *cell)
{
	for (const char *at = cell; *at != '\0'; at += strspn(at, CLAUSE_ENDS " ")) {
		char clause[CATALOG_READER_FACT_SAMPLE_BYTES], level;
		size_t len = strcspn(at, CLAUSE_ENDS);

		(void)snprintf(clause, sizeof clause, "%.*s", (int)len, at); /* it fits */
		if ((level = catalog_access_read(clause)) != 0 && level != 'u')
			return true;
		at += len;
	}
	return false;
}

int tools_accepted_hold(struct catalog_value *layout, const struct catalog_value *description,
			const char *key, bool is_suspect)
{
	const struct catalog_value *visibility = catalog_value_get(layout, "visibility"), *values;
	struct catalog_value *column;
	bool holds = false;
	int r = 0;

	if (strcmp(catalog_value_get_text(visibility, "column"), key) == 0 ||
	    catalog_values_contain_text(catalog_value_get(layout, "holds"), key))
		return 0;
	column = catalog_map_check(&r, node_source_description_column(description, key));
	values = catalog_value_get(column, "values");
	for (size_t i = 0; i < catalog_value_count(values); i++) {
		const char *cell =
			catalog_value_get_text(catalog_value_at(values, i, NULL), "value");

		holds |= (is_suspect || strpbrk(cell, CLAUSE_ENDS) != NULL) && restricts(cell);
	}
	if (holds)
		r = node_layout_set_hold(layout, key, true);
	for (size_t i = 0; holds && r == 0 && i < catalog_value_count(values); i++) {
		const struct catalog_value *value = catalog_value_at(values, i, NULL);
		const char *cell = catalog_value_get_text(value, "value");

		if (!restricts(cell) &&
		    strcmp(node_layout_verdict(layout, key, value), "undecided") == 0)
			r = node_layout_accept(layout, key, cell, true);
	}
	catalog_value_free(column);
	return r;
}
