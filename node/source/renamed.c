#include "node/source/renamed.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/naming.h"
#include "catalog/model/stored.h"
#include "node/answer/compare.h"
#include "node/source/published.h"

#define COLUMNS_MAX 16 /* that are renamed at once */

struct trial {
	struct catalog_value *items;    /* of the request for the listings */
	struct catalog_value *listings; /* {title: listing} */
	size_t count;
	struct candidate {
		const char *key, *target;
		size_t filled, same;
	} columns[COLUMNS_MAX];
};

static int add_ids(void *arg, const struct catalog_value *rows)
{
	struct trial *trial = arg;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(rows) &&
			   catalog_value_count(trial->items) < NODE_COMPARE_ITEMS_MAX;
	     i++)
		catalog_map_push(
			&r, trial->items,
			catalog_map_of("id", catalog_value_clone(catalog_value_get(
						     catalog_value_at(rows, i, NULL), "id"))));
	return r;
}

static int load_listings(const struct node_survey *survey, const struct catalog_value *source,
			 struct trial *trial)
{
	struct catalog_value *request = catalog_map_of("op", catalog_value_new_string("compare"));
	struct catalog_value *answer = NULL;
	const struct catalog_value *results;
	int r = node_published_rows(survey->ask, survey->arg, source, add_ids, trial,
				    survey->error);

	catalog_map_value(&request, "items", trial->items);
	if (r == 0)
		r = survey->ask(survey->arg, request, &answer, survey->error);
	else
		catalog_value_free(request);
	results = catalog_value_get(answer, "results");
	for (size_t i = 0; i < catalog_value_count(results); i++) {
		const struct catalog_value *old =
			catalog_value_get(catalog_value_at(results, i, NULL), "old");
		char title[CATALOG_ID_BYTES_MAX + 1];

		if (old == NULL)
			continue;
		catalog_reader_naming_title(old, title);
		catalog_map_put(&r, trial->listings, title, catalog_value_clone(old));
	}
	catalog_value_free(answer);
	return r;
}

/* A node_reader_read_each. */
static int compare(void *arg, const struct catalog_reader_record *record,
		   const struct catalog_value *repairs)
{
	struct trial *trial = arg;
	char title[CATALOG_ID_BYTES_MAX + 1], room[NODE_LAYOUT_KEY_BYTES];
	const struct catalog_value *old;
	struct catalog_value *listing;
	int r;

	(void)repairs;
	if (record->encoded.len == 0)
		return 0;
	r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r != 0)
		return r;
	catalog_reader_naming_title(listing, title);
	old = catalog_value_get(trial->listings, title);
	for (struct candidate *c = trial->columns; old != NULL && c < trial->columns + trial->count;
	     c++) {
		const char *property = node_layout_property(c->target, room);
		const struct catalog_value *value = catalog_value_get(listing, property);

		c->filled += value != NULL;
		c->same += value != NULL &&
			   catalog_values_match(value, catalog_value_get(old, property));
	}
	catalog_value_free(listing);
	return 0;
}

static bool is_confirmed(const struct trial *trial, const struct candidate *column)
{
	char room[NODE_LAYOUT_KEY_BYTES];
	const char *property = node_layout_property(column->target, room);

	if (strcmp(property, "title") == 0) /* only the unchanged ones were compared */
		return 2 * column->same > catalog_value_count(trial->listings);
	/* Other columns fill such a property too, so an equal value may mean an empty cell. */
	if (strchr(column->target, '.') != NULL || strcmp(property, "extra") == 0)
		return column->same > 0 && column->same == column->filled;
	return 2 * column->same > column->filled;
}

int node_renamed_find(const struct node_survey *survey, const struct catalog_value *source,
		      const struct catalog_reader_options *options,
		      const struct node_plan_input *input, const struct catalog_value *plan,
		      struct catalog_value **answers)
{
	const struct catalog_value *replaced = catalog_value_get(plan, "replaced");
	struct catalog_value *assumed = catalog_value_clone(*answers), *tried = NULL;
	struct node_plan_input again = *input;
	struct catalog_reader_options reading = *options;
	struct node_layout_options storage = {0};
	struct trial trial = {.listings = catalog_value_new_map()};
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(replaced) && trial.count < COLUMNS_MAX; i++) {
		struct candidate *c = &trial.columns[trial.count];

		(void)catalog_value_at(replaced, i, &c->key); /* only for the key */
		c->target = catalog_value_get_text(catalog_value_get(plan, "replacements"), c->key);
		if (catalog_one_of_words(c->target, "visibility extra") ||
		    catalog_value_get(catalog_value_get(*answers, "columns"), c->key) != NULL)
			continue;
		node_layout_answer(&assumed, "columns", c->key,
				   catalog_value_new_string(c->target));
		trial.count++;
	}
	again.answers = assumed;
	if (trial.count > 0) {
		trial.items = catalog_value_new_list();
		r = load_listings(survey, source, &trial);
		if (r == 0)
			r = node_layout_plan(&again, &tried, survey->error);
		if (r == 0)
			r = node_layout_apply(catalog_value_get(tried, "layout"), &storage,
					      &reading);
		if (r == 0)
			r = survey->read(survey->arg, survey->file, &reading, compare, &trial,
					 survey->error);
	}
	for (struct candidate *c = trial.columns; r == 0 && c < trial.columns + trial.count; c++)
		if (is_confirmed(&trial, c))
			node_layout_answer(answers, "columns", c->key,
					   catalog_value_new_string(c->target));
	node_layout_options_close(&storage);
	catalog_value_free(trial.listings);
	catalog_value_free(assumed);
	catalog_value_free(tried);
	return r == -EBADMSG ? 0 : r;
}
