#include "node/answer/council.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/poll.h"
#include "catalog/ledger/council/votes.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/hidden.h"
#include "node/answer/answer.h"
#include "node/answer/remarks.h"
#include "node/base64.h"
#include "node/home/keyfile.h"
#include "node/motion/agenda.h"
#include "node/motion/description.h"
#include "node/motion/disclosure.h"
#include "node/officer/policy.h"

#define BODIES_BYTES_MAX  (2u * 1024 * 1024) /* of one list */
#define AGE_MAX           32U                /* earlier motions in one place */
#define REMARKS_BYTES_MAX (1024u * 1024)     /* of one list */
#define DESCRIBED_MAX     4096               /* changes and old nodes in one list */

static struct catalog_value *voters_of(const struct catalog_charter *charter,
				       const struct catalog_amendment *amendment)
{
	struct catalog_value *voters = catalog_value_new_list();
	char print[NODE_KEYFILE_FINGERPRINT_BYTES];

	for (size_t i = 0; i < amendment->signature_count && voters != NULL; i++) {
		const struct catalog_key *key = &amendment->signatures[i].key;
		const struct catalog_member *member = catalog_charter_member_with_key(charter, key);

		node_keyfile_fingerprint(key, print);
		if (catalog_value_append(
			    voters,
			    catalog_value_new_string(member != NULL ? member->name : print)) != 0) {
			catalog_value_free(voters);
			voters = NULL;
		}
	}
	return voters;
}

void node_council_tally(struct catalog_value **fields, const struct catalog_charter *charter,
			const struct catalog_amendment *amendment,
			const struct catalog_charter_tally *tally)
{
	catalog_map_value(fields, "voters", voters_of(charter, amendment));
	catalog_map_count(fields, "signed", tally->signed_count);
	catalog_map_count(fields, "needed", tally->needed);
	catalog_map_bool(fields, "council_changes", tally->is_council_changed);
	catalog_map_count(fields, "new_signed",
			  tally->is_council_changed ? tally->new_signed_count : 0);
	catalog_map_count(fields, "new_needed", tally->is_council_changed ? tally->new_needed : 0);
	catalog_map_bool(fields, "approved", catalog_charter_tally_is_full(tally));
}

struct listing {
	const struct node_control_options *options;
	struct catalog_txn *txn;
	int64_t now_s;
	struct catalog_value *motions;
	struct catalog_amendment *amendment;
	size_t bodies_len, remarks_len;
	const struct catalog_value *council; /* that request; NULL for charter-motions */
	size_t described_count;
	unsigned age;
	struct catalog_poll poll; /* read only for the request council */
};

static int open_fields(struct listing *listing, const struct catalog_motion *motion,
		       struct catalog_value **fields)
{
	const struct catalog_charter *charter = listing->options->charter;
	struct catalog_charter_tally tally = {0};
	int r = catalog_votes_gather(listing->txn, charter, motion->body, listing->amendment);

	if (r == 0)
		r = catalog_votes_judge(charter, listing->amendment, &tally, NULL);
	if (r == -ENOMEM || r == -EIO)
		return r;
	if (r == 0) { /* else it is against a rule, and nobody can vote for it */
		node_council_tally(fields, charter, listing->amendment, &tally);
		node_agenda_add_awaited(fields, listing->txn, charter,
					catalog_charter_tally_is_full(&tally));
	}
	if (r == 0 && (r = node_disclosure_add_names(fields, listing->txn, charter,
						     listing->amendment->changes)) != 0)
		return r;
	if (listing->council != NULL) {
		catalog_map_bool(fields, "invalid", r != 0);
		if (tally.ignored.cause != NULL)
			catalog_map_count(fields, "ineffective", tally.ignored.position + 1);
	} else if (listing->bodies_len + motion->body.len <= BODIES_BYTES_MAX) {
		listing->bodies_len += motion->body.len;
		catalog_map_value(fields, "amendment", node_base64_value(motion->body));
	}
	return 0;
}

/* A motion's body, with the cut-offs that its ballots have fixed, if there are any. */
static struct catalog_span decided_body(const struct catalog_poll *poll,
					const struct catalog_motion *motion)
{
	for (size_t i = 0; i < poll->count; i++)
		if (poll->seats[i].ballot != NULL &&
		    catalog_hash_equal(&poll->seats[i].ballot->motion.hash, &motion->hash))
			return poll->seats[i].ballot->amendment;
	return motion->body;
}

static int council_fields(struct listing *listing, const struct catalog_motion *motion,
			  enum catalog_motion_state state, struct catalog_value **fields)
{
	const struct node_control_options *options = listing->options;
	const struct catalog_member *member =
		catalog_charter_member(options->charter, motion->member);
	size_t limit = CATALOG_AMENDMENT_CHANGES_MAX;
	const char *reserved = NULL;
	bool has_voted = false, is_open = state == CATALOG_MOTION_OPEN;
	/* The charter has the final cut-offs. */
	int r = state == CATALOG_MOTION_ADOPTED
			? catalog_amendment_decode(
				  catalog_charter_amendment(options->charter, motion->number),
				  listing->amendment)
			: catalog_amendment_decode_body(decided_body(&listing->poll, motion),
							listing->amendment);

	if (catalog_value_get(listing->council, "id") == NULL &&
	    (!is_open || catalog_value_get_bool(listing->council, "brief") ||
	     listing->described_count + listing->amendment->change_count > DESCRIBED_MAX))
		limit = listing->described_count < DESCRIBED_MAX ? NODE_DESCRIPTION_BRIEF : 0;
	if (r == 0 && options->member != NULL)
		r = node_agenda_has_voted(listing->txn, options->charter, motion,
					  options->member->index, &has_voted);
	if (r == 0 && is_open)
		r = node_officer_policy_check(listing->txn, options->charter, motion->body, motion,
					      &reserved);
	if (r == 0)
		r = node_description_add(fields, is_open ? listing->txn : NULL, options->charter,
					 listing->amendment, limit);
	listing->described_count += catalog_value_count(catalog_value_get(*fields, "changes")) +
				    catalog_value_count(catalog_value_get(*fields, "old_nodes"));
	catalog_map_text(fields, "title", member != NULL ? member->title : "");
	catalog_map_bool(fields, "has_voted", has_voted);
	catalog_map_optional(fields, "reserved", reserved);
	return r;
}

static int list_one(void *arg, const struct catalog_motion *motion)
{
	struct listing *listing = arg;
	const struct catalog_charter *charter = listing->options->charter;
	const struct catalog_member *member = catalog_charter_member(charter, motion->member);
	enum catalog_motion_state state = catalog_motion_state(charter, motion, listing->now_s);
	const char *wanted = catalog_value_text(catalog_value_get(listing->council, "id"));
	char id[CATALOG_MOTION_ID_BYTES];
	struct catalog_value *fields;
	int r = 0;

	catalog_hash_to_hex(&motion->id, id);
	if ((wanted != NULL && strcmp(wanted, id) != 0) ||
	    (listing->age > 0 && state != CATALOG_MOTION_ADOPTED))
		return 0;
	fields = catalog_map_new();
	catalog_map_hash(&fields, "id", &motion->id);
	catalog_map_count(&fields, "number", motion->number);
	catalog_map_text(&fields, "state", catalog_motion_state_word(state));
	catalog_map_text(&fields, "member", member != NULL ? member->name : "");
	catalog_map_time(&fields, "time", motion->time_s);
	catalog_map_time(&fields, "expires", motion->expires_s);
	catalog_map_bool(&fields, "cancelled", motion->expires_s == 0);
	if (state == CATALOG_MOTION_OPEN)
		r = open_fields(listing, motion, &fields);
	if (r == 0 && listing->remarks_len < REMARKS_BYTES_MAX)
		r = node_remarks_add(&fields, listing->txn, charter, motion, &listing->remarks_len);
	if (r == 0 && listing->council != NULL)
		r = council_fields(listing, motion, state, &fields);
	if (r != 0) {
		catalog_map_drop(&fields);
		return r;
	}
	return catalog_map_append(&fields, listing->motions);
}

static void seat_fields(struct catalog_value **fields, struct catalog_txn *txn,
			const struct node_control_options *options)
{
	const struct catalog_council *council = catalog_charter_council(options->charter);
	struct catalog_value *seats = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < council->count; i++) {
		const struct catalog_member *member =
			catalog_charter_member_with_key(options->charter, &council->keys[i]);
		struct catalog_value *seat = catalog_map_new(), *details = NULL;

		if (member != NULL)
			node_answer_member_fields(&seat, member);
		if (member != NULL && catalog_hidden_check(txn, member->index, NULL, NULL) == 0 &&
		    catalog_details_read(txn, member->index, &details) == 0)
			catalog_map_text(&seat, "contact",
					 catalog_value_get_text(details, "contact"));
		catalog_value_free(details);
		catalog_map_push(&r, seats, seat);
	}
	catalog_map_value(fields, "seats", seats);
	catalog_map_bool(fields, "is_voter",
			 node_agenda_is_voter(options->charter, options->member));
	catalog_map_count(fields, "threshold", council->threshold);
	catalog_map_count(fields, "edition", catalog_charter_edition(options->charter));
	if (r != 0)
		catalog_map_drop(fields);
}

int node_council_list(const struct node_control_options *options,
		      const struct catalog_value *request, struct catalog_value **ret_answer,
		      struct node_error *ret_error)
{
	struct listing listing = {.options = options, .now_s = (int64_t)time(NULL)};
	bool is_earlier = catalog_value_get_bool(request, "earlier");
	struct catalog_value *fields;
	int r = node_answer_begin(options, &listing.txn, "charter-motions", ret_error);

	if (strcmp(catalog_value_get_text(request, "op"), "council") == 0)
		listing.council = request;
	if (r != 0)
		return r;
	listing.motions = catalog_value_new_list();
	listing.amendment = malloc(sizeof *listing.amendment);
	r = listing.motions == NULL || listing.amendment == NULL ? -ENOMEM : 0;
	if (r == 0 && listing.council != NULL)
		r = catalog_poll_read(listing.txn, options->charter, &listing.poll);
	/* At time 0, a motion is renumbered even if it has expired since its adoption. */
	for (; r == 0 && listing.age <= (is_earlier ? AGE_MAX : 0); listing.age++)
		r = catalog_motion_walk_earlier(listing.txn, options->charter,
						is_earlier ? 0 : listing.now_s, listing.age,
						list_one, &listing);
	fields = catalog_map_of("motions", listing.motions);
	if (listing.council != NULL)
		seat_fields(&fields, listing.txn, options);
	catalog_poll_close(&listing.poll);
	catalog_store_end(listing.txn);
	free(listing.amendment);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_value_free(fields);
	return r == 0 ? 0 : node_answer_failed(ret_error, r, "charter-motions");
}
