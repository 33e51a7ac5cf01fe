/* tools/command/backup/inventory.c - decides whether a backup can replace an earlier one.
 *
 * Age does not decide this.  For example, a node whose store was lost on Tuesday makes a valid but
 * empty backup that night, and Monday's backup has the only copy of the log.  A newer backup
 * replaces an older one only if it is of the same node, and has the older one's:
 *
 *   - amendments;
 *   - log entries, apart from those that the council has since revoked with a cut-off;
 *   - member key, pending key, node key and custody.key;
 *   - kept keys that are still in use;
 *   - intact attached files that a current listing names.
 *
 * The comparison needs no passphrase: it uses the public halves of the keys.  In case of doubt,
 * the older backup is kept.
 */
#include "tools/command/backup/inventory.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <time.h>

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/proof/merkle.h"
#include "node/home/keyfile.h"
#include "node/home/keyseal.h"
#include "node/home/nodekey.h"
#include "node/home/secretfile.h"
#include "node/hosting/custody.h"
#include "node/hosting/list.h"
#include "node/motion/disclosure.h"
#include "node/peer/seen.h"
#include "tools/command/backup/facts.h"
#include "tools/command/backup/files.h"

/* Encrypting a key again changes about 165 of its 176 random digits.  Fewer indicate damage. */
#define RESEALED_DIGITS_MIN 128

enum { MEMBER, NEXT, NODE, CUSTODY, KEY_COUNT };
static const char *const key_names[] = {NODE_DATADIR_KEY, (NODE_DATADIR_KEY ".next"),
					NODE_DATADIR_NODE_KEY, NODE_HOSTING_CUSTODY_SECRET};

struct key {
	int error;
	bool is_encrypted;
	struct catalog_key member;
	struct catalog_node_key node;
	char path[PATH_MAX], sealed[NODE_KEYSEAL_BYTES_MAX];
};

struct inventory {
	struct key keys[KEY_COUNT];
	struct catalog_charter *charter;     /* NULL if it is unreadable */
	const struct catalog_member *signer; /* NULL for a mirror, or if it is unknown */
};

static void read_keys(const char *dir, struct key keys[KEY_COUNT])
{
	for (int i = 0; i < KEY_COUNT; i++) {
		struct key *key = memset(&keys[i], 0, sizeof *keys);
		int r = node_datadir_path(dir, key_names[i], key->path, NULL);
		size_t len;

		if (r == 0)
			r = i == NODE ? node_nodekey_look(key->path, &key->is_encrypted, &key->node,
							  NULL)
				      : node_keyfile_look(key->path, &key->is_encrypted,
							  &key->member, NULL);
		if (r == 0 && key->is_encrypted)
			r = node_secretfile_read(key->path, NODE_SECRETFILE_TO_KEEP, key->sealed,
						 sizeof key->sealed, &len, NULL);
		key->error = r;
	}
}

static bool is_same_key(const struct key *a, const struct key *b)
{
	size_t changed = 0;

	for (size_t i = 0; i < sizeof a->sealed; i++)
		changed += a->sealed[i] != b->sealed[i];
	return a->error == 0 && b->error == 0 && (changed == 0 || changed >= RESEALED_DIGITS_MIN) &&
	       memcmp(&a->member, &b->member, sizeof a->member) == 0 &&
	       memcmp(&a->node, &b->node, sizeof a->node) == 0;
}

bool tools_inventory_has_keys(const char *older, const char *newer)
{
	struct key old[KEY_COUNT], new[KEY_COUNT];

	read_keys(older, old);
	read_keys(newer, new);
	for (int i = 0; i < KEY_COUNT; i++)
		if (old[i].error != -ENOENT && !is_same_key(&old[i], &new[i]) &&
		    !is_same_key(&old[i], &new[MEMBER]))
			return false;
	return true;
}

static void read_inventory(const char *dir, struct inventory *one)
{
	struct node_seen *seen = NULL;
	struct node_error ignored;

	read_keys(dir, one->keys);
	if (node_datadir_charter(dir, &one->charter, &ignored) != 0)
		return;
	if (one->keys[MEMBER].error == 0)
		one->signer =
			catalog_charter_member_with_key(one->charter, &one->keys[MEMBER].member);
	if (one->signer != NULL || node_seen_open(dir, (int64_t)time(NULL), &seen, &ignored) != 0)
		return;
	for (size_t i = 0; i < catalog_charter_member_count(one->charter); i++)
		if (node_seen_own(seen, &catalog_charter_member_at(one->charter, i)->key) > 0)
			one->signer = catalog_charter_member_at(one->charter, i);
	node_seen_free(seen);
}

static bool is_same_hash(const struct catalog_hash *a, const struct catalog_hash *b)
{
	return a != NULL && b != NULL && memcmp(a, b, sizeof *a) == 0;
}

static bool is_foreign(const struct inventory *a, const struct inventory *b)
{
	return !is_same_hash(catalog_charter_federation(a->charter),
			     catalog_charter_federation(b->charter)) ||
	       (a->signer != NULL && b->signer != NULL &&
		strcmp(a->signer->name, b->signer->name) != 0);
}

int tools_inventory_inherit(const char *older, const char *newer, struct node_error *ret_error)
{
	struct inventory old = {0}, new = {0};
	int r = 0;

	read_inventory(older, &old);
	read_inventory(newer, &new);
	if (old.charter == NULL || new.charter == NULL)
		goto out;
	if (is_foreign(&old, &new))
		r = node_error_set(ret_error, -EEXIST,
				   "%s is a backup of another node; it was not changed; give each "
				   "node its own backup directory",
				   older);
	if ((old.signer == NULL || new.signer == NULL) &&
	    !is_same_key(&old.keys[NODE], &new.keys[NODE]))
		goto out;
	for (int i = 0; r == 0 && i < KEY_COUNT; i++) {
		struct key *key = &old.keys[i], *target = &new.keys[i == NEXT ? MEMBER : i];

		if (key->error == 0 && target->error == -ENOENT &&
		    (i == NODE || i == CUSTODY ||
		     catalog_charter_member_with_key(new.charter, &key->member) != NULL))
			r = target->error =
				node_secretfile_copy(key->path, target->path, ret_error);
	}
out:
	catalog_charter_free(old.charter);
	catalog_charter_free(new.charter);
	return r;
}

/* The lowest cut-off in a log that the council has set since the old charter. */
static uint64_t new_cut_off(const struct catalog_charter *old, const struct catalog_charter *new,
			    uint32_t log)
{
	struct catalog_charter_line line, known;

	for (size_t i = 0; catalog_charter_line(new, log, i, &line) == 0; i++) {
		bool is_known = false;

		for (size_t k = 0; !is_known && catalog_charter_line(old, log, k, &known) == 0; k++)
			is_known = known.size == line.size &&
				   memcmp(&known.key, &line.key, sizeof line.key) == 0;
		if (!is_known)
			return line.size;
	}
	return catalog_charter_end(new, log);
}

/* Whether the log in txns[1], which may be NULL, extends that in txns[0] up to the cut-off. */
static bool has_log(struct catalog_txn *txns[2], uint32_t log, uint64_t size)
{
	struct catalog_log_status logs[2];

	for (int i = 0; i < 2; i++) {
		struct catalog_log_tree tree = {txns[i], log};

		if (txns[i] == NULL || catalog_log_status(txns[i], log, &logs[i]) != 0)
			return false;
		size = logs[0].size < size ? logs[0].size : size;
		if (size == 0)
			return true;
		if (logs[i].size < size ||
		    (logs[i].size > size && catalog_merkle_root_at(size, catalog_log_tree_read,
								   &tree, &logs[i].root) != 0))
			return false;
	}
	return is_same_hash(&logs[0].root, &logs[1].root);
}

static bool has_entries(const char *older, const char *newer, const struct catalog_charter *old,
			const struct catalog_charter *new)
{
	struct catalog_store *stores[2] = {0};
	struct catalog_txn *txns[2] = {0};
	struct node_error ignored;
	bool has_all = true;

	if (node_datadir_store_shared(older, &stores[0], &ignored) == -ENOENT)
		return true;
	(void)node_datadir_store_shared(newer, &stores[1], &ignored); /* then it has no entries */
	for (int i = 0; i < 2; i++)
		if (stores[i] != NULL && catalog_store_begin(stores[i], &txns[i]) != 0)
			txns[i] = NULL;
	for (size_t i = 0; has_all && i < catalog_charter_member_count(old); i++) {
		uint32_t log = catalog_charter_member_at(old, i)->index;

		has_all = has_log(txns, log, new_cut_off(old, new, log));
	}
	for (int i = 0; i < 2; i++) {
		if (txns[i] != NULL)
			catalog_store_end(txns[i]);
		catalog_store_close(stores[i]);
	}
	return has_all;
}

struct comparison {
	const char *older, *newer;
	const struct catalog_charter *charter;
	struct catalog_txn *txn; /* NULL if the store cannot be read */
};

/* Returns 1 if the newer backup lacks a key that is still in use, which fedcatd never deletes.
 * After a failure, the key counts as in use.  Both backups have the same custody.key, so other
 * sealed bytes mean that one copy is damaged. */
static int find_lost_key(const struct node_hosting_custody_key *kept, void *arg)
{
	const struct comparison *new = arg;
	const struct catalog_member *member =
		catalog_charter_member_with_key(new->charter, &kept->key);
	struct node_hosting_custody_key same;
	struct catalog_log_status log;
	struct node_hosting_row row;
	int r;

	if (member == NULL || member->standing == CATALOG_STANDING_EXPELLED ||
	    (node_hosting_custody_read(new->newer, kept->member, &kept->key, &same, NULL) == 0 &&
	     (memcmp(same.sealed, kept->sealed, sizeof same.sealed) == 0 ||
	      (tools_facts_has_lost_key(new->older, kept->member) &&
	       !tools_facts_has_lost_key(new->newer, kept->member)))))
		return 0;
	r = new->txn != NULL ? node_hosting_list_get(new->txn, kept->member, &row) : -EIO;
	if (r != 0)
		return r != -ENOENT;
	return catalog_log_status(new->txn, member->index, &log) != 0 || log.size == 0 ||
	       node_disclosure_is_current(new->txn, member) != 0;
}

static bool has_kept_keys(const char *older, const char *newer,
			  const struct catalog_charter *charter)
{
	struct comparison new = {older, newer, charter, NULL};
	struct catalog_store *store = NULL;
	bool has_all;

	if (node_datadir_store_shared(newer, &store, NULL) == 0 &&
	    catalog_store_begin(store, &new.txn) != 0)
		new.txn = NULL;
	has_all = node_hosting_custody_each(older, NULL, find_lost_key, &new) == 0;
	catalog_store_end(new.txn);
	catalog_store_close(store);
	return has_all;
}

const char *tools_inventory_loss(const char *older, const char *newer)
{
	struct inventory old = {0}, new = {0};
	const char *loss = NULL;

	read_inventory(older, &old);
	read_inventory(newer, &new);
	if (old.charter == NULL || new.charter == NULL)
		loss = "its charter cannot be read";
	else if (is_foreign(&old, &new))
		loss = "it belongs to another node";
	else if (!is_same_hash(
			 catalog_charter_head(old.charter),
			 catalog_charter_hash(new.charter, catalog_charter_number(old.charter))))
		loss = "it has amendments that the new backup lacks";
	else if (!has_entries(older, newer, old.charter, new.charter))
		loss = "it has signed entries that were not found in the new backup";
	else if (!tools_inventory_has_keys(older, newer) ||
		 !has_kept_keys(older, newer, new.charter))
		loss = "it has a key that the new backup lacks";
	else if (tools_files_has_only_copy(older, newer, new.charter, new.signer))
		loss = "it has an attached file that the new backup lacks";
	catalog_charter_free(old.charter);
	catalog_charter_free(new.charter);
	return loss;
}
