#include "node/motion/agenda.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "catalog/base/map.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/votes.h"
#include "node/memo.h"
#include "node/officer/policy.h"

#define CLOCK_SKEW_S 3600

struct agenda {
	struct total {
		uint64_t count;
		int64_t earliest_s;
	} open, waiting, approved;
};

struct walk {
	struct catalog_txn *txn;
	const struct catalog_charter *charter;
	const struct catalog_member *voter; /* NULL: none */
	int64_t now_s;
	struct agenda agenda;
};

/* Many commands and pages request the status, and renumbering a motion is expensive. */
static struct node_memo recent = NODE_MEMO_OF(struct agenda, 8);

bool node_agenda_is_voter(const struct catalog_charter *charter,
			  const struct catalog_member *member)
{
	if (member != NULL)
		member = catalog_charter_member(charter, member->index);
	return member != NULL && member->standing == CATALOG_STANDING_MEMBER &&
	       catalog_motion_is_voter(charter, member);
}

int node_agenda_has_voted(struct catalog_txn *txn, const struct catalog_charter *charter,
			  const struct catalog_motion *motion, uint32_t member, bool *ret_has_voted)
{
	enum catalog_motion_vote vote = CATALOG_MOTION_NOT_VOTED;
	const char *reserved = NULL;
	int64_t time_s;
	int r = catalog_motion_find_vote(txn, charter, motion, member, &vote, &time_s);

	if (r == 0 && vote == CATALOG_MOTION_VOTED_BEFORE &&
	    motion->number > catalog_charter_number(charter))
		r = catalog_motion_is_officer_vote(txn, charter, motion, member);
	if (r == 1)
		r = node_officer_policy_check(txn, charter, motion->body, motion, &reserved);
	*ret_has_voted = vote != CATALOG_MOTION_NOT_VOTED && reserved == NULL;
	return r;
}

void node_agenda_add_awaited(struct catalog_value **fields, struct catalog_txn *txn,
			     const struct catalog_charter *charter, bool is_approved)
{
	struct catalog_value *names = catalog_value_new_list();
	struct catalog_poll poll = {0};
	int r = is_approved ? catalog_poll_read(txn, charter, &poll) : 0;

	for (size_t i = 0; r == 0 && i < poll.count; i++)
		if (catalog_poll_awaits(&poll, &poll.seats[i]))
			catalog_map_push(&r, names,
					 catalog_value_new_string(poll.seats[i].member->name));
	catalog_poll_close(&poll);
	catalog_map_value(fields, "waiting_for", names);
	if (r != 0)
		catalog_map_drop(fields);
}

static void add(struct total *total, int64_t time_s)
{
	if (total->count++ == 0 || time_s < total->earliest_s)
		total->earliest_s = time_s;
}

static int count_approved(struct walk *walk, const struct catalog_motion *motion)
{
	struct catalog_amendment approved;
	int64_t since_s = 0;
	int r = catalog_votes_approve(walk->txn, walk->charter, motion, walk->now_s, &approved);

	if (r != 1)
		return r;
	r = 0;
	for (size_t i = 0; r == 0 && i < approved.signature_count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(walk->charter, &approved.signatures[i].key);
		enum catalog_motion_vote vote;
		int64_t time_s = 0;

		if (member != NULL)
			r = catalog_motion_find_vote(walk->txn, walk->charter, motion,
						     member->index, &vote, &time_s);
		/* A vote from a wrong clock must not postpone the warning for long. */
		if (time_s <= walk->now_s + CLOCK_SKEW_S)
			since_s = MAX(since_s, time_s);
	}
	add(&walk->agenda.approved, since_s > 0 ? since_s : walk->now_s);
	return r;
}

static int count_one(void *arg, const struct catalog_motion *motion)
{
	struct walk *walk = arg;
	struct catalog_amendment *amendment;
	struct catalog_charter_tally tally;
	bool has_voted = true;
	int r;

	if (catalog_motion_state(walk->charter, motion, walk->now_s) != CATALOG_MOTION_OPEN)
		return 0;
	add(&walk->agenda.open, motion->expires_s);
	r = count_approved(walk, motion);
	if (r == 0 && walk->voter != NULL)
		r = node_agenda_has_voted(walk->txn, walk->charter, motion, walk->voter->index,
					  &has_voted);
	if (r != 0 || has_voted)
		return r;
	amendment = malloc(sizeof *amendment);
	r = amendment != NULL ? catalog_amendment_decode_body(motion->body, amendment) : -ENOMEM;
	if (r == 0)
		r = catalog_charter_judge(walk->charter, amendment, &tally, NULL);
	if (r == 0)
		add(&walk->agenda.waiting, motion->expires_s);
	free(amendment);
	return r == -ENOMEM ? r : 0;
}

/* Ballots past round 1 can still adopt a motion that is no longer open, so it counts as approved.
 */
static int count_lapsed(struct walk *walk)
{
	struct catalog_poll poll;
	int r = catalog_poll_read(walk->txn, walk->charter, &poll);

	for (size_t i = 0; r == 0 && i < poll.count && walk->agenda.approved.count == 0; i++) {
		const struct catalog_ballot *ballot = poll.seats[i].ballot;

		if (ballot != NULL && ballot->state.round > 1)
			add(&walk->agenda.approved, MIN(ballot->motion.time_s, walk->now_s));
	}
	catalog_poll_close(&poll);
	return r;
}

static void add_fields(struct catalog_value **fields, const char *count_key, const char *time_key,
		       struct total total)
{
	catalog_map_count(fields, count_key, total.count);
	if (total.count > 0)
		catalog_map_time(fields, time_key, total.earliest_s);
	else
		catalog_map_null(fields, time_key);
}

struct catalog_value *node_agenda_count(struct catalog_store *store,
					const struct catalog_charter *charter,
					const struct catalog_member *member, int64_t now_s)
{
	struct walk walk = {.charter = charter,
			    .voter = node_agenda_is_voter(charter, member) ? member : NULL,
			    .now_s = now_s};
	/* An expiry is noticed within a minute. */
	const int64_t inputs[] = {now_s / 60, (int64_t)catalog_charter_number(charter),
				  walk.voter != NULL ? (int64_t)walk.voter->index : -1};
	struct catalog_value *fields;
	struct catalog_hash key;
	int r = catalog_store_begin(store, &walk.txn);

	if (r != 0)
		return catalog_value_new_null();
	node_memo_key(walk.txn, inputs, sizeof inputs, &key);
	if (!node_memo_get(&recent, &key, &walk.agenda) &&
	    (r = catalog_motion_walk(walk.txn, charter, now_s, count_one, &walk)) == 0 &&
	    (r = count_lapsed(&walk)) == 0)
		node_memo_put(&recent, &key, &walk.agenda);
	fields = r == 0 ? catalog_map_new() : NULL;
	add_fields(&fields, "open", "expires", walk.agenda.open);
	add_fields(&fields, "waiting", "waiting_expires", walk.agenda.waiting);
	add_fields(&fields, "approved", "approved_since", walk.agenda.approved);
	node_agenda_add_awaited(&fields, walk.txn, charter, walk.agenda.approved.count > 0);
	catalog_store_end(walk.txn);
	return fields != NULL ? fields : catalog_value_new_null();
}
