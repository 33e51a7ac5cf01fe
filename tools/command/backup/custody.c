/* tools/command/backup/custody.c - carries the kept keys of hosted members across a restore.
 *
 * A host keeps a hosted member's key in custody/MEMBER.KEY, encrypted with the secret in
 * custody.key (node/hosting/custody.h).  That file may be the only copy, and without it the member
 * cannot sign until the council replaces its key.  A restore therefore takes the union of the
 * backup's keys and the replaced node's.  The difficulty is that the restored node can have only
 * one custody.key:
 *
 *   Backup  Replaced node  Result
 *   S       S or none      S stays, and the key files are merged as they are
 *   none    S              S is copied, and the key files are merged as they are
 *   S       T              S stays, and each later key is decrypted with T and encrypted with S
 *
 * If two files of one key differ under the same secret, one is damaged, and the one that opens
 * stays.
 *
 * For example, the backup has the library's key, and the museum joined afterwards.  The restored
 * node keeps both.  If the library has downloaded its key since, the node also remembers that, and
 * does not claim that the key has never left the host.
 *
 * Invariants:
 *   - A merge deletes no kept key, not even one that neither secret decrypts.
 *   - The signed size and the time of the last download of a key never decrease.
 *   - The delay before a retired key is deleted starts again.
 */
#include "tools/command/backup/custody.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "node/health/health.h"
#include "node/home/keyfile.h"
#include "node/home/owner.h"
#include "node/hosting/key_list.h"
#include "tools/command/operate/copy.h"

void tools_custody_note_saved(const char *dir, const char *backup)
{
	if (!tools_copy_is_one(dir))
		node_setup_note_backup(dir, backup);
}

struct resealing {
	const char *dir;
	const struct catalog_hash *federation;
	struct catalog_secret from, to;
	struct node_error *error;
};

/* A key that the replaced custody.key does not open is copied unchanged: that file may have taken
 * the place of a lost one, which the backup has. */
static int reseal(const struct node_hosting_custody_key *kept, void *arg)
{
	const struct resealing *resealing = arg;
	struct node_hosting_custody_key copy = *kept, saved;
	struct catalog_secret secret;
	bool opens = node_hosting_custody_open(kept, &resealing->from, resealing->federation,
					       &secret, NULL) == 0;

	if (opens && memcmp(&resealing->from, &resealing->to, sizeof resealing->to) != 0)
		node_hosting_custody_seal(&copy, &resealing->to, resealing->federation, &secret);
	else if (!opens && node_hosting_custody_read(resealing->dir, kept->member, &kept->key,
						     &saved, NULL) == 0)
		memcpy(copy.sealed, saved.sealed, sizeof copy.sealed);
	node_keyfile_wipe(&secret);
	/* A retired key stays retired, but the delay before its deletion starts again. */
	copy.retired_s = kept->retired_s > 0 ? 1 : 0;
	return node_hosting_custody_write(resealing->dir, &copy, resealing->error);
}

static int find_difference(const struct node_hosting_custody_key *kept, void *arg)
{
	const struct resealing *resealing = arg;
	struct node_hosting_custody_key saved;

	return node_hosting_custody_read(resealing->dir, kept->member, &kept->key, &saved, NULL) ==
		       0 &&
	       memcmp(saved.sealed, kept->sealed, sizeof saved.sealed) != 0;
}

int tools_custody_merge(const char *replaced, const char *dir, const struct tools_keys *keys,
			bool has_later_key, struct node_error *ret_error)
{
	struct resealing resealing = {.dir = dir,
				      .federation = catalog_charter_federation(keys->charter),
				      .error = ret_error};
	char from[NODE_DATADIR_PATH_BYTES], to[NODE_DATADIR_PATH_BYTES];
	struct catalog_key old, restored;
	bool has_old, has_restored, is_encrypted;
	int r = node_datadir_path(replaced, NODE_HOSTING_CUSTODY_SECRET, from, ret_error);

	if (r != 0 || (r = node_datadir_path(dir, NODE_HOSTING_CUSTODY_SECRET, to, ret_error)) != 0)
		return r;
	has_old = node_keyfile_look(from, &is_encrypted, &old, NULL) == 0;
	has_restored = node_keyfile_look(to, &is_encrypted, &restored, NULL) == 0;
	if (node_hosting_custody_count(replaced) == 0 && !has_later_key)
		return 0;
	if (has_old || has_restored) /* root may be restoring; writing a key reports any failure */
		(void)node_owner_create(dir, NODE_HOSTING_CUSTODY_DIR, true, NULL);
	if (!has_old || !has_restored || memcmp(&old, &restored, sizeof old) == 0) {
		if (has_old && (!has_restored || has_later_key)) {
			(void)unlink(to); /* the copy reports a failure */
			r = node_keyfile_copy(from, to, ret_error);
		}
		if (r != 0 || (!has_old && !has_restored) ||
		    node_hosting_custody_each(replaced, NULL, find_difference, &resealing) != 1)
			return r != 0 ? r : node_hosting_custody_merge(replaced, dir, ret_error);
		memcpy(from, to, sizeof from);
	}
	r = node_keyfile_read_to_keep(from, &resealing.from, ret_error);
	if (r == 0)
		r = node_keyfile_read_to_keep(to, &resealing.to, ret_error);
	if (r == 0) {
		(void)node_error_set(ret_error, -EIO, "cannot read the kept keys in %s", replaced);
		r = node_hosting_custody_each(replaced, NULL, reseal, &resealing);
	}
	node_keyfile_wipe(&resealing.from);
	node_keyfile_wipe(&resealing.to);
	return r;
}

struct doubts {
	const char *replaced;
	struct catalog_buffer list;
};

static int add_doubt(const struct node_hosting_custody_key *kept, void *arg)
{
	struct doubts *doubts = arg;
	struct node_hosting_custody_key later;

	return doubts->replaced != NULL && node_hosting_custody_read(doubts->replaced, kept->member,
								     &kept->key, &later, NULL) == 0
		       ? 0
		       : node_hosting_key_list_add(&doubts->list, kept->member, &kept->key);
}

/* A list only grows, so the longer one is the later. */
static void read_later(const char *replaced, const char *dir, const char *name,
		       struct catalog_buffer *list)
{
	struct catalog_buffer lists[2] = {{0}};
	bool is_later;

	node_hosting_key_list_read(dir, name, &lists[0]);
	node_hosting_key_list_read(replaced, name, &lists[1]);
	is_later = lists[1].len > lists[0].len;
	*list = lists[is_later];
	catalog_buffer_close(&lists[!is_later]);
}

int tools_custody_note_restored(const char *replaced, const char *dir, bool is_exact,
				struct node_error *ret_error)
{
	struct doubts doubts = {.replaced = replaced};
	int r;

	read_later(replaced, dir, NODE_HOSTING_KEY_LIST_REMOVED, &doubts.list);
	r = node_hosting_key_list_save(dir, NODE_HOSTING_KEY_LIST_REMOVED, &doubts.list, ret_error);
	read_later(replaced, dir, NODE_HOSTING_KEY_LIST_RESTORED, &doubts.list);
	if (r == 0 && !is_exact &&
	    (r = node_hosting_custody_each(dir, NULL, add_doubt, &doubts)) != 0)
		r = node_error_set(ret_error, r, "cannot read the kept keys in %s: %s", dir,
				   node_error_words(r));
	if (r == 0)
		return node_hosting_key_list_save(dir, NODE_HOSTING_KEY_LIST_RESTORED, &doubts.list,
						  ret_error);
	catalog_buffer_close(&doubts.list);
	return r;
}
