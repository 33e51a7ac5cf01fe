/* catalog/reader/json/recognise.h - detects the JSON format of a record from its members, and
 * suggests an alternative for unsupported formats.
 */
#ifndef CATALOG_READER_JSON_RECOGNISE_H
#define CATALOG_READER_JSON_RECOGNISE_H

#include <stdbool.h>

#include "catalog/reader/core/types.h"
#include "catalog/base/value.h"

/* "this is WHAT, which is not read: INSTEAD" */
struct catalog_reader_recognise_unsupported {
	const char *what, *instead;
};

/* The format of a record that stands in the array under path ("result.results"), or alone: "".
 * CATALOG_READER_AUTO if it shows none; *ret_stranger is then what it is, or NULL if nobody knows.
 */
enum catalog_reader_format
catalog_reader_recognise_find(const struct catalog_value *record, const char *path,
			      bool has_inline_context,
			      const struct catalog_reader_recognise_unsupported **ret_stranger);

/* The format that keeps its records under path, where there is none to look at. */
enum catalog_reader_format catalog_reader_recognise_of_path(const char *path);

#endif
