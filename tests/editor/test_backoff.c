#include "tests/test.h"

#include <errno.h>

#include "catalog/base/count.h"
#include "tools/editor/mail/backoff.h"

static void a_refused_login_waits_longer_each_time(void **state)
{
	static const uint64_t pauses_s[] = {30, 90, 210, 450, 900, 900};
	struct editor_backoff backoff = {0};

	(void)state;
	for (size_t i = 0; i < COUNT(pauses_s); i++) {
		uint64_t now_ms = backoff.resume_ms;

		editor_backoff_record(&backoff, -ENOTCONN, i > 0, now_ms);
		assert_int_equal(backoff.resume_ms - now_ms, 1000 * pauses_s[i]);
	}
}

static void a_limit_waits_an_hour_or_for_a_delivery(void **state)
{
	struct editor_backoff backoff = {0};

	(void)state;
	editor_backoff_record(&backoff, -EDQUOT, false, 5);
	editor_backoff_record(&backoff, -ENOTCONN, false, 6);
	assert_int_equal(backoff.resume_ms, 3600005);
	editor_backoff_record(&backoff, 0, false, 7);
	assert_int_equal(backoff.resume_ms, 0);
}

static void only_five_new_refusals_in_a_row_pause(void **state)
{
	struct editor_backoff backoff = {0};

	(void)state;
	for (int i = 0; i < 20; i++) {
		editor_backoff_record(&backoff, -EPERM, false, 0);
		editor_backoff_record(&backoff, -EAGAIN, true, 0);
	}
	for (int i = 0; i < 5; i++) {
		assert_int_equal(backoff.resume_ms, 0);
		editor_backoff_record(&backoff, -EAGAIN, false, 0);
	}
	assert_int_equal(backoff.resume_ms, 30000);
}

TEST_MAIN("backoff", cmocka_unit_test(a_refused_login_waits_longer_each_time),
	  cmocka_unit_test(a_limit_waits_an_hour_or_for_a_delivery),
	  cmocka_unit_test(only_five_new_refusals_in_a_row_pause))
