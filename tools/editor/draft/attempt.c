/* tools/editor/draft/attempt.c - signs an approved plan exactly once, even if it takes several
 * attempts.
 *
 * Two things can go wrong between the review and the last signature.  Somebody else may change a
 * listing, so that signing would overwrite a version that the approver never saw.  And the
 * editor or the node may stop after signing a part.  The log answers both questions, so the
 * editor keeps no record of its progress.  Each item of the plan names the entry that it was
 * compared with, and a "survey" asks the node for each listing's newest entry.  For example, an
 * item was compared with entry 12:
 *
 *   newest entry                                  the item is   so it is
 *   12                                            current       signed
 *   20, which follows 12 and has the same bytes   done          skipped
 *   20, with other bytes                          stale         reviewed again
 *   25, which follows 20                          stale         reviewed again
 *
 * An item can be done before signing only if an earlier attempt may have signed a part
 * (is_resumed).  Otherwise the same bytes came from somebody else, and the item is stale.
 *
 * editor_attempt_run() has these steps:
 *
 *   1. If the plan has a source or rows to save, survey the items and save them.
 *   2. Open a publishing run, which excludes other publishers, and survey the items.
 *   3. Sign the puts, and then the withdrawals.  The order is reversed if a hosted member needs the
 *      room for its new listings.
 *   4. Survey again, to find the new entries for the result, and end the run.
 *
 * Invariants:
 * - If any item or the source is stale, or a host's limit would be exceeded, nothing is signed.
 * - The approval is checked again before each request that can sign.
 * - The node decides whether an item is stale, in the survey and again when it signs.
 * - The result has only items whose entries were found in the log.
 */
#include "tools/editor/draft/attempt.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/compare.h"
#include "node/hosting/limits.h"
#include "node/source/phrase.h"
#include "tools/editor/draft/allowance.h"
#include "tools/editor/draft/batch.h"
#include "tools/editor/draft/comparer.h"
#include "tools/editor/draft/source.h"

struct run {
	struct editor_attempt *attempt;
	const struct editor_plan_summary *summary;
	struct editor_plan_writer *writer; /* of the result */
	struct tools_idset signed_ids;     /* by earlier attempts */
	bool is_after;                     /* the survey follows the signing */
	bool is_verified; /* a survey has passed before the source's rows were stored */
	bool withdraws_first;
	uint64_t stale; /* items whose compared version is not current */
	struct tools_idset stale_ids;
	uint64_t done, total;        /* of the step */
	struct catalog_value *items; /* of the next request */
	size_t items_len;
	struct node_error *error;
};

static bool erases_older(const struct run *run, const struct editor_item *item)
{
	return run->attempt->erases_older && editor_item_has_older(item);
}

static bool is_put(const struct run *run, const struct editor_item *item)
{
	return item->outcome == EDITOR_OUTCOME_NEW || item->outcome == EDITOR_OUTCOME_CHANGED ||
	       erases_older(run, item);
}

static bool is_removal(const struct editor_item *item)
{
	return item->outcome == EDITOR_OUTCOME_WITHDRAW || item->outcome == EDITOR_OUTCOME_ERASE ||
	       item->outcome == EDITOR_OUTCOME_MISSING;
}

static bool is_approved(const struct run *run, const struct editor_item *item)
{
	if (item->outcome == EDITOR_OUTCOME_MISSING)
		return run->attempt->withdraws_missing;
	return is_put(run, item) || is_removal(item);
}

static int report(const struct run *run, const char *step)
{
	if (run->attempt->report == NULL)
		return 0;
	return run->attempt->report(run->attempt->arg, step, run->done, run->total);
}

/* --- the survey: which items are current, done or stale -----------------------------------------
 */

/* Whether some version of its listing could make an item a change. */
static bool can_be_stale(const struct editor_item *item)
{
	return item->action != EDITOR_ACTION_FIXED && item->action != EDITOR_ACTION_STAY &&
	       item->outcome != EDITOR_OUTCOME_REJECTED &&
	       item->outcome != EDITOR_OUTCOME_CONFLICT &&
	       (item->outcome != EDITOR_OUTCOME_LEFT_OUT || item->action == EDITOR_ACTION_HIDE);
}

static int ask_about(const struct run *run, struct editor_comparer *comparer,
		     const struct editor_item *item)
{
	bool puts = is_put(run, item);
	struct node_item ask = {.id = item->id};
	struct catalog_value *decoded = NULL;
	int r = 0;

	if (!puts && !is_removal(item) && (run->is_after || !can_be_stale(item)))
		return editor_comparer_add(comparer, item, NULL, NULL);
	if (!run->is_after)
		r = editor_plan_item_ask(run->summary, item, puts ? EDITOR_TO_PUT : EDITOR_TO_CHECK,
					 &ask, &decoded);
	/* Only the record can show that a new listing has become a copy since the review. */
	if (item->outcome == EDITOR_OUTCOME_NEW && comparer->source != NULL &&
	    !comparer->is_verified)
		ask.encoded = item->record;
	return r == 0 ? editor_comparer_add(comparer, item, &ask, decoded)
		      : editor_storage_fail(r, run->error);
}

static bool is_done(const struct run *run, const struct editor_item *item,
		    const struct node_outcome *outcome)
{
	if ((!run->is_after && !run->attempt->is_resumed) || outcome->entry == item->entry ||
	    (erases_older(run, item) ? outcome->before_erasure : outcome->prev) != item->entry)
		return false;
	if (is_put(run, item))
		return run->is_after ? outcome->state == NODE_STATE_LISTED
				     : outcome->verdict == NODE_VERDICT_UNCHANGED;
	if (item->outcome == EDITOR_OUTCOME_ERASE)
		return outcome->state == NODE_STATE_ERASED;
	if (item->outcome == EDITOR_OUTCOME_MISSING && !run->attempt->withdrew_missing)
		return false; /* somebody else withdrew it */
	return is_removal(item) && outcome->state != NODE_STATE_LISTED;
}

static int add_to_result(struct run *run, const struct editor_item *item, int64_t entry)
{
	struct editor_item done = *item;
	int r = tools_idset_add(&run->signed_ids, item->id);

	done.listing = done.old = done.repairs = (struct catalog_span){0};
	done.record = done.conflicts = done.paths = (struct catalog_span){0};
	done.base = done.former_id = done.path = done.found = "";
	done.flags = item->outcome == EDITOR_OUTCOME_UNCHANGED ? EDITOR_ITEM_KEPT : 0;
	done.seen = item->entry;
	done.entry = entry;
	if (item->outcome == EDITOR_OUTCOME_UNCHANGED) /* it has a new entry */
		done.outcome = EDITOR_OUTCOME_CHANGED;
	if (editor_item_has_older(item) && !erases_older(run, item))
		done.kind = "";
	if (item->outcome == EDITOR_OUTCOME_ERASE)
		done.title = "";
	if (item->outcome == EDITOR_OUTCOME_MISSING) {
		done.outcome = EDITOR_OUTCOME_WITHDRAW;
		done.kind = "missing";
	}
	return r == 0 ? editor_plan_writer_add(run->writer, &done) : r;
}

static int on_compared(void *arg, const struct editor_item *item, struct node_outcome *outcome)
{
	struct run *run = arg;
	int r = 0;

	if (outcome != NULL && is_done(run, item, outcome)) {
		r = editor_storage_fail(add_to_result(run, item, outcome->entry), run->error);
	} else if (outcome != NULL && outcome->is_stale) {
		run->stale++;
		r = editor_storage_fail(tools_idset_add(&run->stale_ids, item->id), run->error);
	}
	if (r == 0 && run->done++ % NODE_COMPARE_ITEMS_MAX == 0)
		r = report(run, run->is_after ? "finishing" : "checking");
	return r;
}

static int begin_result(struct run *run)
{
	struct editor_attempt *attempt = run->attempt;
	int r;

	run->done = run->total = 0;
	for (size_t i = 0; i < EDITOR_OUTCOME_COUNT; i++)
		run->total += run->summary->counts[i];
	editor_plan_writer_free(run->writer);
	run->writer = NULL;
	editor_storage_end(&attempt->result_file);
	r = editor_storage_begin(attempt->drafts, &attempt->result_file);
	if (r == 0)
		r = editor_plan_writer_new(attempt->result_file.file, &run->writer);
	return editor_storage_fail(r, run->error);
}

/* Begin a new result, and have the node verify all items. */
static int survey(struct run *run)
{
	struct editor_attempt *attempt = run->attempt;
	struct editor_comparer comparer = {.listings = attempt->listings,
					   .prefix = run->summary->prefix,
					   .is_verified = run->is_verified,
					   .each = on_compared,
					   .arg = run,
					   .error = run->error};
	struct catalog_value *name = editor_draft_source_name(run->summary);
	struct editor_item item;
	size_t cursor = 0;
	int r = begin_result(run), read = 0;

	if (r == 0 && !run->is_after)
		r = editor_draft_source_check(attempt->listings, run->summary,
					      &attempt->is_source_stale, run->error);
	run->stale += attempt->is_source_stale;
	/* The node might refuse stale settings, but the items that are done must still be found. */
	if (!run->is_after && run->summary->source != NULL)
		comparer.source = attempt->is_source_stale ? name : run->summary->source;
	while (r == 0 && (read = editor_plan_next(attempt->plan, &cursor, &item)) == 0)
		r = ask_about(run, &comparer, &item);
	if (r == 0)
		r = read == -ENOENT ? editor_comparer_flush(&comparer)
				    : editor_storage_fail(read, run->error);
	run->is_verified = comparer.source != NULL;
	editor_comparer_close(&comparer);
	catalog_value_free(name);
	return r;
}

/* --- signing ---------------------------------------------------------------------------------- */

/* Make a request with the fields of a map, which is taken.  ret_answer may be NULL. */
static int call(const struct run *run, const char *op, struct catalog_value *request,
		struct catalog_value **ret_answer)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *rejected;
	int r;

	catalog_map_text(&request, "op", op);
	r = editor_listings_call(run->attempt->listings, request, &answer, run->error);
	rejected = catalog_value_first(catalog_value_get(answer, "rejected"));
	if (r == 0 && rejected != NULL) /* the charter was amended during the run */
		r = node_error_set(run->error, -EPERM, "the node rejected %s: expected %s",
				   catalog_value_get_text(rejected, "id"),
				   catalog_value_get_text(rejected, "expected"));
	if (r == 0 && ret_answer != NULL)
		*ret_answer = answer;
	else
		catalog_value_free(answer);
	return r;
}

static int send_items(struct run *run, bool puts, bool is_last)
{
	struct catalog_value *items = run->items != NULL ? run->items : catalog_value_new_list();
	struct catalog_value *request = catalog_map_of("items", items);
	int r;

	run->items = NULL;
	run->items_len = 0;
	if (!puts && !is_last)
		catalog_map_bool(&request, "more", true);
	r = run->attempt->may_sign(run->attempt->arg);
	if (r == 0)
		r = call(run, puts ? "publish-put" : "publish-withdraw", request, NULL);
	else
		catalog_value_free(request);
	return r == 0 ? report(run, "signing") : r;
}

static int add_item(struct run *run, const struct editor_item *item)
{
	struct catalog_value *decoded;
	struct node_item ask;
	int r = editor_plan_item_ask(run->summary, item,
				     is_put(run, item) ? EDITOR_TO_PUT : EDITOR_TO_CHECK, &ask,
				     &decoded);

	if (run->items == NULL)
		run->items = catalog_value_new_list();
	catalog_map_push(&r, run->items, node_item_encode(&ask));
	run->items_len += editor_comparer_measure(item, &ask);
	catalog_value_free(decoded);
	return r;
}

/* Send the puts, or the withdrawals.  The last request is sent even if it is empty, because a
 * publish-withdraw commits everything before it. */
static int sign(struct run *run, bool puts)
{
	struct editor_item item;
	size_t cursor = 0;
	int r = 0, read = 0;

	while (r == 0 && (read = editor_plan_next(run->attempt->plan, &cursor, &item)) == 0) {
		if (!is_approved(run, &item) || is_put(run, &item) != puts)
			continue;
		run->done++;
		if (!tools_idset_has(&run->signed_ids, item.id))
			r = editor_storage_fail(add_item(run, &item), run->error);
		if (r == 0 && (run->items_len >= EDITOR_COMPARER_REQUEST_BYTES ||
			       catalog_value_count(run->items) == NODE_COMPARE_ITEMS_MAX))
			r = send_items(run, puts, false);
	}
	if (r != 0)
		return r;
	return read == -ENOENT ? send_items(run, puts, true)
			       : editor_storage_fail(read, run->error);
}

/* Sign all items, and survey them again for their new entries. */
static int sign_all(struct run *run, uint64_t count)
{
	int r;

	assert(run->stale == 0 && !run->is_after);
	run->done = 0;
	run->total = count;
	r = report(run, "signing");
	if (r == 0)
		r = sign(run, !run->withdraws_first);
	if (r == 0)
		r = sign(run, run->withdraws_first);
	if (r == 0 && run->withdraws_first)
		r = send_items(run, false, true);
	run->is_after = true;
	/* Only another node with the same key can cause a conflict now; the next attempt sees it.
	 */
	return r == 0 ? survey(run) : r == -EBADE ? -EIO : r;
}

static int finish_result(struct run *run, const struct catalog_value *checkpoint)
{
	const struct editor_plan_summary summary = {
		.member = run->summary->member,
		.prefix = run->summary->prefix,
		.source = run->summary->source,
		.removes_source = run->summary->removes_source,
		.checkpoint_size = catalog_value_get_count(checkpoint, "size"),
		.checkpoint_root = catalog_value_get_text(checkpoint, "root")};
	int r = editor_plan_writer_finish(run->writer, &summary);

	if (r == 0)
		r = editor_plan_open(run->attempt->result_file.path, &run->attempt->result);
	return editor_storage_fail(r, run->error);
}

static int begin(const struct run *run)
{
	struct catalog_value *request = catalog_map_new();

	catalog_map_bool(&request, "review", true);
	catalog_map_bool(&request, "verified", true);
	catalog_map_bool(&request, "erase_older", run->attempt->erases_older);
	catalog_map_text(&request, "prefix", run->summary->prefix);
	if (run->summary->source != NULL)
		catalog_map_value(&request, "source", editor_draft_source_name(run->summary));
	catalog_map_value(&request, "publication",
			  editor_batch_publication(run->attempt->drafts, run->attempt->draft));
	if (run->attempt->account != NULL)
		catalog_map_text(&request, "account", run->attempt->account);
	if (run->attempt->client != NULL)
		catalog_map_text(&request, "account_client", run->attempt->client);
	return call(run, "publish-begin", request, NULL);
}

static int save_source(const struct run *run)
{
	return editor_draft_source_commit(run->attempt->listings, run->attempt->plan,
					  &run->stale_ids, !run->attempt->is_source_stale,
					  run->error);
}

static int save_phrase(const struct run *run)
{
	const char *phrase = run->attempt->phrase;
	int r = 0;

	for (size_t len; r == 0 && phrase != NULL && phrase[0] != '\0'; phrase += len) {
		len = strnlen(phrase, NODE_PHRASE_TEXT_BYTES - 1);
		r = call(run, "source-commit",
			 catalog_map_of("phrase", catalog_value_new_string_n(phrase, len)), NULL);
	}
	return r;
}

/* Pass on the puts, or the withdrawals, that are not signed yet, and add them to *count. */
static int visit_unsigned(const struct run *run, bool puts, editor_attempt_visitor *each, void *arg,
			  uint64_t *count)
{
	struct editor_item item;
	size_t cursor = 0;
	int r = 0;

	while (r == 0 && (r = editor_plan_next(run->attempt->plan, &cursor, &item)) == 0)
		if (is_approved(run, &item) && is_put(run, &item) == puts &&
		    !tools_idset_has(&run->signed_ids, item.id)) {
			++*count;
			r = each(arg, &item, puts);
		}
	return r == -ENOENT ? 0 : editor_storage_fail(r, run->error);
}

static int add_to_allowance(void *allowance, const struct editor_item *item, bool is_put)
{
	editor_allowance_add(allowance, item, is_put);
	return 0;
}

/* After a survey, check a hosted member's limits, and choose the order of signing. */
static int check_limits(struct run *run)
{
	struct editor_allowance allowance = {.usage = editor_listings_usage(run->attempt->listings),
					     .erases_older = run->attempt->erases_older,
					     .is_kept = true};
	uint64_t count = 0;
	int r;

	if (run->attempt->drafts->hosted[0] == '\0')
		return 0;
	run->withdraws_first = run->summary->counts[EDITOR_OUTCOME_NEW] + allowance.usage.live >
			       NODE_HOSTING_LISTINGS_MAX;
	r = visit_unsigned(run, !run->withdraws_first, add_to_allowance, &allowance, &count);
	editor_allowance_end_batch(&allowance);
	if (r == 0)
		r = visit_unsigned(run, run->withdraws_first, add_to_allowance, &allowance, &count);
	return r != 0 ? r : editor_allowance_check(&allowance, run->error);
}

int editor_attempt_run(struct editor_attempt *attempt, struct node_error *ret_error)
{
	struct run run = {.attempt = attempt,
			  .summary = editor_plan_summary(attempt->plan),
			  .error = ret_error};
	uint64_t count =
		editor_plan_signed(run.summary, attempt->withdraws_missing, attempt->erases_older);
	bool has_source = run.summary->source != NULL || run.summary->rows > 0, has_run, is_stale;
	struct catalog_value *ending = NULL;
	int r = save_phrase(&run);

	if (r == 0 && has_source)
		r = survey(&run);
	if (r == 0 && has_source && run.stale == 0 && (r = check_limits(&run)) == 0)
		r = save_source(&run);
	has_run = run.stale == 0 && (count > 0 || attempt->is_resumed);
	if (r == 0 && has_run)
		r = begin(&run);
	if (r == 0 && (has_run || !has_source))
		r = survey(&run);
	is_stale = run.stale > 0;
	if (r == 0 && count > 0 && !is_stale && (r = check_limits(&run)) == 0)
		r = sign_all(&run, count);
	if (r == 0 && has_run)
		r = call(&run, "publish-end", catalog_map_new(), &ending);
	if (r == 0)
		r = finish_result(&run, catalog_value_get(ending, "checkpoint"));
	if (r == 0 && is_stale)
		r = node_error_set(ret_error, -EBADE, EDITOR_ATTEMPT_STALE);
	catalog_value_free(ending);
	catalog_value_free(run.items);
	editor_plan_writer_free(run.writer);
	tools_idset_close(&run.signed_ids);
	tools_idset_close(&run.stale_ids);
	return r;
}

int editor_attempt_survey(struct editor_attempt *attempt, struct node_error *ret_error)
{
	struct run run = {.attempt = attempt,
			  .summary = editor_plan_summary(attempt->plan),
			  .error = ret_error};
	uint64_t count = 0;
	int r = save_phrase(&run);

	if (r == 0)
		r = survey(&run);
	if (r == 0)
		r = finish_result(&run, NULL);
	attempt->is_stale = run.stale > 0;
	if (r == 0 && attempt->each_unsigned != NULL)
		r = visit_unsigned(&run, false, attempt->each_unsigned, attempt->arg, &count);
	if (r == 0 && attempt->each_unsigned != NULL)
		r = visit_unsigned(&run, true, attempt->each_unsigned, attempt->arg, &count);
	if (r == 0 && attempt->completes && count == 0 &&
	    (attempt->is_resumed || !attempt->is_stale))
		r = save_source(&run);
	editor_plan_writer_free(run.writer);
	tools_idset_close(&run.signed_ids);
	tools_idset_close(&run.stale_ids);
	return r;
}
