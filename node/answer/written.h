/* node/answer/written.h - restores the original capitalisation of a facet value ("NASA" for "nasa")
 * from the newest listing that has it.
 *
 * Threads  any.
 * Limits   the last NODE_WRITTEN_MAX values are cached. An outdated spelling may remain until the
 *          next start.
 */
#ifndef NODE_ANSWER_WRITTEN_H
#define NODE_ANSWER_WRITTEN_H

#include <stdbool.h>

#include "catalog/search/query/index.h"

#define NODE_WRITTEN_MAX   4096
#define NODE_WRITTEN_BYTES 401 /* of a longer value nothing is told */

struct node_written;

int node_written_new(struct node_written **ret_written); /* Returns 0, -ENOMEM. */
void node_written_free(struct node_written *written);    /* NULL is allowed */

/* Tell how a keyword, publisher, theme, licence or format is written; value is the index's. Returns
 * whether it could be told. */
bool node_written_find(struct node_written *written, struct catalog_txn *txn,
		       enum catalog_index_facet facet, const char *value,
		       char ret_text[NODE_WRITTEN_BYTES]);

#endif
