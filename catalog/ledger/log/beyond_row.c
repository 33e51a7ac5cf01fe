#include "catalog/ledger/log/beyond_row.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/base/number.h"

#define KEY_BYTES  (4 + 8 + 8 + 8)
#define HEAD_BYTES (8 + 8 + 32 + 8 + 4 + 4)

static struct catalog_span key_of(const struct catalog_beyond_row *row, uint8_t key[KEY_BYTES])
{
	catalog_number_put(key, row->log, 4);
	catalog_number_put(key + 4, row->from, 8);
	catalog_number_put(key + 12, row->size, 8);
	memcpy(key + 20, row->mark.bytes, sizeof row->mark.bytes);
	return (struct catalog_span){key, KEY_BYTES};
}

/* A checkpoint's text is all that is signed of it; its signatures may come and go. */
int catalog_beyond_row_mark(struct catalog_span note, struct catalog_beyond_mark *ret_mark)
{
	struct catalog_span text, signatures;
	struct catalog_hash hash;

	if (catalog_note_split(note, &text, &signatures) != 0)
		return -EBADMSG;
	catalog_hash_of(text.bytes, text.len, &hash);
	memcpy(ret_mark->bytes, hash.bytes, sizeof ret_mark->bytes);
	return 0;
}

int catalog_beyond_row_put_of(const struct catalog_hash *thing, uint64_t index,
			      struct catalog_buffer *puts)
{
	uint8_t put[CATALOG_BEYOND_ROW_PUT_BYTES];

	memcpy(put, thing->bytes, 8);
	catalog_number_put(put + 8, index, 8);
	return catalog_buffer_append(puts, put, sizeof put);
}

/* After routine rotations, several keys have signed the same tree, and a change of branch can make
 * any of them valid again.  Copies with different signatures differ in the mark's last byte. */
static int choose_key(struct catalog_txn *txn, const struct catalog_beyond_row *row,
		      uint8_t key[KEY_BYTES])
{
	struct catalog_span candidate = key_of(row, key), stored, text, signatures, first;

	if (catalog_note_split(row->note, &text, &signatures) != 0 ||
	    catalog_note_line(&signatures, &first) != 0)
		return 0;
	for (unsigned i = 0; i < UINT8_MAX; i++, key[KEY_BYTES - 1]++) {
		int r = catalog_store_get(txn, CATALOG_TABLE_BEYOND, candidate, &stored);

		if (r != 0 || memmem(stored.bytes, stored.len, first.bytes, first.len) != NULL)
			return r == -ENOENT ? 0 : r;
	}
	return 0;
}

int catalog_beyond_row_keep(struct catalog_txn *txn, const struct catalog_beyond_row *row)
{
	uint8_t key[KEY_BYTES], head[HEAD_BYTES];
	struct catalog_buffer value = {0};
	int r;

	catalog_number_put(head, row->cause.time_s < 0 ? 0 : (uint64_t)row->cause.time_s, 8);
	catalog_number_put(head + 8, row->cause.number, 8);
	memcpy(head + 16, row->cause.hash.bytes, 32);
	catalog_number_put(head + 48, row->to, 8);
	catalog_number_put(head + 56, row->puts.len, 4);
	catalog_number_put(head + 60, row->note.len, 4);
	if ((r = catalog_buffer_append(&value, head, sizeof head)) == 0 &&
	    (r = catalog_buffer_append(&value, row->puts.bytes, row->puts.len)) == 0 &&
	    (r = catalog_buffer_append(&value, row->note.bytes, row->note.len)) == 0 &&
	    (r = catalog_buffer_append(&value, row->chunk.bytes, row->chunk.len)) == 0 &&
	    (r = choose_key(txn, row, key)) == 0)
		r = catalog_store_put(txn, CATALOG_TABLE_BEYOND, (struct catalog_span){key, KEY_BYTES},
				      catalog_buffer_span(&value));
	catalog_buffer_close(&value);
	return r;
}

int catalog_beyond_row_drop(struct catalog_txn *txn, const struct catalog_beyond_row *row)
{
	uint8_t key[KEY_BYTES];
	int r = catalog_store_del(txn, CATALOG_TABLE_BEYOND, key_of(row, key));

	return r == -ENOENT ? 0 : r;
}

/* --- reading ---------------------------------------------------------------------------------- */

/* Of a value that is damaged nothing is believed: the row has no chunk, and is older than all. */
static int decode(struct catalog_span key, struct catalog_span value,
		  struct catalog_beyond_row *ret_row)
{
	struct catalog_beyond_row row = {0};
	size_t puts = 0, note = 0;

	if (key.len != KEY_BYTES)
		return -EIO;
	row.log = (uint32_t)catalog_number_get(key.bytes, 4);
	row.from = row.to = catalog_number_get(key.bytes + 4, 8);
	row.size = catalog_number_get(key.bytes + 12, 8);
	memcpy(row.mark.bytes, key.bytes + 20, sizeof row.mark.bytes);
	if (value.len >= HEAD_BYTES) {
		puts = (size_t)catalog_number_get(value.bytes + 56, 4);
		note = (size_t)catalog_number_get(value.bytes + 60, 4);
	}
	if (value.len < HEAD_BYTES || puts % CATALOG_BEYOND_ROW_PUT_BYTES != 0 ||
	    puts + note > value.len - HEAD_BYTES) {
		*ret_row = row;
		return 0;
	}
	row.cause.time_s = (int64_t)catalog_number_get(value.bytes, 8);
	row.cause.number = catalog_number_get(value.bytes + 8, 8);
	memcpy(row.cause.hash.bytes, value.bytes + 16, 32);
	row.to = catalog_number_get(value.bytes + 48, 8);
	row.puts = (struct catalog_span){value.bytes + HEAD_BYTES, puts};
	row.note = (struct catalog_span){row.puts.bytes + puts, note};
	row.chunk =
		(struct catalog_span){row.note.bytes + note, value.len - HEAD_BYTES - puts - note};
	*ret_row = row;
	return 0;
}

int catalog_beyond_row_next(struct catalog_txn *txn, const struct catalog_beyond_row *after,
			    struct catalog_beyond_row *ret_row)
{
	struct catalog_cursor *cursor;
	struct catalog_span key, value;
	uint8_t bytes[KEY_BYTES];
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_BEYOND, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor, key_of(after, bytes), &key, &value);
	if (r == 0 && key.len == KEY_BYTES && memcmp(key.bytes, bytes, KEY_BYTES) == 0)
		r = catalog_store_cursor_next(cursor, &key, &value);
	if (r == 0)
		r = decode(key, value, ret_row);
	catalog_store_cursor_close(cursor);
	return r;
}

int catalog_beyond_row_is_known(struct catalog_txn *txn, const struct catalog_beyond_row *row,
				bool *ret_is_known)
{
	struct catalog_buffer note = {0};
	struct catalog_beyond_mark mark;
	int r = catalog_log_checkpoint_at(txn, row->log, row->size, &note);

	if (r == 0 || r == -ENOENT)
		*ret_is_known = r == 0 &&
				catalog_beyond_row_mark(catalog_buffer_span(&note), &mark) == 0 &&
				memcmp(&mark, &row->mark, sizeof mark - 1) == 0; /* see choose_key() */
	catalog_buffer_close(&note);
	return r == -ENOENT ? 0 : r;
}

/* --- notes ------------------------------------------------------------------------------------ */

#define NOTES_PREFIX    "revoked"
#define NOTES_KEY_BYTES (sizeof NOTES_PREFIX + 4)
#define NOTES_BYTES     24

static struct catalog_span notes_key(uint32_t log, uint8_t key[NOTES_KEY_BYTES])
{
	memcpy(key, NOTES_PREFIX, sizeof NOTES_PREFIX);
	catalog_number_put(key + sizeof NOTES_PREFIX, log, 4);
	return (struct catalog_span){key, NOTES_KEY_BYTES};
}

int catalog_beyond_row_get_notes(struct catalog_txn *txn, uint32_t log,
				 struct catalog_beyond_notes *ret_notes)
{
	uint8_t key[NOTES_KEY_BYTES];
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_META, notes_key(log, key), &value);

	*ret_notes = (struct catalog_beyond_notes){0};
	if (r == 0 && value.len == NOTES_BYTES)
		*ret_notes = (struct catalog_beyond_notes){catalog_number_get(value.bytes, 8),
							   catalog_number_get(value.bytes + 8, 8),
							   catalog_number_get(value.bytes + 16, 8)};
	return r == -ENOENT ? 0 : r;
}

int catalog_beyond_row_set_notes(struct catalog_txn *txn, uint32_t log,
				 const struct catalog_beyond_notes *notes)
{
	uint8_t key[NOTES_KEY_BYTES], value[NOTES_BYTES];

	catalog_number_put(value, notes->dismissed, 8);
	catalog_number_put(value + 8, notes->lost_amendment, 8);
	catalog_number_put(value + 16, notes->lost_index, 8);
	return catalog_store_put(txn, CATALOG_TABLE_META, notes_key(log, key),
				 (struct catalog_span){value, sizeof value});
}

static int note_loss(struct catalog_txn *txn, const struct catalog_beyond_row *row)
{
	struct catalog_beyond_notes notes;
	int r = catalog_beyond_row_get_notes(txn, row->log, &notes);

	if (r != 0 || row->cause.number < notes.lost_amendment ||
	    (row->cause.number == notes.lost_amendment && row->from <= notes.lost_index))
		return r;
	notes.lost_amendment = row->cause.number;
	notes.lost_index = row->from;
	return catalog_beyond_row_set_notes(txn, row->log, &notes);
}

/* --- forgetting ------------------------------------------------------------------------------- */

/* The first index at which the row puts the thing; UINT64_MAX: at none. */
static uint64_t first_put(const struct catalog_beyond_row *row, const struct catalog_hash *thing)
{
	for (size_t at = 0; at < row->puts.len; at += CATALOG_BEYOND_ROW_PUT_BYTES)
		if (memcmp(row->puts.bytes + at, thing->bytes, 8) == 0)
			return catalog_number_get(row->puts.bytes + at + 8, 8);
	return UINT64_MAX;
}

int catalog_beyond_row_erase(struct catalog_txn *txn, uint32_t log,
			     const struct catalog_hash *thing, uint64_t up_to,
			     const struct catalog_hash *leaf)
{
	struct catalog_beyond_row row = {.log = log};
	int r;

	while ((r = catalog_beyond_row_next(txn, &row, &row)) == 0 && row.log == log) {
		uint64_t index = first_put(&row, thing);
		bool is_later = false;

		if (row.chunk.len > 0 && (index == UINT64_MAX || first_put(&row, leaf) < index))
			continue;
		if (index > up_to && row.chunk.len > 0)
			r = catalog_beyond_row_is_known(txn, &row, &is_later);
		if (r == 0 && !is_later)
			r = note_loss(txn, &row);
		if (r == 0 && !is_later)
			r = catalog_beyond_row_drop(txn, &row);
		if (r != 0)
			return r;
	}
	return r == -ENOENT ? 0 : r;
}

int catalog_beyond_row_expire(struct catalog_txn *txn, int64_t before_s, size_t max,
			      bool (*is_exempt)(const void *arg, uint32_t log), const void *arg,
			      size_t *ret_count)
{
	struct catalog_beyond_row row = {0};
	size_t count = 0;
	int r = 0;

	while (count < max && (r = catalog_beyond_row_next(txn, &row, &row)) == 0) {
		if (row.cause.time_s >= before_s || is_exempt(arg, row.log))
			continue;
		/* If a rival discards a routine rotation, only the old key's copy is valid. */
		r = catalog_rotation_covers(txn, row.log, row.size);
		if (r == 1)
			continue;
		if (r == 0)
			r = catalog_beyond_row_drop(txn, &row);
		if (r != 0)
			return r;
		count++;
	}
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_count = count;
	return 0;
}
