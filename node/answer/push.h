/* node/answer/push.h - handles the write API (docs/reference/write-api.md). One listing or
 * one withdrawal makes a complete publishing run.
 *
 * It uses the same requests as `fedcat publish` (node/answer/control.h), so the same limits, id
 * checks and signing conditions apply.
 *
 * Threads  the writer only.
 */
#ifndef NODE_ANSWER_PUSH_H
#define NODE_ANSWER_PUSH_H

#include "node/answer/control.h"

#define NODE_PUSH_RELEASED_MAX 48

/* All fields are borrowed. */
struct node_push {
	struct node_session *session; /* with no publishing run open */
	const char *member;           /* this node's */
	const char *prefix;           /* required prefix of written ids; "": any */
	bool is_owner;                /* the client has a token, so it sees hidden listings */
	const char *absent_terms;     /* as in publish-begin; may be NULL */
	const char *links;            /* the answer of node/source/closed_links.h; may be NULL */
	const char
		*released[NODE_PUSH_RELEASED_MAX]; /* ids whose holds and conflicts are confirmed */
	size_t released_count;
};

/* Look up an id as `show` does, including withdrawn listings.
 * Returns 0, -ENOENT if it never existed, or as node_control_handle(). */
int node_push_look(const struct node_push *push, const char *id, struct catalog_value **ret_show,
		   struct node_error *ret_error);

/* Publish a listing.  The response is {outcome: "new"|"changed"|"unchanged", id}; id differs if the
 * dataset was already listed under another.  It also has the held, conflicting and loosened
 * listings of publish-end.  An invalid listing changes nothing and gives
 * {rejected: {path, found, expected}}.  Returns 0, or as node_control_handle(). */
int node_push_put(const struct node_push *push, const char *id, const struct catalog_value *listing,
		  struct catalog_value **ret_answer, struct node_error *ret_error);

/* Withdraw a listing; reason may be NULL.
 * Returns 0, -ENOENT if the id has no current listing, or as node_control_handle(). */
int node_push_withdraw(const struct node_push *push, const char *id, const char *reason,
		       struct node_error *ret_error);

/* Copy the held, conflicting and loosened listings of a response to a map of catalog/base/map.h. */
void node_push_add_findings(const struct catalog_value *from, struct catalog_value **fields);

#endif
