#include "catalog/reader/table/withheld.h"

#include <string.h>
#include <strings.h>

#include "catalog/reader/table/header/names.h"
#include "catalog/reader/table/withhold_marker.h"

extern const struct catalog_wordlist catalog_list_release_unknown_date;

/* Whether a cell says what its column did not ask for. */
static bool is_marked(const struct catalog_reader_column *column, const char *text,
		      enum catalog_reader_hidden *ret_hidden)
{
	static const char *const others[] = {"accessRights", "rights"};
	const struct catalog_reader_property *property = column->header.property;
	enum catalog_reader_withhold_marker_place place = CATALOG_READER_WITHHOLD_MARKER_CELL;

	/* "Secret" is no licence, and stands for one as a remark does. */
	if (property != NULL && strcmp(property->name, "license") != 0) {
		place = strcmp(property->name, "title") == 0 ? CATALOG_READER_WITHHOLD_MARKER_TITLE
							     : CATALOG_READER_WITHHOLD_MARKER_TEXT;
		if (property->kind != CATALOG_READER_PROPERTY_TEXT)
			return false;
		for (size_t i = 0; i < sizeof others / sizeof *others; i++)
			if (strcmp(property->name, others[i]) == 0)
				return false; /* it is said of the data */
	}
	return catalog_reader_withhold_marker_is(text, place, ret_hidden);
}

bool catalog_reader_withheld_look(struct catalog_reader_column *column, const char *text)
{
	enum catalog_reader_hidden hidden;
	bool is_mark;

	if (column->is_release_unclear)
		column->answers += catalog_reader_release_answers(CATALOG_READER_RELEASE_PUBLIC,
								  text, &hidden);
	if (column->release == CATALOG_READER_RELEASE_NONE)
		return false;
	is_mark = catalog_reader_release_is_mark(text);
	column->has_mark = column->has_mark || is_mark;
	column->has_other_than_mark = column->has_other_than_mark || !is_mark;
	if (strcasecmp(text, "x") == 0)
		column->has_x = true;
	else if (is_mark || strcasecmp(text, "o") == 0)
		column->has_tick = true;
	if (column->release == CATALOG_READER_RELEASE_EMBARGO)
		return false;
	if (!catalog_reader_release_answers(column->release, text, &hidden)) {
		column->has_other_than_answers = true;
		column->non_answers++;
		return false;
	}
	column->answers++;
	column->has_secrets = column->has_secrets || hidden != CATALOG_READER_SHOWN;
	return true;
}

bool catalog_reader_withheld_answers(const struct catalog_reader_column *column, const char *text,
				     enum catalog_reader_hidden *ret_hidden)
{
	if (column->has_dates &&
	    catalog_reader_names_is_among(text, strlen(text), &catalog_list_release_unknown_date))
		return false;
	return catalog_reader_release_answers(
		column->release, column->has_tick && strcasecmp(text, "x") == 0 ? "✗" : text,
		ret_hidden);
}

bool catalog_reader_withheld_cell(const struct catalog_reader_column *column, const char *text,
				  struct catalog_reader_hidden_flags *flags)
{
	enum catalog_reader_hidden hidden = CATALOG_READER_PRIVATE;

	if (column->release == CATALOG_READER_RELEASE_NONE ||
	    column->release == CATALOG_READER_RELEASE_OPEN)
		return false;
	if (text != NULL && column->release == CATALOG_READER_RELEASE_EMBARGO) {
		catalog_reader_hidden_embargo(flags, text);
		return true;
	}
	if (text == NULL && (column->release != CATALOG_READER_RELEASE_PUBLISH ||
			     !column->has_mark || column->has_other_than_mark))
		return false;
	if (column->is_release_likely && (text == NULL || text[strspn(text, "0123456789")] == '\0'))
		return false; /* it may count publications */
	if (text != NULL && !catalog_reader_withheld_answers(column, text, &hidden))
		return false;
	/* "Public: no" may be said of the data alone. */
	catalog_reader_hidden_add(flags, hidden,
				  column->release != CATALOG_READER_RELEASE_PUBLIC &&
					  column->release != CATALOG_READER_RELEASE_LEVEL &&
					  column->release != CATALOG_READER_RELEASE_SECRET);
	return true;
}

struct catalog_reader_withheld
catalog_reader_withheld_row(const struct catalog_reader_columns *columns,
			    const struct catalog_value *cells)
{
	struct catalog_reader_withheld withheld = {.mark = NULL};

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, i, room);
		enum catalog_reader_hidden hidden;

		if (text != NULL && catalog_reader_columns_is_struck(cells, i)) {
			catalog_reader_hidden_add(&withheld.flags, CATALOG_READER_DELETED, true);
			withheld.is_struck = true;
		}
		if (catalog_reader_withheld_cell(column, text, &withheld.flags)) {
			withheld.is_answered = true;
		} else if (text != NULL && text != room && is_marked(column, text, &hidden)) {
			catalog_reader_hidden_add(&withheld.flags, hidden, true);
			withheld.mark = text;
		}
	}
	for (size_t i = columns->count; i < catalog_value_count(cells);
	     i++) { /* beside the table */
		char room[32];
		const char *text = catalog_reader_columns_cell(cells, i, room);
		enum catalog_reader_hidden hidden;

		if (text != NULL && text != room &&
		    catalog_reader_withhold_marker_is(text, CATALOG_READER_WITHHOLD_MARKER_CELL,
						      &hidden)) {
			catalog_reader_hidden_add(&withheld.flags, hidden, true);
			withheld.mark = text;
		}
	}
	return withheld;
}
