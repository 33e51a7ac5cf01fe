#include "tools/command/remote/listing.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/attest.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/tile.h"
#include "catalog/ledger/proof/merkle.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/model/stored.h"
#include "catalog/vocabulary/terms_wording.h"
#include "node/answer/answer.h"
#include "node/answer/brief.h"
#include "node/answer/show.h"
#include "node/answer/trust.h"
#include "node/answer/verify.h"
#include "node/answer/version.h"
#include "node/evidence.h"
#include "node/home/keyfile.h"
#include "tools/command/output.h"
#include "tools/command/remote/node.h"
#include "tools/command/remote/page.h"

/* --- checkpoint consistency ------------------------------------------------------------------- */

/* Checks that a remote node's checkpoint extends the remembered one, as specified under "Checkpoint
 * consistency" in docs/formats.md.
 */

struct consistency {
	/* Set by the caller, and borrowed. */
	struct tools_remote_node *node;
	const struct catalog_charter *charter;
	const struct catalog_member *member;

	struct catalog_checkpoint known, unchecked; /* of size 0 if not remembered */
	char path[TOOLS_REMOTE_STATE_PATH_BYTES];   /* the file of known */
	uint64_t size;                              /* of the node's checkpoint */
	bool is_unchecked;                          /* the node did not supply the hashes */
};

#define TILE_HEIGHT        8
#define RESPONSE_BYTES_MAX ((size_t)1 << 20) /* allows for a reverse proxy's error page */

/* A proof ascends the tree, so caching one tile avoids nearly all repeated requests. */
struct tiles {
	const struct consistency *check;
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
static int prove_extension(struct tiles *tiles, const struct catalog_checkpoint *base,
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
static const char *select_base(const struct consistency *check, struct catalog_checkpoint *ret_base)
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
static int compare(struct consistency *check, const struct catalog_checkpoint *checkpoint)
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
	r = prove_extension(&tiles, &base, checkpoint);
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

/* Read the remembered checkpoints; call this before requesting the receipt.  Returns 0, or an exit
 * status after printing the error. */
static int begin_consistency(struct consistency *check)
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

/* Check and remember a checkpoint whose signature is verified.  Returns likewise. */
static int check_consistency(struct consistency *check, const struct catalog_checkpoint *checkpoint,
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

/* Print any warnings about an accepted checkpoint.  A zeroed structure has none. */
static void warn_of_consistency(const struct consistency *check)
{
	static char warned[CATALOG_MEMBER_NAME_BYTES_MAX + 1]; /* `verify` fetches many listings */

	if (check->is_unchecked && strcmp(warned, check->member->name) != 0) {
		struct catalog_checkpoint base;
		const char *source = select_base(check, &base);

		(void)snprintf(warned, sizeof warned, "%s", check->member->name); /* it fits */
		tools_remote_node_notice(
			check->node->call,
			"warning: consistency could not be checked: %s did not prove that its log "
			"of %s (%" PRIu64 " entries) extends the checkpoint in %s (%" PRIu64
			" entries); it may have erased or pruned old entries, or it conceals a "
			"fork; compare with another node",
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

/* --- listings --------------------------------------------------------------------------------- */

#define ASKED_MEMBERS_MAX 50 /* for an id without a member, a remote node is asked about each */

/* The local node, or else the remote one. */
struct source {
	const struct tools_call *call;
	const struct catalog_charter *charter;
	struct node_client *client;
	struct tools_remote_node remote;
	struct consistency consistency; /* of the last remote receipt */
	const char *name;               /* for messages */
	struct catalog_entry_pin pin;   /* the requested entry; of number 0 for the newest */
};

static void clear_receipt(struct tools_remote_listing *listing)
{
	catalog_receipt_close(&listing->receipt);
	catalog_buffer_close(&listing->receipt_bytes);
}

/* --- fetching a receipt ----------------------------------------------------------------------- */

static int ask_local(const struct source *source, const char *op, const char *member,
		     const char *id, struct catalog_value **ret_answer, struct node_error *error)
{
	struct catalog_value *request = tools_call_request(op);

	catalog_map_optional(&request, "member", member);
	catalog_map_optional(&request, "id", id);
	node_version_request(&request, &source->pin);
	if (request == NULL)
		return node_error_set(error, -ENOMEM, "out of memory");
	return node_client_call(source->client, request, ret_answer, error);
}

static int download(const struct source *source, const char *member, const char *id,
		    struct catalog_buffer *bytes, struct node_error *error)
{
	struct catalog_value *value = NULL;
	char number[CATALOG_ENTRY_PIN_BYTES];
	const char *text;
	int r;

	if (source->client == NULL) {
		value = catalog_map_new();
		node_evidence_fields(&value, "", member, id);
		/* Every release accepts the number, and verify() compares the hash. */
		(void)snprintf(number, sizeof number, "%" PRIu64, source->pin.number); /* it fits */
		if (source->pin.number > 0)
			node_evidence_pin(&value, number);
		r = value == NULL ? node_error_set(error, -ENOMEM, "out of memory")
				  : tools_remote_node_get(&source->remote,
							  catalog_value_get_text(value, "receipt"),
							  CATALOG_RECEIPT_BYTES_MAX, bytes, error);
	} else {
		r = ask_local(source, "prove", member, id, &value, error);
		text = catalog_value_get_text(value, "receipt");
		if (r == 0 && catalog_buffer_append(bytes, text, strlen(text)) != 0)
			r = node_error_set(error, -ENOMEM, "out of memory");
	}
	catalog_value_free(value);
	return r == -ESTALE && source->pin.number > 0 ? -ENOENT : r;
}

static int fail_gone(const struct tools_call *call, const struct catalog_member *member,
		     const struct catalog_entry_pin *pin)
{
	struct node_error error;

	return tools_call_fail_code(call, node_version_gone(member, pin->number, &error), &error);
}

/* Verify the receipt, and that it answers the question.  Returns 0 or an exit status. */
static int verify(const struct source *source, const char *id, struct tools_remote_listing *listing)
{
	const struct catalog_receipt_trust trust = {.charter = source->charter};
	const struct catalog_receipt_outcome *outcome = &listing->outcome;
	struct catalog_attest_witness witnesses[CATALOG_NOTE_SIGNATURES_MAX];
	char why[CATALOG_RECEIPT_WHY_BYTES] = "";
	int r = catalog_receipt_init(&listing->receipt,
				     catalog_buffer_span(&listing->receipt_bytes), why);

	if (r == 0)
		r = catalog_receipt_verify(&listing->receipt, &trust, &listing->outcome, why);
	if (r == -ENOMEM)
		return tools_call_fail(source->call, TOOLS_EXIT_FAILED, "out of memory");
	if (r != 0)
		return tools_call_fail(source->call, TOOLS_EXIT_UNVERIFIED,
				       "the receipt from %s is not valid: %s", source->name, why);
	if (strcmp(outcome->member, listing->member->name) != 0 || strcmp(outcome->id, id) != 0)
		return tools_call_fail(source->call, TOOLS_EXIT_UNVERIFIED,
				       "%s sent the receipt of another listing, %s/%s; use another "
				       "node",
				       source->name, outcome->member, outcome->id);
	/* Otherwise `fedcat verify` would later refuse a saved receipt. */
	if (catalog_attest_witnesses(source->charter, listing->member->index, listing->receipt.note,
				     witnesses, CATALOG_NOTE_SIGNATURES_MAX) < 0)
		return tools_call_fail(source->call, TOOLS_EXIT_UNVERIFIED,
				       "the receipt from %s is not valid: a member's cosignature "
				       "of the checkpoint is not valid",
				       source->name);
	if (source->pin.number > 0 &&
	    (outcome->claim == CATALOG_RECEIPT_ABSENT || outcome->index + 1 != source->pin.number))
		return tools_call_fail(source->call, TOOLS_EXIT_UNVERIFIED,
				       "%s sent another version of %s/%s than entry %" PRIu64
				       "; use another node",
				       source->name, outcome->member, id, source->pin.number);
	if (!catalog_entry_pin_matches(source->pin.hash, listing->receipt.entry))
		return fail_gone(source->call, listing->member, &source->pin);
	if (source->pin.number > 0 && outcome->entry.kind != CATALOG_ENTRY_PUT)
		return tools_call_fail(source->call, TOOLS_EXIT_NOT_FOUND,
				       "entry %" PRIu64
				       " is not a version of %s/%s; its history has "
				       "the entry numbers",
				       source->pin.number, outcome->member, id);
	if (source->pin.number == 0 && outcome->claim == CATALOG_RECEIPT_SUPERSEDED)
		return tools_call_fail(source->call, TOOLS_EXIT_UNVERIFIED,
				       "%s sent a superseded version of %s/%s; use another node",
				       source->name, outcome->member, id);
	return 0;
}

/* Get the verified receipt of a member's listing.  Returns 0, an exit status, or -ENOENT with a
 * message that is not printed. */
static int prove(struct source *source, const struct catalog_member *member, const char *id,
		 struct tools_remote_listing *listing, struct node_error *error)
{
	int r, status = 0;

	listing->member = member;
	if (source->client == NULL) {
		source->consistency = (struct consistency){
			.node = &source->remote, .charter = source->charter, .member = member};
		status = begin_consistency(&source->consistency);
	}
	if (status != 0)
		return status;
	r = download(source, member->name, id, &listing->receipt_bytes, error);
	if (r != 0 && (r != -ENOENT || source->client == NULL || source->pin.number > 0))
		return r == -ENOENT ? r : tools_call_fail_code(source->call, r, error);
	if (r == 0)
		status = verify(source, id, listing);
	if (status == 0 && source->client == NULL)
		status = check_consistency(&source->consistency, &listing->outcome.checkpoint,
					   listing->receipt.note);
	if (status != 0)
		return status;
	if (r != 0 || listing->outcome.claim == CATALOG_RECEIPT_ABSENT) {
		warn_of_consistency(&source->consistency);
		return node_error_set(
			error, -ENOENT,
			"%s (%s) has no listing with id \"%s\"; use 'fedcat search' to find ids",
			member->title, member->name, id);
	}
	if (listing->outcome.claim == CATALOG_RECEIPT_OTHER)
		return node_error_set(error, -ENOENT,
				      "the entry of %s/%s is not a listing that this version can "
				      "read; upgrade fedcat",
				      member->name, id);
	return 0;
}

/* --- choosing the member ---------------------------------------------------------------------- */

/* Find the only member that has the id.  Returns as prove(). */
static int prove_anywhere(struct source *source, const char *id,
			  struct tools_remote_listing *listing, struct node_error *error)
{
	size_t count = catalog_charter_member_count(source->charter);
	const struct catalog_member *first = NULL;

	if (source->client == NULL && count > ASKED_MEMBERS_MAX)
		return tools_call_fail(source->call, TOOLS_EXIT_USAGE,
				       "\"%s\" names no member; with --url, use MEMBER/ID in a "
				       "federation of more than %d members",
				       id, ASKED_MEMBERS_MAX);
	for (size_t i = 0; i < count; i++) {
		const struct catalog_member *member = catalog_charter_member_at(source->charter, i);
		int r = prove(source, member, id, listing, error);

		clear_receipt(listing);
		if (r > 0)
			return r;
		if (r == 0 && first != NULL)
			return tools_call_fail(
				source->call, TOOLS_EXIT_USAGE,
				"several members have a listing \"%s\"; specify %s/%s or %s/%s", id,
				first->name, id, member->name, id);
		if (r == 0)
			first = member;
	}
	listing->member = first;
	if (first == NULL)
		return node_error_set(
			error, -ENOENT,
			"listing \"%s\" not found on %s; use 'fedcat search' to find ids", id,
			source->name);
	return prove(source, first, id, listing, error);
}

/* The local node's own member, or NULL. */
static const struct catalog_member *own_member(const struct source *source)
{
	const struct catalog_member *member = NULL;
	struct catalog_value *status = NULL;
	struct node_error error;

	if (source->client != NULL && ask_local(source, "status", NULL, NULL, &status, &error) == 0)
		member = catalog_charter_member_named(source->charter,
						      catalog_value_get_text(status, "member"));
	catalog_value_free(status);
	return member;
}

/* Find MEMBER/ID or ID.  Returns as prove(). */
static int find(struct source *source, const char *text, struct tools_remote_listing *listing,
		struct node_error *error)
{
	char name[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	char room[TOOLS_REMOTE_LISTING_NAME_BYTES];
	const struct catalog_member *member;
	const char *id;
	int r = tools_call_split(source->call, source->charter,
				 tools_remote_listing_resolve(source->charter, text, room), name,
				 &id);

	if (r != 0)
		return r;
	member = name[0] != '\0' ? catalog_charter_member_named(source->charter, name)
				 : own_member(source);
	r = member != NULL ? prove(source, member, id, listing, error) : -ENOENT;
	if (member == NULL || (r == -ENOENT && name[0] == '\0')) {
		clear_receipt(listing);
		r = prove_anywhere(source, id, listing, error);
	}
	return r;
}

/* Open the node of a page's site, or that of the options if site is NULL.  Returns an exit status.
 */
static int open_source(struct source *source, const char *site,
		       struct tools_remote_listing *listing)
{
	const struct tools_call *call = source->call;
	int status;

	node_client_close(source->client);
	tools_remote_listing_close(listing);
	*source = (struct source){.call = call, .name = "this node"};
	listing->is_remote = site != NULL || tools_remote_node_is_wanted(call);
	if (listing->is_remote) {
		status = site != NULL ? tools_remote_node_open_site(call, site, &source->remote)
				      : tools_remote_node_open(call, &source->remote);
		listing->charter = source->remote.charter;
		source->remote.charter = NULL;
		source->name = source->remote.url.text;
	} else {
		status = tools_call_open_restricted(call, &source->client);
		if (status == 0)
			status = tools_call_charter(call, &listing->charter);
		if (status != 0 && !call->json)
			tools_remote_node_notice(
				call, "To use a catalogue's website instead of a local node, "
				      "run: fedcat get MEMBER/ID --url URL");
	}
	source->charter = listing->charter;
	return status;
}

/* Whether the user has a node without naming one in the options. */
static bool has_default_node(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES], path[NODE_DATADIR_PATH_BYTES];

	if (tools_remote_node_is_wanted(call))
		return tools_remote_node_url(call) != NULL;
	return node_datadir_default(dir, &(struct node_error){0}) == 0 &&
	       node_datadir_path(dir, "store", path, NULL) == 0 && access(path, W_OK) == 0;
}

/* Find the dataset of a page at its own site, unless the options name a node.  An id can have the
 * same form as the URL, so the user's node is first asked for that.  Returns as prove(). */
static int find_page(struct source *source, const char *url, const struct tools_remote_page *page,
		     struct tools_remote_listing *listing, struct node_error *error)
{
	const struct tools_call *call = source->call;
	bool is_named =
		tools_call_option(call, "url") != NULL || tools_call_option(call, "dir") != NULL;
	const struct catalog_member *member;
	int r = is_named || has_default_node(call) ? open_source(source, NULL, listing) : 0;

	if (r != 0)
		return r;
	if (source->charter != NULL && catalog_id_check(url) == 0 &&
	    (source->client != NULL ||
	     catalog_charter_member_count(source->charter) <= ASKED_MEMBERS_MAX) &&
	    (r = find(source, url, listing, error)) != -ENOENT)
		return r;
	clear_receipt(listing);
	if (!is_named && (r = open_source(source, page->site, listing)) != 0)
		return r;
	member = catalog_charter_member_named(source->charter, page->member);
	if (member == NULL)
		return node_error_set(error, -ENOENT,
				      "the federation of %s has no member \"%s\"; check the URL",
				      source->name, page->member);
	return prove(source, member, page->id, listing, error);
}

/* A remote node may ignore the council's decision.  Returns 0 or an exit status. */
static int check_delisting(const struct source *source, const struct tools_remote_listing *listing)
{
	const struct catalog_delisting_set *set = catalog_charter_delistings(source->charter);
	struct catalog_delisting delisting;
	struct node_error error;

	assert(listing->member != NULL);
	if (!catalog_delisting_find(set, listing->member->index, listing->outcome.id, &delisting) &&
	    !catalog_delisting_find(set, listing->member->index, "", &delisting))
		return 0;
	return tools_call_fail_code(source->call,
				    node_error_set(&error, CATALOG_HIDDEN_ERROR,
						   "the council has delisted %s/%s (reason: %s)",
						   listing->member->name, listing->outcome.id,
						   delisting.reason),
				    &error);
}

/* --- the answer, from the receipt and the charter only ---------------------------------------- */

static bool is_old(const struct tools_remote_listing *listing)
{
	int64_t now_s = (int64_t)time(NULL);

	return listing->member->standing == CATALOG_STANDING_MEMBER &&
	       (listing->attested_s < now_s - NODE_TRUST_OLD_S ||
		listing->attested_s > now_s + NODE_TRUST_OLD_S);
}

static struct catalog_value *member_value(const struct tools_remote_listing *listing)
{
	struct catalog_value *fields = catalog_map_new();

	node_answer_member_fields(&fields, listing->member);
	node_answer_key_fields(&fields, listing->member);
	catalog_map_time(&fields, "current", listing->attested_s);
	catalog_map_bool(&fields, "old", is_old(listing));
	/* A receipt does not prove these. */
	catalog_map_null(&fields, "state");
	catalog_map_null(&fields, "has_node");
	catalog_map_null(&fields, "hosting");
	return fields;
}

static void add_proof(struct catalog_value **fields, const struct tools_remote_listing *listing)
{
	const struct catalog_receipt_outcome *outcome = &listing->outcome;
	char number[NODE_VERIFY_NUMBER_BYTES], size[NODE_VERIFY_NUMBER_BYTES];
	char print[NODE_KEYFILE_FINGERPRINT_BYTES], sentence[NODE_ERROR_BYTES];
	char pin[CATALOG_ENTRY_PIN_BYTES];
	struct catalog_value *entry = catalog_map_new(), *checkpoint = catalog_map_new();

	catalog_map_count(&entry, "index", outcome->index);
	catalog_map_count(&entry, "number", outcome->index + 1);
	catalog_map_text(&entry, "pin",
			 catalog_entry_pin_write(outcome->index, listing->receipt.entry, pin));
	catalog_map_time(&entry, "time", outcome->time_s);
	if (outcome->entry.prev != CATALOG_ENTRY_PREV_NONE)
		catalog_map_count(&entry, "prev", outcome->entry.prev);
	else
		catalog_map_null(&entry, "prev");
	catalog_map_value(fields, "entry", entry);
	catalog_map_count(&checkpoint, "size", outcome->checkpoint.size);
	catalog_map_hash(&checkpoint, "root", &outcome->checkpoint.root);
	catalog_map_text_n(&checkpoint, "note", (const char *)listing->receipt.note.bytes,
			   listing->receipt.note.len);
	catalog_map_value(fields, "checkpoint", checkpoint);
	node_verify_number(outcome->index + 1, number);
	node_verify_number(outcome->checkpoint.size, size);
	node_keyfile_fingerprint(&outcome->key, print);
	(void)snprintf(
		sentence, sizeof sentence,
		"signed by %s (%s) with key %s; entry %s of %s; receipt verified on this machine",
		listing->member->title, listing->member->name, print, number, size); /* it fits */
	catalog_map_bool(fields, "verified", true);
	catalog_map_text(fields, "verification", sentence);
}

/* Add the URLs of the receipt and the log.  A local node has them only if it knows its own URL. */
static void add_links(struct catalog_value **fields, const struct source *source,
		      const struct catalog_receipt_outcome *outcome)
{
	struct catalog_value *shown = NULL;
	struct node_error error;

	if (source->client == NULL) {
		node_evidence_fields(fields, source->remote.url.text, outcome->member, outcome->id);
	} else if (ask_local(source, "show", outcome->member, outcome->id, &shown, &error) == 0) {
		catalog_map_optional(fields, "receipt",
				     catalog_value_text(catalog_value_get(shown, "receipt")));
		catalog_map_optional(fields, "log",
				     catalog_value_text(catalog_value_get(shown, "log")));
	}
	catalog_value_free(shown);
}

/* The part of a node's status that tools_item_read() needs. */
static struct catalog_value *about_value(const struct tools_remote_listing *listing)
{
	struct catalog_value *about = catalog_map_new(), *federation = catalog_map_new();
	struct catalog_value *members = catalog_value_new_list();
	int r = 0;

	catalog_map_hash(&federation, "id", catalog_charter_federation(listing->charter));
	catalog_map_text(&federation, "name", catalog_charter_name(listing->charter));
	catalog_map_value(&about, "federation", federation);
	catalog_map_push(&r, members, member_value(listing));
	catalog_map_value(&about, "members", members);
	if (r != 0)
		catalog_map_drop(&about);
	return about;
}

/* Returns 0 or an exit status. */
static int describe(const struct source *source, struct tools_remote_listing *listing)
{
	const struct catalog_receipt_outcome *outcome = &listing->outcome;
	bool is_current = outcome->entry.kind == CATALOG_ENTRY_PUT;
	struct catalog_value *body = NULL, *fields;
	struct node_error error;
	int r = is_current ? catalog_stored_decode(outcome->entry.body, CATALOG_LISTING_ANY_KEYS,
						   &body)
			   : catalog_stored_withdrawal(outcome->entry.body, &body);

	if (r == -EBADMSG)
		return tools_call_fail_code(
			source->call, node_answer_invalid(listing->member, outcome->id, &error),
			&error);
	if (r != 0)
		return tools_call_fail(source->call, TOOLS_EXIT_FAILED, "out of memory");
	listing->attested_s = outcome->checkpoint.attested_s > outcome->state_time_s
				      ? outcome->checkpoint.attested_s
				      : outcome->state_time_s;
	fields = catalog_map_new();
	catalog_map_value(&fields, "member", member_value(listing));
	catalog_map_text(&fields, "id", outcome->id);
	catalog_map_text(&fields, "state", is_current ? "current" : "withdrawn");
	catalog_map_text(&fields, "reason",
			 is_current ? NULL : catalog_value_text(catalog_value_get(body, "reason")));
	catalog_map_value(&fields, "use",
			  is_current ? node_brief_use(body) : catalog_value_new_null());
	catalog_map_value(&fields, "terms",
			  is_current ? catalog_terms_wording_statement(body)
				     : catalog_value_new_null());
	catalog_map_value(&fields, "listing", is_current ? body : catalog_value_new_null());
	if (!is_current)
		catalog_value_free(body);
	add_proof(&fields, listing);
	if (source->consistency.is_unchecked)
		catalog_map_text(&fields, "consistency", "unchecked");
	add_links(&fields, source, outcome);
	listing->answer = fields;
	listing->about = about_value(listing);
	if (listing->answer == NULL || listing->about == NULL)
		return tools_call_fail(source->call, TOOLS_EXIT_FAILED, "out of memory");
	listing->listing = is_current ? catalog_value_get(fields, "listing") : NULL;
	return 0;
}

void tools_remote_listing_age(int64_t attested_s, char ret_text[TOOLS_REMOTE_LISTING_AGE_BYTES])
{
	char date[CATALOG_DATE_BYTES_MAX + 1], when[TOOLS_OUTPUT_TEXT_BYTES];
	char age[TOOLS_OUTPUT_TEXT_BYTES];
	int64_t now_s = (int64_t)time(NULL);
	bool is_past = attested_s <= now_s;

	catalog_date_from_seconds(attested_s, date);
	tools_output_time(date, when);
	tools_output_duration(is_past ? (uint64_t)now_s - (uint64_t)attested_s
				      : (uint64_t)attested_s - (uint64_t)now_s,
			      age);
	(void)snprintf(ret_text, TOOLS_REMOTE_LISTING_AGE_BYTES, "%s, %s %s", when, age,
		       is_past ? "ago" : "ahead of this machine's clock"); /* it fits */
}

static void warn(const struct source *source, const struct tools_remote_listing *listing)
{
	char age[TOOLS_REMOTE_LISTING_AGE_BYTES];

	warn_of_consistency(&source->consistency);
	tools_remote_listing_age(listing->attested_s, age);
	if (listing->member->standing != CATALOG_STANDING_MEMBER)
		tools_remote_node_notice(
			source->call,
			"warning: %s is suspended or expelled from the federation; "
			"this entry was signed before the cut-off",
			listing->member->name);
	else if (is_old(listing))
		tools_remote_node_notice(
			source->call,
			"warning: %s last confirmed its log at %s, so a newer "
			"version may exist; the member may be offline or hosted, or "
			"%s may be behind or replay old responses",
			listing->member->name, age, source->name);
}

const char *tools_remote_listing_resolve(const struct catalog_charter *charter, const char *name,
					 char room[TOOLS_REMOTE_LISTING_NAME_BYTES])
{
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1], id[CATALOG_ID_BYTES_MAX + 1];

	if (catalog_name_read_urn(catalog_charter_federation(charter), name, member, id) != 0)
		return name;
	(void)snprintf(room, TOOLS_REMOTE_LISTING_NAME_BYTES, "%s/%s", member, id); /* it fits */
	return room;
}

int tools_remote_listing_entry(const struct tools_call *call, const char *name,
			       struct catalog_entry_pin *ret_pin)
{
	const char *text = tools_call_option(call, "entry");
	size_t len = text != NULL ? strlen(text) : 0;
	struct tools_remote_page page;
	struct node_error error;
	int r;

	*ret_pin = (struct catalog_entry_pin){0};
	if (text == NULL && tools_remote_page_read(name, &page) && (text = page.entry) != NULL)
		len = strcspn(text, "&#");
	r = text != NULL ? node_version_parse("entry", text, len, ret_pin, &error) : 0;
	return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
}

/* Replace the current version, which has been described, with that of an entry. */
static int fetch_earlier(struct source *source, const struct catalog_entry_pin *pin,
			 struct tools_remote_listing *listing)
{
	struct node_error error;
	int status;

	listing->current = listing->answer;
	listing->answer = NULL;
	catalog_map_drop(&listing->about);
	clear_receipt(listing);
	source->pin = *pin;
	status = prove(source, listing->member, catalog_value_get_text(listing->current, "id"),
		       listing, &error);
	if (status == -ENOENT && pin->hash[0] != '\0')
		return fail_gone(source->call, listing->member, pin);
	if (status < 0)
		return tools_call_fail_code(source->call, status, &error);
	if (status == 0)
		status = describe(source, listing);
	if (status != 0 || listing->outcome.claim != CATALOG_RECEIPT_SUPERSEDED)
		return status;
	node_show_supersede(
		&listing->answer,
		&(struct node_version){
			.newest = listing->outcome.newest,
			.is_withdrawn = catalog_value_has(listing->current, "state", "withdrawn"),
			.openness = catalog_terms_openness(
				catalog_value_get(listing->current, "listing"))},
		catalog_value_get(listing->current, "listing"));
	return listing->answer != NULL
		       ? 0
		       : tools_call_fail(source->call, TOOLS_EXIT_FAILED, "out of memory");
}

int tools_remote_listing_fetch(const struct tools_call *call, const char *name,
			       struct tools_remote_listing *ret_listing)
{
	struct source source = {.call = call};
	struct tools_remote_page page;
	bool is_page = tools_remote_page_read(name, &page);
	struct node_error error;
	struct catalog_entry_pin pin;
	int status = tools_remote_listing_entry(call, name, &pin);

	*ret_listing = (struct tools_remote_listing){0};
	if (status != 0)
		return status;
	if (is_page)
		status = find_page(&source, name, &page, ret_listing, &error);
	else if ((status = open_source(&source, NULL, ret_listing)) == 0)
		status = find(&source, name, ret_listing, &error);
	/* A cut-off or a restore may have removed a cited listing's only version. */
	if (status == -ENOENT && pin.hash[0] != '\0' && ret_listing->member != NULL &&
	    ret_listing->outcome.claim != CATALOG_RECEIPT_OTHER)
		status = fail_gone(call, ret_listing->member, &pin);
	if (status < 0)
		status = tools_call_fail_code(call, status, &error);
	if (status == 0)
		status = check_delisting(&source, ret_listing);
	if (status == 0)
		status = describe(&source, ret_listing);
	if (status == 0 && pin.number > 0 && pin.number != ret_listing->outcome.index + 1)
		status = fetch_earlier(&source, &pin, ret_listing);
	else if (status == 0 && !catalog_entry_pin_matches(pin.hash, ret_listing->receipt.entry))
		status = fail_gone(call, ret_listing->member, &pin);
	if (status == 0)
		warn(&source, ret_listing);
	node_client_close(source.client);
	tools_remote_node_close(&source.remote);
	return status;
}

void tools_remote_listing_close(struct tools_remote_listing *listing)
{
	clear_receipt(listing);
	catalog_value_free(listing->answer);
	catalog_value_free(listing->current);
	catalog_value_free(listing->about);
	catalog_charter_free(listing->charter);
	*listing = (struct tools_remote_listing){0};
}
