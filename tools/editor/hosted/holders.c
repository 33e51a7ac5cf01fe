#include "tools/editor/hosted/holders.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <sys/stat.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/hosting/batch.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/state.h"

#define MARK_BYTES (sizeof NODE_HOSTING_BATCH_EXPOSED + CATALOG_HASH_HEX_BYTES)

/* {key, accounts: {NAME: time}}.  The audit log has the same downloads, unless it was restored. */
static struct editor_state_file downloads_file =
	EDITOR_STATE_FILE("key-holders.json", (size_t)256 * 1024, true);

int editor_holders_record(const char *dir, const char *key, const char *account,
			  struct node_error *ret_error)
{
	char now[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_value *accounts = NULL;
	struct editor_state state;
	int r = editor_state_open(dir, &downloads_file, &state, ret_error);

	if (r == 0 && strcmp(catalog_value_get_text(state.map, "key"), key) == 0)
		accounts = catalog_value_take(state.map, "accounts");
	if (accounts == NULL)
		accounts = catalog_map_new();
	catalog_date_from_seconds((int64_t)time(NULL), now);
	catalog_map_named(&accounts, account, catalog_value_new_string(now));
	catalog_map_text(&state.map, "key", key);
	catalog_map_value(&state.map, "accounts", accounts);
	if (r == 0)
		r = editor_state_save(&state, ret_error);
	editor_state_close(&state);
	return r;
}

/* --- finding the holders ---------------------------------------------------------------------- */

/* NULL if the accounts have no key yet, or if the name has gone to another institution. */
static const struct catalog_key *current_key(const struct editor_holders *holders)
{
	const struct editor_enrolment *enrolment = &holders->enrolment;

	if (enrolment->step >= EDITOR_ENROLMENT_ADMITTED)
		return &enrolment->member->key;
	return enrolment->step == EDITOR_ENROLMENT_WAITING ? &enrolment->applicant.key : NULL;
}

struct editor_enrolment_key_text editor_holders_requested(const struct editor_holders *holders)
{
	const struct editor_enrolment *enrolment = &holders->enrolment;

	return editor_enrolment_key_text(enrolment->member != NULL ? &enrolment->next_key
								   : &enrolment->applicant.key);
}

/* When the rotation to the current key was proposed; 0 for the first key. */
static int64_t find_rotation(const struct editor_holders *holders)
{
	struct catalog_amendment amendment;
	struct catalog_change change;

	for (uint64_t i = catalog_charter_number(holders->charter); i > 0; i--) {
		if (catalog_amendment_decode(catalog_charter_amendment(holders->charter, i),
					     &amendment) != 0)
			continue;
		while (catalog_amendment_next(&amendment.changes, &change, NULL) == 0)
			if (change.verb == CATALOG_CHANGE_ROTATE &&
			    change.as.move.member == holders->enrolment.member->index)
				return amendment.time_s;
	}
	return 0;
}

/* Add the users of the audit log's events with an action to *accounts, with the time of the last.
 * The event must be later than since, and have this detail unless that is NULL. */
static void add_events(const char *dir, const char *action, const char *detail, const char *since,
		       struct catalog_value **accounts)
{
	int dir_fd = editor_directory_open(dir, NULL, false);
	int fd = dir_fd < 0 ? dir_fd
			    : editor_directory_open_file(dir_fd, EDITOR_AUDIT_FILE, O_RDONLY);
	FILE *log = fd >= 0 ? fdopen(fd, "r") : NULL;
	char *line = NULL;
	size_t room = 0;

	for (ssize_t len; log != NULL && (len = getline(&line, &room, log)) > 0;) {
		struct catalog_value *event = NULL;

		if (strstr(line, action) != NULL &&
		    catalog_json_read((struct catalog_span){(uint8_t *)line, (size_t)len}, &event,
				      NULL) == 0 &&
		    strcmp(catalog_value_get_text(event, "action"), action) == 0 &&
		    strcmp(catalog_value_get_text(event, "time"), since) > 0 &&
		    (detail == NULL ||
		     strcmp(catalog_value_get_text(event, "detail"), detail) == 0))
			catalog_map_named(accounts, catalog_value_get_text(event, "user"),
					  catalog_value_clone(catalog_value_get(event, "time")));
		catalog_value_free(event);
	}
	free(line);
	if (log != NULL)
		(void)fclose(log); /* only read */
	else if (fd >= 0)
		(void)close(fd); /* likewise */
	if (dir_fd >= 0)
		(void)close(dir_fd); /* likewise */
}

/* The downloads of a member's current key, as {NAME: time}; NULL when out of memory. */
static struct catalog_value *read_downloads(const struct editor_holders *holders)
{
	struct catalog_value *stored = NULL, *accounts = NULL;
	char since[CATALOG_DATE_BYTES_MAX + 1];
	struct editor_enrolment_key_text key;

	key = editor_enrolment_key_text(current_key(holders));
	if (editor_state_read(holders->dir, &downloads_file, &stored, NULL) == 0 &&
	    strcmp(catalog_value_get_text(stored, "key"), key.hex) == 0)
		accounts = catalog_value_take(stored, "accounts");
	catalog_value_free(stored);
	if (accounts == NULL)
		accounts = catalog_map_new();
	catalog_date_from_seconds(find_rotation(holders), since);
	add_events(holders->dir, "download-key", NULL, since, &accounts);
	return accounts;
}

/* The same, with the accounts that have opened its recovery file. */
static struct catalog_value *read_holders(const struct editor_holders *holders)
{
	const struct editor_custody *custody = &holders->custody;
	struct catalog_value *accounts;

	if (holders->enrolment.step < EDITOR_ENROLMENT_ADMITTED ||
	    (custody->has_file && custody->downloaded_s == 0))
		return catalog_map_new();
	accounts = read_downloads(holders);
	add_events(holders->dir, "open-recovery-file",
		   editor_enrolment_key_text(current_key(holders)).fingerprint, "", &accounts);
	return accounts;
}

bool editor_holders_was_downloaded(const struct editor_holders *holders)
{
	struct catalog_value *accounts = holders->enrolment.step >= EDITOR_ENROLMENT_ADMITTED
						 ? read_downloads(holders)
						 : NULL;
	size_t count = catalog_value_count(accounts);

	catalog_value_free(accounts);
	return count > 0;
}

static bool has_current(const struct editor_holders *holders, const struct editor_account *account)
{
	const struct editor_custody *custody = &holders->custody;
	bool is_kept =
		holders->enrolment.member != NULL ? custody->is_kept : custody->keeps_requested;
	struct catalog_value *accounts;
	bool is_recorded, is_unknown;

	if (current_key(holders) == NULL)
		return false;
	accounts = read_holders(holders);
	is_recorded = accounts == NULL || catalog_value_get(accounts, account->name) != NULL;
	is_unknown = !is_kept ||
		     (custody->downloaded_s > 0 && catalog_value_count(accounts) == 0) ||
		     (custody->is_restored && account->restored.start.wall_s != 0);
	catalog_value_free(accounts);
	return is_recorded || (is_unknown && account->is_approver &&
			       (account->signed_in_s > 0 || account->is_proxy));
}

static bool has_next(const struct editor_holders *holders, const struct editor_account *account)
{
	struct editor_enrolment_key_text key = editor_holders_requested(holders);
	struct catalog_value *accounts;
	bool is_recorded;

	if (!holders->enrolment.has_next_key || holders->custody.keeps_requested)
		return false;
	accounts = catalog_map_new();
	add_events(holders->dir, "change-propose", key.fingerprint, "", &accounts);
	add_events(holders->dir, "request-key", key.fingerprint, "", &accounts);
	is_recorded = accounts == NULL || catalog_value_get(accounts, account->name) != NULL;
	catalog_value_free(accounts);
	return is_recorded;
}

bool editor_holders_include(const struct editor_holders *holders,
			    const struct editor_account *account)
{
	return has_current(holders, account) || has_next(holders, account);
}

/* --- exposed keys ----------------------------------------------------------------------------- */

static void name_mark(const struct catalog_key *key, char ret_name[MARK_BYTES])
{
	(void)snprintf(ret_name, MARK_BYTES, NODE_HOSTING_BATCH_EXPOSED "%s",
		       editor_enrolment_key_text(key).hex); /* it fits */
}

bool editor_holders_is_exposed(const char *dir, const struct catalog_key *key)
{
	char name[MARK_BYTES];

	name_mark(key, name);
	return tools_tree_check_absent(dir, NULL, name, NULL) != 0;
}

bool editor_holders_needs_officer(const char *dir, const struct catalog_key *key)
{
	char name[MARK_BYTES], path[NODE_DATADIR_PATH_BYTES];
	struct stat status;

	name_mark(key, name);
	return editor_holders_is_exposed(dir, key) &&
	       (node_datadir_path(dir, name, path, NULL) != 0 || lstat(path, &status) != 0 ||
		status.st_size == 0);
}

/* Open a key's mark with these flags, and write a text into it. */
static int write_mark(const char *dir, const struct catalog_key *key, int flags, const char *text)
{
	char name[MARK_BYTES];
	int fd = editor_directory_open(dir, NULL, false), file, r;

	if (fd < 0)
		return fd;
	name_mark(key, name);
	r = file = editor_directory_open_file(fd, name, O_WRONLY | flags);
	if (file >= 0) {
		r = write(file, text, strlen(text)) >= 0 && fsync(fd) == 0 ? 0 : -errno;
		if (close(file) != 0 && r == 0)
			r = -errno;
	}
	(void)close(fd); /* flushed above */
	return r;
}

int editor_holders_dismiss(const char *dir, const struct catalog_key *key)
{
	return write_mark(dir, key, 0, "dismissed\n");
}

/* Returns 1, or an error. */
static int mark(const char *dir, const struct catalog_key *key, const char *account)
{
	int r = editor_holders_needs_officer(dir, key)
			? 0
			: write_mark(dir, key, O_CREAT | O_TRUNC, "");

	if (r == 0) /* The mark works without this event. */
		(void)editor_audit_write(dir, &(struct editor_audit_event){.action = "key-exposed",
									   .detail = account});
	return r == 0 ? 1 : r;
}

int editor_holders_expose(const struct editor_holders *holders,
			  const struct editor_account *account)
{
	int r = has_current(holders, account)
			? mark(holders->dir, current_key(holders), account->name)
			: 0;

	/* The council may already be voting on the next key, so it is marked too. */
	if (r >= 0 && has_next(holders, account) &&
	    (r = editor_enrolment_set_next_key(holders->dir, NULL)) == 0)
		r = mark(holders->dir, &holders->enrolment.next_key, account->name);
	return r;
}

/* A later account of the same name may be another person's. */
static bool has_left(const char *dir, const char *name, const char *obtained)
{
	char created[CATALOG_DATE_BYTES_MAX + 1];
	struct editor_account account;
	int r = editor_store_read(dir, name, &account);

	if (r != 0)
		return r == -ENOENT;
	catalog_date_from_seconds(account.created_s, created);
	return !account.is_approver || (obtained != NULL && strcmp(created, obtained) > 0);
}

int editor_holders_review(const struct editor_holders *holders)
{
	const struct catalog_key *key = current_key(holders);
	struct catalog_value *accounts;
	int r = 0;

	if (key == NULL || editor_holders_is_exposed(holders->dir, key))
		return 0;
	accounts = read_holders(holders);
	for (size_t i = 0; r == 0 && i < catalog_value_count(accounts); i++) {
		const char *name,
			*obtained = catalog_value_text(catalog_value_at(accounts, i, &name));

		if (has_left(holders->dir, name, obtained))
			r = mark(holders->dir, key, name);
	}
	catalog_value_free(accounts);
	return r;
}
