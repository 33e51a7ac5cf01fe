/* catalog/reader/table/values.h - splits a cell into values, removes the quoting that the exporting
 * program added, and classifies each value.
 */
#ifndef CATALOG_READER_TABLE_VALUES_H
#define CATALOG_READER_TABLE_VALUES_H

#include "catalog/reader/table/columns.h"

/* How long the separator is if a value ends at text[i], else 0.  signs are those that may separate
 * values of a list in this cell. */
size_t catalog_reader_values_end(const char *text, size_t i,
				 const struct catalog_reader_property *property, const char *signs);

/* How many bytes stand in front of a value: "#" of a keyword. */
size_t catalog_reader_values_begin(const char *text,
				   const struct catalog_reader_property *property);

/* How long a value of len bytes is without the authority that DSpace knows it by, and the number
 * that says how surely: "Okoro, Ada::a-17::600".  "Technology::Materials" has none: it is one
 * value. */
size_t catalog_reader_values_len(const struct catalog_reader_column *column, const char *text,
				 size_t len);

/* Whether text holds the numbers by which SharePoint refers to other lists, "3;#Water;#5;#Health",
 * or, but in prose, the links by which Notion does: "Water
 * (https://www.notion.so/Water-0a1b)". */
bool catalog_reader_values_are_looked_up(const struct catalog_reader_property *property,
					 const char *text);

/* Append such a text without them, "Water;#Health", and a NUL.  Returns 0, -ENOMEM. */
int catalog_reader_values_looked_up(const char *text, struct catalog_buffer *buffer);

/* Whether the values of a cell stand between commas without spaces, "Transport,Mobility", as
 * Airtable writes them: a theme may have a comma of its own, "Health, safety". */
bool catalog_reader_values_are_close(const char *text);

/* Whether a cell for contacts is of one, whose name, address and telephone stand apart. */
bool catalog_reader_values_are_one_contact(const char *text);

/* Whether two cells say the same, however wide the spaces are that somebody typed or pasted. */
bool catalog_reader_values_are_same(const char *a, const char *b);

/* Which of two days of a column is earlier: less than 0 if a is; 0 too if nobody can tell. */
int catalog_reader_values_compare_days(const struct catalog_reader_column *column, const char *a,
				       const char *b);

/* One value of a cell, with what its column knows about it: the language of its text, the order of
 * its dates, a unit.  NULL when out of memory. */
struct catalog_value *catalog_reader_values_make(const struct catalog_reader_columns *columns,
						 const struct catalog_reader_column *column,
						 const char *text, size_t len);

#endif
