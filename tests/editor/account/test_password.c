#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "tools/editor/account/password.h"
#include "tools/editor/account/throttle.h"

static struct editor_throttle throttle;

static int set_up(void **state)
{
	(void)state;
	memset(&throttle, 0, sizeof throttle);
	editor_throttle_init(&throttle);
	memset(throttle.key, 1, sizeof throttle.key); /* the same buckets in every run */
	return 0;
}

static void judges_passwords(void **state)
{
	static const struct {
		const char *password;
		enum editor_password_verdict verdict;
	} cases[] = {
		{"", EDITOR_PASSWORD_SHORT},
		{"eleven char", EDITOR_PASSWORD_SHORT},
		{"كلمة السر", EDITOR_PASSWORD_SHORT},
		{"twelve chars", EDITOR_PASSWORD_GOOD},
		{"abababababababab", EDITOR_PASSWORD_GUESSABLE},
		{"123456789012", EDITOR_PASSWORD_GUESSABLE},
		{"Password1234", EDITOR_PASSWORD_GUESSABLE},
		{"Amina@example.org1", EDITOR_PASSWORD_GUESSABLE},
	};
	char long_one[5000] = "";

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_int_equal(editor_password_judge(cases[i].password, "amina@example.org"),
				 cases[i].verdict);
	for (size_t len = 1; len < sizeof long_one; len++) {
		long_one[len - 1] = (char)('a' + len % 7);
		assert_int_equal(editor_password_judge(long_one, "amina") == EDITOR_PASSWORD_LONG,
				 len > 256);
	}
}

static void normalises_passwords(void **state)
{
	char hash[EDITOR_STORE_PASSWORD_BYTES];

	(void)state;
	assert_int_equal(editor_password_hash("caf\u00e9 au lait", hash), 0);
	assert_memory_equal(hash, "$argon2id$v=19$m=65536,t=2,", 27);
	assert_int_equal(editor_password_verify("\uff43afe\u0301 au\u00a0lait", hash), 0);
	assert_int_equal(editor_password_verify("cafe au lait", hash), -EKEYREJECTED);
	assert_int_equal(editor_password_verify("", ""), -EKEYREJECTED);
}

/* How many of 100 attempts pass.  A number is appended to name and address. */
static int attempts(const char *name, bool names_vary, const char *address, bool addresses_vary)
{
	char one_name[32], one_address[64];
	int passed = 0;

	for (int i = 0; i < 100; i++) {
		snprintf(one_name, sizeof one_name, "%s%d", name, names_vary ? i : 0);
		snprintf(one_address, sizeof one_address, "%s%d", address, addresses_vary ? i : 0);
		passed += editor_throttle_take(&throttle, one_name, one_address, 1000) == 0;
	}
	return passed;
}

static void limits_attempts(void **state)
{
	(void)state;
	assert_int_equal(attempts("a", false, "192.0.2.", false), 5);
	assert_int_equal(attempts("b", false, "198.51.100.", true), 20);
	assert_int_equal(attempts("c", true, "203.0.113.", false), 30);
	assert_int_equal(attempts("d", true, "2001:db8::", true), 30);
	assert_int_equal(editor_throttle_take(&throttle, "a0", "192.0.2.0", 1000), 120);
	assert_int_equal(editor_throttle_take(&throttle, "a0", "192.0.2.0", 121000), 0);
	editor_throttle_refund(&throttle, "a0", "192.0.2.0");
	assert_int_equal(editor_throttle_take(&throttle, "a0", "192.0.2.0", 121000), 0);
	assert_int_equal(editor_throttle_take(&throttle, "a0", "192.0.2.0", 121000), 120);
}

static void one_address_locks_nobody_out(void **state)
{
	(void)state;
	for (uint64_t now = 1000; now < 86400000; now += 5000)
		editor_throttle_take(&throttle, "a", "192.0.2.1", now);
	for (int i = 0; i < 5; i++)
		assert_int_equal(editor_throttle_take(&throttle, "a", "192.0.2.2", 86400000), 0);
}

static void bounds_audited_failures(void **state)
{
	struct editor_throttle_audit audit = {0};
	uint64_t unrecorded;

	(void)state;
	for (int i = 0; i < 150; i++)
		assert_int_equal(editor_throttle_may_audit(&throttle, &audit, 1000, &unrecorded),
				 i < 100);
	assert_true(editor_throttle_may_audit(&throttle, &audit, 61000, &unrecorded));
	assert_int_equal(unrecorded, 50);
}

TEST_MAIN("password", cmocka_unit_test(judges_passwords), cmocka_unit_test(normalises_passwords),
	  cmocka_unit_test_setup(limits_attempts, set_up),
	  cmocka_unit_test_setup(one_address_locks_nobody_out, set_up),
	  cmocka_unit_test_setup(bounds_audited_failures, set_up))
