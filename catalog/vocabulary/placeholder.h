/* catalog/vocabulary/placeholder.h - recognises placeholders for a missing value: "none", "n/a",
 * "unknown", "keine Angabe".
 */
#ifndef CATALOG_VOCABULARY_PLACEHOLDER_H
#define CATALOG_VOCABULARY_PLACEHOLDER_H

#include <stdbool.h>
#include <stddef.h>

/* Whether text[0..len) only fills a field: nothing but such a word, signs, or none at all. */
bool catalog_placeholder_is(const char *text, size_t len);

#endif
