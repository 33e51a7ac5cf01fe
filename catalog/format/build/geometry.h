/* catalog/format/build/geometry.h - parses the geometries found in catalogues: GeoJSON, WKT, GML,
 * envelopes, bounding boxes and points.
 */
#ifndef CATALOG_FORMAT_BUILD_GEOMETRY_H
#define CATALOG_FORMAT_BUILD_GEOMETRY_H

#include "catalog/base/value.h"

/* The bounding box of a geometry, in its own reference system. */
struct catalog_reader_geometry {
	double min[2], max[2]; /* of the first and second coordinates */
	unsigned epsg;         /* reference system; 0: degrees, longitude first */
	bool is_official; /* uses the system's official axis order, often north first; otherwise
			     east first */
};

/* Test whether text is WKT, GeoJSON or GML. */
bool catalog_reader_geometry_is(const char *text);

/* Parse GeoJSON, WKT, GML, a list or string of four numbers (west, south, east, north), or an
 * object or string that labels them.  Returns 0, -EBADMSG. */
int catalog_reader_geometry_read(const struct catalog_value *value,
				 struct catalog_reader_geometry *ret_geometry);

/* Write west, south, east and north in degrees.  Returns 0, -EBADMSG if they are out of range or
 * the system is projected; see catalog/reader/core/projection.h. */
int catalog_reader_geometry_degrees(const struct catalog_reader_geometry *geometry,
				    double ret_box[4]);

/* Parse value and write its box in degrees, combining the two functions above. */
int catalog_reader_geometry_box(const struct catalog_value *value, double ret_box[4]);

/* Strip the RDF wrapper from a source value: return the text of {"@value": text}, or of a node that
 * has one. */
const struct catalog_value *catalog_reader_geometry_value(const struct catalog_value *value);

/* Return the first of the source values that is a geometry, or NULL. */
const struct catalog_value *catalog_reader_geometry_find(const struct catalog_value *value);

/* Test whether source values are one geometry in several formats, such as WKT and GeoJSON. */
bool catalog_reader_geometry_are_one(const struct catalog_value *value);

#endif
