#include "catalog/reader/table/whole/input_counts.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/annotation.h"

void catalog_reader_input_counts_above(struct table *table, const struct catalog_reader_row *row)
{
	size_t last,
		cells = row->cells != NULL ? catalog_reader_annotation_count(row->cells, &last) : 0;

	if (row->line == 0 || table->is_below || (row->cells != NULL && cells <= 1) ||
	    (table->header.has_two_rows && row->line + 1 == table->header.line))
		return;
	catalog_reader_left_out_add(&table->preceding, row, NULL);
}

int catalog_reader_input_counts_held(struct table *table, const struct catalog_reader_row *row)
{
	struct catalog_input_counts *rest = &table->sink->rest;
	struct catalog_reader_dataset *dataset = NULL;
	int r = catalog_reader_dataset_new(table->columns, row->cells, &dataset);

	rest->outcomes[CATALOG_INPUT_ROWS][CATALOG_INPUT_HELD]++;
	if (r == 0)
		catalog_input_counts_add(rest, CATALOG_INPUT_FILES, CATALOG_INPUT_HELD,
					 catalog_reader_dataset_files(dataset).linked);
	catalog_reader_dataset_free(dataset);
	return r;
}

void catalog_reader_input_counts_files(struct table *table)
{
	const struct catalog_reader_dataset_files files = catalog_reader_dataset_files(table->open);
	char name[32];

	catalog_input_counts_add(&table->sink->rest, CATALOG_INPUT_FILES, CATALOG_INPUT_MERGED,
				 files.repeated);
	if (files.excess == 0)
		return;
	(void)snprintf(name, sizeof name, "line %" PRIu64, table->open_line);
	catalog_reader_sink_omit_files(table->sink, name, files.excess);
}

void catalog_reader_input_counts_table(struct table *table)
{
	table->sink->rest.totals[CATALOG_INPUT_ROWS] +=
		table->preceding.rows + table->body_rows -
		table->fired[CATALOG_READER_RULE_REPEATED_HEADER].rows;
	/* A title above the header counts as a heading, but rows with several cells may be
	 * datasets. */
	catalog_reader_left_out_note(&table->preceding, "preceding", "above the header skipped",
				     table->options);
}

int catalog_reader_input_counts_rest(struct table *table)
{
	struct catalog_reader_left_out rest = {0};
	struct catalog_reader_row row;
	int r = table->rows->rewind(table->rows->arg);

	while (r == 0 && (r = table->rows->next(table->rows->arg, &row)) == 0)
		if (row.line >= table->next_line &&
		    (row.cells == NULL || !catalog_reader_annotation_is_empty(row.cells)))
			catalog_reader_left_out_add(&rest, &row, NULL);
	table->sink->rest.totals[CATALOG_INPUT_ROWS] += rest.rows;
	catalog_reader_left_out_note(
		&rest, "tables", "skipped because the sheet has too many tables", table->options);
	return r == -ENODATA ? 0 : r;
}
