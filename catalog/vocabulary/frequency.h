/* catalog/vocabulary/frequency.h - normalises an update frequency: "R/P1Y", the European Union's
 * ANNUAL and "Jährlich" all become yearly.
 */
#ifndef CATALOG_VOCABULARY_FREQUENCY_H
#define CATALOG_VOCABULARY_FREQUENCY_H

#include <stddef.h>

/* The word for text[0..len): a constant, or NULL if it says nothing that has a plain meaning. */
const char *catalog_frequency_find(const char *text, size_t len);

#endif
