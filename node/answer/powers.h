/* node/answer/powers.h - the actions of an officer that concern only this node.
 *
 * They are actions of "officer-act" (node/answer/officers.h), whose assertion covers the subject:
 *
 * successor  "MEMBER ADDRESS" -> {member}.  Only authorises the editor to create the link.  Refused
 *            with not-hosted
 * cancel-successor  "MEMBER ADDRESS" -> {}.  Only authorises the editor to cancel the link
 * reset      "MEMBER ACCOUNT" -> {}.  Only authorises the editor to create a reset link
 * account-change  "MEMBER ID" -> {}.  Only authorises the editor to approve that change
 * hide       "REASON MEMBER/ID" -> as hide.  Refused with already-hidden if the listing has a rule
 * unhide     "MEMBER/ID" -> as unhide.  Refused with not-own-rule unless this officer made the rule
 *
 * officer-hiding  {officer, subject: "MEMBER/ID"} -> {hidden, delisted, own, reason}
 */
#ifndef NODE_ANSWER_POWERS_H
#define NODE_ANSWER_POWERS_H

#include "node/answer/control.h"

/* Whether action is one of these. */
bool node_powers_has(const char *action);

/* Carry out an "officer-act" whose assertion has been verified, or answer "officer-hiding".  Each
 * returns 0 or a negative errno. */
int node_powers_act(const struct node_control_options *options, const struct catalog_value *request,
		    struct catalog_value **ret_answer, struct node_error *ret_error);
int node_powers_hiding(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

/* Whether the node's own member has any officer.  The caller has no open transaction. */
bool node_powers_has_officers(struct catalog_store *store, const struct catalog_charter *charter,
			      const char *member);

#endif
