/* catalog/search/query/typo.h - corrects misspelled words and completes unfinished ones.
 *
 * For "traffic acidents", the first plan of the query only finds the error.  The plan is then made
 * again from "traffic accidents", so the right word has its stems, translations and places.  An
 * unfinished word such as "agri" has several completions, which are added to its leaf instead.
 *
 * Invariants: a query is corrected once, and a listing with the word as typed is still found.
 */
#ifndef CATALOG_SEARCH_QUERY_TYPO_H
#define CATALOG_SEARCH_QUERY_TYPO_H

#include "catalog/search/query/prepared.h"

#define CATALOG_INDEX_TYPOS_MAX 6

/* The replaced words of a query, in its order. */
struct catalog_index_typos {
	size_t count;
	struct catalog_index_typo {
		struct catalog_index_term typed;
		size_t at, len;   /* of the right word in the corrected text */
		size_t typed_len; /* of the text that it replaces */
	} items[CATALOG_INDEX_TYPOS_MAX];
};

/* Check the words of the plan, except those that query->is_known accepts.  If this fills an empty
 * *typos, make the plan of question->corrected and call again.  Otherwise question->meant becomes
 * the text to suggest, if any, and *ret_changed tells whether the plan has new terms.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_typo_correct(struct catalog_index_prepared *question,
			       struct catalog_index_typos *typos, bool *ret_changed);

#endif
