/* node/peer/recovery.c - remembers that a store may be outdated, until its log is confirmed.
 *
 * A member that signs two different entries with the same index has forked its log, and cannot take
 * that back.  A store that was restored from a backup looks just like one that never had more
 * entries, so only other members can tell.  After each start, a node therefore signs nothing until
 * its log is *confirmed*.  Four parts work together:
 *
 *   this file               decides whether the node is *recovering*, which makes the rule strict
 *   gossip/confirm.c        collects the peers' answers, for the node's log and each hosted log
 *   node/answer/confirm.c   refuses to sign meanwhile, and explains what the node is waiting for
 *   node/peer/seen.c        records the size of the node's own log outside the store
 *
 * For example, a member has signed 120 entries, and its node is restored from a backup with 100.
 * The restore writes the mark `recovering`.  The node then needs answers from three other members,
 * or from all that run a node if there are fewer.  One of them proves a checkpoint of 120 entries,
 * so the node fetches the missing 20.  Only then is the mark removed, and the next entry gets the
 * index 120.  After an ordinary restart, there is no mark, and one answer is enough after ten
 * seconds.  A peer that claims more entries without proof delays signing for a minute, so a liar
 * cannot silence a member.  gossip/confirm.h has the exact rules.
 *
 * Invariants
 * - The marks are files beside the store, not rows in it: they have to outlive a lost store, and
 *   must not travel with a backup of it.
 * - The mark is written before any entry is fetched.  A partly refilled store looks intact, so a
 *   restart would otherwise end the recovery.
 * - An empty store counts as lost, unless the mark `new` says that this key has never signed.
 */
#include "node/peer/recovery.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/signed.h"
#include "node/home/datadir.h"

#define KEY_LINE_BYTES (2 * sizeof(struct catalog_key) + 1) /* hexadecimal, and a newline */

static void format_key(const struct catalog_key *key, char ret_line[KEY_LINE_BYTES])
{
	sodium_bin2hex(ret_line, KEY_LINE_BYTES, key->bytes, sizeof key->bytes);
	ret_line[KEY_LINE_BYTES - 1] = '\n';
}

static int write_mark(const char *dir, const char *name, const char *text, size_t len,
		      struct node_error *error)
{
	struct catalog_span bytes = {(const uint8_t *)text, len};
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, name, path, error);

	return r == 0 ? node_datadir_write(path, bytes, 0644, error) : r;
}

static void remove_mark(const char *dir, const char *name)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (node_datadir_path(dir, name, path, NULL) == 0 && unlink(path) == 0)
		(void)node_datadir_sync_parent(path); /* a mark that returns is removed again */
}

int node_recovery_mark_new(const char *dir, const struct catalog_key *key,
			   struct node_error *ret_error)
{
	char line[KEY_LINE_BYTES];

	format_key(key, line);
	return write_mark(dir, NODE_DATADIR_NEW, line, sizeof line, ret_error);
}

int node_recovery_begin(const char *dir, struct node_error *ret_error)
{
	node_recovery_unmark_new(dir);
	if (node_recovery_is_marked(dir))
		return 0;
	return write_mark(dir, NODE_DATADIR_RECOVERING, "", 0, ret_error);
}

bool node_recovery_is_marked(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return node_datadir_path(dir, NODE_DATADIR_RECOVERING, path, NULL) == 0 &&
	       access(path, F_OK) == 0;
}

int node_recovery_find_loss(struct catalog_store *store, const struct catalog_member *member,
			    struct node_seen *seen, uint64_t *ret_held, uint64_t *ret_had)
{
	uint64_t had = node_seen_own(seen, &member->key); /* before the store, which may grow */
	uint64_t signed_here = 0;
	struct catalog_log_status status;
	struct catalog_txn *txn;
	int r;

	if (had == 0)
		return 0;
	r = catalog_store_begin(store, &txn);
	if (r != 0)
		return r;
	r = catalog_log_status(txn, member->index, &status);
	if (r == 0)
		r = catalog_signed_largest(txn, &member->key, &signed_here);
	catalog_store_end(txn);
	if (r != 0 || had <= status.size || had <= signed_here)
		return r;
	*ret_held = status.size;
	*ret_had = had;
	return -ENODATA;
}

/* Whether the directory is marked as new: for this member's key, if the member is known. */
static bool is_new(const char *dir, const struct catalog_member *member)
{
	char path[NODE_DATADIR_PATH_BYTES], line[KEY_LINE_BYTES];
	struct catalog_buffer bytes = {0};
	bool matches = node_datadir_path(dir, NODE_DATADIR_NEW, path, NULL) == 0 &&
		       node_datadir_read(path, sizeof line, &bytes, NULL) == 0 &&
		       bytes.len == sizeof line;

	if (matches && member != NULL) {
		format_key(&member->key, line);
		matches = memcmp(bytes.bytes, line, sizeof line) == 0;
	}
	catalog_buffer_close(&bytes);
	return matches;
}

static bool has_entries(struct catalog_store *store, const struct catalog_charter *charter)
{
	struct catalog_txn *txn;
	bool found = false;

	if (catalog_store_begin(store, &txn) != 0)
		return false;
	for (size_t i = 0; i < catalog_charter_member_count(charter) && !found; i++) {
		uint32_t log = catalog_charter_member_at(charter, i)->index;
		struct catalog_log_status status;

		found = catalog_log_status(txn, log, &status) == 0 && status.size > 0;
	}
	catalog_store_end(txn);
	return found;
}

bool node_recovery_is_needed(const char *dir, struct catalog_store *store,
			     const struct catalog_charter *charter,
			     const struct catalog_member *member, struct node_seen *seen)
{
	uint64_t held, had;

	if (node_recovery_is_marked(dir))
		return true;
	if (member != NULL && node_recovery_find_loss(store, member, seen, &held, &had) != 0)
		return true;
	return !has_entries(store, charter) && !is_new(dir, member);
}

void node_recovery_end(const char *dir, const struct catalog_key *key, uint64_t entries)
{
	if (node_recovery_is_marked(dir) &&
	    (entries > 0 || node_recovery_mark_new(dir, key, NULL) == 0))
		remove_mark(dir, NODE_DATADIR_RECOVERING);
}

void node_recovery_unmark_new(const char *dir)
{
	remove_mark(dir, NODE_DATADIR_NEW);
}
