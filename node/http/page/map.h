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

/* Each adds "map", for map.html, to parent. */

/* The world with a dot for each country of a list of {value, count}, sized by its count.  Returns
 * the map. */
struct node_view *node_map_add_countries(struct node_page *page, struct node_view *parent,
					 const struct catalog_value *values);

/* The part of the world around the boxes of places (catalog/model/listing.h); nothing if there is
 * no box. */
void node_map_add_places(struct node_view *parent, const struct catalog_value *places);

/* The world, on which script.js draws the box of the fields west, south, east and north of its
 * form; bbox is the search parameter, "" for none. */
void node_map_add_field(struct node_view *parent, const char *bbox);

#endif
