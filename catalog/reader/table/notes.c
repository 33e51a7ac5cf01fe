#include "catalog/reader/table/notes.h"

#include <stdio.h>

#include "catalog/format/build/hidden.h"
#include "catalog/reader/table/listopad.h"
#include "catalog/reader/table/order.h"

static void tell(const struct catalog_reader_column *column,
		 const struct catalog_reader_options *options, const char *kind, const char *text)
{
	const struct catalog_reader_note note = {.kind = kind, .name = column->name, .text = text};

	options->noted(options->noted_arg, &note);
}

/* What a column as a whole was taken for. */
static void tell_column(const struct catalog_reader_column *column,
			const struct catalog_reader_options *options)
{
	enum catalog_reader_hidden reason;

	if (column->is_hidden && column->has_cells &&
	    column->release == CATALOG_READER_RELEASE_NONE)
		tell(column, options, "column",
		     "hidden in the workbook, and left out; show it there, or add --include "
		     "hidden");
	if (column->is_left_out && !column->is_mapped && !column->is_hidden)
		tell(column, options, "column",
		     column->is_tally
			     ? "it counts what people do, which changes no dataset, and was "
			       "left out"
			     : "it counts the rows, and was left out");
	if (column->header.property == NULL && !column->is_left_out &&
	    (column->release == CATALOG_READER_RELEASE_NONE || column->has_other_than_answers) &&
	    catalog_reader_hidden_named(column->name, &reason) != 0 && /* "private" */
	    (column->has_name || column->has_cells))
		tell(column, options, "column",
		     "not understood, and kept under its own name; --map 'COLUMN=property' says "
		     "what it holds");
	if (column->is_release_likely && column->has_secrets)
		tell(column, options, "column",
		     "read as what says which rows are not for the public; --map 'COLUMN=none' "
		     "publishes them all the same");
	if (column->is_guessed && column->header.property == catalog_reader_property_named("title"))
		tell(column, options, "column",
		     "not understood, but it stands where titles do, and was read as the title; "
		     "--map 'COLUMN=title' says which it is");
	else if (column->is_guessed && column->header.property != NULL)
		tell(column, options, "column",
		     column->header.property->kind == CATALOG_READER_PROPERTY_LINK
			     ? "not understood, but it holds links, and was read as that; --map "
			       "'COLUMN=property' says otherwise"
			     : "not understood, but it holds e-mail addresses, and was read as the "
			       "contact's; --map 'COLUMN=property' says otherwise");
}

/* Which of its cells were left out. */
static void tell_cells(const struct catalog_reader_columns *columns,
		       const struct catalog_reader_column *column,
		       const struct catalog_reader_options *options)
{
	size_t unclear = catalog_reader_order_unclear(column);
	char text[400];

	if (unclear > 0) {
		snprintf(text, sizeof text,
			 "%zu date%s such as %s left out: no other date shows which number is the "
			 "day; write 2019-04-03",
			 unclear, unclear == 1 ? "" : "s", column->unclear_date);
		tell(column, options, "dates", text);
	}
	if (column->cut_numbers > 0) {
		const char *them = column->cut_numbers == 1 ? "it" : "them";

		snprintf(text, sizeof text,
			 "%zu number%s such as 1.2E+12 left out, since a spreadsheet has cut %s: "
			 "give the column the format \"text\" there, and enter %s again",
			 column->cut_numbers, column->cut_numbers == 1 ? "" : "s", them, them);
		tell(column, options, "column", text);
	}
	if (column->relative_links > 0 && columns->base_url == NULL) {
		snprintf(text, sizeof text,
			 "%zu link%s without a host left out; --base URL says where the files lie",
			 column->relative_links, column->relative_links == 1 ? "" : "s");
		tell(column, options, "links", text);
	}
}

void catalog_reader_notes_tell(const struct catalog_reader_columns *columns,
			       const struct catalog_reader_column *column,
			       const struct catalog_reader_options *options)
{
	tell_column(column, options);
	tell_cells(columns, column, options);
	catalog_reader_listopad_note(columns, column, options);
}
