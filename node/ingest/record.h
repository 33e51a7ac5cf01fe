/* node/ingest/record.h - passes the records of a run to the node, with the answers about them.
 */
#ifndef NODE_INGEST_RECORD_H
#define NODE_INGEST_RECORD_H

#include "catalog/model/id.h"
#include "node/ingest/state.h"

/* Two node_reader_read_each whose argument is a run.  The first takes a record from the reader, and
 * gives it an id; the second takes one that has its final id. */
int node_ingest_record_receive(void *arg, const struct catalog_reader_record *record,
			       const struct catalog_value *repairs);
int node_ingest_record_take(void *arg, const struct catalog_reader_record *record,
			    const struct catalog_value *repairs);

/* A reader's id as the member's log has it, with the prefix; either id itself or room. */
const char *node_ingest_record_id(const struct node_ingest *run, const char *id,
				  char room[CATALOG_ID_BYTES_MAX + 1]);

#endif
