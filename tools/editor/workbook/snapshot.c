/* The spool maps an id to its versions (entry, listing), and a position to (entry, id).  Position
 * keys start with a NUL, so they differ from every id. */
#include "tools/editor/workbook/snapshot.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/number.h"
#include "catalog/base/span.h"
#include "catalog/format/spool/spool.h"
#include "catalog/model/id.h"
#include "catalog/model/stored.h"

#define POSITION_BYTES 8

struct editor_workbook_snapshot {
	struct catalog_reader_spool *spool;
	uint64_t count;
	int64_t newest;
	struct catalog_buffer record;
};

static struct catalog_span position_key(uint64_t position, uint8_t room[POSITION_BYTES])
{
	(void)catalog_number_put(room, position, POSITION_BYTES); /* it fits */
	return (struct catalog_span){room, POSITION_BYTES};
}

/* An editor_listings_visit. */
static int add(void *arg, const char *id, int64_t entry, const struct catalog_value *listing)
{
	struct editor_workbook_snapshot *snapshot = arg;
	struct catalog_buffer *record = &snapshot->record;
	uint8_t key[POSITION_BYTES];
	int r;

	record->len = 0;
	r = catalog_buffer_append(record, &entry, sizeof entry);
	if (r == 0)
		r = catalog_value_encode(listing, record);
	if (r == 0)
		r = catalog_reader_spool_add(snapshot->spool, catalog_span_of(id),
					     catalog_buffer_span(record));
	if (r != 0)
		return r;
	if (entry > snapshot->newest)
		snapshot->newest = entry;
	record->len = sizeof entry;
	r = catalog_buffer_append(record, id, strnlen(id, CATALOG_ID_BYTES_MAX));
	return r != 0 ? r
		      : catalog_reader_spool_add(snapshot->spool,
						 position_key(snapshot->count++, key),
						 catalog_buffer_span(record));
}

int editor_workbook_snapshot_new(struct editor_listings *listings, const char *temporary_dir,
				 struct editor_workbook_snapshot **ret_snapshot,
				 struct node_error *ret_error)
{
	struct editor_workbook_snapshot *snapshot = calloc(1, sizeof *snapshot);
	int r;

	if (snapshot == NULL)
		return -ENOMEM;
	snapshot->newest = EDITOR_ENTRY_NONE;
	r = catalog_reader_spool_new(temporary_dir, &snapshot->spool);
	if (r == 0)
		r = editor_listings_each(listings, add, snapshot, ret_error);
	if (r == 0)
		r = catalog_reader_spool_sort(snapshot->spool);
	if (r != 0) {
		editor_workbook_snapshot_free(snapshot);
		return r;
	}
	*ret_snapshot = snapshot;
	return 0;
}

void editor_workbook_snapshot_free(struct editor_workbook_snapshot *snapshot)
{
	if (snapshot == NULL)
		return;
	catalog_reader_spool_free(snapshot->spool);
	catalog_buffer_close(&snapshot->record);
	free(snapshot);
}

int64_t editor_workbook_snapshot_newest(const struct editor_workbook_snapshot *snapshot)
{
	return snapshot->newest;
}

/* Find the last record under a key.  *ret_rest is borrowed until the next call. */
static int find(struct editor_workbook_snapshot *snapshot, struct catalog_span key,
		int64_t *ret_entry, struct catalog_span *ret_rest)
{
	struct catalog_buffer *record = &snapshot->record;
	struct catalog_span value;
	int r = catalog_reader_spool_seek(snapshot->spool, key);

	record->len = 0;
	while (r == 0 && (r = catalog_reader_spool_next(snapshot->spool, &value)) == 0) {
		record->len = 0;
		r = catalog_buffer_append(record, value.bytes, value.len);
	}
	if (r != -ENOENT || record->len == 0)
		return r;
	memcpy(ret_entry, record->bytes, sizeof *ret_entry);
	*ret_rest = (struct catalog_span){record->bytes + sizeof *ret_entry,
					  record->len - sizeof *ret_entry};
	return 0;
}

int editor_workbook_snapshot_get(struct editor_workbook_snapshot *snapshot, const char *id,
				 struct catalog_value **ret_listing, int64_t *ret_entry)
{
	struct catalog_span bytes;
	int r = find(snapshot, catalog_span_of(id), ret_entry, &bytes);

	return r != 0 ? r : catalog_stored_decode(bytes, CATALOG_LISTING_KNOWN_KEYS, ret_listing);
}

int editor_workbook_snapshot_each(struct editor_workbook_snapshot *snapshot, int64_t after,
				  editor_listings_visit each, void *arg)
{
	int r = 0;

	for (uint64_t i = 0; r == 0 && i < snapshot->count; i++) {
		char id[CATALOG_ID_BYTES_MAX + 1] = "";
		struct catalog_value *listing = NULL;
		uint8_t key[POSITION_BYTES];
		struct catalog_span text;
		int64_t entry, last;

		r = find(snapshot, position_key(i, key), &entry, &text);
		if (r != 0 || entry <= after)
			continue;
		memcpy(id, text.bytes, text.len);
		r = editor_workbook_snapshot_get(snapshot, id, &listing, &last);
		if (r == 0 && last == entry)
			r = each(arg, id, entry, listing);
		catalog_value_free(listing);
	}
	return r;
}
