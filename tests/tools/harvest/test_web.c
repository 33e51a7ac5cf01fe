#include "tests/test.h"

#include <string.h>

#include "tools/web/address.h"
#include "tools/web/link_header.h"
#include "tools/web/web.h"

static void test_waits_grow_up_to_a_minute(void **state)
{
	(void)state;
	for (uint32_t random = 0; random < 5000; random += 499) {
		assert_in_range(tools_web_wait_ms(1, 0, random), 750, 1250);
		assert_in_range(tools_web_wait_ms(2, 0, random), 1500, 2500);
		assert_in_range(tools_web_wait_ms(20, 0, random), 45000, 75000);
	}
}

static void test_international_addresses_become_ascii(void **state)
{
	static const char *const rows[][2] = {
		{"https://münchen.example:8/é?q=ü",
		 "https://xn--mnchen-3ya.example:8/%C3%A9?q=%C3%BC"},
		{"http://m%C3%BCnchen.example/", "http://xn--mnchen-3ya.example/"},
		{"http://a%40b@Example.org/x/../%41", "http://a%40b@Example.org/x/../%41"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct catalog_buffer url = {0};

		assert_int_equal(tools_address_ascii(rows[i][0], &url), 0);
		assert_string_equal((const char *)url.bytes, rows[i][1]);
		catalog_buffer_close(&url);
	}
}

static void test_a_server_is_given_the_time_it_asks_for(void **state)
{
	(void)state;
	assert_int_equal(tools_web_wait_ms(1, 120, 7), 120000);
	assert_in_range(tools_web_wait_ms(5, 1, 7), 12000, 20000);
	assert_int_equal(tools_web_wait_ms(1, UINT64_MAX, 0), UINT64_MAX);
}

static void test_only_what_passes_is_tried_again(void **state)
{
	(void)state;
	assert_true(tools_web_is_passing(429));
	assert_true(tools_web_is_passing(503));
	assert_true(tools_web_is_passing(520));
	assert_true(tools_web_is_passing(524));
	assert_false(tools_web_is_passing(525));
	assert_int_equal(tools_web_rate_limit_s("\"api\";r=0;t=55"), 56);
	assert_int_equal(tools_web_rate_limit_s("\"day\";r=9;t=8000, \"minute\"; t=20; r=0"), 21);
	assert_int_equal(tools_web_rate_limit_s(";;,,t=-1;t=;r="), 0);
	assert_int_equal(tools_web_rate_limit_s(""), 0);
	assert_false(tools_web_is_passing(200));
	assert_false(tools_web_is_passing(404));
	assert_false(tools_web_is_passing(501));
}

static void test_the_next_page_is_found_in_a_link_header(void **state)
{
	static const struct {
		const char *header, *next;
	} rows[] = {
		{"<?page=2>; rel=\"next\"", "?page=2"},
		{"</1>;rel=prev,</3>;REL = Next", "/3"},
		{"</a,b;c>; rel=\"last next\"; type=\"text/csv\"", "/a,b;c"},
		{"</1>; title=\"\\\", </x>; rel=next\"; rel=prev, </2>; hidden; rel=next", "/2"},
		{"</x>; rel=next; anchor=\"/other\", </2>; rel=next", "/2"},
		{"</1>; rel=prev; rel=next", NULL},
		{"</1>; rel=\"next-archive\"; title=next", NULL},
		{"</1>; title=\"open\\", NULL},
		{"</1; rel=next", NULL},
		{"", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct catalog_span target;

		assert_int_equal(tools_link_header_next(rows[i].header, &target),
				 rows[i].next != NULL);
		if (rows[i].next == NULL)
			continue;
		assert_int_equal(target.len, strlen(rows[i].next));
		assert_memory_equal(target.bytes, rows[i].next, target.len);
	}
}

TEST_MAIN("tools/harvest/web", cmocka_unit_test(test_waits_grow_up_to_a_minute),
	  cmocka_unit_test(test_international_addresses_become_ascii),
	  cmocka_unit_test(test_a_server_is_given_the_time_it_asks_for),
	  cmocka_unit_test(test_the_next_page_is_found_in_a_link_header),
	  cmocka_unit_test(test_only_what_passes_is_tried_again))
