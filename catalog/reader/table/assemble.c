#include "catalog/reader/table/assemble.h"

#include <errno.h>

#include "catalog/format/datajson.h"
#include "catalog/reader/core/excerpt.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/input_counts.h"
#include "catalog/reader/table/describe.h"
#include "catalog/reader/table/fault.h"
#include "catalog/reader/table/group.h"
#include "catalog/reader/table/join.h"
#include "catalog/reader/table/merged.h"
#include "catalog/reader/table/put.h"
#include "catalog/reader/table/shared_link.h"
#include "catalog/reader/table/table.h"
#include "catalog/reader/table/term_columns.h"

/* Add the files that another sheet has for the open dataset to its record. */
static int join_files(const struct table *table, struct catalog_value *record)
{
	const struct catalog_value *cells = table->open->first;
	char room[32], title_room[32];

	if (table->rows->join == NULL)
		return 0;
	return catalog_reader_join_apply(
		table->rows->join,
		catalog_reader_columns_text(table->columns, cells, table->identifier, room),
		catalog_reader_columns_text(table->columns, cells, table->title, title_room),
		record);
}

/* Put a record into the sink; a catalog_reader_group_put. */
static int put_record(struct table *table, struct catalog_value *record, const char *titles)
{
	struct catalog_reader_place place = {
		.line = table->open_line,
		.is_row = true,
		.titles = titles,
		.is_open = table->open_withheld.is_open,
		.hold = {.column = table->open_withheld.column,
			 .value = table->open_withheld.value,
			 .is_undecided = table->open_withheld.is_undecided,
			 .is_remark = table->open_withheld.causes == 1 &&
				      table->open_withheld.remarks == 1},
		.is_name_derived = table->name.len > 0};
	struct catalog_value *terms = catalog_value_take(record, CATALOG_READER_TERM_COLUMNS_KEY);
	struct catalog_reader_build build;
	struct catalog_reader_own own;
	const char *name = table->name.len > 0 ? (const char *)table->name.bytes : NULL;
	int r;

	catalog_reader_own_take(record, &own);
	catalog_reader_datajson_build(table->options->default_language, record, &own, &build);
	if (terms != NULL && build.error == 0)
		build.error = catalog_reader_term_columns_write(terms, build.listing);
	catalog_value_free(terms);
	if (table->open_withheld.flags.reasons != 0 || table->options->is_closed)
		build.hidden = table->open_withheld.flags;
	r = build.error != 0
		    ? 0
		    : catalog_reader_meanings_write(&table->open_withheld.meanings, build.listing);
	if (r == -EINVAL) /* the row must not appear without its terms */
		catalog_reader_hidden_add(&build.hidden, CATALOG_READER_PRIVATE, false);
	else if (r != 0)
		build.error = r;
	place.hold.is_remark &= r == 0;
	r = catalog_reader_sink_put(table->sink, &place, own.is_ours ? own.id : name, &build);
	catalog_reader_own_close(&own);
	if (r != CATALOG_READER_TABLE_ENOUGH)
		return r;
	/* Rows that are combined are needed whole. */
	table->has_enough = table->rows->join == NULL && table->columns->group == 0 &&
			    !table->columns->has_fields;
	return 0;
}

/* Close the open dataset. */
static int put_open(struct table *table)
{
	struct catalog_value *record = NULL;
	int r;

	if (table->open == NULL)
		return 0;
	if (table->has_enough) {
		catalog_reader_dataset_free(table->open);
		table->open = NULL;
		return catalog_reader_sink_pass_over(table->sink);
	}
	catalog_reader_input_counts_files(table);
	r = catalog_reader_dataset_take(table->open, &record);
	if (r == 0)
		r = join_files(table, record);
	if (r == 0)
		r = table->columns->group > 0 || table->columns->has_fields
			    ? catalog_reader_group_add(table, table->open->first, record)
			    : put_record(table, record, NULL);
	catalog_reader_dataset_free(table->open);
	table->open = NULL;
	catalog_value_free(record);
	return r;
}

/* Whether a row with these flags is withheld. */
static bool is_withheld(const struct table *table, const struct catalog_reader_hidden_flags *flags)
{
	return catalog_reader_hidden_why(flags, table->options->leave_out, table->options->today) !=
	       CATALOG_READER_SHOWN;
}

/* The reasons to withhold a row, from its own cells or from its section. */
static struct catalog_reader_withheld withhold(const struct table *table,
					       const struct catalog_reader_row *row)
{
	struct catalog_reader_withheld withheld = {.mark = NULL};

	if (row->cells != NULL)
		withheld = catalog_reader_withheld_row(table->columns, row->cells);
	catalog_reader_hidden_add(&withheld.flags, table->section.why, !table->options->is_closed);
	if (withheld.weight == 0 && table->section.why != CATALOG_READER_SHOWN)
		catalog_reader_excerpt(table->section.text, withheld.value, sizeof withheld.value);
	/* The filter may be temporary, so a published listing is not withdrawn. */
	if (row->is_hidden)
		catalog_reader_hidden_add(&withheld.flags, CATALOG_READER_ROW_HIDDEN, false);
	/* A remark can only be overruled for a row that is a whole dataset of a source. */
	if (row->is_hidden || table->section.why != CATALOG_READER_SHOWN || withheld.is_struck ||
	    !table->options->is_closed || table->columns->group > 0 || table->columns->has_fields)
		withheld.remarks = 0;
	return withheld;
}

/* Record for the report a row that is withheld by a marker, strikethrough or section heading. */
static void count_withheld(struct table *table, const struct catalog_reader_row *row,
			   const struct catalog_reader_withheld *withheld)
{
	const struct catalog_reader_section *section = &table->section;

	if (!is_withheld(table, &withheld->flags))
		return;
	if (withheld->is_struck)
		catalog_reader_rules_record(table, CATALOG_READER_RULE_STRUCK_OUT, row, NULL);
	else if (withheld->mark != NULL)
		catalog_reader_rules_record(table, CATALOG_READER_RULE_MARKED_PRIVATE, row,
					    withheld->mark);
	else if (section->why != CATALOG_READER_SHOWN)
		catalog_reader_rules_record(table, CATALOG_READER_RULE_PRIVATE_SECTION, row,
					    section->text);
}

/* Whether a row describes another file of the open dataset.  A row that is known to be public does
 * not continue a withheld dataset. */
static bool goes_on(const struct table *table, const struct catalog_reader_row *row,
		    const struct catalog_reader_withheld *withheld)
{
	bool is_apart = withheld->is_answered ||
			(table->open_withheld.flags.reasons & 1u << CATALOG_READER_ROW_HIDDEN) != 0;
	char room[32];

	return table->open != NULL && !table->columns->has_fields &&
	       catalog_reader_group_value(table, row->cells, room) == NULL &&
	       (!is_withheld(table, &table->open_withheld.flags) ||
		is_withheld(table, &withheld->flags) || !is_apart) &&
	       catalog_reader_dataset_goes_on(table->open, row->cells, table->name.len == 0);
}

/* Add a row to the open dataset, unless either is withheld. */
static int go_on(struct table *table, const struct catalog_reader_row *row,
		 const struct catalog_reader_withheld *withheld)
{
	catalog_reader_rules_record(table, CATALOG_READER_RULE_CONTINUATION, row, NULL);
	catalog_reader_describe_row(table->samples, row->cells);
	catalog_reader_describe_values(table->samples, row->cells, withheld->is_undecided);
	table->open_withheld.remarks = 0;
	if (is_withheld(table, &table->open_withheld.flags))
		return catalog_reader_input_counts_held(table, row);
	if (withheld->is_undecided && table->options->is_closed) {
		table->open_withheld = *withheld; /* the published files stay until a decision */
		return catalog_reader_input_counts_held(table, row);
	}
	if (!is_withheld(table, &withheld->flags)) {
		table->sink->rest.outcomes[CATALOG_INPUT_ROWS][CATALOG_INPUT_MERGED]++;
		catalog_reader_meanings_join(&table->open_withheld.meanings, &withheld->meanings);
		return catalog_reader_dataset_add(table->open, row->cells);
	}
	if (!row->is_hidden)
		catalog_reader_rules_record(table, CATALOG_READER_RULE_PRIVATE_FILE, row, NULL);
	return catalog_reader_input_counts_held(table, row);
}

int catalog_reader_assemble_row(struct table *table, const struct catalog_reader_row *row)
{
	const struct catalog_reader_place place = {.line = row->line, .is_row = true};
	size_t columns = table->columns->count;
	const char *expected, *fault = catalog_reader_fault_find(
				      row, table->rows->has_places ? SIZE_MAX : columns, &expected);
	const struct catalog_reader_withheld withheld = withhold(table, row);
	char room[32];
	const char *beside = catalog_reader_fault_beside(row, columns, room);
	enum catalog_reader_rule rule;
	int r;

	if (fault != NULL) {
		r = put_open(table);
		catalog_reader_group_interrupt(table);
		return r != 0 ? r
			      : catalog_reader_sink_reject(table->sink, &place, fault, expected);
	}
	if (beside != NULL)
		catalog_reader_rules_record(table, CATALOG_READER_RULE_NOTE_BESIDE, row, beside);
	if (goes_on(table, row, &withheld))
		return go_on(table, row, &withheld);
	r = put_open(table);
	if (r != 0)
		return r;
	rule = catalog_reader_rules_skip(table, row);
	if (rule == CATALOG_READER_RULE_HEADING_OR_NOTE) {
		catalog_reader_section_apply(&table->section, row->cells);
		if (table->has_merged)
			r = catalog_reader_merged_fill(table->columns, row->cells, &table->above);
	}
	if (rule != CATALOG_READER_RULE_NONE && rule != CATALOG_READER_RULE_REPEATED_HEADER)
		catalog_reader_group_interrupt(table);
	if (rule != CATALOG_READER_RULE_NONE)
		return r;
	catalog_reader_describe_row(table->samples, row->cells);
	catalog_reader_describe_values(table->samples, row->cells, true);
	catalog_reader_describe_count(table->samples, table->columns, row->cells);
	r = catalog_reader_shared_link_name(table, row->cells);
	if (table->name.len > 0)
		catalog_reader_rules_record(table, CATALOG_READER_RULE_SHARED_LINK, row, NULL);
	if (r == 0)
		r = catalog_reader_group_look(table, row->cells);
	if (r == 0 && table->has_merged)
		r = catalog_reader_merged_fill(table->columns, row->cells, &table->above);
	if (r == 0)
		r = (table->has_enough ? catalog_reader_dataset_outline
				       : catalog_reader_dataset_new)(
			table->columns, table->has_merged ? table->above : row->cells,
			&table->open);
	table->open_line = row->line;
	table->open_withheld = withheld;
	table->section.has_rows = true;
	count_withheld(table, row, &withheld);
	return r;
}

int catalog_reader_assemble_finish(struct table *table)
{
	int r = put_open(table);

	table->has_enough = false; /* the next table has other columns */
	return r == 0 ? catalog_reader_group_finish(table, put_record) : r;
}
