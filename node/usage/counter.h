/* node/usage/counter.h - counts reports in memory, and writes them to node/usage/table.h in
 * batches.
 *
 * Clients are known only by hashes, whose random key is replaced every hour.  Nothing about them is
 * written.  Once a day, all tables lose their expired months and the keys of erased listings.
 *
 * Threads  it has one of its own; any may add.
 */
#ifndef NODE_USAGE_COUNTER_H
#define NODE_USAGE_COUNTER_H

#include "node/log.h"
#include "node/usage/table.h"

#define NODE_USAGE_CLIENT_MAX 300 /* counted reports from one address in an hour */

struct node_usage_counter;

/* The arguments are borrowed.  Returns 0, -ENOMEM, -EAGAIN. */
int node_usage_counter_new(const char *dir, struct catalog_store *store,
			   const struct catalog_charter *charter, struct node_log *log,
			   struct node_usage_counter **ret_counter);
void node_usage_counter_free(struct node_usage_counter *counter); /* writes the last batch */

/* Count a view or click, unless the browser repeats it or the address is over its limit. */
void node_usage_counter_add(struct node_usage_counter *counter, uint64_t address, uint64_t browser,
			    uint32_t log, const struct catalog_hash *record, bool is_click);

#endif
