#include "catalog/reader/table/listopad.h"

#include <string.h>

#include "catalog/reader/core/sink.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/header/names.h"

extern const struct catalog_wordlist catalog_list_headings_listopad_november_letters,
	catalog_list_headings_listopad_november, catalog_list_headings_listopad_october_letters,
	catalog_list_headings_listopad_october;

bool catalog_reader_listopad_is_in(const char *date)
{
	return strcasestr(date, "listopad") != NULL;
}

const char *catalog_reader_listopad_month(const struct catalog_reader_columns *columns)
{
	bool is_western = false, is_croatian = false;

	for (size_t i = 0; i < columns->count; i++) {
		const char *name = columns->columns[i].name;
		size_t len = strlen(name);

		is_western =
			is_western ||
			catalog_wordlist_within(&catalog_list_headings_listopad_november_letters,
						name) != NULL ||
			catalog_reader_names_is_among(name, len,
						      &catalog_list_headings_listopad_november);
		is_croatian =
			is_croatian ||
			catalog_wordlist_within(&catalog_list_headings_listopad_october_letters,
						name) != NULL ||
			catalog_reader_names_is_among(name, len,
						      &catalog_list_headings_listopad_october);
	}
	/* Czech has the Croatian letters too, so its own take precedence. */
	return is_western ? "nov" : is_croatian ? "oct" : NULL;
}

void catalog_reader_listopad_note(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_column *column,
				  const struct catalog_reader_options *options)
{
	if (column->listopads == 0 || catalog_reader_listopad_month(columns) != NULL)
		return;
	catalog_reader_sink_note(
		options, "dates", column->name, NULL,
		"%zu date%s with the month \"listopad\" omitted because it means October in "
		"Croatian but November in Polish and Czech; write dates as YYYY-MM-DD",
		column->listopads, column->listopads == 1 ? "" : "s");
}
