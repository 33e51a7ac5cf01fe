/* catalog/reader/table/cell/box.h - parses bounding boxes and points in cells. */
#ifndef CATALOG_READER_TABLE_CELL_BOX_H
#define CATALOG_READER_TABLE_CELL_BOX_H

#include "catalog/base/value.h"

/* Normalise a box such as "8,5; 47,2; 9,1; 48" to decimal points and comma separators.  Other text
 * is copied unchanged.  Returns NULL when out of memory. */
struct catalog_value *catalog_reader_box_make(const char *text, size_t len);

/* Test whether text may be a box: four numbers, or a geometry in brackets. */
bool catalog_reader_box_is(const char *text);

/* Convert a point to WKT: degrees and minutes ("4°03'S, 39°40'E"), or two numbers in the order
 * given by the column's header ("Lat, Lon").  Other text is copied unchanged.  Returns NULL when
 * out of memory. */
struct catalog_value *catalog_reader_box_place(const char *header, const char *text, size_t len);

/* Copy a longitude, replacing the suffix O with E (German) or W (Spanish) according to the header's
 * language.  Returns NULL when out of memory. */
struct catalog_value *catalog_reader_box_longitude(const char *header, const char *text,
						   size_t len);

/* Combine separate columns for the sides of a box, or for longitude and latitude, into the
 * data.json form.  place is a map of them, or NULL.  Nothing changes if one is missing or not
 * numeric.  Returns 0, -ENOMEM. */
int catalog_reader_box_join(struct catalog_value *place);

#endif
