/* catalog/base/one_of.h - tests whether a string is in a list. */
#ifndef CATALOG_BASE_ONE_OF_H
#define CATALOG_BASE_ONE_OF_H

#include <stddef.h>

/* Test whether text is in texts[0..count). */
bool catalog_one_of_texts(const char *text, const char *const *texts, size_t count);

/* Test whether word is in a space-separated list such as "a b c".  A leading and a trailing space
 * are allowed. */
bool catalog_one_of_words(const char *word, const char *words);

#endif
