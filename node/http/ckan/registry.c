/* node/http/ckan/registry.c - rows in the order of their first coming, and three tables that find
 * them. A table is never told that a row has another key now: it finds the row, sees that the key
 * is another, and looks on.  What is left behind so goes when the table grows. */
#include "node/http/ckan/registry.h"

#include <assert.h>
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/ledger/log/arrival.h"
#include "catalog/ledger/log/log.h"
#include "node/answer/display.h"

#define STEP_ENTRIES ((size_t)1 << 20) /* looked at in one step of the walk */
#define VERSIONS_MAX 64                /* of one listing, to find its first */
#define ROOM_START   1024

enum { BY_UUID, BY_NAME, BY_ENTRY, TABLES };

struct table {
	uint32_t *places; /* 1 + row; 0: free */
	size_t room, used;
};

struct node_ckan_registry {
	pthread_rwlock_t lock;
	uint64_t place; /* of arrival; all before it is here */
	uint64_t generation, amendment;
	struct node_ckan_registry_row *rows;
	size_t count, room;
	struct catalog_buffer names;
	struct table tables[TABLES];
};

int node_ckan_registry_new(struct node_ckan_registry **ret_registry)
{
	struct node_ckan_registry *registry = calloc(1, sizeof *registry);
	pthread_rwlockattr_t kind;

	if (registry == NULL)
		return -ENOMEM;
	/* None of these fails with what glibc has.  Who writes goes first, or readers that overlap
	 * would keep the registry as it is. */
	(void)pthread_rwlockattr_init(&kind);
	(void)pthread_rwlockattr_setkind_np(&kind, PTHREAD_RWLOCK_PREFER_WRITER_NONRECURSIVE_NP);
	(void)pthread_rwlock_init(&registry->lock, &kind);
	(void)pthread_rwlockattr_destroy(&kind);
	*ret_registry = registry;
	return 0;
}

void node_ckan_registry_free(struct node_ckan_registry *registry)
{
	if (registry == NULL)
		return;
	for (size_t i = 0; i < TABLES; i++)
		free(registry->tables[i].places);
	catalog_buffer_close(&registry->names);
	free(registry->rows);
	(void)pthread_rwlock_destroy(&registry->lock); /* nobody holds it */
	free(registry);
}

/* --- tables ------------------------------------------------------------------------------- */

static uint64_t hash_name(const char *name)
{
	uint64_t hash = UINT64_C(0xcbf29ce484222325); /* FNV-1a */

	for (; *name != '\0'; name++)
		hash = (hash ^ (uint8_t)*name) * UINT64_C(0x100000001b3);
	return hash;
}

static uint64_t hash_uuid(const struct catalog_name_uuid *uuid)
{
	uint64_t hash;

	memcpy(&hash, uuid->bytes, sizeof hash); /* it is a part of a SHA-1 */
	return hash;
}

static uint64_t hash_entry(uint32_t log, uint64_t index)
{
	uint64_t hash = ((uint64_t)log << 40 ^ index) * UINT64_C(0x9e3779b97f4a7c15);

	return hash ^ hash >> 32;
}

static uint64_t hash_row(const struct node_ckan_registry *registry, size_t table, size_t i)
{
	const struct node_ckan_registry_row *row = &registry->rows[i];

	return table == BY_UUID   ? hash_uuid(&row->uuid)
	       : table == BY_NAME ? hash_name(node_ckan_registry_name(registry, i))
				  : hash_entry(row->log, row->index);
}

static void put(const struct node_ckan_registry *registry, struct table *table, size_t i)
{
	size_t at = hash_row(registry, (size_t)(table - registry->tables), i) & (table->room - 1);

	while (table->places[at] != 0)
		at = (at + 1) & (table->room - 1);
	table->places[at] = (uint32_t)i + 1;
	table->used++;
}

/* Make room for one more.  Returns 0, -ENOMEM. */
static int make_room(struct node_ckan_registry *registry, struct table *table)
{
	size_t room = ROOM_START;
	uint32_t *places;

	if (table->used + 1 <= table->room / 2)
		return 0;
	while (room < 4 * (registry->count + 1))
		room *= 2;
	places = calloc(room, sizeof *places);
	if (places == NULL)
		return -ENOMEM;
	free(table->places);
	*table = (struct table){places, room, 0};
	for (size_t i = 0; i < registry->count; i++)
		put(registry, table, i);
	return 0;
}

/* The next row from *at on that may have a key of this hash; NONE at the end. */
static uint32_t look(const struct table *table, uint64_t hash, size_t *at)
{
	uint32_t place;

	if (table->room == 0)
		return NODE_CKAN_REGISTRY_NONE;
	place = table->places[(hash + (*at)++) & (table->room - 1)];
	return place == 0 ? NODE_CKAN_REGISTRY_NONE : place - 1;
}

static uint32_t find_uuid(const struct node_ckan_registry *registry,
			  const struct catalog_name_uuid *uuid)
{
	size_t at = 0;
	uint32_t i;

	while ((i = look(&registry->tables[BY_UUID], hash_uuid(uuid), &at)) !=
	       NODE_CKAN_REGISTRY_NONE)
		if (memcmp(&registry->rows[i].uuid, uuid, sizeof *uuid) == 0)
			return i;
	return NODE_CKAN_REGISTRY_NONE;
}

/* --- keeping up --------------------------------------------------------------------------- */

/* When the oldest version of a listing that is still known came. */
static int find_created(struct catalog_txn *txn, const struct catalog_arrival *arrival,
			int64_t *ret_time_s)
{
	struct catalog_buffer bytes = {0};
	uint64_t prev = arrival->entry.prev;
	struct catalog_entry entry;
	int r = 0;

	*ret_time_s = arrival->time_s;
	if (arrival->is_moved)
		r = catalog_arrival_stored(txn, arrival->log, arrival->index, ret_time_s);
	for (size_t i = 0; i < VERSIONS_MAX && r == 0 && prev != CATALOG_ENTRY_PREV_NONE; i++) {
		r = catalog_arrival_stored(txn, arrival->log, prev, ret_time_s);
		bytes.len = 0;
		if (r == 0)
			r = catalog_log_read(txn, arrival->log, prev, &bytes);
		if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0)
			r = -EIO;
		if (r == 0)
			prev = entry.prev;
	}
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r;
}

/* Add a row for a listing that has none, with its names. */
static int add(struct node_ckan_registry *registry, const struct catalog_name *name)
{
	int r = 0;

	if (registry->count == registry->room) {
		size_t room = registry->room + registry->room / 2 + ROOM_START;
		struct node_ckan_registry_row *rows =
			reallocarray(registry->rows, room, sizeof *rows);

		if (rows == NULL || room >= NODE_CKAN_REGISTRY_NONE)
			return -ENOMEM;
		registry->rows = rows;
		registry->room = room;
	}
	for (size_t i = 0; i < TABLES && r == 0; i++)
		r = make_room(registry, &registry->tables[i]);
	if (r == 0 && registry->names.len > UINT32_MAX - CATALOG_NAME_SLUG_BYTES)
		r = -ENOMEM;
	registry->rows[registry->count] = (struct node_ckan_registry_row){
		.uuid = name->uuid, .name = (uint32_t)registry->names.len};
	if (r == 0)
		r = catalog_buffer_append(&registry->names, name->slug, strlen(name->slug) + 1);
	if (r != 0)
		return r;
	put(registry, &registry->tables[BY_UUID], registry->count);
	put(registry, &registry->tables[BY_NAME], registry->count);
	registry->count++;
	return 0;
}

static int take(struct node_ckan_registry *registry, struct catalog_txn *txn,
		const struct catalog_charter *charter, const struct catalog_arrival *arrival)
{
	const struct catalog_member *member = catalog_charter_member(charter, arrival->log);
	bool is_put = arrival->entry.kind == CATALOG_ENTRY_PUT;
	struct node_ckan_registry_row *row;
	struct catalog_name name;
	int64_t created_s = 0;
	uint32_t i;
	int r = 0;

	if (member == NULL)
		return 0;
	catalog_name_of(catalog_charter_federation(charter), member->name, arrival->entry.id,
			&name);
	i = find_uuid(registry, &name.uuid);
	if (i == NODE_CKAN_REGISTRY_NONE && !is_put &&
	    arrival->time_s < time(NULL) - NODE_CKAN_REGISTRY_GONE_S)
		return 0;
	if (i != NODE_CKAN_REGISTRY_NONE) {
		r = make_room(registry, &registry->tables[BY_ENTRY]);
		created_s = registry->rows[i].created_s;
	}
	if (r == 0 && created_s == 0 && is_put)
		r = find_created(txn, arrival, &created_s);
	if (r == 0 && i == NODE_CKAN_REGISTRY_NONE) {
		r = add(registry, &name);
		i = (uint32_t)registry->count - 1;
	}
	if (r != 0)
		return r;
	row = &registry->rows[i];
	row->place = arrival->place;
	row->log = arrival->log;
	row->index = arrival->index;
	row->created_s = (uint32_t)created_s;
	row->modified_s = (uint32_t)arrival->time_s;
	row->is_live = is_put && !arrival->is_hidden;
	row->is_hidden = is_put && arrival->is_hidden;
	put(registry, &registry->tables[BY_ENTRY], i);
	return 0;
}

/* Take what has come, up to where the snapshot ends. */
static int catch_up(struct node_ckan_registry *registry, struct catalog_txn *txn,
		    const struct catalog_charter *charter, uint64_t end)
{
	struct catalog_arrival_walk *walk;
	struct catalog_arrival arrival;
	int r = catalog_arrival_walk_open(txn, registry->place, &walk);

	if (r != 0)
		return r;
	while ((r = catalog_arrival_walk_next(walk, STEP_ENTRIES, &arrival)) == 0 || r == -EAGAIN) {
		if (r == 0 && (r = take(registry, txn, charter, &arrival)) != 0)
			break;
		registry->place = catalog_arrival_walk_place(walk);
	}
	catalog_arrival_walk_close(walk);
	if (r != -ENOENT)
		return r;
	registry->place = end;
	return 0;
}

/* Begin anew after an amendment. */
static void empty(struct node_ckan_registry *registry, uint64_t amendment)
{
	for (size_t i = 0; i < TABLES; i++) {
		free(registry->tables[i].places);
		registry->tables[i].places = NULL;
		registry->tables[i].room = registry->tables[i].used = 0;
	}
	registry->names.len = 0;
	registry->count = 0;
	registry->place = 0;
	registry->amendment = amendment;
	registry->generation++;
}

int node_ckan_registry_begin(struct node_ckan_registry *registry, struct catalog_store *store,
			     const struct catalog_charter *charter, struct catalog_txn **ret_txn)
{
	for (;;) {
		uint64_t amendment = catalog_charter_number(charter);
		struct catalog_txn *txn;
		int64_t newest_s;
		uint64_t end;
		int r = catalog_store_begin(store, &txn);

		if (r != 0)
			return r;
		r = catalog_arrival_end(txn, &end, &newest_s);
		(void)pthread_rwlock_rdlock(&registry->lock); /* not held by this thread */
		if (r == 0 && registry->place == end && registry->amendment == amendment) {
			*ret_txn = txn;
			return 0;
		}
		(void)pthread_rwlock_unlock(&registry->lock);
		if (r == 0) {
			(void)pthread_rwlock_wrlock(&registry->lock);
			if (registry->amendment != amendment)
				empty(registry, amendment);
			if (registry->place < end) /* else another has, with a newer snapshot */
				r = catch_up(registry, txn, charter, end);
			(void)pthread_rwlock_unlock(&registry->lock);
		}
		catalog_store_end(txn);
		if (r != 0)
			return r;
	}
}

void node_ckan_registry_end(struct node_ckan_registry *registry, struct catalog_txn *txn)
{
	(void)pthread_rwlock_unlock(&registry->lock);
	catalog_store_end(txn);
}

/* --- reading ------------------------------------------------------------------------------ */

size_t node_ckan_registry_count(const struct node_ckan_registry *registry)
{
	return registry->count;
}

const struct node_ckan_registry_row *
node_ckan_registry_row(const struct node_ckan_registry *registry, size_t i)
{
	assert(i < registry->count);
	return &registry->rows[i];
}

const char *node_ckan_registry_name(const struct node_ckan_registry *registry, size_t i)
{
	return (const char *)registry->names.bytes + registry->rows[i].name;
}

uint64_t node_ckan_registry_generation(const struct node_ckan_registry *registry)
{
	return registry->generation;
}

uint64_t node_ckan_registry_place(const struct node_ckan_registry *registry)
{
	return registry->place;
}

static uint32_t if_live(const struct node_ckan_registry *registry, uint32_t i)
{
	return i != NODE_CKAN_REGISTRY_NONE && registry->rows[i].is_live ? i
									 : NODE_CKAN_REGISTRY_NONE;
}

static uint32_t find_name(const struct node_ckan_registry *registry, const char *name)
{
	size_t at = 0;
	uint32_t i;

	while ((i = look(&registry->tables[BY_NAME], hash_name(name), &at)) !=
	       NODE_CKAN_REGISTRY_NONE)
		if (strcmp(node_ckan_registry_name(registry, i), name) == 0)
			return i;
	return NODE_CKAN_REGISTRY_NONE;
}

int node_ckan_registry_find(const struct node_ckan_registry *registry, struct catalog_txn *txn,
			    const char *name, uint32_t *ret_row, struct node_error *ret_error)
{
	struct catalog_name_uuid uuid;
	uint32_t i = catalog_name_uuid_read(name, &uuid) == 0 ? find_uuid(registry, &uuid)
							      : find_name(registry, name);
	int r = 0;

	if (i != NODE_CKAN_REGISTRY_NONE && registry->rows[i].is_hidden)
		r = node_display_check_entry(txn, registry->rows[i].log, registry->rows[i].index,
					     ret_error);
	if (r != 0)
		return r;
	*ret_row = if_live(registry, i);
	return *ret_row != NODE_CKAN_REGISTRY_NONE ? 0 : -ENOENT;
}

uint32_t node_ckan_registry_find_entry(const struct node_ckan_registry *registry, uint32_t log,
				       uint64_t index)
{
	size_t at = 0;
	uint32_t i;

	while ((i = look(&registry->tables[BY_ENTRY], hash_entry(log, index), &at)) !=
	       NODE_CKAN_REGISTRY_NONE)
		if (registry->rows[i].log == log && registry->rows[i].index == index)
			return if_live(registry, i);
	return NODE_CKAN_REGISTRY_NONE;
}
