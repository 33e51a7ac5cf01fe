/* catalog/base/bounds.h - reads and merges the bounding boxes of places.  Pure functions. */
#ifndef CATALOG_BASE_BOUNDS_H
#define CATALOG_BASE_BOUNDS_H

#include "catalog/base/value.h"

/* In degrees.  If west > east, the box crosses the date line. */
struct catalog_bounds {
	double west, south, east, north;
};

/* Read the "bbox" of a place.  Returns false unless it is four numbers within range. */
bool catalog_bounds_read(const struct catalog_value *bbox, struct catalog_bounds *ret_box);

/* Return the east side, plus 360 if the box crosses the date line. */
double catalog_bounds_reach(const struct catalog_bounds *box);

/* Get the narrowest box around those of a list of places; gaps of under one degree may be ignored.
 * Returns false if no place has a box. */
bool catalog_bounds_merge(const struct catalog_value *places, struct catalog_bounds *ret_box);

#endif
