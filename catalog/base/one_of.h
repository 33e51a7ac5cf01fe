/* catalog/base/one_of.h - tests whether a string is in a list. */
#ifndef CATALOG_BASE_ONE_OF_H
#define CATALOG_BASE_ONE_OF_H

#include <stdbool.h>
#include <stddef.h>

/* Of texts[0..count). */
bool catalog_one_of_texts(const char *text, const char *const *texts, size_t count);

/* Of words with spaces between them, as in "a b c"; there may be one before the first and after the
 * last, too. */
bool catalog_one_of_words(const char *word, const char *words);

#endif
