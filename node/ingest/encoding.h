/* node/ingest/encoding.h - keeps a run from signing text in an encoding that nobody has confirmed.
 */
#ifndef NODE_INGEST_ENCODING_H
#define NODE_INGEST_ENCODING_H

#include "node/ingest/state.h"

/* Check the encodings of a planned run's files, and add a confirmed one to the source's settings.
 * One that is in doubt (node/source/layout/encoding.h) needs an answer, unless the run is dry or
 * would sign nothing.  Returns 0, -EPERM if it lacks the answer, or another negative errno; each
 * error with run->error. */
[[nodiscard]] int node_ingest_encoding_settle(struct node_ingest *run,
					      bool (*would_sign)(struct node_ingest *run));

/* Add to a file's error that its encoding was only proposed, since that may be the cause. */
void node_ingest_encoding_explain(struct node_ingest *run);

#endif
