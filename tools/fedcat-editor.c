/* fedcat-editor serves the web editor.  It takes the options of `fedcat editor serve`, which
 * executes it. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "node/answer/addresses.h"
#include "node/build.h"
#include "node/clock.h"
#include "node/crash.h"
#include "node/home/age.h"
#include "node/home/services.h"
#include "node/notify.h"
#include "tools/command/call.h"
#include "tools/command/manual.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/restored.h"
#include "tools/editor/erasure/follower.h"
#include "tools/editor/dashboard/scan.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/server.h"
#include "tools/editor/inbox/listener.h"
#include "tools/editor/inbox/store.h"
#include "tools/editor/mail/alerts.h"
#include "tools/editor/mail/moved.h"
#include "tools/editor/mail/sender.h"
#include "tools/editor/modules.h"
#include "tools/editor/secretariat/register.h"
#include "tools/editor/source/collector.h"

#define BACKLOG 128

/* For the tests that check the guards and the audit actions of every route.  part is "" for the
 * pages, "api", or "audit" for the actions of both. */
static int print_routes(const char *part)
{
	static const char *const roles[] = {"none",    "editor",  "approver", "token",
					    "preview", "publish", "requests"};
	bool prints_audit = strcmp(part, "audit") == 0, prints_api = strcmp(part, "api") == 0;

	for (size_t i = 0; editor_modules[i] != NULL; i++)
		for (const struct editor_route *route = editor_modules[i]->routes;
		     route != NULL && route->path != NULL; route++)
			if (!prints_audit && prints_api == (strncmp(route->path, EDITOR_API,
								    strlen(EDITOR_API)) == 0))
				printf("%s %s %s %zu\n", route->method, route->path,
				       roles[route->role], route->body_max);
			else if (prints_audit && route->audit != NULL)
				printf("%s %s %s\n", route->method, route->path, route->audit);
	return fflush(stdout) == 0 ? TOOLS_EXIT_OK : TOOLS_EXIT_FAILED;
}

static int listen_on(struct editor *editor, int *ret_fd, struct node_error *error)
{
	struct node_socket_address *address = &editor->settings.listen;
	char text[NODE_CONFIG_ADDRESS_BYTES];
	int r;

	node_config_print(address, text);
	if (!node_config_is_loopback(address) && editor->url[0] == '\0')
		return node_error_set(error, -EINVAL,
				      "%s is not a loopback address; set --url to the address at "
				      "which browsers reach the editor through a proxy with TLS",
				      text);
	r = node_socket_listen(address, BACKLOG, ret_fd, &address->port);
	if (r != 0)
		return node_error_set(
			error, r, "cannot listen on %s: %s; choose another address with --listen",
			text, node_error_words(r));
	if (!node_config_is_loopback(address) && !editor->is_secure)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "%s does not use https, so passwords and sessions are not encrypted",
			      editor->url);
	node_config_print(address, text);
	if (address->port == 80) /* an Origin has no default port */
		*strrchr(text, ':') = '\0';
	if (editor->url[0] == '\0')
		(void)snprintf(editor->url, sizeof editor->url, "http://%s", text); /* it fits */
	return 0;
}

/* For the links that `fedcat editor invite` prints. */
static int save_line(const struct editor *editor, const char *name, const char *line,
		     struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(editor->dir, name, path, error);

	return r != 0 ? r
		      : node_datadir_write(
				path, (struct catalog_span){(const uint8_t *)line, strlen(line)},
				0600, error);
}

/* For fedcatd and the commands, which do not see the editor's options and environment. */
static int save_urls(const struct editor *editor, struct node_error *error)
{
	char line[NODE_CONFIG_URL_BYTES + NODE_CONFIG_LIST_BYTES + 1];
	int r;

	(void)snprintf(line, sizeof line, "%s,%s\n", editor->settings.inbox_url,
		       editor->settings.old_inbox_urls); /* it fits */
	r = save_line(editor, NODE_ADDRESSES_FILE, editor->public_side != NULL ? line : "\n",
		      error);
	(void)snprintf(line, sizeof line, "%s\n", editor->url); /* likewise */
	return r != 0 ? r : save_line(editor, EDITOR_ADDRESS_FILE, line, error);
}

static void notify(const struct editor *editor, const char *state)
{
	int r = node_notify_send(getenv("NOTIFY_SOCKET"), state);

	if (r != 0)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot notify the service manager: %s", node_error_words(r));
}

static void announce(const struct tools_call *call, const struct editor *editor)
{
	char address[NODE_CONFIG_ADDRESS_BYTES], inbox[NODE_CONFIG_ADDRESS_BYTES];
	bool has_inbox = editor->settings.inbox_listen.host[0] != '\0';

	node_config_print(&editor->settings.listen, address);
	node_config_print(&editor->settings.inbox_listen, inbox);
	if (call->json) {
		struct catalog_value *value = catalog_value_new_map();

		catalog_map_optional(&value, "listen", address);
		catalog_map_optional(&value, "url", editor->url);
		catalog_map_optional(&value, "inbox_listen", has_inbox ? inbox : NULL);
		catalog_map_optional(&value, "inbox",
				     has_inbox ? editor->settings.inbox_url : NULL);
		(void)tools_call_print_json(call, value); /* it reports its failure */
		catalog_value_free(value);
	} else if (editor->settings.url[0] != '\0') {
		printf("The editor listens on http://%s for %s\n", address, editor->url);
	} else {
		printf("The editor listens on http://%s\n", address);
	}
	if (!call->json && has_inbox)
		printf("The inbox listens on http://%s for %s\n", inbox,
		       editor->settings.inbox_url);
	(void)fflush(stdout); /* serving does not need the output */
	notify(editor, "READY=1");
}

static int serve(const struct tools_call *call, struct editor *editor, struct node_age *age,
		 const sigset_t *stop, struct node_error *error)
{
	struct editor_site site = {.editor = editor,
				   .modules = editor_modules,
				   .identify = editor_succession_identify,
				   .permits_tenant = editor_hosted_permits,
				   .add_menu = editor_staff_inbox_add_menu};
	struct editor_server *server = NULL;
	struct editor_inbox_listener *inbox = NULL;
	int fd = -1, r = listen_on(editor, &fd, error);

	/* A full disk must not prevent the start. */
	if (r == 0 && editor_scan_declare_rule(editor, error) != 0)
		node_log_line(editor->log, NODE_LOG_WARNING, "%s", error->text);
	if (r == 0)
		r = editor_routes_open(site.modules, editor, error);
	if (r != 0)
		return r;
	r = editor_tenants_new(editor, site.modules, &site.tenants) == 0
		    ? editor_inbox_listener_open(editor, site.tenants, &inbox, error)
		    : node_error_set(error, -ENOMEM, "out of memory");
	if (r != 0)
		(void)close(fd); /* nothing was written */
	else if ((r = editor_server_open(&site, fd, &server)) != 0)
		r = node_error_set(error, r, "cannot start the HTTP server: %s",
				   node_error_words(r));
	if (r == 0) {
		struct editor_follower follower = {.host = editor, .tenants = site.tenants};
		struct editor_collector collector = {.host = editor, .tenants = site.tenants};
		struct editor_sender sender = {.host = editor,
					       .tenants = site.tenants,
					       .check = editor_register_announce_keys};
		struct editor_alerts alerts = {.host = editor};
		struct editor_register_follower contacts = {.host = editor};
		struct editor_succession_follower successions = {.host = editor};

		editor_moved_announce(editor);
		if (save_urls(editor, error) != 0) /* a full disk, too */
			node_log_line(editor->log, NODE_LOG_WARNING, "%s", error->text);
		editor_follower_tick(&follower);
		editor_succession_tick(&successions, node_clock_ms());
		editor_register_tick(&contacts, node_clock_ms());
		editor_restored_announce(editor);
		announce(call, editor);
		while (sigtimedwait(stop, NULL, &(struct timespec){.tv_sec = 1}) < 0) {
			if (node_age_is_due(age, (int64_t)time(NULL), node_clock_ms()))
				node_age_update(age, (int64_t)time(NULL), node_clock_ms());
			editor_follower_tick(&follower);
			editor_succession_tick(&successions, node_clock_ms());
			editor_register_tick(&contacts, node_clock_ms());
			editor_collector_tick(&collector);
			editor_recovery_tick(editor);
			editor_sender_tick(&sender);
			editor_alerts_tick(&alerts);
			editor_scan_tick(editor, site.tenants);
			editor_server_tick(server, node_clock_ms());
			editor_inbox_listener_tick(inbox, node_clock_ms());
		}
		notify(editor, "STOPPING=1");
		editor_alerts_close(&alerts);
		editor_sender_close(&sender);
		editor_collector_close(&collector);
		editor_follower_close(&follower);
	}
	editor_inbox_listener_close(inbox);
	editor_server_close(server);
	editor_routes_close(site.modules, editor);
	editor_tenants_free(site.tenants);
	return r;
}

static int keep_newest(void *arg, const struct editor_inbox_request *request)
{
	int64_t *newest_s = arg;

	if (request->created_s > *newest_s)
		*newest_s = request->created_s;
	return 0;
}

/* When the editor last ran, or 0.  Without a record, requests are better evidence than file times,
 * which a restore resets. */
static int64_t last_use(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_age_record record;
	struct stat drafts;
	int64_t newest_s = 0;

	if (node_age_read(dir, &record) == 0)
		return record.wait_s > 0 ? record.trusted_s : record.last_s;
	(void)editor_inbox_each(dir, keep_newest, &newest_s); /* the readable ones suffice */
	if (newest_s == 0 && node_datadir_path(dir, "drafts", path, NULL) == 0 &&
	    stat(path, &drafts) == 0)
		return (int64_t)drafts.st_mtime;
	return newest_s;
}

/* A small workbook can unpack to gigabytes, and /tmp is often in memory.  Call this before any
 * thread starts. */
static int use_own_temporary_dir(const struct editor *editor, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(editor->dir, EDITOR_UPLOADS_DIR, path, error);

	if (r == 0 && setenv("TMPDIR", path, 0) != 0)
		r = node_error_set(error, -ENOMEM, "out of memory");
	return r;
}

static int run(const struct tools_call *call, struct node_error *error)
{
	struct editor_settings settings;
	struct editor *editor = NULL;
	sigset_t stop;
	int r;

	/* None of these calls can fail.  All threads inherit the mask. */
	(void)sigemptyset(&stop);
	(void)sigaddset(&stop, SIGTERM);
	(void)sigaddset(&stop, SIGINT);
	(void)pthread_sigmask(SIG_BLOCK, &stop, NULL);
	(void)signal(SIGPIPE, SIG_IGN);
	(void)signal(SIGXFSZ, SIG_IGN);
	(void)umask(077);
	if (sodium_init() < 0)
		return node_error_set(error, -EIO, "cannot initialise libsodium");
	r = editor_settings_load(call, &settings, error);
	if (r == 0)
		r = node_services_enter(settings.node_dir, NODE_SERVICE_EDITOR, error);
	if (r == 0 && settings.inbox_listen.host[0] != '\0')
		r = node_services_enter(settings.node_dir, NODE_SERVICE_INBOX, error);
	if (r == 0)
		r = editor_open(&settings, &editor, error);
	if (r == 0)
		r = use_own_temporary_dir(editor, error);
	if (r == 0 && getenv("JOURNAL_STREAM") != NULL && !isatty(STDERR_FILENO))
		node_log_set_format(editor->log, NODE_LOG_JOURNAL);
	if (r == 0) {
		struct node_age age = {
			.dir = editor->dir, .log = editor->log, .last_s = last_use(editor->dir)};

		node_age_update(&age, (int64_t)time(NULL), node_clock_ms());
		r = serve(call, editor, &age, &stop, error);
		node_age_update(&age, (int64_t)time(NULL), node_clock_ms());
	}
	editor_close(editor);
	return r;
}

int main(int argc, char **argv)
{
	char family[] = "editor", command[] = "serve", **words;
	struct node_error error = {0};
	struct tools_call call = {0};
	int r, status = TOOLS_EXIT_OK;

	node_crash_disable_dumps();
	if (argc > 1 && strcmp(argv[1], "--routes") == 0)
		return print_routes(argc > 2 ? argv[2] : "");
	words = argc > 0 ? calloc((size_t)argc + 2, sizeof *words) : NULL;
	if (words == NULL)
		return TOOLS_EXIT_FAILED;
	words[0] = family;
	words[1] = command;
	memcpy(words + 2, argv + 1, ((size_t)argc - 1) * sizeof *words);
	r = tools_call_parse((size_t)argc + 1, words, &call, &error);
	if (r == 0 && call.version)
		printf("fedcat-editor %s\n", node_build_version());
	else if (r == 0 && call.help)
		tools_manual_help(&call.out, call.command);
	else if (r == 0)
		r = run(&call, &error);
	if (r != 0)
		status = tools_call_fail_code(&call, r, &error);
	tools_call_close(&call);
	free(words);
	return status;
}
