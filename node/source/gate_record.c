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
#include "catalog/format/input_counts.h"
#include "catalog/vocabulary/licence.h"
#include "node/source/forgotten.h"
#include "node/source/gate.h"
#include "node/source/gate_holds.h"
#include "node/source/layout/layout.h"

#define CONFIRMED_BYTES_MAX 4096 /* of the paths that are stored for one record */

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
		r = node_forgotten_check(source, txn, source->policy.is_review);
	if (r == 0 && (source->memory = calloc(1, sizeof *source->memory)) == NULL)
		r = -ENOMEM;
	source->links = node_closed_links_open(source->settings, source->policy.is_from_portal,
					       source->memory);
	return r;
}

/* If no record was reported, both hashes are 0, and an answer covers this one. */
static bool is_reported(const struct node_source_step *step)
{
	return step->waits.hash == step->waited.hash;
}

static bool may_confirm(const struct node_source_step *step)
{
	return is_reported(step) || step->source->policy.is_review;
}

static enum node_care care_of(const struct node_source_step *step)
{
	const struct node_source *source = step->source;

	if (source->settings == NULL && step->item->operation != NODE_OP_RESTORE)
		return node_source_is_named(catalog_value_get(source->all, step->state.row.source))
			       ? NODE_ASKS_IF_ABSENT
			       : NODE_REPORTS;
	return source->policy.is_review && !source->policy.erases_older ? NODE_ASKS_IF_LOOSER
									: NODE_ASKS_IF_ABSENT;
}

static struct node_gate gate_of(const struct node_source_step *step)
{
	const struct node_source *source = step->source;
	struct node_gate gate = {
		.care = care_of(step),
		.history = source->history,
		.statement = source->policy.erases_older ? NODE_STATES_ALL : step->item->statement,
		.changes = source->changes,
		.listing = step->last,
		.erased = &step->erased,
		.wording = node_wording_compare(catalog_value_get(source->settings, "layout"),
						step->record, step->last),
		.memory = source->memory};

	if (source->policy.absence_removes && gate.statement < NODE_STATES_ABSENCE)
		gate.statement = NODE_STATES_ABSENCE;
	/* A correction that waited would leave the text public that it is meant to erase. */
	if (source->policy.erases_older && gate.history == NODE_HISTORY_LOST_REMOVAL)
		gate.history = NODE_HISTORY_LOST_ROWS;
	return gate;
}

/* Only a named source of files has promised that an unchanged file signs nothing.  Nobody would
 * answer for a harvest or a plain run, and a correction that erases cannot wait. */
static bool asks_rules(const struct node_source_step *step)
{
	const struct catalog_value *settings = step->source->settings;

	return step->state.is_listed && node_source_is_kind(settings, "file") &&
	       !step->source->policy.erases_older &&
	       node_layout_has_old_rules(catalog_value_get(settings, "layout"));
}

/* Give the new base the keys of the record with its withheld links, by which the next run finds
 * its row. */
static int identify_with_links(struct node_source_step *step)
{
	struct catalog_buffer *old = &step->merged.base, new = {0};
	struct node_base base;
	int r = node_base_decode(catalog_buffer_span(old), &base);

	if (r == 0)
		r = node_base_keys_of(&step->source->hashing, step->record, &base.keys);
	if (r == 0)
		r = node_base_begin(base.rules, 0, &base.keys, &new);
	for (size_t i = 0; r == 0 && i < base.count; i++)
		r = node_base_add(node_base_at(&base, i), &new);
	catalog_buffer_close(old);
	*old = new;
	return r;
}

/* A person has seen the links of an approved listing, and a restored version had its links in
 * public.  In a review, a release only ends a hold. */
static const char *links_answer(const struct node_source_step *step)
{
	const struct node_item *item = step->item;
	bool is_released =
		item->choices.row == NODE_CHOICE_ACCEPT && !step->source->policy.is_review;

	if (step->source->settings != NULL)
		return node_closed_links_answer(step->source->settings);
	if (item->choices.links != NODE_CHOICE_NONE)
		return item->choices.links == NODE_CHOICE_ACCEPT ? "yes" : "no";
	return node_item_is_approved(item) || item->operation == NODE_OP_RESTORE || is_released
		       ? "yes"
		       : "";
}

static void reject_link(struct node_source_step *step, const char *link)
{
	struct catalog_problem problem = {
		.path = "/distribution",
		.found = "a download link of data with a fee or restricted access",
		.expected = "no link or, if the link needs a sign-in, the answer links=yes"};

	if (catalog_value_has(step->offered, "landingPage", link))
		(void)snprintf(problem.path, sizeof problem.path, "/landingPage");
	node_source_step_reject(step, problem);
}

/* Outside a review, a whole listing with a new closed link is rejected, because nothing would store
 * the question.  One that only restricts a public link must not be delayed. */
int node_gate_record_links(struct node_source_step *step)
{
	const struct node_source *source = step->source;
	struct node_closed_links_item item = {.id = step->id, .answer = links_answer(step)};
	struct node_closed_links_verdict verdict;
	bool has_source = source->settings != NULL, is_asked = item.answer[0] == '\0';
	int r = node_source_step_load(step);

	step->kept = node_gate_holds_keep_lost(&r, step);
	item.record = step->offered = step->kept != NULL ? step->kept : step->record;
	item.listing = step->state.is_listed ? step->last : NULL;
	verdict = node_closed_links_judge(&r, &source->links, &item);
	step->unlinked = verdict.unlinked;
	if (r == 0 && !has_source && !source->policy.is_review && is_asked && verdict.adds) {
		reject_link(step, verdict.first_unanswered);
		return 0;
	}
	step->outcome.asks_links =
		is_asked && (has_source ? verdict.first : verdict.first_unanswered) != NULL;
	if (step->unlinked != NULL) {
		step->outcome.held_files = catalog_input_counts_files(step->offered) -
					   catalog_input_counts_files(step->unlinked);
		step->outcome.is_unlinked = !has_source;
		step->offered = step->unlinked;
	}
	return r;
}

/* The merge keeps such a text back.  A revoked version is not merged, so it is rejected instead. */
int node_gate_record_erased(struct node_source_step *step)
{
	const struct node_source *source = step->source;
	struct node_erased *erased = &step->erased;
	bool is_revoked = step->item->operation == NODE_OP_RETURN;
	int r = node_source_step_load(step);

	erased->hashings = catalog_buffer_span(&source->hashings);
	erased->phrases =
		(struct node_phrase_set){catalog_buffer_span(&source->phrases), step->last};
	if (r == 0 && (step->last != NULL || is_revoked))
		r = node_erased_load(step->txn, source->log, step->id, step->last, erased);
	if (r == 0 && is_revoked &&
	    (node_erased_is_in(&r, erased, NULL, step->record) ||
	     node_phrase_is_in(&r, &erased->phrases, NULL, NULL, step->record)))
		node_source_step_reject(step, (struct catalog_problem){
						      .found = "erased data",
						      .expected = "a dataset without erased data"});
	return r;
}

static int merge(struct node_source_step *step, const struct catalog_value *take,
		 const struct catalog_value *keep)
{
	struct node_source *source = step->source;
	struct node_merge_result *merged = &step->merged;
	const struct node_item *item = step->item;
	const struct catalog_value *layout = catalog_value_get(source->settings, "layout");
	bool has_source = source->settings != NULL, erases = source->policy.erases_older;
	bool has_erased = step->erased.hashes.len > 0 || step->erased.phrases.fingerprints.len > 0;
	int r = 0;
	struct catalog_value *choices = has_source ? row_choices(&r, step) : NULL;
	struct catalog_value *missed =
		choices != NULL
			? catalog_map_check(&r, node_gate_changes(choices, source->settings))
			: NULL;
	struct node_gate gate = gate_of(step);
	const struct node_merge_input input = {
		.source = &source->hashing,
		.record = step->offered,
		.listing = step->last,
		.base = has_source ? step->base : (struct catalog_span){0},
		.take = take,
		.asks_rules = asks_rules(step),
		.was_filled_down = step->state.is_listed && !erases &&
				   catalog_value_get_bool(layout, "filled_down"),
		.keep = has_source ? keep : NULL, /* an edit needs a base */
		.is_unseen = item->choices.keep == NULL &&
			     (step->waited.hash == 0 || !is_reported(step)),
		.bytes_max = step->state.body.len > source->bytes_max ? 0 : source->bytes_max,
		.gate = &gate,
		.lacks_terms = step->kept != NULL &&
			       node_gate_compare(step->kept, step->record) == NODE_GATE_LOOSER,
		.erases = erases,
		.is_complete = !has_source && (item->operation == NODE_OP_RESTORE ||
					       item->statement == NODE_STATES_ALL),
		.is_held = step->is_held};

	gate.missed = missed;
	gate.take = take;
	if (r == 0 && (has_source || has_erased || step->is_held ||
		       node_gate_terms_differ(step->last, step->offered)))
		r = node_merge_record(&input, merged);
	if (r == 0 && has_source && step->unlinked != NULL && merged->base.len > 0)
		r = identify_with_links(step);
	step->has_old_wording = step->last == NULL && gate.wording.is_unconfirmed;
	step->has_phrase =
		step->last == NULL &&
		node_phrase_is_in(&r, &step->erased.phrases, NULL, NULL,
				  merged->listing != NULL ? merged->listing : step->offered);
	catalog_value_free(missed);
	catalog_value_free(choices);
	if (!has_source) {
		merged->base.len = 0;
		if (merged->reason == NODE_REASON_NONE && !step->is_held)
			catalog_map_drop(&merged->listing);
	}
	return r;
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
	r = catalog_value_encode(step->record, &source->bytes);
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

	if (r != 0 || (waiting.reason == NODE_REASON_NONE && !is_refusal) ||
	    node_reason_get(waiting.reason)->waits_whole)
		return r;
	same = answered_paths(&r, paths, waiting.like, is_refusal);
	other = answered_paths(&r, NULL, waiting.like, !is_refusal);
	if (r == 0 && (r = print_answers(same, is_refusal, NULL, &lines)) == 0 &&
	    (r = print_answers(other, !is_refusal, paths, &lines)) == 0)
		r = catalog_buffer_append(&lines, "", 1);
	waiting.like = (const char *)lines.bytes;
	waiting.reason = waiting.reason != NODE_REASON_NONE ? waiting.reason : NODE_REASON_EDITED;
	if (r == 0)
		r = node_source_row_queue_waiting(NODE_SOURCE_WAITING, step->id, &waiting,
						  &step->queue);
	catalog_value_free(same);
	catalog_value_free(other);
	catalog_buffer_close(&lines);
	return r;
}

/* --- the guards ------------------------------------------------------------------------------- */

int node_gate_record_terms(struct node_source_step *step)
{
	const struct node_choices *choices = &step->item->choices;
	struct catalog_value *take = NULL, *keep;
	int r = node_source_step_load(step);

	if (r == 0 && step->waited.hash != 0)
		r = hash_record(step);
	if (may_confirm(step))
		take = answered_paths(&r, choices->take, is_reported(step) ? step->waited.like : "",
				      false);
	keep = answered_paths(&r, choices->keep, step->waited.like, true);
	if (r == 0)
		r = merge(step, take, keep);
	catalog_value_free(take);
	catalog_value_free(keep);
	step->waits.reason = step->merged.reason;
	if (r == -EBADMSG)
		node_source_step_reject(step, step->merged.problem);
	return r == -EBADMSG ? 0 : r;
}

/* Whether a release ends a hold whose question said nothing of the record's personal data. */
static bool overlooks_phrase(const struct node_source_step *step)
{
	enum node_reason hold = step->state.hold;

	return step->has_phrase && step->source->settings != NULL &&
	       ((hold != NODE_REASON_NONE && hold != NODE_REASON_VISIBILITY) ||
		(step->state.row.is_released && step->waited.reason != NODE_REASON_LIKE_ERASED));
}

int node_gate_record_copies(struct node_source_step *step)
{
	const struct node_item *item = step->item;
	/* No answer overrides the limits of restoring. */
	bool is_accepted =
		item->choices.row == NODE_CHOICE_ACCEPT && item->operation != NODE_OP_RESTORE;
	bool is_released = (is_accepted && may_confirm(step)) ||
			   (step->state.row.is_released && is_reported(step));
	int r;

	if (is_released && overlooks_phrase(step)) {
		node_source_step_reject(step,
					(struct catalog_problem){
						.found = "a text that was removed as personal data",
						.expected = "a row without removed personal data"});
		return 0;
	}
	r = is_released || step->source->policy.is_verified ? 0 : node_gate_holds_check(step);
	step->outcome.waits = step->waits.reason != NODE_REASON_NONE;
	step->outcome.is_news = step->outcome.waits && step->waited.reason != step->waits.reason;
	return r == 0 && (step->outcome.waits || step->merged.is_open) ? hash_record(step) : r;
}
