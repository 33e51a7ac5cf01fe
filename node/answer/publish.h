/* node/answer/publish.h - one run of publishing: a member's log made to mirror what its source lists.
 *
 * Threads  the writer alone.  After a call that failed a run can only be freed.
 */
#ifndef NODE_ANSWER_PUBLISH_H
#define NODE_ANSWER_PUBLISH_H

#include "node/answer/control.h"

struct node_publish;

/* The requests and answers are those of publish-begin, ... in node/answer/control.h.  The caller owns
 * *ret_run.  The run takes *publication, and stores that record (node/source/publication.h) with each
 * batch.  Returns 0, -ENOKEY, -EINPROGRESS (others must be asked first: node/answer/confirm.h),
 * -ESTALE (our own log is partial), -EPERM (it is marked), -EKEYREJECTED, -ENOMEM, -EIO. */
int node_publish_begin(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **publication,
		       struct node_publish **ret_run, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

/* End a run; what publish-end did not answer for may or may not be there.  NULL is allowed. */
void node_publish_free(struct node_publish *run);

bool node_publish_is_dry(const struct node_publish *run);

/* Returns 0, -EINVAL, -EBADE (an item is stale), -ESTALE, -EPERM, -ENOSPC, -ENOMEM, -EIO. */
int node_publish_put(struct node_publish *run, const struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *ret_error);

/* Returns 0, -EINVAL, -ENOMEM, -EIO. */
int node_publish_reject(struct node_publish *run, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error);

/* Returns 0, -EINVAL, -ENOSPC, -ENOMEM, -EIO. */
int node_publish_hide(struct node_publish *run, const struct catalog_value *request,
		      struct catalog_value **ret_answer, struct node_error *ret_error);

/* Returns as node_publish_put(), or -ENOENT. */
int node_publish_withdrawals(struct node_publish *run, const struct catalog_value *request,
			     struct catalog_value **ret_answer, struct node_error *ret_error);

/* Returns 0, -EPERM (also when too much would be withdrawn), -ESTALE, -ENOSPC, -ENOMEM, -EIO. */
int node_publish_end(struct node_publish *run, const struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
