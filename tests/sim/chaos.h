/* tests/sim/chaos.h - a plan is carried out on a federation, and what must always hold is looked at
 * all the while; then the faults end, and all must become well again.
 *
 * Always: what any node holds of a log is what its member wrote, under a checkpoint that it signed
 * and the charter allows; the largest checkpoint that a node has seen never becomes a smaller one
 * but by the charter; what a publisher was told is durable is there after every crash; nobody may
 * sign who lacks a part of its own log; stores whose version vectors are equal hold the same.
 *
 * After the faults: all honest nodes know the whole charter and hold all of every honest member's
 * log, every entry as it was written and as current as it is; all agree on who forked; every member
 * may publish, what it publishes reaches everybody, and then nothing more is sent.  NAT and
 * firewalls stay; only a recovering node that they cut off from too many members needs its operator.
 *
 * The same holds for hosted members, whose host has the place of their node.
 *
 * These invariants of logs have numbers, and hold during the faults too:
 *
 * L1  A listing's current text is deleted only by a signed erasure or a cut-off (chaos_copies.c).
 * L2  A copy loses no entry before its first unchecked gap, unless the charter changes.  So it is
 *     replaced only in the transaction that verifies the replacement (chaos_copies.c).
 * L3  Connected honest nodes end with the same entries, even if the signer is lost during a transfer
 *     and nodes restart (chaos_reach.c, chaos_transfer.c).
 * L4  A node that keeps receiving entries keeps advancing (chaos_reach.c), and shows no listing
 *     whose erasure it has received (chaos_copies.c).
 * L5  A change crosses each working connection between honest nodes within a bound, whatever other
 *     peers do (chaos_reach.c).
 * L6  A signer that has all its batches can publish without a vote, also if its host has lost them
 *     (chaos_end.c, chaos_transfer.c).
 * L7  No honest node is banned (chaos.c).
 *
 * The invariants of catalog/ledger/log/hole.h are H1 to H6.  H1 is checked in chaos_newcomer.c, H2 to
 * H5 in chaos_copies.c, and H6 is L7.  In the end, no honest node has a hole that a relay invented.
 *
 * These invariants of the council's decisions have numbers too:
 *
 * 1.  With motions alone, every charter that a node ever had is a prefix of the final one. With
 *     files, no node discards an amendment that has a successor, or that more than n - t of the n
 *     seats have, where t is the threshold.
 * 2.  Once enough seats are connected, every approved motion is adopted, overtaken or expired.
 * 3.  A routine rotation never keeps a thief's entries, and without a thief it loses no
 *     acknowledged change. The exception is a node that has lost its rotation record.
 * 4.  An empty node that starts from amendment 0 gets the same charter and catalogue, also before
 *     the members have repaired their holes. If a rival has discarded the cut-off before an erasure,
 *     the member's node must report that it needs a new key, and a rotation must repair the log.
 * 5.  A suspension or expulsion with later cut-offs revokes no change that a threshold of seats had
 *     before the last vote. A seat counts only while it still has the change.
 * 6.  Once all clocks are right and all nodes have met, no node keeps a future date from a member
 *     that can sign. A hosted member must publish first.
 *
 * After the faults, simulated operators follow the manual, for example to reunite branches or
 * replace a hosted key whose last batch is lost. A revoked batch need not return with a rival if
 * its only copy was destroyed, or was revoked with a lost key and has expired. With --without
 * record, some seeds must fail invariant 3.
 */
#ifndef TESTS_SIM_CHAOS_H
#define TESTS_SIM_CHAOS_H

#include <stdbool.h>
#include <stdint.h>

#include "tests/sim/plan.h"
#include "tests/sim/truth.h"

/* Events that are summed over all seeds.  The last three are the exceptions to the invariants. */
enum chaos_count {
	CHAOS_MOTIONS,
	CHAOS_LATE_VOTES,
	CHAOS_BALLOTS,
	CHAOS_FILES,
	CHAOS_DISCARDS,
	CHAOS_REPLACEMENTS,
	CHAOS_THEFTS,
	CHAOS_KEPT_ROTATIONS,
	CHAOS_ABSENCES,
	CHAOS_CANCELLATIONS,
	CHAOS_OLD_RESTORES,
	CHAOS_LATER_CUT_OFFS,
	CHAOS_KEPT_BATCHES,
	CHAOS_BROWSER_BATCHES,
	CHAOS_MOVES,
	CHAOS_RESTORED_HOSTS,
	CHAOS_OUTDATED_HOSTS,
	CHAOS_CROWD_BATCHES,
	CHAOS_FINALES,
	CHAOS_FALSE_PUSHES,
	CHAOS_HASHED_CHUNKS,
	CHAOS_BROKEN_TRANSFERS,
	CHAOS_SHARED_PARTS,
	CHAOS_RESENDS,
	CHAOS_ROLLBACKS,
	CHAOS_ERASURES,
	CHAOS_NEWCOMERS,
	CHAOS_HOLES,
	CHAOS_INVENTED_HOLES,
	CHAOS_FILLS,
	CHAOS_LOST_RECORDS,
	CHAOS_SPENT_KEYS,
	CHAOS_LOST_BATCHES,
	CHAOS_COUNTS
};

struct chaos_result {
	unsigned counts[CHAOS_COUNTS];
	bool is_done;              /* to its end */
	char why[TRUTH_WHY_BYTES]; /* what did not hold; "" if all did */
	char kind[80];             /* the same for failures that may have one cause */
	uint64_t trace;
	uint64_t failed_ms;  /* simulated */
	uint64_t settled_ms; /* from the end of the faults until all were well */
	unsigned batches;    /* published */
	unsigned crashes, losses, amendments;
	unsigned lies, caught; /* chunks that were changed, links that were closed for what came */
	unsigned attacks;      /* messages that were changed, or said out of place */
	unsigned forks;        /* logs that all know to be forked */
};

/* Run a plan.  When something does not hold *ret_result, which another process may share, says what
 * and the process ends with 1. */
void chaos_run(const struct plan *plan, struct chaos_result *ret_result);

#endif
