/* catalog/ledger/council/cut_off.c - prevents pruning from making a cut-off impossible.
 *
 * Pruning deletes superseded entries, and a cut-off can make such an entry current again.  For
 * example, entry 30 publishes a listing and entry 50 replaces it.  A cut-off at size 40 revokes
 * entry 50, so the listing returns to entry 30.  If that entry has been pruned, the listing is
 * lost.
 *
 * Two rules prevent this.  A log is not pruned while an undecided motion has a cut-off for it,
 * or while a rotation of its key is unfinished.  Conversely, catalog_cut_off_check() refuses a
 * cut-off whose state this store has already pruned.
 */
#include "catalog/ledger/council/cut_off.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

#include "catalog/ledger/council/motion.h"
#include "catalog/ledger/log/prune.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/log/signed.h"

static bool next_cut_off(struct catalog_amendment *amendment, struct catalog_change *ret_change)
{
	while (catalog_amendment_next(&amendment->changes, ret_change, NULL) == 0)
		if (ret_change->verb >= CATALOG_CHANGE_ROTATE &&
		    ret_change->verb <= CATALOG_CHANGE_EXPEL)
			return true;
	return false;
}

struct search {
	const struct catalog_charter *charter;
	int64_t now_s;
	struct catalog_buffer *logs;
};

static int add_log(const struct search *search, uint32_t log)
{
	return catalog_buffer_append(search->logs, &log, sizeof log);
}

static int add_motion(void *arg, const struct catalog_motion *motion)
{
	const struct search *search = arg;
	enum catalog_motion_state state =
		catalog_motion_state(search->charter, motion, search->now_s);
	struct catalog_amendment amendment;
	struct catalog_change change;
	int r = 0;

	if ((state != CATALOG_MOTION_OPEN &&
	     (state != CATALOG_MOTION_EARLY || motion->expires_s <= search->now_s)) ||
	    catalog_amendment_decode_body(motion->body, &amendment) != 0)
		return 0;
	while (r == 0 && next_cut_off(&amendment, &change))
		r = add_log(search, change.as.move.member);
	return r;
}

static int list_exempt(struct catalog_txn *txn, void *arg, struct catalog_buffer *logs)
{
	struct search *search = arg;
	int r;

	search->logs = logs;
	r = catalog_motion_walk(txn, search->charter, search->now_s, add_motion, search);
	for (size_t i = 0; r == 0 && i < catalog_charter_member_count(search->charter); i++) {
		const struct catalog_member *member = catalog_charter_member_at(search->charter, i);

		r = catalog_rotation_is_open(txn, member);
		/* This node may have the only copy of entries that a rival makes valid again. */
		if (r == 0 && member->standing != CATALOG_STANDING_EXPELLED)
			r = catalog_signed_is_spent(txn, member->index, &member->key);
		if (r > 0)
			r = add_log(search, member->index);
	}
	return r;
}

int catalog_cut_off_prune(struct catalog_store *store, const struct catalog_charter *charter,
			  int64_t now_s, int64_t before_s, size_t *ret_count)
{
	return catalog_prune_step_except(store, before_s, list_exempt,
					 &(struct search){charter, now_s, NULL}, ret_count);
}

int catalog_cut_off_check(struct catalog_store *store, const struct catalog_charter *charter,
			  struct catalog_span body, char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	struct catalog_amendment amendment;
	struct catalog_change change;
	struct catalog_txn *txn;
	int r = catalog_amendment_decode_body(body, &amendment);

	if (r != 0 || (r = catalog_store_begin(store, &txn)) != 0)
		return r;
	while (r == 0 && next_cut_off(&amendment, &change)) {
		const struct catalog_member *member =
			catalog_charter_member(charter, change.as.move.member);

		if (member == NULL)
			continue;
		r = catalog_prune_check_state(txn, member->index, change.as.move.line.size);
		if (r == -ENODATA)
			(void)snprintf(
				ret_why, CATALOG_CHANGE_WHY_BYTES,
				"the log of %.40s has been pruned at the cut-off (size %" PRIu64
				"); propose it again with a later cut-off",
				member->name, change.as.move.line.size); /* it fits */
	}
	catalog_store_end(txn);
	return r;
}
