/* catalog/vocabulary/file_formats.h - the formats by which a distribution is found.
 *
 * A distribution that has only the link https://example.org/tides.csv is found as csv.  The listing
 * is never changed.  Pure functions.
 */
#ifndef CATALOG_VOCABULARY_FILE_FORMATS_H
#define CATALOG_VOCABULARY_FILE_FORMATS_H

#include "catalog/base/value.h"
#include "catalog/vocabulary/format.h"

constexpr size_t CATALOG_FILE_FORMATS_MAX = 2 * CATALOG_FORMAT_NAMES_MAX;

/* Find the formats that a distribution states as its format and media type.  If it states none,
 * find the one of its scan, or else of its link's extension.  Names are as in format.h, and may
 * repeat. Returns their number. */
size_t catalog_file_formats(const struct catalog_value *distribution,
			    struct catalog_span ret_names[CATALOG_FILE_FORMATS_MAX]);

#endif
