/* catalog/store/store.h - ordered tables of bytes on disk, in one LMDB environment per node.
 *
 * Threads  one writing transaction at a time (others wait); readers any number up to
 *          CATALOG_STORE_READERS_MAX, each a snapshot, each transaction used by one thread.  A
 *          thread has one transaction at a time: it ends its read before it begins another or
 *          writes.  No read transaction is ever held across a wait for a socket.
 * Process  one store per directory per process.  Another process may open the directory too
 *          (catalog_store_open_to_read()); that one alone writes is what callers see to.
 * Map      grows by itself, between transactions: catalog_store_write() runs its body again after
 *          growing, and growing waits until the reads that are under way have ended.
 * Disk     a write that fails changes nothing that was kept.  All goes on by itself when the disk
 *          does; until then what is there can be read.
 */
#ifndef CATALOG_STORE_STORE_H
#define CATALOG_STORE_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "catalog/base/buffer.h"
#include "catalog/store/codec.h"

#define CATALOG_STORE_SCHEMA        3
#define CATALOG_STORE_KEY_BYTES_MAX 511
#define CATALOG_STORE_READERS_MAX   512

enum catalog_table {
	CATALOG_TABLE_META,    /* text name -> value: schema, incarnation, ... */
	CATALOG_TABLE_LOGS,    /* log u32 -> where the log stands (catalog/ledger/log) */
	CATALOG_TABLE_RUNS,    /* where what is in the next two tables belongs (catalog/runs) */
	CATALOG_TABLE_ENTRIES, /* place u64, part u8 -> packed entry (catalog/store/codec) */
	CATALOG_TABLE_TILES,   /* place u64, part u8 -> a full tile (catalog/tree) */
	CATALOG_TABLE_TREE, /* log u32, level u8 -> the last tile, not yet full; with tile u64 -> a
			       sparse one (catalog/tree) */
	CATALOG_TABLE_CHECKPOINTS, /* log u32, size u64 -> note */
	CATALOG_TABLE_STALE,   /* time u64, log u32, index u64 -> : superseded (catalog/prune) */
	CATALOG_TABLE_BEYOND,  /* what lines took away, for a time (catalog/beyond_row) */
	CATALOG_TABLE_VIEW,    /* log u32, thing hash -> index u64, kind u8 (catalog/view) */
	CATALOG_TABLE_TRIE,    /* log u32, bit u8, prefix -> hash: the trie's larger inner nodes */
	CATALOG_TABLE_CHARTER, /* number u64 -> amendment */
	CATALOG_TABLE_DICTIONARIES, /* id u32 -> zstd dictionary */
	CATALOG_TABLE_ARRIVALS,     /* place u64 -> when entries came (catalog/ledger/log/arrival) */
	CATALOG_TABLE_HIDDEN,       /* hidden listings (catalog/ledger/log/hidden_row.h) */
	CATALOG_TABLE_SPOOL,        /* replacements of logs (catalog/ledger/chunk/spool.h) */
	CATALOG_TABLE_SOURCES,      /* where listings came from (docs/formats.md) */
	CATALOG_TABLE_DOCS,         /* search index: document number -> ... (catalog/search/index) */
	CATALOG_TABLE_POSTINGS,     /* search index: segment u32, term -> postings */
	CATALOG_TABLE_INDEX,        /* search index: everything else */
	CATALOG_TABLE_COUNT
};

struct catalog_store;
struct catalog_subscriber; /* catalog/ledger/log/subscriber.h */
struct catalog_txn;

/* Open or create the store in directory dir, which must exist.  A new store gets incarnation
 * (random, from the caller). The caller owns *ret_store and ends it with catalog_store_close().
 * The subscriber, which is borrowed, follows every change of the logs.  Returns 0, -EINVAL if it is
 * NULL, -ENOENT if there is no such directory, -EPROTONOSUPPORT if a newer fedcat wrote it,
 * -EACCES, -ENOSPC, -ENOMEM, -EBADMSG if it is no store of ours. */
int catalog_store_open(const char *dir, uint64_t incarnation,
		       const struct catalog_subscriber *subscriber,
		       struct catalog_store **ret_store);

/* An empty store that is in memory alone, for whoever reads where there is none yet.  The caller
 * owns *ret_store.  Returns 0, -EINVAL as above, -ENOMEM, -ENOENT without /proc. */
int catalog_store_open_empty(const struct catalog_subscriber *subscriber,
			     struct catalog_store **ret_store);

/* Open a store to read it and no more: nothing waits for its writer.  Where a writer may run,
 * LMDB's own locks are taken, which must be there and writable; where the caller keeps writers out
 * for as long as the store is open, no file is touched, and the directory may be read only.  The
 * caller owns *ret_store.  Returns 0, -ENOENT if there is none, else as catalog_store_open(). */
enum catalog_store_writers { CATALOG_STORE_WRITERS_MAY_RUN, CATALOG_STORE_WRITERS_KEPT_OUT };
int catalog_store_open_to_read(const char *dir, enum catalog_store_writers writers,
			       struct catalog_store **ret_store);

/* Close a store; NULL is allowed.  No transaction is open. */
void catalog_store_close(struct catalog_store *store);

/* Give a copy that is to live on a number of its own, at random: places in the one that it was taken
 * of (catalog/ledger/log/arrival.h) are not its own from then on.  Returns as catalog_store_write(). */
int catalog_store_renew(struct catalog_store *store, uint64_t incarnation);

/* How many bytes are free on the store's disk, for who is not root.  Returns 0, -EIO, ... */
int catalog_store_free_bytes(const struct catalog_store *store, uint64_t *ret_bytes);

/* Write a copy of the store as it is at this moment into the directory dir, which must exist and be
 * empty; writers go on meanwhile.  It is not synchronised to disk.  Returns 0, -ENOSPC, -EACCES,
 * -EIO, ... */
int catalog_store_copy(struct catalog_store *store, const char *dir);

/* The random number that this store got when it was made. */
uint64_t catalog_store_incarnation(const struct catalog_store *store);

/* From now on leave the search index as it is, whatever is written: for a measurement of the rest,
 * in a store that is thrown away.  Told before any other thread uses the store. */
void catalog_store_leave_search(struct catalog_store *store);

/* The store's subscriber; NULL if it is open for reading, or after catalog_store_leave_search(). */
const struct catalog_subscriber *catalog_store_subscriber(const struct catalog_store *store);

/* The search index is made later (catalog/index_later) of logs that lack more than so many entries;
 * 0: of all.  Told as above; CATALOG_STORE_LATER_NEVER at first. */
#define CATALOG_STORE_LATER_NEVER UINT64_MAX
void catalog_store_search_later(struct catalog_store *store, uint64_t entries);
uint64_t catalog_store_later(const struct catalog_store *store);

/* Set whether the store is an archive, which keeps superseded versions even if it has missed the entries
 * that follow them.  Told as above. */
void catalog_store_keep_history(struct catalog_store *store, bool keeps_history);
bool catalog_store_keeps_history(const struct catalog_store *store);

/* What tells the time: seconds since 1970, which never matters but for when entries came
 * (catalog/ledger/log/arrival).  Told as above; without it, catalog_store_now() is 0. */
void catalog_store_use_clock(struct catalog_store *store, int64_t (*now_s)(void));
int64_t catalog_store_now(const struct catalog_store *store);

/* Bytes that the store's pages in use fill on disk, and the part of them that the search index is.
 * Returns 0, -ENOMEM, -EIO. */
int catalog_store_bytes(struct catalog_store *store, uint64_t *ret_total, uint64_t *ret_index);

/* What a module above keeps with the store for as long as that is open: made by the first who asks,
 * ended by catalog_store_close().  There is room for one.  Any thread.  Borrowed; NULL if
 * make_guest gave NULL. */
void *catalog_store_guest(struct catalog_store *store, void *(*make_guest)(void),
			  void (*free_guest)(void *guest));

/* The store that a transaction is of. */
struct catalog_store *catalog_store_of(struct catalog_txn *txn);

/* Begin reading a snapshot; end it with catalog_store_end().  Returns 0, -ENOMEM, -EIO. */
int catalog_store_begin(struct catalog_store *store, struct catalog_txn **ret_txn);
void catalog_store_end(struct catalog_txn *txn);

/* The number of the state that a transaction reads: what was committed later has a higher one. */
uint64_t catalog_store_snapshot(struct catalog_txn *txn);

/* Run body in a write transaction, commit and synchronise to disk: when this returns 0 it is
 * durable.  When body returns non-zero nothing is changed and that is returned.  When the map is
 * full it grows and body runs again, so body must not change anything but the transaction before it
 * returns.  Returns 0, -ENOSPC if the disk is full, -EIO, body's. */
typedef int (*catalog_store_body)(struct catalog_txn *txn, void *arg);
int catalog_store_write(struct catalog_store *store, catalog_store_body body, void *arg);

/* Why the last change could not be kept, as far as the disk is why: 0 if it was kept, and there is
 * room for more.
 * catalog_store_try() changes something first and takes it back, unless somebody is writing or that
 * was kept less than 10 s ago: it waits for the disk, and for nobody else.  now_ms is of a clock that
 * nobody sets.  Both return 0, -ENOSPC, -EROFS, -EACCES, -EIO, ... */
int catalog_store_trouble(const struct catalog_store *store);
int catalog_store_try(struct catalog_store *store, uint64_t now_ms);

/* Bytes that the pages of one table fill.  Returns 0, -EIO. */
int catalog_store_table_bytes(struct catalog_txn *txn, enum catalog_table table,
			      uint64_t *ret_bytes);

/* What the store's values are packed with: this build's dictionary, and every one that the store
 * has used.  Borrowed until the store is closed.  Packing wants no transaction, and is better done
 * before one begins. */
const struct catalog_codec *catalog_store_codec(const struct catalog_store *store);

/* Get a value, borrowed until the transaction's next change or end.  Returns 0, -ENOENT, -EIO. */
int catalog_store_get(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
		      struct catalog_span *ret_value);

/* Put a value (replacing).  Returns 0, -ENOSPC, -EIO: the body then returns that at once. */
int catalog_store_put(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
		      struct catalog_span value);

/* Put a value under a key that is after all others in the table: its pages become full.
 * Returns 0, -ENOSPC, -EIO (also if the key is not the last). */
int catalog_store_append(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
			 struct catalog_span value);

/* As catalog_store_append() if the key is after all others, else as catalog_store_put(): for keys
 * that mostly are. */
int catalog_store_append_or_put(struct catalog_txn *txn, enum catalog_table table,
				struct catalog_span key, struct catalog_span value);

/* Delete a key.  Returns 0, -ENOENT, -ENOSPC, -EIO. */
int catalog_store_del(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key);

/* Delete everything in a table.  Returns 0, -ENOSPC, -EIO. */
int catalog_store_clear(struct catalog_txn *txn, enum catalog_table table);

/* Delete the keys from `from` on that share its first prefix_len bytes.  Returns 0 (also if there
 * is none), -ENOMEM, -ENOSPC, -EIO. */
int catalog_store_del_range(struct catalog_txn *txn, enum catalog_table table,
			    struct catalog_span from, size_t prefix_len);

/* A place in a table.  Open, then seek, then next or prev; close before the transaction ends.
 * Returns 0, -ENOMEM, -EIO. */
struct catalog_cursor;
int catalog_store_cursor_open(struct catalog_txn *txn, enum catalog_table table,
			      struct catalog_cursor **ret_cursor);
void catalog_store_cursor_close(struct catalog_cursor *cursor);
/* First pair whose key is at or after key; last pair whose key is at or before it; the value of
 * just this key; the last pair; the next; the one before.  Spans are borrowed as by get.  Each
 * returns 0, -ENOENT if there is none, -EIO. */
int catalog_store_cursor_seek(struct catalog_cursor *cursor, struct catalog_span key,
			      struct catalog_span *ret_key, struct catalog_span *ret_value);
int catalog_store_cursor_seek_back(struct catalog_cursor *cursor, struct catalog_span key,
				   struct catalog_span *ret_key, struct catalog_span *ret_value);
int catalog_store_cursor_get(struct catalog_cursor *cursor, struct catalog_span key,
			     struct catalog_span *ret_value);
int catalog_store_cursor_last(struct catalog_cursor *cursor, struct catalog_span *ret_key,
			      struct catalog_span *ret_value);
int catalog_store_cursor_next(struct catalog_cursor *cursor, struct catalog_span *ret_key,
			      struct catalog_span *ret_value);
int catalog_store_cursor_prev(struct catalog_cursor *cursor, struct catalog_span *ret_key,
			      struct catalog_span *ret_value);

/* catalog_store_put() with a cursor: less to search where the key is near the one before. */
int catalog_store_cursor_put(struct catalog_cursor *cursor, struct catalog_span key,
			     struct catalog_span value);

#endif
