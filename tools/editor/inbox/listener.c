#include "tools/editor/inbox/listener.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "node/clock.h"
#include "node/home/age.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/throttle.h"
#include "tools/editor/http/server.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/file.h"
#include "tools/editor/inbox/form.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/inbox/status.h"
#include "tools/editor/inbox/visit.h"

#define BACKLOG   128
#define EXPIRY_MS ((uint64_t)3600 * 1000)
/* Far above the limit on texts, so that a form with a long text comes back for correction. */
#define BODY_MAX ((size_t)200 * 1000)

struct editor_inbox_listener {
	struct editor *host;
	struct editor_site site;
	struct editor_server *server; /* NULL: the inbox is off */
	uint64_t expiry_ms;           /* of the next check */
	size_t member_count;          /* at the last check for admissions */
	struct editor_throttle throttle;
};

#define VISITOR EDITOR_NO_AUDIT("a visitor has no account, and the stored request is the record")

static const struct editor_route routes[] = {
	{"GET", "/request", EDITOR_ROLE_NONE, 0, editor_inbox_form_access, NULL},
	{"POST", "/request", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_form_access, VISITOR},
	{"GET", "/report", EDITOR_ROLE_NONE, 0, editor_inbox_form_problem, NULL},
	{"POST", "/report", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_form_problem, VISITOR},
	{"GET", "/complain", EDITOR_ROLE_NONE, 0, editor_inbox_form_complaint, NULL},
	{"POST", "/complain", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_form_complaint, VISITOR},
	{"GET", "/apply", EDITOR_ROLE_NONE, 0, editor_inbox_form_application, NULL},
	{"POST", "/apply", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_form_application, VISITOR},
	{"POST", "/status/{token}/join", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_status_join,
	 VISITOR},
	{"GET", "/status/{token}", EDITOR_ROLE_NONE, 0, editor_inbox_status_show, NULL},
	{"POST", "/status/{token}", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_status_answer,
	 VISITOR},
	{"POST", "/status/{token}/code", EDITOR_ROLE_NONE, BODY_MAX, editor_inbox_status_code,
	 VISITOR},
	{"GET", "/status/{token}/withdraw", EDITOR_ROLE_NONE, 0, editor_inbox_status_confirm, NULL},
	{"POST", "/status/{token}/withdraw", EDITOR_ROLE_NONE, BODY_MAX,
	 editor_inbox_status_withdraw, VISITOR},
	{"POST", "/status/{token}/editor", EDITOR_ROLE_NONE, BODY_MAX, editor_offer_accept,
	 VISITOR},
	{"GET", "/withdrawn", EDITOR_ROLE_NONE, 0, editor_inbox_status_withdrawn, NULL},
	{"GET", "/files/{key}/*", EDITOR_ROLE_NONE, 0, editor_inbox_file_serve, NULL},
	{"OPTIONS", "/files/{key}/*", EDITOR_ROLE_NONE, 0, editor_inbox_file_preflight, NULL},
	{0},
};
static const struct editor_module module = {.routes = routes};
static const struct editor_module *const modules[] = {&module, NULL};

static int listen_on(struct editor *host, int *ret_fd, struct node_error *error)
{
	struct node_socket_address *address = &host->settings.inbox_listen;
	char *url = host->settings.inbox_url, text[NODE_CONFIG_ADDRESS_BYTES];
	bool is_loopback = node_config_is_loopback(address);
	int r;

	node_config_print(address, text);
	if (!is_loopback && url[0] == '\0')
		return node_error_set(
			error, -EINVAL,
			"%s is not a loopback address; set --inbox-url to the address "
			"at which browsers reach the inbox through a proxy with TLS",
			text);
	if (strcmp(url, host->url) == 0)
		return node_error_set(error, -EINVAL,
				      "%s is the editor's URL; give --inbox-url another host name "
				      "or path",
				      url);
	r = node_socket_listen(address, BACKLOG, ret_fd, &address->port);
	if (r != 0)
		return node_error_set(
			error, r,
			"cannot listen on %s: %s; choose another address with --inbox-listen", text,
			node_error_words(r));
	if (!is_loopback && strncmp(url, "https:", 6) != 0)
		node_log_line(host->log, NODE_LOG_WARNING,
			      "%s does not use https, so access requests are not encrypted", url);
	node_config_print(address, text);
	if (url[0] == '\0')
		(void)snprintf(url, NODE_CONFIG_URL_BYTES, "http://%s", text); /* it fits */
	return 0;
}

static int serve(struct editor_inbox_listener *listener, struct node_error *error)
{
	struct editor_site *site = &listener->site;
	struct editor *host = listener->host;
	int fd = -1, r = listen_on(host, &fd, error);

	if (r != 0)
		return r;
	r = editor_open_public(host);
	if (r == 0) {
		site->editor = host->public_side;
		site->editor->inbox = &listener->throttle;
		r = editor_server_open(site, fd, &listener->server);
	} else {
		(void)close(fd); /* nothing was written */
	}
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot start the inbox: %s", node_error_words(r));
}

int editor_inbox_listener_open(struct editor *host, struct editor_tenants *tenants,
			       struct editor_inbox_listener **ret_listener,
			       struct node_error *ret_error)
{
	struct editor_inbox_listener *listener = calloc(1, sizeof *listener);
	int r = 0;

	if (listener == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	listener->host = host;
	listener->site = (struct editor_site){
		.tenants = tenants, .modules = modules, .identify = editor_inbox_visit_admit};
	editor_throttle_init(&listener->throttle);
	editor_inbox_listener_tick(listener, node_clock_ms());
	if (host->settings.inbox_listen.host[0] != '\0')
		r = serve(listener, ret_error);
	else if (host->settings.inbox_url[0] != '\0')
		node_log_line(host->log, NODE_LOG_WARNING,
			      "inbox-url is set, but the inbox is off; also set inbox-listen");
	if (r == 0)
		*ret_listener = listener;
	else
		editor_inbox_listener_close(listener);
	return r;
}

struct departure {
	const char *dir;
	int error; /* the last one; the next hour tries again */
};

static int end_access(void *arg, const struct editor_inbox_request *request)
{
	const struct editor_audit_event event = {.action = "inbox-end",
						 .detail = request->id,
						 .ids = &request->listing,
						 .id_count = 1};
	const struct editor_inbox_message end = {.state = EDITOR_INBOX_ENDED};
	struct departure *departure = arg;
	int r;

	if (!editor_inbox_has_access(request))
		return 0;
	r = editor_inbox_append(departure->dir, request->id, request->message_count, &end, NULL);
	if (r == 0)
		r = editor_audit_write(departure->dir, &event);
	if (r != 0)
		departure->error = r;
	return 0;
}

static bool has_left(struct editor *host, const char *name)
{
	struct editor_charter *held = editor_take_charter(host);
	const struct catalog_member *member = catalog_charter_member_named(held->charter, name);
	bool is_expelled = member != NULL && member->standing == CATALOG_STANDING_EXPELLED;

	editor_return_charter(host, held);
	return is_expelled;
}

/* A member that has left the federation may never sign in again to end its customers' access, and
 * their requests would then be kept for ever. */
static void expire(struct editor *host, const char *dir, const char *member)
{
	int r = editor_inbox_expire(dir, node_age_now(host->dir, (int64_t)time(NULL)), host->log);
	struct departure departure = {dir, r};

	r = has_left(host, member) ? editor_inbox_each(dir, end_access, &departure) : 0;
	r = r != 0 ? r : departure.error;
	if (r != 0)
		node_log_line(host->log, NODE_LOG_WARNING,
			      "cannot delete the expired requests in %s/" EDITOR_INBOX_DIR ": %s",
			      dir, node_error_words(r));
}

void editor_inbox_listener_tick(struct editor_inbox_listener *listener, uint64_t now_ms)
{
	char own[EDITOR_MEMBER_BYTES] = "";
	glob_t found = {0};

	if (listener->server != NULL)
		editor_server_tick(listener->server, now_ms);
	editor_application_notify_admitted(listener->host, &listener->member_count);
	if (now_ms < listener->expiry_ms)
		return;
	listener->expiry_ms = now_ms + EXPIRY_MS;
	(void)editor_member(listener->host, own, NULL); /* or it is looked up next time */
	expire(listener->host, listener->host->dir, own);
	(void)tools_tree_find(listener->host->dir, "/" EDITOR_HOSTED_DIR "/*",
			      &found); /* or none */
	for (size_t i = 0; i < found.gl_pathc; i++)
		expire(listener->host, found.gl_pathv[i], strrchr(found.gl_pathv[i], '/') + 1);
	globfree(&found);
}

void editor_inbox_listener_close(struct editor_inbox_listener *listener)
{
	if (listener == NULL)
		return;
	editor_server_close(listener->server);
	editor_throttle_close(&listener->throttle);
	free(listener);
}
