#include "node/answer/motions.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/ballot.h"
#include "catalog/ledger/council/cut_off.h"
#include "catalog/ledger/council/rebase.h"
#include "catalog/ledger/council/votes.h"
#include "node/answer/answer.h"
#include "node/answer/council.h"
#include "node/answer/own_log.h"
#include "node/answer/remarks.h"
#include "node/answer/seat.h"
#include "node/base64.h"
#include "node/motion/agenda.h"
#include "node/motion/disclosure.h"

#define DIGITS_MIN       8
#define DAYS             14
#define DAYS_MAX         365
#define DAY_S            (24 * 60 * 60)

/* --- voting ---------------------------------------------------------------------------------- */

/* A vote that is being given. */
struct ballot {
	const struct node_control_options *options;
	const char *verb;           /* "propose", "vote" */
	struct catalog_buffer body; /* of the amendment */
	int64_t expires_s;
	struct catalog_amendment *amendment; /* borrows from body */
	struct catalog_charter_tally tally;
	struct catalog_buffer motion, new_vote;       /* bodies of the entries, or empty */
	struct catalog_hash motion_id;                /* by which people know it */
	char id[CATALOG_MOTION_ID_BYTES], place[12];
	char new_id[CATALOG_MOTION_ID_BYTES + sizeof CATALOG_MOTION_NEW];
	struct catalog_seat_batch batch;
	enum catalog_motion_vote vote; /* ours, before this request */
};

static void close_ballot(struct ballot *ballot)
{
	catalog_buffer_close(&ballot->body);
	catalog_seat_close(&ballot->batch);
	catalog_buffer_close(&ballot->motion);
	catalog_buffer_close(&ballot->new_vote);
	free(ballot->amendment);
}

static int check_voter(const struct node_control_options *options, struct node_error *error)
{
	const struct catalog_member *member;

	if (options->member == NULL || options->secret == NULL)
		return node_error_set(error, -ENOKEY, "cannot vote: %s",
				      node_own_log_no_key(options));
	member = catalog_charter_member(options->charter, options->member->index);
	if (member == NULL || member->standing != CATALOG_STANDING_MEMBER)
		return node_error_set(error, -EPERM, "cannot vote: %s is suspended or expelled",
				      options->member->name);
	if (!catalog_motion_is_enabled(options->charter))
		return node_error_set(error, -EPERM,
				      "cannot vote: the council must first " CATALOG_MOTION_ENABLING);
	return 0;
}

/* Gather the votes for the amendment, and judge it. */
static int judge(struct ballot *ballot, struct node_error *error)
{
	const struct node_control_options *options = ballot->options;
	char why[CATALOG_CHANGE_WHY_BYTES] = "not a valid amendment";
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, ballot->verb, error);

	if (r != 0)
		return r;
	if (ballot->amendment == NULL)
		ballot->amendment = malloc(sizeof *ballot->amendment);
	r = ballot->amendment == NULL
		    ? -ENOMEM
		    : catalog_votes_gather(txn, options->charter,
					   catalog_buffer_span(&ballot->body), ballot->amendment);
	catalog_store_end(txn);
	if (r == 0)
		r = catalog_votes_judge(options->charter, ballot->amendment, &ballot->tally, why);
	if (r == -ENOMEM || r == -EIO)
		return node_answer_failed(error, r, ballot->verb);
	if (r != 0)
		return node_error_set(error, -EPERM, "cannot amend the charter: %s", why);
	return 0;
}

static int check_seats(const struct ballot *ballot, struct node_error *error)
{
	const struct node_control_options *options = ballot->options;
	struct catalog_txn *txn;
	int r = node_answer_begin(options, &txn, ballot->verb, error);

	if (r != 0)
		return r;
	r = node_disclosure_check_seats(txn, options->dir, options->charter, ballot->amendment->changes,
				  NULL, error);
	catalog_store_end(txn);
	return r == 0 || r == -EPERM ? r : node_answer_failed(error, r, ballot->verb);
}

/* Judge the amendment, and sign it as our member. */
static int sign(struct ballot *ballot, const struct catalog_value *request,
		struct node_error *error)
{
	const struct node_control_options *options = ballot->options;
	char why[CATALOG_CHANGE_WHY_BYTES];
	const struct catalog_seat seat = {.charter = options->charter, .secret = options->secret};
	int r = judge(ballot, error);

	if (r != 0 || (r = check_seats(ballot, error)) != 0)
		return r;
	if (!catalog_amendment_is_understood(ballot->amendment, why))
		return node_error_set(error, -EPERM,
				      "%s; upgrade fedcat on this node before voting as %s", why,
				      options->member->name);
	if (!catalog_votes_is_asked(options->charter, ballot->amendment, &options->member->key))
		return node_error_set(error, -EPERM, "cannot vote: %s is not on the council",
				      options->member->name);
	r = catalog_cut_off_check(options->store, options->charter, ballot->amendment->body, why);
	if (r != 0)
		return r == -ENODATA ? node_error_set(error, -EPERM, "cannot vote: %s", why)
				     : node_answer_failed(error, r, ballot->verb);
	if (!catalog_votes_has_key(ballot->amendment, &options->member->key))
		r = catalog_seat_vote(&seat, &ballot->amendment->hash,
				      catalog_value_get(request, "officer") != NULL
					      ? CATALOG_SEAT_OFFICER
					      : CATALOG_SEAT_OPERATOR,
				      &ballot->batch);
	/* Without fedcatd, voting again continues the ballots for an approved motion. */
	else if (options->peers != NULL || !catalog_charter_tally_is_full(&ballot->tally))
		return node_error_set(error, -EPERM, "%s has already voted for this motion",
				      options->member->name);
	return r == 0 ? 0 : node_answer_failed(error, r, ballot->verb);
}

/* Commit the entries, and amend the charter if that is enough. */
static int cast(struct ballot *ballot, const struct catalog_value *request,
		struct catalog_value **ret_answer, struct node_error *error)
{
	const struct node_control_options *options = ballot->options;
	struct node_seat_result result;
	struct catalog_value *fields;
	struct catalog_txn *txn;
	bool is_taken;
	int r = node_seat_append(options, request, ballot->verb, &ballot->batch, error);

	if (r != 0 || (r = judge(ballot, error)) != 0)
		return r;
	fields = catalog_map_new(); /* first: the votes are counted by the charter as it was */
	catalog_map_hash(&fields, "id", &ballot->motion_id);
	catalog_map_count(&fields, "number", ballot->amendment->number);
	catalog_map_time(&fields, "expires", ballot->expires_s);
	node_council_tally(&fields, options->charter, ballot->amendment, &ballot->tally);
	catalog_map_value(&fields, "amendment",
			  node_base64_value(catalog_buffer_span(&ballot->body)));
	r = node_seat_run(options, request, &result, error);
	if (r != -ENOMEM && r != -ENOSPC && r != -EIO) /* the vote counts if later steps must wait */
		r = node_answer_begin(options, &txn, ballot->verb, error);
	if (r != 0) {
		catalog_map_drop(&fields);
		return r;
	}
	is_taken = catalog_motion_is_adopted(options->charter, catalog_buffer_span(&ballot->body));
	catalog_map_bool(&fields, "taken", is_taken);
	node_agenda_add_awaited(&fields, txn, options->charter,
				!is_taken && catalog_charter_tally_is_full(&ballot->tally));
	catalog_store_end(txn);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_answer_failed(error, r, ballot->verb);
}

/* The vote by the key that the amendment is to give us, which comes with the request. */
static int read_new_vote(struct ballot *ballot, const struct catalog_value *request,
			 struct node_error *error)
{
	struct catalog_signature signature;
	struct catalog_hash hash;

	if (catalog_value_get(request, "new_vote") == NULL)
		return 0;
	if (node_base64_read(catalog_value_get(request, "new_vote"), &ballot->new_vote) != 0 ||
	    catalog_motion_decode_vote(catalog_buffer_span(&ballot->new_vote), &hash, &signature) !=
		    0 ||
	    !catalog_hash_equal(&hash, &ballot->motion_id))
		return node_error_set(error, -EINVAL, "new_vote is not a vote for this amendment");
	catalog_hash_to_hex(&hash, ballot->id);
	(void)snprintf(ballot->new_id, sizeof ballot->new_id, "%s" CATALOG_MOTION_NEW,
		       ballot->id); /* it fits */
	if (catalog_amendment_verify(&hash, &signature) != 0)
		return node_error_set(error, -EINVAL, "new_vote has an invalid signature");
	return catalog_seat_add(&ballot->batch, CATALOG_ENTRY_VOTE, ballot->new_id,
				catalog_buffer_span(&ballot->new_vote)) == 0
		       ? 0
		       : node_answer_failed(error, -ENOMEM, ballot->verb);
}

/* Where in our log the motion goes. */
static int find_place(struct ballot *ballot, struct node_error *error)
{
	const struct node_control_options *options = ballot->options;
	struct catalog_txn *txn;
	unsigned place = 0;
	int r = node_answer_begin(options, &txn, ballot->verb, error);

	if (r != 0)
		return r;
	r = catalog_motion_place(txn, options->charter, options->member->index, (int64_t)time(NULL),
				 &place);
	catalog_store_end(txn);
	/* Outside the council, a new rotation replaces the open one, which may be a thief's. */
	if (r == -ENOSPC && !catalog_motion_is_voter(options->charter, options->member))
		r = 0;
	if (r == -ENOSPC)
		return node_error_set(error, -EPERM, "%s has too many open motions (limit %d)",
				      options->member->name, CATALOG_MOTION_PLACES);
	if (r == 0) {
		(void)snprintf(ballot->place, sizeof ballot->place, "%u", place); /* it fits */
		r = catalog_seat_add(&ballot->batch, CATALOG_ENTRY_MOTION, ballot->place,
				     catalog_buffer_span(&ballot->motion));
	}
	return r == 0 ? 0 : node_answer_failed(error, r, ballot->verb);
}

/* Encode the motion as it was proposed.  If an amendment has taken its number since the client read
 * the charter, renumber ballot->body, as every node will. */
static int write_motion(struct ballot *ballot, struct node_error *error)
{
	struct catalog_span body = catalog_buffer_span(&ballot->body);
	struct catalog_buffer renumbered = {0};
	int r = catalog_motion_encode(body, ballot->expires_s, &ballot->motion);

	catalog_hash_of(body.bytes, body.len, &ballot->motion_id);
	if (r == 0 && catalog_rebase_on(ballot->options->charter, body, &renumbered) == 0) {
		catalog_buffer_close(&ballot->body);
		ballot->body = renumbered;
	} else {
		catalog_buffer_close(&renumbered); /* judge() reports any problem */
	}
	return r == 0 ? 0 : node_answer_failed(error, r, ballot->verb);
}

int node_motions_propose(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct ballot ballot = {.options = options, .verb = "propose"};
	size_t days = DAYS;
	bool votes;
	int r = check_voter(options, ret_error);

	if (r == 0)
		r = node_answer_number(request, "days", DAYS, 1, DAYS_MAX, &days, ret_error);
	votes = r == 0 && catalog_motion_is_voter(options->charter, options->member);
	if (r == 0 && node_base64_read(catalog_value_get(request, "amendment"), &ballot.body) != 0)
		r = node_error_set(ret_error, -EPERM, "amendment rejected: not a valid amendment");
	if (r == 0 && !votes &&
	    !catalog_motion_is_rotation(catalog_buffer_span(&ballot.body), options->member->index))
		r = node_error_set(ret_error, -EPERM,
				   "%s is not on the council and can only propose a change of its "
				   "own key; see 'fedcat key rotate --online'",
				   options->member->name);
	if (r == 0 && ballot.body.len > CATALOG_BALLOT_BODIES_BYTES_MAX)
		r = node_error_set(ret_error, -E2BIG,
				   "cannot propose: the motion is too large (limit 240 KiB); split "
				   "it, or propose it without --online");
	ballot.expires_s = (int64_t)time(NULL) + (int64_t)days * DAY_S;
	if (r == 0)
		r = write_motion(&ballot, ret_error);
	if (r == 0)
		r = votes ? sign(&ballot, request, ret_error) : judge(&ballot, ret_error);
	if (r == 0)
		r = find_place(&ballot, ret_error);
	if (r == 0) /* officers cannot vote for a cut-off that revokes entries before its motion */
		r = read_new_vote(&ballot, request, ret_error);
	if (r == 0)
		r = node_remarks_write(options, request, CATALOG_REMARK_REASON, &ballot.motion_id,
				       catalog_buffer_span(&ballot.body), &ballot.batch, ret_error);
	if (r == 0)
		r = cast(&ballot, request, ret_answer, ret_error);
	close_ballot(&ballot);
	return r;
}

struct search {
	const struct catalog_charter *charter;
	const char *digits;
	int64_t now_s;
	struct ballot *ballot;
	struct catalog_txn *txn;
	enum catalog_motion_state state;
	unsigned count;
};

static int compare(void *arg, const struct catalog_motion *motion)
{
	struct search *search = arg;
	char id[CATALOG_MOTION_ID_BYTES];
	int r;

	catalog_hash_to_hex(&motion->id, id);
	if (strncmp(id, search->digits, strlen(search->digits)) != 0)
		return 0;
	if (search->count > 0 && catalog_hash_equal(&search->ballot->motion_id, &motion->id))
		return 0; /* two propose the same */
	search->count++;
	search->ballot->motion_id = motion->id;
	search->state = catalog_motion_state(search->charter, motion, search->now_s);
	search->ballot->body.len = 0;
	search->ballot->expires_s = motion->expires_s;
	r = catalog_motion_find_vote(search->txn, search->charter, motion,
				     search->ballot->options->member->index, &search->ballot->vote, &(int64_t){0});
	return r != 0 ? r : catalog_buffer_append(&search->ballot->body, motion->body.bytes, motion->body.len);
}

/* Whether the charter has an amendment whose hash begins so.  Its motion may be gone: the member
 * that proposed it has another key since, say. */
static bool is_in_force(const struct catalog_charter *charter, const char *digits)
{
	char id[CATALOG_MOTION_ID_BYTES];

	for (uint64_t i = 1; i <= catalog_charter_number(charter); i++) {
		catalog_hash_to_hex(catalog_charter_hash(charter, i), id);
		if (strncmp(id, digits, strlen(digits)) == 0)
			return true;
	}
	return false;
}

/* The motion whose id begins so. */
static int find(struct ballot *ballot, const char *digits, struct node_error *error)
{
	struct search search = {.charter = ballot->options->charter,
				.digits = digits,
				.now_s = (int64_t)time(NULL),
				.ballot = ballot};
	int r;

	if (strlen(digits) < DIGITS_MIN || strspn(digits, "0123456789abcdef") != strlen(digits))
		return node_error_set(error, -EINVAL,
				      "\"%.70s\" is not a valid motion id; expected at least %d "
				      "hexadecimal digits, as shown by 'fedcat charter list'",
				      digits, DIGITS_MIN);
	r = node_answer_begin(ballot->options, &search.txn, ballot->verb, error);
	if (r != 0)
		return r;
	r = catalog_motion_walk(search.txn, search.charter, search.now_s, compare, &search);
	catalog_store_end(search.txn);
	if (r != 0)
		return node_answer_failed(error, r, ballot->verb);
	if (search.count == 0 && is_in_force(search.charter, digits))
		search.state = CATALOG_MOTION_ADOPTED;
	else if (search.count == 0)
		return node_error_set(error, -ENOENT,
				      "motion %s not found; see 'fedcat charter list'", digits);
	if (search.count > 1)
		return node_error_set(error, -EINVAL, "motion id %s is ambiguous; give more digits",
				      digits);
	if (search.state != CATALOG_MOTION_OPEN && strcmp(ballot->verb, "clear") != 0) {
		(void)node_error_set(error, -EPERM, "cannot %s: motion %s is %s", ballot->verb, digits,
				     catalog_motion_state_word(search.state));
		return node_error_classify(error, -EPERM, "motion-closed", "");
	}
	return 0;
}

int node_motions_vote(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	struct ballot ballot = {.options = options, .verb = "vote"};
	int r = check_voter(options, ret_error);

	if (r == 0)
		r = find(&ballot, catalog_value_text(catalog_value_get(request, "id")), ret_error);
	if (r == 0)
		r = sign(&ballot, request, ret_error);
	if (r == 0)
		r = cast(&ballot, request, ret_answer, ret_error);
	close_ballot(&ballot);
	return r;
}

static int check_clearable(const struct ballot *ballot, struct node_error *error)
{
	struct catalog_remark remark;
	struct catalog_txn *txn;
	int r = node_answer_begin(ballot->options, &txn, ballot->verb, error);

	if (r != 0)
		return r;
	r = catalog_remark_read(txn, ballot->options->member->index, &ballot->motion_id, &remark);
	catalog_store_end(txn);
	if (r == -ENOENT)
		return node_error_refuse(error, "no-effect", "nothing to clear; an earlier motion needs its full id");
	return r == 0 ? 0 : node_answer_failed(error, r, ballot->verb);
}

int node_motions_remark(const struct node_control_options *options,
			const struct catalog_value *request, struct catalog_value **ret_answer,
			struct node_error *ret_error)
{
	const char *id = catalog_value_get_text(request, "id");
	bool is_objection = catalog_value_get(request, "note") != NULL;
	struct ballot ballot = {.options = options, .verb = is_objection ? "object" : "clear"};
	int r = node_own_log_check_key(options, ret_error);

	if (r == 0 && (is_objection || catalog_hash_from_hex(id, &ballot.motion_id) != 0))
		r = find(&ballot, id, ret_error);
	if (r == 0 && !is_objection)
		r = check_clearable(&ballot, ret_error);
	else if (r == 0 && ballot.vote != CATALOG_MOTION_NOT_VOTED)
		r = node_error_refuse(ret_error, "already-voted", "cannot object after voting");
	if (r == 0)
		r = node_remarks_write(options, request, is_objection ? CATALOG_REMARK_OBJECTION : CATALOG_REMARK_CLEARED,
				       &ballot.motion_id, (struct catalog_span){0}, &ballot.batch, ret_error);
	if (r == 0 && (r = node_seat_append(options, request, ballot.verb, &ballot.batch, ret_error)) == 0 &&
	    (*ret_answer = catalog_map_of("id", catalog_value_new_string(ballot.batch.entries[0].id))) == NULL)
		r = node_answer_failed(ret_error, -ENOMEM, ballot.verb);
	close_ballot(&ballot);
	return r;
}

int node_motions_carry(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct catalog_value *fields;
	struct node_seat_result result;
	int r = node_seat_run(options, request, &result, ret_error);

	if (r != 0 && !result.has_appended) /* otherwise, the next request reports it */
		return r;
	fields = catalog_map_new();
	catalog_map_count(&fields, "votes", result.vote_count);
	catalog_map_bool(&fields, "changed", result.has_appended);
	catalog_map_count(&fields, "wait_ms", result.wait_ms);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "vote");
}
