/* catalog/reader/table/header/language.h - recognises the language marker of a heading. */
#ifndef CATALOG_READER_TABLE_HEADER_LANGUAGE_H
#define CATALOG_READER_TABLE_HEADER_LANGUAGE_H

#include <stdbool.h>

#include "catalog/vocabulary/reader_language.h"

/* Read the end of a heading, from its separator: "@gsw", "(fr)", "(in French)", "_pt-BR".  Only "@"
 * accepts every tag.  Returns whether the text is a marker.  ret_tag is empty for a suffix that has
 * the form of a code but names no language, such as "_md". */
bool catalog_reader_language_read_marker(const char *text,
					 char ret_tag[CATALOG_READER_LANGUAGE_BYTES]);

#endif
