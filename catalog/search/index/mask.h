/* catalog/search/index/mask.h - keeps hidden listings out of the search index.
 *
 * A hidden listing is never added to the index.  Marking an indexed one as deleted is not enough:
 * the words of deleted documents stay in their segment until it is merged, and affect suggestions,
 * spelling corrections and scores.  Hiding therefore rewrites the segments that contain any version
 * of the listing.  Searches do not consult the rules, and their cost does not depend on them.
 */
#ifndef CATALOG_SEARCH_INDEX_MASK_H
#define CATALOG_SEARCH_INDEX_MASK_H

#include <stdint.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"

/* Inside catalog_store_write(): rewrite every segment that has a deleted document of a hidden
 * listing of a member.  Time and temporary disk space are proportional to the size of those
 * segments.  Returns 0, -EPROTONOSUPPORT, -ENOSPC, -ENOMEM, -EIO. */
int catalog_index_mask_purge(struct catalog_txn *txn, const struct catalog_member *member);

/* A number that changes whenever listings become hidden; 0 if none ever did.  Data that was derived
 * from listings in another generation may contain hidden text.  Returns 0, -EIO. */
int catalog_index_mask_generation(struct catalog_txn *txn, uint64_t *ret_generation);

/* Inside catalog_store_write(): store the generation.  Returns 0, -ENOSPC, -EIO. */
int catalog_index_mask_set_generation(struct catalog_txn *txn, uint64_t generation);

#endif
