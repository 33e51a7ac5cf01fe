/* Removing the path of the public URL from request targets. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "node/daemon/routes.h"
#include "node/http/prefix.h"

#define TARGET_BYTES 256

static void expect(const char *prefix, const char *given, const char *expected)
{
	char target[TARGET_BYTES];

	(void)snprintf(target, sizeof target, "%s", given); /* it fits */
	node_http_prefix_remove_for(prefix, false, true, &node_routes, NULL, target);
	assert_string_equal(target, expected);
}

static void test_prefix_of_url(void **state)
{
	(void)state;
	assert_string_equal(node_http_prefix_of(NULL), "");
	assert_string_equal(node_http_prefix_of("https://[::1]:8443"), "");
	assert_string_equal(node_http_prefix_of("https://example.org/a/b"), "/a/b");
	assert_string_equal(node_http_prefix_of("https://example.org//other.example"),
			    "/other.example");
}

static void test_examples(void **state)
{
	(void)state;
	expect("", "/members", "/members");
	expect("/cat", "/cat", "/");
	expect("/cat", "/cat?q=rice", "/?q=rice");
	expect("/cat", "/cats/members", "/cats/members");
	expect("/cat", "/cat%2Fmembers", "/cat%2Fmembers");
	expect("/cat", "/ca%", "/ca%");
	expect("/cat", "http://example.org/cat/link", "http://example.org/link");
	expect("/donn%C3%A9es", "/donn%c3%a9es/link", "/link");
	expect("/members", "/members/nbs", "/members/nbs");
	expect("/members", "/members/link", "/link");
	expect("/api", "/api/v1/listings", "/api/v1/listings");
}

/* Every route is found below every prefix, including those made of the segments of routes. */
static void test_routes_below_random_prefixes(void **state)
{
	static const char *const segments[] = {"api",     "v1",      "members", "log",
					       "catalog", "dataset", "listing", "a%20b"};
	const size_t count = sizeof segments / sizeof *segments;
	unsigned seed = 20261226;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 100; round++) {
		char prefix[64], target[TARGET_BYTES];
		size_t len = 0;

		for (int depth = 1 + rand_r(&seed) % 3; depth > 0; depth--)
			len += (size_t)snprintf(prefix + len, sizeof prefix - len, "/%s",
						segments[(size_t)rand_r(&seed) % count]);
		for (size_t i = 0; i < node_routes.read_count; i++) {
			const char *path = node_routes.reads[i].path;

			(void)snprintf(target, sizeof target, "%s%s", prefix, path); /* it fits */
			expect(prefix, target, path);
			(void)snprintf(target, sizeof target, "%s", path);
			node_http_prefix_remove_for(prefix, true, false, &node_routes, NULL,
						    target);
			assert_string_equal(target, path);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_prefix_of_url),
		cmocka_unit_test(test_examples),
		cmocka_unit_test(test_routes_below_random_prefixes),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
