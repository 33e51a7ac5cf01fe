/* catalog/vocabulary/open_words.h - recognises statements of open access: "Open access", "Es gelten
 * keine Zugriffsbeschränkungen".
 *
 * A false positive is worse than no answer, so every word must be known. Unforeseen text ("open to
 * staff", "public after 2030") is therefore not open access. Pure functions.
 */
#ifndef CATALOG_VOCABULARY_OPEN_WORDS_H
#define CATALOG_VOCABULARY_OPEN_WORDS_H

#include <stddef.h>

bool catalog_open_words_are(const char *text, size_t len);

#endif
