/* A routine rotation keeps the entries that the store signed itself, and no others.  Pruning waits
 * for pending cut-offs. */
#include "tests/test.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <sodium.h>

#include "catalog/ledger/council/beyond.h"
#include "catalog/ledger/council/beyond_return.h"
#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/council/cut_off.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/council/revoked.h"
#include "catalog/ledger/log/charter_lines.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/search/index/subscriber.h"
#include "catalog/upkeep/audit.h"
#include "tests/catalog/pair.h"

#define TIME_S  1000
#define CUT_OFF 4 /* three listings and a state entry */

enum { OWN, PEER, FRESH };

static const uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
static struct pair *pair;
static struct catalog_secret next;
static struct catalog_key next_key;
static struct catalog_buffer body; /* of the rotation at CUT_OFF */

static const struct catalog_member *member(void)
{
	return catalog_charter_member(pair->charter, PAIR_SELF);
}

static void pull(size_t from, size_t to)
{
	assert_int_equal(pair_pull(pair, from, to, 0, NULL), 0);
}

static uint64_t record(const struct catalog_key *key)
{
	uint64_t size;

	assert_int_equal(
		catalog_rotation_begin(pair->stores[OWN], pair->charter, PAIR_SELF, key, &size), 0);
	return size;
}

static int set_up(void **state)
{
	static const uint8_t seed[32] = {7};
	struct catalog_change change = {.verb = CATALOG_CHANGE_ROTATE};
	struct catalog_buffer changes = {0};
	struct pair_news news;

	(void)state;
	pair = pair_new();
	crypto_sign_seed_keypair(next_key.bytes, next.bytes, seed);
	pair_publish(pair, 0, 3, "first", TIME_S);
	pull(OWN, PEER);
	news = pair_news(pair, OWN);
	change.as.move.member = PAIR_SELF;
	change.as.move.key = next_key;
	change.as.move.line = (struct catalog_line){.size = CUT_OFF,
						    .root = news.checkpoint.root,
						    .note = catalog_buffer_span(&news.note)};
	assert_int_equal(catalog_change_encode(&change, &changes), 0);
	assert_int_equal(catalog_amendment_write(1, catalog_charter_head(pair->charter), TIME_S,
						 catalog_buffer_span(&changes), 1, &body),
			 0);
	catalog_buffer_close(&changes);
	catalog_buffer_close(&news.note);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	pair_free(pair);
	catalog_buffer_close(&body);
	return 0;
}

static void audit(size_t store)
{
	struct catalog_audit_finding finding;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[store], &txn), 0);
	assert_int_equal(catalog_audit_log(txn, pair->charter, member(), NULL, NULL, &finding), 0);
	catalog_store_end(txn);
	assert_string_equal(finding.text, "");
}

static int apply(struct catalog_txn *txn, void *arg)
{
	return catalog_charter_lines_apply(txn, arg);
}

static struct catalog_charter *amend(void)
{
	struct catalog_hash hash;
	struct catalog_buffer bytes = {0};
	struct catalog_signature signature;
	struct catalog_charter *amended;

	catalog_hash_of(body.bytes, body.len, &hash);
	catalog_amendment_sign(&hash, &pair->secret, &signature);
	assert_int_equal(
		catalog_amendment_encode(catalog_buffer_span(&body), &signature, 1, &bytes), 0);
	assert_int_equal(
		catalog_charter_amend(pair->charter, catalog_buffer_span(&bytes), &amended, NULL),
		0);
	catalog_buffer_close(&bytes);
	return amended;
}

/* Every store adopts the rotation, and is then reopened. */
static void adopt(void)
{
	struct catalog_beyond_cause cause = {.number = 1, .time_s = TIME_S};

	catalog_charter_replace(pair->charter, amend());
	cause.hash = *catalog_charter_head(pair->charter);
	pair->secret = next;
	for (size_t i = 0; i < PAIR_STORES; i++) {
		assert_int_equal(
			catalog_beyond_write(pair->stores[i], apply, pair->charter, &cause), 0);
		catalog_store_close(pair->stores[i]);
		assert_int_equal(catalog_store_open(pair->dirs[i], 1, &catalog_index_subscriber,
						    &pair->stores[i]),
				 0);
		audit(i);
	}
}

static struct catalog_publisher *new_publisher(void)
{
	struct catalog_publisher *publisher;

	assert_int_equal(catalog_publisher_new(pair->stores[OWN], pair->charter, PAIR_SELF,
					       &pair->secret, &publisher),
			 0);
	return publisher;
}

/* The new key signs, and both the peer and an empty store accept the log. */
static void finish(void)
{
	struct catalog_publisher *publisher = new_publisher();

	assert_int_equal(catalog_publisher_finish_rotation(publisher, TIME_S, salt), 0);
	catalog_publisher_free(publisher);
	audit(OWN);
	for (size_t i = PEER; i <= FRESH; i++) {
		pull(OWN, i);
		pair_assert_equal(pair, OWN, i);
		audit(i);
	}
}

/* Between two calls, pair_publish() and pair_withdraw() write to the peer's store. */
static void swap_signer(void)
{
	struct catalog_store *own = pair->stores[OWN];

	pair->stores[OWN] = pair->stores[PEER];
	pair->stores[PEER] = own;
}

static size_t count_revoked(void)
{
	struct catalog_revoked revoked;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(pair->stores[OWN], &txn), 0);
	assert_int_equal(catalog_revoked_find(txn, pair->charter, PAIR_SELF, false, &revoked), 0);
	catalog_store_end(txn);
	free(revoked.changes);
	return revoked.count;
}

static size_t prune(size_t store, int64_t now_s)
{
	size_t count;

	assert_int_equal(
		catalog_cut_off_prune(pair->stores[store], pair->charter, now_s, now_s, &count), 0);
	return count;
}

static void test_own_entries_are_kept(void **state)
{
	(void)state;
	assert_int_equal(record(&next_key), CUT_OFF);
	pair_publish(pair, 2, 2, "own", TIME_S);
	assert_int_equal(record(&next_key), CUT_OFF + 3); /* the first proposal stays valid */
	pair_withdraw(pair, 0, true, TIME_S);
	pull(OWN, PEER);
	adopt();
	assert_int_equal(pair_status(pair, OWN).target_size, CUT_OFF);
	assert_int_equal(pair_status(pair, PEER).size, CUT_OFF);
	assert_int_equal(count_revoked(), 0);
	finish();
	assert_int_equal(pair_status(pair, OWN).target_size, CUT_OFF + 5);
	assert_int_equal(pair_find(pair, FRESH, "own"), 2);
	assert_int_equal(pair_find(pair, FRESH, "first"), 1);
}

static void test_a_batch_signs_the_kept_tree_first(void **state)
{
	struct catalog_buffer note = {0};
	struct catalog_txn *txn;

	(void)state;
	record(&next_key);
	pair_publish(pair, 3, 1, "own", TIME_S);
	adopt();
	pair_publish(pair, 4, 1, "own", TIME_S);
	assert_int_equal(catalog_store_begin(pair->stores[OWN], &txn), 0);
	assert_int_equal(catalog_log_checkpoint_at(txn, PAIR_SELF, CUT_OFF + 2, &note), 0);
	catalog_store_end(txn);
	catalog_buffer_close(&note);
	finish();
	assert_int_equal(pair_find(pair, FRESH, "own"), 2);
}

static int switch_branch(struct catalog_txn *txn, void *arg)
{
	return catalog_charter_lines_turn(txn, pair->charter, arg);
}

static void test_a_rotation_at_size_0_survives_a_change_of_branch(void **state)
{
	struct catalog_change change = {.verb = CATALOG_CHANGE_ROTATE,
					.as.move = {.member = PAIR_SELF, .key = next_key}};
	struct catalog_store *store = pair->stores[FRESH];
	struct catalog_buffer changes = {0};
	struct catalog_charter *other;

	(void)state;
	pair->stores[FRESH] = pair->stores[OWN];
	pair->stores[OWN] = store;
	assert_int_equal(record(&next_key), 0);
	pair_publish(pair, 0, 2, "own", TIME_S);
	catalog_hash_of(NULL, 0, &change.as.move.line.root);
	assert_int_equal(catalog_change_encode(&change, &changes), 0);
	body.len = 0;
	assert_int_equal(catalog_amendment_write(1, catalog_charter_head(pair->charter), TIME_S,
						 catalog_buffer_span(&changes), 1, &body),
			 0);
	catalog_buffer_close(&changes);
	other = amend();
	assert_int_equal(catalog_store_write(store, switch_branch, other), 0);
	catalog_charter_replace(pair->charter, other);
	assert_int_equal(pair_status(pair, OWN).size, 3);
	assert_int_equal(pair_status(pair, OWN).target_size, 0);
	audit(OWN);
}

static void test_a_thiefs_entries_are_never_kept(void **state)
{
	(void)state;
	record(&next_key);
	pair_publish(pair, 3, 2, "own", TIME_S);
	pull(OWN, PEER);
	swap_signer();
	pair_publish(pair, 0, 1, "forged", TIME_S);
	swap_signer();
	pull(PEER, OWN);
	pair_publish(pair, 3, 1, "later", TIME_S);
	adopt();
	finish();
	assert_int_equal(pair_status(pair, OWN).size, CUT_OFF + 3);
	assert_int_equal(pair_find(pair, FRESH, "own"), 2);
	assert_int_equal(pair_find(pair, FRESH, "forged"), 0);
	assert_int_equal(count_revoked(), 2);
}

static void test_a_thiefs_erasure_does_not_block_peers(void **state)
{
	(void)state;
	record(&next_key);
	pair_publish(pair, 3, 2, "own", TIME_S);
	pull(OWN, PEER);
	swap_signer();
	pair_withdraw(pair, 3, true, TIME_S);
	swap_signer();
	pull(PEER, OWN);
	adopt();
	finish();
	assert_int_equal(pair_find(pair, FRESH, "own"), 1);
}

static void test_only_the_recorded_key_and_cut_off_count(void **state)
{
	(void)state;
	record(&next_key);
	assert_int_equal(catalog_rotation_cancel(pair->stores[OWN], member()), 0);
	record(&(struct catalog_key){{1}});
	pair_publish(pair, 3, 1, "own", TIME_S);
	record(&next_key);
	pair_publish(pair, 4, 1, "own", TIME_S);
	adopt();
	assert_int_equal(pair_status(pair, OWN).size, CUT_OFF);
	assert_int_equal(count_revoked(), 2);
}

static int yield(struct catalog_txn *txn, void *checkpoint)
{
	return catalog_rotation_yield(txn, pair->charter, PAIR_SELF, checkpoint);
}

/* As after a restore: the new key has continued the log in a store without the record. */
static void test_a_checkpoint_by_the_new_key_prevails(void **state)
{
	struct pair_news news;

	(void)state;
	record(&next_key);
	pair_publish(pair, 3, 2, "own", TIME_S);
	adopt();
	swap_signer();
	pair_publish(pair, 5, 1, "elsewhere", TIME_S);
	swap_signer();
	news = pair_news(pair, PEER);
	assert_int_equal(catalog_store_write(pair->stores[OWN], yield, &news.checkpoint), 0);
	catalog_buffer_close(&news.note);
	pull(PEER, OWN);
	pair_assert_equal(pair, OWN, PEER);
	audit(OWN);
	assert_int_equal(count_revoked(), 2);
}

static int turn(struct catalog_txn *txn, void *to)
{
	return catalog_charter_lines_turn(txn, pair->charter, to);
}

static void test_a_discarded_rotation_can_be_adopted_again(void **state)
{
	struct catalog_secret old = pair->secret;
	struct catalog_charter *before;

	(void)state;
	record(&next_key);
	pair_publish(pair, 3, 1, "own", TIME_S);
	adopt();
	assert_int_equal(catalog_charter_as_of(pair->charter, 0, &before), 0);
	assert_int_equal(catalog_store_write(pair->stores[OWN], turn, before), 0);
	catalog_charter_replace(pair->charter, before);
	assert_int_equal(catalog_beyond_return_all(pair->stores[OWN], pair->charter), 0);
	pair->secret = old;
	pair_publish(pair, 4, 1, "own", TIME_S);
	adopt();
	finish();
	assert_int_equal(pair_find(pair, FRESH, "own"), 2);
}

static void test_a_rotation_keeps_the_entries_that_its_rival_revoked(void **state)
{
	struct catalog_buffer rotation = body, changes = {0};
	struct catalog_charter *rotated = amend(), *suspended;
	struct catalog_change change = {.verb = CATALOG_CHANGE_SUSPEND};
	struct catalog_charter_line line;
	char why[CATALOG_CHANGE_WHY_BYTES];

	(void)state;
	assert_int_equal(catalog_charter_line(rotated, PAIR_SELF, CATALOG_CHARTER_NEWEST, &line),
			 0);
	change.as.move.member = PAIR_SELF;
	change.as.move.line = (struct catalog_line){line.size, line.root, line.note};
	assert_int_equal(catalog_change_encode(&change, &changes), 0);
	body = (struct catalog_buffer){0};
	assert_int_equal(catalog_amendment_write(1, catalog_charter_head(pair->charter), TIME_S,
						 catalog_buffer_span(&changes), 1, &body),
			 0);
	suspended = amend();
	record(&next_key);
	pair_publish(pair, 3, 2, "own", TIME_S);
	assert_int_equal(catalog_charter_store_take(pair->stores[OWN], pair->charter,
						    catalog_charter_amendment(suspended, 1), why),
			 0);
	assert_int_equal(count_revoked(), 2);
	assert_int_equal(catalog_charter_store_replace(pair->stores[OWN], pair->charter,
						       catalog_charter_amendment(rotated, 1), why),
			 0);
	assert_int_equal(count_revoked(), 0);
	pair->secret = next;
	finish();
	assert_int_equal(pair_find(pair, FRESH, "own"), 2);
	catalog_charter_free(rotated);
	catalog_charter_free(suspended);
	catalog_buffer_close(&rotation);
	catalog_buffer_close(&changes);
}

/* Only the member knows of a rotation file, so its peer prunes. */
static void test_a_rotation_file_outlasts_the_retention_period(void **state)
{
	struct catalog_span bytes = catalog_buffer_span(&body);
	char why[CATALOG_CHANGE_WHY_BYTES];

	(void)state;
	record(&next_key);
	pair_publish(pair, 0, 1, "own", TIME_S);
	pull(OWN, PEER);
	assert_int_equal(prune(OWN, TIME_S + 1), 0);
	assert_int_equal(prune(PEER, TIME_S + 1), 2);
	for (size_t i = 0; i < PAIR_STORES; i++)
		assert_int_equal(catalog_cut_off_check(pair->stores[i], pair->charter, bytes, why),
				 i == PEER ? -ENODATA : 0);
	assert_non_null(strstr(why, "moh has been pruned at the cut-off (size 4)"));
	adopt();
	finish();
	assert_int_equal(pair_find(pair, PEER, "own"), 1);
	assert_true(prune(OWN, TIME_S + 1) > 0);
	assert_int_equal(pair_status(pair, OWN).kept, CUT_OFF);
}

static void test_a_motion_suspends_pruning_until_it_expires(void **state)
{
	struct catalog_publisher *publisher = new_publisher();
	enum catalog_publisher_outcome outcome;
	struct catalog_buffer motion = {0};

	(void)state;
	assert_int_equal(catalog_motion_encode(catalog_buffer_span(&body), TIME_S + 10, &motion),
			 0);
	assert_int_equal(catalog_publisher_append(publisher, CATALOG_ENTRY_MOTION, "0",
						  catalog_buffer_span(&motion), TIME_S, salt,
						  &outcome),
			 0);
	assert_int_equal(catalog_publisher_flush(publisher, TIME_S, salt), 0);
	catalog_publisher_free(publisher);
	catalog_buffer_close(&motion);
	pull(OWN, PEER);
	assert_int_equal(prune(PEER, TIME_S + 9), 0);
	assert_int_equal(prune(PEER, TIME_S + 11), 1);
}

static int check_cut_offs(struct catalog_txn *txn, void *charter)
{
	return catalog_charter_lines_check(txn, charter, PAIR_SELF, 0);
}

static void test_another_history_cannot_pass_the_cut_off(void **state)
{
	struct catalog_charter *amended = amend();
	struct pair rival = *pair;

	(void)state;
	rival.stores[OWN] = pair->stores[FRESH];
	pair_publish(&rival, 0, CUT_OFF + 1, "other", TIME_S);
	assert_int_equal(catalog_store_write(pair->stores[OWN], check_cut_offs, amended), 0);
	assert_int_equal(catalog_store_write(rival.stores[OWN], check_cut_offs, amended), -EPROTO);
	catalog_charter_free(amended);
}

#define TEST(function) cmocka_unit_test_setup_teardown(function, set_up, tear_down)

TEST_MAIN("catalog/cut_off", TEST(test_own_entries_are_kept),
	  TEST(test_a_rotation_at_size_0_survives_a_change_of_branch),
	  TEST(test_a_batch_signs_the_kept_tree_first), TEST(test_a_thiefs_entries_are_never_kept),
	  TEST(test_a_thiefs_erasure_does_not_block_peers),
	  TEST(test_only_the_recorded_key_and_cut_off_count),
	  TEST(test_a_checkpoint_by_the_new_key_prevails),
	  TEST(test_a_discarded_rotation_can_be_adopted_again),
	  TEST(test_a_rotation_keeps_the_entries_that_its_rival_revoked),
	  TEST(test_a_rotation_file_outlasts_the_retention_period),
	  TEST(test_a_motion_suspends_pruning_until_it_expires),
	  TEST(test_another_history_cannot_pass_the_cut_off))
