/* node/answer/confirm.h - whether this node may sign for its member, and what it says while it may
 * not.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_CONFIRM_H
#define NODE_ANSWER_CONFIRM_H

#include "catalog/base/map.h"
#include "node/answer/control.h"

#define NODE_CONFIRM_AWAITED_BYTES 200 /* with the NUL */

/* Follows the names of the awaited members in a message. */
#define NODE_CONFIRM_ADVICE                                                                        \
	"if these members cannot connect, ask their operators which log size 'fedcat status' "     \
	"shows for your member, then run 'fedcat confirm MEMBER=SIZE'"

/* verb is what is to be done: "publish".  Returns 0, or with a sentence -EINPROGRESS: other members
 * must tell first where our own log stands; -ENODATA: it has had more entries than are here;
 * -ENOMEM, -EIO. */
int node_confirm_check(const struct node_control_options *options, const char *verb,
		       struct node_error *ret_error);

#define NODE_CONFIRM_SUPERSEDED "superseded" /* kinds of errors */
#define NODE_CONFIRM_MIRROR     "awaits-mirror"

/* Refuse on a copy that a recovery has superseded (node/peer/second_copy.h).  No option overrides
 * the result.  Returns 0, or -EINPROGRESS of that kind. */
int node_confirm_check_newest(const struct node_control_options *options, const char *verb,
			      struct node_error *ret_error);

/* Check that a batch may be added to a hosted member's log, by the rule of gossip/confirm.h.  host
 * is the node's own options, not those of a session that acts as the member.  No option overrides
 * the result.  The caller has no open transaction.  Returns 0, or with a sentence -EINPROGRESS,
 * -ENOMEM, -EIO. */
int node_confirm_check_hosted(const struct node_control_options *host,
			      const struct catalog_member *member, const char *verb,
			      struct node_error *ret_error);

/* Like node_confirm_check(), but only a recovering node with a usable key has to wait.  Its store may
 * lack entries, which a cut-off at the end of the stored log would revoke. */
int node_confirm_check_recovered(const struct node_control_options *options, const char *verb,
				 struct node_error *ret_error);

/* The rule for a batch that the member signs itself.  The caller checks that the log is complete. */
bool node_confirm_has_log(const struct node_control_options *options, uint32_t member);

/* Whether a hosted member's log is incomplete, and the peers have answered that they lack the rest
 * too. */
bool node_confirm_is_lost(const struct node_control_options *options, uint32_t member);

/* Whether the store may lack entries of the log of options->member, which is the node's own or a
 * hosted member.  An ordinary restart does not count.  The caller has no open transaction. */
bool node_confirm_is_recovering(const struct node_control_options *options);

/* Whether the store was restored or found empty, and no other node has answered since the start, so
 * that any log may be outdated.  Without a member key, answers are not counted, and only a stopped
 * node qualifies. */
bool node_confirm_is_unheard(const struct node_control_options *options);

/* Whether the member's log is empty here, and no peer has reported an entry. */
bool node_confirm_knows_no_entry(const struct node_control_options *options);

/* Add "signing" as status shows it. */
void node_confirm_field(struct catalog_value **fields, const struct node_control_options *options);

/* Name the members that "signing" of a status waits for, as a clause to append to a message:
 * "; waiting for moh (moh.example:7420), uni (no address) and 2 more", or "" if there are none. */
void node_confirm_awaited(const struct catalog_value *signing,
			  char ret_text[NODE_CONFIRM_AWAITED_BYTES]);

#endif
