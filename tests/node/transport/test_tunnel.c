/* The response-head parser, and the CONNECT layer that uses it. */
#include "tests/test.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/transport/head.h"
#include "node/transport/stack.h"
#include "node/transport/tunnel.h"

#define SEED 3128U

static struct catalog_span span_of(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static void assert_text(struct catalog_span span, const char *text)
{
	assert_int_equal(span.len, strlen(text));
	if (span.len > 0)
		assert_memory_equal(span.bytes, text, span.len);
}

static unsigned below(unsigned *seed, size_t bound)
{
	return (unsigned)((size_t)rand_r(seed) % bound);
}

static void generated_heads_are_read_however_they_are_cut(void **state)
{
	static const char *const values[] = {"", "a", "Basic realm=\"a: b\"", "x\ty", "\xc3\xa9"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 2000; round++) {
		const char *eol = below(&seed, 2) ? "\r\n" : "\n", *chosen[4];
		unsigned status = 200 + below(&seed, 400), count = below(&seed, 5);
		struct catalog_buffer text = {0};
		struct node_head head = {0};
		struct catalog_span value;
		size_t at = 0;
		int r = 0;

		if (below(&seed, 4) == 0)
			r |= catalog_buffer_print(&text, "HTTP/1.1 103 x%sField: no%s%s", eol, eol,
						  eol);
		r |= catalog_buffer_print(&text, "HTTP/1.%u %u%s%s", below(&seed, 2), status,
					  below(&seed, 2) ? " Some words" : "", eol);
		for (unsigned i = 0; i < count; i++) {
			chosen[i] = values[below(&seed, sizeof values / sizeof values[0])];
			r |= catalog_buffer_print(&text, "Fields: no%sfIELD:%*s%s%*s%s", eol,
						  (int)below(&seed, 3), "", chosen[i],
						  (int)below(&seed, 3), "", eol);
		}
		assert_int_equal(r | catalog_buffer_print(&text, "%s\1\nrest", eol), 0);
		do {
			struct catalog_span part = {text.bytes + at,
						    1 + below(&seed, text.len - at)};

			r = node_head_read(&head, &part);
			at = (size_t)(part.bytes - text.bytes);
		} while (r == -EAGAIN);
		assert_int_equal(r, 0);
		assert_int_equal(head.status, status);
		assert_text((struct catalog_span){text.bytes + at, text.len - at}, "\1\nrest");
		for (unsigned i = 0; i < count; i++) {
			assert_true(node_head_field(&head, "Field", i, &value));
			assert_text(value, chosen[i]);
		}
		assert_false(node_head_field(&head, "Field", count, &value));
		catalog_buffer_close(&text);
	}
}

static void endless_heads_are_refused(void **state)
{
	struct node_head head = {0};
	int r = -EAGAIN;

	(void)state;
	for (size_t i = 0; i < NODE_HEAD_BYTES_MAX && r == -EAGAIN; i++) {
		struct catalog_span bytes = span_of("HTTP/1.1 100 Continue\r\n\r\n");

		r = node_head_read(&head, &bytes);
	}
	assert_int_equal(r, -E2BIG);
}

static void responses_are_told_apart(void **state)
{
	static const struct {
		const char *response, *credentials;
		int result;
		enum node_step step;
		const char *words;
	} cases[] = {
		{"HTTP/1.0 200 OK\r\nContent-Length: 9\r\n\r\nnoise", "", 0, NODE_STEP_PROXY, ""},
		{"HTTP/1.1 403 No\r\n\r\n", "", -ECONNREFUSED, NODE_STEP_PROXY, "forbids"},
		{"HTTP/1.1 503 No\r\n\r\n", "", -ECONNREFUSED, NODE_STEP_PROXY, "cannot reach"},
		{"HTTP/1.1 407 No\r\n\r\n", "", -EKEYREJECTED, NODE_STEP_PROXY_AUTH,
		 "requires a user"},
		{"HTTP/1.1 407 ann:secret\r\nProxy-Authenticate: NTLM\r\nProxy-Authenticate: "
		 "BASIC\r\n\r\n",
		 "ann:secret", -EKEYREJECTED, NODE_STEP_PROXY_AUTH, "rejected"},
		{"HTTP/1.1 407 No\r\nProxy-Authenticate: NTLM\r\n\r\n", "ann:secret", -EKEYREJECTED,
		 NODE_STEP_PROXY_AUTH, "other than Basic"},
		{"SSH-2.0-OpenSSH\r\n", "", -EBADMSG, NODE_STEP_PROXY, "not HTTP"},
		{"HTTP/1.1 2000\r\n", "", -EBADMSG, NODE_STEP_PROXY, "not HTTP"},
		{"HTTP/1.1 200 OK\r\nno colon\r\n", "", -EBADMSG, NODE_STEP_PROXY, "not HTTP"},
		{"\x15\x03\x03", "", -EBADMSG, NODE_STEP_PROXY, "not HTTP"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		struct catalog_buffer wire = {0}, payload = {0};
		struct node_stack stack = {0};
		struct node_layer *layer;

		assert_int_equal(
			node_tunnel_new("[2001:db8::1]:7420", cases[i].credentials, &layer), 0);
		node_stack_push(&stack, layer);
		assert_int_equal(node_stack_start(&stack, &wire), 0);
		assert_int_equal(catalog_buffer_append(&wire, "", 1), 0);
		assert_non_null(
			strstr((char *)wire.bytes, "CONNECT [2001:db8::1]:7420 HTTP/1.1\r\n"));
		assert_int_equal(strstr((char *)wire.bytes, "Basic YW5uOnNlY3JldA==\r\n\r\n") !=
					 NULL,
				 cases[i].credentials[0] != '\0');
		assert_int_equal(
			node_stack_receive(&stack, span_of(cases[i].response), &payload, &wire),
			cases[i].result);
		assert_int_equal(layer->step, cases[i].step);
		assert_non_null(strstr(stack.error.text, cases[i].words));
		assert_null(strstr(stack.error.text, "secret"));
		assert_text(catalog_buffer_span(&payload), cases[i].result == 0 ? "noise" : "");
		node_stack_close(&stack);
		catalog_buffer_close(&wire);
		catalog_buffer_close(&payload);
	}
}

TEST_MAIN("tunnel", cmocka_unit_test(generated_heads_are_read_however_they_are_cut),
	  cmocka_unit_test(endless_heads_are_refused), cmocka_unit_test(responses_are_told_apart))
