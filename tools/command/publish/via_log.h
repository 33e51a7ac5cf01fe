/* tools/command/publish/via_log.h - a hosted member's local log.  The command reads the store
 * beside its signer, and asks the signer for every change.
 *
 * Errors   all functions that return an int return 0 or a negative errno, with a message.
 */
#ifndef TOOLS_COMMAND_PUBLISH_VIA_LOG_H
#define TOOLS_COMMAND_PUBLISH_VIA_LOG_H

#include <stdio.h>

#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "node/ask/client.h"

/* Everything is borrowed. */
struct tools_via_log {
	const char *dir;
	struct node_client *client;
	const struct catalog_charter *charter;
	const struct catalog_member *member;
	/* As of the last tools_via_log_read(): */
	struct catalog_log_status status;
	struct catalog_details_hosting hosting;
	bool has_details;
};

/* How a checkpoint relates to the local entries. */
enum tools_via_log_relation {
	TOOLS_VIA_LOG_PREFIX, /* or equal; also assumed where the hashes are pruned */
	TOOLS_VIA_LOG_LONGER,
	TOOLS_VIA_LOG_DIFFERENT,
};

int tools_via_log_read(struct tools_via_log *log, struct node_error *ret_error);

int tools_via_log_compare(const struct tools_via_log *log,
			  const struct catalog_checkpoint *checkpoint,
			  enum tools_via_log_relation *ret_relation, struct node_error *ret_error);

/* Append the bundle of the batch that begins at entry `from`; *ret_to is the size of its
 * checkpoint. Returns -ENOENT if the store cannot supply that batch alone. */
int tools_via_log_batch(const struct tools_via_log *log, uint64_t from,
			struct catalog_buffer *ret_bundle, uint64_t *ret_to,
			struct node_error *ret_error);

/* Append a bundle with the entries from *at on, under the checkpoint with this note and size.  It
 * has as many as a host accepts at once, and *at advances past them.  Erased entries are hashes.
 * Returns -ENOENT if the store cannot prove them. */
int tools_via_log_range(const struct tools_via_log *log, const char *note, uint64_t size,
			uint64_t *at, struct catalog_buffer *ret_bundle,
			struct node_error *ret_error);

/* Copy the note of the largest local checkpoint of at most *size entries, and set *size to its
 * size.  Returns -ENOENT if there is none. */
int tools_via_log_note(const struct tools_via_log *log, uint64_t *size,
		       char ret_note[CATALOG_CHECKPOINT_BYTES_MAX + 1],
		       struct node_error *ret_error);

/* Import a bundle from the start of file.  Returns -ERANGE if history is pruned where the local log
 * ends, and -EKEYREJECTED if the bundle is damaged or does not verify. */
int tools_via_log_import(struct tools_via_log *log, FILE *file, struct node_error *ret_error);

/* Send via-back (node/answer/via.h). */
int tools_via_log_back(struct tools_via_log *log, uint64_t size, bool restarts,
		       struct node_error *ret_error);

#endif
