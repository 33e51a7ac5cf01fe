/* node/ingest/waiting.h - the answers about a row that refer to the previous run.
 *
 * "move" needs the listing that the row duplicates, and "accept" needs the text of a remark.  The
 * acceptance covers only that text, so a changed remark is a new question.
 *
 * Functions return 0, or as node_client_call() with given->error.
 */
#ifndef NODE_INGEST_WAITING_H
#define NODE_INGEST_WAITING_H

#include "node/ask/client.h"
#include "node/ingest/given.h"

/* Append the rows of source-rows that have a flag, "held" or "waiting", to a list. */
int node_ingest_waiting_rows(const struct node_ingest_given *given, struct node_client *client,
			     const char *name, const char *flag, struct catalog_value *rows);

/* Carry out each row:ID=move: give the source the listing that its row duplicates. */
int node_ingest_waiting_move(const struct node_ingest_given *given, struct node_client *client,
			     const char *name);

/* Add the reported remark of each row:ID=accept to the planner's answers (node/source/plan/plan.h).
 */
int node_ingest_waiting_remarks(const struct node_ingest_given *given, struct node_client *client,
				const struct catalog_value *settings,
				struct catalog_value **answers);

#endif
