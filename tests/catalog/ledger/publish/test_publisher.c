#include "tests/catalog/council.h"
#include "tests/founder.h"
#include "tests/scratch.h"
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/erased.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/row.h"
#include "catalog/ledger/publish/publisher.h"

#define SELF 5

struct fixture {
	char dir[SCRATCH_BYTES];
	struct catalog_store *store;
	struct catalog_secret secret;
	struct catalog_charter *charter;
	struct catalog_publisher *publisher;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
};

static int set_up(void **state)
{
	struct fixture *f = calloc(1, sizeof *f);
	struct catalog_member member = {.index = SELF,
					.name = "nbs",
					.title = "Bureau",
					.country = "KE",
					.sector = "statistics"};
	static const uint8_t seed[32] = {4};

	assert_non_null(f);
	*state = f;
	crypto_sign_seed_keypair(member.key.bytes, f->secret.bytes, seed);
	f->charter = founder_charter("Test", &member, 1, &f->secret);
	assert_non_null(f->charter);
	f->store = scratch_store(f->dir, 1);
	return catalog_publisher_new(f->store, f->charter, SELF, &f->secret, &f->publisher);
}

static int tear_down(void **state)
{
	struct fixture *f = *state;

	catalog_publisher_free(f->publisher);
	catalog_charter_free(f->charter);
	scratch_end(f->dir, f->store);
	free(f);
	return 0;
}

static enum catalog_publisher_outcome put(struct fixture *f, const char *id, const char *title)
{
	struct catalog_value *listing = catalog_value_new_map(), *titles = catalog_value_new_map();
	enum catalog_publisher_outcome outcome = CATALOG_PUBLISHER_NEW;

	f->salt[0]++;
	assert_int_equal(catalog_value_set(titles, "en", catalog_value_new_string(title)), 0);
	assert_int_equal(catalog_value_set(listing, "title", titles), 0);
	assert_int_equal(
		catalog_publisher_put(f->publisher, id, listing, 1795511520, f->salt, &outcome), 0);
	catalog_value_free(listing);
	return outcome;
}

static void flush(struct fixture *f)
{
	assert_int_equal(catalog_publisher_flush(f->publisher, 1795511520, f->salt), 0);
}

static struct catalog_log_status status_of(struct fixture *f)
{
	struct catalog_log_status status;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	assert_int_equal(catalog_log_status(txn, SELF, &status), 0);
	catalog_store_end(txn);
	return status;
}

static int needs_state(struct fixture *f, const struct catalog_charter *charter, int64_t now_s)
{
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	r = catalog_publisher_needs_state(txn, charter, SELF, now_s);
	catalog_store_end(txn);
	return r;
}

static int date_other_log(struct catalog_txn *txn, void *time_s)
{
	struct catalog_log_status status = {.size = 1, .kept = 1, .target_size = 1};

	status.time_s = *(int64_t *)time_s;
	return catalog_log_row_put(txn, SELF + 1, &status);
}

static void test_a_future_date_needs_a_state_unless_the_clock_is_behind(void **state)
{
	struct fixture *f = *state;
	struct catalog_member members[2] = {
		*catalog_charter_member(f->charter, SELF),
		{.index = SELF + 1, .name = "uni", .title = "U", .country = "KE", .sector = "statistics"}};
	struct catalog_secret secret;
	struct catalog_charter *both;
	int64_t now_s = 1795511520 - CATALOG_ARRIVAL_SKEW_S - 1, other_s = 1795511520;

	crypto_sign_seed_keypair(members[1].key.bytes, secret.bytes, (const uint8_t[32]){9});
	both = founder_charter("Test", members, 2, &f->secret);
	assert_non_null(both);
	assert_int_equal(needs_state(f, both, now_s), 0);
	put(f, "rice", "Rice");
	flush(f);
	assert_int_equal(needs_state(f, both, now_s + 1), 0);
	assert_int_equal(needs_state(f, both, now_s), 1);
	assert_int_equal(catalog_store_write(f->store, date_other_log, &other_s), 0);
	assert_int_equal(needs_state(f, both, now_s), 0);
	assert_int_equal(catalog_store_write(f->store, date_other_log, &now_s), 0);
	assert_int_equal(needs_state(f, both, now_s), 1);
	assert_int_equal(catalog_publisher_sign_state(f->publisher, now_s, f->salt), 0);
	assert_int_equal(needs_state(f, both, now_s), 0);
	assert_int_equal(status_of(f).target_size, 3);
	catalog_charter_free(both);
}

static int date_hosted_logs(struct catalog_txn *txn, void *time_s)
{
	struct catalog_log_status status = {
		.size = 1, .kept = 1, .target_size = 1, .time_s = *(int64_t *)time_s};
	int r = catalog_log_row_put(txn, SELF + 2, &status);

	return r == 0 ? catalog_log_row_put(txn, SELF + 3, &status) : r;
}

static void test_the_members_of_a_host_do_not_outvote_other_clocks(void **state)
{
	struct fixture *f = *state;
	struct catalog_member members[4] = {*catalog_charter_member(f->charter, SELF)};
	int64_t ahead_s = 1795511520, now_s = ahead_s - CATALOG_ARRIVAL_SKEW_S - 1;
	struct catalog_charter *all;

	for (uint8_t i = 1; i < 4; i++) {
		struct catalog_secret secret;

		members[i] = (struct catalog_member){
			.index = SELF + i, .title = "M", .country = "KE", .sector = "statistics"};
		snprintf(members[i].name, sizeof members[i].name, "m%u", i);
		crypto_sign_seed_keypair(members[i].key.bytes, secret.bytes,
					 (const uint8_t[32]){9, i});
	}
	members[1].node_count = 1;
	members[1].nodes[0].bytes[0] = 9;
	all = founder_charter("Test", members, 4, &f->secret);
	assert_non_null(all);
	put(f, "rice", "Rice");
	flush(f);
	assert_int_equal(catalog_store_write(f->store, date_hosted_logs, &ahead_s), 0);
	assert_int_equal(catalog_store_write(f->store, date_other_log, &now_s), 0);
	assert_int_equal(needs_state(f, all, now_s), 1);
	assert_int_equal(catalog_store_write(f->store, date_other_log, &ahead_s), 0);
	assert_int_equal(needs_state(f, all, now_s), 0);
	catalog_charter_free(all);
}

/* Record that the first entry, which puts "rice", has lost its text. */
static int lose_rice(struct catalog_txn *txn, void *is_received)
{
	struct catalog_erased erased = {
		.prev = CATALOG_ENTRY_PREV_NONE, .id = "rice", .is_received = *(bool *)is_received};

	catalog_entry_thing(CATALOG_ENTRY_PUT, erased.id, &erased.thing);
	return catalog_erased_put(txn, SELF, 0, &erased);
}

static void test_an_erasure_without_a_cut_off_is_repeated_once(void **state)
{
	struct fixture *f = *state;
	int64_t now_s = 1795511520;

	put(f, "rice", "Rice");
	put(f, "oats", "Oats");
	flush(f);
	assert_int_equal(catalog_store_write(f->store, lose_rice, &(bool){true}), 0);
	assert_int_equal(needs_state(f, f->charter, now_s), 0); /* only a peer says so */
	assert_int_equal(catalog_store_write(f->store, lose_rice, &(bool){false}), 0);
	assert_int_equal(needs_state(f, f->charter, now_s), 1);
	assert_int_equal(catalog_publisher_sign_state(f->publisher, now_s, f->salt), 0);
	assert_int_equal(status_of(f).live, 1);
	assert_int_equal(needs_state(f, f->charter, now_s), 0);
}

/* Store the states of logs 0 and 1. */
static int put_states(struct catalog_txn *txn, void *arg)
{
	const struct catalog_log_status *logs = arg;
	int r = catalog_log_row_put(txn, 0, &logs[0]);

	return r == 0 ? catalog_log_row_put(txn, 1, &logs[1]) : r;
}

/* Whether member 0 needs a state at time 1000, if the logs have these states. */
static int needs_state_with(struct fixture *f, const struct catalog_charter *charter,
			    struct catalog_log_status own, struct catalog_log_status other)
{
	struct catalog_log_status logs[2] = {own, other};
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_write(f->store, put_states, logs), 0);
	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	r = catalog_publisher_needs_state(txn, charter, 0, 1000);
	catalog_store_end(txn);
	return r;
}

static void test_a_future_attestation_counts_as_a_future_date(void **state)
{
	struct catalog_log_status right = {.size = 1, .kept = 1, .target_size = 1, .time_s = 1000};
	struct catalog_log_status ahead = right;
	static struct council c;

	council_open(&c, 1, 1);
	ahead.attested_s = 1000 + CATALOG_ARRIVAL_SKEW_S;
	assert_int_equal(needs_state_with(*state, c.charter, ahead, right), 0);
	ahead.attested_s++;
	assert_int_equal(needs_state_with(*state, c.charter, ahead, right), 1);
	assert_int_equal(needs_state_with(*state, c.charter, ahead, ahead), 0);
	council_close(&c);
}

static void test_a_faulty_log_confirms_no_date_and_needs_no_state(void **state)
{
	struct catalog_log_status ahead = {.size = 1, .kept = 1, .target_size = 1, .time_s = 9000};
	struct catalog_log_status forked = ahead;
	static struct council c;

	council_open(&c, 1, 1);
	forked.health = CATALOG_LOG_FORKED;
	assert_int_equal(needs_state_with(*state, c.charter, ahead, forked), 1);
	assert_int_equal(needs_state_with(*state, c.charter, forked, forked), 0);
	council_close(&c);
}

static void test_a_suspended_log_confirms_no_date(void **state)
{
	struct catalog_log_status ahead = {.size = 1, .kept = 1, .target_size = 1, .time_s = 9000};
	static struct council c;

	council_open(&c, 1, 1);
	assert_int_equal(needs_state_with(*state, c.charter, ahead, ahead), 0);
	council_move(&c, CATALOG_CHANGE_SUSPEND, 1, COUNCIL_SIGNERS + 1, 1, 0);
	assert_int_equal(council_amend(&c, 1), 0);
	assert_int_equal(needs_state_with(*state, c.charter, ahead, ahead), 1);
	council_close(&c);
}

/* Pretend that a checkpoint has announced one more entry. */
static int announce_entry(struct catalog_txn *txn, void *arg)
{
	struct catalog_log_status status;

	(void)arg;
	assert_int_equal(catalog_log_status(txn, SELF, &status), 0);
	status.target_size++;
	return catalog_log_row_put(txn, SELF, &status);
}

static void test_an_incomplete_log_needs_no_state(void **state)
{
	struct fixture *f = *state;

	put(f, "rice", "Rice");
	flush(f);
	assert_int_equal(needs_state(f, f->charter, 1000), 1);
	assert_int_equal(catalog_store_write(f->store, announce_entry, NULL), 0);
	assert_int_equal(needs_state(f, f->charter, 1000), 0);
}

static void test_what_is_flushed_is_signed(void **state)
{
	struct fixture *f = *state;
	char origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];
	struct catalog_checkpoint checkpoint;
	struct catalog_buffer note = {0};
	struct catalog_log_status status;
	struct catalog_txn *txn;

	assert_int_equal(put(f, "rice", "Rice"), CATALOG_PUBLISHER_NEW);
	assert_int_equal(status_of(f).size, 0);
	assert_int_equal(catalog_publisher_kept(f->publisher), 0);
	flush(f);
	assert_int_equal(catalog_publisher_kept(f->publisher), 1);
	assert_int_equal(status_of(f).size, 2); /* the put and the state */
	assert_int_equal(status_of(f).target_size, 2);
	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	assert_int_equal(catalog_log_checkpoint(txn, SELF, &note), 0);
	catalog_store_end(txn);
	catalog_checkpoint_origin(catalog_charter_federation(f->charter), "nbs", origin);
	assert_int_equal(catalog_checkpoint_verify(catalog_buffer_span(&note), origin,
						   &catalog_charter_member(f->charter, SELF)->key,
						   &checkpoint),
			 0);
	assert_int_equal(checkpoint.size, 2);
	status = status_of(f);
	assert_true(catalog_hash_equal(&checkpoint.root, &status.root));
	catalog_buffer_close(&note);
}

static void test_publishing_the_same_again_appends_nothing(void **state)
{
	struct fixture *f = *state;

	put(f, "rice", "Rice");
	put(f, "maize", "Maize");
	flush(f);
	assert_int_equal(put(f, "rice", "Rice"), CATALOG_PUBLISHER_UNCHANGED);
	assert_int_equal(put(f, "maize", "Maize"), CATALOG_PUBLISHER_UNCHANGED);
	flush(f);
	assert_int_equal(status_of(f).size, 3);
	assert_int_equal(put(f, "rice", "Rice, revised"), CATALOG_PUBLISHER_CHANGED);
	flush(f);
	assert_int_equal(status_of(f).size, 5); /* one put, one state */
	assert_int_equal(status_of(f).live, 2);
}

static void test_an_id_twice_in_one_run_keeps_the_newest(void **state)
{
	struct fixture *f = *state;

	assert_int_equal(put(f, "rice", "Rice"), CATALOG_PUBLISHER_NEW);
	assert_int_equal(put(f, "rice", "Rice, revised"), CATALOG_PUBLISHER_CHANGED);
	assert_int_equal(put(f, "rice", "Rice, revised"), CATALOG_PUBLISHER_UNCHANGED);
	flush(f);
	assert_int_equal(status_of(f).size, 4);
	assert_int_equal(status_of(f).live, 1);
}

static void test_a_withdrawn_listing_can_be_put_again(void **state)
{
	struct fixture *f = *state;

	put(f, "rice", "Rice");
	flush(f);
	assert_int_equal(catalog_publisher_withdraw(f->publisher, "rice",
						    CATALOG_PUBLISHER_WITHDRAW, "mistake", 9,
						    f->salt),
			 0);
	flush(f);
	assert_int_equal(status_of(f).live, 0);
	assert_int_equal(status_of(f).withdrawn, 1);
	assert_int_equal(catalog_publisher_withdraw(f->publisher, "rice",
						    CATALOG_PUBLISHER_WITHDRAW, NULL, 9, f->salt),
			 -ENOENT);
	assert_int_equal(catalog_publisher_withdraw(f->publisher, "maize",
						    CATALOG_PUBLISHER_WITHDRAW, NULL, 9, f->salt),
			 -ENOENT);
	assert_int_equal(put(f, "rice", "Rice"), CATALOG_PUBLISHER_NEW);
	flush(f);
	assert_int_equal(status_of(f).live, 1);
	assert_int_equal(status_of(f).withdrawn, 0);
}

static void test_a_long_run_is_cut_into_batches(void **state)
{
	struct fixture *f = *state;
	char id[32];

	for (unsigned i = 0; i < 4500; i++) {
		snprintf(id, sizeof id, "dataset-%u", i);
		assert_int_equal(put(f, id, id), CATALOG_PUBLISHER_NEW);
	}
	assert_true(status_of(f).size >= 1000); /* durable before the end; others may be, too */
	/* What it has waited for is kept, and no more than is there. */
	assert_in_range(catalog_publisher_kept(f->publisher), 999, status_of(f).live);
	flush(f);
	assert_int_equal(catalog_publisher_kept(f->publisher), 4500);
	assert_int_equal(status_of(f).size, 4505);
	assert_int_equal(status_of(f).live, 4500);
}

static void put_many(struct fixture *f, unsigned count)
{
	char id[32];

	for (unsigned i = 0; i < count; i++) {
		snprintf(id, sizeof id, "dataset-%u", i);
		assert_int_equal(put(f, id, id), CATALOG_PUBLISHER_NEW);
	}
}

static void test_an_id_of_a_batch_that_is_being_committed_is_found_there(void **state)
{
	struct fixture *f = *state;

	put_many(f, 1000); /* the last one closed a batch */
	assert_int_equal(put(f, "dataset-998", "dataset-998"), CATALOG_PUBLISHER_UNCHANGED);
	assert_int_equal(put(f, "dataset-5", "Other"), CATALOG_PUBLISHER_CHANGED);
	assert_int_equal(put(f, "dataset-999", "Other"), CATALOG_PUBLISHER_CHANGED);
	flush(f);
	assert_int_equal(status_of(f).live, 1000);
	assert_int_equal(status_of(f).size, 1000 + 3 + 2); /* 999 and 2 and 1, a state after each */
}

static void test_another_key_may_not_publish(void **state)
{
	struct fixture *f = *state;
	struct catalog_publisher *other = NULL;
	struct catalog_secret secret = f->secret;

	secret.bytes[40] ^= 1;
	assert_int_equal(catalog_publisher_new(f->store, f->charter, SELF, &secret, &other),
			 -EKEYREJECTED);
	assert_int_equal(catalog_publisher_new(f->store, f->charter, SELF + 1, &f->secret, &other),
			 -EKEYREJECTED);
	assert_null(other);
}

static int show_checkpoint(struct catalog_txn *txn, void *arg)
{
	return catalog_log_target(txn, SELF, arg,
				  (struct catalog_span){(const uint8_t *)"note", 4});
}

static void test_nothing_is_signed_over_a_checkpoint_that_another_showed(void **state)
{
	struct fixture *f = *state;
	struct catalog_log_status before;
	struct catalog_checkpoint other = {.size = 4};

	put(f, "a", "A");
	flush(f);
	put(f, "b", "B");
	put(f, "c", "C");
	/* Whoever has the key, too, signed four entries; ours would be five. */
	assert_int_equal(catalog_store_write(f->store, show_checkpoint, &other), 0);
	before = status_of(f);
	assert_int_equal(catalog_publisher_flush(f->publisher, 1795511520, f->salt), -ESTALE);
	put(f, "d", "D");
	assert_int_equal(catalog_publisher_flush(f->publisher, 1795511520, f->salt), -ESTALE);
	assert_int_equal(status_of(f).size, 2);
	assert_int_equal(status_of(f).target_size, before.target_size);
}

static void test_what_was_put_after_a_batch_that_failed_is_dropped(void **state)
{
	struct fixture *f = *state;
	struct catalog_checkpoint other = {.size = 4};

	put(f, "a", "A");
	flush(f);
	assert_int_equal(catalog_store_write(f->store, show_checkpoint, &other), 0);
	put_many(f, 1200);
	assert_int_equal(catalog_publisher_flush(f->publisher, 1795511520, f->salt), -ESTALE);
	assert_int_equal(status_of(f).size, 2);
	assert_int_equal(catalog_publisher_kept(f->publisher), 1);
	flush(f); /* nothing is left to fail */
	put(f, "dataset-1100", "B");
	assert_int_equal(catalog_publisher_flush(f->publisher, 1795511520, f->salt), -ESTALE);
}

static void test_a_publisher_may_end_while_a_batch_is_being_committed(void **state)
{
	struct fixture *f = *state;

	put_many(f, 1100);
	catalog_publisher_free(f->publisher);
	f->publisher = NULL;
	assert_int_equal(status_of(f).size, 1000);
	assert_int_equal(status_of(f).target_size, 1000);
}

/* Returns whether older versions were erased. */
static bool put_erasing(struct fixture *f, const char *id, const char *title)
{
	struct catalog_value *listing = catalog_value_new_map(), *titles = catalog_value_new_map();
	enum catalog_publisher_outcome outcome;
	bool erased = false;

	f->salt[0]++;
	assert_int_equal(catalog_value_set(titles, "en", catalog_value_new_string(title)), 0);
	assert_int_equal(catalog_value_set(listing, "title", titles), 0);
	assert_int_equal(catalog_publisher_put_erasing(f->publisher, id, listing, 1795511520,
						       f->salt, &outcome, &erased),
			 0);
	catalog_value_free(listing);
	return erased;
}

static void test_older_versions_are_erased_once(void **state)
{
	struct fixture *f = *state;

	assert_false(put_erasing(f, "rice", "Rice"));
	assert_false(put_erasing(f, "rice", "Rice"));
	assert_true(put_erasing(f, "rice", "Rice, revised"));
	assert_false(put_erasing(f, "rice", "Rice, revised"));
	assert_int_equal(status_of(f).size, 5);
	assert_int_equal(catalog_publisher_kept(f->publisher), 2);
	assert_int_equal(catalog_publisher_withdraw(f->publisher, "rice", CATALOG_PUBLISHER_ERASE,
						    NULL, 1795511520, f->salt),
			 0);
	assert_false(put_erasing(f, "rice", "Rice"));
}

/* Stop without a flush, as a kill does: the full batch is committed, and the pending one lost. */
static void assert_only_full_batch_is_kept(struct fixture *f, uint64_t size, uint64_t live)
{
	catalog_publisher_free(f->publisher);
	f->publisher = NULL;
	assert_int_equal(status_of(f).size, size);
	assert_int_equal(status_of(f).live, live);
	assert_int_equal(status_of(f).withdrawn, 0);
}

static void test_a_pair_is_not_split_at_the_entry_limit(void **state)
{
	struct fixture *f = *state;

	put(f, "rice", "Rice");
	flush(f);
	put_many(f, 998); /* one place is left */
	assert_true(put_erasing(f, "rice", "Rice, revised"));
	assert_only_full_batch_is_kept(f, 2 + 998 + 1, 999);
}

static void test_a_pair_is_not_split_at_the_size_limit(void **state)
{
	struct fixture *f = *state;
	static char title[200 * 1024];
	char id[32];

	memset(title, 'a', sizeof title - 1);
	put(f, "rice", "Rice");
	flush(f);
	for (unsigned i = 0; i < 20; i++) { /* then only the withdrawal fits */
		snprintf(id, sizeof id, "dataset-%u", i);
		put(f, id, title);
	}
	assert_true(put_erasing(f, "rice", title));
	assert_only_full_batch_is_kept(f, 2 + 20 + 1, 21);
}

static void test_pairs_continue_across_batches(void **state)
{
	struct fixture *f = *state;
	char id[32];

	put_many(f, 600);
	flush(f);
	for (unsigned i = 0; i < 600; i++) {
		snprintf(id, sizeof id, "dataset-%u", i);
		assert_true(put_erasing(f, id, "Revised"));
	}
	flush(f);
	assert_int_equal(status_of(f).size, 601 + 1200 + 2);
	assert_int_equal(status_of(f).live, 600);
	assert_int_equal(catalog_publisher_kept(f->publisher), 1200);
}

static void test_a_batch_is_refused_if_another_publisher_extended_the_log(void **state)
{
	struct fixture *f = *state, other = *f;

	put(f, "a", "A");
	assert_int_equal(
		catalog_publisher_new(f->store, f->charter, SELF, &f->secret, &other.publisher), 0);
	put(&other, "b", "B");
	flush(&other);
	catalog_publisher_free(other.publisher);
	assert_int_equal(catalog_publisher_flush(f->publisher, 1795511520, f->salt), -ESTALE);
	assert_int_equal(status_of(f).size, 2);
}

#define PUBLISHER_TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("catalog/publisher", PUBLISHER_TEST(test_what_is_flushed_is_signed),
	  PUBLISHER_TEST(test_publishing_the_same_again_appends_nothing),
	  PUBLISHER_TEST(test_an_id_twice_in_one_run_keeps_the_newest),
	  PUBLISHER_TEST(test_a_withdrawn_listing_can_be_put_again),
	  PUBLISHER_TEST(test_a_long_run_is_cut_into_batches),
	  PUBLISHER_TEST(test_an_id_of_a_batch_that_is_being_committed_is_found_there),
	  PUBLISHER_TEST(test_what_was_put_after_a_batch_that_failed_is_dropped),
	  PUBLISHER_TEST(test_a_publisher_may_end_while_a_batch_is_being_committed),
	  PUBLISHER_TEST(test_nothing_is_signed_over_a_checkpoint_that_another_showed),
	  PUBLISHER_TEST(test_a_future_date_needs_a_state_unless_the_clock_is_behind),
	  PUBLISHER_TEST(test_the_members_of_a_host_do_not_outvote_other_clocks),
	  PUBLISHER_TEST(test_an_erasure_without_a_cut_off_is_repeated_once),
	  PUBLISHER_TEST(test_a_future_attestation_counts_as_a_future_date),
	  PUBLISHER_TEST(test_a_faulty_log_confirms_no_date_and_needs_no_state),
	  PUBLISHER_TEST(test_a_suspended_log_confirms_no_date),
	  PUBLISHER_TEST(test_an_incomplete_log_needs_no_state),
	  PUBLISHER_TEST(test_older_versions_are_erased_once),
	  PUBLISHER_TEST(test_a_pair_is_not_split_at_the_entry_limit),
	  PUBLISHER_TEST(test_a_pair_is_not_split_at_the_size_limit),
	  PUBLISHER_TEST(test_pairs_continue_across_batches),
	  PUBLISHER_TEST(test_another_key_may_not_publish),
	  PUBLISHER_TEST(test_a_batch_is_refused_if_another_publisher_extended_the_log))
