#include "tools/translate/command.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/param.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/home/config_value.h"
#include "tools/command/interrupt.h"
#include "tools/command/job.h"
#include "tools/command/progress.h"
#include "tools/harvest/spool.h"
#include "tools/translate/run.h"
#include "tools/web/outgoing.h"
#include "tools/web/web_options.h"

#define RATE_DEFAULT 600
#define LOCK_POLL_MS 250
#define WATCH_S_MAX  86400
#define OUTAGE_S     300ul               /* the pause after a run that stopped */
#define RETRY_MS     (6ul * 3600 * 1000) /* between two attempts at a failed text */

/* An option or else a setting, either of which may be ""; "" if neither is set. */
static const char *value_of(const struct tools_call *call, const char *option, const char *setting)
{
	const char *given = tools_call_option(call, option);
	const struct node_config_setting *rows;
	size_t count = node_config_settings(&rows);

	for (size_t row = 0; given == NULL && row < count; row++)
		if (strcmp(rows[row].name, setting) == 0)
			given = node_config_text(tools_outgoing_config(), row);
	return given != NULL ? given : "";
}

static int read_key(struct tools_translate *shared, const char *name, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], *key = shared->service.key;
	struct catalog_buffer file = {0};
	const char *line;
	int r;

	if (name[0] != '/' && tools_call_option(shared->call, "translator-key-file") == NULL &&
	    node_datadir_path(shared->dir, name, path, NULL) == 0)
		name = path;
	r = node_datadir_read(name, TOOLS_TRANSLATE_KEY_MAX, &file, error);
	if (r == 0 && file.len > 0)
		memcpy(key, file.bytes, file.len);
	catalog_buffer_close(&file);
	line = catalog_trim(key, " \t\r\n\xef\xbb\xbf"); /* also a byte order mark */
	memmove(key, line, strlen(line) + 1);
	if (r == 0 && (key[0] == '\0' || !catalog_utf8_is_text(key, strlen(key), false)))
		return node_error_set(error, -EINVAL, "%s must contain the key on one line", name);
	return r;
}

static int read_settings(struct tools_translate *shared, struct node_error *error)
{
	const struct tools_call *call = shared->call;
	const char *url = value_of(call, "translator", "translator");
	/* The configured key and model are not sent to another translator. */
	bool is_configured = strcmp(url, value_of(call, "", "translator")) == 0;
	const char *key_file =
		value_of(call, "translator-key-file", is_configured ? "translator-key-file" : "");
	int r = node_config_value_languages(
		value_of(call, "to", shared->is_removal ? "" : "translate-to"),
		CATALOG_TRANSLATIONS_MAX, shared->to, error);

	if (shared->is_again + shared->is_removal + shared->is_scheduled > 1 ||
	    (shared->is_dry && shared->is_scheduled))
		return node_error_set(error, -EINVAL,
				      "give only one of --again, --remove and --watch, and no "
				      "--dry-run with --watch");
	shared->to_count = (size_t)MAX(r, 0);
	/* An empty variable in a script must not select all languages. */
	if (shared->is_removal && r == 0 && tools_call_option(call, "to") != NULL)
		return node_error_set(error, -EINVAL, "--to needs at least one language");
	if (shared->is_removal)
		return MIN(r, 0);
	if (r == 0 || url[0] == '\0')
		return node_error_set(error, -EINVAL,
				      "give --translator URL and --to LANG,..., or set translator "
				      "and translate-to in the configuration file");
	shared->service.model =
		value_of(call, "translator-model", is_configured ? "translator-model" : "");
	if (r >= 0)
		r = node_config_value_languages(value_of(call, "from", "translate-from"), 1,
						&shared->from, error);
	if (r >= 0)
		r = node_config_value_url(url, shared->service.url, error);
	return r == 0 && key_file[0] != '\0' ? read_key(shared, key_file, error) : r;
}

/* Read the responses to "status" and "hosted".  Returns an exit status.  A watcher gets neither
 * while fedcatd is down. */
static int read_node(struct tools_translate *shared, struct catalog_value **ret_node,
		     struct catalog_value **ret_hosted)
{
	const struct tools_call *call = shared->call;
	struct node_client *client = NULL;
	int status = shared->watch_s > 0 ? 0 : tools_call_open_restricted(call, &client);
	uint64_t limit;

	if (shared->watch_s > 0 &&
	    node_client_open_socket(shared->dir, &client, &(struct node_error){0}) != 0)
		return 0;
	if (status == 0)
		status = tools_call_ask(call, client, tools_call_request("status"), ret_node);
	if (status == 0 && (shared->is_scheduled || tools_call_option(call, "hosted") != NULL))
		status = tools_call_ask(call, client, tools_call_request("hosted"), ret_hosted);
	else if (status == 0 && catalog_value_get_text(*ret_node, "member")[0] == '\0')
		status = tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"nothing to translate: this node awaits admission or has no member key");
	node_client_close(client);
	limit = catalog_value_get_count(
		catalog_value_get(catalog_value_get(*ret_node, "federation"), "profile"),
		"listing_bytes");
	shared->listing_bytes_max = MIN(limit > 0 ? limit : SIZE_MAX, CATALOG_LISTING_BYTES_MAX);
	return status;
}

static bool is_hosted_here(const struct catalog_value *members, const char *name)
{
	for (size_t i = 0; i < catalog_value_count(members); i++)
		if (strcmp(catalog_value_get_text(catalog_value_at(members, i, NULL), "name"),
			   name) == 0)
			return catalog_value_get(catalog_value_at(members, i, NULL), "moved_to") ==
			       NULL;
	return false;
}

/* Run for the members whose logs differ from the sizes in *done.  Returns an exit status. */
static int run_members(struct tools_translate *shared, struct catalog_value **done)
{
	struct catalog_value *node = NULL, *hosted = NULL;
	int worst = read_node(shared, &node, &hosted), job = TOOLS_JOB_NONE;
	const struct catalog_value *members =
		worst == 0 ? catalog_value_get(node, "members") : NULL;
	const char *own = tools_call_option(shared->call, "hosted") != NULL
				  ? ""
				  : catalog_value_get_text(node, "member");

	for (size_t i = 0; i < catalog_value_count(members) && !tools_interrupt_came(); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(member, "name");
		uint64_t size = catalog_value_get_count(member, "entries"),
			 first = catalog_value_get_count(*done, name);
		bool is_own = strcmp(name, own) == 0;
		int status;

		if ((!is_own && !is_hosted_here(catalog_value_get(hosted, "members"), name)) ||
		    (shared->is_scheduled &&
		     (size == first ||
		      strcmp(catalog_value_get_text(member, "standing"), "member") != 0)))
			continue;
		if (shared->is_scheduled && job < 0)
			job = tools_job_begin(shared->dir, NODE_SERVICE_TRANSLATION);
		status =
			tools_web_new(&shared->limits, &shared->service.web) == 0
				? tools_translate_run(shared, member, !is_own,
						      first < size ? first : 0)
				: tools_call_fail(shared->call, TOOLS_EXIT_FAILED, "out of memory");
		tools_translate_service_close(&shared->service);
		if (status == 0 || status == TOOLS_EXIT_REJECTED)
			catalog_map_named(done, name, catalog_value_new_int((int64_t)size));
		if (status != 0 && (worst == 0 || worst == TOOLS_EXIT_REJECTED))
			worst = status;
	}
	/* Single texts that the service rejects are retried later. */
	tools_job_end(job, worst == TOOLS_EXIT_REJECTED ? 0 : worst, &shared->call->err);
	catalog_value_free(node);
	catalog_value_free(hosted);
	return worst;
}

/* Runs take turns, so that no text is sent twice.  A user who cannot open the lock runs without. */
static int run_locked(struct tools_translate *shared, struct catalog_value **done)
{
	int fd = tools_spool_open_lock(shared->dir, "translate-lock"), status = 0;

	for (unsigned i = 0;
	     status == 0 && fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK;
	     i++) {
		if (i == 1 && !shared->call->json)
			tools_terminal_say(&shared->call->err,
					   "waiting for another translation run to end");
		if (tools_web_sleep_ms(LOCK_POLL_MS) != 0)
			status = TOOLS_EXIT_INTERRUPTED;
	}
	if (status == 0)
		status = run_members(shared, done);
	if (fd >= 0)
		(void)close(fd); /* nothing was written */
	return status;
}

/* Run once, or watch until it is time to retry failed texts.  Returns the last exit status. */
static int run_period(struct tools_translate *shared)
{
	struct catalog_value *done = catalog_value_new_map();
	uint64_t end_ms = tools_progress_now_ms() + RETRY_MS, pause_s;
	int status;

	do {
		status = run_locked(shared, &done);
		pause_s = status == 0 || status == TOOLS_EXIT_REJECTED
				  ? shared->watch_s
				  : MAX(shared->watch_s, OUTAGE_S);
	} while (shared->watch_s > 0 && tools_web_sleep_ms(pause_s * 1000) == 0 &&
		 tools_progress_now_ms() < end_ms);
	tools_idset_close(&shared->failed);
	catalog_value_free(done);
	return status;
}

int tools_translate_command_run(const struct tools_call *call)
{
	struct tools_translate shared = {.call = call,
					 .is_scheduled = tools_call_option(call, "watch") != NULL,
					 .is_again = tools_call_option(call, "again") != NULL,
					 .is_removal = tools_call_option(call, "remove") != NULL,
					 .is_dry = tools_call_option(call, "dry-run") != NULL};
	struct node_error error;
	int status = tools_call_number(call, "watch", 0, WATCH_S_MAX, 0, &shared.watch_s);

	if (status == 0)
		status = tools_web_options_read(call, &shared.limits);
	if (status == 0)
		status = tools_call_dir(call, shared.dir);
	if (status != 0)
		return status;
	if (read_settings(&shared, &error) != 0) {
		int job = shared.is_scheduled && value_of(call, "", "translator")[0] != '\0'
				  ? tools_job_begin(shared.dir, NODE_SERVICE_TRANSLATION)
				  : TOOLS_JOB_NONE;

		tools_job_end(job, tools_call_fail(call, TOOLS_EXIT_USAGE, "%s", error.text),
			      &call->err);
		return TOOLS_EXIT_USAGE;
	}
	shared.limits.may_private = true; /* only the operator's URL is requested */
	if (tools_call_option(call, "rate") == NULL)
		shared.limits.a_minute = RATE_DEFAULT;
	if (shared.is_removal && !call->json && value_of(call, "", "translator")[0] != '\0')
		tools_terminal_say(&call->err,
				   "the harvester adds translations again while the setting "
				   "translator is present; change it, and restart fedcat-harvest");
	tools_interrupt_catch();
	do
		status = run_period(&shared);
	while (shared.watch_s > 0 && !tools_interrupt_came());
	return shared.watch_s > 0 ? 0 : status;
}

pid_t tools_translate_command_start(const struct tools_call *call, const char *dir, bool is_once)
{
	char path[NODE_DATADIR_PATH_BYTES] = "";
	pid_t parent = getpid(), pid;

	tools_outgoing_load(call);
	if (value_of(call, "", "translator")[0] == '\0') {
		node_services_forget(dir, NODE_SERVICE_TRANSLATION);
		return 0;
	}
	if ((pid = fork()) != 0)
		return pid;
	if (prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 && getppid() == parent &&
	    readlink("/proc/self/exe", path, sizeof path - 1) > 0)
		(void)execl(path, "fedcat", "translate", "--dir", dir, "--watch",
			    is_once ? "0" : "5", (char *)NULL);
	_exit(TOOLS_EXIT_FAILED);
}
