/* node/ask/hosting.h - sends a hosted member's batch over a control socket. */
#ifndef NODE_ASK_HOSTING_H
#define NODE_ASK_HOSTING_H

#include "node/ask/client.h"

/* Send a bundle in as many "hosted-submit" requests as it needs.  local is NULL, or the {[source],
 * [rows]} to store with it (node/answer/source.h); it also has "resend" if the member sends the
 * entries again.  account and account_client are for the security log, and may be NULL.
 * The caller owns *ret_answer, which has a "code" if the batch was refused
 * (node/hosting/batch.h).  Returns as node_client_call(). */
int node_hosting_submit(struct node_client *client, const char *member, struct catalog_span bundle,
			const struct catalog_value *local, const char *account,
			const char *account_client, struct catalog_value **ret_answer,
			struct node_error *ret_error);

#endif
