/* catalog/vocabulary/placeholder.h - recognises placeholders for a missing value: "none", "n/a",
 * "unknown", "keine Angabe".
 */
#ifndef CATALOG_VOCABULARY_PLACEHOLDER_H
#define CATALOG_VOCABULARY_PLACEHOLDER_H

#include <stddef.h>

/* Test whether text[0..len) is empty, or only a placeholder word or punctuation. */
bool catalog_placeholder_is(const char *text, size_t len);

#endif
