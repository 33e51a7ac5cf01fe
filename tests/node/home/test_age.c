#include "node/home/age.h"

#include "tests/scratch.h"

#define NOW   ((int64_t)1795511520)
#define DAY_S ((int64_t)86400)
#define AHEAD (NOW + 730 * DAY_S)

static char dir[SCRATCH_BYTES];

static int set_up(void **state)
{
	(void)state;
	scratch_make(dir);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	scratch_remove(dir);
	return 0;
}

/* Run a service whose newest data is from NOW.  Returns whether it may delete at the end. */
static bool run(int64_t start_s, int64_t running_s)
{
	struct node_age age = {.dir = dir, .last_s = NOW};

	node_age_update(&age, start_s, 5000);
	node_age_update(&age, start_s + running_s, 5000 + (uint64_t)running_s * 1000);
	return node_age_now(dir, start_s + running_s) != 0;
}

static void only_running_time_counts(void **state)
{
	(void)state;
	assert_int_equal(node_age_now(dir, NOW), 0);
	assert_false(run(AHEAD, 0));
	assert_false(run(AHEAD + 2 * DAY_S, DAY_S / 2));
	assert_false(run(AHEAD + 4 * DAY_S, DAY_S / 2 - 1));
	assert_true(run(AHEAD + 5 * DAY_S, 1));
}

static void each_jump_restarts_the_wait(void **state)
{
	(void)state;
	assert_true(run(NOW + 7 * DAY_S, 0));
	assert_false(run(NOW + 14 * DAY_S + 1, DAY_S - 1));
	assert_false(run(AHEAD, DAY_S - 1));
	assert_true(run(NOW + 9 * DAY_S, 0)); /* corrected */
	assert_false(run(1000, 60));
	assert_false(run(NOW + 9 * DAY_S, 60));
}

static void a_jump_while_running_counts_at_once(void **state)
{
	struct node_age age = {.dir = dir};

	(void)state;
	node_age_update(&age, NOW, 0);
	assert_int_equal(node_age_now(dir, NOW + 1), NOW + 1);
	assert_false(node_age_is_due(&age, NOW + 1, 1000));
	assert_int_equal(node_age_now(dir, AHEAD), 0);
	assert_true(node_age_is_due(&age, AHEAD, 1000));
	node_age_update(&age, AHEAD, 1000);
	assert_int_equal(node_age_now(dir, AHEAD), 0);
}

static void no_jump_shortens_a_delay(void **state)
{
	struct node_age_mark mark;

	(void)state;
	assert_true(run(NOW, 0));
	mark = node_age_begin(dir, NOW + 600);
	assert_int_equal(node_age_elapsed(dir, mark, NOW + 4 * DAY_S), 0);
	assert_true(run(NOW + 4 * DAY_S, DAY_S));
	assert_int_equal(node_age_elapsed(dir, mark, NOW + 5 * DAY_S), DAY_S - 600);
	assert_true(run(AHEAD, DAY_S));
	assert_int_equal(node_age_elapsed(dir, mark, AHEAD + DAY_S), 2 * DAY_S - 600);
	assert_int_equal(node_age_elapsed(dir, mark, NOW + 660), 60);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(only_running_time_counts, set_up, tear_down),
		cmocka_unit_test_setup_teardown(no_jump_shortens_a_delay, set_up, tear_down),
		cmocka_unit_test_setup_teardown(each_jump_restarts_the_wait, set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_jump_while_running_counts_at_once, set_up,
						tear_down),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
