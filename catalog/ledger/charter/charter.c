/* catalog/ledger/charter/charter.c - applies amendments, one after the other, to a private copy of
 * the charter's state.  rules.c has the effect of each change.
 *
 * Other threads keep pointers into a charter without telling anybody, so the lifetime rule is:
 * a byte that a charter has exposed is neither changed nor freed before catalog_charter_free().
 *
 * To make old states cheap, catalog_charter_replace() lets the new state share memory with its
 * predecessor.  After the renaming of one of 201 members, it shares 200 members, and the amendment
 * is written behind the earlier ones in their buffer.  It keeps about 20 kB of its own.
 *
 * Invariants
 * - Only a private state is changed or loses its duplicates.  It shares nothing until then.
 * - A state shares only with `older`, and owns each part whose address differs from the one there.
 * - A shared buffer is never moved, and only the newest state appends to it, behind the bytes
 *   that older states expose.
 */
#include "catalog/ledger/charter/charter.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/unpack.h"
#include "catalog/ledger/charter/rules.h"
#include "catalog/model/edition.h"

/* What the charter says now.  What it said before is kept, for those who are reading it. */
static struct catalog_charter_rules *state_of(const struct catalog_charter *charter)
{
	return atomic_load(&charter->state);
}

static const struct catalog_charter_rules_step *step_at(const struct catalog_charter_rules *state,
							uint64_t number)
{
	return &catalog_charter_rules_steps(state)[number];
}

/* --- copies ---------------------------------------------------------------------------------- */

static void *copy_of(const void *from, size_t count, size_t bytes)
{
	void *copy = reallocarray(NULL, count > 0 ? count : 1, bytes);

	if (copy != NULL && count > 0)
		memcpy(copy, from, count * bytes);
	return copy;
}

#define BUFFER_COUNT 5

static struct catalog_buffer *buffer_at(struct catalog_charter_rules *state, size_t i)
{
	struct catalog_buffer *all[BUFFER_COUNT] = {&state->bytes, &state->steps, &state->ignored,
						    &state->delistings.rows,
						    &state->delistings.ids};

	return all[i];
}

static void free_log(struct catalog_charter_rules_log *log)
{
	free(log->lines);
	free(log);
}

/* Its predecessor must still exist. */
static void free_state(struct catalog_charter_rules *state)
{
	struct catalog_charter_rules *older;

	if (state == NULL)
		return;
	older = state->older;
	for (size_t i = 0; i < state->member_count; i++)
		if (older == NULL || i >= older->member_count || state->logs[i] != older->logs[i])
			free_log(state->logs[i]);
	for (size_t i = 0; i < BUFFER_COUNT; i++)
		if (older == NULL || buffer_at(state, i)->bytes != buffer_at(older, i)->bytes)
			catalog_buffer_close(buffer_at(state, i));
	free(state->logs);
	free(state);
}

/* Steps and lines tell places in the bytes, not addresses: they hold for the copy. */
static int copy(const struct catalog_charter_rules *from, struct catalog_charter_rules **ret_state)
{
	struct catalog_charter_rules *state = calloc(1, sizeof *state);

	if (state == NULL)
		return -ENOMEM;
	state->profile = from->profile;
	state->council = from->council;
	memcpy(state->base, from->base, sizeof state->base);
	state->edition = from->edition;
	state->renames = from->renames;
	state->other_count = from->other_count;
	state->conflict_count = from->conflict_count;
	memcpy(state->conflicts, from->conflicts, sizeof state->conflicts);
	state->logs = copy_of(from->logs, from->member_count, sizeof(void *));
	if (state->logs == NULL ||
	    catalog_buffer_append(&state->steps, from->steps.bytes, from->steps.len) != 0 ||
	    catalog_delisting_copy(&from->delistings, &state->delistings) != 0 ||
	    catalog_buffer_append(&state->ignored, from->ignored.bytes, from->ignored.len) != 0 ||
	    catalog_buffer_append(&state->bytes, from->bytes.bytes, from->bytes.len) != 0)
		goto failed;
	state->step_count = from->step_count;
	for (size_t i = 0; i < from->member_count; i++) {
		struct catalog_charter_rules_log *log = copy_of(from->logs[i], 1, sizeof *log);

		if (log == NULL)
			goto failed;
		state->logs[state->member_count++] = log;
		log->lines = copy_of(log->lines, log->count, sizeof *log->lines);
		if (log->lines == NULL)
			goto failed;
	}
	*ret_state = state;
	return 0;
failed:
	free_state(state);
	return -ENOMEM;
}

/* Give a state to a new charter, or, when r is not 0, end it.  Returns r. */
static int give(struct catalog_charter_rules *state, int r, struct catalog_charter **ret_charter)
{
	struct catalog_charter *charter = r == 0 ? calloc(1, sizeof *charter) : NULL;

	if (charter == NULL) {
		free_state(state);
		return r == 0 ? -ENOMEM : r;
	}
	atomic_init(&charter->state, state);
	*ret_charter = charter;
	return 0;
}

/* Use the older buffer instead, if ours continues it and fits into it. */
static void share_buffer(struct catalog_buffer *ours, const struct catalog_buffer *older)
{
	size_t len = ours->len;

	if (older->len == 0 || len < older->len || len > older->room ||
	    memcmp(ours->bytes, older->bytes, older->len) != 0)
		return;
	memcpy(older->bytes + older->len, ours->bytes + older->len, len - older->len);
	catalog_buffer_close(ours);
	*ours = (struct catalog_buffer){older->bytes, len, older->room};
}

/* Different padding only prevents the sharing. */
static bool is_same_bytes(const void *a, const void *b, size_t len)
{
	return memcmp(a, b, len) == 0;
}

static void share(struct catalog_charter_rules *state, struct catalog_charter_rules *older)
{
	assert(state->older == NULL);
	for (size_t i = 0; i < BUFFER_COUNT; i++)
		share_buffer(buffer_at(state, i), buffer_at(older, i));
	for (size_t i = 0; i < state->member_count && i < older->member_count; i++) {
		struct catalog_charter_rules_log *a = state->logs[i], *b = older->logs[i];

		if (a->end == b->end && a->count == b->count &&
		    strcmp(a->admitted_country, b->admitted_country) == 0 &&
		    is_same_bytes(&a->member, &b->member, sizeof a->member) &&
		    is_same_bytes(a->lines, b->lines, a->count * sizeof *a->lines)) {
			free_log(a);
			state->logs[i] = b;
		}
	}
}

void catalog_charter_replace(struct catalog_charter *charter, struct catalog_charter *with)
{
	struct catalog_charter_rules *state = state_of(with), *oldest = state;

	if (state->older == NULL)
		share(state, state_of(charter));
	while (oldest->older != NULL)
		oldest = oldest->older;
	oldest->older = state_of(charter);
	atomic_store(&charter->state, state);
	free(with);
}

void catalog_charter_free(struct catalog_charter *charter)
{
	struct catalog_charter_rules *state = charter == NULL ? NULL : state_of(charter);

	while (state != NULL) {
		struct catalog_charter_rules *older = state->older;

		free_state(state);
		state = older;
	}
	free(charter);
}

/* --- reading --------------------------------------------------------------------------------- */

/* Whether an amendment is the one that comes next. */
static int follows(const struct catalog_charter_rules *state,
		   const struct catalog_amendment *amendment, char *ret_why)
{
	if (amendment->number != state->step_count)
		return catalog_change_refuse(ret_why, -EPROTO,
					     "the amendment number is out of sequence");
	if (amendment->number > 0 &&
	    !catalog_hash_equal(&amendment->prev, &step_at(state, state->step_count - 1)->hash))
		return catalog_change_refuse(
			ret_why, -EPROTO,
			"the amendment is not based on the latest amendment of this charter");
	return 0;
}

/* Apply what it decides; its bytes are in the charter's. */
static int apply(struct catalog_charter_rules *state, const struct catalog_amendment *amendment,
		 char *ret_why)
{
	struct catalog_change *change = malloc(sizeof *change);
	struct catalog_span changes = amendment->changes;
	size_t admitted = state->member_count;
	int r = change == NULL ? -ENOMEM : 0;

	for (state->position = 0; r == 0; state->position++) {
		r = catalog_amendment_next(&changes, change, ret_why);
		if (r == 0)
			r = catalog_charter_rules_apply(state, change, ret_why);
	}
	free(change);
	if (r != -ENOENT)
		return r;
	for (; admitted < state->member_count; admitted++)
		state->logs[admitted]->member.federation =
			amendment->number == 0 ? amendment->hash : step_at(state, 0)->hash;
	if (state->council.count == 0 || state->profile.name[0] == '\0')
		return catalog_change_refuse(
			ret_why, -EPROTO,
			"the first amendment must set the federation name and the council");
	return 0;
}

static bool is_same_council(const struct catalog_council *a, const struct catalog_council *b)
{
	return a->count == b->count && a->threshold == b->threshold &&
	       memcmp(a->keys, b->keys, a->count * sizeof *a->keys) == 0;
}

/* How many of the amendment's signatures, all of which are true, are by the council's keys. */
static size_t count_of(const struct catalog_council *council,
		       const struct catalog_amendment *amendment)
{
	size_t count = 0;

	for (size_t i = 0; i < amendment->signature_count; i++)
		for (size_t k = 0; k < council->count; k++)
			if (memcmp(&council->keys[k], &amendment->signatures[i].key,
				   sizeof *council->keys) == 0) {
				count++;
				break;
			}
	return count;
}

/* Leave only the signatures of those who are asked, and count them. */
static void tally(const struct catalog_council *before, const struct catalog_council *after,
		  struct catalog_amendment *amendment, struct catalog_charter_tally *ret_tally)
{
	struct catalog_key keys[2 * CATALOG_CHARTER_COUNCIL_MAX];
	bool is_changed = before->count > 0 && !is_same_council(before, after);

	if (before->count == 0)
		before = after; /* the founders */
	memcpy(keys, before->keys, before->count * sizeof *keys);
	memcpy(keys + before->count, after->keys, after->count * sizeof *keys);
	(void)catalog_amendment_keep(amendment, keys,
				     before->count + after->count); /* counted in a moment */
	*ret_tally = (struct catalog_charter_tally){
		.signed_count = count_of(before, amendment),
		.needed = before->threshold,
		.is_council_changed = is_changed,
		.new_signed_count = is_changed ? count_of(after, amendment) : 0,
		.new_needed = is_changed ? after->threshold : 0,
	};
}

bool catalog_charter_tally_is_full(const struct catalog_charter_tally *tally)
{
	return tally->signed_count >= tally->needed && tally->new_signed_count >= tally->new_needed;
}

enum trust {
	UNTRUSTED,
	VERIFIED_BEFORE, /* its signatures need not be looked at again */
};

/* Read the amendment at the place in the charter's bytes and apply it. */
static int step(struct catalog_charter_rules *state, enum trust trust, size_t at, size_t len,
		char *ret_why)
{
	struct catalog_amendment *amendment = malloc(sizeof *amendment);
	struct catalog_council *before = malloc(sizeof *before);
	struct catalog_charter_tally counted;
	size_t signatures;
	int r = -ENOMEM;

	if (amendment == NULL || before == NULL)
		goto out;
	*before = state->council;
	r = catalog_amendment_decode((struct catalog_span){state->bytes.bytes + at, len},
				     amendment);
	if (r != 0) {
		r = catalog_change_refuse(
			ret_why, r,
			r == -E2BIG ? "the amendment is too large (limit 4 MiB)"
			: r == -EPROTONOSUPPORT
				? "the amendment format requires a newer version of fedcat"
				: "not a valid amendment");
		goto out;
	}
	r = follows(state, amendment, ret_why);
	if (r == 0)
		r = apply(state, amendment, ret_why);
	if (r != 0)
		goto out;
	signatures = amendment->signature_count;
	if (trust == UNTRUSTED)
		tally(before, &state->council, amendment, &counted);
	if (trust == UNTRUSTED && amendment->signature_count < signatures)
		r = catalog_change_refuse(
			ret_why, -EKEYREJECTED,
			"a signature is invalid, duplicated or not from a council key");
	else if (trust == UNTRUSTED && !catalog_charter_tally_is_full(&counted))
		r = catalog_change_refuse(ret_why, -EKEYREJECTED, "not enough council signatures");
	else
		r = catalog_buffer_append(
			&state->steps, &(struct catalog_charter_rules_step){at, len, amendment->hash},
			sizeof(struct catalog_charter_rules_step));
	state->step_count += r == 0;
out:
	free(amendment);
	free(before);
	return r;
}

static void name_it(uint64_t number, char *why)
{
	char sentence[CATALOG_CHANGE_WHY_BYTES];

	if (number == 0 || why == NULL)
		return;
	memcpy(sentence, why, sizeof sentence);
	sentence[sizeof sentence - 1] = '\0';
	(void)snprintf(why, CATALOG_CHANGE_WHY_BYTES, "amendment %llu: %.160s",
		       (unsigned long long)number, sentence); /* it fits */
}

/* Apply all amendments to a charter that nobody has yet. */
static int step_all(struct catalog_charter_rules *state, enum trust trust,
		    struct catalog_span amendments, char *ret_why)
{
	size_t at = state->bytes.len, len;
	int r;

	if (amendments.len > CATALOG_CHARTER_BYTES_MAX - state->bytes.len)
		return catalog_change_refuse(ret_why, -E2BIG,
					     "the charter is too large (limit 16 MiB)");
	if (amendments.len == 0)
		return catalog_change_refuse(ret_why, -EBADMSG, "no amendment found");
	r = catalog_buffer_append(&state->bytes, amendments.bytes, amendments.len);
	for (; r == 0 && at < state->bytes.len; at += len) {
		uint64_t number = state->step_count;

		r = catalog_unpack_measure(
			(struct catalog_span){state->bytes.bytes + at, state->bytes.len - at},
			&len);
		if (r != 0) {
			(void)catalog_change_refuse(ret_why, r,
						    "the amendment is malformed or truncated");
		} else {
			r = step(state, trust, at, len, ret_why);
		}
		if (r != 0 && r != -ENOMEM)
			name_it(number, ret_why);
	}
	return r;
}

int catalog_charter_new(struct catalog_span amendments, struct catalog_charter **ret_charter)
{
	return catalog_charter_amend(NULL, amendments, ret_charter, NULL);
}

int catalog_charter_amend(const struct catalog_charter *charter, struct catalog_span amendments,
			  struct catalog_charter **ret_charter,
			  char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	static const struct catalog_charter_rules nothing;
	struct catalog_charter_rules *amended = NULL;
	int r = copy(charter == NULL ? &nothing : state_of(charter), &amended);

	if (r == 0)
		r = step_all(amended, UNTRUSTED, amendments, ret_why);
	return give(amended, r, ret_charter);
}

int catalog_charter_judge(const struct catalog_charter *charter,
			  struct catalog_amendment *amendment,
			  struct catalog_charter_tally *ret_tally,
			  char ret_why[CATALOG_CHANGE_WHY_BYTES])
{
	const struct catalog_charter_rules *state = state_of(charter);
	struct catalog_charter_rules *amended = NULL;
	struct catalog_amendment *ours = malloc(sizeof *ours);
	size_t at = state->bytes.len;
	int r = -ENOMEM;

	if (ours == NULL || copy(state, &amended) != 0 ||
	    catalog_buffer_append(&amended->bytes, amendment->body.bytes, amendment->body.len) != 0)
		goto out;
	r = catalog_amendment_decode_body(
		(struct catalog_span){amended->bytes.bytes + at, amendment->body.len}, ours);
	assert(r == 0); /* it was decoded */
	r = follows(state, ours, ret_why);
	if (r == 0)
		r = apply(amended, ours, ret_why);
	if (r == 0)
		tally(&state->council, &amended->council, amendment, ret_tally);
	else if (r != -ENOMEM)
		name_it(amendment->number, ret_why);
	if (r == 0 && amended->ignored.len > state->ignored.len)
		memcpy(&ret_tally->ignored, amended->ignored.bytes + state->ignored.len,
		       sizeof ret_tally->ignored);
out:
	free_state(amended);
	free(ours);
	return r;
}

int catalog_charter_as_of(const struct catalog_charter *charter, uint64_t number,
			  struct catalog_charter **ret_charter)
{
	const struct catalog_charter_rules *from = state_of(charter);
	struct catalog_charter_rules *state = calloc(1, sizeof *state);
	int r = -ENOMEM;

	assert(number < from->step_count);
	if (state != NULL)
		r = step_all(
			state, VERIFIED_BEFORE,
			(struct catalog_span){from->bytes.bytes,
					      step_at(from, number)->at + step_at(from, number)->len},
			NULL);
	assert(r == 0 || r == -ENOMEM);
	for (size_t i = 0; r == 0 && i < from->conflict_count; i++)
		if (from->conflicts[i] <= number)
			state->conflicts[state->conflict_count++] = from->conflicts[i];
	return give(state, r, ret_charter);
}

const uint64_t *catalog_charter_conflicts(const struct catalog_charter *charter, size_t *ret_count)
{
	*ret_count = state_of(charter)->conflict_count;
	return state_of(charter)->conflicts;
}

int catalog_charter_set_conflicts(struct catalog_charter *charter, const uint64_t *numbers,
				  size_t count)
{
	struct catalog_charter_rules *state = NULL;
	struct catalog_charter *with = NULL;
	int r;

	assert(count <= CATALOG_CHARTER_CONFLICTS_MAX);
	r = copy(state_of(charter), &state);
	if (r == 0) {
		state->conflict_count = count;
		if (count > 0)
			memcpy(state->conflicts, numbers, count * sizeof *numbers);
	}
	r = give(state, r, &with);
	if (r == 0)
		catalog_charter_replace(charter, with);
	return r;
}

/* --- asking ---------------------------------------------------------------------------------- */

const struct catalog_hash *catalog_charter_federation(const struct catalog_charter *charter)
{
	return &step_at(state_of(charter), 0)->hash;
}

const struct catalog_profile *catalog_charter_profile(const struct catalog_charter *charter)
{
	return &state_of(charter)->profile;
}

const char *catalog_charter_name(const struct catalog_charter *charter)
{
	return state_of(charter)->profile.name;
}

const char *catalog_charter_base(const struct catalog_charter *charter)
{
	return state_of(charter)->base;
}

const struct catalog_council *catalog_charter_council(const struct catalog_charter *charter)
{
	return &state_of(charter)->council;
}

unsigned catalog_charter_edition(const struct catalog_charter *charter)
{
	const struct catalog_charter_rules *state = state_of(charter);

	return state->edition > 0 ? state->edition : CATALOG_EDITION_FIRST;
}

const struct catalog_delisting_set *
catalog_charter_delistings(const struct catalog_charter *charter)
{
	return &state_of(charter)->delistings;
}

size_t catalog_charter_other_count(const struct catalog_charter *charter)
{
	return state_of(charter)->other_count;
}

uint64_t catalog_charter_number(const struct catalog_charter *charter)
{
	return state_of(charter)->step_count - 1;
}

const struct catalog_hash *catalog_charter_head(const struct catalog_charter *charter)
{
	const struct catalog_charter_rules *state = state_of(charter);

	return &step_at(state, state->step_count - 1)->hash;
}

const struct catalog_hash *catalog_charter_hash(const struct catalog_charter *charter,
						uint64_t number)
{
	const struct catalog_charter_rules *state = state_of(charter);

	return number < state->step_count ? &step_at(state, number)->hash : NULL;
}

struct catalog_span catalog_charter_bytes(const struct catalog_charter *charter)
{
	return catalog_buffer_span(&state_of(charter)->bytes);
}

struct catalog_span catalog_charter_amendment(const struct catalog_charter *charter,
					      uint64_t number)
{
	const struct catalog_charter_rules *state = state_of(charter);

	while (number >= state->step_count && state->older != NULL)
		state = state->older; /* it has changed course meanwhile */
	assert(number < state->step_count);
	return (struct catalog_span){state->bytes.bytes + step_at(state, number)->at,
				     step_at(state, number)->len};
}

size_t catalog_charter_member_count(const struct catalog_charter *charter)
{
	return state_of(charter)->member_count;
}

const struct catalog_member *catalog_charter_member_at(const struct catalog_charter *charter,
						       size_t i)
{
	const struct catalog_charter_rules *state = state_of(charter);

	while (i >= state->member_count && state->older != NULL)
		state = state->older; /* it has changed course meanwhile */
	assert(i < state->member_count);
	return &state->logs[i]->member;
}

const struct catalog_member *catalog_charter_member(const struct catalog_charter *charter,
						    uint32_t index)
{
	const struct catalog_charter_rules_log *log =
		catalog_charter_rules_log(state_of(charter), index);

	return log == NULL ? NULL : &log->member;
}

const struct catalog_member *catalog_charter_member_named(const struct catalog_charter *charter,
							  const char *name)
{
	const struct catalog_charter_rules *state = state_of(charter);

	for (size_t i = 0; i < state->member_count; i++)
		if (strcmp(state->logs[i]->member.name, name) == 0)
			return &state->logs[i]->member;
	return NULL;
}

const struct catalog_member *catalog_charter_member_with_key(const struct catalog_charter *charter,
							     const struct catalog_key *key)
{
	const struct catalog_charter_rules *state = state_of(charter);

	for (size_t i = 0; i < state->member_count; i++)
		if (memcmp(&state->logs[i]->member.key, key, sizeof *key) == 0)
			return &state->logs[i]->member;
	return NULL;
}

const struct catalog_member *catalog_charter_member_with_node(const struct catalog_charter *charter,
							      const struct catalog_node_key *key)
{
	const struct catalog_charter_rules *state = state_of(charter);

	for (size_t i = 0; i < state->member_count; i++) {
		const struct catalog_member *member = &state->logs[i]->member;

		for (size_t k = 0; k < member->node_count; k++)
			if (memcmp(&member->nodes[k], key, sizeof *key) == 0)
				return member;
	}
	return NULL;
}

/* --- lines ----------------------------------------------------------------------------------- */

int catalog_charter_line(const struct catalog_charter *charter, uint32_t member, size_t i,
			 struct catalog_charter_line *ret_line)
{
	const struct catalog_charter_rules *state = state_of(charter);
	const struct catalog_charter_rules_log *log = catalog_charter_rules_log(state, member);

	if (log != NULL && i == CATALOG_CHARTER_NEWEST)
		i = log->count - 1;
	if (log == NULL || i >= log->count)
		return -ENOENT;
	*ret_line = (struct catalog_charter_line){
		.size = log->lines[i].size,
		.root = log->lines[i].root,
		.key = log->lines[i].key,
		.note = {state->bytes.bytes + log->lines[i].note_at, log->lines[i].note_len},
	};
	return 0;
}

uint64_t catalog_charter_end(const struct catalog_charter *charter, uint32_t member)
{
	const struct catalog_charter_rules_log *log =
		catalog_charter_rules_log(state_of(charter), member);

	return log == NULL ? 0 : log->end;
}

const struct catalog_key *catalog_charter_key(const struct catalog_charter *charter,
					      uint32_t member, uint64_t size)
{
	const struct catalog_charter_rules_log *log =
		catalog_charter_rules_log(state_of(charter), member);

	return log == NULL ? NULL : catalog_charter_rules_key(log, size);
}

int catalog_charter_verify(const struct catalog_charter *charter, uint32_t member,
			   struct catalog_span note, struct catalog_checkpoint *ret_checkpoint)
{
	const struct catalog_charter_rules *state = state_of(charter);
	struct catalog_checkpoint checkpoint;
	int r = catalog_charter_rules_verify(state, member, note, &checkpoint);

	if (r == 0 && checkpoint.size > catalog_charter_rules_log(state, member)->end)
		r = -EROFS;
	if (r == 0)
		*ret_checkpoint = checkpoint;
	return r;
}
