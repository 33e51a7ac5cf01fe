/* tools/command/prove/import.c - records are read from the files, handed to the node in requests of up to
 * a megabyte, and what the node says of each is gathered.  Several files are gone through again for
 * as long as that moves anything, so they may be given in any order. */
#include "tools/command/prove/import.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "catalog/base/map.h"
#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/chunk/bundle.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/base64.h"
#include "node/answer/bundle.h"
#include "node/answer/control.h"
#include "tools/command/prove/bundle.h"
#include "tools/command/prove/bundle_file.h"
#include "tools/command/interrupt.h"
#include "tools/command/output.h"
#include "tools/command/progress.h"

#define REQUEST_BYTES (1000u * 1000)
#define PASSES_MORE   2
#define ITEM_BYTES    32 /* that an item takes beside its base64 */

_Static_assert(REQUEST_BYTES + 1024 < NODE_CONTROL_REQUEST_MAX, "what surrounds the items");
_Static_assert((CATALOG_BUNDLE_CHUNK_MAX + 2) / 3 * 4 + ITEM_BYTES < REQUEST_BYTES,
	       "any chunk fits");

/* What came of the entries of one member in one file. */
struct brought {
	bool is_seen;
	uint64_t first; /* where its entries begin */
	bool lacks;     /* what is before them is missing: */
	uint64_t held, from;
	uint64_t size;    /* of the largest checkpoint or run of entries that was accepted */
	bool is_spanned;  /* what is held ends inside of what was pruned */
	const char *word; /* the worst that was said else: NULL, or a result */
};

/* A file with a whole log gets one pass in which that log replaces the node's copy. */
enum replacement { NOT_REPLACED, REPLACING, REPLACED };

struct file {
	const char *path;
	bool is_damaged;
	const char *damage;      /* a sentence */
	struct brought *brought; /* of each member */
	enum replacement *replacements;
};

struct import {
	const struct tools_call *call;
	struct node_client *client;
	struct catalog_charter *charter;
	struct file *files;
	size_t file_count;
	uint64_t *before; /* entries of each member */
	bool has_moved;   /* in this pass */
	uint64_t bytes_done, bytes_total;
	struct tools_progress bar;
	/* The request that is being gathered. */
	struct file *file;
	struct catalog_value *items;
	size_t item_count, item_bytes;
};

static int out_of_memory(const struct import *import)
{
	return tools_call_fail(import->call, TOOLS_EXIT_FAILED, "out of memory");
}

static size_t position_of(const struct catalog_charter *charter, const char *name)
{
	size_t count = catalog_charter_member_count(charter), i = 0;

	while (i < count && strcmp(catalog_charter_member_at(charter, i)->name, name) != 0)
		i++;
	return i;
}

/* --- what the node says ----------------------------------------------------------------------- */

#define MAY_BE_OLDER                                                                               \
	"; the local charter may be out of date: copy the file \"charter\" from the other node "   \
	"and run 'fedcat charter submit charter' first"

/* Words that say that something is wrong with what was brought. */
static const struct {
	const char *result, *words;
	enum tools_exit status;
} troubles[] = {
	{"unnamed", "the signing key is not in the charter" MAY_BE_OLDER, TOOLS_EXIT_UNVERIFIED},
	{"unproven", "some entries do not match a signed checkpoint", TOOLS_EXIT_UNVERIFIED},
	{"contradiction",
	 "the entries are invalid or conflict with the member's signed history; the log is now "
	 "marked as broken or forked",
	 TOOLS_EXIT_UNVERIFIED},
	{"withheld", "the bundle omits some current entries", TOOLS_EXIT_UNVERIFIED},
	{"damaged", "some records are damaged", TOOLS_EXIT_DAMAGED},
	{"no-member", "the member is not in the charter" MAY_BE_OLDER, TOOLS_EXIT_NOT_FOUND},
	{"marked", "the log is marked as forked or broken, so its new entries are rejected",
	 TOOLS_EXIT_OK},
	{"no-checkpoint", "the checkpoint for some entries is missing", TOOLS_EXIT_DAMAGED},
};

static const char *trouble_of(const char *result)
{
	for (size_t i = 0; i < sizeof troubles / sizeof troubles[0]; i++)
		if (strcmp(troubles[i].result, result) == 0)
			return troubles[i].result;
	return NULL;
}

static void note_result(struct import *import, const struct catalog_value *one)
{
	size_t at = position_of(import->charter, catalog_value_get_text(one, "member"));
	struct brought *brought = &import->file->brought[at]; /* one more than members: nobody's */
	const char *result = catalog_value_get_text(one, "result"), *trouble = trouble_of(result);
	uint64_t from = catalog_value_get_count(one, "from"),
		 to = catalog_value_get_count(one, "to");
	bool is_chunk = to > from && strcmp(result, "no-member") != 0;

	if (to == 0 && strcmp(result, "unproven") == 0)
		trouble = trouble_of("unnamed"); /* a checkpoint, not what is beneath one */
	if (is_chunk && (!brought->is_seen || from < brought->first)) {
		brought->is_seen = true;
		brought->first = from;
	}
	if (to > brought->size && (strcmp(result, "taken") == 0 || strcmp(result, "held") == 0))
		brought->size = to;
	import->has_moved = import->has_moved || strcmp(result, "taken") == 0;
	if (strcmp(result, "gap") == 0 && !brought->lacks) {
		brought->lacks = true;
		brought->from = from;
		brought->held = catalog_value_get_count(one, "held");
	}
	brought->is_spanned = brought->is_spanned || strcmp(result, "spanned") == 0;
	if (trouble != NULL && brought->word == NULL)
		brought->word = trouble;
}

static struct catalog_value *list_replaced(const struct import *import)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_charter_member_count(import->charter); i++)
		if (import->file->replacements[i] == REPLACING)
			catalog_map_push(
				&r, list,
				catalog_value_new_int(
					catalog_charter_member_at(import->charter, i)->index));
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

#define UNFINISHED "erasures may already have been applied, which hides their listings"

static int send_items(struct import *import)
{
	struct catalog_value *request, *answer = NULL;
	const struct catalog_value *results;
	int status;

	if (import->item_count == 0)
		return 0;
	request = tools_call_request("bundle-take");
	catalog_map_value(&request, "items", import->items);
	catalog_map_value(&request, "replace", list_replaced(import));
	import->items = catalog_value_new_list();
	import->item_count = import->item_bytes = 0;
	if (request == NULL || import->items == NULL) {
		catalog_value_free(request);
		return out_of_memory(import);
	}
	status = tools_call_ask(import->call, import->client, request, &answer);
	if (status != 0)
		return status;
	results = catalog_value_get(answer, "results");
	for (size_t i = 0; i < catalog_value_count(results); i++)
		note_result(import, catalog_value_at(results, i, NULL));
	catalog_value_free(answer);
	if (!tools_interrupt_came())
		return 0;
	tools_progress_clear(&import->bar);
	for (size_t i = 0; i < catalog_charter_member_count(import->charter); i++)
		if (import->file->replacements[i] == REPLACING)
			return tools_call_fail(import->call, TOOLS_EXIT_INTERRUPTED,
					       "interrupted while replacing a log; " UNFINISHED
					       "; repeat the command");
	return tools_call_fail(
		import->call, TOOLS_EXIT_INTERRUPTED,
		"interrupted; the imported entries are kept; repeat the command to resume");
}

/* --- reading ---------------------------------------------------------------------------------- */

static int add_record(struct import *import, const struct catalog_bundle_record *record)
{
	bool is_head = record->kind == CATALOG_BUNDLE_HEAD;
	struct catalog_value *text = node_base64_value(record->bytes);
	size_t bytes = catalog_value_text_len(text) + ITEM_BYTES;
	struct catalog_value *item = catalog_value_new_map();
	int status = 0;

	catalog_map_named(&item, is_head ? "head" : "chunk", text);
	if (is_head)
		catalog_map_value(&item, "log", catalog_value_new_int(record->log));
	if (item == NULL)
		return out_of_memory(import);
	if (import->item_count == NODE_BUNDLE_ITEMS_MAX ||
	    import->item_bytes + bytes > REQUEST_BYTES)
		status = send_items(import);
	if (status != 0) {
		catalog_value_free(item);
		return status;
	}
	import->item_bytes += bytes;
	import->item_count++;
	return catalog_value_append(import->items, item) == 0 ? 0 : out_of_memory(import);
}

static void show_progress(struct import *import, uint64_t bytes)
{
	char words[120];

	import->bytes_done += bytes;
	(void)snprintf(words, sizeof words, "%.100s", import->file->path); /* cut: for people */
	tools_progress_update(&import->bar, import->bytes_done, import->bytes_total, words,
			      tools_progress_now_ms());
}

static int read_records(struct import *import, struct tools_bundle_file *bundle)
{
	struct catalog_bundle_record record;
	struct file *of = import->file;
	int r, status = 0;

	do {
		r = tools_bundle_file_next(bundle, &record);
		if (r != 0)
			break;
		show_progress(import, record.bytes.len);
		if (!catalog_hash_equal(catalog_bundle_federation(bundle->reader),
					catalog_charter_federation(import->charter)))
			return tools_call_fail(import->call, TOOLS_EXIT_UNVERIFIED,
					       "%s belongs to another federation", of->path);
		if (record.kind != CATALOG_BUNDLE_END)
			status = add_record(import, &record);
	} while (status == 0 && record.kind != CATALOG_BUNDLE_END);
	if (status == 0 && r == -ENOMEM)
		return out_of_memory(import);
	if (status == 0)
		status = send_items(import);
	if (r == 0 && !tools_bundle_file_is_at_end(bundle))
		r = -EBADMSG;
	of->is_damaged = r != 0;
	of->damage = r == 0 ? NULL
		     : r == -ENODATA
			     ? "the bundle is truncated; only the complete records were processed"
			     : "the file is damaged or is not a bundle; only the records before "
			       "the error were processed";
	return status;
}

static int take_file(struct import *import, struct file *file)
{
	struct tools_bundle_file bundle;
	struct stat info;
	FILE *stream;
	int status;

	if (stat(file->path, &info) == 0 && S_ISDIR(info.st_mode))
		return tools_call_fail(import->call, TOOLS_EXIT_USAGE,
				       "%s is a directory; give the bundle files in it", file->path);
	stream = fopen(file->path, "rb");
	if (stream == NULL)
		return tools_call_fail(import->call, TOOLS_EXIT_NOT_FOUND, "%s: %s", file->path,
				       strerror(errno));
	import->file = file;
	memset(file->brought, 0,
	       (catalog_charter_member_count(import->charter) + 1) * sizeof *file->brought);
	status = tools_bundle_file_init(&bundle, stream) == 0 ? read_records(import, &bundle)
							      : out_of_memory(import);
	tools_bundle_file_close(&bundle);
	(void)fclose(stream); /* nothing was written */
	return status;
}

/* --- several times ---------------------------------------------------------------------------- */

/* Replace the copies that the file could not extend, if it has the whole log. */
static void plan_replacements(struct import *import, struct file *file)
{
	for (size_t i = 0; i < catalog_charter_member_count(import->charter); i++) {
		const struct brought *brought = &file->brought[i];

		if (file->replacements[i] != NOT_REPLACED) {
			file->replacements[i] = REPLACED;
		} else if (brought->first == 0 &&
			   (brought->is_spanned || brought->word == trouble_of("withheld"))) {
			file->replacements[i] = REPLACING;
			import->has_moved = true;
		}
	}
}

static bool wants_more(const struct import *import, const struct file *file)
{
	for (size_t i = 0; i < catalog_charter_member_count(import->charter); i++)
		if (file->brought[i].lacks || file->brought[i].is_spanned ||
		    file->replacements[i] == REPLACING)
			return true;
	return false;
}

static int take_all(struct import *import)
{
	/* Each pass takes the next of the files that need one another at least, and a log may be
	 * replaced before. */
	size_t passes_max = import->file_count + PASSES_MORE;
	bool is_first = true, wants = true;
	int status = 0;

	import->has_moved = true;
	for (size_t pass = 0; pass < passes_max && status == 0 && wants && import->has_moved;
	     pass++) {
		import->has_moved = false;
		import->bytes_done = 0;
		for (size_t i = 0; i < import->file_count && status == 0; i++)
			if (is_first || wants_more(import, &import->files[i]))
				status = take_file(import, &import->files[i]);
		wants = false;
		for (size_t i = 0; i < import->file_count && status == 0; i++) {
			plan_replacements(import, &import->files[i]);
			wants = wants || wants_more(import, &import->files[i]);
		}
		is_first = false;
	}
	tools_progress_clear(&import->bar);
	return status;
}

/* --- what is said ----------------------------------------------------------------------------- */

__attribute__((format(printf, 4, 5))) static void warn(const struct import *import,
						       const struct file *file,
						       struct catalog_value *problems,
						       const char *format, ...)
{
	struct catalog_value *one;
	char text[NODE_ERROR_BYTES];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof text, format, args); /* cut: for people */
	va_end(args);
	if (!import->call->json) {
		tools_terminal_text(&import->call->out, TOOLS_TERMINAL_WORSE, file->path);
		tools_terminal_print(&import->call->out, ": ");
		tools_terminal_text(&import->call->out, TOOLS_TERMINAL_PLAIN, text);
		tools_terminal_print(&import->call->out, ".\n");
		return;
	}
	one = catalog_value_new_map();
	catalog_map_optional(&one, "file", file->path);
	catalog_map_optional(&one, "text", text);
	if (one != NULL)
		(void)catalog_value_append(problems, one); /* the exit code tells it, too */
}

static enum tools_exit worse(enum tools_exit a, enum tools_exit b)
{
	return a > b ? a : b;
}

/* What is wrong with one member's entries in one file. */
static enum tools_exit report_member(const struct import *import, const struct file *file,
				     size_t member, const struct catalog_value *logs, struct catalog_value *problems)
{
	const struct brought *brought = &file->brought[member];
	const char *name = member < catalog_charter_member_count(import->charter)
				   ? catalog_charter_member_at(import->charter, member)->name
				   : "an unknown member";
	const struct catalog_value *log = catalog_values_find(logs, "name", name);
	uint64_t held = catalog_value_get_count(log, "entries");
	enum tools_exit status = TOOLS_EXIT_OK;

	if (file->replacements[member] != NOT_REPLACED && brought->size > held) {
		warn(import, file, problems,
		     "the replacement of the log of %s is unfinished; " UNFINISHED
		     "; import the whole bundle",
		     name);
		status = TOOLS_EXIT_NOT_FOUND;
	} else if (!brought->lacks && !brought->is_spanned && brought->word == NULL &&
		   !file->is_damaged && brought->size > held &&
		   strcmp(catalog_value_get_text(log, "state"), "partial") == 0) {
		/* A bundle has the checkpoint of a log even if it has none of its entries. */
		warn(import, file, problems,
		     "the log of %s has %" PRIu64 " entries, but this node has only %" PRIu64
		     "; import the earlier bundles",
		     name, brought->size, held);
		status = TOOLS_EXIT_NOT_FOUND;
	}
	if (brought->lacks) {
		warn(import, file, problems,
		     "the log of %s starts at entry %" PRIu64 ", but this node has only %" PRIu64
		     " %s; import the bundle with entries %" PRIu64 " to %" PRIu64 " first",
		     name, brought->from, brought->held, brought->held == 1 ? "entry" : "entries",
		     brought->held, brought->from - 1);
		status = TOOLS_EXIT_NOT_FOUND;
	}
	if (brought->is_spanned) {
		warn(import, file, problems,
		     "the log of %s was pruned at the position that this node has reached; import "
		     "a bundle with the full log of %s (exported without --since)",
		     name, name);
		status = TOOLS_EXIT_NOT_FOUND;
	}
	for (size_t i = 0; i < sizeof troubles / sizeof troubles[0]; i++) {
		if (brought->word != troubles[i].result)
			continue;
		warn(import, file, problems, "log of %s: %s", name, troubles[i].words);
		status = worse(status, troubles[i].status);
	}
	return status;
}

static enum tools_exit report_files(const struct import *import, const struct catalog_value *logs, struct catalog_value *problems)
{
	enum tools_exit status = TOOLS_EXIT_OK;

	for (size_t i = 0; i < import->file_count; i++) {
		const struct file *file = &import->files[i];

		for (size_t k = 0; k <= catalog_charter_member_count(import->charter); k++)
			status = worse(status, report_member(import, file, k, logs, problems));
		if (!file->is_damaged)
			continue;
		warn(import, file, problems, "%s", file->damage);
		status = worse(status, TOOLS_EXIT_DAMAGED);
	}
	return status;
}

static void show_member(const struct import *import, const struct catalog_value *member,
			uint64_t before, uint64_t now)
{
	const struct tools_terminal *t = &import->call->out;
	char more[TOOLS_OUTPUT_TEXT_BYTES], all[TOOLS_OUTPUT_TEXT_BYTES],
		time[TOOLS_OUTPUT_TEXT_BYTES];
	const char *current = catalog_value_get_text(member, "current");

	tools_output_count(now - before, more);
	tools_output_count(now, all);
	tools_output_time(current, time);
	tools_terminal_print(t, "%s: %s new %s, %s in total",
			     catalog_value_get_text(member, "name"), more,
			     now - before == 1 ? "entry" : "entries", all);
	if (current[0] != '\0')
		tools_terminal_print(t, ", current as of %s", time);
	else if (strcmp(catalog_value_get_text(member, "state"), "complete") != 0)
		tools_terminal_print(t, ", %s", catalog_value_get_text(member, "state"));
	tools_terminal_print(t, "\n");
}

/* Whose log has moved. */
static int report_members(const struct import *import, const struct catalog_value *status,
			  struct catalog_value *list)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	size_t moved = 0;

	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		const char *name = catalog_value_get_text(member, "name");
		size_t at = position_of(import->charter, name);
		uint64_t now = catalog_value_get_count(member, "entries"), before;
		struct catalog_value *one;

		if (at == catalog_charter_member_count(import->charter))
			continue;
		before = import->before[at];
		if (now <= before)
			continue;
		moved++;
		if (!import->call->json) {
			show_member(import, member, before, now);
			continue;
		}
		one = catalog_value_new_map();
		catalog_map_optional(&one, "member", name);
		catalog_map_value(&one, "new", catalog_value_new_int((int64_t)(now - before)));
		catalog_map_value(&one, "entries", catalog_value_new_int((int64_t)now));
		catalog_map_optional(&one, "state", catalog_value_get_text(member, "state"));
		catalog_map_optional(&one, "current",
				     catalog_value_text(catalog_value_get(member, "current")));
		if (one == NULL || catalog_value_append(list, one) != 0)
			return out_of_memory(import);
	}
	if (moved == 0 && !import->call->json)
		tools_terminal_print(&import->call->out, "No new entries.\n");
	return 0;
}

static int report(const struct import *import)
{
	struct catalog_value *answer = NULL, *value = NULL;
	struct catalog_value *list = catalog_value_new_list(), *problems = catalog_value_new_list();
	enum tools_exit wrong;
	int status;

	status = list != NULL && problems != NULL
			 ? tools_call_ask(import->call, import->client,
					  tools_call_request("status"), &answer)
			 : out_of_memory(import);
	if (status == 0)
		status = report_members(import, answer, list);
	if (status != 0)
		goto out;
	wrong = report_files(import, catalog_value_get(answer, "members"), problems);
	if (import->call->json) {
		value = catalog_value_new_map();
		catalog_map_value(&value, "members", list);
		catalog_map_value(&value, "problems", problems);
		list = problems = NULL;
		status = value != NULL ? tools_call_print_json(import->call, value)
				       : out_of_memory(import);
	}
	if (status == 0)
		status = (int)wrong;
out:
	catalog_value_free(value);
	catalog_value_free(answer);
	catalog_value_free(list);
	catalog_value_free(problems);
	return status;
}

/* --- all of it -------------------------------------------------------------------------------- */

static int ask_before(struct import *import)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *members;
	int status =
		tools_call_ask(import->call, import->client, tools_call_request("status"), &answer);

	if (status != 0)
		return status;
	members = catalog_value_get(answer, "members");
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *member = catalog_value_at(members, i, NULL);
		size_t at = position_of(import->charter, catalog_value_get_text(member, "name"));

		if (at < catalog_charter_member_count(import->charter))
			import->before[at] = catalog_value_get_count(member, "entries");
	}
	catalog_value_free(answer);
	return 0;
}

static int prepare(struct import *import)
{
	size_t members = catalog_charter_member_count(import->charter) + 1;

	import->file_count = import->call->word_count;
	import->files = calloc(import->file_count, sizeof *import->files);
	import->before = calloc(members, sizeof *import->before);
	import->items = catalog_value_new_list();
	if (import->files == NULL || import->before == NULL || import->items == NULL)
		return out_of_memory(import);
	for (size_t i = 0; i < import->file_count; i++) {
		struct stat stat_of;

		import->files[i].path = import->call->words[i];
		import->files[i].brought = calloc(members, sizeof *import->files[i].brought);
		import->files[i].replacements = calloc(members, sizeof(enum replacement));
		if (import->files[i].brought == NULL || import->files[i].replacements == NULL)
			return out_of_memory(import);
		if (stat(import->files[i].path, &stat_of) == 0)
			import->bytes_total += (uint64_t)stat_of.st_size;
	}
	return ask_before(import);
}

static void close_import(struct import *import)
{
	for (size_t i = 0; import->files != NULL && i < import->file_count; i++) {
		free(import->files[i].brought);
		free(import->files[i].replacements);
	}
	free(import->files);
	free(import->before);
	catalog_value_free(import->items);
	node_client_close(import->client);
	catalog_charter_free(import->charter);
}

/* Without fedcatd, adopt what the imported ballots decide, and answer them if the member may sign.
 * The import has succeeded whatever happens here. */
static void apply_ballots(struct import *import, const char *dir)
{
	struct catalog_value *status = NULL, *answer = NULL;
	const struct catalog_member *member;
	struct node_error error;
	int r = 0;

	if (node_client_running(import->client) ||
	    node_client_call(import->client, tools_call_request("charter-carry"), NULL, NULL) != 0 ||
	    node_client_call(import->client, tools_call_request("status"), &status, NULL) != 0)
		return;
	/* Opening the key may ask for a passphrase.  An approved motion may no longer be open. */
	if ((catalog_value_get_count(catalog_value_get(status, "motions"), "open") > 0 ||
	     catalog_value_get_count(catalog_value_get(status, "motions"), "approved") > 0) &&
	    node_datadir_whose(dir, import->charter, &member, NULL) == 0 &&
	    catalog_motion_is_voter(import->charter, member)) {
		node_client_close(import->client);
		import->client = NULL;
		r = node_client_open(dir, &import->client, &error);
		if (r == 0)
			r = node_client_call(import->client, tools_call_request("charter-carry"),
					     &answer, &error);
	}
	if (r != 0 && !import->call->json)
		tools_terminal_print(&import->call->err,
				     "fedcat: warning: a motion may be waiting for this node: %s\n",
				     error.text);
	if (catalog_value_get_bool(answer, "changed") && !import->call->json)
		tools_terminal_print(&import->call->out,
				     "This node has answered the council. Send a new bundle to the "
				     "other council members.\n");
	catalog_value_free(status);
	catalog_value_free(answer);
}

int tools_command_import_run(const struct tools_call *call)
{
	struct import import = {.call = call};
	char dir[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int r, status = tools_call_dir(call, dir);

	if (status == 0)
		status = tools_command_bundle_check_sent(call, dir);
	if (status == 0)
		status = tools_call_open(call, &import.client);
	if (status == 0) {
		r = node_datadir_charter(dir, &import.charter, &error);
		if (r != 0)
			status = tools_call_fail_code(call, r, &error);
	}
	if (status == 0)
		status = prepare(&import);
	if (status == 0) {
		tools_interrupt_catch();
		tools_progress_init(&import.bar, &call->err, tools_progress_now_ms());
		status = take_all(&import);
	}
	if (status == 0)
		status = report(&import);
	if (status == 0)
		apply_ballots(&import, dir);
	close_import(&import);
	return status;
}
