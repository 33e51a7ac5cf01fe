/* node/decision/sources.h - merges the settings and held rows of sources. */
#ifndef NODE_DECISION_SOURCES_H
#define NODE_DECISION_SOURCES_H

#include "node/decision/merge.h"

/* Merge one row of the kind NODE_SNAPSHOT_SOURCE.  A source gets "rebuilt" if its bases are lost or
 * the order of its two settings is unknown.  Returns as node_decision_merge(). */
int node_decision_sources_merge(struct catalog_txn *txn, struct node_decision_merge *merge,
				const struct node_snapshot_row *row);

struct node_decision_bases {
	const struct node_snapshot *snapshot; /* a full one, of the store's history */
	uint32_t log; /* which now has all entries of the snapshot's store */
};

/* For catalog_store_write(): take the later bases, without which a later edit could pass for the
 * source's value, and the later publications.  Releases no row.  Returns as node_decision_merge().
 */
int node_decision_sources_take_bases(struct catalog_txn *txn, void *bases);

/* Whether two versions of a source's settings differ in more than the state of its runs. */
bool node_decision_sources_differ(const struct catalog_value *a, const struct catalog_value *b);

#endif
