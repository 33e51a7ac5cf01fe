/* node/answer/via.h - the signer's part of publishing through a host, without fedcatd.
 *
 * The command talks to the host and decides whether it is safe to sign
 * (tools/command/publish/via.h).  It sends these requests to its signer; fedcatd knows none of
 * them.
 *
 *   via-identify {} -> {member, authorization}.  The value of the Authorization header with which
 *                the member requests its log (node/hosting/authorization.h)
 *   via-back     {size, [restart]} -> {}.  Forget the checkpoints and entries after size, which
 *                were never published.  With restart, also forget the entries before it, so that
 *                they can be downloaded again
 *   via-ready    {[host]} -> {}.  The log is confirmed, and batches go to this member's node
 *
 * Threads  one caller at a time.
 */
#ifndef NODE_ANSWER_VIA_H
#define NODE_ANSWER_VIA_H

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/model/listing.h"
#include "node/answer/control.h"

#define NODE_VIA_FILE_BYTES_MAX ((size_t)4 << 20) /* of the file `host` */

struct node_via {
	bool is_ready;
	char host[CATALOG_MEMBER_NAME_BYTES_MAX + 1]; /* "" if the host is a mirror */
};

/* Whether the directory publishes through a host. */
bool node_via_is_hosted(const char *dir);

/* Answer one of the above.  via is options->via.  The caller owns *ret_answer.  Returns 0, -EINVAL,
 * -ENOKEY, -ENOMEM, -ENOSPC, -EIO. */
int node_via_answer(const struct node_control_options *options, struct node_via *via,
		    const struct catalog_value *request, struct catalog_value **ret_answer,
		    struct node_error *ret_error);

#define NODE_VIA_CODE_BYTES 9

/* Returns 1 if the session publishes through a host from a directory that has never published; 0,
 * -ENOMEM, -EIO.  ret_code then confirms a review.  It is random for each directory, so that no job
 * can have it in advance. */
int node_via_review_code(const struct node_control_options *options, struct catalog_txn *txn,
			 char ret_code[NODE_VIA_CODE_BYTES]);

/* Whether via-ready was received. */
bool node_via_is_ready(const struct node_control_options *options);

/* Refuse to sign in a hosted member's directory if nothing would send the batch.  Returns 0,
 * -EPERM. */
int node_via_check(const struct node_control_options *options, const char *verb,
		   struct node_error *ret_error);

/* After via-ready, or with a kept key, add a details entry to the batch if the details have the
 * wrong host or custody, or no interval.  Returns 0, or as catalog_publisher_append(). */
int node_via_add_details(const struct node_control_options *options,
			 struct catalog_publisher *publisher);

/* Refuse if the store has batches that no host has acknowledged.  Another device may have overtaken
 * them, so they must not reach other nodes in any other way.  The caller holds or shares the
 * directory's lock.  Returns 0, -EPERM, -EIO, or as node_datadir_read(). */
int node_via_check_sent(const char *dir, struct catalog_store *store,
			const struct catalog_charter *charter, struct node_error *ret_error);

/* Stop publishing through a host, because the directory now has a node of its own.  The store may
 * lack what other devices have published, so the node recovers as after a restore.  Returns as
 * node_via_check_sent() and node_recovery_begin(). */
int node_via_leave(const char *dir, struct catalog_store *store,
		   const struct catalog_charter *charter, struct node_error *ret_error);

/* Whether the session signs for a hosted member, with a kept key or with --via. */
bool node_via_signs_for_host(const struct node_control_options *options);

#endif
