/* catalog/store/store_label.h - what a store says of itself: its schema, its incarnation, and the
 * dictionaries that its values were packed with.  For catalog/store/store alone. */
#ifndef CATALOG_STORE_STORE_LABEL_H
#define CATALOG_STORE_STORE_LABEL_H

#include <stdint.h>

#include "catalog/store/codec.h"
#include "catalog/store/store.h"

/* Label a new store.  Returns 0, -ENOSPC, -EIO. */
int catalog_store_label_write(struct catalog_txn *txn, uint64_t incarnation);

/* Returns 0, -EPROTONOSUPPORT if a newer fedcat wrote the store, -EBADMSG if it is no store of
 * ours, -EIO. */
int catalog_store_label_read(struct catalog_txn *txn, uint64_t *ret_incarnation);

/* Keep the dictionary that this build packs with.  Returns 0, -ENOSPC, -EIO. */
int catalog_store_label_keep_dictionary(struct catalog_txn *txn);

/* Make all that are kept known to the codec.  Returns 0, -EBADMSG, -ENOSPC if there are too many,
 * -ENOMEM, -EIO. */
int catalog_store_label_dictionaries(struct catalog_txn *txn, struct catalog_codec *codec);

#endif
