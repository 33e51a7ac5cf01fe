/* catalog/search/query/place_ways.h - the ways in which a listing meets a place: by its countries,
 * by its member's or publisher's name, or by a name of the place in its text.
 */
#ifndef CATALOG_SEARCH_QUERY_PLACE_WAYS_H
#define CATALOG_SEARCH_QUERY_PLACE_WAYS_H

#include "catalog/search/mention/place.h"
#include "catalog/search/query/prepared.h"

/* Add them to the concept of the node owner. Returns 0, -E2BIG if only some fit, -ENOMEM, -EIO. */
int catalog_index_place_ways_add(struct catalog_index_prepared *question, uint16_t owner,
				 const struct catalog_place *place);

#endif
