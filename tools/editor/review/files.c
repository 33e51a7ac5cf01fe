#include "tools/editor/review/files.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/model/columns.h"
#include "catalog/model/scanned.h"
#include "catalog/vocabulary/terms.h"
#include "tools/editor/attachment/hidden.h"
#include "tools/editor/attachment/pending.h"
#include "tools/editor/attachment/sample.h"
#include "tools/editor/attachment/store.h"
#include "tools/editor/draft/proposal.h"
#include "tools/editor/http/response.h"

#define SHOWN_MAX 40 /* files on the page; as many again may be new or missing */
#define READ_MAX  3  /* samples whose rows are on the page */

/* An attached file of an item.  Everything is borrowed for one call of a visitor. */
struct found {
	const struct editor_item *item;
	const struct catalog_value *listing; /* NULL if the file is being removed */
	const struct catalog_value *distribution;
	struct catalog_attached file;
	enum editor_files_effect effect;
	int pending; /* a descriptor of the draft's copy, or -1 */
	bool is_needed, is_missing;
	bool is_sample, is_false_sample;
	const char *exposure; /* "omitted" or "hidden" if the plan would publish such cells */
};

struct page {
	struct node_view *list;
	int64_t shown, omitted, missing, read, exposing;
};

typedef int visitor(struct editor_review *review, void *arg, const struct found *found);

static bool serves(const char *id, const struct catalog_value *listing,
		   const struct catalog_attached *file)
{
	struct catalog_attached served;

	return listing != NULL && catalog_attached_find(id, listing, file->name, &served) == 0 &&
	       strcmp(served.sha256, file->sha256) == 0;
}

/* Whether a removal of personal data only renames a file, which the other version serves too. */
static bool is_renamed(const struct editor_review *review, const struct found *found,
		       const struct catalog_value *other)
{
	const struct catalog_value *files = catalog_value_get(other, "distribution");
	struct catalog_attached file;

	for (size_t i = 0; i < catalog_value_count(files); i++)
		if (catalog_attached_read(found->item->id, catalog_value_at(files, i, NULL),
					  &file) &&
		    strcmp(file.sha256, found->file.sha256) == 0 &&
		    serves(found->item->id, other, &file))
			return review->draft.kind == EDITOR_DRAFT_PERSONAL_DATA;
	return false;
}

/* Whether the terms may have become stricter.  Another price is no restriction. */
static bool adds_restriction(const struct catalog_value *old, const struct catalog_value *listing)
{
	static const char *const keys[] = {"licence", "conditions", "purposes",     "countries",
					   "custom",  "contract",   "personal_data"};
	struct catalog_value *then = catalog_terms_read(old), *now = catalog_terms_read(listing);
	const char *access = catalog_value_get_text(now, "access");
	bool adds =
		(strcmp(access, "open") != 0 &&
		 strcmp(access, catalog_value_get_text(then, "access")) != 0) ||
		(catalog_value_get(then, "fee") == NULL && catalog_value_get(now, "fee") != NULL);

	for (size_t i = 0; i < COUNT(keys); i++) {
		const struct catalog_value *value = catalog_value_get(now, keys[i]);

		if (catalog_value_type(value) == CATALOG_VALUE_BOOL
			    ? catalog_value_get_bool(now, keys[i])
			    : value != NULL)
			adds |= !catalog_values_match(value, catalog_value_get(then, keys[i]));
	}
	catalog_value_free(then);
	catalog_value_free(now);
	return adds;
}

enum editor_files_effect editor_files_effect(const char *id, const struct catalog_value *old,
					     const struct catalog_value *listing,
					     const struct catalog_value *distribution,
					     const struct catalog_attached *file,
					     bool *ret_is_needed)
{
	const struct catalog_value *earlier =
		catalog_values_find(catalog_value_get(old, "distribution"), "downloadURL",
				    catalog_value_get_text(distribution, "downloadURL"));
	bool was_served = serves(id, old, file), is_served = serves(id, listing, file), is_unclear;
	struct catalog_attached named;
	bool was_named = catalog_attached_read(id, earlier, &named) &&
			 strcmp(named.sha256, file->sha256) == 0;
	struct catalog_value *terms;

	*ret_is_needed = !was_named || (is_served && !was_served);
	if (was_named && was_served == is_served)
		return is_served && catalog_attached_is_sample(listing, distribution) &&
				       adds_restriction(old, listing)
			       ? EDITOR_FILES_STAYS
			       : EDITOR_FILES_UNCHANGED;
	if (is_served)
		return was_served ? EDITOR_FILES_MOVED : EDITOR_FILES_SERVED;
	terms = catalog_terms_read(listing);
	is_unclear = catalog_value_get(terms, "access") == NULL;
	catalog_value_free(terms);
	return is_unclear ? EDITOR_FILES_UNCLEAR : EDITOR_FILES_CLOSED;
}

static bool may_have_files(const char *id, struct catalog_span listing)
{
	char key[CATALOG_HASH_HEX_BYTES];

	if (listing.len == 0 || memmem(listing.bytes, listing.len, CATALOG_ATTACHED_PATH,
				       strlen(CATALOG_ATTACHED_PATH)) == NULL)
		return false;
	catalog_attached_key(id, key);
	return memmem(listing.bytes, listing.len, key, strlen(key)) != NULL;
}

static bool signs_files(const struct editor_item *item)
{
	return item->outcome <= EDITOR_OUTCOME_CHANGED && may_have_files(item->id, item->listing);
}

bool editor_files_may_be_in(const struct editor_item *item)
{
	bool may_remove =
		item->outcome == EDITOR_OUTCOME_CHANGED ||
		(item->outcome >= EDITOR_OUTCOME_MISSING && item->outcome <= EDITOR_OUTCOME_ERASE);

	return signs_files(item) || (may_remove && may_have_files(item->id, item->old));
}

/* Whether the sample has the bytes of an ordinary file, from this draft or the published version.
 */
static bool is_false_sample(const struct editor_review *review, const struct catalog_value *old,
			    const struct found *found)
{
	const struct catalog_value *files = catalog_value_get(old, "distribution");
	bool is_ordinary = found->pending >= 0;

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const struct catalog_value *one = catalog_value_at(files, i, NULL);
		struct catalog_attached file;

		if (!catalog_attached_read(found->item->id, one, &file) ||
		    strcmp(file.sha256, found->file.sha256) != 0)
			continue;
		if (catalog_attached_is_sample(old, one))
			return false;
		is_ordinary = true;
	}
	return is_ordinary && review->draft.kind != EDITOR_DRAFT_RESTORE &&
	       !editor_pending_is_sample(review->request->editor->drafts, review->draft.id,
					 found->file.sha256);
}

/* A file that is served already may keep its private parts, so that its listing can be edited. */
static int find_exposure(const struct editor_review *review, const struct catalog_value *old,
			 struct found *found)
{
	const struct editor *editor = review->request->editor;
	const struct catalog_value *earlier =
		catalog_values_find(catalog_value_get(old, "distribution"), "downloadURL",
				    catalog_value_get_text(found->distribution, "downloadURL"));
	size_t left_out = catalog_columns_count_left_out(found->distribution);
	bool is_new = found->effect == EDITOR_FILES_SERVED;
	struct catalog_value *findings;
	int r;

	if (is_new ? left_out > 0
		   : earlier != NULL && left_out > catalog_columns_count_left_out(earlier) &&
			     serves(found->item->id, found->listing, &found->file))
		found->exposure = "omitted";
	if (!is_new || found->is_missing || found->exposure != NULL)
		return 0;
	findings = editor_pending_findings(editor->drafts, review->draft.id, found->file.sha256);
	r = found->pending >= 0
		    ? editor_pending_hides(findings)
		    : editor_hidden_check(editor->dir, found->file.key, found->file.sha256);
	catalog_value_free(findings);
	found->exposure = r == 1 ? "hidden" : NULL;
	return r < 0 ? r : 0;
}

/* A result other than 0 ends the walk, and is returned. */
static int visit_item(struct editor_review *review, const struct editor_item *item, visitor *each,
		      void *arg)
{
	const struct editor *editor = review->request->editor;
	struct catalog_value *old = NULL, *listing = NULL;
	const struct catalog_value *files;
	int r = signs_files(item) ? editor_item_decode(item->listing, &listing) : 0;

	if (r == 0 && listing != NULL && item->outcome == EDITOR_OUTCOME_CHANGED)
		r = editor_item_decode(item->old, &old);
	files = catalog_value_get(listing, "distribution");
	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		struct found found = {.item = item,
				      .listing = listing,
				      .distribution = catalog_value_at(files, i, NULL),
				      .pending = -1};

		if (!catalog_attached_read(item->id, found.distribution, &found.file))
			continue;
		found.effect = editor_files_effect(item->id, old, listing, found.distribution,
						   &found.file, &found.is_needed);
		r = editor_pending_open(editor->drafts, review->draft.id, found.file.sha256,
					&found.pending, NULL);
		found.is_missing = r != 0 && !editor_attachment_has(editor->dir, found.file.key,
								    found.file.sha256);
		found.is_sample = catalog_attached_is_sample(listing, found.distribution);
		found.is_false_sample = found.is_sample && is_false_sample(review, old, &found);
		if (r == 0 || r == -ENOENT)
			r = find_exposure(review, old, &found);
		if (found.effect == EDITOR_FILES_SERVED && is_renamed(review, &found, old))
			found.effect = EDITOR_FILES_MOVED;
		if (r == 0 || r == -ENOENT)
			r = each(review, arg, &found);
		if (found.pending >= 0)
			(void)close(found.pending); /* only read */
	}
	catalog_value_free(old);
	catalog_value_free(listing);
	return r;
}

/* --- the page --------------------------------------------------------------------------------- */

static void add_contents(struct editor_review *review, struct node_view *view,
			 const struct found *found)
{
	struct catalog_value *findings = editor_pending_findings(
		review->request->editor->drafts, review->draft.id, found->file.sha256);
	struct node_view *names = node_view_list(view, "column_names");
	struct node_view *personal = node_view_list(view, "personal");
	struct catalog_columns_table table = {0};
	struct catalog_scanned scan;

	node_view_count(view, "removed_columns",
			(int64_t)catalog_value_count(
				catalog_value_get(catalog_value_get(found->distribution, "extra"),
						  CATALOG_COLUMNS_REMOVED_KEY)));
	node_view_bytes(view, "size", found->file.size > 0 ? found->file.size : 0);
	node_view_count(
		view, "rows",
		catalog_scanned_read(found->distribution, &scan) && scan.rows > 0 ? scan.rows : 0);
	if (catalog_columns_of_file(found->distribution, &table))
		for (size_t i = 0; i < table.count; i++)
			node_view_text(names, NULL, catalog_columns_at(&table, i).name);
	for (size_t i = 0; i < catalog_value_count(findings); i++) {
		const struct catalog_value *one = catalog_value_at(findings, i, NULL);
		struct node_view *column;

		if (catalog_value_get(one, "name") == NULL)
			continue;
		column = node_view_map(personal, NULL);
		node_view_text(column, "column", catalog_value_get_text(one, "name"));
		node_view_count(column, "emails", catalog_value_get_int(one, "emails", 0));
		node_view_count(column, "phones", catalog_value_get_int(one, "phones", 0));
		node_view_count(column, "identities", catalog_value_get_int(one, "identities", 0));
		node_view_count(column, "ibans", catalog_value_get_int(one, "ibans", 0));
	}
	editor_pending_add_sheets(view, findings);
	node_view_flag(view, "is_unsearched", findings == NULL && found->pending >= 0);
	catalog_value_free(findings);
}

/* The rows are read from the very file that would be served. */
static void add_sample(const struct editor *editor, struct node_view *view,
		       const struct found *found)
{
	int stored;

	if (found->pending >= 0) {
		editor_sample_add_rows(view, found->pending);
	} else if (editor_attachment_open(editor->dir, found->file.key, found->file.sha256,
					  &stored) == 0) {
		editor_sample_add_rows(view, stored);
		(void)close(stored); /* only read */
	}
}

static void add_personal_mark(struct node_view *view, const struct catalog_value *listing)
{
	struct catalog_value *terms = catalog_terms_read(listing);

	if (terms == NULL)
		node_view_fail(view);
	node_view_flag(view, "is_marked_personal", catalog_value_get_bool(terms, "personal_data"));
	catalog_value_free(terms);
}

static int add_file(struct editor_review *review, void *arg, const struct found *found)
{
	static const char *const effects[] = {"",       "served",  "moved",  "unclear",
					      "closed", "stopped", "erased", "stays"};
	struct page *page = arg;
	bool is_lacking = found->is_missing && found->is_needed;
	bool is_refused = found->is_false_sample || found->exposure != NULL;
	bool is_urgent = is_lacking || found->pending >= 0 || is_refused;
	bool shows_sample =
		found->is_sample && !is_lacking && !is_refused &&
		(found->effect == EDITOR_FILES_SERVED || found->effect == EDITOR_FILES_STAYS);
	struct node_view *view;

	if (found->effect == EDITOR_FILES_UNCHANGED && !is_refused)
		return 0;
	page->missing += is_lacking;
	page->exposing += found->exposure != NULL;
	if (page->shown >= (is_urgent ? 2 * SHOWN_MAX : SHOWN_MAX)) {
		page->omitted++;
		return 0;
	}
	page->shown++;
	view = node_view_map(page->list, NULL);
	editor_review_add_item(review, view, found->item);
	node_view_text(view, "file_name", found->file.label);
	node_view_text(view, "sha256", found->is_missing ? "" : found->file.sha256);
	node_view_text(view, "effect",
		       is_lacking                ? "missing"
		       : found->is_false_sample  ? "ordinary"
		       : found->exposure != NULL ? found->exposure
						 : effects[found->effect]);
	node_view_flag(view, "is_upload", found->pending >= 0);
	add_contents(review, view, found);
	node_view_flag(view, "shows_sample", shows_sample);
	if (shows_sample)
		add_personal_mark(view, found->listing);
	if (shows_sample && page->read++ < READ_MAX)
		add_sample(review->request->editor, view, found);
	return 0;
}

/* Add the files that the item erases, and the served ones whose names it no longer has. */
static int add_removed(struct editor_review *review, const struct editor_item *item,
		       struct page *page)
{
	bool erases = item->outcome == EDITOR_OUTCOME_ERASE;
	/* As missing files, they get no link for a download. */
	struct found found = {.item = item,
			      .effect = erases ? EDITOR_FILES_ERASED : EDITOR_FILES_STOPPED,
			      .pending = -1,
			      .is_missing = true};
	struct catalog_value *old = NULL, *listing = NULL;
	const struct catalog_value *files;
	struct catalog_attached next;
	int r = 0;

	if (item->outcome != EDITOR_OUTCOME_MISSING ||
	    editor_proposal_get(&review->draft).withdraws_missing)
		r = editor_item_decode(item->old, &old);
	if (r == 0 && signs_files(item))
		r = editor_item_decode(item->listing, &listing);
	files = catalog_value_get(old, "distribution");
	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++) {
		found.distribution = catalog_value_at(files, i, NULL);
		if (catalog_attached_read(item->id, found.distribution, &found.file) &&
		    (erases || serves(item->id, old, &found.file)) &&
		    !is_renamed(review, &found, listing) &&
		    catalog_attached_find(item->id, listing, found.file.name, &next) == -ENOENT)
			r = add_file(review, page, &found);
	}
	catalog_value_free(old);
	catalog_value_free(listing);
	return r;
}

int editor_files_add(struct editor_review *review, const struct editor_index_list *items)
{
	const struct catalog_value *names =
		catalog_value_get(review->draft.options, EDITOR_FILES_DELETED);
	struct node_view *view = review->request->view;
	struct node_view *deleted = node_view_list(view, "deleted_files");
	struct page page = {.list = node_view_list(view, "file_changes")};
	struct editor_item item;
	int r = 0;

	for (size_t i = 0; r == 0 && i < items->count; i++)
		if ((r = editor_index_item(review, &items->rows[i], &item)) == 0 &&
		    (r = visit_item(review, &item, add_file, &page)) == 0)
			r = add_removed(review, &item, &page);
	for (size_t i = 0; i < catalog_value_count(names); i++)
		node_view_text(deleted, NULL, catalog_value_text(catalog_value_at(names, i, NULL)));
	node_view_count(view, "more_attached", page.omitted);
	node_view_flag(view, "exposes_cells", page.exposing > 0);
	node_view_flag(view, "lacks_files", page.missing > 0);
	return r;
}

/* --- the download ----------------------------------------------------------------------------- */

/* Returns 1 once the response has the file. */
static int send_file(struct editor_review *review, void *arg, const struct found *found)
{
	struct editor_request *request = review->request;
	int file = -1, r;

	(void)arg;
	if (strcmp(found->file.sha256, editor_request_query(request, "sha256")) != 0)
		return 0;
	r = found->pending >= 0
		    ? editor_pending_open(request->editor->drafts, review->draft.id,
					  found->file.sha256, &file, NULL)
		    : editor_attachment_open_whole(request->editor->dir, found->file.key,
						   found->file.sha256, found->file.size, &file);
	if (r == 0)
		r = editor_response_file(request, "application/octet-stream", found->file.name,
					 file);
	if (r == 0)
		r = editor_response_header(request, "Content-Security-Policy", "sandbox");
	return r == 0 ? 1 : r;
}

int editor_files_send(struct editor_review *review)
{
	struct editor_item item;
	int r = review->plan == NULL
			? -ENOENT
			: editor_plan_find(review->plan,
					   editor_request_query(review->request, "id"), &item);

	if (r == 0)
		r = visit_item(review, &item, send_file, NULL);
	if (r == 0 || r == -ENOENT) /* the link is from an earlier plan */
		return editor_response_redirect(review->request, NULL, "/drafts/%s?seen=older",
						review->draft.id);
	return r == 1 ? 0 : r;
}

/* --- the approval ----------------------------------------------------------------------------- */

static int require_file(struct editor_review *review, void *count, const struct found *found)
{
	(void)review;
	*(size_t *)count += 1;
	if (found->is_false_sample)
		return -EMEDIUMTYPE;
	if (found->exposure != NULL)
		return -EBADE;
	return found->is_needed && found->is_missing ? -ENODATA : 0;
}

static int keep_file(struct editor_review *review, void *arg, const struct found *found)
{
	struct editor_request *request = review->request;
	int r = found->is_needed || found->pending >= 0
			? editor_attachment_keep(request->editor, found->item->id,
						 found->file.sha256, found->pending,
						 &request->error)
			: 0;

	(void)arg;
	return r == -ENOENT ? -ENODATA : r; /* it was deleted a moment ago */
}

static int visit_plan(struct editor_review *review, visitor *each, void *arg)
{
	struct editor_item item;
	int r = 0;

	for (enum editor_outcome kind = EDITOR_OUTCOME_NEW; kind <= EDITOR_OUTCOME_CHANGED; kind++)
		for (uint64_t i = 0; r == 0 && i < review->summary->counts[kind]; i++)
			if ((r = editor_plan_at(review->plan, kind, i, &item)) == 0)
				r = visit_item(review, &item, each, arg);
	return r;
}

int editor_files_keep(struct editor_review *review, const struct editor_approval *approval)
{
	struct editor_request *request = review->request;
	size_t count = 0;
	int r = editor_publisher_check(request->editor->drafts, review->draft.id, approval,
				       &request->error);

	if (r == 0 &&
	    (review->plan == NULL || strcmp(approval->digest, review->summary->digest) != 0))
		return -ESTALE;
	if (r == 0)
		r = visit_plan(review, require_file, &count);
	return r == 0 && count > 0 ? visit_plan(review, keep_file, NULL) : r;
}

bool editor_files_has_downloads(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const char *url =
			catalog_value_get_text(catalog_value_at(files, i, NULL), "downloadURL");

		if (url[0] != '\0' && !catalog_attached_parse(url, &(struct catalog_attached){0}))
			return true;
	}
	return false;
}
