/* catalog/search/index/entry.c - the documents of GROUP neighbours are one value: 1 + document (u32) for
 * each, zeros at the end left out.  Nearly every entry is a listing, and a key takes six times as
 * much. */
#include "catalog/search/index/entry.h"

#include <assert.h>
#include <endian.h>
#include <errno.h>
#include <string.h>
#include <sys/param.h>

#define GROUP     64
#define KEY_BYTES 13

static struct catalog_span key_of(uint8_t bytes[KEY_BYTES], uint32_t log, uint64_t index)
{
	uint64_t group = htobe64(index / GROUP);

	log = htobe32(log);
	bytes[0] = 'r';
	memcpy(bytes + 1, &log, sizeof log);
	memcpy(bytes + 5, &group, sizeof group);
	return (struct catalog_span){bytes, KEY_BYTES};
}

/* The numbers of a group; *ret_count is how many there are before the zeros. */
static int group_get(struct catalog_txn *txn, struct catalog_span key, uint32_t ret_numbers[GROUP],
		     size_t *ret_count)
{
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, key, &value);

	memset(ret_numbers, 0, GROUP * sizeof *ret_numbers);
	*ret_count = 0;
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	if (value.len > GROUP * sizeof *ret_numbers || value.len % sizeof *ret_numbers != 0)
		return -EIO;
	memcpy(ret_numbers, value.bytes, value.len);
	*ret_count = value.len / sizeof *ret_numbers;
	return 0;
}

static int change(struct catalog_txn *txn, uint32_t log, uint64_t index, uint32_t number)
{
	uint8_t bytes[KEY_BYTES];
	struct catalog_span key = key_of(bytes, log, index);
	uint32_t numbers[GROUP];
	size_t count, at = index % GROUP;
	int r = group_get(txn, key, numbers, &count);

	if (r != 0)
		return r;
	numbers[at] = htole32(number);
	count = at + 1 > count ? at + 1 : count;
	while (count > 0 && numbers[count - 1] == 0)
		count--;
	if (count == 0)
		return catalog_store_del(txn, CATALOG_TABLE_INDEX, key);
	return catalog_store_put(
		txn, CATALOG_TABLE_INDEX, key,
		(struct catalog_span){(const uint8_t *)numbers, count * sizeof *numbers});
}

int catalog_index_entry_get(struct catalog_txn *txn, uint32_t log, uint64_t index,
			    uint32_t *ret_doc)
{
	uint32_t numbers[GROUP];
	uint8_t bytes[KEY_BYTES];
	size_t count;
	int r = group_get(txn, key_of(bytes, log, index), numbers, &count);

	if (r != 0)
		return r;
	if (numbers[index % GROUP] == 0)
		return -ENOENT;
	*ret_doc = le32toh(numbers[index % GROUP]) - 1;
	return 0;
}

int catalog_index_entry_next(struct catalog_txn *txn, uint32_t log, uint64_t *index)
{
	struct catalog_cursor *cursor = NULL;
	struct catalog_span key, value;
	uint8_t bytes[KEY_BYTES];
	uint64_t group;
	uint32_t doc;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_INDEX, &cursor);

	while (r == 0 && (r = catalog_index_entry_get(txn, log, *index, &doc)) == -ENOENT &&
	       (r = catalog_store_cursor_seek(cursor, key_of(bytes, log, *index), &key, &value)) ==
		       0) {
		if (key.len != KEY_BYTES ||
		    memcmp(key.bytes, bytes, KEY_BYTES - sizeof group) != 0) {
			r = -ENOENT;
			break;
		}
		memcpy(&group, key.bytes + KEY_BYTES - sizeof group, sizeof group);
		*index = MAX(*index + 1, be64toh(group) * GROUP);
	}
	catalog_store_cursor_close(cursor);
	return r;
}

static void read_group(struct catalog_index_entry_reader *reader, uint32_t log, uint64_t index)
{
	uint8_t bytes[KEY_BYTES];
	int r = reader->error;

	if (r == 0 && reader->cursor == NULL)
		r = catalog_store_cursor_open(reader->txn, CATALOG_TABLE_INDEX, &reader->cursor);
	if (r == 0)
		r = catalog_store_cursor_get(reader->cursor, key_of(bytes, log, index),
					     &reader->numbers);
	if (r != 0)
		reader->numbers.len = 0;
	reader->log = log;
	reader->group = index / GROUP;
	reader->error = r == -ENOENT ? 0 : r;
}

uint64_t catalog_index_entry_count(struct catalog_index_entry_reader *reader, uint32_t log,
				   uint64_t index, uint64_t count)
{
	uint64_t indexed = 0;

	for (uint64_t end = index + count; index < end; index += GROUP - index % GROUP) {
		uint64_t stop = index % GROUP + (end - index);
		uint32_t number;

		if (reader->cursor == NULL || reader->log != log || reader->group != index / GROUP)
			read_group(reader, log, index);
		if (stop > reader->numbers.len / sizeof number)
			stop = reader->numbers.len / sizeof number;
		for (size_t at = index % GROUP; at < stop; at++) {
			memcpy(&number, reader->numbers.bytes + at * sizeof number, sizeof number);
			indexed += number != 0;
		}
	}
	return indexed;
}

int catalog_index_entry_put(struct catalog_txn *txn, uint32_t log, uint64_t index, uint32_t doc)
{
	assert(doc <= CATALOG_INDEX_ENTRY_DOC_MAX);
	return change(txn, log, index, doc + 1);
}

int catalog_index_entry_del(struct catalog_txn *txn, uint32_t log, uint64_t index)
{
	return change(txn, log, index, 0);
}
