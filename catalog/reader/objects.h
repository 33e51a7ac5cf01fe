/* catalog/reader/objects.h - reads tables in JSON: an array of row objects, or an object of columns
 * as written by pandas.
 */
#ifndef CATALOG_READER_OBJECTS_H
#define CATALOG_READER_OBJECTS_H

#include <stdbool.h>

#include "catalog/base/value.h"

/* Whether a record is a row of a table: one of its values is the title, and it has names that only
 * tables know ("Titel", "url").  Or it is a whole table, column by column or row by row:
 * {"title": {"0": "Wells", "1": "Pumps"}, "url": {"0": ...}}, {"w": {"title": "Wells"}, "p": ...}.
 */
bool catalog_reader_objects_is(const struct catalog_value *record);

/* Whether such a record tells enough of datasets to be one where lists of anything are kept, such
 * as goods: {"name": "Chair", "price": 12}. */
bool catalog_reader_objects_tells(const struct catalog_value *record);

#endif
