/* Each start of a node is a child process, because the module keeps the state of one. */
#include "tests/test.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "node/crash.h"
#include "tests/node/scratch.h"

#define START_S 1798000000

static struct scratch scratch;
static time_t now_s = START_S;

time_t __wrap_time(time_t *ret_time);
time_t __wrap_time(time_t *ret_time)
{
	if (ret_time != NULL)
		*ret_time = now_s;
	return now_s;
}

/* Start a node after so many seconds, and request a handler that crashes.  Returns whether it was
 * suspended instead. */
static bool survives(time_t after_s, const char *handler)
{
	struct node_log *log;
	int status;
	pid_t child;

	now_s = START_S + after_s;
	child = fork();
	if (child == 0) {
		node_crash_disable_dumps();
		if (node_log_new(open("/dev/null", O_WRONLY), NODE_LOG_ERROR, &log) != 0)
			_exit(1);
		node_crash_watch(scratch.dir, log, now_s);
		if (node_crash_is_suspended(handler, now_s))
			_exit(0);
		node_crash_note_handler(handler);
		node_crash_note_listing("nbs", "two\nlines");
		abort();
	}
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_true(status == 0 || (WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT));
	return status == 0;
}

static void test_two_crashes_in_ten_minutes_suspend_for_an_hour(void **state)
{
	(void)state;
	scratch_make(&scratch);
	assert_false(survives(0, "/a"));
	assert_false(survives(601, "/a"));
	assert_false(survives(602, "/b"));
	assert_false(survives(1200, "/a"));
	assert_true(survives(1201, "/a"));
	assert_false(survives(1202, "/b"));
	assert_true(survives(1200 + 3599, "/a"));
	assert_false(survives(1200 + 3600, "/a"));
	scratch_drop(&scratch);
}

static void test_a_crash_is_reported_for_a_day_even_if_the_clock_jumps(void **state)
{
	char text[NODE_CRASH_TEXT_BYTES];

	(void)state;
	scratch_make(&scratch);
	assert_int_equal(node_crash_describe(scratch.dir, START_S, text), 0);
	assert_false(survives(0, "/a"));
	assert_int_equal(node_crash_describe(scratch.dir, START_S + 86399, text), 1);
	assert_string_equal(text, "at 2026-12-23T04:26:40Z (SIGABRT) in /a");
	assert_int_equal(node_crash_describe(scratch.dir, START_S + 86400, text), 0);
	assert_int_equal(node_crash_describe(scratch.dir, START_S - 60, text), 1);
	assert_int_equal(node_crash_describe(scratch.dir, START_S - 86400, text), 0);
	scratch_drop(&scratch);
}

TEST_MAIN("node/crash", cmocka_unit_test(test_two_crashes_in_ten_minutes_suspend_for_an_hour),
	  cmocka_unit_test(test_a_crash_is_reported_for_a_day_even_if_the_clock_jumps))
