/* node/decision/merge.h - adds the restrictions of a snapshot to a store, without lifting any. */
#ifndef NODE_DECISION_MERGE_H
#define NODE_DECISION_MERGE_H

#include "node/decision/snapshot.h"

struct node_decision_merge {
	const struct catalog_charter *charter;
	const struct node_snapshot *other;
	bool is_full;    /* as in node_snapshot_take() */
	bool is_rebuild; /* the store is new, so it also takes the officers and hosted members */
	/* The results: */
	bool is_related;            /* both have the same history, so a missing row was removed */
	bool is_later;              /* and the snapshot is not the older one */
	struct catalog_buffer kept; /* a line for each kept restriction; the caller closes it */
};

/* For catalog_store_write(), with a struct node_decision_merge.  Hiding rules take effect with
 * node_datadir_amended().  Returns 0, -E2BIG for too many rules, -ENOSPC, -ENOMEM, -EIO. */
int node_decision_merge(struct catalog_txn *txn, void *arg);

#endif
