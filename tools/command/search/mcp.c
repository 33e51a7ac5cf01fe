/* tools/command/search/mcp.c - reads and writes one message per line.  The node is reopened for
 * each message, because fedcatd may start and stop while an MCP client runs for days. */
#include "tools/command/search/mcp.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "node/mcp/mcp.h"

/* The resources that are open while a message is handled. */
struct talk {
	const char *dir;
	struct node_client *client; /* opened by the first request */
};

static int ask(void *arg, struct catalog_value *request, struct catalog_value **ret_answer,
	       struct node_error *ret_error)
{
	struct talk *talk = arg;
	int r = talk->client != NULL
			? 0
			: node_client_open_to_read(talk->dir, &talk->client, ret_error);

	if (r == 0)
		return node_client_call(talk->client, request, ret_answer, ret_error);
	catalog_value_free(request);
	return r == -ENOENT ? -EIO : r; /* the node is missing, not a dataset */
}

/* Read a line without its line feed.  An overlong line is truncated to one byte more than the
 * message limit.  Returns 0, -ENODATA at the end, -ENOMEM. */
static int read_line(struct catalog_buffer *line)
{
	char byte;
	int c, r;

	line->len = 0;
	while ((c = getc_unlocked(stdin)) != EOF && c != '\n') {
		byte = (char)c;
		r = line->len <= NODE_MCP_BYTES_MAX ? catalog_buffer_append(line, &byte, 1) : 0;
		if (r != 0)
			return r;
	}
	return c == EOF && line->len == 0 ? -ENODATA : 0;
}

/* An empty line, ending in LF or CRLF, is not a message. */
static bool is_empty(const struct catalog_buffer *line)
{
	return line->len == 0 || (line->len == 1 && line->bytes[0] == '\r');
}

/* Handle a message.  Returns 0, -ENOMEM, -EIO, or the error from reading the charter. */
static int answer(const char *dir, struct catalog_span text, struct node_error *error)
{
	struct catalog_charter *charter = NULL;
	struct talk talk = {.dir = dir};
	struct node_mcp_reply reply = {0};
	struct catalog_buffer json = {0};
	int r = node_datadir_charter(dir, &charter, error);

	if (r == 0) {
		const struct node_mcp mcp = {
			.ask = ask, .arg = &talk, .charter = charter, .site = "", .base = ""};

		r = node_mcp_answer(&mcp, NULL, text, &reply);
		node_client_close(talk.client);
		if (r == 0 && reply.message != NULL)
			r = catalog_json_write(reply.message, CATALOG_JSON_COMPACT, &json);
		if (r == 0 && reply.message != NULL)
			r = catalog_buffer_append(&json, "\n", 1);
		if (r != 0)
			(void)node_error_set(error, r, "out of memory");
	}
	if (r == 0 && json.len > 0 &&
	    (fwrite(json.bytes, 1, json.len, stdout) != json.len || fflush(stdout) != 0))
		r = node_error_set(error, -EIO, "cannot write to standard output: %s",
				   strerror(errno));
	catalog_charter_free(charter);
	catalog_value_free(reply.message);
	catalog_buffer_close(&json);
	return r;
}

int tools_command_mcp_run(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_charter *charter = NULL;
	struct catalog_buffer line = {0};
	struct node_error error;
	int r, status = tools_call_dir(call, dir);

	if (status == 0) /* report a wrong --dir immediately */
		status = tools_call_charter(call, &charter);
	catalog_charter_free(charter);
	if (status != 0)
		return status;
	if (isatty(STDIN_FILENO) == 1)
		tools_terminal_print(&call->err,
				     "This MCP server is meant to be started by an MCP client; see "
				     "'man fedcat-mcp'. Press Ctrl-D to quit.\n");
	do {
		r = read_line(&line);
		if (r == 0 && !is_empty(&line))
			r = answer(dir, catalog_buffer_span(&line), &error);
		else if (r == -ENOMEM)
			(void)node_error_set(&error, r, "out of memory");
	} while (r == 0);
	catalog_buffer_close(&line);
	return r == -ENODATA ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "%s", error.text);
}
