/* catalog/reader/core/oversize.h - handles listings whose unknown properties exceed the size limit,
 * or whose text was truncated.
 */
#ifndef CATALOG_READER_CORE_OVERSIZE_H
#define CATALOG_READER_CORE_OVERSIZE_H

#include "catalog/base/value.h"

#define CATALOG_READER_OVERSIZE_NAME_BYTES 120

/* Drop the longest members of "extra" and "original", in the listing and its distributions, until
 * it fits CATALOG_LISTING_BYTES_MAX.  If that cannot suffice, or there are too many files, one
 * entry with their terms replaces the last *omitted files, unless omitted is NULL.  ret_name is
 * the longest dropped member ("fields", "original/description"), or "".  Returns 0, -ENOMEM. */
int catalog_reader_oversize_listing(struct catalog_value *listing, size_t *omitted,
				    char ret_name[CATALOG_READER_OVERSIZE_NAME_BYTES]);

/* Remove invalid UTF-8 from a listing's strings.  Input is already UTF-8, but a reader that
 * truncates an overlong value, such as a coordinate, may split a character.  Returns 0, -ENOMEM. */
int catalog_reader_oversize_characters(struct catalog_value *listing);

#endif
