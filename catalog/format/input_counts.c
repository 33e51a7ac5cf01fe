#include "catalog/format/input_counts.h"

#include <assert.h>
#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"

#define KEY_BYTES 32

static const char *const unit_names[CATALOG_INPUT_UNITS] = {"sheets", "rows", "records", "files"};
static const char *const outcome_names[CATALOG_INPUT_OUTCOMES] = {"published", "merged", "held",
								  "rejected"};

const char *catalog_input_counts_unit_name(enum catalog_input_unit unit)
{
	assert(unit < CATALOG_INPUT_UNITS);
	return unit_names[unit];
}

void catalog_input_counts_add(struct catalog_input_counts *counts, enum catalog_input_unit unit,
			      enum catalog_input_outcome outcome, uint64_t count)
{
	counts->totals[unit] += count;
	counts->outcomes[unit][outcome] += count;
}

static void move(uint64_t outcomes[CATALOG_INPUT_OUTCOMES], enum catalog_input_outcome outcome,
		 uint64_t count)
{
	if (count > outcomes[CATALOG_INPUT_PUBLISHED])
		count = outcomes[CATALOG_INPUT_PUBLISHED];
	outcomes[CATALOG_INPUT_PUBLISHED] -= count;
	outcomes[outcome] += count;
}

void catalog_input_counts_move(struct catalog_input_counts *counts,
			       enum catalog_input_outcome outcome, uint64_t files)
{
	move(counts->outcomes[CATALOG_INPUT_ROWS], outcome, 1); /* none, unless it is a table */
	move(counts->outcomes[CATALOG_INPUT_RECORDS], outcome, 1);
	move(counts->outcomes[CATALOG_INPUT_FILES], outcome, files);
}

void catalog_input_counts_hold_files(struct catalog_input_counts *counts, uint64_t files)
{
	move(counts->outcomes[CATALOG_INPUT_FILES], CATALOG_INPUT_HELD, files);
}

unsigned catalog_input_counts_files(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	unsigned count = 0;

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *file = catalog_value_at(files, i, NULL);

		count += catalog_value_get(file, "downloadURL") != NULL ||
			 catalog_value_get(file, "accessURL") != NULL;
	}
	return count;
}

static void name_count(size_t unit, const char *outcome, char ret_key[KEY_BYTES])
{
	(void)snprintf(ret_key, KEY_BYTES, "%s_%s", unit_names[unit], outcome); /* it fits */
}

static void put(struct catalog_value **map, size_t unit, const char *outcome, uint64_t count)
{
	char key[KEY_BYTES];

	name_count(unit, outcome, key);
	catalog_map_named(map, key, catalog_value_new_int((int64_t)count));
}

uint64_t catalog_input_counts_get(const struct catalog_value *map, enum catalog_input_unit unit,
				  const char *outcome)
{
	char key[KEY_BYTES];

	name_count(unit, outcome, key);
	return catalog_value_get_count(map, key);
}

void catalog_input_counts_write(const struct catalog_input_counts *counts,
				struct catalog_value **map)
{
	for (size_t unit = 0; unit < CATALOG_INPUT_UNITS; unit++) {
		uint64_t total = counts->totals[unit], sum = 0;

		for (size_t i = 0; i < CATALOG_INPUT_OUTCOMES; i++) {
			put(map, unit, outcome_names[i], counts->outcomes[unit][i]);
			sum += counts->outcomes[unit][i];
		}
		if (total < sum) /* the reading was interrupted before it gave its totals */
			total = sum;
		put(map, unit, "total", total);
		put(map, unit, "not_read", total - sum);
	}
}

struct catalog_input_counts catalog_input_counts_read(const struct catalog_value *map)
{
	struct catalog_input_counts counts;

	for (enum catalog_input_unit unit = 0; unit < CATALOG_INPUT_UNITS; unit++) {
		counts.totals[unit] = catalog_input_counts_get(map, unit, "total");
		for (size_t i = 0; i < CATALOG_INPUT_OUTCOMES; i++)
			counts.outcomes[unit][i] =
				catalog_input_counts_get(map, unit, outcome_names[i]);
	}
	return counts;
}
