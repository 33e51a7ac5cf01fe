#include "node/decision/file.h"

#include <errno.h>
#include <stdatomic.h>
#include <string.h>
#include <unistd.h>

#include "catalog/ledger/log/log.h"
#include "node/decision/merge.h"
#include "node/home/datadir.h"
#include "node/home/state.h"

static atomic_int save_error; /* a process serves one node directory */

int node_decision_file_read(const char *dir, const struct catalog_charter *charter,
			    struct node_snapshot *ret_snapshot)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	int r = node_datadir_path(dir, NODE_STATE_DECISIONS, path, NULL);

	*ret_snapshot = (struct node_snapshot){0};
	if (r == 0)
		r = node_datadir_read(path, NODE_SNAPSHOT_BYTES_MAX, &bytes, NULL);
	if (r == 0)
		r = node_snapshot_decode(catalog_buffer_span(&bytes), ret_snapshot);
	if (r == 0 &&
	    !catalog_hash_equal(&ret_snapshot->federation, catalog_charter_federation(charter)))
		r = -ENOENT;
	catalog_buffer_close(&bytes);
	return r;
}

static bool has_entries(struct catalog_store *store, const struct catalog_charter *charter)
{
	struct catalog_log_status log = {0};
	struct catalog_txn *txn = NULL;
	int r = catalog_store_begin(store, &txn);

	for (size_t i = 0; r == 0 && log.size == 0 && i < catalog_charter_member_count(charter);
	     i++)
		r = catalog_log_status(txn, catalog_charter_member_at(charter, i)->index, &log);
	catalog_store_end(txn);
	return r != 0 || log.size > 0;
}

static bool is_saved(const char *dir, const struct catalog_charter *charter,
		     const struct node_snapshot *now)
{
	struct node_snapshot saved;
	bool is_same = node_decision_file_read(dir, charter, &saved) == 0 &&
		       memcmp(&saved.version, &now->version, sizeof saved.version) == 0 &&
		       saved.rows.len == now->rows.len &&
		       (now->rows.len == 0 ||
			memcmp(saved.rows.bytes, now->rows.bytes, now->rows.len) == 0);

	catalog_buffer_close(&saved.rows);
	return is_same;
}

int node_decision_file_save(const char *dir, struct catalog_store *store,
			    const struct catalog_charter *charter)
{
	char path[NODE_DATADIR_PATH_BYTES];
	struct catalog_buffer bytes = {0};
	struct node_snapshot now;
	int r = node_snapshot_take(store, charter, false, &now);

	if (r != 0 || is_saved(dir, charter, &now))
		goto out;
	if (now.version.serial == 0 && now.rows.len == 0 && !has_entries(store, charter))
		now.version.history = catalog_store_incarnation(store);
	now.version.serial++;
	r = catalog_store_write(store, node_snapshot_put_version, &now.version);
	if (r == 0)
		r = node_snapshot_encode(&now, &bytes);
	if (r == 0)
		r = node_datadir_path(dir, NODE_STATE_DECISIONS, path, NULL);
	if (r == 0)
		r = node_datadir_write(path, catalog_buffer_span(&bytes), 0600, NULL);
out:
	catalog_buffer_close(&bytes);
	catalog_buffer_close(&now.rows);
	atomic_store(&save_error, r);
	return r;
}

bool node_decision_file_is_behind(void)
{
	return atomic_load(&save_error) != 0;
}

int node_decision_file_rebuild(const char *dir, struct catalog_store *store,
			       const struct catalog_charter *charter, struct node_error *ret_error)
{
	struct node_snapshot saved;
	struct node_decision_merge merge = {.charter = charter, .other = &saved};
	struct node_snapshot_version version = {0};
	struct catalog_txn *txn = NULL;
	int reading = node_decision_file_read(dir, charter, &saved);
	int r = catalog_store_begin(store, &txn);

	if (r == 0)
		r = node_snapshot_get_version(txn, &version);
	catalog_store_end(txn);
	merge.is_rebuild = version.serial == 0 || version.history != saved.version.history;
	if (r == 0 && reading == 0 && (merge.is_rebuild || version.serial < saved.version.serial))
		r = catalog_store_write(store, node_decision_merge, &merge);
	catalog_buffer_close(&saved.rows);
	catalog_buffer_close(&merge.kept);
	if (r != 0)
		return node_error_set(ret_error, r,
				      "cannot apply %s/" NODE_STATE_DECISIONS " to the store: %s",
				      dir, node_error_words(r));
	if (reading != 0 && reading != -ENOENT && version.serial == 0)
		return node_error_set(
			ret_error, reading,
			"%s/" NODE_STATE_DECISIONS
			" is damaged or unreadable; restore a backup, or remove it to start "
			"without your hiding rules, officers, host list and sources",
			dir);
	return 0;
}

int node_decision_file_check_restore(const char *dir, struct node_error *ret_error)
{
	char path[NODE_DATADIR_PATH_BYTES];

	if (node_datadir_path(dir, NODE_STATE_RESTORING, path, NULL) == 0 &&
	    access(path, F_OK) == 0)
		return node_error_set(ret_error, -EPERM,
				      "a restore to %s has not finished; repeat 'fedcat restore'",
				      dir);
	return 0;
}

int node_decision_file_open(const char *dir, struct catalog_store *store,
			    const struct catalog_charter *charter, struct node_error *ret_error)
{
	int r = node_decision_file_rebuild(dir, store, charter, ret_error);

	if (r == 0) /* a node must start on a full disk; node/disk_health retries */
		(void)node_decision_file_save(dir, store, charter);
	return r;
}
