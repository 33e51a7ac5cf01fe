/* catalog/search/mention/place_name.h - decides whether the name of a place means that place where
 * it occurs in a text.
 */
#ifndef CATALOG_SEARCH_MENTION_PLACE_NAME_H
#define CATALOG_SEARCH_MENTION_PLACE_NAME_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/mention/folded.h"
#include "catalog/search/mention/mention.h"

/* Read the place whose name starts at a word boundary; languages is the set for the language of
 * the options.  Returns the end of the name, or at if there is none.  Sets all of ret_mention but
 * its position; its place is NULL after a phrase such as "guinea pig". */
size_t catalog_place_name_read(const struct catalog_folded *text, size_t at,
			       const struct catalog_mention_options *options, uint64_t languages,
			       struct catalog_mention *ret_mention);

#endif
