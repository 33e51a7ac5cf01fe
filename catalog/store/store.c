/* catalog/store/store.c - transactions, pairs and cursors.  What LMDB wants of the environment below them
 * is in catalog/store/store_env; its codes end there. */
#include "catalog/store/store.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include <lmdb.h>

#include "catalog/store/integrity.h"
#include "catalog/store/revision.h"
#include "catalog/store/store_env.h"
#include "catalog/store/store_label.h"

#define FULL_BYTES (UINT64_C(1) << 20) /* a disk with less than this free is full */
#define TRY_MS 10000 /* between two tries of a disk that is well: some ask each second */

struct catalog_store {
	struct catalog_store_env *env;
	struct catalog_codec *codec;
	pthread_mutex_t guest_lock;
	void *guest; /* what the search index keeps with the store, or NULL */
	void (*free_guest)(void *guest);
	uint64_t incarnation;
	const struct catalog_subscriber *subscriber;
	bool keeps_history;
	uint64_t later;         /* entries that a log lacks */
	int64_t (*now_s)(void); /* NULL: no clock */
	pthread_mutex_t writer; /* held through catalog_store_write() */
	_Atomic uint64_t revision;
	atomic_int trouble;     /* why the last change could not be kept; 0: it was */
	uint64_t try_ms;        /* not before this time is a disk that is well tried; the writer's */
};

static _Atomic uint64_t last_revision; /* of all stores */

struct catalog_txn {
	struct catalog_store *store;
	MDB_txn *mdb;
	bool writes;
	bool has_changed;
	bool map_full; /* a change met the end of the map */
	int trouble;   /* what the disk said to a change */
};

struct catalog_cursor {
	struct catalog_txn *txn;
	MDB_cursor *mdb;
};

static MDB_val to_val(struct catalog_span span)
{
	union {
		const uint8_t *in;
		void *out;
	} bytes = {.in = span.bytes}; /* MDB_val is not const, though LMDB only reads */

	return (MDB_val){span.len, bytes.out};
}

static struct catalog_span to_span(MDB_val val)
{
	return (struct catalog_span){val.mv_data, val.mv_size};
}

/* --- opening ---------------------------------------------------------------------------- */

/* Is the whole file empty?  A file of somebody else's tables is none of ours. */
static int check_empty(struct catalog_txn *txn)
{
	MDB_stat stat;
	MDB_dbi root;
	int r = catalog_store_env_code(mdb_dbi_open(txn->mdb, NULL, 0, &root));

	if (r == 0)
		r = catalog_store_env_code(mdb_stat(txn->mdb, root, &stat));
	if (r != 0)
		return r;
	return stat.ms_entries == 0 ? 0 : -EBADMSG;
}

static int open_meta(struct catalog_txn *txn, uint64_t incarnation)
{
	struct catalog_store_env *env = txn->store->env;
	int r = catalog_store_env_find_table(env, txn->mdb, CATALOG_TABLE_META);

	if (r == -ENOENT) {
		r = check_empty(txn);
		if (r == 0)
			r = catalog_store_env_make_table(env, txn->mdb, CATALOG_TABLE_META);
		if (r == 0)
			r = catalog_store_label_write(txn, incarnation);
	}
	return r == 0 ? catalog_store_label_read(txn, &txn->store->incarnation) : r;
}

static int open_tables(struct catalog_txn *txn, void *arg)
{
	const uint64_t *incarnation = arg;
	uint64_t spooled;
	int r = open_meta(txn, *incarnation);

	for (unsigned i = 0; r == 0 && i < CATALOG_TABLE_COUNT; i++)
		if (i != CATALOG_TABLE_META)
			r = catalog_store_env_make_table(txn->store->env, txn->mdb,
							 (enum catalog_table)i);
	if (r == 0)
		r = catalog_store_label_keep_dictionary(txn);
	if (r == 0 && (r = catalog_store_table_bytes(txn, CATALOG_TABLE_SPOOL, &spooled)) == 0 &&
	    spooled > 0)
		r = catalog_store_clear(txn, CATALOG_TABLE_SPOOL);
	return r == 0 ? catalog_store_label_dictionaries(txn, txn->store->codec) : r;
}

void catalog_store_close(struct catalog_store *store)
{
	if (store == NULL)
		return;
	catalog_store_env_free(store->env);
	catalog_codec_free(store->codec);
	if (store->guest != NULL)
		store->free_guest(store->guest);
	pthread_mutex_destroy(&store->guest_lock);
	pthread_mutex_destroy(&store->writer);
	free(store);
}

uint64_t catalog_store_incarnation(const struct catalog_store *store)
{
	return store->incarnation;
}

void catalog_store_leave_search(struct catalog_store *store)
{
	store->subscriber = NULL;
}

const struct catalog_subscriber *catalog_store_subscriber(const struct catalog_store *store)
{
	return store->subscriber;
}

void catalog_store_search_later(struct catalog_store *store, uint64_t entries)
{
	store->later = entries;
}

void catalog_store_keep_history(struct catalog_store *store, bool keeps_history)
{
	store->keeps_history = keeps_history;
}

bool catalog_store_keeps_history(const struct catalog_store *store)
{
	return store->keeps_history;
}

uint64_t catalog_store_later(const struct catalog_store *store)
{
	return store->later;
}

void catalog_store_use_clock(struct catalog_store *store, int64_t (*now_s)(void))
{
	store->now_s = now_s;
}

int64_t catalog_store_now(const struct catalog_store *store)
{
	return store->now_s != NULL ? store->now_s() : 0;
}

/* --- transactions ----------------------------------------------------------------------- */

static int begin(struct catalog_store *store, enum catalog_store_env_use use,
		 struct catalog_txn *ret_txn)
{
	MDB_txn *mdb;
	int r = catalog_store_env_begin(store->env, use, &mdb);

	if (r == 0)
		*ret_txn = (struct catalog_txn){
			.store = store, .mdb = mdb, .writes = use == CATALOG_STORE_ENV_WRITES};
	return r;
}

/* A store with no table open yet. */
static int make(const char *dir, enum catalog_store_env_mode mode, struct catalog_store **ret_store)
{
	struct catalog_store *store = calloc(1, sizeof *store);
	int r;

	if (store == NULL)
		return -ENOMEM;
	store->later = CATALOG_STORE_LATER_NEVER;
	store->revision = ++last_revision;
	r = pthread_mutex_init(&store->writer, NULL);
	assert(r == 0);
	r = pthread_mutex_init(&store->guest_lock, NULL);
	assert(r == 0);
	r = catalog_codec_new(&store->codec);
	if (r == 0)
		r = catalog_store_env_new(dir, mode, &store->env);
	if (r != 0) {
		catalog_store_close(store);
		return r;
	}
	*ret_store = store;
	return 0;
}

static int open_to_write(const char *dir, enum catalog_store_env_mode mode, uint64_t incarnation,
			 const struct catalog_subscriber *subscriber,
			 struct catalog_store **ret_store)
{
	struct catalog_store *store;
	int r = subscriber != NULL ? make(dir, mode, &store) : -EINVAL;

	if (r != 0)
		return r;
	store->subscriber = subscriber;
	r = catalog_store_write(store, open_tables, &incarnation);
	if (r != 0) {
		catalog_store_close(store);
		return r;
	}
	*ret_store = store;
	return 0;
}

int catalog_store_open(const char *dir, uint64_t incarnation,
		       const struct catalog_subscriber *subscriber,
		       struct catalog_store **ret_store)
{
	assert(dir != NULL);
	return open_to_write(dir, CATALOG_STORE_ENV_WRITE, incarnation, subscriber, ret_store);
}

int catalog_store_open_empty(const struct catalog_subscriber *subscriber,
			     struct catalog_store **ret_store)
{
	return open_to_write(NULL, CATALOG_STORE_ENV_MEMORY, 0, subscriber, ret_store);
}

/* Open what is there, in a transaction that only reads. */
static int open_to_read(struct catalog_store *store)
{
	struct catalog_txn txn;
	bool is_full;
	int r = begin(store, CATALOG_STORE_ENV_READS, &txn);

	if (r != 0)
		return r;
	r = catalog_store_env_find_tables(store->env, txn.mdb);
	if (r == 0)
		r = catalog_store_label_read(&txn, &store->incarnation);
	if (r == 0)
		r = catalog_store_label_dictionaries(&txn, store->codec);
	if (r == 0) /* so that the tables stay open */
		return catalog_store_env_commit(store->env, txn.mdb, &is_full);
	catalog_store_env_abort(store->env, txn.mdb);
	return r;
}

int catalog_store_open_to_read(const char *dir, enum catalog_store_writers writers,
			       struct catalog_store **ret_store)
{
	struct catalog_store *store;
	int r = make(dir,
		     writers == CATALOG_STORE_WRITERS_MAY_RUN ? CATALOG_STORE_ENV_BESIDE
							      : CATALOG_STORE_ENV_ALONE,
		     &store);

	if (r != 0)
		return r;
	r = open_to_read(store);
	if (r != 0) {
		catalog_store_close(store);
		return r;
	}
	*ret_store = store;
	return 0;
}

static int renew(struct catalog_txn *txn, void *arg)
{
	const uint64_t *incarnation = arg;

	return catalog_store_label_write(txn, *incarnation);
}

int catalog_store_renew(struct catalog_store *store, uint64_t incarnation)
{
	int r = catalog_store_write(store, renew, &incarnation);

	if (r == 0)
		store->incarnation = incarnation;
	return r;
}

int catalog_store_free_bytes(const struct catalog_store *store, uint64_t *ret_bytes)
{
	return catalog_store_env_free_bytes(store->env, ret_bytes);
}

int catalog_store_copy(struct catalog_store *store, const char *dir)
{
	return catalog_store_env_copy(store->env, dir);
}

int catalog_store_check_pages(struct catalog_store *store)
{
	return catalog_store_env_check(store->env);
}

int catalog_store_begin(struct catalog_store *store, struct catalog_txn **ret_txn)
{
	struct catalog_txn *txn = malloc(sizeof *txn);
	int r;

	if (txn == NULL)
		return -ENOMEM;
	r = begin(store, CATALOG_STORE_ENV_READS, txn);
	if (r != 0) {
		free(txn);
		return r;
	}
	*ret_txn = txn;
	return 0;
}

void catalog_store_end(struct catalog_txn *txn)
{
	if (txn == NULL)
		return;
	assert(!txn->writes);
	catalog_store_env_abort(txn->store->env, txn->mdb);
	free(txn);
}

/* What a change that was kept says of the disk.  On a full one small changes still find room in the
 * store's own free pages, and the next large one does not. */
static int trouble_left(const struct catalog_store *store)
{
	uint64_t free_bytes;

	return catalog_store_free_bytes(store, &free_bytes) == 0 && free_bytes < FULL_BYTES
		       ? -ENOSPC
		       : 0;
}

/* Whether the disk is why a transaction failed, and not its body or the memory. */
static int trouble_of(int r)
{
	return r == -ENOMEM || r == -EAGAIN ? 0 : r;
}

static int write_once(struct catalog_store *store, catalog_store_body body, void *arg,
		      bool *ret_map_full)
{
	struct catalog_txn txn;
	int r = begin(store, CATALOG_STORE_ENV_WRITES, &txn);

	*ret_map_full = false;
	if (r != 0) {
		store->trouble = trouble_of(r);
		return r;
	}
	r = body(&txn, arg);
	if (r == 0 && !txn.map_full) {
		r = catalog_store_env_commit(store->env, txn.mdb, &txn.map_full);
		txn.trouble = txn.map_full ? 0 : trouble_of(r);
	} else {
		catalog_store_env_abort(store->env, txn.mdb);
	}
	if (txn.trouble != 0 || (r == 0 && txn.has_changed))
		store->trouble = txn.trouble != 0 ? txn.trouble : trouble_left(store);
	*ret_map_full = txn.map_full;
	return r;
}

/* With the writer's lock. */
static int write_whole(struct catalog_store *store, catalog_store_body body, void *arg)
{
	bool map_full;
	int r = write_once(store, body, arg, &map_full);

	while (map_full) {
		r = catalog_store_env_grow(store->env);
		if (r != 0) {
			store->trouble = r; /* also when it is address space that is short */
			break;
		}
		r = write_once(store, body, arg, &map_full);
	}
	return r;
}

int catalog_store_write(struct catalog_store *store, catalog_store_body body, void *arg)
{
	int r = pthread_mutex_lock(&store->writer);

	assert(r == 0);
	r = write_whole(store, body, arg);
	store->revision = ++last_revision;
	pthread_mutex_unlock(&store->writer);
	return r;
}

uint64_t catalog_store_revision(const struct catalog_store *store)
{
	return store->revision;
}

/* Put a row and take it away again: pages are written, and nothing is changed. */
static int try_body(struct catalog_txn *txn, void *arg)
{
	const struct catalog_span key = {(const uint8_t *)"try", 3};
	int r = catalog_store_put(txn, CATALOG_TABLE_META, key, key);

	(void)arg; /* there is none */
	return r == 0 ? catalog_store_del(txn, CATALOG_TABLE_META, key) : r;
}

int catalog_store_try(struct catalog_store *store, uint64_t now_ms)
{
	if (pthread_mutex_trylock(&store->writer) == 0) {
		if (store->trouble != 0 || now_ms >= store->try_ms) {
			(void)write_whole(store, try_body, NULL); /* trouble is what it came to */
			store->try_ms = now_ms + TRY_MS;
		}
		pthread_mutex_unlock(&store->writer);
	}
	return store->trouble;
}

int catalog_store_trouble(const struct catalog_store *store)
{
	return store->trouble;
}

const struct catalog_codec *catalog_store_codec(const struct catalog_store *store)
{
	return store->codec;
}

void *catalog_store_guest(struct catalog_store *store, void *(*make_guest)(void),
			  void (*free_guest)(void *guest))
{
	pthread_mutex_lock(&store->guest_lock);
	if (store->guest == NULL) {
		store->guest = make_guest();
		store->free_guest = free_guest;
	}
	pthread_mutex_unlock(&store->guest_lock);
	return store->guest;
}

uint64_t catalog_store_snapshot(struct catalog_txn *txn)
{
	return mdb_txn_id(txn->mdb);
}

struct catalog_store *catalog_store_of(struct catalog_txn *txn)
{
	return txn->store;
}

int catalog_store_table_bytes(struct catalog_txn *txn, enum catalog_table table,
			      uint64_t *ret_bytes)
{
	MDB_stat stat = {0};
	unsigned handle = catalog_store_env_table(txn->store->env, table);
	int rc = 0;

	if (handle != CATALOG_STORE_ENV_NO_TABLE)
		rc = mdb_stat(txn->mdb, handle, &stat);
	if (rc != 0)
		return catalog_store_env_code(rc);
	*ret_bytes = (uint64_t)stat.ms_psize *
		     (stat.ms_branch_pages + stat.ms_leaf_pages + stat.ms_overflow_pages);
	return 0;
}

int catalog_store_bytes(struct catalog_store *store, uint64_t *ret_total, uint64_t *ret_index)
{
	struct catalog_txn *txn;
	uint64_t total = 0, index = 0;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	for (unsigned i = 0; r == 0 && i < CATALOG_TABLE_COUNT; i++) {
		uint64_t bytes = 0;

		r = catalog_store_table_bytes(txn, (enum catalog_table)i, &bytes);
		total += bytes;
		if (i >= CATALOG_TABLE_DOCS)
			index += bytes;
	}
	catalog_store_end(txn);
	if (r != 0)
		return r;
	*ret_total = total;
	*ret_index = index;
	return 0;
}

/* --- pairs ------------------------------------------------------------------------------ */

int catalog_store_get(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
		      struct catalog_span *ret_value)
{
	unsigned handle = catalog_store_env_table(txn->store->env, table);
	MDB_val k = to_val(key), v;
	int r;

	assert(key.len > 0);
	assert(key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	if (handle == CATALOG_STORE_ENV_NO_TABLE)
		return -ENOENT; /* of a later version: there is nothing in it */
	r = catalog_store_env_code(mdb_get(txn->mdb, handle, &k, &v));
	if (r == 0)
		*ret_value = to_span(v);
	return r;
}

/* What a change came to. */
static int changed(struct catalog_txn *txn, int rc)
{
	txn->map_full = txn->map_full || rc == MDB_MAP_FULL;
	txn->has_changed = true;
	if (rc > 0) /* an errno: pages are written before the end where there are many */
		txn->trouble = trouble_of(catalog_store_env_code(rc));
	return catalog_store_env_code(rc);
}

static int put(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
	       struct catalog_span value, unsigned flags)
{
	MDB_val k = to_val(key), v = to_val(value);

	assert(txn->writes);
	assert(key.len > 0);
	assert(key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	return changed(txn, mdb_put(txn->mdb, catalog_store_env_table(txn->store->env, table), &k,
				    &v, flags));
}

int catalog_store_put(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
		      struct catalog_span value)
{
	int r = catalog_integrity_put(txn, table, key, value);

	return r != 0 ? r : put(txn, table, key, value, 0);
}

int catalog_store_append(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
			 struct catalog_span value)
{
	return put(txn, table, key, value, MDB_APPEND);
}

int catalog_store_append_or_put(struct catalog_txn *txn, enum catalog_table table,
				struct catalog_span key, struct catalog_span value)
{
	MDB_val k = to_val(key), v = to_val(value);
	int rc = catalog_integrity_put(txn, table, key, value);

	assert(txn->writes);
	if (rc != 0)
		return rc;
	rc = mdb_put(txn->mdb, catalog_store_env_table(txn->store->env, table), &k, &v, MDB_APPEND);
	return rc == MDB_KEYEXIST ? put(txn, table, key, value, 0) : changed(txn, rc);
}

int catalog_store_del(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key)
{
	MDB_val k = to_val(key);
	int r = catalog_integrity_del(txn, table, key);

	assert(txn->writes);
	assert(key.len > 0);
	assert(key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	if (r != 0)
		return r;
	return changed(
		txn, mdb_del(txn->mdb, catalog_store_env_table(txn->store->env, table), &k, NULL));
}

int catalog_store_clear(struct catalog_txn *txn, enum catalog_table table)
{
	assert(txn->writes);
	return changed(txn, mdb_drop(txn->mdb, catalog_store_env_table(txn->store->env, table), 0));
}

int catalog_store_del_range(struct catalog_txn *txn, enum catalog_table table,
			    struct catalog_span from, size_t prefix_len)
{
	struct catalog_cursor *cursor = NULL;
	struct catalog_span key, value;
	int r;

	assert(txn->writes);
	assert(prefix_len <= from.len);
	r = catalog_store_cursor_open(txn, table, &cursor);
	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor, from, &key, &value);
	while (r == 0 && key.len >= prefix_len && memcmp(key.bytes, from.bytes, prefix_len) == 0) {
		r = catalog_integrity_del(txn, table, key);
		if (r == 0)
			r = changed(txn, mdb_cursor_del(cursor->mdb, 0));
		if (r == 0)
			r = catalog_store_cursor_seek(cursor, from, &key, &value);
	}
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}

int catalog_store_cursor_open(struct catalog_txn *txn, enum catalog_table table,
			      struct catalog_cursor **ret_cursor)
{
	unsigned handle = catalog_store_env_table(txn->store->env, table);
	struct catalog_cursor *cursor = calloc(1, sizeof *cursor);
	int r = 0;

	if (cursor == NULL)
		return -ENOMEM;
	if (handle != CATALOG_STORE_ENV_NO_TABLE) /* one of a later version is empty */
		r = catalog_store_env_code(mdb_cursor_open(txn->mdb, handle, &cursor->mdb));
	if (r != 0) {
		free(cursor);
		return r;
	}
	cursor->txn = txn;
	*ret_cursor = cursor;
	return 0;
}

void catalog_store_cursor_close(struct catalog_cursor *cursor)
{
	if (cursor == NULL)
		return;
	if (cursor->mdb != NULL)
		mdb_cursor_close(cursor->mdb);
	free(cursor);
}

static int move(struct catalog_cursor *cursor, struct catalog_span key, MDB_cursor_op op,
		struct catalog_span *ret_key, struct catalog_span *ret_value)
{
	MDB_val k = to_val(key), v;
	int r = cursor->mdb == NULL
			? -ENOENT
			: catalog_store_env_code(mdb_cursor_get(cursor->mdb, &k, &v, op));

	if (r != 0)
		return r;
	*ret_key = to_span(k);
	*ret_value = to_span(v);
	return 0;
}

int catalog_store_cursor_seek(struct catalog_cursor *cursor, struct catalog_span key,
			      struct catalog_span *ret_key, struct catalog_span *ret_value)
{
	assert(key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	return move(cursor, key, key.len == 0 ? MDB_FIRST : MDB_SET_RANGE, ret_key, ret_value);
}

int catalog_store_cursor_seek_back(struct catalog_cursor *cursor, struct catalog_span key,
				   struct catalog_span *ret_key, struct catalog_span *ret_value)
{
	int r = catalog_store_cursor_seek(cursor, key, ret_key, ret_value);

	if (r == -ENOENT)
		return catalog_store_cursor_last(cursor, ret_key, ret_value);
	if (r != 0 || (ret_key->len == key.len && memcmp(ret_key->bytes, key.bytes, key.len) == 0))
		return r;
	return catalog_store_cursor_prev(cursor, ret_key, ret_value);
}

int catalog_store_cursor_get(struct catalog_cursor *cursor, struct catalog_span key,
			     struct catalog_span *ret_value)
{
	struct catalog_span found;

	assert(key.len > 0);
	assert(key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	return move(cursor, key, MDB_SET, &found, ret_value);
}

int catalog_store_cursor_put(struct catalog_cursor *cursor, struct catalog_span key,
			     struct catalog_span value)
{
	MDB_val k = to_val(key), v = to_val(value);

	assert(cursor->txn->writes);
	assert(key.len > 0);
	assert(key.len <= CATALOG_STORE_KEY_BYTES_MAX);
	return changed(cursor->txn, mdb_cursor_put(cursor->mdb, &k, &v, 0));
}

int catalog_store_cursor_last(struct catalog_cursor *cursor, struct catalog_span *ret_key,
			      struct catalog_span *ret_value)
{
	return move(cursor, (struct catalog_span){NULL, 0}, MDB_LAST, ret_key, ret_value);
}

int catalog_store_cursor_next(struct catalog_cursor *cursor, struct catalog_span *ret_key,
			      struct catalog_span *ret_value)
{
	return move(cursor, (struct catalog_span){NULL, 0}, MDB_NEXT, ret_key, ret_value);
}

int catalog_store_cursor_prev(struct catalog_cursor *cursor, struct catalog_span *ret_key,
			      struct catalog_span *ret_value)
{
	return move(cursor, (struct catalog_span){NULL, 0}, MDB_PREV, ret_key, ret_value);
}
