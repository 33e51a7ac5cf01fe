#include "node/source/store.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/number.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/publish/prefix.h"

#define LOOSENED_MAX 20 /* ids in a result */
#define LOOSENED_S   ((int64_t)30 * 86400)
#define HEAD_BYTES   5          /* of a key: the log and the part */
#define OLD_KEY      "prefixes" /* in the table meta, up to release 0.3.0 */

struct catalog_span node_source_store_key(uint32_t log, enum node_source_part part,
					  const char *name, struct node_source_key *room)
{
	size_t len = strnlen(name, CATALOG_ID_BYTES_MAX);

	*catalog_number_put(room->bytes, log, 4) = (uint8_t)part;
	memcpy(room->bytes + HEAD_BYTES, name, len);
	return (struct catalog_span){room->bytes, HEAD_BYTES + len};
}

int node_source_store_each(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			   const char *after, node_source_store_visit *visit, void *arg)
{
	struct node_source_key room;
	struct catalog_span key = node_source_store_key(log, part, after, &room), bytes;
	struct catalog_cursor *cursor;
	int r = catalog_store_cursor_open(txn, CATALOG_TABLE_SOURCES, &cursor);

	if (r != 0)
		return r;
	r = catalog_store_cursor_seek(cursor, key, &key, &bytes);
	while (r == 0 && key.len > HEAD_BYTES && key.len <= sizeof room.bytes &&
	       memcmp(key.bytes, room.bytes, HEAD_BYTES) == 0) {
		char name[CATALOG_ID_BYTES_MAX + 1] = "";

		memcpy(name, key.bytes + HEAD_BYTES, key.len - HEAD_BYTES);
		if (strcmp(name, after) != 0)
			r = visit(arg, name, bytes);
		if (r == 0)
			r = catalog_store_cursor_next(cursor, &key, &bytes);
	}
	catalog_store_cursor_close(cursor);
	return r == -ENOENT ? 0 : r;
}

static int decode(struct catalog_span bytes, struct catalog_value **ret_value)
{
	int r = catalog_value_decode(bytes, ret_value);

	return r == 0 || r == -ENOMEM ? r : -EIO;
}

static int get(struct catalog_txn *txn, enum catalog_table table, struct catalog_span key,
	       struct catalog_value **ret_value)
{
	struct catalog_span bytes;
	int r = catalog_store_get(txn, table, key, &bytes);

	*ret_value = NULL;
	if (r == 0)
		r = decode(bytes, ret_value);
	return r == -ENOENT ? 0 : r;
}

int node_source_store_get(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			  const char *name, struct catalog_value **ret_value)
{
	struct node_source_key room;

	return get(txn, CATALOG_TABLE_SOURCES, node_source_store_key(log, part, name, &room),
		   ret_value);
}

int node_source_store_put(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			  const char *name, const struct catalog_value *value)
{
	struct node_source_key room;
	struct catalog_span key = node_source_store_key(log, part, name, &room);
	struct catalog_buffer bytes = {0};
	int r = value != NULL ? catalog_value_encode(value, &bytes)
			      : catalog_store_del(txn, CATALOG_TABLE_SOURCES, key);

	if (r == 0 && value != NULL)
		r = catalog_store_put(txn, CATALOG_TABLE_SOURCES, key, catalog_buffer_span(&bytes));
	catalog_buffer_close(&bytes);
	return r == -ENOENT ? 0 : r;
}

int node_source_store_read(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			   const char *name, struct catalog_span *ret_bytes)
{
	struct node_source_key room;
	int r = catalog_store_get(txn, CATALOG_TABLE_SOURCES,
				  node_source_store_key(log, part, name, &room), ret_bytes);

	if (r != 0)
		*ret_bytes = (struct catalog_span){0};
	return r == -ENOENT ? 0 : r;
}

int node_source_store_write(struct catalog_txn *txn, uint32_t log, enum node_source_part part,
			    const char *name, struct catalog_span bytes)
{
	struct node_source_key room;
	struct catalog_span key = node_source_store_key(log, part, name, &room);
	int r = bytes.len > 0 ? catalog_store_put(txn, CATALOG_TABLE_SOURCES, key, bytes)
			      : catalog_store_del(txn, CATALOG_TABLE_SOURCES, key);

	return r == -ENOENT ? 0 : r;
}

/* Add the recently loosened listings of a result to a list, so that the next run does not hide
 * them. */
static void add_loosened(int *error, const struct catalog_value *result, struct catalog_value *list)
{
	const struct catalog_value *ids = catalog_value_get(result, "loosened_ids");
	int64_t now_s = (int64_t)time(NULL);

	for (size_t i = 0; i < catalog_value_count(ids) && catalog_value_count(list) < LOOSENED_MAX;
	     i++) {
		const struct catalog_value *one = catalog_value_at(ids, i, NULL);
		const char *id = catalog_value_get_text(one, "id");
		int64_t time_s = catalog_value_get_int(one, "time", now_s);
		bool is_wanted = id[0] != '\0' && time_s > now_s - LOOSENED_S;
		struct catalog_value *copy;

		for (size_t k = 0; k < catalog_value_count(list); k++)
			is_wanted &=
				strcmp(id, catalog_value_get_text(catalog_value_at(list, k, NULL),
								  "id")) != 0;
		if (!is_wanted)
			continue;
		copy = catalog_value_clone(one);
		catalog_map_count(&copy, "time", (uint64_t)time_s);
		catalog_map_push(error, list, copy);
	}
}

int node_source_store_result(struct catalog_txn *txn, uint32_t log, const char *name,
			     const struct catalog_value *result)
{
	struct catalog_value *dated = catalog_value_clone(result),
			     *loosened = catalog_value_new_list(), *old;
	int r = node_source_store_get(txn, log, NODE_SOURCE_RESULT, name, &old);
	/* This count accumulates, so that the next result does not hide new waiting rows. */
	uint64_t runs = catalog_value_get_count(old, "waiting_runs") +
			(catalog_value_get_count(result, "waiting_runs") > 0);

	if (runs > 0)
		catalog_map_count(&dated, "waiting_runs", runs);
	/* Refused withdrawals stay pending until a run ends without a problem. */
	if (catalog_value_get(result, "problem") != NULL &&
	    catalog_value_get(old, "pending") != NULL)
		catalog_map_value(&dated, "pending", catalog_value_take(old, "pending"));
	add_loosened(&r, result, loosened);
	add_loosened(&r, old, loosened);
	catalog_value_free(old);
	if (catalog_value_count(loosened) > 0)
		catalog_map_value(&dated, "loosened_ids", loosened);
	else
		catalog_value_free(loosened);
	if (catalog_value_get(result, "time") == NULL)
		catalog_map_count(&dated, "time", (uint64_t)time(NULL));
	if (r == 0)
		r = dated == NULL
			    ? -ENOMEM
			    : node_source_store_put(txn, log, NODE_SOURCE_RESULT, name, dated);
	if (r == 0 && catalog_value_get(result, "counts") != NULL) /* the settings were applied */
		r = node_source_store_put(txn, log, NODE_SOURCE_CHOICES, name, NULL);
	catalog_value_free(dated);
	return r;
}

static struct catalog_span old_key(uint32_t log, struct node_source_key *room)
{
	memcpy(room->bytes, OLD_KEY, sizeof OLD_KEY);
	(void)catalog_number_put(room->bytes + strlen(OLD_KEY), log, 4);
	return (struct catalog_span){room->bytes, strlen(OLD_KEY) + 4};
}

static int add_prefix(struct catalog_value *all, const char *prefix)
{
	struct catalog_value *source = catalog_map_new();
	char name[CATALOG_PREFIX_BYTES_MAX + 2];

	(void)snprintf(name, sizeof name, ":%s", prefix);
	catalog_map_text(&source, "name", name);
	catalog_map_text(&source, "kind", "prefix");
	catalog_map_text(&source, "prefix", prefix);
	return catalog_value_set(all, name, source);
}

static int add_settings(void *arg, const char *name, struct catalog_span bytes)
{
	struct catalog_value *settings;
	int r = decode(bytes, &settings);

	return r != 0 ? r : catalog_value_set(arg, name, settings);
}

int node_source_store_load(struct catalog_txn *txn, uint32_t log, struct catalog_value **ret_all)
{
	struct catalog_value *all = catalog_value_new_map(), *old = NULL;
	struct node_source_key room;
	int r = all == NULL ? -ENOMEM : get(txn, CATALOG_TABLE_META, old_key(log, &room), &old);

	for (size_t i = 0; r == 0 && i < catalog_value_count(old); i++) {
		const char *prefix = catalog_value_text(catalog_value_at(old, i, NULL));

		r = prefix != NULL ? add_prefix(all, prefix) : -EIO;
	}
	if (r == 0)
		r = node_source_store_each(txn, log, NODE_SOURCE_SETTINGS, "", add_settings, all);
	if (r == 0)
		r = catalog_map_close(&all, ret_all);
	catalog_value_free(all);
	catalog_value_free(old);
	return r;
}

int node_source_store_prefixes(struct catalog_txn *txn, uint32_t log,
			       struct catalog_value **ret_prefixes)
{
	struct catalog_value *all = NULL, *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : node_source_store_load(txn, log, &all);

	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const char *prefix =
			catalog_value_get_text(catalog_value_at(all, i, NULL), "prefix");

		/* An automatic source has a plain prefix, which can be removed. */
		if (prefix[0] != '\0' &&
		    strcmp(catalog_value_get_text(catalog_value_at(all, i, NULL), "kind"),
			   "automatic") != 0)
			r = catalog_value_append(list, catalog_value_new_string(prefix));
	}
	catalog_value_free(all);
	if (r == 0)
		*ret_prefixes = list;
	else
		catalog_value_free(list);
	return r;
}

int node_source_store_use_prefix(struct catalog_txn *txn, uint32_t log, const char *prefix,
				 bool is_used)
{
	struct catalog_value *all = NULL;
	struct node_source_key room;
	int r = node_source_store_load(txn, log, &all);
	size_t count = catalog_value_count(all);

	if (r == 0 && is_used)
		r = add_prefix(all, prefix);
	if (r != 0 || (is_used && catalog_value_count(all) == count)) {
		catalog_value_free(all);
		return r;
	}
	if (is_used && count >= NODE_SOURCE_STORED_MAX)
		r = -E2BIG;
	/* Writing all prefixes also migrates those under the old key. */
	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const char *name;
		const struct catalog_value *source = catalog_value_at(all, i, &name);

		if (name[0] == ':')
			r = node_source_store_put(txn, log, NODE_SOURCE_SETTINGS, name,
						  is_used || strcmp(name + 1, prefix) != 0 ? source
											   : NULL);
	}
	if (r == 0 && !is_used)
		r = catalog_store_del(txn, CATALOG_TABLE_META, old_key(log, &room));
	catalog_value_free(all);
	return r == -ENOENT ? 0 : r;
}
