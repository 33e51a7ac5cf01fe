/* catalog/vocabulary/country_forms.h - extracts the short name from a country's formal name:
 * "Republic of Uganda", "Iran (Islamic Republic of)", "Gambia, The", "Royaume du Maroc".
 */
#ifndef CATALOG_VOCABULARY_COUNTRY_FORMS_H
#define CATALOG_VOCABULARY_COUNTRY_FORMS_H

#include <stdbool.h>
#include <stddef.h>

/* Write what is left of a name in small letters without the form of the state to ret_plain, which
 * has room bytes.  Returns whether it had one. */
bool catalog_country_forms_strip(const char *lower, char *ret_plain, size_t room);

#endif
