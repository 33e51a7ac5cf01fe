/* catalog/reader/header/unit.h - recognises the unit of a file size in a heading, or in a
 * column of its own.  The units are in catalog/data/sizes.txt.
 */
#ifndef CATALOG_READER_HEADER_UNIT_H
#define CATALOG_READER_HEADER_UNIT_H

#include <stddef.h>

/* A unit that makes a size invalid, so that the size is dropped and reported. */
#define CATALOG_READER_UNIT_UNKNOWN "?"

/* Whether a heading names a size and ends with its unit: "FileSizeMB", "Taille en octets". */
bool catalog_reader_unit_ends_size(const char *heading);

/* The unit in the heading of a size, as a static string.  NULL if it is bytes or missing, and
 * CATALOG_READER_UNIT_UNKNOWN if there are several or the heading counts something else, as in
 * "Size (rows)". */
const char *catalog_reader_unit_in(const char *heading);

/* Whether a heading contains a word for "unit". */
bool catalog_reader_unit_is_heading(const char *heading);

/* Whether a heading names the unit of a size, and of nothing else: "FileSizeUnit". */
bool catalog_reader_unit_is_size_heading(const char *heading);

/* Whether a cell is a unit of size. */
bool catalog_reader_unit_is(const char *cell);

/* Whether the first len bytes of a size end with a digit. */
bool catalog_reader_unit_is_missing(const char *size, size_t len);

#endif
