/* catalog/reader/objects.h - reads tables in JSON: an array of row objects, or an object of columns
 * as written by pandas.
 */
#ifndef CATALOG_READER_OBJECTS_H
#define CATALOG_READER_OBJECTS_H

#include "catalog/base/value.h"

/* Test whether a record is a table row, with a title and keys that only tables use ("Titel",
 * "url"), or a whole table by column or by row: {"title": {"0": "Wells", "1": "Pumps"}, "url":
 * {"0": ...}}, {"w": {"title": "Wells"}, "p": ...}. */
bool catalog_reader_objects_is(const struct catalog_value *record);

/* Test whether such a record has enough dataset properties to distinguish it from an item of an
 * arbitrary list: {"name": "Chair", "price": 12}. */
bool catalog_reader_objects_tells(const struct catalog_value *record);

#endif
