/* An HTTP request: the first line is its target, the rest the value of a header.  Whatever they
 * are: no crash; what is taken apart is UTF-8 within the request; and nothing of it is markup on a
 * page. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"
#include "node/daemon/routes.h"
#include "node/html.h"
#include "node/http/framing.h"
#include "node/http/prefix.h"
#include "node/http/route.h"
#include "tests/fuzz/target.h"

static void look_at_text(const struct node_http_request *request, const char *text)
{
	struct catalog_buffer page = {0};
	struct node_html html = {.buffer = &page};

	require(text >= request->text && text < request->text + sizeof request->text);
	require(catalog_utf8_check(text, strlen(text)) == 0);
	node_html_text(&html, text);
	node_html_segment(&html, text);
	require(html.failed == 0);
	for (size_t i = 0; i < page.len; i++)
		require(strchr("<>\"'", page.bytes[i]) == NULL || page.bytes[i] == '\0');
	catalog_buffer_close(&page);
}

static void look_at_target(const char *target)
{
	static struct node_http_request request;
	enum node_http_request_form form;
	struct node_error error;
	const char *name;

	error.text[0] = '\0';
	if (node_http_request_read(&node_routes, target, &request, &form, &error) != 0) {
		require(error.text[0] != '\0');
		return;
	}
	require(strlen(target) <= NODE_HTTP_REQUEST_TARGET_MAX);
	name = strchr(request.route->path, '{');
	require((request.member != NULL) == (name != NULL));
	require((request.id != NULL) == (name != NULL && strchr(name + 1, '{') != NULL));
	if (request.member != NULL)
		look_at_text(&request, request.member);
	if (request.id != NULL)
		look_at_text(&request, request.id);
	for (size_t i = 0; i < request.parameter_count; i++) {
		look_at_text(&request, request.parameters[i].name);
		look_at_text(&request, request.parameters[i].value);
	}
}

static void look_at_header(const char *value)
{
	static const struct node_socket_address listen = {.host = "127.0.0.1", .port = 7480};
	char lang[NODE_HTTP_REQUEST_LANG_BYTES];

	(void)node_http_request_host(value, &listen);
	(void)node_http_request_token(value);
	(void)node_http_request_accepts(value, "application/json");
	(void)node_http_request_matches(value, "\"tag\"");
	node_http_request_language(value, lang);
	require(strlen(lang) < sizeof lang);
}

/* Each line is a header that delimits a body: one byte selects it, and the rest is its value.
 * An accepted request has at most one of them, and never more body than its limit. */
static void frame(char *lines, size_t body_max)
{
	struct node_http_framing framing = {.body_max = body_max};
	size_t delimiters = 0, taken = 0;
	char *rest = NULL;

	for (char *line = strtok_r(lines, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		const char *name = line[0] % 2 == 0 ? "Content-Length" : "Transfer-Encoding", *why;
		unsigned status = node_http_framing_header(&framing, name, line + 1, &why);

		require((status == 400) == (why != NULL));
		if (status == 0) {
			require(++delimiters == 1 && framing.has_length != framing.is_chunked);
			require(framing.is_chunked || strtoull(line + 1, NULL, 10) <= body_max);
		}
		taken += strlen(line);
		require(node_http_framing_count(&framing, strlen(line)) == (taken <= body_max));
	}
}

/* Removing a prefix leaves a path a path, and never makes it longer. */
static void remove_prefix(const char *url, char *target)
{
	size_t len = strlen(target);
	bool is_path = target[0] == '/';

	node_http_prefix_remove_for(node_http_prefix_of(url), false, false, &node_routes, url,
				    target);
	require(strlen(target) <= len && is_path == (target[0] == '/'));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = malloc(size + 1), *header;

	require(text != NULL);
	memcpy(text, data, size);
	text[size] = '\0';
	header = strchr(text, '\n');
	if (header != NULL)
		*header++ = '\0';
	look_at_target(text);
	if (header != NULL)
		look_at_header(header);
	remove_prefix(header, text);
	remove_prefix("https://example.org/api", text);
	if (header != NULL)
		frame(header, size % 2 == 0 ? 64 : 0);
	free(text);
	return 0;
}
