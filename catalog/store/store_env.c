/* catalog/store/store_env.c - LMDB's map size is fixed while any transaction is open in the
 * process, and an environment may be closed only when none is open.  So every transaction holds
 * `map` for reading, and remapping or reopening takes it for writing.  A waiting writer has
 * priority over new readers, so overlapping readers cannot starve it.
 *
 * When LMDB cannot write its meta page, it refuses all later transactions, including reads
 * (MDB_PANIC), until the environment is closed.  The next transaction then reopens it.  If the disk
 * is no longer writable, it is reopened read-only, and each write tries again. */
#include "catalog/store/store_env.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <lmdb.h>

#include "catalog/store/integrity.h"

#define MAP_BYTES_START ((size_t)64 << 20)
#define MAP_BYTES_STEP  ((size_t)1 << 30)   /* the most that the map grows at once */
#define FULL_DISK_BYTES ((uint64_t)1 << 20) /* a disk with less free space counts as full */
#define REOPEN_TRIES    3                   /* for a writer, while other writes keep failing */
#define READ_TRIES      1000 /* for a reader; each retry follows another failed write */

static const char *const table_names[CATALOG_TABLE_COUNT] = {
	[CATALOG_TABLE_META] = "meta",         [CATALOG_TABLE_LOGS] = "logs",
	[CATALOG_TABLE_RUNS] = "runs",         [CATALOG_TABLE_ENTRIES] = "entries",
	[CATALOG_TABLE_TILES] = "tiles",       [CATALOG_TABLE_TREE] = "tree",
	[CATALOG_TABLE_CHECKPOINTS] = "notes", [CATALOG_TABLE_STALE] = "stale",
	[CATALOG_TABLE_BEYOND] = "beyond",     [CATALOG_TABLE_VIEW] = "view",
	[CATALOG_TABLE_TRIE] = "trie",         [CATALOG_TABLE_CHARTER] = "charter",
	[CATALOG_TABLE_DICTIONARIES] = "dict", [CATALOG_TABLE_ARRIVALS] = "arrivals",
	[CATALOG_TABLE_DOCS] = "docs",         [CATALOG_TABLE_POSTINGS] = "postings",
	[CATALOG_TABLE_INDEX] = "index",       [CATALOG_TABLE_HIDDEN] = "hidden",
	[CATALOG_TABLE_SOURCES] = "sources",   [CATALOG_TABLE_SPOOL] = "spool",
};

struct catalog_store_env {
	MDB_env *mdb; /* NULL: closed, and reopening failed */
	MDB_dbi tables[CATALOG_TABLE_COUNT];
	char *path;
	enum catalog_store_env_mode mode;
	size_t map_bytes;  /* map size for opening */
	unsigned opened;   /* incremented on each reopening */
	int why_read_only; /* the error from reopening for writing, or 0 */
	bool is_unsettled; /* a failed write may still reach the disk; used only by the writer */
	int memory;        /* descriptor of an in-memory store, or -1 */
	pthread_rwlock_t
		map; /* read side: held by each transaction; write side: to remap, reopen */
};

int catalog_store_env_code(int rc)
{
	/* LMDB returns 0, a positive errno, or a negative code of its own. */
	switch (rc) {
	case MDB_SUCCESS: return 0;
	case MDB_NOTFOUND: return -ENOENT;
	case MDB_MAP_FULL:
	case MDB_TXN_FULL: return -ENOSPC;
	case MDB_INVALID: return -EBADMSG;
	case MDB_VERSION_MISMATCH: return -EPROTONOSUPPORT;
	case MDB_READERS_FULL: return -EAGAIN;
	case MDB_CORRUPTED:
	case MDB_PAGE_NOTFOUND: return catalog_integrity_report(-EIO);
	default: return rc > 0 ? -rc : -EIO;
	}
}

/* LMDB returns EIO for a short write, which happens when the disk fills up.  Some file systems then
 * release unused space, so a nearly full disk also counts as -ENOSPC. */
static int disk_code(const struct catalog_store_env *env, int rc)
{
	int r = catalog_store_env_code(rc);
	struct statvfs fs;

	if (r == -EIO && statvfs(env->path, &fs) == 0 &&
	    (uint64_t)fs.f_bavail * fs.f_frsize < FULL_DISK_BYTES)
		return -ENOSPC;
	return r == -EDQUOT || r == -EFBIG ? -ENOSPC : r;
}

/* --- opening -------------------------------------------------------------------------------- */

static unsigned flags_of(const struct catalog_store_env *env)
{
	switch (env->mode) {
	case CATALOG_STORE_ENV_WRITE: return 0;
	case CATALOG_STORE_ENV_BESIDE: return MDB_RDONLY;
	case CATALOG_STORE_ENV_ALONE: return MDB_RDONLY | MDB_NOLOCK;
	case CATALOG_STORE_ENV_MEMORY: return MDB_NOSUBDIR | MDB_NOLOCK;
	}
	return 0;
}

/* LMDB aborts the process after this. */
static void on_assertion(MDB_env *mdb, const char *message)
{
	(void)mdb;
	(void)message; /* LMDB prints it */
	(void)catalog_integrity_report(-EIO);
}

static int open_mdb(struct catalog_store_env *env, unsigned flags)
{
	int rc, dead;

	if ((rc = mdb_env_create(&env->mdb)) == 0 &&
	    (rc = mdb_env_set_mapsize(env->mdb, env->map_bytes)) == 0 &&
	    (rc = mdb_env_set_assert(env->mdb, on_assertion)) == 0 &&
	    (rc = mdb_env_set_maxdbs(env->mdb, CATALOG_TABLE_COUNT)) == 0 &&
	    (rc = mdb_env_set_maxreaders(env->mdb, CATALOG_STORE_READERS_MAX)) == 0 &&
	    (rc = mdb_env_open(env->mdb, env->path, MDB_NOTLS | flags, 0600)) == 0 &&
	    /* Stale readers from killed processes would pin old pages indefinitely. */
	    (rc = mdb_reader_check(env->mdb, &dead)) == 0)
		return 0;
	mdb_env_close(env->mdb); /* required even if opening failed */
	env->mdb = NULL;
	return catalog_store_env_code(rc);
}

/* Find the tables of an environment that has just been opened. */
static int find_again(struct catalog_store_env *env)
{
	MDB_txn *txn;
	int rc, r;

	rc = mdb_txn_begin(env->mdb, NULL, MDB_RDONLY, &txn);
	if (rc != 0)
		return catalog_store_env_code(rc);
	r = catalog_store_env_find_tables(env, txn);
	if (r == 0)
		return catalog_store_env_code(mdb_txn_commit(txn)); /* so they stay open */
	mdb_txn_abort(txn);
	return r;
}

/* Check that the file is writable, without opening it. */
static int may_write(const struct catalog_store_env *env)
{
	char path[PATH_MAX];
	int len = snprintf(path, sizeof path, "%s/data.mdb", env->path);

	if (len < 0 || len >= (int)sizeof path)
		return -ENAMETOOLONG;
	return access(path, W_OK) == 0 ? 0 : -errno;
}

/* Close and reopen the environment.  No transaction may be open. */
static int open_again(struct catalog_store_env *env)
{
	MDB_envinfo info;
	int r;

	if (env->mdb != NULL && env->why_read_only != 0 && (r = may_write(env)) != 0)
		return r; /* stay open read-only */
	if (env->mdb != NULL && mdb_env_info(env->mdb, &info) == 0)
		env->map_bytes = info.me_mapsize;
	if (env->mdb != NULL)
		mdb_env_close(env->mdb);
	env->opened++;
	env->why_read_only = r = open_mdb(env, flags_of(env));
	env->is_unsettled = true;
	if (r != 0 && env->mode == CATALOG_STORE_ENV_WRITE)
		r = open_mdb(env, MDB_RDONLY);
	if (r == 0)
		r = find_again(env);
	if (r != 0 && env->mdb != NULL) {
		mdb_env_close(env->mdb);
		env->mdb = NULL;
	}
	return r;
}

/* Call open_again(), unless another thread has reopened it since env->opened was `opened`. */
static int reopen(struct catalog_store_env *env, unsigned opened)
{
	int r = pthread_rwlock_wrlock(&env->map);

	assert(r == 0);
	if (env->opened == opened)
		r = open_again(env);
	pthread_rwlock_unlock(&env->map);
	return r;
}

static int open_memory(struct catalog_store_env *env)
{
	char path[40];

	env->memory = memfd_create("fedcat store", MFD_CLOEXEC);
	if (env->memory < 0)
		return -errno;
	(void)snprintf(path, sizeof path, "/proc/self/fd/%d", env->memory); /* it fits */
	env->path = strdup(path);
	return env->path == NULL ? -ENOMEM : 0;
}

int catalog_store_env_new(const char *dir, enum catalog_store_env_mode mode,
			  struct catalog_store_env **ret_env)
{
	struct catalog_store_env *env = calloc(1, sizeof *env);
	pthread_rwlockattr_t attr;
	int r;

	assert((dir == NULL) == (mode == CATALOG_STORE_ENV_MEMORY));
	if (env == NULL)
		return -ENOMEM;
	env->mode = mode;
	env->memory = -1;
	env->map_bytes = MAP_BYTES_START;
	/* These cannot fail on Linux for a process-private attribute. */
	r = pthread_rwlockattr_init(&attr);
	assert(r == 0);
	r = pthread_rwlockattr_setkind_np(&attr, PTHREAD_RWLOCK_PREFER_WRITER_NONRECURSIVE_NP);
	assert(r == 0);
	r = pthread_rwlock_init(&env->map, &attr);
	assert(r == 0);
	pthread_rwlockattr_destroy(&attr);
	if (dir == NULL)
		r = open_memory(env);
	else
		r = (env->path = strdup(dir)) == NULL ? -ENOMEM : 0;
	if (r == 0)
		r = open_mdb(env, flags_of(env));
	if (r != 0) {
		catalog_store_env_free(env);
		return r;
	}
	*ret_env = env;
	return 0;
}

void catalog_store_env_free(struct catalog_store_env *env)
{
	if (env == NULL)
		return;
	if (env->mdb != NULL)
		mdb_env_close(env->mdb);
	if (env->memory >= 0)
		(void)close(env->memory); /* discards the store */
	pthread_rwlock_destroy(&env->map);
	free(env->path);
	free(env);
}

/* --- tables --------------------------------------------------------------------------------- */

int catalog_store_env_make_table(struct catalog_store_env *env, struct MDB_txn *txn,
				 enum catalog_table table)
{
	return catalog_store_env_code(
		mdb_dbi_open(txn, table_names[table], MDB_CREATE, &env->tables[table]));
}

int catalog_store_env_find_table(struct catalog_store_env *env, struct MDB_txn *txn,
				 enum catalog_table table)
{
	return catalog_store_env_code(
		mdb_dbi_open(txn, table_names[table], 0, &env->tables[table]));
}

int catalog_store_env_find_tables(struct catalog_store_env *env, struct MDB_txn *txn)
{
	int r = 0;

	for (unsigned i = 0; r == 0 && i < CATALOG_TABLE_COUNT; i++) {
		r = catalog_store_env_find_table(env, txn, (enum catalog_table)i);
		if (r == -ENOENT && (i == CATALOG_TABLE_BEYOND || i == CATALOG_TABLE_ARRIVALS ||
				     i == CATALOG_TABLE_HIDDEN || i == CATALOG_TABLE_SOURCES ||
				     i == CATALOG_TABLE_SPOOL)) {
			/* The writer creates it on its next start. */
			env->tables[i] = CATALOG_STORE_ENV_NO_TABLE;
			r = 0;
		}
	}
	return r == -ENOENT ? -EBADMSG : r;
}

unsigned catalog_store_env_table(const struct catalog_store_env *env, enum catalog_table table)
{
	return env->tables[table];
}

/* --- transactions --------------------------------------------------------------------------- */

/* Begin a transaction without remapping or reopening.  Returns an LMDB code: MDB_PANIC if the
 * environment must be reopened first. */
static int begin(struct catalog_store_env *env, enum catalog_store_env_use use, MDB_txn **ret_txn)
{
	int rc = 0;

	if (env->mdb == NULL)
		return MDB_PANIC;
	if (use == CATALOG_STORE_ENV_READS)
		return mdb_txn_begin(env->mdb, NULL, MDB_RDONLY, ret_txn);
	if (env->why_read_only != 0)
		return MDB_PANIC;
	/* The meta page whose write failed may be on disk anyway, and the pages it refers to are
	 * now free.  LMDB has restored the previous meta page, which must reach the disk before
	 * those pages are overwritten. */
	if (env->is_unsettled)
		rc = mdb_env_sync(env->mdb, 1);
	env->is_unsettled = env->is_unsettled && rc != 0;
	return rc != 0 ? rc : mdb_txn_begin(env->mdb, NULL, 0, ret_txn);
}

/* Remap the file with map_bytes, or with 0 to adopt the size that another process has set. */
static int remap(struct catalog_store_env *env, size_t map_bytes)
{
	int rc = pthread_rwlock_wrlock(&env->map);

	assert(rc == 0);
	rc = env->mdb != NULL ? mdb_env_set_mapsize(env->mdb, map_bytes) : 0;
	pthread_rwlock_unlock(&env->map);
	return catalog_store_env_code(rc);
}

int catalog_store_env_begin(struct catalog_store_env *env, enum catalog_store_env_use use,
			    struct MDB_txn **ret_txn)
{
	unsigned tries = 0, most = use == CATALOG_STORE_ENV_READS ? READ_TRIES : REOPEN_TRIES;

	for (;;) {
		int why, r, rc = pthread_rwlock_rdlock(&env->map);
		unsigned opened = env->opened;

		if (rc != 0)
			return -rc; /* more readers than the lock can count */
		rc = begin(env, use, ret_txn);
		if (rc == 0)
			return 0;
		why = env->why_read_only;
		pthread_rwlock_unlock(&env->map);
		if (rc == MDB_MAP_RESIZED)
			r = remap(env, 0);
		else if (rc == MDB_PANIC && tries++ < most)
			r = reopen(env, opened);
		else
			r = rc == MDB_PANIC && why != 0 ? why : disk_code(env, rc);
		if (r != 0)
			return r;
	}
}

void catalog_store_env_abort(struct catalog_store_env *env, struct MDB_txn *txn)
{
	mdb_txn_abort(txn);
	pthread_rwlock_unlock(&env->map);
}

int catalog_store_env_commit(struct catalog_store_env *env, struct MDB_txn *txn, bool *ret_map_full)
{
	int rc = mdb_txn_commit(txn);

	pthread_rwlock_unlock(&env->map);
	*ret_map_full = rc == MDB_MAP_FULL;
	return disk_code(env, rc);
}

/* LMDB unmaps the file before remapping it, and is unusable if that fails.  So first check that the
 * process can map this much more (RLIMIT_AS). */
static bool may_map(size_t more)
{
	void *map = mmap(NULL, more, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);

	return map != MAP_FAILED && munmap(map, more) == 0;
}

/* A reader that was killed prevents the reuse of old pages.  If one is cleared, the current map may
 * be large enough, so it is not grown. */
int catalog_store_env_grow(struct catalog_store_env *env)
{
	MDB_envinfo info = {0};
	int dead = 0, rc = pthread_rwlock_rdlock(&env->map);
	size_t more;

	if (rc != 0)
		return -rc;     /* as above */
	if (env->mdb != NULL) { /* else there is nothing to grow */
		rc = mdb_reader_check(env->mdb, &dead);
		if (rc == 0)
			rc = mdb_env_info(env->mdb, &info);
	}
	pthread_rwlock_unlock(&env->map);
	if (rc != 0 || dead > 0 || info.me_mapsize == 0)
		return catalog_store_env_code(rc);
	more = info.me_mapsize < MAP_BYTES_STEP ? info.me_mapsize : MAP_BYTES_STEP;
	if (ckd_add(&info.me_mapsize, info.me_mapsize, more))
		return -ENOSPC;
	return may_map(more) ? remap(env, info.me_mapsize) : -ENOMEM;
}

/* Copy into dir or, if that is NULL, to fd. */
static int copy(struct catalog_store_env *env, const char *dir, int fd)
{
	int rc, r;

	do {
		rc = pthread_rwlock_rdlock(&env->map);
		if (rc != 0)
			return -rc; /* more readers than the lock can count */
		rc = env->mdb == NULL ? EIO
		     : dir != NULL    ? mdb_env_copy2(env->mdb, dir, MDB_CP_COMPACT)
				      : mdb_env_copyfd2(env->mdb, fd, MDB_CP_COMPACT);
		pthread_rwlock_unlock(&env->map);
		r = rc == MDB_MAP_RESIZED ? remap(env, 0) : catalog_store_env_code(rc);
	} while (rc == MDB_MAP_RESIZED && r == 0);
	return r == -EDQUOT || r == -EFBIG ? -ENOSPC : r;
}

int catalog_store_env_copy(struct catalog_store_env *env, const char *dir)
{
	return copy(env, dir, -1);
}

/* Table 0 has lists of free pages, each after its length.  Pages 0 and 1 are never free: a writer
 * that found their numbers would overwrite the meta pages. */
static int check_free_pages(MDB_txn *txn)
{
	MDB_cursor *cursor;
	MDB_val key, list;
	int rc = mdb_cursor_open(txn, 0, &cursor);

	if (rc != 0)
		return catalog_store_env_code(rc);
	while (rc == 0 && (rc = mdb_cursor_get(cursor, &key, &list, MDB_NEXT)) == 0) {
		const uint8_t *numbers = list.mv_data;
		size_t count, page;

		memcpy(&count, numbers, sizeof count);
		rc = count < list.mv_size / sizeof page ? 0 : MDB_CORRUPTED;
		for (size_t i = 1; rc == 0 && i <= count; i++) {
			memcpy(&page, numbers + i * sizeof page, sizeof page);
			rc = page > 1 ? 0 : MDB_CORRUPTED;
		}
	}
	mdb_cursor_close(cursor);
	return rc == MDB_NOTFOUND ? 0 : catalog_store_env_code(rc);
}

int catalog_store_env_check(struct catalog_store_env *env)
{
	MDB_txn *txn = NULL;
	int fd = open("/dev/null", O_WRONLY | O_CLOEXEC);
	int r = fd >= 0 ? copy(env, NULL, fd) : -errno;

	if (fd >= 0)
		(void)close(fd); /* only /dev/null */
	if (r == 0)
		r = catalog_store_env_begin(env, CATALOG_STORE_ENV_READS, &txn);
	if (r != 0)
		return r;
	r = check_free_pages(txn);
	catalog_store_env_abort(env, txn);
	return r;
}

int catalog_store_env_free_bytes(const struct catalog_store_env *env, uint64_t *ret_bytes)
{
	struct statvfs fs;

	if (statvfs(env->path, &fs) != 0)
		return -errno;
	*ret_bytes = (uint64_t)fs.f_bavail * fs.f_frsize;
	return 0;
}
