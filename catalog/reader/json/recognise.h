/* catalog/reader/json/recognise.h - detects the JSON format of a record from its members, and
 * suggests an alternative for unsupported formats.
 */
#ifndef CATALOG_READER_JSON_RECOGNISE_H
#define CATALOG_READER_JSON_RECOGNISE_H

#include "catalog/reader/core/types.h"
#include "catalog/base/value.h"

/* "this is WHAT, which is not read: INSTEAD" */
struct catalog_reader_recognise_unsupported {
	const char *what, *instead;
};

/* The format that a member of a record, or of an object around it, declares; CATALOG_READER_AUTO
 * if none.  text is its value, or NULL if that is no string. */
enum catalog_reader_format catalog_reader_recognise_declared(const char *key, const char *text);

/* Detect the format of a record in the array at path ("result.results"; "" for a standalone
 * record).  If there is no match, returns CATALOG_READER_AUTO and sets *ret_stranger to the
 * unsupported format, or to NULL if it is unknown. */
enum catalog_reader_format
catalog_reader_recognise_find(const struct catalog_value *record, const char *path,
			      bool has_inline_context,
			      const struct catalog_reader_recognise_unsupported **ret_stranger);

/* Detect the format from path alone, when there is no record to examine. */
enum catalog_reader_format catalog_reader_recognise_of_path(const char *path);

#endif
