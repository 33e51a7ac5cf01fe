/* catalog/reader/table/cell/literal.h - parses list literals in cells: JSON, Python ("[{'name':
 * 'bus'}, {'name': None}]") and PostgreSQL arrays ("{bus,rail}").
 */
#ifndef CATALOG_READER_TABLE_CELL_LITERAL_H
#define CATALOG_READER_TABLE_CELL_LITERAL_H

#include "catalog/base/value.h"

/* Parse a list literal; a single object becomes a one-element list.  The caller owns *ret_list.
 * Returns 0, -ENOENT if text is not a literal, -ENOMEM. */
int catalog_reader_literal_read(const char *text, struct catalog_value **ret_list);

/* Test whether an unquoted list has commas that are part of names and not separators: "[Doe,
 * Jane]", "[Doe, J., Roe, J.]", but not "[Jane Doe, John Roe]" or "[KNBS, WHO]". */
bool catalog_reader_literal_has_inverted_names(const char *text);

/* Return a map's value for a property ("keyword"): its name, or the whole map for a structured
 * property.  Returns NULL when out of memory. */
struct catalog_value *catalog_reader_literal_named(const struct catalog_value *map,
						   const char *property);

/* Add the file properties in map, under CKAN or data.json names, to file.  Returns 0, -ENOMEM. */
int catalog_reader_literal_take_file(const struct catalog_value *map, struct catalog_value *file);

#endif
