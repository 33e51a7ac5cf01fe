/* catalog/ledger/council/charter_store.c - an amendment is verified before the transaction, and kept in it. */
#include "catalog/ledger/council/charter_store.h"

#include <assert.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/unpack.h"
#include "catalog/ledger/charter/amendment.h"
#include "catalog/ledger/council/beyond.h"
#include "catalog/ledger/council/beyond_return.h"
#include "catalog/ledger/hiding/hiding.h"
#include "catalog/ledger/log/charter_lines.h"
#include "catalog/ledger/charter/conflict.h"
#include "catalog/base/number.h"
#include "catalog/ledger/log/rotation.h"

#define KEY_BYTES 8

static struct catalog_span key_of(uint64_t number, uint8_t key[KEY_BYTES])
{
	catalog_number_put(key, number, KEY_BYTES);
	return (struct catalog_span){key, KEY_BYTES};
}

/* --- keeping --------------------------------------------------------------------------------- */

struct keep {
	const struct catalog_charter *charter;
	uint64_t from; /* the first amendment that is to be kept */
};

static int keep_body(struct catalog_txn *txn, void *arg)
{
	const struct keep *keep = arg;
	int r = 0;

	for (uint64_t i = keep->from; i <= catalog_charter_number(keep->charter) && r == 0; i++) {
		uint8_t key[KEY_BYTES];

		r = catalog_store_put(txn, CATALOG_TABLE_CHARTER, key_of(i, key),
				      catalog_charter_amendment(keep->charter, i));
	}
	if (r == 0)
		r = catalog_charter_lines_apply(txn, keep->charter);
	return r != 0 ? r : catalog_hiding_reconcile(txn, keep->charter);
}

int catalog_charter_store_is_whole(struct catalog_txn *txn, const struct catalog_charter *charter)
{
	uint64_t number = catalog_charter_number(charter);
	struct catalog_span last = catalog_charter_amendment(charter, number), kept;
	uint8_t key[KEY_BYTES];
	int r = catalog_store_get(txn, CATALOG_TABLE_CHARTER, key_of(number, key), &kept);

	if (r == -ENOENT) /* a store need not hold any */
		return catalog_store_get(txn, CATALOG_TABLE_CHARTER, key_of(0, key), &kept) == 0
			       ? -ESTALE
			       : 0;
	if (r == 0 && (kept.len != last.len || memcmp(kept.bytes, last.bytes, last.len) != 0))
		return -ESTALE; /* it has changed course */
	if (r == 0)
		r = catalog_store_get(txn, CATALOG_TABLE_CHARTER, key_of(number + 1, key), &kept);
	return r == 0 ? -ESTALE : r == -ENOENT ? 0 : r;
}

struct course {
	const struct catalog_charter *from, *to; /* to is NULL: it stays as it is */
	uint64_t number;
	struct catalog_span proof;
	struct catalog_charter *common; /* the state before both branches, or NULL */
};

/* A routine rotation keeps only entries that are in the log when it is applied.  If the discarded
 * branch has revoked them, as a suspension does, they must therefore return first. */
static int return_own_entries(struct catalog_txn *txn, const struct course *course)
{
	int r = 0;

	for (size_t i = 0; i < catalog_charter_member_count(course->common) && r == 0; i++) {
		const struct catalog_member *member = catalog_charter_member_at(course->common, i);
		struct catalog_charter_line line;

		r = catalog_charter_line(course->to, member->index, CATALOG_CHARTER_NEWEST, &line);
		if (r == 0)
			r = catalog_rotation_lacks_entries(
				txn, member->index, &line.key,
				&(struct catalog_line){.size = line.size, .root = line.root});
		if (r == 1 && (r = catalog_charter_lines_revert(txn, course->common, member)) == 0)
			r = catalog_beyond_return_in(txn, course->common, member->index);
	}
	return r;
}

static int course_body(struct catalog_txn *txn, void *arg)
{
	const struct course *course = arg;
	uint64_t last = catalog_charter_number(course->from);
	uint8_t key[KEY_BYTES];
	int r = 0;

	if (course->to != NULL)
		r = catalog_conflict_drop_after(txn, course->number);
	if (r == 0)
		r = catalog_conflict_keep(txn, course->number, course->proof);
	if (r != 0 || course->to == NULL)
		return r;
	for (uint64_t i = course->number; i <= last && r == 0; i++)
		r = catalog_store_del(txn, CATALOG_TABLE_CHARTER, key_of(i, key));
	for (uint64_t i = course->number; i <= catalog_charter_number(course->to) && r == 0; i++)
		r = catalog_store_put(txn, CATALOG_TABLE_CHARTER, key_of(i, key),
				      catalog_charter_amendment(course->to, i));
	if (r == 0 && course->common != NULL)
		r = return_own_entries(txn, course);
	if (r == 0)
		r = catalog_charter_lines_turn(txn, course->from, course->to);
	return r != 0 ? r : catalog_hiding_reconcile(txn, course->to);
}

/* --- taking ---------------------------------------------------------------------------------- */

/* What one amendment says of itself. */
struct heading {
	uint64_t number;
	struct catalog_hash hash, prev;
	int64_t time_s;
};

static struct catalog_beyond_cause cause_of(const struct heading *heading)
{
	return (struct catalog_beyond_cause){heading->number, heading->hash, heading->time_s};
}

/* Returns -EPROTONOSUPPORT if our council signed it in a form that only a later version knows, and
 * -EAGAIN if another did: one before it must be of such a form. */
static int read_heading(const struct catalog_charter *charter, struct catalog_span bytes,
			struct heading *ret_heading)
{
	const struct catalog_council *council = catalog_charter_council(charter);
	struct catalog_amendment *amendment = malloc(sizeof *amendment);
	int r = amendment == NULL ? -ENOMEM : catalog_amendment_decode(bytes, amendment);

	if (r == -EPROTONOSUPPORT &&
	    catalog_amendment_keep(amendment, council->keys, council->count) < council->threshold)
		r = -EAGAIN;
	if (r == 0)
		*ret_heading = (struct heading){amendment->number, amendment->hash, amendment->prev,
						amendment->time_s};
	free(amendment);
	return r;
}

/* Take the one that comes next. */
static int take_next(struct catalog_store *store, struct catalog_charter *charter,
		     struct catalog_span amendment, const struct heading *heading, char *ret_why)
{
	struct catalog_charter *amended = NULL;
	int r = catalog_charter_amend(charter, amendment, &amended, ret_why);

	if (r == 0) {
		struct keep keep = {amended, heading->number};
		struct catalog_beyond_cause cause = cause_of(heading);

		r = catalog_beyond_write(store, keep_body, &keep, &cause);
	}
	if (r == 0)
		catalog_charter_replace(charter, amended);
	else
		catalog_charter_free(amended);
	return r;
}

/* The numbers that the store has proofs of are the charter's. */
static int note_conflicts(struct catalog_store *store, struct catalog_charter *charter)
{
	uint64_t numbers[CATALOG_CHARTER_CONFLICTS_MAX];
	struct catalog_txn *txn;
	size_t count, known_count;
	const uint64_t *known = catalog_charter_conflicts(charter, &known_count);
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = catalog_conflict_numbers(txn, numbers, &count);
	catalog_store_end(txn);
	/* Each change keeps a copy of the charter in memory, and peers can repeat a rival. */
	if (r != 0 || (count == known_count && memcmp(numbers, known, count * sizeof *known) == 0))
		return r;
	return catalog_charter_set_conflicts(charter, numbers, count);
}

static bool is_known(struct catalog_store *store, const struct heading *heading)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return false; /* it is verified again */
	r = catalog_conflict_find(txn, heading->number, &heading->hash);
	catalog_store_end(txn);
	return r == 0;
}

/* A verified rival, with any successors. */
struct branch {
	uint64_t number; /* of the rival */
	struct catalog_charter *charter;
	struct catalog_buffer proof;
};

static void close_branch(struct branch *branch)
{
	catalog_charter_free(branch->charter);
	catalog_buffer_close(&branch->proof);
}

/* The caller closes the branch, also after a failure. */
static int verify_branch(const struct catalog_charter *charter, struct catalog_span bytes,
			 struct branch *ret_branch, char *ret_why)
{
	struct catalog_charter *longer = NULL;
	size_t len;
	int r = catalog_unpack_measure(bytes, &len);

	*ret_branch = (struct branch){0};
	if (r != 0)
		return catalog_change_refuse(ret_why, r, "the amendment is malformed or truncated");
	r = catalog_conflict_make(charter, (struct catalog_span){bytes.bytes, len},
				  &ret_branch->proof, &ret_branch->charter, ret_why);
	if (r == -EEXIST || r == -ENOENT)
		return catalog_change_refuse(ret_why, -EPROTO,
					     "the amendment does not conflict with this charter");
	if (r != 0)
		return r;
	ret_branch->number = catalog_charter_number(ret_branch->charter);
	if (len == bytes.len)
		return 0;
	r = catalog_charter_amend(ret_branch->charter,
				  (struct catalog_span){bytes.bytes + len, bytes.len - len},
				  &longer, ret_why);
	catalog_charter_free(ret_branch->charter);
	ret_branch->charter = longer;
	return r;
}

/* Store the proof, and switch to the branch if it wins. */
static int store_branch(struct catalog_store *store, struct catalog_charter *charter,
			struct branch *branch, bool wins)
{
	struct course course = {.from = charter,
				.to = wins ? branch->charter : NULL,
				.number = branch->number,
				.proof = catalog_buffer_span(&branch->proof)};
	uint64_t last = catalog_charter_number(branch->charter);
	struct catalog_beyond_cause cause;
	struct heading newest;
	int r = read_heading(charter, catalog_charter_amendment(branch->charter, last), &newest);

	if (r == 0 && wins)
		r = catalog_charter_as_of(charter, branch->number - 1, &course.common);
	if (r != 0)
		return r;
	cause = cause_of(&newest);
	r = catalog_beyond_write(store, course_body, &course, &cause);
	catalog_charter_free(course.common);
	course.common = NULL;
	if (r != 0 && wins) /* entries that cannot return must not block the branch */
		r = catalog_beyond_write(store, course_body, &course, &cause);
	if (r == 0 && wins) {
		catalog_charter_replace(charter, branch->charter);
		branch->charter = NULL; /* charter's now */
	}
	return r != 0 ? r : note_conflicts(store, charter);
}

/* Take an amendment for whose number the charter has another.  Returns 0 if the proof was known. */
static int take_rival(struct catalog_store *store, struct catalog_charter *charter,
		      struct catalog_span amendment, const struct heading *heading,
		      struct catalog_charter_store_rival *rival, char *ret_why)
{
	bool is_new = !is_known(store, heading);
	int r = 0;

	if (is_new) {
		struct branch branch;

		r = verify_branch(charter, amendment, &branch, ret_why);
		if (r == 0)
			r = store_branch(store, charter, &branch, false);
		close_branch(&branch);
	}
	if (r != 0)
		return r;
	catalog_buffer_close(&rival->branch);
	rival->number = heading->number;
	rival->last = heading->hash;
	if (heading->number == catalog_charter_number(charter))
		r = catalog_buffer_append(&rival->branch, amendment.bytes, amendment.len);
	if (r != 0 || !is_new)
		return r;
	return catalog_change_refuse(
		ret_why, -ENOTUNIQ,
		"the council has signed a different amendment with the same number");
}

/* Whether the rival's successor meets the threshold of our council.  Returns 1, 0, -ENOMEM. */
static int is_ratified(const struct catalog_charter *charter, const struct branch *branch)
{
	const struct catalog_council *council = catalog_charter_council(charter);
	struct catalog_span bytes = catalog_charter_amendment(branch->charter, branch->number + 1);
	struct catalog_amendment *successor = malloc(sizeof *successor);
	int r = successor == NULL ? -ENOMEM : catalog_amendment_decode(bytes, successor);

	if (r == 0)
		r = catalog_amendment_keep(successor, council->keys, council->count) >=
		    council->threshold;
	free(successor);
	return r;
}

/* Take the next amendment of a rival's branch. */
static int take_successor(struct catalog_store *store, struct catalog_charter *charter,
			  struct catalog_span amendment, struct catalog_charter_store_rival *rival,
			  char *ret_why)
{
	struct branch branch = {0};
	int r = 0;

	if (rival->number != catalog_charter_number(charter) || rival->branch.len == 0)
		goto out;
	r = catalog_buffer_append(&rival->branch, amendment.bytes, amendment.len);
	if (r == 0)
		r = verify_branch(charter, catalog_buffer_span(&rival->branch), &branch, ret_why);
	if (r == 0)
		r = is_ratified(charter, &branch);
	if (r == 1)
		r = store_branch(store, charter, &branch, true);
out:
	close_branch(&branch);
	catalog_buffer_close(&rival->branch);
	return r;
}

static bool follows_rival(const struct catalog_charter *charter, const struct heading *heading,
			  const struct catalog_charter_store_rival *rival)
{
	const struct catalog_hash *ours;

	if (rival->number == 0 || !catalog_hash_equal(&heading->prev, &rival->last))
		return false;
	ours = catalog_charter_hash(charter, heading->number - 1);
	return ours == NULL || !catalog_hash_equal(ours, &heading->prev); /* else it has won */
}

static int take_one(struct catalog_store *store, struct catalog_charter *charter,
		    struct catalog_span bytes, struct catalog_charter_store_rival *rival,
		    char *ret_why)
{
	struct heading heading;
	int r = read_heading(charter, bytes, &heading);

	if (r == -EPROTONOSUPPORT)
		return catalog_change_refuse(ret_why, r,
					     "the charter has an amendment in a format that this "
					     "version does not support; upgrade fedcat");
	if (r != 0)
		return r == -ENOMEM ? r
				    : catalog_change_refuse(ret_why, r, "not a valid amendment");
	if (follows_rival(charter, &heading, rival)) {
		rival->last = heading.hash;
		return take_successor(store, charter, bytes, rival, ret_why);
	}
	if (heading.number > catalog_charter_number(charter) + 1)
		return catalog_change_refuse(
			ret_why, -EAGAIN, "this node does not have the preceding amendments yet");
	if (heading.number == catalog_charter_number(charter) + 1)
		return take_next(store, charter, bytes, &heading, ret_why);
	if (catalog_hash_equal(&heading.hash, catalog_charter_hash(charter, heading.number)))
		return 0;
	return take_rival(store, charter, bytes, &heading, rival, ret_why);
}

static int take_all(struct catalog_store *store, struct catalog_charter *charter,
		    struct catalog_span amendments, struct catalog_charter_store_rival *rival,
		    char *ret_why)
{
	char why[CATALOG_CHANGE_WHY_BYTES] = "";
	int out_of_place = 0;
	bool is_conflict = false;
	size_t len = 0;

	for (; amendments.len > 0; amendments.bytes += len, amendments.len -= len) {
		int r = catalog_unpack_measure(amendments, &len);

		if (r != 0)
			return catalog_change_refuse(ret_why, r,
						     "the amendment is malformed or truncated");
		r = take_one(store, charter, (struct catalog_span){amendments.bytes, len}, rival,
			     why);
		if (r == -ENOTUNIQ) {
			is_conflict = true;
		} else if (r == -EAGAIN || r == -EPROTO) {
			/* What it follows may come behind it, or be of another course. */
			if (out_of_place == 0)
				out_of_place = catalog_change_refuse(ret_why, r, why);
		} else if (r != 0) {
			return catalog_change_refuse(ret_why, r, why);
		}
	}
	return is_conflict ? -ENOTUNIQ : out_of_place;
}

int catalog_charter_store_take(struct catalog_store *store, struct catalog_charter *charter,
			       struct catalog_span amendments,
			       char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	struct catalog_charter_store_rival rival = {0};
	int r = catalog_charter_store_take_from(store, charter, amendments, &rival, ret_why);

	catalog_buffer_close(&rival.branch);
	return r;
}

int catalog_charter_store_take_from(struct catalog_store *store, struct catalog_charter *charter,
				    struct catalog_span amendments,
				    struct catalog_charter_store_rival *rival,
				    char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	int r = take_all(store, charter, amendments, rival, ret_why);

	/* What earlier lines took away may count by what the charter says now.  The amendments
	 * count whatever comes of that; it is tried again whenever the store is opened. */
	(void)catalog_beyond_return_all(store, charter);
	return r;
}

int catalog_charter_store_replace(struct catalog_store *store, struct catalog_charter *charter,
				  struct catalog_span branch,
				  char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	struct branch verified;
	int r = verify_branch(charter, branch, &verified, ret_why);

	if (r == 0)
		r = store_branch(store, charter, &verified, true);
	close_branch(&verified);
	(void)catalog_beyond_return_all(store, charter); /* repeated when the store is opened */
	return r;
}

/* --- opening --------------------------------------------------------------------------------- */

/* Append the amendments that the store holds. */
static int read_all(struct catalog_txn *txn, struct catalog_buffer *bytes)
{
	int r = 0;

	for (uint64_t i = 0; r == 0; i++) {
		struct catalog_span value;
		uint8_t key[KEY_BYTES];

		r = catalog_store_get(txn, CATALOG_TABLE_CHARTER, key_of(i, key), &value);
		if (r == 0)
			r = catalog_buffer_append(bytes, value.bytes, value.len);
	}
	return r == -ENOENT ? 0 : r;
}

int catalog_charter_store_check(struct catalog_txn *txn)
{
	struct catalog_charter *held = NULL;
	struct catalog_buffer bytes = {0};
	int r = read_all(txn, &bytes);

	if (r == 0 && bytes.len > 0)
		r = catalog_charter_new(catalog_buffer_span(&bytes), &held);
	catalog_charter_free(held);
	catalog_buffer_close(&bytes);
	return r == 0 || r == -ENOMEM ? r : -EIO;
}

/* The charter that the store holds; NULL if it holds none.  Returns 0, -ENOMEM, -EIO. */
static int read_held(struct catalog_store *store, struct catalog_charter **ret_held)
{
	struct catalog_charter *held = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = read_all(txn, &bytes);
	catalog_store_end(txn);
	if (r == 0 && bytes.len > 0)
		r = catalog_charter_new(catalog_buffer_span(&bytes), &held);
	if (r == 0 && held != NULL)
		r = note_conflicts(store, held);
	catalog_buffer_close(&bytes);
	if (r != 0) {
		catalog_charter_free(held);
		return r == -ENOMEM ? r : -EIO; /* it was verified when it was kept */
	}
	*ret_held = held;
	return 0;
}

static int check_federation(const struct catalog_charter *held,
			    const struct catalog_charter *charter, char *ret_why)
{
	if (catalog_hash_equal(catalog_charter_federation(held),
			       catalog_charter_federation(charter)))
		return 0;
	return catalog_change_refuse(ret_why, -EPROTO, "the store belongs to another federation");
}

int catalog_charter_store_read(struct catalog_store *store, struct catalog_charter *charter,
			       char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	struct catalog_charter *held = NULL;
	int r = read_held(store, &held);

	if (r != 0 || held == NULL)
		return r;
	r = check_federation(held, charter, ret_why);
	/* Where the two went different ways, what the store holds has been decided. */
	if (r == 0 &&
	    (catalog_charter_number(held) >= catalog_charter_number(charter) ||
	     !catalog_hash_equal(catalog_charter_hash(held, catalog_charter_number(held)),
				 catalog_charter_hash(charter, catalog_charter_number(held))))) {
		catalog_charter_replace(charter, held);
		held = NULL; /* charter's now */
	}
	catalog_charter_free(held);
	return r;
}

/* An older version stores delistings without applying them. */
static int apply_delistings(struct catalog_txn *txn, void *charter)
{
	return catalog_hiding_reconcile(txn, charter);
}

int catalog_charter_store_open(struct catalog_store *store, struct catalog_charter *charter,
			       char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	struct catalog_charter *held = NULL;
	struct keep all = {charter, 0};
	int r = read_held(store, &held);

	if (r == 0 && held == NULL)
		return catalog_store_write(store, keep_body, &all);
	if (r == 0)
		r = check_federation(held, charter, ret_why);
	if (r == 0)
		r = catalog_hiding_check_store(store, held);
	if (r == -ESTALE)
		r = catalog_store_write(store, apply_delistings, held);
	if (r != 0)
		goto out;
	r = catalog_charter_store_take(store, held, catalog_charter_bytes(charter), ret_why);
	if (r == 0 || r == -ENOTUNIQ) {
		r = 0; /* what counts is in the store, and the proof */
		catalog_charter_replace(charter, held);
		held = NULL; /* charter's now */
	} else if (r != -ENOMEM && r != -ENOSPC && r != -EIO) {
		r = -EPROTO;
	}
out:
	catalog_charter_free(held);
	return r;
}
