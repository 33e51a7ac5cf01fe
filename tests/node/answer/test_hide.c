/* The requests hide, unhide and hidden, and the expiry of rules. */
#include "tests/node/session.h"

#include "catalog/ledger/hiding/rule.h"
#include "node/answer/hide.h"
#include "node/ask/reply.h"

/* Store as many rules as are allowed, with the longest ids and notes. */
static int fill(struct catalog_txn *txn, void *arg)
{
	struct catalog_hiding_rule rule = {.member = "nbs"};
	int r = 0;

	(void)arg;
	memset(rule.note, 'n', CATALOG_HIDING_NOTE_BYTES_MAX);
	for (int i = 0; r == 0 && i < CATALOG_HIDING_RULES_MAX; i++) {
		(void)snprintf(rule.id, sizeof rule.id, "/%0*d", CATALOG_ID_BYTES_MAX - 1, i);
		r = catalog_hiding_rule_put(txn, &rule);
	}
	return r;
}

static void test_all_rules_are_listed_once_and_no_more_are_accepted(void **state)
{
	char json[100 + NODE_HIDE_AFTER_BYTES_MAX] = "{'op':'hidden'}";
	long count = 0;

	(void)state;
	assert_int_equal(catalog_store_write(f.store, fill, NULL), 0);
	assert_int_equal(try("{'op':'hide','targets':['uni'],'reason':'legal'}"), -E2BIG);
	for (bool has_more = true; has_more;) {
		struct catalog_value *answer = ask(json);
		const struct catalog_value *rules = scratch_at(answer, "rules");
		struct catalog_buffer frame = {0};

		for (size_t i = 0; i < catalog_value_count(rules); i++) {
			const char *id = scratch_text(catalog_value_at(rules, i, NULL), "id");

			assert_int_equal(strtol(id + 1, NULL, 10), count);
			count++;
		}
		has_more = !scratch_null(answer, "after");
		if (has_more)
			(void)snprintf(json, sizeof json, "{'op':'hidden','after':'%s'}",
				       scratch_text(answer, "after"));
		assert_int_equal(node_reply_frame(answer, NODE_CONTROL_REPLY_MAX, &frame), 0);
		catalog_buffer_close(&frame);
		catalog_value_free(answer);
	}
	assert_int_equal(count, CATALOG_HIDING_RULES_MAX);
	assert_int_equal(try("{'op':'hidden','after':'x'}"), -EINVAL);
}

static void test_a_rule_ends_exactly_at_its_time(void **state)
{
	const int64_t until_s = INT64_C(32503680000);

	(void)state;
	assert_int_equal(
		try("{'op':'hide','targets':['nbs'],'reason':'legal','until':32503680000}"), 0);
	assert_int_equal(node_hide_expire(f.store, f.scratch.charter, NULL, until_s - 1), 0);
	assert_true(node_hide_is_due(f.store, until_s));
	assert_int_equal(node_hide_expire(f.store, f.scratch.charter, NULL, until_s), 0);
	assert_int_equal(try("{'op':'unhide','targets':['nbs']}"), -ENOENT);
}

static void test_a_rule_can_be_added_during_a_publishing_run(void **state)
{
	static const char *const listings[] = {"rice|Rice"};
	struct catalog_value *answer;

	(void)state;
	publish("", listings, 1);
	assert_int_equal(try("{'op':'hide','targets':['nbs/rice'],'reason':'legal'}"), 0);
	assert_int_equal(try("{'op':'publish-end'}"), 0);
	answer = ask("{'op':'follow'}");
	assert_int_equal(catalog_value_count(scratch_at(answer, "items")), 1);
	assert_string_equal(scratch_text(answer, "items/0/hidden_reason"), "legal");
	catalog_value_free(answer);
}

static void test_invalid_targets_add_no_rule(void **state)
{
	(void)state;
	assert_int_equal(try("{'op':'hide','targets':[],'reason':'legal'}"), -EINVAL);
	assert_int_equal(try("{'op':'hide','targets':['nbs',1],'reason':'legal'}"), -EINVAL);
	assert_int_equal(try("{'op':'unhide','targets':['nbs']}"), -ENOENT);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

TEST_MAIN("node/hide", TEST(test_all_rules_are_listed_once_and_no_more_are_accepted),
	  TEST(test_invalid_targets_add_no_rule), TEST(test_a_rule_ends_exactly_at_its_time),
	  TEST(test_a_rule_can_be_added_during_a_publishing_run))
