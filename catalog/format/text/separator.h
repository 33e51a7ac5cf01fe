/* catalog/format/text/separator.h - recognises the characters that separate list items, in all
 * scripts.
 */
#ifndef CATALOG_FORMAT_TEXT_SEPARATOR_H
#define CATALOG_FORMAT_TEXT_SEPARATOR_H

#include <stddef.h>

/* Return the length in bytes of the separator at the start of text, or 0.  A separator is one of
 * signs (",;|") or its Arabic, Chinese or Japanese equivalent ("،", "；", "、"). */
size_t catalog_reader_separator_at(const char *text, const char *signs);

/* Return the offset of the next separator, or the length of text. */
size_t catalog_reader_separator_find(const char *text, const char *signs);

/* Whether text[i] is the comma of a number such as "1,000", unlike that in "2019,2020". */
bool catalog_reader_separator_is_in_number(const char *text, size_t i);

/* Return the length of the brackets at the start of text, with their content.  It is 0 unless they
 * close on the same line, within 500 bytes. */
size_t catalog_reader_separator_bracketed(const char *text);

/* As catalog_reader_separator_find(), but skip such brackets: "2010 (see paper; partial)". */
size_t catalog_reader_separator_find_outside(const char *text, const char *signs);

#endif
