/* node/source/restore.c - restores an earlier version of a listing, without its withheld parts.
 *
 * Undoing a publication signs an old version again.  That version may have something that was
 * deliberately removed since, and the person who undoes a later mistake cannot be expected to know.
 *
 * For example, version 1 has a contact from the column "Officer".  The source then omits that
 * column, and version 3 gets a wrong title.  Restoring version 1 brings back the title, but not the
 * contact, whose path is reported.
 *
 * withhold() gives each barred property its current value, and the result passes the gate like any
 * record.  A property is barred if it has an erased text, or may have come from a column that is
 * now omitted.  The whole version is rejected if its dataset is erased, private or left out, if it
 * is a copy of such a dataset, or if withholding a property would lose one of its restrictions.  No
 * answer overrides these limits.
 */
#include "node/source/restore.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/ledger/log/log.h"
#include "catalog/model/columns.h"
#include "catalog/model/stored.h"
#include "node/source/derived.h"
#include "node/source/gate.h"
#include "node/source/layout/layout.h"
#include "node/source/publication.h"

#define VERSIONS_MAX 1000

struct limits {
	struct node_source_step *step;
	const struct catalog_value *current;  /* NULL unless it is listed */
	const struct catalog_value *last;     /* also if it is withdrawn */
	const struct catalog_value *settings; /* of the id's source */
	struct catalog_value *omitted;        /* as node_restore_note_omitted() stores it */
	struct node_erased own, all;
	int error;
};

int node_restore_note_omitted(struct node_source *source, struct catalog_txn *txn,
			      const struct catalog_value *old)
{
	struct catalog_value *choices = node_gate_choices(old), *sizes = NULL;
	struct catalog_value *changes = node_gate_changes(choices, source->settings);
	const struct catalog_value *omitted = catalog_value_get(changes, "omitted");
	struct catalog_log_status status = {0};
	int r = choices == NULL || changes == NULL ? -ENOMEM
						   : catalog_log_status(txn, source->log, &status);

	if (r == 0)
		r = node_source_store_get(txn, source->log, NODE_SOURCE_OMITTED, source->name,
					  &sizes);
	if (sizes == NULL)
		sizes = catalog_map_new();
	for (size_t i = 0; i < catalog_value_count(omitted); i++) {
		const char *property;

		(void)catalog_value_at(omitted, i, &property); /* only the key */
		catalog_map_put(&r, sizes, property, catalog_value_new_int((int64_t)status.size));
	}
	if (r == 0 && catalog_value_count(omitted) > 0)
		r = node_source_store_put(txn, source->log, NODE_SOURCE_OMITTED, source->name,
					  sizes);
	catalog_value_free(sizes);
	catalog_value_free(changes);
	catalog_value_free(choices);
	return r;
}

/* Whether the column of the landing page can have given a property of the version.  It gives files
 * instead of a page if its cell links to one, and documentation if it has several links. */
static bool may_be_from_link(const struct limits *limits, const char *key)
{
	const struct catalog_value *version = limits->step->record;

	return catalog_one_of_words(key, "distribution page") &&
	       catalog_value_get(version, "landingPage") == NULL;
}

/* Whether a version from before a column of the property was omitted has this value. */
static bool predates_omission(struct limits *limits, const char *key,
			      const struct catalog_value *value)
{
	const struct node_source_step *step = limits->step;
	uint64_t size = catalog_value_get_count(limits->omitted, key);
	uint64_t link_size = catalog_value_get_count(limits->omitted, "landingPage");
	struct catalog_entry entry = {.prev = step->state.index};
	struct catalog_buffer bytes = {0};
	bool is_found = false;
	int r = 0;

	if (link_size > size && may_be_from_link(limits, key))
		size = link_size;
	for (size_t i = 0; r == 0 && size > 0 && !is_found && entry.prev != CATALOG_ENTRY_PREV_NONE;
	     i++) {
		struct catalog_value *version = NULL;
		uint64_t index = entry.prev;

		r = node_publication_entry(step->txn, step->source->log, index, &bytes, &entry);
		if (r == 0 && index < size && entry.kind == CATALOG_ENTRY_PUT &&
		    catalog_stored_decode(entry.body, CATALOG_LISTING_ANY_KEYS, &version) ==
			    -ENOMEM)
			r = -ENOMEM;
		is_found = i == VERSIONS_MAX ||
			   catalog_values_match(catalog_value_get(version, key), value);
		catalog_value_free(version);
	}
	catalog_buffer_close(&bytes);
	if (r != 0 && r != -ENOENT)
		limits->error = r;
	return is_found;
}

/* Whether a version has a column of a data contract that the last one lacks.  The contract may have
 * classified it since, which the layout does not record. */
static bool has_lost_column(const struct limits *limits, const struct catalog_value *extra)
{
	const struct catalog_value *then = catalog_value_get(extra, CATALOG_COLUMNS_KEY);
	const struct catalog_value *now =
		catalog_value_get(catalog_value_get(limits->last, "extra"), CATALOG_COLUMNS_KEY);

	for (size_t i = 0; i < catalog_value_count(then); i++) {
		const struct catalog_value *table = catalog_value_at(then, i, NULL);
		const struct catalog_value *columns = catalog_value_get(table, "columns");
		const struct catalog_value *kept = catalog_value_get(
			catalog_values_find(now, "name", catalog_value_get_text(table, "name")),
			"columns");

		for (size_t k = 0; k < catalog_value_count(columns); k++)
			if (catalog_values_find(
				    kept, "name",
				    catalog_value_get_text(catalog_value_at(columns, k, NULL),
							   "name")) == NULL)
				return true;
	}
	return false;
}

/* Whether the source omits a column, and nothing that it publishes can have given the value.  This
 * needs no record, so it also covers adopted listings and columns that earlier releases omitted. */
static bool lacks_column(const struct limits *limits, const char *key,
			 const struct catalog_value *value)
{
	const struct catalog_value *layout = catalog_value_get(limits->settings, "layout");
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	const struct catalog_value *current = catalog_value_get(limits->current, key);
	const char *heading, *target;

	if (strcmp(key, "extra") == 0 && columns != NULL && !node_layout_gives(layout, "title") &&
	    has_lost_column(limits, value))
		return true;
	for (size_t i = 0; strcmp(key, "extra") == 0 && i < catalog_value_count(value); i++) {
		(void)catalog_value_at(value, i, &heading); /* only the key */
		target = node_layout_target(layout, heading);
		if (target != NULL && catalog_one_of_words(target, "omit none"))
			return true;
	}
	if (current != NULL ||
	    (may_be_from_link(limits, key) && node_layout_gives(layout, "landingPage")) ||
	    catalog_one_of_words(key, "extra original accessRights license policy") ||
	    catalog_values_contain_text(catalog_value_get(layout, "lost"), key) ||
	    catalog_value_get(catalog_value_get(limits->settings, "defaults"), key) != NULL)
		return false;
	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		target = catalog_value_text(catalog_value_at(columns, i, NULL));
		if (target != NULL && strcspn(target, ".@") == strlen(key) &&
		    strncmp(target, key, strlen(key)) == 0)
			return false;
	}
	return catalog_values_contain_text(columns, "omit") ||
	       catalog_values_contain_text(columns, "none");
}

/* No column can have given attached files. */
static bool are_attached(const struct catalog_value *files)
{
	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (!node_derived_is_attached(catalog_value_at(files, i, NULL)))
			return false;
	return catalog_value_count(files) > 0;
}

static bool is_barred(struct limits *limits, const char *key, const struct catalog_value *value)
{
	/* Unrelated datasets share these, so another dataset's erasure says nothing about them. */
	bool is_common = catalog_one_of_words(key, "keyword publisher rights distribution");
	/* These have one value, so the last one is not omitted while a column gives it. */
	bool is_supplied = catalog_one_of_words(key, "accessRights license policy") &&
			   catalog_values_match(value, catalog_value_get(limits->last, key)) &&
			   node_layout_gives(catalog_value_get(limits->settings, "layout"), key);

	if (catalog_values_match(value, catalog_value_get(limits->current, key)))
		return false;
	return node_erased_is_in(&limits->error, &limits->own, key, value) ||
	       (!is_common && node_erased_is_in(&limits->error, &limits->all, key, value)) ||
	       (!are_attached(value) && ((!is_supplied && predates_omission(limits, key, value)) ||
					 lacks_column(limits, key, value)));
}

/* Whether the property that a path of "original" belongs to is withheld or may be. */
static bool is_barred_original(const struct limits *limits, const struct catalog_value *version,
			       const struct catalog_value *paths, const char *path)
{
	char owner[64] = "/";

	if (sscanf(path, "/%62[^/]", owner + 1) != 1)
		return catalog_value_count(paths) > 0;
	if (catalog_value_get(version, owner + 1) != NULL)
		return catalog_values_contain_text(paths, owner);
	return catalog_value_get(limits->omitted, owner + 1) != NULL ||
	       lacks_column(limits, owner + 1, NULL);
}

/* An original value may quote a barred one, so it follows its property. */
static void withhold_originals(struct limits *limits, const struct catalog_value *version,
			       struct catalog_value *allowed, struct catalog_value *paths)
{
	struct catalog_value *then = catalog_value_take(allowed, "original"),
			     *kept = catalog_map_check(&limits->error, catalog_value_new_map());
	const struct catalog_value *now = catalog_value_get(limits->current, "original"), *value;
	const char *path;

	for (size_t i = 0; i < catalog_value_count(then); i++) {
		value = catalog_value_at(then, i, &path);
		if (catalog_values_match(value, catalog_value_get(now, path)) ||
		    !is_barred_original(limits, version, paths, path))
			catalog_map_put(&limits->error, kept, path, catalog_value_clone(value));
	}
	for (size_t i = 0; catalog_value_count(paths) > 0 && i < catalog_value_count(now); i++) {
		value = catalog_value_at(now, i, &path);
		if (is_barred_original(limits, version, paths, path))
			catalog_map_put(&limits->error, kept, path, catalog_value_clone(value));
	}
	if (catalog_value_count(paths) == 0 &&
	    catalog_value_count(kept) < catalog_value_count(then))
		catalog_map_push(&limits->error, paths, catalog_value_new_string("/original"));
	if (catalog_value_count(kept) > 0)
		catalog_map_put(&limits->error, allowed, "original", kept);
	else
		catalog_value_free(kept);
	catalog_value_free(then);
}

/* Give the barred properties of a version their current values, and list their paths. */
static void withhold(struct limits *limits, const struct catalog_value *version,
		     struct catalog_value *allowed, struct catalog_value *paths)
{
	for (size_t i = 0; i < catalog_value_count(version); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(version, i, &key);
		char path[64];

		if (is_barred(limits, key, value)) {
			(void)snprintf(path, sizeof path, "/%s", key); /* a property's name fits */
			catalog_map_push(&limits->error, paths, catalog_value_new_string(path));
			value = catalog_value_get(limits->current, key);
		}
		if (value != NULL)
			catalog_map_put(&limits->error, allowed, key, catalog_value_clone(value));
	}
	if (allowed != NULL)
		withhold_originals(limits, version, allowed, paths);
}

/* Whether a dataset or file lacks a restriction that its version has. */
static bool is_looser(int *error, const struct catalog_value *version,
		      const struct catalog_value *allowed)
{
	const struct node_gate gate = {.care = NODE_REPORTS, .listing = version};
	const struct node_gate_parts parts = {allowed, allowed, version};
	const struct catalog_value *then = catalog_value_get(version, "distribution"),
				   *now = catalog_value_get(allowed, "distribution");
	struct node_field term, given;
	bool loosens = false, has_same_files = catalog_values_match(then, now);

	for (size_t i = 0; node_gate_term(version, i, &term); i++) {
		(void)node_gate_term(allowed, i, &given); /* it has as many */
		term.value[NODE_FIELDS_RECORD] = given.value[NODE_FIELDS_LISTING];
		loosens |= !catalog_values_match(term.value[0], term.value[1]) &&
			   node_gate_judge(error, &gate, &parts, &term).loosens;
	}
	for (size_t i = 0; !has_same_files && i < catalog_value_count(then); i++)
		loosens |= is_looser(error, catalog_value_at(then, i, NULL),
				     i < catalog_value_count(now) ? catalog_value_at(now, i, NULL)
								  : NULL);
	return loosens;
}

static bool is_private(int *error, const struct node_source_state *state)
{
	static const enum catalog_reader_hidden causes[] = {
		CATALOG_READER_DRAFT, CATALOG_READER_PRIVATE, CATALOG_READER_EMBARGOED,
		CATALOG_READER_ROW_HIDDEN};
	struct catalog_value *body = NULL;
	bool is_found = state->row.hold != NODE_REASON_NONE || state->is_erased;

	if (state->is_listed)
		return false;
	if (state->body.len > 0 && catalog_stored_withdrawal(state->body, &body) != 0)
		*error = -ENOMEM;
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++)
		is_found |= node_source_row_is_reason(catalog_value_get_text(body, "reason"),
						      causes[i]);
	catalog_value_free(body);
	return is_found;
}

/* The one reason why a dataset is not restored.  explanations.txt has the way back for each. */
static struct catalog_problem explain(const struct node_source_step *step, bool is_withheld)
{
	enum node_reason reason = step->waits.reason;
	struct catalog_problem problem = {.found = "a private dataset",
					  .expected = "a dataset that is public in its source"};

	if (step->state.is_erased || reason == NODE_REASON_LIKE_ERASED)
		return (struct catalog_problem){.found = "erased data",
						.expected = "a dataset without erased data"};
	if (step->state.row.hold == NODE_REASON_UNTICKED)
		return (struct catalog_problem){.found = "a row that was left out",
						.expected = "a dataset whose row is included"};
	if (is_withheld)
		return problem;
	(void)snprintf(problem.expected, sizeof problem.expected, "no copy of a dataset that is %s",
		       reason == NODE_REASON_DUPLICATE ? "listed" : "withheld");
	problem.found[0] = '\0';
	if (strlen(step->waits.like) < sizeof problem.found)
		memcpy(problem.found, step->waits.like, strlen(step->waits.like) + 1);
	return problem;
}

static int load(struct limits *limits)
{
	struct node_source_step *step = limits->step;
	struct node_source *source = step->source;
	int r = node_source_step_load(step);
	const struct catalog_value *listing = step->last;

	limits->last = listing;
	limits->current = step->state.is_listed ? listing : NULL;
	limits->settings = catalog_value_get(source->all, step->state.row.source);
	limits->own.hashings = limits->all.hashings = catalog_buffer_span(&source->hashings);
	if (r == 0 && source->erased_texts.len == 0)
		r = node_erased_load_all(step->txn, source->log, &source->erased_texts);
	limits->all.hashes = source->erased_texts; /* borrowed */
	if (r == 0)
		r = node_erased_load(step->txn, source->log, step->id, listing, &limits->own);
	return r != 0 ? r
		      : node_source_store_get(step->txn, source->log, NODE_SOURCE_OMITTED,
					      step->state.row.source, &limits->omitted);
}

int node_restore_withhold(struct node_source_step *step)
{
	struct limits limits = {.step = step, .all.is_foreign = true};

	limits.error = load(&limits);
	step->allowed = catalog_map_check(&limits.error, catalog_value_new_map());
	step->withheld = catalog_map_check(&limits.error, catalog_value_new_list());
	withhold(&limits, step->record, step->allowed, step->withheld);
	step->record = step->offered = step->allowed;
	catalog_value_free(limits.omitted);
	catalog_buffer_close(&limits.own.hashes);
	return limits.error;
}

int node_restore_finish(struct node_source_step *step)
{
	const struct node_item *item = step->item;
	int r = 0;
	bool is_withheld = is_private(&r, &step->state);

	if (is_withheld || step->outcome.verdict == NODE_VERDICT_HELD) {
		catalog_map_drop(&step->hold);
		node_source_step_reject(step, explain(step, is_withheld));
	} else if (catalog_value_count(step->withheld) == 0) {
		return r;
	} else if (is_looser(&r, item->listing != NULL ? item->listing : item->approval.listing,
			     step->allowed)) {
		node_source_step_reject(
			step, (struct catalog_problem){
				      .found = "an erased or omitted restriction",
				      .expected = "a version whose restrictions may be restored"});
	} else {
		catalog_value_free(step->merged.reset);
		step->merged.reset = step->withheld;
		step->withheld = NULL;
	}
	return r;
}
