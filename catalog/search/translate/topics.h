/* catalog/search/translate/topics.h - finds the translations and synonyms of a query's topic words.
 * The plan is only read; catalog/search/translate/expand.h adds the result to it.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_TOPICS_H
#define CATALOG_SEARCH_TRANSLATE_TOPICS_H

#include "catalog/search/query/prepared.h"
#include "catalog/search/translate/translate.h"

struct catalog_words_topics {
	/* Set by the caller, as is question.only. */
	const struct catalog_words_table *table;
	const char *given; /* the user's language; "" if unknown */

	struct catalog_words_question question;
	struct catalog_span typed[CATALOG_WORDS_TRANSLATE_WORDS_MAX]; /* the words as typed */
	uint16_t nodes[CATALOG_WORDS_TRANSLATE_WORDS_MAX];            /* their nodes in the plan */
	char text[CATALOG_QUERY_BYTES_MAX]; /* a copy for typed, which outlives a corrected query */
	bool is_damaged;                    /* the table is damaged, so count is 0 */
	bool is_uncovered; /* the table lacks the question's language, or all its words */
	size_t count;
	struct catalog_words_meant meant[CATALOG_WORDS_TRANSLATE_MAX]; /* in order of .place */
};

/* Look up the plain words at the top level of the plan. skipped[0..skipped_count) are parts of the
 * query text, such as places, that are not translated, alone or within a phrase. Returns 0, also if
 * nothing is found, -ENOMEM, -EIO. */
int catalog_words_topics_find(struct catalog_words_topics *topics,
			      struct catalog_index_prepared *prepared,
			      const struct catalog_span *skipped, size_t skipped_count);

#endif
