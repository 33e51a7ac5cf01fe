/* node/http/page/map.h - the outline of the world with something on it.
 *
 * The outline is a drawing of its own (world.svg, which tools/draw-world makes), loaded once.  A
 * degree of longitude is drawn as NODE_MAP_STRETCH of one of latitude, so a place's point needs no
 * projection.
 */
#ifndef NODE_HTTP_PAGE_MAP_H
#define NODE_HTTP_PAGE_MAP_H

#include "catalog/base/value.h"
#include "node/http/page/page.h"

#define NODE_MAP_STRETCH 0.8

/* The world, with a dot for each country of a list of {value, count}, as large as its count, that
 * leads to path ("/?country=") with the country's code behind it.  Who does not see it has the same
 * in a list, so it is no part of what is heard. */
void node_map_countries(struct node_page *page, const struct catalog_value *values,
			const char *path);

/* The part of the world around the boxes of places (catalog/model/listing.h), with them on it.  Nothing
 * if there is none. */
void node_map_places(struct node_page *page, const struct catalog_value *places);

/* The world, on which script.js draws the box of the fields west, south, east and north of its
 * form; bbox is as a search has it, "" for none. */
void node_map_field(struct node_page *page, const char *bbox);

#endif
