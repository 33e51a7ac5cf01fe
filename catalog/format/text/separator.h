/* catalog/format/text/separator.h - recognises the characters that separate list items, in all
 * scripts.
 */
#ifndef CATALOG_FORMAT_TEXT_SEPARATOR_H
#define CATALOG_FORMAT_TEXT_SEPARATOR_H

#include <stddef.h>

/* How many bytes the separator takes with which text begins: one of signs (",;|"), or what Arabic,
 * Chinese and Japanese have for it ("،", "；", "、").  0 if there is none. */
size_t catalog_reader_separator_at(const char *text, const char *signs);

/* How far text goes before the next one, or its end. */
size_t catalog_reader_separator_find(const char *text, const char *signs);

#endif
