/* catalog/reader/header/phrase.h - interprets headings that are phrases: "What is the name of
 * the dataset?", "URL of the open data".
 */
#ifndef CATALOG_READER_HEADER_PHRASE_H
#define CATALOG_READER_HEADER_PHRASE_H

#include "catalog/reader/header/names.h"

/* Write text, normalised, without stop words (articles, prepositions, "data").  Returns false if it
 * has none. */
bool catalog_reader_phrase_shorten(const char *text, char ret_name[CATALOG_HEADING_BYTES_MAX + 1]);

/* Write word i, normalised, of a question that starts with an interrogative such as "when",
 * skipping stop words.  Returns false past the last word, or if text is not a question. */
bool catalog_reader_phrase_word(const char *text, size_t i,
				char ret_name[CATALOG_HEADING_BYTES_MAX + 1]);

/* Test whether text is a question that contains one of words. */
bool catalog_reader_phrase_asks(const char *text, const struct catalog_wordlist *words);

#endif
