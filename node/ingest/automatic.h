/* node/ingest/automatic.h - the source of a run that names none.
 *
 * Functions that return int return 0, or an error with run->error.
 */
#ifndef NODE_INGEST_AUTOMATIC_H
#define NODE_INGEST_AUTOMATIC_H

#include "node/ingest/planning.h"

/* Refuse the file of a named source, and describe the input unless its source has a closed layout.
 * If the run has no source, name its automatic one in run->changes.  That stays NULL for whole
 * listings, and if the first file cannot be read. */
int node_ingest_automatic_select(struct node_ingest_planning *p);

/* Whether a stored layout, which may be NULL, must be proposed again in every run: it has no
 * columns, or cannot list all those of its data contracts. */
bool node_ingest_automatic_needs_proposal(const struct catalog_value *layout);

#endif
