/* catalog/ledger/council/latest.c - moves the cut-off of a suspension or expulsion to the end of
 * the vote.
 *
 * Such a motion names a cut-off: the size of the member's log beyond which entries are revoked.
 * The vote may take days, and the member may go on publishing in good faith.  For example, a
 * motion suspends a member at size 40, and the log has 55 entries when the last vote arrives.
 * The ballots then propose an amendment with the cut-off 55, so the 15 entries stay valid:
 *
 *   motion      [suspend at 40, latest]
 *   amendment   [suspend at 55]
 *
 * Seats may have received different parts of the log.  The "reach" of a ballot is the sum of its
 * cut-offs, and the ballot rules prefer the largest reach (rounds.c).
 *
 * Invariants:
 * - The voters consent to this by voting for a motion that ends with "latest".
 * - The amendment differs from the motion only in that last change and in larger cut-offs.
 *   Every node checks this with catalog_latest_matches() before it accepts a ballot.
 * - A seat raises a cut-off only to a verified checkpoint whose entries it has, and never in a
 *   faulty log.
 */
#include "catalog/ledger/council/latest.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/log.h"

static bool ends_log(const struct catalog_change *change)
{
	return change->verb == CATALOG_CHANGE_SUSPEND || change->verb == CATALOG_CHANGE_EXPEL;
}

/* Whether the changes may have later cut-offs.  *ret_last is the verb of the last one. */
static bool is_eligible(const struct catalog_charter *charter, struct catalog_span changes,
			enum catalog_change_verb *ret_last)
{
	struct catalog_council proposed;
	struct catalog_change change;
	bool has_cut_off = false;

	catalog_votes_council(charter, changes, &proposed);
	for (size_t i = 0; i < proposed.count; i++)
		if (!catalog_votes_has_seat(catalog_charter_council(charter), &proposed.keys[i]))
			return false;
	while (catalog_amendment_next(&changes, &change, NULL) == 0) {
		if (change.verb == CATALOG_CHANGE_ROTATE || change.verb == CATALOG_CHANGE_READMIT)
			return false;
		has_cut_off |= ends_log(&change);
		*ret_last = change.verb;
	}
	return has_cut_off;
}

int catalog_latest_append(const struct catalog_charter *charter, struct catalog_buffer *changes,
			  size_t *count)
{
	enum catalog_change_verb last;
	int r;

	if (!is_eligible(charter, catalog_buffer_span(changes), &last))
		return 0;
	r = catalog_change_encode(&(struct catalog_change){.verb = CATALOG_CHANGE_LATEST}, changes);
	if (r == 0)
		(*count)++;
	return r;
}

bool catalog_latest_applies(const struct catalog_charter *charter,
			    const struct catalog_amendment *motion)
{
	enum catalog_change_verb last = CATALOG_CHANGE_OTHER;

	return is_eligible(charter, motion->changes, &last) && last == CATALOG_CHANGE_LATEST;
}

struct search {
	const struct catalog_charter *charter;
	int64_t now_s;
	struct catalog_latest_members *members;
};

static int add_members(void *arg, const struct catalog_motion *motion)
{
	const struct search *search = arg;
	struct catalog_latest_members *members = search->members;
	struct catalog_amendment amendment;
	struct catalog_change change;

	if (catalog_motion_state(search->charter, motion, search->now_s) != CATALOG_MOTION_OPEN ||
	    catalog_amendment_decode_body(motion->body, &amendment) != 0 ||
	    !catalog_latest_applies(search->charter, &amendment))
		return 0;
	while (catalog_amendment_next(&amendment.changes, &change, NULL) == 0)
		if (ends_log(&change) && members->count < CATALOG_CHARTER_MEMBERS_MAX)
			members->indexes[members->count++] = change.as.move.member;
	return 0;
}

int catalog_latest_list(struct catalog_store *store, const struct catalog_charter *charter,
			int64_t now_s, struct catalog_latest_members *ret_members)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	ret_members->count = 0;
	if (r != 0)
		return r;
	r = catalog_motion_walk(txn, charter, now_s, add_members,
				&(struct search){charter, now_s, ret_members});
	catalog_store_end(txn);
	return r;
}

/* Like catalog_amendment_next(), but returns the change's bytes, which are empty on failure. */
static struct catalog_span next(struct catalog_span *changes, struct catalog_change *ret_change)
{
	struct catalog_span before = *changes;

	if (catalog_amendment_next(changes, ret_change, NULL) != 0)
		return (struct catalog_span){NULL, 0};
	return (struct catalog_span){before.bytes, before.len - changes->len};
}

/* Append the change with a later cut-off.  Returns 0, -ENOENT if there is none, -ENOMEM, -EIO. */
static int write_later(struct catalog_txn *txn, const struct catalog_charter *charter,
		       struct catalog_change *change, struct catalog_buffer *changes)
{
	uint32_t log = change->as.move.member;
	struct catalog_buffer note = {0};
	struct catalog_checkpoint newest;
	struct catalog_log_status status;
	int r = catalog_log_status(txn, log, &status);

	if (r == 0 && status.health != CATALOG_LOG_GOOD)
		r = -ENOENT;
	if (r == 0)
		r = catalog_log_checkpoint_up_to(txn, log, status.settled, &note);
	if (r == 0 &&
	    (catalog_charter_verify(charter, log, catalog_buffer_span(&note), &newest) != 0 ||
	     newest.size <= change->as.move.line.size))
		r = -ENOENT;
	if (r == 0) {
		change->as.move.line =
			(struct catalog_line){newest.size, newest.root, catalog_buffer_span(&note)};
		r = catalog_change_wrong(change) == NULL ? catalog_change_encode(change, changes)
							 : -ENOENT;
	}
	catalog_buffer_close(&note);
	return r;
}

int catalog_latest_write(struct catalog_txn *txn, const struct catalog_charter *charter,
			 const struct catalog_amendment *motion, struct catalog_span changes,
			 struct catalog_buffer *body)
{
	struct catalog_buffer later = {0};
	struct catalog_change change;
	int r = 0;

	assert(motion->change_count > 1);
	for (size_t i = 0; r == 0 && i + 1 < motion->change_count; i++) {
		struct catalog_span bytes = next(&changes, &change);

		assert(bytes.len > 0);
		r = ends_log(&change) ? write_later(txn, charter, &change, &later) : -ENOENT;
		if (r == -ENOENT)
			r = catalog_buffer_append(&later, bytes.bytes, bytes.len);
	}
	if (r == 0)
		r = catalog_amendment_write(motion->number, &motion->prev, motion->time_s,
					    catalog_buffer_span(&later), motion->change_count - 1,
					    body);
	catalog_buffer_close(&later);
	return r;
}

uint64_t catalog_latest_reach(const struct catalog_charter *charter,
			      const struct catalog_amendment *motion, struct catalog_span changes)
{
	struct catalog_change change;
	uint64_t sum = 0;

	if (!catalog_latest_applies(charter, motion))
		return UINT64_MAX;
	while (catalog_amendment_next(&changes, &change, NULL) == 0)
		sum += ends_log(&change) ? change.as.move.line.size : 0;
	return sum;
}

bool catalog_latest_matches(const struct catalog_amendment *motion,
			    const struct catalog_amendment *amendment)
{
	struct catalog_span proposed = motion->changes, adopted = amendment->changes;
	struct catalog_change before, after;

	if (amendment->number != motion->number || amendment->time_s != motion->time_s ||
	    !catalog_hash_equal(&amendment->prev, &motion->prev) ||
	    amendment->change_count + 1 != motion->change_count)
		return false;
	for (size_t i = 0; i < amendment->change_count; i++) {
		struct catalog_span a = next(&proposed, &before), b = next(&adopted, &after);

		if (a.len == 0 || b.len == 0)
			return false;
		if (a.len == b.len && memcmp(a.bytes, b.bytes, a.len) == 0)
			continue;
		if (!ends_log(&before) || after.verb != before.verb ||
		    after.as.move.member != before.as.move.member ||
		    after.as.move.line.size <= before.as.move.line.size)
			return false;
	}
	return next(&proposed, &before).len > 0 && before.verb == CATALOG_CHANGE_LATEST;
}
