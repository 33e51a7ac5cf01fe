/* catalog/vocabulary/licence_text.h - finds the licence that a sentence applies to a whole dataset.
 */
#ifndef CATALOG_VOCABULARY_LICENCE_TEXT_H
#define CATALOG_VOCABULARY_LICENCE_TEXT_H

#include "catalog/vocabulary/licence.h"

/* As catalog_licence_read(), and also of a sentence around a licence's name or URL ("Available
 * under [CC BY 4.0](https://...)"), if none of its words could limit it, and of a copyright notice
 * with "All rights reserved". */
int catalog_licence_text_read(const char *text, size_t len, struct catalog_licence *ret_licence);

/* As catalog_licence_read(), and also of a text that is a link of Markdown's and nothing else:
 * "[CC BY 4.0](https://...)". */
int catalog_licence_text_name(const char *text, size_t len, struct catalog_licence *ret_licence);

/* Whether a text says that the copyright is a holder's, and nothing else: "© 2020 Ministry of
 * Health", or the beginning of that name.  Of any other name nobody can tell where it ends and
 * terms begin. */
bool catalog_licence_text_is_notice_of(const char *text, const char *holder);

#endif
