/* node/daemon/home.h - what a fedcatd holds of its directory while it runs: the charter, the
 * store, the keys.
 */
#ifndef NODE_DAEMON_HOME_H
#define NODE_DAEMON_HOME_H

#include <stdbool.h>

#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "gossip/noise.h"
#include "node/home/config.h"
#include "node/log.h"

struct node_home {
	struct catalog_charter *charter;
	struct catalog_secret *secret;       /* the member's, also while it waits; NULL: a mirror */
	const struct catalog_member *member; /* NULL: we have no key that a member's is */
	struct gossip_noise_secret *node_secret;
	struct catalog_secret *custody_secret; /* of custody.key; NULL: it is not open */
	struct catalog_store *store;
	bool is_waiting; /* the member's key that is here is no member's yet */
};

/* The secrets of an earlier run, or NULL: if one is still what is there, nobody is asked for its
 * passphrase again. */
struct node_home_secrets {
	struct catalog_secret *member;
	struct gossip_noise_secret *node;
	struct catalog_secret *custody;
};

/* Take the directory of the settings and open what is in it.  What is opened, also when it fails,
 * the caller ends with node_home_close().  The lock is taken only if *lock is -1, and the caller
 * releases it with node_datadir_unlock().  Returns 0, -EBUSY, ..., with a sentence. */
int node_home_open(const struct node_config *config, const struct node_home_secrets *before,
		   int *lock, struct node_log *log, struct node_home *ret_home,
		   struct node_error *ret_error);
void node_home_close(struct node_home *home);

/* After the charter was amended: whether it has another place for us than the one that was opened,
 * so that all begins anew.  We were admitted, or our member has another key, and that is here; what
 * is missing to that is logged. */
bool node_home_is_outdated(const struct node_home *home, const struct node_config *config,
			   struct node_log *log);

#endif
