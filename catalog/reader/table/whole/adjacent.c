#include "catalog/reader/table/whole/adjacent.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/heading.h"

#define TABLES_MAX 20
#define KNOWN_MIN  2 /* properties that a table names */

struct catalog_reader_adjacent {
	struct catalog_reader_rows rows; /* of the table that is read */
	const struct catalog_reader_rows *source;
	size_t begins[TABLES_MAX + 1]; /* their first columns; then where the last one ends */
	size_t count, next;
	struct catalog_value *line; /* the row that was read */
};

/* --- where they are -------------------------------------------------------------------------- */

/* The columns between two empty ones, as the header names them. */
struct run {
	size_t first;
	size_t names;     /* of columns */
	size_t known;     /* those that mean a property, but for contacts */
	bool has_contact; /* beside a name it may be all that there is */
	char title[CATALOG_READER_COLUMNS_NAME_BYTES]; /* the column's name; "" if it has none */
};

static void look_at(struct run *run, const char *text)
{
	struct catalog_reader_header header;

	catalog_reader_property_read(text, &header);
	run->names++;
	if (header.property == NULL)
		return;
	if (header.property->part == CATALOG_READER_PROPERTY_CONTACT) {
		run->has_contact = true;
		return;
	}
	run->known++;
	if (run->title[0] == '\0' && strcmp(header.property->name, "title") == 0 &&
	    strlen(text) < sizeof run->title)
		memcpy(run->title, text, strlen(text) + 1);
}

/* Note a run that is whole, if it begins another table. */
static void end_run(struct catalog_reader_adjacent *beside, const struct run *run,
		    struct run *first)
{
	bool is_table = run->known >= KNOWN_MIN ||
			(beside->count > 0 && run->names >= KNOWN_MIN && !run->has_contact);

	if (run->title[0] == '\0' || !is_table || beside->count == TABLES_MAX)
		return;
	if (beside->count == 0)
		*first = *run;
	else if (strcmp(run->title, first->title) == 0)
		beside->begins[beside->count] = run->first;
	else
		return; /* the same datasets in another language, perhaps */
	beside->count++;
}

static void find_tables(struct catalog_reader_adjacent *beside, const struct catalog_value *header)
{
	struct run run = {.first = 0}, first = {.first = 0};
	size_t count = catalog_value_count(header);

	for (size_t i = 0; i < count; i++) {
		char room[32];
		const char *text = catalog_reader_columns_cell(header, i, room);

		if (text != NULL) {
			look_at(&run, text);
			continue;
		}
		end_run(beside, &run, &first);
		run = (struct run){.first = i + 1};
	}
	end_run(beside, &run, &first);
	beside->begins[beside->count] = CATALOG_READER_ROWS_CELLS_MAX;
}

/* --- their rows ------------------------------------------------------------------------------ */

static size_t first_column(const struct catalog_reader_adjacent *beside)
{
	return beside->begins[beside->next - 1];
}

/* A catalog_reader_rows.next. */
static int next(void *arg, struct catalog_reader_row *ret_row)
{
	struct catalog_reader_adjacent *beside = arg;
	int r = beside->source->next(beside->source->arg, ret_row);

	if (r != 0 || ret_row->cells == NULL)
		return r;
	catalog_value_free(beside->line);
	beside->line = catalog_value_new_list();
	if (beside->line == NULL)
		return -ENOMEM;
	for (size_t i = first_column(beside);
	     r == 0 && i < beside->begins[beside->next] && i < catalog_value_count(ret_row->cells);
	     i++)
		r = catalog_value_append(beside->line, catalog_value_clone(catalog_value_at(
							       ret_row->cells, i, NULL)));
	ret_row->cells = beside->line;
	return r;
}

/* A catalog_reader_rows.rewind. */
static int begin_again(void *arg)
{
	const struct catalog_reader_adjacent *beside = arg;

	return beside->source->rewind(beside->source->arg);
}

/* A catalog_reader_rows.hides. */
static bool hides(void *arg, size_t column)
{
	const struct catalog_reader_adjacent *beside = arg;

	return beside->source->hides != NULL &&
	       beside->source->hides(beside->source->arg, first_column(beside) + column);
}

int catalog_reader_adjacent_new(const struct catalog_reader_rows *rows,
				const struct catalog_reader_options *options,
				struct catalog_reader_adjacent **ret_beside)
{
	struct catalog_reader_adjacent *beside = calloc(1, sizeof *beside);
	struct catalog_reader_heading heading;
	struct catalog_reader_row row = {.line = 0};
	int r = beside == NULL ? -ENOMEM : catalog_reader_heading_find(rows, options, &heading);

	if (r == 0 && heading.known == 0)
		heading.line = 0;
	if (r == 0 && heading.line > 0)
		r = rows->rewind(rows->arg);
	while (r == 0 && row.line < heading.line)
		r = rows->next(rows->arg, &row);
	if (r == 0 && row.cells != NULL)
		find_tables(beside, row.cells);
	if (r != 0 || beside->count < 2) {
		catalog_reader_adjacent_free(beside);
		*ret_beside = NULL;
		return r;
	}
	beside->rows = (struct catalog_reader_rows){
		.next = next, .rewind = begin_again, .hides = hides, .arg = beside};
	beside->source = rows;
	*ret_beside = beside;
	return 0;
}

const struct catalog_reader_rows *
catalog_reader_adjacent_next(struct catalog_reader_adjacent *beside)
{
	if (beside->next == beside->count)
		return NULL;
	beside->next++;
	return &beside->rows;
}

void catalog_reader_adjacent_free(struct catalog_reader_adjacent *beside)
{
	if (beside == NULL)
		return;
	catalog_value_free(beside->line);
	free(beside);
}
