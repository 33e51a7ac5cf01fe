/* node/answer/display_case.h - restores the original capitalisation of a facet value ("NASA" for
 * "nasa") from the newest listing that has it.
 *
 * Threads  any.
 * Limits   the last NODE_DISPLAY_CASE_MAX values are cached. An outdated spelling may remain until
 * the next start.
 */
#ifndef NODE_ANSWER_DISPLAY_CASE_H
#define NODE_ANSWER_DISPLAY_CASE_H

#include "catalog/search/query/index.h"

#define NODE_DISPLAY_CASE_MAX   4096
#define NODE_DISPLAY_CASE_BYTES 401 /* of a longer value nothing is told */

struct node_display_case;

int node_display_case_new(struct node_display_case **ret_written); /* Returns 0, -ENOMEM. */
void node_display_case_free(struct node_display_case *cache);      /* NULL is allowed */

/* Tell how a keyword, publisher, theme, licence or format is written; value is the index's. Returns
 * whether it could be told. */
bool node_display_case_find(struct node_display_case *cache, struct catalog_txn *txn,
			    enum catalog_index_facet facet, const char *value,
			    char ret_text[NODE_DISPLAY_CASE_BYTES]);

#endif
