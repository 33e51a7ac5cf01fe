#include "node/answer/source_run.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/source.h"
#include "node/source/gate_holds.h"
#include "node/source/hold.h"
#include "node/source/migrate.h"
#include "node/source/question_record.h"

#define QUEUE_BYTES ((size_t)1024 * 1024)
#define PATHS_MAX   20 /* reported for one listing */

static int save(struct catalog_txn *txn, void *arg)
{
	int r = node_source_migrate_index(txn);

	return r != 0 ? r : node_source_save(arg, txn, false);
}

int node_source_run_begin(struct node_source_run *run)
{
	run->loosened_ids = catalog_value_new_list();
	run->held_ids = catalog_value_new_list();
	run->conflict_ids = catalog_value_new_list();
	run->questions = catalog_value_new_list();
	run->others = catalog_value_new_map();
	if (node_change_list_init(&run->changes, run->dry) != 0 || run->questions == NULL ||
	    run->others == NULL || run->held_ids == NULL || run->conflict_ids == NULL ||
	    run->loosened_ids == NULL)
		return -ENOMEM;
	return run->dry || run->source.settings == NULL
		       ? 0
		       : catalog_store_write(run->store, save, &run->source);
}

void node_source_run_close(struct node_source_run *run)
{
	node_source_close(&run->source);
	catalog_buffer_close(&run->rows);
	catalog_buffer_close(&run->unpublished);
	catalog_buffer_close(&run->seen);
	catalog_value_free(run->held_ids);
	catalog_value_free(run->conflict_ids);
	catalog_value_free(run->loosened_ids);
	catalog_value_free(run->questions);
	catalog_value_free(run->others);
	node_change_list_close(&run->changes);
}

static bool restricts(const struct catalog_value *item)
{
	const struct catalog_value *hold = catalog_value_get(item, "hold");

	return catalog_value_get(item, "record") != NULL &&
	       catalog_value_get(item, "listing") == NULL &&
	       (catalog_value_get_bool(hold, "restricts") ||
		node_hold_parse(catalog_value_get_text(hold, "reason")) == NODE_SOURCE_UNTICKED);
}

/* Only the first item about a listing may restrict it.  A later one would be merged with the stored
 * version, and undo a change that this run has not committed yet. */
static int restrict_listing(struct node_source_run *run, struct catalog_txn *txn, const char *id,
			    const struct catalog_value *item, struct node_source_decision *decision)
{
	size_t byte = (size_t)(decision->index / 8);
	uint8_t bit = (uint8_t)(1U << decision->index % 8);
	bool is_first;

	while (run->seen.len <= byte)
		if (catalog_buffer_append(&run->seen, "", 1) != 0)
			return -ENOMEM;
	is_first = (run->seen.bytes[byte] & bit) == 0;
	run->seen.bytes[byte] |= bit;
	if (!is_first || !(decision->verdict == NODE_SOURCE_HELD || restricts(item)))
		return 0;
	return node_gate_record_restrict(&run->source, txn, id, item, &decision->merged.listing);
}

int node_source_run_decide(struct node_source_run *run, const char *id,
			   const struct catalog_value *item, bool needs_listing,
			   struct node_source_decision *ret_decision)
{
	struct catalog_txn *txn;
	int r = catalog_store_begin(run->store, &txn);

	*ret_decision = (struct node_source_decision){0};
	if (r != 0)
		return r;
	r = node_gate_holds_check_id(&run->source, txn, id, item, ret_decision);
	if (r == 0)
		r = node_source_decide(&run->source, txn, id, item, needs_listing, ret_decision);
	else if (r == 1) /* a private record must not withdraw the other dataset */
		r = ret_decision->verdict == NODE_SOURCE_FOREIGN
			    ? catalog_value_set(run->others, id, catalog_value_new_bool(true))
			    : 0;
	if (r == 0 && run->source.settings != NULL && ret_decision->current.len > 0)
		r = restrict_listing(run, txn, id, item, ret_decision);
	catalog_store_end(txn);
	return r;
}

int node_source_run_check_owner(struct node_source_run *run, const char *id)
{
	struct node_source_row row;
	struct catalog_txn *txn;
	int r;

	if (run->source.settings == NULL)
		return 0;
	if (catalog_value_get(run->others, id) != NULL)
		return -EPERM;
	r = catalog_store_begin(run->store, &txn);
	if (r != 0)
		return r;
	r = node_source_row_get(txn, run->source.log, id, &row);
	if (r == 0 || r == -ENOENT)
		r = node_source_may_change(&run->source, id, &row) ? 0 : -EPERM;
	catalog_store_end(txn);
	return r;
}

/* Add an id to a report.  found is a list of conflicts or paths. */
static int report(struct catalog_value *ids, const char *id, const struct catalog_value *found,
		  const char *reason)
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
	catalog_map_optional(&fields, "reason", reason);
	catalog_map_push(&r, ids, fields);
	return r;
}

/* A conflict is no question if the source's value has already replaced the edit. */
static int add_questions(struct node_source_run *run, const char *id,
			 const struct catalog_value *item,
			 const struct node_source_decision *decision)
{
	const struct catalog_value *record = catalog_value_get(item, "listing");
	const struct catalog_value *hold = catalog_value_get(item, "hold");
	const struct catalog_value *conflicts = decision->merged.conflicts;
	int r = 0;

	if (catalog_value_count(run->questions) >= NODE_SOURCE_NAMED_MAX)
		return 0;
	if (decision->waits && catalog_value_get_bool(hold, "remark"))
		return node_question_record_remark(run->questions, id,
						   catalog_value_get(item, "record"), hold);
	if (decision->held != NULL)
		return node_question_record_row(run->questions, id, record,
						catalog_value_get(decision->held, "hold"),
						run->source.settings);
	for (size_t i = 0; r == 0 && i < catalog_value_count(conflicts) && i < PATHS_MAX; i++) {
		const struct catalog_value *conflict = catalog_value_at(conflicts, i, NULL);

		if (catalog_value_count(conflict) > 1 &&
		    !catalog_value_get_bool(conflict, "applied"))
			r = node_question_record_change(run->questions, id, record, conflict);
	}
	return r;
}

int node_source_run_record(struct node_source_run *run, const char *id,
			   const struct catalog_value *item,
			   const struct node_source_decision *decision,
			   struct catalog_publisher *publisher)
{
	const struct catalog_value *listing = catalog_value_get(item, "listing");
	size_t asked = catalog_value_count(run->questions);
	int r = 0;

	if (decision->held != NULL && run->held++ < NODE_SOURCE_NAMED_MAX)
		r = catalog_value_append(run->held_ids, catalog_value_clone(decision->held));
	else if (catalog_value_count(decision->merged.conflicts) > 0 &&
		 run->conflicts++ < NODE_SOURCE_NAMED_MAX)
		r = report(run->conflict_ids, id, decision->merged.conflicts,
			   decision->merged.reason);
	if (r == 0)
		r = add_questions(run, id, item, decision);
	if (r == 0 && (decision->waits || catalog_value_count(run->questions) > asked))
		r = node_change_list_add_waiting(
			&run->changes, id, item,
			catalog_value_count(run->questions) > asked
				? catalog_value_at(run->questions, asked, NULL)
				: NULL,
			catalog_value_get(run->source.settings, "layout"));
	if (r == 0 && decision->merged.loosened != NULL && run->loosened++ < NODE_SOURCE_NAMED_MAX)
		r = report(run->loosened_ids, id, decision->merged.loosened, NULL);
	run->has_opaque_ids |= catalog_value_get(listing, "identifier") == NULL && listing != NULL;
	if (decision->asks_links && run->closed_links++ == 0)
		(void)snprintf(run->closed_link_id, sizeof run->closed_link_id, "%s",
			       id); /* it fits */
	run->waiting += decision->waits;
	run->rows_waiting += decision->waits &&
			     (decision->held != NULL || catalog_value_get(item, "listing") == NULL);
	run->newly_waiting += decision->is_news;
	if (r == 0 && run->source.settings != NULL && publisher == NULL &&
	    decision->index == CATALOG_ENTRY_PREV_NONE) {
		uint64_t hash = node_base_hash(&run->source.hashing, id, strlen(id));

		r = catalog_buffer_append(&run->unpublished, &hash, sizeof hash);
	}
	if (r != 0 || run->dry || decision->row.len == 0)
		return r;
	if (publisher != NULL)
		return catalog_publisher_attach(publisher, node_source_row_store,
						catalog_buffer_span(&decision->row));
	r = catalog_buffer_append(&run->rows, decision->row.bytes, decision->row.len);
	return r != 0 || run->rows.len < QUEUE_BYTES ? r : node_source_run_flush(run);
}

static int store_rows(struct catalog_txn *txn, void *arg)
{
	const struct node_source_run *run = arg;

	return node_source_row_store(txn, run->source.log, catalog_buffer_span(&run->rows));
}

int node_source_run_flush(struct node_source_run *run)
{
	int r = run->rows.len > 0 ? catalog_store_write(run->store, store_rows, run) : 0;

	run->rows.len = 0;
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

	if (row->hold == NODE_SOURCE_UNTICKED || row->is_released ||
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
	catalog_map_put(&r, settings, "has_run", catalog_value_new_bool(true));
	if (ending->has_opaque_ids && (source->is_automatic || source->is_config))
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

int node_source_run_end(struct node_source_run *run, bool is_complete,
			struct catalog_value **answer)
{
	static const char *const keys[] = {"new",       "changed",      "unchanged", "rejected",
					   "withdrawn", "held",         "conflicts", "loosened",
					   "waiting",   "newly_waiting"};
	struct ending ending = {.source = &run->source,
				.has_opaque_ids = run->has_opaque_ids,
				.unpublished = is_complete ? &run->unpublished : NULL};
	const struct node_question links = {.kind = NODE_QUESTION_LINKS,
					    .rows = run->closed_links,
					    .example = run->closed_link_id};
	struct catalog_value *counts;
	int r;

	if (links.rows > 0 && node_question_add(run->questions, &links) != 0)
		return -ENOMEM;
	catalog_map_value(answer, "questions", node_question_record_join(run->questions));
	catalog_map_value(answer, "changes", catalog_value_clone(run->changes.items));
	if (run->source.settings != NULL || run->conflicts > 0) {
		catalog_map_count(answer, "conflicts", run->conflicts);
		catalog_map_value(answer, "conflict_ids", catalog_value_clone(run->conflict_ids));
	}
	if (run->source.settings != NULL || run->loosened > 0) {
		catalog_map_count(answer, "loosened", run->loosened);
		catalog_map_value(answer, "loosened_ids", catalog_value_clone(run->loosened_ids));
	}
	if (run->source.settings == NULL)
		return 0;
	catalog_map_count(answer, "held", run->held);
	catalog_map_value(answer, "held_ids", catalog_value_clone(run->held_ids));
	catalog_map_count(answer, "waiting", run->waiting);
	catalog_map_count(answer, "rows_waiting", run->rows_waiting);
	catalog_map_count(answer, "newly_waiting", run->newly_waiting);
	if (run->dry || *answer == NULL || catalog_value_get(*answer, "refusal") != NULL)
		return 0;
	counts = catalog_map_new();
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		catalog_map_count(&counts, keys[i], catalog_value_get_count(*answer, keys[i]));
	ending.result = catalog_map_of("counts", counts);
	if (run->closed_links > 0)
		catalog_map_count(&ending.result, "closed_links", run->closed_links);
	if (run->newly_waiting > 0)
		catalog_map_count(&ending.result, "waiting_runs", 1);
	if (run->loosened > 0)
		catalog_map_value(&ending.result, "loosened_ids",
				  catalog_value_clone(run->loosened_ids));
	r = ending.result == NULL ? -ENOMEM
				  : catalog_store_write(run->store, store_result, &ending);
	catalog_value_free(ending.result);
	return r;
}
