#include "tools/command/remote/node.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/pin.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/hole.h"
#include "tools/command/output.h"
#include "tools/command/prove/belief.h"
#include "tools/command/remote/page.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"

#define REQUEST_SECONDS   120
#define PROBLEM_BYTES_MAX 65536
#define PAGE_BYTES_MAX    ((size_t)1 << 20)
#define DETAIL_BYTES_MAX  300

void tools_remote_node_notice(const struct tools_call *call, const char *format, ...)
{
	struct catalog_value *value;
	char *text = NULL;
	va_list args;
	int len;

	va_start(args, format);
	len = vasprintf(&text, format, args);
	va_end(args);
	if (len < 0)
		return;
	if (call->json) {
		value = catalog_map_of("notice",
				       catalog_map_of("text", catalog_value_new_string(text)));
		if (value != NULL)
			(void)tools_output_json(stderr, value); /* there is nowhere to report it */
		catalog_value_free(value);
	} else {
		tools_terminal_wrap(&call->err, TOOLS_TERMINAL_PLAIN, text, 0);
	}
	free(text);
}

/* --- requests --------------------------------------------------------------------------------- */

static int append(void *arg, const void *bytes, size_t len)
{
	return catalog_buffer_append(arg, bytes, len);
}

static int code_of(int status)
{
	switch (status) {
	case 400:
	case 414: return -EINVAL;
	case 404: return -ENOENT;
	case 409: return -EPERM;
	case 410: return -ESTALE;
	case 429:
	case 503: return -EBUSY;
	case 451: return CATALOG_HIDDEN_ERROR;
	default: return -EIO;
	}
}

static int report_status(const struct tools_remote_node *node, int status, struct catalog_span body,
			 struct node_error *error)
{
	struct catalog_value *problem = NULL;
	const char *detail;
	int len, r;

	if (body.len <= PROBLEM_BYTES_MAX)
		(void)catalog_json_read(body, &problem, NULL); /* the detail is optional */
	detail = catalog_value_get_text(problem, "detail");
	len = (int)strnlen(detail, DETAIL_BYTES_MAX);
	if (strcspn(detail, "\n") < (size_t)len)
		len = (int)strcspn(detail, "\n");
	while (len > 0 && ((unsigned char)detail[len] & 0xc0) == 0x80)
		len--;
	r = catalog_value_has(problem, "code", "unavailable") ? CATALOG_HOLE_ERROR
							      : code_of(status);
	r = node_error_set(error, r, "%s returned HTTP %d%s%.*s", node->url.text, status,
			   len > 0 ? ": " : "", len, detail);
	catalog_value_free(problem);
	return r;
}

/* A public site must not direct requests into the user's own network. */
static bool may_be_private(const struct tools_remote_node *node)
{
	const char *option = tools_call_option(node->call, "private-addresses");

	return strcmp(node->url.authority, node->given.authority) == 0 ||
	       node_url_is_private_host(node->given.place.host) ||
	       (option != NULL && strcmp(option, "yes") == 0);
}

int tools_remote_node_get(const struct tools_remote_node *node, const char *path, size_t len_max,
			  struct catalog_buffer *ret_body, struct node_error *ret_error)
{
	const struct tools_web_limits limits = {.may_first = may_be_private(node),
						.tries = 1,
						.a_minute = 60000,
						.bytes_max = len_max,
						.seconds_max = REQUEST_SECONDS,
						.ca_file = tools_call_option(node->call, "ca")};
	char url[TOOLS_WEB_URL_BYTES];
	const struct tools_web_request request = {.url = url, .take = append, .arg = ret_body};
	struct tools_web_answer answer = {0};
	struct tools_web *web = NULL;
	int r;

	if ((size_t)snprintf(url, sizeof url, "%s%s", node->url.text, path) >= sizeof url)
		return node_error_set(ret_error, -EINVAL,
				      "the request is too long for --url (limit %d bytes); use "
				      "fewer words or filters",
				      TOOLS_WEB_URL_BYTES - 1);
	if (tools_web_new(&limits, &web) != 0)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	r = tools_web_ask(web, &request, &answer, ret_error);
	tools_web_free(web);
	if (r == 0 && answer.status != 200)
		return report_status(node, answer.status, catalog_buffer_span(ret_body), ret_error);
	if (r == 0 || r == -ETIMEDOUT || r == -ENOMEM)
		return r;
	if (r == -E2BIG)
		return node_error_set(ret_error, r,
				      "the response of %s is too large (limit %zu bytes); use "
				      "another node",
				      node->url.text, len_max);
	if (r == -EKEYREJECTED)
		return node_error_advise(ret_error, -EIO,
					 "for a private certificate authority, set ca-file or use "
					 "--ca FILE; also check this machine's clock");
	return node_error_advise(ret_error, -EIO, NULL); /* it is about the options of a harvest */
}

/* --- the charter ------------------------------------------------------------------------------ */

static bool is_pinned(const struct tools_call *call)
{
	return tools_call_option(call, "charter") != NULL ||
	       tools_call_option(call, "federation") != NULL;
}

void tools_remote_node_warn(struct tools_remote_node *node, const struct node_error *error)
{
	if (!node->has_warned)
		tools_remote_node_notice(node->call,
					 "warning: replayed responses may go undetected: %s",
					 error->text);
	node->has_warned = true;
}

int tools_remote_node_check_read(struct tools_remote_node *node, int r,
				 const struct node_error *error)
{
	if (r == 0 || r == -ENOENT || r == -ENOTDIR)
		return 0;
	if (r == -EBADMSG || !is_pinned(node->call))
		return tools_call_fail(node->call, TOOLS_EXIT_FAILED, "%s", error->text);
	tools_remote_node_warn(node, error);
	return 0;
}

/* If the URL is that of a member's site, replace it with its node's.  Returns whether it was. */
static bool leave_site(struct tools_remote_node *node)
{
	struct catalog_buffer html = {0};
	struct node_error ignored;
	struct node_url url;
	bool is_site = tools_remote_node_get(node, "/help", PAGE_BYTES_MAX, &html, &ignored) == 0 &&
		       catalog_buffer_append(&html, "", 1) == 0 &&
		       tools_remote_page_find_node(&node->given, (const char *)html.bytes, &url);

	if (is_site)
		node->url = url;
	catalog_buffer_close(&html);
	return is_site;
}

static int fetch_charter(struct tools_remote_node *node)
{
	struct catalog_buffer bytes = {0};
	struct node_error error;
	int status = 0;
	int r = tools_remote_node_get(node, "/charter", CATALOG_CHARTER_BYTES_MAX, &bytes, &error);

	if (r == -ENOENT && leave_site(node)) {
		bytes.len = 0;
		r = tools_remote_node_get(node, "/charter", CATALOG_CHARTER_BYTES_MAX, &bytes,
					  &error);
	}
	if (r == -ENOENT || r == -EINVAL)
		status = tools_call_fail(node->call, TOOLS_EXIT_FAILED,
					 "%s has no charter; check that it is the URL of a fedcat "
					 "node's home page",
					 node->url.text);
	else if (r != 0)
		status = tools_call_fail_code(node->call, r, &error);
	else if ((r = catalog_charter_new(catalog_buffer_span(&bytes), &node->charter)) == -ENOMEM)
		status = tools_call_fail(node->call, TOOLS_EXIT_FAILED, "out of memory");
	else if (r != 0)
		status = tools_call_fail(
			node->call, TOOLS_EXIT_UNVERIFIED, "%s/charter is not a valid charter; %s",
			node->url.text, r == -EPROTONOSUPPORT ? "upgrade fedcat" : "check the URL");
	catalog_buffer_close(&bytes);
	return status;
}

/* Check that the node's charter is the known one, which is in the file at path, or extends it.
 * advice says how to resolve a conflict. */
static int check_extends(const struct tools_remote_node *node, const struct catalog_charter *known,
			 const char *path, const char *advice)
{
	uint64_t number = catalog_charter_number(node->charter);
	uint64_t known_number = catalog_charter_number(known);
	uint64_t common = number < known_number ? number : known_number;

	for (uint64_t i = 1; i <= common; i++)
		if (!catalog_hash_equal(catalog_charter_hash(node->charter, i),
					catalog_charter_hash(known, i)))
			return tools_call_fail(
				node->call, TOOLS_EXIT_UNVERIFIED,
				"the charter of %s contradicts an earlier one: the council "
				"signed conflicting amendments with the number %" PRIu64
				"; %s; the earlier charter is in %s",
				node->url.text, i, advice, path);
	if (number < known_number)
		return tools_call_fail(node->call, TOOLS_EXIT_UNVERIFIED,
				       "%s has an older charter (amendment %" PRIu64
				       ") than one seen before (amendment %" PRIu64
				       "); the node may simply be behind, or it replays old "
				       "responses; try again later, or use another node",
				       node->url.text, number, known_number);
	return 0;
}

/* expected is from --charter, or else from the node's file. */
static int check_federation(struct tools_remote_node *node, const struct catalog_hash *expected,
			    const char *path)
{
	const struct catalog_hash *federation = catalog_charter_federation(node->charter);
	char hex[CATALOG_HASH_HEX_BYTES], expected_hex[CATALOG_HASH_HEX_BYTES];

	if (catalog_hash_equal(federation, expected))
		return 0;
	catalog_hash_to_hex(federation, hex);
	catalog_hash_to_hex(expected, expected_hex);
	if (tools_call_option(node->call, "charter") != NULL)
		return tools_call_fail(node->call, TOOLS_EXIT_UNVERIFIED,
				       "%s belongs to federation %s, but %s is the charter of "
				       "federation %s; check the URL",
				       node->url.text, hex, path, expected_hex);
	return tools_call_fail(node->call, TOOLS_EXIT_UNVERIFIED,
			       "the federation of %s has changed from %s to %s; someone may be "
			       "impersonating the node; if its operator confirms the change, give "
			       "the new charter with --charter FILE, or remove %s",
			       node->given.text, expected_hex, hex, path);
}

static int remember_node(struct tools_remote_node *node)
{
	const struct catalog_hash *federation = catalog_charter_federation(node->charter);
	char hex[CATALOG_HASH_HEX_BYTES];
	struct node_error error;
	int r = tools_remote_state_write_node(&node->state, node->given.text, federation, &error);

	catalog_hash_to_hex(federation, hex);
	if (r != 0 && !is_pinned(node->call))
		return tools_call_fail(
			node->call, TOOLS_EXIT_FAILED,
			"cannot remember the federation of %s: %s; set "
			"XDG_STATE_HOME to a writable directory, or use --charter FILE",
			node->url.text, error.text);
	if (r != 0)
		tools_remote_node_warn(node, &error);
	else if (!is_pinned(node->call))
		tools_remote_node_notice(
			node->call,
			"First use of %s. Its federation id is %s. Compare this "
			"id with the one on the Network page (/status) of a site that you trust. "
			"Another id will be refused from now on. The federation "
			"calls itself \"%s\".",
			node->given.text, hex, catalog_charter_name(node->charter));
	return 0;
}

/* Read the remembered charter, which the caller owns, and note its path for messages. */
static int read_known(struct tools_remote_node *node, const struct catalog_hash *federation,
		      struct catalog_charter **ret_known)
{
	struct node_error error;
	int r = tools_remote_state_read_charter(&node->state, federation, ret_known, &error);

	return tools_remote_node_check_read(node, r, &error);
}

static int check_pin(const struct tools_remote_node *node, const char *pin)
{
	if (catalog_pin_matches(node->charter, pin))
		return 0;
	return tools_call_fail(node->call, TOOLS_EXIT_UNVERIFIED,
			       "the charter of %s does not match --federation: the node belongs to "
			       "another federation or branch, or is behind; check the hash, or use "
			       "another node",
			       node->url.text);
}

/* given is the charter of --charter, or NULL.  Like --federation, it overrides the remembered
 * federation of the URL. */
static int establish(struct tools_remote_node *node, const struct catalog_charter *given)
{
	const struct catalog_hash *federation,
		*expected = given != NULL ? catalog_charter_federation(given) : NULL;
	const char *given_path = tools_call_option(node->call, "charter");
	const char *pin = tools_call_option(node->call, "federation");
	char node_path[TOOLS_REMOTE_STATE_PATH_BYTES];
	struct catalog_charter *known = NULL;
	struct catalog_hash remembered;
	struct node_error error;
	int r = tools_remote_state_read_node(&node->state, node->given.text, &remembered, &error);
	int status = is_pinned(node->call) ? 0 : tools_remote_node_check_read(node, r, &error);

	memcpy(node_path, node->state.path, sizeof node_path);
	if (r == 0 && given == NULL)
		expected = &remembered;
	if (status == 0 && expected != NULL)
		status = read_known(node, expected, &known);
	if (status == 0)
		status = fetch_charter(node);
	if (status == 0 && pin != NULL)
		status = check_pin(node, pin);
	else if (status == 0 && expected != NULL)
		status = check_federation(node, expected, given != NULL ? given_path : node_path);
	if (status != 0)
		goto out;
	federation = catalog_charter_federation(node->charter);
	if (expected == NULL || !catalog_hash_equal(expected, federation)) {
		catalog_charter_free(known);
		known = NULL;
		status = read_known(node, federation, &known); /* possibly from another node */
	}
	if (status == 0 && given != NULL)
		status = check_extends(node, given, given_path,
				       "ask a council member for the current charter");
	if (status == 0 && !tools_remote_state_replaces(node->charter, known, pin))
		status = check_extends(
			node, known, node->state.path,
			"ask a council member for the hash of the newest amendment "
			"('fedcat charter show'), and give it once with --federation");
	if (status == 0 && (r != 0 || !catalog_hash_equal(&remembered, federation)))
		status = remember_node(node);
	if (status == 0 && tools_remote_state_replaces(node->charter, known, pin) &&
	    tools_remote_state_write_charter(&node->state, node->charter, pin, &error) != 0)
		tools_remote_node_warn(node, &error);
out:
	catalog_charter_free(known);
	return status;
}

/* --- options ---------------------------------------------------------------------------------- */

const char *tools_remote_node_url(const struct tools_call *call)
{
	const char *url = tools_call_option(call, "url");

	if (url != NULL || tools_call_option(call, "dir") != NULL)
		return url;
	url = getenv("FEDCAT_URL");
	return url != NULL && url[0] != '\0' ? url : NULL;
}

bool tools_remote_node_is_wanted(const struct tools_call *call)
{
	return tools_remote_node_url(call) != NULL || is_pinned(call);
}

int tools_remote_node_open(const struct tools_call *call, struct tools_remote_node *ret_node)
{
	return tools_remote_node_open_site(call, tools_remote_node_url(call), ret_node);
}

int tools_remote_node_open_site(const struct tools_call *call, const char *url,
				struct tools_remote_node *ret_node)
{
	const char *pin = tools_call_option(call, "federation");
	struct tools_belief belief = {0};
	struct node_error error;
	int status = 0;

	*ret_node = (struct tools_remote_node){.call = call};
	if (url == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--%s requires --url; a local node has its own charter",
				       pin != NULL ? "federation" : "charter");
	if (pin != NULL && (strlen(pin) != CATALOG_HASH_HEX_BYTES - 1 ||
			    catalog_hash_from_hex(pin, &belief.federation) != 0))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--federation: \"%.80s\" is not 64 hexadecimal digits", pin);
	if (tools_call_option(call, "dir") != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--url cannot be combined with --dir");
	if (node_url_parse(url, &ret_node->url, &error) != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "%s: %s",
				       url != tools_remote_node_url(call)       ? "the page's URL"
				       : tools_call_option(call, "url") != NULL ? "--url"
										: "FEDCAT_URL",
				       error.text);
	ret_node->given = ret_node->url;
	if (tools_call_option(call, "charter") != NULL)
		status = tools_belief_read(call, &belief);
	if (status == 0) {
		tools_outgoing_load(call);
		tools_remote_state_init(&ret_node->state);
		status = establish(ret_node, belief.charter);
	}
	tools_belief_close(&belief);
	return status;
}

void tools_remote_node_close(struct tools_remote_node *node)
{
	catalog_charter_free(node->charter);
	node->charter = NULL;
}
