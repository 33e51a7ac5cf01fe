#include "node/source/index.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/number.h"
#include "node/source/row.h"

#define BUCKET_IDS_MAX 16
#define BUCKET_BYTES   ((size_t)BUCKET_IDS_MAX * (CATALOG_ID_BYTES_MAX + 1))
#define HASH_BYTES     6

enum { SINGLES = 2, BUCKETS = 5 };

struct bucket {
	struct node_source_key room;
	struct catalog_span key, ids; /* each id ends with NUL */
};

struct node_index_likeness node_index_compare(const struct node_base_keys *a,
					      const struct node_base_keys *b)
{
	struct node_index_likeness likeness = {0};

	for (size_t i = NODE_BASE_LINK; i <= NODE_BASE_DESCRIPTION; i++)
		if (a->exact[i] != 0 && b->exact[i] != 0) {
			likeness.same += a->exact[i] == b->exact[i];
			likeness.different += a->exact[i] != b->exact[i];
		}
	return likeness;
}

bool node_index_matches(const struct node_base_keys *a, const struct node_base_keys *b)
{
	struct node_index_likeness likeness = node_index_compare(a, b);

	return likeness.same > likeness.different;
}

static uint64_t pair(uint64_t a, uint64_t b)
{
	return a != 0 && b != 0 ? a + 3 * b : 0;
}

/* The hash of a record's nth bucket, or 0. */
static uint64_t hash_of(const struct node_base_keys *keys, size_t n)
{
	uint64_t title = keys->exact[NODE_BASE_TITLE], link = keys->exact[NODE_BASE_LINK],
		 text = keys->exact[NODE_BASE_DESCRIPTION];
	const uint64_t hashes[BUCKETS] = {title, link, pair(title, link), pair(link, text),
					  pair(title, link == 0 && text == 0 ? title : text)};

	return hashes[n];
}

static int read_bucket(const struct node_index *index, uint64_t hash, struct bucket *bucket)
{
	int r;

	bucket->key = node_source_store_key(index->log, index->part, "", &bucket->room);
	(void)catalog_number_put(bucket->room.bytes + bucket->key.len,
				 hash >> (64 - 8 * HASH_BYTES), HASH_BYTES);
	bucket->key.len += HASH_BYTES;
	r = hash == 0 ? -ENOENT
		      : catalog_store_get(index->txn, CATALOG_TABLE_SOURCES, bucket->key,
					  &bucket->ids);
	if (r != 0)
		bucket->ids.len = 0;
	else if (bucket->ids.len == 0 || bucket->ids.len > BUCKET_BYTES ||
		 bucket->ids.bytes[bucket->ids.len - 1] != '\0')
		return -EIO;
	return r == -ENOENT ? 0 : r;
}

/* Add an id to a bucket, or remove it.  Returns 1 if there is no room. */
static int change(const struct node_index *index, uint64_t hash, const char *id, bool adds)
{
	char ids[BUCKET_BYTES + CATALOG_ID_BYTES_MAX + 1], *end = ids;
	struct bucket bucket;
	size_t count = 0;
	bool has_id = false;
	int r = read_bucket(index, hash, &bucket);

	for (size_t at = 0; r == 0 && at < bucket.ids.len; count++) {
		const char *other = (const char *)bucket.ids.bytes + at;

		if (strcmp(other, id) == 0)
			has_id = true;
		else
			end = stpcpy(end, other) + 1;
		at += strlen(other) + 1;
	}
	if (r != 0 || hash == 0 || has_id == adds)
		return r;
	if (adds && count >= BUCKET_IDS_MAX)
		return 1;
	if (adds)
		end = stpcpy(end, id) + 1;
	if (end == ids)
		return catalog_store_del(index->txn, CATALOG_TABLE_SOURCES, bucket.key);
	return catalog_store_put(index->txn, CATALOG_TABLE_SOURCES, bucket.key,
				 (struct catalog_span){(const uint8_t *)ids, (size_t)(end - ids)});
}

int node_index_add(const struct node_index *index, const char *id,
		   const struct node_base_keys *keys)
{
	for (size_t i = 0, count = SINGLES; i < count; i++) {
		int r = change(index, hash_of(keys, i), id, true);

		if (r < 0)
			return r;
		if (r > 0)
			count = BUCKETS;
	}
	return 0;
}

static int find_id(void *arg, const char *id)
{
	return strcmp(*(const char **)arg, id) == 0;
}

static int each_in(const struct node_index *index, uint64_t hash,
		   int (*visit)(void *arg, const char *id), void *arg)
{
	struct bucket bucket;
	int r = read_bucket(index, hash, &bucket);

	for (size_t at = 0; r == 0 && at < bucket.ids.len;) {
		const char *id = (const char *)bucket.ids.bytes + at;

		r = catalog_id_check(id) == 0 ? visit(arg, id) : -EIO;
		at += strlen(id) + 1;
	}
	return r;
}

/* Whether an id found no room under its title or link, and so is in the buckets of pairs. */
static bool has_overflowed(const struct node_index *index, const char *id,
			   const struct node_base_keys *keys)
{
	for (size_t i = 0; i < SINGLES; i++)
		if (hash_of(keys, i) != 0 && each_in(index, hash_of(keys, i), find_id, &id) != 1)
			return true;
	return false;
}

int node_index_update(struct catalog_txn *txn, uint32_t log, const char *id,
		      struct catalog_span old, struct catalog_span base)
{
	const struct node_index index = {txn, log, NODE_SOURCE_ROW_INDEX};
	struct node_base before = {0}, after = {0};
	bool has_changed = false;
	size_t count;
	int r = 0;

	(void)node_base_decode(old, &before); /* else they stay empty */
	(void)node_base_decode(base, &after);
	count = has_overflowed(&index, id, &before.keys) ? BUCKETS : SINGLES;
	for (size_t i = 0; r == 0 && i < count; i++)
		if (hash_of(&before.keys, i) != hash_of(&after.keys, i)) {
			has_changed = true;
			r = change(&index, hash_of(&before.keys, i), id, false);
		}
	for (size_t i = 0; r == 0 && i < after.former_count; i++) {
		struct node_base_keys former = node_base_former(&after, i);

		r = node_index_add(&index, id, &former);
	}
	return r != 0 || !has_changed ? r : node_index_add(&index, id, &after.keys);
}

int node_index_each(const struct node_index *index, const struct node_base_keys *keys,
		    int (*visit)(void *arg, const char *id), void *arg)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < BUCKETS; i++)
		r = each_in(index, hash_of(keys, i), visit, arg);
	return r;
}

struct census {
	const struct node_index *index;
	const struct node_base_keys *keys;
	unsigned links, descriptions;
};

/* Rows that were never published do not count, or repeated copies would release each other. */
static int count_sharing(void *arg, const char *id)
{
	struct census *census = arg;
	struct node_source_row row;
	struct node_base base;
	int r = node_source_row_get(census->index->txn, census->index->log, id, &row);

	if (r != 0 || row.versions[0].index == CATALOG_ENTRY_PREV_NONE ||
	    node_base_decode(row.versions[0].base, &base) != 0)
		return r == -ENOENT ? 0 : r;
	census->links += base.keys.exact[NODE_BASE_LINK] == census->keys->exact[NODE_BASE_LINK];
	census->descriptions += base.keys.exact[NODE_BASE_DESCRIPTION] ==
				census->keys->exact[NODE_BASE_DESCRIPTION];
	return 0;
}

int node_index_drop_common(const struct node_index *index, struct node_base_keys *keys)
{
	const struct node_base_keys given = *keys;
	int r = 0;

	for (size_t i = 0; r == 0 && i < BUCKETS; i++) {
		struct census census = {.index = index, .keys = &given};

		r = each_in(index, hash_of(&given, i), count_sharing, &census);
		if (census.links >= NODE_BASE_COMMON)
			keys->exact[NODE_BASE_LINK] = 0;
		if (census.descriptions >= NODE_BASE_COMMON)
			keys->exact[NODE_BASE_DESCRIPTION] = 0;
	}
	return r;
}
