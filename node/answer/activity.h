/* node/answer/activity.h - tells polling programs whether the store may have changed.
 *
 * activity  {[since]} -> {stamp, [sizes: {member: entries}]}.  The stamp is positive, and changes
 *           after every write to the store and every start of the node.  sizes is present if since
 *           is given and differs from the stamp.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_ACTIVITY_H
#define NODE_ANSWER_ACTIVITY_H

#include "node/answer/control.h"

/* The caller owns *ret_answer.  Returns 0, -ENOMEM, -EIO. */
int node_activity_answer(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
