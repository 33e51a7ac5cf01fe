/* tools/editor/api/listings_report.c - describes a plan as the report of the node's POST.
 *
 * A run counts each record as it is read (node/ingest/tally.h), and each outcome as it is signed
 * (node/publish/tally.h).  A plan has both for every item, so this file passes them to the same two
 * tallies, and node/ingest/report.h makes the report.  Nothing here is stored or sent to the node.
 */
#include "tools/editor/api/listings_report.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/withdrawing.h"
#include "node/ingest/report.h"
#include "node/publish/tally.h"
#include "node/source/gate.h"
#include "tools/editor/draft/plan_item.h"
#include "tools/editor/review/links.h"

struct replay {
	const struct editor_plan *plan;
	struct node_ingest run;
	struct node_source source; /* only its settings are read */
	struct node_tally tally;
	struct node_client_counts counts;
	struct node_withdrawing_counts withdrawn;
	enum editor_api_missing missing;
};

static int decode(struct catalog_span bytes, struct catalog_value **ret_value)
{
	return bytes.len > 0 ? catalog_value_decode(bytes, ret_value) : 0;
}

static struct catalog_span record_of(const struct editor_item *item)
{
	return item->record.len > 0 ? item->record : item->listing;
}

static bool waits_for_cell(const struct editor_item *item)
{
	return (item->flags & EDITOR_ITEM_UNDECIDED) != 0 && item->path[0] != '\0';
}

/* --- records ---------------------------------------------------------------------------------- */

static struct catalog_problem problem_of(const struct editor_item *item)
{
	struct catalog_problem problem = {.path = "id", .expected = "an id of its own"};
	bool is_taken = strcmp(item->kind, "taken") == 0;

	/* Each text may be cut. */
	if (is_taken || strcmp(item->kind, "duplicate") == 0) {
		(void)snprintf(problem.found, sizeof problem.found, "an id that is taken by %s%s",
			       is_taken ? "source " : "an earlier row",
			       is_taken ? item->found : "");
		return problem;
	}
	(void)snprintf(problem.path, sizeof problem.path, "%s", item->path);
	(void)snprintf(problem.found, sizeof problem.found, "%s", item->found);
	(void)snprintf(problem.expected, sizeof problem.expected, "%s", item->expected);
	return problem;
}

static int add_record(struct replay *replay, const struct editor_item *item)
{
	const struct catalog_problem problem = problem_of(item);
	struct catalog_value *repairs = nullptr;
	int r = decode(item->repairs, &repairs);
	const struct catalog_reader_record record = {
		.place = item->place,
		.id = item->id[0] != '\0' ? item->id : nullptr,
		.encoded = record_of(item),
		.problem = item->outcome == EDITOR_OUTCOME_REJECTED ? &problem : nullptr,
		.repairs = (unsigned)catalog_value_count(repairs),
		.is_repeat = item->action == EDITOR_ACTION_FIXED &&
			     item->outcome == EDITOR_OUTCOME_UNCHANGED,
		.hidden = item->hidden,
		.is_doubtful = item->action == EDITOR_ACTION_STAY,
		.hold = {.column = item->path,
			 .value = item->found,
			 .is_undecided = waits_for_cell(item) && !editor_item_has_remark(item),
			 .is_remark = editor_item_has_remark(item)}};

	if (r == 0)
		node_ingest_tally_add(&replay->run.tally, &record, repairs);
	catalog_value_free(repairs);
	return r;
}

/* --- outcomes --------------------------------------------------------------------------------- */

/* A plan also lists the edits that simply stay or are reset, which a run does not report. */
static int read_conflicts(const struct editor_item *item, struct catalog_value *conflicts)
{
	struct catalog_value *all = nullptr;
	int r = decode(item->conflicts, &all);

	for (size_t i = 0; i < catalog_value_count(all); i++) {
		const struct catalog_value *one = catalog_value_at(all, i, nullptr);
		enum node_reason reason = node_reason_in(one, "reason");

		if (reason != NODE_REASON_DIFFERS && reason != NODE_REASON_OMITTED)
			catalog_map_push(&r, conflicts, catalog_value_clone(one));
	}
	catalog_value_free(all);
	return r;
}

static int add_outcome(struct replay *replay, const struct editor_item *item)
{
	bool is_hidden = editor_item_is_hidden(item), has_remark = editor_item_has_remark(item);
	bool is_held = !is_hidden && editor_item_is_left_out(item) && item->hold[0] != '\0';
	struct catalog_value *record = nullptr, *listing = nullptr, *hold = nullptr;
	int r = item->outcome <= EDITOR_OUTCOME_CHANGED
			? editor_item_decode(item->listing, &listing)
			: 0;
	struct catalog_value *conflicts = catalog_map_check(&r, catalog_value_new_list());
	struct node_outcome outcome = {.id = item->id,
				       .current = item->old,
				       .conflicts = conflicts,
				       .conflict = editor_item_waiting(item)};

	outcome.waits = outcome.conflict != NODE_REASON_NONE || has_remark || waits_for_cell(item);
	outcome.is_news = outcome.waits && (item->flags & EDITOR_ITEM_SAVES_ROW) != 0;
	if (r == 0 && (outcome.waits || item->conflicts.len > 0))
		r = editor_item_decode(record_of(item), &record);
	if (r == 0)
		r = read_conflicts(item, conflicts);
	if (is_held) {
		hold = catalog_map_of("reason", catalog_value_new_string(item->hold));
		catalog_map_optional(&hold, "like", item->expected[0] ? item->expected : nullptr);
		outcome.hold = catalog_map_check(&r, hold);
	}
	if (r == 0)
		r = node_tally_add(
			&replay->tally,
			&(struct node_item){.operation =
						    is_hidden ? NODE_OP_PRIVATE : NODE_OP_RECORD,
					    .listing = record,
					    .hold = {has_remark  ? NODE_REASON_REMARK
						     : is_hidden ? NODE_REASON_VISIBILITY
								 : NODE_REASON_NONE,
						     item->path, item->found}},
			&outcome,
			&(struct node_signed){.listing = listing,
					      .verdict = item->outcome == EDITOR_OUTCOME_NEW
								 ? NODE_VERDICT_NEW
								 : NODE_VERDICT_CHANGED,
					      .has_entry = true});
	catalog_value_free(hold);
	catalog_value_free(conflicts);
	catalog_value_free(record);
	catalog_value_free(listing);
	return r;
}

/* A run would publish this row under its new id, but in the editor it waits. */
static int ask_renamed(struct replay *replay, const struct editor_item *item)
{
	replay->tally.waiting++;
	replay->tally.rows_waiting++;
	return catalog_value_count(replay->tally.questions) >= NODE_TALLY_NAMED_MAX
		       ? 0
		       : node_question_add(replay->tally.questions,
					   &(struct node_question){.kind = NODE_QUESTION_ROW,
								   .subject = item->id,
								   .title = item->title,
								   .reason = EDITOR_KIND_RENAMED,
								   .like = item->former_id,
								   .answers = "accept refuse"});
}

static void add_missing(struct replay *replay, const struct editor_item *item)
{
	bool is_withdrawn = replay->missing == EDITOR_API_MISSING_WITHDRAWN;

	if (replay->missing == EDITOR_API_MISSING_IGNORED)
		return;
	++*(is_withdrawn ? &replay->withdrawn.missing : &replay->withdrawn.kept);
	node_ingest_tally_missing(&replay->run.tally, item->id, is_withdrawn);
}

/* Whether a row is private, but another row publishes its id. */
static bool is_contradicted(const struct editor_plan *plan, const struct editor_item *item)
{
	struct editor_item other;

	return item->hidden == CATALOG_READER_PRIVATE && item->id[0] != '\0' &&
	       editor_plan_find(plan, item->id, &other) == 0 &&
	       other.action == EDITOR_ACTION_RECORD && other.outcome != EDITOR_OUTCOME_REJECTED;
}

static int add_item(struct replay *replay, const struct editor_item *item)
{
	const char *reason = catalog_reader_hidden_name(item->hidden);
	int r;

	if (editor_item_is_missing(item)) {
		add_missing(replay, item);
		return 0;
	}
	if (is_contradicted(replay->plan, item)) {
		static const struct catalog_problem problem = {
			.path = "id",
			.found = "a private row whose id another row publishes",
			.expected = "one row for each id"};

		node_ingest_tally_add(&replay->run.tally,
				      &(struct catalog_reader_record){.place = item->place,
								      .id = item->id,
								      .problem = &problem},
				      nullptr);
		return 0;
	}
	r = add_record(replay, item);
	if (r != 0 || item->action == EDITOR_ACTION_FIXED ||
	    item->outcome == EDITOR_OUTCOME_REJECTED)
		return r;
	replay->counts.created += item->outcome == EDITOR_OUTCOME_NEW;
	replay->counts.changed += item->outcome == EDITOR_OUTCOME_CHANGED;
	replay->counts.unchanged += item->outcome == EDITOR_OUTCOME_UNCHANGED;
	if (item->outcome == EDITOR_OUTCOME_WITHDRAW) {
		replay->withdrawn.hidden[item->hidden]++;
		node_ingest_tally_withdrawn(&replay->run.tally, item->id, reason);
	} else if (item->action == EDITOR_ACTION_STAY && item->entry >= 0) {
		node_ingest_tally_stays(&replay->run.tally, item->id, reason);
	}
	return editor_item_may_be_renamed(item) ? ask_renamed(replay, item)
						: add_outcome(replay, item);
}

/* --- the report ------------------------------------------------------------------------------- */

int editor_api_listings_cause_len(const char *text)
{
	const char *advice = strstr(text, " --"), *end = nullptr;

	if (advice == nullptr && (advice = strstr(text, " 'fedcat ")) == nullptr)
		return (int)strlen(text);
	for (const char *at = text; (at = strstr(at, "; ")) != nullptr && at < advice; at++)
		end = at;
	return (int)(end != nullptr ? (size_t)(end - text) : strlen(text));
}

/* A token's user has no command line, and the questions say what a person can do. */
static void shorten_notes(struct catalog_value **report)
{
	const struct catalog_value *notes = catalog_value_get(*report, "notes");
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(notes); i++) {
		const struct catalog_value *note = catalog_value_at(notes, i, nullptr);
		const char *text = catalog_value_get_text(note, "text");
		struct catalog_value *copy = catalog_value_clone(note);

		catalog_map_text_n(&copy, "text", text,
				   (size_t)editor_api_listings_cause_len(text));
		catalog_map_push(&r, list, copy);
	}
	if (r != 0)
		catalog_map_drop(&list);
	catalog_map_value(report, "notes", list);
}

static int replay_plan(struct replay *replay, const struct editor_plan *plan)
{
	const struct catalog_value *notes = editor_plan_summary(plan)->notes;
	struct editor_item item;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(notes); i++) {
		const struct catalog_value *note = catalog_value_at(notes, i, nullptr);

		node_ingest_tally_noted(
			&replay->run.tally, replay->run.tally.file,
			&(struct catalog_reader_note){catalog_value_get_text(note, "kind"),
						      catalog_value_get_text(note, "name"),
						      catalog_value_get_text(note, "text"),
						      catalog_value_find_text(note, "code")});
	}
	for (size_t cursor = 0; r == 0 && (r = editor_plan_next(plan, &cursor, &item)) == 0;)
		r = add_item(replay, &item);
	node_ingest_tally_note_staying(&replay->run.tally);
	return r != -ENOENT ? r
			    : editor_review_links_count(plan, &replay->tally.closed_links,
							replay->tally.closed_link_id);
}

/* Make what the node answers at the end of a run. */
static struct catalog_value *end(struct replay *replay, const struct editor_plan_summary *summary)
{
	struct catalog_value *answer = catalog_map_new();

	node_withdrawing_add_counts(&answer, &replay->withdrawn);
	catalog_map_count(&answer, "live", summary->live);
	catalog_map_null(&answer, "checkpoint");
	if (node_tally_end(&replay->tally, false, &answer) != 0)
		catalog_map_drop(&answer);
	return answer;
}

struct catalog_value *editor_api_listings_report(const struct editor_plan *plan,
						 const struct catalog_value *description,
						 enum editor_api_missing missing, bool is_dry)
{
	const struct editor_plan_summary *summary = editor_plan_summary(plan);
	struct catalog_value *settings = catalog_value_clone(summary->source);
	struct catalog_value *answer = nullptr, *report = nullptr;
	struct replay replay = {.plan = plan,
				.run = {.options.caller = NODE_INGEST_BY_HTTP,
					.is_dry = is_dry,
					.settings = settings,
					.extent.is_whole = strcmp(summary->doubt, "partial") != 0},
				.source.settings = settings,
				.tally.is_dry = true, /* so it stores nothing */
				.missing = missing};
	struct node_ingest *run = &replay.run;
	int r = node_ingest_tally_init(&run->tally, NODE_INGEST_REPORT_REJECTIONS_MAX, nullptr,
				       nullptr);

	run->tally.file = "the file";
	replay.tally.source = &replay.source;
	if (r == 0)
		r = settings != nullptr ? node_tally_begin(&replay.tally) : -ENOMEM;
	replay.tally.changes.has_details = is_dry;
	if (r == 0 && replay_plan(&replay, plan) == 0 &&
	    (answer = end(&replay, summary)) != nullptr) {
		report = node_ingest_report_make(run, &replay.counts, answer);
		catalog_map_text(&report, "member", summary->member);
		catalog_map_value(&report, "input", catalog_value_clone(summary->input_counts));
		node_ingest_report_add_source(run, description, answer, &report);
		node_ingest_report_add_questions(&report, catalog_value_get(answer, "questions"),
						 replay.withdrawn.kept);
		node_ingest_report_complete(&report);
		shorten_notes(&report);
	}
	node_tally_close(&replay.tally);
	node_ingest_tally_close(&run->tally);
	catalog_value_free(answer);
	catalog_value_free(settings);
	return report;
}

static bool is_restricted(int *error, const struct editor_item *item)
{
	struct catalog_value *old = nullptr, *listing = nullptr;
	bool is = (*error = editor_item_decode(item->old, &old)) == 0 &&
		  (*error = editor_item_decode(item->listing, &listing)) == 0 && old != nullptr &&
		  listing != nullptr && node_gate_compare(old, listing) == NODE_GATE_STRICTER;

	catalog_value_free(old);
	catalog_value_free(listing);
	return is;
}

struct catalog_value *editor_api_listings_reduced(const struct editor_plan *plan,
						  bool withdraws_missing)
{
	struct catalog_value *ids = catalog_value_new_list();
	struct editor_item item;
	int r = 0;

	for (size_t cursor = 0; r == 0 && catalog_value_count(ids) < NODE_TALLY_NAMED_MAX &&
				editor_plan_next(plan, &cursor, &item) == 0;)
		if (item.outcome == EDITOR_OUTCOME_WITHDRAW ||
		    (item.outcome == EDITOR_OUTCOME_MISSING && withdraws_missing) ||
		    (item.outcome == EDITOR_OUTCOME_CHANGED && is_restricted(&r, &item)))
			catalog_map_push(&r, ids, catalog_value_new_string(item.id));
	if (r != 0)
		catalog_map_drop(&ids);
	return ids;
}
