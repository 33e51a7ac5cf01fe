#include "node/publish/guards.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>

#include "catalog/base/count.h"
#include "catalog/ledger/charter/profile.h"
#include "catalog/ledger/publish/newest.h"
#include "node/hosting/limits.h"
#include "node/source/decide.h"
#include "node/source/gate_record.h"
#include "node/source/restore.h"

/* A run's first batch repeats every erasure that a cut-off has revoked.  An item for such an id was
 * made before that, and is still what its author meant. */
static int follows_own_erasure(struct node_source_step *step, bool *ret_follows)
{
	uint64_t index = step->state.index, erased;
	int r = step->outcome.state == NODE_STATE_ERASED && index >= step->limits->start
			? catalog_newest_before_erasure(step->txn, step->source->log, index,
							&erased)
			: -ENOENT;

	*ret_follows = r == 0 && erased == step->item->entry;
	return r == -ENOENT ? 0 : r;
}

/* A stale item goes on, because a review shows what it would have done. */
static int check_expected(struct node_source_step *step)
{
	const struct node_item *item = step->item;
	struct node_outcome *outcome = &step->outcome;
	bool is_met = true;
	int r = 0;

	switch (item->expects) {
	case NODE_EXPECTS_ANY: break;
	case NODE_EXPECTS_ABSENT: is_met = outcome->state == NODE_STATE_ABSENT; break;
	case NODE_EXPECTS_UNLISTED: is_met = outcome->state != NODE_STATE_LISTED; break;
	case NODE_EXPECTS_LISTED: is_met = outcome->state == NODE_STATE_LISTED; break;
	case NODE_EXPECTS_ENTRY:
		if (step->state.index == item->entry)
			break;
		r = follows_own_erasure(step, &is_met);
		step->is_settled = is_met && node_item_is_approved(item); /* despite the new hold */
	}
	outcome->is_stale = !is_met;
	return r;
}

/* Whether there is room for another listing.  If not, *ret_problem says why. */
static bool has_room(const struct node_source_step *step, struct catalog_problem *ret_problem)
{
	const struct node_source_limits *limits = step->limits;
	const struct catalog_profile *profile = catalog_charter_profile(step->source->charter);
	uint64_t live = limits->live + limits->created;
	bool may_list = live < NODE_HOSTING_LISTINGS_MAX;

	if (catalog_profile_is_over(profile, live + 1)) {
		catalog_profile_full(profile, ret_problem);
		return false;
	}
	if (!limits->signs_for_host ||
	    (may_list && live + limits->withdrawn < NODE_HOSTING_RECORDS_MAX))
		return true;
	*ret_problem = (struct catalog_problem){.found = "too many listings"};
	(void)snprintf(ret_problem->expected, sizeof ret_problem->expected,
		       "at most %d listings%s (the limit for a hosted member); %s",
		       may_list ? (int)NODE_HOSTING_RECORDS_MAX : (int)NODE_HOSTING_LISTINGS_MAX,
		       may_list ? ", including withdrawn ones" : "",
		       may_list ? "run a node of your own" : "withdraw other listings first");
	return false;
}

static int check_charter(struct node_source_step *step)
{
	struct node_outcome *outcome = &step->outcome;
	struct catalog_problem problem;
	int r = catalog_listing_check(outcome->listing, &problem);

	if (r == 0)
		r = catalog_profile_check(catalog_charter_profile(step->source->charter),
					  outcome->listing, outcome->current, &problem);
	if (r == 0 && (outcome->state == NODE_STATE_LISTED || has_room(step, &problem)))
		return 0;
	if (r != 0 && r != -EBADMSG && r != -EPROTO && r != -E2BIG)
		return r;
	node_source_step_reject(step, r == -E2BIG ? node_item_too_large : problem);
	return 0;
}

#define OP(name) (1U << NODE_OP_##name)

/* These put no listing. */
#define NO_LISTING (OP(PRESENT) | OP(MISSING) | OP(WITHDRAW) | OP(ERASE) | OP(ANSWER))
/* These come from a reader, which has removed passwords. */
#define READ (OP(RECORD) | OP(PRIVATE) | OP(DOUBTFUL))
/* These repeat what the member has signed before, so rows and terms have no say. */
#define SIGNED_BEFORE (OP(DERIVE) | OP(RETURN))

static const struct {
	int (*apply)(struct node_source_step *step);
	unsigned skipped_by;
} guards[] = {
	[NODE_GUARD_EXPECTED] = {check_expected, 0},
	[NODE_GUARD_OWNER] = {node_source_decide_owner, OP(PRESENT) | OP(RESTORE) | SIGNED_BEFORE},
	/* Without a source, the guard for copies finds the held row. */
	[NODE_GUARD_HOLD] = {node_source_decide_hold,
			     NO_LISTING | OP(EDIT) | OP(RESTORE) | SIGNED_BEFORE},
	[NODE_GUARD_UNCHANGED] = {node_source_decide_unchanged, NO_LISTING | SIGNED_BEFORE},
	[NODE_GUARD_PASSWORD] = {node_source_decide_password, NO_LISTING | READ | SIGNED_BEFORE},
	[NODE_GUARD_RESTORING] = {node_restore_withhold,
				  NO_LISTING | READ | OP(EDIT) | SIGNED_BEFORE},
	[NODE_GUARD_LINKS] = {node_gate_record_links, NO_LISTING | SIGNED_BEFORE},
	[NODE_GUARD_ERASED] = {node_gate_record_erased, NO_LISTING | OP(DERIVE)},
	[NODE_GUARD_TERMS] = {node_gate_record_terms, NO_LISTING | SIGNED_BEFORE},
	[NODE_GUARD_COPIES] = {node_gate_record_copies, NO_LISTING | SIGNED_BEFORE},
	[NODE_GUARD_CHARTER] = {check_charter, NO_LISTING},
};

static_assert(COUNT(guards) == NODE_GUARD_COUNT);

int node_guards_apply(struct node_source_step *step, enum node_guard first, enum node_guard last)
{
	int r = 0;

	assert(last < NODE_GUARD_COUNT);
	for (enum node_guard i = first;
	     r == 0 && i <= last && step->outcome.verdict == NODE_VERDICT_OPEN; i++) {
		bool is_skipped = (guards[i].skipped_by & 1U << step->item->operation) != 0;

		if (!is_skipped && (!step->is_settled || i == NODE_GUARD_CHARTER))
			r = guards[i].apply(step);
	}
	return r;
}
