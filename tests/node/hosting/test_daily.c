/* The changes to a listing that pass the daily limit. */
#include "tests/test.h"

#include <stdio.h>

#include "catalog/base/json.h"
#include "node/hosting/daily.h"

#define OPEN      ",\"accessRights\":\"public\""
#define CLOSED    ",\"accessRights\":\"restricted\""
#define BY        ",\"license\":\"https://creativecommons.org/licenses/by/4.0/\""
#define BY_NC     ",\"license\":\"https://creativecommons.org/licenses/by-nc/4.0/\""
#define WITH_FILE ",\"distribution\":[{\"downloadURL\":\"https://example.org/a.csv\"}]"
#define DESCRIBED ",\"description\":{\"en\":\"By route\"}"

static struct catalog_span encode(const char *properties, struct catalog_buffer *bytes)
{
	struct catalog_value *listing = NULL;
	char text[400];
	int len = snprintf(text, sizeof text, "{\"title\":{\"en\":\"Fares\"}%s}", properties);

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)text, (size_t)len},
				  &listing, NULL),
		0);
	assert_int_equal(catalog_value_encode(listing, bytes), 0);
	catalog_value_free(listing);
	return catalog_buffer_span(bytes);
}

static bool restricts(const char *old, const char *now)
{
	struct catalog_buffer before = {0}, after = {0};
	bool is = node_hosting_daily_restricts(encode(old, &before), encode(now, &after));

	catalog_buffer_close(&before);
	catalog_buffer_close(&after);
	return is;
}

static void test_restrictions_pass_in_one_direction(void **state)
{
	static const char *const pairs[][2] = {
		{OPEN, CLOSED}, {BY, BY_NC}, {OPEN WITH_FILE, OPEN}, {OPEN BY WITH_FILE, CLOSED}};

	(void)state;
	for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
		assert_true(restricts(pairs[i][0], pairs[i][1]));
		assert_false(restricts(pairs[i][1], pairs[i][0]));
		assert_false(restricts(pairs[i][1], pairs[i][1]));
	}
}

static void test_a_restriction_carries_no_other_change(void **state)
{
	(void)state;
	assert_false(restricts(OPEN, CLOSED DESCRIBED));
	assert_false(restricts(OPEN, CLOSED WITH_FILE));
	assert_false(restricts(BY_NC WITH_FILE, BY));
	assert_false(restricts(OPEN, CLOSED ",\"distribution\":7"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_restrictions_pass_in_one_direction),
		cmocka_unit_test(test_a_restriction_carries_no_other_change),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
