/* catalog/search/index/verbatim.h - indexes whole titles, identifiers and URLs as single terms, in
 * addition to their words. A query for a complete title then ranks that listing first, and an
 * identifier is found in whatever form it is pasted.
 */
#ifndef CATALOG_SEARCH_INDEX_VERBATIM_H
#define CATALOG_SEARCH_INDEX_VERBATIM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/search/text/text.h"
#include "catalog/base/value.h"

#define CATALOG_INDEX_VERBATIM_TITLE_BYTES 5
#define CATALOG_INDEX_VERBATIM_NAMES_MAX   64 /* of a listing's distributions */

/* The number of a title, or of a question: the same for the same words, whatever stands between
 * them, and hardly ever for others; never 0.  Returns 0, -ENOENT if there is no word in it,
 * -ENOMEM. */
int catalog_index_verbatim_title(struct catalog_index_text *text, struct catalog_span title,
				 uint32_t *ret_title);
/* The same for who has its words one by one: CATALOG_INDEX_VERBATIM_BEGIN and each word
 * (CATALOG_INDEX_TEXT_WORD) give a sum, the last of them the number; 0 of none. */
#define CATALOG_INDEX_VERBATIM_BEGIN UINT64_C(14695981039346656037)
uint64_t catalog_index_verbatim_add(uint64_t sum, struct catalog_span word);
uint32_t catalog_index_verbatim_end(uint64_t sum);
/* Whether a term stands for a title, or for a name that is no word.  Such terms have no form
 * (catalog/search/text/text), and plain lists. */
bool catalog_index_verbatim_is(struct catalog_span term);

/* The term of a title's number. */
void catalog_index_verbatim_title_term(uint32_t title,
				       uint8_t ret_term[CATALOG_INDEX_VERBATIM_TITLE_BYTES]);

/* The same as text, to be given and taken back: CATALOG_INDEX_VERBATIM_KEY_BYTES - 1 letters,
 * digits,
 * "-" and "_".  _key_read returns 0, -EINVAL if the text is none. */
#define CATALOG_INDEX_VERBATIM_KEY_BYTES 7
void catalog_index_verbatim_key(uint32_t title, char ret_key[CATALOG_INDEX_VERBATIM_KEY_BYTES]);
int catalog_index_verbatim_key_read(const char *key, uint32_t *ret_title);

/* The term of a name: the same with another scheme or none, "www.", "urn:uuid:", "doi:" or
 * "https://doi.org/" before it, brackets or quotes around it, a full stop behind it, and whatever
 * stands between its letters and digits.  Returns 0 and its length, -ENOENT if it has no letter or
 * digit, -ENOMEM. */
int catalog_index_verbatim_name(struct catalog_index_text *text, struct catalog_span name,
				uint8_t ret_term[CATALOG_INDEX_TEXT_WORD_BYTES_MAX],
				size_t *ret_len);

/* Call each, as catalog_index_text_words() does, with the terms of a listing's names: identifiers
 * and what is behind the last "/", "#" or ":" of them, its landing page, its distributions'
 * addresses.  All are parts.  Returns 0, what each returned, -ENOMEM. */
int catalog_index_verbatim_names(struct catalog_index_text *text,
				 const struct catalog_value *listing, catalog_index_text_each each,
				 void *arg);

#endif
