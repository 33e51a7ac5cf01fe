/* What readers, Prometheus and signers see of a hosted member.  The tests run in order. */
#include "tests/node/asking.h"

#include <time.h>

#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/fork.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/node.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/ledger/publish/receipt.h"

#define DAY_S  ((int64_t)24 * 60 * 60)
#define NEWEST "/log/uni/checkpoint?newest=1"
#define CORS   "Access-Control-Allow-Origin: *"

static void publish(void)
{
	f.public_url = "https://data.example.org";
}

/* Publish a batch for uni, with these details, a node and a listing. */
static void publish_hosted(const char *details_json, int64_t days_ago)
{
	struct catalog_value *details = scratch_value(details_json);
	struct catalog_value *listing = scratch_value("{'title':{'en':'Wells'}}");
	int64_t time_s = (int64_t)time(NULL) - days_ago * DAY_S;
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {1};
	enum catalog_publisher_outcome outcome;
	struct catalog_publisher *publisher;
	const struct catalog_node node = {
		.key = {{1}}, .role = CATALOG_NODE_PUBLISHER, .expires_s = INT32_MAX};
	struct catalog_buffer body = {0};

	assert_int_equal(catalog_value_encode(details, &body), 0);
	assert_int_equal(catalog_publisher_new(f.store, f.scratch.charter, SCRATCH_UNI,
					       &f.scratch.uni, &publisher),
			 0);
	assert_int_equal(catalog_publisher_put(publisher, "wells", listing, time_s, salt, &outcome),
			 0);
	assert_int_equal(catalog_publisher_append(publisher, CATALOG_ENTRY_MEMBER,
						  CATALOG_DETAILS_ID, catalog_buffer_span(&body),
						  time_s, salt, &outcome),
			 0);
	body.len = 0;
	assert_int_equal(catalog_node_encode(&node, &body), 0);
	assert_int_equal(catalog_publisher_append(publisher, CATALOG_ENTRY_NODE, "0",
						  catalog_buffer_span(&body), time_s, salt,
						  &outcome),
			 0);
	assert_int_equal(catalog_publisher_flush(publisher, time_s, salt), 0);
	catalog_publisher_free(publisher);
	catalog_buffer_close(&body);
	catalog_value_free(listing);
	catalog_value_free(details);
}

static void expect_page(const char *target, const char *present, const char *absent)
{
	get(target);
	expect(200, NULL);
	expect_text(present);
	expect_no_text(absent);
}

static void test_errors_can_be_read_from_other_origins(void **state)
{
	(void)state;
	get(NEWEST);
	expect(404, CORS);
	expect(404, "Cache-Control: no-store");
	expect_text("\"code\":\"empty\"");
	get("/log/nobody/checkpoint?newest=1");
	expect(404, CORS);
	expect_no_text("empty");
	get("/log/uni/checkpoint?newest=2");
	expect(400, CORS);
}

static void test_a_member_that_misses_its_interval_is_overdue(void **state)
{
	(void)state;
	publish_hosted("{'host':'nbs','interval':30}", 36);
	expect_page("/members", "Update overdue", "No contact");
	expect_page("/members/uni/about", "Update overdue", "No contact");
	expect_page("/listing/uni/wells", "is overdue", "no contact");
	expect_page("/operator", "hosted member is overdue", "No contact");
	expect_page("/metrics", "fedcat_member_old{member=\"uni\"} 1\n",
		    "fedcat_member_hosted{member=\"uni\"} 0\n");
}

static void test_a_member_that_keeps_its_interval_is_current(void **state)
{
	(void)state;
	publish_hosted("{'host':'nbs','interval':30,'url':'https://former.example.org'}", 34);
	expect_page("/members/uni/about", "1 dataset", "former.example.org");
	expect_no_text("Update overdue");
	expect_text("href=\"/members/nbs\"");
	expect_text("30 days");
	expect_page("/members/nbs/about", "href=\"/members/uni\"", "id=\"host\"");
	expect_page("/listing/uni/wells", "The signature is valid", "out of date");
	expect_page("/operator", "Node status", "not connected");
	expect_page("/status", "No problems detected", "class=\"notice\"");
	expect_text("<a href=\"/status\">Site status</a>");
	expect_text("Last update");
	expect_page("/metrics", "fedcat_member_old{member=\"uni\"} 0\n",
		    "fedcat_member_hosted{member=\"uni\"} 0\n");
	expect_text("\nfedcat_oldest_attestation_age_seconds 0\n");
	expect_text("\nfedcat_members_with_node 1\n");
}

static void test_a_receipt_verifies(void **state)
{
	struct catalog_receipt_trust trust = {.charter = f.scratch.charter};
	struct catalog_receipt_outcome outcome;
	char why[CATALOG_RECEIPT_WHY_BYTES] = "";
	struct catalog_receipt receipt;

	(void)state;
	get("/api/v1/listings/uni/wells/receipt");
	expect(200, NULL);
	assert_int_equal(
		catalog_receipt_init(&receipt,
				     (struct catalog_span){(const uint8_t *)f.body, strlen(f.body)},
				     why),
		0);
	assert_int_equal(catalog_receipt_verify(&receipt, &trust, &outcome, why), 0);
	assert_int_equal(outcome.claim, CATALOG_RECEIPT_CURRENT);
	assert_string_equal(outcome.member, "uni");
	catalog_receipt_close(&receipt);
}

static void test_a_host_that_is_no_member_is_not_linked(void **state)
{
	(void)state;
	publish_hosted("{'host':'nobody'}", 33);
	expect_page("/members/uni/about", "<bdi>nobody</bdi>", "/members/nobody");
	expect_text("90 days");
	expect_page("/members/nbs/about", "Bureau of Statistics", "Hosted members");
	expect_page("/api/v1/status", "\"host\":null,\"interval\":90}", "nobody");
}

static void test_without_a_host_the_interval_has_no_effect(void **state)
{
	(void)state;
	publish_hosted("{'interval':90}", 3);
	expect_page("/members/uni/about", "No contact since", "id=\"host\"");
	expect_page("/operator", "No contact with 1 member", "in the future");
	expect_page("/status", "have not been in contact", "No problems detected");
	expect_text("data-live=\"uni\"><span class=\"warn\">No contact since");
}

static void test_a_clock_that_is_ahead_is_not_called_a_lack_of_contact(void **state)
{
	(void)state;
	publish_hosted("{'interval':91}", -400);
	expect_page("/operator", "Node status", "No contact");
	expect_page("/status", "\"uni\">Not directly connected</td>", "in contact");
	publish_hosted("{'host':'nbs'}", -400);
	expect_page("/operator", "Node status", "hosted member is overdue");
	publish_hosted("{'interval':92}", -400);
}

static void sign(struct catalog_checkpoint *checkpoint, struct catalog_buffer *note)
{
	catalog_checkpoint_origin(catalog_charter_federation(f.scratch.charter), "uni",
				  checkpoint->origin);
	assert_int_equal(catalog_checkpoint_sign(checkpoint, &f.scratch.uni, note), 0);
}

static int learn_of_more(struct catalog_txn *txn, void *arg)
{
	struct catalog_checkpoint checkpoint = {.size = 100, .root = {{1}}};
	struct catalog_buffer note = {0};
	int r;

	(void)arg;
	sign(&checkpoint, &note);
	r = catalog_log_target(txn, SCRATCH_UNI, &checkpoint, catalog_buffer_span(&note));
	catalog_buffer_close(&note);
	return r;
}

static int learn_of_fork(struct catalog_txn *txn, void *arg)
{
	struct catalog_buffer notes[2] = {{0}, {0}}, proof = {0};
	struct catalog_fork fork = {.log = SCRATCH_UNI};
	int r;

	(void)arg;
	for (uint8_t i = 0; i < 2; i++) {
		sign(&(struct catalog_checkpoint){.size = 200, .root = {{i}}}, &notes[i]);
		fork.sides[i].note = catalog_buffer_span(&notes[i]);
	}
	assert_int_equal(catalog_fork_encode(f.scratch.charter, &fork, &proof), 0);
	r = catalog_fork_keep(txn, &fork, catalog_buffer_span(&proof));
	catalog_buffer_close(&notes[0]);
	catalog_buffer_close(&notes[1]);
	catalog_buffer_close(&proof);
	return r;
}

static uint64_t size_at(const char *target)
{
	const struct catalog_member *uni = catalog_charter_member(f.scratch.charter, SCRATCH_UNI);
	char origin[CATALOG_CHECKPOINT_ORIGIN_MAX + 1];
	struct catalog_checkpoint checkpoint;

	get(target);
	expect(200, CORS);
	catalog_checkpoint_origin(catalog_charter_federation(f.scratch.charter), "uni", origin);
	assert_int_equal(catalog_checkpoint_verify(
				 (struct catalog_span){(const uint8_t *)f.body, strlen(f.body)},
				 origin, &uni->key, &checkpoint),
			 0);
	return checkpoint.size;
}

static void test_a_signer_gets_the_largest_known_checkpoint(void **state)
{
	uint64_t held = size_at("/log/uni/checkpoint");

	(void)state;
	assert_int_equal(size_at(NEWEST), held);
	expect(200, "Cache-Control: no-store");
	assert_int_equal(catalog_store_write(f.store, learn_of_more, NULL), 0);
	assert_int_equal(size_at(NEWEST), 100);
	assert_int_equal(catalog_store_write(f.store, learn_of_fork, NULL), 0);
	assert_int_equal(size_at(NEWEST), 200);
	assert_int_equal(size_at("/log/uni/checkpoint"), held); /* auditors need its tiles */
	expect_page("/status", "Conflicting logs (fork)", "\"uni\">Not directly");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_errors_can_be_read_from_other_origins),
		cmocka_unit_test(test_a_member_that_misses_its_interval_is_overdue),
		cmocka_unit_test(test_a_member_that_keeps_its_interval_is_current),
		cmocka_unit_test(test_a_receipt_verifies),
		cmocka_unit_test(test_a_host_that_is_no_member_is_not_linked),
		cmocka_unit_test(test_without_a_host_the_interval_has_no_effect),
		cmocka_unit_test(test_a_clock_that_is_ahead_is_not_called_a_lack_of_contact),
		cmocka_unit_test(test_a_signer_gets_the_largest_known_checkpoint),
	};

	return cmocka_run_group_tests_name("hosted_members", tests, set_up, tear_down) == 0 ? 0 : 1;
}
