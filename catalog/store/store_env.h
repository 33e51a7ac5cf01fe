/* catalog/store/store_env.h - private to store.c, which begins every transaction here: manages the
 * LMDB environment. It grows the map, and reopens the environment after a failed write of the meta
 * page, as LMDB requires.
 *
 * Threads  as catalog/store/store.h; the caller serialises writers.
 */
#ifndef CATALOG_STORE_STORE_ENV_H
#define CATALOG_STORE_STORE_ENV_H

#include <stdint.h>

#include "catalog/store/store.h"

struct MDB_txn;
struct catalog_store_env;

enum catalog_store_env_mode {
	CATALOG_STORE_ENV_WRITE,  /* read-write; creates missing files */
	CATALOG_STORE_ENV_BESIDE, /* read-only with LMDB's locks; another process may write */
	CATALOG_STORE_ENV_ALONE,  /* read-only without locks; the caller excludes writers */
	CATALOG_STORE_ENV_MEMORY, /* a new environment in memory only */
};

/* Open the environment in directory dir (NULL: in memory).  The caller owns *ret_env.  Returns 0,
 * -ENOENT, -EACCES, -EROFS, -ENOSPC, -ENOMEM, -EBADMSG if it is not an LMDB environment. */
[[nodiscard]] int catalog_store_env_new(const char *dir, enum catalog_store_env_mode mode,
					struct catalog_store_env **ret_env);
void catalog_store_env_free(struct catalog_store_env *env); /* NULL is allowed */

/* Convert an LMDB return code to 0 or a negative errno. */
[[nodiscard]] int catalog_store_env_code(int rc);

/* Begin a transaction, which must be aborted or committed.  Returns 0, or -EROFS, -EACCES, -ENOSPC,
 * -EIO if writing or reading is currently impossible; the next call retries. */
enum catalog_store_env_use { CATALOG_STORE_ENV_READS, CATALOG_STORE_ENV_WRITES };
[[nodiscard]] int catalog_store_env_begin(struct catalog_store_env *env,
					  enum catalog_store_env_use use, struct MDB_txn **ret_txn);
void catalog_store_env_abort(struct catalog_store_env *env, struct MDB_txn *txn);

/* Commit txn, which ends even on failure.  Returns 0, -ENOSPC (with *ret_map_full if the map is
 * full), -EIO, ... */
[[nodiscard]] int catalog_store_env_commit(struct catalog_store_env *env, struct MDB_txn *txn,
					   bool *ret_map_full);

/* Grow the map; call between transactions.  Returns 0, -ENOMEM at the address space limit, -ENOSPC,
 * -EIO. */
[[nodiscard]] int catalog_store_env_grow(struct catalog_store_env *env);

/* Get the disk space available to unprivileged users.  Returns 0, -EIO, ... */
[[nodiscard]] int catalog_store_env_free_bytes(const struct catalog_store_env *env,
					       uint64_t *ret_bytes);

/* Copy a snapshot of the environment, without free pages, to dir, which must exist and be empty.
 * Returns 0, -ENOSPC, -EACCES, -EIO, ... */
[[nodiscard]] int catalog_store_env_copy(struct catalog_store_env *env, const char *dir);

/* See catalog_store_check_pages(). */
[[nodiscard]] int catalog_store_env_check(struct catalog_store_env *env);

/* Open a table in a transaction that is committed afterwards.  Returns 0, -ENOENT, -ENOSPC,
 * -EIO. */
[[nodiscard]] int catalog_store_env_make_table(struct catalog_store_env *env, struct MDB_txn *txn,
					       enum catalog_table table);
[[nodiscard]] int catalog_store_env_find_table(struct catalog_store_env *env, struct MDB_txn *txn,
					       enum catalog_table table);

/* Open all existing tables.  Returns 0, -EBADMSG if a mandatory one is missing, -EIO. */
[[nodiscard]] int catalog_store_env_find_tables(struct catalog_store_env *env, struct MDB_txn *txn);

/* Return a table's LMDB handle, or CATALOG_STORE_ENV_NO_TABLE if it does not exist yet. */
#define CATALOG_STORE_ENV_NO_TABLE UINT32_MAX
unsigned catalog_store_env_table(const struct catalog_store_env *env, enum catalog_table table);

#endif
