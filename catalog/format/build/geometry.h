/* catalog/format/build/geometry.h - parses the geometries found in catalogues: GeoJSON, WKT, GML,
 * envelopes, bounding boxes and points.
 */
#ifndef CATALOG_FORMAT_BUILD_GEOMETRY_H
#define CATALOG_FORMAT_BUILD_GEOMETRY_H

#include <stdbool.h>

#include "catalog/base/value.h"

/* What holds all points of a geometry, in its own reference system. */
struct catalog_reader_geometry {
	double min[2], max[2]; /* of the first and the second number of each point */
	unsigned epsg;         /* the system; 0: degrees, longitude first */
	bool is_official; /* the numbers have the order that the system says, often north first;
			     else east first */
};

/* Whether text is WKT, GeoJSON or GML. */
bool catalog_reader_geometry_is(const char *text);

/* Read GeoJSON, WKT, GML, a list or text of four numbers (west, south, east, north), or an object
 * or text that names them.  Returns 0, -EBADMSG. */
int catalog_reader_geometry_read(const struct catalog_value *value,
				 struct catalog_reader_geometry *ret_geometry);

/* Its west, south, east and north in degrees.  Returns 0, -EBADMSG if they are none on earth or its
 * system is a projection, see catalog/reader/core/projection.h. */
int catalog_reader_geometry_degrees(const struct catalog_reader_geometry *geometry,
				    double ret_box[4]);

/* Both of these. */
int catalog_reader_geometry_box(const struct catalog_value *value, double ret_box[4]);

/* A loose value without what RDF says of it: the text of {"@value": text}, and of a node that has
 * one. */
const struct catalog_value *catalog_reader_geometry_value(const struct catalog_value *value);

/* The first of several loose values that is a geometry; NULL if none is. */
const struct catalog_value *catalog_reader_geometry_find(const struct catalog_value *value);

/* Whether loose values are the same place in several forms, as WKT and GeoJSON side by side. */
bool catalog_reader_geometry_are_one(const struct catalog_value *value);

#endif
