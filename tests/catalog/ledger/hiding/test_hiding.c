/* tests/catalog/ledger/hiding/test_hiding.c - limits, roll-backs, older versions and damage. */
#include "tests/catalog/ledger/hiding/fixture.h"

#include "catalog/ledger/publish/publisher.h"
#include "catalog/ledger/hiding/integrity.h"
#include "catalog/ledger/log/hidden_row.h"
#include "catalog/upkeep/hiding_upkeep.h"

/* The arrivals from *place on, as in "0a 1b!", where "!" marks a hidden listing.  place may be
 * NULL. Asserts that exactly the shown puts are in the search index. */
static const char *arrivals(struct fixture *f, uint64_t *place)
{
	static char text[200];
	struct catalog_arrival_walk *walk;
	struct catalog_arrival arrival;
	struct catalog_txn *txn;
	size_t len = 0;
	bool is_indexed;

	text[0] = '\0';
	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	assert_int_equal(catalog_arrival_walk_open(txn, place != NULL ? *place : 0, &walk), 0);
	while (catalog_arrival_walk_next(walk, SIZE_MAX, &arrival) == 0) {
		len += (size_t)snprintf(text + len, sizeof text - len, "%s%u%s%s",
					len > 0 ? " " : "", arrival.log, arrival.entry.id,
					arrival.is_hidden ? "!" : "");
		assert_true(len < sizeof text);
		assert_int_equal(catalog_index_has(txn, arrival.log, arrival.index, &is_indexed),
				 0);
		assert_int_equal(is_indexed,
				 arrival.entry.kind == CATALOG_ENTRY_PUT && !arrival.is_hidden);
	}
	if (place != NULL)
		*place = catalog_arrival_walk_place(walk);
	catalog_arrival_walk_close(walk);
	catalog_store_end(txn);
	return text;
}

static int get_rule(struct fixture *f, const char *member, const char *id,
		    struct catalog_hiding_rule *ret_rule)
{
	struct catalog_txn *txn;
	int r;

	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	r = catalog_hiding_rule_get(txn, member, id, ret_rule);
	catalog_store_end(txn);
	return r;
}

static void test_invalid_rules_are_refused(void **state)
{
	struct fixture_step steps[] = {
		{.verb = FIXTURE_HIDE, .id = "two words"},
		{.verb = FIXTURE_HIDE, .id = "a", .until_s = -1},
		{.verb = FIXTURE_HIDE, .id = "a", .reason = CATALOG_HIDDEN_REASON_COUNT},
	};

	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++)
		assert_int_equal(fixture_try(*state, &steps[i]), -EINVAL);
	assert_int_equal(
		fixture_try(*state, &(struct fixture_step){.verb = FIXTURE_HIDE, .log = 9}),
		-ENOENT);
}

static int add_most_rules(struct catalog_txn *txn, void *charter)
{
	char id[16];
	struct fixture_step step = {
		.verb = FIXTURE_HIDE, .id = id, .until_s = 5000, .charter = charter};
	int r = 0;

	for (unsigned i = 0; i < CATALOG_HIDING_RULES_MAX && r == 0; i++) {
		(void)snprintf(id, sizeof id, "%u", i);
		r = fixture_apply(txn, &step);
	}
	return r;
}

static void test_the_number_of_rules_is_limited(void **state)
{
	struct fixture *f = *state;
	struct fixture_step another = {.verb = FIXTURE_HIDE, .id = "another"};

	assert_int_equal(catalog_store_write(f->store, add_most_rules, f->council.charter), 0);
	assert_int_equal(fixture_try(f, &another), -E2BIG);
	fixture_do(f, FIXTURE_HIDE, 0, "7"); /* replaces a rule */
	fixture_do(f, FIXTURE_UNHIDE, 0, "8");
	assert_int_equal(fixture_try(f, &another), 0);
	fixture_clock_s = 5000;
	assert_int_equal(fixture_do(f, FIXTURE_EXPIRE, 0, ""), CATALOG_HIDING_RULES_MAX - 2);
}

static int take_first(void *arg, const struct catalog_hiding_rule *rule)
{
	*(struct catalog_hiding_rule *)arg = *rule;
	return 1;
}

static void test_a_listing_of_rules_can_be_resumed(void **state)
{
	static const char *const ids[] = {"", "a", "a!", "ab"};
	struct fixture *f = *state;
	struct catalog_hiding_rule rule;
	struct catalog_txn *txn;

	for (size_t i = 4; i > 0; i--)
		fixture_do(f, FIXTURE_HIDE, 1, ids[i - 1]);
	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	for (size_t i = 0; i < 4; i++) {
		assert_int_equal(
			catalog_hiding_rule_each(txn, i == 0 ? NULL : &rule, take_first, &rule), 1);
		assert_string_equal(rule.member, "member-1");
		assert_string_equal(rule.id, ids[i]);
		assert_string_equal(rule.note, "Case 12");
		assert_int_equal(rule.time_s, fixture_clock_s - (int64_t)i);
	}
	assert_int_equal(catalog_hiding_rule_each(txn, &rule, take_first, &rule), 0);
	catalog_store_end(txn);
}

static void roll_back(struct fixture *f, uint64_t size)
{
	struct fixture_step step = {.verb = FIXTURE_ROLL_BACK, .size = size};

	assert_int_equal(fixture_try(f, &step), 0);
}

static void test_a_roll_back_does_not_lose_a_change(void **state)
{
	struct fixture *f = *state;
	uint64_t place = 0;

	fixture_do(f, FIXTURE_PUT, 0, "a");
	fixture_do(f, FIXTURE_PUT, 0, "b");
	assert_string_equal(arrivals(f, &place), "0a 0b");
	fixture_do(f, FIXTURE_WITHDRAW, 0, "a");
	fixture_do(f, FIXTURE_PUT, 0, "b");
	fixture_do(f, FIXTURE_HIDE, 0, "a");
	roll_back(f, 2);
	assert_string_equal(arrivals(f, &place), "0a!");
	fixture_do(f, FIXTURE_PUT, 0, "a");
	fixture_do(f, FIXTURE_UNHIDE, 0, "a");
	roll_back(f, 2);
	assert_string_equal(arrivals(f, &place), "0a");
	assert_string_equal(arrivals(f, NULL), "0b 0a");

	/* Another entry gets the index of one that was moved. */
	roll_back(f, 0);
	fixture_do(f, FIXTURE_PUT, 0, "a");
	assert_string_equal(arrivals(f, &place), "0a");
	assert_string_equal(arrivals(f, NULL), "0a");
}

/* Unlike FIXTURE_PUT, this signs a checkpoint, which an entry needs to survive a change of branch.
 */
static void publish(struct fixture *f, uint32_t log, const char *id)
{
	struct catalog_value *listing = catalog_value_new_map(), *title = catalog_value_new_map();
	const uint8_t salt[CATALOG_ENTRY_SALT_BYTES] = {0};
	struct catalog_publisher *publisher = NULL;
	enum catalog_publisher_outcome outcome;
	int r = -EKEYREJECTED;

	assert_int_equal(catalog_value_set(title, "en", catalog_value_new_string("Rice")), 0);
	assert_int_equal(catalog_value_set(listing, "title", title), 0);
	for (size_t key = 0; r == -EKEYREJECTED && key < COUNCIL_KEYS; key++)
		r = catalog_publisher_new(f->store, f->council.charter, log,
					  &f->council.secrets[key], &publisher);
	assert_int_equal(r, 0);
	assert_int_equal(catalog_publisher_put(publisher, id, listing, 0, salt, &outcome), 0);
	assert_int_equal(catalog_publisher_flush(publisher, 0, salt), 0);
	catalog_publisher_free(publisher);
	catalog_value_free(listing);
}

static void test_rules_follow_the_member_when_an_amendment_loses(void **state)
{
	struct fixture *f = *state;
	struct council *c = &f->council;
	struct catalog_charter *before, *stored;
	struct catalog_hiding_rule rule;

	assert_int_equal(catalog_charter_new(catalog_charter_bytes(c->charter), &before), 0);
	publish(f, 0, "a");
	council_admit(c, 2, 20);
	fixture_delist(f, 0, "a", "legal");
	fixture_amend(f);
	fixture_do(f, FIXTURE_PUT, 2, "b");
	fixture_do(f, FIXTURE_HIDE, 2, "");
	assert_string_equal(arrivals(f, NULL), "0a! 2b!");

	/* The winner gives index 2 to another member, and index 3 to "member-2". */
	stored = c->charter;
	c->charter = before;
	for (uint32_t index = 2; index <= 3; index++) {
		council_member(c, 5 - index, 30 + index, &c->change.as.admit);
		c->change.verb = CATALOG_CHANGE_ADMIT;
		c->change.as.admit.index = index;
		council_add(c);
	}
	council_write(c, 1);
	c->charter = stored;
	catalog_charter_free(before);
	assert_int_equal(catalog_charter_store_replace(f->store, c->charter,
						       catalog_buffer_span(&c->amendment), c->why),
			 0);
	fixture_do(f, FIXTURE_PUT, 2, "b");
	fixture_do(f, FIXTURE_PUT, 3, "b");
	assert_string_equal(arrivals(f, NULL), "0a 2b 3b!");
	assert_int_equal(get_rule(f, "member-2", "", &rule), 0);
}

/* Store the newest amendment as an older version does, without applying its delistings. */
static int store_amendment(struct catalog_txn *txn, void *charter)
{
	uint8_t key[8] = {[7] = (uint8_t)catalog_charter_number(charter)};

	return catalog_store_put(txn, CATALOG_TABLE_CHARTER, (struct catalog_span){key, sizeof key},
				 catalog_charter_amendment(charter, key[7]));
}

static void test_delistings_of_an_older_version_apply_on_opening(void **state)
{
	struct fixture *f = *state;
	struct catalog_charter *charter = f->council.charter;

	fixture_do(f, FIXTURE_PUT, 1, "a");
	fixture_do(f, FIXTURE_PUT, 0, "a");
	fixture_delist(f, 1, "", "legal");
	assert_int_equal(council_amend(&f->council, 1), 0);
	assert_int_equal(catalog_store_write(f->store, store_amendment, charter), 0);
	assert_int_equal(catalog_hiding_upkeep_check(f->store, charter, 0), -ESTALE);
	fixture_reopen(f);
	assert_string_equal(arrivals(f, NULL), "0a 1a!");
	assert_int_equal(catalog_hiding_upkeep_check(f->store, charter, 0), 0);
}

/* Append an entry as an older version does, which does not see that member 0 is hidden. */
static int put_unaware(struct catalog_txn *txn, void *charter)
{
	struct fixture_step step = {.verb = FIXTURE_PUT, .id = "a", .charter = charter};
	struct catalog_hidden_mark mark = {.log = 0};
	int r = catalog_hidden_row_delete(txn, &mark);

	if (r == 0)
		r = fixture_apply(txn, &step);
	return r != 0 ? r : catalog_hidden_row_put(txn, &mark);
}

static void test_what_an_older_version_indexed_is_removed(void **state)
{
	struct fixture *f = *state;
	struct catalog_charter *charter = f->council.charter;

	fixture_do(f, FIXTURE_HIDE, 0, "");
	assert_int_equal(catalog_store_write(f->store, put_unaware, charter), 0);
	assert_int_equal(catalog_hiding_upkeep_check(f->store, charter, 0), -ESTALE);
	assert_int_equal(catalog_hiding_upkeep_run(f->store, charter, 0), 0);
	assert_string_equal(arrivals(f, NULL), "0a!");
	assert_int_equal(catalog_hiding_upkeep_check(f->store, charter, 0), 0);
}

static void test_rules_expire_on_opening(void **state)
{
	struct fixture *f = *state;
	struct catalog_charter *charter = f->council.charter;
	struct fixture_step step = {.verb = FIXTURE_HIDE, .id = "a", .until_s = 2000};

	fixture_do(f, FIXTURE_PUT, 0, "a");
	assert_int_equal(fixture_try(f, &step), 0);
	assert_int_equal(catalog_hiding_upkeep_check(f->store, charter, 1999), 0);
	assert_int_equal(catalog_hiding_upkeep_check(f->store, charter, 2000), -ETIME);
	assert_int_equal(catalog_hiding_upkeep_run(f->store, charter, 2000), 0);
	assert_string_equal(arrivals(f, NULL), "0a");
}

static void test_a_copy_of_the_store_has_the_rules(void **state)
{
	struct fixture *f = *state;
	struct catalog_hiding_rule rule;
	char copy[SCRATCH_BYTES];

	fixture_do(f, FIXTURE_PUT, 0, "a");
	fixture_do(f, FIXTURE_HIDE, 0, "a");
	scratch_make(copy);
	assert_int_equal(catalog_store_copy(f->store, copy), 0);
	scratch_remove(f->dir);
	memcpy(f->dir, copy, sizeof copy);
	fixture_reopen(f);
	assert_string_equal(arrivals(f, NULL), "0a!");
	assert_int_equal(get_rule(f, "member-0", "a", &rule), 0);
}

struct damage {
	uint8_t kind; /* of the first row to damage */
	bool is_lost; /* otherwise its value is truncated */
};

static int cause_damage(struct catalog_txn *txn, void *arg)
{
	const struct damage *damage = arg;
	struct catalog_span key = {&damage->kind, 1}, value;
	uint8_t bytes[CATALOG_STORE_KEY_BYTES_MAX];
	struct catalog_cursor *cursor;

	assert_int_equal(catalog_store_cursor_open(txn, CATALOG_TABLE_HIDDEN, &cursor), 0);
	assert_int_equal(catalog_store_cursor_seek(cursor, key, &key, &value), 0);
	key.bytes = memcpy(bytes, key.bytes, key.len);
	catalog_store_cursor_close(cursor);
	if (damage->is_lost)
		return catalog_store_del(txn, CATALOG_TABLE_HIDDEN, key);
	return catalog_store_put(txn, CATALOG_TABLE_HIDDEN, key, (struct catalog_span){bytes, 1});
}

static int repair(struct catalog_txn *txn, void *charter)
{
	return catalog_hiding_integrity_repair(txn, charter);
}

static bool is_damaged(struct fixture *f)
{
	struct catalog_txn *txn;
	const char *problem;

	assert_int_equal(catalog_store_begin(f->store, &txn), 0);
	assert_int_equal(catalog_hiding_integrity_check(txn, f->council.charter, &problem), 0);
	catalog_store_end(txn);
	return problem != NULL;
}

static void test_a_repair_keeps_the_listing_hidden(void **state)
{
	struct damage damages[] = {
		{CATALOG_HIDDEN_ROW_MARK, true},        {CATALOG_HIDDEN_ROW_MARK, false},
		{CATALOG_HIDDEN_ROW_RULE_COUNT, true},  {CATALOG_HIDDEN_ROW_RULE_COUNT, false},
		{CATALOG_HIDDEN_ROW_GENERATION, false}, {CATALOG_HIDDEN_ROW_PLACE, false},
		{CATALOG_HIDDEN_ROW_GENERATION, true},  {CATALOG_HIDDEN_ROW_RULE, false},
	};
	struct fixture *f = *state;
	struct catalog_hiding_rule rule;

	fixture_do(f, FIXTURE_PUT, 0, "a");
	fixture_do(f, FIXTURE_HIDE, 0, "a");
	for (size_t i = 0; i < sizeof damages / sizeof *damages; i++) {
		assert_int_equal(catalog_store_write(f->store, cause_damage, &damages[i]), 0);
		assert_true(is_damaged(f));
		assert_int_equal(catalog_store_write(f->store, repair, f->council.charter), 0);
		assert_false(is_damaged(f));
		assert_string_equal(arrivals(f, NULL), "0a!");
	}
	assert_int_equal(get_rule(f, "member-0", "a", &rule), 0);
	assert_int_equal(rule.reason, CATALOG_HIDDEN_OTHER);
}

TEST_MAIN("hiding", FIXTURE_TEST(test_invalid_rules_are_refused),
	  FIXTURE_TEST(test_the_number_of_rules_is_limited),
	  FIXTURE_TEST(test_a_listing_of_rules_can_be_resumed),
	  FIXTURE_TEST(test_a_roll_back_does_not_lose_a_change),
	  FIXTURE_TEST(test_rules_follow_the_member_when_an_amendment_loses),
	  FIXTURE_TEST(test_delistings_of_an_older_version_apply_on_opening),
	  FIXTURE_TEST(test_what_an_older_version_indexed_is_removed),
	  FIXTURE_TEST(test_rules_expire_on_opening),
	  FIXTURE_TEST(test_a_copy_of_the_store_has_the_rules),
	  FIXTURE_TEST(test_a_repair_keeps_the_listing_hidden))
