/* tests/sim/chaos_cut_offs.c - invariant 5: a suspension or expulsion with later cut-offs revokes
 * no change that a threshold of seats had before the last vote.
 *
 * The last vote is the one that reaches the threshold, on whichever node it is cast.  For example,
 * two of three seats have 9 entries of a log, and the third, which is disconnected and has 5, casts
 * the second vote.  No seat may then sign a cut-off below 9.
 *
 * The threshold can change before the decision, so every vote records what all nodes have.
 */
#include <stdlib.h>

#include "catalog/ledger/council/ballot.h"
#include "catalog/ledger/council/latest.h"
#include "tests/sim/chaos_state.h"

/* The votes for one motion, which keeps its time and its member when it is renumbered. */
struct chaos_tally {
	struct chaos_tally *next;
	int64_t time_s;
	uint32_t log;
	uint64_t voters; /* one bit for each node */
	size_t count;
	uint64_t held[CATALOG_CHARTER_COUNCIL_MAX][PLAN_NODES_MAX]; /* by vote and node */
};

/* Whether the first change is a suspension or an expulsion. */
static bool read_cut_off(struct catalog_span body, struct catalog_amendment *ret_amendment,
			 struct catalog_change *ret_change)
{
	struct catalog_span changes;

	if (catalog_amendment_decode_body(body, ret_amendment) != 0)
		return false;
	changes = ret_amendment->changes;
	return catalog_amendment_next(&changes, ret_change, NULL) == 0 &&
	       (ret_change->verb == CATALOG_CHANGE_SUSPEND ||
		ret_change->verb == CATALOG_CHANGE_EXPEL);
}

static struct chaos_tally *find_tally(struct chaos *chaos, int64_t time_s, uint32_t log)
{
	struct chaos_tally *tally = chaos->tallies;

	while (tally != NULL && (tally->time_s != time_s || tally->log != log))
		tally = tally->next;
	if (tally != NULL)
		return tally;
	tally = malloc(sizeof *tally);
	if (tally == NULL)
		abort();
	*tally = (struct chaos_tally){.next = chaos->tallies, .time_s = time_s, .log = log};
	chaos->tallies = tally;
	return tally;
}

void chaos_note_vote(struct chaos *chaos, size_t node, struct catalog_span body)
{
	struct catalog_amendment motion;
	struct catalog_change change;
	struct chaos_tally *tally;

	if (!read_cut_off(body, &motion, &change))
		return;
	tally = find_tally(chaos, motion.time_s, change.as.move.member);
	if ((tally->voters >> node & 1) != 0 || tally->count == CATALOG_CHARTER_COUNCIL_MAX)
		return;
	chaos_trace(chaos, node, "votes to cut off log %u", tally->log);
	tally->voters |= (uint64_t)1 << node;
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		tally->held[tally->count][i] = chaos->members[i].seen[tally->log].settled;
	tally->count++;
}

const struct plan_fault *chaos_delays_vote(struct chaos *chaos, size_t node,
					   struct catalog_span body)
{
	unsigned threshold = catalog_charter_council(net_charter(chaos->net, node))->threshold;
	struct catalog_amendment motion;
	struct catalog_change change;

	if (chaos->members[node].isolation != NULL || !read_cut_off(body, &motion, &change) ||
	    find_tally(chaos, motion.time_s, change.as.move.member)->count + 1 < threshold)
		return NULL;
	return chaos->members[change.as.move.member].last_vote;
}

void chaos_note_held(struct chaos *chaos, size_t node, uint32_t log, uint64_t size)
{
	for (struct chaos_tally *tally = chaos->tallies; tally != NULL; tally = tally->next)
		for (size_t i = 0; i < tally->count && tally->log == log; i++)
			if (tally->held[i][node] > size)
				tally->held[i][node] = size;
}

void chaos_check_cut_off(struct chaos *chaos, size_t node, const struct catalog_ballot *ballot)
{
	const struct catalog_charter *charter = net_charter(chaos->net, node);
	unsigned threshold = catalog_charter_council(charter)->threshold, holders = 0;
	struct catalog_amendment amendment;
	struct catalog_change change;
	const struct chaos_tally *tally;

	if (!catalog_latest_applies(charter, &ballot->motion) ||
	    !read_cut_off(ballot->amendment, &amendment, &change))
		return;
	tally = find_tally(chaos, amendment.time_s, change.as.move.member);
	if (tally->count < threshold)
		return; /* an incoming key or a changed council has supplied a vote */
	for (size_t i = 0; i < chaos->plan->node_count; i++)
		holders += chaos_has_seat(charter, i) &&
			   tally->held[threshold - 1][i] > change.as.move.line.size;
	chaos->result->counts[CHAOS_LATER_CUT_OFFS]++;
	if (holders >= threshold)
		chaos_fail(chaos,
			   "invariant 5: node %zu signs a cut-off of log %u at %llu, but %u seats "
			   "had more before the last vote",
			   node, tally->log, (unsigned long long)change.as.move.line.size, holders);
}

void chaos_free_tallies(struct chaos *chaos)
{
	while (chaos->tallies != NULL) {
		struct chaos_tally *next = chaos->tallies->next;

		free(chaos->tallies);
		chaos->tallies = next;
	}
}
