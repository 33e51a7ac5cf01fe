/* node/daemon/check.h - `fedcatd --check`: tests whether fedcatd could start with the given
 * settings.
 */
#ifndef NODE_DAEMON_CHECK_H
#define NODE_DAEMON_CHECK_H

#include "node/home/config.h"

/* Look at charter, keys, store and addresses, and change nothing; a fedcatd may run.  *ret_words
 * says in a line whose node it would be.  Returns 0, or why it could not start, with a sentence. */
#define NODE_DAEMON_CHECK_BYTES 400
int node_daemon_check_run(const struct node_config *config, char ret_words[NODE_DAEMON_CHECK_BYTES],
			  struct node_error *ret_error);

#endif
