/* catalog/search/text/text.h - text into the words that the search index knows.
 *
 * A word is a run of letters, digits and their marks.  Runs in scripts that write no spaces
 * (Chinese, Japanese, Thai, Lao, Khmer, Burmese) are divided by ICU's dictionaries.  Words are
 * folded: compatibility forms and case (NFKC_Casefold), then letters as people type them
 * (catalog/search/text/letter).
 *
 * Threads  one struct per thread; making one is dear, so keep it for a batch or a search.
 */
#ifndef CATALOG_SEARCH_TEXT_TEXT_H
#define CATALOG_SEARCH_TEXT_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/theme.h"

#define CATALOG_INDEX_TEXT_WORD_BYTES_MAX 64 /* longer words are cut at a character */
#define CATALOG_INDEX_TEXT_FOLD_BYTES_MAX 400

/* The values are the last byte of a term on disk, less than any of a word. */
enum catalog_index_text_form {
	CATALOG_INDEX_TEXT_WORD = 3, /* the folded word: every word begins with one of these */
	CATALOG_INDEX_TEXT_STEM = 2, /* of the word before, where it differs from the word; of
					  Chinese and Japanese what others write for it */
	CATALOG_INDEX_TEXT_PART = 1, /* two neighbouring characters of a longer word of the
					  scripts that a dictionary divides, and of Korean; or,
					  after its words, what hyphens join, as one: "covid19" of
					  "COVID-19"; likewise "usa" of "U.S.A." */
};

struct catalog_index_text;

/* The caller owns *ret_text.  Returns 0, -ENOMEM. */
int catalog_index_text_new(struct catalog_index_text **ret_text);
void catalog_index_text_free(struct catalog_index_text *text); /* NULL is allowed */

/* The set of one language that holds the stemmer for a BCP 47 tag, also where it is no plain one
 * ("spa", "Spanish"); 0 if we have none.  Sets are united by |. The bits are stored in the index:
 * see CATALOG_INDEX_VERSION before changing them. */
uint32_t catalog_index_text_language(const char *tag);

/* Call each for the forms of each word of text, stems by every language of the set, until it
 * returns non-zero, which is then returned.  Bytes that are no UTF-8 part words, as spaces do.
 * Returns 0, -ENOMEM. */
typedef int (*catalog_index_text_each)(void *arg, enum catalog_index_text_form form,
				       struct catalog_span word);
int catalog_index_text_words(struct catalog_index_text *text, struct catalog_span bytes,
			     uint32_t languages, catalog_index_text_each each, void *arg);

/* The same for who looks for some words: those in ASCII that begin with other letters are passed
 * over.  letters has a bit for each, from a on. */
int catalog_index_text_some_words(struct catalog_index_text *text, struct catalog_span bytes,
				  uint32_t languages, uint32_t letters,
				  catalog_index_text_each each, void *arg);

/* While each is called: of a stem, the languages of which it is one; of a word, those in which it
 * is its own.  All bits: any language. */
uint32_t catalog_index_text_languages(const struct catalog_index_text *text);

/* While each is called: the run of letters, digits and marks that the word is of, in the bytes that
 * were given.  In scripts with spaces it is the word as it was written. */
struct catalog_span catalog_index_text_run(const struct catalog_index_text *text);

/* While each is called: a number of the caller's that goes with the word or stem, 0 until it is set
 * and after catalog_index_text_begin(); NULL if none is kept with this one. */
uint32_t *catalog_index_text_mark(struct catalog_index_text *text);
void catalog_index_text_begin(struct catalog_index_text *text);

/* As catalog_index_text_words(); but words that have their marks may be given to again instead, in
 * their place among the others.  It may be NULL. */
struct catalog_index_text_marks {
	uint32_t word, stem; /* stem: 0 if the word is its own */
};
typedef int (*catalog_index_text_again)(void *arg, const struct catalog_index_text_marks *marks,
					size_t count);
int catalog_index_text_marked_words(struct catalog_index_text *text, struct catalog_span bytes,
				    uint32_t languages, catalog_index_text_each each,
				    catalog_index_text_again again, void *arg);

/* The licences that listings named whose words were made: for who reads more of them. */
struct catalog_licence_memory *catalog_index_text_licences(struct catalog_index_text *text);
/* Likewise the themes. */
struct catalog_theme_memory *catalog_index_text_themes(struct catalog_index_text *text);

/* Append the folded form of the whole text, cut to CATALOG_INDEX_TEXT_FOLD_BYTES_MAX.
 * Returns 0, -ENOMEM, -EBADMSG if it is no UTF-8 or is too long before it is cut. */
int catalog_index_text_fold(struct catalog_index_text *text, struct catalog_span bytes,
			    struct catalog_buffer *ret_folded);

#endif
