/* node/answer/status.h - the answers about the whole node and its members.
 *
 * Threads  as node/answer/answer.h says.
 */
#ifndef NODE_ANSWER_STATUS_H
#define NODE_ANSWER_STATUS_H

#include <stdint.h>

#include "node/answer/control.h"

/* Answer "status".  uptime_s is UINT64_MAX when fedcatd is not running.  Counting the hidden
 * listings takes time proportional to the number of rules.  "joining" is true while the node
 * waits for its member's admission.  Returns 0, -ENOMEM, -EIO. */
int node_status_answer(const struct node_control_options *options, uint64_t uptime_s,
		       struct catalog_value **ret_answer, struct node_error *ret_error);

/* Answer "members".  With "brief", keys, addresses and descriptions are left out, so that the
 * answer for a large federation fits in one reply.  Returns 0, -ENOMEM, -EIO. */
int node_status_members(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

#endif
