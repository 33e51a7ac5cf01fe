/* catalog/reader/table/header/names.h - what people call the columns of a catalogue, in the
 * members' languages. */
#ifndef CATALOG_READER_TABLE_HEADER_NAMES_H
#define CATALOG_READER_TABLE_HEADER_NAMES_H

#include <stdbool.h>
#include <stddef.h>

#include "catalog/base/wordlist.h"

#define CATALOG_READER_NAMES_BYTES_MAX 200 /* of a name; more is cut off */

/* Write the first len bytes of a column's name as the table has it: small letters and digits alone,
 * without accents.  What is no UTF-8 is left out. */
void catalog_reader_names_normalise(const char *name, size_t len,
				    char ret_name[CATALOG_READER_NAMES_BYTES_MAX + 1]);

/* Whether the first len bytes of name, normalised, are in a list with "@normalise heading". */
bool catalog_reader_names_is_among(const char *name, size_t len,
				   const struct catalog_wordlist *words);

/* The property that a normalised name means ("title", "publisher.name", ...: the names of
 * catalog/reader/table/header/property.h); NULL if it means none. */
const char *catalog_reader_names_find(const char *normal);

#endif
