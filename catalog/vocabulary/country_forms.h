/* catalog/vocabulary/country_forms.h - extracts the short name from a country's formal name:
 * "Republic of Uganda", "Iran (Islamic Republic of)", "Gambia, The", "Royaume du Maroc".
 */
#ifndef CATALOG_VOCABULARY_COUNTRY_FORMS_H
#define CATALOG_VOCABULARY_COUNTRY_FORMS_H

#include <stddef.h>

/* Copy a lower-case country name without its form of government to ret_plain, which has room bytes.
 * Returns whether it had one. */
bool catalog_country_forms_strip(const char *lower, char *ret_plain, size_t room);

#endif
