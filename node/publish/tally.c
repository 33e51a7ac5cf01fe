#include "node/publish/tally.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/source/migrate.h"
#include "node/publish/question_record.h"

#define PATHS_MAX 20 /* reported for one listing */

static int save(struct catalog_txn *txn, void *arg)
{
	int r = node_source_migrate_index(txn);

	return r != 0 ? r : node_source_save(arg, txn, false);
}

int node_tally_begin(struct node_tally *tally)
{
	tally->loosened_ids = catalog_value_new_list();
	tally->held_ids = catalog_value_new_list();
	tally->conflict_ids = catalog_value_new_list();
	tally->questions = catalog_value_new_list();
	if (node_change_list_init(&tally->changes, tally->is_dry) != 0 ||
	    tally->questions == NULL || tally->held_ids == NULL || tally->conflict_ids == NULL ||
	    tally->loosened_ids == NULL)
		return -ENOMEM;
	return tally->is_dry || tally->source->settings == NULL
		       ? 0
		       : catalog_store_write(tally->store, save, tally->source);
}

void node_tally_close(struct node_tally *tally)
{
	catalog_buffer_close(&tally->unpublished);
	catalog_value_free(tally->held_ids);
	catalog_value_free(tally->conflict_ids);
	catalog_value_free(tally->loosened_ids);
	catalog_value_free(tally->questions);
	node_change_list_close(&tally->changes);
}

/* Add an id to a report.  found is a list of conflicts or paths. */
static int report(struct catalog_value *ids, const char *id, const struct catalog_value *found,
		  enum node_reason reason)
{
	struct catalog_value *paths = catalog_value_new_list(), *fields;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(found) && i < PATHS_MAX; i++) {
		const struct catalog_value *one = catalog_value_at(found, i, NULL),
					   *path = catalog_value_get(one, "path");

		catalog_map_push(&r, paths, catalog_value_clone(path != NULL ? path : one));
	}
	fields = catalog_map_of("paths", paths);
	catalog_map_text(&fields, "id", id);
	node_reason_add(&fields, "reason", reason);
	catalog_map_push(&r, ids, fields);
	return r;
}

/* A conflict is no question if the source's value has already replaced the edit. */
static int add_questions(struct node_tally *tally, const struct node_item *item,
			 const struct node_outcome *outcome)
{
	const struct catalog_value *conflicts = outcome->conflicts;
	int r = 0;

	if (catalog_value_count(tally->questions) >= NODE_TALLY_NAMED_MAX)
		return 0;
	if (outcome->waits && item->hold.reason == NODE_REASON_REMARK)
		return node_question_record_remark(tally->questions, outcome->id, item->listing,
						   item->hold.column, item->hold.value);
	if (outcome->hold != NULL)
		return node_question_record_row(tally->questions, outcome->id, item->listing,
						outcome->hold, tally->source->settings);
	for (size_t i = 0; r == 0 && i < catalog_value_count(conflicts) && i < PATHS_MAX; i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);

		if (catalog_value_count(conflict) > 1 &&
		    !catalog_value_get_bool(conflict, "applied"))
			r = node_question_record_change(tally->questions, outcome->id,
							item->listing, conflict);
	}
	return r;
}

/* Name the ids that are held, in conflict, or published with looser terms. */
static int add_findings(struct node_tally *tally, const struct node_outcome *outcome)
{
	int r = 0;

	if (outcome->hold != NULL && tally->held++ < NODE_TALLY_NAMED_MAX) {
		struct catalog_value *held =
			catalog_map_of("hold", catalog_value_clone(outcome->hold));

		catalog_map_text(&held, "id", outcome->id);
		r = catalog_map_append(&held, tally->held_ids);
	}
	if (r == 0 && catalog_value_count(outcome->conflicts) > 0 &&
	    tally->conflicts++ < NODE_TALLY_NAMED_MAX)
		r = report(tally->conflict_ids, outcome->id, outcome->conflicts, outcome->conflict);
	if (r == 0 && outcome->loosened != NULL && tally->loosened++ < NODE_TALLY_NAMED_MAX)
		r = report(tally->loosened_ids, outcome->id, outcome->loosened, NODE_REASON_NONE);
	return r;
}

int node_tally_add(struct node_tally *tally, const struct node_item *item,
		   const struct node_outcome *outcome, const struct node_signed *done)
{
	const struct node_source *source = tally->source;
	const struct catalog_value *listing =
		node_item_is_approved(item) ? item->approval.listing : item->listing;
	const char *id = outcome->id;
	size_t asked = catalog_value_count(tally->questions);
	bool is_offered = node_item_offers_listing(item), has_question;
	int r = 0;

	if (done->listing != NULL && done->verdict != NODE_VERDICT_UNCHANGED)
		r = node_change_list_add_put(&tally->changes, id, outcome->current, done->listing,
					     done->verdict == NODE_VERDICT_NEW);
	if (r == 0)
		r = add_findings(tally, outcome);
	if (r == 0)
		r = add_questions(tally, item, outcome);
	has_question = catalog_value_count(tally->questions) > asked;
	if (r == 0 && (outcome->waits || has_question))
		r = node_change_list_add_waiting(
			&tally->changes, id, item,
			has_question ? catalog_value_at(tally->questions, asked, NULL) : NULL,
			catalog_value_get(source->settings, "layout"));
	tally->has_opaque_ids |= is_offered && catalog_value_get(listing, "identifier") == NULL;
	if (outcome->asks_links && tally->closed_links++ == 0)
		(void)snprintf(tally->closed_link_id, sizeof tally->closed_link_id, "%s",
			       id); /* it fits */
	tally->waiting += outcome->waits;
	tally->rows_waiting += outcome->waits && (outcome->hold != NULL || !is_offered);
	tally->newly_waiting += outcome->is_news;
	if (r == 0 && source->settings != NULL && !done->has_entry &&
	    outcome->state == NODE_STATE_ABSENT) {
		uint64_t hash = node_base_hash(&source->hashing, id, strlen(id));

		r = catalog_buffer_append(&tally->unpublished, &hash, sizeof hash);
	}
	return r;
}

struct ending {
	bool has_opaque_ids;
	const struct node_source *source;
	struct catalog_value *result;
	struct catalog_buffer *unpublished; /* NULL if the input was incomplete */
	struct catalog_buffer gone;         /* ids, each with its NUL */
};

static int compare_hashes(const void *a, const void *b)
{
	return memcmp(a, b, sizeof(uint64_t));
}

static int find_gone(void *arg, const char *id, const struct node_source_row *row)
{
	struct ending *ending = arg;
	const struct catalog_buffer *seen = ending->unpublished;
	uint64_t hash;

	if (row->hold == NODE_REASON_UNTICKED || row->is_released ||
	    row->versions[0].index != CATALOG_ENTRY_PREV_NONE ||
	    strcmp(row->source, ending->source->name) != 0)
		return 0;
	hash = node_base_hash(&ending->source->hashing, id, strlen(id));
	if (seen->len > 0 && bsearch(&hash, seen->bytes, seen->len / sizeof hash, sizeof hash,
				     compare_hashes) != NULL)
		return 0;
	return catalog_buffer_append(&ending->gone, id, strlen(id) + 1);
}

static int forget_gone(struct catalog_txn *txn, struct ending *ending)
{
	const struct catalog_buffer *seen = ending->unpublished;
	int r;

	if (seen->len > 0)
		qsort(seen->bytes, seen->len / sizeof(uint64_t), sizeof(uint64_t), compare_hashes);
	r = node_source_row_each(txn, ending->source->log, "", find_gone, ending);
	for (size_t at = 0; r == 0 && at < ending->gone.len;) {
		const char *id = (const char *)ending->gone.bytes + at;

		r = node_source_row_delete(txn, ending->source->log, id);
		at += strlen(id) + 1;
	}
	catalog_buffer_close(&ending->gone);
	return r;
}

static int store_result(struct catalog_txn *txn, void *arg)
{
	struct ending *ending = arg;
	const struct node_source *source = ending->source;
	struct catalog_value *settings; /* read again: a run may have been requested meanwhile */
	int r = node_source_store_get(txn, source->log, NODE_SOURCE_SETTINGS, source->name,
				      &settings);

	if (settings != NULL)
		catalog_value_free(catalog_value_take(settings, "rebuilt"));
	if (!source->policy.only_restricts) /* otherwise the next run must still adopt listings */
		catalog_map_put(&r, settings, "has_run", catalog_value_new_bool(true));
	if (ending->has_opaque_ids &&
	    (source->kind == NODE_SOURCE_KIND_AUTOMATIC || source->kind == NODE_SOURCE_KIND_CONFIG))
		catalog_map_put(&r, settings, "has_opaque_ids", catalog_value_new_bool(true));
	if (r == 0)
		r = node_source_store_put(txn, source->log, NODE_SOURCE_SETTINGS, source->name,
					  settings);
	catalog_value_free(settings);
	if (r == 0 && ending->unpublished != NULL)
		r = forget_gone(txn, ending);
	if (r == 0)
		r = node_source_store_result(txn, source->log, source->name, ending->result);
	return r != 0 ? r : node_source_delete_empty(txn, source->log);
}

int node_tally_end(struct node_tally *tally, bool is_complete, struct catalog_value **answer)
{
	static const char *const keys[] = {"new",       "changed",      "unchanged", "rejected",
					   "withdrawn", "held",         "conflicts", "loosened",
					   "waiting",   "newly_waiting"};
	struct ending ending = {.source = tally->source,
				.has_opaque_ids = tally->has_opaque_ids,
				.unpublished = is_complete ? &tally->unpublished : NULL};
	const struct node_question links = {.kind = NODE_QUESTION_LINKS,
					    .rows = tally->closed_links,
					    .example = tally->closed_link_id};
	struct catalog_value *counts;
	int r;

	if (links.rows > 0 && node_question_add(tally->questions, &links) != 0)
		return -ENOMEM;
	catalog_map_value(answer, "questions", node_question_record_join(tally->questions));
	catalog_map_value(answer, "changes", catalog_value_clone(tally->changes.items));
	if (tally->source->settings != NULL || tally->conflicts > 0) {
		catalog_map_count(answer, "conflicts", tally->conflicts);
		catalog_map_value(answer, "conflict_ids", catalog_value_clone(tally->conflict_ids));
	}
	if (tally->source->settings != NULL || tally->loosened > 0) {
		catalog_map_count(answer, "loosened", tally->loosened);
		catalog_map_value(answer, "loosened_ids", catalog_value_clone(tally->loosened_ids));
	}
	if (tally->source->settings == NULL)
		return 0;
	catalog_map_count(answer, "held", tally->held);
	catalog_map_value(answer, "held_ids", catalog_value_clone(tally->held_ids));
	catalog_map_count(answer, "waiting", tally->waiting);
	catalog_map_count(answer, "rows_waiting", tally->rows_waiting);
	catalog_map_count(answer, "newly_waiting", tally->newly_waiting);
	if (tally->is_dry || *answer == NULL || catalog_value_get(*answer, "refusal") != NULL)
		return 0;
	counts = catalog_map_new();
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		catalog_map_count(&counts, keys[i], catalog_value_get_count(*answer, keys[i]));
	ending.result = catalog_map_of("counts", counts);
	if (tally->closed_links > 0)
		catalog_map_count(&ending.result, "closed_links", tally->closed_links);
	if (tally->newly_waiting > 0)
		catalog_map_count(&ending.result, "waiting_runs", 1);
	if (tally->loosened > 0)
		catalog_map_value(&ending.result, "loosened_ids",
				  catalog_value_clone(tally->loosened_ids));
	r = ending.result == NULL ? -ENOMEM
				  : catalog_store_write(tally->store, store_result, &ending);
	catalog_value_free(ending.result);
	return r;
}
