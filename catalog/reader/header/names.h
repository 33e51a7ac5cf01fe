/* catalog/reader/header/names.h - looks up column headings in the members' languages. */
#ifndef CATALOG_READER_HEADER_NAMES_H
#define CATALOG_READER_HEADER_NAMES_H

#include <stddef.h>

#include "catalog/base/heading.h"
#include "catalog/base/wordlist.h"

/* Test whether the first len bytes of name, normalised, are in a list with "@normalise heading". */
bool catalog_reader_names_is_among(const char *name, size_t len,
				   const struct catalog_wordlist *words);

/* Return the property for a normalised heading ("title", "publisher.name", ...; see
 * catalog/reader/header/property.h), or NULL. */
const char *catalog_reader_names_find(const char *normal);

#endif
