/* node/hosting/batch.h - accepts or refuses a batch that a hosted member has signed.
 *
 * A batch is stored in one transaction or not at all.  Unlike the entries of a peer, it never marks
 * a log as forked or broken.
 *
 * A restored host may lack batches that it had accepted.  Their signer cannot always send them as
 * they were.  For example, it has put a listing in one batch and erased it in the next, so the
 * first batch has a hash for a current listing, and verifies only together with the second.  A
 * bundle may therefore be a range of the log (catalog/ledger/chunk/submission.h) in these cases:
 *
 *   Checkpoint   Sender       Rule
 *   known here   anybody      It must reach the checkpoint, whose view shows that no hash hides a
 *                             current entry.  The host's limits do not apply, as with a peer.
 *   known here   the member   It may also stop earlier, and replace entries with unchecked gaps.
 *   new          the member   It must reach the checkpoint, and pass the checks of a new batch.
 *
 * So a stranger can add only what the member has announced, leaves no unchecked gap, and removes
 * nothing.  The member gains no way around the limits, because only a peer makes a checkpoint known
 * without its entries, and that peer could send them too.
 *
 * The answer is a map, which the caller owns:
 *
 *   accepted   {member, size, root, entries, listings, repeated, batches_today, [resend_from]}
 *   refused    {code, status, detail, [member], [reason], [size, root, resend_from],
 *               [retry_after_s]}
 *
 * size and root are those of the batch's checkpoint or, in a refusal, of the log on this node.
 * resend_from is where the next range starts: after a part, at its end, and in a refusal, where the
 * log was last verified at a checkpoint.
 * entries counts those that were added.  status is the HTTP status.  reason is "signature" if the
 * checkpoint's signature is not valid.  docs/reference/hosting.md lists the codes.
 */
#ifndef NODE_HOSTING_BATCH_H
#define NODE_HOSTING_BATCH_H

#include "catalog/base/value.h"
#include "catalog/ledger/charter/charter.h"
#include "catalog/store/store.h"
#include "node/error.h"
#include "node/security.h"

/* The reason for a refusal by the rule of gossip/confirm.h; a format for the member's name. */
#define NODE_HOSTING_BATCH_UNCONFIRMED                                                             \
	"the host is still comparing the log of %s with other nodes, to prevent a fork; try "      \
	"again later; if this lasts, its operator should run 'fedcat doctor'"

/* If a former approver may have a key, the editor creates an empty file in the member's directory,
 * with this name and the key in hexadecimal.  New batches must then come through the editor. */
#define NODE_HOSTING_BATCH_EXPOSED "exposed-key."

struct node_control_options;

/* All borrowed. */
struct node_hosting_batch {
	struct catalog_store *store;
	const struct catalog_charter *charter;
	const char *host;   /* the node's own member; NULL on a mirror */
	const char *member; /* whose batch it must be; NULL: any hosted member's */
	bool is_leaf;       /* a leaf node would not pass the batch on, so it accepts none */
	/* Whether a log is confirmed.  It is not asked if confirm_arg is NULL, as in a screen. */
	bool (*is_confirmed)(const struct node_control_options *arg, uint32_t member);
	/* Whether no peer has the entries that a log lacks.  Likewise; only asked of a resend. */
	bool (*is_lost)(const struct node_control_options *arg, uint32_t member);
	const struct node_control_options *confirm_arg;
	/* The member sends entries again.  It says so with is_resend if the caller has
	 * authenticated it, and otherwise with the header of node/hosting/authorization.h, which
	 * may be NULL. */
	bool is_resend;
	const char *authorization;
	/* The node directory, if the sender is not signed in to the editor; NULL: it is. */
	const char *anonymous_dir;
	int64_t now_s;
	struct catalog_span bundle;
	/* If not NULL, this stores local state with the batch.  -EINVAL and -EPERM refuse it. */
	catalog_store_body store_rows;
	void *rows_arg;
	const struct catalog_value *request; /* the hosted-submit, if any; it names the author */
};

/* Answer from the checkpoint alone, if possible; otherwise *ret_answer is NULL.  The bundle may be
 * cut after CATALOG_SUBMISSION_HEAD_BYTES.  This costs at most the verification of one note, and
 * runs on any thread.  Returns 0, -ENOMEM, -EIO. */
int node_hosting_batch_screen(const struct node_hosting_batch *batch,
			      struct catalog_value **ret_answer, struct node_error *ret_error);

/* On the writer: verify the batch and store it.  When this returns, an accepted batch is on disk.
 * Returns 0 also for a refusal; -ENOSPC, -ENOMEM, -EIO. */
int node_hosting_batch_submit(const struct node_hosting_batch *batch,
			      struct catalog_value **ret_answer, struct node_error *ret_error);

/* The index after the last entry that an accepted bundle has added. */
uint64_t node_hosting_batch_end(const struct catalog_value *answer);

/* Whether an answer says that entries were added.  If so, *ret_event is their security event. */
bool node_hosting_batch_event(const struct catalog_value *answer,
			      const struct node_security_fields *actor,
			      struct node_security_fields *ret_event);

#endif
