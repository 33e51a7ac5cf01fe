#include "tools/editor/form/publications.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/text/readable.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/form/revert.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/changes.h"

#define PUBLICATIONS_PER_PAGE 10
#define REQUESTS_MAX          100 /* for one page; some batches change no listing */
#define CHANGES_IN_LIST       3
#define CHANGES_PER_PAGE      50

struct query {
	uint64_t before, from, limit;
	const char *source;
	bool counts;
};

static int ask(struct editor_request *request, struct query query,
	       struct catalog_value **ret_answer)
{
	struct catalog_value *message = catalog_map_new();

	catalog_map_text(&message, "op", "publication");
	catalog_map_count(&message, "before", query.before);
	catalog_map_count(&message, "from", query.from);
	catalog_map_count(&message, "limit", query.limit);
	catalog_map_optional(&message, "source", query.source);
	catalog_map_bool(&message, "counts", query.counts);
	return editor_request_ask(request, message, ret_answer);
}

static uint64_t number_of(const struct editor_request *request, const char *name, uint64_t standard)
{
	long long number = strtoll(editor_request_query(request, name), NULL, 10);

	return number > 0 ? (uint64_t)number : standard;
}

static uint64_t count_of(const struct catalog_value *publication, const char *state)
{
	return catalog_value_get_count(catalog_value_get(publication, "counts"), state);
}

static bool has_state(const struct catalog_value *change, const char *state)
{
	return strcmp(catalog_value_get_text(change, "state"), state) == 0;
}

static const char *title_of(const struct editor_request *request,
			    const struct catalog_value *change)
{
	const struct catalog_value *listing = catalog_value_get(change, "after");
	const char *title = catalog_readable_own(
		catalog_value_get(listing != NULL ? listing : catalog_value_get(change, "before"),
				  "title"),
		request->page.locale.tag);

	return title != NULL ? title : catalog_value_get_text(change, "id");
}

/* The title of its source or its only dataset, or "". */
static const char *name_of(const struct editor_request *request,
			   const struct catalog_value *publication)
{
	const struct catalog_value *changes = catalog_value_get(publication, "changes");
	const char *title = catalog_value_get_text(publication, "source_title");

	if (title[0] == '\0')
		title = catalog_value_get_text(publication, "source");
	return title[0] == '\0' && catalog_value_count(changes) == 1 &&
			       catalog_value_get_count(publication, "end") ==
				       catalog_value_get_count(publication, "first") + 2
		       ? title_of(request, catalog_value_first(changes))
		       : title;
}

static void add_author(struct node_view *view, const struct catalog_value *publication)
{
	const char *author = catalog_value_get_text(publication, "author"),
		   *preparer = catalog_value_get_text(publication, "preparer");

	node_view_copy(view, publication, "by source undone partly_undone more");
	node_view_text(view, "author", preparer[0] != '\0' ? preparer : author);
	node_view_text(view, "approver", preparer[0] != '\0' ? author : "");
	node_view_flag(view, "undoes", catalog_value_get_count(publication, "undoes") > 0);
	node_view_print(view, "end", "%" PRIu64, catalog_value_get_count(publication, "end"));
}

static void add_values(struct editor_request *request, struct node_view *view,
		       const struct catalog_value *change)
{
	const struct catalog_value *before = catalog_value_get(change, "before");
	const struct catalog_value *after = catalog_value_get(change, "after");
	bool was_invalid = catalog_value_get_bool(change, "was_invalid");
	bool is_change = has_state(change, "changed");

	node_view_flag(view, "is_pruned", is_change && before == NULL && !was_invalid);
	node_view_flag(view, "was_invalid", is_change && was_invalid);
	node_view_flag(view, "is_invalid", is_change && after == NULL);
	if (is_change && before != NULL && after != NULL)
		editor_changes_add(&request->page, view, before, after, EDITOR_CHANGES_BRIEF);
}

static void add_field(struct node_view *list, const struct catalog_value *counts, const char *key,
		      const char *label)
{
	uint64_t count = catalog_value_get_count(counts, key);
	struct node_view *field = count > 0 ? node_view_map(list, NULL) : NULL;

	node_view_text(field, "key", key);
	node_view_text(field, "property", label);
	node_view_count(field, "listings", (int64_t)count);
}

/* Add the changed fields, and the uploaded file.  Only the draft has the file's name.  It might
 * name a dataset, so it is not shown once a version may have been erased. */
static void add_summary(struct editor_request *request, struct node_view *view,
			const struct catalog_value *publication)
{
	const struct catalog_value *counts = catalog_value_get(publication, "properties");
	struct node_view *list = node_view_list(view, "fields");
	struct editor_draft draft = {0};

	for (const struct catalog_property *at =
		     catalog_property_table[CATALOG_PROPERTY_DATASET].properties;
	     at->name != NULL; at++)
		add_field(list, counts, at->name, editor_changes_label(&request->page, at));
	add_field(list, counts, "fee", editor_request_words(request, NODE_WORDS("Fee")));
	if (count_of(publication, "erase") + count_of(publication, "lost") == 0 &&
	    editor_drafts_get(request->editor->drafts, catalog_value_get_text(publication, "run"),
			      &draft, NULL) == 0 &&
	    (draft.kind == EDITOR_DRAFT_UPLOAD || draft.kind == EDITOR_DRAFT_WORKBOOK))
		node_view_text(view, "file", draft.title);
	editor_draft_close(&draft);
}

static void add_publication(struct editor_request *request, struct node_view *view,
			    const struct catalog_value *publication)
{
	static const char *const states[] = {"new", "changed", "withdraw", "erase", "lost"};
	const struct catalog_value *changes = catalog_value_get(publication, "changes");
	struct node_view *counts = node_view_map(view, "counts");
	struct node_view *list = node_view_list(view, "datasets");
	bool erases = count_of(publication, "erase") > 0;

	add_author(view, publication);
	add_summary(request, view, publication);
	node_view_time(view, "time", NODE_VIEW_MOMENT, catalog_value_get_text(publication, "time"));
	node_view_text(view, "name", erases ? "" : name_of(request, publication));
	node_view_flag(view, "erases", erases);
	node_view_flag(view, "may_undo",
		       !erases &&
			       (count_of(publication, "lost") == 0 ||
				catalog_value_count(catalog_value_get(publication, "counts")) > 1));
	if (catalog_value_get(publication, "next") != NULL && !erases)
		node_view_print(view, "next", "%" PRIu64,
				catalog_value_get_count(publication, "next"));
	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		node_view_count(counts, states[i], (int64_t)count_of(publication, states[i]));
	for (size_t i = 0; !erases && i < catalog_value_count(changes); i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);
		struct node_view *row =
			has_state(change, "lost") ? NULL : node_view_map(list, NULL);

		node_view_copy(row, change, "id state");
		node_view_text(row, "title", title_of(request, change));
		add_values(request, row, change);
	}
}

int editor_publications_list(struct editor_request *request)
{
	struct query query = {.before = number_of(request, "before", INT64_MAX),
			      .limit = CHANGES_IN_LIST,
			      .source = editor_request_query(request, "source"),
			      .counts = true};
	struct node_view *days = node_view_list(request->view, "days"), *list = NULL;
	char day[sizeof "2000-01-01"] = "";
	size_t shown = 0;
	int r = 0;

	for (size_t i = 0;
	     r == 0 && query.before > 0 && shown < PUBLICATIONS_PER_PAGE && i < REQUESTS_MAX; i++) {
		struct catalog_value *publication = NULL;
		const char *time;

		r = ask(request, query, &publication);
		time = catalog_value_get_text(publication, "time");
		query.before = catalog_value_get_count(publication, "first");
		if (time[0] != '\0' && strncmp(time, day, sizeof day - 1) != 0) {
			struct node_view *view = node_view_map(days, NULL);

			(void)snprintf(day, sizeof day, "%.10s", time); /* the date */
			node_view_time(view, "day", NODE_VIEW_DATE, day);
			list = node_view_list(view, "publications");
		}
		if (time[0] != '\0') {
			add_publication(request, node_view_map(list, NULL), publication);
			shown++;
		}
		catalog_value_free(publication);
	}
	node_view_text(request->view, "filter", query.source);
	if (query.before > 0)
		node_view_print(request->view, "older", "%" PRIu64, query.before);
	return r != 0 ? r : editor_response_page(request, "history-page", NODE_WORDS("History"));
}

/* The publication that the URL names.  The caller frees it in any case. */
static int open_publication(struct editor_request *request, struct catalog_value **ret_publication)
{
	int r = ask(request,
		    (struct query){.before = number_of(request, "before", 0),
				   .from = number_of(request, "from", 0),
				   .limit = CHANGES_PER_PAGE,
				   .counts = true},
		    ret_publication);

	if (r == 0 && catalog_value_get(*ret_publication, "time") == NULL)
		return node_error_set(&request->error, -ENOENT, "there is no such publication");
	return r;
}

int editor_publications_show(struct editor_request *request)
{
	struct catalog_value *publication = NULL;
	int r = open_publication(request, &publication);

	if (r == 0)
		add_publication(request, node_view_map(request->view, "publication"), publication);
	catalog_value_free(publication);
	return r != 0 ? r : editor_response_page(request, "history-page", NODE_WORDS("History"));
}

int editor_publications_add_version(struct editor_request *request, struct node_view *view,
				    uint64_t entry, bool is_newest)
{
	struct catalog_value *publication = NULL;
	int r = ask(request, (struct query){.before = entry + 1, .from = entry, .limit = 1},
		    &publication);
	const struct catalog_value *change =
		catalog_value_first(catalog_value_get(publication, "changes"));

	add_author(view, publication);
	add_values(request, view, change);
	if (is_newest)
		node_view_flag(request->view, "erased", has_state(change, "erase"));
	catalog_value_free(publication);
	return r;
}

static int undo_change(struct editor_revert *revert, const struct catalog_value *change)
{
	static const struct catalog_problem lost = {.found = "a pruned or erased version",
						    .expected = "a version that is still stored"};
	static const struct catalog_problem invalid = {
		.found = "an invalid version", .expected = "a version that is a valid listing"};
	const struct catalog_value *before = catalog_value_get(change, "before");
	const char *id = catalog_value_get_text(change, "id");
	int64_t seen = catalog_value_get_int(change, "seen", 0);

	if (catalog_value_get_bool(change, "repeats"))
		return 0;
	if (before == NULL && !has_state(change, "new"))
		return editor_builder_reject(
			revert->builder, id, title_of(revert->request, change), NULL, "record",
			catalog_value_get_bool(change, "was_invalid") ? &invalid : &lost);
	if (before == NULL)
		return editor_builder_undo_new(revert->builder, id, seen,
					       catalog_value_get_bool(change, "was_held"));
	/* Scan results and translations that were added since are kept. */
	return editor_revert_add(revert, id, before, seen,
				 seen == catalog_value_get_int(change, "entry", 0));
}

static int plan_undo(struct editor_request *request, const char *draft, uint64_t end)
{
	struct query query = {.before = end, .limit = EDITOR_PLAN_ITEMS_MAX};
	struct editor_builder *builder = NULL;
	int r = editor_builder_new(request->editor->drafts, draft,
				   &(struct editor_builder_options){.user = request->user.name},
				   &builder, &request->error);
	struct editor_revert revert = {.request = request, .draft = draft, .builder = builder};

	while (r == 0 && query.from < end) {
		struct catalog_value *publication = NULL;
		const struct catalog_value *changes;

		r = ask(request, query, &publication);
		changes = catalog_value_get(publication, "changes");
		for (size_t i = 0; r == 0 && i < catalog_value_count(changes); i++)
			r = undo_change(&revert, catalog_value_at(changes, i, NULL));
		query.from = (uint64_t)catalog_value_get_int(publication, "next", (int64_t)end);
		catalog_value_free(publication);
	}
	if (r == 0)
		r = editor_builder_commit(builder, &request->error);
	editor_builder_free(builder);
	return r;
}

int editor_publications_undo(struct editor_request *request)
{
	struct catalog_value *publication = NULL, *options = catalog_map_new();
	char draft[EDITOR_DRAFT_ID_BYTES], title[EDITOR_DRAFT_TEXT_MAX];
	int r = open_publication(request, &publication);
	uint64_t end = catalog_value_get_count(publication, "end");
	const char *name = name_of(request, publication);

	(void)snprintf(title, sizeof title, "%s%s%s", /* the draft cuts it anyway */
		       editor_request_words(request, NODE_WORDS("Undo")),
		       name[0] != '\0' ? ": " : "", strlen(name) < sizeof title / 2 ? name : "…");
	catalog_map_count(&options, "undoes", end);
	if (r == 0 && count_of(publication, "erase") > 0)
		r = node_error_set(&request->error, -EPERM, "an erasure cannot be undone");
	if (r == 0)
		r = options == NULL
			    ? -ENOMEM
			    : editor_drafts_create(request->editor->drafts, EDITOR_DRAFT_RESTORE,
						   title, request->user.name, options, draft,
						   &request->error);
	catalog_value_free(options);
	catalog_value_free(publication);
	if (r != 0)
		return r;
	r = plan_undo(request, draft, end);
	if (r == 0) {
		editor_gate_note(request, "restore", draft, NULL);
		return editor_response_redirect(request, NULL, "/drafts/%s", draft);
	}
	/* The first error is the one to report. */
	(void)editor_drafts_discard(request->editor->drafts, draft, &(struct node_error){0});
	return r;
}
