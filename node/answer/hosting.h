/* node/answer/hosting.h - the control requests of a host (node/answer/control.h has the notation).
 *
 * hosted        {} -> {edition, members: [{name, state: "waiting" (not in the charter)|"member"|
 *               "suspended"|"expelled", title|null, index|null, key|null, fingerprint|null,
 *               listings, entries, added: time, last_batch: time|null, batches_today,
 *               [moved_to], [custody]}]}, in order of name
 * host-add      {member} -> {member, changed, state, edition}
 * host-remove   {member, [yes]} -> {member, changed}
 * hosted-submit {member, bundle: base64, [more], [resend], [account], [account_client]} -> the
 *               answer of node/hosting/batch.h, also for a refusal.  With more, bundle is a piece
 *               that the session's next request continues, and the answer is {}
 * hosted-state  is described in node/answer/hosted_state.h
 */
#ifndef NODE_ANSWER_HOSTING_H
#define NODE_ANSWER_HOSTING_H

#include "node/answer/control.h"

/* Find a member that is in both the host list and the charter, whatever its standing.  The caller
 * has no open transaction.  Returns 0, -ENOENT, -ENOMEM, -EIO. */
int node_hosting_member(const struct node_control_options *options, const char *name,
			const struct catalog_member **ret_member, struct node_error *ret_error);

/* If a listed member has left this host, add "moved_to": the name of its new host, or "" for a node
 * of its own.  A failure drops *fields, as in catalog/base/map.h. */
struct node_hosting_row;
void node_hosting_add_move(const struct node_control_options *options, struct catalog_txn *txn,
			   const struct node_hosting_row *row, struct catalog_value **fields);

/* Answer "hosted".  Returns 0, -ENOMEM, -EIO. */
int node_hosting_answer(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* Answer "host-add".  Returns 0, -EINVAL for an invalid name, -EPERM for the node's own member, an
 * expelled one, a leaf node or a full list, -ENOSPC, -ENOMEM, -EIO. */
int node_hosting_add(const struct node_control_options *options,
		     const struct catalog_value *request, struct catalog_value **ret_answer,
		     struct node_error *ret_error);

/* Add all names of "NAME=ADDRESS NAME=ADDRESS ...", or none, and answer {}.  Returns likewise. */
int node_hosting_add_list(const struct node_control_options *options, const char *list,
			  struct catalog_value **ret_answer, struct node_error *ret_error);

/* Answer "host-remove".  Returns 0, -ENOENT, -EPERM, -ENOSPC, -ENOMEM, -EIO. */
int node_hosting_remove(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* What a session has received of a batch. */
struct node_hosting_pieces {
	struct catalog_buffer bundle;
	struct catalog_value *rows; /* node/publish/rows.h */
	size_t rows_len;
};

void node_hosting_pieces_close(struct node_hosting_pieces *pieces);

/* Create the field "lost_batches" of "hosted": a map from each hosted member whose last entries
 * neither this node nor its peers have, to "kept" if this node keeps its key, or else "own".  The
 * caller has no open transaction, and owns the result; NULL when out of memory. */
struct catalog_value *node_hosting_find_lost_batches(const struct node_control_options *options);

/* Answer "hosted-submit".  pieces is the session's, and is emptied by the last piece or an error.
 * Returns 0, -EINVAL, -ENOSPC, -ENOMEM, -EIO. */
int node_hosting_receive(const struct node_control_options *options,
			 struct node_hosting_pieces *pieces, const struct catalog_value *request,
			 struct catalog_value **ret_answer, struct node_error *ret_error);

#endif
