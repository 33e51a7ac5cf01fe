/* catalog/search/query/compound.h - matches compound words: "Feinstaub" and "Belastung" both find
 * "Feinstaubbelastung", and the reverse.
 *
 * The components come from the index itself. A prefix is adjacent in the term dictionary; for
 * suffixes the dictionary also has reversed stems (CATALOG_INDEX_TERMS_ENDING).
 */
#ifndef CATALOG_SEARCH_QUERY_COMPOUND_H
#define CATALOG_SEARCH_QUERY_COMPOUND_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/search/query/plan.h"
#include "catalog/search/index/segment.h"
#include "catalog/search/lists/terms.h"

/* Let each word of a question also be met by compounds that have it, and a compound by both its
 * parts, in listings of these languages.  If the question is asked in none of them, only words that
 * no listing has.  *ret_changed: the plan has terms that it had not.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_compound_add(struct catalog_txn *txn, struct catalog_index_text *text,
			       const struct catalog_index_state *state,
			       struct catalog_index_plan *plan, uint32_t languages,
			       bool *ret_changed);

/* Let a leaf also be met by compounds that begin or end with a word in listings of these languages;
 * of a word that nobody typed also by those that have more than an "s" between the parts.  In
 * languages that write no compounds, by all that begins so.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_index_compound_add_of(struct catalog_txn *txn, struct catalog_index_text *text,
				  const struct catalog_index_state *state,
				  struct catalog_index_plan *plan, struct catalog_index_leaf *leaf,
				  struct catalog_span word, uint32_t languages);

#endif
