/* node/ask/signer.h - start the signer: a child process that opens the node for a command that
 * fetches or parses, so that the command never has the member key in memory.
 *
 * The child is this program, executed again as `PROGRAM --signer FD ACCESS DIR`; main() passes
 * that to node_relay_main().  It ignores SIGINT and SIGTERM, so that an interrupted command can
 * still end its run, and it dies with its parent.
 */
#ifndef NODE_ASK_SIGNER_H
#define NODE_ASK_SIGNER_H

#include <sys/types.h>

#include "node/ask/channel.h"
#include "node/ask/restricted.h"
#include "node/error.h"

#define NODE_SIGNER_OPTION "--signer"

/* The caller owns *ret_channel, frees it, and then calls node_signer_wait().  Returns 0, or the
 * error of socketpair() or fork(). */
int node_signer_start(const char *dir, enum node_restricted_access access,
		      struct node_channel **ret_channel, pid_t *ret_pid,
		      struct node_error *ret_error);

/* Wait until the signer has released the directory.  If it met a damaged store and reported that
 * (node/home/sigbus.h), this process exits with the same status. */
void node_signer_wait(pid_t pid);

#endif
