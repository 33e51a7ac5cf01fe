#include "catalog/reader/table/sizes.h"

#include <string.h>

#include "catalog/reader/header/unit.h"

#define UNIT_BYTES_MAX 22

void catalog_reader_sizes_look(struct catalog_reader_column *column, const char *text)
{
	if (column->may_have_units && !column->has_units)
		column->has_units = catalog_reader_unit_is(text);
}

static bool lacks_unit_column(const struct catalog_reader_column *column)
{
	return column->header.property != NULL &&
	       column->header.property->kind == CATALOG_READER_PROPERTY_SIZE &&
	       column->unit_column == 0;
}

void catalog_reader_sizes_settle(struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *units = &columns->columns[i], *size = NULL;

		if (!units->may_have_units || lacks_unit_column(units) ||
		    !(units->has_units ||
		      (units->has_cells && catalog_reader_unit_is_size_heading(units->name))))
			continue;
		/* The nearest size to the left, or else the first to the right. */
		for (size_t k = 0; k < columns->count && (k < i || size == NULL); k++)
			if (lacks_unit_column(&columns->columns[k]))
				size = &columns->columns[k];
		if (size == NULL)
			continue;
		size->unit_column = i + 1;
		units->header = (struct catalog_reader_header){.property = NULL};
		units->is_unit = true;
	}
}

const char *catalog_reader_sizes_unit(const struct catalog_reader_columns *columns,
				      const struct catalog_value *cells, size_t i)
{
	const struct catalog_reader_column *size = &columns->columns[i];
	char room[32];
	const char *unit;

	if (size->unit_column == 0)
		return size->unit;
	unit = catalog_reader_columns_cell(cells, size->unit_column - 1, room);
	if (unit == NULL && size->unit != NULL)
		return size->unit;
	return unit == NULL || unit == room || strlen(unit) > UNIT_BYTES_MAX
		       ? CATALOG_READER_UNIT_UNKNOWN
		       : unit;
}
