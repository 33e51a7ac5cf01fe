/* catalog/reader/core/oversize.h - handles listings whose unknown properties exceed the size limit,
 * or whose text was truncated.
 */
#ifndef CATALOG_READER_CORE_OVERSIZE_H
#define CATALOG_READER_CORE_OVERSIZE_H

#include "catalog/base/value.h"

#define CATALOG_READER_OVERSIZE_NAME_BYTES 120

/* Drop the longest members of "extra" and "original", of the listing and its distributions, until
 * it is within CATALOG_LISTING_BYTES_MAX.  One that would not be by that stays as it is.  ret_name
 * is the longest that was dropped ("fields", "original/description"), "" if none was.  Returns 0,
 * -ENOMEM. */
int catalog_reader_oversize_listing(struct catalog_value *listing,
				    char ret_name[CATALOG_READER_OVERSIZE_NAME_BYTES]);

/* Drop the bytes of a listing's texts that are no UTF-8.  Files are UTF-8 by the time that they are
 * read, but a reader that cuts an overlong value, such as a coordinate, may cut a character.
 * Returns 0, -ENOMEM. */
int catalog_reader_oversize_characters(struct catalog_value *listing);

#endif
