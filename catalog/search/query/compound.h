/* catalog/search/query/compound.h - matches compound words: "Feinstaub" and "Belastung" both find
 * "Feinstaubbelastung", and the reverse.
 *
 * The components come from the index itself. A prefix is adjacent in the term dictionary; for
 * suffixes the dictionary also has reversed stems (CATALOG_INDEX_TERMS_ENDING).
 */
#ifndef CATALOG_SEARCH_QUERY_COMPOUND_H
#define CATALOG_SEARCH_QUERY_COMPOUND_H

#include <stdint.h>

#include "catalog/search/query/plan.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/lists/terms.h"

/* Expand each query word to the compounds that contain it, and each compound to both its parts, in
 * listings of these languages.  If the query is in none of them, expand only words that no listing
 * has.  *ret_changed reports whether the plan gained terms.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_compound_add(struct catalog_txn *txn, struct catalog_index_text *text,
			       const struct catalog_index_state *state,
			       struct catalog_index_plan *plan, uint32_t languages,
			       bool *ret_changed);

/* Expand a leaf to the compounds that begin or end with word, in listings of these languages.  For
 * a word that the user did not type, linking elements other than "s" also match.  In languages
 * without compounds, all words with this prefix match.
 * Returns 0, -ENOMEM, -EIO.
 * partners has the stems of the query's other words and ends with NULL.  They can start a compound
 * even if no listing has them alone. */
int catalog_index_compound_add_of(struct catalog_txn *txn, struct catalog_index_text *text,
				  const struct catalog_index_state *state,
				  struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				  struct catalog_span word, uint32_t languages,
				  const char *const *partners);

#endif
