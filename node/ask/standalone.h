/* node/ask/standalone.h - answers requests when fedcatd is not running, by locking the node
 * directory and opening the store for the duration of one command.
 *
 * A reading command changes nothing, so the directory may be read-only. A missing store is treated
 * as empty. The exception is a store whose hidden listings are out of date
 * (catalog/upkeep/hiding_upkeep.h), which is updated first.
 *
 * Threads  one caller at a time.
 */
#ifndef NODE_ASK_STANDALONE_H
#define NODE_ASK_STANDALONE_H

#include <stdbool.h>

#include "catalog/base/value.h"
#include "node/error.h"

struct node_standalone;

/* To take is to keep what others have signed; only who signs opens the member's key, which may ask
 * for its passphrase. */
enum node_standalone_use { NODE_STANDALONE_READ, NODE_STANDALONE_TAKE, NODE_STANDALONE_SIGN };

/* Read the charter of dir, which is shorter than NODE_DATADIR_PATH_BYTES.  The caller owns
 * *ret_alone.  Returns 0, or as node_datadir_charter(). */
int node_standalone_new(const char *dir, enum node_standalone_use use,
			struct node_standalone **ret_alone, struct node_error *ret_error);
void node_standalone_free(struct node_standalone *alone); /* NULL is allowed */

/* Take the directory, or share it to read, and open the store.  Returns 0, -EBUSY if another
 * process has it (it may be tried again), or what store and keys say: then it is of no more use. */
int node_standalone_begin(struct node_standalone *alone, struct node_error *ret_error);

/* Whether a request can be answered: one that writes cannot by who is there to read. */
bool node_standalone_may(const struct node_standalone *alone, const struct catalog_value *request);

/* Whether it is there to read. */
bool node_standalone_reads(const struct node_standalone *alone);

/* Answer one.  Returns as node_control_handle(). */
int node_standalone_ask(struct node_standalone *alone, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
