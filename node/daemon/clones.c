#include "node/daemon/clones.h"

#include <errno.h>
#include <sys/param.h>

#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/log.h"
#include "node/hosting/custody.h"

struct record {
	struct node_second_copy watch;
	uint64_t node_end; /* the index after the last node entry that has arrived */
};

/* A member that was admitted after the start has an empty record.  NULL: out of memory. */
static struct record *record_of(struct node_clones *clones, uint32_t index)
{
	const struct record empty = {.watch.since_s = clones->since_s};

	while (clones->logs.len / sizeof empty <= index)
		if (catalog_buffer_append(&clones->logs, &empty, sizeof empty) != 0)
			return NULL;
	return (struct record *)(void *)clones->logs.bytes + index;
}

int node_clones_init(struct node_clones *clones)
{
	for (size_t i = 0; i < catalog_charter_member_count(clones->charter); i++) {
		uint32_t index = catalog_charter_member_at(clones->charter, i)->index;
		struct record *record = record_of(clones, index);
		struct node_second_copy_log log;

		if (record == NULL)
			return -ENOMEM;
		if (node_second_copy_read(clones->store, clones->charter, index, &log) == 0)
			record->watch = (struct node_second_copy){log.size, log.signed_size,
								  clones->since_s};
	}
	return 0;
}

void node_clones_close(struct node_clones *clones)
{
	catalog_buffer_close(&clones->logs);
}

static void find_node_entry(struct catalog_txn *txn, uint32_t index,
			    const struct node_second_copy_log *log, struct record *record)
{
	struct catalog_buffer bytes = {0};
	struct catalog_entry entry;

	for (uint64_t i = MAX(record->watch.size, log->signed_size); i < log->size; i++) {
		bytes.len = 0;
		if (catalog_log_read(txn, index, i, &bytes) == 0 &&
		    catalog_entry_decode(catalog_buffer_span(&bytes), &entry) == 0 &&
		    entry.kind == CATALOG_ENTRY_NODE)
			record->node_end = i + 1;
	}
	catalog_buffer_close(&bytes);
}

bool node_clones_notice(struct node_clones *clones, uint32_t index, int64_t now_s)
{
	const struct catalog_member *member = catalog_charter_member(clones->charter, index);
	struct record *record = record_of(clones, index);
	struct catalog_value *details = NULL;
	struct node_hosting_custody_key kept;
	struct node_second_copy_log log;
	struct catalog_log_status status;
	struct catalog_txn *txn;
	bool is_complete, is_kept, is_foreign;

	if (member == NULL || record == NULL ||
	    node_hosting_custody_read(clones->dir, member->name, &member->key, &kept, NULL) != 0 ||
	    node_second_copy_read(clones->store, clones->charter, index, &log) != 0 ||
	    catalog_store_begin(clones->store, &txn) != 0)
		return false;
	/* If the log has grown since it was read, another call follows. */
	is_complete = catalog_log_status(txn, index, &status) == 0 && status.size == log.size &&
		      status.size >= status.target_size &&
		      catalog_details_read(txn, index, &details) == 0;
	is_kept = is_complete && catalog_details_has_custody(details, &kept.key);
	if (is_kept)
		find_node_entry(txn, index, &log, record);
	catalog_store_end(txn);
	catalog_value_free(details);
	if (!is_complete)
		return false;
	log.cut_off = MAX(log.cut_off, kept.signed_size); /* the file outlasts a lost store */
	is_foreign = node_second_copy_is_foreign(&record->watch, &log, now_s) && is_kept &&
		     record->node_end <= MAX(log.signed_size, log.cut_off);
	if (is_foreign || !is_kept)
		node_second_copy_set_hosted(clones->dir, member->name, is_foreign, now_s);
	return is_foreign;
}
