/* catalog/reader/table/table.c - reads a table in two passes.  The first collects the properties of
 * whole columns, and the second builds the datasets.  The steps are in these files:
 *
 *   reading rows                csv, cells, fault; a workbook supplies its own (rows.h)
 *   finding the header          heading, transposed, adjacent (tables side by side)
 *   mapping columns             columns; by heading: header/, resources, words;
 *                               by other columns and by content: guess, order, merged
 *   selecting dataset rows      kind, annotation, footer, left_out; evidence (of a catalogue)
 *   withholding rows            withheld, release, withhold_marker, section
 *   combining rows              assemble, dataset (adjacent rows); group, combine (by a column)
 *   converting cells            dataset, values, cell/, term_columns
 *   naming datasets             shared_link
 *   describing the table        describe; for a new source: census, row_kind, proposal
 *
 * rules.c names the heuristics among these and defines their order.
 */
#include "catalog/reader/table/table.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/format/spool/duplicates.h"
#include "catalog/reader/table/input_counts.h"
#include "catalog/reader/table/adjacent.h"
#include "catalog/reader/table/annotation.h"
#include "catalog/reader/table/assemble.h"
#include "catalog/reader/table/columns.h"
#include "catalog/reader/table/dataset.h"
#include "catalog/reader/table/describe.h"
#include "catalog/reader/table/evidence.h"
#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/footer.h"
#include "catalog/reader/table/group.h"
#include "catalog/reader/table/heading.h"
#include "catalog/reader/table/join.h"
#include "catalog/reader/table/kind.h"
#include "catalog/reader/table/layout.h"
#include "catalog/reader/table/left_out.h"
#include "catalog/reader/table/merged.h"
#include "catalog/reader/table/put.h"
#include "catalog/reader/table/reading.h"
#include "catalog/reader/table/section.h"
#include "catalog/reader/table/shared_link.h"
#include "catalog/reader/table/transposed.h"

#define TABLES_MAX 20   /* with headers of their own, below one another */
#define ASKED_MAX  1000 /* datasets that are compared with the member's listings */

/* --- the header -------------------------------------------------------------------------- */

/* Whether the rows and columns that a workbook hides are left out. */
static bool leaves_out_hidden(const struct table *table)
{
	return (table->options->leave_out & 1u << CATALOG_READER_ROW_HIDDEN) != 0;
}

/* Go to the first row below the header. */
static int begin(struct table *table)
{
	struct catalog_reader_row row = {.line = 0};
	struct catalog_value *above = NULL;
	int r = table->rows->rewind(table->rows->arg);

	table->section = (struct catalog_reader_section){0};
	table->titles = table->preceding = (struct catalog_reader_left_out){0};
	while (r == 0 && row.line < table->header.line) {
		catalog_reader_input_counts_above(table, &row);
		if (row.cells != NULL && !table->rows->is_of_records)
			catalog_reader_section_apply(&table->section, row.cells);
		catalog_value_free(above);
		above = row.cells == NULL ? NULL : catalog_value_clone(row.cells);
		r = table->rows->next(table->rows->arg, &row);
	}
	if (r == 0 && table->columns == NULL) {
		r = table->header.line == 0
			    ? catalog_reader_heading_chosen(table->rows, table->options,
							    &table->columns)
			    : catalog_reader_heading_columns(table->rows, row.cells, above,
							     table->options, &table->columns);
		if (r == 0 && !table->rows->is_of_records && !table->header.is_turned)
			table->columns->line = table->header.line;
		catalog_value_free(above);
		return r == 0 ? begin(table) : r; /* rewind, since a further row was read */
	}
	catalog_value_free(above);
	if (r == 0 && table->rows->hides != NULL && leaves_out_hidden(table))
		catalog_reader_columns_hide(table->columns, table->rows->hides, table->rows->arg);
	if (r == 0 && table->rows->expect != NULL)
		table->rows->expect(table->rows->arg, table->columns->count);
	return r;
}

/* --- passes ------------------------------------------------------------------------------ */

/* Record whether titles are numbered, as the headings of a document are. */
static void look_for_numbers(struct table *table, const struct catalog_value *cells)
{
	char room[32];
	const char *title = catalog_reader_columns_text(table->columns, cells, table->title, room);
	size_t last;

	if (title == NULL) {
		table->has_bare_fields |= catalog_reader_fields_is_row(table->columns, cells);
		return;
	}
	if (catalog_reader_annotation_count_to(cells, 2, &last) > 1) {
		table->pairs++;
		table->numbered_pairs += catalog_reader_annotation_is_numbered(title);
	} else {
		table->has_chapters =
			table->has_chapters || catalog_reader_annotation_is_chapter(title);
	}
}

static int look(struct table *table)
{
	struct catalog_reader_row row;
	bool is_empty = false;
	size_t last;
	int r = begin(table);

	while (r == 0) {
		r = table->rows->next(table->rows->arg, &row);
		table->has_rows = table->has_rows ||
				  (r == 0 && (row.cells == NULL ||
					      !catalog_reader_annotation_is_empty(row.cells)));
		table->body_rows += r == 0 && row.cells == NULL;
		if (r != 0 || row.cells == NULL)
			continue;
		if (!catalog_reader_footer_explains(&table->foot, row.cells) &&
		    catalog_reader_kind_begins_table(table, &row)) {
			table->next_line = row.line;
			break;
		}
		if (!catalog_reader_annotation_is_empty(row.cells))
			catalog_reader_footer_look(&table->foot, &row,
						   catalog_reader_kind_is_alone(table, row.cells),
						   is_empty);
		is_empty = catalog_reader_annotation_is_empty(row.cells);
		table->body_rows += !is_empty;
		table->is_apart = is_empty || catalog_reader_kind_is_alone(table, row.cells);
		if (is_empty || table->foot.has_legend ||
		    catalog_reader_annotation_is_total(row.cells) ||
		    catalog_reader_kind_is_hint(table, &row))
			continue;
		if (!table->rows->is_of_records)
			catalog_reader_merged_look(table->columns, row.cells);
		look_for_numbers(table, row.cells);
		if (catalog_reader_kind_is_alone(table, row.cells)) {
			table->has_sections = table->has_sections || table->full_rows == 0;
			table->lone_rows++;
			continue;
		}
		table->full_rows += catalog_reader_annotation_count_to(row.cells, FULL_CELLS_MIN,
								       &last) == FULL_CELLS_MIN;
		table->foot.has_datasets = true;
		catalog_reader_columns_look(table->columns, row.cells);
		r = catalog_reader_shared_link_look(table, row.cells);
	}
	return r == -ENODATA ? 0 : r;
}

/* Repeat the first pass for links, after a column has been found to contain them. */
static int look_for_links(struct table *table)
{
	struct catalog_reader_row row;
	int r = begin(table);

	table->name.len = 0;
	while (r == 0) {
		r = table->rows->next(table->rows->arg, &row);
		if (r == 0 && table->next_line > 0 && row.line >= table->next_line)
			break;
		if (r == 0 && row.cells != NULL)
			r = catalog_reader_shared_link_look(table, row.cells);
	}
	return r == -ENODATA ? 0 : r;
}

static int make(struct table *table)
{
	struct catalog_reader_row row;
	int r = begin(table);

	if (r == 0)
		r = catalog_reader_describe_new(table->options, table->columns->count,
						&table->samples);
	while (r == 0) {
		r = table->rows->next(table->rows->arg, &row);
		if (r == 0 && table->next_line > 0 && row.line >= table->next_line)
			r = -ENODATA;
		if (r == 0 &&
		    (row.cells == NULL || !catalog_reader_annotation_is_empty(row.cells))) {
			table->hidden_rows += row.is_hidden && leaves_out_hidden(table);
			r = catalog_reader_assemble_row(table, &row);
		}
	}
	/* Without rows, this may not be a header; read_tables() decides. */
	if (table->has_rows || table->header.known > 1 || table->header.line == 1)
		catalog_reader_describe_table(table->samples, table->columns, table->sink->sheet,
					      table->options);
	free(table->samples);
	table->samples = NULL;
	if (r == -ENODATA)
		r = catalog_reader_assemble_finish(table);
	catalog_reader_group_close(table);
	return r;
}

struct asking {
	const struct catalog_reader_options *options;
	size_t count;
};

/* A catalog_reader_each. */
static int ask(void *arg, const struct catalog_reader_record *record)
{
	struct asking *asking = arg;

	if (++asking->count > ASKED_MAX)
		return -ENOMSG;
	return record->encoded.len == 0 || record->is_repeat
		       ? 0
		       : asking->options->is_published(asking->options->is_published_arg, record);
}

/* Build the first datasets of a table without reporting anything, and check whether the member has
 * published one of them.  Returns 0 if so, -ENOMSG if not, or an error from reading the rows. */
static int find_published(const struct table *table)
{
	struct asking asking = {.options = table->options};
	struct catalog_reader_options options = *table->options;
	struct catalog_reader_rows rows = *table->rows;
	struct catalog_reader_sink sink;
	struct table trial = *table;
	int r;

	if (options.is_published == NULL)
		return -ENOMSG;
	options.noted = NULL;
	options.described = NULL;
	rows.join = NULL;
	/* This sink leaves nothing out: rows that have become private must be withdrawn. */
	catalog_reader_sink_init(&sink, ask, &asking);
	sink.hosts.base_url = options.base_url;
	sink.dates.order = table->sink->dates.order;
	trial.options = &options;
	trial.rows = &rows;
	trial.sink = &sink;
	trial.above = NULL;
	trial.name = (struct catalog_buffer){0};
	trial.columns = malloc(sizeof *trial.columns);
	if (trial.columns == NULL)
		return -ENOMEM;
	*trial.columns = *table->columns;
	catalog_reader_columns_settle(trial.columns, &options);
	r = make(&trial);
	catalog_reader_dataset_free(trial.open);
	catalog_reader_columns_free(trial.columns);
	catalog_value_free(trial.above);
	catalog_buffer_close(&trial.name);
	catalog_reader_sink_close(&sink);
	return r > 0 ? 0 : r == 0 ? -ENOMSG : r;
}

/* Apply the rules for whole columns.  Returns 0, -EBADMSG if a rule rejects the table, -ENOMSG if
 * there is no evidence that it is a catalogue, or an error from reading the rows. */
static int judge_columns(struct table *table)
{
	enum catalog_reader_rule rule = CATALOG_READER_RULE_NONE;
	bool lacks_evidence = false;
	int r = 0;

	while (r == 0 &&
	       (rule = catalog_reader_rules_next(table, rule)) != CATALOG_READER_RULE_NONE) {
		if (rule == CATALOG_READER_RULE_LINKS_BY_CONTENT)
			r = look_for_links(table);
		if (rule == CATALOG_READER_RULE_DOCUMENT_TEXT || table->header.known == 0)
			r = -EBADMSG;
		lacks_evidence = lacks_evidence || rule == CATALOG_READER_RULE_DATA_TABLE;
	}
	return r == 0 && lacks_evidence ? find_published(table) : r;
}

/* Read the table whose header has been found, and find the next one below it.  Returns -EBADMSG if
 * it is the text of a document, or if table->header has no recognised heading. */
static int read_table(struct table *table)
{
	int r;

	catalog_reader_columns_free(table->columns);
	table->columns = NULL;
	table->next_line = table->body_rows = 0;
	table->full_rows = table->lone_rows = table->hidden_rows = 0;
	table->pairs = table->numbered_pairs = 0;
	memset(table->fired, 0, sizeof table->fired);
	table->has_sections = table->is_apart = table->has_rows = table->has_chapters = false;
	table->has_bare_fields = false;
	table->foot = (struct catalog_reader_footer){0};
	catalog_value_free(table->above);
	table->above = NULL;
	if (table->sink->count == 0)
		catalog_reader_describe_top(table->rows, table->options);
	r = look(table);
	if (r == 0) {
		r = catalog_reader_layout_check(table, table->error);
		table->is_mismatched = r != 0;
	}
	if (r == 0)
		r = judge_columns(table);
	if (r == 0) {
		catalog_reader_columns_settle(table->columns, table->options);
		/* A file from which no row was read must not look like an empty catalogue. */
		if (!table->has_rows)
			catalog_reader_left_out_all(table->options, table->header.line);
		table->sink->is_in_table = true;
		r = make(table);
		table->sink->is_in_table = false;
	}
	if (r == 0 || table->is_below)
		catalog_reader_input_counts_table(table);
	catalog_reader_rules_report(table);
	catalog_reader_left_out_hidden(table->options, table->hidden_rows);
	return r;
}

/* Read a transposed table, which has one dataset in each column. */
static int read_turned(struct table *table, struct catalog_reader_error *ret_error)
{
	struct catalog_reader_transposed *turned;
	int r = catalog_reader_transposed_new(table->rows, table->header.turned_column, &turned);

	if (r == -E2BIG) {
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the table has its property names in a column and is too large for this "
			 "layout (limit %d rows or 8 MiB); put the names in the first row and each "
			 "dataset in its own row",
			 CATALOG_READER_ROWS_CELLS_MAX);
		r = -EBADMSG;
	}
	if (r != 0)
		return r;
	if (catalog_reader_transposed_end(turned) > 0)
		catalog_reader_left_out_row(table->options, catalog_reader_transposed_end(turned),
					    "begins a data dictionary");
	table->rows = catalog_reader_transposed_rows(turned);
	table->header.line = table->header.turned_column + 1;
	r = read_table(table);
	catalog_reader_dataset_free(table->open);
	table->open = NULL;
	catalog_reader_transposed_free(turned);
	return r;
}

/* Read a table, and those below it. */
static int read_tables(const struct catalog_reader_rows *rows,
		       const struct catalog_reader_adjacent *beside,
		       const struct catalog_reader_options *options,
		       struct catalog_reader_sink *sink, struct catalog_reader_error *ret_error)
{
	struct table table = {.rows = rows,
			      .options = options,
			      .sink = sink,
			      .error = ret_error,
			      .is_beside = beside != NULL,
			      .identifier = catalog_reader_property_named("identifier"),
			      /* In order of preference, as in catalog/reader/core/sink.c. */
			      .links = {catalog_reader_property_named("landingPage"),
					catalog_reader_property_named("distribution.accessURL"),
					catalog_reader_property_named("distribution.downloadURL")},
			      .title = catalog_reader_property_named("title")};
	int r = catalog_reader_heading_find(rows, options, &table.header);

	if (r == 0 && table.header.known == 0) {
		catalog_reader_rules_report(&table);
		r = catalog_reader_heading_refuse(&table.header, ret_error);
	} else if (r == 0) {
		r = table.header.is_turned ? read_turned(&table, ret_error) : read_table(&table);
	}
	/* A document may begin with tables of other things. */
	for (int i = 1; r == -ENOMSG && rows->may_be_markdown && !table.is_mismatched &&
			table.next_line > 0 && i < TABLES_MAX;
	     i++) {
		table.header.line = table.next_line;
		r = read_table(&table);
	}
	/* A last row whose only recognised heading is a title, such as "Name", is data. */
	if (r == 0 && !table.has_rows && table.header.known == 1 && table.header.line > 1)
		r = catalog_reader_heading_refuse(&(struct catalog_reader_heading){0}, ret_error);
	for (int i = 1; r == 0 && table.next_line > 0 && i < TABLES_MAX; i++) {
		table.header.line = table.next_line;
		table.is_below = true;
		r = read_table(&table);
		if (r == -ENOMSG) {
			catalog_reader_left_out_row(
				options, table.header.line,
				"begins a table that does not describe datasets");
			ret_error->kind = NULL;
			r = 0;
		}
	}
	if (r == 0 && table.next_line > 0 && !table.header.is_turned)
		r = catalog_reader_input_counts_rest(&table);
	if (r == -ENOMSG && !table.is_mismatched)
		catalog_reader_evidence_explain(catalog_reader_evidence_lacks(table.columns),
						ret_error);
	if (r == -EBADMSG && ret_error->text[0] == '\0' && table.header.known == 0)
		r = catalog_reader_heading_refuse(&table.header, ret_error);
	if (r == -EBADMSG && ret_error->text[0] == '\0')
		snprintf(ret_error->text, sizeof ret_error->text,
			 "the text below line %" PRIu64
			 " is a document with numbered headings; list the datasets in a table with "
			 "one row per dataset",
			 table.header.line);
	if (r == -EBADMSG && !table.is_below &&
	    (table.header.known == 0 || !table.has_rows || table.is_mismatched))
		(void)catalog_reader_describe_refused(rows, sink->sheet, options); /* optional */
	if (r == 0 && rows->join != NULL && options->is_source)
		catalog_reader_join_describe(rows->join);
	catalog_reader_dataset_free(table.open);
	catalog_reader_columns_free(table.columns);
	catalog_value_free(table.above);
	catalog_reader_duplicates_close(&table.shared);
	catalog_buffer_close(&table.name);
	return r;
}

int catalog_reader_table_read(const struct catalog_reader_rows *rows,
			      const struct catalog_reader_options *options,
			      struct catalog_reader_sink *sink,
			      struct catalog_reader_error *ret_error)
{
	struct catalog_reader_adjacent *beside;
	bool has_catalogue = false;
	int r = catalog_reader_adjacent_new(rows, options, &beside);

	sink->hosts.is_told = true;
	if (r != 0 || beside == NULL)
		return r != 0 ? r : read_tables(rows, NULL, options, sink, ret_error);
	while ((r == 0 || r == -ENOMSG) && (rows = catalog_reader_adjacent_next(beside)) != NULL) {
		*ret_error = (struct catalog_reader_error){0};
		r = read_tables(rows, beside, options, sink, ret_error);
		has_catalogue = has_catalogue || r == 0;
		if (r == -ENOMSG && options->noted != NULL)
			options->noted(options->noted_arg,
				       &(struct catalog_reader_note){"rows", "", ret_error->text,
								     "error"});
	}
	catalog_reader_adjacent_free(beside);
	return r == -ENOMSG && has_catalogue ? 0 : r;
}
