/* catalog/vocabulary/fold.h - the normal forms in which vocabulary terms are compared.
 *
 * The word-list compiler applies the same functions to the files in catalog/data/.
 */
#ifndef CATALOG_VOCABULARY_FOLD_H
#define CATALOG_VOCABULARY_FOLD_H

#include <stddef.h>

#include "catalog/base/wordlist.h"

#define CATALOG_FOLD_LABEL_BYTES_MAX 200

/* Write text[0..len) with its ASCII letters in lower case to ret_word, which holds len + 1 bytes.
 */
void catalog_fold_ascii(const char *text, size_t len, char *ret_word);

/* The concept of text[0..len) in a list with "@normalise ascii", or NULL. */
const char *catalog_fold_concept(const struct catalog_wordlist *list, const char *text, size_t len);

/* As catalog_fold_ascii(), but without ASCII spaces and punctuation: "N/A" becomes "na".  Returns
 * false if the result and its NUL do not fit in room bytes. */
bool catalog_fold_compact(const char *text, size_t len, char *ret_word, size_t room);

/* Write a label in lower case, without European accents, with single spaces, and without a count in
 * parentheses at its end: "Santé (12)" becomes "sante".  Returns false if the result is empty or
 * too long. */
bool catalog_fold_label(const char *text, size_t len,
			char ret_label[CATALOG_FOLD_LABEL_BYTES_MAX + 1]);

#endif
