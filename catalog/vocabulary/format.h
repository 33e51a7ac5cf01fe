/* catalog/vocabulary/format.h - normalises the name of a file format: "text/csv", ".CSV", "csv
 * (zip)" and the European Union's file type CSV all become csv.
 */
#ifndef CATALOG_VOCABULARY_FORMAT_H
#define CATALOG_VOCABULARY_FORMAT_H

#include <stddef.h>

#include "catalog/base/buffer.h"

#define CATALOG_FORMAT_NAMES_MAX 8 /* that one text may name */

/* The short names of what text[0..len) names: a media type, also as IANA's URL and with parameters,
 * a URL's last part, an ending, a word or several of these ("xls, csv").  What is not known is
 * given back as it stands, borrowed; names are constants in small letters.  Returns how many; 0 if
 * it names none ("other", "n/a", a number). */
size_t catalog_format_find_all(const char *text, size_t len,
			       struct catalog_span ret_names[CATALOG_FORMAT_NAMES_MAX]);

/* The first of them; of length 0 if there is none. */
struct catalog_span catalog_format_find(const char *text, size_t len);

#endif
