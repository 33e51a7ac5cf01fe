/* node/answer/embedding.h - the request that tests the embedding service, for `fedcat doctor`.
 *
 * embedder {} -> {[problem], built_in}.  fedcatd sends the fixed sentence now.  problem is "" if
 *          the service works, and absent if the node searches by words alone.
 *
 * Threads  as node/answer/answer.h says.
 */
#ifndef NODE_ANSWER_EMBEDDING_H
#define NODE_ANSWER_EMBEDDING_H

#include "node/answer/control.h"

/* Returns 0, -ENOMEM, or -EAGAIN as node_embedder_check() does. */
int node_embedding_check(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
