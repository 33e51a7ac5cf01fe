/* node/ingest/belonging.h - finds the automatic source to which an input belongs.
 *
 * Functions that return int return 0, or an error with run->error.
 */
#ifndef NODE_INGEST_BELONGING_H
#define NODE_INGEST_BELONGING_H

#include "catalog/base/hash.h"
#include "node/ingest/state.h"

/* The caller sets the first two fields, which are borrowed, and zeroes the others. */
struct node_ingest_belonging {
	struct node_ingest *run;
	const struct catalog_value *sources; /* of source-list */

	const struct catalog_value *found; /* one of them, or NULL */
	bool is_renumbered;                /* it has rows of the input under other ids */
	bool needs_its_layout;             /* only a reading with its choices shows its rows */
	char name[CATALOG_HASH_HEX_BYTES]; /* the digest of the input's name */
	struct catalog_value *description; /* of the input as read with its layout, or NULL */

	/* The rest is private. */
	struct catalog_value *owners; /* of the plain reading, as in node/source/plan/owners.h */
	size_t samples;
	bool is_cut;
};

/* Look for the first records of the input.  This usually finds the source of a known file. */
int node_ingest_belonging_glance(struct node_ingest_belonging *belonging, bool has_table);

/* If that has found nothing, try all other ways.  description is that of the input; it may be
 * incomplete if is_readable is false. */
int node_ingest_belonging_search(struct node_ingest_belonging *belonging,
				 const struct catalog_value *description, bool is_readable);

/* Copy the options for reading from a layout, which may be NULL, except those that the run gives.
 * The caller owns the new layout; NULL when out of memory. */
struct catalog_value *node_ingest_belonging_options(const struct node_ingest *run,
						    const struct catalog_value *layout);

void node_ingest_belonging_close(struct node_ingest_belonging *belonging);

#endif
