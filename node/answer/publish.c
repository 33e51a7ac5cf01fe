#include "node/answer/publish.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "catalog/base/map.h"
#include "catalog/format/input_counts.h"
#include "catalog/ledger/log/hole.h"
#include "catalog/model/id.h"
#include "catalog/model/listing.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/ledger/log/log.h"
#include "catalog/ledger/charter/profile.h"
#include "catalog/ledger/publish/publisher.h"
#include "catalog/ledger/publish/newest.h"
#include "catalog/ledger/publish/prefix.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/peer/peers.h"
#include "node/answer/publishing/alias.h"
#include "node/answer/answer.h"
#include "node/answer/compare.h"
#include "node/answer/expected.h"
#include "node/answer/kept.h"
#include "node/answer/own_log.h"
#include "node/answer/scan_results.h"
#include "node/answer/source_run.h"
#include "node/answer/source_settings.h"
#include "node/answer/via.h"
#include "node/answer/withdrawing.h"
#include "node/source/erased.h"
#include "node/source/gate_record.h"

#define SALTS 16 /* that are asked of the system at once */

struct counts {
	uint64_t created, changed, unchanged, rejected;
	uint64_t erased_older; /* also counted as created, changed or unchanged */
	uint64_t held_files;   /* of the listings that are published */
};

struct node_publish {
	const struct node_control_options *options;
	struct catalog_publisher *publisher;
	bool dry, erases_older;
	bool may_scan, needs_scan; /* to replace scan results that this run drops */
	bool exact; /* ids are used as given, without aliases */
	bool has_open_withdrawals; /* the last request was a publish-withdraw with "more" */
	struct catalog_log_status before;
	/* For the limits on listings: the log after the run's last withdrawals, if it has any. */
	struct catalog_log_status counted;
	uint64_t counted_new; /* the run's new listings at that time */
	struct node_source_run sourced;
	char prefix[CATALOG_PREFIX_BYTES_MAX + 1]; /* of a run without a named source */
	struct node_withdrawing *withdrawing;
	struct counts counts;
	uint64_t skipped; /* unchanged listings for which nothing is signed */
	struct catalog_value *known_as;    /* of the request under way; NULL: none */
	struct catalog_buffer body, entry; /* kept for their room */
	uint8_t salts[SALTS][CATALOG_ENTRY_SALT_BYTES];
	size_t salts_left;
};

static int flush(struct node_publish *run)
{
	uint8_t salt[CATALOG_ENTRY_SALT_BYTES];
	int r = node_source_run_flush(&run->sourced);

	randombytes_buf(salt, sizeof salt);
	return r != 0 ? r : catalog_publisher_flush(run->publisher, (int64_t)time(NULL), salt);
}

/* --- a run --------------------------------------------------------------------------------- */

/* Begin to look for what is to be withdrawn. */
static int begin_withdrawing(struct node_publish *run, const struct catalog_value *request,
			     size_t percent)
{
	const struct node_withdrawing_options options = {
		.control = run->options,
		.source = &run->sourced.source,
		.size = run->before.size,
		.live = run->before.live,
		.missing = catalog_value_get_bool(request, "withdraw_missing"),
		.percent = (unsigned)percent,
		.yes = catalog_value_get_bool(request, "yes"),
		.dry = run->dry};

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
		      (source->is_config || source->prefix[0] != '\0');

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
	struct node_source *source = &run->sourced.source;
	int r = node_source_settings_open(run->options, request, source, error);

	node_gate_record_configure(source, request);
	run->sourced.store = run->options->store;
	run->sourced.dry = run->dry;
	strncpy(run->prefix, catalog_value_get_text(request, "prefix"), sizeof run->prefix - 1);
	if (source->settings == NULL)
		source->prefix = run->prefix;
	run->exact = catalog_value_get_bool(request, "exact");
	return r != 0 || run->dry || run->exact ? r : check_rebuilt(source, request, error);
}

int node_publish_begin(const struct node_control_options *options,
		       const struct catalog_value *request, struct node_publish **ret_run,
		       struct catalog_value **ret_answer, struct node_error *ret_error)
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
	run->dry = catalog_value_get_bool(request, "dry");
	run->may_scan = !run->dry && node_scan_results_are_wanted(options);
	run->erases_older = catalog_value_get_bool(request, "erase_older");
	r = node_own_log_check(options, request, "publish", &run->before, ret_error);
	run->counted = run->before;
	if (r == 0)
		r = open_source(run, request, ret_error);
	if (r != 0) {
		node_publish_free(run);
		return r;
	}
	r = node_own_log_publisher(options, &run->publisher);
	if (r == 0)
		catalog_publisher_watch(run->publisher, node_erased_record);
	if (r == 0 && !run->dry)
		r = node_via_add_details(options, run->publisher);
	if (r == 0)
		r = begin_withdrawing(run, request, percent);
	if (r == 0)
		r = node_source_run_begin(&run->sourced);
	if (r == 0) {
		fields = catalog_map_new();
		catalog_map_text(&fields, "member", options->member->name);
		catalog_map_count(&fields, "live", run->before.live);
		if (run->sourced.source.settings != NULL)
			catalog_map_value(&fields, "source",
					  catalog_value_clone(run->sourced.source.settings));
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
	catalog_publisher_free(run->publisher);
	if (run->needs_scan && run->options->kept != NULL)
		node_scan_results_request(run->options->kept->host->dir, run->options->member->name);
	else if (run->needs_scan)
		node_scan_results_request(run->options->dir, "");
	catalog_buffer_close(&run->body);
	catalog_buffer_close(&run->entry);
	node_withdrawing_free(run->withdrawing);
	node_source_run_close(&run->sourced);
	catalog_value_free(run->known_as);
	free(run);
}

bool node_publish_is_dry(const struct node_publish *run)
{
	return run->dry;
}

/* Note that the source lists id; and, if ret_outcome is not NULL, what a put of body would do. */
static int look_up(struct node_publish *run, const char *id, struct catalog_span body,
		   enum catalog_publisher_outcome *ret_outcome, bool *ret_erased)
{
	uint32_t log = run->options->member->index;
	struct catalog_newest newest;
	struct catalog_hash thing;
	struct catalog_txn *txn;
	int r = catalog_store_begin(run->options->store, &txn);

	if (r != 0)
		return r;
	catalog_entry_thing(CATALOG_ENTRY_PUT, id, &thing);
	r = catalog_newest_find(txn, log, &thing, body, &run->entry, &newest);
	if (r == 0 && ret_erased != NULL)
		r = catalog_newest_leaves_older(txn, log, &newest, ret_erased);
	catalog_store_end(txn);
	if (r != 0)
		return r;
	if (ret_outcome != NULL)
		*ret_outcome = catalog_newest_outcome(&newest);
	node_withdrawing_seen(run->withdrawing,
			      newest.index == CATALOG_ENTRY_PREV_NONE ? UINT64_MAX : newest.index);
	return 0;
}

/* The same without a body: the outcome only tells whether the id is listed. */
static int note_listed(struct node_publish *run, const char *id,
		       enum catalog_publisher_outcome *ret_outcome)
{
	return look_up(run, id, (struct catalog_span){NULL, 0}, ret_outcome, NULL);
}

/* With ret_erased, older versions are erased. */
static int put_listing(struct node_publish *run, const char *id,
		       const struct catalog_value *listing,
		       enum catalog_publisher_outcome *ret_outcome, bool *ret_erased)
{
	int r = 0;

	if (run->dry) {
		run->body.len = 0;
		r = catalog_value_encode(listing, &run->body);
		return r != 0 ? r
			      : look_up(run, id, catalog_buffer_span(&run->body), ret_outcome,
					ret_erased);
	}
	if (node_withdrawing_looks(run->withdrawing) && (r = note_listed(run, id, NULL)) != 0)
		return r;
	if (run->salts_left == 0) {
		randombytes_buf(run->salts, sizeof run->salts);
		run->salts_left = SALTS;
	}
	return catalog_publisher_put_erasing(run->publisher, id, listing, (int64_t)time(NULL),
					     run->salts[--run->salts_left], ret_outcome,
					     ret_erased);
}

static int add_rejected(struct catalog_value *rejected, const char *id,
			const struct catalog_problem *problem)
{
	struct catalog_value *fields;

	fields = catalog_map_new();
	catalog_map_text(&fields, "id", id);
	catalog_map_text(&fields, "path", problem->path);
	catalog_map_text(&fields, "found", problem->found);
	catalog_map_text(&fields, "expected", problem->expected);
	return catalog_map_append(&fields, rejected);
}

/* A text that is an id; it may hold NULs, which a C string hides. */
static bool is_id(const struct catalog_value *text)
{
	const char *id = catalog_value_text(text);

	return strlen(id) == catalog_value_text_len(text) && catalog_id_check(id) == 0;
}

static int reject_id(const char *id, struct catalog_value *rejected)
{
	struct catalog_problem problem = {
		.path = "id",
		.expected = "1 to 200 bytes without white space or control characters"};
	size_t len = 0;

	while (id[len] != '\0' && len < sizeof problem.found - 4) {
		uint32_t character;
		int step = catalog_utf8_next(id + len, strlen(id + len), &character);

		assert(step > 0); /* values are UTF-8 */
		len += (size_t)step;
	}
	memcpy(problem.found, id, len);
	return add_rejected(rejected, id, &problem);
}

/* Whether the federation's charter lets the listing in. */
static int check_profile(struct node_publish *run, const char *id,
			 const struct catalog_value *listing, struct catalog_span current,
			 const struct counts *counts,
			 struct catalog_problem *ret_problem)
{
	const struct catalog_profile *profile = catalog_charter_profile(run->options->charter);
	uint64_t added = run->counts.created + counts->created - run->counted_new;
	enum catalog_publisher_outcome outcome;
	int r = node_compare_admit(run->options->charter, listing, current, ret_problem);

	if (r != 0)
		return r;
	if (catalog_profile_is_over(profile, run->counted.live + added + 1))
		catalog_profile_full(profile, ret_problem);
	else if (!node_via_is_full(run->options, &run->counted, added, ret_problem))
		return 0;
	r = note_listed(run, id, &outcome);
	return r != 0 || outcome != CATALOG_PUBLISHER_NEW ? r : -EBADMSG;
}

/* Sign a listing, and store its row with it.  Returns -EBADMSG with the decision's problem. */
static int put_decided(struct node_publish *run, const char *id, const struct catalog_value *item,
		       struct node_source_decision *decision, struct counts *counts)
{
	struct node_merge_result *merged = &decision->merged;
	const struct catalog_value *listing;
	enum catalog_publisher_outcome outcome;
	bool erased = false, is_signed;
	int r = 0;

	if (decision->unlinked != NULL)
		item = decision->unlinked;
	if (merged->listing == NULL && catalog_value_get(item, "base") == NULL)
		r = node_scan_results_carry(run->options->charter, item, decision->current,
					    &merged->listing);
	listing = merged->listing != NULL ? merged->listing : catalog_value_get(item, "listing");
	if (r == 0)
		r = check_profile(run, id, listing, decision->current, counts, &merged->problem);
	if (r == 0 && run->may_scan && !run->needs_scan &&
	    !catalog_value_get_bool(item, NODE_SCAN_RESULTS_KEY))
		run->needs_scan =
			node_scan_results_are_dropped(run->options, id, listing, &run->entry);
	if (r == 0)
		r = put_listing(run, id, listing, &outcome, run->erases_older ? &erased : NULL);
	if (r == -E2BIG) {
		node_compare_too_large(&merged->problem);
		r = -EBADMSG;
	}
	if (r != 0)
		return r;
	is_signed = outcome != CATALOG_PUBLISHER_UNCHANGED || erased;
	counts->created += outcome == CATALOG_PUBLISHER_NEW;
	counts->changed += outcome == CATALOG_PUBLISHER_CHANGED;
	counts->unchanged += outcome == CATALOG_PUBLISHER_UNCHANGED;
	counts->erased_older += erased;
	run->skipped += !is_signed;
	if (outcome != CATALOG_PUBLISHER_UNCHANGED)
		r = node_change_list_add_put(&run->sourced.changes, id, decision->current, listing,
					     outcome == CATALOG_PUBLISHER_NEW);
	if (r != 0)
		return r;
	return node_source_run_record(&run->sourced, id, item, decision,
				      is_signed ? run->publisher : NULL);
}

static int carry_out(struct node_publish *run, const char *id, const struct catalog_value *item,
		     struct node_source_decision *decision, struct counts *counts)
{
	if (decision->verdict == NODE_SOURCE_INVALID && decision->waits) {
		int r = node_source_run_record(&run->sourced, id, item, decision, NULL);

		return r != 0 ? r : -EBADMSG;
	}
	if (decision->verdict == NODE_SOURCE_INVALID || decision->verdict == NODE_SOURCE_FOREIGN)
		return catalog_value_get(item, "listing") != NULL ? -EBADMSG : 0;
	if (decision->verdict == NODE_SOURCE_PUT && catalog_value_get(item, "listing") != NULL)
		return put_decided(run, id, item, decision, counts);
	if (decision->verdict != NODE_SOURCE_SAME && decision->merged.listing != NULL) {
		/* A held row restricts its listing.  If the charter refuses that, the hold stays. */
		int r = put_decided(run, id, item, decision, counts);

		if (r != -EBADMSG)
			return r;
		r = node_source_run_record(&run->sourced, id, item, decision, NULL);
		return r != 0 ? r : -EBADMSG;
	}
	node_withdrawing_seen(run->withdrawing, decision->index);
	counts->unchanged += decision->verdict == NODE_SOURCE_SAME;
	run->skipped += decision->verdict == NODE_SOURCE_SAME;
	return node_source_run_record(&run->sourced, id, item, decision, NULL);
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

/* Put one of the items of a request.  What is wrong with it alone is told in rejected. */
static int put_item(struct node_publish *run, const struct catalog_value *items,
		    const struct catalog_value *item, struct counts *counts,
		    struct catalog_value *rejected, struct catalog_value **unpublished)
{
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	const char *id = catalog_value_text(catalog_value_get(item, "id"));
	struct node_source_decision decision = {.verdict = NODE_SOURCE_PUT};
	char known_as[CATALOG_ID_BYTES_MAX + 1];
	int r;

	if (!is_id(catalog_value_get(item, "id"))) {
		counts->rejected++;
		return reject_id(id, rejected);
	}
	r = run->before.live == 0 || run->exact ||
			    !node_source_uses_aliases(&run->sourced.source, item)
		    ? -ENOENT
		    : node_alias_find(run->options->store, run->options->member->index,
				      node_withdrawing_prefix(run->withdrawing), id, listing, items,
				      &run->known_as, known_as);
	if (r != 0 && r != -ENOENT)
		return r;
	if (r == 0)
		id = known_as;
	r = node_source_run_decide(&run->sourced, id, item, run->erases_older, &decision);
	if (r == 0)
		r = carry_out(run, id, item, &decision, counts);
	if (listing != NULL &&
	    (r == -EBADMSG || (r == 0 && decision.verdict == NODE_SOURCE_HELD && decision.merged.listing == NULL)) &&
	    add_unpublished(unpublished, id, listing, r == 0) != 0)
		r = -ENOMEM;
	if (r == 0 && decision.verdict != NODE_SOURCE_HELD)
		counts->held_files += decision.held_files;
	if (r == -EBADMSG) {
		counts->rejected++;
		r = node_withdrawing_looks(run->withdrawing) ? note_listed(run, id, NULL) : 0;
		if (r == 0)
			r = add_rejected(rejected, id, &decision.merged.problem);
	}
	node_source_decision_close(&decision);
	return r;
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
			  run->dry ? 0 : catalog_publisher_kept(run->publisher) + run->skipped);
	r = catalog_map_close(&fields, ret_answer);
	return r == 0 ? 0 : node_own_log_failed(run->options, error, r);
}

static bool is_item(const struct catalog_value *item, bool has_source)
{
	static const char *const keys[] = {"stated", "open", "take",   "release", "waiting", "like",
					   "links",  "base", "hold",   "record",  "keep",    "resembles"};
	size_t allowed = has_source ? sizeof keys / sizeof *keys : 7; /* the rest need one */
	size_t count = 1U + (catalog_value_get(item, "listing") != NULL) +
		       (catalog_value_get(item, "reset") != NULL) +
		       (catalog_value_get(item, "reopen") != NULL);

	if (count == 1 && !has_source)
		return false;
	for (size_t i = 0; count < catalog_value_count(item) && i < allowed; i++)
		count += catalog_value_get(item, keys[i]) != NULL;
	if (catalog_value_get(item, NODE_EXPECTED_KEY) != NULL)
		count += catalog_value_get(item, NODE_SCAN_RESULTS_KEY) != NULL ? 2 : 1;
	return catalog_value_type(item) == CATALOG_VALUE_MAP &&
	       catalog_value_count(item) == count &&
	       (catalog_value_get(item, "listing") == NULL ||
		catalog_value_get(item, "hold") == NULL || catalog_value_get(item, "base") != NULL) &&
	       catalog_value_text(catalog_value_get(item, "id")) != NULL;
}

/* Expectations are checked in the store, so the run's earlier entries about the same ids must be
 * committed first.  Any other commit would only waste one of a hosted member's daily batches. */
static bool has_pending(const struct node_publish *run, const struct catalog_value *items)
{
	for (size_t i = 0; i < catalog_value_count(items); i++) {
		const char *id = catalog_value_get_text(catalog_value_at(items, i, NULL), "id");

		if (catalog_id_check(id) == 0 && catalog_publisher_has_pending(run->publisher, id))
			return true;
	}
	return false;
}

/* Refuse the whole request if a listing is not the version that its item expects. */
static int check_expected(struct node_publish *run, const struct catalog_value *items,
			  struct node_error *error)
{
	int r;

	if (!node_expected_is_among(items))
		return 0;
	r = !run->exact || has_pending(run, items) ? flush(run) : 0; /* an alias can be any id */
	if (r != 0)
		return node_own_log_failed(run->options, error, r);
	return node_expected_check_items(
		run->options, run->exact ? NULL : node_withdrawing_prefix(run->withdrawing), items,
		node_withdrawing_start(run->withdrawing), error);
}

int node_publish_put(struct node_publish *run, const struct catalog_value *request,
		     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *items = catalog_value_get(request, "items");
	struct catalog_value *rejected, *unpublished = NULL;
	struct counts counts = {0};
	struct catalog_value *fields;
	int r = check_expected(run, items, ret_error);

	run->has_open_withdrawals = false;
	if (r != 0)
		return r;
	rejected = catalog_value_new_list();
	r = rejected == NULL ? -ENOMEM : 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		const struct catalog_value *item = catalog_value_at(items, i, NULL);

		r = is_item(item, run->sourced.source.settings != NULL)
			    ? put_item(run, items, item, &counts, rejected, &unpublished)
			    : -EINVAL;
		if (r == -EINVAL) {
			catalog_value_free(rejected);
			catalog_value_free(unpublished);
			return node_error_set(ret_error, -EINVAL,
					      "publish-put: item %zu must be a map with \"id\" (a "
					      "string) and \"listing\"",
					      i);
		}
	}
	run->counts.created += counts.created;
	run->counts.changed += counts.changed;
	run->counts.unchanged += counts.unchanged;
	run->counts.erased_older += counts.erased_older;
	run->counts.rejected += counts.rejected;
	if (r == 0 && run->known_as != NULL)
		r = flush(run); /* so that the next request finds what these ids stand for now */
	if (r != 0) {
		catalog_value_free(rejected);
		catalog_value_free(unpublished);
		return r == NODE_SOURCE_FULL ? node_answer_failed(ret_error, r, "publish")
					     : node_own_log_failed(run->options, ret_error, r);
	}
	fields = catalog_map_new();
	count_fields(&fields, &counts);
	catalog_map_value(&fields, "rejected", rejected);
	if (unpublished != NULL)
		catalog_map_value(&fields, "unpublished", unpublished);
	if (counts.held_files > 0)
		catalog_map_count(&fields, "held_files", counts.held_files);
	if (run->known_as != NULL)
		catalog_map_value(&fields, "known_as", run->known_as);
	run->known_as = NULL; /* taken */
	return answer_step(run, fields, ret_answer, ret_error);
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
		/* What is no id was never listed. */
		if (node_withdrawing_looks(run->withdrawing) && is_id(text))
			r = note_listed(run, id, NULL);
	}
	if (r != 0)
		return node_own_log_failed(run->options, ret_error, r);
	return answer_step(run, catalog_map_new(), ret_answer, ret_error);
}

/* Add id to listed, and, unless it is kept, to what is withdrawn, if it is current. */
static int hide(struct node_publish *run, const char *id, enum catalog_reader_hidden reason,
		bool keeps, struct catalog_value *listed)
{
	enum catalog_publisher_outcome outcome;
	int r = node_source_run_check_owner(&run->sourced, id);

	if (r == 0)
		r = note_listed(run, id, &outcome);
	if (r != 0 || outcome == CATALOG_PUBLISHER_NEW)
		return r == -EPERM ? 0 : r;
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
	for (size_t i = 0; r == 0 && i < catalog_value_count(ids); i++) {
		const struct catalog_value *text = catalog_value_at(ids, i, NULL);

		/* What is no id was never listed. */
		if (catalog_value_text(text) != NULL && is_id(text))
			r = hide(run, catalog_value_text(text), reason, keeps, listed);
	}
	if (r != 0) {
		catalog_value_free(listed);
		return node_own_log_failed(run->options, ret_error, r);
	}
	return answer_step(run, catalog_map_of("listed", listed), ret_answer, ret_error);
}

int node_publish_withdrawals(struct node_publish *run, const struct catalog_value *request,
			     struct catalog_value **ret_answer, struct node_error *ret_error)
{
	const struct catalog_value *items = catalog_value_get(request, "items");
	int r = !run->has_open_withdrawals || has_pending(run, items) ? flush(run) : 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		const char *id = catalog_value_get_text(catalog_value_at(items, i, NULL), "id");

		r = node_source_run_check_owner(&run->sourced, id);
		if (r == -EPERM)
			return node_error_set(ret_error, r,
					      "listing \"%s\" belongs to another source", id);
	}
	if (r != 0)
		return node_own_log_failed(run->options, ret_error, r);
	r = node_withdrawing_items(run->withdrawing, run->publisher, items, ret_error);
	if (r != 0)
		return r;
	run->has_open_withdrawals = catalog_value_get_bool(request, "more");
	if (!run->has_open_withdrawals && !run->dry) {
		run->counted_new = run->counts.created;
		if ((r = flush(run)) != 0 ||
		    (r = node_own_log_status(run->options, &run->counted)) != 0)
			return node_own_log_failed(run->options, ret_error, r);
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
	int r = flush(run);

	if (r == 0) {
		r = strcmp(missing, "refuse") == 0 ? node_withdrawing_keep(run->withdrawing, &refusal) : 0;
		if (r == 0)
			r = node_withdrawing_settle(run->withdrawing, run->publisher,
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
	r = node_source_run_end(&run->sourced,
				node_withdrawing_looks(run->withdrawing) &&
					!catalog_value_get_bool(request, "keep_missing"),
				&fields);
	if (r == 0)
		r = catalog_map_close(&fields, ret_answer);
	catalog_map_drop(&fields);
	return r == 0 ? 0 : node_own_log_failed(run->options, ret_error, r);
}
