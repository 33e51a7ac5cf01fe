/* catalog/search/index/verbatim.h - indexes whole titles, identifiers and URLs as single terms, in
 * addition to their words. A query for a complete title then ranks that listing first, and an
 * identifier is found in whatever form it is pasted.
 */
#ifndef CATALOG_SEARCH_INDEX_VERBATIM_H
#define CATALOG_SEARCH_INDEX_VERBATIM_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/text/text.h"
#include "catalog/base/value.h"

#define CATALOG_INDEX_VERBATIM_TITLE_BYTES 5
#define CATALOG_INDEX_VERBATIM_NAMES_MAX   64 /* limit on a listing's distributions */

/* Hash a title or query.  The hash depends only on the words, not on their separators, rarely
 * collides and is never 0.
 * Returns 0, -ENOENT if the text has no word, -ENOMEM. */
int catalog_index_verbatim_title(struct catalog_index_text *text, struct catalog_span title,
				 uint32_t *ret_title);
/* Compute the same hash incrementally: start with CATALOG_INDEX_VERBATIM_BEGIN, add each word
 * (CATALOG_INDEX_TEXT_WORD), then call _end, which returns 0 if there was no word. */
#define CATALOG_INDEX_VERBATIM_BEGIN UINT64_C(14695981039346656037)
uint64_t catalog_index_verbatim_add(uint64_t sum, struct catalog_span word);
uint32_t catalog_index_verbatim_end(uint64_t sum);
/* Return whether a term represents a title, or a name that is not a word.  Such terms have no form
 * (catalog/search/text/text) and use plain posting lists. */
bool catalog_index_verbatim_is(struct catalog_span term);

/* Build the term for a title hash. */
void catalog_index_verbatim_title_term(uint32_t title,
				       uint8_t ret_term[CATALOG_INDEX_VERBATIM_TITLE_BYTES]);

/* Convert a title hash to and from a key of CATALOG_INDEX_VERBATIM_KEY_BYTES - 1 letters, digits,
 * "-" and "_".  _key_read returns 0, -EINVAL if the key is invalid. */
#define CATALOG_INDEX_VERBATIM_KEY_BYTES 7
void catalog_index_verbatim_key(uint32_t title, char ret_key[CATALOG_INDEX_VERBATIM_KEY_BYTES]);
int catalog_index_verbatim_key_read(const char *key, uint32_t *ret_title);

/* Build the term for a name, ignoring the scheme, a leading "www.", "urn:uuid:", "doi:" or
 * "https://doi.org/", enclosing brackets or quotes, a final full stop, and separators between
 * letters and digits.
 * Returns 0 and its length, -ENOENT if it has no letter or digit, -ENOMEM. */
int catalog_index_verbatim_name(struct catalog_index_text *text, struct catalog_span name,
				uint8_t ret_term[CATALOG_INDEX_TEXT_WORD_BYTES_MAX],
				size_t *ret_len);

/* Call each, as catalog_index_text_words() does, with the terms of a listing's names: identifiers,
 * their suffixes after the last "/", "#" or ":", the landing page and the distribution URLs.  All
 * are passed as parts.  Returns 0, the callback's result, -ENOMEM. */
int catalog_index_verbatim_names(struct catalog_index_text *text,
				 const struct catalog_value *listing, catalog_index_text_each each,
				 void *arg);

#endif
