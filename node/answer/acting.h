/* node/answer/acting.h - lets a connection act as a hosted member.
 *
 * act-as   {member, [token]} -> {member, admitted, custody, [moved_to]}.  Refused unless it is on
 *          the host list.  node/answer/custody.h describes the token and custody.
 *
 * For the rest of the connection, read requests are answered as if the member were the node's own,
 * without the node's harvests and link checks.
 * hosted-state and hosted-submit are accepted for this member only.  Other requests are refused
 * unless node/answer/requests.h allows them.
 *
 * A connection that starts before the admission has an empty log and no sources for as long as it
 * lasts.  It can make the requests that prepare a draft; the others fail with no-key.
 */
#ifndef NODE_ANSWER_ACTING_H
#define NODE_ANSWER_ACTING_H

#include "catalog/model/listing.h"
#include "node/answer/control.h"

#define NODE_ACTING_APPLICANT_LOG UINT32_MAX /* no charter can assign this index */

struct node_acting {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1]; /* "": the node's own */
	bool is_applicant, has_token;
	struct catalog_member applicant; /* stands in for the member */
};

/* Answer act-as.  Returns 0, -EPERM, -EIO, -ENOMEM. */
int node_acting_begin(struct node_acting *acting, const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);

/* Check a request of a connection that acts as a member, and change a copy of the node's options to
 * those with which it is answered.  Returns 0, -EPERM, -ENOKEY. */
int node_acting_apply(const struct node_acting *acting, const struct catalog_value *request,
		      struct node_control_options *options, struct node_error *ret_error);

#endif
