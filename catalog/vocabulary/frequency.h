/* catalog/vocabulary/frequency.h - normalises an update frequency: "R/P1Y", the European Union's
 * ANNUAL and "Jährlich" all become yearly.
 */
#ifndef CATALOG_VOCABULARY_FREQUENCY_H
#define CATALOG_VOCABULARY_FREQUENCY_H

#include <stddef.h>

/* Return the normalised frequency of text[0..len) as a constant, or NULL if it is unclear. */
const char *catalog_frequency_find(const char *text, size_t len);

/* Whether that frequency is only the nearest one, as "daily" is for "twice a day". */
bool catalog_frequency_is_rounded(const char *text, size_t len);

#endif
