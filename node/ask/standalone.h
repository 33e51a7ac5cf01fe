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

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/error.h"

struct node_standalone;

/* TAKE stores entries signed by others.  Only SIGN opens the member's key, which may prompt for its
 * passphrase. */
enum node_standalone_use { NODE_STANDALONE_READ, NODE_STANDALONE_TAKE, NODE_STANDALONE_SIGN };

/* Read the charter of dir, which is shorter than NODE_DATADIR_PATH_BYTES.  The caller owns
 * *ret_alone.  Returns 0, or as node_datadir_charter(). */
int node_standalone_new(const char *dir, enum node_standalone_use use,
			struct node_standalone **ret_alone, struct node_error *ret_error);
void node_standalone_free(struct node_standalone *alone); /* NULL is allowed */

/* Lock the directory (shared, for reading) and open the store.
 * Returns 0, -EBUSY if another process holds the lock (the call may be retried), or a store or key
 * error, after which the object is unusable. */
int node_standalone_begin(struct node_standalone *alone, struct node_error *ret_error);

/* Return whether a request is allowed; writes are not in read-only mode. */
bool node_standalone_may(const struct node_standalone *alone, const struct catalog_value *request);

/* Return whether it is in read-only mode. */
bool node_standalone_reads(const struct node_standalone *alone);

/* Return whether fedcatd would sign in dir without waiting for another node; false if unknown. */
bool node_standalone_signs_at_once(const char *dir);

/* Handle a request.  Returns as node_control_handle(). */
int node_standalone_ask(struct node_standalone *alone, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error);

/* Rebuild a search index that an earlier release wrote in another format, as fedcatd does.
 * Searching and publishing are impossible until then.  An index in the current format is rebuilt
 * only if a member has been renamed.  Changed default places are applied too.  Returns 0 or an
 * error of the store. */
int node_standalone_renew_index(const char *dir, struct catalog_store *store,
				const struct catalog_charter *charter,
				struct node_error *ret_error);

#endif
