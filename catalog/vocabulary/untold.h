/* catalog/vocabulary/untold.h - recognises placeholders for a missing value: "none", "n/a",
 * "unknown", "keine Angabe".
 */
#ifndef CATALOG_VOCABULARY_UNTOLD_H
#define CATALOG_VOCABULARY_UNTOLD_H

#include <stdbool.h>
#include <stddef.h>

/* Whether text[0..len) only fills a field: nothing but such a word, signs, or none at all. */
bool catalog_untold_is(const char *text, size_t len);

#endif
