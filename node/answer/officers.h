/* node/answer/officers.h - the requests with which officers propose and vote.
 *
 * officer-add         {name, origin, rp_id} -> an officer, with token and replaced
 * officer-remove      {name} -> {name}.  These two are not allowed on the restricted socket
 * officer-list        {} -> {officers: [{name, origin, rp_id, registered, fingerprint or expires}]}
 * officer-invitation  {token} -> an officer, with challenge and handle
 * officer-register    {token, algorithm, key, client_data, authenticator_data} -> an officer
 * officer-draft       {changes: [{verb, request or member, [title], [country], [key], [id],
 *                     [reason]}]} -> {id, amendment, changes}.  Signs nothing
 * officer-challenge   {officer, action: "vote"|"propose"|"host", subject: the full id of the motion
 *                     or draft, or a member name} -> {nonce, challenge, credential, rp_id}
 * officer-act         {officer, action, subject, [amendment], nonce, client_data,
 *                     authenticator_data, signature} -> as charter-vote, charter-propose or
 * host-add
 *
 * The action "host" also takes list: "NAME=ADDRESS NAME=ADDRESS ...".  Its subject is then the
 * SHA-256 of that text in hexadecimal, all names or none are added, and the answer is {}.
 *
 * The actions "object" and "clear" are as in node/answer/motions.h, and a draft's marks as in
 * node/answer/remarks.h.  The challenge and the act must have the same [note] and [marks].
 *
 * node/answer/powers.h has the actions that concern only this node.
 *
 * Passkey data is as in node/officer/webauthn.h.  A refusal is -EPERM, and its message starts with
 * a stable code and a colon: one of node/officer/policy.h, or not-officer, not-registered,
 * link-invalid, nonce-invalid, assertion-invalid, stale-draft, unknown-member, invalid-request,
 * name-taken, invalid-change, no-effect, edition-required, not-voter, already-voted, motion-closed,
 * too-many-motions, unknown-listing or other-member, whose text is that member's title and name.
 */
#ifndef NODE_ANSWER_OFFICERS_H
#define NODE_ANSWER_OFFICERS_H

#include "node/answer/control.h"

/* Answer "officer-draft", "officer-act" and the other requests.  Each returns 0 or a negative
 * errno. */
int node_officers_draft(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);
int node_officers_act(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error);
int node_officers_roster(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error);

#endif
