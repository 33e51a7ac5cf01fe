/* catalog/search/query/current_word.h - whether a current listing contains an indexed word.
 *
 * The words of replaced, withdrawn and erased versions stay in their segment until it is merged.
 * They must not be shown to readers as suggestions or corrections.
 */
#ifndef CATALOG_SEARCH_QUERY_CURRENT_WORD_H
#define CATALOG_SEARCH_QUERY_CURRENT_WORD_H

#include "catalog/search/index/segment.h"

/* word is normalised, and has at most CATALOG_INDEX_TEXT_WORD_BYTES_MAX bytes.  The search stops at
 * the first document that is not deleted.  Returns 0, -ENOMEM, -EIO. */
int catalog_index_current_word_exists(struct catalog_txn *txn,
				      const struct catalog_index_state *state,
				      struct catalog_span word, bool *ret_exists);

#endif
