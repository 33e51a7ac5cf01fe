#include "tests/test.h"

#include "tools/editor/http/turn.h"

static const char ports[] = "ports", ferries[] = "ferries", pilots[] = "pilots", tugs[] = "tugs";

static struct editor_turn *link_all(struct editor_turn *turns, size_t count)
{
	for (size_t i = 0; i + 1 < count; i++)
		turns[i].next = &turns[i + 1];
	return turns;
}

static void quick_turns_follow_each_other(void **state)
{
	struct editor_turn turns[] = {{.member = ports}, {.member = ferries}};

	(void)state;
	assert_ptr_equal(editor_turn_choose(link_all(turns, 2), 100), &turns[0]);
	turns[0].is_running = true;
	turns[0].began_s = 100;
	assert_null(editor_turn_choose(turns, 100 + EDITOR_TURN_SLOW_S - 1));
}

static void a_slow_turn_delays_only_its_own_member(void **state)
{
	struct editor_turn turns[] = {{.member = ports, .is_running = true},
				      {.member = ports},
				      {.member = ferries},
				      {.member = pilots},
				      {.member = tugs}};
	int64_t now_s = 0;

	(void)state;
	link_all(turns, 5);
	for (size_t i = 2; i <= EDITOR_TURN_RUNNING_MAX; i++) {
		now_s += EDITOR_TURN_SLOW_S;
		assert_ptr_equal(editor_turn_choose(turns, now_s), &turns[i]);
		turns[i].is_running = true;
		turns[i].began_s = now_s;
		assert_null(editor_turn_choose(turns, now_s));
	}
	assert_null(editor_turn_choose(turns, now_s + EDITOR_TURN_WAIT_S));
	assert_ptr_equal(editor_turn_choose(&turns[1], now_s + EDITOR_TURN_SLOW_S), &turns[1]);
}

TEST_MAIN("turn", cmocka_unit_test(quick_turns_follow_each_other),
	  cmocka_unit_test(a_slow_turn_delays_only_its_own_member))
