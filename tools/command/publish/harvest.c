#include "tools/command/publish/harvest.h"

#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include <uv.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/harvests.h"
#include "node/home/services.h"
#include "tools/command/interrupt.h"
#include "tools/command/output.h"
#include "tools/command/publish/harvest_portals.h"
#include "tools/command/publish/harvest_probe.h"
#include "tools/command/table.h"
#include "tools/command/publish/harvest_run.h"
#include "tools/command/publish/harvest_usage.h"
#include "tools/translate/command.h"
#include "tools/web/web.h"

#define LOOK_S    60   /* maximum interval between reads of the configuration */
#define RETRY_S   3600 /* maximum delay after a portal or node failure */
#define POLL_MS   1000 /* between two looks at the spool while no harvest runs */
#define STOP_NAPS 200  /* between two signals to the translator */

/* --- scheduling ----------------------------------------------------------------------------- */

/* Return the time at which a source is due.  An interrupted run is due immediately.  A failure that
 * may be temporary is retried before the next scheduled run. */
static int64_t due_s(const char *dir, const struct tools_plan_source *source)
{
	struct catalog_value *kept = node_harvests_report(dir, source->name);
	int64_t began_s = catalog_value_get_int(kept, "began_s", 0);
	int64_t wait_s = (int64_t)source->every_s;
	int64_t status = catalog_value_get_int(kept, "status", 0);
	bool is_changed =
		catalog_value_get_count(kept, "fingerprint") != tools_plan_fingerprint(source);
	int64_t requested_s = catalog_value_get_int(source->portal, "run_requested", -1);

	if (kept == NULL && requested_s < 0) /* the first result was reviewed in the editor */
		began_s = catalog_value_get_int(catalog_value_get(source->portal, "result"), "time",
						0);
	is_changed =
		(status != 0 && is_changed) ||
		(requested_s >= 0 && requested_s != catalog_value_get_int(kept, "requested_s", 0));
	catalog_value_free(kept);
	if (wait_s == 0 && requested_s < 0)
		return INT64_MAX;
	if (is_changed)
		return 0;
	if (status == TOOLS_EXIT_INTERRUPTED ||
	    began_s > (int64_t)time(NULL)) /* the clock was wrong */
		return 0;
	if ((status == TOOLS_EXIT_FAILED || status == TOOLS_EXIT_BUSY || status < 0) &&
	    wait_s > RETRY_S)
		wait_s = RETRY_S;
	return wait_s == 0 ? INT64_MAX : began_s + wait_s;
}

static bool is_wanted(const struct tools_call *call, const char *name)
{
	bool is = call->word_count == 0;

	for (size_t i = 0; i < call->word_count; i++)
		is = is || strcmp(call->words[i], name) == 0;
	return is;
}

/* When the configuration file was changed; 0 if there is none. */
static int64_t configured_ns(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct stat file;

	if (node_datadir_path(dir, "config", path, NULL) != 0 || stat(path, &file) != 0)
		return 0;
	return (int64_t)file.st_ctim.tv_sec * 1000000000 + file.st_ctim.tv_nsec;
}

/* Serve the editor until a time, or until the schedule changes. */
static void wait_until(const struct tools_call *call, const char *dir, int64_t time_s)
{
	const struct tools_spool_file wake = {dir, "wake", "", ""};
	int64_t read_ns = configured_ns(dir);

	while ((int64_t)time(NULL) < time_s && tools_web_sleep_ms(POLL_MS) == 0) {
		tools_harvest_portals_serve(call, dir);
		if (configured_ns(dir) != read_ns ||
		    (call->word_count == 0 && tools_spool_remove(&wake)))
			return;
	}
}

/* Load the [harvest] sections and the connected portals.  Returns 0 or an exit status. */
static int open_plan(const struct tools_call *call, const char *dir, bool may_open,
		     const char *private, struct tools_plan *ret_plan)
{
	struct node_error error;
	size_t i;

	if (tools_plan_open(dir, ret_plan, &error) != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "%s", error.text);
	i = ret_plan->count;
	tools_harvest_portals_add(dir, may_open, ret_plan);
	for (; private != NULL && i < ret_plan->count; i++)
		ret_plan->sources[i].options[ret_plan->sources[i].option_count++] =
			(struct tools_plan_option){"private-addresses", private};
	return 0;
}

/* Check that each argument names a source.  Returns 0 or an exit status. */
static int check_names(const struct tools_call *call, const struct tools_plan *plan)
{
	for (size_t i = 0; i < call->word_count; i++) {
		bool is = false;

		for (size_t k = 0; k < plan->count; k++)
			is = is || strcmp(call->words[i], plan->sources[k].name) == 0;
		if (!is)
			return tools_call_fail(
				call, TOOLS_EXIT_NOT_FOUND,
				"no harvest is named \"%.40s\"; see 'fedcat harvests'",
				call->words[i]);
	}
	return 0;
}

/* Run the harvests that are due.  Returns the exit status of the last failure.  *ret_next_s is the
 * time of the next check. */
static int run_due(const struct tools_call *call, const char *dir, const struct tools_plan *plan,
		   bool is_now, int64_t *ret_next_s)
{
	int worst = 0;

	*ret_next_s = (int64_t)time(NULL) + LOOK_S;
	for (size_t i = 0; i < plan->count && !tools_interrupt_came(); i++) {
		const struct tools_plan_source *source = &plan->sources[i];
		int64_t due = is_now && (source->every_s > 0 || call->word_count > 0)
				      ? 0
				      : due_s(dir, source);

		if (!is_wanted(call, source->name))
			continue;
		if (due <= (int64_t)time(NULL) && tools_harvest_portals_is_stale(dir, source))
			continue;
		if (due <= (int64_t)time(NULL)) {
			int status = tools_harvest_run_source(call, dir, source);
			int64_t next = due_s(dir, source);

			worst = status != 0 ? status : worst;
			if (next == due) /* result not saved: avoid an immediate retry */
				continue;
			due = next;
		}
		*ret_next_s = due < *ret_next_s ? due : *ret_next_s;
	}
	return worst;
}

/* Translation has its own process, so that it never delays a harvest. */
struct translator {
	pid_t pid;
	int64_t configured_ns;
};

/* The signal is repeated, because a child that has only just started may miss it. */
static void end_child(pid_t pid, bool may_finish)
{
	for (unsigned naps = 0; pid > 0 && waitpid(pid, NULL, WNOHANG) == 0; naps++) {
		/* A second signal stops the child without saving, and it may also have received
		 * ours. */
		if ((!may_finish || tools_interrupt_came()) && naps % STOP_NAPS == STOP_NAPS / 20)
			(void)kill(pid, SIGTERM); /* it may have ended */
		uv_sleep(TOOLS_HARVEST_NAP_MS);
	}
}

/* Restart the translator if it has exited or the settings have changed. */
static void keep_translator(const struct tools_call *call, const char *dir,
			    struct translator *child)
{
	if (child->configured_ns == configured_ns(dir) &&
	    (child->pid == 0 || (child->pid > 0 && waitpid(child->pid, NULL, WNOHANG) == 0)))
		return;
	end_child(child->pid, false);
	child->configured_ns = configured_ns(dir);
	child->pid = tools_translate_command_start(call, dir, false);
}

struct worker {
	int (*run)(const struct tools_call *call, const char *dir, bool is_scheduled);
	pid_t pid;
	int64_t next_s;
};

/* The usage collector and the probe also have their own processes.  After one exits, it is
 * restarted at most hourly. */
static void keep_worker(const struct tools_call *call, const char *dir, struct worker *worker)
{
	int status;

	if (worker->pid > 0 && waitpid(worker->pid, NULL, WNOHANG) != 0)
		worker->pid = -1;
	if (worker->pid > 0 || (int64_t)time(NULL) < worker->next_s)
		return;
	worker->next_s = (int64_t)time(NULL) + RETRY_S;
	if (fflush(NULL) != 0 || (worker->pid = fork()) != 0)
		return;
	status = prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 ? worker->run(call, dir, true) : 1;
	_exit(fflush(NULL) == 0 ? status : 1);
}

/* Handle --usage or --probe.  Returns an exit status. */
static int run_worker_now(const struct tools_call *call, const char *dir)
{
	bool probes = tools_call_option(call, "probe") != NULL;
	int status = 0;

	if (call->word_count > 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "--%s takes no names",
				       probes ? "probe" : "usage");
	if (tools_call_option(call, "usage") != NULL)
		status = tools_harvest_usage_collect(call, dir, false);
	return status == 0 && probes ? tools_harvest_probe_run(call, dir, false) : status;
}

int tools_command_harvest_run(const struct tools_call *call)
{
	bool is_once = tools_call_option(call, "once") != NULL;
	char dir[NODE_DATADIR_PATH_BYTES];
	int status = is_once || tools_call_option(call, "yes") == NULL
			     ? tools_call_dir(call, dir)
			     : tools_call_fail(
				       call, TOOLS_EXIT_USAGE,
				       "--yes requires --once, because it confirms a single run");
	struct tools_plan plan = {0};
	int64_t next_s = 0, start_s = (int64_t)time(NULL) + LOOK_S; /* let the node catch up */
	struct worker collector = {tools_harvest_usage_collect, -1, start_s};
	struct worker prober = {tools_harvest_probe_run, -1, start_s};
	struct translator translator = {.pid = -1};
	int mark;
	struct node_error error;

	if (status == 0 && node_services_enter(dir, NODE_SERVICE_HARVESTER, &error) != 0)
		status = tools_call_fail(call, TOOLS_EXIT_BUSY, "%s", error.text);
	if (status == 0 &&
	    (tools_call_option(call, "usage") != NULL || tools_call_option(call, "probe") != NULL))
		return run_worker_now(call, dir);
	mark = status == 0 && !is_once && call->word_count == 0 ? tools_spool_attend(dir) : -1;
	tools_interrupt_catch();
	while (status == 0 && !tools_interrupt_came()) {
		status = open_plan(call, dir, is_once, tools_call_option(call, "private-addresses"),
				   &plan);
		if (status != 0)
			break;
		if (!is_once && call->word_count == 0) {
			keep_translator(call, dir, &translator);
			keep_worker(call, dir, &collector);
			keep_worker(call, dir, &prober);
		}
		if (tools_harvest_portals_serve(call, dir) == 0 && plan.count == 0 && is_once)
			status = tools_call_fail(
				call, TOOLS_EXIT_NOT_FOUND,
				"no harvests are configured in %s; add a section like this to the "
				"configuration file:\n  [harvest portal]\n  url = "
				"https://data.example.org\n  every = 6h",
				dir);
		else
			status = check_names(call, &plan);
		if (status == 0) {
			int worst = run_due(call, dir, &plan, is_once, &next_s);

			status = is_once ? worst : 0;
			if (is_once && !tools_interrupt_came())
				translator.pid = tools_translate_command_start(call, dir, true);
		}
		tools_plan_close(&plan);
		if (is_once || status != 0)
			break;
		wait_until(call, dir, next_s);
	}
	end_child(translator.pid, is_once);
	end_child(collector.pid, false);
	end_child(prober.pid, false);
	if (mark >= 0)
		(void)close(mark); /* read-only */
	return status;
}

/* --- listing results ------------------------------------------------------------------------ */

static int add_row(struct tools_table *table, const struct tools_plan_source *source,
		   const struct catalog_value *kept)
{
	char text[NODE_ERROR_BYTES] = "not run yet", began[TOOLS_OUTPUT_TEXT_BYTES] = "",
	     every[TOOLS_OUTPUT_TEXT_BYTES] = "manual";
	int r;

	if (source->every_s > 0)
		tools_output_duration(source->every_s, every);
	if (kept != NULL) {
		tools_output_time(catalog_value_get_text(kept, "began"), began);
		tools_harvest_run_summary(kept, text);
	}
	r = tools_table_add(table, TOOLS_TERMINAL_BOLD, source->name);
	if (r == 0)
		r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, every);
	if (r == 0)
		r = tools_table_add(table, TOOLS_TERMINAL_PLAIN, began);
	return r == 0 ? tools_table_add(table,
					catalog_value_get_int(kept, "status", 0) == 0
						? TOOLS_TERMINAL_PLAIN
						: TOOLS_TERMINAL_BAD,
					text)
		      : r;
}

static int list_json(const struct tools_call *call, const char *dir, const struct tools_plan *plan)
{
	struct catalog_value *list = catalog_value_new_list(), *answer;
	int status, r = 0;

	for (size_t i = 0; i < plan->count; i++) {
		struct catalog_value *one = node_harvests_report(dir, plan->sources[i].name);

		if (one == NULL)
			one = catalog_map_of("name",
					     catalog_value_new_string(plan->sources[i].name));
		catalog_map_count(&one, "every", plan->sources[i].every_s);
		catalog_map_push(&r, list, one);
	}
	answer = catalog_map_of("harvests", list);
	if (r != 0)
		catalog_map_drop(&answer);
	status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	return status;
}

static int list_table(const struct tools_call *call, const char *dir, const struct tools_plan *plan)
{
	static const struct tools_table_column columns[] = {{"Harvest", TOOLS_TABLE_LEFT, 0},
							    {"Interval", TOOLS_TABLE_LEFT, 0},
							    {"Last run", TOOLS_TABLE_LEFT, 0},
							    {"Result", TOOLS_TABLE_LEFT, 20}};
	struct tools_table *table = NULL;
	int r;

	if (plan->count == 0) {
		tools_terminal_wrap(&call->out, TOOLS_TERMINAL_PLAIN,
				    "No harvests are scheduled. Add a [harvest NAME] section to "
				    "the configuration file; see 'man fedcat-harvest'.",
				    0);
		return 0;
	}
	r = tools_table_new(columns, sizeof columns / sizeof columns[0], &table);
	for (size_t i = 0; r == 0 && i < plan->count; i++) {
		struct catalog_value *kept = node_harvests_report(dir, plan->sources[i].name);

		r = add_row(table, &plan->sources[i], kept);
		catalog_value_free(kept);
	}
	if (r == 0)
		tools_table_print(table, &call->out);
	/* A terminal truncates the last column. */
	for (size_t i = 0; r == 0 && call->out.columns > 0 && i < plan->count; i++) {
		struct catalog_value *kept = node_harvests_report(dir, plan->sources[i].name);
		char text[NODE_ERROR_BYTES];

		if (catalog_value_get_int(kept, "status", 0) != 0) {
			tools_harvest_run_summary(kept, text);
			tools_terminal_say(&call->out, "\n%s failed: %s", plan->sources[i].name,
					   text);
		}
		catalog_value_free(kept);
	}
	tools_table_free(table);
	return r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
}

int tools_command_harvest_list(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	struct tools_plan plan = {0};
	int status = tools_call_dir(call, dir);

	if (status == 0)
		status = open_plan(call, dir, true, NULL, &plan);
	if (status == 0)
		status = call->json ? list_json(call, dir, &plan) : list_table(call, dir, &plan);
	tools_plan_close(&plan);
	return status;
}
