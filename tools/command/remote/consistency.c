#include "tools/command/remote/consistency.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "catalog/ledger/log/tile.h"
#include "catalog/ledger/proof/merkle.h"

#define TILE_HEIGHT        8
#define RESPONSE_BYTES_MAX ((size_t)1 << 20) /* allows for a reverse proxy's error page */

/* A proof ascends the tree, so caching one tile avoids nearly all repeated requests. */
struct tiles {
	const struct tools_remote_consistency *check;
	struct catalog_tile cached; /* of width 0 at first */
	struct catalog_hash hashes[CATALOG_TILE_WIDTH];
	struct node_error error;
};

static int fetch_tile(struct tiles *tiles, const struct catalog_tile *tile)
{
	char name[CATALOG_TILE_PATH_BYTES_MAX];
	char path[sizeof "/log//" + CATALOG_MEMBER_NAME_BYTES_MAX + sizeof name];
	struct catalog_buffer body = {0};
	int r;

	catalog_tile_path(tile, name);
	/* It fits. */
	(void)snprintf(path, sizeof path, "/log/%s/%s", tiles->check->member->name, name);
	r = tools_remote_node_get(tiles->check->node, path, RESPONSE_BYTES_MAX, &body,
				  &tiles->error);
	if (r == 0 && body.len != tile->width * sizeof *tiles->hashes)
		r = -EBADMSG;
	if (r == 0) {
		memcpy(tiles->hashes, body.bytes, body.len);
		tiles->cached = *tile;
	}
	catalog_buffer_close(&body);
	return r;
}

/* A catalog_merkle_read. */
static int read_subtree(void *arg, unsigned level, uint64_t index, struct catalog_hash *ret_hash)
{
	struct tiles *tiles = arg;
	size_t count = (size_t)1 << (level % TILE_HEIGHT);
	struct catalog_tile tile = {.kind = CATALOG_TILE_HASHES,
				    .level = level / TILE_HEIGHT,
				    .index = index * count / CATALOG_TILE_WIDTH};
	int r = 0;

	if (tile.level > CATALOG_TILE_LEVEL_MAX)
		return -EBADMSG;
	tile.width = catalog_tile_width(&tile, tiles->check->size);
	if (tiles->cached.width == 0 || tiles->cached.level != tile.level ||
	    tiles->cached.index != tile.index)
		r = fetch_tile(tiles, &tile);
	if (r == 0)
		catalog_merkle_root(tiles->hashes + index * count % CATALOG_TILE_WIDTH, count,
				    ret_hash);
	return r;
}

/* Returns 0, -EKEYREJECTED for a fork, -EBADMSG for tiles that do not belong to the checkpoint, or
 * as tools_remote_node_get(). */
static int prove(struct tiles *tiles, const struct catalog_checkpoint *base,
		 const struct catalog_checkpoint *checkpoint)
{
	struct catalog_hash proof[CATALOG_MERKLE_PROOF_MAX + 1];
	uint64_t index = base->size - 1;
	size_t count = 0, omitted;
	unsigned level = 0;
	int r;

	if (base->size == 0)
		return 0;
	if (base->size == checkpoint->size)
		return catalog_hash_equal(&base->root, &checkpoint->root) ? 0 : -EKEYREJECTED;
	for (; index % 2 == 1; index /= 2)
		level++;
	r = read_subtree(tiles, level, index, &proof[0]);
	if (r == 0)
		r = catalog_merkle_prove_range(level, index, checkpoint->size, read_subtree, tiles,
					       proof + 1, &count);
	if (r != 0)
		return r;
	/* Only hashes that the member has signed are evidence of a fork. */
	if (catalog_merkle_verify_range(&proof[0], level, index, checkpoint->size, proof + 1, count,
					&checkpoint->root) != 0)
		return -EBADMSG;
	omitted = index == 0 ? 1 : 0; /* a consistency proof does not include the old root */
	return catalog_merkle_verify_consistency(base->size, checkpoint->size, &base->root,
						 &checkpoint->root, proof + omitted,
						 count + 1 - omitted);
}

/* Select the checkpoint that must be extended.  Returns its source, for messages. */
static const char *select_base(const struct tools_remote_consistency *check,
			       struct catalog_checkpoint *ret_base)
{
	struct catalog_charter_line line = {0};

	/* Every member has a cut-off. */
	(void)catalog_charter_line(check->charter, check->member->index, CATALOG_CHARTER_NEWEST,
				   &line);
	if (check->known.size > line.size) {
		*ret_base = check->known;
		return check->path;
	}
	*ret_base = (struct catalog_checkpoint){.size = line.size, .root = line.root};
	return "the charter";
}

/* Returns 0 or an exit status. */
static int compare(struct tools_remote_consistency *check,
		   const struct catalog_checkpoint *checkpoint)
{
	const struct tools_call *call = check->node->call;
	const char *url = check->node->url.text, *member = check->member->name;
	struct tiles tiles = {.check = check};
	struct catalog_checkpoint base;
	const char *source = select_base(check, &base);
	int r;

	if (checkpoint->size < base.size)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s has an older checkpoint of %s (%" PRIu64
				       " %s) than the one in %s (%" PRIu64
				       " entries); the node may simply be behind, or it replays "
				       "old responses; try again later, or use another node",
				       url, member, checkpoint->size,
				       checkpoint->size == 1 ? "entry" : "entries", source,
				       base.size);
	r = prove(&tiles, &base, checkpoint);
	if (r == -EKEYREJECTED)
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "the log of %s is forked: the checkpoint at %s (%" PRIu64
				       " entries) contradicts the one in %s (%" PRIu64
				       " entries); keep that file and inform the federation",
				       member, url, checkpoint->size, source, base.size);
	if (r == -EBADMSG)
		return tools_call_fail(
			call, TOOLS_EXIT_UNVERIFIED,
			"%s sent hashes that do not match its checkpoint of %s; use another node",
			url, member);
	check->is_unchecked = r == -ENOENT;
	return r == 0 || r == -ENOENT ? 0 : tools_call_fail_code(call, r, &tiles.error);
}

int tools_remote_consistency_begin(struct tools_remote_consistency *check)
{
	struct tools_remote_state *state = &check->node->state;
	struct node_error error;
	int r;

	/* This one only causes a warning, so it may be missing or damaged. */
	(void)tools_remote_state_read_checkpoint(state, check->charter, check->member, true,
						 &check->unchecked, &error);
	r = tools_remote_state_read_checkpoint(state, check->charter, check->member, false,
					       &check->known, &error);
	memcpy(check->path, state->path, sizeof check->path);
	return tools_remote_node_check_read(check->node, r, &error);
}

int tools_remote_consistency_check(struct tools_remote_consistency *check,
				   const struct catalog_checkpoint *checkpoint,
				   struct catalog_span note)
{
	struct node_error error;
	int r;

	check->size = checkpoint->size;
	do {
		int status = compare(check, checkpoint);
		struct catalog_checkpoint *stored =
			check->is_unchecked ? &check->unchecked : &check->known;

		if (status != 0 || checkpoint->size <= stored->size)
			return status;
		r = tools_remote_state_write_checkpoint(&check->node->state, check->charter,
							check->member, check->is_unchecked, stored,
							note, &error);
	} while (r == TOOLS_REMOTE_STATE_CHANGED && check->known.size <= checkpoint->size);
	if (r < 0)
		tools_remote_node_warn(check->node, &error);
	return 0;
}

void tools_remote_consistency_warn(const struct tools_remote_consistency *check)
{
	if (check->is_unchecked) {
		struct catalog_checkpoint base;
		const char *source = select_base(check, &base);

		tools_remote_node_notice(
			check->node->call,
			"warning: consistency could not be checked: %s did not prove that its log "
			"of %s (%" PRIu64 " entries) extends the checkpoint in %s (%" PRIu64
			" entries); it may have pruned old entries, or it conceals a fork; compare "
			"with another node",
			check->node->url.text, check->member->name, check->size, source, base.size);
	}
	if (check->size < check->unchecked.size)
		tools_remote_node_notice(check->node->call,
					 "warning: a newer version may exist: %s has %" PRIu64
					 " entries of %s, but a checkpoint of %" PRIu64
					 " entries was seen before, without a consistency proof",
					 check->node->url.text, check->size, check->member->name,
					 check->unchecked.size);
}
