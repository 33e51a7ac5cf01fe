/* tools/command/publish/via.h - publishing through a host (--via), without fedcatd and without
 * forking the member's log.
 *
 * The local store is also the outbox: the signer commits a batch there before it is sent.  The
 * signer holds the directory's lock until the client is closed, so only one command runs at a time.
 * The file `host` in the node directory survives the loss of the store.  It is a JSON object:
 *
 *   url         the host, for commands without --via
 *   member      whose log it is
 *   published   how many entries of the local log another node is known to have had; only later
 *               entries can be discarded
 *   newest      the largest checkpoint that another node has shown
 *   nodes       the URLs of other members' nodes by member name, so that a host cannot hide them
 *
 * Unless stated otherwise, functions return 0, or an exit status after reporting the error.
 */
#ifndef TOOLS_COMMAND_PUBLISH_VIA_H
#define TOOLS_COMMAND_PUBLISH_VIA_H

#include "tools/command/call.h"

struct tools_via;

/* If the command has --via, or the directory has a host and no running fedcatd: update the charter,
 * start the signer, confirm the log and send any stored batches.  Otherwise set *ret_via to NULL
 * and leave *ret_client unchanged.  The caller owns both, also after a failure.  With --dry-run,
 * nothing is sent. */
int tools_via_open(const struct tools_call *call, struct tools_via **ret_via,
		   struct node_client **ret_client);
void tools_via_free(struct tools_via *via); /* NULL is allowed */

/* The member that publishes; borrowed. */
const struct catalog_member *tools_via_member(const struct tools_via *via);

/* The field "nodes" of the file `host`; borrowed.  NULL if via is NULL. */
const struct catalog_value *tools_via_nodes(const struct tools_via *via);

/* Add the host, and the default interval if there is none, to a member-set request. */
void tools_via_add_details(const struct tools_via *via, struct catalog_value **request);

/* Send the batches that were signed since, and add the field "via" to *answer.  Does nothing if via
 * is NULL.  Returns 0, or a negative errno that the caller passes to tools_via_fail(). */
int tools_via_send(struct tools_via *via, struct catalog_value **answer);
int tools_via_fail(const struct tools_via *via, int r);

/* Like tools_via_send(), but report the error. */
int tools_via_finish(struct tools_via *via, struct catalog_value **answer);

/* Print the field "via" of an answer, if it has one. */
void tools_via_show(const struct tools_terminal *terminal, const struct catalog_value *answer);

#endif
