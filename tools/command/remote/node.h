/* tools/command/remote/node.h - the node at --url or FEDCAT_URL: its HTTP requests and its charter.
 *
 * The host in the URL may have a private address, if the user chose it.  Requests are not
 * repeated.  Functions that take no error return 0, or an exit status after printing the error.
 */
#ifndef TOOLS_COMMAND_REMOTE_NODE_H
#define TOOLS_COMMAND_REMOTE_NODE_H

#include "node/transport/url.h"
#include "tools/command/call.h"
#include "tools/command/remote/state.h"

struct tools_remote_node {
	const struct tools_call *call;
	struct node_url url;
	struct node_url given;           /* by the user; it differs from url for a member's site */
	struct catalog_charter *charter; /* verified, and not older than any seen before */
	struct tools_remote_state state;
	bool has_warned; /* that the state cannot be used */
};

/* Whether the call is meant for a remote node.  If so, tools_remote_node_open() checks the options.
 */
bool tools_remote_node_is_wanted(const struct tools_call *call);

/* The value of --url or FEDCAT_URL, or NULL. */
const char *tools_remote_node_url(const struct tools_call *call);

/* Fetch the charter, compare it with the options and the remembered one, and remember it.  The
 * caller ends *ret_node with tools_remote_node_close(), also after a failure. */
int tools_remote_node_open(const struct tools_call *call, struct tools_remote_node *ret_node);
/* The same for the site of a page that the user has named. */
int tools_remote_node_open_site(const struct tools_call *call, const char *url,
				struct tools_remote_node *ret_node);
void tools_remote_node_close(struct tools_remote_node *node);

/* Get a path of the node into an empty buffer.  Returns 0 for HTTP 200.  Otherwise returns an error
 * for tools_call_fail_code(): -EINVAL for 400, -ENOENT for 404, CATALOG_HIDDEN_ERROR for 451,
 * -EBUSY for 429 and 503, -ETIMEDOUT, -E2BIG, -ENOMEM or -EIO. */
int tools_remote_node_get(const struct tools_remote_node *node, const char *path, size_t len_max,
			  struct catalog_buffer *ret_body, struct node_error *ret_error);

/* Handle the result of reading the state.  A missing file is no failure; with --charter or
 * --federation, neither is an inaccessible one. */
int tools_remote_node_check_read(struct tools_remote_node *node, int r,
				 const struct node_error *error);

/* Warn, once, that the state cannot be read or written. */
void tools_remote_node_warn(struct tools_remote_node *node, const struct node_error *error);

/* Print a line on standard error; with --json, as {"notice": {"text": ...}}. */
void tools_remote_node_notice(const struct tools_call *call, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

#endif
