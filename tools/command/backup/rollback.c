/* tools/command/backup/rollback.c - returns a node to the backup from before an upgrade.
 *
 * An ordinary restore merges the later decisions and entries into the backup's store, which the
 * earlier release then cannot read.  A rollback merges none of them.  It is therefore harmless only
 * if losses.h finds no harm, and a peer has the later entries.  It is then an exact restore.
 * Otherwise it needs a confirmation, and resets the accounts as on a new machine.
 *
 * Only a running node knows what its peers have, but only a stopped one can be restored.  So there
 * are two passes, and the file "rollback" carries the result of the first to the second:
 *
 *   VECTOR HARMS exact|plain    the vector that a peer had, and the hash of the confirmed harms
 *
 * After the rollback, only the last word remains.  The script of Compose reads it, and it prevents
 * a repetition.
 *
 * For example, the first pass finds that the mill was admitted, and the operator confirms that.  If
 * a request arrives before the services have stopped, the second pass finds other harms, and asks
 * again.  With systemd, the command stops the services between the passes.  Elsewhere, it exits
 * with the status "busy", and is repeated (tools/container/member/rollback).
 *
 * Invariants:
 *   - Nothing is stopped or moved until all harms were shown and confirmed.
 *   - The later entries are saved before the node is moved.
 *   - The directory offsite stays, so the node continues its generation of off-site backups.
 *   - An interrupted rollback is repeated in its recorded mode, as nothing is left to compare.
 */
#include "tools/command/backup/rollback.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/ledger/log/hole.h"
#include "node/home/owner.h"
#include "node/home/services.h"
#include "tools/command/backup/later.h"
#include "tools/command/backup/losses.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/tree.h"
#include "tools/command/prove/bundle.h"
#include "tools/command/question.h"

#define RECORD       "rollback"
#define CONFIRMATION "roll back"

static constexpr int64_t RECORD_SECONDS_MAX = 3600;
static constexpr uint64_t PEER_WAIT_MS = 2000;

struct rollback {
	const struct tools_call *call;
	char dir[NODE_DATADIR_PATH_BYTES];
	char record[2 * CATALOG_HASH_HEX_BYTES + sizeof "exact"]; /* of the first pass, or "" */
	char folder[sizeof RECORD "-" + CATALOG_DATE_BYTES_MAX];  /* for the bundle and commands */
	struct tools_keys then, now;
	struct tools_losses losses;
	struct catalog_buffer since; /* the backup's vector, for the bundle */
	char vector[CATALOG_HASH_HEX_BYTES];
	bool has_later; /* entries or amendments */
	bool is_shared; /* a peer has the node's vector */
	bool is_exact;
};

static void clear(struct rollback *rollback)
{
	catalog_charter_free(rollback->then.charter);
	catalog_charter_free(rollback->now.charter);
	catalog_value_free(rollback->losses.harms);
	catalog_value_free(rollback->losses.notes);
	catalog_value_free(rollback->losses.commands);
	catalog_buffer_close(&rollback->since);
}

static const char *line_at(const struct catalog_value *list, size_t index)
{
	return catalog_value_text(catalog_value_at(list, index, NULL));
}

static int append_lines(struct catalog_buffer *text, const char *prefix,
			const struct catalog_value *list)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++)
		r = catalog_buffer_print(text, "%s%s\n", prefix, line_at(list, i));
	return r;
}

static void print_lines(const struct tools_call *call, const char *heading,
			const struct catalog_value *list)
{
	if (catalog_value_count(list) > 0)
		tools_terminal_say(&call->out, "%s", heading);
	for (size_t i = 0; i < catalog_value_count(list); i++) {
		tools_terminal_print(&call->out, "  ");
		tools_terminal_text(&call->out, TOOLS_TERMINAL_PLAIN, line_at(list, i));
		tools_terminal_print(&call->out, "\n");
	}
}

/* --- comparing -------------------------------------------------------------------------------- */

static bool has_equal_peer(const struct rollback *rollback)
{
	struct catalog_value *request, *answer = NULL;
	bool has;

	if (strncmp(rollback->record, rollback->vector, strlen(rollback->vector)) == 0)
		return true;
	request = tools_call_request("wait");
	catalog_map_text(&request, "vector", rollback->vector);
	catalog_map_count(&request, "equal", 1);
	catalog_map_count(&request, "timeout_ms", PEER_WAIT_MS);
	(void)tools_running_send(rollback->dir, request, &answer, &(struct node_error){0});
	has = answer != NULL; /* a timeout is an error */
	catalog_value_free(answer);
	return has;
}

static void note_later(struct rollback *rollback, const char *kind, const char *name)
{
	if (!rollback->has_later)
		rollback->is_shared = has_equal_peer(rollback);
	rollback->has_later = true;
	if (!rollback->is_shared)
		tools_losses_add(&rollback->losses, rollback->losses.harms,
				 "No connected peer is known to have the later %s%s.", kind, name);
}

/* Returns 0, an error of the store, or CATALOG_HOLE_ERROR with a message. */
static int compare_log(struct rollback *rollback, struct catalog_txn *then, struct catalog_txn *now,
		       const struct catalog_member *member, struct node_error *error)
{
	struct catalog_log_status before, after;
	uint64_t hole, cut_off;
	int r;

	if ((r = catalog_log_status(then, member->index, &before)) != 0 ||
	    (r = catalog_log_status(now, member->index, &after)) != 0 ||
	    (r = catalog_hole_limit(now, member->index, &cut_off)) != 0)
		return r;
	/* After a cut-off, the backup's copy may not be a prefix, so the whole log is saved. */
	if (cut_off == 0 && (r = catalog_buffer_print(&rollback->since, "%s=%" PRIu64 ",",
						      member->name, before.size)) != 0)
		return r;
	if (after.size == 0 || catalog_hash_equal(&before.root, &after.root))
		return 0;
	r = catalog_hole_next(now, member->index, CATALOG_HOLE_ANY, 0, &hole, NULL);
	if (r == 0)
		return node_error_set(
			error, CATALOG_HOLE_ERROR,
			"the log of %s has holes, so the earlier release could not "
			"fetch it again; nothing was changed; let that member publish "
			"or withdraw the listings that 'fedcat health' names",
			member->name);
	note_later(rollback, "entries in the log of ", member->name);
	return r == -ENOENT ? 0 : r;
}

/* Returns likewise. */
static int compare_logs(struct rollback *rollback, struct catalog_store *const stores[2],
			struct node_error *error)
{
	const struct catalog_charter *charter = rollback->now.charter;
	struct catalog_txn *then = NULL, *now = NULL;
	struct catalog_hash vector;
	int r;

	if ((r = catalog_store_begin(stores[0], &then)) == 0 &&
	    (r = catalog_store_begin(stores[1], &now)) == 0 &&
	    (r = catalog_log_vector_hash(now, &vector)) == 0)
		catalog_hash_to_hex(&vector, rollback->vector);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(charter); i++)
		r = compare_log(rollback, then, now, catalog_charter_member_at(charter, i), error);
	catalog_store_end(then);
	catalog_store_end(now);
	if (r == 0 && !catalog_hash_equal(catalog_charter_head(charter),
					  catalog_charter_head(rollback->then.charter)))
		note_later(rollback, "amendments of ", "the charter");
	return r;
}

/* The upgrade may have failed because of the store, so an unreadable one is only a harm.  Returns 0
 * or an exit status. */
static int compare_stores(struct rollback *rollback)
{
	struct tools_losses *losses = &rollback->losses;
	struct catalog_store *stores[2] = {};
	struct node_error error;
	int lock = -1, r = node_datadir_store_shared(losses->backup, &stores[0], &error);

	if (r != 0)
		return tools_call_fail_code(rollback->call, r, &error);
	if ((r = node_datadir_store_beside(rollback->dir, &lock, &stores[1], &error)) == 0 &&
	    (r = compare_logs(rollback, stores, &error)) == 0)
		r = tools_losses_compare_stores(losses, stores[0], stores[1]);
	catalog_store_close(stores[0]);
	catalog_store_close(stores[1]);
	if (lock >= 0)
		node_datadir_unlock(lock);
	if (r == CATALOG_HOLE_ERROR)
		return tools_call_fail(rollback->call, TOOLS_EXIT_REFUSED, "%s", error.text);
	if (r == -EAGAIN || r == -EBUSY || r == -ENOMEM)
		return tools_call_fail(rollback->call, TOOLS_EXIT_FAILED,
				       "cannot read the store now: %s; nothing was changed; repeat "
				       "the command",
				       node_error_words(r));
	if (r != 0) {
		rollback->has_later = false;
		tools_losses_add(
			losses, losses->harms,
			"The store cannot be read (%s), so its later entries and decisions "
			"are unknown, and are not saved.",
			node_error_words(r));
	}
	return 0;
}

/* Returns 0 or an exit status. */
static int compare(struct rollback *rollback)
{
	const struct tools_call *call = rollback->call;
	const char *backup = call->words[0];
	int status;

	if (!tools_copy_is_one(backup))
		return tools_call_fail(
			call, TOOLS_EXIT_NOT_FOUND,
			"%s is not a backup; give the directory that 'fedcat backup' "
			"wrote before the upgrade",
			backup);
	if ((status = tools_keys_look(call, backup, true, &rollback->then)) != 0 ||
	    (status = tools_keys_look(call, rollback->dir, true, &rollback->now)) != 0)
		return status;
	if (!tools_later_is_same(rollback->dir, &rollback->then))
		return tools_call_fail(call, TOOLS_EXIT_REFUSED,
				       "%s is a backup of another node; nothing was changed",
				       backup);
	rollback->losses = (struct tools_losses){.backup = backup,
						 .dir = rollback->dir,
						 .then = &rollback->then,
						 .now = &rollback->now,
						 .harms = catalog_value_new_list(),
						 .notes = catalog_value_new_list(),
						 .commands = catalog_value_new_list()};
	tools_losses_compare_keys(&rollback->losses); /* first, as the other commands need them */
	if ((status = compare_stores(rollback)) != 0)
		return status;
	tools_losses_compare_files(&rollback->losses);
	rollback->is_exact = catalog_value_count(rollback->losses.harms) == 0;
	return rollback->losses.error == 0
		       ? 0
		       : tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot compare %s with %s: %s",
					 backup, rollback->dir,
					 node_error_words(rollback->losses.error));
}

/* --- confirming ------------------------------------------------------------------------------- */

static int write_record(const char *dir, const char *text)
{
	return tools_tree_write(dir, RECORD,
				(struct catalog_span){(const uint8_t *)text, strlen(text)});
}

/* Show the harms that are not yet confirmed, and record the answer.  Returns 0 or an exit status.
 */
static int confirm(struct rollback *rollback)
{
	const struct tools_call *call = rollback->call;
	char hex[CATALOG_HASH_HEX_BYTES], answer[sizeof CONFIRMATION + 2];
	struct catalog_buffer text = {0};
	struct catalog_hash hash;
	int r = catalog_buffer_print(&text, "%s\n", call->words[0]);

	if (r == 0)
		r = append_lines(&text, "", rollback->losses.harms);
	catalog_hash_of(text.bytes, text.len, &hash);
	catalog_hash_to_hex(&hash, hex);
	catalog_buffer_close(&text);
	if (r == 0 && !rollback->is_exact && strstr(rollback->record, hex) == NULL) {
		print_lines(call, "These changes are not in the backup:", rollback->losses.harms);
		tools_terminal_say(
			&call->out,
			"A rollback keeps the requests, and writes commands that bring back the "
			"later entries, keys and hosted members. You must repeat the other "
			"changes. The backup's accounts are then restricted for seven days, and "
			"its hosted members are emailed.");
		if (!tools_question_read(call, "To continue, type \"" CONFIRMATION "\": ", answer,
					 sizeof answer) ||
		    strcmp(answer, CONFIRMATION) != 0)
			return tools_call_fail(call, TOOLS_EXIT_REFUSED,
					       "the rollback was not confirmed, and nothing was "
					       "changed; to continue, repeat the command on a "
					       "terminal, and type \"" CONFIRMATION "\"");
	}
	(void)snprintf(rollback->record, sizeof rollback->record, "%s %s %s",
		       rollback->is_shared ? rollback->vector : "-", hex,
		       rollback->is_exact ? "exact" : "plain"); /* it fits */
	if (r == 0)
		r = write_record(rollback->dir, rollback->record);
	return r == 0 ? 0
		      : tools_call_fail(call, TOOLS_EXIT_FAILED, "cannot write %s/" RECORD ": %s",
					rollback->dir, node_error_words(r));
}

/* --- going back ------------------------------------------------------------------------------- */

static bool is_running(const char *dir)
{
	bool is = node_client_is_there(dir);

	for (enum node_service service = 0; service < NODE_SERVICES; service++)
		is |= node_services_is_running(dir, service);
	return is;
}

static bool stop_units(void)
{
	char *const words[] = {(char[]){"systemctl"}, (char[]){"stop"}, (char[]){"fedcat*"}, NULL};
	int status = 1;
	pid_t child;

	return posix_spawnp(&child, words[0], NULL, NULL, words, environ) == 0 &&
	       waitpid(child, &status, 0) == child && status == 0;
}

static int write_commands(const struct rollback *rollback, const char *replaced)
{
	const struct tools_losses *losses = &rollback->losses;
	char name[sizeof rollback->folder + sizeof "/commands"];
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(
		&text,
		"# Run this script once, with the earlier release, as the node's user.\n"
		"cd \"$(dirname \"$0\")/..\" || exit\n"
		"export FEDCAT_DIR=\"$PWD\"\n"
		"old=%s status=0\n",
		replaced);

	if (r == 0 && rollback->has_later)
		r = catalog_buffer_print(&text,
					 "cmp -s \"$old/charter\" charter || fedcat charter submit "
					 "\"$old/charter\" || status=1\n");
	for (size_t i = 0; r == 0 && i < catalog_value_count(losses->commands); i++)
		r = catalog_buffer_print(&text, "%s || status=1\n", line_at(losses->commands, i));
	if (r == 0 && rollback->has_later)
		r = catalog_buffer_print(&text, "fedcat bundle import %s/bundle || status=1\n",
					 rollback->folder);
	if (r == 0)
		r = catalog_buffer_print(
			&text,
			"exit $status\n\n# The backup lacks these changes. Repeat those that "
			"the commands above do not bring back.\n");
	if (r == 0 && (r = append_lines(&text, "# ", losses->harms)) == 0)
		r = append_lines(&text, "# ", losses->notes);
	(void)snprintf(name, sizeof name, "%s/commands", rollback->folder); /* it fits */
	if (r == 0)
		r = tools_tree_write(rollback->dir, name, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	return r;
}

/* Save the later entries and the commands, and choose the directory for the replaced node.  Returns
 * 0 or an exit status. */
static int save(struct rollback *rollback, char *ret_replaced, size_t size)
{
	char now[CATALOG_DATE_BYTES_MAX + 1], path[NODE_DATADIR_PATH_BYTES];
	int64_t now_s = (int64_t)time(NULL);
	int r, fd;

	do {
		catalog_date_from_seconds(now_s++, now);
		(void)snprintf(ret_replaced, size, "replaced-%s", now); /* it fits */
	} while (tools_tree_check_absent(rollback->dir, NULL, ret_replaced, NULL) != 0);
	(void)snprintf(rollback->folder, sizeof rollback->folder, RECORD "-%s", now); /* likewise */
	if ((r = write_commands(rollback, ret_replaced)) != 0 ||
	    (r = catalog_buffer_append(&rollback->since, "", 1)) != 0 ||
	    (size_t)snprintf(path, sizeof path, "%s/%s/bundle", rollback->dir, rollback->folder) >=
		    sizeof path)
		return tools_call_fail(rollback->call, TOOLS_EXIT_FAILED, "cannot write %s/%s: %s",
				       rollback->dir, rollback->folder,
				       node_error_words(r != 0 ? r : -ENAMETOOLONG));
	if (!rollback->has_later)
		return 0;
	r = tools_command_bundle_save(rollback->call, path, (const char *)rollback->since.bytes);
	if (r == 0 && (fd = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC)) >= 0) {
		node_owner_give(fd, path);
		(void)close(fd); /* only read */
	}
	return r;
}

static void report(const struct rollback *rollback, const char *replaced)
{
	const struct tools_terminal *t = &rollback->call->out;
	const char *platform = getenv("OFFSITE_PLATFORM"), *time = strchr(replaced, '-');
	bool has_systemd = tools_running_has_systemd(rollback->dir);
	bool is_in_compose = platform != NULL && strcmp(platform, "compose") == 0;

	print_lines(rollback->call, "The rollback has discarded:", rollback->losses.notes);
	tools_terminal_say(
		t, "The node is back at the backup, and the later files are in %s/%s. %s",
		rollback->dir, replaced,
		rollback->is_exact ? "Nobody is emailed or restricted."
				   : "The backup's accounts are restricted for seven days; "
				     "'fedcat editor confirm' ends this.");
	if (!is_in_compose)
		tools_terminal_say(t, "Install the earlier release before you start any service.");
	if (rollback->is_exact && !rollback->has_later)
		return;
	tools_terminal_say(
		t, "%s",
		rollback->is_exact
			? "Peers return any later entries. If none does, run:"
			: "Run these commands with the earlier release, and repeat the "
			  "other changes that their file lists, before you start the node:");
	tools_terminal_print(t, "  %s ",
			     is_in_compose
				     ? "docker compose run --rm --no-deps --entrypoint sh backup"
			     : has_systemd ? "sudo -u fedcat sh"
					   : "sh");
	tools_terminal_argument(t, rollback->dir);
	tools_terminal_print(t, "/" RECORD "%s/commands\n", time);
}

/* Compare and confirm.  Returns 0 or an exit status. */
static int check(struct rollback *rollback)
{
	struct rollback fresh = {.call = rollback->call};
	int64_t recorded_s;
	int status;

	clear(rollback);
	*rollback = fresh;
	if ((status = tools_call_dir(rollback->call, rollback->dir)) != 0)
		return status;
	recorded_s = node_services_read(rollback->dir, RECORD, rollback->record,
					sizeof rollback->record);
	if (tools_tree_check_absent(rollback->dir, NULL, NODE_STATE_RESTORING, NULL) != 0) {
		rollback->is_exact = strstr(rollback->record, " exact") != NULL;
		return strchr(rollback->record, ' ') != NULL
			       ? 0
			       : tools_call_fail(rollback->call, TOOLS_EXIT_REFUSED,
						 "a restore in %s was interrupted; repeat it first",
						 rollback->dir);
	}
	if (llabs((int64_t)time(NULL) - recorded_s) > RECORD_SECONDS_MAX)
		rollback->record[0] = '\0';
	/* A repetition would find the first run's own changes, and write a script without keys. */
	if (rollback->record[0] != '\0' && strchr(rollback->record, ' ') == NULL &&
	    !is_running(rollback->dir))
		return tools_call_fail(
			rollback->call, TOOLS_EXIT_REFUSED,
			"this node was just rolled back; nothing was changed; continue with the "
			"steps that were printed, or if you have upgraded again since, delete "
			"%s/" RECORD " and repeat the command",
			rollback->dir);
	status = compare(rollback);
	return status != 0 ? status : confirm(rollback);
}

int tools_command_rollback_run(const struct tools_call *call, tools_restore_resetter reset)
{
	struct rollback rollback = {.call = call};
	char replaced[NODE_DATADIR_PATH_BYTES] = "";
	int status = call->json ? tools_call_fail(call, TOOLS_EXIT_USAGE,
						  "a rollback has no JSON output; omit --json")
				: check(&rollback);

	if (status == 0 && tools_running_has_systemd(rollback.dir)) {
		tools_terminal_say(&call->out, "Stopping all services.");
		status = stop_units() ? check(&rollback)
				      : tools_call_fail(call, TOOLS_EXIT_FAILED,
							"cannot stop the services");
		if (status != 0)
			tools_terminal_say(&call->err, "Repeat the command, or start the services "
						       "again with 'sudo fedcat setup'.");
	}
	if (status == 0 && is_running(rollback.dir))
		status = tools_call_fail(call, TOOLS_EXIT_BUSY,
					 "the rollback can begin; stop fedcatd and all services, "
					 "and repeat the command within an hour");
	if (status == 0 && rollback.losses.harms != NULL) /* else it was interrupted */
		status = save(&rollback, replaced, sizeof replaced);
	if (status == 0)
		status = tools_restore_go_back(call, reset, rollback.is_exact, replaced);
	if (status == 0) {
		const char *mode = strrchr(rollback.record, ' ') + 1;

		(void)write_record(rollback.dir, mode); /* or it expires */
		report(&rollback, replaced);
	}
	clear(&rollback);
	return status;
}
