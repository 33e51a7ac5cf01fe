/* node/usage/table.h - the files with the numbers of views and clicks (docs/reference/usage.md).
 *
 *   usage/node.id           a random name for this node's counts
 *   usage/MEMBER/own        this node's counts
 *   usage/MEMBER/NODE.URL   counts collected from another node; URL is a hash
 *
 * A table is an array of rows, ordered by record key and month, in the processor's byte order.  It
 * has no text, and is replaced as a whole.  It is not in the store, whose revision is in ETags.
 *
 * Threads  any; updates take turns.
 */
#ifndef NODE_USAGE_TABLE_H
#define NODE_USAGE_TABLE_H

#include <dirent.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/usage/month.h"

#define NODE_USAGE_MONTHS     25      /* that are kept, including the current one */
#define NODE_USAGE_ROWS_MAX   1000000 /* in a table; the oldest months are dropped first */
#define NODE_USAGE_NODE_BYTES 17      /* 16 hexadecimal digits */
#define NODE_USAGE_OWN        "own"

struct node_usage_row {
	struct catalog_hash record; /* catalog_entry_thing() */
	uint32_t month;             /* node/usage/month.h */
	uint32_t views, clicks;
};

/* {0} is empty.  The owner frees items. */
struct node_usage_rows {
	struct node_usage_row *items;
	size_t count;
};

struct node_usage_names {
	struct dirent **items;
	size_t count;
};

/* How two rows of the same listing and month are combined. */
enum node_usage_merge { NODE_USAGE_ADD, NODE_USAGE_HIGHER, NODE_USAGE_REPLACE };

/* Read the name of this node's counts.  With may_create, a missing or damaged one is replaced.
 * Returns 0 or a negative errno. */
int node_usage_table_node(const char *dir, bool may_create, char ret_node[NODE_USAGE_NODE_BYTES]);

/* List a member's tables whose names match a shell pattern, in order.  The caller always closes
 * *ret_names.  Returns 0 or a negative errno. */
int node_usage_table_list(const char *dir, const char *member, const char *pattern,
			  struct node_usage_names *ret_names);
void node_usage_table_list_close(struct node_usage_names *names);

/* Replace rows with those of a table, which may be missing.  Returns 0 or a negative errno. */
int node_usage_table_read(const char *dir, const char *member, const char *name,
			  struct node_usage_rows *rows);

/* Sort rows, and merge them into the sorted rows of into.  Returns 0, -ENOMEM. */
int node_usage_table_merge(struct node_usage_rows *into, struct node_usage_rows *rows,
			   enum node_usage_merge how);

/* The rows of erased listings become one anonymous row for each month, whose record is zero. */
static inline bool node_usage_table_is_anonymous(const struct catalog_hash *record)
{
	return catalog_hash_equal(record, &(struct catalog_hash){0});
}

enum node_usage_purpose {
	NODE_USAGE_STORAGE,  /* keeps all listings, and the anonymous rows */
	NODE_USAGE_TOTALS,   /* drops hidden and unknown listings */
	NODE_USAGE_LISTINGS, /* also drops the anonymous rows */
};

/* Drop the rows before a month, and those that the purpose excludes.  Withdrawn listings stay.
 * Returns 0, -ENOMEM, -EIO. */
int node_usage_table_filter(struct catalog_txn *txn, uint32_t log, uint32_t first_month,
			    enum node_usage_purpose purpose, struct node_usage_rows *rows);

/* Merge rows, which may be empty, into a table, and drop what must no longer be stored.  The caller
 * has no open transaction.  Returns 0, or a negative errno with the table unchanged. */
int node_usage_table_update(const char *dir, struct catalog_store *store,
			    const struct catalog_member *member, const char *name,
			    struct node_usage_rows *rows, enum node_usage_merge how);

#endif
