/* node/hosting/list.h - the names of the members whose batches this node accepts.
 *
 * The list is in the store, so it is part of a backup, and a batch is counted in the transaction
 * that stores it.  A name need not be in the charter.
 */
#ifndef NODE_HOSTING_LIST_H
#define NODE_HOSTING_LIST_H

#include <stdint.h>

#include "catalog/model/listing.h"
#include "catalog/store/store.h"

#define NODE_HOSTING_LIST_DAY_S 86400

struct node_hosting_row {
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	int64_t added_s;
	int64_t last_batch_s; /* 0: this node has accepted none */
	uint32_t batch_count; /* on the UTC day of last_batch_s */
};

/* Returns 0, -ENOENT, -EIO. */
int node_hosting_list_get(struct catalog_txn *txn, const char *name,
			  struct node_hosting_row *ret_row);

/* Get the first row whose name follows after, which may be "" or ret_row->name.
 * Returns 0, -ENOENT, -ENOMEM, -EIO. */
int node_hosting_list_next(struct catalog_txn *txn, const char *after,
			   struct node_hosting_row *ret_row);

/* The number of batches accepted on the UTC day of now_s. */
uint32_t node_hosting_list_batches(const struct node_hosting_row *row, int64_t now_s);

/* The rest are called inside catalog_store_write(), and can also return -ENOSPC, -ENOMEM, -EIO. */

/* Add a valid member name.  Returns 0, -EEXIST, -E2BIG if the list is full. */
int node_hosting_list_add(struct catalog_txn *txn, const char *name, int64_t now_s);

/* Returns 0, -ENOENT. */
int node_hosting_list_remove(struct catalog_txn *txn, const char *name);

/* Count a batch in *row and store it.  Returns 0. */
int node_hosting_list_count_batch(struct catalog_txn *txn, struct node_hosting_row *row,
				  int64_t now_s);

/* Count the download of a kept key.  Returns 0, -E2BIG if the day's limit has been reached. */
int node_hosting_list_count_download(struct catalog_txn *txn, int64_t now_s);

#endif
