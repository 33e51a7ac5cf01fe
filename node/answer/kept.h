/* node/answer/kept.h - lends a hosted member's kept key to the ordinary publishing code.
 *
 * The key is in memory for one request or one run.  docs/reference/hosting.md lists the conditions
 * for signing, and node/answer/custody.h specifies the requests.
 *
 * Threads  the writer.
 */
#ifndef NODE_ANSWER_KEPT_H
#define NODE_ANSWER_KEPT_H

#include "node/answer/control.h"

struct node_kept {
	struct node_control_options options; /* the member's, with its key but no directory */
	const struct node_control_options *host;
	struct catalog_secret *secret;
	uint64_t size;        /* of the log, as far as its batches have been counted */
	uint64_t succeeded_s; /* for the details; 0: unchanged */
};

/* Check that request may sign for tenant->member, and decrypt its key.  host is borrowed.  The
 * caller owns *ret_kept.  Returns 0, -EINPROGRESS, -EINVAL, or as node_custody_open(). */
int node_kept_new(const struct node_control_options *host,
		  const struct node_control_options *tenant, const struct catalog_value *request,
		  struct node_kept **ret_kept, struct node_error *ret_error);
void node_kept_free(struct node_kept *kept); /* NULL is allowed */

/* Check that the member is still on the host list.  Returns 0, -EPERM, -ENOMEM, -EIO. */
int node_kept_check(const struct node_kept *kept, struct node_error *ret_error);

/* After each request, also a failed one: record the signed size with the key, and count the new
 * batches.  A failure is logged.  NULL is allowed. */
void node_kept_note(struct node_kept *kept);

/* Answer custody-sign, with the options of a struct node_kept.  Returns as node_own_log_append().
 */
int node_kept_sign(const struct node_control_options *options, const struct catalog_value *request,
		   struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
