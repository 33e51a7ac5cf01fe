/* node/source/gate_record.c - takes one record through merge.c and the gate, with its answers.
 *
 * An answer is often given long before the run that applies it, and the input may change in
 * between.  A person who accepted one record has not accepted whatever has that id later.  So when
 * something waits, its reason and the hash of the record are stored (struct node_source_waiting),
 * and an acceptance counts only while the record still has that hash.
 *
 * For example, a run reports that the fee of id 7 is absent, and `fedcat source set` accepts that.
 * If the next run brings the same record, the fee goes.  If any published cell of the row has
 * changed too, the acceptance lapses and the question is asked again.  In the editor's review, the
 * person sees the very record, so no hash is needed.
 *
 * A refusal publishes nothing new, so it covers any record.  It cannot stop stricter terms that the
 * person has not seen (is_unseen in merge.h).
 *
 * Answers are stored in the `like` text of the waiting row, one path on each line, with "-" before
 * a refused one.  A text without a newline is the id that a held record resembles.
 */
#include "node/source/gate_record.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/input_counts.h"
#include "catalog/vocabulary/licence.h"
#include "node/source/erased.h"
#include "node/source/forgotten.h"
#include "node/source/gate.h"
#include "node/source/gate_holds.h"
#include "node/source/hold.h"
#include "node/source/layout/layout.h"

#define CONFIRMED_BYTES_MAX 4096 /* of the paths that are stored for one record */

void node_gate_record_configure(struct node_source *source, const struct catalog_value *request)
{
	const struct catalog_value *chooser =
		catalog_value_get(request, "absent_terms") != NULL ? request : source->settings;
	bool erases = catalog_value_get_bool(request, "erase_older");

	source->is_stated =
		erases || strcmp(catalog_value_get_text(chooser, "absent_terms"), "remove") == 0;
	source->is_review = catalog_value_get_bool(request, "review");
	source->is_reviewed = catalog_value_get_bool(request, "exact");
	source->erases_older = erases;
	source->permits_duplicates = catalog_value_get_bool(request, "yes");
	source->is_from_portal = catalog_value_get(request, "from_portal") != NULL
					 ? catalog_value_get_bool(request, "from_portal")
					 : node_closed_links_has_portal(source->settings);
}

const struct catalog_value *node_gate_record_of(const struct node_source_step *step)
{
	const struct catalog_value *listing = catalog_value_get(step->item, "listing");

	return listing == NULL && step->is_held ? catalog_value_get(step->item, "record") : listing;
}

/* --- omitted columns -------------------------------------------------------------------------- */

static int64_t content_of(struct catalog_span bytes)
{
	struct node_base base = {0};

	(void)node_base_decode(bytes, &base); /* else it stays empty */
	return (int64_t)(base.keys.exact[NODE_BASE_CONTENT] >> 1);
}

/* The choices that a row has kept, or NULL.  They expire when another record becomes its base. */
static struct catalog_value *row_choices(int *error, const struct node_source_step *step)
{
	struct catalog_value *choices = NULL;

	if (*error == 0 && step->base.len > 0)
		*error = node_source_store_get(step->txn, step->source->log,
					       NODE_SOURCE_ROW_CHOICES, step->id, &choices);
	if (choices != NULL &&
	    catalog_value_get_int(choices, "content", -1) != content_of(step->base))
		catalog_map_drop(&choices);
	return choices;
}

static int mark_row(struct node_source_step *step, const struct catalog_value *omitted,
		    struct catalog_value *choices)
{
	struct node_source *source = step->source;
	struct catalog_value *listing = NULL, *paths = NULL, *kept;
	bool is_edited = false;
	int r = node_source_row_state(step->txn, source->log, step->id, &source->entry,
				      &step->state);

	step->base = step->state.valid.base;
	kept = row_choices(&r, step);
	if (r == 0 && kept == NULL && strcmp(step->state.row.source, source->name) == 0)
		r = node_source_row_listing(step->txn, source->log, &step->state, &listing);
	if (listing != NULL && catalog_listing_check(listing, NULL) == 0)
		r = node_merge_edits_find(&source->hashing, step->base, listing, &paths);
	for (size_t i = 0; i < catalog_value_count(paths); i++) {
		char property[32];

		is_edited |= sscanf(catalog_value_text(catalog_value_at(paths, i, NULL)),
				    "/%31[^/]", property) == 1 &&
			     catalog_value_get_bool(omitted, property);
	}
	catalog_map_put(&r, choices, "content", catalog_value_new_int(content_of(step->base)));
	if (r == 0 && is_edited)
		r = node_source_store_put(step->txn, source->log, NODE_SOURCE_ROW_CHOICES, step->id,
					  choices);
	catalog_value_free(kept);
	catalog_value_free(paths);
	catalog_value_free(listing);
	return r;
}

static int add_id(void *ids, const char *id, struct catalog_span row)
{
	(void)row;
	return catalog_buffer_append(ids, id, strlen(id) + 1);
}

int node_gate_record_mark_edits(struct node_source *source, struct catalog_txn *txn,
				const struct catalog_value *old)
{
	struct node_source_step step = {.source = source, .txn = txn};
	struct catalog_buffer ids = {0};
	int r = 0;
	struct catalog_value *choices = catalog_map_check(&r, node_gate_choices(old));
	struct catalog_value *changes =
		catalog_map_check(&r, node_gate_changes(choices, source->settings));
	const struct catalog_value *omitted = catalog_value_get(changes, "omitted");

	if (r == 0 && catalog_value_count(omitted) > 0)
		r = node_source_store_each(txn, source->log, NODE_SOURCE_ROW, "", add_id, &ids);
	for (size_t at = 0; r == 0 && at < ids.len; at += strlen(step.id) + 1) {
		step.id = (const char *)ids.bytes + at;
		r = mark_row(&step, omitted, choices);
	}
	catalog_buffer_close(&ids);
	catalog_value_free(changes);
	catalog_value_free(choices);
	return r;
}

/* --- merging ---------------------------------------------------------------------------------- */

int node_gate_record_prepare(struct node_source *source, struct catalog_txn *txn)
{
	const struct catalog_value *old = catalog_value_get(source->all, source->name);
	struct catalog_value *choices = NULL;
	int r;

	if (source->memory != NULL)
		return 0;
	r = node_erased_hashings(txn, source->log, source->all, &source->hashings);
	if (r == 0)
		r = node_phrase_load(txn, source->log, &source->phrases);
	if (r == 0 && node_source_exists(old) && source->changes == NULL) {
		r = node_source_store_get(txn, source->log, NODE_SOURCE_CHOICES, source->name,
					  &choices);
		if (choices == NULL)
			choices = catalog_map_check(&r, node_gate_choices(old));
		if (r == 0)
			source->changes =
				catalog_map_check(&r, node_gate_changes(choices, source->settings));
		catalog_value_free(choices);
	}
	if (r == 0 && source->settings != NULL)
		r = node_forgotten_check(source, txn, source->is_review);
	if (r == 0 && (source->memory = calloc(1, sizeof *source->memory)) == NULL)
		r = -ENOMEM;
	source->links =
		node_closed_links_open(source->settings, source->is_from_portal, source->memory);
	return r;
}

static struct node_gate gate_of(const struct node_source_step *step,
				const struct catalog_value *listing)
{
	const struct node_source *source = step->source;
	bool has_source = source->settings != NULL;
	bool restores = catalog_value_get_bool(step->item, "restores");

	return (struct node_gate){
		.only_reports = !has_source && !restores &&
				!node_source_is_named(
					catalog_value_get(source->all, step->state.row.source)),
		.is_review = source->is_review && (has_source || restores) && !source->erases_older,
		.may_have_forgotten = source->may_have_forgotten,
		/* A correction that waited would leave the text public that it is meant to erase.
		 */
		.has_lost_removal = source->has_lost_removal && !source->erases_older,
		.is_stated = source->is_stated || catalog_value_get_bool(step->item, "stated"),
		.is_verbatim = source->erases_older || catalog_value_get_bool(step->item, "stated"),
		.is_open = catalog_value_get_bool(step->item, "open"),
		.changes = source->changes,
		.listing = listing,
		.wording = node_wording_compare(catalog_value_get(source->settings, "layout"),
						node_gate_record_of(step), listing),
		.memory = source->memory};
}

/* Only a named source of files has promised that an unchanged file signs nothing.  Nobody would
 * answer for a harvest or a plain run, and a correction that erases cannot wait. */
static bool asks_rules(const struct node_source_step *step)
{
	const struct catalog_value *settings = step->source->settings;

	return step->state.is_listed && node_source_is_kind(settings, "file") &&
	       !step->source->erases_older &&
	       node_layout_has_old_rules(catalog_value_get(settings, "layout"));
}

/* Give the new base the keys of the record with its withheld links, by which the next run finds
 * its row. */
static int identify_with_links(struct node_source_step *step)
{
	struct catalog_buffer *old = &step->decision->merged.base, new = {0};
	struct node_base base;
	int r = node_base_decode(catalog_buffer_span(old), &base);

	if (r == 0)
		r = node_base_keys_of(&step->source->hashing, node_gate_record_of(step),
				      &base.keys);
	if (r == 0)
		r = node_base_begin(base.rules, 0, &base.keys, &new);
	for (size_t i = 0; r == 0 && i < base.count; i++)
		r = node_base_add(node_base_at(&base, i), &new);
	catalog_buffer_close(old);
	*old = new;
	return r;
}

/* A restored version had its links in public.  In a review, a release only ends a hold. */
static const char *links_answer(const struct node_source_step *step)
{
	const char *answer = catalog_value_get_text(step->item, "links");

	if (step->source->settings != NULL)
		return node_closed_links_answer(step->source->settings);
	if (answer[0] == '\0' &&
	    (catalog_value_get_bool(step->item, "restores") ||
	     (catalog_value_get_bool(step->item, "release") && !step->source->is_review)))
		return "yes";
	return answer;
}

/* The record without the links that must wait, or NULL; the caller owns it.  Outside a review, a
 * whole listing with a new one is rejected instead, with -EBADMSG, because nothing would store the
 * question.  One that only restricts a public link must not be delayed. */
static struct catalog_value *guard_links(int *error, struct node_source_step *step,
					 const struct catalog_value *record,
					 const struct catalog_value *listing)
{
	const struct node_source *source = step->source;
	struct node_source_decision *decision = step->decision;
	const struct node_closed_links_item item = {.id = step->id,
						    .record = record,
						    .listing =
							    step->state.is_listed ? listing : NULL,
						    .answer = links_answer(step)};
	const struct node_closed_links_verdict verdict =
		node_closed_links_judge(error, &source->links, &item);
	bool is_asked = item.answer[0] == '\0' && !step->is_held;

	if (*error == 0 && source->settings == NULL && !source->is_review && is_asked &&
	    verdict.adds) {
		decision->merged.problem = (struct catalog_problem){
			.found = "a download link of data with a fee or restricted access",
			.expected =
				"no link or, if the link needs a sign-in, the answer links=yes"};
		(void)snprintf(decision->merged.problem.path, sizeof decision->merged.problem.path,
			       "/%s", /* it fits */
			       strcmp(verdict.first_unanswered,
				      catalog_value_get_text(record, "landingPage")) == 0
				       ? "landingPage"
				       : "distribution");
		catalog_value_free(verdict.unlinked);
		*error = -EBADMSG;
		return NULL;
	}
	decision->asks_links =
		is_asked &&
		(source->settings != NULL ? verdict.first : verdict.first_unanswered) != NULL;
	if (verdict.unlinked != NULL && !step->is_held)
		decision->held_files = catalog_input_counts_files(record) -
				       catalog_input_counts_files(verdict.unlinked);
	if (verdict.unlinked != NULL && source->settings == NULL) {
		decision->unlinked = catalog_map_check(error, catalog_value_clone(step->item));
		catalog_map_put(error, decision->unlinked, "listing",
				catalog_value_clone(verdict.unlinked));
	}
	return verdict.unlinked;
}

static int merge(struct node_source_step *step, const struct catalog_value *listing,
		 const struct catalog_value *take, const struct catalog_value *keep)
{
	struct node_source *source = step->source;
	struct node_merge_result *merged = &step->decision->merged;
	bool has_source = source->settings != NULL;
	struct node_erased erased = {.hashings = catalog_buffer_span(&source->hashings),
				     .phrases = {catalog_buffer_span(&source->phrases), listing}};
	int r = 0;
	struct catalog_value *choices = has_source ? row_choices(&r, step) : NULL;
	struct catalog_value *missed =
		choices != NULL
			? catalog_map_check(&r, node_gate_changes(choices, source->settings))
			: NULL;
	struct catalog_value *kept = node_gate_holds_keep_lost(&r, step, listing);
	const struct catalog_value *whole = kept != NULL ? kept : node_gate_record_of(step);
	struct catalog_value *unlinked = guard_links(&r, step, whole, listing);
	struct node_gate gate = gate_of(step, listing);
	const struct node_merge_input input = {
		.source = &source->hashing,
		.record = unlinked != NULL ? unlinked : whole,
		.listing = listing,
		.base = has_source ? step->base : (struct catalog_span){0},
		.take = take,
		.asks_rules = asks_rules(step),
		.was_filled_down =
			step->state.is_listed && !source->erases_older &&
			catalog_value_get_bool(catalog_value_get(source->settings, "layout"),
					       "filled_down"),
		.keep = has_source ? keep : NULL, /* an edit needs a base */
		.is_unseen = catalog_value_get(step->item, "keep") == NULL &&
			     (step->waited.hash == 0 || step->waits.hash != step->waited.hash),
		.bytes_max = step->state.body.len > source->bytes_max ? 0 : source->bytes_max,
		.gate = &gate,
		.lacks_terms = kept != NULL && node_gate_compare(kept, node_gate_record_of(step)) ==
						       NODE_GATE_LOOSER,
		.erases = source->erases_older,
		.is_complete = !has_source && (catalog_value_get_bool(step->item, "restores") ||
					       catalog_value_get_bool(step->item, "stated")),
		.is_held = step->is_held};

	gate.missed = missed;
	gate.take = take;
	gate.erased = &erased;
	if (r == 0 && listing != NULL)
		r = node_erased_load(step->txn, source->log, step->id, listing, &erased);
	if (r == 0 && (has_source || erased.hashes.len > 0 || erased.phrases.fingerprints.len > 0 ||
		       node_gate_terms_differ(listing, input.record)))
		r = node_merge_record(&input, merged);
	if (r == 0 && has_source && unlinked != NULL && merged->base.len > 0)
		r = identify_with_links(step);
	step->has_old_wording = listing == NULL && gate.wording.is_unconfirmed;
	step->has_phrase =
		listing == NULL &&
		node_phrase_is_in(&r, &erased.phrases, NULL, NULL,
				  merged->listing != NULL ? merged->listing : input.record);
	catalog_buffer_close(&erased.hashes);
	catalog_value_free(unlinked);
	catalog_value_free(kept);
	catalog_value_free(missed);
	catalog_value_free(choices);
	if (!has_source) {
		merged->base.len = 0;
		if (merged->reason == NULL)
			catalog_map_drop(&merged->listing);
	}
	return r;
}

int node_gate_record_restrict(struct node_source *source, struct catalog_txn *txn, const char *id,
			      const struct catalog_value *item, struct catalog_value **ret_listing)
{
	struct node_source_decision decision = {0};
	struct node_source_step step = {.source = source,
					.txn = txn,
					.id = id,
					.item = item,
					.decision = &decision,
					.is_held = true};
	struct catalog_value *listing = NULL;
	int r = node_gate_record_prepare(source, txn);

	*ret_listing = NULL;
	if (r == 0)
		r = node_source_row_state(txn, source->log, id, &source->entry, &step.state);
	if (r == 0 && step.state.is_listed && strcmp(step.state.row.source, source->name) == 0)
		r = node_source_row_listing(txn, source->log, &step.state, &listing);
	step.base = step.state.valid.base;
	if (listing != NULL && (r = merge(&step, listing, NULL, NULL)) == 0 &&
	    !catalog_value_equal(decision.merged.listing, listing)) {
		*ret_listing = decision.merged.listing;
		decision.merged.listing = NULL;
	}
	node_merge_close(&decision.merged);
	catalog_value_free(listing);
	return r == -EBADMSG ? 0 : r;
}

int node_gate_record_find_differences(const struct node_source_step *step,
				      const struct catalog_value *listing)
{
	struct node_source_decision decision = {0};
	struct node_source_step trial = *step;
	struct catalog_value *edits = NULL;
	int r = catalog_values_match(listing, node_gate_record_of(step))
			? 0
			: node_merge_edits_find(&step->source->hashing, step->base, listing,
						&edits);

	trial.decision = &decision;
	if (catalog_value_count(edits) > 0 &&
	    (r = node_gate_record_prepare(step->source, step->txn)) == 0)
		r = merge(&trial, listing, NULL, NULL);
	step->decision->merged.differences = decision.merged.differences;
	decision.merged.differences = NULL;
	node_merge_close(&decision.merged);
	catalog_value_free(edits);
	return r == -EBADMSG ? 0 : r;
}

static int hash_record(struct node_source_step *step)
{
	struct node_source *source = step->source;
	const struct node_base_source *hashing =
		source->settings == NULL && source->hashings.len > 0
			? (const void *)source->hashings.bytes
			: &source->hashing;
	int r;

	source->bytes.len = 0;
	r = catalog_value_encode(node_gate_record_of(step), &source->bytes);
	step->waits.hash = node_base_hash(hashing, source->bytes.bytes, source->bytes.len);
	return r == -E2BIG ? 0 : r;
}

/* --- answers ---------------------------------------------------------------------------------- */

/* The paths in a list of the item, and those of the stored answers in lines. */
static struct catalog_value *answered_paths(int *error, const struct catalog_value *given,
					    const char *line, bool is_refusal)
{
	struct catalog_value *paths = catalog_map_check(
		error, catalog_value_type(given) == CATALOG_VALUE_LIST ? catalog_value_clone(given)
								       : catalog_value_new_list());

	for (const char *end; (end = strchr(line, '\n')) != NULL; line = end + 1)
		if ((line[0] == NODE_SOURCE_REFUSED) == is_refusal)
			catalog_map_push(
				error, paths,
				catalog_value_new_string_n(line + is_refusal,
							   (size_t)(end - line) - is_refusal));
	return paths;
}

static int print_answers(const struct catalog_value *paths, bool is_refusal,
			 const struct catalog_value *except, struct catalog_buffer *lines)
{
	const char mark[] = {is_refusal ? NODE_SOURCE_REFUSED : '\0', '\0'};
	int r = 0;

	for (size_t i = 0;
	     r == 0 && i < catalog_value_count(paths) && lines->len < CONFIRMED_BYTES_MAX; i++) {
		const char *path = catalog_value_text(catalog_value_at(paths, i, NULL));

		if (path != NULL && (path[0] == '/' || path[0] == '\0') &&
		    strlen(path) < CONFIRMED_BYTES_MAX && strchr(path, '\n') == NULL &&
		    !node_fields_selects(except, path))
			r = catalog_buffer_print(lines, "%s%s\n", mark, path);
	}
	return r;
}

int node_gate_record_answer(struct node_source_step *step, const struct catalog_value *paths,
			    bool is_refusal)
{
	struct catalog_buffer lines = {0};
	struct catalog_value *same, *other;
	struct node_source_waiting waiting;
	int r = node_source_row_waiting(step->txn, step->source->log, NODE_SOURCE_WAITING, step->id,
					&waiting);

	if (r != 0 || (waiting.reason == NULL && !is_refusal) ||
	    node_hold_named(waiting.reason)->waits_whole)
		return r;
	same = answered_paths(&r, paths, waiting.like, is_refusal);
	other = answered_paths(&r, NULL, waiting.like, !is_refusal);
	if (r == 0 && (r = print_answers(same, is_refusal, NULL, &lines)) == 0 &&
	    (r = print_answers(other, !is_refusal, paths, &lines)) == 0)
		r = catalog_buffer_append(&lines, "", 1);
	waiting.like = (const char *)lines.bytes;
	waiting.reason = waiting.reason != NULL ? waiting.reason : NODE_SOURCE_EDITED;
	if (r == 0)
		r = node_source_row_queue_waiting(NODE_SOURCE_WAITING, step->id, &waiting,
						  &step->decision->row);
	catalog_value_free(same);
	catalog_value_free(other);
	catalog_buffer_close(&lines);
	return r;
}

int node_gate_record(struct node_source_step *step, const struct catalog_value *listing)
{
	struct node_source_decision *decision = step->decision;
	struct catalog_value *take = NULL, *keep;
	bool is_reported, may_confirm;
	int r = node_gate_record_prepare(step->source, step->txn);

	if (r == 0 && step->waited.hash != 0)
		r = hash_record(step);
	/* If no record was reported, both hashes are 0, and an answer covers this one. */
	is_reported = step->waits.hash == step->waited.hash;
	may_confirm = is_reported || step->source->is_review;
	if (may_confirm)
		take = answered_paths(&r, catalog_value_get(step->item, "take"),
				      is_reported ? step->waited.like : "", false);
	keep = answered_paths(&r, catalog_value_get(step->item, "keep"), step->waited.like, true);
	if (r == 0)
		r = merge(step, listing, take, keep);
	catalog_value_free(take);
	catalog_value_free(keep);
	if (r == -EBADMSG) {
		decision->verdict = NODE_SOURCE_INVALID;
		step->waits = step->waited;
		return 0;
	}
	step->waits.reason = decision->merged.reason;
	if (r == 0 && !(may_confirm && catalog_value_get_bool(step->item, "release")) &&
	    !(is_reported && step->state.row.is_released))
		r = node_gate_holds_check(step);
	if (r != 0 || step->waits.reason == NULL)
		return r == 0 && decision->merged.is_open ? hash_record(step) : r;
	decision->waits = true;
	decision->is_news =
		step->waited.reason == NULL || strcmp(step->waited.reason, step->waits.reason) != 0;
	return hash_record(step);
}
