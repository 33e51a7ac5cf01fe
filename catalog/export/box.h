/* catalog/export/box.h - divides a bounding box at the date line and writes it as a geometry.
 *
 * The edges of a polygon are straight in longitude, so a single polygon from 170 to -170 would
 * cover the rest of the world (RFC 7946, section 3.1.9).
 */
#ifndef CATALOG_EXPORT_BOX_H
#define CATALOG_EXPORT_BOX_H

#include <stddef.h>

#include "catalog/base/value.h"

#define CATALOG_EXPORT_BOX_BYTES 512

struct catalog_export_box {
	double west, south, east, north;
};

enum catalog_export_box_syntax {
	CATALOG_EXPORT_BOX_GEOJSON,
	CATALOG_EXPORT_BOX_WKT,
};

/* Read the "bbox" of a place, which may be NULL, as boxes that do not cross the date line.
 * Returns their number: 1 or 2, or 0 if value is not a box. */
size_t catalog_export_box_split(const struct catalog_value *value,
				struct catalog_export_box ret_boxes[2]);

/* Write the "bbox" of a place as a polygon or multipolygon.  Returns whether value is a box. */
bool catalog_export_box_write(const struct catalog_value *value,
			      enum catalog_export_box_syntax syntax,
			      char ret_text[CATALOG_EXPORT_BOX_BYTES]);

#endif
