/* What an assistant's program sends.  A first line that begins with "@" is what three headers say,
 * with tabs between them.  Whatever it is: there is an answer if one is due, and it is a message.
 */
#include "catalog/base/json.h"
#include "node/mcp/mcp.h"
#include "tests/fuzz/small_node.h"

static struct small_node node;

static void close_node(void)
{
	small_node_close(&node);
}

static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	int r;

	require(request != NULL);
	require(node_control_kind(request) == NODE_CONTROL_READ);
	r = node_control_handle(arg, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r;
}

static void look_at(const struct catalog_value *message)
{
	const struct catalog_value *version = catalog_value_get(message, "jsonrpc");

	require(version != NULL && strcmp(catalog_value_text(version), "2.0") == 0);
	require((catalog_value_get(message, "result") == NULL) !=
		(catalog_value_get(message, "error") == NULL));
}

/* Take the next of the headers off a line; NULL if it is empty. */
static const char *next_header(char **line)
{
	char *header = *line, *end = strchr(header, '\t');

	*line = end != NULL ? end + 1 : header + strlen(header);
	if (end != NULL)
		*end = '\0';
	return header[0] != '\0' ? header : NULL;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = malloc(size + 1), *message = text;
	struct node_mcp_headers headers = {NULL, NULL, NULL};
	struct node_mcp_reply reply = {0};
	struct node_session *session = NULL;
	struct node_mcp mcp = {.ask = ask, .site = "", .base = "http://localhost"};
	bool is_http;

	if (node.control == NULL) {
		small_node_open(&node, false);
		require(atexit(close_node) == 0);
	}
	require(text != NULL && node_control_session_new(node.control, &session) == 0);
	memcpy(text, data, size);
	text[size] = '\0';
	is_http = text[0] == '@' && strchr(text, '\n') != NULL;
	if (is_http) {
		char *line = text + 1;

		message = strchr(text, '\n');
		*message++ = '\0';
		headers.version = next_header(&line);
		headers.method = next_header(&line);
		headers.name = next_header(&line);
	}
	mcp.arg = session;
	mcp.charter = node.charter;
	require(node_mcp_answer(&mcp, is_http ? &headers : NULL,
				(struct catalog_span){(const uint8_t *)message,
						      size - (size_t)(message - text)},
				&reply) == 0);
	require((reply.message == NULL) == (reply.status == 202));
	if (catalog_value_type(reply.message) == CATALOG_VALUE_MAP)
		look_at(reply.message);
	for (size_t i = 0; catalog_value_type(reply.message) == CATALOG_VALUE_LIST &&
			   i < catalog_value_count(reply.message);
	     i++)
		look_at(catalog_value_at(reply.message, i, NULL));
	catalog_value_free(reply.message);
	node_control_session_free(session);
	free(text);
	return 0;
}
