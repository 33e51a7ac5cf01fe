/* node/ingest/findings.h - collects the problems that a publishing run finds in
 * its source. It passes each to a callback, and summarises them by kind with their first
 * locations.
 *
 * Memory   NODE_INGEST_FINDINGS_KINDS_MAX kinds, whatever the number of findings.
 */
#ifndef NODE_INGEST_FINDINGS_H
#define NODE_INGEST_FINDINGS_H

#include <stdint.h>

#include "catalog/base/value.h"

#define NODE_INGEST_FINDINGS_KINDS_MAX  300 /* the rest is counted as "other" */
#define NODE_INGEST_FINDINGS_PLACES_MAX 3
#define NODE_INGEST_FINDINGS_KIND_BYTES 200

/* Strings are borrowed for the call; all except `what` and `kind` may be NULL. */
struct node_ingest_find {
	const char *what; /* "rejected", "repaired", "dropped", "left out", "withdrawn", "missing",
			       "note" */
	const char *kind;
	const char *file, *place, *id; /* location */
	const char *path;              /* of a property, as in catalog/model/listing.h */
	const char *found, *expected;
};

struct node_ingest_findings;

typedef void (*node_ingest_findings_sink)(void *arg, const struct node_ingest_find *find);

/* Create a collector.  sink (may be NULL) receives every finding.  The caller owns
 * *ret_finds.  Returns 0, -ENOMEM. */
int node_ingest_findings_new(node_ingest_findings_sink sink, void *arg,
			     struct node_ingest_findings **ret_finds);
void node_ingest_findings_free(struct node_ingest_findings *finds); /* NULL is allowed */

void node_ingest_findings_add(struct node_ingest_findings *finds,
			      const struct node_ingest_find *find);

/* The kind of a repair: "distribution.issued" for "/distribution/0/issued". */
void node_ingest_findings_property(const char *path,
				   char ret_name[NODE_INGEST_FINDINGS_KIND_BYTES]);

/* Add a rejected record; this function supplies `what` and `kind`. */
void node_ingest_findings_rejected(struct node_ingest_findings *finds,
				   const struct node_ingest_find *find);

/* Add the values that a reader repaired or dropped in a listing: the repairs of a
 * node_reader_read_each, except for fields that were empty in the source.  *ret_repaired reports
 * whether there was any repair, *ret_dropped whether a value was dropped. */
void node_ingest_findings_repairs(struct node_ingest_findings *finds,
				  const struct catalog_value *repairs, const char *file,
				  const char *place, const char *id, bool *ret_repaired,
				  bool *ret_dropped);

/* List all kinds in the order in which they were found: [{what, kind, count, first: [{file, place,
 * id, found}]}].  The caller owns it.  NULL when out of memory. */
struct catalog_value *node_ingest_findings_list(const struct node_ingest_findings *finds);

#endif
