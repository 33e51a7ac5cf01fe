#include "node/usage/table.h"

#include <errno.h>
#include <fnmatch.h>
#include <limits.h>
#include <pthread.h>
#include <sodium.h>
#include <stdckdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/view.h"
#include "node/home/age.h"
#include "node/home/datadir.h"

#define ROW_BYTES sizeof(struct node_usage_row)

static_assert(ROW_BYTES == 44, "rows are stored without padding");

static int path_of(const char *dir, const char *member, const char *name, char ret_path[PATH_MAX])
{
	int len = snprintf(ret_path, PATH_MAX, "%s/usage/%s/%s", dir, member, name);

	return len < PATH_MAX ? 0 : -ENAMETOOLONG;
}

static int write_file(const char *path, const void *bytes, size_t len)
{
	node_datadir_make_parents(path);
	return node_datadir_write(path, (struct catalog_span){bytes, len}, 0600, NULL);
}

int node_usage_table_node(const char *dir, bool may_create, char ret_node[NODE_USAGE_NODE_BYTES])
{
	uint8_t node[NODE_USAGE_NODE_BYTES / 2];
	struct catalog_buffer bytes = {0};
	char path[PATH_MAX];
	int r = path_of(dir, "", "node.id", path);

	if (r == 0)
		r = node_datadir_read(path, sizeof node, &bytes, NULL);
	if (r == -E2BIG || (r == 0 && bytes.len != sizeof node))
		r = -ENOENT;
	randombytes_buf(node, sizeof node);
	if (r == 0)
		memcpy(node, bytes.bytes, sizeof node);
	else if (r == -ENOENT && may_create)
		r = write_file(path, node, sizeof node);
	catalog_buffer_close(&bytes);
	sodium_bin2hex(ret_node, NODE_USAGE_NODE_BYTES, node, sizeof node);
	return r;
}

int node_usage_table_list(const char *dir, const char *member, const char *pattern,
			  struct node_usage_names *ret_names)
{
	char path[PATH_MAX];
	int count, r = path_of(dir, member, "", path);

	*ret_names = (struct node_usage_names){0};
	if (r != 0)
		return r;
	count = scandir(path, &ret_names->items, NULL, alphasort);
	for (int i = 0; i < count; i++)
		if (fnmatch(pattern, ret_names->items[i]->d_name, FNM_PERIOD) == 0)
			ret_names->items[ret_names->count++] = ret_names->items[i];
		else
			free(ret_names->items[i]);
	return count >= 0 || errno == ENOENT ? 0 : -errno;
}

void node_usage_table_list_close(struct node_usage_names *names)
{
	while (names->count > 0)
		free(names->items[--names->count]);
	free(names->items);
}

int node_usage_table_read(const char *dir, const char *member, const char *name,
			  struct node_usage_rows *rows)
{
	struct catalog_buffer bytes = {0};
	char path[PATH_MAX];
	int r = path_of(dir, member, name, path);

	if (r == 0)
		r = node_datadir_read(path, NODE_USAGE_ROWS_MAX * ROW_BYTES, &bytes, NULL);
	free(rows->items);
	*rows = (struct node_usage_rows){(void *)bytes.bytes, r == 0 ? bytes.len / ROW_BYTES : 0};
	return r == -ENOENT ? 0 : r;
}

static int compare(const void *a, const void *b)
{
	const struct node_usage_row *one = a, *other = b;
	int order = memcmp(&one->record, &other->record, sizeof one->record);

	return order != 0 ? order : (one->month > other->month) - (one->month < other->month);
}

static uint32_t combine(uint32_t old, uint32_t new, enum node_usage_merge how)
{
	uint32_t sum;

	if (how == NODE_USAGE_ADD)
		return ckd_add(&sum, old, new) ? UINT32_MAX : sum;
	return how == NODE_USAGE_HIGHER && old > new ? old : new;
}

int node_usage_table_merge(struct node_usage_rows *into, struct node_usage_rows *rows,
			   enum node_usage_merge how)
{
	size_t room = into->count + rows->count, count = 0;
	struct node_usage_row *items;

	if (rows->count == 0)
		return 0;
	items = calloc(room, ROW_BYTES);
	if (items == NULL)
		return -ENOMEM;
	qsort(rows->items, rows->count, ROW_BYTES, compare);
	for (size_t i = 0, k = 0; i + k < room;) {
		bool is_old = k == rows->count ||
			      (i < into->count && compare(&into->items[i], &rows->items[k]) <= 0);
		const struct node_usage_row *row = is_old ? &into->items[i++] : &rows->items[k++];

		if (count == 0 || compare(&items[count - 1], row) != 0) {
			items[count++] = *row;
			continue;
		}
		items[count - 1].views = combine(items[count - 1].views, row->views, how);
		items[count - 1].clicks = combine(items[count - 1].clicks, row->clicks, how);
	}
	free(into->items);
	*into = (struct node_usage_rows){items, count};
	return 0;
}

enum fate { DROPPED, KEPT, ANONYMOUS };

/* Returns the fate of a listing's rows, -ENOMEM, -EIO. */
static int judge(struct catalog_txn *txn, uint32_t log, const struct catalog_hash *record,
		 enum node_usage_purpose purpose)
{
	struct catalog_buffer bytes = {0};
	struct catalog_view_row row;
	struct catalog_entry entry;
	bool erases = node_usage_table_is_anonymous(record);
	int r = erases ? 0 : catalog_view_get(txn, log, record, &row);

	if (r == 0 && !erases && row.kind == CATALOG_ENTRY_WITHDRAW) {
		r = catalog_log_read(txn, log, row.index, &bytes);
		if (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0)
			r = catalog_entry_erases(entry.kind, entry.body, &erases);
		catalog_buffer_close(&bytes);
	}
	if (r == 0 && erases)
		return purpose == NODE_USAGE_LISTINGS ? DROPPED : ANONYMOUS;
	if (r == 0 && purpose != NODE_USAGE_STORAGE)
		r = catalog_hidden_check_record(txn, log, record, NULL);
	/* A store that is being replicated again does not have all listings yet. */
	if (r == -ENOENT || r == CATALOG_HIDDEN_ERROR)
		return purpose == NODE_USAGE_STORAGE ? KEPT : DROPPED;
	return r == 0 ? KEPT : r;
}

/* Restore the order, and add up the anonymous rows of each month. */
static void add_anonymous(struct node_usage_rows *rows)
{
	size_t count = 1;

	qsort(rows->items, rows->count, ROW_BYTES, compare);
	for (size_t i = 1; i < rows->count; i++) {
		struct node_usage_row *last = &rows->items[count - 1], row = rows->items[i];

		if (compare(last, &row) != 0) {
			rows->items[count++] = row;
			continue;
		}
		last->views = combine(last->views, row.views, NODE_USAGE_ADD);
		last->clicks = combine(last->clicks, row.clicks, NODE_USAGE_ADD);
	}
	rows->count = count;
}

int node_usage_table_filter(struct catalog_txn *txn, uint32_t log, uint32_t first_month,
			    enum node_usage_purpose purpose, struct node_usage_rows *rows)
{
	struct catalog_hash checked = {0};
	bool has_anonymous = false;
	size_t count = 0;
	int r = judge(txn, log, &checked, purpose);

	for (size_t i = 0; r >= 0 && i < rows->count; i++) {
		struct node_usage_row row = rows->items[i];

		if (row.month < first_month)
			continue;
		if (!catalog_hash_equal(&checked, &row.record))
			r = judge(txn, log, &row.record, purpose);
		checked = row.record;
		if (r == ANONYMOUS) {
			row.record = (struct catalog_hash){0};
			has_anonymous = true;
		}
		if (r > DROPPED)
			rows->items[count++] = row;
	}
	rows->count = count;
	if (has_anonymous)
		add_anonymous(rows);
	return r < 0 ? r : 0;
}

int node_usage_table_update(const char *dir, struct catalog_store *store,
			    const struct catalog_member *member, const char *name,
			    struct node_usage_rows *rows, enum node_usage_merge how)
{
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	uint32_t first_month = node_usage_month_now() - (NODE_USAGE_MONTHS - 1);
	struct node_usage_rows all = {0};
	struct catalog_hash before, after;
	struct catalog_txn *txn;
	char path[PATH_MAX];
	int r;

	pthread_mutex_lock(&mutex);
	r = node_usage_table_read(dir, member->name, name, &all);
	catalog_hash_of(all.items, all.count * ROW_BYTES, &before);
	if (r == 0)
		r = node_usage_table_merge(&all, rows, how);
	if (r == 0 && (r = catalog_store_begin(store, &txn)) == 0) {
		bool may_expire = node_age_now(dir, (int64_t)time(NULL)) != 0;

		r = node_usage_table_filter(txn, member->index, may_expire ? first_month : 0,
					    NODE_USAGE_STORAGE, &all);
		while (r == 0 && all.count > NODE_USAGE_ROWS_MAX)
			r = node_usage_table_filter(txn, member->index, ++first_month,
						    NODE_USAGE_STORAGE, &all);
		catalog_store_end(txn);
	}
	catalog_hash_of(all.items, all.count * ROW_BYTES, &after);
	if (r == 0)
		r = path_of(dir, member->name, name, path);
	if (r == 0 && all.count == 0)
		r = unlink(path) == 0 || errno == ENOENT ? 0 : -errno;
	else if (r == 0 && !catalog_hash_equal(&before, &after))
		r = write_file(path, all.items, all.count * ROW_BYTES);
	pthread_mutex_unlock(&mutex);
	free(all.items);
	return r;
}
