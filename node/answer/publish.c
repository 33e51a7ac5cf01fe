#include "node/answer/publish.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/format/input_counts.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/base/value_get.h"
#include "node/peer/peers.h"
#include "node/answer/answer.h"
#include "node/answer/kept.h"
#include "node/answer/own_log.h"
#include "node/answer/scan_results.h"
#include "node/answer/source_settings.h"
#include "node/answer/via.h"
#include "node/answer/withdrawing.h"
#include "node/publish/tally.h"
#include "node/source/publication.h"

struct counts {
	uint64_t created, changed, unchanged, rejected;
	uint64_t erased_older; /* also counted as created, changed or unchanged */
	uint64_t held_files;   /* of the listings that are published */
};

struct node_publish {
	const struct node_control_options *options;
	struct node_source source;
	struct node_evaluation evaluation;
	struct node_signing signing;
	struct node_tally tally;
	bool may_scan, needs_scan; /* to replace scan results that this run drops */
	bool has_open_withdrawals; /* the last request was a publish-withdraw with "more" */
	struct catalog_log_status before;
	struct catalog_value *publication; /* its description */
	char prefix[CATALOG_PREFIX_BYTES_MAX + 1]; /* of a run without a named source */
	struct node_withdrawing *withdrawing;
	struct counts counts;
	uint64_t skipped;             /* unchanged listings for which nothing is signed */
	struct catalog_buffer seen;   /* a bit for each entry whose listing had an item */
	struct catalog_value *others; /* the set of the private records' ids that other lists have */
	struct catalog_buffer entry;  /* kept for its room */
};

/* --- a run --------------------------------------------------------------------------------- */

/* Begin to look for what is to be withdrawn. */
static int begin_withdrawing(struct node_publish *run, const struct catalog_value *request,
			     size_t percent)
{
	const struct node_withdrawing_options options = {
		.control = run->options,
		.evaluation = &run->evaluation,
		.signing = &run->signing,
		.live = run->before.live,
		.missing = catalog_value_get_bool(request, "withdraw_missing"),
		.percent = (unsigned)percent,
		.yes = catalog_value_get_bool(request, "yes")};

	return node_withdrawing_new(&options, &run->withdrawing);
}

/* A rebuilt source cannot tell edits from its own values, so a person must review its next run.
 * Its listings have no owner meanwhile, so no other run may take over its prefix. */
static int check_rebuilt(const struct node_source *source, const struct catalog_value *request,
			 struct node_error *error)
{
	const char *code = catalog_value_text(catalog_value_get(source->settings, "rebuilt"));
	const char *given = catalog_value_get_text(catalog_value_get(request, "source"), "reviewed");
	const char *held = code != NULL && strcmp(code, given) != 0 ? source->name : NULL;
	bool adopts = code == NULL && !catalog_value_get_bool(source->settings, "has_run") &&
		      (source->kind == NODE_SOURCE_KIND_CONFIG || source->prefix[0] != '\0');

	for (size_t i = 0; adopts && i < catalog_value_count(source->all); i++) {
		const char *name;
		const struct catalog_value *other = catalog_value_at(source->all, i, &name);

		if (catalog_value_get(other, "rebuilt") != NULL &&
		    strcmp(catalog_value_get_text(other, "prefix"), source->prefix) == 0)
			held = name;
	}
	if (held == NULL)
		return 0;
	if (code != NULL && catalog_value_get(source->all, held) == NULL)
		return node_error_set(error, -EPERM,
				      "this directory does not know the source %s, but the member has "
				      "listings, so nothing was published; keep the directory between "
				      "runs, because it stores edits, answers and held rows; to start "
				      "again here, repeat the command with --dry-run", held);
	return node_error_set(error, -EPERM,
			      "source %s was rebuilt without its record of edits, so nothing was "
			      "published; restore a backup, or review a run in the editor or with "
			      "'fedcat publish FILE --source %s --dry-run'", held, held);
}

static int open_source(struct node_publish *run, const struct catalog_value *request,
		       struct node_error *error)
{
	struct node_source *source = &run->source;
	int r = node_source_settings_open(run->options, request, source, error);

	run->signing.erases_older = source->policy.erases_older;
	run->tally = (struct node_tally){source, run->options->store, .is_dry = run->signing.is_dry};
	run->evaluation.source = source;
	run->evaluation.limits = (struct node_source_limits){
		.start = run->before.size,
		.live = run->before.live,
		.withdrawn = run->before.withdrawn,
		.signs_for_host = node_via_signs_for_host(run->options)};
	strncpy(run->prefix, catalog_value_get_text(request, "prefix"), sizeof run->prefix - 1);
	if (source->settings == NULL)
		source->prefix = run->prefix;
	return r != 0 || run->signing.is_dry || source->policy.is_review
		       ? r
		       : check_rebuilt(source, request, error);
}

/* A batch that a crash left without its record would look like a loss (node/source/forgotten.h). */
static int record_publication(struct catalog_txn *txn, void *arg)
{
	const struct node_publish *run = arg;
	struct catalog_log_status status;
	int r = catalog_log_status(txn, run->signing.log, &status);

	if (r != 0 || run->publication == NULL || status.size <= run->before.size)
		return r;
	return node_publication_add(txn, run->signing.log, run->before.size, status.size,
				    run->publication);
}

int node_publish_begin(const struct node_control_options *options,
		       const struct catalog_value *request, struct catalog_value **publication,
		       struct node_publish **ret_run, struct catalog_value **ret_answer,
		       struct node_error *ret_error)
{
	struct node_publish *run = NULL;
	struct catalog_value *fields;
	const char *prefix = catalog_value_get_text(request, "prefix");
	size_t percent = 0;
	int r = node_own_log_check_key(options, ret_error);

	if (r == 0)
		r = node_answer_number(request, "withdraw_percent", NODE_CONTROL_MISSING_PERCENT, 1,
				       100, &percent, ret_error);
	if (r != 0)
		return r;
	if (prefix[0] != '\0' && catalog_id_check(prefix) != 0)
		return node_error_set(ret_error, -EINVAL,
				      "publish: \"%.100s\" is not a valid id prefix; it must not "
				      "contain white space or control characters",
				      prefix);
	run = calloc(1, sizeof *run);
	if (run == NULL)
		return node_own_log_failed(options, ret_error, -ENOMEM);
	run->options = options;
	run->signing.is_dry = catalog_value_get_bool(request, "dry");
	run->may_scan = !run->signing.is_dry && node_scan_results_are_wanted(options);
	r = node_own_log_check(options, request, "publish", &run->before, ret_error);
	if (r == 0)
		r = open_source(run, request, ret_error);
	if (r != 0) {
		node_publish_free(run);
		return r;
	}
	r = node_own_log_signing(options, &run->signing);
	if (r == 0) {
		run->publication = *publication;
		*publication = NULL;
		catalog_publisher_record(run->signing.publisher, record_publication, run);
	}
	if (r == 0 && !run->signing.is_dry)
		r = node_via_add_details(options, run->signing.publisher);
	if (r == 0)
		r = begin_withdrawing(run, request, percent);
	if (r == 0)
		r = node_tally_begin(&run->tally);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_text(&fields, "member", options->member->name);
		catalog_map_count(&fields, "live", run->before.live);
		if (run->source.settings != NULL)
			catalog_map_value(&fields, "source",
					  catalog_value_clone(run->source.settings));
		r = catalog_map_close(&fields, ret_answer);
	}
	if (r == 0) {
		*ret_run = run;
		run = NULL; /* the caller's now */
	}
	node_publish_free(run);
	return r == 0 ? 0 : node_own_log_failed(options, ret_error, r);
}

void node_publish_free(struct node_publish *run)
{
	if (run == NULL)
		return;
	node_sign_close(&run->signing);
	catalog_value_free(run->publication);
	if (run->needs_scan && run->options->kept != NULL)
		node_scan_results_request(run->options->kept->host->dir, run->options->member->name);
	else if (run->needs_scan)
		node_scan_results_request(run->options->dir, "");
	catalog_buffer_close(&run->seen);
	catalog_buffer_close(&run->entry);
	node_withdrawing_free(run->withdrawing);
	node_tally_close(&run->tally);
	node_evaluate_close(&run->evaluation);
	node_source_close(&run->source);
	catalog_value_free(run->others);
	free(run);
}

bool node_publish_is_dry(const struct node_publish *run)
{
	return run->signing.is_dry;
}

/* Add a listing to the list "unpublished" of the response, which is created when needed. */
static int add_unpublished(struct catalog_value **list, const char *id,
			   const struct catalog_value *listing, bool is_held)
{
	struct catalog_value *fields = catalog_map_new();
	int r = 0;

	catalog_map_text(&fields, "id", id);
	catalog_map_bool(&fields, "held", is_held);
	catalog_map_count(&fields, "files", catalog_input_counts_files(listing));
	if (*list == NULL)
		*list = catalog_value_new_list();
	catalog_map_push(&r, *list, fields);
	return r;
}

/* Only the first item about a listing may restrict it.  A later one would be merged with the stored
 * version, and undo a change that this run has not committed yet. */
static int restrict_once(struct node_publish *run, struct node_outcome *outcome)
{
	size_t byte = (size_t)outcome->entry / 8;
	uint8_t bit = (uint8_t)(1U << (size_t)outcome->entry % 8);

	if (run->source.settings == NULL || outcome->state != NODE_STATE_LISTED)
		return 0;
	while (run->seen.len <= byte)
		if (catalog_buffer_append(&run->seen, "", 1) != 0)
			return -ENOMEM;
	if ((run->seen.bytes[byte] & bit) != 0 && outcome->verdict < NODE_VERDICT_REJECTED)
		outcome->problem = (struct catalog_problem){0};
	if ((run->seen.bytes[byte] & bit) != 0)
		outcome->restricted = NULL;
	run->seen.bytes[byte] |= bit;
	return 0;
}

/* Sign an outcome, store its row, and count it. */
static int put_outcome(struct node_publish *run, const struct node_item *item,
		       struct node_outcome *outcome, struct counts *counts)
{
	const struct catalog_value *listing =
		outcome->restricted != NULL ? outcome->restricted : outcome->listing;
	struct node_signed done;
	int r;

	if (listing != NULL && run->may_scan && !run->needs_scan && !item->has_derived &&
	    item->operation != NODE_OP_DERIVE)
		run->needs_scan = node_scan_results_are_dropped(run->options, outcome->id, listing,
								&run->entry);
	r = node_sign_put(&run->signing, outcome, &done);
	if (r == -E2BIG) {
		outcome->problem = node_item_too_large;
		return 0;
	}
	if (r != 0 || (outcome->verdict == NODE_VERDICT_REJECTED && outcome->hold == NULL))
		return r;
	/* An input may have a new id twice. */
	run->evaluation.limits.created -=
		outcome->verdict == NODE_VERDICT_NEW && done.verdict != NODE_VERDICT_NEW;
	if (done.listing != NULL || (done.verdict == NODE_VERDICT_UNCHANGED && item->listing != NULL)) {
		counts->created += done.verdict == NODE_VERDICT_NEW;
		counts->changed += done.verdict == NODE_VERDICT_CHANGED;
		counts->unchanged += done.verdict == NODE_VERDICT_UNCHANGED;
		counts->erased_older += done.erased_older;
		run->skipped += !done.has_entry;
	}
	if (outcome->verdict <= NODE_VERDICT_UNCHANGED)
		counts->held_files += outcome->held_files;
	return node_tally_add(&run->tally, item, outcome, &done);
}

/* Put one of the items of a request.  A problem with it alone is added to rejected. */
static int put_item(struct node_publish *run, const struct node_item *item, struct counts *counts,
		    struct catalog_value *rejected, struct catalog_value **unpublished,
		    struct node_error *error)
{
	bool is_offered = node_item_offers_listing(item), is_rejected;
	struct node_outcome outcome;
	struct catalog_value *fields;
	int r = node_evaluate_in(&run->evaluation, run->options->store, item, &outcome);

	if (r != 0 || (r = restrict_once(run, &outcome)) != 0)
		return r;
	if (outcome.is_stale && outcome.verdict != NODE_VERDICT_REJECTED)
		return node_sign_refuse(item, &outcome, error);
	if (outcome.verdict == NODE_VERDICT_TAKEN && !is_offered) {
		if (run->source.kind != NODE_SOURCE_KIND_AUTOMATIC)
			return 0;
		/* A private record must not withdraw another list's dataset. */
		if (run->others == NULL)
			run->others = catalog_value_new_map();
		catalog_map_put(&r, run->others, outcome.id, catalog_value_new_bool(true));
		return r;
	}
	node_withdrawing_seen(run->withdrawing, (uint64_t)outcome.entry);
	if (outcome.verdict != NODE_VERDICT_TAKEN)
		r = put_outcome(run, item, &outcome, counts);
	is_rejected = node_outcome_has_problem(&outcome);
	if (r == 0 && is_offered &&
	    (is_rejected || (outcome.verdict == NODE_VERDICT_HELD && outcome.restricted == NULL)))
		r = add_unpublished(unpublished, outcome.id, item->listing, !is_rejected);
	if (r != 0 || !is_rejected)
		return r;
	counts->rejected++;
	fields = catalog_map_of("id", catalog_value_new_string(outcome.id));
	node_outcome_add_problem(&outcome.problem, &fields);
	return catalog_map_append(&fields, rejected);
}

static void count_fields(struct catalog_value **fields, const struct counts *counts)
{
	catalog_map_count(fields, "new", counts->created);
	catalog_map_count(fields, "changed", counts->changed);
	catalog_map_count(fields, "unchanged", counts->unchanged);
	if (counts->erased_older > 0)
		catalog_map_count(fields, "erased_older", counts->erased_older);
}

/* Answer with fields, which are taken, and the number of the run's listings that are signed and on
 * disk, or were already there. */
static int answer_step(const struct node_publish *run, struct catalog_value *fields,
		       struct catalog_value **ret_answer, struct node_error *error)
{
	int r;

	catalog_map_count(&fields, "kept",
			  run->signing.is_dry
				  ? 0
				  : catalog_publisher_kept(run->signing.publisher) + run->skipped);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_own_log_failed(run->options, error, r);
}

/* Expectations are checked in the store, so the run's earlier entries about the same ids must be
 * committed first.  Any other commit would only waste one of a hosted member's daily batches. */
static bool has_pending(const struct node_publish *run, const struct node_item *item)
{
	return catalog_id_check(item->id) == 0 &&
	       catalog_publisher_has_pending(run->signing.publisher, item->id);
}

/* Decode the items of a request, and refuse them all if one is not as it expects.  The caller frees
 * the list. */
static int take_items(struct node_publish *run, const struct catalog_value *request,
		      bool are_withdrawals, struct node_items *items, struct node_error *error)
{
	int r = node_item_decode_all(catalog_value_get(request, "items"),
				     run->source.settings != NULL, items, error);

	for (size_t i = 0; r == 0 && i < items->count; i++) {
		const struct node_item *item = &items->list[i];
		const struct node_item present = {
			.id = item->id, .expects = item->expects, .entry = item->entry};
		bool withdraws = item->operation == NODE_OP_WITHDRAW ||
				 item->operation == NODE_OP_ERASE || item->operation == NODE_OP_MISSING;
		struct node_outcome outcome;

		if (item->operation == NODE_OP_PRESENT ||
		    (withdraws != are_withdrawals && item->operation != NODE_OP_PRIVATE))
			return node_error_set(error, -EINVAL, "item %zu must be %s", i,
					      are_withdrawals ? "a withdrawal"
							      : "a map with \"id\" and \"listing\"");
		if (!are_withdrawals && item->expects == NODE_EXPECTS_ANY)
			continue;
		r = has_pending(run, item) ? node_sign_flush(&run->signing) : 0;
		if (r == 0)
			r = node_evaluate_in(&run->evaluation, run->options->store, &present,
					     &outcome);
		if (r != 0)
			return node_own_log_failed(run->options, error, r);
		if (outcome.is_stale)
			return node_sign_refuse(item, &outcome, error);
	}
	return r;
}

int node_publish_put(struct node_publish *run, const struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct node_evaluation *evaluation = &run->evaluation;
	struct catalog_value *rejected, *unpublished = NULL;
	struct counts counts = {0};
	struct catalog_value *fields;
	struct node_items items;
	int r = take_items(run, request, false, &items, ret_error);

	run->has_open_withdrawals = false;
	if (r != 0) {
		free(items.list);
		return r;
	}
	rejected = catalog_value_new_list();
	r = rejected == NULL ? -ENOMEM : 0;
	evaluation->items = items;
	for (size_t i = 0; r == 0 && i < items.count; i++)
		r = put_item(run, &items.list[i], &counts, rejected, &unpublished, ret_error);
	evaluation->items = (struct node_items){0};
	free(items.list);
	run->counts.created += counts.created;
	run->counts.changed += counts.changed;
	run->counts.unchanged += counts.unchanged;
	run->counts.erased_older += counts.erased_older;
	run->counts.rejected += counts.rejected;
	if (r == 0 && evaluation->known_as != NULL) /* the next request must find these ids */
		r = node_sign_flush(&run->signing);
	if (r != 0) {
		catalog_value_free(rejected);
		catalog_value_free(unpublished);
		if (r == -EINVAL)
			return node_error_set(ret_error, r, "an approval or an answer is invalid");
		return r == -EBADE             ? r
		       : r == NODE_SOURCE_FULL ? node_answer_failed(ret_error, r, "publish")
					       : node_own_log_failed(run->options, ret_error, r);
	}
	fields = catalog_map_new();
	count_fields(&fields, &counts);
	catalog_map_value(&fields, "rejected", rejected);
	if (unpublished != NULL)
		catalog_map_value(&fields, "unpublished", unpublished);
	if (counts.held_files > 0)
		catalog_map_count(&fields, "held_files", counts.held_files);
	if (evaluation->known_as != NULL)
		catalog_map_value(&fields, "known_as", evaluation->known_as);
	evaluation->known_as = NULL; /* taken */
	return answer_step(run, fields, ret_answer, ret_error);
}

/* Note that the input has an id, unless the operation finds that it is another source's. */
static int note_listed(struct node_publish *run, enum node_operation operation,
		       const struct catalog_value *text, bool *ret_is_listed)
{
	const struct node_item item = {.operation = operation, .id = catalog_value_text(text)};
	struct node_outcome outcome;
	int r;

	if (item.id == NULL || strlen(item.id) != catalog_value_text_len(text))
		return 0; /* it was never listed */
	r = node_evaluate_in(&run->evaluation, run->options->store, &item, &outcome);
	if (r != 0 || node_outcome_has_problem(&outcome))
		return r;
	node_withdrawing_seen(run->withdrawing, (uint64_t)outcome.entry);
	*ret_is_listed = outcome.state == NODE_STATE_LISTED;
	return 0;
}

int node_publish_reject(struct node_publish *run, const struct catalog_value *request,
			struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *ids = catalog_value_get(request, "ids");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(ids); i++) {
		const struct catalog_value *text = catalog_value_at(ids, i, NULL);
		const char *id = catalog_value_text(text);

		if (id == NULL)
			return node_error_set(ret_error, -EINVAL,
					      "publish-reject: id %zu is not a string", i);
		if (node_withdrawing_looks(run->withdrawing))
			r = note_listed(run, NODE_OP_PRESENT, text, &(bool){false});
	}
	if (r != 0)
		return node_own_log_failed(run->options, ret_error, r);
	return answer_step(run, catalog_map_new(), ret_answer, ret_error);
}

/* Add an id to listed and, unless it is kept, to what is withdrawn, if it is current. */
static int hide(struct node_publish *run, const struct catalog_value *text,
		enum catalog_reader_hidden reason, bool keeps, struct catalog_value *listed)
{
	const char *id = catalog_value_text(text);
	bool is_listed = false;
	int r = id != NULL && catalog_value_get(run->others, id) == NULL
			? note_listed(run, NODE_OP_WITHDRAW, text, &is_listed)
			: 0;

	if (r != 0 || !is_listed)
		return r;
	r = keeps ? 0 : node_withdrawing_hide(run->withdrawing, id, reason);
	return r != 0 ? r : catalog_value_append(listed, catalog_value_new_string(id));
}

int node_publish_hide(struct node_publish *run, const struct catalog_value *request,
		      struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *ids = catalog_value_get(request, "ids");
	bool keeps = catalog_value_get_bool(request, "keep");
	enum catalog_reader_hidden reason;
	struct catalog_value *listed;
	int r = 0;

	if (catalog_reader_hidden_named(catalog_value_get_text(request, "reason"), &reason) != 0)
		return node_error_set(ret_error, -EINVAL, "publish-hide: unknown reason");
	listed = catalog_value_new_list();
	if (listed == NULL)
		r = -ENOMEM;
	for (size_t i = 0; r == 0 && i < catalog_value_count(ids); i++)
		r = hide(run, catalog_value_at(ids, i, NULL), reason, keeps, listed);
	if (r != 0) {
		catalog_value_free(listed);
		return node_own_log_failed(run->options, ret_error, r);
	}
	return answer_step(run, catalog_map_of("listed", listed), ret_answer, ret_error);
}

int node_publish_withdrawals(struct node_publish *run, const struct catalog_value *request,
			     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	struct node_source_limits *limits = &run->evaluation.limits;
	struct catalog_log_status status;
	struct node_items items;
	int r = run->has_open_withdrawals ? 0 : node_sign_flush(&run->signing);

	if (r != 0)
		return node_own_log_failed(run->options, ret_error, r);
	r = take_items(run, request, true, &items, ret_error);
	for (size_t i = 0; r == 0 && i < items.count; i++)
		r = node_withdrawing_item(run->options, &run->evaluation, &run->signing,
					  &items.list[i], ret_error);
	free(items.list);
	if (r != 0)
		return r;
	run->has_open_withdrawals = catalog_value_get_bool(request, "more");
	if (!run->has_open_withdrawals && !run->signing.is_dry) { /* they have made room */
		if ((r = node_sign_flush(&run->signing)) != 0 ||
		    (r = node_own_log_status(run->options, &status)) != 0)
			return node_own_log_failed(run->options, ret_error, r);
		limits->live = status.live;
		limits->withdrawn = status.withdrawn;
		limits->created = 0;
	}
	return answer_step(run, catalog_map_new(), ret_answer, ret_error);
}

/* --- the end of a run ---------------------------------------------------------------------- */

/* The number of the member's listings that the council has delisted; 0 if it cannot be read. */
static uint64_t count_delisted(const struct node_control_options *options)
{
	struct catalog_hidden_counts counts;
	struct catalog_txn *txn;
	uint64_t sum = 0;

	if (catalog_store_begin(options->store, &txn) != 0)
		return 0;
	if (catalog_hidden_count(txn, options->member->index, &counts) == 0)
		for (size_t i = 0; i < CATALOG_HIDDEN_REASON_COUNT; i++)
			sum += counts.delisted[i];
	catalog_store_end(txn);
	return sum;
}

/* The number of listings that readers see, which excludes holes. */
static uint64_t count_live(const struct node_control_options *options,
			   struct catalog_log_status status)
{
	struct catalog_txn *txn;

	if (catalog_store_begin(options->store, &txn) == 0) {
		(void)catalog_hole_status(txn, options->member->index, &status); /* only a report */
		catalog_store_end(txn);
	}
	return status.live;
}

int node_publish_end(struct node_publish *run, const struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const char *missing = catalog_value_get_text(request, "missing");
	struct node_withdrawing_counts withdrawn = {0};
	struct node_error refusal = {0};
	struct catalog_log_status after;
	struct catalog_value *fields;
	int r = node_sign_flush(&run->signing);

	if (r == 0) {
		r = strcmp(missing, "refuse") == 0 ? node_withdrawing_keep(run->withdrawing, &refusal) : 0;
		if (r == 0)
			r = node_withdrawing_settle(run->withdrawing,
					    catalog_value_get_bool(request, "keep_missing"),
					    &withdrawn, &refusal);
		if (r != 0 && (withdrawn.refused == 0 || missing[0] == '\0'))
			return node_error_copy(ret_error, r, &refusal);
		r = 0;
	}
	if (r == 0)
		r = node_own_log_status(run->options, &after);
	if (r != 0)
		return node_own_log_failed(run->options, ret_error, r);
	fields = catalog_map_new();
	count_fields(&fields, &run->counts);
	catalog_map_count(&fields, "rejected", run->counts.rejected);
	node_withdrawing_add_counts(&fields, &withdrawn);
	if (withdrawn.refused > 0) {
		catalog_map_text_n(&fields, "refusal", refusal.text, refusal.problem_len);
		catalog_map_text(&fields, "purpose", refusal.subject);
		catalog_map_count(&fields, "refused", withdrawn.refused);
	}
	catalog_map_value(&fields, "missing_ids",
			  catalog_value_clone(node_withdrawing_missing(run->withdrawing)));
	catalog_map_count(&fields, "live", count_live(run->options, after));
	catalog_map_count(&fields, "delisted", count_delisted(run->options));
	node_own_log_add_checkpoint(&fields, &after);
	catalog_map_count(&fields, "wait_s",
			  node_peers_wait_s(run->options->peers, run->options->member->index));
	r = node_tally_end(&run->tally,
			   node_withdrawing_looks(run->withdrawing) &&
				   !catalog_value_get_bool(request, "keep_missing"),
			   &fields);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r == 0 ? 0 : node_own_log_failed(run->options, ret_error, r);
}
