#include "node/hosting/batch.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>
#include <sys/param.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/profile.h"
#include "catalog/ledger/chunk/commit.h"
#include "catalog/ledger/log/back.h"
#include "catalog/ledger/proof/merkle.h"
#include "catalog/ledger/proof/note.h"
#include "catalog/model/stored.h"
#include "node/home/datadir.h"
#include "node/hosting/authorization.h"
#include "node/hosting/daily.h"
#include "node/hosting/limits.h"
#include "node/hosting/list.h"
#include "node/hosting/spent.h"
#include "node/source/erased.h"
#include "node/source/publication.h"

/* Returned by a step that has set the verdict.  It also abandons a write transaction. */
#define DECIDED (-ECANCELED)

#define CHUNKS_AT_ONCE (CATALOG_LOG_TXN_ENTRIES_MAX / CATALOG_CHUNK_LEAVES_MAX)

enum verdict {
	ACCEPTED,
	REPEATED,
	NOT_HOSTED,
	SUSPENDED,
	EXPOSED,
	CONFLICT,
	BEHIND,
	UNCONFIRMED,
	FORKED,
	TOO_LARGE,
	TOO_MANY_LISTINGS,
	TOO_MANY_BATCHES,
	BAD_SIGNATURE,
	INVALID,
};

static const struct {
	const char *code;
	unsigned status;
} refusals[] = {
	[NOT_HOSTED] = {"not-hosted", 403},
	[SUSPENDED] = {"suspended", 403},
	[EXPOSED] = {"key-exposed", 403},
	[CONFLICT] = {"conflict", 409},
	[BEHIND] = {"behind", 409},
	[UNCONFIRMED] = {"behind", 409},
	[FORKED] = {"forked", 409},
	[TOO_LARGE] = {"too-large", 413},
	[TOO_MANY_LISTINGS] = {"too-many-listings", 422},
	[TOO_MANY_BATCHES] = {"too-many-batches", 429},
	[BAD_SIGNATURE] = {"invalid", 400},
	[INVALID] = {"invalid", 400},
};

struct review {
	const struct node_hosting_batch *batch;
	const struct catalog_member *member;
	struct node_hosting_row row;
	struct catalog_buffer note;
	struct catalog_checkpoint checkpoint;
	struct catalog_log_status before, after;
	uint64_t start; /* the first entry that is added */
	struct catalog_submission *submission;
	bool is_known;  /* the checkpoint was announced before, so it cannot fork the log */
	bool is_resend; /* by the member */
	enum verdict verdict;
	struct node_error detail;
};

__attribute__((format(printf, 3, 4))) static int refuse(struct review *review, enum verdict verdict,
							const char *format, ...)
{
	char text[4 * sizeof review->detail.text];
	va_list args;

	va_start(args, format);
	(void)vsnprintf(text, sizeof text, format, args); /* every sentence fits */
	va_end(args);
	review->verdict = verdict;
	return node_error_set(&review->detail, DECIDED, "%s", text);
}

static int refuse_conflict(struct review *review)
{
	return refuse(review, CONFLICT,
		      "the batch does not begin where the log of %s ends (size %" PRIu64
		      "); discard it and sign a new batch on the current log",
		      review->member->name, review->before.size);
}

static int refuse_behind(struct review *review)
{
	return refuse(review, BEHIND,
		      "this node has not received the whole log of %s (it has %" PRIu64
		      " %s); send the batch again later",
		      review->member->name, review->before.size,
		      review->before.size == 1 ? "entry" : "entries");
}

/* --- the checkpoint --------------------------------------------------------------------------- */

static int find_member(struct review *review, struct catalog_txn *txn, uint32_t log)
{
	const struct node_hosting_batch *batch = review->batch;
	const struct catalog_member *member = catalog_charter_member(batch->charter, log);
	int r;

	if (member == NULL)
		return refuse(review, NOT_HOSTED,
			      "this node's charter has no member with log %" PRIu32
			      "; wait until the council has admitted the member",
			      log);
	review->member = member;
	if (batch->member != NULL && strcmp(batch->member, member->name) != 0)
		return refuse(review, INVALID, "the batch is for the log of %s, not of %s",
			      member->name, batch->member);
	if (batch->host != NULL && strcmp(batch->host, member->name) == 0)
		return refuse(review, NOT_HOSTED,
			      "this node signs for %s itself; publish on the node instead",
			      member->name);
	if (batch->is_leaf)
		return refuse(review, NOT_HOSTED,
			      "this is a leaf node, which cannot host members; use another host");
	r = node_hosting_list_get(txn, member->name, &review->row);
	if (r == -ENOENT)
		return refuse(review, NOT_HOSTED,
			      "this node does not host %s; ask its operator to run 'fedcat host "
			      "add %s'",
			      member->name, member->name);
	if (r == 0 && member->standing != CATALOG_STANDING_MEMBER)
		return refuse(review, SUSPENDED, "%s is %s and cannot publish; contact the council",
			      member->name, catalog_change_standing_word(member->standing));
	return r;
}

static int verify_note(struct review *review, struct catalog_span note)
{
	int r = catalog_note_clean(note, &review->note);

	if (r == 0)
		r = catalog_charter_verify(review->batch->charter, review->member->index,
					   catalog_buffer_span(&review->note), &review->checkpoint);
	if (r == -ENOMEM)
		return r;
	if (r != 0 || review->checkpoint.size == 0)
		return refuse(review, BAD_SIGNATURE,
			      "the checkpoint is not signed with the key that the charter gives "
			      "%s; check whether the council has replaced the key",
			      review->member->name);
	if (catalog_log_attested(review->checkpoint.attested_s, review->batch->now_s) !=
	    review->checkpoint.attested_s)
		return refuse(review, INVALID,
			      "the checkpoint is dated more than a day ahead; check your clock");
	return 0;
}

/* Decide about a checkpoint that is no larger than the log. */
static int compare_with_history(struct review *review, struct catalog_txn *txn)
{
	struct catalog_log_tree tree = {txn, review->member->index};
	struct catalog_hash root;
	int r = catalog_merkle_root_at(review->checkpoint.size, catalog_log_tree_read, &tree,
				       &root);

	if (r != 0 && r != -ENOENT) /* the hashes were pruned */
		return r;
	if (r != 0 || !catalog_hash_equal(&root, &review->checkpoint.root))
		return refuse_conflict(review);
	review->verdict = REPEATED;
	review->after = review->before;
	review->start = review->before.size;
	return DECIDED;
}

static bool is_resend(const struct review *review)
{
	const struct node_hosting_batch *batch = review->batch;

	return batch->is_resend ||
	       node_hosting_authorization_verify(
		       batch->authorization, catalog_charter_federation(batch->charter),
		       review->member->name, &review->member->key, batch->now_s) == 0;
}

static bool is_exposed(const struct review *review)
{
	const struct catalog_key *key = &review->member->key;
	char path[2 * NODE_DATADIR_PATH_BYTES], hex[CATALOG_HASH_HEX_BYTES];

	if (review->batch->anonymous_dir == NULL)
		return false;
	(void)snprintf(
		path, sizeof path, "%s/editor/hosted/%s/" NODE_HOSTING_BATCH_EXPOSED "%s",
		review->batch->anonymous_dir, review->member->name,
		sodium_bin2hex(hex, sizeof hex, key->bytes, sizeof key->bytes)); /* it fits */
	return access(path, F_OK) == 0;
}

/* Whether a new checkpoint may be added to an incomplete log.  A larger one is compared with the
 * target afterwards.  A smaller one cannot be, so it waits while a peer may still send the entries;
 * it comes from a device that does not have another device's later batch. */
static bool may_complete(const struct review *review)
{
	const struct node_hosting_batch *batch = review->batch;
	uint64_t size = review->checkpoint.size, target_size = review->before.target_size;

	if (!review->is_resend || size >= target_size)
		return review->is_resend && size > target_size;
	return batch->confirm_arg == NULL ||
	       batch->is_lost(batch->confirm_arg, review->member->index);
}

static int check_log(struct review *review, struct catalog_txn *txn)
{
	const struct catalog_log_status *log = &review->before;
	const struct node_hosting_batch *batch = review->batch;
	struct catalog_hash root;
	int r = catalog_log_status(txn, review->member->index, &review->before);

	if (r != 0)
		return r;
	if (log->health != CATALOG_LOG_GOOD)
		return refuse(review, FORKED,
			      "the log of %s is %s; ask the council to rotate the member key",
			      review->member->name,
			      log->health == CATALOG_LOG_FORKED ? "forked" : "invalid");
	if (review->checkpoint.size <= log->size)
		return compare_with_history(review, txn);
	r = catalog_log_checkpoint_root(txn, review->member->index, review->checkpoint.size, &root);
	if (r != 0 && r != -ENOENT)
		return r;
	review->is_known = r == 0 && catalog_hash_equal(&root, &review->checkpoint.root);
	review->is_resend = is_resend(review) && !is_exposed(review);
	if (review->is_known)
		return 0;
	if (is_exposed(review))
		return refuse(review, EXPOSED,
			      "a former approver of %s may have this key; an approver must select "
			      "\"Replace the key\" in the editor",
			      review->member->name);
	if (log->size < log->target_size && (r == 0 || !may_complete(review)))
		return refuse_behind(review);
	r = node_hosting_spent_check(txn, batch->charter, review->member->index);
	if (r < 0)
		return r;
	if (r > 0)
		return refuse(review, FORKED,
			      "the key of %s has signed entries after the cut-off in the charter, "
			      "so this batch could fork the log; create a new key, and ask the "
			      "council to adopt it with 'fedcat charter propose --rotate %s=KEY'",
			      review->member->name, review->member->name);
	if (batch->confirm_arg != NULL &&
	    !batch->is_confirmed(batch->confirm_arg, review->member->index))
		return refuse(review, UNCONFIRMED, NODE_HOSTING_BATCH_UNCONFIRMED,
			      review->member->name);
	return 0;
}

static int screen(struct review *review)
{
	const struct node_hosting_batch *batch = review->batch;
	struct catalog_submission_head head;
	struct catalog_txn *txn;
	int r;

	if (batch->bundle.len > NODE_HOSTING_BODY_BYTES_MAX)
		return refuse(review, TOO_LARGE,
			      "the batch is larger than 4 MiB; publish smaller batches");
	r = catalog_submission_read_head(batch->bundle, &head);
	if (r == -EBADMSG)
		return refuse(review, INVALID, "expected a bundle that starts with a checkpoint");
	if (r != 0)
		return r;
	if (!catalog_hash_equal(&head.federation, catalog_charter_federation(batch->charter)))
		return refuse(review, INVALID,
			      "the bundle belongs to another federation; check the host's URL");
	r = catalog_store_begin(batch->store, &txn);
	if (r != 0)
		return r;
	r = find_member(review, txn, head.log);
	if (r == 0)
		r = verify_note(review, head.note);
	if (r == 0)
		r = check_log(review, txn);
	catalog_store_end(txn);
	return r;
}

/* --- the entries ------------------------------------------------------------------------------ */

static int read_entries(struct review *review)
{
	const struct catalog_submission *submission;
	bool is_range = review->is_known || review->is_resend;
	const char *why;
	int r = (is_range ? catalog_submission_new_range : catalog_submission_new)(
		review->batch->bundle, &review->submission, &why);

	if (r == -E2BIG)
		return refuse(review, TOO_LARGE, "%s; publish smaller batches", why);
	if (r != 0)
		return r == -EBADMSG ? refuse(review, INVALID, "%s", why) : r;
	submission = review->submission;
	if (submission->size != review->checkpoint.size)
		return refuse(review, INVALID, "the chunks belong to another checkpoint");
	if (submission->to < submission->size && !(review->is_known && review->is_resend))
		return refuse(review, INVALID,
			      "the bundle does not end with the state entry of its checkpoint");
	if (!review->is_known && submission->to - submission->from > CATALOG_SUBMISSION_RANGE_MAX)
		return refuse(review, TOO_LARGE,
			      "the bundle covers more than %d entries; send fewer batches at once",
			      CATALOG_SUBMISSION_RANGE_MAX);
	if (submission->from > review->before.size)
		return refuse_behind(review);
	if (submission->from < review->before.size && !is_range)
		return refuse_conflict(review);
	return 0;
}

/* Peers store any listing, so the host applies the checks of a member's own node. */
static int check_listing(struct review *review, struct catalog_txn *txn,
			 const struct catalog_entry *entry)
{
	struct catalog_entry old = {0};
	struct catalog_buffer bytes = {0};
	struct catalog_problem problem;
	struct catalog_value *listing;
	int r = catalog_stored_diagnose(entry->body, &listing, &problem);

	/* An erased or pruned version excuses no violation of the profile. */
	if (r == 0 && entry->prev != CATALOG_ENTRY_PREV_NONE &&
	    (node_publication_entry(txn, review->member->index, entry->prev, &bytes, &old) != 0 ||
	     old.kind != CATALOG_ENTRY_PUT))
		old.body.len = 0;
	if (r == 0)
		r = catalog_profile_check(catalog_charter_profile(review->batch->charter), listing,
					  old.body, &problem);
	catalog_buffer_close(&bytes);
	catalog_value_free(listing);
	if (r == 0 || r == -ENOMEM)
		return r;
	if (r == -E2BIG)
		return refuse(review, INVALID, "the listing \"%s\" is too large", entry->id);
	return refuse(review, INVALID, "the listing \"%s\" is not valid: %s%sfound %s, expected %s",
		      entry->id, problem.path, problem.path[0] != '\0' ? ": " : "", problem.found,
		      problem.expected);
}

static int check_entry(struct review *review, struct catalog_txn *txn, size_t at)
{
	uint64_t index = review->submission->indices[at];
	struct catalog_entry entry;

	if (catalog_entry_decode(review->submission->entries[at], &entry) != 0)
		return refuse(review, INVALID, "entry %" PRIu64 " is malformed", index);
	if (!catalog_entry_is_understood(entry.kind))
		return refuse(review, INVALID,
			      "entry %" PRIu64 " has kind %u, which this node does not support",
			      index, (unsigned)entry.kind);
	if (entry.kind == CATALOG_ENTRY_PUT && catalog_id_check(entry.id) != 0)
		return refuse(review, INVALID,
			      "the id of entry %" PRIu64 " has white space or a control character",
			      index);
	return entry.kind == CATALOG_ENTRY_PUT ? check_listing(review, txn, &entry) : 0;
}

static int check_counts(struct review *review)
{
	const struct catalog_profile *profile = catalog_charter_profile(review->batch->charter);
	const struct catalog_log_status *before = &review->before, *after = &review->after;
	uint64_t records = after->live + after->withdrawn, limit = NODE_HOSTING_LISTINGS_MAX;

	if (catalog_profile_is_over(profile, limit))
		limit = profile->listings_max;
	if (after->live > limit && after->live > before->live)
		return refuse(review, TOO_MANY_LISTINGS,
			      "%s would have %" PRIu64 " listings (limit %" PRIu64
			      "); withdraw some listings first",
			      review->member->name, after->live, limit);
	if (records > NODE_HOSTING_RECORDS_MAX && records > before->live + before->withdrawn)
		return refuse(review, TOO_MANY_LISTINGS,
			      "%s would have %" PRIu64 " current and withdrawn listings (limit "
			      "%d); reuse existing ids, or publish from a node of your own",
			      review->member->name, records, NODE_HOSTING_RECORDS_MAX);
	return 0;
}

/* The member's own copy replaces the entries that were never checked at a checkpoint, if a relay
 * may have hidden one of them, or if one of the member's hashes spans their end. */
static int drop_unchecked(struct review *review, struct catalog_txn *txn)
{
	const struct catalog_submission *submission = review->submission;
	const struct catalog_log_status *log = &review->before;
	int r;

	review->start = log->size;
	if (!review->is_resend || submission->from > log->settled ||
	    submission->to <= log->settled ||
	    !(log->has_gap || catalog_submission_spans(submission, log->size)))
		return 0;
	review->start = log->settled;
	r = catalog_log_back_to(txn, review->member, log->settled);
	return r == -ENODATA ? refuse_behind(review) : r;
}

/* A checkpoint that passes the former target must include it. */
static int check_target(struct review *review, struct catalog_txn *txn)
{
	const struct catalog_log_status *log = &review->before;
	struct catalog_log_tree tree = {txn, review->member->index};
	struct catalog_hash root;
	int r;

	if (log->size == log->target_size || review->checkpoint.size <= log->target_size)
		return 0;
	r = catalog_merkle_root_at(log->target_size, catalog_log_tree_read, &tree, &root);
	if (r == -ENOENT || (r == 0 && !catalog_hash_equal(&root, &log->target_root)))
		return refuse_behind(review);
	return r;
}

static int append(struct review *review, struct catalog_txn *txn)
{
	const struct catalog_submission *submission = review->submission;
	struct catalog_span note = catalog_buffer_span(&review->note);
	uint32_t log = review->member->index;
	int r = 0;

	if (!review->is_known)
		r = review->checkpoint.size < review->before.target_size
			    ? catalog_log_keep(txn, log, &review->checkpoint, note)
			    : catalog_log_target(txn, log, &review->checkpoint, note);
	for (size_t at = 0; r == 0 && at < submission->chunk_count; at += CHUNKS_AT_ONCE)
		r = catalog_chunk_commit_in(txn, review->batch->charter, submission->chunks + at,
					    MIN(submission->chunk_count - at, CHUNKS_AT_ONCE));
	if (r == -ENODATA && (!review->before.has_gap || review->start == review->before.settled))
		return refuse(review, INVALID, "the bundle has a hash in place of a current entry");
	switch (r) {
	case 0: return check_target(review, txn);
	case -EKEYREJECTED:
		return refuse(review, INVALID,
			      "the log and the batch together do not have the signed root hash");
	case -EPROTO:
		return refuse(review, INVALID,
			      "the batch does not match the log: its history, a reference to a "
			      "previous entry, a count or the view root is wrong");
	case -EAGAIN:
	case -ENODATA: return refuse_behind(review);
	default: return r;
	}
}

static int record_erasures(const struct review *review, struct catalog_txn *txn)
{
	const struct catalog_submission *submission = review->submission;
	size_t count = submission->count;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		r = node_erased_record(txn, review->member->index, submission->entries[i],
				       i + 1 < count ? submission->entries[i + 1]
						     : (struct catalog_span){0});
	return r;
}

static int record_publication(const struct review *review, struct catalog_txn *txn)
{
	struct catalog_value *record =
		node_publication_describe(review->batch->request, "via", "", "");
	int r = record == NULL ? -ENOMEM
			       : node_publication_add(txn, review->member->index, review->start,
						      review->after.size, record);

	catalog_value_free(record);
	return r;
}

static int check_daily(struct review *review, struct catalog_txn *txn)
{
	const struct catalog_submission *submission = review->submission;
	int r = node_hosting_daily_check(txn, review->member, submission->entries,
					 submission->count, review->batch->now_s);

	if (r == NODE_HOSTING_DAILY_ERROR)
		return refuse(review, TOO_MANY_BATCHES,
			      "%s has reached the limit of %d batches a day; send the batch again "
			      "after 00:00 UTC",
			      review->member->name, NODE_HOSTING_BATCHES_MAX);
	return r;
}

/* A range counts as the fewest batches that could hold it. */
static int count_batches(struct review *review, struct catalog_txn *txn)
{
	uint64_t count = review->is_known ? 0 : review->after.size - review->start;
	/* Read again, because the transaction can run twice. */
	int r = node_hosting_list_get(txn, review->member->name, &review->row);

	for (uint64_t done = 0; r == 0 && done < count; done += NODE_HOSTING_ENTRIES_MAX + 1)
		r = node_hosting_list_count_batch(txn, &review->row, review->batch->now_s);
	return r;
}

/* Only the writer changes logs, so what screen() found is still true.  The proofs are verified
 * before the listings, which cost more. */
static int store_batch(struct catalog_txn *txn, void *arg)
{
	struct review *review = arg;
	bool is_new = !review->is_known;
	int r = drop_unchecked(review, txn);

	if (r == 0 && is_new)
		r = check_daily(review, txn);
	if (r == 0)
		r = record_erasures(review, txn);
	if (r == 0)
		r = append(review, txn);
	for (size_t at = 0; r == 0 && is_new && at < review->submission->count; at++)
		r = check_entry(review, txn, at);
	if (r == 0)
		r = catalog_log_status(txn, review->member->index, &review->after);
	if (r == 0 && is_new)
		r = check_counts(review);
	if (r == 0 && is_new)
		r = node_hosting_spent_note(txn, &review->member->key, review->checkpoint.size);
	if (r == 0 && review->batch->store_rows != NULL) {
		r = review->batch->store_rows(txn, review->batch->rows_arg);
		if (r == -EINVAL || r == -EPERM)
			return refuse(
				review, INVALID,
				"a row of the batch is invalid, or belongs to another source");
	}
	/* Whoever sends entries again need not be their author. */
	if (r == 0 && ((is_new && !review->is_resend) ||
		       catalog_value_get(review->batch->request, "publication") != NULL))
		r = record_publication(review, txn);
	return r != 0 ? r : count_batches(review, txn);
}

/* --- the answer ------------------------------------------------------------------------------- */

static void describe_success(const struct review *review, struct catalog_value **answer)
{
	catalog_map_count(answer, "size", review->checkpoint.size);
	catalog_map_hash(answer, "root", &review->checkpoint.root);
	catalog_map_count(answer, "entries", review->after.size - review->start);
	if (review->after.size < review->checkpoint.size)
		catalog_map_count(answer, "resend_from", review->after.size);
	catalog_map_count(answer, "listings", review->after.live);
	catalog_map_bool(answer, "repeated", review->verdict == REPEATED);
	catalog_map_count(answer, "batches_today",
			  node_hosting_list_batches(&review->row, review->batch->now_s));
}

static void describe_refusal(const struct review *review, struct catalog_value **answer)
{
	enum verdict verdict = review->verdict;
	const char *detail = review->detail.text;
	size_t len = strlen(detail);

	while (catalog_utf8_check(detail, len) != 0) /* it was cut inside a character */
		len--;
	catalog_map_text(answer, "code", refusals[verdict].code);
	catalog_map_count(answer, "status", refusals[verdict].status);
	catalog_map_text_n(answer, "detail", detail, len);
	if (verdict == BAD_SIGNATURE)
		catalog_map_text(answer, "reason", "signature");
	if (verdict == CONFLICT || verdict == BEHIND || verdict == UNCONFIRMED) {
		catalog_map_count(answer, "size", review->before.size);
		catalog_map_hash(answer, "root", &review->before.root);
		catalog_map_count(answer, "resend_from", review->before.settled);
	}
	if (verdict == UNCONFIRMED)
		catalog_map_count(answer, "retry_after_s", 1);
	if (verdict == TOO_MANY_BATCHES)
		catalog_map_count(answer, "retry_after_s",
				  (uint64_t)(NODE_HOSTING_LIST_DAY_S -
					     review->batch->now_s % NODE_HOSTING_LIST_DAY_S));
}

/* Release the review, and turn the result of its last step into an answer or an error. */
static int finish(struct review *review, int r, struct catalog_value **ret_answer,
		  struct node_error *error)
{
	*ret_answer = NULL;
	if (r == DECIDED) {
		struct catalog_value *answer = catalog_map_new();

		if (review->member != NULL)
			catalog_map_text(&answer, "member", review->member->name);
		if (review->verdict == ACCEPTED || review->verdict == REPEATED)
			describe_success(review, &answer);
		else
			describe_refusal(review, &answer);
		r = catalog_map_close(&answer, ret_answer);
	}
	catalog_buffer_close(&review->note);
	catalog_submission_free(review->submission);
	if (r == 0)
		return 0;
	return node_error_set(error, r == -ENOSPC || r == -ENOMEM ? r : -EIO,
			      "cannot store the batch: %s; send it again later",
			      node_error_words(r));
}

int node_hosting_batch_screen(const struct node_hosting_batch *batch,
			      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct review review = {.batch = batch};

	return finish(&review, screen(&review), ret_answer, ret_error);
}

int node_hosting_batch_submit(const struct node_hosting_batch *batch,
			      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct review review = {.batch = batch, .verdict = ACCEPTED};
	int r = screen(&review);

	if (r == 0)
		r = read_entries(&review);
	if (r == 0)
		r = catalog_store_write(batch->store, store_batch, &review);
	return finish(&review, r == 0 ? DECIDED : r, ret_answer, ret_error);
}

uint64_t node_hosting_batch_end(const struct catalog_value *answer)
{
	return catalog_value_get_count(
		answer, catalog_value_get(answer, "resend_from") != NULL ? "resend_from" : "size");
}

bool node_hosting_batch_event(const struct catalog_value *answer,
			      const struct node_security_fields *actor,
			      struct node_security_fields *ret_event)
{
	uint64_t count = catalog_value_get_count(answer, "entries");
	uint64_t size = node_hosting_batch_end(answer);
	char entries[48];

	if (count == 0)
		return false;
	(void)snprintf(entries, sizeof entries, "%" PRIu64 "-%" PRIu64, size - count,
		       size - 1); /* it fits */
	node_security_init(ret_event, "hosted-batch", actor);
	node_security_text(ret_event, "member", catalog_value_get_text(answer, "member"));
	node_security_text(ret_event, "entries", entries);
	node_security_number(ret_event, "count", count);
	return true;
}
