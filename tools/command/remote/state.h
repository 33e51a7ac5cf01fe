/* tools/command/remote/state.h - what commands remember about remote nodes.
 *
 * The files are in $XDG_STATE_HOME/fedcat or ~/.local/state/fedcat:
 *
 *   nodes/HASH                 "FEDERATION-ID URL\n"; HASH is the SHA-256 of the URL
 *   federations/ID/charter     the newest charter
 *   federations/ID/MEMBER.N    the member's newest checkpoint, as a signed note
 *   federations/ID/MEMBER.N.unchecked
 *                              the largest checkpoint accepted without a consistency proof
 *
 * N is the size at the member's newest cut-off in the charter.  A new cut-off can revoke later
 * checkpoints, so it starts a new file.
 *
 * Writers hold a lock, replace files atomically, and never replace newer data with older data.
 * Callers read before they send a request, so that a concurrent command cannot make an honest
 * response look old.
 *
 * Errors   all functions that take an error return 0 or a negative errno.  Reading returns -ENOENT
 *          if nothing is remembered and -EBADMSG if the file is damaged.
 */
#ifndef TOOLS_COMMAND_REMOTE_STATE_H
#define TOOLS_COMMAND_REMOTE_STATE_H

#include "catalog/ledger/charter/charter.h"
#include "node/error.h"

#define TOOLS_REMOTE_STATE_PATH_BYTES 4096

struct tools_remote_state {
	char dir[TOOLS_REMOTE_STATE_PATH_BYTES - 256]; /* "" if there is no home directory */
	char path[TOOLS_REMOTE_STATE_PATH_BYTES];      /* the file used last, for messages */
};

void tools_remote_state_init(struct tools_remote_state *state);

/* Parse the file of the node at url.  Returns 0, -EBADMSG. */
int tools_remote_state_parse_node(struct catalog_span bytes, const char *url,
				  struct catalog_hash *ret_federation);

int tools_remote_state_read_node(struct tools_remote_state *state, const char *url,
				 struct catalog_hash *ret_federation, struct node_error *ret_error);
int tools_remote_state_write_node(struct tools_remote_state *state, const char *url,
				  const struct catalog_hash *federation,
				  struct node_error *ret_error);

/* The caller owns *ret_charter. */
int tools_remote_state_read_charter(struct tools_remote_state *state,
				    const struct catalog_hash *federation,
				    struct catalog_charter **ret_charter,
				    struct node_error *ret_error);

/* Whether charter replaces the remembered one, which may be NULL: it has further amendments, or
 * only it contains the pin.  pin is NULL, or a trusted hash that charter contains. */
bool tools_remote_state_replaces(const struct catalog_charter *charter,
				 const struct catalog_charter *known, const char *pin);

/* Remember a charter under that rule.  A change of branch forgets the federation's checkpoints. */
int tools_remote_state_write_charter(struct tools_remote_state *state,
				     const struct catalog_charter *charter, const char *pin,
				     struct node_error *ret_error);

/* A checkpoint that the charter has revoked counts as not remembered. */
int tools_remote_state_read_checkpoint(struct tools_remote_state *state,
				       const struct catalog_charter *charter,
				       const struct catalog_member *member, bool is_unchecked,
				       struct catalog_checkpoint *ret_checkpoint,
				       struct node_error *ret_error);

/* Replace the checkpoint *expected (of size 0 for none) with a verified note.  If another command
 * has replaced it first, only updates *expected and returns TOOLS_REMOTE_STATE_CHANGED. */
#define TOOLS_REMOTE_STATE_CHANGED 1
int tools_remote_state_write_checkpoint(struct tools_remote_state *state,
					const struct catalog_charter *charter,
					const struct catalog_member *member, bool is_unchecked,
					struct catalog_checkpoint *expected,
					struct catalog_span note, struct node_error *ret_error);

#endif
