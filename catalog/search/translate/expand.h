/* catalog/search/translate/expand.h - expands query words with their translations; implements
 * catalog_query.widen.
 *
 * Threads  one caller at a time for each struct.
 */
#ifndef CATALOG_SEARCH_TRANSLATE_EXPAND_H
#define CATALOG_SEARCH_TRANSLATE_EXPAND_H

#include "catalog/search/query/prepared.h"
#include "catalog/search/translate/translate.h"

enum catalog_words_expand_how {
	CATALOG_WORDS_EXPAND_ADD,    /* words count, and their translations too */
	CATALOG_WORDS_EXPAND_OTHERS, /* only translations; without what has all the words, or is in
				       the language of the question */
};

struct catalog_words_expand {
	const struct catalog_words_table *table;
	const char *given; /* tag of who asks; "": not known */
	enum catalog_words_expand_how how;
	/* Set by the search. */
	struct catalog_words_question question;                       /* .only is the caller's */
	struct catalog_span typed[CATALOG_WORDS_TRANSLATE_WORDS_MAX]; /* its words, of the query */
	bool is_damaged; /* the table, so that nothing was added */
	size_t count;
	struct catalog_words_meant meant[CATALOG_WORDS_TRANSLATE_MAX];
};

/* Returns 0, -ENODATA if there is nothing to add and only translations were asked for, -ENOMEM,
 * -EIO. */
int catalog_words_expand_plan(void *arg, struct catalog_index_prepared *question);

#endif
