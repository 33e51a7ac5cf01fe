/* catalog/ledger/council/rebase.c - keeps a motion alive when another amendment takes its
 * number.
 *
 * For example, two motions for amendment 7 each admit a member with the index 12.  After one is
 * adopted, the other is rewritten as amendment 8 with the index 13, and the seats repeat their
 * votes for it (seat.c).  If both motions had changed the profile, the second would be dropped
 * instead, because its voters did not know the first change.
 *
 * catalog_rebase_on() collects the parts of the charter that the adopted amendments have changed
 * (struct touched), compares each change of the motion with them, and then rewrites the motion.
 * rebase.h lists the conflicts.
 *
 * Invariants:
 * - The result depends only on the motion and the charter.  Votes name a motion by its hash, so
 *   all nodes must produce the same bytes.
 * - Only the number, the predecessor, the indexes of admitted members and the rotated keys of
 *   seats change.  All other changes are copied byte for byte.
 * - A motion that is already in force is returned under that number, and is not proposed again.
 */
#include "catalog/ledger/council/rebase.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/ledger/council/latest.h"
#include "catalog/ledger/council/votes.h"

/* --- renumbering a motion -------------------------------------------------------------------- */

/* State for comparing a motion with the amendments adopted in its place.  Too large for the
 * stack. */
struct reading {
	const struct catalog_charter *charter;
	struct catalog_amendment motion, other;
	struct catalog_change change;
	struct catalog_council council;
};

/* --- keys on the council --------------------------------------------------------------------- */

/* Set reading->council to the council before amendment `number`, with the key rotations in changes
 * applied.  Returns 0, -EBADMSG, -ENOMEM. */
static int rotate_council(struct reading *reading, uint64_t number, struct catalog_span changes)
{
	struct catalog_council *council = &reading->council;
	struct catalog_change *change = malloc(sizeof *change);
	struct catalog_charter *before = NULL;
	int r = change == NULL ? -ENOMEM
			       : catalog_charter_as_of(reading->charter, number - 1, &before);

	if (r == 0)
		*council = *catalog_charter_council(before);
	while (r == 0 && (r = catalog_amendment_next(&changes, change, NULL)) == 0) {
		const struct catalog_member *member =
			change->verb == CATALOG_CHANGE_ROTATE
				? catalog_charter_member(before, change->as.move.member)
				: NULL;

		for (size_t i = 0; member != NULL && i < council->count; i++)
			if (memcmp(&council->keys[i], &member->key, sizeof member->key) == 0)
				council->keys[i] = change->as.move.key;
	}
	catalog_charter_free(before);
	free(change);
	return r == -ENOENT ? 0 : r;
}

/* Whether the council named by amendment `number` equals the previous one except for keys that the
 * same amendment rotates, so that its membership is unchanged.  Returns 1 if so, 0, -EBADMSG,
 * -ENOMEM. */
static int is_only_rotated(struct reading *reading, uint64_t number, struct catalog_span changes,
			   const struct catalog_council *council)
{
	int r = rotate_council(reading, number, changes);

	return r != 0 ? r
		      : reading->council.count == council->count &&
				reading->council.threshold == council->threshold &&
				memcmp(reading->council.keys, council->keys,
				       council->count * sizeof *council->keys) == 0;
}

enum { SEAT_ROTATED = 1, OTHER_ROTATED = 2 };

/* Give the seats of a council, which was named for amendment `from`, the keys that they have before
 * amendment `to`.  Returns the kinds of its keys that were replaced (the flags above), -ENOMEM. */
static int follow_seats(const struct catalog_charter *charter, uint64_t from, uint64_t to,
			struct catalog_council *council)
{
	struct catalog_charter *before = NULL, *after = NULL;
	int r = catalog_charter_as_of(charter, from - 1, &before);

	if (r == 0)
		r = catalog_charter_as_of(charter, to - 1, &after);
	for (size_t i = 0; r >= 0 && i < council->count; i++) {
		struct catalog_key *key = &council->keys[i];
		const struct catalog_member *member = catalog_charter_member_with_key(before, key);

		if (member == NULL || catalog_charter_member_with_key(after, key) != NULL)
			continue;
		member = catalog_charter_member(after, member->index);
		if (member == NULL ||
		    !catalog_votes_has_seat(catalog_charter_council(before), key) ||
		    !catalog_motion_is_voter(after, member)) {
			r |= OTHER_ROTATED;
		} else {
			*key = member->key;
			r |= SEAT_ROTATED;
		}
	}
	catalog_charter_free(before);
	catalog_charter_free(after);
	return r;
}

/* How many members an amendment admits. */
static int count_admitted(struct catalog_span changes, struct catalog_change *change,
			  size_t *ret_count)
{
	size_t count = 0;
	int r;

	while ((r = catalog_amendment_next(&changes, change, NULL)) == 0)
		count += change->verb == CATALOG_CHANGE_ADMIT;
	*ret_count = count;
	return r == -ENOENT ? 0 : r;
}

/* One more than the largest index, ignoring the `later` newest members. */
static uint32_t index_after(const struct catalog_charter *charter, size_t later)
{
	uint32_t index = 0;

	for (size_t i = 0; i + later < catalog_charter_member_count(charter); i++)
		if (catalog_charter_member_at(charter, i)->index >= index)
			index = catalog_charter_member_at(charter, i)->index + 1;
	return index;
}

uint32_t catalog_rebase_next_index(const struct catalog_charter *charter)
{
	return index_after(charter, 0);
}

/* The index for a member admitted by amendment `number`, as `fedcat charter propose` assigns it:
 * one more than the largest index before that amendment. */
static int next_index(struct reading *reading, uint64_t number, uint32_t *ret_index)
{
	const struct catalog_charter *charter = reading->charter;
	size_t later = 0, count;
	int r = 0;

	for (uint64_t i = number; r == 0 && i <= catalog_charter_number(charter); i++) {
		r = catalog_amendment_decode(catalog_charter_amendment(charter, i),
					     &reading->other);
		if (r == 0)
			r = count_admitted(reading->other.changes, &reading->change, &count);
		later += r == 0 ? count : 0;
	}
	if (r == 0)
		*ret_index = index_after(charter, later);
	return r;
}

/* An adapted change may be invalid: a council may now have one key twice, or the indexes may be
 * used up. */
static int encode_adapted(const struct catalog_change *change, struct catalog_buffer *buffer)
{
	return catalog_change_wrong(change) == NULL ? catalog_change_encode(change, buffer)
						    : -EBADMSG;
}

/* Append an amendment's changes, adapted to position `number`.  Admitted members get new indexes,
 * and seats get the keys that they have at that position. */
static int rewrite(struct reading *reading, const struct catalog_amendment *amendment,
		   uint64_t number, uint32_t index, struct catalog_buffer *buffer)
{
	struct catalog_span changes = amendment->changes;
	int r;

	for (;;) {
		struct catalog_span before = changes;

		r = catalog_amendment_next(&changes, &reading->change, NULL);
		if (r != 0)
			return r == -ENOENT ? 0 : r;
		if (reading->change.verb == CATALOG_CHANGE_ADMIT) {
			reading->change.as.admit.index = index++;
			r = encode_adapted(&reading->change, buffer);
		} else if (reading->change.verb == CATALOG_CHANGE_COUNCIL &&
			   (r = is_only_rotated(reading, amendment->number, amendment->changes,
						&reading->change.as.council)) != 0) {
			if (r == 1)
				r = rotate_council(reading, number, amendment->changes);
			reading->change.as.council = reading->council;
			if (r == 0)
				r = encode_adapted(&reading->change, buffer);
		} else if (reading->change.verb == CATALOG_CHANGE_COUNCIL &&
			   (r = follow_seats(reading->charter, amendment->number, number,
					     &reading->change.as.council)) != 0) {
			r = r < 0 ? r : encode_adapted(&reading->change, buffer);
		} else {
			r = catalog_buffer_append(buffer, before.bytes, before.len - changes.len);
		}
		if (r != 0)
			return r;
	}
}

static int write_for(struct reading *reading, const struct catalog_amendment *amendment,
		     uint64_t number, struct catalog_buffer *body)
{
	const struct catalog_hash *prev = catalog_charter_hash(reading->charter, number - 1);
	struct catalog_buffer changes = {0};
	uint32_t index = 0;
	size_t admitted;
	int r;

	assert(number > 0 && prev != NULL);
	r = count_admitted(amendment->changes, &reading->change, &admitted);
	if (r == 0 && admitted > 0)
		r = next_index(reading, number, &index);
	if (r == 0)
		r = rewrite(reading, amendment, number, index, &changes);
	if (r == 0)
		r = catalog_amendment_write(number, prev, amendment->time_s,
					    catalog_buffer_span(&changes), amendment->change_count,
					    body);
	catalog_buffer_close(&changes);
	return r == 0 || r == -ENOMEM ? r : -EBADMSG;
}

int catalog_rebase_write(const struct catalog_charter *charter,
			 const struct catalog_amendment *amendment, uint64_t number,
			 struct catalog_buffer *body)
{
	struct reading *reading = malloc(sizeof *reading);
	int r = -ENOMEM;

	if (reading != NULL) {
		reading->charter = charter;
		r = write_for(reading, amendment, number, body);
	}
	free(reading);
	return r;
}

/* --- contradictions -------------------------------------------------------------------------- */

/* The parts of the charter that amendments have changed. */
struct touched {
	bool profile, council, base, other, has_rotated;
	struct catalog_buffer members;                            /* their indexes */
	struct catalog_delisting_set delisted, renamed, admitted; /* sets of members and ids */
};

/* If the set is full, the amendments conflict with every motion. */
static int touch_display(struct touched *touched, struct catalog_delisting_set *set,
			 uint32_t member, const char *id)
{
	int r = catalog_delisting_add(set, &(struct catalog_delisting){member, id, "other", 0});

	touched->other |= r == -E2BIG;
	return r == -ENOMEM ? r : 0;
}

static int touch(struct touched *touched, const struct catalog_change *change)
{
	uint32_t index = 0;

	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE: touched->profile = true; return 0;
	case CATALOG_CHANGE_COUNCIL: touched->council = true; return 0;
	case CATALOG_CHANGE_BASE: touched->base = true; return 0;
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST:
		return touch_display(touched, &touched->delisted, change->as.delist.member,
				     change->as.delist.id);
	case CATALOG_CHANGE_RENAME:
		return touch_display(touched, &touched->renamed, change->as.rename.member, "");
	case CATALOG_CHANGE_LATEST: return 0;
	case CATALOG_CHANGE_EDITION: /* the voters did not know the new rules */
	case CATALOG_CHANGE_OTHER: touched->other = true; return 0;
	case CATALOG_CHANGE_ADMIT:
		index = change->as.admit.index;
		/* A motion that names this index was not written about this member. */
		if (touch_display(touched, &touched->admitted, index, "") != 0)
			return -ENOMEM;
		break;
	case CATALOG_CHANGE_ROTATE:
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL: index = change->as.move.member; break;
	}
	touched->has_rotated |= change->verb == CATALOG_CHANGE_ROTATE;
	return catalog_buffer_append(&touched->members, &index, sizeof index);
}

static bool has_touched(const struct touched *touched, uint32_t member)
{
	for (size_t at = 0; at < touched->members.len; at += sizeof member)
		if (memcmp(touched->members.bytes + at, &member, sizeof member) == 0)
			return true;
	return false;
}

/* Whether a delist, relist or rename conflicts with what was touched. */
static bool contradicts_display(const struct touched *touched,
				const struct catalog_delisting_set *set, uint32_t member,
				const char *id)
{
	return catalog_delisting_find(set, member, id, NULL) ||
	       catalog_delisting_find(&touched->admitted, member, "", NULL);
}

/* Whether a change of the motion contradicts what was touched.  Returns 1 if so, 0, -EBADMSG,
 * -ENOMEM. */
static int contradicts(struct reading *reading, const struct touched *touched,
		       bool is_council_named)
{
	const struct catalog_charter *charter = reading->charter;
	const struct catalog_change *change = &reading->change;
	const struct catalog_member *member;
	int r;

	switch (change->verb) {
	case CATALOG_CHANGE_PROFILE: return touched->profile;
	case CATALOG_CHANGE_COUNCIL:
		if (touched->council || !touched->has_rotated)
			return touched->council;
		r = is_only_rotated(reading, reading->motion.number, reading->motion.changes,
				    &change->as.council);
		if (r != 0) /* a pure rotation is rewritten with the current keys */
			return r == 1 ? 0 : r;
		reading->council = change->as.council;
		r = follow_seats(charter, reading->motion.number,
				 catalog_charter_number(charter) + 1, &reading->council);
		return r < 0 ? r : (r & OTHER_ROTATED) != 0;
	case CATALOG_CHANGE_BASE: return touched->base;
	case CATALOG_CHANGE_DELIST:
	case CATALOG_CHANGE_RELIST:
		return contradicts_display(touched, &touched->delisted, change->as.delist.member,
					   change->as.delist.id);
	case CATALOG_CHANGE_RENAME:
		return contradicts_display(touched, &touched->renamed, change->as.rename.member,
					   "");
	case CATALOG_CHANGE_EDITION:
	case CATALOG_CHANGE_LATEST: return 0;
	case CATALOG_CHANGE_OTHER: return 1;
	case CATALOG_CHANGE_ADMIT:
		return catalog_charter_member_named(charter, change->as.admit.name) != NULL ||
		       catalog_charter_member_with_key(charter, &change->as.admit.key) != NULL;
	case CATALOG_CHANGE_ROTATE:
		member = catalog_charter_member(charter, change->as.move.member);
		if (touched->council && !is_council_named && member != NULL &&
		    catalog_votes_has_seat(catalog_charter_council(charter), &member->key))
			return 1; /* the replaced key would stay on the council */
		return has_touched(touched, change->as.move.member);
	case CATALOG_CHANGE_SUSPEND:
	case CATALOG_CHANGE_READMIT:
	case CATALOG_CHANGE_EXPEL: return has_touched(touched, change->as.move.member);
	}
	return 1;
}

/* Returns 0 if no change of the motion contradicts what was touched, -ESTALE, -EBADMSG, -ENOMEM. */
static int compare(struct reading *reading, const struct touched *touched)
{
	struct catalog_span changes = reading->motion.changes;
	bool is_council_named = false;
	int r = touched->other ? -ESTALE : 0;

	while (r == 0 && (r = catalog_amendment_next(&changes, &reading->change, NULL)) == 0)
		is_council_named |= reading->change.verb == CATALOG_CHANGE_COUNCIL;
	changes = reading->motion.changes;
	r = r == -ENOENT ? 0 : r;
	while (r == 0 && (r = catalog_amendment_next(&changes, &reading->change, NULL)) == 0) {
		r = contradicts(reading, touched, is_council_named);
		if (r == 1)
			r = -ESTALE;
	}
	return r == -ENOENT ? 0 : r;
}

bool catalog_rebase_is_in_force(const struct catalog_charter *charter, struct catalog_span body)
{
	struct catalog_amendment motion, adopted;

	return catalog_amendment_decode_body(body, &motion) == 0 &&
	       motion.number <= catalog_charter_number(charter) &&
	       catalog_amendment_decode(catalog_charter_amendment(charter, motion.number),
					&adopted) == 0 &&
	       (catalog_hash_equal(&motion.hash, &adopted.hash) ||
		catalog_latest_matches(&motion, &adopted));
}

/* Whether the amendment in reading->other is the motion.  If so, append its body.  Returns 1 if so,
 * 0, -EBADMSG, -ENOMEM. */
static int is_in_force(struct reading *reading, struct catalog_buffer *ret_body)
{
	uint64_t number = reading->other.number;
	struct catalog_buffer body = {0};
	int r = 0;

	if (reading->other.time_s != reading->motion.time_s ||
	    reading->other.change_count > reading->motion.change_count)
		return 0;
	if (number > reading->motion.number) {
		r = write_for(reading, &reading->motion, number, &body);
	} else {
		r = catalog_buffer_append(&body, reading->motion.body.bytes,
					  reading->motion.body.len);
	}
	if (r == 0 && catalog_rebase_is_in_force(reading->charter, catalog_buffer_span(&body))) {
		r = catalog_buffer_append(ret_body, body.bytes, body.len);
		r = r == 0 ? 1 : r;
	}
	catalog_buffer_close(&body);
	return r;
}

/* Read the amendments adopted in the motion's place.  Returns 1 if the motion is one of them (its
 * body is then appended), 0, -EBADMSG, -ENOMEM. */
static int read_others(struct reading *reading, uint64_t newest, struct touched *touched,
		       struct catalog_buffer *ret_body)
{
	int r = 0;

	for (uint64_t i = reading->motion.number; r == 0 && i <= newest; i++) {
		struct catalog_span amendment = catalog_charter_amendment(reading->charter, i);
		struct catalog_span changes;

		r = catalog_amendment_decode(amendment, &reading->other);
		changes = r == 0 ? reading->other.changes : (struct catalog_span){NULL, 0};
		while (r == 0 &&
		       (r = catalog_amendment_next(&changes, &reading->change, NULL)) == 0) {
			if (reading->change.verb == CATALOG_CHANGE_COUNCIL)
				r = is_only_rotated(reading, i, reading->other.changes,
						    &reading->change.as.council);
			r = r == 0 ? touch(touched, &reading->change) : r == 1 ? 0 : r;
		}
		if (r == -ENOENT)
			r = is_in_force(reading, ret_body);
	}
	return r;
}

int catalog_rebase_on(const struct catalog_charter *charter, struct catalog_span body,
		      struct catalog_buffer *ret_body)
{
	uint64_t newest = catalog_charter_number(charter);
	struct reading *reading = malloc(sizeof *reading);
	struct touched touched = {.profile = false};
	int r;

	if (reading == NULL)
		return -ENOMEM;
	reading->charter = charter;
	r = catalog_amendment_decode_body(body, &reading->motion);
	if (r == 0 &&
	    (reading->motion.number == 0 || reading->motion.number > newest ||
	     newest - reading->motion.number >= CATALOG_REBASE_AMENDMENTS_MAX ||
	     !catalog_hash_equal(&reading->motion.prev,
				 catalog_charter_hash(charter, reading->motion.number - 1))))
		r = -ESTALE;
	if (r == 0)
		r = read_others(reading, newest, &touched, ret_body);
	if (r == 0) {
		r = compare(reading, &touched);
		if (r == 0)
			r = write_for(reading, &reading->motion, newest + 1, ret_body);
	} else if (r == 1) {
		r = 0;
	}
	catalog_buffer_close(&touched.members);
	catalog_delisting_close(&touched.delisted);
	catalog_delisting_close(&touched.renamed);
	catalog_delisting_close(&touched.admitted);
	free(reading);
	return r == 0 || r == -ESTALE || r == -ENOMEM ? r : -EBADMSG;
}
