/* tools/command/backup/restore.c - replaces a node directory with a backup.
 *
 * Copying the files back would be simple, but a backup is older than the node that it replaces,
 * and going back in time is harmful in three ways:
 *
 *   - The member's log would be shorter.  Signing now would give a second entry the same position,
 *     which forks the log.
 *   - Later restrictions would end.  A withdrawn listing would be public again, and a revoked token
 *     would work.
 *   - Data that exists nowhere else would be lost: keys made since, and attached files.
 *
 * So a restore moves the existing files to DIR/replaced-TIME, copies the backup, and then takes
 * from the replaced node whatever is still readable there.
 *
 * For example, Monday's backup has 100 entries.  On Tuesday the member withdraws a listing (entry
 * 101), the operator revokes a token, and a hosted member gets a kept key.  After a restore over
 * that directory, the log has 101 entries, the token stays revoked, and the key is still kept.
 * After a restore on a new machine, there is no replaced node.  The node then fetches entry 101
 * from its peers before it signs, the command warns that later decisions are missing, and the new
 * kept key is lost.  Accounts whose later state is unknown are reset, unless --exact states that
 * nothing has changed.
 *
 * carry_out() has the steps.  Those after the copy depend on the replaced node:
 *
 *   Taken from the replaced node                 Same node  With --exact  Another node
 *   the log size that this member key reached    yes        yes           only for the same key
 *   the inboxes                                  yes        yes           only for the same key
 *   decisions, amendments and entries (later.c)  yes        no            no
 *   later hosted members (newcomers.h)           yes        no            no
 *   a rotated member key or node key             see below  no            no
 *   the file of an unchanged key (own_keys.h)    yes        yes           only for the same key
 *   kept keys of hosted members (custody.c)      yes        yes           no
 *   attached files (files.h), and queued mail    yes        yes           no
 *
 * "Another node" has a different federation or member (tools_later_is_same()); a directory that is
 * too damaged to tell counts as the same.  A rotated key is taken only if all later entries were
 * imported, and the result accepts that key but no longer the backup's.
 *
 * The file "restoring" makes an interrupted restore safe to repeat.  It contains "moving NAME"
 * while the node is moved to NAME, and "copying NAME" afterwards.  A repetition either completes
 * the move, or moves the half-restored files to a second directory.  In both cases it merges from
 * NAME, the real predecessor.  This is why `aside` and `previous` can differ.  If there was no
 * predecessor, the word "new" precedes NAME, which then has only half-restored files.
 *
 * Invariants:
 *   - Nothing changes while fedcatd or a service runs there, and no node is replaced without --yes.
 *   - The backup is only read.  The replaced node is moved, not deleted; it loses only its caches,
 *     and the inbox, mail and attached files that the restored node has taken over.
 *   - The node does not start while "restoring" exists, and only a complete restore removes it.
 *   - The mark of recovery (node/peer/recovery.h) is written before the store is copied, so no
 *     interruption leaves an old store that looks current.
 */
#include "tools/command/backup/restore.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "gossip/roster.h"
#include "node/answer/trust.h"
#include "node/answer/via.h"
#include "node/ask/standalone.h"
#include "node/decision/file.h"
#include "node/file.h"
#include "node/health/federation.h"
#include "node/home/keyfile.h"
#include "node/home/nodekey.h"
#include "node/home/owner.h"
#include "node/home/rotation.h"
#include "node/home/secretfile.h"
#include "node/home/services.h"
#include "node/peer/recovery.h"
#include "node/peer/second_copy.h"
#include "node/peer/seen.h"
#include "tools/command/backup/backup.h"
#include "tools/command/backup/custody.h"
#include "tools/command/backup/facts.h"
#include "tools/command/backup/files.h"
#include "tools/command/backup/generations.h"
#include "tools/command/backup/later.h"
#include "tools/command/backup/newcomers.h"
#include "tools/command/backup/old_host.h"
#include "tools/command/backup/own_keys.h"
#include "tools/command/operate/copy.h"
#include "tools/command/operate/named_files.h"
#include "tools/command/operate/running.h"
#include "tools/command/operate/tree.h"
#include "tools/command/output.h"

struct restore {
	const struct tools_call *call;
	const char *from;
	char dir[NODE_DATADIR_PATH_BYTES];
	char aside[NODE_DATADIR_PATH_BYTES];    /* destination of existing files, or "" */
	char previous[NODE_DATADIR_PATH_BYTES]; /* the replaced node: aside, or that of an
						   interrupted restore */
	struct tools_later later;
	tools_restore_resetter reset;
	int reset_count; /* of accounts */
	bool is_exact, was_empty;
	const char *rollback; /* for a rollback, which merges no decisions: the name for `aside` */
	bool is_newer;        /* the backup is newer than the node that it replaces */
	bool is_move;         /* --exact on a new machine, which states that nothing is missing */
	bool is_merged;       /* later decisions are kept: it is the same node, without --exact */
	bool has_kept_mail;   /* the mail queue is the replaced node's */
	bool has_kept_key; /* so is the member key; unrelated to the kept keys of hosted members */
	char time[TOOLS_COPY_TIME_BYTES];
	struct tools_keys keys;
	bool has_store;
	uint64_t entries;
	uint64_t known; /* previous size of our log, if the backup has fewer entries */
};

/* Inspect the backup.  Returns 0 or an exit status. */
static int look_at_backup(struct restore *restore)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int r, status;

	if (node_datadir_path(restore->from, NODE_DATADIR_CHARTER, path, &error) == 0 &&
	    access(path, F_OK) != 0 && errno == ENOENT) {
		r = node_error_set(&error, -ENOENT,
				   "%s is not a backup: charter not found; give the directory that "
				   "'fedcat backup' wrote",
				   restore->from);
		return tools_call_fail_code(restore->call, r, &error);
	}
	status = tools_keys_look(restore->call, restore->from, true, &restore->keys);
	if (status != 0)
		return status;
	tools_copy_time(restore->from, restore->time);
	r = tools_copy_entries(restore->from, restore->keys.charter, &restore->entries, &error);
	restore->has_store = r == 0;
	return r == 0 || r == -ENOENT ? 0 : tools_call_fail_code(restore->call, r, &error);
}

/* Describe the restore before changing anything. */
static void tell(const struct restore *restore)
{
	const struct tools_terminal *t = &restore->call->out;
	char when[TOOLS_OUTPUT_TEXT_BYTES], count[TOOLS_OUTPUT_TEXT_BYTES];
	const struct tools_keys *keys = &restore->keys;

	if (restore->call->json)
		return;
	tools_output_time(restore->time, when);
	tools_output_count(restore->entries, count);
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, restore->from);
	tools_terminal_print(t, " is a backup of ");
	if (keys->member != NULL)
		tools_terminal_text(t, TOOLS_TERMINAL_BOLD, keys->member->title);
	else
		tools_terminal_print(t,
				     keys->has_member ? "a member" : "a node without a member key");
	tools_terminal_print(t, "%s in ", keys->has_member ? "'s node" : "");
	tools_terminal_text(t, TOOLS_TERMINAL_BOLD, catalog_charter_name(keys->charter));
	tools_terminal_print(t, "%s%s, with ", when[0] != '\0' ? " as of " : "", when);
	tools_terminal_print(t, "%s %s.\n", restore->has_store ? count : "no",
			     restore->entries == 1 ? "entry" : "entries");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, restore->dir);
	if (restore->aside[0] == '\0') {
		tools_terminal_print(t, " contains no node yet; restoring the backup into it.\n");
		return;
	}
	tools_terminal_print(t,
			     " already contains a node. Restoring moves the existing files to\n  ");
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, restore->aside);
	tools_terminal_print(t, "\nand replaces them with the backup.\n");
}

/* A new machine may have empty settings files, but it has no charter, so it is never "older". */
static void warn_if_newer(struct restore *restore)
{
	restore->is_newer =
		tools_tree_check_absent(restore->dir, NULL, NODE_DATADIR_CHARTER, NULL) != 0 &&
		tools_later_is_same(restore->dir, &restore->keys) &&
		tools_later_is_backup_newer(restore->from, restore->dir);
	if (!restore->is_newer || restore->call->json)
		return;
	tools_terminal_say(
		&restore->call->out,
		"Warning: the backup is newer than this node, which lacks entries of its "
		"audit log.%s",
		restore->is_exact ? ""
				  : " Accounts and members that only the backup has count "
				    "as removed. To keep them, restore it with --exact, "
				    "and then repeat any later removals.");
	if (tools_tree_check_absent(restore->dir, NULL, "offsite/restoring", NULL) == 0)
		tools_terminal_say(
			&restore->call->out,
			"Existing inboxes stay, even with --exact, so they lack the backup's "
			"later requests. See --yes in 'fedcat restore --help'.");
}

/* Choose a free name for the existing files.  The file "restoring" has "moving NAME" or "copying
 * NAME", so that a repeated restore finds the node that an interrupted one replaced. */
static int choose_aside(struct restore *restore)
{
	char now[CATALOG_DATE_BYTES_MAX + 1], name[CATALOG_DATE_BYTES_MAX + 30] = "";
	int64_t now_s = (int64_t)time(NULL);
	struct node_error error;
	const char *earlier;
	int r = 0;

	(void)node_services_read(restore->dir, NODE_STATE_RESTORING, name, sizeof name); /* or "" */
	earlier = strstr(name, "replaced-");
	restore->was_empty = strstr(name, " new ") != NULL;
	if (earlier != NULL && strchr(earlier, '/') == NULL) {
		r = node_datadir_path(restore->dir, earlier, restore->previous, &error);
	} else if (!tools_copy_is_taken(restore->dir) &&
		   tools_named_files_each(restore->from, tools_tree_check_absent, restore->dir,
					  NULL, &error) != -EEXIST) {
		restore->was_empty = true;
		return 0;
	}
	if (strncmp(name, "moving", strlen("moving")) == 0)
		memcpy(restore->aside, restore->previous, sizeof restore->aside);
	else if (restore->rollback != NULL && restore->rollback[0] != '\0')
		r = node_datadir_path(restore->dir, restore->rollback, restore->aside, &error);
	while (r == 0 && restore->aside[0] == '\0') {
		catalog_date_from_seconds(now_s++, now);
		(void)snprintf(name, sizeof name, "replaced-%s", now); /* it fits */
		if (tools_tree_check_absent(restore->dir, NULL, name, NULL) == 0)
			r = node_datadir_path(restore->dir, name, restore->aside, &error);
	}
	if (restore->previous[0] == '\0')
		memcpy(restore->previous, restore->aside, sizeof restore->previous);
	return r == 0 ? 0 : tools_call_fail_code(restore->call, r, &error);
}

static int mark_step(const struct restore *restore, const char *step, struct node_error *error)
{
	char path[NODE_DATADIR_PATH_BYTES], line[NODE_DATADIR_PATH_BYTES];
	const char *slash = strrchr(restore->previous, '/');
	int r = node_datadir_path(restore->dir, NODE_STATE_RESTORING, path, error);

	(void)snprintf(line, sizeof line, "%s%s %.100s\n", step, restore->was_empty ? " new" : "",
		       slash != NULL ? slash + 1 : ""); /* it fits */
	return r != 0 ? r
		      : node_datadir_write(
				path, (struct catalog_span){(const uint8_t *)line, strlen(line)},
				0644, error);
}

static int move_aside(const struct restore *restore, struct node_error *error)
{
	int r = 0;

	if (restore->aside[0] == '\0')
		return 0;
	if (node_file_mkdir(restore->aside, 0700) != 0 && errno != EEXIST)
		return node_error_set(error, -errno, "cannot create %s: %s", restore->aside,
				      strerror(errno));
	if (strcmp(restore->aside, restore->previous) == 0)
		r = mark_step(restore, "moving", error);
	if (r == 0)
		r = tools_copy_move(restore->dir, restore->aside, error);
	return r != 0 ? r
		      : tools_named_files_each(restore->from, tools_tree_move, restore->dir,
					       restore->aside, error);
}

/* Give the store a new incarnation, because followers hold positions in the lost store. */
static int renew_store(const char *dir, const struct catalog_charter *charter,
		       struct node_error *error)
{
	struct catalog_store *store = NULL;
	uint64_t incarnation;
	int r = node_datadir_store(dir, &store, error);

	if (r != 0)
		return r;
	randombytes_buf(&incarnation, sizeof incarnation);
	r = catalog_store_renew(store, incarnation);
	if (r == 0)
		r = node_decision_file_save(dir, store, charter);
	catalog_store_close(store);
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot write to the store in %s: %s", dir,
				       node_error_words(r));
}

/* Carry over the size of this member's log from the replaced node.  The backup may be older, and
 * nothing may be signed until the missing entries are recovered. */
static int keep_newer(struct restore *restore, bool is_same, struct node_error *error)
{
	const struct catalog_key *key = &restore->keys.member_key;
	struct node_seen *old = NULL, *new = NULL;
	int64_t now_s = (int64_t)time(NULL);
	int r;

	if (restore->aside[0] == '\0')
		return 0;
	r = node_seen_open(restore->previous, now_s, &old, error);
	if (r == 0)
		r = node_seen_open(restore->dir, now_s, &new, error);
	if (r == 0 && node_seen_own(old, key) > node_seen_own(new, key)) {
		restore->known = node_seen_own(old, key);
		r = node_seen_note_own(new, key, restore->known, error);
	}
	/* If that was this member's node, its inbox is newer than the backup's.  Withdrawn requests
	 * must not return, and those that were moved aside would never expire. */
	is_same = !restore->was_empty && (is_same || (r == 0 && node_seen_own(old, key) > 0));
	if (r == 0 && is_same)
		r = tools_copy_keep_inbox(restore->dir, restore->aside, error);
	if (r == 0 && is_same) /* unless an interrupted restore has moved it */
		r = tools_copy_keep_inbox(restore->dir, restore->previous, error);
	node_seen_free(old);
	node_seen_free(new);
	return r;
}

static int keep_restrictions(struct restore *restore, struct node_error *error)
{
	struct catalog_charter *charter = NULL;
	int r;

	restore->later = (struct tools_later){.dir = restore->dir, .replaced = restore->previous};
	if (!restore->is_merged)
		return 0;
	r = node_datadir_charter(restore->dir, &charter,
				 error); /* a copy that the store may amend */
	if (r == 0)
		r = tools_later_keep(&restore->later, charter, error);
	if (restore->later.has_entries)
		restore->known = 0;
	catalog_charter_free(charter);
	return r;
}

/* Copy a key file back from the replaced node, and report that with a line. */
static int take_back(struct restore *restore, const char *from, const char *to, const char *line,
		     struct node_error *error)
{
	int r;

	(void)unlink(to); /* the copy reports a failure */
	r = node_secretfile_copy(from, to, error);
	if (r == 0 && (r = catalog_buffer_print(&restore->later.kept, "%s\n", line)) != 0)
		return node_error_set(error, r, "out of memory");
	return r;
}

/* Keep the replaced node's member key if an imported amendment has retired the backup's.  A backup
 * made during the vote has the new key, and fedcatd switches to it. */
static int keep_key(struct restore *restore, struct node_error *error)
{
	char from[NODE_DATADIR_PATH_BYTES], to[NODE_DATADIR_PATH_BYTES];
	const struct catalog_member *member = NULL;
	struct catalog_charter *charter = NULL;
	struct node_error ignored;
	int r;

	assert(restore->is_merged || !restore->later.has_entries); /* --exact takes no key */
	if (!restore->later.has_entries || restore->keys.member == NULL ||
	    node_rotation_is_on(restore->dir, NODE_DATADIR_KEY))
		return 0;
	r = node_datadir_path(restore->previous, NODE_DATADIR_KEY, from, error);
	if (r == 0)
		r = node_datadir_path(restore->dir, NODE_DATADIR_KEY, to, error);
	if (r == 0)
		r = node_datadir_charter(restore->dir, &charter, error);
	restore->has_kept_key =
		r == 0 &&
		catalog_charter_member_with_key(charter, &restore->keys.member_key) == NULL &&
		node_datadir_whose_at(from, charter, &member, &ignored) == 0 &&
		member->index == restore->keys.member->index;
	catalog_charter_free(charter);
	return restore->has_kept_key
		       ? take_back(restore, from, to, "The member key stays rotated.", error)
		       : r;
}

/* Keep the replaced node's node key if the merged logs authorise it, but not the backup's. */
static int keep_node_key(struct restore *restore, struct node_error *error)
{
	char from[NODE_DATADIR_PATH_BYTES], to[NODE_DATADIR_PATH_BYTES];
	struct gossip_roster *roster = NULL;
	struct catalog_store *store = NULL;
	enum catalog_node_state state;
	struct catalog_node_key key;
	struct node_error ignored;
	bool is_encrypted, is_later;
	uint32_t member;

	is_later = restore->later.has_entries && restore->keys.has_node &&
		   /* A member's node must not take the key of a mirror. */
		   restore->keys.has_member ==
			   (tools_tree_check_absent(restore->previous, NULL, NODE_DATADIR_KEY,
						    NULL) != 0) &&
		   node_datadir_path(restore->previous, NODE_DATADIR_NODE_KEY, from, NULL) == 0 &&
		   node_datadir_path(restore->dir, NODE_DATADIR_NODE_KEY, to, NULL) == 0 &&
		   node_nodekey_look(from, &is_encrypted, &key, &ignored) == 0 &&
		   node_datadir_store(restore->dir, &store, &ignored) == 0 &&
		   gossip_roster_open(store, restore->keys.charter, &roster) == 0 &&
		   gossip_roster_find(roster, &restore->keys.node_key, time(NULL), &member,
				      &state) != 0 &&
		   gossip_roster_find(roster, &key, time(NULL), &member, &state) == 0;
	gossip_roster_free(roster);
	catalog_store_close(store);
	return is_later ? take_back(restore, from, to, "The node key stays rotated.", error) : 0;
}

/* A kept key is no decision, so --exact keeps it too, but does not insist. */
static int keep_custody(const struct restore *restore, struct node_error *error)
{
	struct node_error cause;
	int r;

	if (restore->previous[0] == '\0' || !tools_later_is_same(restore->previous, &restore->keys))
		return 0;
	r = tools_custody_merge(restore->previous, restore->dir, &restore->keys,
				restore->has_kept_key, &cause);
	if (r != 0 && restore->is_merged)
		return node_error_set(error, r,
				      "cannot merge the kept keys: %s; repeat the restore, or add "
				      "--exact to continue with only those of the backup",
				      cause.text);
	if (r != 0)
		tools_terminal_say(&restore->call->err,
				   "Warning: the kept keys in %s/custody were not merged: %s.",
				   restore->previous, cause.text);
	return 0;
}

/* Take the attached files of both states, also with --exact.  The replaced node keeps its own until
 * the end, so that an interrupted restore can be repeated. */
static int keep_attached(const struct restore *restore, bool is_same, struct node_error *error)
{
	struct catalog_value *damaged = catalog_value_new_list();
	const char *previous = restore->previous;
	int r = damaged != NULL ? 0 : node_error_set(error, -ENOMEM, "out of memory");

	if (r == 0 && is_same)
		r = tools_files_copy(previous, previous, false, restore->dir, damaged, error);
	if (r == 0)
		r = tools_files_copy(restore->from, NULL, false, restore->dir, damaged, error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(damaged); i++) {
		const char *name = catalog_value_text(catalog_value_at(damaged, i, NULL));

		if (tools_tree_check_absent(restore->dir, NULL, name, NULL) != 0)
			continue;
		tools_terminal_text(&restore->call->err, TOOLS_TERMINAL_PLAIN, name);
		tools_terminal_print(&restore->call->err, " is damaged, and was not restored.\n");
	}
	tools_files_note_damaged(restore->dir, NULL); /* only intact files were taken */
	catalog_value_free(damaged);
	return r;
}

/* A new machine may have empty settings files, and so count as the same node.  The merge then lists
 * its folders of accounts as unknown. */
static int reset_accounts(struct restore *restore, struct node_error *error)
{
	const struct catalog_buffer *unknown = &restore->later.unknown;
	char host_dir[NODE_DATADIR_PATH_BYTES];
	glob_t found = {0};
	int r = node_datadir_path(restore->dir, "editor", host_dir, error);

	for (const struct node_state *state = node_state_table; r == 0 && state->pattern != NULL;
	     state++)
		if (state->format == NODE_STATE_ACCOUNTS)
			r = tools_copy_find(restore->dir, state, &found);
	for (size_t i = 0; r >= 0 && i < found.gl_pathc; i++) {
		char *name = found.gl_pathv[i] + strlen(restore->dir) + 1;

		if (restore->is_merged && (unknown->len == 0 || memmem(unknown->bytes, unknown->len,
								       name, strlen(name)) == NULL))
			continue;
		*strrchr(name, '/') = '\0';
		r = restore->reset(host_dir, found.gl_pathv[i], restore->time);
		restore->reset_count += r;
	}
	globfree(&found);
	return r >= 0 ? 0
		      : node_error_set(error, r,
				       "cannot reset the restored accounts: %s; repeat the restore",
				       node_error_words(r));
}

static void resume_rotation(const struct restore *restore)
{
	const struct tools_terminal *t = &restore->call->err;
	bool has_key = node_rotation_is_on(restore->dir, NODE_DATADIR_KEY);
	bool had_key = restore->aside[0] != '\0' &&
		       node_rotation_is_on(restore->previous, NODE_DATADIR_KEY);

	if (had_key && !has_key)
		tools_terminal_say(
			t,
			"Warning: the backup lacks the new key of a pending rotation. Copy "
			"%s/member.key.next back before you start the node.",
			restore->previous);
	if (restore->later.has_entries)
		return;
	if (had_key && restore->later.has_store)
		tools_terminal_say(
			t, "A key rotation is pending. A routine rotation keeps the changes "
			   "made since the backup only if this node fetches them before "
			   "the council adopts it.");
	else if (had_key || has_key)
		tools_terminal_say(t,
				   "Warning: a key rotation is pending, and may revoke the changes "
				   "made since the backup, including withdrawals. After its "
				   "adoption, check your listings and run 'fedcat revoked'.");
}

/* The mark was written before the charter, when the directory's owner was still unknown. */
static void give_mark_to_owner(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int fd;

	if (node_datadir_path(dir, NODE_DATADIR_RECOVERING, path, NULL) != 0)
		return;
	fd = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return;
	node_owner_give(fd, path);
	(void)close(fd); /* nothing was written */
}

/* The units and containers mount these paths, and do not start without them.  A failure is left for
 * them to report: a path may be the operator's symbolic link. */
static void create_mounts(const struct restore *restore)
{
	for (const struct node_state *state = node_state_table; state->pattern != NULL; state++)
		if ((state->flags & NODE_STATE_REQUIRED) != 0)
			(void)node_owner_create(
				restore->dir, state->pattern,
				(state->flags & (NODE_STATE_TREE | NODE_STATE_DIRECTORY)) != 0,
				NULL);
	if (restore->aside[0] != '\0') /* it exists, but may belong to root */
		(void)node_owner_create(restore->dir, strrchr(restore->aside, '/') + 1, true, NULL);
}

/* On a new machine, have the first upload start a generation (tools/setup/offsite/).  Empty
 * settings files there count as the same node, so that must also have signed or uploaded. */
static int ask_for_generation(const struct restore *restore, bool is_same, struct node_error *error)
{
	const char *dir = restore->dir;
	char line[sizeof "next \n" + sizeof restore->time];
	struct node_seen *seen = NULL;
	bool is_in_place =
		is_same &&
		(tools_tree_check_absent(dir, NULL, NODE_SECOND_COPY_GENERATION, NULL) != 0 ||
		 tools_tree_check_absent(dir, NULL, "offsite/upload.result", NULL) != 0 ||
		 (node_seen_open(restore->previous, time(NULL), &seen, NULL) == 0 &&
		  node_seen_has_own(seen)));
	int r;

	node_seen_free(seen);
	if (is_in_place)
		return 0;
	(void)tools_tree_unlink(dir, NODE_SECOND_COPY_SUPERSEDED);     /* usually absent */
	(void)snprintf(line, sizeof line, "next %s\n", restore->time); /* it fits */
	r = tools_tree_write(dir, NODE_SECOND_COPY_GENERATION,
			     (struct catalog_span){(const uint8_t *)line, strlen(line)});
	return r == 0 ? 0
		      : node_error_set(error, r,
				       "cannot write %s/" NODE_SECOND_COPY_GENERATION ": %s", dir,
				       node_error_words(r));
}

static int carry_out(struct restore *restore)
{
	char from[NODE_DATADIR_PATH_BYTES], to[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	bool has_store, is_same;
	int r;

	assert(restore->aside[0] == '\0' || restore->previous[0] != '\0');
	r = move_aside(restore, &error);
	is_same = !restore->was_empty && tools_later_is_same(restore->previous, &restore->keys);
	restore->is_merged = is_same && !restore->is_exact && restore->rollback == NULL;
	if (r == 0)
		r = mark_step(restore, "copying", &error);
	if (r == 0) /* first, so that an interrupted restore is marked too */
		r = node_recovery_begin(restore->dir, &error);
	if (r == 0)
		r = tools_copy_make(restore->from, restore->dir, &restore->keys, &has_store,
				    &error);
	give_mark_to_owner(restore->dir);
	if (r == 0 && restore->is_merged)
		r = tools_newcomers_keep(restore->previous, restore->dir, restore->keys.charter,
					 &error);
	if (r == 0)
		r = keep_newer(restore, is_same, &error);
	if (r == 0)
		r = tools_named_files_each(restore->from, tools_tree_copy, restore->from,
					   restore->dir, &error);
	if (r == 0)
		r = keep_restrictions(restore, &error);
	if (r == 0)
		r = keep_key(restore, &error);
	if (r == 0)
		r = keep_node_key(restore, &error);
	if (r == 0 && restore->previous[0] != '\0') /* before the merge opens custody.key */
		r = tools_own_keys_keep(restore->call, restore->previous, restore->dir,
					restore->from, &error);
	if (r == 0)
		r = keep_custody(restore, &error);
	if (r == 0)
		r = tools_custody_note_restored(is_same ? restore->previous : NULL, restore->dir,
						restore->is_exact, &error);
	if (r == 0 && !restore->is_exact)
		r = reset_accounts(restore, &error);
	if (!restore->is_merged && !restore->was_empty) /* these approvals may have been used */
		(void)node_state_remove(restore->dir, "editor/hosted/*/key-download.json",
					INT64_MAX);
	if (r == 0)
		r = keep_attached(restore, is_same, &error);
	tools_custody_note_saved(restore->dir, restore->from);
	if (r == 0 && has_store) /* after the merge, which compares serial numbers */
		r = renew_store(restore->dir, restore->keys.charter, &error);
	if (r == 0)
		create_mounts(restore);
	if (r == 0)
		r = ask_for_generation(restore, is_same, &error);
	if (r == 0)
		tools_facts_note_restored(restore->from, restore->dir);
	if (r == 0 && is_same && /* a copy would lose the messages' ages */
	    node_datadir_path(restore->previous, NODE_SERVICES_MAIL, from, NULL) == 0 &&
	    node_datadir_path(restore->dir, NODE_SERVICES_MAIL, to, NULL) == 0)
		restore->has_kept_mail = node_file_move(AT_FDCWD, from, to, NODE_FILE_CREATE) == 0;
	if (r == 0 && (r = tools_tree_unlink(restore->dir, NODE_STATE_RESTORING)) != 0)
		r = node_error_set(&error, r, "cannot remove %s/" NODE_STATE_RESTORING ": %s",
				   restore->dir, node_error_words(r));
	if (r == 0 && is_same)
		tools_files_remove_copied(restore->previous, restore->dir);
	return r == 0 ? 0 : tools_call_fail_code(restore->call, r, &error);
}

/* Whether no other member has a node. */
static bool is_only_node(const char *dir)
{
	struct catalog_value *status = NULL;
	struct node_client *client = NULL;
	struct node_error ignored;
	bool is = node_client_open_to_read(dir, &client, &ignored) == 0 &&
		  node_client_call(client, tools_call_request("status"), &status, &ignored) == 0 &&
		  node_trust_count_with_node(status) == 1;

	catalog_value_free(status);
	node_client_close(client);
	return is;
}

/* Explain how entries published since the backup are recovered. */
static void tell_what_is_missing(const struct restore *restore)
{
	const struct tools_terminal *t = &restore->call->out;
	bool has_others = catalog_charter_member_count(restore->keys.charter) > 1;
	bool signs_at_once = node_standalone_signs_at_once(restore->dir);
	char count[TOOLS_OUTPUT_TEXT_BYTES];

	if (!signs_at_once && (has_others || restore->known == 0) && is_only_node(restore->dir)) {
		tools_terminal_say(
			t, "Before it signs, the node fetches any later entries, which only "
			   "a mirror can have. Start " NODE_FEDERATION_MIRROR_ADVICE ".");
	} else if (has_others && signs_at_once) {
		tools_terminal_say(
			t,
			"Warning: this backup knows no other node, so the node will sign at once, "
			"also for hosted members. That can fork their logs. Before you start it, "
			"add each node that was started since the backup to the setting 'peers', "
			"as MEMBER@HOST:PORT. For a member admitted since, first run 'fedcat "
			"charter submit' with a copy of that node's file 'charter'.");
	} else if (has_others) {
		tools_terminal_say(
			t, "Before it signs, the node fetches the entries that this member has "
			   "published since the backup. Three other members must respond first, or "
			   "all of them if there are fewer. If one cannot connect, ask its "
			   "operator for your log size and run 'fedcat confirm MEMBER=SIZE'.");
	} else if (restore->known > 0) {
		tools_output_count(restore->known, count);
		tools_terminal_say(
			t,
			"This member's log had %s %s on this node, and there is no other "
			"member to fetch missing entries from. Signing is blocked until they are "
			"recovered. Start fedcatd, and see 'fedcat doctor'.",
			count, restore->known == 1 ? "entry" : "entries");
	} else if (!restore->later.has_entries) {
		tools_terminal_say(t, "There is no other member to fetch newer entries from. If "
				      "anything was published after the backup, first import it "
				      "from a mirror: fedcat bundle import FILE");
	}
	if (restore->known > 0)
		tools_terminal_say(t, "Keep %s/store: it may have the only copy of some entries.",
				   restore->previous);
	tools_terminal_say(t, "Never run another copy of this node: two nodes that sign with the "
			      "same key fork the member's log.");
}

/* Complete the start command with the enabled units, and name the services that were set up. */
static void print_services(const struct tools_terminal *t, const char *dir)
{
	struct node_service_state states[NODE_SERVICES];
	const char *before =
		"\nThese services ran before; make sure that they are started or scheduled: ";
	glob_t units = {0};

	if (tools_running_has_systemd(dir) &&
	    glob("/etc/systemd/system/*.wants/fedcat-*", 0, NULL, &units) == 0)
		for (size_t i = 0; i < units.gl_pathc; i++)
			tools_terminal_print(t, " %s", strrchr(units.gl_pathv[i], '/') + 1);
	globfree(&units);
	node_services_check(dir, "", states);
	for (size_t i = 0; i < NODE_SERVICES; i++)
		if (states[i].is_watched && i != NODE_SERVICE_MAIL) { /* the editor sends it */
			tools_terminal_print(t, "%s%s", before, states[i].name);
			before = ", ";
		}
	if (!states[NODE_SERVICE_HARVESTER].is_watched) /* it leaves no sign in a backup */
		tools_terminal_print(t, "\nAny scheduled harvests also need 'fedcat harvest'.");
	tools_terminal_print(t, "\n");
}

/* A backup has no reverse proxy, certificates or enabled units. */
static void print_setup(const struct tools_terminal *t, const char *dir)
{
	tools_terminal_say(t, "On a new server, run the setup instead of the start command above. "
			      "It keeps the restored keys and settings, and sets up the rest:");
	if (tools_running_has_systemd(dir)) {
		tools_terminal_print(t, "  sudo fedcat setup\n");
		return;
	}
	tools_terminal_print(t, "  fedcat setup --no-services --dir ");
	tools_terminal_argument(t, dir);
	tools_terminal_print(t, "\n");
}

static void warn_of_other_key(const struct restore *restore)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error ignored;
	struct catalog_key key;
	bool is_encrypted;

	if (restore->aside[0] != '\0' && !restore->has_kept_key &&
	    node_datadir_path(restore->previous, NODE_DATADIR_KEY, path, &ignored) == 0 &&
	    node_keyfile_look(path, &is_encrypted, &key, &ignored) == 0 &&
	    memcmp(&key, &restore->keys.member_key, sizeof key) != 0)
		tools_terminal_say(
			&restore->call->err,
			"Warning: the backup does not have the replaced node's member key. If "
			"that key is current, copy %s back before you start the node.",
			path);
}

/* Returns a list; NULL when out of memory. */
static struct catalog_value *split_lines(const struct catalog_buffer *text)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t start = 0, end = 0; end < text->len; end++)
		if (text->bytes[end] == '\n') {
			catalog_map_push(&r, list,
					 catalog_value_new_string_n(
						 (const char *)text->bytes + start, end - start));
			start = end + 1;
		}
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

static void print_lines(const struct tools_terminal *t, const struct catalog_buffer *text)
{
	struct catalog_value *lines = split_lines(text);

	for (size_t i = 0; i < catalog_value_count(lines); i++) {
		tools_terminal_print(t, "  ");
		tools_terminal_text(t, TOOLS_TERMINAL_PLAIN,
				    catalog_value_text(catalog_value_at(lines, i, NULL)));
		tools_terminal_print(t, "\n");
	}
	catalog_value_free(lines);
}

static void tell_decisions(const struct restore *restore)
{
	const struct tools_terminal *t = &restore->call->out;
	char when[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_time(restore->time, when);
	if (restore->later.kept.len > 0)
		tools_terminal_say(t, "Later restrictions were kept (--exact discards them):");
	print_lines(t, &restore->later.kept);
	if (restore->previous[0] != '\0' &&
	    tools_tree_check_absent(restore->previous, NULL, "editor", NULL) != 0)
		tools_terminal_say(
			t,
			"If any accounts were invited after the backup, other than those of new "
			"hosted members, they no longer work; "
			"invite them again. The editor's earlier files are in %s/editor. %s",
			restore->previous,
			restore->has_kept_mail
				? "The mail queue was kept, except for their invitations."
				: "Any queued mail is there too, and will not be sent.");
	tools_facts_warn(restore->call, restore->from, restore->was_empty);
	if (restore->is_move)
		return;
	if (restore->is_exact) {
		tools_terminal_say(
			t,
			"As requested, any decisions made after %s were discarded. Any later "
			"changes to listings return only from peers or a bundle.",
			when[0] != '\0' ? when : "the backup");
		return;
	}
	if (!restore->later.has_entries && !node_via_is_hosted(restore->dir))
		tools_terminal_say(t,
				   "Later withdrawals, erasures and other changes to listings are "
				   "missing until peers or a bundle supply them. Until then, this "
				   "node shows those listings as they were in the backup.");
	if (restore->is_merged && restore->later.unknown.len == 0)
		return;
	tools_terminal_say(
		t, "Decisions made after %s are missing%s", when[0] != '\0' ? when : "the backup",
		restore->is_merged ? " from these files, which were lost or damaged:" : ".");
	print_lines(t, &restore->later.unknown);
	tools_terminal_say(
		t, "Before you start the node, repeat any later hiding rule, change to a source or "
		   "password, and removal of an account, token, officer or hosted member.");
	tools_terminal_say(
		t,
		"Missing council decisions return only from another node. After the start, check "
		"ended memberships, suspensions, delistings and admissions, and repeat any that "
		"are still missing.");
	if (restore->reset_count > 0)
		tools_terminal_say(
			t, "Sessions, invitations and pending proposals have ended, and the editor "
			   "will ask its users to repeat their later changes. For seven days, "
			   "restored accounts cannot download a key, erase, delete files or add "
			   "colleagues; 'fedcat editor confirm' ends this.");
	if (!restore->is_merged &&
	    tools_tree_check_absent(restore->dir, NULL, "custody", NULL) != 0)
		tools_terminal_say(
			t, "Warning: later downloads of kept keys are forgotten. A key that "
			   "is shown as never downloaded may have a copy elsewhere, so a successor "
			   "now needs a vote.");
}

static int report_restored(const struct restore *restore)
{
	const struct tools_terminal *t = &restore->call->out;
	const char *next_step = getenv("RESTORE_NEXT_STEP"); /* from the files in tools/container */
	struct catalog_value *answer;
	int status;

	warn_of_other_key(restore);
	if (restore->call->json) {
		answer = catalog_value_new_map();
		catalog_map_optional(&answer, "dir", restore->dir);
		catalog_map_optional(&answer, "time", restore->time);
		catalog_map_value(&answer, "entries",
				  catalog_value_new_int((int64_t)restore->entries));
		catalog_map_optional(&answer, "replaced",
				     restore->aside[0] != '\0' ? restore->previous : NULL);
		catalog_map_value(&answer, "kept", split_lines(&restore->later.kept));
		catalog_map_value(&answer, "unknown", split_lines(&restore->later.unknown));
		catalog_map_bool(&answer, "backup_newer", restore->is_newer);
		catalog_map_bool(&answer, "entries_missing",
				 !restore->is_move && !restore->later.has_entries);
		catalog_map_bool(&answer, "decisions_missing",
				 !restore->is_move &&
					 (!restore->is_merged || restore->later.unknown.len > 0));
		status = tools_call_print_json(restore->call, answer);
		catalog_value_free(answer);
		return status;
	}
	tell_decisions(restore);
	if (node_via_is_hosted(restore->dir)) {
		tools_terminal_say(t, "Backup restored. This member publishes through a host, and "
				      "needs no fedcatd.");
		return 0;
	}
	if (next_step != NULL) {
		tools_terminal_say(t, "Backup restored. %s", next_step);
	} else {
		tools_terminal_print(t, "Backup restored. Start the node with: ");
		tools_running_print_start(t, restore->dir);
		print_services(t, restore->dir);
		if (restore->keys.has_member)
			print_setup(t, restore->dir);
		tools_terminal_say(t, "When the node is running, run 'fedcat doctor'.");
	}
	if (restore->keys.has_member)
		tell_what_is_missing(restore);
	return 0;
}

/* Restore while holding the directory lock, so that no fedcatd runs there.  Returns 0 or an exit
 * status. */
static int replace(struct restore *restore)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error error;
	int status, lock = -1, r;
	const char *also;

	if (node_file_mkdir(restore->dir, 0700) != 0 && errno == ENOENT) {
		node_datadir_make_parents(restore->dir);
		(void)node_file_mkdir(restore->dir, 0700); /* locking reports any failure */
	}
	r = node_services_enter(restore->dir, NODE_SERVICE_RESTORE, &error);
	also = r == -EBUSY && node_client_is_there(restore->dir) ? ", fedcatd" : "";
	if (r == 0)
		r = node_datadir_lock(restore->dir, &lock, &error);
	if (r == -EBUSY)
		return tools_call_fail(
			restore->call, TOOLS_EXIT_BUSY,
			"%s%s; first stop fedcatd and all services%s", error.text, also,
			tools_running_has_systemd(restore->dir) ? ": systemctl stop 'fedcat*'"
								: "");
	if (r != 0)
		return tools_call_fail_code(restore->call, r, &error);
	status = choose_aside(restore);
	if (status == 0)
		tell(restore);
	if (status == 0)
		warn_if_newer(restore);
	if (status == 0 && restore->aside[0] != '\0' && restore->rollback == NULL &&
	    tools_call_option(restore->call, "yes") == NULL)
		status = tools_call_fail(restore->call, TOOLS_EXIT_REFUSED,
					 "%s already contains a node; nothing was changed; add "
					 "--yes to replace it (the existing files are kept)",
					 restore->dir);
	if (status == 0)
		status = carry_out(restore);
	if (status == 0)
		tools_backup_log(restore->dir, "restore", restore->from, &restore->keys);
	/* The lock file was created before the directory's owner was known. */
	if (status == 0 && node_datadir_path(restore->dir, NODE_DATADIR_LOCK, path, NULL) == 0)
		node_owner_give(lock, path);
	if (status == 0)
		resume_rotation(restore);
	node_datadir_unlock(lock);
	return status;
}

int tools_restore_go_back(const struct tools_call *call, tools_restore_resetter reset,
			  bool is_exact, char replaced[NODE_DATADIR_PATH_BYTES])
{
	struct restore restore = {.call = call,
				  .from = call->words[0],
				  .reset = reset,
				  .is_exact = is_exact,
				  .rollback = replaced};
	int status = tools_call_dir(call, restore.dir);

	if (status == 0)
		status = look_at_backup(&restore);
	if (status == 0)
		status = replace(&restore);
	if (status == 0) {
		(void)snprintf(replaced, NODE_DATADIR_PATH_BYTES, "%s",
			       strrchr(restore.previous, '/') + 1); /* it fits */
		tools_later_keep_mailed(restore.dir, restore.previous);
	}
	catalog_charter_free(restore.keys.charter);
	return status;
}

/* Unless the directory has this node, or an interrupted restore, the original may run elsewhere. */
static int check_original(struct restore *restore)
{
	bool has_charter =
		tools_tree_check_absent(restore->dir, NULL, NODE_DATADIR_CHARTER, NULL) != 0;

	if (tools_tree_check_absent(restore->dir, NULL, NODE_STATE_RESTORING, NULL) != 0 ||
	    (has_charter && tools_later_is_same(restore->dir, &restore->keys)))
		return 0;
	restore->is_move = restore->is_exact;
	return tools_old_host_check(restore->call, restore->from, &restore->keys);
}

int tools_command_restore_run(const struct tools_call *call, tools_restore_resetter reset)
{
	struct restore restore = {.call = call,
				  .from = call->words[0],
				  .reset = reset,
				  .is_exact = tools_call_option(call, "exact") != NULL};
	int status = tools_call_dir(call, restore.dir);
	struct tools_generations set;

	if (access(restore.from, F_OK) != 0 &&
	    tools_generations_init(&set, restore.from, NULL) == 0 && tools_copy_is_one(set.part))
		restore.from = set.part; /* the backup was interrupted before its last rename */
	if (status == 0)
		status = look_at_backup(&restore);
	if (status == 0)
		status = check_original(&restore);
	if (status == 0)
		status = replace(&restore);
	if (status == 0)
		status = report_restored(&restore);
	catalog_buffer_close(&restore.later.kept);
	catalog_buffer_close(&restore.later.unknown);
	catalog_charter_free(restore.keys.charter);
	return status;
}
