/* Cut-offs and holes.  Store 0 is the member's, store 1 has the copy under test, and store 2 is a
 * relay's. */
#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/pack.h"
#include "catalog/ledger/chunk/commit.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/chunk/holes.h"
#include "catalog/ledger/chunk/spool.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/batch.h"
#include "catalog/ledger/log/charter_lines.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/log/recheck.h"
#include "catalog/ledger/log/signed.h"
#include "catalog/ledger/log/tree.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/upkeep/audit.h"
#include "tests/catalog/pair.h"
#include "tests/sim/liar.h"

enum { MEMBER, COPY, RELAY };

static struct pair *pair;
static struct catalog_secret council;

static int set_up(void **)
{
	pair = pair_new();
	council = pair->secret;
	return 0;
}

static int tear_down(void **)
{
	pair_free(pair);
	return 0;
}

/* --- stores ----------------------------------------------------------------------------------- */

static struct catalog_txn *begin(size_t store)
{
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	return txn;
}

static const struct catalog_member *member(void)
{
	return catalog_charter_member(pair->charter, PAIR_SELF);
}

static uint64_t size_of(size_t store)
{
	return pair_status(pair, store).size;
}

static bool has_text(size_t store, uint64_t index)
{
	struct catalog_txn *txn = begin(store);
	uint64_t next;
	bool has = catalog_log_next(txn, PAIR_SELF, index, &next) == 0 && next == index;

	catalog_store_end(txn);
	return has;
}

static size_t count_holes(size_t store, enum catalog_hole_origin origin)
{
	struct catalog_txn *txn = begin(store);
	size_t count = 0;

	for (uint64_t at = 0; catalog_hole_next(txn, PAIR_SELF, origin, at, &at, NULL) == 0; at++)
		count++;
	catalog_store_end(txn);
	return count;
}

static void prune(size_t store)
{
	for (size_t count = 1; count > 0;)
		assert_int_equal(catalog_prune_step(pair->stores[store], 100000, &count), 0);
}

/* The copy is verified at its target, passes the audit, and finds so many listings. */
static void assert_verified(size_t store, uint64_t shown)
{
	struct catalog_txn *txn = begin(store);
	struct catalog_audit_finding finding;

	assert_int_equal(catalog_audit_log(txn, pair->charter, member(), NULL, NULL, &finding), 0);
	catalog_store_end(txn);
	if (finding.class != CATALOG_AUDIT_NOTHING)
		fail_msg("%s", finding.text);
	assert_int_equal(pair_status(pair, store).settled, pair_status(pair, store).target_size);
	assert_int_equal(pair_find(pair, store, ""), shown);
}

/* The member signs in this store from now on. */
static void swap_with_member(size_t store)
{
	struct catalog_store *own = pair->stores[MEMBER];

	pair->stores[MEMBER] = pair->stores[store];
	pair->stores[store] = own;
}

/* --- changes ---------------------------------------------------------------------------------- */

static void erase(unsigned first, unsigned count)
{
	const uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {7};
	struct catalog_publisher *publisher;

	assert_int_equal(catalog_publisher_new(pair->stores[MEMBER], pair->charter, PAIR_SELF,
					       &pair->secret, &publisher),
			 0);
	for (unsigned i = first; i < first + count; i++) {
		char id[32];

		snprintf(id, sizeof id, "dataset-%u", i);
		assert_int_equal(catalog_publisher_withdraw(publisher, id, CATALOG_PUBLISHER_ERASE,
							    NULL, 200, salt),
				 0);
	}
	assert_int_equal(catalog_publisher_flush(publisher, 200, salt), 0);
	catalog_publisher_free(publisher);
}

static int apply_body(struct catalog_txn *txn, void *)
{
	return catalog_charter_lines_apply(txn, pair->charter);
}

/* The council sets a cut-off at a checkpoint, which this ends, and all stores apply it. */
static void amend(enum catalog_change_verb verb, struct pair_news at)
{
	struct catalog_change change = {.verb = verb, .as.move.member = PAIR_SELF};
	const uint8_t seed[32] = {9, (uint8_t)catalog_charter_number(pair->charter)};
	struct catalog_span old = catalog_charter_bytes(pair->charter);
	struct catalog_buffer changes = {0}, body = {0}, bytes = {0};
	struct catalog_amendment amendment;
	struct catalog_charter *charter;

	change.as.move.line = (struct catalog_line){at.checkpoint.size, at.checkpoint.root,
						    catalog_buffer_span(&at.note)};
	if (verb == CATALOG_CHANGE_ROTATE)
		crypto_sign_seed_keypair(change.as.move.key.bytes, pair->secret.bytes, seed);
	assert_int_equal(catalog_change_encode(&change, &changes), 0);
	assert_int_equal(catalog_amendment_write(catalog_charter_number(pair->charter) + 1,
						 catalog_charter_head(pair->charter), 300,
						 catalog_buffer_span(&changes), 1, &body),
			 0);
	assert_int_equal(catalog_amendment_decode_body(catalog_buffer_span(&body), &amendment), 0);
	catalog_amendment_sign(&amendment.hash, &council, amendment.signatures);
	assert_int_equal(catalog_buffer_append(&bytes, old.bytes, old.len), 0);
	assert_int_equal(catalog_amendment_encode(amendment.body, amendment.signatures, 1, &bytes),
			 0);
	assert_int_equal(catalog_charter_new(catalog_buffer_span(&bytes), &charter), 0);
	catalog_charter_replace(pair->charter, charter);
	for (size_t store = 0; store < PAIR_STORES; store++)
		assert_int_equal(catalog_store_write(pair->stores[store], apply_body, NULL), 0);
	catalog_buffer_close(&changes);
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
	catalog_buffer_close(&at.note);
}

static void rotate(struct pair_news at)
{
	amend(CATALOG_CHANGE_ROTATE, at);
}

/* Publish listings, and return their checkpoint. */
static struct pair_news publish(unsigned first, unsigned count)
{
	pair_publish(pair, first, count, "first", 100);
	return pair_news(pair, MEMBER);
}

/* --- transfers -------------------------------------------------------------------------------- */

/* A relay sends the entry at index as a hole with this id. */
struct lie {
	uint64_t index;
	const char *id;
};

static const char *name_hole(void *arg, uint64_t index, const struct catalog_entry *)
{
	for (const struct lie *lie = arg; lie->id != NULL; lie++)
		if (lie->index == index)
			return lie->id;
	return NULL;
}

/* The lies end with an empty one, or are NULL. */
static struct catalog_chunk *make_chunk(size_t sender, uint64_t from, uint64_t to, struct lie *lies)
{
	uint64_t size = size_of(sender);
	struct catalog_txn *txn = begin(sender);
	struct catalog_buffer wire = {0};
	struct catalog_chunk *chunk;

	assert_int_equal(catalog_chunk_make(txn, PAIR_SELF, from, to, size, &wire, NULL), 0);
	catalog_store_end(txn);
	if (lies != NULL)
		liar_invent_holes(NULL, name_hole, lies, &wire);
	assert_int_equal(catalog_chunk_new(catalog_buffer_span(&wire), &chunk), 0);
	catalog_buffer_close(&wire);
	return chunk;
}

/* Send a log from an entry on, to the copy or its spool.  Returns the first failure. */
static int send_log(typeof(catalog_spool_add) *add, size_t sender, uint64_t from, struct lie *lies)
{
	int r = 0;

	pair_tell(pair, sender, COPY);
	while (r == 0 && from < size_of(sender)) {
		struct catalog_chunk *chunk = make_chunk(sender, from, size_of(sender), lies);

		add(pair->stores[COPY], pair->charter, (const struct catalog_chunk *const *)&chunk,
		    1, &r);
		from = chunk->to;
		catalog_chunk_free(chunk);
	}
	return r;
}

static int extend(size_t sender, struct lie *lies)
{
	return send_log(catalog_chunk_commit_all, sender, size_of(COPY), lies);
}

static int replace(size_t sender, struct lie *lies)
{
	return send_log(catalog_spool_add, sender, 0, lies);
}

/* --- true holes ------------------------------------------------------------------------------- */

static void test_a_hole_passes_from_node_to_node_after_pruning(void **)
{
	struct pair_news genuine = publish(0, 100);

	erase(3, 1);
	rotate(genuine);
	prune(MEMBER);
	assert_int_equal(count_holes(MEMBER, CATALOG_HOLE_ERASED), 1);
	assert_int_equal(pair_pull(pair, MEMBER, RELAY, 0, NULL), 0);
	prune(RELAY);
	assert_int_equal(extend(RELAY, NULL), 0);
	assert_verified(COPY, 99);
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_RECEIVED), 1);
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_ERASED), 0);
}

static void test_a_mass_erasure_fits_into_chunks(void **)
{
	struct pair_news genuine = publish(0, 900);

	erase(10, 800);
	rotate(genuine);
	assert_int_equal(extend(MEMBER, NULL), 0);
	assert_verified(COPY, 100);
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_RECEIVED), 800);
}

static int collapse_body(struct catalog_txn *txn, void *)
{
	int r = 0;

	for (uint64_t tile = 4; tile < 16 && r == 0; tile++)
		r = catalog_tree_collapse(txn, PAIR_SELF, tile, 0);
	return r;
}

/* Release 0.11.0 kept only the hashes of tiles of erased entries, which have 384 holes here. */
static void test_merged_subtrees_carry_their_holes(void **)
{
	struct pair_news genuine = publish(0, 600);

	assert_int_equal(pair_pull(pair, MEMBER, COPY, 0, NULL), 0);
	erase(128, 384);
	assert_int_equal(catalog_store_write(pair->stores[MEMBER], collapse_body, NULL), 0);
	rotate(genuine);
	assert_int_equal(pair_pull(pair, MEMBER, RELAY, 0, NULL), 0);
	assert_verified(RELAY, 216);

	/* A copy that has missed the erasure keeps its texts, even in a spool. */
	pair_tell(pair, MEMBER, COPY);
	swap_with_member(RELAY);
	pair_publish(pair, 1000, 1, "new", 400);
	assert_int_equal(replace(MEMBER, NULL), 0);
	assert_verified(COPY, 601);
	swap_with_member(RELAY);
}

static void test_a_signer_withdraws_only_erased_holes(void **)
{
	struct pair_news genuine = publish(0, 20);

	erase(3, 1);
	rotate(genuine);
	assert_int_equal(extend(MEMBER, NULL), 0);
	pair_publish(pair, 100, 1, "new", 400);
	assert_int_equal(pair_status(pair, MEMBER).withdrawn, 1);
	swap_with_member(COPY);
	pair_publish(pair, 100, 1, "new", 400);
	assert_int_equal(pair_status(pair, MEMBER).withdrawn, 0);
	assert_int_equal(count_holes(MEMBER, CATALOG_HOLE_RECEIVED), 1);

	/* The same listings are signed again, once. */
	pair_publish(pair, 0, 20, "first", 100);
	assert_int_equal(size_of(MEMBER), 21 + 2 + 21);
	pair_publish(pair, 0, 20, "first", 100);
	assert_int_equal(size_of(MEMBER), 21 + 2 + 21);
	assert_verified(MEMBER, 21);
	swap_with_member(COPY);
}

static void test_a_signer_erases_a_reason_again(void **)
{
	struct pair_news genuine;
	struct catalog_hash record;
	struct catalog_txn *txn;

	pair_publish(pair, 0, 20, "first", 100);
	pair_withdraw(pair, 3, false, 150);
	genuine = pair_news(pair, MEMBER);
	erase(3, 1);
	rotate(genuine);
	rotate(pair_news(pair, MEMBER));
	catalog_entry_thing(CATALOG_ENTRY_PUT, "dataset-3", &record);
	txn = begin(MEMBER);
	assert_int_equal(catalog_hole_was_erased(txn, PAIR_SELF, &record, 21), 1);
	assert_int_equal(catalog_hole_was_erased(txn, PAIR_SELF, &record, 23), 0);
	catalog_store_end(txn);
	pair_publish(pair, 100, 1, "new", 400);
	assert_int_equal(size_of(MEMBER), 23 + 3);
	pair_publish(pair, 101, 1, "new", 400);
	assert_int_equal(size_of(MEMBER), 23 + 3 + 2);
}

/* --- rolling back ----------------------------------------------------------------------------- */

/* The copy joins after the erasure of listing 3 and a change of listing 5, and the relay misses
 * both. The copy gets entry 5 as a hash too, so it cannot rebuild the view at the cut-off. */
static void join_late(void)
{
	struct pair_news genuine = publish(0, 20);
	struct catalog_buffer wire = {0};
	struct catalog_chunk *chunk;
	struct catalog_txn *txn;
	uint64_t size;
	int r;

	assert_int_equal(pair_pull(pair, MEMBER, RELAY, 0, NULL), 0);
	erase(3, 1);
	pair_publish(pair, 5, 1, "stolen", 250);
	pair_tell(pair, MEMBER, COPY);
	size = size_of(MEMBER);
	txn = begin(MEMBER);
	assert_int_equal(catalog_chunk_make(txn, PAIR_SELF, 0, size, size, &wire, NULL), 0);
	catalog_store_end(txn);
	liar_hide_range(NULL, 5, 6, &wire);
	assert_int_equal(catalog_chunk_new(catalog_buffer_span(&wire), &chunk), 0);
	catalog_chunk_commit_all(pair->stores[COPY], pair->charter,
				 (const struct catalog_chunk *const *)&chunk, 1, &r);
	assert_int_equal(r, 0);
	catalog_chunk_free(chunk);
	catalog_buffer_close(&wire);
	rotate(genuine);
	assert_int_equal(size_of(COPY), 20);
	assert_int_equal(pair_find(pair, COPY, ""), 18);
	assert_int_equal(extend(MEMBER, NULL), -ENODATA);
}

static void test_a_revoked_erasure_outlasts_a_second_cut_off(void **)
{
	join_late();
	swap_with_member(RELAY);
	rotate(publish(100, 5));
	swap_with_member(RELAY);
	assert_int_equal(replace(RELAY, NULL), 0);
	assert_verified(COPY, 24);
	assert_false(has_text(COPY, 3));
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_ERASED), 1);
}

static void test_a_revoked_erasure_spares_only_the_later_version(void **)
{
	join_late();
	swap_with_member(RELAY);
	pair_publish(pair, 3, 1, "second", 400);
	swap_with_member(RELAY);
	assert_int_equal(replace(RELAY, NULL), 0);
	assert_verified(COPY, 20);
	assert_false(has_text(COPY, 3));
}

static void test_an_earlier_cut_off_limits_a_revoked_erasure(void **)
{
	struct pair_news first = publish(100, 2), second = publish(0, 20);

	erase(3, 1);
	assert_int_equal(extend(MEMBER, NULL), 0);
	rotate(second);
	rotate(first);
	pair_publish(pair, 0, 20, "other", 400);
	assert_int_equal(extend(MEMBER, NULL), 0);
	assert_verified(MEMBER, 22);
	assert_verified(COPY, 22);
}

static void test_a_node_that_joined_after_the_erasure_infers_the_hole(void **)
{
	struct pair_news genuine = publish(0, 20);

	erase(4, 4);
	assert_int_equal(extend(MEMBER, NULL), 0);
	rotate(genuine);
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_ERASED), 4);
	assert_verified(COPY, 16);
	assert_int_equal(pair_pull(pair, COPY, RELAY, 0, NULL), 0);
	assert_verified(RELAY, 16);
}

static void test_no_hole_is_inferred_without_the_signed_view(void **)
{
	join_late();
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_ANY), 0);
	assert_true(pair_status(pair, COPY).has_gap);
	assert_int_equal(replace(MEMBER, NULL), 0);
	assert_verified(COPY, 19);
}

static void test_a_copy_that_has_pruned_the_cut_off_keeps_its_listings(void **)
{
	struct pair_news genuine = publish(0, 20);

	erase(3, 1);
	pair_publish(pair, 5, 1, "stolen", 250);
	assert_int_equal(extend(MEMBER, NULL), 0);
	prune(COPY);
	rotate(genuine);
	assert_int_equal(pair_find(pair, COPY, "first"), 18);
	assert_int_equal(pair_find(pair, COPY, "stolen"), 0);
	assert_int_equal(replace(MEMBER, NULL), 0);
	assert_verified(COPY, 19);
}

static void test_a_suspended_key_is_remembered_after_pruning(void **)
{
	struct pair_news genuine = publish(0, 20);
	struct catalog_txn *txn;
	uint64_t size;

	pair_publish(pair, 100, 1, "false", 200);
	assert_int_equal(extend(MEMBER, NULL), 0);
	amend(CATALOG_CHANGE_SUSPEND, genuine);
	prune(COPY);
	txn = begin(COPY);
	assert_int_equal(catalog_signed_largest_revoked(txn, &member()->key, &size), 0);
	catalog_store_end(txn);
	assert_int_equal(size, 23);
}

/* --- false holes ------------------------------------------------------------------------------ */

static void test_a_forged_hole_is_refused_without_breaking_the_log(void **)
{
	pair_publish(pair, 0, 20, "first", 100);
	pair_withdraw(pair, 3, false, 150);
	rotate(pair_news(pair, MEMBER));
	pair_publish(pair, 100, 1, "new", 400);
	assert_int_equal(extend(MEMBER, (struct lie[]){{23, "dataset-100"}, {}}), -EKEYREJECTED);
	assert_int_equal(extend(MEMBER, (struct lie[]){{21, "dataset-3"}, {}}), -ENODATA);
	assert_int_equal(extend(MEMBER, (struct lie[]){{5, "other"}, {}}), -ENODATA);
	assert_int_equal(extend(MEMBER, (struct lie[]){{5, "dataset-9"}, {}}), -ENODATA);
	assert_int_equal(extend(MEMBER, (struct lie[]){{9, "dataset-5"}, {}}), -ENODATA);
	assert_int_equal(extend(MEMBER, NULL), 0);
	assert_verified(COPY, 20);
}

static void test_a_replacement_fills_a_false_hole_and_makes_none(void **)
{
	rotate(publish(0, 600));
	assert_int_equal(extend(MEMBER, (struct lie[]){{300, "dataset-300"}, {}}), 0);
	assert_verified(COPY, 599);
	assert_int_equal(replace(MEMBER, (struct lie[]){{300, "dataset-300"}, {}}), 0);
	assert_verified(COPY, 599);
	assert_int_equal(replace(MEMBER, (struct lie[]){{400, "dataset-400"}, {}}), 0);
	assert_verified(COPY, 600);
	assert_int_equal(count_holes(COPY, CATALOG_HOLE_ANY), 0);
	assert_int_equal(replace(MEMBER, NULL), -ESTALE);
}

static void test_an_unverified_hole_lets_no_current_text_be_pruned(void **)
{
	struct catalog_chunk *chunk;
	int r;

	rotate(publish(0, 20));
	chunk = make_chunk(MEMBER, 0, 16, (struct lie[]){{9, "dataset-5"}, {}});
	catalog_chunk_commit_all(pair->stores[COPY], pair->charter,
				 (const struct catalog_chunk *const *)&chunk, 1, &r);
	catalog_chunk_free(chunk);
	assert_int_equal(r, 0);
	prune(COPY);
	assert_true(has_text(COPY, 5));
	assert_int_equal(replace(MEMBER, NULL), 0);
	assert_verified(COPY, 20);
}

static void test_a_hole_disguises_no_erasure(void **)
{
	struct pair_news end;

	pair_publish(pair, 0, 20, "first", 100);
	assert_int_equal(extend(MEMBER, NULL), 0);
	erase(3, 1);
	pair_publish(pair, 3, 1, "clean", 250);
	end = pair_news(pair, MEMBER);
	pair_tell(pair, MEMBER, COPY);
	rotate(end);
	assert_int_equal(extend(MEMBER, (struct lie[]){{21, "dataset-3"}, {}}), 0);
	assert_verified(COPY, 20);
	assert_false(has_text(COPY, 3));
}

/* --- replaying the difference ----------------------------------------------------------------- */

static uint64_t arrival_of(uint64_t index)
{
	struct catalog_txn *txn = begin(COPY);
	uint64_t place;

	assert_int_equal(catalog_arrival_place(txn, PAIR_SELF, index, &place), 0);
	catalog_store_end(txn);
	return place;
}

/* The copy ends after the hash of entry 8, and the relay has one hash for entries 8 to 11. */
static void test_a_subtree_takes_the_place_of_unchecked_hashes(void **)
{
	struct catalog_chunk *chunk;
	int r;

	pair_publish(pair, 0, 20, "first", 100);
	erase(8, 4);
	assert_int_equal(pair_pull(pair, MEMBER, RELAY, 0, NULL), 0);
	pair_tell(pair, MEMBER, COPY);
	while (size_of(COPY) < 9) {
		chunk = make_chunk(MEMBER, size_of(COPY), 9, NULL);
		catalog_chunk_commit_all(pair->stores[COPY], pair->charter,
					 (const struct catalog_chunk *const *)&chunk, 1, &r);
		assert_int_equal(r, 0);
		catalog_chunk_free(chunk);
	}
	assert_int_equal(size_of(COPY), 9);
	assert_int_equal(extend(RELAY, NULL), 0);
	assert_verified(COPY, 16);
}

/* The member signs two histories.  The copy has one hash for the first four entries of one. */
static void test_a_pruned_subtree_hides_no_other_history(void **)
{
	struct catalog_chunk *chunk;
	int r;

	pair_publish(pair, 0, 4, "first", 100);
	erase(0, 4);
	pair_tell(pair, MEMBER, COPY);
	chunk = make_chunk(MEMBER, 0, 4, NULL);
	assert_int_equal(chunk->item_count, 1);
	catalog_chunk_commit_all(pair->stores[COPY], pair->charter,
				 (const struct catalog_chunk *const *)&chunk, 1, &r);
	catalog_chunk_free(chunk);
	assert_int_equal(r, 0);
	swap_with_member(RELAY);
	pair_publish(pair, 0, 20, "second", 100);
	assert_int_equal(send_log(catalog_chunk_commit_all, MEMBER, 0, NULL), -EPROTO);
	assert_int_equal(size_of(COPY), 4);
}

static void test_a_replacement_keeps_the_entries_before_the_difference(void **)
{
	uint64_t place;

	pair_publish(pair, 0, 500, "first", 100);
	pair_publish(pair, 7, 40, "second", 200);
	assert_int_equal(extend(MEMBER, NULL), 0);
	prune(COPY);
	place = arrival_of(499);
	pair_publish(pair, 7, 40, "third", 300);
	pair_publish(pair, 7, 42, "fourth", 400);
	prune(MEMBER);
	assert_int_equal(extend(MEMBER, NULL), -EAGAIN);
	assert_int_equal(replace(MEMBER, NULL), 0);
	assert_verified(COPY, 500);
	assert_int_equal(pair_find(pair, COPY, "fourth"), 42);
	assert_int_equal(arrival_of(499), place);
}

/* --- damage and wrong views ------------------------------------------------------------------- */

/* Append a state entry of an empty view, whose hash may be damaged. */
static int append_state_body(struct catalog_txn *txn, void *arg)
{
	struct catalog_entry state = {.kind = CATALOG_ENTRY_STATE, .prev = CATALOG_ENTRY_PREV_NONE};
	struct catalog_buffer body = {0}, bytes = {0};
	struct catalog_log_batch *batch;
	struct catalog_log_entry entry;

	assert_int_equal(catalog_entry_encode_state(&(struct catalog_state){0}, &body), 0);
	state.body = catalog_buffer_span(&body);
	assert_int_equal(catalog_entry_encode(&state, &bytes), 0);
	catalog_log_entry_read(catalog_buffer_span(&bytes), &entry);
	entry.leaf.bytes[0] ^= *(const bool *)arg;
	assert_int_equal(catalog_log_batch_new(txn, CATALOG_LOG_BATCH_ROOT_LATER, &batch), 0);
	assert_int_equal(catalog_log_batch_append(batch, member(), &entry, 1), 0);
	assert_int_equal(catalog_log_batch_finish(batch), 0);
	catalog_log_batch_free(batch);
	catalog_buffer_close(&body);
	catalog_buffer_close(&bytes);
	return 0;
}

static void test_an_entry_that_does_not_match_its_hash_is_not_sent(void **)
{
	struct catalog_buffer wire = {0};
	struct catalog_txn *txn;

	assert_int_equal(
		catalog_store_write(pair->stores[MEMBER], append_state_body, &(bool){true}), 0);
	txn = begin(MEMBER);
	for (unsigned packing = 0; packing <= CATALOG_CHUNK_KEPT; packing++)
		assert_int_equal(catalog_chunk_make_as(txn, PAIR_SELF, 0, 1, 1,
						       &(struct catalog_chunk_form){
							       .bytes_max = CATALOG_CHUNK_BYTES_MAX,
							       .packing = packing},
						       &wire, NULL),
				 -EIO);
	catalog_store_end(txn);
	catalog_buffer_close(&wire);
}

/* The member's first checkpoint has a wrong view root.  Returns its only chunk. */
static struct catalog_chunk *sign_wrong_view(void)
{
	struct pair_news news = {.checkpoint.size = 1};

	assert_int_equal(
		catalog_store_write(pair->stores[MEMBER], append_state_body, &(bool){false}), 0);
	news.checkpoint.root = pair_status(pair, MEMBER).root;
	catalog_checkpoint_origin(catalog_charter_federation(pair->charter), member()->name,
				  news.checkpoint.origin);
	assert_int_equal(catalog_checkpoint_sign(&news.checkpoint, &pair->secret, &news.note), 0);
	assert_int_equal(pair_hear(pair, MEMBER, &news), 0);
	assert_int_equal(extend(MEMBER, NULL), -EPROTO);
	return make_chunk(MEMBER, 0, 1, NULL);
}

static int mark_body(struct catalog_txn *txn, void *is_final)
{
	return *(const bool *)is_final ? catalog_recheck_mark_final(txn, PAIR_SELF)
				       : catalog_recheck_mark_view(txn, PAIR_SELF, 1);
}

static int recheck_body(struct catalog_txn *txn, void *arg)
{
	const struct pair_news *news = arg;

	return catalog_recheck_target(txn, PAIR_SELF, &news->checkpoint,
				      catalog_buffer_span(&news->note));
}

static int recheck(bool is_final)
{
	struct pair_news news = pair_news(pair, MEMBER);
	int r;

	assert_int_equal(catalog_store_write(pair->stores[COPY], mark_body, &is_final), 0);
	assert_int_equal(pair_status(pair, COPY).health, CATALOG_LOG_BROKEN);
	r = catalog_store_write(pair->stores[COPY], recheck_body, &news);
	catalog_buffer_close(&news.note);
	return r;
}

static void test_a_larger_checkpoint_clears_only_the_mark_of_a_wrong_view(void **)
{
	struct catalog_chunk *chunk = sign_wrong_view();

	assert_int_equal(catalog_chunk_commit_fails_view(pair->stores[COPY], pair->charter, chunk),
			 1);
	chunk->entries[0].prev = 0; /* which breaks another rule */
	assert_int_equal(catalog_chunk_commit_fails_view(pair->stores[COPY], pair->charter, chunk),
			 0);
	catalog_chunk_free(chunk);
	assert_int_equal(recheck(false), -EROFS); /* it is the same checkpoint */
	pair_publish(pair, 0, 5, "first", 100);
	assert_int_equal(recheck(true), -EROFS);
	assert_int_equal(recheck(false), 0);
	assert_int_equal(pair_pull(pair, MEMBER, COPY, 1, NULL), 0);
	assert_verified(COPY, 5);
}

static void test_a_wrong_view_before_the_target_sets_no_mark(void **)
{
	catalog_chunk_free(sign_wrong_view());
	pair_publish(pair, 0, 5, "first", 100);
	assert_int_equal(pair_pull(pair, MEMBER, COPY, 1, NULL), -EPROTO);
	assert_int_equal(catalog_store_write(pair->stores[COPY], mark_body, &(bool){false}), 0);
	assert_int_equal(pair_pull(pair, MEMBER, COPY, 1, NULL), 0);
	assert_verified(COPY, 5);
}

/* --- the decoder ------------------------------------------------------------------------------ */

/* A chunk of leaves 8 to 15: an entry, a hash, two entries, and a subtree of four. */
static void encode(const struct catalog_buffer *holes, struct catalog_buffer *wire)
{
	static const uint8_t frame[] = {0x98, 3, PAIR_SELF, 16, 3, 8, 0x90}, entry[] = {0xc4, 1, 0};
	struct catalog_buffer items = {0};
	const uint8_t hash[32] = {0};
	int r = catalog_pack_array(&items, 5);

	for (unsigned i = 0; i < 5; i++)
		r |= i == 1 || i == 4 ? catalog_pack_array(&items, 2) ||
						catalog_pack_number(&items, i / 2) ||
						catalog_pack_bin(&items, hash, sizeof hash)
				      : catalog_buffer_append(&items, entry, sizeof entry);
	assert_false(r || catalog_buffer_append(wire, frame, sizeof frame) ||
		     catalog_buffer_append(wire, holes->bytes, holes->len) ||
		     catalog_pack_array(wire, 2) || catalog_pack_number(wire, 0) ||
		     catalog_pack_bin(wire, items.bytes, items.len));
	catalog_buffer_close(&items);
}

/* Returns whether the holes are valid for that chunk. */
static bool make_holes(struct gossip_random *random, struct catalog_buffer *holes,
		       uint64_t *ret_end)
{
	static const struct {
		const char *bytes;
		size_t len;
	} ids[] = {{"rice", 4}, {"\xe7\xb1\xb3", 3}, {"", 0}, {"a\0b", 3}, {"\xff", 1}};
	uint32_t count = (uint32_t)gossip_random_below(random, 4);
	bool is_valid = count > 0;

	*ret_end = 0;
	assert_int_equal(catalog_pack_array(holes, 2 * count), 0);
	for (uint32_t i = 0; i < count; i++) {
		uint64_t index = 7 + gossip_random_below(random, 10);
		size_t id = gossip_random_below(random, gossip_random_below(random, 4) > 0 ? 2 : 5);

		assert_false(catalog_pack_number(holes, index) ||
			     catalog_buffer_append(holes, &(uint8_t){(uint8_t)(0xa0 | ids[id].len)},
						   1) ||
			     catalog_buffer_append(holes, ids[id].bytes, ids[id].len));
		is_valid &=
			id < 2 && index >= *ret_end && (index == 9 || (index >= 12 && index < 16));
		*ret_end = index + 1;
	}
	return is_valid;
}

static void assert_consistent(const struct catalog_chunk *chunk)
{
	assert_int_equal(chunk->has_holes, chunk->hole_count > 0);
	for (size_t i = 0; i < chunk->hole_count; i++) {
		assert_in_range(chunk->holes[i].index,
				i > 0 ? chunk->holes[i - 1].index + 1 : chunk->from, chunk->to - 1);
		for (size_t k = 0; k < chunk->item_count; k++)
			assert_false(chunk->items[k].at == chunk->holes[i].index &&
				     chunk->items[k].entry != NULL);
	}
}

static void test_the_decoder_accepts_exactly_the_valid_holes(void **)
{
	const char *given = getenv("HOLES_SEED");
	struct gossip_random random = {given != NULL ? strtoull(given, NULL, 10) : 1};
	unsigned valid = 0;

	print_message("HOLES_SEED=%llu\n", (unsigned long long)random.state);
	for (unsigned round = 0; round < 20000; round++) {
		struct catalog_buffer holes = {0}, wire = {0};
		struct catalog_chunk *chunk = NULL, *changed = NULL;
		uint64_t end, found;
		bool is_valid = make_holes(&random, &holes, &end);

		encode(&holes, &wire);
		assert_int_equal(catalog_chunk_new(catalog_buffer_span(&wire), &chunk),
				 is_valid ? 0 : -EBADMSG);
		if (is_valid) {
			assert_consistent(chunk);
			assert_int_equal(
				catalog_chunk_holes_end(catalog_buffer_span(&wire), &found), 0);
			assert_int_equal(found, end);
			valid++;
		}
		wire.bytes[gossip_random_below(&random, 8 + holes.len)] ^=
			(uint8_t)(1u << gossip_random_below(&random, 8));
		if (catalog_chunk_new(catalog_buffer_span(&wire), &changed) == 0)
			assert_consistent(changed);
		catalog_chunk_free(chunk);
		catalog_chunk_free(changed);
		catalog_buffer_close(&holes);
		catalog_buffer_close(&wire);
	}
	assert_true(valid > 1000);
}

#define HOLES_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/holes", HOLES_TEST(test_a_hole_passes_from_node_to_node_after_pruning),
	  HOLES_TEST(test_a_mass_erasure_fits_into_chunks),
	  HOLES_TEST(test_merged_subtrees_carry_their_holes),
	  HOLES_TEST(test_a_signer_withdraws_only_erased_holes),
	  HOLES_TEST(test_a_signer_erases_a_reason_again),
	  HOLES_TEST(test_a_revoked_erasure_outlasts_a_second_cut_off),
	  HOLES_TEST(test_a_revoked_erasure_spares_only_the_later_version),
	  HOLES_TEST(test_an_earlier_cut_off_limits_a_revoked_erasure),
	  HOLES_TEST(test_a_node_that_joined_after_the_erasure_infers_the_hole),
	  HOLES_TEST(test_no_hole_is_inferred_without_the_signed_view),
	  HOLES_TEST(test_a_copy_that_has_pruned_the_cut_off_keeps_its_listings),
	  HOLES_TEST(test_a_suspended_key_is_remembered_after_pruning),
	  HOLES_TEST(test_a_forged_hole_is_refused_without_breaking_the_log),
	  HOLES_TEST(test_a_replacement_fills_a_false_hole_and_makes_none),
	  HOLES_TEST(test_an_unverified_hole_lets_no_current_text_be_pruned),
	  HOLES_TEST(test_a_hole_disguises_no_erasure),
	  HOLES_TEST(test_a_subtree_takes_the_place_of_unchecked_hashes),
	  HOLES_TEST(test_a_pruned_subtree_hides_no_other_history),
	  HOLES_TEST(test_a_replacement_keeps_the_entries_before_the_difference),
	  HOLES_TEST(test_an_entry_that_does_not_match_its_hash_is_not_sent),
	  HOLES_TEST(test_a_larger_checkpoint_clears_only_the_mark_of_a_wrong_view),
	  HOLES_TEST(test_a_wrong_view_before_the_target_sets_no_mark),
	  HOLES_TEST(test_the_decoder_accepts_exactly_the_valid_holes))
