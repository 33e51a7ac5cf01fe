/* node/answer/hide.h - the requests with which an operator hides listings on this node.
 *
 * They are accepted only on the control socket (node/answer/control.h), and need no member key.
 *
 * rule     {member, id|null (null: the whole member), by: "operator"|"council", reason, note|null,
 *          since: time|null, until: time|null, amendment|null, listings (the current ones that it
 *          covers)}
 * hide     {targets: ["MEMBER[/ID]"], reason, [note], [until: seconds since 1970]} -> {rules: [as
 *          rule, and {replaced (whether the rule existed), state: "current"|"withdrawn"|"absent"|
 *          "remark"|null (of the id)}], changed (listings that were shown before)}.  All rules are
 * added, or none unhide   {targets} -> {rules: [{member, id|null, shown (its listings that are
 * shown again), still_hidden (those that are not), hidden_by: {by, whole_member}|null}], changed
 *          (listings that are shown again)}.  hidden_by is what still covers the id or the whole
 *          member.  If a target has no rule, nothing changes and the code is not-found, or refused
 *          if something else covers it
 * hidden   {[after]} -> {rules: [rule], listings (hidden in total), after|null}.  The operator's
 *          rules, then the council's delistings, in pages; repeat with after until it is null
 *
 * Threads  node_hide_list() and node_hide_is_due(): any.  The others: the writer.
 */
#ifndef NODE_ANSWER_HIDE_H
#define NODE_ANSWER_HIDE_H

#include <stdint.h>

#include "node/answer/control.h"

#define NODE_HIDE_TARGETS_MAX     1000 /* in one request */
#define NODE_HIDE_PAGE_MAX        1000 /* rules in one answer */
#define NODE_HIDE_AFTER_BYTES_MAX 300

/* An officer owns a rule whose note is this text followed by the officer's name. */
#define NODE_HIDE_OFFICER_NOTE "hidden in the editor by officer "

/* The caller owns *ret_answer.  Return 0, -EINVAL, -ENOENT, -EPERM, -E2BIG (too many rules),
 * -ENOMEM, -ENOSPC, -EIO. */
int node_hide_add(const struct node_control_options *options, const struct catalog_value *request,
		  struct catalog_value **ret_answer, struct node_error *ret_error);
int node_hide_remove(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);
int node_hide_list(const struct node_control_options *options, const struct catalog_value *request,
		   struct catalog_value **ret_answer, struct node_error *ret_error);

/* Whether a rule has ended at now_s and is still stored.  False if the store cannot be read. */
bool node_hide_is_due(struct catalog_store *store, int64_t now_s);

/* Remove the rules that have ended at now_s, and log each of them; log may be NULL.  Returns 0,
 * -ENOMEM, -ENOSPC, -EIO. */
int node_hide_expire(struct catalog_store *store, const struct catalog_charter *charter,
		     struct node_log *log, int64_t now_s);

#endif
