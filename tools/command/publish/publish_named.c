#include "tools/command/publish/publish_named.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/source/published.h"
#include "tools/command/publish/source_options.h"

#define SAVED_CONFLICTS_MAX 1000

void tools_publish_named_close(struct tools_publish_named *named)
{
	catalog_value_free(named->settings);
	catalog_value_free(named->changes);
	catalog_value_free(node_source_description_take(&named->facts));
	node_layout_apply_close(&named->storage);
}

int tools_publish_named_use_mapping(const struct tools_publish_run *run,
				    struct catalog_reader_options *options)
{
	const char *stored = catalog_value_get_text(
		catalog_value_get(run->named->settings, "layout"), "mapping");
	const char *fetched = run->sources->stored_mapping;

	if (tools_call_option(run->call, "mapping") != NULL)
		return 0;
	if (run->sources->harvest_count > 0 && strcmp(stored, fetched != NULL ? fetched : "") != 0)
		return tools_call_fail(
			run->call, TOOLS_EXIT_BUSY,
			"the mapping of source %s was changed or unavailable during the download, "
			"so nothing was published; repeat the command",
			run->options.source);
	options->mapping = stored[0] != '\0' ? stored : NULL;
	return 0;
}

static int add_rows(void *match, const struct catalog_value *rows)
{
	return node_match_add_rows(match, rows);
}

static int load_rows(void *arg, struct node_match *match)
{
	struct tools_publish_run *run = arg;
	struct catalog_value *plain =
		catalog_map_of("prefix", catalog_value_new_string(run->options.prefix));
	int r = plain == NULL
			? -ENOMEM
			: node_published_rows(tools_publish_read_ask, run,
					      run->named != NULL ? run->named->settings : plain,
					      add_rows, match, &run->error);

	catalog_value_free(plain);
	return r;
}

int tools_publish_named_match(struct tools_publish_run *run, node_reader_read_each each)
{
	const struct node_match_options options = {
		.salt = run->named != NULL ? catalog_value_get_text(run->named->settings, "salt")
					   : "",
		.is_plain = run->named == NULL || !run->named->has_layout,
		.prefix = run->options.prefix,
		.layout = run->named != NULL ? catalog_value_get(run->named->settings, "layout")
					     : NULL,
		.load = load_rows,
		.each = each,
		.arg = run};

	return node_match_new(&options, &run->match);
}

int tools_publish_named_put(struct tools_publish_run *run, const char *id,
			    const struct catalog_reader_record *record)
{
	const char *change = tools_source_options_answer_to(run->call, NODE_QUESTION_CHANGE, id);
	const char *row = tools_source_options_answer_to(run->call, NODE_QUESTION_ROW, id);
	const char *decision = change[0] == '\0'               ? NULL
			       : strcmp(change, "refuse") == 0 ? "keep"
							       : "take";
	const char *old = run->match != NULL ? node_match_renamed(run->match) : NULL;
	bool is_public = record->hidden == CATALOG_READER_SHOWN;
	bool takes_answers = is_public || (record->hold.is_undecided && run->named->has_layout);
	bool releases = strcmp(row, "accept") == 0;
	struct catalog_value *item = NULL;
	int r;

	if (is_public && old != NULL)
		tools_publish_findings_add(
			run->tally.finds,
			&(struct tools_publish_find){.what = "new",
						     .kind = "resembles a missing listing",
						     .file = run->tally.file,
						     .place = record->place,
						     .id = id,
						     .found = old});
	if (is_public && decision == NULL && row[0] == '\0' &&
	    !(run->has_sources && (record->is_stated || record->is_open)))
		return node_client_put(run->client, id, record->encoded, &run->error);
	r = node_published_item(id, record, &item);
	if (!is_public && !run->named->has_layout) /* a [harvest] section stores no holds */
		catalog_map_value(&item, "hold",
				  catalog_map_of("restricts", catalog_value_new_bool(true)));
	if (item != NULL && (takes_answers || record->hold.is_remark) &&
	    strcmp(row, "refuse") == 0) {
		if (is_public)
			catalog_map_value(&item, "record", catalog_value_take(item, "listing"));
		catalog_map_value(&item, "hold",
				  catalog_map_of("reason", catalog_value_new_string("unticked")));
	}
	if (is_public && releases)
		catalog_map_bool(&item, "release", true);
	if (takes_answers && decision != NULL && tools_call_option(run->call, "property") != NULL)
		catalog_map_value(&item, decision,
				  tools_source_options_list(run->call, "property"));
	else if (takes_answers && decision != NULL) /* the empty path selects all conflicts */
		catalog_map_texts(&item, decision, "", 1, 1);
	if (item == NULL)
		return node_error_set(&run->error, r != 0 ? r : -ENOMEM,
				      "cannot send the record %s: %s", id,
				      node_error_words(r != 0 ? r : -ENOMEM));
	r = node_client_put_item(run->client, item, &run->error);
	catalog_value_free(item);
	return r;
}

static void explain(const struct tools_publish_named *named, const char *role, const char *key,
		    struct node_error *error)
{
	bool decides = catalog_one_of_words(role, "visibility hold omit");

	(void)node_error_set(
		error, -EBADMSG,
		"the source's %s column \"%s\" is missing; restore it or, if it was renamed, "
		"use --map 'OLD=none' --%s%s'",
		decides ? "deciding" : role,
		node_layout_heading(catalog_value_get(named->settings, "layout"), key),
		decides ? "answer 'column:NEW=" : "map 'NEW=", decides ? "decides" : role);
}

void tools_publish_named_explain(const struct tools_publish_named *named, struct node_error *error)
{
	char role[NODE_ERROR_SUBJECT_BYTES];
	char *key = strchr(memcpy(role, error->subject, sizeof role), '=');

	if (!node_error_is(error, CATALOG_READER_ERROR_MISSING_COLUMN) || key == NULL)
		return;
	*key++ = '\0';
	explain(named, role, key, error);
}

int tools_publish_named_conclude(const struct tools_publish_run *run)
{
	const struct catalog_value *layout = catalog_value_get(run->named->settings, "layout");
	const char *key =
		catalog_value_text(catalog_value_first(catalog_value_get(layout, "missing")));
	const char *role = key != NULL ? node_layout_target(layout, key) : NULL;
	struct node_error error;

	if (role == NULL)
		return 0;
	explain(run->named, role, key, &error);
	return tools_call_fail(run->call, TOOLS_EXIT_FAILED,
			       "%s; the changes that depend on it are waiting", error.text);
}

void tools_publish_named_identify(const struct tools_publish_named *named,
				  struct catalog_value **map)
{
	catalog_map_text(map, "source", catalog_value_get_text(named->settings, "name"));
	catalog_map_text(map, "prefix", catalog_value_get_text(named->settings, "prefix"));
	catalog_map_value(map, "layout", tools_source_options_copy(named->settings, "layout"));
}

/* Copy a list of open decisions to the report, and add a finding for each item or path. */
static void add_list(struct tools_publish_run *run, const struct catalog_value *from,
		     const char *key, const char *what, struct catalog_value **report)
{
	const struct catalog_value *list = catalog_value_get(from, key);

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const struct catalog_value *item = catalog_value_at(list, i, NULL);
		const struct catalog_value *paths = catalog_value_get(item, "paths");
		const struct catalog_value *hold = catalog_value_get(item, "hold");
		const char *reason = catalog_value_get_text(hold != NULL ? hold : item, "reason");
		struct tools_publish_find find = {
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
			tools_publish_findings_add(run->tally.finds, &find);
		for (size_t k = 0; k < catalog_value_count(paths); k++) {
			find.path = catalog_value_text(catalog_value_at(paths, k, NULL));
			tools_publish_findings_add(run->tally.finds, &find);
		}
	}
	catalog_map_value(report, key,
			  list != NULL ? catalog_value_clone(list) : catalog_value_new_list());
}

static void report_layout(struct tools_publish_run *run, struct catalog_value **report)
{
	struct tools_publish_named *named = run->named;
	struct catalog_value *description = node_source_description_take(&named->facts),
			     *changes = NULL;

	if (named->has_layout &&
	    (description == NULL ||
	     (changes = node_layout_changes(catalog_value_get(named->settings, "layout"),
					    description)) == NULL))
		catalog_map_drop(report);
	tools_publish_named_identify(named, report);
	if (named->accepted > 0)
		catalog_map_count(report, "accepted", named->accepted);
	add_list(run, changes, "new_columns", "new column", report);
	add_list(run, changes, "new_sheets", "new sheet", report);
	add_list(run, changes, "unmatched_columns", "unmatched column", report);
	add_list(run, changes, "new_values", "new value", report);
	if (changes != NULL)
		catalog_map_value(report, "questions", catalog_value_take(changes, "questions"));
	catalog_value_free(changes);
	catalog_value_free(description);
}

void tools_publish_named_report(struct tools_publish_run *run, const struct catalog_value *answer,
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

		if (run->named == NULL && count == 0)
			continue;
		catalog_map_count(report, fields[i].count, count);
		if (fields[i].list != NULL)
			add_list(run, answer, fields[i].list, fields[i].what, report);
	}
	if (run->named != NULL)
		report_layout(run, report);
	catalog_map_value(report, "findings", tools_publish_findings_list(run->tally.finds));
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

void tools_publish_named_save(const struct tools_publish_run *run,
			      const struct catalog_value *report)
{
	static const char *const keys[] = {"new",       "changed",      "unchanged", "rejected",
					   "withdrawn", "held",         "conflicts", "loosened",
					   "waiting",   "newly_waiting"};
	static const char *const lists[] = {"loosened_ids", "new_columns", "new_sheets",
					    "new_values", "unmatched_columns"};
	struct catalog_value *request = tools_call_request("source-result"), *answer = NULL;
	struct catalog_value *counts = catalog_map_new(), *result = catalog_map_new();

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		catalog_map_count(&counts, keys[i], catalog_value_get_count(report, keys[i]));
	catalog_map_value(&result, "counts", counts);
	catalog_map_value(&result, "conflicts", list_conflicts(report));
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		catalog_map_value(&result, lists[i], tools_source_options_copy(report, lists[i]));
	/* The error itself may quote a record, which a result must not contain. */
	if (!catalog_value_get_bool(report, "complete"))
		catalog_map_text(&result, "problem", "the run was not completed");
	catalog_map_text(&request, "name", run->options.source);
	catalog_map_value(&request, "result", result);
	(void)node_client_call(run->client, request, &answer, NULL); /* the report has it all */
	catalog_value_free(answer);
}
