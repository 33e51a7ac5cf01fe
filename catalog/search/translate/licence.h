/* catalog/search/translate/licence.h - extracts a short licence statement from a dictionary's own
 * description. Pure functions.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_LICENCE_H
#define CATALOG_SEARCH_TRANSLATE_LICENCE_H

#include <stddef.h>

#include "catalog/base/buffer.h"

/* Copy the SPDX identifier of the first licence that text names, or nothing. */
void catalog_words_licence_find(struct catalog_span text, char *ret_licence, size_t room);

#endif
