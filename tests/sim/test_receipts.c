/* tests/sim/test_receipts.c - a node with an incomplete log gives receipts for the listings that
 * have not changed since its last complete checkpoint. */
#include <errno.h>
#include <stdio.h>

#include "catalog/ledger/publish/prover.h"
#include "tests/sim/listings.h"
#include "tests/sim/relay.h"
#include "tests/test.h"

#define LISTINGS 900
#define CHUNK    256 /* entries */

/* Node 1 gets the member's listings, and is switched off. */
static void start(void)
{
	faulty_start((struct net_options){.seed = 1, .node_count = 2}, 0);
	listings_put(0, 0, 0, LISTINGS, 2);
	net_run(faulty.net, MINUTE);
	net_kill(faulty.net, 1);
}

static int prove(unsigned number)
{
	struct catalog_buffer receipt = {0};
	struct catalog_txn *txn;
	char id[32];
	int r;

	snprintf(id, sizeof id, "dataset-%u", number);
	assert_int_equal(catalog_store_begin(net_store(faulty.net, 1), &txn), 0);
	r = catalog_prover_newest(txn, 0, id, &receipt);
	catalog_store_end(txn);
	catalog_buffer_close(&receipt);
	return r;
}

/* The member changes the first five listings, and node 1 gets all but the last three entries.
 * Returns the number of unchanged listings whose receipt it must postpone. */
static unsigned count_postponed_receipts(void)
{
	unsigned postponed = 0;
	uint64_t size;

	listings_put(0, 0, 0, 5, 6);
	size = listings_status(0, 0).size - 3;
	relay_interrupt(0, size);
	faulty_restart(1);
	net_run(faulty.net, 2 * MINUTE);
	assert_int_equal(listings_status(1, 0).size, size);
	for (unsigned i = LISTINGS / 2; i < LISTINGS; i++) {
		int r = prove(i);

		assert_true(r == 0 || r == -EAGAIN);
		postponed += r != 0;
	}
	assert_int_equal(prove(0), -EAGAIN);
	faulty_end();
	return postponed;
}

static void test_receipts_while_half_of_the_listings_change(void **state)
{
	(void)state;
	start();
	listings_put(0, 0, 0, LISTINGS / 2, 4);
	assert_int_equal(count_postponed_receipts(), 0);
}

static void test_receipts_while_listings_are_added(void **state)
{
	(void)state;
	start();
	listings_put(0, 0, LISTINGS, 1000, 4);
	assert_int_equal(count_postponed_receipts(), 0);
}

/* The erased versions arrive as hashes, so the node cannot follow these rows back. */
static void test_receipts_after_a_changed_listing_is_erased(void **state)
{
	(void)state;
	start();
	listings_put(0, 0, 0, LISTINGS / 2, 4);
	listings_put(0, 0, 0, 20, 5);
	listings_erase(0, 3);
	listings_put(0, 0, LISTINGS, 20, 5);
	for (unsigned i = LISTINGS; i < LISTINGS + 20; i++)
		listings_erase(0, i);
	assert_int_equal(count_postponed_receipts(), 0);
}

static void test_receipts_after_a_chunk_ends_at_a_missed_checkpoint(void **state)
{
	(void)state;
	start();
	listings_put(0, 0, 0, CHUNK - 1 - (unsigned)(listings_status(0, 0).size % CHUNK), 3);
	assert_int_equal(listings_status(0, 0).size % CHUNK, 0);
	listings_put(0, 0, 0, LISTINGS / 2, 4);
	assert_int_equal(count_postponed_receipts(), 0);
}

TEST_MAIN("receipts", cmocka_unit_test(test_receipts_while_half_of_the_listings_change),
	  cmocka_unit_test(test_receipts_while_listings_are_added),
	  cmocka_unit_test(test_receipts_after_a_changed_listing_is_erased),
	  cmocka_unit_test(test_receipts_after_a_chunk_ends_at_a_missed_checkpoint))
