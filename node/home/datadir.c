#include "node/home/datadir.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/ledger/council/charter_store.h"
#include "catalog/ledger/log/arrival.h"
#include "catalog/upkeep/hiding_upkeep.h"
#include "catalog/search/index/subscriber.h"
#include "node/file.h"
#include "node/home/config.h"
#include "node/home/denied.h"
#include "node/home/keyfile.h"
#include "node/home/federation_dir.h"
#include "node/home/mounted.h"
#include "node/home/owner.h"
#include "node/home/rotation.h"
#include "node/source/migrate.h"

/* Whether this machine has a service, whose node we may see to. */
static bool has_service(void)
{
	struct stat dir;

	return stat(NODE_DATADIR_SERVICE, &dir) == 0 && S_ISDIR(dir.st_mode) &&
	       (geteuid() == 0 || geteuid() == dir.st_uid);
}

int node_datadir_default(char ret_dir[NODE_DATADIR_PATH_BYTES], struct node_error *ret_error)
{
	const char *below, *base;
	int len;

	if ((base = getenv("FEDCAT_DIR")) != NULL && base[0] != '\0')
		below = "";
	else if ((base = getenv("XDG_DATA_HOME")) != NULL && base[0] == '/')
		below = "/fedcat";
	else if ((base = getenv("HOME")) != NULL && base[0] == '/')
		below = "/.local/share/fedcat";
	else
		return node_error_set(ret_error, -ENOENT,
				      "cannot determine the node directory: neither FEDCAT_DIR nor "
				      "HOME is set; use --dir=DIRECTORY");
	len = snprintf(ret_dir, NODE_DATADIR_PATH_BYTES, "%s%s", base, below);
	if (len < 0 || len >= NODE_DATADIR_PATH_BYTES)
		return node_error_set(ret_error, -ENAMETOOLONG, "%.100s...: path too long", base);
	if (below[0] != '\0' && access(ret_dir, F_OK) != 0 && has_service())
		(void)snprintf(ret_dir, NODE_DATADIR_PATH_BYTES, NODE_DATADIR_SERVICE); /* it fits */
	return 0;
}

int node_datadir_path(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
		      struct node_error *ret_error)
{
	int len = snprintf(ret_path, NODE_DATADIR_PATH_BYTES, "%s/%s", dir, name);

	if (len < 0 || len >= NODE_DATADIR_PATH_BYTES)
		return node_error_set(ret_error, -ENAMETOOLONG, "%.100s...: path too long", dir);
	return 0;
}

int node_datadir_read(const char *path, size_t len_max, struct catalog_buffer *ret_bytes,
		      struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	int fd, r;

	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0) {
		r = -errno;
		return node_denied_say(path, r, ret_error);
	}
	r = node_file_read_all(fd, len_max, &bytes);
	(void)close(fd); /* read only: nothing to lose */
	if (r == 0)
		r = catalog_buffer_append(ret_bytes, bytes.bytes, bytes.len);
	catalog_buffer_close(&bytes);
	if (r == -E2BIG)
		return node_error_set(ret_error, r, "%s: file too large (limit %zu bytes)", path,
				      len_max);
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "cannot read %s: %s", path,
				       node_error_words(r));
}

int node_datadir_sync_parent(const char *path)
{
	return node_file_sync_parent(AT_FDCWD, path);
}

int node_datadir_write(const char *path, struct catalog_span bytes, unsigned mode,
		       struct node_error *ret_error)
{
	struct node_file file;
	int fd, r = node_file_begin(AT_FDCWD, path, mode, NODE_FILE_REPLACE, &file, ret_error);

	if (r != 0)
		return r;
	fd = fileno(file.stream);
	r = fchmod(fd, (mode_t)mode) == 0 ? node_file_append(fd, bytes) : -errno; /* no umask */
	node_owner_give(fd, path);
	r = node_file_end(&file, r, ret_error);
	return r == -EDQUOT ? -ENOSPC : r;
}

/* --- whose turn it is --------------------------------------------------------------------- */

/* Lock an open file or directory.  Returns 0, -EBUSY, ... */
static int lock_file(int fd, int how)
{
	if (flock(fd, how | LOCK_NB) == 0)
		return 0;
	return errno == EWOULDBLOCK ? -EBUSY : -errno;
}

/* Take fd, the lock file of dir; on failure it is closed. */
static int take_lock(const char *dir, int fd, int how, struct node_error *error)
{
	char holder[32] = "";
	int r = lock_file(fd, how);

	if (r == 0)
		return 0;
	if (r == -EBUSY && pread(fd, holder, sizeof holder - 1, 0) > 0)
		holder[strcspn(holder, "\n")] = '\0';
	(void)close(fd); /* nothing was written */
	if (r != -EBUSY)
		return node_error_set(error, r, "cannot lock %s/" NODE_DATADIR_LOCK ": %s", dir,
				      node_error_words(r));
	return node_error_set(
		error, r, "%s: in use by process %s; stop that process or wait for it to finish",
		dir, holder[0] != '\0' ? holder : "(unknown)");
}

/* Lock the directory itself, as those who read do where there is no lock file yet. */
static int lock_itself(const char *dir, int how, int *ret_fd, struct node_error *error)
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC), r = fd < 0 ? -errno : 0;

	if (r == 0)
		r = lock_file(fd, how);
	if (r == 0) {
		*ret_fd = fd;
		return 0;
	}
	if (fd >= 0)
		(void)close(fd); /* nothing was written */
	return node_error_set(error, r, "%s: %s", dir,
			      r == -EBUSY ? "in use by another command; wait for it to finish"
					  : node_error_words(r));
}

int node_datadir_lock(const char *dir, int *ret_fd, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES], mine[32];
	int fd, itself, len, r;

	r = node_datadir_path(dir, NODE_DATADIR_LOCK, path, ret_error);
	if (r != 0)
		return r;
	fd = open(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	if (fd < 0) {
		r = -errno;
		if (r == -ENOENT)
			return node_error_set(ret_error, r,
					      "%s: no such directory; create a node directory with "
					      "'fedcat init' or 'fedcat federation create'",
					      dir);
		return node_error_set(ret_error, r, "cannot open the lock file %s: %s", path,
				      node_error_words(r));
	}
	node_owner_give(fd, path);
	r = take_lock(dir, fd, LOCK_EX, ret_error);
	if (r != 0)
		return r;
	/* Who reads from now on sees the file; who began before it was there has the directory. */
	r = lock_itself(dir, LOCK_EX, &itself, ret_error);
	if (r != 0) {
		(void)close(fd); /* nothing was written */
		return r;
	}
	(void)close(itself);
	/* Whose it is, for the sentence above; the lock holds whatever the file says. */
	len = snprintf(mine, sizeof mine, "%ld\n", (long)getpid());
	if (pwrite(fd, mine, (size_t)len, 0) != len || ftruncate(fd, len) != 0) {
		/* The disk is full, say: then that sentence names another process. */
	}
	*ret_fd = fd;
	return 0;
}

int node_datadir_share(const char *dir, int *ret_fd, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int itself = -1, fd, r;

	r = node_datadir_path(dir, NODE_DATADIR_LOCK, path, ret_error);
	if (r != 0)
		return r;
	fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0 && errno == ENOENT) {
		r = lock_itself(dir, LOCK_SH, &itself, ret_error);
		if (r != 0)
			return r;
		fd = open(path, O_RDONLY | O_CLOEXEC); /* made in this moment? */
		if (fd < 0 && errno == ENOENT) {
			*ret_fd = itself;
			return 0;
		}
	}
	r = fd < 0 ? node_error_set(ret_error, -errno, "cannot open the lock file %s: %s", path,
				    node_error_words(-errno))
		   : take_lock(dir, fd, LOCK_SH, ret_error);
	if (itself >= 0)
		(void)close(itself); /* nothing was written */
	if (r == 0)
		*ret_fd = fd;
	return r;
}

void node_datadir_unlock(int fd)
{
	assert(fd >= 0);
	(void)close(fd); /* the lock goes with the last descriptor */
}

/* What is wrong with the charter at path, in words; or the charter. */
static int parse_charter(const char *path, struct catalog_span bytes,
			 struct catalog_charter **ret_charter, struct node_error *ret_error)
{
	int r = catalog_charter_new(bytes, ret_charter);

	if (r == -EKEYREJECTED)
		return node_error_set(ret_error, r,
				      "%s: invalid signatures; get the charter again from a member "
				      "that you trust",
				      path);
	if (r != 0)
		return node_error_set(ret_error, r,
				      "%s: not a charter that this version can read (%s); get the "
				      "charter again from a member, or upgrade fedcat",
				      path, node_error_words(r));
	return 0;
}

int node_datadir_charter(const char *dir, struct catalog_charter **ret_charter,
			 struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r;

	r = node_datadir_path(dir, NODE_DATADIR_CHARTER, path, ret_error);
	if (r == 0)
		r = node_datadir_read(path, NODE_DATADIR_CHARTER_MAX, &bytes, ret_error);
	if (r == -ENOENT)
		return node_error_set(
			ret_error, r,
			"%s: charter not found; use --dir if the node is in another directory, "
			"join a federation with 'fedcat join' or 'fedcat init', or create a "
			"federation with 'fedcat federation create'",
			path);
	if (r == 0)
		r = node_federation_dir_check(dir, ret_error);
	if (r == 0)
		r = parse_charter(path, catalog_buffer_span(&bytes), ret_charter, ret_error);
	catalog_buffer_close(&bytes);
	return r;
}

void node_datadir_make_parents(const char *path)
{
	char part[NODE_DATADIR_PATH_BYTES];

	(void)snprintf(part, sizeof part, "%s", path); /* cut, nothing can be made of it anyway */
	for (char *slash = strchr(part + 1, '/'); slash != NULL; slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		(void)node_file_mkdir(part, 0755); /* what matters is whether path can be made */
		*slash = '/';
	}
}

int node_datadir_adopt_bytes(const char *dir, const char *from, struct catalog_span bytes,
			     struct node_error *ret_error)
{
	struct catalog_charter *charter = NULL, *ours = NULL;
	char ours_path[NODE_DATADIR_PATH_BYTES];
	int r;

	r = node_datadir_path(dir, NODE_DATADIR_CHARTER, ours_path, ret_error);
	if (r == 0)
		r = parse_charter(from, bytes, &charter, ret_error);
	if (r != 0)
		goto out;
	r = node_datadir_charter(dir, &ours, ret_error);
	if (r == 0) {
		/* Which of two is newer is not decided here: ours may have grown since. */
		if (memcmp(catalog_charter_federation(charter), catalog_charter_federation(ours),
			   sizeof(struct catalog_hash)) != 0)
			r = node_error_set(ret_error, -EKEYREJECTED,
					   "the charters %s and %s belong to different "
					   "federations; use another node directory",
					   from, ours_path);
		goto out;
	}
	if (r != -ENOENT)
		goto out;
	node_datadir_make_parents(dir);
	if (node_file_mkdir(dir, 0700) != 0 && errno != EEXIST) {
		r = -errno;
		(void)node_error_set(ret_error, r, "cannot create %s: %s", dir,
				     node_error_words(r));
		goto out;
	}
	r = node_datadir_write(ours_path, bytes, 0644, ret_error);
out:
	catalog_charter_free(charter);
	catalog_charter_free(ours);
	return r;
}

int node_datadir_adopt(const char *dir, const char *path, struct node_error *ret_error)
{
	struct catalog_buffer bytes = {0};
	int r = node_datadir_read(path, NODE_DATADIR_CHARTER_MAX, &bytes, ret_error);

	if (r == 0)
		r = node_datadir_adopt_bytes(dir, path, catalog_buffer_span(&bytes), ret_error);
	catalog_buffer_close(&bytes);
	return r;
}

static int find_member(const char *path, const struct catalog_charter *charter,
		       const struct catalog_key *key, const struct catalog_member **ret_member,
		       struct node_error *ret_error)
{
	char fingerprint[NODE_KEYFILE_FINGERPRINT_BYTES];
	const struct catalog_member *member = catalog_charter_member_with_key(charter, key);

	if (member == NULL) {
		node_keyfile_fingerprint(key, fingerprint);
		return node_error_set(ret_error, -EKEYREJECTED,
				      "%s: key %s does not belong to a member of %s; use the key "
				      "that was admitted, or move the file away to run as a mirror",
				      path, fingerprint, catalog_charter_name(charter));
	}
	*ret_member = member;
	return 0;
}

int node_datadir_keep_charter(const char *dir, const struct catalog_charter *charter,
			      struct node_error *ret_error)
{
	struct catalog_span bytes = catalog_charter_bytes(charter);
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer kept = {0};
	struct node_error why;
	bool is_kept;
	int r = node_datadir_path(dir, NODE_DATADIR_CHARTER, path, ret_error);

	if (r != 0)
		return r;
	is_kept = node_datadir_read(path, CATALOG_CHARTER_BYTES_MAX, &kept, &why) == 0 &&
		  kept.len == bytes.len && memcmp(kept.bytes, bytes.bytes, bytes.len) == 0;
	catalog_buffer_close(&kept);
	return is_kept ? 0 : node_datadir_write(path, bytes, 0644, ret_error);
}

int node_datadir_amended(const char *dir, struct catalog_store *store,
			 struct catalog_charter *charter, struct node_error *ret_error)
{
	char why[CATALOG_CHANGE_WHY_BYTES] = "";
	int r = catalog_charter_store_open(store, charter, why);

	if (r == -EPROTO)
		return node_error_set(ret_error, r,
				      "%s: %s; the charter file does not match the store", dir,
				      why);
	if (r != 0)
		return node_error_set(ret_error, r, "%s: cannot update the charter: %s", dir,
				      node_error_words(r));
	/* The callers remove expired rules, because fedcatd logs each of them. */
	r = catalog_hiding_upkeep_run(store, charter, 0);
	if (r != 0)
		return node_error_set(ret_error, r, "%s: cannot update the hidden listings: %s",
				      dir, node_error_words(r));
	r = node_datadir_keep_charter(dir, charter, ret_error);
	return r == -ENOSPC ? 0 : r; /* the store has it, and counts */
}

bool node_datadir_is_joining(const char *dir)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct node_error error;

	return node_datadir_path(dir, NODE_DATADIR_JOINING, path, &error) == 0 &&
	       access(path, F_OK) == 0;
}

int node_datadir_key_path(const char *dir, const char *name, char ret_path[NODE_DATADIR_PATH_BYTES],
			  struct node_error *ret_error)
{
	return node_mounted_path(dir, name, ret_path)
		       ? 0
		       : node_datadir_path(dir, name, ret_path, ret_error);
}

/* The new key counts from the adoption of a rotation, even before its file is renamed. */
static int current_key_path(const char *dir, const struct catalog_charter *charter,
			    char ret_path[NODE_DATADIR_PATH_BYTES], struct node_error *error)
{
	return node_mounted_use_next(dir, charter, ret_path)
		       ? 0
		       : node_datadir_key_path(dir, NODE_DATADIR_KEY, ret_path, error);
}

int node_datadir_member(const char *dir, const struct catalog_charter *charter,
			struct catalog_secret *ret_secret, const struct catalog_member **ret_member,
			struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_secret secret;
	struct catalog_key key;
	int r;

	r = current_key_path(dir, charter, path, ret_error);
	if (r == 0)
		r = node_keyfile_read(path, &secret, ret_error);
	if (r != 0)
		return r;
	node_keyfile_public(&secret, &key);
	r = find_member(path, charter, &key, ret_member, ret_error);
	if (r == 0)
		*ret_secret = secret;
	node_keyfile_wipe(&secret);
	return r;
}

int node_datadir_whose(const char *dir, const struct catalog_charter *charter,
		       const struct catalog_member **ret_member, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = current_key_path(dir, charter, path, ret_error);

	if (r == 0)
		r = node_datadir_whose_at(path, charter, ret_member, ret_error);
	/* The council may have adopted a cancelled key, which only a writer moves back. */
	for (size_t i = 0; r == -EKEYREJECTED && i < catalog_charter_member_count(charter); i++)
		if (node_rotation_cancelled(dir, &catalog_charter_member_at(charter, i)->key, path,
					    NULL) == 0 &&
		    node_datadir_whose_at(path, charter, ret_member, NULL) == 0)
			return 0;
	return r;
}

int node_datadir_whose_at(const char *path, const struct catalog_charter *charter,
			  const struct catalog_member **ret_member, struct node_error *ret_error)
{
	struct catalog_key key;
	bool is_encrypted;
	int r = node_keyfile_look(path, &is_encrypted, &key, ret_error);

	return r == 0 ? find_member(path, charter, &key, ret_member, ret_error) : r;
}

/* --- the store ---------------------------------------------------------------------------------
 */

static int explain_store(int r, const char *path, struct node_error *error)
{
	if (r == -EPROTONOSUPPORT)
		return node_error_set(
			error, r,
			"%s: the store was written by a newer version of fedcat; upgrade fedcat",
			path);
	if (r == -EAGAIN)
		return node_error_set(error, r,
				      "cannot open the store %s: it has too many readers, or one in "
				      "another container has the same process id; repeat the command "
				      "in a running container",
				      path);
	return r == 0 ? 0
		      : node_error_set(error, r, "cannot open the store %s: %s", path,
				       node_error_words(r));
}

static int64_t now_s(void)
{
	return (int64_t)time(NULL);
}

static int catch_up(struct catalog_txn *txn, void *arg)
{
	int r = catalog_arrival_catch_up(txn);

	(void)arg; /* there is none */
	return r != 0 ? r : node_source_migrate_index(txn);
}

/* Whether retention-days is 0.  Invalid settings are no reason to drop history. */
static bool is_archive(const char *dir)
{
	char flag[NODE_DATADIR_PATH_BYTES + 8], days[NODE_CONFIG_VALUE_MAX + 32];
	const char *flags[] = {flag}, *environment[] = {NULL, NULL};
	const char *given = getenv("FEDCAT_RETENTION_DAYS");
	struct node_config config;

	(void)snprintf(flag, sizeof flag, "--dir=%s", dir); /* it fits */
	if (given != NULL) {
		(void)snprintf(days, sizeof days, "FEDCAT_RETENTION_DAYS=%s", given); /* or is invalid */
		environment[0] = days;
	}
	return node_config_load(1, flags, environment, &config, NULL) != 0 ||
	       config.retention_days == 0;
}

int node_datadir_store(const char *dir, struct catalog_store **ret_store,
		       struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES], file[NODE_DATADIR_PATH_BYTES];
	uint64_t incarnation;
	bool is_new;
	int r;

	r = node_datadir_path(dir, NODE_DATADIR_STORE, path, ret_error);
	if (r == 0)
		r = node_datadir_path(path, "data.mdb", file, ret_error);
	if (r != 0)
		return r;
	is_new = access(file, F_OK) != 0;
	if (node_file_mkdir(path, 0700) != 0 && errno != EEXIST) {
		r = -errno;
		return node_error_set(ret_error, r, "cannot create %s: %s", path,
				      node_error_words(r));
	}
	r = sodium_init();
	assert(r >= 0);
	randombytes_buf(&incarnation, sizeof incarnation);
	r = catalog_store_open(path, incarnation, &catalog_index_subscriber, ret_store);
	node_owner_give_store(path);
	if (r == 0 && is_new && (r = node_datadir_sync_parent(file)) != 0) {
		catalog_store_close(*ret_store);
		*ret_store = NULL;
	}
	if (r == 0) {
		catalog_store_use_clock(*ret_store, now_s);
		catalog_store_keep_history(*ret_store, is_archive(dir));
		(void)catalog_store_write(*ret_store, catch_up, NULL); /* else the next write does */
	}
	return explain_store(r, path, ret_error);
}

int node_datadir_store_shared(const char *dir, struct catalog_store **ret_store,
			      struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int r = node_datadir_path(dir, NODE_DATADIR_STORE, path, ret_error);

	if (r != 0)
		return r;
	r = catalog_store_open_to_read(path, CATALOG_STORE_WRITERS_KEPT_OUT, ret_store);
	return explain_store(r, path, ret_error);
}

int node_datadir_store_beside(const char *dir, int *ret_fd, struct catalog_store **ret_store,
			      struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int fd = -1, r = node_datadir_path(dir, NODE_DATADIR_STORE "/lock.mdb", path, ret_error);

	if (r != 0)
		return r;
	if (access(path, R_OK | W_OK) == 0) {
		*strrchr(path, '/') = '\0';
		r = catalog_store_open_to_read(path, CATALOG_STORE_WRITERS_MAY_RUN, ret_store);
		r = explain_store(r, path, ret_error);
	} else {
		r = node_datadir_share(dir, &fd, ret_error);
		if (r == 0)
			r = node_datadir_store_shared(dir, ret_store, ret_error);
		if (r != 0 && fd >= 0)
			node_datadir_unlock(fd);
	}
	if (r == 0)
		*ret_fd = fd;
	return r;
}
