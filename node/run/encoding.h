/* node/run/encoding.h - keeps a run from signing text in an encoding that nobody has confirmed. */
#ifndef NODE_RUN_ENCODING_H
#define NODE_RUN_ENCODING_H

#include "node/run/state.h"

/* Check the encodings of a planned run's files, and add a confirmed one to the source's settings.
 * One that is in doubt (node/source/layout/encoding.h) needs an answer, unless the run is dry or
 * would sign nothing.  Returns 0, -EPERM if it lacks the answer, or another negative errno; each
 * error with run->error. */
[[nodiscard]] int node_run_encoding_settle(struct node_run *run,
					   bool (*would_sign)(struct node_run *run));

/* Add to a file's error that its encoding was only proposed, since that may be the cause. */
void node_run_encoding_explain(struct node_run *run);

#endif
