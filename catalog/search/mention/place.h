/* catalog/search/mention/place.h - regions, countries, subdivisions and cities, and their names.
 *
 * Threads  any: all places and strings are constants.
 */
#ifndef CATALOG_SEARCH_MENTION_PLACE_H
#define CATALOG_SEARCH_MENTION_PLACE_H

#include <stddef.h>

#define CATALOG_PLACE_CODE_BYTES_MAX 47
#define CATALOG_PLACE_NAMES_MAX      96

enum catalog_place_kind {
	CATALOG_PLACE_COUNTRY,
	CATALOG_PLACE_REGION,
	CATALOG_PLACE_SUBDIVISION,
	CATALOG_PLACE_CITY,
};

struct catalog_place;

/* The place with a code, or NULL.  Case matters. */
const struct catalog_place *catalog_place_find(const char *code);

enum catalog_place_kind catalog_place_kind(const struct catalog_place *place);

/* ISO 3166-1 alpha-2 ("TW"), UN M49 ("002") or "EU", ISO 3166-2 ("TW-KHH"), or the country and
 * English name of a city ("DE/Cologne"). */
const char *catalog_place_code(const struct catalog_place *place);

/* Alpha-2 codes in capitals, separated by single spaces: all countries of a region, the country
 * itself, or the country in which a subdivision or city lies. */
const char *catalog_place_countries(const struct catalog_place *place);

/* The region after another one, or the first for NULL; NULL at the end.  The world is no region. */
const struct catalog_place *catalog_place_next_region(const struct catalog_place *region);

/* Whether a region has at least nine tenths of a place's countries.  The EU thus lies in Europe,
 * although the UN counts Cyprus as Asian. */
bool catalog_place_is_in(const struct catalog_place *place, const struct catalog_place *region);

/* The name to show to a reader of a language (a BCP 47 tag).  It is the English name if language is
 * NULL or the place has no name in it. */
const char *catalog_place_name(const struct catalog_place *place, const char *language);

/* The distinct names to look for in text, English and local ones first: "Cologne", "Köln".  They
 * lack words such as "Province" and "市", and include no demonyms.  With a language, these are its
 * names and the English and local ones.  With NULL, they are the names in all languages, except
 * translations that are ordinary words elsewhere (German "Island").  Returns their number. */
size_t catalog_place_names(const struct catalog_place *place, const char *language,
			   const char *ret_names[CATALOG_PLACE_NAMES_MAX]);

#endif
