#include "tests/gossip/history.h"

#include "tests/test.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/base/value.h"

#define DAY_S 86400

uint64_t history_draw(struct history *h, uint64_t below)
{
	return gossip_random_below(&h->random, below);
}

void history_show(const struct history *h, const char *format, ...)
{
	va_list args;

	if (!h->is_shown)
		return;
	va_start(args, format);
	(void)vfprintf(stderr, format, args);
	va_end(args);
}

void history_fail(struct history *h, const char *format, ...)
{
	va_list args;

	if (h->failed[0] != '\0')
		return; /* the first counts */
	va_start(args, format);
	(void)vsnprintf(h->failed, sizeof h->failed, format, args);
	va_end(args);
}

const struct catalog_charter *history_charter(const struct history *h, size_t node)
{
	return world_charter_of(h->world, node);
}

/* --- keys ------------------------------------------------------------------------------------- */

void history_make_keys(struct history *h)
{
	for (unsigned i = 0; i < HISTORY_KEYS; i++) {
		uint8_t seed[32] = {(uint8_t)i, (uint8_t)(i >> 8), 77};

		if (i < HISTORY_NODES) {
			h->secrets[i] = *world_secret(h->world, i);
			memcpy(h->keys[i].bytes, h->secrets[i].bytes + 32, 32);
		} else {
			(void)crypto_sign_seed_keypair(h->keys[i].bytes, h->secrets[i].bytes, seed);
		}
	}
	h->key_count = HISTORY_NODES;
}

static const struct catalog_secret *secret_of(const struct history *h,
					      const struct catalog_key *key)
{
	for (unsigned i = 0; i < h->key_count; i++)
		if (memcmp(&h->keys[i], key, sizeof *key) == 0)
			return &h->secrets[i];
	return NULL;
}

static unsigned fresh_key(struct history *h)
{
	assert_true(h->key_count < HISTORY_KEYS);
	return h->key_count++;
}

/* --- amendments ------------------------------------------------------------------------------- */

static void add(struct history *h)
{
	assert_int_equal(catalog_change_encode(h->change, &h->changes), 0);
	h->change_count++;
}

/* A line at a checkpoint that a node holds of a log: its newest, one before, or nothing. */
static void line_at(struct history *h, size_t node, uint32_t log)
{
	struct catalog_log_status status = world_status(h->world, node, log);
	struct catalog_line line = {
		.size = history_draw(h, 3) == 0 ? history_draw(h, status.size + 1) : status.size};
	struct catalog_checkpoint checkpoint;
	struct catalog_txn *txn;

	h->note.len = 0;
	catalog_hash_of(NULL, 0, &line.root);
	assert_int_equal(catalog_store_begin(world_store(h->world, node), &txn), 0);
	while (line.size > 0 && catalog_log_checkpoint_at(txn, log, line.size, &h->note) == -ENOENT)
		line.size--;
	catalog_store_end(txn);
	if (line.size > 0 &&
	    catalog_charter_verify(history_charter(h, node), log, catalog_buffer_span(&h->note),
				   &checkpoint) == 0) {
		line.note = catalog_buffer_span(&h->note);
		line.root = checkpoint.root;
	} else {
		line.size = 0;
	}
	h->change->as.move.line = line;
}

static void move(struct history *h, size_t node, enum catalog_change_verb verb, uint32_t member)
{
	memset(h->change, 0, sizeof *h->change);
	h->change->verb = verb;
	h->change->as.move.member = member;
	line_at(h, node, member);
	if (verb == CATALOG_CHANGE_ROTATE)
		h->change->as.move.key = h->keys[fresh_key(h)];
	add(h);
}

/* Member 0 stays what it is, so that there is always somebody to compare with. */
static void move_some_member(struct history *h, size_t node)
{
	uint32_t index =
		h->newcomer != 0 ? h->newcomer : 1 + (uint32_t)history_draw(h, HISTORY_NODES - 1);
	const struct catalog_member *member =
		catalog_charter_member(history_charter(h, node), index);

	if (member == NULL) {
		memset(h->change, 0, sizeof *h->change);
		h->change->verb = CATALOG_CHANGE_ADMIT;
		world_member(h->world, index, &h->change->as.admit);
		h->change->as.admit.key = h->keys[fresh_key(h)];
		add(h);
		return;
	}
	switch (member->standing) {
	case CATALOG_STANDING_EXPELLED: break;
	case CATALOG_STANDING_SUSPENDED:
		/* Who may have signed beyond the line comes back with another key. */
		move(h, node, CATALOG_CHANGE_READMIT, index);
		move(h, node, CATALOG_CHANGE_ROTATE, index);
		break;
	case CATALOG_STANDING_MEMBER:
		switch (history_draw(h, 10)) {
		case 0: move(h, node, CATALOG_CHANGE_EXPEL, index); break;
		case 1:
		case 2:
		case 3: move(h, node, CATALOG_CHANGE_SUSPEND, index); break;
		default: move(h, node, CATALOG_CHANGE_ROTATE, index); break;
		}
		break;
	}
}

static void change_council(struct history *h, size_t node)
{
	struct catalog_council *council;

	memset(h->change, 0, sizeof *h->change);
	h->change->verb = CATALOG_CHANGE_COUNCIL;
	council = &h->change->as.council;
	for (uint32_t i = 0; i < HISTORY_NODES; i++) {
		const struct catalog_member *member =
			catalog_charter_member(history_charter(h, node), i);

		if (member != NULL && (council->count == 0 || history_draw(h, 2) == 0))
			council->keys[council->count++] = member->key;
	}
	council->threshold = 1 + (unsigned)history_draw(h, council->count);
	add(h);
}

static void change_profile(struct history *h)
{
	memset(h->change, 0, sizeof *h->change);
	h->change->verb = CATALOG_CHANGE_PROFILE;
	(void)snprintf(h->change->as.profile.name, sizeof h->change->as.profile.name, "World %u",
		       (unsigned)history_draw(h, 1000));
	add(h);
}

/* Begin the body of an amendment of what a node knows, with one or two changes.  Returns whether
 * there is something to decide. */
static bool write_body(struct history *h, size_t node, struct catalog_buffer *body)
{
	const struct catalog_charter *charter = history_charter(h, node);

	h->changes.len = 0;
	h->change_count = 0;
	switch (h->newcomer != 0 ? 2 : history_draw(h, 6)) {
	case 0: change_council(h, node); break;
	case 1: change_profile(h); break;
	default: move_some_member(h, node); break;
	}
	if (h->change_count == 0)
		return false;
	assert_int_equal(catalog_amendment_write(catalog_charter_number(charter) + 1,
						 catalog_charter_head(charter), ++h->nonce,
						 catalog_buffer_span(&h->changes), h->change_count,
						 body),
			 0);
	return true;
}

/* Sign by keys of a council, all but `but` of those who must. */
static void sign(struct history *h, const struct catalog_council *council, unsigned but,
		 struct catalog_amendment *amendment)
{
	for (unsigned i = 0; i + but < council->threshold; i++) {
		const struct catalog_secret *secret = secret_of(h, &council->keys[i]);
		struct catalog_signature signature;
		int r;

		assert_non_null(secret);
		catalog_amendment_sign(&amendment->hash, secret, &signature);
		r = catalog_amendment_add(amendment, &signature);
		assert_true(r == 0 || r == -EEXIST);
	}
}

void history_amend(struct history *h, size_t node)
{
	const struct catalog_charter *charter = history_charter(h, node);
	struct catalog_amendment *amendment = malloc(sizeof *amendment);
	struct catalog_charter_tally tally;
	struct catalog_buffer body = {0}, bytes = {0};
	unsigned but = h->newcomer == 0 && history_draw(h, 5) == 0 ? 1 : 0;
	uint64_t number = catalog_charter_number(charter);
	int r = -EPROTO;

	assert_non_null(amendment);
	if (write_body(h, node, &body)) {
		assert_int_equal(
			catalog_amendment_decode_body(catalog_buffer_span(&body), amendment), 0);
		sign(h, catalog_charter_council(charter), but, amendment);
		if (h->change->verb == CATALOG_CHANGE_COUNCIL)
			sign(h, &h->change->as.council, 0, amendment);
		r = catalog_charter_judge(charter, amendment, &tally, NULL);
	}
	if (r == 0) {
		bool is_full = catalog_charter_tally_is_full(&tally);

		assert_int_equal(catalog_amendment_encode(catalog_buffer_span(&body),
							  amendment->signatures,
							  amendment->signature_count, &bytes),
				 0);
		r = world_amend(h->world, node, catalog_buffer_span(&bytes));
		history_show(h, "  node %zu: amendment %llu %s, %s: %d\n", node,
			     (unsigned long long)number + 1, catalog_change_word(h->change->verb),
			     is_full ? "signed" : "without a signature", r);
		if ((r == 0) != is_full || (r != 0 && r != -EKEYREJECTED))
			history_fail(h, "node %zu makes %d of an amendment that is %s", node, r,
				     is_full ? "signed" : "not signed by enough");
		h->amended += r == 0;
		h->refused += r != 0;
	}
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
	free(amendment);
}

/* --- logs ------------------------------------------------------------------------------------- */

/* The publisher of a node's own member, if it may sign now. */
static struct catalog_publisher *publisher_of(struct history *h, size_t node)
{
	const struct catalog_charter *charter = history_charter(h, node);
	const struct catalog_member *member = catalog_charter_member(charter, (uint32_t)node);
	const struct catalog_secret *secret = member != NULL ? secret_of(h, &member->key) : NULL;
	struct catalog_publisher *publisher = NULL;
	int r;

	if (secret == NULL || world_node(h->world, node) == NULL ||
	    !world_confirm(h->world, node).is_confirmed)
		return NULL;
	r = catalog_publisher_new(world_store(h->world, node), charter, (uint32_t)node, secret,
				  &publisher);
	if (r != 0 && r != -EPERM && r != -ESTALE && r != -EEXIST)
		history_fail(h, "node %zu cannot publish: %d", node, r);
	return r == 0 ? publisher : NULL;
}

static void end_publisher(struct history *h, size_t node, struct catalog_publisher *publisher)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {(uint8_t)history_draw(h, 256)};
	int r = catalog_publisher_flush(publisher, 1, salt);

	catalog_publisher_free(publisher);
	if (r == 0)
		world_published(h->world, node);
	else if (r != -ESTALE && r != -EROFS)
		history_fail(h, "node %zu cannot flush: %d", node, r);
}

void history_publish(struct history *h, size_t node)
{
	struct catalog_publisher *publisher = publisher_of(h, node);
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {0};

	for (uint64_t i = 1 + history_draw(h, 6); publisher != NULL && i > 0; i--) {
		struct catalog_value *listing = catalog_value_new_map();
		struct catalog_value *titles = catalog_value_new_map();
		enum catalog_publisher_outcome outcome;
		char id[16], title[40];

		(void)snprintf(id, sizeof id, "d-%u", (unsigned)history_draw(h, 12));
		(void)snprintf(title, sizeof title, "rice %u", (unsigned)history_draw(h, 100000));
		assert_int_equal(catalog_value_set(titles, "en", catalog_value_new_string(title)),
				 0);
		assert_int_equal(catalog_value_set(listing, "title", titles), 0);
		assert_int_equal(catalog_publisher_put(publisher, id, listing, 1, salt, &outcome),
				 0);
		catalog_value_free(listing);
	}
	if (publisher == NULL)
		return;
	history_show(h, "  node %zu publishes\n", node);
	h->published++;
	end_publisher(h, node, publisher);
}

/* Append an entry of charter business. */
static void append(struct history *h, struct catalog_publisher *publisher,
		   enum catalog_entry_kind kind, const char *id, const struct catalog_buffer *body)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {0};
	enum catalog_publisher_outcome outcome;
	int r = catalog_publisher_append(publisher, kind, id, catalog_buffer_span(body), 1, salt,
					 &outcome);

	if (r != 0)
		history_fail(h, "an entry cannot be appended: %d", r);
}

static void append_vote(struct history *h, size_t node, struct catalog_publisher *publisher,
			const struct catalog_hash *hash)
{
	const struct catalog_member *member =
		catalog_charter_member(history_charter(h, node), (uint32_t)node);
	struct catalog_signature signature;
	struct catalog_buffer vote = {0};
	char id[CATALOG_HASH_HEX_BYTES];

	catalog_amendment_sign(hash, secret_of(h, &member->key), &signature);
	assert_int_equal(catalog_motion_encode_vote(hash, &signature, &vote), 0);
	catalog_hash_to_hex(hash, id);
	append(h, publisher, CATALOG_ENTRY_VOTE, id, &vote);
	catalog_buffer_close(&vote);
	h->voted++;
}

void history_propose(struct history *h, size_t node)
{
	struct catalog_publisher *publisher = publisher_of(h, node);
	struct catalog_buffer body = {0}, motion = {0};
	struct catalog_hash hash;
	struct catalog_txn *txn;
	unsigned place = 0;
	char id[8];
	int r;

	if (publisher == NULL)
		return;
	assert_int_equal(catalog_store_begin(world_store(h->world, node), &txn), 0);
	r = catalog_motion_place(txn, history_charter(h, node), (uint32_t)node,
				 world_now_s(h->world), &place);
	catalog_store_end(txn);
	if (r == 0 && write_body(h, node, &body)) {
		assert_int_equal(catalog_motion_encode(catalog_buffer_span(&body),
						       world_now_s(h->world) + DAY_S, &motion),
				 0);
		(void)snprintf(id, sizeof id, "%u", place);
		append(h, publisher, CATALOG_ENTRY_MOTION, id, &motion);
		catalog_hash_of(body.bytes, body.len, &hash);
		append_vote(h, node, publisher, &hash);
		history_show(h, "  node %zu proposes\n", node);
	}
	end_publisher(h, node, publisher);
	catalog_buffer_close(&body);
	catalog_buffer_close(&motion);
}

struct choice {
	struct history *h;
	size_t count;
	struct catalog_hash hash;
};

static int choose(void *arg, const struct catalog_motion *motion)
{
	struct choice *choice = arg;

	if (history_draw(choice->h, ++choice->count) == 0)
		choice->hash = motion->hash;
	return 0;
}

void history_vote(struct history *h, size_t node)
{
	struct choice choice = {.h = h};
	struct catalog_publisher *publisher = publisher_of(h, node);
	struct catalog_txn *txn;

	if (publisher == NULL)
		return;
	assert_int_equal(catalog_store_begin(world_store(h->world, node), &txn), 0);
	assert_int_equal(catalog_motion_walk(txn, history_charter(h, node), world_now_s(h->world),
					     choose, &choice),
			 0);
	catalog_store_end(txn);
	if (choice.count > 0) {
		append_vote(h, node, publisher, &choice.hash);
		history_show(h, "  node %zu votes\n", node);
	}
	end_publisher(h, node, publisher);
}
