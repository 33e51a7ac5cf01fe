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

/* What a record says about a list that may be either a table or the datasets of a data.json. */
enum catalog_reader_objects_form {
	CATALOG_READER_OBJECTS_EITHER,
	CATALOG_READER_OBJECTS_ROW,     /* it has a title, and a key that data.json lacks */
	CATALOG_READER_OBJECTS_DATASET, /* a key of data.json has objects, as "distribution" does */
};

enum catalog_reader_objects_form catalog_reader_objects_form(const struct catalog_value *record);

#endif
