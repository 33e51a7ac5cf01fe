/* catalog/vocabulary/format_names.h - what formats are called: names, media types, codes of the
 * European Union's file types, words. */
#ifndef CATALOG_VOCABULARY_FORMAT_NAMES_H
#define CATALOG_VOCABULARY_FORMAT_NAMES_H

#include <stddef.h>

#include "catalog/base/buffer.h"

struct catalog_format_names_row {
	const char *called; /* in small letters */
	const char *name;   /* the one that is shown */
};

/* In the order of the bytes of what they are called. */
extern const struct catalog_format_names_row catalog_format_names_table[];
extern const size_t catalog_format_names_count;

/* The name of the format that is called so, whatever the case; NULL if there is none. */
const char *catalog_format_names_find(struct catalog_span text);

#endif
