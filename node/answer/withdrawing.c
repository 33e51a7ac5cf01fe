#include "node/answer/withdrawing.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/id.h"
#include "catalog/format/spool/queue.h"
#include "node/missing.h"
#include "node/answer/own_log.h"
#include "node/answer/source_settings.h"
#include "node/answer/via.h"
#include "node/answer/verify.h"
#include "node/peer/peers.h"

#define PENDING_NAMED_MAX 20

struct node_withdrawing {
	struct node_withdrawing_options options;
	const char *prefix;
	struct node_missing *missing;        /* NULL if it is not asked for */
	struct catalog_value *missing_ids;   /* a list of the first of them */
	uint64_t seen;                       /* that the source has, good or not */
	struct catalog_reader_queue *hidden; /* ids, with their reasons */
	uint64_t hidden_count;
	char kept[NODE_MISSING_AT_ONCE][CATALOG_ID_BYTES_MAX + 1]; /* for keep_listings() */
	size_t kept_count;
};

/* A run begins that lists something under its prefix. */
static int note(struct catalog_txn *txn, void *arg)
{
	const struct node_withdrawing *withdrawing = arg;

	return node_source_store_use_prefix(txn, withdrawing->options.evaluation->source->log,
					    withdrawing->prefix, true);
}

/* A node_missing_owns. */
static int owns(const void *arg, struct catalog_txn *txn, uint64_t index,
		struct catalog_buffer *scratch, char ret_id[CATALOG_ID_BYTES_MAX + 1],
		bool *ret_owns)
{
	const struct node_source *source = arg;
	struct node_source_row row;
	int r = node_source_row_at(txn, source->log, index, scratch, ret_id, &row);

	*ret_owns = r == 0 && node_source_can_miss(source, ret_id, &row);
	return r;
}

int node_withdrawing_new(const struct node_withdrawing_options *options,
			 struct node_withdrawing **ret_withdrawing)
{
	struct node_withdrawing *withdrawing = calloc(1, sizeof *withdrawing);
	int r;

	if (withdrawing == NULL)
		return -ENOMEM;
	withdrawing->options = *options;
	withdrawing->prefix = options->evaluation->source->prefix;
	withdrawing->missing_ids = catalog_value_new_list();
	r = withdrawing->missing_ids == NULL ? -ENOMEM
					     : catalog_reader_queue_new(NULL, &withdrawing->hidden);
	if (r == 0 && withdrawing->prefix[0] != '\0' && !options->signing->is_dry &&
	    (options->evaluation->source->settings == NULL ||
	     options->evaluation->source->kind == NODE_SOURCE_KIND_AUTOMATIC))
		r = catalog_store_write(options->control->store, note, withdrawing);
	if (r == 0 && options->missing)
		r = node_missing_new(options->control->store, options->evaluation->source->log,
				     options->evaluation->limits.start, owns,
				     options->evaluation->source, &withdrawing->missing);
	if (r != 0) {
		node_withdrawing_free(withdrawing);
		return r;
	}
	*ret_withdrawing = withdrawing;
	return 0;
}

void node_withdrawing_free(struct node_withdrawing *withdrawing)
{
	if (withdrawing == NULL)
		return;
	catalog_reader_queue_free(withdrawing->hidden);
	node_missing_free(withdrawing->missing);
	catalog_value_free(withdrawing->missing_ids);
	free(withdrawing);
}

bool node_withdrawing_looks(const struct node_withdrawing *withdrawing)
{
	return withdrawing->missing != NULL;
}

void node_withdrawing_seen(struct node_withdrawing *withdrawing, uint64_t index)
{
	withdrawing->seen++;
	if (withdrawing->missing != NULL)
		node_missing_seen(withdrawing->missing, index);
}

int node_withdrawing_hide(struct node_withdrawing *withdrawing, const char *id,
			  enum catalog_reader_hidden reason)
{
	int r = catalog_reader_queue_add(withdrawing->hidden, reason, id);

	withdrawing->hidden_count += r == 0;
	return r;
}

/* --- withdrawals by id ------------------------------------------------------------------------ */

/* Whether an item that changes nothing has what it asks for.  If it expects another entry and is
 * not stale, the erasure is this run's own. */
static bool is_erased_already(const struct node_item *item, const struct node_outcome *outcome)
{
	bool follows_entry =
		item->expects == NODE_EXPECTS_ENTRY && (int64_t)item->entry != outcome->entry;

	return outcome->state == NODE_STATE_ERASED &&
	       (item->operation == NODE_OP_ERASE || follows_entry);
}

int node_withdrawing_item(const struct node_control_options *control,
			  struct node_evaluation *evaluation, struct node_signing *signing,
			  const struct node_item *item, struct node_error *ret_error)
{
	struct node_outcome outcome;
	int r = node_evaluate_in(evaluation, control->store, item, &outcome);

	if (r != 0)
		return node_own_log_failed(control, ret_error, r);
	if (outcome.verdict == NODE_VERDICT_REJECTED)
		return node_error_set(ret_error, -EINVAL,
				      "withdraw: \"%s\" is not a valid id; expected %s",
				      outcome.problem.found, outcome.problem.expected);
	if (outcome.verdict == NODE_VERDICT_TAKEN)
		return node_error_set(ret_error, -EPERM, "listing \"%s\" belongs to another source",
				      item->id);
	if (outcome.is_stale)
		return node_sign_refuse(item, &outcome, ret_error);
	if (outcome.verdict == NODE_VERDICT_WITHDRAWS || outcome.verdict == NODE_VERDICT_ERASES)
		r = node_sign_withdrawal(signing, item, &outcome);
	else if (!signing->is_dry && !is_erased_already(item, &outcome))
		r = -ENOENT;
	if (r == -ENOENT)
		return node_error_set(ret_error, r,
				      "nothing to withdraw: %s has no current listing with id "
				      "\"%s\"; see 'fedcat list'",
				      control->member->name, item->id);
	return r == 0 ? 0 : node_own_log_failed(control, ret_error, r);
}

/* --- the end ---------------------------------------------------------------------------------- */

/* Withdraw a listing that the source hides or, for CATALOG_READER_SHOWN, lacks.  Also returns
 * -ENOENT if it is not listed. */
static int withdraw(const struct node_withdrawing *withdrawing, const char *id,
		    enum catalog_reader_hidden hidden)
{
	const struct node_withdrawing_options *options = &withdrawing->options;
	const struct node_item item = {
		.operation = hidden == CATALOG_READER_SHOWN ? NODE_OP_MISSING : NODE_OP_WITHDRAW,
		.id = id,
		.reason = node_source_row_reason(hidden)};
	struct node_outcome outcome;
	int r = node_evaluate_in(options->evaluation, options->control->store, &item, &outcome);

	if (r != 0)
		return r;
	return outcome.verdict == NODE_VERDICT_WITHDRAWS
		       ? node_sign_withdrawal(options->signing, &item, &outcome)
		       : -ENOENT;
}

/* Name the first listings that are missing and, with signs, withdraw them all. */
static int withdraw_missing(struct node_withdrawing *withdrawing, bool signs)
{
	char (*ids)[CATALOG_ID_BYTES_MAX + 1] = calloc(NODE_MISSING_AT_ONCE, sizeof *ids);
	struct catalog_value *named = withdrawing->missing_ids;
	size_t count = 1;
	int r = ids == NULL ? -ENOMEM : 0;

	while (r == 0 && count > 0 &&
	       (signs || catalog_value_count(named) < NODE_WITHDRAWING_NAMED_MAX)) {
		r = node_missing_next(withdrawing->missing, ids, &count);
		for (size_t i = 0; r == 0 && i < count; i++) {
			if (catalog_value_count(named) < NODE_WITHDRAWING_NAMED_MAX)
				r = catalog_value_append(named, catalog_value_new_string(ids[i]));
			if (r == 0 && signs)
				r = withdraw(withdrawing, ids[i], CATALOG_READER_SHOWN);
			if (r == -ENOENT)
				r = -EIO; /* it was current a moment ago, and we are the writer */
		}
	}
	free(ids);
	return r;
}

static int keep_listings(struct catalog_txn *txn, void *arg)
{
	struct node_withdrawing *withdrawing = arg;
	const struct node_source *source = withdrawing->options.evaluation->source;
	struct catalog_buffer scratch = {0}, rows = {0};
	struct node_source_state state;
	bool is_own;
	int r = 0;

	for (size_t i = 0; r == 0 && i < withdrawing->kept_count; i++) {
		r = node_source_row_state(txn, source->log, withdrawing->kept[i], &scratch, &state);
		state.row.versions[0].base = node_source_base(source, &state);
		/* The listing may be that of another list, which must be able to adopt it. */
		is_own = !node_source_is_rebuilt_bare(source->settings) ||
			 strcmp(state.row.source, source->name) == 0;
		state.row.source = source->name;
		state.row.is_moved = true;
		if (r == 0 && is_own)
			r = node_source_row_queue(withdrawing->kept[i], &state.row, &rows);
		if (r == 0)
			node_missing_seen(withdrawing->missing, state.index);
	}
	if (r == 0 && !withdrawing->options.signing->is_dry)
		r = node_source_row_store(txn, source->log, catalog_buffer_span(&rows));
	catalog_buffer_close(&scratch);
	catalog_buffer_close(&rows);
	return r;
}

int node_withdrawing_keep(struct node_withdrawing *withdrawing, struct node_error *ret_error)
{
	const struct node_control_options *control = withdrawing->options.control;
	int r;

	if (withdrawing->missing == NULL ||
	    withdrawing->options.evaluation->source->settings == NULL)
		return 0;
	do {
		r = node_missing_next(withdrawing->missing, withdrawing->kept,
				      &withdrawing->kept_count);
		if (r == 0 && withdrawing->kept_count > 0)
			r = catalog_store_write(control->store, keep_listings, withdrawing);
		withdrawing->seen += withdrawing->kept_count;
	} while (r == 0 && withdrawing->kept_count > 0);
	return r == 0 ? 0 : node_own_log_failed(control, ret_error, r);
}

const struct catalog_value *node_withdrawing_missing(const struct node_withdrawing *withdrawing)
{
	return withdrawing->missing_ids;
}

/* Withdraw what is hidden, or only count it; an id may be there twice. */
static int withdraw_hidden(struct node_withdrawing *withdrawing, uint64_t *counts)
{
	const char *id;
	uint64_t reason;
	int r = catalog_reader_queue_finish(withdrawing->hidden);

	while (r == 0) {
		r = catalog_reader_queue_next(withdrawing->hidden, &reason, &id);
		if (r != 0)
			break;
		assert(reason < CATALOG_READER_HIDDEN_COUNT);
		r = withdraw(withdrawing, id, (enum catalog_reader_hidden)reason);
		counts[reason] += r == 0;
		if (r == -ENOENT)
			r = 0;
	}
	return r == -ENOENT ? 0 : r;
}

static bool is_too_much(const struct node_withdrawing *withdrawing, uint64_t count, uint64_t of)
{
	return count * 100 > of * withdrawing->options.percent;
}

static const char *published_others(const struct node_withdrawing_options *options)
{
	return options->signing->is_dry || options->evaluation->source->policy.only_restricts
		       ? ""
		       : ", but new and changed listings were published";
}

/* Refuse a run that would withdraw too much. */
static int refuse(const struct node_withdrawing *withdrawing, uint64_t count, uint64_t of,
		  const char *what, const char *way_on, struct node_error *error)
{
	char number[NODE_VERIFY_NUMBER_BYTES], live[NODE_VERIFY_NUMBER_BYTES], under[160] = "";

	node_verify_number(count, number);
	node_verify_number(of, live);
	if (withdrawing->prefix[0] != '\0')
		(void)snprintf(under, sizeof under, " with prefix \"%s\"", withdrawing->prefix);
	(void)node_error_set(
		error, -EPERM,
		"%s of the %s listings of %s%s (more than %u%%) %s; none of them was withdrawn%s",
		number, live, withdrawing->options.control->member->name, under,
		withdrawing->options.percent, what, published_others(&withdrawing->options));
	(void)node_error_advise(error, -EPERM, "add --yes %s", way_on);
	return node_error_classify(error, -EPERM, NODE_ERROR_NEEDS_YES, way_on);
}

/* The total against which a source's withdrawals were refused. */
struct total {
	uint32_t log;
	enum node_source_part part;
	char name[CATALOG_ID_BYTES_MAX + 1];
	struct catalog_value *value; /* NULL: there is no open refusal */
};

static int read_total(struct catalog_store *store, struct total *total)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(store, &txn);

	if (r != 0)
		return r;
	r = node_source_store_get(txn, total->log, total->part, total->name, &total->value);
	catalog_store_end(txn);
	return r;
}

static int write_total(struct catalog_txn *txn, void *arg)
{
	const struct total *total = arg;

	return node_source_store_put(txn, total->log, total->part, total->name, total->value);
}

/* Refuse to withdraw too many of the listings.  A refused run still publishes its new listings, so
 * the total is stored; otherwise they would bring the share below the limit in the next run. */
static int guard(const struct node_withdrawing *withdrawing, enum node_source_part part,
		 uint64_t count, uint64_t of, const char *what, const char *way_on,
		 struct node_error *error)
{
	const struct node_withdrawing_options *options = &withdrawing->options;
	const struct node_source *source = options->evaluation->source;
	struct total total = {.log = source->log, .part = part};
	bool is_named = node_source_exists(source->settings), was_refused, is_refused;
	int r;

	(void)snprintf(total.name, sizeof total.name, "%s%s", is_named ? "" : ":",
		       is_named ? source->name : source->prefix); /* it fits */
	r = read_total(options->control->store, &total);
	was_refused = total.value != NULL;
	if (was_refused && (uint64_t)catalog_value_int(total.value) < of)
		of = (uint64_t)catalog_value_int(total.value);
	catalog_value_free(total.value);
	if (was_refused && of < count)
		of = count;
	is_refused = !options->yes && is_too_much(withdrawing, count, of);
	if (r == 0 && !options->signing->is_dry && is_refused != was_refused) {
		total.value = is_refused ? catalog_value_new_int((int64_t)of) : NULL;
		r = is_refused && total.value == NULL
			    ? -ENOMEM
			    : catalog_store_write(options->control->store, write_total, &total);
		catalog_value_free(total.value);
	}
	if (r != 0)
		return node_own_log_failed(options->control, error, r);
	return is_refused ? refuse(withdrawing, count, of, what, way_on, error) : 0;
}

/* Without a prefix, a rebuilt source cannot tell its deleted rows from the member's other listings,
 * so a person must confirm their withdrawal. */
static int guard_rebuilt(const struct node_withdrawing *withdrawing, uint64_t count,
			 struct node_error *error)
{
	const struct node_withdrawing_options *options = &withdrawing->options;
	char number[NODE_VERIFY_NUMBER_BYTES];

	if (count == 0 || options->yes || options->percent == 100 ||
	    !node_source_is_rebuilt_bare(options->evaluation->source->settings))
		return 0;
	node_verify_number(count, number);
	(void)node_error_set(error, -EPERM,
			     "the input lacks %s of the listings of %s, which may have belonged to "
			     "the rebuilt source %s; none of them was withdrawn%s",
			     number, options->control->member->name,
			     options->evaluation->source->name, published_others(options));
	(void)node_error_advise(error, -EPERM, "add --yes to withdraw them");
	return node_error_classify(error, -EPERM, NODE_ERROR_NEEDS_YES, "to withdraw them");
}

struct pending {
	const struct node_source *source;
	struct catalog_value *value;
};

static int write_pending(struct catalog_txn *txn, void *arg)
{
	const struct pending *pending = arg;
	const struct node_source *source = pending->source;
	struct catalog_value *result = NULL;
	int r = node_source_store_get(txn, source->log, NODE_SOURCE_RESULT, source->name, &result);

	if (r == 0 && result == NULL)
		result = catalog_map_new();
	catalog_map_value(&result, "pending", catalog_value_clone(pending->value));
	if (r == 0)
		r = result == NULL ? -ENOMEM
				   : node_source_store_put(txn, source->log, NODE_SOURCE_RESULT,
							   source->name, result);
	catalog_value_free(result);
	return r;
}

/* Add refused withdrawals to the source's result as "pending": {count, ids}, for the editor. */
static void note_pending(struct node_withdrawing *withdrawing, uint64_t count, bool are_hidden)
{
	struct pending pending = {withdrawing->options.evaluation->source, NULL};
	struct catalog_value *ids;
	const char *id;
	uint64_t reason;
	int r;

	if (withdrawing->options.signing->is_dry || pending.source->settings == NULL)
		return;
	r = are_hidden ? catalog_reader_queue_finish(withdrawing->hidden)
		       : withdraw_missing(withdrawing, false);
	ids = catalog_value_new_list();
	for (size_t i = 0; r == 0 && i < count && i < PENDING_NAMED_MAX; i++) {
		if (are_hidden)
			r = catalog_reader_queue_next(withdrawing->hidden, &reason, &id);
		else
			id = catalog_value_text(
				catalog_value_at(withdrawing->missing_ids, i, NULL));
		if (r == 0 && id != NULL)
			catalog_map_push(&r, ids, catalog_value_new_string(id));
	}
	pending.value = catalog_map_of("ids", ids);
	catalog_map_count(&pending.value, "count", count);
	if (pending.value != NULL) /* the caller reports the refusal in any case */
		(void)catalog_store_write(withdrawing->options.control->store, write_pending,
					  &pending);
	catalog_value_free(pending.value);
}

/* A source that has become empty gives its prefix back. */
static int forget(struct catalog_txn *txn, void *arg)
{
	const struct node_withdrawing *withdrawing = arg;

	return node_source_store_use_prefix(txn, withdrawing->options.evaluation->source->log,
					    withdrawing->prefix, false);
}

static int carry_out(struct node_withdrawing *withdrawing, struct node_withdrawing_counts *counts)
{
	bool is_dry = withdrawing->options.signing->is_dry;
	int r = withdraw_hidden(withdrawing, counts->hidden);

	if (r == 0 && counts->missing + counts->kept > 0)
		r = withdraw_missing(withdrawing, !is_dry && counts->missing > 0);
	if (r != 0 || is_dry)
		return r;
	r = node_sign_flush(withdrawing->options.signing);
	if (r == 0 && withdrawing->missing != NULL && withdrawing->prefix[0] != '\0' &&
	    withdrawing->seen == 0 && counts->kept + counts->refused == 0)
		r = catalog_store_write(withdrawing->options.control->store, forget, withdrawing);
	return r;
}

/* Refuse to withdraw the missing listings if the input may be incomplete. */
static int guard_missing(const struct node_withdrawing *withdrawing, uint64_t count, uint64_t of,
			 struct node_error *error)
{
	int r = guard_rebuilt(withdrawing, count, error);

	return r != 0 ? r
		      : guard(withdrawing, NODE_SOURCE_MISSING_TOTAL, count, of,
			      "are missing from the input, which may be incomplete",
			      "to withdraw them", error);
}

static int guard_hidden(const struct node_withdrawing *withdrawing, struct node_error *error)
{
	uint64_t count = withdrawing->hidden_count;

	return guard(withdrawing, NODE_SOURCE_HIDDEN_TOTAL,
		     count > NODE_CONTROL_HIDDEN_FEW ? count : 0, withdrawing->options.live,
		     "are now private, drafts or deleted at their source",
		     "to withdraw them, or --include REASON to publish them", error);
}

/* An input that lacks many rows still states which of its own rows are private. */
static int refuse_missing(struct node_withdrawing *withdrawing, uint64_t missing,
			  struct node_withdrawing_counts *counts, struct node_error *error)
{
	struct node_error cause = {0};
	int r = guard_hidden(withdrawing, &cause);

	if (r != 0 && r != -EPERM)
		return node_error_copy(error, r, &cause);
	note_pending(withdrawing, counts->refused = missing, false);
	if (r == -EPERM || (r = carry_out(withdrawing, counts)) == 0)
		return -EPERM;
	counts->refused = 0;
	return node_own_log_failed(withdrawing->options.control, error, r);
}

int node_withdrawing_settle(struct node_withdrawing *withdrawing, bool keep_missing,
			    struct node_withdrawing_counts *ret_counts,
			    struct node_error *ret_error)
{
	const struct node_withdrawing_options *options = &withdrawing->options;
	uint64_t missing = 0, others = 0;
	int r = withdrawing->missing == NULL
			? 0
			: node_missing_count(withdrawing->missing, &missing, &others);

	*ret_counts = (struct node_withdrawing_counts){0};
	if (r != 0)
		return node_own_log_failed(options->control, ret_error, r);
	if (withdrawing->missing != NULL && !keep_missing)
		r = guard_missing(withdrawing, missing, options->live - others, ret_error);
	if (r == -EPERM)
		return refuse_missing(withdrawing, missing, ret_counts, ret_error);
	if (r == 0)
		r = guard_hidden(withdrawing, ret_error);
	if (r == -EPERM)
		note_pending(withdrawing, ret_counts->refused = withdrawing->hidden_count, true);
	if (r != 0)
		return r;
	*(keep_missing ? &ret_counts->kept : &ret_counts->missing) = missing;
	r = carry_out(withdrawing, ret_counts);
	return r == 0 ? 0 : node_own_log_failed(options->control, ret_error, r);
}

void node_withdrawing_add_counts(struct catalog_value **fields,
				 const struct node_withdrawing_counts *counts)
{
	uint64_t total = counts->missing;
	struct catalog_value *inner;

	inner = catalog_map_new();
	catalog_map_count(&inner, "missing", counts->missing);
	for (size_t i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++) {
		catalog_map_count(&inner, catalog_reader_hidden_name((enum catalog_reader_hidden)i),
				  counts->hidden[i]);
		total += counts->hidden[i];
	}
	catalog_map_count(fields, "withdrawn", total);
	catalog_map_value(fields, "withdrawn_as", inner);
	catalog_map_count(fields, "missing", counts->kept);
}

static int withdraw_alone(const struct node_control_options *options, const struct node_item *item,
			  struct node_error *error)
{
	struct node_source source;
	struct node_evaluation evaluation = {.source = &source, .limits.start = UINT64_MAX};
	struct node_signing signing = {0};
	int r = node_source_settings_open(options, NULL, &source, error);

	if (r == 0 && (r = node_own_log_signing(options, &signing)) != 0)
		r = node_own_log_failed(options, error, r);
	if (r == 0)
		r = node_withdrawing_item(options, &evaluation, &signing, item, error);
	if (r == 0 && ((r = node_via_add_details(options, signing.publisher)) != 0 ||
		       (r = node_sign_flush(&signing)) != 0))
		r = node_own_log_failed(options, error, r);
	node_sign_close(&signing);
	node_evaluate_close(&evaluation);
	node_source_close(&source);
	return r;
}

int node_withdrawing_one(const struct node_control_options *options,
			 const struct catalog_value *request, struct catalog_value **ret_answer,
			 struct node_error *ret_error)
{
	struct node_item item = {.operation = catalog_value_get_bool(request, "erase")
						      ? NODE_OP_ERASE
						      : NODE_OP_WITHDRAW,
				 .id = catalog_value_get_text(request, "id"),
				 .reason = catalog_value_get_text(request, "reason")};
	int64_t expected = catalog_value_get_int(request, "expected_entry", 0);
	struct catalog_log_status after;
	struct catalog_value *fields;
	int r = node_own_log_check_key(options, ret_error);

	if (r == 0 && expected < 0)
		r = node_error_set(ret_error, -EINVAL,
				   "expected_entry must be the index of an entry");
	if (catalog_value_get(request, "expected_entry") != NULL)
		node_item_expect(&item, expected);
	if (r == 0)
		r = node_own_log_check(options, request, "withdraw", &after, ret_error);
	if (r == 0)
		r = withdraw_alone(options, &item, ret_error);
	if (r != 0)
		return r;
	r = node_own_log_status(options, &after);
	if (r == 0) {
		fields = catalog_map_new();
		node_own_log_add_checkpoint(&fields, &after);
		catalog_map_count(&fields, "wait_s",
				  node_peers_wait_s(options->peers, options->member->index));
		r = catalog_map_close(&fields, ret_answer);
	}
	return r == 0 ? 0 : node_own_log_failed(options, ret_error, r);
}
