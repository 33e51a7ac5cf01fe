/* catalog/ledger/council/revoked.c - finds the work that a member lost through a cut-off.
 *
 * A cut-off revokes a thief's entries and the member's own entries alike.  They are set aside
 * (beyond.h), so that the member can review them and publish the good ones again.  For example,
 * after a cut-off at size 40:
 *
 *   revoked 40   put "wells"    not reported, because revoked entry 42 supersedes it
 *   revoked 41   put "roads"    not reported, because of the valid entry below
 *   revoked 42   put "wells"    reported
 *   valid   40   put "roads"    signed after the cut-off, so it is the newer decision
 *
 * An index can thus belong to both a revoked and a valid entry.  Revoked entries are therefore
 * ordered by the amendment that revoked them, and only then by their index.
 *
 * Invariants:
 * - Each listing is reported at most once.
 * - An erasure that is still needed is not lost when a later revoked entry supersedes it: that
 *   entry gets the flag `erases`.
 * - Nothing here changes a log.  Dismissing only stores the number of the newest amendment that
 *   the member has dealt with.
 */
#include "catalog/ledger/council/revoked.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/array.h"
#include "catalog/base/values.h"
#include "catalog/ledger/chunk/data.h"
#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/beyond_row.h"
#include "catalog/ledger/log/rotation.h"
#include "catalog/ledger/log/view.h"

struct walk {
	int (*visit)(struct walk *walk, const struct catalog_chunk_item *item);
	struct catalog_beyond_row row;
	size_t position;
	/* For collect() and collect_withdrawal(): */
	const struct catalog_charter *charter;
	struct catalog_revoked *found;
	uint64_t dismissed, cut_off;
	/* For collect_withdrawal(), which visits node entries instead of listings: */
	const struct catalog_node *nodes;
	size_t node_count;
	int64_t now_s;
	/* For report(): */
	const struct catalog_revoked *revoked;
	size_t next;
	catalog_revoked_each each;
	void *arg;
};

/* The index from which the valid entries of the log were signed after those of the row. */
static int find_cut_off(struct catalog_txn *txn, const struct catalog_charter *charter,
			const struct catalog_beyond_row *row, uint64_t *ret_index)
{
	struct catalog_amendment amendment;
	struct catalog_change change;
	uint64_t size = UINT64_MAX;
	int r = 0;

	for (uint64_t i = row->cause.number; i <= catalog_charter_number(charter); i++) {
		if (catalog_amendment_decode(catalog_charter_amendment(charter, i), &amendment) !=
		    0)
			continue;
		while (r == 0 && catalog_amendment_next(&amendment.changes, &change, NULL) == 0) {
			uint64_t end;

			if (change.verb < CATALOG_CHANGE_ROTATE ||
			    change.verb > CATALOG_CHANGE_EXPEL || change.as.move.member != row->log)
				continue;
			end = change.as.move.line.size;
			if (change.verb == CATALOG_CHANGE_ROTATE)
				r = catalog_rotation_end(txn, row->log, &change.as.move.key,
							 &change.as.move.line, &end);
			if (end < size)
				size = end;
		}
	}
	*ret_index = size != UINT64_MAX ? size : row->from;
	return r;
}

static int walk_entries(struct catalog_txn *txn, uint32_t log, struct walk *walk)
{
	const struct catalog_chunk_reader reader = {catalog_store_codec(catalog_store_of(txn)),
						    SIZE_MAX, 0};
	int r;

	walk->row.log = log;
	while ((r = catalog_beyond_row_next(txn, &walk->row, &walk->row)) == 0 &&
	       walk->row.log == log) {
		struct catalog_chunk *chunk = NULL;

		r = catalog_chunk_read(walk->row.chunk, &reader, &chunk);
		if (r != 0)
			return r == -ENOMEM ? r : -EIO;
		if (walk->charter != NULL)
			r = find_cut_off(txn, walk->charter, &walk->row, &walk->cut_off);
		for (size_t i = 0; r == 0 && i < chunk->item_count; i++) {
			const struct catalog_chunk_item *item = &chunk->items[i];

			if (item->entry == NULL ||
			    (walk->nodes != NULL ? item->entry->kind != CATALOG_ENTRY_NODE
						 : !catalog_entry_is_listing(item->entry->kind)))
				continue;
			r = walk->visit(walk, item);
			walk->position++;
		}
		catalog_chunk_free(chunk);
		if (r != 0)
			return r;
	}
	return r == -ENOENT ? 0 : r;
}

static int collect(struct walk *walk, const struct catalog_chunk_item *item)
{
	struct catalog_revoked *found = walk->found;
	struct catalog_revoked_change *change;

	if (walk->row.cause.number <= walk->dismissed || item->at < walk->cut_off)
		return 0;
	if (CATALOG_ARRAY_RESERVE(&found->changes, &found->room, found->count + 1) != 0)
		return -ENOMEM;
	change = &found->changes[found->count++];
	*change = (struct catalog_revoked_change){.thing = item->entry->thing,
						  .leaf = item->hash,
						  .amendment = walk->row.cause.number,
						  .cut_off = walk->cut_off,
						  .index = item->at,
						  .current = CATALOG_ENTRY_PREV_NONE,
						  .time_s = item->entry->time_s,
						  .position = walk->position,
						  .is_put = item->entry->kind == CATALOG_ENTRY_PUT};
	return catalog_entry_erases(item->entry->kind, item->entry->body, &change->erases);
}

/* By listing, and then in the order of signing. */
static int compare_history(const void *left, const void *right)
{
	const struct catalog_revoked_change *a = left, *b = right;
	int order = memcmp(&a->thing, &b->thing, sizeof a->thing);

	if (order != 0)
		return order;
	if (a->amendment != b->amendment)
		return a->amendment < b->amendment ? -1 : 1;
	if (a->index != b->index)
		return a->index < b->index ? -1 : 1;
	return (a->cut_off > b->cut_off) - (a->cut_off < b->cut_off); /* copies may overlap */
}

static int compare_position(const void *left, const void *right)
{
	const struct catalog_revoked_change *a = left, *b = right;

	return (a->position > b->position) - (a->position < b->position);
}

/* Whether the valid log still lacks the change.  Sets change->current. */
static int check_needed(struct catalog_txn *txn, uint32_t log,
			struct catalog_revoked_change *change, bool *ret_needed)
{
	struct catalog_view_row row;
	int r = catalog_view_get(txn, log, &change->thing, &row);

	*ret_needed = change->is_put;
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	change->current = row.index;
	*ret_needed = row.index < change->cut_off &&
		      (change->is_put || change->erases || row.kind == CATALOG_ENTRY_PUT);
	return 0;
}

int catalog_revoked_find(struct catalog_txn *txn, const struct catalog_charter *charter,
			 uint32_t log, bool with_dismissed, struct catalog_revoked *ret_revoked)
{
	struct walk walk = {.visit = collect, .charter = charter, .found = ret_revoked};
	struct catalog_revoked_change *changes;
	struct catalog_beyond_notes notes;
	size_t kept = 0;
	int r = catalog_beyond_row_get_notes(txn, log, &notes);

	*ret_revoked = (struct catalog_revoked){.log = log};
	walk.dismissed = with_dismissed ? 0 : notes.dismissed;
	if (r == 0)
		r = walk_entries(txn, log, &walk);
	if (r != 0 || ret_revoked->count == 0)
		return r;
	changes = ret_revoked->changes;
	qsort(changes, ret_revoked->count, sizeof *changes, compare_history);
	for (size_t i = 0; r == 0 && i < ret_revoked->count; i++) {
		struct catalog_revoked_change change = changes[i];
		const struct catalog_hash chain[] = {ret_revoked->digest, change.leaf};
		bool is_needed;

		r = check_needed(txn, log, &change, &is_needed);
		if (i + 1 < ret_revoked->count &&
		    catalog_hash_equal(&change.thing, &changes[i + 1].thing)) {
			struct catalog_revoked_change *next = &changes[i + 1];
			bool erases = next->erases || (is_needed && change.erases);

			/* A later amendment with an earlier cut-off also revokes older work. */
			if (next->amendment != change.amendment && next->index < change.index &&
			    next->time_s < change.time_s)
				*next = change;
			next->erases = erases;
			continue;
		}
		if (r != 0 || !is_needed)
			continue;
		change.is_uncertain = change.is_put && (change.amendment < notes.lost_amendment ||
							(change.amendment == notes.lost_amendment &&
							 change.index < notes.lost_index));
		catalog_hash_of(chain, sizeof chain, &ret_revoked->digest);
		changes[kept++] = change;
	}
	ret_revoked->count = kept;
	qsort(changes, kept, sizeof *changes, compare_position);
	return r;
}

static int collect_withdrawal(struct walk *walk, const struct catalog_chunk_item *item)
{
	struct catalog_revoked *found = walk->found;
	const struct catalog_hash chain[] = {found->digest, item->hash};
	struct catalog_node node = {0};
	enum catalog_node_state state;
	size_t i = 0;

	if (walk->row.cause.number <= walk->dismissed || item->at < walk->cut_off ||
	    catalog_node_decode(item->entry->body, &node) != 0 || node.expires_s != 0)
		return 0;
	state = catalog_node_judge(catalog_charter_member(walk->charter, found->log), walk->nodes,
				   walk->node_count, &node.key, walk->now_s, NULL);
	if (state != CATALOG_NODE_GOOD && state != CATALOG_NODE_SUSPENDED)
		return 0;
	while (i < found->withdrawal_count &&
	       memcmp(&found->withdrawals[i].key, &node.key, sizeof node.key) != 0)
		i++;
	if (i == found->withdrawal_count)
		found->withdrawal_count++; /* there is room for every key in the log and charter */
	if (walk->row.cause.number >= found->withdrawals[i].amendment)
		found->withdrawals[i] = (struct catalog_revoked_withdrawal){
			node.key, walk->row.cause.number, item->entry->time_s};
	catalog_hash_of(chain, sizeof chain, &found->digest);
	return 0;
}

int catalog_revoked_find_withdrawals(struct catalog_txn *txn, const struct catalog_charter *charter,
				     bool with_dismissed, int64_t now_s,
				     struct catalog_revoked *revoked)
{
	struct catalog_node nodes[CATALOG_NODE_PLACES];
	struct walk walk = {.visit = collect_withdrawal,
			    .charter = charter,
			    .found = revoked,
			    .nodes = nodes,
			    .now_s = now_s};
	struct catalog_beyond_notes notes;
	int r = catalog_beyond_row_get_notes(txn, revoked->log, &notes);

	walk.dismissed = with_dismissed ? 0 : notes.dismissed;
	if (r == 0)
		r = catalog_node_list(txn, revoked->log, nodes, &walk.node_count);
	return r != 0 ? r : walk_entries(txn, revoked->log, &walk);
}

static int report(struct walk *walk, const struct catalog_chunk_item *item)
{
	struct catalog_entry entry;

	if (walk->next == walk->revoked->count ||
	    walk->revoked->changes[walk->next].position != walk->position)
		return 0;
	if (catalog_entry_decode(item->entry->bytes, &entry) != 0)
		return -EIO;
	return walk->each(walk->arg, &walk->revoked->changes[walk->next++], &entry);
}

int catalog_revoked_read(struct catalog_txn *txn, const struct catalog_revoked *revoked,
			 size_t first, catalog_revoked_each each, void *arg)
{
	struct walk walk = {
		.visit = report, .revoked = revoked, .next = first, .each = each, .arg = arg};

	return first < revoked->count ? walk_entries(txn, revoked->log, &walk) : 0;
}

int catalog_revoked_dismiss(struct catalog_txn *txn, const struct catalog_revoked *revoked)
{
	struct catalog_beyond_notes notes;
	int r = catalog_beyond_row_get_notes(txn, revoked->log, &notes);

	for (size_t i = 0; i < revoked->count; i++)
		if (revoked->changes[i].amendment > notes.dismissed)
			notes.dismissed = revoked->changes[i].amendment;
	for (size_t i = 0; i < revoked->withdrawal_count; i++)
		if (revoked->withdrawals[i].amendment > notes.dismissed)
			notes.dismissed = revoked->withdrawals[i].amendment;
	return r != 0 ? r : catalog_beyond_row_set_notes(txn, revoked->log, &notes);
}

struct pending {
	struct catalog_txn *txn;
	const struct catalog_charter *charter;
	enum catalog_change_verb verb;
	bool only_revoking;
	int64_t now_s;
	struct catalog_value *names;
};

static int add_members(const struct pending *pending, struct catalog_span changes)
{
	struct catalog_change change;
	int r = 0;

	while (r == 0 && catalog_amendment_next(&changes, &change, NULL) == 0) {
		const struct catalog_member *member =
			change.verb == pending->verb
				? catalog_charter_member(pending->charter, change.as.move.member)
				: NULL;

		if (member == NULL || catalog_values_contain_text(pending->names, member->name))
			continue;
		if (pending->only_revoking && change.verb == CATALOG_CHANGE_ROTATE)
			r = catalog_rotation_keeps_next(pending->txn, member->index,
							&change.as.move.key, &change.as.move.line);
		if (r > 0)
			r = 0;
		else if (r == 0)
			r = catalog_value_append(pending->names,
						 catalog_value_new_string(member->name));
	}
	return r;
}

static int add_affected(void *arg, const struct catalog_motion *motion)
{
	const struct pending *pending = arg;
	struct catalog_amendment amendment;

	if (catalog_motion_state(pending->charter, motion, pending->now_s) != CATALOG_MOTION_OPEN ||
	    catalog_amendment_decode_body(motion->body, &amendment) != 0)
		return 0;
	/* The ballots fix a later cut-off, and may start as soon as the motion is approved. */
	if (pending->only_revoking && catalog_latest_applies(pending->charter, &amendment)) {
		int r = catalog_votes_approve(pending->txn, pending->charter, motion,
					      pending->now_s, &amendment);

		if (r <= 0)
			return r;
	}
	return add_members(pending, amendment.changes);
}

int catalog_revoked_pending(struct catalog_txn *txn, const struct catalog_charter *charter,
			    enum catalog_change_verb verb, bool only_revoking, int64_t now_s,
			    struct catalog_value *names)
{
	struct pending pending = {txn, charter, verb, only_revoking, now_s, names};
	struct catalog_poll poll;
	int r = catalog_poll_read(txn, charter, &poll);

	/* A ballot stays valid after its motion has expired or was replaced. */
	for (size_t i = 0; r == 0 && i < poll.count; i++)
		if (poll.seats[i].ballot != NULL)
			r = add_members(&pending, poll.seats[i].ballot->motion.changes);
	catalog_poll_close(&poll);
	return r != 0 ? r : catalog_motion_walk(txn, charter, now_s, add_affected, &pending);
}
