#include "node/source/plan/renamed.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/multimap.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/naming.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/terms.h"
#include "node/source/base.h"
#include "node/source/plan/published.h"

#define SAMPLES_MAX 1000 /* listings, which one request can compare */
#define COLUMNS_MAX 16   /* that are renamed at once */

struct trial {
	struct catalog_value *items;    /* of the request for the listings */
	struct catalog_value *listings; /* {title: listing} */
	/* The hashes of title and description that the source last gave, which edits do not change.
	 */
	struct node_base_source hashing;
	struct catalog_multimap bases;
	size_t count, rows, records;
	struct candidate {
		const char *key, *target;
		size_t filled, same;
	} columns[COLUMNS_MAX];
};

static int add_ids(void *arg, const struct catalog_value *rows)
{
	struct trial *trial = arg;
	int r = 0;

	for (size_t i = 0;
	     i < catalog_value_count(rows) && catalog_value_count(trial->items) < SAMPLES_MAX;
	     i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		struct node_base_keys keys;

		trial->rows++;
		if (r == 0 && node_base_keys_from_value(catalog_value_get(row, "keys"), &keys) == 0)
			r = catalog_multimap_add(&trial->bases, keys.exact[NODE_BASE_TITLE],
						 (uint32_t)keys.exact[NODE_BASE_DESCRIPTION]);
		catalog_map_push(
			&r, trial->items,
			catalog_map_of("id", catalog_value_clone(catalog_value_get(row, "id"))));
	}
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

/* The part of a listing that a target fills. */
static const struct catalog_value *value_of(const struct catalog_value *listing, const char *target)
{
	char room[NODE_LAYOUT_KEY_BYTES];
	const struct catalog_value *value =
		catalog_value_get(listing, node_plan_columns_property(target, room));

	return strcmp(target, "fee") == 0 ? catalog_value_get(value, CATALOG_TERMS_FEE) : value;
}

/* A node_reader_read_each. */
static int compare(void *arg, const struct catalog_reader_record *record,
		   const struct catalog_value *repairs)
{
	struct trial *trial = arg;
	char title[CATALOG_ID_BYTES_MAX + 1];
	const struct catalog_value *old;
	const struct catalog_multimap_item *base;
	struct catalog_value *listing;
	struct node_base_keys keys = {0};
	size_t bases;
	int r;

	(void)repairs;
	if (record->encoded.len == 0)
		return 0;
	r = catalog_stored_decode(record->encoded, CATALOG_LISTING_KNOWN_KEYS, &listing);
	if (r != 0)
		return r;
	catalog_reader_naming_title(listing, title);
	old = catalog_value_get(trial->listings, title);
	r = node_base_keys_of(&trial->hashing, listing, &keys);
	base = catalog_multimap_find(&trial->bases, keys.exact[NODE_BASE_TITLE], &bases);
	trial->records++;
	for (struct candidate *c = trial->columns; c < trial->columns + trial->count; c++) {
		const struct catalog_value *value = value_of(listing, c->target);
		bool is_known = bases > 0 && catalog_one_of_words(c->target, "title description");
		bool is_same;

		if (value == NULL || (old == NULL && !is_known))
			continue;
		is_same =
			catalog_values_match(value, value_of(old, c->target)) ||
			(is_known && (strcmp(c->target, "title") == 0 ||
				      base->value == (uint32_t)keys.exact[NODE_BASE_DESCRIPTION]));
		c->same += is_same;
		c->filled += is_same || bases < 2; /* another row with its title proves nothing */
	}
	catalog_value_free(listing);
	return r == -ENOMEM ? r : 0;
}

static bool is_confirmed(const struct trial *trial, const struct candidate *column)
{
	char room[NODE_LAYOUT_KEY_BYTES];
	const char *property = node_plan_columns_property(column->target, room);

	if (strcmp(property, "title") == 0) /* only the unchanged ones were compared */
		return 2 * column->same > trial->rows || 2 * column->same > trial->records;
	/* Other columns fill such a property too, so an equal value may mean an empty cell. */
	if (strchr(column->target, '.') != NULL ||
	    (strcmp(property, "extra") == 0 && strcmp(column->target, "fee") != 0))
		return column->same > 0 && column->same == column->filled;
	return 2 * column->same > column->filled;
}

/* Read the file with some assumed answers, and count the unchanged cells of the trial's columns. */
static int read_trial(const struct node_survey *survey, struct catalog_reader_options reading,
		      struct node_plan_input input, const struct catalog_value *assumed,
		      struct trial *trial)
{
	struct node_layout_options storage = {0};
	struct catalog_value *tried = NULL;
	int r;

	input.answers = assumed;
	r = node_layout_plan(&input, &tried, survey->error);
	if (r == 0)
		r = node_layout_apply(catalog_value_get(tried, "layout"), &storage, &reading);
	if (r == 0)
		r = survey->read(survey->arg, survey->file, &reading, compare, trial,
				 survey->error);
	node_layout_apply_close(&storage);
	catalog_value_free(tried);
	return r;
}

/* Read the file as if the trial's columns were answered, and answer those that are confirmed. */
static int try_columns(const struct node_survey *survey, struct catalog_reader_options reading,
		       struct node_plan_input input, struct trial *trial,
		       struct catalog_value **answers)
{
	struct catalog_value *assumed = catalog_value_clone(*answers);
	int r;

	for (struct candidate *c = trial->columns; c < trial->columns + trial->count; c++)
		node_plan_answers_put(&assumed, "columns", c->key,
				      catalog_value_new_string(c->target));
	r = read_trial(survey, reading, input, assumed, trial);
	for (struct candidate *c = trial->columns; r == 0 && c < trial->columns + trial->count; c++)
		if (is_confirmed(trial, c))
			node_plan_answers_put(answers, "columns", c->key,
					      catalog_value_new_string(c->target));
	trial->count = trial->records = 0;
	catalog_value_free(assumed);
	return r == -EBADMSG ? 0 : r;
}

/* Add a column to the trial, unless it or its target has an answer, or its cells prove nothing. */
static bool add_column(struct trial *trial, const struct catalog_value *answers, const char *key,
		       const char *target)
{
	const struct catalog_value *columns = catalog_value_get(answers, "columns");

	if (target == NULL || catalog_one_of_words(target, "visibility extra omit") ||
	    catalog_value_get(columns, key) != NULL || catalog_values_contain_text(columns, target))
		return false;
	trial->columns[trial->count++] = (struct candidate){.key = key, .target = target};
	return true;
}

/* Whether the columns at two positions of a layout's "columns" have the same heading, and only the
 * first is published. */
static bool are_twins(const struct catalog_value *layout, size_t i, size_t k)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	const char *shown, *hidden;
	const char *first = catalog_value_text(catalog_value_at(columns, i, &shown));
	const char *second = catalog_value_text(catalog_value_at(columns, k, &hidden));

	return (strchr(shown, '#') != NULL || strchr(hidden, '#') != NULL) &&
	       strcmp(first, "omit") != 0 && strcmp(second, "omit") == 0 &&
	       strcmp(node_layout_heading(layout, shown), node_layout_heading(layout, hidden)) == 0;
}

bool node_renamed_has_twins(const struct catalog_value *layout)
{
	size_t count = catalog_value_count(catalog_value_get(layout, "columns"));

	for (size_t i = 0; i < count * count; i++)
		if (are_twins(layout, i / count, i % count))
			return true;
	return false;
}

/* Give `hidden` the target of `shown` if more of its cells are the published ones. */
static int try_twins(const struct node_survey *survey, const struct catalog_reader_options *options,
		     const struct node_plan_input *input, const char *shown, const char *hidden,
		     struct trial *trial, struct catalog_value **answers)
{
	const struct catalog_value *answered = catalog_value_get(*answers, "columns");
	const char *target = node_layout_target(input->stored, shown);
	struct catalog_value *swapped;
	size_t same[2] = {0, 0};
	int r = 0;

	if (catalog_value_get(answered, shown) != NULL ||
	    catalog_value_get(answered, hidden) != NULL)
		return 0;
	swapped = catalog_value_clone(*answers);
	node_plan_answers_put(&swapped, "columns", shown, catalog_value_new_string("omit"));
	node_plan_answers_put(&swapped, "columns", hidden, catalog_value_new_string(target));
	for (size_t i = 0; r == 0 && i < 2; i++) {
		trial->count = 1;
		trial->columns[0] = (struct candidate){.target = target};
		r = read_trial(survey, *options, *input, i == 0 ? *answers : swapped, trial);
		same[i] = trial->columns[0].same;
	}
	if (r == 0 && same[1] > same[0]) {
		catalog_value_free(*answers);
		*answers = swapped;
	} else {
		catalog_value_free(swapped);
	}
	return r == -EBADMSG ? 0 : r;
}

int node_renamed_find_twins(const struct node_survey *survey, const struct catalog_value *source,
			    const struct catalog_reader_options *options,
			    const struct node_plan_input *input, struct catalog_value **answers)
{
	const struct catalog_value *columns = catalog_value_get(input->stored, "columns");
	const size_t count = catalog_value_count(columns);
	struct trial trial = {.listings = catalog_value_new_map()};
	struct node_plan_input undescribed = *input;
	size_t pairs = 0;
	int r = node_base_source_init(catalog_value_get_text(source, "salt"), NULL, &trial.hashing);

	undescribed.description = NULL;
	if (r == 0) {
		trial.items = catalog_value_new_list();
		r = load_listings(survey, source, &trial);
	}
	for (size_t i = 0; r == 0 && i < count * count && pairs < COLUMNS_MAX; i++) {
		const char *shown, *hidden;

		if (!are_twins(input->stored, i / count, i % count))
			continue;
		(void)catalog_value_at(columns, i / count, &shown); /* only for the keys */
		(void)catalog_value_at(columns, i % count, &hidden);
		pairs++;
		r = try_twins(survey, options, &undescribed, shown, hidden, &trial, answers);
	}
	catalog_multimap_close(&trial.bases);
	catalog_value_free(trial.listings);
	return r;
}

int node_renamed_find(const struct node_survey *survey, const struct catalog_value *source,
		      const struct catalog_reader_options *options,
		      const struct node_plan_input *input, const struct catalog_value *plan,
		      struct catalog_value **answers)
{
	const struct catalog_value *replaced = catalog_value_get(plan, "replaced");
	const struct catalog_value *missing = catalog_value_get(plan, "missing");
	const struct catalog_value *added = catalog_value_get(plan, "new_columns");
	size_t count = catalog_value_count(added), pairs = count * catalog_value_count(missing);
	struct trial trial = {.listings = catalog_value_new_map()};
	char room[NODE_LAYOUT_KEY_BYTES];
	const char *key;
	int r = node_base_source_init(catalog_value_get_text(source, "salt"), NULL, &trial.hashing);

	if (r == 0 && pairs > 0) {
		trial.items = catalog_value_new_list();
		r = load_listings(survey, source, &trial);
	}
	for (size_t i = 0; i < catalog_value_count(replaced) && trial.count < COLUMNS_MAX; i++) {
		(void)catalog_value_at(replaced, i, &key); /* only for the key */
		(void)add_column(
			&trial, *answers, key, /* the others are left out */
			catalog_value_get_text(catalog_value_get(plan, "replacements"), key));
	}
	if (r == 0 && trial.count > 0)
		r = try_columns(survey, *options, *input, &trial, answers);
	/* A column that has moved and has an unknown heading gets no suggestion. */
	for (size_t i = 0; r == 0 && i < pairs && i < COLUMNS_MAX; i++) {
		const char *old = catalog_value_get_text(catalog_value_at(missing, i / count, NULL),
							 "column");

		key = node_layout_key(catalog_value_text(catalog_value_at(added, i % count, NULL)),
				      room);
		if (add_column(&trial, *answers, key, node_layout_target(input->stored, old)))
			r = try_columns(survey, *options, *input, &trial, answers);
	}
	catalog_multimap_close(&trial.bases);
	catalog_value_free(trial.listings);
	return r;
}
