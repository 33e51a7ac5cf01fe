#include "catalog/reader/table/notes.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/quote.h"
#include "catalog/format/build/hidden.h"
#include "catalog/reader/core/sink.h"
#include "catalog/reader/table/listopad.h"
#include "catalog/reader/table/order.h"

static void tell(const struct catalog_reader_column *column,
		 const struct catalog_reader_options *options, const char *kind, const char *code,
		 const char *text)
{
	catalog_reader_sink_note(options, kind, column->name, code, "%s", text);
}

/* Report a release column that leaves rows undecided.  Returns whether it is one. */
static bool tell_unclear_release(const struct catalog_reader_column *column,
				 const struct catalog_reader_options *options)
{
	char text[200];

	if (column->is_release_unclear && column->answers > 0) {
		tell(column, options, "column", "unclear",
		     "column not used to decide which rows are public, because its heading is "
		     "ambiguous; if it should decide, rename it to \"Publish\" or "
		     "\"Confidential\"");
		return true;
	}
	if (column->non_answers == 0 || column->header.property != NULL ||
	    (column->answers == 0 && column->is_release_likely) ||
	    (column->release != CATALOG_READER_RELEASE_PUBLISH &&
	     column->release != CATALOG_READER_RELEASE_PUBLIC &&
	     column->release != CATALOG_READER_RELEASE_SECRET))
		return false;
	snprintf(text, sizeof text,
		 "%zu row%s not withheld by this column, because the cell is neither yes nor no; "
		 "write \"yes\" or \"no\" in each cell",
		 column->non_answers, column->non_answers == 1 ? "" : "s");
	tell(column, options, "column", "undecided", text);
	return true;
}

/* Report a column that holds rows until the user decides what it means. */
static void tell_undecided(const struct catalog_reader_column *column,
			   const struct catalog_reader_options *options)
{
	char text[2 * CATALOG_QUOTE_WORD_BYTES + 200];
	char decides[CATALOG_QUOTE_WORD_BYTES], ignored[CATALOG_QUOTE_WORD_BYTES];
	const char *name = strpbrk(column->name, "\r\n") == NULL ? column->name : column->key;
	bool has_marks =
		column->has_mark && !column->has_other_than_mark && !column->is_release_likely;

	if (column->gate != CATALOG_READER_GATE_UNDECIDED ||
	    column->release == CATALOG_READER_RELEASE_OPEN ||
	    !(column->has_secrets || has_marks || (column->has_tick && column->has_x)))
		return;
	(void)snprintf(text, sizeof text,
		       "new and changed rows that this column may mark as not public are held; use "
		       "--map %s to let it withdraw listings, or --map %s to "
		       "ignore it and publish these rows",
		       catalog_quote_word(decides, "%s=visibility", name),
		       catalog_quote_word(ignored, "%s=none", name));
	tell(column, options, "column", "doubtful", text);
}

/* What a column as a whole was taken for. */
static void tell_column(const struct catalog_reader_column *column,
			const struct catalog_reader_options *options)
{
	enum catalog_reader_hidden reason;

	if (column->is_internal && !column->is_mapped) {
		tell(column, options, "column", "internal",
		     "column skipped because its heading marks it as internal; use --map "
		     "'COLUMN=extra' to publish it");
		return;
	}
	if (column->is_hidden && column->has_cells &&
	    column->release == CATALOG_READER_RELEASE_NONE)
		tell(column, options, "column", "hidden",
		     "hidden column skipped; to publish it, unhide it in the workbook or use "
		     "--include hidden");
	if (column->is_left_out && !column->is_mapped && !column->is_hidden)
		tell(column, options, "column", "skipped",
		     column->is_tally ? "column skipped because it contains usage statistics, such "
					"as views or downloads"
				      : "column skipped because it contains row numbers");
	if (column->is_unit)
		return;
	if (!tell_unclear_release(column, options) && column->header.property == NULL &&
	    !column->is_left_out &&
	    (column->release == CATALOG_READER_RELEASE_NONE || column->has_other_than_answers) &&
	    catalog_reader_hidden_named(column->name, &reason) != 0 && /* "private" */
	    (column->has_name || column->has_cells))
		tell(column, options, "column", "unknown",
		     "column not recognised and kept under its own name; use --map "
		     "'COLUMN=property' to assign a property");
	if (column->is_guessed && column->header.property == catalog_reader_property_named("title"))
		tell(column, options, "column", "guessed",
		     "column not recognised, but read as the title because of its position; use "
		     "--map 'COLUMN=title' to select the title column");
	else if (column->is_guessed && column->header.property != NULL)
		tell(column, options, "column", "guessed",
		     column->header.property->kind == CATALOG_READER_PROPERTY_LINK
			     ? "column not recognised, but read as links because it contains URLs; "
			       "use --map 'COLUMN=property' to assign another property"
			     : "column not recognised, but read as the contact because it contains "
			       "email addresses; use --map 'COLUMN=property' to assign another "
			       "property");
}

/* Which of its cells were left out. */
static void tell_cells(const struct catalog_reader_columns *columns,
		       const struct catalog_reader_column *column,
		       const struct catalog_reader_options *options)
{
	const struct catalog_reader_column_dates *short_dates =
		&column->dates[CATALOG_READER_YEAR_SHORT];
	size_t unclear = catalog_reader_order_unclear(column);
	char text[400];

	if (unclear > 0) {
		snprintf(text, sizeof text,
			 "%zu date%s such as %s omitted because the order of day and month is "
			 "ambiguous; write dates as YYYY-MM-DD",
			 unclear, unclear == 1 ? "" : "s",
			 catalog_reader_order_dates(column)->example);
		tell(column, options, "dates", "ambiguous", text);
	}
	if (short_dates->is_assumed) {
		snprintf(
			text, sizeof text,
			"dates such as %s read with the two-digit year %s; if this is wrong, write "
			"dates as YYYY-MM-DD",
			short_dates->example,
			short_dates->order == CATALOG_DATE_ORDER_YEAR ? "first" : "last");
		tell(column, options, "dates", "short-year", text);
	}
	if (column->cut_numbers > 0) {
		const char *them = column->cut_numbers == 1 ? "it" : "them";

		snprintf(text, sizeof text,
			 "%zu number%s such as 1.2E+12 omitted because a spreadsheet program has "
			 "rounded %s; format the column as text and enter %s again",
			 column->cut_numbers, column->cut_numbers == 1 ? "" : "s", them, them);
		tell(column, options, "column", "rounded", text);
	}
	if (column->relative_links > 0 && columns->base_url == NULL) {
		snprintf(text, sizeof text,
			 "%zu relative link%s omitted; use --base URL to set the location of the "
			 "files",
			 column->relative_links, column->relative_links == 1 ? "" : "s");
		tell(column, options, "links", "relative", text);
	}
}

void catalog_reader_notes_report(const struct catalog_reader_columns *columns,
				 const struct catalog_reader_column *column,
				 const struct catalog_reader_options *options)
{
	if (!options->is_closed)
		tell_column(column, options);
	tell_undecided(column, options);
	tell_cells(columns, column, options);
	catalog_reader_listopad_note(columns, column, options);
}
