/* node/answer/attached.h - tells the editor which attached files (catalog/vocabulary/attached.h) it
 * may serve, and which ones the listings name.  Both requests are about the node's own member, or
 * the hosted member of "act-as".  "files" can also name any hosted or formerly hosted member.
 *
 * file   {key, name} -> {sha256, label, size}, where size is -1 if the listing states none.
 *        It fails with not-found if no open distribution has the name,
 *        stale if the listing is withdrawn or erased, hidden if it is hidden or delisted, and
 *        unconfirmed while the log is being recovered, because an old version could look current.
 *
 * files  {[member], [names: LANG], [after: KEY] | [keys: [KEY]]} -> {
 *          confirmed               no other node is known or suspected to have a longer log
 *          recovering, size        whether "file" would fail for that reason; the log's size
 *          retention_days          with the charter's minimum; 0: unlimited
 *          listings: [{key, id, entry, state, files: [{name, url, sha256, size, open, [omits]}]}]
 *          next: KEY|null          repeat the request with this as after, even if listings is empty
 *        }
 *        Without keys, it lists the current listings that have attached files.  With at most
 *        NODE_ATTACHED_KEYS_MAX keys, it lists each one that the log has, even without files.
 *        Hidden listings are included.  entry is the index of the newest entry.  state is
 *        "current", "withdrawn", or "unreadable", which says nothing about the listing's files.
 *        size is -1 if it is not stated, and open tells whether the terms allow serving the file.
 *        omits is true if the file has columns that its description leaves out.
 *        With names, a listing also has its newest `title` in that language, and `named`:
 *        {SHA256: {name, time}}, the files of its stored versions since the last erasure.  time is
 *        that of the oldest such version with the file, in seconds.
 *
 * Threads  any.
 */
#ifndef NODE_ANSWER_ATTACHED_H
#define NODE_ANSWER_ATTACHED_H

#include "node/answer/control.h"

#define NODE_ATTACHED_KEYS_MAX 200

/* Answer "file".  Returns 0, -ENOENT, -ESTALE, CATALOG_HIDDEN_ERROR, -EINPROGRESS, -ENOKEY,
 * -ENOMEM, -EIO. */
int node_attached_file(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error);

/* Answer "files".  Returns 0, -EINVAL, -ENOKEY, -ENOMEM, -EIO. */
int node_attached_files(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error);

/* The response to "files" with only "listings" and "next", for any log of a store.  Returns 0,
 * -EINVAL, -ENOMEM, -EIO. */
int node_attached_read_page(struct catalog_store *store, uint32_t log,
			    const struct catalog_value *request, struct catalog_value **ret_page);

#endif
