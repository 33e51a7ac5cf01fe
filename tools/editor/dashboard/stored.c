#include "tools/editor/dashboard/stored.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"
#include "node/clock.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/session.h"
#include "tools/editor/attachment/hidden.h"
#include "tools/editor/attachment/row.h"
#include "tools/editor/form/selection.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/state.h"

#define PAGE       "/settings/files"
#define CHOSEN_MAX 100 /* files that one form deletes */

struct page {
	struct editor_request *request;
	struct editor_file_uses uses;
	struct node_view *missing, *used, *unused, *exposed;
	struct catalog_value *hiding; /* see attachment/hidden.h */
	int64_t bytes, outdated_count, proposed_count, deleted_count;
	const char *lang;          /* as in editor_file_uses */
	const char *sha256;        /* of the upload */
	const char *notice;        /* the outcome of a POST; NULL: no file was concerned */
	struct catalog_value *ids; /* of the listings with outdated links */
	const struct catalog_value *last_outdated;
	int error;
};

/* Call each for every file of a current listing, until it fails. */
static int each_named(struct page *page,
		      int (*each)(struct page *page, const struct catalog_value *listing,
				  const struct catalog_value *file))
{
	struct editor_request *request = page->request;
	int r = editor_deletion_find_uses(request->editor, true, page->lang, &page->uses,
					  &request->error);

	for (size_t i = 0; r == 0 && i < catalog_value_count(page->uses.listings); i++) {
		const struct catalog_value *listing =
			catalog_value_at(page->uses.listings, i, NULL);
		const struct catalog_value *files = catalog_value_get(listing, "files");

		for (size_t j = 0; r == 0 && j < catalog_value_count(files); j++)
			r = each(page, listing, catalog_value_at(files, j, NULL));
	}
	return r;
}

/* Whether this editor has a file, but its link leads elsewhere. */
static bool is_outdated(const struct editor *editor, const char *id, const char *old_url,
			const char *sha256, char ret_url[CATALOG_URL_BYTES_MAX])
{
	struct catalog_attached file;

	return editor->public_side != NULL && catalog_attached_parse(old_url, &file) &&
	       editor_attachment_has(editor->dir, file.key, sha256) &&
	       catalog_attached_url(editor->public_side->url, id, file.name, ret_url) == 0 &&
	       strcmp(old_url, ret_url) != 0;
}

/* A hosted member's files need new links even if it can attach no more, or has another inbox. */
static bool may_relink(struct editor_request *request)
{
	const struct editor *editor = request->editor;

	return editor->hosted[0] != '\0'
		       ? editor_signing_inbox(editor) != NULL &&
				 !editor_attachment_shares_origin(editor)
		       : editor_attachment_obstacle(request) == EDITOR_ATTACHMENT_READY;
}

/* --- showing ------------------------------------------------------------------------------ */

static int add_named(struct page *page, const struct catalog_value *listing,
		     const struct catalog_value *file)
{
	const struct editor *editor = page->request->editor;
	const char *sha256 = catalog_value_get_text(file, "sha256");
	bool is_stored =
		editor_attachment_has(editor->dir, catalog_value_get_text(listing, "key"), sha256);
	struct node_view *view = node_view_map(is_stored ? page->used : page->missing, NULL);
	char url[CATALOG_URL_BYTES_MAX];

	node_view_copy(view, listing, "id key");
	node_view_copy(view, file, "open");
	editor_attachment_row_name(listing, sha256, catalog_value_get_text(file, "name"), view);
	if (catalog_value_get_int(file, "size", -1) >= 0)
		node_view_bytes(view, "bytes", catalog_value_get_int(file, "size", 0));
	if (is_stored && catalog_value_get_bool(file, "open") &&
	    (catalog_value_get_bool(file, "omits") ||
	     catalog_value_get(page->hiding, sha256) != NULL)) {
		view = node_view_map(page->exposed, NULL);
		node_view_copy(view, listing, "id");
		node_view_copy(view, file, "name");
		node_view_flag(view, "hides", catalog_value_get(page->hiding, sha256) != NULL);
	}
	page->outdated_count += is_outdated(editor, catalog_value_get_text(listing, "id"),
					    catalog_value_get_text(file, "url"), sha256, url);
	return 0;
}

static void add_stored(void *arg, struct editor_attachment *file)
{
	struct page *page = arg;

	page->bytes += (int64_t)file->bytes;
	if (editor_deletion_is_used(&page->uses, file) || page->uses.is_recovering)
		return;
	page->proposed_count += editor_attachment_row_add(page->request, &page->uses, file,
							  node_view_map(page->unused, NULL)) ==
				EDITOR_ATTACHMENT_ROW_PROPOSED;
}

static int add_files(struct editor_request *request, const char *lang)
{
	struct node_view *view = node_view_map(request->view, "files");
	struct page page = {.request = request,
			    .lang = lang,
			    .missing = node_view_list(view, "missing"),
			    .used = node_view_list(view, "used"),
			    .unused = node_view_list(view, "unused"),
			    .exposed = node_view_list(view, "exposed"),
			    .hiding = editor_hidden_list(request->editor->dir)};
	int r = each_named(&page, add_named);

	node_view_number(view, "missing_count", page.missing != NULL ? page.missing->number : 0);
	node_view_flag(view, "is_spent",
		       editor_download_is_spent(&request->editor->traffic,
						request->editor->settings.files_traffic,
						node_clock_ms()));
	if (r == 0)
		r = editor_attachment_visit(request->editor->dir, add_stored, &page);
	if (page.outdated_count > 0 && may_relink(request))
		node_view_flag(view, "outdated", true);
	node_view_bytes(view, "total", page.bytes);
	node_view_bytes(view, "quota", (int64_t)request->editor->settings.files_quota);
	node_view_flag(view, "proposed", page.proposed_count > 0);
	node_view_flag(view, "recovering", page.uses.is_recovering);
	catalog_value_free(page.hiding);
	catalog_value_free(page.uses.listings);
	return r;
}

bool editor_stored_is_shown(const struct editor *editor)
{
	char path[NODE_DATADIR_PATH_BYTES];

	return editor->settings.files_quota > 0 ||
	       (node_datadir_path(editor->dir, EDITOR_ATTACHMENT_DIR, path, NULL) == 0 &&
		tools_tree_has_entries(path));
}

void editor_stored_add_home(struct editor_request *request)
{
	/* A hosted member may have left files at its earlier host. */
	bool may_have =
		request->editor->hosted[0] != '\0' || editor_stored_is_shown(request->editor);

	if (may_have && !request->has_moved && add_files(request, NULL) != 0)
		request->error = (struct node_error){0}; /* the page of the files reports it */
}

static int render(struct editor_request *request, const char *problem)
{
	const char *obstacle = editor_attachment_explain(editor_attachment_obstacle(request));
	int r = add_files(request, request->page.locale.tag);

	if (obstacle != NULL)
		node_view_text(request->view, "obstacle", editor_request_words(request, obstacle));
	if (problem != NULL) {
		request->status = 422;
		node_view_text(request->view, "problem", editor_request_words(request, problem));
	}
	return r != 0 ? r : editor_response_page(request, "files-page", NODE_WORDS("Files"));
}

int editor_stored_show(struct editor_request *request)
{
	return render(request, NULL);
}

int editor_stored_download(struct editor_request *request)
{
	const char *sha256 = editor_request_query(request, "sha256");
	char name[CATALOG_ATTACHED_NAME_BYTES];
	int file, r = editor_attachment_open_whole(request->editor->dir,
						   editor_request_query(request, "key"), sha256, -1,
						   &file);

	if (r != 0)
		return r;
	r = catalog_attached_name(editor_request_query(request, "name"), name);
	return editor_response_file(request, "application/octet-stream", r == 0 ? name : sha256,
				    file);
}

/* --- repairing ---------------------------------------------------------------------------- */

static int repair_named(struct page *page, const struct catalog_value *listing,
			const struct catalog_value *file)
{
	struct editor_request *request = page->request;

	if (strcmp(catalog_value_get_text(file, "sha256"), page->sha256) != 0)
		return 0;
	page->notice = NODE_WORDS("The file is stored.");
	return editor_attachment_keep(request->editor, catalog_value_get_text(listing, "id"),
				      page->sha256, request->upload.fd, &request->error);
}

/* Any user may do this, because the listing has already signed these bytes. */
int editor_stored_repair(struct editor_request *request)
{
	char sha256[CATALOG_HASH_HEX_BYTES];
	struct page page = {.request = request, .sha256 = sha256};
	int r = request->upload.fd >= 0 ? editor_attachment_digest(request->upload.fd, sha256) : 0;

	if (r == 0 && request->upload.fd >= 0)
		r = each_named(&page, repair_named);
	catalog_value_free(page.uses.listings);
	if (r == -EDQUOT)
		return render(request, NODE_WORDS("There is no room for this file. Delete unused "
						  "files, or ask the operator for more space."));
	if (r != 0)
		return r;
	if (page.notice == NULL)
		return render(request,
			      NODE_WORDS("No dataset has exactly this file. Choose the original, "
					 "or replace the file in the dataset's form."));
	editor_gate_note(request, "file-repair", NULL, sha256);
	return editor_response_redirect(request, page.notice, PAGE);
}

/* --- deleting ----------------------------------------------------------------------------- */

/* The form has a "key" and a "sha256" for each file. */
static bool is_chosen(const struct editor_request *request, const struct editor_attachment *file)
{
	const char *key, *sha256;

	for (size_t i = 0;
	     i < CHOSEN_MAX && (key = editor_fields_at(&request->form, "key", i)) != NULL &&
	     (sha256 = editor_fields_at(&request->form, "sha256", i)) != NULL;
	     i++)
		if (strcmp(key, file->key) == 0 && strcmp(sha256, file->sha256) == 0)
			return true;
	return false;
}

static void decide(void *arg, struct editor_attachment *file)
{
	static const struct editor_consent_action deletion = {"file-propose", "file-delete",
							      "file-keep"};
	struct page *page = arg;
	struct editor_request *request = page->request;

	if (page->error != 0 || !is_chosen(request, file) || page->uses.is_recovering ||
	    editor_deletion_is_used(&page->uses, file))
		return;
	page->error = editor_consent_step(request, &deletion, file->sha256, &file->proposal,
					  &file->is_deleted);
	page->deleted_count += file->is_deleted;
	page->notice = !file->is_deleted          ? ""
		       : page->deleted_count == 1 ? NODE_WORDS("The file is deleted.")
						  : NODE_WORDS("The files are deleted.");
}

int editor_stored_delete(struct editor_request *request)
{
	struct page page = {.request = request};
	int r;

	if (editor_session_is_restricted(request))
		return editor_response_error(
			request, 403, NODE_WORDS("Files"),
			NODE_WORDS("Your account cannot do this for seven days after a reset, a "
				   "succession or a restore of the server."));
	r = editor_deletion_find_uses(request->editor, false, NULL, &page.uses, &request->error);
	if (r == 0)
		r = editor_attachment_visit(request->editor->dir, decide, &page);
	catalog_value_free(page.uses.listings);
	if (r != 0 || page.error != 0)
		return r != 0 ? r : page.error;
	if (page.notice == NULL)
		return render(request, NODE_WORDS("Nothing was deleted. The file is no longer "
						  "among the unused files."));
	return editor_response_redirect(request, page.notice[0] != '\0' ? page.notice : NULL, PAGE);
}

/* --- new links ---------------------------------------------------------------------------- */

/* Replace every text in a tree that is exactly old_url. */
static int replace_url(struct catalog_value *tree, const char *old_url, const char *url)
{
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(tree); i++) {
		const char *key = NULL;
		struct catalog_value *child = editor_form_tree_own(catalog_value_at(tree, i, &key));
		const char *text = catalog_value_text(child);

		r = text != NULL && key != NULL && strcmp(text, old_url) == 0
			    ? catalog_value_set(tree, key, catalog_value_new_string(url))
			    : replace_url(child, old_url, url);
	}
	return r;
}

static int relink_listing(const void *editor, struct editor_builder *builder, const char *id,
			  struct catalog_value *listing, int64_t entry)
{
	const struct catalog_value *all = catalog_value_get(listing, "distribution");
	char old_url[CATALOG_URL_BYTES_MAX], url[CATALOG_URL_BYTES_MAX];
	struct catalog_buffer bytes = {0};
	int r = 0;

	if (listing == NULL)
		return 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const struct catalog_value *one = catalog_value_at(all, i, NULL);
		struct catalog_attached file;

		(void)snprintf(old_url, sizeof old_url, "%s",
			       catalog_value_get_text(one, "downloadURL")); /* a valid URL fits */
		if (catalog_attached_read(id, one, &file) &&
		    is_outdated(editor, id, old_url, file.sha256, url)) {
			r = replace_url(listing, old_url, url);
			if (r == 0 && catalog_attached_is_sample(listing, one))
				r = editor_form_tree_set(listing, "extra", CATALOG_TERMS_SAMPLE,
							 catalog_value_new_string(url));
		}
	}
	if (r == 0)
		r = catalog_value_encode(listing, &bytes);
	if (r == 0)
		r = editor_builder_put_reset(builder, id, catalog_buffer_span(&bytes), entry, NULL,
					     true);
	catalog_buffer_close(&bytes);
	return r;
}

static int collect_outdated(struct page *page, const struct catalog_value *listing,
			    const struct catalog_value *file)
{
	const char *id = catalog_value_get_text(listing, "id");
	char url[CATALOG_URL_BYTES_MAX];
	int r = 0;

	if (listing == page->last_outdated ||
	    !is_outdated(page->request->editor, id, catalog_value_get_text(file, "url"),
			 catalog_value_get_text(file, "sha256"), url))
		return 0;
	page->last_outdated = listing;
	catalog_map_push(&r, page->ids, catalog_value_new_string(id));
	return r;
}

int editor_stored_relink(struct editor_request *request)
{
	struct page page = {.request = request, .ids = catalog_value_new_list()};
	int r = each_named(&page, collect_outdated);

	if (r == 0 && (page.last_outdated == NULL || !may_relink(request)))
		r = editor_response_redirect(request, NULL, PAGE);
	else if (r == 0)
		r = editor_form_selection_review(
			request, EDITOR_DRAFT_BULK,
			editor_request_words(request, NODE_WORDS("New links for files")), NULL,
			page.ids, relink_listing, request->editor);
	catalog_value_free(page.uses.listings);
	catalog_value_free(page.ids);
	return r;
}
