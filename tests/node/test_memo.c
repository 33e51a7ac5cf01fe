/* Tests of node/memo.h. */
#include "node/memo.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#define BURST 20

static struct node_memo large = NODE_MEMO_OF(unsigned, 1024);
static struct node_memo pair = NODE_MEMO_OF(unsigned, 2);
static struct node_memo single = NODE_MEMO_OF(unsigned, 1);

static void put(struct node_memo *memo, unsigned name, unsigned value)
{
	struct catalog_hash key;

	catalog_hash_of(&name, sizeof name, &key);
	node_memo_put(memo, &key, &value);
}

/* Returns 0 for a name that is not stored. */
static unsigned get(struct node_memo *memo, unsigned name)
{
	struct catalog_hash key;
	unsigned value;

	catalog_hash_of(&name, sizeof name, &key);
	return node_memo_get(memo, &key, &value) ? value : 0;
}

/* Simultaneous searches store their vectors before any of them reads its own. */
static void a_burst_of_new_results_replaces_only_older_ones(void **state)
{
	(void)state;
	for (unsigned first = 1; first < 200 * BURST; first += BURST) {
		for (unsigned name = first; name < first + BURST; name++)
			put(&large, name, 3 * name);
		for (unsigned name = first; name < first + BURST; name++)
			assert_int_equal(get(&large, name), 3 * name);
	}
}

static void a_small_cache_keeps_its_latest_results(void **state)
{
	(void)state;
	put(&pair, 1, 10);
	put(&pair, 2, 20);
	put(&pair, 1, 11);
	put(&pair, 3, 30);
	assert_int_equal(get(&pair, 1), 11);
	assert_int_equal(get(&pair, 2), 0);
	assert_int_equal(get(&pair, 3), 30);

	put(&single, 1, 10);
	put(&single, 2, 20);
	assert_int_equal(get(&single, 1), 0);
	assert_int_equal(get(&single, 2), 20);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_burst_of_new_results_replaces_only_older_ones),
		cmocka_unit_test(a_small_cache_keeps_its_latest_results),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
