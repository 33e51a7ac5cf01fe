#include "catalog/search/index/default_place.h"

#include <endian.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/stored.h"
#include "catalog/search/index/derive.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/subscriber.h"

#define KEY_BYTES  5
#define CODE_BYTES 2 /* zeros for no default */
#define NO_PASS    UINT64_MAX

struct record {
	char code[CODE_BYTES + 1];
	uint64_t next; /* the entry at which the pass continues */
};

static struct catalog_span key_of(uint8_t bytes[KEY_BYTES], uint32_t log)
{
	log = htobe32(log);
	bytes[0] = 'p';
	memcpy(bytes + 1, &log, sizeof log);
	return (struct catalog_span){bytes, KEY_BYTES};
}

static int get_record(struct catalog_txn *txn, uint32_t log, struct record *ret_record)
{
	uint8_t key[KEY_BYTES];
	uint64_t next = NO_PASS;
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, key_of(key, log), &value);

	if (r != 0 || (value.len != CODE_BYTES && value.len != CODE_BYTES + sizeof next))
		return r != 0 ? r : -EIO;
	memcpy(&next, value.bytes + CODE_BYTES, value.len - CODE_BYTES);
	*ret_record = (struct record){{(char)value.bytes[0], (char)value.bytes[1]}, le64toh(next)};
	return 0;
}

static int put_record(struct catalog_txn *txn, uint32_t log, const struct record *record)
{
	uint64_t next = htole64(record->next);
	uint8_t key[KEY_BYTES], bytes[CODE_BYTES + sizeof next];
	struct catalog_span value = {bytes, record->next == NO_PASS ? CODE_BYTES : sizeof bytes};

	memcpy(bytes, record->code, CODE_BYTES);
	memcpy(bytes + CODE_BYTES, &next, sizeof next);
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, key_of(key, log), value);
}

/* If the details state another place, take it and restart the pass. */
static int follow_details(struct catalog_txn *txn, uint32_t log, struct record *record)
{
	struct catalog_value *details = NULL;
	int r = catalog_details_read(txn, log, &details);
	const char *code = catalog_value_get_text(details, "place");

	if (strcmp(code, record->code) != 0) {
		*record = (struct record){.next = 0};
		(void)snprintf(record->code, sizeof record->code, "%.2s", code); /* it fits */
	}
	catalog_value_free(details);
	return r;
}

int catalog_index_default_place_get(struct catalog_txn *txn, uint32_t log, char ret_code[3])
{
	struct record record = {0};
	int r = get_record(txn, log, &record);

	if (r == -ENOENT && (r = follow_details(txn, log, &record)) == 0) {
		record.next = NO_PASS;
		r = put_record(txn, log, &record);
	}
	memcpy(ret_code, record.code, sizeof record.code);
	return r;
}

/* Reindex a listing if it names no place. */
static int redo(struct catalog_txn *txn, struct catalog_index_batch *batch,
		const struct catalog_member *member, uint64_t index)
{
	struct catalog_index_derive_places places = {0};
	struct catalog_value *listing = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;
	int r = catalog_log_read(txn, member->index, index, &bytes);

	if (r == 0 && (r = catalog_entry_decode(catalog_buffer_span(&bytes), &entry)) == 0 &&
	    (r = catalog_stored_decode(entry.body, CATALOG_LISTING_KNOWN_KEYS, &listing)) == 0)
		catalog_index_derive_places(listing, member->country, NULL, &places);
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	if (places.is_silent && (r = catalog_index_batch_remove(batch, member->index, index)) == 0)
		r = catalog_index_subscriber_add_stored(txn, batch, member, index);
	return r == -ENOENT || r == -EBADMSG || r == -E2BIG ? 0 : r;
}

static int advance(struct catalog_txn *txn, void *arg)
{
	const struct catalog_member *member = *(const struct catalog_member **)arg;
	struct catalog_index_batch *batch = NULL;
	struct record record;
	int r = get_record(txn, member->index, &record);

	/* The batch reads the new place from the stored record. */
	if (r != 0 || (r = follow_details(txn, member->index, &record)) != 0 ||
	    (r = put_record(txn, member->index, &record)) != 0)
		return r == -ENOENT ? 0 : r;
	r = catalog_index_batch_new(txn, &batch);
	for (size_t n = 0; r == 0 && n < CATALOG_INDEX_DEFAULT_PLACE_STEP; n++)
		if ((r = catalog_index_entry_next(txn, member->index, &record.next)) == 0)
			r = redo(txn, batch, member, record.next++);
	if (r == -ENOENT)
		record.next = NO_PASS;
	if (r == 0 || r == -ENOENT)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r != 0 ? r : put_record(txn, member->index, &record);
}

int catalog_index_default_place_step(struct catalog_store *store,
				     const struct catalog_charter *charter, size_t *turn)
{
	size_t count = catalog_charter_member_count(charter);
	const struct catalog_member *member = NULL;
	struct record record = {.next = NO_PASS};
	struct catalog_txn *txn;
	bool is_readable = false;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_index_is_readable(txn, &is_readable);
	for (size_t i = 0; r == 0 && is_readable && record.next == NO_PASS && i < count; i++) {
		member = catalog_charter_member_at(charter, (*turn)++ % count);
		r = get_record(txn, member->index, &record);
		r = r == 0 ? follow_details(txn, member->index, &record) : r == -ENOENT ? 0 : r;
	}
	catalog_store_end(txn);
	if (r != 0 || record.next == NO_PASS)
		return r;
	r = catalog_store_write(store, advance, &member);
	return r != 0 ? r : 1;
}
