/* catalog/vocabulary/open_words.h - whether a publisher's own words plainly say that everybody has
 * access: "Open access", "Es gelten keine Zugriffsbeschränkungen".
 *
 * A wrong yes is worse than none: each word must be known, so that what nobody foresaw ("open to
 * staff", "public after 2030") says no such thing.  Pure.
 */
#ifndef CATALOG_VOCABULARY_OPEN_WORDS_H
#define CATALOG_VOCABULARY_OPEN_WORDS_H

#include <stdbool.h>
#include <stddef.h>

bool catalog_open_words_are(const char *text, size_t len);

#endif
