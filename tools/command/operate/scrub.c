#include "tools/command/operate/scrub.h"

#include <errno.h>

#include "catalog/search/index/index.h"
#include "catalog/search/index/purge.h"
#include "catalog/search/index/subscriber.h"
#include "catalog/upkeep/index_rebuild.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "tools/command/operate/tree.h"

#define STEP_BYTES ((size_t)16 << 20)

struct rows {
	enum catalog_table table;
	struct catalog_cursor *cursor;
	struct catalog_span from, next; /* keys; empty at the start and at the end */
};

static int purge_index(struct catalog_txn *txn, void *arg)
{
	bool *was_due = arg, more;

	*was_due = catalog_index_purge_is_due(txn);
	return *was_due ? catalog_index_purge_step(txn, &more) : 0;
}

static int discard_index(struct catalog_txn *txn, void *arg)
{
	int r = catalog_index_clear(txn);

	(void)arg; /* there is none */
	return r == 0 ? catalog_index_rebuild_ask(txn) : r;
}

static int append_rows(struct catalog_txn *txn, void *arg)
{
	struct rows *rows = arg;
	struct catalog_span value;
	int r = rows->from.len == 0 ? catalog_store_clear(txn, rows->table) : 0;

	if (r == 0)
		r = catalog_store_cursor_seek(rows->cursor, rows->from, &rows->next, &value);
	for (size_t bytes = 0; r == 0 && bytes < STEP_BYTES;) {
		bytes += rows->next.len + value.len;
		r = catalog_store_append(txn, rows->table, rows->next, value);
		if (r != 0)
			return r;
		r = catalog_store_cursor_next(rows->cursor, &rows->next, &value);
	}
	if (r == -ENOENT)
		rows->next.len = 0;
	return r == -ENOENT ? 0 : r;
}

static int copy_rows(struct catalog_store *source, const char *dir)
{
	struct catalog_store *target = NULL;
	struct catalog_txn *txn = NULL;
	int r = catalog_store_open(dir, 0, &catalog_index_subscriber, &target);

	if (r == 0)
		r = catalog_store_begin(source, &txn);
	for (enum catalog_table table = 0; r == 0 && table < CATALOG_TABLE_COUNT; table++) {
		struct rows rows = {.table = table};

		r = catalog_store_cursor_open(txn, table, &rows.cursor);
		while (r == 0 && (r = catalog_store_write(target, append_rows, &rows)) == 0 &&
		       rows.next.len > 0)
			rows.from = rows.next;
		catalog_store_cursor_close(rows.cursor);
	}
	catalog_store_end(txn);
	catalog_store_close(target);
	return r;
}

int tools_scrub_store(const char *dir, struct node_error *ret_error)
{
	char temporary[NODE_DATADIR_PATH_BYTES], from[sizeof temporary], to[sizeof temporary];
	struct catalog_store *store = NULL;
	int r;

	if ((r = node_datadir_path(dir, TOOLS_SCRUB_DIR, temporary, ret_error)) != 0 ||
	    (r = node_datadir_path(temporary, "data.mdb", from, ret_error)) != 0 ||
	    (r = node_datadir_path(dir, "data.mdb", to, ret_error)) != 0)
		return r;
	r = catalog_store_open(dir, 0, &catalog_index_subscriber, &store);
	for (bool was_due = true; r == 0 && was_due;)
		r = catalog_store_write(store, purge_index, &was_due);
	/* An unreadable index must not prevent a backup.  It is rebuilt after a restore. */
	if (store != NULL && (r == -EIO || r == -EPROTONOSUPPORT))
		r = catalog_store_write(store, discard_index, NULL);
	if (r == 0)
		r = node_file_mkdir(temporary, 0700) == 0 ? copy_rows(store, temporary) : -errno;
	catalog_store_close(store);
	if (r == 0)
		r = node_file_move(AT_FDCWD, from, to, NODE_FILE_REPLACE);
	return r == 0 ? tools_tree_remove(dir, TOOLS_SCRUB_DIR, ret_error)
		      : node_error_set(ret_error, r, "cannot remove erased listings from %s: %s",
				       dir, node_error_words(r));
}
