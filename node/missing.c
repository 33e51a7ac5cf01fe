#include "node/missing.h"

#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/log/erased.h"
#include "catalog/model/id.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/ledger/log/view.h"

struct node_missing {
	struct catalog_store *store;
	uint32_t log;
	uint64_t size;
	uint8_t *seen; /* a bit for each entry */
	const char *prefix;
	struct catalog_value *prefixes; /* of all sources */
	/* Where node_missing_next() is. */
	bool begun;
	struct catalog_hash thing; /* the last one looked at */
	struct catalog_buffer bytes;
};

int node_missing_new(struct catalog_store *store, uint32_t log, uint64_t size, const char *prefix,
		     struct node_missing **ret_missing)
{
	struct node_missing *missing = calloc(1, sizeof *missing);
	struct catalog_txn *txn;
	int r;

	if (missing == NULL)
		return -ENOMEM;
	missing->store = store;
	missing->log = log;
	missing->size = size;
	missing->prefix = prefix;
	missing->seen = calloc((size_t)(size / 8 + 1), 1);
	r = missing->seen == NULL ? -ENOMEM : catalog_store_begin(store, &txn);
	if (r == 0) {
		r = catalog_prefix_load(txn, log, &missing->prefixes);
		catalog_store_end(txn);
	}
	if (r != 0) {
		node_missing_free(missing);
		return r;
	}
	*ret_missing = missing;
	return 0;
}

void node_missing_free(struct node_missing *missing)
{
	if (missing == NULL)
		return;
	catalog_buffer_close(&missing->bytes);
	catalog_value_free(missing->prefixes);
	free(missing->seen);
	free(missing);
}

void node_missing_seen(struct node_missing *missing, uint64_t index)
{
	if (index < missing->size)
		missing->seen[index / 8] |= (uint8_t)(1u << index % 8);
}

static bool is_unseen(const struct node_missing *missing, uint64_t index)
{
	return index < missing->size && (missing->seen[index / 8] >> index % 8 & 1) == 0;
}

/* The id of what the entry at index is about. */
static int read_id(struct node_missing *missing, struct catalog_txn *txn, uint64_t index,
		   char ret_id[CATALOG_ID_BYTES_MAX + 1])
{
	struct catalog_erased erased;
	struct catalog_entry entry;
	int r;

	missing->bytes.len = 0;
	r = catalog_log_read(txn, missing->log, index, &missing->bytes);
	if (r == -ENOENT && catalog_erased_get(txn, missing->log, index, &erased) == 0) {
		memcpy(ret_id, erased.id, sizeof erased.id);
		return 0;
	}
	if (r != 0 || catalog_entry_decode(catalog_buffer_span(&missing->bytes), &entry) != 0)
		return r == -ENOMEM ? r : -EIO; /* the view named it */
	memcpy(ret_id, entry.id, sizeof entry.id);
	return 0;
}

/* Whether a listing that was not seen is of this run's source. */
static int check_source(struct node_missing *missing, struct catalog_txn *txn, uint64_t index,
			bool *ret_ours)
{
	char id[CATALOG_ID_BYTES_MAX + 1];
	int r = 0;

	*ret_ours = true;
	if (missing->prefix[0] == '\0' && catalog_value_count(missing->prefixes) == 0)
		return 0; /* there is only one */
	r = read_id(missing, txn, index, id);
	if (r == 0)
		*ret_ours = catalog_prefix_owns(missing->prefixes, missing->prefix, id);
	return r;
}

struct counting {
	struct node_missing *missing;
	struct catalog_txn *txn;
	uint64_t count, others;
};

static int count_one(void *arg, uint64_t index, const struct catalog_hash *thing)
{
	struct counting *counting = arg;
	bool is_ours = false;
	int r;

	(void)thing; /* the bit is the entry's */
	if (!is_unseen(counting->missing, index))
		return 0;
	r = check_source(counting->missing, counting->txn, index, &is_ours);
	counting->count += r == 0 && is_ours;
	counting->others += r == 0 && !is_ours;
	return r;
}

int node_missing_count(struct node_missing *missing, uint64_t *ret_count, uint64_t *ret_others)
{
	struct counting counting = {.missing = missing};
	int r = catalog_store_begin(missing->store, &counting.txn);

	if (r != 0)
		return r;
	r = catalog_log_current(counting.txn, missing->log, count_one, &counting);
	catalog_store_end(counting.txn);
	if (r == 0) {
		*ret_count = counting.count;
		*ret_others = counting.others;
	}
	return r;
}

int node_missing_next(struct node_missing *missing,
		      char ret_ids[NODE_MISSING_AT_ONCE][CATALOG_ID_BYTES_MAX + 1],
		      size_t *ret_count)
{
	struct catalog_cursor *cursor = NULL;
	struct catalog_view_row row;
	struct catalog_txn *txn;
	size_t count = 0;
	int r = catalog_store_begin(missing->store, &txn);

	if (r != 0)
		return r;
	r = catalog_store_cursor_open(txn, CATALOG_TABLE_VIEW, &cursor);
	while (r == 0 && count < NODE_MISSING_AT_ONCE) {
		r = catalog_view_next(cursor, missing->log, missing->begun ? &missing->thing : NULL,
				      &row);
		if (r != 0)
			break;
		missing->thing = row.thing;
		missing->begun = true;
		if (row.kind != CATALOG_ENTRY_PUT || !is_unseen(missing, row.index))
			continue;
		r = read_id(missing, txn, row.index, ret_ids[count]);
		count += r == 0 &&
			 catalog_prefix_owns(missing->prefixes, missing->prefix, ret_ids[count]);
	}
	catalog_store_cursor_close(cursor);
	catalog_store_end(txn);
	if (r != 0 && r != -ENOENT)
		return r;
	*ret_count = count;
	return 0;
}
