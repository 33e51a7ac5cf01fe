/* catalog/search/translate/translate.h - translates the words of a query into terms that occur in
 * listings.
 *
 * English is the pivot language, since most dictionaries include it. Phrases take precedence over
 * their words ("first name"). A translation is preferred if both directions of a dictionary list it
 * first and listings contain it.
 *
 * No side effects.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TRANSLATE_H
#define CATALOG_SEARCH_TRANSLATE_TRANSLATE_H

#include "catalog/search/index/segment.h"
#include "catalog/search/translate/phrase.h"
#include "catalog/search/translate/table.h"

#define CATALOG_WORDS_TRANSLATE_WORDS_MAX 12 /* of a question; of a longer one, the first */
#define CATALOG_WORDS_TRANSLATE_MAX       64 /* translations of a question */
#define CATALOG_WORDS_TRANSLATE_EACH      4  /* of a word, into one language */
#define CATALOG_WORDS_TRANSLATE_TERMS_MAX 3  /* great words of a translation */

struct catalog_words_question {
	struct catalog_words_word words[CATALOG_WORDS_TRANSLATE_WORDS_MAX];
	const struct catalog_span *typed; /* each as it was typed, with its accents */
	size_t count;
	char language[CATALOG_WORDS_TABLE_TAG_BYTES]; /* that it is in */
	char only[CATALOG_WORDS_TABLE_TAG_BYTES];     /* the one to translate into; "": all */
	bool is_missed; /* no listing has all the words: in their own language, others may do */
	uint32_t
		gaps; /* bit n: something was skipped before word n, so no phrase continues there */
};

struct catalog_words_meant {
	size_t first, count; /* words of the question */
	char language[CATALOG_WORDS_TABLE_TAG_BYTES];
	/* As a dictionary writes it; "" if none does, and it is only looked for beside others. */
	char text[CATALOG_WORDS_TABLE_TEXT_BYTES];
	/* What it is found by: all of these, the rarest first, or as they stand. */
	struct catalog_words_word terms[CATALOG_WORDS_TRANSLATE_TERMS_MAX];
	size_t term_count;
	size_t rarest;   /* place among them */
	bool is_word;    /* of one word */
	bool begins;     /* also found by words that begin so: femicide, femicidio */
	bool is_phrase;  /* of a script without spaces: one after the other */
	bool is_synonym; /* it is in the language of the question */
	uint64_t found;  /* listings that have it, about */
	float weight;    /* 0 to 1: how surely it is meant */
	unsigned place;  /* among those of these words in that language, from 0 on */
};

/* Find them, the likeliest first, in turn by language.  Returns 0, -EBADMSG if the table is
 * damaged, -ENOMEM, -EIO. */
int catalog_words_translate_find(const struct catalog_words_table *table,
				 struct catalog_index_text *text, struct catalog_txn *txn,
				 const struct catalog_index_state *state,
				 const struct catalog_words_question *question,
				 struct catalog_words_meant ret_meant[CATALOG_WORDS_TRANSLATE_MAX],
				 size_t *ret_count);

#endif
