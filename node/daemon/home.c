#include "node/daemon/home.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/search/index/later.h"
#include "gossip/roster.h"
#include "node/answer/via.h"
#include "node/ask/channel.h"
#include "node/crash.h"
#include "node/decision/file.h"
#include "node/home/datadir.h"
#include "node/home/keyfile.h"
#include "node/home/mounted.h"
#include "node/home/nodekey.h"
#include "node/home/passphrase.h"
#include "node/home/results.h"
#include "node/home/rotation.h"
#include "node/hosting/custody.h"
#include "node/peer/recovery.h"

#define LOCK_MS_MAX   5000 /* a command that has the directory is waited for */
#define LOCK_PAUSE_MS 50

/* The node's key, which is in the directory or where the settings say. */
static int read_node_key(const struct node_config *config, const struct gossip_noise_secret *before,
			 const struct catalog_secret *member,
			 struct gossip_noise_secret **ret_secret, struct node_error *ret_error)
{
	const char *file = config->node_key_file;
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_node_key key, known;
	struct node_error why;
	bool is_encrypted;
	int r = 0;

	if (file[0] == '\0') {
		r = node_datadir_path(config->dir, NODE_DATADIR_NODE_KEY, path, ret_error);
		file = path;
	}
	if (r == 0 && before != NULL && node_nodekey_look(file, &is_encrypted, &key, &why) == 0) {
		gossip_noise_public(before, &known);
		if (memcmp(&known, &key, sizeof key) == 0)
			return node_nodekey_copy(before, ret_secret) == 0
				       ? 0
				       : node_error_set(ret_error, -ENOMEM, "out of memory");
	}
	if (r != 0)
		return r;
	return config->node_key_file[0] != '\0'
		       ? node_nodekey_read(file, ret_secret, ret_error)
		       : node_nodekey_open(config->dir, member, ret_secret, ret_error);
}

/* The key with which we speak to other nodes, and whether they will listen. */
static int open_node_key(const struct node_config *config, const struct gossip_noise_secret *before,
			 struct node_log *log, struct node_home *home, struct node_error *ret_error)
{
	struct gossip_roster *roster = NULL;
	enum catalog_node_state state;
	struct catalog_node_key key;
	char why[GOSSIP_ROSTER_WHY_BYTES], hex[NODE_NODEKEY_HEX_BYTES];
	uint32_t member = UINT32_MAX;
	int r;

	r = read_node_key(config, before, home->secret, &home->node_secret, ret_error);
	if (r != 0)
		return r;
	if (config->node_key_file[0] != '\0') /* usually there is nothing to remove */
		(void)node_mounted_remove_next(config->dir, NODE_DATADIR_NODE_KEY,
					       config->node_key_file);
	gossip_noise_public(home->node_secret, &key);
	r = gossip_roster_open(home->store, home->charter, &roster);
	if (r != 0)
		node_error_set(ret_error, r, "cannot read the members' node lists: %s",
			       node_error_words(r));
	else if (gossip_roster_find(roster, &key, (int64_t)time(NULL), &member, &state) != 0) {
		if (home->is_waiting)
			goto out; /* it was said */
		gossip_roster_why(roster, member, &key, state, why);
		node_nodekey_hex(&key, hex);
		node_log_line(log, NODE_LOG_WARNING,
			      "other nodes will probably refuse this node: %s (%s)", why, hex);
	} else if (home->member != NULL && home->member->index != member &&
		   gossip_roster_judge(roster, home->member->index, &key, (int64_t)time(NULL),
				       NULL) != CATALOG_NODE_GOOD) {
		r = node_error_set(ret_error, -EKEYREJECTED,
				   "the node key belongs to %s, but the member key belongs to %s; "
				   "use keys of the same member",
				   catalog_charter_member(home->charter, member)->name,
				   home->member->name);
	}
out:
	gossip_roster_free(roster);
	return r;
}

/* What of the search index is left for later (node/catchup). */
static uint64_t later_of(const struct node_config *config)
{
	switch (config->search) {
	case NODE_CONFIG_SEARCH_LATER: return CATALOG_INDEX_LATER_DEFAULT;
	case NODE_CONFIG_SEARCH_ON: return CATALOG_STORE_LATER_NEVER;
	case NODE_CONFIG_SEARCH_OFF: return 0;
	}
	return CATALOG_STORE_LATER_NEVER;
}

/* Take the directory.  A command that works on the store itself has it for a moment: that is waited
 * for; another fedcatd, which answers, is not. */
static int lock_directory(const struct node_config *config, struct node_log *log,
			  int *ret_lock, struct node_error *ret_error)
{
	const struct timespec pause = {0, LOCK_PAUSE_MS * 1000000};
	const char *dir = config->dir;
	struct node_channel *other;
	int r = node_datadir_lock(dir, ret_lock, ret_error);

	for (unsigned i = 0; r == -EBUSY && i < LOCK_MS_MAX / LOCK_PAUSE_MS; i++) {
		if (node_channel_open(dir, &other) == 0) {
			node_channel_free(other);
			return r;
		}
		if (i == 0)
			node_log_line(log, NODE_LOG_INFO, "waiting for the lock: %s",
				      ret_error->text);
		(void)nanosleep(&pause, NULL); /* a signal only makes it shorter */
		r = node_datadir_lock(dir, ret_lock, ret_error);
	}
	return r;
}

/* Whether a member that the charter does not name may yet be admitted, or was before the charter
 * changed course. */
static bool may_wait(const char *dir, const struct catalog_charter *charter)
{
	size_t conflicts;

	(void)catalog_charter_conflicts(charter, &conflicts); /* their count is enough */
	return conflicts > 0 || node_datadir_is_joining(dir);
}

/* The secret of the key file at path: that of an earlier run, if it is the same still. */
static int read_secret(const char *path, const struct catalog_secret *before,
		       struct catalog_secret *ret_secret, struct node_error *ret_error)
{
	struct catalog_key key, known;
	struct node_error why;
	bool is_encrypted;

	if (before != NULL && node_keyfile_look(path, &is_encrypted, &key, &why) == 0) {
		node_keyfile_public(before, &known);
		if (memcmp(&known, &key, sizeof key) == 0) {
			*ret_secret = *before;
			return 0;
		}
	}
	return node_keyfile_read(path, ret_secret, ret_error);
}

/* Choose between the mounted member key and a new key that has not been copied there yet. */
static void choose_mounted_key(const struct node_config *config,
			       const struct catalog_charter *charter, struct node_log *log,
			       char ret_path[NODE_DATADIR_PATH_BYTES])
{
	const char *mounted = config->member_key_file;

	(void)snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%s", mounted); /* it fits */
	if (!node_mounted_use_next(config->dir, charter, ret_path))
		return;
	if (node_mounted_remove_next(config->dir, NODE_DATADIR_KEY, mounted)) {
		node_log_line(log, NODE_LOG_INFO, "%s contains the new member key; removed %s",
			      mounted, ret_path);
		(void)snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%s", mounted); /* it fits */
		return;
	}
	node_log_line(log, NODE_LOG_WARNING,
		      "using the new member key in %s; copy it into the secret that is mounted at "
		      "%s, and restart fedcatd",
		      ret_path, mounted);
}

/* The member that had this key before a rotation, or NULL. */
static const struct catalog_member *find_former(const char *path, const struct catalog_charter *charter)
{
	struct catalog_charter_line line;
	struct node_error ignored;
	struct catalog_key key;
	bool is_encrypted;

	if (node_keyfile_look(path, &is_encrypted, &key, &ignored) != 0)
		return NULL;
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(charter, i);

		for (size_t k = 0; catalog_charter_line(charter, member->index, k, &line) == 0; k++)
			if (memcmp(&line.key, &key, sizeof key) == 0)
				return member;
	}
	return NULL;
}

/* The member's key, which is in the directory or where the settings say.  Whose it is is asked
 * first, else a wrong passphrase would look like a key that waits. */
static int open_member_key(const struct node_config *config, const struct catalog_secret *before,
			   struct node_log *log, struct node_home *home,
			   struct node_error *ret_error)
{
	bool is_elsewhere = config->member_key_file[0] != '\0';
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error why;
	int r = 0;

	if (is_elsewhere)
		choose_mounted_key(config, home->charter, log, path);
	else
		r = node_datadir_path(config->dir, NODE_DATADIR_KEY, path, ret_error);
	if (r != 0)
		return r;
	r = node_datadir_whose_at(path, home->charter, &home->member, &why);
	if (r == -ENOENT && !is_elsewhere) {
		node_log_line(log, NODE_LOG_INFO,
			      "no member key found; running as a mirror, which cannot publish");
		return 0;
	}
	/* A restore keeps the later charter.  The node then runs, and reports its replaced key. */
	if (r == -EKEYREJECTED && node_recovery_is_marked(config->dir) &&
	    (home->member = find_former(path, home->charter)) != NULL)
		r = 0;
	home->is_waiting = r == -EKEYREJECTED;
	if (home->is_waiting && may_wait(config->dir, home->charter))
		node_log_line(log, NODE_LOG_INFO,
			      "waiting for the council to admit this member; replication and "
			      "publishing start automatically after admission");
	else if (home->is_waiting && node_recovery_is_marked(config->dir))
		node_log_line(log, NODE_LOG_WARNING,
			      "the restored charter does not name the key in %s; publishing starts "
			      "when a peer sends the amendment that rotated it",
			      path);
	else if (r != 0)
		return node_error_set(ret_error, r, "%s", why.text);
	r = node_keyfile_new(&home->secret);
	if (r != 0)
		return node_error_set(ret_error, r, "out of memory");
	return read_secret(path, before, home->secret, ret_error);
}

/* Write custody.key with the member key's passphrase, if that has one.  Any other passphrase could
 * lock the kept keys for good.  Returns whether the file was written. */
static bool encrypt_custody_key(const struct node_config *config, const char *path,
				struct node_log *log, const struct node_home *home)
{
	struct node_passphrase *passphrase = NULL;
	char own[NODE_DATADIR_PATH_BYTES];
	const char *member = config->member_key_file[0] != '\0' ? config->member_key_file : own;
	struct node_error why;
	int r;

	if (home->secret == NULL)
		return false;
	r = node_datadir_path(config->dir, NODE_DATADIR_KEY, own, &why);
	if (r == 0)
		r = node_keyfile_passphrase(member, &passphrase, &why);
	if (r == 0 && passphrase == NULL)
		return false;
	if (r == 0)
		r = node_keyfile_replace(path, home->custody_secret, passphrase, &why);
	node_passphrase_free(passphrase);
	if (r == 0)
		node_log_line(log, NODE_LOG_INFO, "encrypted %s with the member key's passphrase",
			      path);
	else
		node_log_line(log, NODE_LOG_WARNING,
			      "cannot encrypt %s: %s; run 'fedcat key encrypt'", path, why.text);
	return r == 0;
}

/* A new custody.key would hide the loss of the one that existing keys need.  Without it the node
 * still serves, but signs for no hosted member. */
static void open_custody_key(const struct node_config *config,
			     const struct node_home_secrets *before, struct node_log *log,
			     struct node_home *home)
{
	/* A reload must not wait at the terminal. */
	bool is_encrypted, may_encrypt = before->member == NULL || node_passphrase_is_in_file();
	bool has_keys = node_hosting_custody_count(config->dir) > 0;
	struct node_error why = {.text = "out of memory"};
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_key key;
	int r;

	if (!has_keys && !config->offers_custody)
		return;
	r = node_keyfile_new(&home->custody_secret);
	if (r == 0)
		r = node_datadir_path(config->dir, NODE_HOSTING_CUSTODY_SECRET, path, &why);
	if (r == 0)
		r = read_secret(path, before->custody, home->custody_secret, &why);
	if (r == -ENOENT && !has_keys) {
		node_keyfile_generate(home->custody_secret);
		r = may_encrypt && encrypt_custody_key(config, path, log, home)
			    ? 0
			    : node_keyfile_write(path, home->custody_secret, &why);
	} else if (r == 0 && may_encrypt &&
		   node_keyfile_look(path, &is_encrypted, &key, NULL) == 0 && !is_encrypted) {
		(void)encrypt_custody_key(config, path, log, home); /* a failure only warns */
	}
	if (r == 0)
		return;
	node_log_line(log, NODE_LOG_ERROR, "cannot use kept keys: %s%s", why.text,
		      r == -ENOENT ? "; restore it from a backup, or move custody/ away and have "
				     "the council replace the keys"
				   : "");
	node_keyfile_free(home->custody_secret);
	home->custody_secret = NULL;
}

static int open_all(const struct node_config *config, const struct node_home_secrets *before,
		    int *lock, struct node_log *log, struct node_home *home,
		    struct node_error *ret_error)
{
	const char *dir = config->dir;
	bool has_switched = false;
	int r = 0;

	if (config->charter_file[0] != '\0')
		r = node_datadir_adopt(dir, config->charter_file, ret_error);
	if (r == 0 && *lock < 0)
		r = lock_directory(config, log, lock, ret_error);
	if (r != 0)
		return r;
	r = node_decision_file_check_restore(dir, ret_error);
	if (r == 0)
		r = node_datadir_charter(dir, &home->charter, ret_error);
	if (r != 0)
		return r;
	node_crash_watch(dir, log, (int64_t)time(NULL));
	node_results_watch_store(dir);
	r = node_datadir_store(dir, &home->store, ret_error);
	if (r == -EBADMSG || r == -EIO)
		return node_error_classify(ret_error, r, NODE_ERROR_STORE_DAMAGED, "");
	if (r == 0)
		catalog_store_search_later(home->store, later_of(config));
	if (r == 0) /* an option overrides the file */
		catalog_store_keep_history(home->store, config->retention_days == 0);
	if (r == 0)
		r = node_decision_file_open(dir, home->store, home->charter, ret_error);
	if (r == 0)
		r = node_datadir_amended(dir, home->store, home->charter, ret_error);
	if (r != 0)
		return r;
	node_rotation_revive(dir, home->charter);
	if (config->member_key_file[0] == '\0')
		r = node_rotation_settle(dir, home->charter, &has_switched, ret_error);
	if (r != 0)
		return r;
	if (has_switched)
		node_log_line(log, NODE_LOG_INFO,
			      "switched to the new member key named in the charter; the previous "
			      "key is kept as " NODE_DATADIR_KEY ".old and is no longer needed");
	r = open_member_key(config, before->member, log, home, ret_error);
	if (r == 0)
		r = node_via_leave(dir, home->store, home->charter, ret_error);
	if (r != 0)
		return r;
	open_custody_key(config, before, log, home);
	return open_node_key(config, before->node, log, home, ret_error);
}

int node_home_open(const struct node_config *config, const struct node_home_secrets *before,
		   int *lock, struct node_log *log, struct node_home *ret_home,
		   struct node_error *ret_error)
{
	*ret_home = (struct node_home){0};
	return open_all(config, before, lock, log, ret_home, ret_error);
}

void node_home_close(struct node_home *home)
{
	catalog_store_close(home->store);
	catalog_charter_free(home->charter);
	node_keyfile_free(home->secret);
	node_keyfile_free(home->custody_secret);
	node_nodekey_free(home->node_secret);
}

/* Whether the charter gives our member another key, and that is here to begin anew with. */
static bool has_new_key(const struct node_home *home, const struct node_config *config,
			struct node_log *log)
{
	const struct catalog_member *member =
		catalog_charter_member(home->charter, home->member->index);
	char path[NODE_DATADIR_PATH_BYTES];
	bool is_encrypted = false;
	struct catalog_key key;
	struct node_error error;

	node_keyfile_public(home->secret, &key);
	if (memcmp(&member->key, &key, sizeof key) == 0)
		return false;
	node_rotation_revive(config->dir, home->charter);
	if (node_rotation_next(config->dir, NODE_DATADIR_KEY, path, &error) != 0 ||
	    node_keyfile_look(path, &is_encrypted, &key, &error) != 0 ||
	    memcmp(&member->key, &key, sizeof key) != 0) {
		node_log_line(log, NODE_LOG_WARNING,
			      "the charter has a different member key for %s; to publish, install "
			      "that key and restart fedcatd",
			      member->name);
		return false;
	}
	if (is_encrypted && !node_passphrase_is_in_file()) {
		node_log_line(log, NODE_LOG_WARNING,
			      "the charter now names the new member key of %s, which needs a "
			      "passphrase; restart fedcatd",
			      member->name);
		return false;
	}
	return true;
}

/* Whether the key that waited for the charter is a member's now. */
static bool is_admitted(const struct node_home *home, struct node_log *log)
{
	const struct catalog_member *member;
	struct catalog_key key;

	node_keyfile_public(home->secret, &key);
	member = catalog_charter_member_with_key(home->charter, &key);
	if (member != NULL)
		node_log_line(log, NODE_LOG_INFO, "admitted as %s (%s); restarting", member->name,
			      member->title);
	return member != NULL;
}

bool node_home_is_outdated(const struct node_home *home, const struct node_config *config,
			   struct node_log *log)
{
	if (home->member != NULL)
		return has_new_key(home, config, log);
	return home->is_waiting && is_admitted(home, log);
}
