#include "catalog/reader/table/tiers.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/map.h"
#include "catalog/vocabulary/price.h"

#define UNNAMED "column" /* followed by the position, in the key of a column without a heading */

/* The positions of the tiers below one price heading. */
struct span {
	size_t start, end;
};

static bool is_first_table(const struct table *table)
{
	return table->options->is_source && !table->rows->is_of_records && !table->is_below &&
	       !table->header.is_turned && table->header.line > 0;
}

/* Whether a layout or an option has a target for a heading. */
static bool is_mapped(const struct catalog_reader_options *options, const char *heading)
{
	char key[CATALOG_HEADING_BYTES_MAX + 1], other[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(heading, strlen(heading), key);
	for (size_t i = 0; i < options->map_count; i++) {
		catalog_heading_normalise(options->maps[i], strcspn(options->maps[i], "="), other);
		if (strcmp(key, other) == 0)
			return true;
	}
	return false;
}

/* Whether cell i is empty or repeats a heading, as the rest of a merged cell does. */
static bool is_merged(const struct catalog_value *cells, size_t i, const char *heading)
{
	char room[32];
	const char *text = catalog_reader_columns_cell(cells, i, room);

	return text == NULL || (heading != NULL && strcmp(text, heading) == 0);
}

/* The tiers that begin at position i; the span is empty if there are none. */
static struct span find_tiers(const struct table *table, const struct catalog_value *upper,
			      const struct catalog_value *lower, size_t i)
{
	char room[32];
	const char *heading = catalog_reader_columns_cell(upper, i, room);
	size_t end = i;

	while (heading != NULL && is_merged(upper, end, heading) && !is_merged(lower, end, heading))
		end++;
	if (end < i + 2 || !catalog_price_is_mentioned(heading) ||
	    is_mapped(table->options, heading))
		end = i;
	return (struct span){i, end};
}

/* Join two rows, and mark the tiers.  The result is NULL unless the lower row has tiers, and adds
 * nothing to the other headings. */
static struct catalog_value *join(int *error, const struct table *table,
				  const struct catalog_value *upper,
				  const struct catalog_value *lower, bool *ret_tiers)
{
	struct catalog_value *joined = catalog_map_check(error, catalog_value_new_list());
	struct span span = {0, 0};
	bool has_tiers = false, has_other = false;

	for (size_t i = 0; i < CATALOG_READER_ROWS_CELLS_MAX && !has_other &&
			   (i < catalog_value_count(upper) || i < catalog_value_count(lower));
	     i++) {
		char name[2 * CATALOG_READER_COLUMNS_NAME_BYTES], room[32], lower_room[32];
		const char *heading;

		if (i >= span.end)
			span = find_tiers(table, upper, lower, i);
		heading = catalog_reader_columns_cell(upper, span.start, room);
		ret_tiers[i] = i < span.end;
		has_tiers |= ret_tiers[i];
		has_other = !ret_tiers[i] && !is_merged(lower, i, heading);
		(void)snprintf(name, sizeof name, "%s%s%s", /* a column's name is shorter */
			       heading != NULL ? heading : "", ret_tiers[i] ? " " : "",
			       ret_tiers[i] ? catalog_reader_columns_cell(lower, i, lower_room)
					    : "");
		catalog_map_push(error, joined, catalog_value_new_string(name));
	}
	if (!has_tiers || has_other || *error != 0)
		catalog_map_drop(&joined);
	return joined;
}

/* The position of the last column without a heading that a closed layout lists. */
static size_t listed_width(const struct catalog_reader_options *options)
{
	size_t width = 0;

	for (size_t i = 0; options->is_closed && i < options->map_count; i++) {
		char *end;
		size_t position;

		if (strncmp(options->maps[i], UNNAMED, strlen(UNNAMED)) != 0)
			continue;
		position = strtoul(options->maps[i] + strlen(UNNAMED), &end, 10);
		if (*end == '=' && position > width && position <= CATALOG_READER_ROWS_CELLS_MAX)
			width = position;
	}
	return width;
}

/* Read the row below the header, and return to the header.  *ret_cells may be NULL. */
static int peek(const struct table *table, struct catalog_value **ret_cells)
{
	const struct catalog_reader_rows *rows = table->rows;
	struct catalog_reader_row row = {.line = 0};
	int r = rows->next(rows->arg, &row);

	if (r == 0 && row.cells != NULL && row.line == table->header.line + 1)
		*ret_cells = catalog_map_check(&r, catalog_value_clone(row.cells));
	if (r == 0 || r == -ENODATA)
		r = rows->rewind(rows->arg);
	for (row.line = 0; r == 0 && row.line < table->header.line;)
		r = rows->next(rows->arg, &row);
	return r;
}

/* Whether a price heading may be merged with the cell to its right. */
static bool may_have_tiers(const struct table *table, const struct catalog_value *cells)
{
	for (size_t i = 0; table->options->heading_row == 0 && i < catalog_value_count(cells);
	     i++) {
		char room[32];
		const char *heading = catalog_reader_columns_cell(cells, i, room);

		if (heading != NULL && is_merged(cells, i + 1, heading) &&
		    catalog_price_is_mentioned(heading) && !is_mapped(table->options, heading))
			return true;
	}
	return false;
}

int catalog_reader_tiers_columns(struct table *table, const struct catalog_value *cells,
				 const struct catalog_value *above)
{
	const size_t count = catalog_value_count(cells);
	bool tiers[CATALOG_READER_ROWS_CELLS_MAX] = {false};
	struct catalog_value *header, *lower = NULL, *joined = NULL;
	size_t width = table->width;
	int r = 0;

	if (!is_first_table(table))
		return catalog_reader_heading_columns(table->rows, cells, above, table->options,
						      &table->columns);
	if (table->rows->has_places && width == 0)
		width = listed_width(table->options);
	header = catalog_map_check(&r, catalog_value_clone(cells));
	if (r == 0 && may_have_tiers(table, header) && (r = peek(table, &lower)) == 0)
		joined = join(&r, table, header, lower, tiers);
	while (r == 0 && catalog_value_count(joined != NULL ? joined : header) < width)
		catalog_map_push(&r, joined != NULL ? joined : header,
				 catalog_value_new_string(""));
	if (r == 0)
		r = catalog_reader_heading_columns(table->rows, joined != NULL ? joined : header,
						   above, table->options, &table->columns);
	for (size_t i = 0; r == 0 && i < table->columns->count; i++) {
		struct catalog_reader_column *column = &table->columns->columns[i];

		column->is_tier = joined != NULL && tiers[i];
		if (i >= count && i < width && !column->has_name && !column->is_mapped)
			column->is_omitted = column->is_left_out = true;
	}
	if (r == 0 && joined != NULL) {
		table->header.line++;
		table->header.has_two_rows = true;
	}
	catalog_value_free(header);
	catalog_value_free(lower);
	catalog_value_free(joined);
	return r;
}

bool catalog_reader_tiers_widen(struct table *table)
{
	const struct catalog_reader_columns *columns = table->columns;
	bool has_price = false;

	if (!is_first_table(table) || !table->rows->has_places || table->options->is_closed ||
	    table->width > 0 || table->widest <= columns->count ||
	    table->widest > CATALOG_READER_ROWS_CELLS_MAX)
		return false;
	for (size_t i = 0; i < columns->count; i++) {
		if (columns->columns[i].is_tier)
			return false;
		has_price |= catalog_reader_columns_is(&columns->columns[i], "fee") ||
			     catalog_price_is_clear(columns->columns[i].name);
	}
	if (has_price)
		table->width = table->widest;
	return has_price;
}
