#include "node/motion/agenda.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/base/map.h"
#include "catalog/ledger/council/motion.h"
#include "node/memo.h"
#include "node/officer/policy.h"

struct agenda {
	struct total {
		uint64_t count;
		int64_t expires_s;
	} open, waiting;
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

static void add(struct total *total, const struct catalog_motion *motion)
{
	if (total->count++ == 0 || motion->expires_s < total->expires_s)
		total->expires_s = motion->expires_s;
}

static int count_one(void *arg, const struct catalog_motion *motion)
{
	struct walk *walk = arg;
	struct catalog_amendment *amendment;
	struct catalog_charter_tally tally;
	bool has_voted = true;
	int r = 0;

	if (catalog_motion_state(walk->charter, motion, walk->now_s) != CATALOG_MOTION_OPEN)
		return 0;
	add(&walk->agenda.open, motion);
	if (walk->voter != NULL)
		r = node_agenda_has_voted(walk->txn, walk->charter, motion, walk->voter->index,
					  &has_voted);
	if (r != 0 || has_voted)
		return r;
	amendment = malloc(sizeof *amendment);
	r = amendment != NULL ? catalog_amendment_decode_body(motion->body, amendment) : -ENOMEM;
	if (r == 0)
		r = catalog_charter_judge(walk->charter, amendment, &tally, NULL);
	if (r == 0)
		add(&walk->agenda.waiting, motion);
	free(amendment);
	return r == -ENOMEM ? r : 0;
}

static void add_fields(struct catalog_value **fields, const char *count_key, const char *time_key,
		       struct total total)
{
	catalog_map_count(fields, count_key, total.count);
	if (total.count > 0)
		catalog_map_time(fields, time_key, total.expires_s);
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

	if (r == 0) {
		node_memo_key(walk.txn, inputs, sizeof inputs, &key);
		if (!node_memo_get(&recent, &key, &walk.agenda) &&
		    (r = catalog_motion_walk(walk.txn, charter, now_s, count_one, &walk)) == 0)
			node_memo_put(&recent, &key, &walk.agenda);
		catalog_store_end(walk.txn);
	}
	if (r != 0)
		return catalog_value_new_null();
	fields = catalog_map_new();
	add_fields(&fields, "open", "expires", walk.agenda.open);
	add_fields(&fields, "waiting", "waiting_expires", walk.agenda.waiting);
	return fields;
}
