#include "node/ingest/report.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"

#define SAVED_CONFLICTS_MAX 1000

bool node_ingest_report_is_cut_short(const struct node_ingest *run)
{
	return run->ending == NODE_INGEST_NODE && run->error_code != -EPERM;
}

static struct catalog_value *left_out_kinds(const struct node_ingest_tally *tally)
{
	struct catalog_value *map = catalog_value_new_map();

	for (size_t i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		catalog_map_count(&map, catalog_reader_hidden_name((enum catalog_reader_hidden)i),
				  tally->left_out[i] -
					  (i == CATALOG_READER_PRIVATE ? tally->undecided : 0));
	if (tally->undecided > 0)
		catalog_map_count(&map, "undecided", tally->undecided);
	return map;
}

/* What was left out, rejected and withdrawn, by kind. */
static struct catalog_value *with_kinds(struct catalog_value *report, const struct node_ingest *run,
					const struct catalog_value *answer)
{
	const struct catalog_value *withdrawn = catalog_value_get(answer, "withdrawn_as");

	catalog_map_value(&report, "left_out_as", left_out_kinds(&run->tally));
	catalog_map_value(&report, "rejected_as",
			  catalog_map_of("id_of_another_file",
					 catalog_value_new_int((int64_t)run->tally.taken)));
	if (withdrawn != NULL)
		catalog_map_value(&report, "withdrawn_as", catalog_value_clone(withdrawn));
	return report;
}

struct catalog_value *node_ingest_report_make(const struct node_ingest *run,
					      const struct node_client_counts *counts,
					      const struct catalog_value *answer)
{
	const struct node_ingest_tally *tally = &run->tally;
	struct catalog_value *report = catalog_value_new_map();
	uint64_t named = catalog_value_count(tally->rejections);

	catalog_map_bool(&report, "dry_run", run->is_dry);
	catalog_map_bool(&report, "complete",
			 answer != NULL && run->ending == NODE_INGEST_WHOLE &&
				 run->extent.is_whole && tally->broken == NULL &&
				 tally->doubt == NULL);
	catalog_map_count(&report, "read", tally->read);
	if (node_ingest_report_is_cut_short(run)) { /* what else it answered may be lost with it */
		catalog_map_count(&report, "kept", counts->kept);
	} else {
		catalog_map_count(&report, "new", counts->created);
		catalog_map_count(&report, "changed", counts->changed);
		catalog_map_count(&report, "unchanged", counts->unchanged + tally->repeats);
		if (run->options.erases_older)
			catalog_map_count(&report, "erased_older", counts->erased_older);
	}
	catalog_map_count(&report, "repaired", tally->repaired);
	catalog_map_count(&report, "dropped", tally->dropped);
	catalog_map_count(&report, "without_link", tally->without_link);
	catalog_map_count(&report, "rejected", tally->rejected);
	catalog_map_count(&report, "left_out", node_ingest_tally_left_out(tally));
	catalog_map_count(&report, "listed_copies", tally->copies.count);
	catalog_map_count(&report, "withdrawn", catalog_value_get_count(answer, "withdrawn"));
	report = with_kinds(report, run, answer);
	if (answer != NULL) {
		catalog_map_count(&report, "missing", catalog_value_get_count(answer, "missing"));
		catalog_map_count(&report, "live", catalog_value_get_count(answer, "live"));
		catalog_map_value(&report, "checkpoint",
				  catalog_value_clone(catalog_value_get(answer, "checkpoint")));
		catalog_map_count(&report, "wait_s", catalog_value_get_count(answer, "wait_s"));
	}
	if (catalog_value_get_count(answer, "delisted") > 0)
		catalog_map_count(&report, "delisted", catalog_value_get_count(answer, "delisted"));
	catalog_map_value(&report, "input", node_input_counts_value(&tally->input_counts));
	catalog_map_value(&report, "withdrawals", catalog_value_clone(tally->withdrawals));
	catalog_map_value(&report, "notes", catalog_value_clone(tally->notes));
	catalog_map_value(&report, "rejections", catalog_value_clone(tally->rejections));
	catalog_map_count(&report, "rejections_left_out",
			  tally->rejected > named ? tally->rejected - named : 0);
	return report;
}

void node_ingest_report_add_questions(struct catalog_value **report,
				      const struct catalog_value *questions, uint64_t missing)
{
	struct catalog_value *list =
		*report != NULL ? catalog_value_take(*report, "questions") : NULL;
	int r = 0;

	if (list == NULL)
		list = catalog_map_check(&r, catalog_value_new_list());
	for (size_t i = 0; i < catalog_value_count(questions); i++)
		catalog_map_push(&r, list,
				 catalog_value_clone(catalog_value_at(questions, i, NULL)));
	if (r == 0 && missing > 0)
		r = node_question_add(list, &(struct node_question){.kind = NODE_QUESTION_MISSING,
								    .rows = missing});
	if (r != 0)
		catalog_map_drop(&list);
	catalog_map_value(report, "questions", list);
}

void node_ingest_report_identify(const struct node_ingest *run, struct catalog_value **map)
{
	catalog_map_text(map, "source", catalog_value_get_text(run->settings, "name"));
	catalog_map_text(map, "prefix", catalog_value_get_text(run->settings, "prefix"));
	catalog_map_value(map, "layout", node_ingest_given_copy(run->settings, "layout"));
}

/* Copy a list of open decisions to the report, and add a finding for each item or path. */
static void add_list(struct node_ingest *run, const struct catalog_value *from, const char *key,
		     const char *what, struct catalog_value **report)
{
	const struct catalog_value *list = catalog_value_get(from, key);

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);
		const struct catalog_value *paths = catalog_value_get(item, "paths");
		const struct catalog_value *hold = catalog_value_get(item, "hold");
		const char *reason = catalog_value_get_text(hold != NULL ? hold : item, "reason");
		struct node_ingest_find find = {
			.what = what,
			.kind = reason[0] != '\0'               ? reason
				: strcmp(what, "loosened") == 0 ? "published"
								: "undecided",
			.id = catalog_value_text(catalog_value_get(item, "id")),
			.path = catalog_value_get_text(item, "column"),
			.found = catalog_value_text(catalog_value_count(item) > 0
							    ? catalog_value_get(item, "value")
							    : item)};

		if (catalog_value_count(paths) == 0)
			node_ingest_findings_add(run->tally.finds, &find);
		for (size_t k = 0; k < catalog_value_count(paths); k++) {
			find.path = catalog_value_text(catalog_value_at(paths, k, NULL));
			node_ingest_findings_add(run->tally.finds, &find);
		}
	}
	catalog_map_value(report, key,
			  list != NULL ? catalog_value_clone(list) : catalog_value_new_list());
}

static struct catalog_value *list_omitted(const struct catalog_value *layout)
{
	const struct catalog_value *columns = catalog_value_get(layout, "columns");
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(columns); i++) {
		const char *key, *target = catalog_value_text(catalog_value_at(columns, i, &key));

		if (target != NULL && strcmp(target, "omit") == 0)
			catalog_map_push(
				&r, list,
				catalog_value_new_string(node_layout_heading(layout, key)));
	}
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

static void report_layout(struct node_ingest *run, const struct catalog_value *description,
			  struct catalog_value **report)
{
	struct catalog_value *changes = NULL;

	if (description == NULL ||
	    (changes = node_layout_changes(catalog_value_get(run->settings, "layout"),
					   description)) == NULL)
		catalog_map_drop(report);
	node_ingest_report_identify(run, report);
	catalog_map_value(report, "omitted_columns",
			  list_omitted(catalog_value_get(run->settings, "layout")));
	if (run->accepted > 0)
		catalog_map_count(report, "accepted", run->accepted);
	add_list(run, changes, "new_columns", "new column", report);
	add_list(run, changes, "new_sheets", "new sheet", report);
	add_list(run, changes, "unmatched_columns", "unmatched column", report);
	add_list(run, changes, "new_values", "new value", report);
	if (changes != NULL)
		catalog_map_value(report, "questions", catalog_value_take(changes, "questions"));
	if (catalog_value_count(catalog_value_get(changes, "asked")) > 0)
		catalog_map_value(report, "asked", catalog_value_take(changes, "asked"));
	catalog_value_free(changes);
}

/* The node knows the listings that it has put, and the tally those that were withdrawn. */
static void add_changes(const struct node_ingest *run, const struct catalog_value *answer,
			struct catalog_value **report)
{
	const struct catalog_value *lists[] = {catalog_value_get(answer, "changes"),
					       run->tally.withdrawn};
	size_t count = catalog_value_get_count(answer, "withdrawn") > 0 ? 2 : 1;
	struct catalog_value *changes = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < count; i++)
		for (size_t k = 0; k < catalog_value_count(lists[i]); k++)
			catalog_map_push(&r, changes,
					 catalog_value_clone(catalog_value_at(lists[i], k, NULL)));
	if (r != 0)
		catalog_map_drop(&changes);
	catalog_map_value(report, "changes", changes);
}

void node_ingest_report_add_source(struct node_ingest *run, const struct catalog_value *description,
				   const struct catalog_value *answer,
				   struct catalog_value **report)
{
	static const struct {
		const char *count, *list, *what;
	} fields[] = {{"held", "held_ids", "held"},
		      {"conflicts", "conflict_ids", "conflict"},
		      {"loosened", "loosened_ids", "loosened"},
		      {"waiting", NULL, NULL},
		      {"newly_waiting", NULL, NULL},
		      {"rows_waiting", NULL, NULL}};

	for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
		uint64_t count = catalog_value_get_count(answer, fields[i].count);

		if (run->settings == NULL && run->options.caller != NODE_INGEST_BY_HTTP &&
		    count == 0)
			continue;
		catalog_map_count(report, fields[i].count, count);
		if (fields[i].list != NULL)
			add_list(run, answer, fields[i].list, fields[i].what, report);
	}
	if (run->settings != NULL)
		report_layout(run, description, report);
	add_changes(run, answer, report);
	catalog_map_value(report, "findings", node_ingest_findings_list(run->tally.finds));
}

void node_ingest_report_complete(struct catalog_value **report)
{
	struct catalog_value *old =
		*report != NULL ? catalog_value_take(*report, "rejections") : NULL;
	struct catalog_value *rejections = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(old); i++) {
		struct catalog_value *one = catalog_value_clone(catalog_value_at(old, i, NULL));

		catalog_map_text(&one, "record",
				 catalog_value_text(catalog_value_get(one, "place")));
		if (catalog_value_get(one, "id") == NULL)
			catalog_map_null(&one, "id");
		catalog_map_push(&r, rejections, one);
	}
	catalog_value_free(old);
	if (r != 0)
		catalog_map_drop(&rejections);
	catalog_map_value(report, "rejections", rejections);
	if (catalog_value_get(*report, "warning") == NULL)
		catalog_map_null(report, "warning");
}

/* A row has only its first reason, which does not describe the licences and links that follow. */
static const char *reason_of(const struct catalog_value *report, const struct catalog_value *row,
			     const char *path)
{
	const struct catalog_value *questions = catalog_value_get(report, "questions");

	for (size_t i = 0; i < catalog_value_count(questions); i++) {
		const struct catalog_value *one = catalog_value_at(questions, i, NULL);

		if (strcmp(catalog_value_get_text(one, "reason"), "loosened") == 0 &&
		    strcmp(catalog_value_get_text(one, "property"), path) == 0 &&
		    strcmp(catalog_value_get_text(one, "subject"),
			   catalog_value_get_text(row, "id")) == 0)
			return "loosened";
	}
	return catalog_value_text(catalog_value_get(row, "reason"));
}

/* Make [{id, path, [reason], [applied]}] of the first conflicts; NULL when out of memory. */
static struct catalog_value *list_conflicts(const struct catalog_value *report)
{
	const struct catalog_value *rows = catalog_value_get(report, "conflict_ids");
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0;
	     i < catalog_value_count(rows) && catalog_value_count(list) < SAVED_CONFLICTS_MAX;
	     i++) {
		const struct catalog_value *row = catalog_value_at(rows, i, NULL);
		const struct catalog_value *paths = catalog_value_get(row, "paths");

		for (size_t k = 0; k < catalog_value_count(paths); k++) {
			struct catalog_value *conflict = catalog_map_of(
				"path", catalog_value_clone(catalog_value_at(paths, k, NULL)));

			catalog_map_text(&conflict, "id", catalog_value_get_text(row, "id"));
			catalog_map_optional(
				&conflict, "reason",
				reason_of(report, row, catalog_value_get_text(conflict, "path")));
			if (catalog_values_find(catalog_value_get(report, "questions"), "subject",
						catalog_value_get_text(row, "id")) == NULL)
				catalog_map_bool(&conflict, "applied", true);
			catalog_map_push(&r, list, conflict);
		}
	}
	if (r != 0)
		catalog_map_drop(&list);
	return list;
}

void node_ingest_report_save(const struct node_ingest *run, const struct catalog_value *report)
{
	static const char *const keys[] = {"new",       "changed",      "unchanged", "rejected",
					   "withdrawn", "held",         "conflicts", "loosened",
					   "waiting",   "newly_waiting"};
	static const char *const lists[] = {"loosened_ids", "new_columns", "new_sheets",
					    "new_values", "unmatched_columns"};
	struct catalog_value *request = node_ingest_state_request("source-result"), *answer = NULL;
	struct catalog_value *counts = catalog_map_new(), *result = catalog_map_new();
	const struct catalog_value *links =
		catalog_values_find(catalog_value_get(report, "questions"), "kind", "links");

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		catalog_map_count(&counts, keys[i], catalog_value_get_count(report, keys[i]));
	catalog_map_value(&result, "counts", counts);
	if (catalog_value_get(report, "asked") != NULL)
		catalog_map_value(&result, "asked", node_ingest_given_copy(report, "asked"));
	if (links != NULL)
		catalog_map_count(&result, "closed_links", catalog_value_get_count(links, "rows"));
	catalog_map_value(&result, "conflicts", list_conflicts(report));
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		catalog_map_value(&result, lists[i], node_ingest_given_copy(report, lists[i]));
	/* The error itself may quote a record, which a result must not contain. */
	if (!catalog_value_get_bool(report, "complete"))
		catalog_map_text(&result, "problem", "the run was not completed");
	catalog_map_text(&request, "name", catalog_value_get_text(run->settings, "name"));
	catalog_map_value(&request, "result", result);
	(void)node_client_call(run->client, request, &answer, NULL); /* the report has it all */
	catalog_value_free(answer);
}
