/* node/answer/push.h - handles the write API (docs/reference/write-api.md). One listing, many
 * listings as JSON lines, or a withdrawal each make a complete publishing run.
 *
 * It uses the same requests as `fedcat publish` (node/answer/control.h), so the same limits, id
 * checks and signing conditions apply.
 *
 * Threads  the writer only.
 */
#ifndef NODE_ANSWER_PUSH_H
#define NODE_ANSWER_PUSH_H

#include <stdatomic.h>

#include "node/answer/control.h"

#define NODE_PUSH_REJECTIONS_MAX 100 /* reported individually */
#define NODE_PUSH_RELEASED_MAX   48

/* All fields are borrowed. */
struct node_push {
	struct node_session *session;  /* with no publishing run open */
	const char *member;            /* this node's */
	const char *prefix;            /* required prefix of written ids; "": any */
	const atomic_bool *is_stopped; /* whether the node is stopping; may be NULL */
	bool is_owner;                 /* the client has a token, so it sees hidden listings */
	const char *source;            /* the name of a stored source to update; may be NULL */
	const char *absent_terms;      /* as in publish-begin; may be NULL */
	const char
		*released[NODE_PUSH_RELEASED_MAX]; /* ids whose holds and conflicts are confirmed */
	size_t released_count;
};

/* Look up an id as `show` does, including withdrawn listings.
 * Returns 0, -ENOENT if it never existed, or as node_control_handle(). */
int node_push_look(const struct node_push *push, const char *id, struct catalog_value **ret_show,
		   struct node_error *ret_error);

/* Publish a listing.  The response is {outcome: "new"|"changed"|"unchanged", id}; id differs if the
 * dataset was already listed under another.  An invalid listing changes nothing and gives
 * {rejected: {path, found, expected}}.  Returns 0, or as node_control_handle(). */
int node_push_put(const struct node_push *push, const char *id, const struct catalog_value *listing,
		  struct catalog_value **ret_answer, struct node_error *ret_error);

/* Publish the listings in a body (node/answer/body.h).  The response is {new, changed, unchanged,
 * rejected, rejections: [{record: text|null, id: text|null, path, found, expected}], checkpoint:
 * {size, root}|null}.  This and the response above also have the held, conflicting and loosened
 * listings of publish-end.  The file of a source gives -EPERM (source/plan/recognise.h), an unknown
 * source -ENOENT, and one outside the prefix -EACCES.
 * Returns 0, -EBADMSG if they cannot be read to their end (earlier ones are published), -ENOEXEC if
 * fedcat-reader is needed and cannot run, -ESHUTDOWN, or as node_control_handle(). */
int node_push_lines(const struct node_push *push, struct catalog_span lines,
		    struct catalog_value **ret_answer, struct node_error *ret_error);

/* Withdraw a listing; reason may be NULL.
 * Returns 0, -ENOENT if the id has no current listing, or as node_control_handle(). */
int node_push_withdraw(const struct node_push *push, const char *id, const char *reason,
		       struct node_error *ret_error);

/* Copy the held, conflicting and loosened listings of a response to a map of catalog/base/map.h. */
void node_push_add_findings(const struct catalog_value *from, struct catalog_value **fields);

#endif
