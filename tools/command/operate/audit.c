#include "tools/command/operate/audit.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/audit.h"
#include "tools/command/job.h"
#include "tools/command/operate/copy.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"
#include "tools/command/operate/running.h"

#define ROUNDS_MAX 1000 /* of mending: each makes one thing right */

struct audit {
	const struct tools_call *call;
	char dir[NODE_DATADIR_PATH_BYTES];
	struct catalog_charter *charter;
	const struct catalog_member *own; /* NULL: none */
	struct tools_progress bar;
	struct node_audit_report report;
	struct catalog_value *repairs; /* what was mended, for --json */
	size_t repair_count;
	struct catalog_value *running; /* the status of the fedcatd that runs, or NULL */
};

static void show_progress(void *arg, const struct catalog_member *member, uint64_t done,
			  uint64_t total)
{
	struct audit *audit = arg;
	char words[160], count[TOOLS_OUTPUT_TEXT_BYTES], of[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(done, count);
	tools_output_count(total, of);
	if (member == NULL)
		(void)snprintf(words, sizeof words, "store tables, %s rows", count);
	else
		(void)snprintf(words, sizeof words, "%s, %s of %s entries", member->name, count,
			       of); /* they fit */
	tools_progress_update(&audit->bar, done, total, words, tools_progress_now_ms());
}

static const char *class_of(const struct node_audit_report *report)
{
	return report->has_bad_pages ? "pages" : catalog_audit_class_name(report->finding.class);
}

static int look(struct audit *audit, enum node_audit_lock lock)
{
	struct node_error error;
	int r;

	tools_progress_init(&audit->bar, &audit->call->err, tools_progress_now_ms());
	r = node_audit_run(audit->dir, lock, audit->charter, show_progress, audit, &audit->report,
			   &error);
	tools_progress_clear(&audit->bar);
	if (r == -EINTR)
		return tools_call_fail(audit->call, TOOLS_EXIT_INTERRUPTED, "%s", error.text);
	return r == 0 ? 0 : tools_call_fail_code(audit->call, r, &error);
}

/* --- what is said ----------------------------------------------------------------------------- */

static struct catalog_value *damage_value(const struct node_audit_report *report)
{
	struct catalog_value *value = catalog_value_new_map();

	catalog_map_optional(&value, "class", class_of(report));
	if (report->member != NULL)
		catalog_map_optional(&value, "member", report->member->name);
	if (!report->has_bad_pages && report->member != NULL)
		catalog_map_value(&value, "entry",
				  catalog_value_new_int((int64_t)report->finding.index));
	catalog_map_optional(&value, "text", report->finding.text);
	return value;
}

/* Why fedcatd can store nothing; "" if it can, or does not run. */
static const char *trouble_of(const struct audit *audit)
{
	return audit->running != NULL ? catalog_value_get_text(audit->running, "trouble") : "";
}

static int print_json(struct audit *audit)
{
	const struct node_audit_report *report = &audit->report;
	struct catalog_value *value = catalog_value_new_map();
	int status;

	catalog_map_value(&value, "damage",
			  report->is_damaged ? damage_value(report) : catalog_value_new_null());
	catalog_map_value(&value, "logs", catalog_value_new_int((int64_t)report->log_count));
	catalog_map_value(&value, "entries", catalog_value_new_int((int64_t)report->entry_count));
	catalog_map_value(&value, "not_understood",
			  catalog_value_new_int((int64_t)report->other_count));
	catalog_map_bool(&value, "search_partial", report->is_search_partial);
	if (trouble_of(audit)[0] != '\0')
		catalog_map_optional(&value, "trouble", trouble_of(audit));
	if (audit->repairs != NULL)
		catalog_map_value(&value, "repairs", audit->repairs);
	audit->repairs = NULL;
	status = value != NULL ? tools_call_print_json(audit->call, value)
			       : tools_call_fail(audit->call, TOOLS_EXIT_FAILED, "out of memory");
	catalog_value_free(value);
	return status;
}

static void print_advice(const struct audit *audit)
{
	const struct tools_terminal *t = &audit->call->out;

	if (!audit->report.has_bad_pages) {
		tools_terminal_say(t, "Stop fedcatd and run 'fedcat audit --repair'. Any missing "
				      "entries are fetched when fedcatd starts again.");
		return;
	}
	tools_terminal_say(
		t,
		"The store file was corrupted by the disk or file system. Fix that problem first. "
		"Then stop all services and restore a backup ('fedcat restore'). Without one, move "
		"%s/" NODE_DATADIR_STORE
		" to another location, and start fedcatd to fetch all data from other nodes. "
		"It rebuilds hiding rules, sources and the host list from the file 'decisions'; "
		"each source then waits for a reviewed run.%s",
		audit->dir,
		audit->own != NULL
			? " This member's log is recovered only as far as other nodes have it. "
			  "Keep the old store until 'fedcat status' shows the complete log."
			: "");
}

static void print_trouble(const struct audit *audit)
{
	const struct tools_terminal *t = &audit->call->out;

	if (trouble_of(audit)[0] == '\0')
		return;
	tools_terminal_text(t, TOOLS_TERMINAL_BAD, "fedcatd reports an error");
	tools_terminal_print(t, ": ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, trouble_of(audit));
	tools_terminal_print(t, ".\n");
}

static int report(struct audit *audit)
{
	const struct node_audit_report *report = &audit->report;
	const struct tools_terminal *t = &audit->call->out;
	char logs[TOOLS_OUTPUT_TEXT_BYTES], entries[TOOLS_OUTPUT_TEXT_BYTES];
	int status = 0;

	if (audit->call->json) {
		status = print_json(audit);
	} else if (report->is_damaged) {
		tools_terminal_text(t, TOOLS_TERMINAL_BAD, "Damaged");
		tools_terminal_print(t, " (%s): ", class_of(report));
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, report->finding.text);
		tools_terminal_print(t, ".\n");
		print_advice(audit);
	} else {
		tools_output_count(report->log_count, logs);
		tools_output_count(report->entry_count, entries);
		tools_terminal_text(t, TOOLS_TERMINAL_GOOD, "No errors:");
		tools_terminal_print(t, " verified %s log%s with %s %s, and the search index.\n",
				     logs, report->log_count == 1 ? "" : "s", entries,
				     report->entry_count == 1 ? "entry" : "entries");
		tools_output_count(report->other_count, entries);
		if (report->other_count > 0)
			tools_terminal_say(t,
					   "Entries not supported by this version: %s. They are "
					   "stored and replicated.",
					   entries);
		if (report->is_search_partial)
			tools_terminal_say(
				t, "Searches may miss listings: the search index is incomplete or "
				   "was built with another version of fedcat, ICU or Snowball. "
				   "fedcatd rebuilds it automatically.");
	}
	if (!audit->call->json)
		print_trouble(audit);
	return status != 0 ? status : report->is_damaged ? TOOLS_EXIT_DAMAGED : TOOLS_EXIT_OK;
}

/* --- mending ---------------------------------------------------------------------------------- */

static int note_repair(struct audit *audit, const struct node_audit_repair *repair)
{
	const struct node_audit_report *report = &audit->report;
	const struct tools_terminal *t = &audit->call->out;
	uint64_t gone = repair->entries_before - repair->entries_after;
	char count[TOOLS_OUTPUT_TEXT_BYTES];
	struct catalog_value *one;

	audit->repair_count++;
	if (!audit->call->json) {
		tools_output_count(gone, count);
		tools_terminal_print(t, "Repaired (%s): ", class_of(report));
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, report->finding.text);
		if (gone > 0)
			tools_terminal_print(t,
					     ". Entries %" PRIu64 " to %" PRIu64
					     " of %s will be fetched again when fedcatd starts.\n",
					     repair->entries_after, repair->entries_before - 1,
					     report->member->name);
		else
			tools_terminal_print(t, ". Rebuilt from the intact data.\n");
		return 0;
	}
	one = damage_value(report);
	catalog_map_value(&one, "entries_kept",
			  catalog_value_new_int((int64_t)repair->entries_after));
	catalog_map_value(&one, "entries_to_fetch", catalog_value_new_int((int64_t)gone));
	return one != NULL && catalog_value_append(audit->repairs, one) == 0
		       ? 0
		       : tools_call_fail(audit->call, TOOLS_EXIT_FAILED, "out of memory");
}

/* Make one thing right. */
static int mend(struct audit *audit)
{
	const struct node_audit_report *report = &audit->report;
	enum node_audit_loss loss = tools_call_option(audit->call, "yes") != NULL
					    ? NODE_AUDIT_MAY_LOSE
					    : NODE_AUDIT_KEEP_OWN;
	struct node_audit_repair repair = {0};
	struct node_error error;
	int r = node_audit_mend(audit->dir, audit->charter, report, audit->own, loss, &repair,
				&error);

	if (r == -EPERM)
		return tools_call_fail(
			audit->call, TOOLS_EXIT_REFUSED,
			"%s; the repair would remove the last %" PRIu64
			" %s of this member's log and fetch them again, so entries that no "
			"other node has would be lost; add --yes if other nodes have them or there "
			"is no better copy of the store",
			report->finding.text, repair.entries_before - repair.entries_after,
			repair.entries_before - repair.entries_after == 1 ? "entry" : "entries");
	if (r == -EIO) {
		audit->report.has_bad_pages = true;
		return 0;
	}
	if (r == -EINTR)
		return tools_call_fail(audit->call, TOOLS_EXIT_INTERRUPTED, "%s", error.text);
	return r == 0 ? note_repair(audit, &repair) : tools_call_fail_code(audit->call, r, &error);
}

static int repair_all(struct audit *audit)
{
	struct node_error error;
	int status, lock, r = node_datadir_lock(audit->dir, &lock, &error);

	if (r == -EBUSY)
		return tools_call_fail(audit->call, TOOLS_EXIT_BUSY,
				       "%s; run 'fedcat stop' before you repair the store",
				       error.text);
	if (r != 0)
		return tools_call_fail_code(audit->call, r, &error);
	if (audit->call->json)
		audit->repairs = catalog_value_new_list();
	do {
		status = look(audit, NODE_AUDIT_LOCKED);
		if (status == 0 && audit->report.is_damaged && !audit->report.has_bad_pages)
			status = mend(audit);
		else
			break;
	} while (status == 0 && !audit->report.has_bad_pages && audit->repair_count < ROUNDS_MAX);
	node_datadir_unlock(lock);
	return status;
}

/* Run the audit, and record its result unless the directory is a backup. */
static int run_recorded(struct audit *audit, bool repairs)
{
	const struct tools_terminal *t = &audit->call->err;
	bool records = !tools_copy_is_one(audit->dir);
	int job = records ? tools_job_begin(audit->dir, NODE_SERVICE_AUDIT) : TOOLS_JOB_NONE;
	int status = repairs ? repair_all(audit) : look(audit, NODE_AUDIT_BESIDE), r = 0;
	bool is_damaged = audit->report.is_damaged;
	struct node_error problem;

	if (records && (status == 0 || is_damaged))
		r = node_audit_record(audit->dir, &audit->report, &problem);
	if (r != 0 && status == 0)
		tools_terminal_say(t, "Warning: cannot update the store's mark of damage: %s",
				   node_error_words(r));
	if (is_damaged)
		tools_job_note("it found damage");
	/* A repair that was refused, or an audit without write access, is not a scheduled run. */
	tools_job_end(job >= 0 ? job : TOOLS_JOB_NONE,
		      is_damaged                             ? TOOLS_EXIT_DAMAGED
		      : repairs && status == TOOLS_EXIT_BUSY ? TOOLS_EXIT_INTERRUPTED
		      : status != 0                          ? TOOLS_EXIT_FAILED
							     : 0,
		      t);
	return status;
}

int tools_command_audit_run(const struct tools_call *call)
{
	bool repairs = tools_call_option(call, "repair") != NULL;
	struct audit audit = {.call = call};
	struct node_error error;
	int r, status = tools_call_dir(call, audit.dir);

	if (status != 0)
		return status;
	if (tools_call_option(call, "yes") != NULL && !repairs)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "--yes requires --repair");
	r = node_datadir_charter(audit.dir, &audit.charter, &error);
	if (r == 0) {
		r = node_datadir_whose(audit.dir, audit.charter, &audit.own, &error);
		/* A mirror has no key; and who only reads may lack the right to read it. */
		if (r == -ENOENT || (!repairs && (r == -EACCES || r == -EPERM)))
			r = 0;
	}
	if (r != 0) {
		catalog_charter_free(audit.charter);
		return tools_call_fail_code(call, r, &error);
	}
	status = run_recorded(&audit, repairs);
	if (status == 0) {
		(void)tools_running_ask(audit.dir, "status", &audit.running, &error); /* NULL: none */
		status = report(&audit);
	}
	catalog_value_free(audit.running);
	catalog_value_free(audit.repairs);
	catalog_charter_free(audit.charter);
	return status;
}
