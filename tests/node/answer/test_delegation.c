/* Nodes that our member names: in its log, once and no oftener than must be. */
#include "tests/node/session.h"

#define KEY   "'11aa22bb33cc44dd11aa22bb33cc44dd11aa22bb33cc44dd11aa22bb33cc44dd'"
#define CHARTERS "'1111111111111111111111111111111111111111111111111111111111111111'"
#define TWIN  "'11aa22bb33cc44dd777777777777777777777777777777777777777777777777'"
#define OTHER "'22aa22bb33cc44dd11aa22bb33cc44dd11aa22bb33cc44dd11aa22bb33cc44dd'"

static uint64_t entries(void)
{
	struct catalog_log_status status;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_log_status(txn, SCRATCH_NBS, &status), 0);
	catalog_store_end(txn);
	return status.size;
}

/* Name a node; whether that was written. */
static bool name(const char *json)
{
	uint64_t before = entries();
	struct catalog_value *answer = ask(json);
	bool has_changed = catalog_value_bool(scratch_at(answer, "changed"));

	assert_string_equal(scratch_text(answer, "state"), "good");
	assert_int_equal(entries() > before, has_changed);
	catalog_value_free(answer);
	return has_changed;
}

static void assert_node(const char *state, const char *role, const char *address)
{
	struct catalog_value *answer = ask("{'op':'nodes','member':'nbs'}");

	assert_int_equal(catalog_value_count(scratch_at(answer, "nodes")), 1);
	assert_string_equal(scratch_text(answer, "nodes/0/state"), state);
	assert_string_equal(scratch_text(answer, "nodes/0/role"), role);
	if (address != NULL)
		assert_string_equal(scratch_text(answer, "nodes/0/addresses/0"), address);
	else
		assert_int_equal(catalog_value_count(scratch_at(answer, "nodes/0/addresses")), 0);
	catalog_value_free(answer);
}

static void test_a_node_is_named_and_withdrawn(void **state)
{
	(void)state;
	assert_true(name("{'op':'node-name','key':" KEY ",'addresses':['node.example:1']}"));
	assert_node("good", "mirror", "node.example:1");
	/* What is not given stays. */
	assert_true(name("{'op':'node-name','key':" KEY ",'role':'leaf'}"));
	assert_node("good", "leaf", "node.example:1");
	assert_true(name("{'op':'node-name','key':" KEY ",'addresses':[]}"));
	assert_node("good", "leaf", NULL);
	tell("{'op':'node-withdraw','key':" KEY "}");
	assert_node("withdrawn", "leaf", NULL);
	refuse("{'op':'node-name','key':" KEY ",'renew':true}", -EKEYREJECTED, "has withdrawn");
	assert_true(name("{'op':'node-name','key':" KEY "}")); /* by a person, it may be again */
	refuse("{'op':'node-withdraw','key':" OTHER "}", -ENOENT, "has no node with this key");
}

static void test_a_fingerprint_withdraws_the_only_own_key_that_has_it(void **state)
{
	uint64_t before;

	(void)state;
	assert_true(name("{'op':'node-name','key':" KEY "}"));
	refuse("{'op':'node-withdraw','key':'22aa 22bb 33cc 44dd'}", -ENOENT, "has no node with");
	refuse("{'op':'node-withdraw','key':'11aa 22bb 33cc'}", -EINVAL, "not a valid node key");
	refuse("{'op':'node-withdraw','key':'11aa22bb33cc44dd11'}", -EINVAL, "not a valid node key");
	refuse("{'op':'node-name','key':'11aa22bb33cc44dd'}", -EINVAL, "not a valid node key");
	tell("{'op':'node-withdraw','key':'11aa 22bb 33cc 44dd'}");
	assert_node("withdrawn", "mirror", NULL);
	assert_true(name("{'op':'node-name','key':" KEY "}"));
	tell("{'op':'node-withdraw','key':'11AA22BB33CC44DD'}");
	assert_node("withdrawn", "mirror", NULL);
	assert_true(name("{'op':'node-name','key':" KEY "}"));
	assert_true(name("{'op':'node-name','key':" TWIN "}"));
	before = entries();
	refuse("{'op':'node-withdraw','key':'11aa22bb33cc44dd'}", -EINVAL, "several node keys");
	assert_int_equal(entries(), before);
}

/* What a node runs stands in its member's log: an empty one is begun for that when asked. */
static void test_an_empty_log_is_begun_to_tell_what_the_node_runs(void **state)
{
	const struct catalog_member *member =
		catalog_charter_member(f.scratch.charter, SCRATCH_NBS);
	struct catalog_node_key *named = (struct catalog_node_key *)(uintptr_t)member->nodes;

	(void)state;
	/* As if the charter had named the node when it admitted the member. */
	memset(named, 0x11, sizeof *named);
	*(size_t *)(uintptr_t)&member->node_count = 1;
	assert_false(name("{'op':'node-name','key':" CHARTERS ",'renew':true}"));
	assert_true(name("{'op':'node-name','key':" CHARTERS ",'renew':true,'tell':true}"));
	assert_false(name("{'op':'node-name','key':" CHARTERS ",'renew':true,'tell':true}"));
}

static void test_a_renewal_writes_what_is_new_or_will_soon_be_over(void **state)
{
	const char *same = "{'op':'node-name','key':" KEY
			   ",'role':'publisher','addresses':['a.example:1'],'renew':true}";
	uint64_t before;

	(void)state;
	assert_true(name(same));
	before = entries();
	for (unsigned i = 0; i < 3; i++)
		assert_false(name(same));
	assert_false(name("{'op':'node-name','key':" KEY ",'role':'publisher','renew':true}"));
	assert_int_equal(entries(), before);
	assert_true(name("{'op':'node-name','key':" KEY
			 ",'role':'publisher','addresses':['b.example:1'],'renew':true}"));
	/* It is named for ten days: that is under half of a year. */
	assert_true(name("{'op':'node-name','key':" KEY
			 ",'role':'publisher','days':10,'addresses':['b.example:1']}"));
	assert_true(name("{'op':'node-name','key':" KEY
			 ",'role':'publisher','addresses':['b.example:1'],'renew':true}"));
	assert_false(name("{'op':'node-name','key':" KEY
			  ",'role':'publisher','addresses':['b.example:1'],'renew':true}"));
}

static void test_what_cannot_be_named_is_refused_in_words(void **state)
{
	(void)state;
	refuse("{'op':'node-name','key':'12'}", -EINVAL, "is not a valid node key");
	refuse("{'op':'node-name','key':" KEY ",'role':'king'}", -EINVAL, "is not a valid role");
	refuse("{'op':'node-name','key':" KEY ",'days':0}", -EINVAL, "days");
	refuse("{'op':'node-name','key':" KEY ",'days':4000}", -EINVAL, "days");
	refuse("{'op':'node-name','key':" KEY ",'addresses':['a']}", -EINVAL,
	       "is not a valid address");
	refuse("{'op':'node-name','key':" KEY ",'addresses':[7]}", -EINVAL,
	       "is not a valid address");
	refuse("{'op':'node-name','key':" KEY ",'addresses':['a:1','a:2','a:3','a:4','a:5']}",
	       -EINVAL, "too many addresses for one node (limit 4)");
	refuse("{'op':'nodes','member':'nobody'}", -ENOENT, "nobody");
	assert_int_equal(entries(), 0);
	publish("", crops, 1); /* a run is under way */
	refuse("{'op':'node-name','key':" KEY "}", -EBUSY, "publishing");
}

static void test_sixteen_are_as_many_as_may_be(void **state)
{
	char json[200];

	(void)state;
	for (unsigned i = 0; i < 16; i++) {
		snprintf(json, sizeof json, "{'op':'node-name','key':'%064x'}", i + 1);
		assert_true(name(json));
	}
	refuse("{'op':'node-name','key':" KEY "}", -EPERM, "has reached the limit");
	snprintf(json, sizeof json, "{'op':'node-withdraw','key':'%064x'}", 5);
	tell(json);
	assert_true(name("{'op':'node-name','key':" KEY "}"));
	refuse("{'op':'node-name','key':" OTHER "}", -EPERM, "has reached the limit");
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

TEST_MAIN("node/delegation", TEST(test_a_node_is_named_and_withdrawn),
	  TEST(test_a_fingerprint_withdraws_the_only_own_key_that_has_it),
	  TEST(test_an_empty_log_is_begun_to_tell_what_the_node_runs),
	  TEST(test_a_renewal_writes_what_is_new_or_will_soon_be_over),
	  TEST(test_what_cannot_be_named_is_refused_in_words),
	  TEST(test_sixteen_are_as_many_as_may_be))
