/* node/evidence.h - where the proof of a listing can be had over HTTP: its receipt, and the log
 * that it is in (docs/reference/api.md).
 *
 * base is the URL that a node's HTTP has for others, without a slash at its end; "" makes
 * references that are relative to it; NULL is unknown, and then nothing is told.
 */
#ifndef NODE_EVIDENCE_H
#define NODE_EVIDENCE_H

#include "catalog/base/map.h"
#include "catalog/base/value.h"

/* Set "receipt" and "log" in a map, unless they are there.  Returns 0, -ENOMEM. */
int node_evidence_set(struct catalog_value *map, const char *base, const char *member,
		      const char *id);

/* The same among fields. */
void node_evidence_fields(struct catalog_value **fields, const char *base, const char *member,
			  const char *id);

/* Make the "receipt" of these fields, if they have one, that of an entry: "N" or "N-HASH". */
void node_evidence_pin(struct catalog_value **fields, const char *pin);

#endif
