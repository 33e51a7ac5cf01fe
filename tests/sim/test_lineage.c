/* tests/sim/test_lineage.c - a relay that sends entries as hashes can neither invent nor cancel an
 * erasure. */
#include <errno.h>
#include <sys/param.h>

#include "tests/sim/listings.h"
#include "tests/sim/relay.h"
#include "tests/test.h"

#define LISTINGS 10

static uint64_t gap_from, gap_to; /* the entries of log 0 that the relay sends as hashes */
static uint64_t final_size;

/* It also hides the last listing, so the check at the end of the log fails. */
static void hide_gap_and_last_listing(size_t node, struct gossip_job *job)
{
	uint64_t last = final_size - 2;

	relay_push_nothing(job);
	if (!relay_is_response(job, 0))
		return;
	if (job->size != final_size || job->edge != NULL) {
		job->outcome = -ENOENT;
	} else if (job->from < last) {
		job->outcome = relay_make_chunk(node, 0, job->from, MIN(job->to_max, last),
						job->size, &job->wire);
		relay_hide(node, job, 0, gap_from, gap_to);
	} else {
		relay_hide(node, job, 0, last, last + 1);
	}
}

/* A member corrects its listings twice through the relay, and both are switched off.  The nodes
 * must roll the log back, and still have every listing in some version. */
static void roll_back_two_corrections(bool hides_first)
{
	const size_t relay = 7;

	faulty_start((struct net_options){.seed = 1, .node_count = 8}, 1);
	faulty_isolate(0);
	faulty.tamper = hide_gap_and_last_listing;
	gap_from = listings_status(0, 0).size;
	gap_to = hides_first ? gap_from + LISTINGS : gap_from;
	listings_put(0, 0, 0, LISTINGS, 2);
	listings_put(0, 0, 0, LISTINGS + 1, 3);
	final_size = listings_status(0, 0).size;
	net_run(faulty.net, 2 * SECOND);
	assert_int_equal(listings_status(relay, 0).size, final_size);
	net_kill(faulty.net, 0);
	net_run(faulty.net, 20 * SECOND);
	net_kill(faulty.net, relay);
	net_run(faulty.net, 10 * MINUTE);
	for (size_t node = 1; node < relay; node++)
		assert_int_equal(listings_shown(node, 0, 0, LISTINGS), LISTINGS);

	net_kill(faulty.net, 1);
	net_wipe(faulty.net, 1);
	faulty_restart(1);
	net_run(faulty.net, 10 * MINUTE);
	assert_int_equal(listings_shown(1, 0, 0, LISTINGS), LISTINGS);

	for (size_t node = 1; node < relay; node++)
		faulty_separate(0, node, false);
	faulty_restart(0);
	assert_in_range(faulty_spread_ms(0, NULL), 0, MINUTE);
	for (size_t node = 1; node < relay; node++)
		assert_int_equal(listings_shown(node, 0, 0, LISTINGS + 1), LISTINGS + 1);
	assert_int_equal(faulty.honest_bans, 0);
	faulty_end();
}

static void test_a_rollback_after_a_gap_loses_no_listing(void **state)
{
	(void)state;
	roll_back_two_corrections(true);
}

static void test_a_rollback_without_a_gap_loses_no_listing(void **state)
{
	(void)state;
	roll_back_two_corrections(false);
}

static void hide_gap(size_t node, struct gossip_job *job)
{
	relay_push_nothing(job);
	relay_hide(node, job, 0, gap_from, gap_to);
}

/* Sign one batch about listing 0: a Put, a Withdrawal, an Erasure, or a Correction that erases. */
static void change(char kind, unsigned version)
{
	struct catalog_value *listing = catalog_value_new_map(), *title = catalog_value_new_map();
	struct catalog_publisher *publisher = faulty_publisher(0);
	int64_t now_s = net_clock_s(faulty.net, 0);
	enum catalog_publisher_outcome outcome;
	bool is_erased;

	assert_int_equal(catalog_value_set(title, "en", catalog_value_new_string("Corrected")), 0);
	assert_int_equal(catalog_value_set(listing, "title", title), 0);
	if (kind == 'P')
		listings_add(publisher, 0, 1, version);
	else if (kind == 'E')
		faulty_erase(0, publisher, 0);
	else if (kind == 'W')
		assert_int_equal(catalog_publisher_withdraw(publisher, "dataset-0",
							    CATALOG_PUBLISHER_WITHDRAW, NULL, now_s,
							    net_salt(faulty.net)),
				 0);
	else
		assert_int_equal(catalog_publisher_put_erasing(publisher, "dataset-0", listing,
							       now_s, net_salt(faulty.net),
							       &outcome, &is_erased),
				 0);
	catalog_value_free(listing);
	faulty_commit(0, publisher);
}

/* Whether node 1 keeps the first version of a listing if it gets only the last of these changes. */
static bool keeps_first_version(const char *changes, bool is_archive)
{
	bool keeps;

	faulty_start((struct net_options){.seed = 2, .node_count = 3}, 1);
	net_kill(faulty.net, 1);
	gap_from = listings_status(0, 0).size;
	for (unsigned i = 0; changes[i] != '\0'; i++) {
		change(changes[i], 2 + i);
		net_run(faulty.net, 5 * SECOND);
	}
	gap_to = listings_status(0, 0).size - 2;
	net_kill(faulty.net, 0);
	faulty.tamper = hide_gap;
	faulty_restart(1);
	catalog_store_keep_history(net_store(faulty.net, 1), is_archive);
	net_run(faulty.net, MINUTE);
	assert_int_equal(listings_status(1, 0).settled, gap_to + 2);
	assert_false(listings_has_entry(1, 0, gap_from));
	assert_true(listings_are_sound(1, 0));
	keeps = listings_has_entry(1, 0, 0);
	faulty_end();
	return keeps;
}

static void test_a_gap_without_an_erasure_erases_nothing(void **state)
{
	(void)state;
	assert_true(keeps_first_version("PP", false));
	assert_true(keeps_first_version("PW", false));
	assert_true(keeps_first_version("WP", false));
	assert_true(keeps_first_version("PWPP", false));
}

static void test_an_erasure_inside_a_gap_erases_the_older_versions(void **state)
{
	(void)state;
	assert_false(keeps_first_version("EP", false));
	assert_false(keeps_first_version("C", false));
	assert_false(keeps_first_version("CP", false));
	assert_false(keeps_first_version("WEPW", false));
	assert_false(keeps_first_version("EPEP", false));
}

static void test_an_archive_erases_nothing_after_a_gap(void **state)
{
	(void)state;
	assert_true(keeps_first_version("EP", true));
}

TEST_MAIN("lineage", cmocka_unit_test(test_a_rollback_after_a_gap_loses_no_listing),
	  cmocka_unit_test(test_a_rollback_without_a_gap_loses_no_listing),
	  cmocka_unit_test(test_a_gap_without_an_erasure_erases_nothing),
	  cmocka_unit_test(test_an_erasure_inside_a_gap_erases_the_older_versions),
	  cmocka_unit_test(test_an_archive_erases_nothing_after_a_gap))
