#include "tools/editor/review/notes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/exact.h"
#include "tools/command/publish/publish_findings.h"
#include "tools/editor/draft/source.h"
#include "tools/editor/http/paging.h"
#include "tools/editor/review/changes.h"
#include "tools/editor/review/contacts.h"
#include "tools/editor/review/explanation.h"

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
	char kind[TOOLS_PUBLISH_FINDINGS_KIND_BYTES];
	const struct catalog_value *pair;
	struct editor_item item;
	const char *path;
	int r = editor_index_item(review, row, &item);

	if (r != 0 || (r = catalog_value_decode(item.repairs, &repairs)) != 0)
		return r;
	pair = catalog_value_at(repairs, row->part, &path);
	tools_publish_findings_property(path, kind);
	if (strcmp(kind, catalog_value_get_text(finding, "kind")) == 0 &&
	    catalog_value_bool(catalog_value_first(pair)) ==
		    (strcmp(catalog_value_get_text(finding, "what"), "repaired") == 0) &&
	    (r = editor_item_decode(item.record.len > 0 ? item.record : item.listing, &record)) ==
		    0) {
		struct node_view *view = node_view_map(list, NULL);

		editor_review_add_place(view, item.place);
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
		has_new |= is_new;
		node_view_flag(view, "is_new", is_new);
		node_view_copy(view, note, "kind");
		editor_review_add_excerpt(view, "name", catalog_value_get_text(note, "name"));
		editor_explanation_add_note(review->request, view,
					    catalog_value_get_text(note, "text"));
	}
	catalog_value_free(source);
	node_view_flag(review->request->view, "new_notes",
		       has_new || (summary->old_source != NULL && examples.open_count > 0));
	for (size_t i = 0; i < catalog_value_count(summary->findings) && index < paging.end; i++) {
		const struct catalog_value *finding = catalog_value_at(summary->findings, i, NULL);

		if (r == 0 && is_repair(finding) && index++ >= paging.first)
			r = add_repair(review, node_view_map(repairs, NULL), finding, &examples);
	}
	return r;
}

int editor_notes_add(struct editor_review *review, const struct catalog_buffer *index,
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
