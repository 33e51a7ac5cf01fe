#include "tools/editor/form/history.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/form/origin.h"
#include "tools/editor/form/publications.h"
#include "tools/editor/form/revert.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/customers.h"

#define REASON_BYTES_MAX 1000 /* see editor_builder_withdraw() */

/* The listing that the query names. */
struct subject {
	struct editor_listings *listings;
	struct catalog_value *history;
	const struct catalog_value *versions;
	const char *id, *title;
	int64_t entry; /* of the current version; EDITOR_ENTRY_NONE if it is withdrawn */
};

int editor_form_history_ask(struct editor_request *request, struct editor_listings *listings,
			    const char *id, struct catalog_value **ret_history)
{
	struct catalog_value *message = catalog_map_new();

	catalog_map_text(&message, "op", "history");
	catalog_map_bool(&message, "own", true);
	catalog_map_text(&message, "member", editor_listings_member(listings));
	catalog_map_text(&message, "id", id);
	catalog_map_text(&message, "lang", request->page.locale.tag);
	return message == NULL
		       ? -ENOMEM
		       : editor_listings_call(listings, message, ret_history, &request->error);
}

static int new_builder(struct editor_request *request, const char *draft,
		       struct editor_builder **ret_builder)
{
	return editor_builder_new(request->editor->drafts, draft,
				  &(struct editor_builder_options){.user = request->user.name},
				  ret_builder, &request->error);
}

void editor_form_history_record(struct editor_request *request, enum editor_draft_kind kind,
				const char *draft, const char *id)
{
	bool removes = kind == EDITOR_DRAFT_WITHDRAWAL || kind == EDITOR_DRAFT_ERASURE;
	const struct editor_audit_event event = {
		.action = kind == EDITOR_DRAFT_RESTORE ? "restore" : "edit",
		.user = request->user.name,
		.token = request->user.program.name,
		.client = request->peer,
		.draft = draft,
		.detail = removes ? editor_draft_kind_name(kind) : NULL,
		.ids = &id,
		.id_count = catalog_id_check(id) == 0};

	/* It logs a failure.  The draft is saved, and cannot be approved without the log. */
	(void)editor_gate_record(request->editor, &event);
}

int editor_form_history_plan(struct editor_request *request, const char *draft, const char *id,
			     const struct catalog_value *listing, int64_t seen,
			     const struct catalog_value *reset, bool has_derived)
{
	struct editor_builder *builder = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_value *paths = catalog_value_new_list();
	int r = catalog_value_encode(listing, &bytes);

	for (size_t i = 0; i < catalog_value_count(reset); i++)
		catalog_map_push(&r, paths, catalog_value_clone(catalog_value_at(reset, i, NULL)));
	if (r == 0)
		r = new_builder(request, draft, &builder);
	if (r == 0)
		r = editor_builder_put_reset(builder, id, catalog_buffer_span(&bytes), seen, paths,
					     has_derived);
	if (r == 0)
		r = editor_builder_commit(builder, &request->error);
	editor_builder_free(builder);
	catalog_value_free(paths);
	catalog_buffer_close(&bytes);
	return r;
}

static bool is_listed(const struct catalog_value *version)
{
	return strcmp(catalog_value_get_text(version, "state"), "listed") == 0;
}

/* Also adds the data that the pages of this file share.  The caller closes *ret_subject, also after
 * an error. */
static int open_subject(struct editor_request *request, struct subject *ret_subject)
{
	struct subject subject = {.id = editor_request_query(request, "id"), .title = ""};
	const struct catalog_value *newest;
	int r = catalog_id_check(subject.id) != 0
			? -ENOENT
			: editor_listings_open(request->editor->drafts, &subject.listings,
					       &request->error);

	if (r == 0)
		r = editor_form_history_ask(request, subject.listings, subject.id,
					    &subject.history);
	subject.versions = catalog_value_get(subject.history, "versions");
	newest = catalog_value_first(subject.versions);
	subject.entry = is_listed(newest)
				? catalog_value_get_int(newest, "entry", EDITOR_ENTRY_NONE)
				: catalog_value_get_int(subject.history, "hole", EDITOR_ENTRY_NONE);
	for (size_t i = 0; subject.title[0] == '\0' && i < catalog_value_count(subject.versions);
	     i++)
		subject.title = catalog_value_get_text(catalog_value_at(subject.versions, i, NULL),
						       "title");
	if (subject.title[0] == '\0')
		subject.title = subject.id;
	node_view_text(request->view, "id", subject.id);
	node_view_text(request->view, "heading", subject.title);
	node_view_print(request->view, "entry", "%" PRId64, subject.entry);
	node_view_flag(request->view, "withdrawn", subject.entry == EDITOR_ENTRY_NONE);
	node_view_flag(request->view, "is_lost",
		       catalog_value_get(subject.history, "hole") != NULL);
	*ret_subject = subject;
	return r;
}

static void close_subject(struct subject *subject)
{
	catalog_value_free(subject->history);
	editor_listings_close(subject->listings);
}

/* --- versions --------------------------------------------------------------------------- */

static int add_version(struct editor_request *request, struct node_view *list,
		       const struct catalog_value *version, bool is_older)
{
	uint64_t entry = catalog_value_get_count(version, "entry");
	struct node_view *view = node_view_map(list, NULL);

	node_view_time(view, "date", NODE_VIEW_MOMENT, catalog_value_get_text(version, "time"));
	node_view_copy(view, version, "state reason title invalid erases_older");
	node_view_print(view, "version", "%" PRIu64, entry);
	node_view_flag(view, "restorable",
		       is_older && is_listed(version) &&
			       !catalog_value_get_bool(version, "invalid"));
	return editor_publications_add_version(request, view, entry, !is_older);
}

int editor_form_history_show(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "versions");
	struct subject subject;
	int r = open_subject(request, &subject);

	for (size_t i = 0; r == 0 && i < catalog_value_count(subject.versions); i++)
		r = add_version(request, list, catalog_value_at(subject.versions, i, NULL), i > 0);
	node_view_flag(request->view, "older", catalog_value_get_bool(subject.history, "older"));
	if (r == 0)
		r = editor_form_origin_add(request, subject.id, NULL);
	if (r == 0)
		r = editor_response_page(request, "form-history", NODE_WORDS("Version history"));
	close_subject(&subject);
	return r;
}

/* --- drafts ----------------------------------------------------------------------------- */

/* An entry that the page showed. */
static int64_t entry_field(const struct editor_request *request, const char *name)
{
	int64_t entry = strtoll(editor_request_field(request, name), NULL, 10);

	return entry >= 0 ? entry : EDITOR_ENTRY_NONE;
}

static int make_plan(struct editor_request *request, const char *draft, const char *id,
		     const struct catalog_value *listing, bool erases)
{
	const char *reason = erases ? "" : editor_request_field(request, "reason");
	struct editor_builder *builder = NULL;
	int r = new_builder(request, draft, &builder);
	struct editor_revert revert = {.request = request, .draft = draft, .builder = builder};

	if (r == 0 && listing != NULL)
		r = editor_revert_add(&revert, id, listing, entry_field(request, "entry"), false);
	else if (r == 0)
		r = editor_builder_withdraw(builder, id, erases, reason[0] != '\0' ? reason : NULL,
					    entry_field(request, "entry"), NULL);
	if (r == 0)
		r = editor_builder_commit(builder, &request->error);
	editor_builder_free(builder);
	return r;
}

/* listing is the version to restore, or NULL. */
static int make_draft(struct editor_request *request, const struct subject *subject,
		      enum editor_draft_kind kind, const struct catalog_value *listing)
{
	char draft[EDITOR_DRAFT_ID_BYTES];
	int r = editor_drafts_create(request->editor->drafts, kind, subject->title,
				     request->user.name, NULL, draft, &request->error);

	if (r != 0)
		return r;
	r = make_plan(request, draft, subject->id, listing, kind == EDITOR_DRAFT_ERASURE);
	if (r == 0) {
		editor_form_history_record(request, kind, draft, subject->id);
		return editor_response_redirect(request, NULL, "/drafts/%s", draft);
	}
	/* The first error is the one to report. */
	(void)editor_drafts_discard(request->editor->drafts, draft, &(struct node_error){0});
	return r;
}

int editor_form_history_restore(struct editor_request *request)
{
	struct catalog_value *listing = NULL;
	struct subject subject;
	int r = open_subject(request, &subject);

	if (r == 0)
		r = editor_listings_version(subject.listings, subject.id,
					    entry_field(request, "version"), &listing, NULL,
					    &request->error);
	if (r == 0)
		r = make_draft(request, &subject, EDITOR_DRAFT_RESTORE, listing);
	catalog_value_free(listing);
	close_subject(&subject);
	return r;
}

/* The English error of a submitted reason, or NULL. */
static const char *check_reason(const char *reason)
{
	if (strlen(reason) > REASON_BYTES_MAX)
		return NODE_WORDS("This text is too long. Shorten it.");
	if (!catalog_utf8_is_text(reason, strlen(reason), false))
		return NODE_WORDS("Enter plain text, without markup.");
	return reason[strspn(reason, " ")] == '\0' ? NODE_WORDS("Enter a reason.") : NULL;
}

static bool has_reasons(const struct catalog_value *versions)
{
	for (size_t i = 0; i < catalog_value_count(versions); i++)
		if (catalog_value_get_text(catalog_value_at(versions, i, NULL), "reason")[0] !=
		    '\0')
			return true;
	return false;
}

int editor_form_history_remove(struct editor_request *request)
{
	bool erases = strcmp(request->route->path, "/listing/erase") == 0;
	const char *reason = editor_request_field(request, "reason");
	const char *error = request->is_post && !erases ? check_reason(reason) : NULL;
	bool is_unconfirmed =
		request->is_post && erases && editor_request_field(request, "confirm")[0] == '\0';
	struct subject subject;
	int r = open_subject(request, &subject);

	if (r == 0 && request->is_post && error == NULL && !is_unconfirmed) {
		r = make_draft(request, &subject,
			       erases ? EDITOR_DRAFT_ERASURE : EDITOR_DRAFT_WITHDRAWAL, NULL);
	} else if (r == 0) {
		request->status = request->is_post ? 422 : 200;
		node_view_flag(request->view, "erases", erases);
		node_view_flag(request->view, "has_reasons", has_reasons(subject.versions));
		node_view_flag(request->view, "unconfirmed", is_unconfirmed);
		node_view_text(request->view, "reason", reason);
		editor_customers_add_listing(request, subject.id);
		if (error != NULL)
			node_page_label(&request->page, request->view, "error", error);
		r = editor_response_page(request, "form-remove",
					 erases ? NODE_WORDS("Erase dataset")
						: NODE_WORDS("Withdraw dataset"));
	}
	close_subject(&subject);
	return r;
}
