/* catalog/search/translate/translate.h - translates the words of a query into terms that occur in
 * listings.
 *
 * The built-in vocabulary comes first. Dictionaries use English as the pivot language. Phrases take
 * precedence over their words ("first name"). A translation is preferred if both directions of a
 * dictionary list it first and listings contain it.
 *
 * No side effects.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TRANSLATE_H
#define CATALOG_SEARCH_TRANSLATE_TRANSLATE_H

#include "catalog/search/index/segment.h"
#include "catalog/search/translate/phrase.h"
#include "catalog/search/translate/table.h"

#define CATALOG_WORDS_TRANSLATE_WORDS_MAX 30 /* per query; further words are ignored */
#define CATALOG_WORDS_TRANSLATE_MAX       64 /* translations per query */
#define CATALOG_WORDS_TRANSLATE_EACH      4  /* per word and language */
#define CATALOG_WORDS_TRANSLATE_TERMS_MAX 3  /* content words per translation */

struct catalog_words_question {
	struct catalog_words_word words[CATALOG_WORDS_TRANSLATE_WORDS_MAX];
	const struct catalog_span *typed; /* each as it was typed, with its accents */
	size_t count;
	char language[CATALOG_WORDS_TABLE_TAG_BYTES]; /* source language */
	char only[CATALOG_WORDS_TABLE_TAG_BYTES];     /* target language; "": all */
	bool is_missed; /* some word is in no listing, so try synonyms */
	uint32_t
		gaps; /* bit n: something was skipped before word n, so no phrase continues there */
};

struct catalog_words_meant {
	size_t first, count; /* range of query words */
	char language[CATALOG_WORDS_TABLE_TAG_BYTES];
	/* The dictionary's spelling; "" if there is none and it only supplements other
	 * translations. */
	char text[CATALOG_WORDS_TABLE_TEXT_BYTES];
	/* The search terms, all required: rarest first, or in their original order. */
	struct catalog_words_word terms[CATALOG_WORDS_TRANSLATE_TERMS_MAX];
	size_t term_count;
	size_t rarest;    /* index in terms */
	bool is_word;     /* a single word */
	bool begins;      /* also matches as a prefix: femicide, femicidio */
	bool is_phrase;   /* script without spaces: the terms must be consecutive */
	bool is_synonym;  /* in the query's own language */
	bool is_built_in; /* from the vocabulary */
	bool is_loose;    /* translates only a part or a synonym of the words */
	uint64_t found;   /* estimated number of matching listings */
	float weight;     /* confidence, 0 to 1 */
	unsigned place;   /* rank for these words in this language, from 0 */
};

/* Find the translations of a query, most likely first, interleaved by language.
 * Returns 0, -EBADMSG if the table is damaged, -ENOMEM, -EIO. */
int catalog_words_translate_find(const struct catalog_words_table *table,
				 struct catalog_index_text *text, struct catalog_txn *txn,
				 const struct catalog_index_state *state,
				 const struct catalog_words_question *question,
				 struct catalog_words_meant ret_meant[CATALOG_WORDS_TRANSLATE_MAX],
				 size_t *ret_count);

#endif
