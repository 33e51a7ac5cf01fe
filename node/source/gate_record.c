#include "node/source/gate_record.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/licence.h"
#include "node/source/erased.h"
#include "node/source/gate.h"
#include "node/source/index.h"
#include "node/source/layout.h"

#define CONFIRMED_BYTES_MAX 4096 /* of the paths that are stored for one record */

/* In ascending order of importance. */
enum match { NO_MATCH, DUPLICATE, WITHHELD, ERASED };

static const struct {
	const char *reason, *noun;
} matches[] = {
	[DUPLICATE] = {"duplicate", "a source's listing"},
	[WITHHELD] = {"like_withheld", "the withheld row"},
	[ERASED] = {"like_erased", "the erased listing"},
};

struct search {
	struct node_source_step *step;
	struct node_base_keys keys;
	enum match match;
	const char *like;
};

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
}

static const struct catalog_value *record_of(const struct node_source_step *step)
{
	return catalog_value_get(step->item, step->is_held ? "record" : "listing");
}

/* --- lost columns ----------------------------------------------------------------------------- */

/* The next property of the layout's `lost` that no column or default gives to the record; NULL
 * after the last.  *cursor starts at 0. */
static const char *next_lost(const struct node_source_step *step, size_t *cursor)
{
	const struct catalog_value *layout = catalog_value_get(step->source->settings, "layout");
	const struct catalog_value *lost = catalog_value_get(layout, "lost");
	const struct catalog_value *defaults =
		catalog_value_get(step->source->settings, "defaults");

	while (*cursor < catalog_value_count(lost)) {
		const char *key = catalog_value_text(catalog_value_at(lost, (*cursor)++, NULL));
		/* Default rights do not apply to a record that has a licence. */
		bool has_default = catalog_value_get(defaults, key) != NULL &&
				   (strcmp(key, "rights") != 0 ||
				    catalog_value_get(record_of(step), "license") == NULL);

		if (!has_default && !node_layout_gives(layout, key) &&
		    catalog_value_get(record_of(step), key) == NULL)
			return key;
	}
	return NULL;
}

/* A copy of the record with the listing's values of lost columns; NULL if there are none. */
static struct catalog_value *keep_lost(int *error, const struct node_source_step *step,
				       const struct catalog_value *listing)
{
	struct catalog_value *record = NULL;
	const char *key;

	if (catalog_value_get_bool(step->item, "release")) /* it may be another dataset */
		return NULL;
	for (size_t cursor = 0; *error == 0 && (key = next_lost(step, &cursor)) != NULL;) {
		const struct catalog_value *value = catalog_value_get(listing, key);

		if (value != NULL && record == NULL)
			record = catalog_map_check(error, catalog_value_clone(record_of(step)));
		if (value != NULL)
			catalog_map_put(error, record, key, catalog_value_clone(value));
	}
	return record;
}

void node_gate_record_keep_question(struct node_source_step *step)
{
	/* A reviewed item has the kept values, so only the settings count. */
	const struct node_source_step bare = {.source = step->source};

	if (step->waits.reason == NULL && step->waited.reason != NULL &&
	    catalog_one_of_words(step->waited.reason, "absent loosened") &&
	    catalog_value_get(step->item, "take") == NULL && next_lost(&bare, &(size_t){0}) != NULL)
		step->waits = step->waited;
}

/* --- matching records ------------------------------------------------------------------------- */

static bool matches_row(const struct node_base_keys *keys, const struct node_source_row *row)
{
	struct node_base base;

	if (node_base_decode(row->versions[0].base, &base) != 0)
		return false;
	for (size_t i = 0; i < base.former_count; i++) {
		struct node_base_keys former = node_base_former(&base, i);

		if (node_index_matches(keys, &former))
			return true;
	}
	return node_index_matches(keys, &base.keys);
}

/* Whether the record has a text that was erased from another id. */
static bool restores_text(int *error, const struct node_source_step *step, const char *id)
{
	struct node_erased erased = {.hashings = catalog_buffer_span(&step->source->hashings)};
	bool restores;

	*error = node_erased_load(step->txn, step->source->log, id, NULL, &erased);
	restores = node_erased_is_in(error, &erased, NULL, record_of(step));
	catalog_buffer_close(&erased.hashes);
	return restores;
}

/* What it means that the record matches an id. */
static enum match classify(const struct node_source_step *step, const char *id,
			   const struct node_source_state *state)
{
	const struct node_source *source = step->source;
	enum node_source_claim claim = node_source_claim(source, id, &state->row);

	if (state->hold == NODE_SOURCE_ERASED)
		return ERASED;
	/* In the editor, a person may undo the withdrawal of this very listing. */
	if (state->row.source[0] == '\0' ||
	    (source->is_review && state->hold == NODE_SOURCE_WITHDRAWN &&
	     strcmp(id, step->id) == 0))
		return NO_MATCH;
	if (state->hold == NODE_SOURCE_VISIBILITY ? claim == NODE_SOURCE_TAKEN
						  : state->hold != NODE_SOURCE_NOT_HELD)
		return WITHHELD;
	return state->is_listed && (claim == NODE_SOURCE_TAKEN || state->row.is_moved) &&
			       !source->permits_duplicates
		       ? DUPLICATE
		       : NO_MATCH;
}

static int consider(void *arg, const char *id)
{
	struct search *search = arg;
	struct node_source_step *step = search->step;
	struct node_source *source = step->source;
	struct node_source_state state;
	bool was_erased = false;
	enum match match;
	int r = node_source_row_get(step->txn, source->log, id, &state.row);

	if (r == 0 || (r == -ENOENT && source->settings != NULL))
		r = node_erased_match(step->txn, source->log, id, &search->keys, &was_erased);
	if (r != 0 || !(was_erased || matches_row(&search->keys, &state.row)))
		return r == -ENOENT ? 0 : r;
	r = node_source_row_state(step->txn, source->log, id, &source->bytes, &state);
	if (r != 0)
		return r;
	match = classify(step, id, &state);
	/* After a restore, the log may lack the erased listing. */
	if ((was_erased && state.index == CATALOG_ENTRY_PREV_NONE) ||
	    (strcmp(id, step->id) != 0 && restores_text(&r, step, id)))
		match = ERASED;
	if (match > search->match) {
		search->match = match;
		search->like = id;
	}
	return r;
}

/* own has the record's keys with the source's salt, or is NULL. */
static int find_match(struct search *search, const struct node_base_keys *own)
{
	const struct node_source_step *step = search->step;
	const struct node_source *source = step->source;
	const struct node_base_source *hashings = (const void *)source->hashings.bytes;
	const struct node_index rows = {step->txn, source->log, NODE_SOURCE_ROW_INDEX},
				erased = {step->txn, source->log, NODE_SOURCE_ERASED_INDEX};
	int r = 0;

	if (own == NULL && step->state.row.source[0] != '\0' && step->base.len == 0) {
		search->match = classify(step, step->id, &step->state); /* only the id is known */
		search->like = step->id;
	}
	for (size_t i = 0; r == 0 && i < source->hashings.len / sizeof *hashings; i++) {
		if (own != NULL &&
		    memcmp(hashings[i].key, source->hashing.key, sizeof hashings->key) == 0)
			search->keys = *own;
		else
			r = node_base_keys_of(&hashings[i], record_of(step), &search->keys);
		if (r == 0)
			r = node_index_each(&rows, &search->keys, consider, search);
		if (r == 0)
			r = node_index_each(&erased, &search->keys, consider, search);
		if (r == 0 &&
		    node_erased_dataset_keys(&hashings[i], record_of(step), &search->keys))
			r = node_index_each(&erased, &search->keys, consider, search);
	}
	return r == -E2BIG ? 0 : r; /* the caller rejects it */
}

/* Whether a different dataset would inherit the edits or lost terms of this id. */
static bool is_replaced(const struct node_source_step *step, const struct node_base_keys *keys)
{
	struct node_index_likeness likeness;
	struct node_base old;

	if (node_base_decode(step->base, &old) != 0)
		return false;
	likeness = node_index_compare(keys, &old.keys);
	return likeness.same == 0 && likeness.different >= 2;
}

void node_gate_record_add_hold(const struct node_source_waiting *waiting,
			       struct catalog_value **fields)
{
	struct catalog_value *hold;

	if (!node_source_row_is_held(waiting))
		return;
	hold = catalog_map_of("reason", catalog_value_new_string(waiting->reason));
	catalog_map_optional(&hold, "like", waiting->like[0] != '\0' ? waiting->like : NULL);
	catalog_map_value(fields, "hold", hold);
}

/* A source forgets a private row that leaves its file, but that does not release a held copy. */
static int match_forgotten(struct search *search)
{
	const struct node_source_step *step = search->step;
	const struct node_source_waiting *waited = &step->waited;
	struct node_source_row row;
	int r;

	if (waited->reason == NULL || strcmp(waited->reason, matches[WITHHELD].reason) != 0 ||
	    waited->like[0] == '\0')
		return 0;
	r = node_source_row_get(step->txn, step->source->log, waited->like, &row);
	if (r != -ENOENT)
		return r;
	search->match = WITHHELD;
	search->like = waited->like;
	return 0;
}

static int check_holds(struct node_source_step *step)
{
	struct node_source_decision *decision = step->decision;
	struct catalog_problem *problem = &decision->merged.problem;
	bool has_source = step->source->settings != NULL;
	struct search search = {.step = step, .like = step->id};
	struct node_base base = {0};
	bool lacks_terms = next_lost(step, &(size_t){0}) != NULL;
	int r = 0;

	if (step->state.is_listed && !decision->merged.has_edits && !lacks_terms)
		return 0;
	if (has_source)
		r = node_base_decode(catalog_buffer_span(&decision->merged.base), &base);
	else if (catalog_value_count(step->source->all) == 0 ||
		 catalog_listing_check(record_of(step), NULL) != 0)
		return 0;
	if (r == 0 && !step->state.is_listed)
		r = find_match(&search, has_source ? &base.keys : NULL);
	if (r == 0 && !step->state.is_listed && search.match == NO_MATCH && has_source &&
	    matches_row(&base.keys, &step->state.row))
		r = match_forgotten(&search);
	if (r != 0)
		return r;
	if (search.match != NO_MATCH)
		step->waits.reason = matches[search.match].reason;
	else if (decision->merged.has_edits && is_replaced(step, &base.keys))
		step->waits.reason = "replaced";
	else if (lacks_terms && (!step->state.is_listed || is_replaced(step, &base.keys)))
		step->waits.reason = "no_terms";
	else
		return 0;
	step->waits.like = strcmp(step->waits.reason, "no_terms") != 0 ? search.like : "";
	node_merge_close(&decision->merged);
	decision->verdict =
		has_source || step->source->is_review ? NODE_SOURCE_HELD : NODE_SOURCE_INVALID;
	decision->held = catalog_map_of("id", catalog_value_new_string(step->id));
	node_gate_record_add_hold(&step->waits, &decision->held);
	if (!has_source) {
		*problem = (struct catalog_problem){
			.path = "id",
			.expected = "a different dataset, or confirmation with --release"};
		(void)snprintf(problem->found, sizeof problem->found, "a copy of %s %s",
			       matches[search.match].noun, search.like);
		for (size_t len = strlen(problem->found);
		     catalog_utf8_check(problem->found, len) != 0;)
			problem->found[--len] = '\0'; /* it was cut inside a character */
	}
	return decision->held != NULL ? 0 : -ENOMEM;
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
		r = node_merge_edited(&source->hashing, step->base, listing, &paths);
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
	if (r == 0 && node_source_is_named(old) && source->changes == NULL) {
		r = node_source_store_get(txn, source->log, NODE_SOURCE_CHOICES, source->name,
					  &choices);
		if (choices == NULL)
			choices = catalog_map_check(&r, node_gate_choices(old));
		if (r == 0)
			source->changes =
				catalog_map_check(&r, node_gate_changes(choices, source->settings));
		catalog_value_free(choices);
	}
	if (r == 0 && (source->memory = calloc(1, sizeof *source->memory)) == NULL)
		r = -ENOMEM;
	return r;
}

static int merge(struct node_source_step *step, const struct catalog_value *listing,
		 const struct catalog_value *take)
{
	struct node_source *source = step->source;
	struct node_merge_result *merged = &step->decision->merged;
	bool has_source = source->settings != NULL;
	bool restores = catalog_value_get_bool(step->item, "restores");
	struct node_erased erased = {.hashings = catalog_buffer_span(&source->hashings)};
	int r = 0;
	struct catalog_value *choices = has_source ? row_choices(&r, step) : NULL;
	struct catalog_value *missed =
		choices != NULL
			? catalog_map_check(&r, node_gate_changes(choices, source->settings))
			: NULL;
	struct catalog_value *kept = keep_lost(&r, step, listing);
	const struct node_gate gate = {
		.only_reports = !has_source && !restores &&
				!node_source_is_named(
					catalog_value_get(source->all, step->state.row.source)),
		.is_review = source->is_review && (has_source || restores) && !source->erases_older,
		.is_stated = source->is_stated || catalog_value_get_bool(step->item, "stated"),
		.is_verbatim = source->erases_older || catalog_value_get_bool(step->item, "stated"),
		.is_open = catalog_value_get_bool(step->item, "open"),
		.changes = source->changes,
		.missed = missed,
		.take = take,
		.listing = listing,
		.erased = &erased,
		.memory = source->memory};
	const struct node_merge_input input = {.source = &source->hashing,
					       .record = kept != NULL ? kept : record_of(step),
					       .listing = listing,
					       .base = has_source ? step->base
								  : (struct catalog_span){0},
					       .take = catalog_value_get(step->item, "take"),
					       .keep = catalog_value_get(step->item, "keep"),
					       .bytes_max = source->bytes_max,
					       .gate = &gate,
					       .is_held = step->is_held};

	if (r == 0 && listing != NULL && !gate.only_reports)
		r = node_erased_load(step->txn, source->log, step->id, listing, &erased);
	if (r == 0 &&
	    (has_source || erased.hashes.len > 0 || node_gate_terms_differ(listing, input.record)))
		r = node_merge_record(&input, merged);
	catalog_buffer_close(&erased.hashes);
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
	if (listing != NULL && (r = merge(&step, listing, NULL)) == 0 &&
	    !catalog_value_equal(decision.merged.listing, listing)) {
		*ret_listing = decision.merged.listing;
		decision.merged.listing = NULL;
	}
	node_merge_close(&decision.merged);
	catalog_value_free(listing);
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
	r = catalog_value_encode(record_of(step), &source->bytes);
	step->waits.hash = node_base_hash(hashing, source->bytes.bytes, source->bytes.len);
	return r == -E2BIG ? 0 : r;
}

/* The paths that the item confirms and, if it is the reported record, those confirmed since. */
static struct catalog_value *confirmed_paths(int *error, const struct node_source_step *step,
					     bool is_reported)
{
	const struct catalog_value *take = catalog_value_get(step->item, "take");
	const char *line = is_reported ? step->waited.like : "", *end;
	struct catalog_value *paths = catalog_map_check(
		error, catalog_value_type(take) == CATALOG_VALUE_LIST ? catalog_value_clone(take)
								      : catalog_value_new_list());

	for (; (end = strchr(line, '\n')) != NULL; line = end + 1)
		catalog_map_push(error, paths,
				 catalog_value_new_string_n(line, (size_t)(end - line)));
	return paths;
}

int node_gate_record_confirm(struct node_source_step *step, const struct catalog_value *paths)
{
	struct catalog_buffer lines = {0};
	struct node_source_waiting waiting;
	int r = node_source_row_waiting(step->txn, step->source->log, NODE_SOURCE_WAITING, step->id,
					&waiting);

	if (r != 0 || waiting.reason == NULL || node_source_row_is_held(&waiting))
		return r;
	for (size_t i = 0;
	     r == 0 && i < catalog_value_count(paths) && lines.len < CONFIRMED_BYTES_MAX; i++) {
		const char *path = catalog_value_text(catalog_value_at(paths, i, NULL));

		if (path != NULL && strlen(path) < CONFIRMED_BYTES_MAX &&
		    strchr(path, '\n') == NULL)
			r = catalog_buffer_print(&lines, "%s\n", path);
	}
	if (r == 0)
		r = catalog_buffer_append(&lines, "", 1);
	waiting.like = (const char *)lines.bytes;
	if (r == 0)
		r = node_source_row_queue_waiting(NODE_SOURCE_WAITING, step->id, &waiting,
						  &step->decision->row);
	catalog_buffer_close(&lines);
	return r;
}

int node_gate_record(struct node_source_step *step, const struct catalog_value *listing)
{
	struct node_source_decision *decision = step->decision;
	struct catalog_value *take = NULL;
	bool is_reported, may_confirm;
	int r = node_gate_record_prepare(step->source, step->txn);

	if (r == 0 && step->waited.hash != 0)
		r = hash_record(step);
	is_reported = step->waits.hash == step->waited.hash;
	may_confirm = is_reported || step->source->is_review;
	if (may_confirm)
		take = confirmed_paths(&r, step, is_reported);
	if (r == 0)
		r = merge(step, listing, take);
	catalog_value_free(take);
	if (r == -EBADMSG) {
		decision->verdict = NODE_SOURCE_INVALID;
		step->waits = step->waited;
		return 0;
	}
	step->waits.reason = decision->merged.reason;
	if (r == 0 && !(may_confirm && catalog_value_get_bool(step->item, "release")) &&
	    !(is_reported && step->state.row.is_released))
		r = check_holds(step);
	if (r != 0 || step->waits.reason == NULL)
		return r;
	decision->waits = true;
	decision->is_news =
		step->waited.reason == NULL || strcmp(step->waited.reason, step->waits.reason) != 0;
	return hash_record(step);
}
