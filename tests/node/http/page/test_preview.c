/* The origins that a dataset's page may contact. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "catalog/base/count.h"
#include "node/http/page/dataset/preview.h"

static void test_an_origin_is_rebuilt_from_its_parts(void **state)
{
	static const char *const cases[][2] = {
		{"https://data.example.org/a b;c,d.csv?x=@", "https://data.example.org"},
		{"HTTPS://Data.Example.ORG:443?a", "https://data.example.org"},
		{"https://xn--bcher-kva.example:8443#a", "https://xn--bcher-kva.example:8443"},
	};
	struct node_url origin;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		assert_true(node_preview_origin(cases[i][0], false, &origin));
		assert_string_equal(origin.text, cases[i][1]);
	}
}

static void test_other_origins_are_refused_even_on_a_local_page(void **state)
{
	static const char *const urls[] = {
		"",
		"https://",
		"http://data.example.org/a",
		"ftp://data.example.org/a",
		"https://*.example.org/a",
		"https://a.example; script-src *",
		"https://a.example,b.example/",
		"https://a.example\r\nSet-Cookie: a",
		"https://user@a.example/",
		"https://a.example\\.b.example/",
		"https://a_b.example/",
		"https://a.example:99999/",
		"https://intranet/a",
		"https://files.internal/a",
		"https://10.0.0.1/a",
		"https://0xa.1/a",
		"https://203.0.113.9/a",
		"https://[2001:db8::1]/a",
		"http://127.example.org/a",
	};
	struct node_url origin;
	char url[400];

	(void)state;
	for (size_t i = 0; i < COUNT(urls); i++)
		if (node_preview_origin(urls[i], true, &origin))
			fail_msg("%s is accepted", urls[i]);
	(void)snprintf(url, sizeof url, "https://a.example%0300d/a", 0);
	assert_false(node_preview_origin(url, true, &origin));
}

static void test_only_a_local_page_reads_from_loopback(void **state)
{
	static const char *const urls[] = {"http://127.0.0.1:7500/a", "https://localhost/a"};
	struct node_url origin;

	(void)state;
	for (size_t i = 0; i < COUNT(urls); i++) {
		assert_true(node_preview_origin(urls[i], true, &origin));
		assert_false(node_preview_origin(urls[i], false, &origin));
	}
	assert_true(node_preview_is_loopback("http://[::1]:7480"));
	assert_false(node_preview_is_loopback("https://127.0.0.1.example.org"));
	assert_false(node_preview_is_loopback(""));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_an_origin_is_rebuilt_from_its_parts),
		cmocka_unit_test(test_other_origins_are_refused_even_on_a_local_page),
		cmocka_unit_test(test_only_a_local_page_reads_from_loopback),
	};

	return cmocka_run_group_tests_name("http/preview", tests, NULL, NULL) == 0 ? 0 : 1;
}
