/* Peer URLs, proxy URLs, no-proxy lists, and the settings that hold them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "node/home/config.h"

#define SEED   41
#define ROUNDS 2000

static uint32_t next(uint64_t *random)
{
	*random = *random * 6364136223846793005u + 1442695040888963407u;
	return (uint32_t)(*random >> 32);
}

static void test_urls_are_normalised(void **state)
{
	static const char *const rows[][2] = {
		{"HTTPS://Data.Example.org:443/Cat//", "https://data.example.org/Cat"},
		{"https://[2001:DB8::1]:8443/a%20b", "https://[2001:db8::1]:8443/a%20b"},
		{"http://10.1.2.3:80/", "http://10.1.2.3"},
		{"http://[::1]", "http://[::1]"},
		{"http://hub:7480", "http://hub:7480"},
		{"http://hub.ns.svc.cluster.local", "http://hub.ns.svc.cluster.local"}};
	struct node_url url;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		assert_int_equal(node_url_parse(rows[i][0], &url, NULL), 0);
		assert_string_equal(url.text, rows[i][1]);
	}
}

static void test_invalid_urls_are_refused(void **state)
{
	static const char *const rows[] = {"http://data.example.org",
					   "http://8.8.8.8",
					   "https://",
					   "https://a:0",
					   "https://a:65536",
					   "https://a:",
					   "https://u:secret@a",
					   "https://a/?q",
					   "https://a#f",
					   "https://a/b c",
					   "https://a/\r\nX:y",
					   "https://a/%2",
					   "https://[::1",
					   "https://::1",
					   "wss://a"};
	struct node_error error;
	struct node_url url;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
		assert_int_equal(node_url_parse(rows[i], &url, &error), -EINVAL);
		assert_null(strstr(error.text, "secret"));
	}
}

static void test_any_url_parses_or_is_too_long(void **state)
{
	uint64_t random = SEED;

	(void)state;
	for (int round = 0; round < ROUNDS; round++) {
		unsigned port = next(&random) % 65535 + 1;
		int host_len = (int)(next(&random) % 200), path_len = (int)(next(&random) % 99) + 1;
		struct node_url url, again;
		char text[400];
		int len = snprintf(text, sizeof text, "https://h%0*d:%u/%0*d", host_len, 0, port,
				   path_len, 0);

		assert_int_equal(node_url_parse(text, &url, NULL),
				 len < NODE_URL_BYTES ? 0 : -EINVAL);
		if (len >= NODE_URL_BYTES)
			continue;
		assert_int_equal(url.place.port, port);
		assert_int_equal(strlen(url.path), path_len + 1);
		assert_int_equal(node_url_parse(url.text, &again, NULL), 0);
		assert_string_equal(again.text, url.text);
	}
}

static void test_no_proxy_follows_curl(void **state)
{
	static const struct {
		const char *list, *host;
		bool matches;
	} rows[] = {{"*", "a.org", true},
		    {"", "a.org", false},
		    {"b.org, A.org", "a.org", true},
		    {".a.org", "a.org", true},
		    {"a.org.", "x.a.org", true},
		    {"a.org", "x.a.org.", true},
		    {"a.org", "xa.org", false},
		    {"*.a.org", "x.a.org", false},
		    {".,,", "a.org", false},
		    {"0.0.1", "10.0.0.1", false},
		    {"10.0.0.0/33", "10.0.0.0", false},
		    {"10.0.0.0/8", "a.org", false},
		    {"::1", "0:0::1", true},
		    {"[::1]", "::1", true},
		    {"fc00::/7", "fd12::1", true},
		    {"fc00::/7", "fe00::1", false}};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
		if (node_proxy_is_bypassed(rows[i].list, rows[i].host) != rows[i].matches)
			fail_msg("\"%s\" and %s", rows[i].list, rows[i].host);
}

static void test_a_range_matches_by_its_prefix(void **state)
{
	uint64_t random = SEED;

	(void)state;
	for (int round = 0; round < ROUNDS; round++) {
		uint32_t a = next(&random), bits = next(&random) % 33, flipped = next(&random) % 32;
		uint32_t b = a ^ (0x80000000u >> flipped);
		char list[40], host[20];

		(void)snprintf(list, sizeof list, "a.org,%u.%u.%u.%u/%u", a >> 24, a >> 16 & 255,
			       a >> 8 & 255, a & 255, bits);
		(void)snprintf(host, sizeof host, "%u.%u.%u.%u", b >> 24, b >> 16 & 255,
			       b >> 8 & 255, b & 255);
		assert_int_equal(node_proxy_is_bypassed(list, host), flipped >= bits);
	}
}

static int load(const char *flag, const char *variable, struct node_config *ret_config,
		struct node_error *ret_error)
{
	const char *flags[] = {"--dir=/nonexistent", flag};
	const char *environment[] = {"no_proxy=near.org", variable, NULL};

	return node_config_load(flag != NULL ? 2 : 1, flags, environment, ret_config, ret_error);
}

static void test_the_proxy_is_inherited(void **state)
{
	static const char variable[] = "https_proxy=http://me:secret%40@proxy:3128/";
	static struct node_config config;
	struct node_error error;

	(void)state;
	assert_int_equal(load(NULL, variable, &config, &error), 0);
	assert_string_equal(config.proxy.credentials, "me:secret@");
	assert_null(memmem(config.texts, sizeof config.texts, "secret", 6));
	assert_true(node_proxy_applies(&config.proxy, "far.org"));
	assert_false(node_proxy_applies(&config.proxy, "near.org"));
	assert_int_equal(load("--no-proxy=far.org", variable, &config, &error), 0);
	assert_true(node_proxy_applies(&config.proxy, "near.org"));
	assert_int_equal(load("--proxy=none", variable, &config, &error), 0);
	assert_false(node_proxy_applies(&config.proxy, "far.org"));
	assert_int_equal(load("--proxy=other:1", variable, &config, &error), 0);
	assert_string_equal(config.proxy.credentials, "");
}

static void test_an_unusable_proxy_is_fatal_only_as_a_setting(void **state)
{
	static const char *const refused[] = {"--proxy=socks5://a:1", "--proxy=http://u:secret@a",
					      "--peers=https://u:secret@a",
					      "--peers=nbs@https://u:secret@a"};
	static struct node_config config;
	struct node_error error;

	(void)state;
	assert_int_equal(load(NULL, "HTTPS_PROXY=socks5://u:secret@a:1", &config, &error), 0);
	assert_false(node_proxy_applies(&config.proxy, "far.org"));
	assert_non_null(strstr(config.proxy_problem, "HTTPS_PROXY"));
	assert_null(strstr(config.proxy_problem, "secret"));
	for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
		assert_int_equal(load(refused[i], NULL, &config, &error), -EINVAL);
		assert_null(strstr(error.text, "secret"));
	}
}

static void private_addresses_are_recognised_in_any_notation(void **state)
{
	(void)state;
	assert_true(node_url_is_private_host("0x7f.0.0.1."));
	assert_true(node_url_is_private_host("0xa.1"));
	assert_true(node_url_is_private_host("0300.0xa8.0.1."));
	assert_true(node_url_is_private_host("node.internal."));
	assert_false(node_url_is_private_host("0x7f.example.org."));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(private_addresses_are_recognised_in_any_notation),
		cmocka_unit_test(test_urls_are_normalised),
		cmocka_unit_test(test_invalid_urls_are_refused),
		cmocka_unit_test(test_any_url_parses_or_is_too_long),
		cmocka_unit_test(test_no_proxy_follows_curl),
		cmocka_unit_test(test_a_range_matches_by_its_prefix),
		cmocka_unit_test(test_the_proxy_is_inherited),
		cmocka_unit_test(test_an_unusable_proxy_is_fatal_only_as_a_setting),
	};

	printf("seed %d\n", SEED);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
