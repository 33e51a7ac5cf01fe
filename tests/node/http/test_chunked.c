/* A chunked request body has the same effect and limit as one with Content-Length. */
#include "tests/node/asking.h"

#include <microhttpd.h>

#include "node/http/request.h"

#define HEAD    "POST /mcp HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
#define CHUNKED "Transfer-Encoding: chunked\r\n"
#define PING    "{\"jsonrpc\":\"2.0\",\"id\":7,\"method\":\"ping\"}"
#define NEXT    "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
#define SEED    20261226u

/* This version refuses conflicting lengths itself, and also valid chunk extensions. */
#define HAS_LIBRARY_1 (MHD_VERSION >= 0x01000000)

static void publish(void)
{
}

static size_t draw(uint32_t *seed, size_t bound)
{
	*seed = *seed * 1664525u + 1013904223u;
	return (*seed >> 8) % bound;
}

/* Send a ping that is padded to len bytes, in random chunks, and another request after it. */
static void send_chunks(uint32_t *seed, size_t len, const char *extension)
{
	struct catalog_buffer body = {0}, request = {0};
	size_t most = 1 + len / (1 + draw(seed, 200));

	assert_int_equal(catalog_buffer_print(&body, "%*s", (int)len, PING), 0);
	assert_int_equal(catalog_buffer_print(&request, HEAD CHUNKED "\r\n"), 0);
	for (size_t at = 0, size; at < len; at += size) {
		size = 1 + draw(seed, most < len - at ? most : len - at);
		assert_int_equal(catalog_buffer_print(&request, "%zx%s\r\n%.*s\r\n", size,
						      draw(seed, 4) == 0 ? extension : "",
						      (int)size, (const char *)body.bytes + at),
				 0);
	}
	assert_int_equal(catalog_buffer_print(&request, "0\r\n%s\r\n" NEXT "%c",
					      draw(seed, 2) == 0 ? "Trailer-Field: 1\r\n" : "",
					      '\0'),
			 0);
	send_raw((const char *)request.bytes);
	assert_null(strstr(f.body, "HTTP/1.1"));
	catalog_buffer_close(&body);
	catalog_buffer_close(&request);
}

static void check_divisions(const char *extension)
{
	uint32_t seed = SEED;

	print_message("seed %u\n", SEED);
	for (size_t i = 0; i < 40; i++) {
		size_t room = NODE_HTTP_REQUEST_BODY_MAX - strlen(PING);

		send_chunks(&seed, strlen(PING) + (i == 0 ? room : draw(&seed, room) >> i % 12),
			    extension);
		expect(200, "Connection: close");
		expect_text("\"id\":7");
		expect_text("\"result\"");
		send_chunks(&seed,
			    NODE_HTTP_REQUEST_BODY_MAX + 1 + (i == 0 ? 0 : draw(&seed, room)),
			    extension);
		expect_problem(413, "limit 65536 bytes");
	}
}

static void test_any_division_into_chunks_gives_the_same_response(void **state)
{
	(void)state;
	check_divisions("");
}

static void test_chunk_extensions_are_ignored(void **state)
{
	(void)state;
	send_raw(HEAD CHUNKED "\r\n1;a=b\r\n \r\n0\r\n\r\n" NEXT);
	if (HAS_LIBRARY_1 &&
	    strstr(f.body, "chunked encoding is syntactically incorrect") != NULL) {
		print_message("this version of libmicrohttpd refuses chunk extensions\n");
		skip();
	}
	check_divisions(";a=b");
}

static void test_ambiguous_bodies_are_refused(void **state)
{
	static const char *const cases[][2] = {
		{HEAD CHUNKED "Content-Length: 5\r\n", "cannot be combined"},
		{HEAD "Content-Length: 5\r\n" CHUNKED, "cannot be combined"},
		{HEAD CHUNKED CHUNKED, "duplicate Transfer-Encoding"},
		{HEAD "Transfer-Encoding: gzip, chunked\r\n", "unsupported Transfer-Encoding"},
		{"POST /mcp HTTP/1.0\r\n" CHUNKED, "HTTP/1.0 has no"},
	};
	char request[512];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		(void)snprintf(request, sizeof request, "%s\r\n0\r\n\r\n" NEXT, cases[i][0]);
		send_raw(request);
		if (HAS_LIBRARY_1 && strncmp(f.body, "<html>", 6) == 0)
			expect(400, "Connection: close");
		else
			expect_problem(400, cases[i][1]);
	}
	send_raw(HEAD CHUNKED "\r\nzz\r\n" NEXT);
	expect(400, NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_any_division_into_chunks_gives_the_same_response),
		cmocka_unit_test(test_chunk_extensions_are_ignored),
		cmocka_unit_test(test_ambiguous_bodies_are_refused),
	};

	return cmocka_run_group_tests(tests, set_up, tear_down);
}
