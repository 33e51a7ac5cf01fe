/* catalog/search/translate/widen.h - expands query words with their translations; implements
 * catalog_query.widen.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_WIDEN_H
#define CATALOG_SEARCH_TRANSLATE_WIDEN_H

#include "catalog/search/query/question.h"
#include "catalog/search/translate/translate.h"

enum catalog_words_widen_how {
	CATALOG_WORDS_WIDEN_ADD,    /* words count, and their translations too */
	CATALOG_WORDS_WIDEN_OTHERS, /* only translations; without what has all the words, or is in
				       the language of the question */
};

struct catalog_words_widen {
	const struct catalog_words_table *table;
	const char *given; /* tag of who asks; "": not known */
	enum catalog_words_widen_how how;
	/* Set by the search. */
	struct catalog_words_question question;                       /* .only is the caller's */
	struct catalog_span typed[CATALOG_WORDS_TRANSLATE_WORDS_MAX]; /* its words, of the query */
	bool is_damaged; /* the table, so that nothing was added */
	size_t count;
	struct catalog_words_meant meant[CATALOG_WORDS_TRANSLATE_MAX];
};

/* Returns 0, -ENODATA if there is nothing to add and only translations were asked for, -ENOMEM,
 * -EIO. */
int catalog_words_widen_plan(void *arg, struct catalog_index_question *question);

#endif
