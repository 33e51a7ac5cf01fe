#include "node/source/migrate.h"

#include <errno.h>

#include "catalog/base/number.h"
#include "node/source/index.h"
#include "node/source/row.h"

static const struct catalog_span mark = {(const uint8_t *)"", 1};

struct migration {
	struct catalog_txn *txn;
	uint32_t log;
	struct catalog_buffer scratch;
};

/* Visit one part of every log. */
static int each(struct migration *migration, enum node_source_part part,
		node_source_store_visit *visit)
{
	struct catalog_cursor *cursor = NULL;
	int r = catalog_store_cursor_open(migration->txn, CATALOG_TABLE_SOURCES, &cursor);

	for (uint64_t log = 0; r == 0 && log <= UINT32_MAX; log = (uint64_t)migration->log + 1) {
		struct node_source_key room;
		struct catalog_span key = node_source_store_key((uint32_t)log, part, "", &room),
				    bytes;

		r = catalog_store_cursor_seek(cursor, key, &key, &bytes);
		if (r != 0 || key.len < sizeof migration->log)
			break;
		migration->log = (uint32_t)catalog_number_get(key.bytes, sizeof migration->log);
		r = node_source_store_each(migration->txn, migration->log, part, "", visit,
					   migration);
	}
	catalog_store_cursor_close(cursor);
	catalog_buffer_close(&migration->scratch);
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
		      : node_index_update(migration->txn, migration->log, id,
					  (struct catalog_span){0}, row.versions[0].base);
}

int node_source_migrate_index(struct catalog_txn *txn)
{
	struct catalog_span done;
	int r = node_source_store_read(txn, 0, NODE_SOURCE_INDEXED, "rows", &done);

	if (r != 0 || done.len > 0)
		return r;
	r = each(&(struct migration){.txn = txn}, NODE_SOURCE_ROW, index_row);
	return r != 0 ? r : node_source_store_write(txn, 0, NODE_SOURCE_INDEXED, "rows", mark);
}
