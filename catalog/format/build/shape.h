/* catalog/format/build/shape.h - parses schema.org GeoShape and GeoCoordinates values, which put
 * latitude first.
 */
#ifndef CATALOG_FORMAT_BUILD_SHAPE_H
#define CATALOG_FORMAT_BUILD_SHAPE_H

#include "catalog/base/value.h"

/* What a node of schema:geo says, as text that catalog/format/build/geometry.h reads: "west,south,
 * east,north", or WKT.  The caller owns *ret_text.  Returns 0, -EBADMSG if it says no place,
 * -ENOMEM. */
int catalog_reader_shape_read(const struct catalog_value *node, struct catalog_value **ret_text);

/* The members in which a format has the points of a ring, and their coordinates. */
struct catalog_reader_shape_names {
	const char *point, *longitude, *latitude;
	const char *pairs; /* instead of points, the text "x,y x,y ..."; NULL if there is none */
};

/* Convert one or more rings to a WKT polygon or multipolygon, closing those that are open.  The
 * caller owns *ret_text.  Returns 0, -EBADMSG if there is no ring, a ring has fewer than three
 * points or a coordinate is not a number, -ENOMEM. */
int catalog_reader_shape_polygons(const struct catalog_value *rings,
				  const struct catalog_reader_shape_names *names,
				  struct catalog_value **ret_text);

#endif
