/* catalog/search/translate/senses.h - looks up the translations of a word or phrase, directly and
 * through English. The caller (catalog/search/translate/translate.h) checks whether listings
 * contain them.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_SENSES_H
#define CATALOG_SEARCH_TRANSLATE_SENSES_H

#include "catalog/search/translate/frequency.h"
#include "catalog/search/translate/phrase.h"
#include "catalog/search/translate/pool.h"
#include "catalog/search/translate/table.h"

#define CATALOG_WORDS_SENSES_ENGLISH "en"
#define CATALOG_WORDS_SENSES_STEPS   6 /* English words that one stands for */

/* What a phrase is in English. */
struct catalog_words_step {
	char text[CATALOG_WORDS_TABLE_TEXT_BYTES];
	float weight;
};

struct catalog_words_senses {
	const struct catalog_words_table *table;
	struct catalog_index_text *text;
	struct catalog_words_frequency *found;
	const char *language, *only;    /* of the question; the one to translate into, "": all */
	struct catalog_words_pool from; /* what dictionaries of the question's language say */
	struct catalog_words_pool to;   /* all that the phrase at hand may be */
	struct catalog_words_pool back; /* what something else is, on the way */
};

/* Read a text as a phrase of a language.  Returns as catalog_words_phrase_read(). */
int catalog_words_senses_read(struct catalog_words_senses *senses, const char *language,
			      const char *text, struct catalog_words_phrase *ret_phrase);

/* Look up the English of a phrase, the likeliest first; typed is how it was written, if it is one
 * word.  Returns 0, -EBADMSG if the table is damaged, -ENOMEM, as the others do. */
int catalog_words_senses_step(struct catalog_words_senses *senses,
			      const struct catalog_words_phrase *phrase, struct catalog_span typed,
			      struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS],
			      size_t *ret_count);

/* Look up the English of two neighbours, of which each is known by itself: "aguas subterraneas" is
 * underground water. */
int catalog_words_senses_compose(struct catalog_words_senses *senses,
				 const struct catalog_words_step *first, size_t first_count,
				 const struct catalog_words_step *next, size_t next_count,
				 struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS],
				 size_t *ret_count);

/* Whether a word of the question's language, of which step is the likeliest English, is more likely
 * an adjective than a noun.  Only German tells: by the capitals with which it is translated back.
 */
int catalog_words_senses_is_adjective(struct catalog_words_senses *senses,
				      const struct catalog_words_word *word,
				      const struct catalog_words_step *step, bool *ret_is);

/* Whether the word that was looked up means something of its own, whatever its parts are: a
 * dictionary calls it by one word in a language with spaces. */
bool catalog_words_senses_is_whole(const struct catalog_words_senses *senses);

/* Add English phrases for the same as the best. */
int catalog_words_senses_add_synonyms(struct catalog_words_senses *senses,
				      struct catalog_words_step steps[CATALOG_WORDS_SENSES_STEPS],
				      size_t *count);

/* Put in senses->to what the phrase that was looked up may be, by language. */
int catalog_words_senses_go_on(struct catalog_words_senses *senses,
			       const struct catalog_words_step *steps, size_t count);

/* The same, of the words of an English phrase one by one: where a language has nothing for "air
 * quality", of Luftqualität, both together may do. */
int catalog_words_senses_by_words(struct catalog_words_senses *senses,
				  const struct catalog_words_step *step);

#endif
