/* catalog/reader/table/cell/literal.h - parses list literals in cells: JSON, Python ("[{'name':
 * 'bus'}, {'name': None}]") and PostgreSQL arrays ("{bus,rail}").
 */
#ifndef CATALOG_READER_TABLE_CELL_LITERAL_H
#define CATALOG_READER_TABLE_CELL_LITERAL_H

#include <stdbool.h>

#include "catalog/base/value.h"

/* Read such a list; an object alone becomes a list of one.  The caller owns *ret_list.  Returns 0,
 * -ENOENT if text is none, -ENOMEM. */
int catalog_reader_literal_read(const char *text, struct catalog_value **ret_list);

/* Whether a list without quotes has commas within its names, so that they do not divide it:
 * "[Doe, Jane]", "[Doe, J., Roe, J.]", but not "[Jane Doe, John Roe]" or "[KNBS, WHO]". */
bool catalog_reader_literal_has_inverted_names(const char *text);

/* What a map says for a property ("keyword"): its name, or for a property that has parts, all of
 * it. NULL when out of memory. */
struct catalog_value *catalog_reader_literal_named(const struct catalog_value *map,
						   const char *property);

/* Add what a map says of a file, in CKAN's words or those of data.json, to file.  Returns 0,
 * -ENOMEM. */
int catalog_reader_literal_take_file(const struct catalog_value *map, struct catalog_value *file);

#endif
