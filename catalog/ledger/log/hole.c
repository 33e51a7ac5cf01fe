#include "catalog/ledger/log/hole.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/ledger/log/ahead.h"
#include "catalog/ledger/log/charter_lines.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/log/view.h"

/* --- cut-offs --------------------------------------------------------------------------------- */

int catalog_hole_limit(struct catalog_txn *txn, uint32_t log, uint64_t *ret_size)
{
	struct catalog_charter_line line;
	int r = catalog_charter_lines_applied(txn, log, 0, &line);

	*ret_size = r == 0 ? line.size : 0;
	return r == -ENOENT ? 0 : r;
}

int catalog_hole_doubt(struct catalog_txn *txn, uint32_t log, uint64_t *ret_size)
{
	struct catalog_charter_line line;
	int r;

	for (size_t age = 0; (r = catalog_charter_lines_applied(txn, log, age, &line)) == 0;
	     age++) {
		r = catalog_rotation_is_routine(
			txn, log, &line.key,
			&(struct catalog_line){.size = line.size, .root = line.root});
		if (r != 1)
			break;
	}
	*ret_size = r == 0 ? line.size : 0;
	return r == -ENOENT ? 0 : r;
}

/* --- holes ------------------------------------------------------------------------------------ */

int catalog_hole_next(struct catalog_txn *txn, uint32_t log, enum catalog_hole_origin origin,
		      uint64_t from, uint64_t *ret_index, struct catalog_erased *ret_hole)
{
	auto next = origin == CATALOG_HOLE_RECEIVED ? catalog_erased_next_received
						    : catalog_erased_next;
	struct catalog_view_row row;
	struct catalog_erased hole;
	int r;

	for (; (r = next(txn, log, from, UINT64_MAX, &from, &hole)) == 0; from++) {
		if (origin == CATALOG_HOLE_ERASED && hole.is_received)
			continue;
		r = catalog_view_get(txn, log, &hole.thing, &row);
		if (r != -ENOENT && (r != 0 || row.index == from))
			break;
	}
	if (r != 0)
		return r;
	*ret_index = from;
	if (ret_hole != NULL)
		*ret_hole = hole;
	return 0;
}

int catalog_hole_is(struct catalog_txn *txn, uint32_t log, uint64_t index)
{
	bool is_current;
	uint64_t limit;
	int r = catalog_erased_is_current(txn, log, index, &is_current);

	if (r != 0 || !is_current || (r = catalog_hole_limit(txn, log, &limit)) != 0)
		return r;
	return index < limit;
}

int catalog_hole_status(struct catalog_txn *txn, uint32_t log,
			struct catalog_log_status *ret_status)
{
	uint64_t limit;
	int r = catalog_log_status(txn, log, ret_status);

	if (r != 0 || (r = catalog_hole_limit(txn, log, &limit)) != 0)
		return r;
	for (uint64_t at = 0;
	     at < limit && ret_status->live > 0 &&
	     (r = catalog_erased_next_current(txn, log, at, limit, &at, NULL)) == 0;
	     at++)
		ret_status->live--;
	return r == -ENOENT ? 0 : r;
}

int catalog_hole_is_received(struct catalog_txn *txn, uint32_t log, uint64_t index)
{
	struct catalog_erased hole;
	int r = catalog_erased_get(txn, log, index, &hole);

	return r == 0 ? hole.is_received : r == -ENOENT ? 0 : r;
}

int catalog_hole_skip_received(struct catalog_txn *txn, uint32_t log, uint64_t index,
			       uint64_t *ret_index)
{
	struct catalog_erased hole;
	int r;

	while ((r = catalog_erased_get(txn, log, index, &hole)) == 0 && hole.is_received) {
		if (hole.prev != CATALOG_ENTRY_PREV_NONE && hole.prev >= index)
			return -EIO;
		index = hole.prev;
	}
	*ret_index = index;
	return r == -ENOENT ? 0 : r;
}

int catalog_hole_keep(struct catalog_txn *txn, uint32_t log, uint64_t index, const char *id,
		      uint64_t prev)
{
	struct catalog_erased hole;
	uint64_t limit;
	int r = catalog_hole_limit(txn, log, &limit);

	if (r != 0)
		return r;
	assert(index < limit); /* invariant 3 */
	assert(prev == CATALOG_ENTRY_PREV_NONE || prev < index);
	r = catalog_erased_get(txn, log, index, &hole);
	if (r == 0 && !hole.is_received && strcmp(hole.id, id) == 0)
		return 0; /* invariant 4 */
	if (r != 0 && r != -ENOENT)
		return r;
	hole = (struct catalog_erased){.prev = prev, .is_received = true};
	catalog_entry_thing(CATALOG_ENTRY_PUT, id, &hole.thing);
	memcpy(hole.id, id, strlen(id) + 1);
	return catalog_erased_put(txn, log, index, &hole);
}

int catalog_hole_drop_received(struct catalog_txn *txn, uint32_t log, uint64_t from)
{
	struct catalog_erased hole;
	int r;

	while ((r = catalog_erased_next_received(txn, log, from, UINT64_MAX, &from, &hole)) == 0 &&
	       (r = catalog_erased_drop(txn, log, from)) == 0)
		from++;
	return r == -ENOENT ? 0 : r;
}

/* --- withdrawals ------------------------------------------------------------------------------ */

int catalog_hole_was_erased(struct catalog_txn *txn, uint32_t log,
			    const struct catalog_hash *record, uint64_t index)
{
	struct catalog_ahead erasure;
	int r = catalog_ahead_get_revoked(txn, log, record, &erasure);

	return r == 0 ? index < erasure.index : r == -ENOENT ? 0 : r;
}

static int add_reason(struct catalog_txn *txn, uint32_t log, const struct catalog_hash *record,
		      uint64_t cut_off, struct catalog_buffer *ids)
{
	struct catalog_buffer bytes = {0};
	struct catalog_view_row row;
	struct catalog_entry entry;
	bool erases;
	int r = catalog_view_get(txn, log, record, &row);

	if (r != 0 || row.index >= cut_off || row.kind != CATALOG_ENTRY_WITHDRAW)
		return r == -ENOENT ? 0 : r;
	r = catalog_log_read(txn, log, row.index, &bytes);
	if (r == -ENOENT ||
	    (r == 0 && catalog_entry_decode(catalog_buffer_span(&bytes), &entry) != 0))
		r = -EIO;
	if (r == 0 && (r = catalog_entry_erases(entry.kind, entry.body, &erases)) == 0 && !erases)
		r = catalog_buffer_append(ids, entry.id, strlen(entry.id) + 1);
	catalog_buffer_close(&bytes);
	return r;
}

int catalog_hole_find_reasons(struct catalog_txn *txn, uint32_t log, struct catalog_buffer *ids)
{
	const struct catalog_hash *after = NULL;
	struct catalog_ahead erasure;
	struct catalog_hash record;
	int r;

	while ((r = catalog_ahead_next_revoked(txn, log, after, &record, &erasure)) == 0 &&
	       (r = add_reason(txn, log, &record, erasure.index, ids)) == 0)
		after = &record;
	return r == -ENOENT ? 0 : r;
}
