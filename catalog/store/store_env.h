/* catalog/store/store_env.h - private to store.c, which begins every transaction here: manages the
 * LMDB environment. It grows the map, and reopens the environment after a failed write of the meta
 * page, as LMDB requires.
 *
 * Threads  as catalog/store/store.h; the caller serialises writers.
 */
#ifndef CATALOG_STORE_STORE_ENV_H
#define CATALOG_STORE_STORE_ENV_H

#include <stdbool.h>
#include <stdint.h>

#include "catalog/store/store.h"

struct MDB_txn;
struct catalog_store_env;

enum catalog_store_env_mode {
	CATALOG_STORE_ENV_WRITE,  /* files that are missing are made */
	CATALOG_STORE_ENV_BESIDE, /* to read, with LMDB's locks: another process may write */
	CATALOG_STORE_ENV_ALONE,  /* to read without them: the caller keeps writers out */
	CATALOG_STORE_ENV_MEMORY, /* a new one that is never on a disk */
};

/* Open the environment in directory dir (NULL: in memory).  The caller owns *ret_env.  Returns 0,
 * -ENOENT, -EACCES, -EROFS, -ENOSPC, -ENOMEM, -EBADMSG if it is none. */
int catalog_store_env_new(const char *dir, enum catalog_store_env_mode mode,
			  struct catalog_store_env **ret_env);
void catalog_store_env_free(struct catalog_store_env *env); /* NULL is allowed */

/* What a code of LMDB's is among ours. */
int catalog_store_env_code(int rc);

/* Begin a transaction; end it with one of the two below.  Returns 0, -EROFS, -EACCES, -ENOSPC, -EIO
 * if nothing can be written now, or nothing read; the next one tries again. */
enum catalog_store_env_use { CATALOG_STORE_ENV_READS, CATALOG_STORE_ENV_WRITES };
int catalog_store_env_begin(struct catalog_store_env *env, enum catalog_store_env_use use,
			    struct MDB_txn **ret_txn);
void catalog_store_env_abort(struct catalog_store_env *env, struct MDB_txn *txn);

/* Ended, whatever it returns: 0, -ENOSPC (also when the map is full: *ret_map_full), -EIO, ... */
int catalog_store_env_commit(struct catalog_store_env *env, struct MDB_txn *txn,
			     bool *ret_map_full);

/* Between transactions: make room in the map.  Returns 0, -ENOMEM if the process may not have more
 * address space, -ENOSPC, -EIO. */
int catalog_store_env_grow(struct catalog_store_env *env);

/* How many bytes are free on its disk, for who is not root.  Returns 0, -EIO, ... */
int catalog_store_env_free_bytes(const struct catalog_store_env *env, uint64_t *ret_bytes);

/* Write what the environment holds now into the directory dir, which must exist and be empty,
 * without the pages that are free.  Returns 0, -ENOSPC, -EACCES, -EIO, ... */
int catalog_store_env_copy(struct catalog_store_env *env, const char *dir);

/* Open a table in a transaction, which is committed then.  Returns 0, -ENOENT, -ENOSPC, -EIO. */
int catalog_store_env_make_table(struct catalog_store_env *env, struct MDB_txn *txn,
				 enum catalog_table table);
int catalog_store_env_find_table(struct catalog_store_env *env, struct MDB_txn *txn,
				 enum catalog_table table);

/* Find them all.  Returns 0, -EBADMSG if one is missing that every store has, -EIO. */
int catalog_store_env_find_tables(struct catalog_store_env *env, struct MDB_txn *txn);

/* LMDB's handle of a table; CATALOG_STORE_ENV_NO_TABLE if the store has none yet. */
#define CATALOG_STORE_ENV_NO_TABLE UINT32_MAX
unsigned catalog_store_env_table(const struct catalog_store_env *env, enum catalog_table table);

#endif
