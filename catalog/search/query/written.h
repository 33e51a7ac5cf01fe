/* catalog/search/query/written.h - finds how listings write a folded word: "educacion" is written
 * "educación".  The index has no accents, so this reads the best few listings that have the word.
 */
#ifndef CATALOG_SEARCH_QUERY_WRITTEN_H
#define CATALOG_SEARCH_QUERY_WRITTEN_H

#include <stdbool.h>

#include "catalog/search/query/prepared.h"

struct catalog_index_written {
	char text[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 1]; /* in lower case */
	bool exists;                                      /* in a current listing */
	bool is_foreign; /* the best such listing is in another language than the user's */
};

/* Look up a folded word, or a phrase, which keeps its text.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_written_find(const struct catalog_index_prepared *question, const char *word,
			       struct catalog_index_written *ret_written);

#endif
