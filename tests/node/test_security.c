#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "node/http/client.h"
#include "node/security.h"
#include "node/socket.h"

#define LINE_BYTES (3 * NODE_LOG_LINE_BYTES)

static struct node_log *open_json_log(FILE **ret_file)
{
	struct node_log *log;

	*ret_file = tmpfile();
	assert_non_null(*ret_file);
	assert_int_equal(node_log_new(fileno(*ret_file), NODE_LOG_INFO, &log), 0);
	node_log_set_format(log, NODE_LOG_JSON);
	return log;
}

/* The next line; NULL at the end. */
static struct catalog_value *read_line(FILE *file)
{
	struct catalog_value *value = NULL;
	char line[LINE_BYTES];

	if (fgets(line, sizeof line, file) == NULL)
		return NULL;
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)line, strlen(line)},
				  &value, NULL),
		0);
	return value;
}

static void test_values_are_encoded(void **state)
{
	struct node_security_fields event;

	(void)state;
	node_security_init(&event, "publish", NULL);
	node_security_text(&event, "id", "é a=\"b\"\n%\xe2\x80\xa8\xff");
	node_security_text(&event, "empty", "");
	assert_string_equal(event.text, "event=publish id=é%20a%3D%22b%22%0A%25%E2%80%A8%FF");
}

static void test_random_text_cannot_add_fields_or_lines(void **state)
{
	enum { EVENTS = 300 };
	unsigned seed = 41, count = 0;
	FILE *file;
	struct node_log *log = open_json_log(&file);

	(void)state;
	print_message("seed %u\n", seed);
	for (unsigned i = 0; i < EVENTS; i++) {
		struct node_security_fields event;
		char text[400] = "";

		for (int at = rand_r(&seed) % 399; at >= 0; at--)
			text[at] = (char)(1 + rand_r(&seed) % 255);
		node_security_init(&event, "publish", NULL);
		node_security_text(&event, "a", text);
		node_security_text(&event, "b", text);
		node_security_text(&event, "c", text);
		node_security_number(&event, "last", 7);
		node_security_write(log, &event);
	}
	assert_int_equal(fseek(file, 0, SEEK_SET), 0);
	for (struct catalog_value *line; (line = read_line(file)) != NULL; count++) {
		const struct catalog_value *fields = catalog_value_get(line, "security");

		assert_int_equal(catalog_value_count(fields), 5);
		assert_string_equal(catalog_value_get_text(fields, "last"), "7");
		catalog_value_free(line);
	}
	assert_int_equal(count, EVENTS);
	node_log_free(log);
	assert_int_equal(fclose(file), 0);
}

static void test_a_flood_is_counted(void **state)
{
	enum { CLIENTS = 200, TRIES = 50 };
	unsigned long total = 0, count = 0;
	FILE *file;
	struct node_log *log = open_json_log(&file);

	(void)state;
	for (unsigned i = 0; i < CLIENTS * TRIES; i++) {
		char client[32];

		assert_true(snprintf(client, sizeof client, "192.0.2.%u", i % CLIENTS) > 0);
		node_security_failure(log, "token", client, "unknown", NULL);
	}
	node_security_summarise(log);
	node_security_summarise(log);
	assert_int_equal(fseek(file, 0, SEEK_SET), 0);
	for (struct catalog_value *line; (line = read_line(file)) != NULL; count++) {
		const char *text =
			catalog_value_get_text(catalog_value_get(line, "security"), "count");

		total += text[0] != '\0' ? strtoul(text, NULL, 10) : 1;
		catalog_value_free(line);
	}
	assert_int_equal(total, CLIENTS * TRIES);
	assert_int_equal(count, NODE_SECURITY_CLIENTS_MAX * (NODE_SECURITY_REPEATS_MAX + 1) + 1);
	node_log_free(log);
	assert_int_equal(fclose(file), 0);
}

static void test_only_a_local_or_declared_proxy_is_believed(void **state)
{
	static const struct {
		struct node_socket_address peer;
		bool is_declared;
		const char *header, *client;
	} cases[] = {
		{{"127.0.0.1", 1}, false, "10.0.0.1, 192.0.2.1", "192.0.2.1"},
		{{"::ffff:127.0.0.1", 1}, false, "192.0.2.1:5000", "192.0.2.1"},
		{{"::1", 1}, false, "[2001:DB8::1]:5000", "2001:db8::1"},
		{{"::1", 1}, false, "::ffff:192.0.2.1", "192.0.2.1"},
		{{"127.0.0.1", 1}, false, "192.0.2.1, unknown", "127.0.0.1"},
		{{"127.0.0.1", 1}, false, NULL, "127.0.0.1"},
		{{"10.1.2.3", 1}, false, "192.0.2.1", "10.1.2.3"},
		{{"10.1.2.3", 1}, true, "192.0.2.1", "192.0.2.1"},
		{{"41.0.0.1", 1}, true, "192.0.2.1", "41.0.0.1"},
		{{"::1", 1}, false, "10.0.0.1, 192.0.2.1, 203.0.113.9", "192.0.2.1"},
		{{"::1", 1}, false, "192.0.2.1:80,[2001:db8:f::1]:80,203.0.113.9", "192.0.2.1"},
		{{"::1", 1}, false, "10.0.0.1, 203.0.113.9, 192.0.2.1", "192.0.2.1"},
		{{"::1", 1}, false, "192.0.2.1, 203.0.113.128", "203.0.113.128"},
		{{"::1", 1}, true, "192.0.2.1, 10.0.0.1, 203.0.113.9", "10.0.0.1"},
		{{"::1", 1}, false, "192.0.2.1, 127.0.0.1, 203.0.113.9", "127.0.0.1"},
		{{"::1", 1}, false, "192.0.2.1, unknown, 203.0.113.9", "203.0.113.9"},
		{{"::1", 1}, false, "203.0.113.8, 203.0.113.9", "203.0.113.8"},
		{{"203.0.113.9", 1}, false, "10.0.0.1, 192.0.2.1", "192.0.2.1"},
		{{"41.0.0.1", 1}, false, "192.0.2.1, 203.0.113.9", "41.0.0.1"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		const struct node_http_client_trust trust = {
			.is_private = cases[i].is_declared,
			.proxies = "203.0.113.0/25,2001:db8:f::1"};
		struct node_http_client client;
		struct sockaddr_storage peer;
		socklen_t len;

		assert_int_equal(node_socket_address(&cases[i].peer, &peer, &len), 0);
		node_http_client_choose((struct sockaddr *)&peer, cases[i].header, &trust, &client);
		assert_string_equal(client.address, cases[i].client);
	}
}

TEST_MAIN("security", cmocka_unit_test(test_values_are_encoded),
	  cmocka_unit_test(test_random_text_cannot_add_fields_or_lines),
	  cmocka_unit_test(test_a_flood_is_counted),
	  cmocka_unit_test(test_only_a_local_or_declared_proxy_is_believed))
