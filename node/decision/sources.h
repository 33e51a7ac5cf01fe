/* node/decision/sources.h - merges the settings and held rows of sources. */
#ifndef NODE_DECISION_SOURCES_H
#define NODE_DECISION_SOURCES_H

#include "node/decision/merge.h"

/* Merge one row of the kind NODE_SNAPSHOT_SOURCE.  A source gets "rebuilt" if its bases are lost or
 * the order of its two settings is unknown.  Returns as node_decision_merge(). */
int node_decision_sources_merge(struct catalog_txn *txn, struct node_decision_merge *merge,
				const struct node_snapshot_row *row);

#endif
