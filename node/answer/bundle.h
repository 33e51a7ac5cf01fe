/* node/answer/bundle.h - entries that came in a file (catalog/bundle) are taken as those of a peer are, by
 * the same code.  What the requests take and give is in node/answer/control.h; their shape was checked
 * there.
 *
 * Threads  where one may write.
 */
#ifndef NODE_ANSWER_BUNDLE_H
#define NODE_ANSWER_BUNDLE_H

#include <stdbool.h>

#include "node/answer/control.h"

#define NODE_BUNDLE_ITEMS_MAX 64 /* in one request */

/* Answer "bundle-take".  Returns 0, -EINVAL, -ENOSPC, -ENOMEM, -EIO. */
int node_bundle_take(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);

#endif
