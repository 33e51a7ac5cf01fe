#include "node/source/migrate.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "node/source/erased.h"
#include "node/source/index.h"
#include "node/source/row.h"

static const struct catalog_span mark = {(const uint8_t *)"", 1};

struct migration {
	struct catalog_txn *from, *to;
	uint32_t log;
	enum node_source_part part;
	struct catalog_buffer scratch, queue;
	struct node_source_migrated counts;
};

/* Visit one part of every log. */
static int each(struct migration *migration, enum node_source_part part,
		node_source_store_visit *visit)
{
	struct catalog_cursor *cursor = NULL;
	int r = catalog_store_cursor_open(migration->from, CATALOG_TABLE_SOURCES, &cursor);

	migration->part = part;
	for (uint64_t log = 0; r == 0 && log <= UINT32_MAX; log = (uint64_t)migration->log + 1) {
		struct node_source_key room;
		struct catalog_span key = node_source_store_key((uint32_t)log, part, "", &room),
				    bytes;

		r = catalog_store_cursor_seek(cursor, key, &key, &bytes);
		if (r != 0 || key.len < sizeof migration->log)
			break;
		migration->log = (uint32_t)catalog_number_get(key.bytes, sizeof migration->log);
		r = node_source_store_each(migration->from, migration->log, part, "", visit,
					   migration);
	}
	catalog_store_cursor_close(cursor);
	catalog_buffer_close(&migration->scratch);
	catalog_buffer_close(&migration->queue);
	return r == -ENOENT ? 0 : r;
}

static int index_row(void *arg, const char *id, struct catalog_span bytes)
{
	struct migration *migration = arg;
	struct node_source_row row;
	int r;

	migration->scratch.len = 0;
	r = catalog_buffer_append(&migration->scratch, bytes.bytes, bytes.len);
	bytes = catalog_buffer_span(&migration->scratch);
	if (r == 0)
		r = node_source_row_decode(&bytes, &row);
	return r != 0 ? r
		      : node_index_update(migration->to, migration->log, id,
					  (struct catalog_span){0}, row.versions[0].base);
}

int node_source_migrate_index(struct catalog_txn *txn)
{
	struct catalog_span done;
	int r = node_source_store_read(txn, 0, NODE_SOURCE_INDEXED, "rows", &done);

	if (r != 0 || done.len > 0)
		return r;
	r = each(&(struct migration){.from = txn, .to = txn}, NODE_SOURCE_ROW, index_row);
	return r != 0 ? r : node_source_store_write(txn, 0, NODE_SOURCE_INDEXED, "rows", mark);
}

static int copy_salt(void *arg, const char *name, struct catalog_span bytes)
{
	const struct migration *migration = arg;
	struct catalog_value *settings = NULL;
	int r = 0;

	if (migration->part == NODE_SOURCE_SETTINGS) {
		r = catalog_value_decode(bytes, &settings);
		name = catalog_value_get_text(settings, "salt");
	}
	if (name[0] != '\0')
		r = node_source_store_write(migration->to, migration->log, NODE_SOURCE_SALT, name,
					    mark);
	catalog_value_free(settings);
	return r;
}

static int copy_erasure(void *arg, const char *id, struct catalog_span bytes)
{
	struct migration *migration = arg;
	struct catalog_span old;
	int r = node_source_store_read(migration->to, migration->log, migration->part, id, &old);

	migration->counts.erasures += migration->part == NODE_SOURCE_ERASED_KEYS && old.len == 0;
	return r != 0 ? r
		      : node_erased_merge(migration->to, migration->log, migration->part, id,
					  bytes);
}

static int copy_hold(void *arg, const char *id, struct catalog_span unused)
{
	struct migration *migration = arg;
	struct node_source_state later, restored;
	int r = node_source_row_state(migration->from, migration->log, id, &migration->scratch,
				      &later);

	(void)unused;
	if (r != 0 || later.hold == NODE_SOURCE_NOT_HELD)
		return r;
	r = node_source_row_state(migration->to, migration->log, id, &migration->scratch,
				  &restored);
	if (r != 0 || restored.hold == later.hold ||
	    (restored.hold != NODE_SOURCE_NOT_HELD && restored.hold != NODE_SOURCE_VISIBILITY))
		return r;
	/* The restored log lacks the withdrawal, so the row must hold the id. */
	if (later.hold != NODE_SOURCE_VISIBILITY)
		later.row.hold = NODE_SOURCE_UNTICKED;
	if (restored.index != CATALOG_ENTRY_PREV_NONE && restored.valid.base.len > 0)
		later.row.versions[0].base = restored.valid.base;
	migration->counts.holds++;
	migration->queue.len = 0;
	r = node_source_row_queue(id, &later.row, &migration->queue);
	return r != 0 ? r
		      : node_source_row_store(migration->to, migration->log,
					      catalog_buffer_span(&migration->queue));
}

static int copy_all(struct catalog_txn *txn, void *arg)
{
	static const struct {
		enum node_source_part part;
		node_source_store_visit *copy;
	} parts[] = {
		{NODE_SOURCE_SETTINGS, copy_salt},
		{NODE_SOURCE_SALT, copy_salt},
		{NODE_SOURCE_ERASED_KEYS, copy_erasure},
		{NODE_SOURCE_ERASED_TEXTS, copy_erasure},
		{NODE_SOURCE_ROW, copy_hold},
	};
	struct migration *migration = arg;
	int r = 0;

	migration->to = txn;
	migration->counts = (struct node_source_migrated){0};
	for (size_t i = 0; r == 0 && i < COUNT(parts); i++)
		r = each(migration, parts[i].part, parts[i].copy);
	return r;
}

int node_source_migrate_restrictions(struct catalog_store *replaced, struct catalog_store *restored,
				     struct node_source_migrated *ret_counts)
{
	struct migration migration = {0};
	int r = catalog_store_begin(replaced, &migration.from);

	if (r != 0)
		return r;
	r = catalog_store_write(restored, copy_all, &migration);
	catalog_store_end(migration.from);
	*ret_counts = migration.counts;
	return r;
}
