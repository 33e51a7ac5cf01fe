/* node/answer/cut_off.h - routine key rotations (catalog/ledger/log/rotation.h), and the check of
 * an amendment's cut-offs.
 *
 * rotation-begin   {key, [force_new_log], [to_file]} -> {[size]}.  Records a routine rotation to
 *                  the key (base64), which must be proposed with that cut-off.  A hosted member
 *                  gets no record and no size.  A recovering node answers "unconfirmed", unless it
 *                  knows of no entry and the amendment goes to a file.  A new node looks like that,
 *                  and cut-off-check warns the signers whose nodes have entries.
 * rotation-cancel  {} -> {was_pending}.  Pending rotations will keep nothing after their cut-offs.
 * rotation-finish  {} -> {changed}.  Signs the entries that an adopted rotation has kept, and
 *                  forgets pending rotations if member.key.next was removed.  It also signs a new
 *                  state if catalog_publisher_needs_state() says so.
 * cut-off-check    {body} -> {warnings: [{member, text}]}.  Fails with -ENODATA if the
 *                  amendment's body (base64) has a cut-off whose state was pruned.
 *
 * Errors   -EINVAL, -ENOKEY on a mirror, or as node_own_log_check().
 */
#ifndef NODE_ANSWER_CUT_OFF_H
#define NODE_ANSWER_CUT_OFF_H

#include "node/answer/control.h"

/* The four requests.  The caller owns *ret_answer. */
int node_cut_off_begin_rotation(const struct node_control_options *options,
				const struct catalog_value *request,
				struct catalog_value **ret_answer, struct node_error *ret_error);
int node_cut_off_cancel_rotation(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error);
int node_cut_off_finish_rotation(const struct node_control_options *options,
				 const struct catalog_value *request,
				 struct catalog_value **ret_answer, struct node_error *ret_error);
int node_cut_off_check(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

/* Without fedcatd: finish a rotation now if the log needs no confirmation, and the new key is
 * loaded or waits unencrypted in the node directory.  Otherwise the next batch finishes it. */
void node_cut_off_finish_standalone(const struct node_control_options *options);

/* The number of the last amendment that has such a change for a member; 0 if there is none. */
uint64_t node_cut_off_find_last(const struct catalog_charter *charter,
				enum catalog_change_verb verb, uint32_t log);

#endif
