/* node/answer/own_log.h - the log that this node writes for its member: whether it may, where the
 * log stands, and in words why it does not grow.
 *
 * Threads  any; node_own_log_append() only on the writer.
 */
#ifndef NODE_ANSWER_OWN_LOG_H
#define NODE_ANSWER_OWN_LOG_H

#include "catalog/ledger/log/log.h"
#include "catalog/model/entry.h"
#include "node/answer/control.h"

/* Returns 0, or -ENOKEY with a sentence: this node has no member's key. */
int node_own_log_check_key(const struct node_control_options *options,
			   struct node_error *ret_error);

/* Whether what request asks for may be signed: our log is good, and others have said where it
 * stands, unless the request does without.  verb is as in node/answer/confirm.h.  *ret_status is where it
 * stands here.  Returns 0, -EINPROGRESS, or as node_own_log_failed(). */
int node_own_log_check(const struct node_control_options *options,
		       const struct catalog_value *request, const char *verb,
		       struct catalog_log_status *ret_status, struct node_error *ret_error);

/* Where our log stands here.  Returns 0, -ENOMEM, -EIO. */
int node_own_log_status(const struct node_control_options *options,
			struct catalog_log_status *ret_status);

/* Note how long our log is, which outlasts the store (node/seen): after each write.  A log that is
 * shorter than it was is noted only if we have signed since the last call: whoever insisted on that
 * knew what was lost.  *signed_here is how much we had signed in this store then; UINT64_MAX before
 * the first call.  Returns 0, or with a sentence -ENOMEM, -EIO, or as node_datadir_write(). */
int node_own_log_note(const struct node_control_options *options, uint64_t *signed_here,
		      struct node_error *ret_error);

/* Say why our log did not grow: r is what catalog/publisher or catalog/ledger/log returned.  Returns r, or
 * -EPERM where the log takes nothing more. */
int node_own_log_failed(const struct node_control_options *options, struct node_error *ret_error,
			int r);

/* Add "checkpoint": {size, root}, or null for an empty log, to a map of catalog/base/map.h. */
void node_own_log_add_checkpoint(struct catalog_value **fields,
				 const struct catalog_log_status *status);

/* Entries about no listing, in one batch, outside of any run. */
struct node_own_log_entry {
	enum catalog_entry_kind kind; /* as catalog_publisher_append() takes */
	const char *id;
	struct catalog_span body;
};

/* Sign and commit them; verb is for the sentences, and request may hold force_new_log.  Returns 0,
 * -E2BIG if one does not fit an entry, and as node_publish_begin() and node_publish_end(). */
int node_own_log_append(const struct node_control_options *options,
			const struct catalog_value *request, const char *verb,
			const struct node_own_log_entry *entries, size_t count,
			struct node_error *ret_error);

/* Whether this node awaits admission.  One that has published before has lost its key instead. */
bool node_own_log_is_joining(const struct node_control_options *options);

/* The reason why this node cannot act for a member, with the next step. */
const char *node_own_log_no_key(const struct node_control_options *options);

struct catalog_publisher;

/* catalog_publisher_new() for the session's member, under a host's daily limit if it is hosted. */
int node_own_log_publisher(const struct node_control_options *options,
			   struct catalog_publisher **ret_publisher);

/* Give such a publisher to a signing of node/publish/sign.h, which the caller closes. */
struct node_signing;
int node_own_log_signing(const struct node_control_options *options, struct node_signing *signing);

#endif
