/* catalog/reader/table/cell/box.h - parses bounding boxes and points in cells. */
#ifndef CATALOG_READER_TABLE_CELL_BOX_H
#define CATALOG_READER_TABLE_CELL_BOX_H

#include <stdbool.h>

#include "catalog/base/value.h"

/* "8,5; 47,2; 9,1; 48": the numbers with points, and commas between them.  Text of another form as
 * it is.  NULL when out of memory. */
struct catalog_value *catalog_reader_box_make(const char *text, size_t len);

/* Whether text may be a box: four numbers, or a geometry in brackets. */
bool catalog_reader_box_is(const char *text);

/* A text as the place that it is, if it is a point: in degrees and minutes ("4°03'S, 39°40'E"), or
 * as two numbers whose order the header of the column tells ("Lat, Lon").  It becomes WKT, other
 * text stays as it is.  NULL when out of memory. */
struct catalog_value *catalog_reader_box_place(const char *header, const char *text, size_t len);

/* The text of a column of longitudes, with E or W for an O behind degrees: that is the east in
 * German and the west in Spanish, and the header tells the language.  NULL when out of memory. */
struct catalog_value *catalog_reader_box_longitude(const char *header, const char *text,
						   size_t len);

/* Where the sides of a box, or a longitude and a latitude, have columns of their own, put them
 * together as data.json has them: place is a map of them, or NULL.  All stay if one is missing or
 * is no number.  Returns 0, -ENOMEM. */
int catalog_reader_box_join(struct catalog_value *place);

#endif
