/* catalog/vocabulary/region.h - the UN M49 regions of a country, and whether it is a least
 * developed country.
 */
#ifndef CATALOG_VOCABULARY_REGION_H
#define CATALOG_VOCABULARY_REGION_H

#include <stddef.h>

#define CATALOG_REGION_OF_COUNTRY_MAX 4

/* The names of the regions that a country (ISO 3166-1 alpha-2, in any case) belongs to: "Africa",
 * "Eastern Africa", "Least developed countries".  Constants.  Returns how many; 0 if there is no
 * such country. */
int catalog_region_find(const char *country, const char *ret_names[CATALOG_REGION_OF_COUNTRY_MAX]);

/* A region's name as it is written, by the same in any case; NULL if there is none. */
const char *catalog_region_title(const char *name);

/* The nth region that a name stands for, in any case: itself; "Eastern Africa" for "East Africa";
 * each of the four of "Sub-Saharan Africa".  NULL after the last. */
const char *catalog_region_meant(const char *name, size_t nth);

#endif
