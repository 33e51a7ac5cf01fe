#include "tools/editor/review/overview.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/format/build/hidden.h"
#include "catalog/format/input_counts.h"
#include "catalog/format/written.h"
#include "catalog/model/exact.h"
#include "node/hosting/limits.h"
#include "node/item/reason.h"
#include "node/source/layout/layout.h"
#include "node/publish/question_record.h"
#include "node/ingest/findings.h"
#include "tools/editor/account/session.h"
#include "tools/editor/draft/plan_file.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/http/response.h"
#include "tools/editor/removal/places.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/contacts.h"
#include "tools/editor/review/customers.h"
#include "tools/editor/review/explanation.h"
#include "tools/editor/review/files.h"
#include "tools/editor/review/index.h"
#include "tools/editor/review/item.h"
#include "tools/editor/review/links.h"
#include "tools/editor/review/lost.h"
#include "tools/editor/review/rows.h"
#include "tools/editor/review/settings.h"
#include "tools/editor/review/table.h"
#include "tools/editor/signing/agreement.h"
#include "tools/editor/signing/state.h"

#define STAYING_MAX 5 /* named in the warning */

/* Whether the draft only creates a source and its datasets. */
static bool is_first_list(const struct editor_review *review)
{
	const struct editor_plan_summary *summary = review->summary;

	return summary->source != NULL && summary->old_source == NULL &&
	       editor_plan_changes(summary, false) == summary->counts[EDITOR_OUTCOME_NEW];
}

/* --- input counts ----------------------------------------------------------------------------- */

/* What becomes of each part of a draft's file. */

/* The plan's counts have every valid record as published, because the comparison and the choices of
 * the review come later.  Move the records that have this outcome now. */
static void apply_outcome(const struct editor_plan *plan, enum editor_outcome outcome,
			  enum catalog_input_outcome counted_as,
			  struct catalog_input_counts *counts)
{
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(plan, outcome, i, &item) == 0; i++) {
		struct catalog_value *record = NULL;

		if (item.action != EDITOR_ACTION_RECORD)
			continue;
		(void)editor_item_decode(item.record.len > 0 ? item.record : item.listing,
					 &record); /* without it, only the record is moved */
		catalog_input_counts_move(counts, counted_as, catalog_input_counts_files(record));
		catalog_value_free(record);
	}
}

static void add_units(struct node_view *view, const struct catalog_input_counts *counts)
{
	static const char *const columns[] = {"total", "published", "merged",
					      "held",  "rejected",  "not_read"};
	struct node_view *list = node_view_list(view, "units");
	struct catalog_value *units = catalog_map_new();
	uint64_t lost = 0;

	catalog_input_counts_write(counts, &units);
	if (units == NULL)
		node_view_fail(view);
	for (enum catalog_input_unit unit = 0; unit < CATALOG_INPUT_UNITS; unit++) {
		struct node_view *row;

		if (unit < CATALOG_INPUT_RECORDS &&
		    catalog_input_counts_get(units, unit, "total") == 0)
			continue;
		row = node_view_map(list, NULL);
		node_view_text(row, "unit", catalog_input_counts_unit_name(unit));
		for (size_t i = 0; i < COUNT(columns); i++)
			node_view_number(
				row, columns[i],
				(int64_t)catalog_input_counts_get(units, unit, columns[i]));
		lost += catalog_input_counts_get(units, unit, "not_read");
	}
	node_view_flag(view, "not_read", lost > 0);
	node_view_flag(view, "has_merged",
		       catalog_input_counts_get(units, CATALOG_INPUT_ROWS, "merged") > 0);
	catalog_value_free(units);
}

/* List the fields that pages do not show.  Offer to show a table's kept columns. */
static void add_fields(struct node_view *view, const struct catalog_value *fields,
		       const struct catalog_value *layout)
{
	struct node_view *others = node_view_list(view, "fields");
	bool shows = catalog_value_get_bool(layout, "shows_kept"), has_kept = false;

	for (size_t i = 0; i < catalog_value_count(fields); i++) {
		const struct catalog_value *field = catalog_value_at(fields, i, NULL);
		const char *target =
			node_layout_target(layout, catalog_value_get_text(field, "field"));
		bool is_kept = target != NULL && strcmp(target, "extra") == 0;

		has_kept |= is_kept;
		if (!is_kept || !shows)
			node_view_copy(node_view_map(others, NULL), field, "field count example");
	}
	node_view_flag(view, "may_show", has_kept && !shows && node_layout_gives(layout, "title"));
}

/* Add "input", for review-input.html, if the plan was made from a file or a portal. */
static void add_input_counts(struct editor_review *review, uint64_t held_files)
{
	const struct catalog_value *stored = review->summary->input_counts;
	const struct catalog_value *formats = catalog_value_get(stored, "formats");
	const struct catalog_value *fields = catalog_value_get(stored, "extra");
	struct catalog_input_counts counts = catalog_input_counts_read(stored);
	struct node_view *view, *list;

	if (catalog_value_count(formats) == 0)
		return;
	view = node_view_map(review->request->view, "input");
	apply_outcome(review->plan, EDITOR_OUTCOME_LEFT_OUT, CATALOG_INPUT_HELD, &counts);
	apply_outcome(review->plan, EDITOR_OUTCOME_REJECTED, CATALOG_INPUT_REJECTED, &counts);
	catalog_input_counts_hold_files(&counts, held_files);
	add_units(view, &counts);
	list = node_view_list(view, "formats");
	for (size_t i = 0; i < catalog_value_count(formats); i++)
		node_view_text(list, NULL, catalog_value_text(catalog_value_at(formats, i, NULL)));
	add_fields(view, fields, catalog_value_get(review->summary->source, "layout"));
}

/* --- the listing limit ------------------------------------------------------------------------ */

/* Warns about a plan that gives a hosted member too many listings. */

/* Erasing a listing that is already withdrawn makes no room. */
static uint64_t count_removed(const struct editor_review *review)
{
	uint64_t count = review->summary->counts[EDITOR_OUTCOME_WITHDRAW];
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(review->plan, EDITOR_OUTCOME_ERASE, i, &item) == 0; i++)
		count += item.old.len > 0;
	return count;
}

/* Add "listing_limit" for review-limit.html, if the plan exceeds the limit. */
static void limit_add(struct editor_review *review)
{
	const struct editor_plan_summary *summary = review->summary;
	uint64_t added = summary->counts[EDITOR_OUTCOME_NEW], removed, total, missing;
	struct node_view *view;

	if (review->request->editor->hosted[0] == '\0')
		return;
	removed = count_removed(review);
	if (added <= removed || summary->live + added - removed <= NODE_HOSTING_LISTINGS_MAX)
		return;
	total = summary->live + added - removed;
	missing = summary->doubt[0] == '\0' ? summary->counts[EDITOR_OUTCOME_MISSING] : 0;
	view = node_view_map(review->request->view, "listing_limit");
	node_view_number(view, "total", (int64_t)total);
	node_view_number(view, "limit", NODE_HOSTING_LISTINGS_MAX);
	node_view_flag(view, "fits_without_missing", total <= NODE_HOSTING_LISTINGS_MAX + missing);
}

/* --- notes ------------------------------------------------------------------------------------ */

/* The contact details and the notes of the review page. */

#define ITEMS_PER_PAGE   50
#define NOTES_PER_PAGE   25
#define FIRST_CONTACTS   5
#define CONTACT_LISTINGS 3 /* named in a row; a page of its own has the others */

/* --- contact details ---------------------------------------------------------------------- */

/* Add a row with its first listings, or alone with one page of them. */
static int add_contact(struct editor_review *review, struct node_view *list,
		       const struct editor_contacts *contacts, uint64_t index, bool is_alone)
{
	struct editor_paging paging = {0, CONTACT_LISTINGS};
	struct node_view *view = node_view_map(list, NULL);
	struct catalog_value *row = NULL;
	struct editor_item item;
	int r = editor_contacts_row(contacts, index, &row);
	size_t count = catalog_value_count(catalog_value_get(row, "items"));

	if (is_alone)
		paging = editor_paging_add(review->request, count, ITEMS_PER_PAGE);
	node_view_copy(view, row, "text phone public");
	node_view_print(view, "index", "%llu", (unsigned long long)index);
	node_view_count(view, "all", !is_alone && count > paging.end ? (int64_t)count : 0);
	editor_review_add_field(review, view, catalog_value_get_text(row, "field"));
	list = node_view_list(view, "listings");
	for (size_t i = paging.first; r == 0 && i < paging.end && i < count; i++) {
		r = editor_contacts_item(review->plan, row, i, &item);
		if (r == 0)
			editor_review_add_item(review, node_view_map(list, NULL), &item);
	}
	catalog_value_free(row);
	return r;
}

static int add_contacts(struct editor_review *review, const struct editor_contacts *contacts,
			bool is_paged)
{
	const char *chosen = editor_request_query(review->request, "contact");
	struct node_view *list = node_view_list(review->request->view, "addresses");
	struct editor_paging paging = {0, FIRST_CONTACTS};
	int r = 0;

	if (is_paged && chosen[0] != '\0')
		return add_contact(review, list, contacts, strtoull(chosen, NULL, 10), true);
	if (is_paged)
		paging = editor_paging_add(review->request, contacts->count, ITEMS_PER_PAGE);
	for (size_t i = paging.first; r == 0 && i < paging.end && i < contacts->count; i++)
		r = add_contact(review, list, contacts, i, false);
	return r;
}

/* --- notes and repairs -------------------------------------------------------------------- */

/* The other findings have lists of their own. */
static bool is_repair(const struct catalog_value *finding)
{
	const char *what = catalog_value_get_text(finding, "what");

	return strcmp(what, "repaired") == 0 || strcmp(what, "dropped") == 0 ||
	       strcmp(what, "other") == 0;
}

static size_t count_notes(const struct editor_plan_summary *summary)
{
	size_t count = catalog_value_count(summary->notes);

	for (size_t i = 0; i < catalog_value_count(summary->findings); i++)
		count += is_repair(catalog_value_at(summary->findings, i, NULL));
	return count;
}

/* Add the value before and after a repair, if it belongs to the finding. */
/* The reader splits a period such as "2001-2014", and files the original under one of its ends. */
static const struct catalog_value *repaired_value(const struct catalog_value *record,
						  const char *path)
{
	const char *last = strrchr(path, '/');
	char period[64];

	if (strncmp(path, "/temporal/", strlen("/temporal/")) != 0 ||
	    !catalog_one_of_words(last + 1, "start end"))
		return catalog_exact_find(record, path);
	(void)snprintf(period, sizeof period, "%.*s", (int)(last - path), path); /* it fits */
	return catalog_exact_find(record, period);
}

static int add_example(struct editor_review *review, struct node_view *list,
		       const struct catalog_value *finding, const struct editor_index_row *row)
{
	struct catalog_value *repairs = NULL, *record = NULL;
	char kind[NODE_INGEST_FINDINGS_KIND_BYTES];
	const struct catalog_value *pair;
	struct editor_item item;
	const char *path;
	int r = editor_index_item(review, row, &item);

	if (r != 0 || (r = catalog_value_decode(item.repairs, &repairs)) != 0)
		return r;
	pair = catalog_value_at(repairs, row->part, &path);
	node_ingest_findings_property(path, kind);
	if (strcmp(kind, catalog_value_get_text(finding, "kind")) == 0 &&
	    catalog_value_bool(catalog_value_first(pair)) ==
		    (strcmp(catalog_value_get_text(finding, "what"), "repaired") == 0) &&
	    (r = editor_item_decode(item.record.len > 0 ? item.record : item.listing, &record)) ==
		    0) {
		struct node_view *view = node_view_map(list, NULL);
		char text[CATALOG_WRITTEN_BYTES];

		editor_review_add_place(view, item.place);
		node_view_text(view, "written", catalog_written_text(record, path, text));
		node_view_flag(view, "is_new", row->is_open && review->summary->old_source != NULL);
		editor_changes_add_value(&review->request->page, node_view_map(view, "before"),
					 NULL, catalog_value_at(pair, 1, NULL));
		editor_changes_add_value(&review->request->page, node_view_map(view, "after"), NULL,
					 repaired_value(record, path));
	}
	catalog_value_free(repairs);
	catalog_value_free(record);
	return r;
}

static int add_repair(struct editor_review *review, struct node_view *view,
		      const struct catalog_value *finding, const struct editor_index_list *examples)
{
	struct node_view *list = node_view_list(view, "examples");
	int r = 0;

	node_view_copy(view, finding, "what count");
	node_view_flag(view, "as_written",
		       catalog_one_of_words(catalog_value_get_text(finding, "kind"),
					    "language issued modified temporal.start temporal.end "
					    "distribution.byteSize"));
	editor_review_add_field(review, view, catalog_value_get_text(finding, "kind"));
	for (size_t i = 0; r == 0 && i < examples->count; i++)
		r = add_example(review, list, finding, &examples->rows[i]);
	return r;
}

static int add_notes(struct editor_review *review, const struct catalog_buffer *rows, bool is_paged)
{
	const struct editor_plan_summary *summary = review->summary;
	size_t count = count_notes(summary);
	struct editor_paging paging =
		is_paged ? editor_paging_add(review->request, count, NOTES_PER_PAGE)
			 : (struct editor_paging){0, NOTES_PER_PAGE};
	struct node_view *notes = node_view_list(review->request->view, "notes");
	struct node_view *repairs = node_view_list(review->request->view, "repairs");
	size_t index = catalog_value_count(summary->notes);
	struct editor_listings *listings = NULL;
	struct catalog_value *source = NULL;
	const struct catalog_value *known;
	struct editor_index_list examples;
	bool has_new = false;
	int r = 0;

	if (summary->old_source != NULL && index > 0 && /* after a failure, no note is marked */
	    editor_listings_open(review->request->editor->drafts, &listings, NULL) == 0)
		(void)editor_listings_source(
			listings, catalog_value_get_text(summary->source, "name"), &source, NULL);
	editor_listings_close(listings);
	known = catalog_value_get(catalog_value_get(source, "result"), "note_keys");
	(void)editor_index_find(rows, "repairs", &examples); /* there may be none */
	node_view_count(review->request->view, "note_count", (int64_t)count);
	node_view_flag(review->request->view, "more_notes", count > NOTES_PER_PAGE);
	for (size_t i = paging.first; i < paging.end && i < index; i++) {
		const struct catalog_value *note = catalog_value_at(summary->notes, i, NULL);
		struct node_view *view = node_view_map(notes, NULL);
		char key[CATALOG_HASH_HEX_BYTES];
		bool is_new;

		editor_draft_source_note_key(summary, note, key);
		is_new = known != NULL && !catalog_values_contain_text(known, key);
		/* The page of a first list has its columns, sheets and questions elsewhere. */
		has_new |= is_new || (is_first_list(review) &&
				      !catalog_one_of_words(catalog_value_get_text(note, "kind"),
							    "column sheet encoding dates"));
		node_view_flag(view, "is_new", is_new);
		node_view_copy(view, note, "kind");
		editor_review_add_excerpt(view, "name", catalog_value_get_text(note, "name"));
		editor_explanation_add_note(review->request, view,
					    catalog_value_get_text(note, "text"));
	}
	catalog_value_free(source);
	for (size_t i = 0; i < catalog_value_count(summary->findings) && index < paging.end; i++) {
		const struct catalog_value *finding = catalog_value_at(summary->findings, i, NULL);

		has_new |= is_first_list(review) &&
			   strcmp(catalog_value_get_text(finding, "what"), "dropped") == 0;
		if (r == 0 && is_repair(finding) && index++ >= paging.first)
			r = add_repair(review, node_view_map(repairs, NULL), finding, &examples);
	}
	node_view_flag(review->request->view, "new_notes",
		       has_new || (summary->old_source != NULL && examples.open_count > 0));
	return r;
}

/* Add the data of review-contacts.html and review-notes.html: the first rows, or a page of them if
 * show is "contacts" or "notes".  Returns 0, -ENOENT, -EBADMSG, -ENOMEM. */
static int notes_add(struct editor_review *review, const struct catalog_buffer *index,
		     const char *show)
{
	struct node_view *view = review->request->view;
	struct editor_contacts contacts;
	int r = editor_contacts_open(review->request->editor->drafts, review->draft.id,
				     review->plan, &contacts);

	node_view_count(view, "contact_count", (int64_t)contacts.count);
	node_view_count(view, "new_contacts", (int64_t)contacts.new_count);
	node_view_flag(view, "more_contacts", contacts.count > FIRST_CONTACTS);
	if (r == 0)
		r = add_contacts(review, &contacts, strcmp(show, "contacts") == 0);
	editor_contacts_close(&contacts);
	return r != 0 ? r : add_notes(review, index, strcmp(show, "notes") == 0);
}

/* --- totals and groups ------------------------------------------------------------------------ */

/* The totals and the three groups of the review page. */

#define ROWS_PER_PAGE 50
#define FIRST_ROWS    10
#define NEW_PER_PAGE  20 /* on the review itself */
#define FIRST_CHANGES 5  /* of each property */

static bool matches(const struct editor_item *item, const char *query)
{
	return strcasestr(item->id, query) != NULL || strcasestr(item->title, query) != NULL;
}

static int add_rows(struct editor_review *review, struct node_view *view,
		    const struct editor_index_list *list, bool is_alone)
{
	const char *query = is_alone ? editor_request_query(review->request, "q") : "";
	struct editor_paging paging = {0, list->property != NULL ? FIRST_CHANGES : FIRST_ROWS};
	struct node_view *rows = node_view_list(view, "items");
	size_t i, shown = 0;
	int r = 0;

	if (is_alone)
		paging = editor_paging_add(review->request, query[0] == '\0' ? list->count : 0,
					   ROWS_PER_PAGE);
	if (query[0] != '\0')
		paging.end = ROWS_PER_PAGE;
	else if (!is_alone && list->kind == EDITOR_LIST_UNCHANGED)
		paging.end = 0;
	else if (!is_alone && list->kind == EDITOR_LIST_NEW)
		paging = editor_paging_add(review->request, list->count, NEW_PER_PAGE);
	for (i = paging.first; r == 0 && i < list->count && shown < paging.end - paging.first;
	     i++) {
		struct editor_item item;

		r = editor_index_item(review, &list->rows[i], &item);
		if (r == 0 && matches(&item, query)) {
			r = editor_review_add_row(review, node_view_map(rows, NULL), list, i,
						  &item);
			shown++;
		}
	}
	node_view_flag(view, "has_more", i < list->count || paging.first > 0);
	if (is_alone) {
		node_view_flag(review->request->view, "no_matches", shown == 0);
		node_view_flag(review->request->view, "more_matches", i < list->count);
	}
	return r;
}

static void add_heading(struct editor_review *review, struct node_view *view,
			const struct editor_index_list *list)
{
	bool is_question = list->kind <= EDITOR_LIST_MISSING;

	node_view_text(view, "list", list->name);
	node_view_text(view, "topic",
		       list->kind == EDITOR_LIST_SUPERSEDED || list->kind == EDITOR_LIST_NO_TERMS
			       ? "held"
		       : list->kind == EDITOR_LIST_DIFFERS ? "edited"
							   : list->kind_name);
	node_view_text(view, "property",
		       list->property == NULL ? ""
		       : list->property->type == CATALOG_PROPERTY_MAP
			       ? node_words_text(review->request->page.words,
						 NODE_WORDS("Columns or other metadata"))
			       : editor_changes_label(&review->request->page, list->property));
	node_view_number(view, "total", (int64_t)(is_question ? list->count : list->open_count));
	node_view_number(view, "size", (int64_t)list->count);
	node_view_number(view, "open_count", (int64_t)list->open_count);
	node_view_flag(view, "several", list->count > 1);
	node_view_flag(view, "shows_terms", editor_plan_changes(review->summary, false) != 1);
	node_view_flag(view, "is_one", list->open_count == 1);
	node_view_flag(view, "has_puts",
		       list->kind >= EDITOR_LIST_REMOVED && list->kind <= EDITOR_LIST_CHANGED);
	node_view_flag(view, "risky", list->kind <= EDITOR_LIST_TERMS);
}

enum group { GROUP_QUESTIONS, GROUP_CHANGING, GROUP_STAYING, GROUP_PRIVATE, GROUPS };

static enum group group_of(const struct editor_review *review, const struct editor_index_list *list)
{
	if ((review->draft.kind == EDITOR_DRAFT_UPLOAD ||
	     review->draft.kind == EDITOR_DRAFT_HARVEST) &&
	    (list->kind == EDITOR_LIST_REJECTED || list->kind == EDITOR_LIST_LEFT_OUT))
		return GROUP_PRIVATE;
	return list->kind <= EDITOR_LIST_MISSING   ? GROUP_QUESTIONS
	       : list->kind <= EDITOR_LIST_CHANGED ? GROUP_CHANGING
						   : GROUP_STAYING;
}

/* Whether a list starts unfolded. */
static bool is_unfolded(const struct editor_review *review, const struct editor_index_list *list)
{
	uint64_t changes = editor_plan_changes(review->summary, false);

	if (strcmp(list->name, editor_request_query(review->request, "open")) == 0)
		return true;
	if (group_of(review, list) == GROUP_PRIVATE)
		return true;
	if (list->kind >= EDITOR_LIST_REJECTED)
		return changes == 0 && list->kind != EDITOR_LIST_UNCHANGED;
	return list->kind <= EDITOR_LIST_NEW || changes <= FIRST_CHANGES;
}

/* The number of differences that remain, because nobody has chosen the source's value. */
static int64_t count_differences(const struct editor_review *review,
				 const struct editor_index_list *list)
{
	int64_t count = (int64_t)list->count;
	struct editor_item item;

	for (const struct editor_index_row *row = list->rows; row < list->rows + list->count;
	     row++) {
		struct catalog_value *conflicts = NULL, *taken = NULL;

		if (editor_index_item(review, row, &item) == 0)
			taken = editor_item_paths(&item, "take");
		if (taken != NULL && catalog_value_decode(item.conflicts, &conflicts) == 0 &&
		    row->part < catalog_value_count(conflicts))
			count -= catalog_values_contain(
				taken,
				catalog_value_get(catalog_value_at(conflicts, row->part, NULL),
						  "path"));
		catalog_value_free(conflicts);
		catalog_value_free(taken);
	}
	return count;
}

/* undecided is the number of open questions that are not about single rows. */
static int add_lists(struct editor_review *review, const struct catalog_buffer *index,
		     const char *show, int64_t undecided)
{
	static const char *const keys[GROUPS] = {"questions", "changing", "staying_lists",
						 "private_lists"};
	struct node_view *root = review->request->view, *groups[GROUPS], *view;
	struct node_view *totals = node_view_list(root, "totals");
	struct editor_index_list list = {0};
	int64_t rows[GROUPS] = {0};
	bool seeks_successor = editor_request_query(review->request, "former")[0] != '\0';
	bool has_fields = false;
	int r = 0;

	for (size_t i = 0; i < GROUPS; i++)
		groups[i] = node_view_list(root, keys[i]);
	while (r == 0 && editor_index_next(index, &list) && list.kind < EDITOR_LIST_REPAIRS) {
		enum group group = group_of(review, &list);
		bool is_alone = strcmp(list.name, show) == 0;

		if (list.kind == EDITOR_LIST_DIFFERS && !is_alone) {
			node_view_count(root, "differences", count_differences(review, &list));
			continue;
		}
		has_fields |= list.property != NULL;
		rows[group] += (int64_t)list.count;
		if (list.kind == EDITOR_LIST_MISSING &&
		    editor_proposal_get(&review->draft).withdraws_missing)
			list.open_count = 0;
		undecided += group == GROUP_QUESTIONS ? (int64_t)list.open_count : 0;
		if (strcmp(list.name, "removed-license") == 0)
			node_view_count(root, "lost_licences", (int64_t)list.open_count);
		/* The lists of the properties show the changed listings, if they have any. */
		if (list.kind == EDITOR_LIST_CHANGED && !is_alone && has_fields)
			continue;
		/* Questions that are all shown need no total, and neither does a first list. */
		if (group == GROUP_QUESTIONS ? list.count > FIRST_ROWS
					     : group == GROUP_CHANGING && list.open_count > 0 &&
						       !is_first_list(review))
			add_heading(review, node_view_map(totals, NULL), &list);
		if (show[0] != '\0' && !is_alone &&
		    !(seeks_successor && list.kind == EDITOR_LIST_RENAMED))
			continue;
		view = node_view_map(groups[group], NULL);
		add_heading(review, view, &list);
		node_view_flag(view, "unfolded", is_alone || is_unfolded(review, &list));
		r = add_rows(review, view, &list, is_alone);
	}
	node_view_count(root, "undecided_count", undecided);
	node_view_count(root, "question_count", rows[GROUP_QUESTIONS]);
	node_view_number(root, "staying_total", rows[GROUP_STAYING]);
	return r;
}

/* Add the first titles of a warning, or one page of them if it is the list that is shown. */
static void add_titles(struct editor_review *review, const char *key,
		       const struct editor_index_list *list, const char *show)
{
	struct node_view *view = node_view_map(review->request->view, key);
	struct node_view *titles = node_view_list(view, "closed_titles");
	struct editor_paging paging = {0, FIRST_ROWS};
	struct editor_item item;

	if (strcmp(list->name, show) == 0)
		paging = editor_paging_add(review->request, list->count, ROWS_PER_PAGE);
	else
		node_view_flag(view, "more_titles", list->count > FIRST_ROWS);
	node_view_number(view, "count", (int64_t)list->count);
	for (size_t i = paging.first; i < list->count && i < paging.end; i++)
		if (editor_plan_next(review->plan, &(size_t){list->rows[i].cursor}, &item) == 0)
			node_view_text(titles, NULL, item.title);
}

static bool lacks_inbox(struct editor_request *request)
{
	struct catalog_value *answer = NULL;
	int r = editor_request_ask(
		request, catalog_map_of("op", catalog_value_new_string("member")), &answer);
	bool lacks = r == 0 && catalog_value_get_text(catalog_value_get(answer, "details"),
						      "inbox")[0] == '\0';

	request->error = (struct node_error){0}; /* an applicant has no details yet */
	catalog_value_free(answer);
	return lacks;
}

/* Add the first rows of each list, or one page of the list that "?show=" selects.  With
 * "?former=ID", the new rows are offered as successors of that missing listing.  Returns 0,
 * -ENOENT, -EBADMSG, -ENOMEM.  signed_count is that of editor_plan_signed(). */
static int sections_add(struct editor_review *review, uint64_t signed_count, size_t open_questions)
{
	struct editor_request *request = review->request;
	const char *show = editor_request_query(request, "show"), *inbox;
	struct node_view *view = request->view;
	struct catalog_buffer index = {0};
	struct editor_index_list list;
	struct editor_item item;
	int r = editor_index_open(review, &index);

	if (r == 0 && strcmp(show, "contacts") != 0 && strcmp(show, "notes") != 0 &&
	    (!editor_index_find(&index, show, &list) ||
	     (list.kind >= EDITOR_LIST_REPAIRS && !catalog_one_of_words(show, "licensed linked"))))
		show = "";
	node_view_text(view, "show", show);
	node_view_text(view, "query", editor_request_query(request, "q"));
	node_view_text(view, "page_number", editor_request_query(request, "page"));
	if (editor_plan_find(review->plan, editor_request_query(request, "former"), &item) == 0 &&
	    editor_item_is_missing(&item))
		editor_review_add_item(review, node_view_map(view, "predecessor"), &item);
	if (signed_count > 0 && (inbox = editor_signing_moved_inbox(request)) != NULL)
		node_view_text(view, "moved_inbox", inbox);
	if (r == 0 && editor_index_find(&index, "moved", &list)) /* a move signs nothing */
		signed_count += list.count;
	if (r == 0 && editor_index_find(&index, "licensed", &list))
		add_titles(review, "closed_licensed", &list, show);
	if (r == 0 && review->summary->source != NULL && editor_index_find(&index, "linked", &list))
		add_titles(review, "closed_linked", &list, show);
	if (r == 0 && editor_index_find(&index, "no-english", &list))
		node_view_count(view, "no_english", (int64_t)list.count);
	if (r == 0 && review->summary->source != NULL &&
	    editor_index_find(&index, "no-link", &list))
		node_view_count(view, "no_link", (int64_t)list.count);
	if (r == 0 && editor_index_find(&index, "on-request", &list))
		node_view_flag(view, "lacks_inbox", lacks_inbox(request));
	editor_customers_add_plan(review);
	node_view_count(view, "change_count", (int64_t)signed_count);
	if (r == 0) {
		(void)editor_index_find(&index, "files", &list); /* else it is empty */
		r = editor_files_add(review, &list);
	}
	if (r == 0)
		r = add_lists(review, &index, show, (int64_t)open_questions);
	if (r == 0)
		r = notes_add(review, &index, show);
	if (r == 0 && show[0] == '\0' &&
	    (editor_plan_changes(review->summary, false) == 1 ||
	     review->draft.kind == EDITOR_DRAFT_UPLOAD) &&
	    editor_plan_at(review->plan, EDITOR_OUTCOME_NEW, 0, &item) == 0)
		r = editor_item_add_preview(review, node_view_map(view, "single"), &item);
	catalog_buffer_close(&index);
	return r;
}

/* --- the page --------------------------------------------------------------------------------- */

bool editor_overview_may_discard(const struct editor_review *review)
{
	const struct editor_user *user = &review->request->user;

	return user->role == EDITOR_ROLE_APPROVER ||
	       editor_draft_is_author(&review->draft, user->name);
}

struct editor_proposal editor_overview_read_choices(const struct editor_request *request)
{
	return (struct editor_proposal){
		strcmp(editor_request_field(request, "withdraw_missing"), "yes") == 0,
		strcmp(editor_request_field(request, "erase_older"), "yes") == 0};
}

bool editor_overview_delays_erasure(const struct editor_review *review,
				    struct editor_proposal choices)
{
	const struct editor_plan_summary *summary = review->summary;

	return summary != NULL &&
	       (summary->counts[EDITOR_OUTCOME_ERASE] > 0 ||
		(summary->older > 0 &&
		 (choices.erases_older || review->draft.kind == EDITOR_DRAFT_PERSONAL_DATA))) &&
	       editor_session_is_restricted(review->request);
}

static struct editor_proposal get_choices(const struct editor_draft *draft)
{
	struct editor_proposal choices = editor_proposal_get(draft);

	if (draft->is_partial)
		choices.erases_older = draft->erases_older;
	return choices;
}

/* In 0.3.0, one approver could start to erase older versions without a proposal. */
static bool has_unproposed_erasure(const struct editor_draft *draft)
{
	return draft->is_partial && draft->erases_older && !editor_proposal_get(draft).erases_older;
}

/* Why the user cannot publish, or "none".  editor_publisher_start() enforces these rules. */
static const char *find_obstacle(const struct editor_review *review)
{
	const struct editor_request *request = review->request;
	const struct editor_proposal choices = get_choices(&review->draft);

	if (editor_plan_signed(review->summary, choices.withdraws_missing, choices.erases_older) ==
		    0 &&
	    !editor_draft_source_saves(review->summary) &&
	    review->draft.kind != EDITOR_DRAFT_PERSONAL_DATA)
		return "nothing";
	if (editor_hosted_is_applicant(request))
		return "admission";
	if (request->user.role != EDITOR_ROLE_APPROVER)
		return "role";
	if (editor_overview_delays_erasure(review, choices))
		return "restricted";
	if (request->editor->settings.needs_two_people &&
	    !editor_draft_may_approve(&review->draft, request->user.name))
		return "author";
	if (request->editor->settings.needs_two_people && has_unproposed_erasure(&review->draft))
		return "unproposed";
	return "none";
}

/* Missing listings are decided by row, and erasing is a task of its own.  A proposal for all of
 * them comes from that task, or from a draft of 0.4.0. */
static void add_choices(const struct editor_review *review, struct node_view *view,
			const char *obstacle)
{
	const struct editor_plan_summary *summary = review->summary;
	const struct editor_draft *draft = &review->draft;
	const struct editor_proposal choices = get_choices(draft);
	bool withdraws = choices.withdraws_missing;

	node_view_flag(
		view, "may_submit",
		strcmp(obstacle, "nothing") != 0 &&
			(draft->state != EDITOR_DRAFT_SUBMITTED || has_unproposed_erasure(draft) ||
			 (review->request->editor->settings.needs_two_people &&
			  editor_draft_awaits_submission(draft, review->request->user.name))));
	node_view_flag(view, "choices_expired", editor_proposal_has_expired(draft));
	node_view_flag(view, "withdraws_missing", withdraws);
	node_view_flag(view, "erases_older", choices.erases_older);
	node_view_count(view, "older", (int64_t)summary->older);
	node_view_flag(view, "saves_source", editor_draft_source_saves(summary));
	node_view_flag(view, "may_rename",
		       summary->source != NULL && summary->counts[EDITOR_OUTCOME_NEW] > 0);
	node_view_flag(view, "may_keep_licences", summary->source != NULL && !draft->is_partial);
	node_view_flag(view, "may_leave_out", editor_draft_is_file(draft) && !draft->is_partial);
	node_view_flag(view, "counts_one_source",
		       summary->is_inventory && !summary->is_all_sources &&
			       summary->source != NULL);
	node_view_count(view, "needs_number",
			editor_plan_needs_number(summary, withdraws)
				? (int64_t)editor_plan_withdrawals(summary, withdraws)
				: 0);
}

/* What the included rows bring back: "dataset", "text" or "". */
static const char *releases_erased(const struct editor_plan *plan)
{
	const char *what = "";
	struct editor_item item;

	for (uint64_t i = 0; editor_plan_at(plan, EDITOR_OUTCOME_NEW, i, &item) == 0; i++)
		if (node_reason_parse(item.hold) == NODE_REASON_LIKE_ERASED &&
		    item.expected[0] == '\0')
			what = "text";
		else if (node_reason_named(item.hold)->is_erasure)
			return "dataset";
	return what;
}

/* Rows that the input does not mark as public, but whose listings are not withdrawn. */
static void add_staying(struct editor_review *review, struct node_view *view)
{
	struct node_view *list = node_view_list(view, "staying");
	struct editor_item item;
	int64_t count = 0, filtered = 0;

	for (uint64_t i = 0; editor_plan_at(review->plan, EDITOR_OUTCOME_LEFT_OUT, i, &item) == 0;
	     i++)
		if (editor_item_is_only_filtered(&item))
			filtered += item.old.len > 0;
		else if (item.hidden != 0 && item.old.len > 0 &&
			 !(editor_item_has_remark(&item) &&
			   node_question_record_is_ban(item.path, item.found)) &&
			 count++ < STAYING_MAX)
			editor_review_add_item(review, node_view_map(list, NULL), &item);
	node_view_count(view, "staying_count", count);
	node_view_count(view, "filtered_count", filtered);
	node_view_flag(view, "staying_more", count > STAYING_MAX);
}

static void add_decision(struct editor_review *review, struct node_view *view)
{
	const struct editor_request *request = review->request;
	const char *obstacle = find_obstacle(review);

	node_view_text(view, "obstacle", obstacle);
	node_view_flag(view, "lacks_second",
		       strcmp(obstacle, "author") == 0 &&
			       editor_agreement_is_alone(review->request));
	node_view_text(view, "releases_erased", releases_erased(review->plan));
	node_view_flag(view, "may_return",
		       review->draft.state == EDITOR_DRAFT_SUBMITTED &&
			       request->user.role == EDITOR_ROLE_APPROVER);
	node_view_flag(view, "may_discard", editor_overview_may_discard(review));
	add_staying(review, view);
	add_choices(review, view, obstacle);
	node_view_text(view, "typed_number", editor_request_field(request, "number"));
	node_view_text(view, "typed_comment", editor_request_field(request, "comment"));
}

int editor_overview_write(struct editor_review *review, const char *mistake)
{
	const struct editor_plan_summary *summary = review->summary;
	struct node_view *view = review->request->view, *counts = node_view_map(view, "counts");
	const struct editor_proposal choices = get_choices(&review->draft);
	uint64_t held_files;
	bool asks_links;
	int r = editor_review_links_add(review, &held_files, &asks_links);

	if (r != 0 || (r = editor_lost_add_to_review(review)) != 0)
		return r;
	for (enum editor_outcome outcome = 0; outcome < EDITOR_OUTCOME_COUNT; outcome++)
		node_view_count(counts, editor_outcome_name(outcome),
				(int64_t)summary->counts[outcome]);
	node_view_text(view, "doubt", summary->doubt);
	node_view_text(view, "doubt_text", summary->doubt_text);
	node_view_text(view, "mistake", mistake);
	node_view_flag(view, "settings_only",
		       review->draft.kind == EDITOR_DRAFT_SOURCE || summary->removes_source);
	add_decision(review, view);
	editor_review_add_settings(review);
	add_input_counts(review, held_files);
	limit_add(review);
	editor_places_show_draft(review->request, &review->draft);
	editor_response_warn_rotation(review->request);
	r = sections_add(
		review,
		editor_plan_signed(summary, choices.withdraws_missing, choices.erases_older),
		editor_review_table_add(review) + asks_links);
	return r != 0 ? r
		      : editor_response_page(review->request, "review",
					     NODE_WORDS("Review changes"));
}
