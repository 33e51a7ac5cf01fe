/* catalog/ledger/log/hidden.c - looks up and counts hidden listings. */
#include "catalog/ledger/log/hidden.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/ledger/log/hidden_row.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/ledger/log/view.h"

static const char *const reason_names[CATALOG_HIDDEN_REASON_COUNT] = {
	[CATALOG_HIDDEN_PERSONAL_DATA] = "personal-data",
	[CATALOG_HIDDEN_LEGAL] = "legal",
	[CATALOG_HIDDEN_COPYRIGHT] = "copyright",
	[CATALOG_HIDDEN_OTHER] = "other",
};

const char *catalog_hidden_reason_name(enum catalog_hidden_reason reason)
{
	assert(reason < CATALOG_HIDDEN_REASON_COUNT);
	return reason_names[reason];
}

int catalog_hidden_reason_parse(const char *name, enum catalog_hidden_reason *ret_reason)
{
	for (unsigned i = 0; i < CATALOG_HIDDEN_REASON_COUNT; i++) {
		if (strcmp(name, reason_names[i]) == 0) {
			*ret_reason = (enum catalog_hidden_reason)i;
			return 0;
		}
	}
	return -EINVAL;
}

/* --- lookup ---------------------------------------------------------------------------------- */

/* The strongest of the marks that apply. */
struct verdict {
	bool is_hidden;
	struct catalog_hidden hidden;
};

static uint64_t strength(const struct catalog_hidden *hidden)
{
	if (hidden->is_delisted)
		return UINT64_MAX;
	return hidden->until_s == 0 ? UINT64_MAX - 1 : (uint64_t)hidden->until_s;
}

/* Of two equally strong marks the later one wins, so pass the member's marks first. */
static void consider(struct verdict *verdict, const struct catalog_hidden *hidden)
{
	if (!verdict->is_hidden || strength(hidden) >= strength(&verdict->hidden))
		*verdict = (struct verdict){true, *hidden};
}

/* Consider the council's mark with the log and record of mark, or else the operator's. */
static int look_up(struct catalog_txn *txn, struct catalog_hidden_mark mark,
		   struct verdict *verdict)
{
	struct catalog_hidden hidden;
	int r;

	mark.hidden.is_delisted = true;
	r = catalog_hidden_row_get(txn, &mark, &hidden);
	mark.hidden.is_delisted = false;
	if (r == -ENOENT)
		r = catalog_hidden_row_get(txn, &mark, &hidden);
	if (r == 0)
		consider(verdict, &hidden);
	return r == -ENOENT ? 0 : r;
}

int catalog_hidden_check_record(struct catalog_txn *txn, uint32_t log,
				const struct catalog_hash *record,
				struct catalog_hidden *ret_hidden)
{
	struct verdict verdict = {0};
	int r = look_up(txn, (struct catalog_hidden_mark){.log = log}, &verdict);

	if (r == 0 && record != NULL)
		r = look_up(txn, (struct catalog_hidden_mark){.log = log, .record = *record},
			    &verdict);
	if (r != 0 || !verdict.is_hidden)
		return r;
	if (ret_hidden != NULL)
		*ret_hidden = verdict.hidden;
	return CATALOG_HIDDEN_ERROR;
}

int catalog_hidden_check(struct catalog_txn *txn, uint32_t log, const char *id,
			 struct catalog_hidden *ret_hidden)
{
	struct catalog_hash record;

	if (id != NULL)
		catalog_entry_thing(CATALOG_ENTRY_PUT, id, &record);
	return catalog_hidden_check_record(txn, log, id == NULL ? NULL : &record, ret_hidden);
}

static int stop_at_first(void *arg, const struct catalog_hidden_mark *mark)
{
	*(struct catalog_hidden *)arg = mark->hidden;
	return CATALOG_HIDDEN_ERROR;
}

int catalog_hidden_check_log(struct catalog_txn *txn, uint32_t log,
			     struct catalog_hidden *ret_hidden)
{
	return catalog_hidden_row_each(txn, log, stop_at_first, ret_hidden);
}

int catalog_hidden_any(struct catalog_txn *txn, uint32_t log, bool *ret_any)
{
	int r = catalog_hidden_check_log(txn, log, &(struct catalog_hidden){0});

	*ret_any = r == CATALOG_HIDDEN_ERROR;
	return *ret_any ? 0 : r;
}

int catalog_hidden_generation(struct catalog_txn *txn, uint64_t *ret_generation)
{
	return catalog_hidden_row_get_number(txn, CATALOG_HIDDEN_ROW_GENERATION, ret_generation);
}

/* --- counting and listing -------------------------------------------------------------------- */

/* Find the current put of the listing that a mark names.  Returns 0, -ENOENT also for a hole,
 * -EIO. */
static int find_current(struct catalog_txn *txn, const struct catalog_hidden_mark *mark,
			struct catalog_view_row *ret_row)
{
	int r = catalog_view_get(txn, mark->log, &mark->record, ret_row);

	if (r == 0)
		r = ret_row->kind == CATALOG_ENTRY_PUT
			    ? catalog_hole_is(txn, mark->log, ret_row->index)
			    : -ENOENT;
	return r > 0 ? -ENOENT : r;
}

struct counting {
	struct catalog_txn *txn;
	struct catalog_hidden_counts counts;
	struct catalog_hidden_mark last;
	struct verdict member, listing; /* of the last mark's log and record */
};

static void tally(struct catalog_hidden_counts *counts, const struct verdict *verdict,
		  int64_t change)
{
	if (!verdict->is_hidden)
		return;
	counts->total += (uint64_t)change;
	counts->by_reason[verdict->hidden.reason] += (uint64_t)change;
	if (verdict->hidden.is_delisted)
		counts->delisted[verdict->hidden.reason] += (uint64_t)change;
}

/* Each mark moves the listings that it names from their previous reason to the new one. */
static int count_mark(void *arg, const struct catalog_hidden_mark *mark)
{
	struct counting *counting = arg;
	struct verdict *verdict = &counting->listing;
	struct catalog_log_status status = {.live = 1};
	struct catalog_view_row row;
	int r;

	if (mark->log != counting->last.log)
		counting->member.is_hidden = false;
	if (mark->log != counting->last.log ||
	    !catalog_hash_equal(&mark->record, &counting->last.record))
		counting->listing = counting->member;
	counting->last = *mark;
	if (mark->hidden.is_whole_member) {
		verdict = &counting->member;
		r = catalog_hole_status(counting->txn, mark->log, &status);
	} else {
		r = find_current(counting->txn, mark, &row);
	}
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	tally(&counting->counts, verdict, -(int64_t)status.live);
	consider(verdict, &mark->hidden);
	tally(&counting->counts, verdict, (int64_t)status.live);
	return 0;
}

int catalog_hidden_count(struct catalog_txn *txn, uint32_t log,
			 struct catalog_hidden_counts *ret_counts)
{
	struct counting counting = {.txn = txn};
	int r = catalog_hidden_row_each(txn, log, count_mark, &counting);

	if (r == 0)
		*ret_counts = counting.counts;
	return r;
}

struct listing {
	struct catalog_txn *txn;
	catalog_log_each each;
	void *arg;
	struct catalog_hash last;
};

static int list_mark(void *arg, const struct catalog_hidden_mark *mark)
{
	struct listing *listing = arg;
	struct catalog_view_row row;
	int r;

	if (catalog_hash_equal(&mark->record, &listing->last))
		return 0; /* both the operator and the council hide it */
	listing->last = mark->record;
	r = find_current(listing->txn, mark, &row);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	return listing->each(listing->arg, row.index, &row.thing);
}

int catalog_hidden_each(struct catalog_txn *txn, uint32_t log, catalog_log_each each, void *arg)
{
	struct listing listing = {.txn = txn, .each = each, .arg = arg};
	int r = catalog_hidden_check(txn, log, NULL, NULL);

	if (r == CATALOG_HIDDEN_ERROR)
		return catalog_log_current(txn, log, each, arg);
	return r != 0 ? r : catalog_hidden_row_each(txn, log, list_mark, &listing);
}
