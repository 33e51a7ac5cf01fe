/* catalog/format/build/shape.h - parses schema.org GeoShape and GeoCoordinates values, which put
 * latitude first.
 */
#ifndef CATALOG_FORMAT_BUILD_SHAPE_H
#define CATALOG_FORMAT_BUILD_SHAPE_H

#include "catalog/base/value.h"

#define CATALOG_READER_SHAPE_POINTS_MAX 1000

/* What a node of schema:geo says, as text that catalog/format/build/geometry.h reads: "west,south,
 * east,north", or WKT.  The caller owns *ret_text.  Returns 0, -EBADMSG if it says no place,
 * -ENOMEM. */
int catalog_reader_shape_read(const struct catalog_value *node, struct catalog_value **ret_text);

#endif
