/* catalog/reader/core/projection.h - converts geometries in any EPSG reference system to bounding
 * boxes in degrees.
 *
 * Time     0.1 s for the first geometry in a projection, then a few microseconds.
 * Memory   the last CATALOG_READER_PROJECTION_COUNT projections.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_CORE_PROJECTION_H
#define CATALOG_READER_CORE_PROJECTION_H

#include "catalog/format/build/geometry.h"

#define CATALOG_READER_PROJECTION_COUNT 16

struct catalog_reader_projection;

/* Make room for projections; the caller owns *ret_projection.  Returns 0, -ENOMEM. */
int catalog_reader_projection_new(struct catalog_reader_projection **ret_projection);
void catalog_reader_projection_free(struct catalog_reader_projection *projection); /* or NULL */

/* Write west, south, east and north of what holds the geometry, in degrees.  Returns 0, -EBADMSG if
 * its system is not known or the points lie outside it. */
int catalog_reader_projection_box(struct catalog_reader_projection *projection,
				  const struct catalog_reader_geometry *geometry,
				  double ret_box[4]);

#endif
