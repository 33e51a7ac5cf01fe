/* catalog/search/query/joined.h - matches words written together or apart: "open street map" finds
 * OpenStreetMap, and "landuse" finds land use.
 */
#ifndef CATALOG_SEARCH_QUERY_JOINED_H
#define CATALOG_SEARCH_QUERY_JOINED_H

#include "catalog/search/query/prepared.h"

/* Let two or three neighbours also be met by what they are together, if a listing has it.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_joined_add(struct catalog_index_prepared *question, bool *ret_changed);

/* Let a word that few listings have also be met by two, one after the other, that are it together.
 * Returns likewise. */
int catalog_index_joined_divide(struct catalog_index_prepared *question, bool *ret_changed);

#endif
