/* catalog/search/index/value.c - maps facet values to numbers and back.  Values with consecutive
 * numbers are stored in page-sized groups: a count (u16), the end offsets (u16 each), then the
 * values.  Hash buckets hold pairs of a hash and a number (u32 each).  One bucket is split for
 * every BUCKET new values, so buckets stay small and the table is never rehashed at once (linear
 * hashing). */
#include "catalog/search/index/value.h"

#include <assert.h>
#include <endian.h>
#include <errno.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/number.h"
#include "catalog/search/lists/little_endian.h"
#include "catalog/search/lists/terms.h"

#define GROUP_BYTES 4080 /* an LMDB page without its header */
#define BUCKET      32u
#define ENTRY_BYTES 8
#define KEY_BYTES   6

static_assert(2 + 2 + CATALOG_INDEX_FACET_BYTES_MAX <= GROUP_BYTES, "a value has room in a group");

enum kind { BY_NUMBER = 'V', BY_HASH = 'v', NAMES = 'N' };

static struct catalog_span key_of(uint8_t bytes[KEY_BYTES], enum kind kind,
				  enum catalog_index_facet facet, uint32_t number)
{
	bytes[0] = (uint8_t)kind;
	bytes[1] = (uint8_t)facet;
	number = htobe32(number);
	memcpy(bytes + 2, &number, sizeof number);
	return (struct catalog_span){bytes, KEY_BYTES};
}

/* --- by number -------------------------------------------------------------------------- */

/* Find the last group that starts at or before id.  Returns 0, -ENOENT if there is none yet, -EIO,
 * -ENOMEM. */
static int find_group(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t id,
		      struct catalog_index_value_group *ret_group)
{
	struct catalog_cursor *cursor = NULL;
	uint8_t bytes[KEY_BYTES];
	struct catalog_span key = key_of(bytes, BY_NUMBER, facet, id), found, value;
	uint32_t first;
	size_t count;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_INDEX, &cursor);

	if (r == 0)
		r = catalog_store_cursor_seek_back(cursor, key, &found, &value);
	catalog_store_cursor_close(cursor);
	if (r == 0 && (found.len != KEY_BYTES || memcmp(found.bytes, key.bytes, 2) != 0))
		r = -ENOENT;
	if (r != 0)
		return r;
	memcpy(&first, found.bytes + 2, sizeof first);
	count = value.len >= 2 ? catalog_index_little_endian_u16(value.bytes) : 0;
	if (count == 0 || value.len < 2 + 2 * count)
		return -EIO;
	*ret_group = (struct catalog_index_value_group){
		.first = be32toh(first),
		.count = (uint32_t)count,
		.ends = {value.bytes + 2, 2 * count},
		.values = {value.bytes + 2 + 2 * count, value.len - 2 - 2 * count}};
	return 0;
}

/* Append a value to the last group, or begin another if that is full. */
static int put_in_group(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t id,
			struct catalog_span value)
{
	struct catalog_index_value_group group = {.first = id};
	uint8_t key[KEY_BYTES], bytes[GROUP_BYTES];
	size_t len = 2;
	uint16_t n;
	int r = id == 0 ? 0 : find_group(txn, facet, id, &group);

	if (r != 0 || group.first + group.count != id)
		return r == 0 || r == -ENOENT ? -EIO : r;
	if (2 + group.ends.len + 2 + group.values.len + value.len > GROUP_BYTES)
		group = (struct catalog_index_value_group){.first = id};
	n = htole16((uint16_t)(group.count + 1));
	memcpy(bytes, &n, sizeof n);
	if (group.count > 0)
		memcpy(bytes + len, group.ends.bytes, group.ends.len);
	len += group.ends.len;
	n = htole16((uint16_t)(group.values.len + value.len));
	memcpy(bytes + len, &n, sizeof n);
	len += sizeof n;
	if (group.values.len > 0)
		memcpy(bytes + len, group.values.bytes, group.values.len);
	len += group.values.len;
	memcpy(bytes + len, value.bytes, value.len);
	len += value.len;
	return catalog_store_put(txn, CATALOG_TABLE_INDEX,
				 key_of(key, BY_NUMBER, facet, group.first),
				 (struct catalog_span){bytes, len});
}

int catalog_index_value_get(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t id,
			    struct catalog_index_value_group *group, struct catalog_span *ret_value)
{
	size_t start, end, at;
	int r = 0;

	if (id - group->first >= group->count)
		r = find_group(txn, facet, id, group);
	at = id - group->first;
	if (r != 0 || at >= group->count)
		return r == 0 || r == -ENOENT ? -EIO : r;
	start = at > 0 ? catalog_index_little_endian_u16(group->ends.bytes + 2 * (at - 1)) : 0;
	end = catalog_index_little_endian_u16(group->ends.bytes + 2 * at);
	if (start > end || end > group->values.len)
		return -EIO;
	*ret_value = (struct catalog_span){group->values.bytes + start, end - start};
	return 0;
}

/* --- names of licences ------------------------------------------------------------------ */

static int put_licence(struct catalog_txn *txn, uint32_t id, struct catalog_span value)
{
	char text[CATALOG_INDEX_FACET_BYTES_MAX + 1] = "";
	struct catalog_index_licence names = {0};
	struct catalog_licence licence;
	uint8_t key[KEY_BYTES];

	memcpy(text, value.bytes, value.len);
	if (catalog_licence_read(text, value.len, &licence) == 0)
		memcpy(names.ckan, licence.ckan, strlen(licence.ckan));
	if (catalog_concept_name(text, names.name) != 0 && names.ckan[0] == '\0')
		return 0;
	return catalog_store_put(txn, CATALOG_TABLE_INDEX,
				 key_of(key, NAMES, CATALOG_INDEX_FACET_LICENCE, id),
				 (struct catalog_span){(const uint8_t *)&names, sizeof names});
}

int catalog_index_value_licence(struct catalog_cursor *cursor, uint32_t *id,
				struct catalog_index_licence *ret_licence)
{
	uint8_t bytes[KEY_BYTES];
	struct catalog_span key, row;
	int r = catalog_store_cursor_seek(
		cursor, key_of(bytes, NAMES, CATALOG_INDEX_FACET_LICENCE, *id), &key, &row);

	if (r != 0 || key.len != KEY_BYTES || memcmp(key.bytes, bytes, 2) != 0)
		return r != 0 ? r : -ENOENT;
	if (row.len != sizeof *ret_licence || row.bytes[sizeof ret_licence->name - 1] != 0 ||
	    row.bytes[row.len - 1] != 0)
		return -EIO;
	*id = (uint32_t)catalog_number_get(key.bytes + 2, 4);
	memcpy(ret_licence, row.bytes, row.len);
	return 0;
}

/* --- by hash ---------------------------------------------------------------------------- */

/* The hash has a secret key, so that an attacker cannot slow lookups by filling one bucket. */
static uint32_t hash_of(const struct catalog_index_state *state, struct catalog_span value)
{
	uint8_t key[crypto_shorthash_KEYBYTES] = {0};
	uint64_t hash;

	static_assert(sizeof hash == crypto_shorthash_BYTES, "libsodium's");
	memcpy(key, &state->seed, sizeof state->seed);
	(void)crypto_shorthash((uint8_t *)&hash, value.bytes, value.len, key); /* always 0 */
	return (uint32_t)hash;
}

/* The bucket for a hash among count buckets: its low bits, or one bit fewer if that bucket does not
 * exist yet. */
static uint32_t bucket_of(uint32_t hash, uint32_t count)
{
	uint32_t mask = count > 1 ? UINT32_MAX >> __builtin_clz(count - 1) : 0;

	return (hash & mask) < count ? hash & mask : hash & mask >> 1;
}

static int get_bucket(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t bucket,
		      struct catalog_span *ret_entries)
{
	uint8_t key[KEY_BYTES];
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, key_of(key, BY_HASH, facet, bucket),
				  ret_entries);

	if (r == -ENOENT)
		*ret_entries = (struct catalog_span){NULL, 0};
	if (r == 0 && ret_entries->len % ENTRY_BYTES != 0)
		r = -EIO;
	return r == -ENOENT ? 0 : r;
}

static int put_bucket(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t bucket,
		      const struct catalog_buffer *entries)
{
	uint8_t key[KEY_BYTES];

	return catalog_store_put(txn, CATALOG_TABLE_INDEX, key_of(key, BY_HASH, facet, bucket),
				 catalog_buffer_span(entries));
}

/* Split a bucket: move the entries that belong to the new last bucket, count - 1. */
static int divide(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t count)
{
	uint32_t from = bucket_of(count - 1, count - 1);
	struct catalog_buffer kept = {0}, moved = {0};
	struct catalog_span entries;
	int r = get_bucket(txn, facet, from, &entries);

	for (size_t at = 0; r == 0 && at < entries.len; at += ENTRY_BYTES) {
		bool stays = bucket_of(catalog_index_little_endian_u32(entries.bytes + at),
				       count) == from;

		r = catalog_buffer_append(stays ? &kept : &moved, entries.bytes + at, ENTRY_BYTES);
	}
	if (r == 0)
		r = put_bucket(txn, facet, from, &kept);
	if (r == 0)
		r = put_bucket(txn, facet, count - 1, &moved);
	catalog_buffer_close(&kept);
	catalog_buffer_close(&moved);
	return r;
}

static int put_hash(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t bucket,
		    uint32_t hash, uint32_t id)
{
	uint32_t entry[] = {htole32(hash), htole32(id)};
	struct catalog_buffer bytes = {0};
	struct catalog_span entries;
	int r = get_bucket(txn, facet, bucket, &entries);

	static_assert(sizeof entry == ENTRY_BYTES, "a hash and a number");
	if (r == 0 && (r = catalog_buffer_append(&bytes, entries.bytes, entries.len)) == 0 &&
	    (r = catalog_buffer_append(&bytes, entry, sizeof entry)) == 0)
		r = put_bucket(txn, facet, bucket, &bytes);
	catalog_buffer_close(&bytes);
	return r;
}

/* Look up a value in the bucket for its hash. */
static int find(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t bucket,
		uint32_t hash, struct catalog_span value, uint32_t *ret_id)
{
	struct catalog_span entries, known;
	int r = get_bucket(txn, facet, bucket, &entries);

	for (size_t at = 0; r == 0 && at < entries.len; at += ENTRY_BYTES) {
		struct catalog_index_value_group group = {0};

		if (catalog_index_little_endian_u32(entries.bytes + at) != hash)
			continue;
		*ret_id = catalog_index_little_endian_u32(entries.bytes + at + 4);
		r = catalog_index_value_get(txn, facet, *ret_id, &group, &known);
		if (r == 0 && known.len == value.len &&
		    memcmp(known.bytes, value.bytes, value.len) == 0)
			return 0;
	}
	return r == 0 ? -ENOENT : r;
}

int catalog_index_value_find(struct catalog_txn *txn, const struct catalog_index_state *state,
			     enum catalog_index_facet facet, struct catalog_span value,
			     uint32_t *ret_id)
{
	uint32_t hash = hash_of(state, value);

	return find(txn, facet, bucket_of(hash, state->values[facet] / BUCKET + 1), hash, value,
		    ret_id);
}

int catalog_index_value_number(struct catalog_txn *txn, struct catalog_index_state *state,
			       enum catalog_index_facet facet, struct catalog_span value,
			       uint32_t *ret_id)
{
	uint32_t *next = &state->values[facet], id = *next, hash = hash_of(state, value);
	uint32_t buckets = id / BUCKET + 1, bucket = bucket_of(hash, buckets);
	int r = find(txn, facet, bucket, hash, value, ret_id);

	assert(value.len <= CATALOG_INDEX_FACET_BYTES_MAX);
	if (r != -ENOENT)
		return r;
	if (id >= UINT32_C(1) << 31)
		return -ENOSPC;
	if ((r = put_in_group(txn, facet, id, value)) != 0 ||
	    (r = put_hash(txn, facet, bucket, hash, id)) != 0 ||
	    (facet == CATALOG_INDEX_FACET_LICENCE && (r = put_licence(txn, id, value)) != 0))
		return r;
	*ret_id = id;
	(*next)++;
	return *next / BUCKET + 1 > buckets ? divide(txn, facet, buckets + 1) : 0;
}

static int drop_hash(struct catalog_txn *txn, enum catalog_index_facet facet, uint32_t bucket,
		     uint32_t id)
{
	struct catalog_buffer kept = {0};
	struct catalog_span entries;
	int r = get_bucket(txn, facet, bucket, &entries);

	for (size_t at = 0; r == 0 && at < entries.len; at += ENTRY_BYTES)
		if (catalog_index_little_endian_u32(entries.bytes + at + 4) != id)
			r = catalog_buffer_append(&kept, entries.bytes + at, ENTRY_BYTES);
	if (r == 0)
		r = put_bucket(txn, facet, bucket, &kept);
	catalog_buffer_close(&kept);
	return r;
}

int catalog_index_value_drop(struct catalog_txn *txn, const struct catalog_index_state *state,
			     enum catalog_index_facet facet, uint32_t id)
{
	struct catalog_index_value_group group = {0};
	uint8_t key[KEY_BYTES], bytes[GROUP_BYTES];
	struct catalog_span value;
	size_t before, len;
	uint32_t bucket;
	int r = catalog_index_value_get(txn, facet, id, &group, &value);

	if (r != 0 || value.len == 0)
		return r;
	bucket = bucket_of(hash_of(state, value), state->values[facet] / BUCKET + 1);
	before = 2 + (size_t)(value.bytes - group.ends.bytes);
	len = 2 + group.ends.len + group.values.len - value.len;
	if (len > sizeof bytes)
		return -EIO;
	memcpy(bytes, group.ends.bytes - 2, before);
	memcpy(bytes + before, value.bytes + value.len, len - before);
	for (size_t i = id - group.first; i < group.count; i++) {
		uint8_t *at = bytes + 2 + 2 * i;
		uint16_t end = htole16((uint16_t)(catalog_index_little_endian_u16(at) - value.len));

		memcpy(at, &end, sizeof end);
	}
	r = catalog_store_put(txn, CATALOG_TABLE_INDEX, key_of(key, BY_NUMBER, facet, group.first),
			      (struct catalog_span){bytes, len});
	if (r == 0)
		r = catalog_store_del(txn, CATALOG_TABLE_INDEX, key_of(key, NAMES, facet, id));
	return r == 0 || r == -ENOENT ? drop_hash(txn, facet, bucket, id) : r;
}

struct catalog_span catalog_index_value_term(enum catalog_index_facet facet, uint32_t id,
					     uint8_t bytes[CATALOG_INDEX_VALUE_TERM_BYTES])
{
	bytes[0] = CATALOG_INDEX_TERMS_FILTER;
	bytes[1] = (uint8_t)facet;
	id = htobe32(id);
	memcpy(bytes + 2, &id, sizeof id);
	return (struct catalog_span){bytes, CATALOG_INDEX_VALUE_TERM_BYTES};
}
