/* node/answer/hosted_state.h - what a signer without a store needs to continue a hosted member's
 * log, from one snapshot.  The signer can verify all of it against the checkpoint.
 *
 * hosted-state {member, [since: size]} -> {
 *   federation, member, log, key, fingerprint, edition, version, amendment, batches_today,
 *   host: name|null                this node's member
 *   [moved_to]                     see node/answer/hosting.h
 *   peers: [{member, url}]         the nodes of other members, at most NODE_HOSTED_STATE_PEERS_MAX
 *   cutoff: {size, root}           the charter's newest for this log
 *   size, root, listings, withdrawn,
 *   checkpoint: note|null          null if the log is empty
 *   state: base64|null             the last entry
 *   frontier: [hash]               the complete subtrees that cover the other entries, left to
 * right view: base64                   rows of record key, u64 index and u8 kind, in order of key
 *   details: {index, entry: base64, proof: [hash]}|null
 *   erased: [id]                   up to 1,000 erased listings that a cut-off has made current
 *   consistency: [hash]|null       from since; null if it is absent, too large or pruned
 *   cutoff_consistency: [hash]|null
 * }
 *
 * With held: true, the log may be incomplete.  The answer tells a signer what to send again, and
 * has the fields up to "withdrawn" without "peers", and:
 *
 *   settled: size                  where the log was last verified at a checkpoint
 *   announced: {size, root}        the largest checkpoint that the node knows
 *   suspension: number             of the last amendment that suspended the member; 0: none
 *
 * With entries: [index], the answer has only "entries": [{index, entry, proof}|null], for as many
 * of the first indices as fit.  The proofs are under the size `since`.  null is an entry that is
 * not stored.
 */
#ifndef NODE_ANSWER_HOSTED_STATE_H
#define NODE_ANSWER_HOSTED_STATE_H

#include "node/answer/control.h"

#define NODE_HOSTED_STATE_PEERS_MAX   32
#define NODE_HOSTED_STATE_ENTRIES_MAX 200

/* Answer "hosted-state".  Returns 0, -ENOENT if the member is not hosted or not admitted, -EPERM if
 * it is suspended or its log is forked, -EAGAIN if the log is partial, -E2BIG, -ENOMEM, -EIO. */
int node_hosted_state_answer(const struct node_control_options *options,
			     const struct catalog_value *request, struct catalog_value **ret_answer,
			     struct node_error *ret_error);

#endif
