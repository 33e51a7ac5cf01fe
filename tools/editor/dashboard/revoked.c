#include "tools/editor/dashboard/revoked.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/search/text/readable.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/lost.h"

#define CHANGES_SHOWN 200

static int ask(struct editor_request *request, size_t offset, size_t limit,
	       struct catalog_value **ret_answer)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("revoked"));

	catalog_map_count(&message, "offset", offset);
	catalog_map_count(&message, "limit", limit);
	if (request->is_post)
		catalog_map_text(&message, "digest", editor_request_field(request, "digest"));
	return editor_request_ask(request, message, ret_answer);
}

void editor_revoked_add(struct editor_request *request)
{
	struct catalog_value *answer = NULL;

	node_view_flag(request->view, "has_revoked",
		       ask(request, 0, 0, &answer) == 0 &&
			       catalog_value_get_count(answer, "count") > 0);
	(void)editor_lost_add(request->view, answer, NULL); /* the page has other tasks */
	catalog_value_free(answer);
}

int editor_revoked_show(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "changes");
	struct catalog_value *answer = NULL;
	int r = ask(request, 0, CHANGES_SHOWN, &answer);
	const struct catalog_value *changes = catalog_value_get(answer, "changes");

	if (r != 0)
		return r;
	for (size_t i = 0; i < catalog_value_count(changes); i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);
		const struct catalog_value *title =
			catalog_value_get(catalog_value_get(change, "listing"), "title");
		struct node_view *view = node_view_map(list, NULL);

		node_view_copy(view, change, "id action reason erase");
		node_view_time(view, "date", NODE_VIEW_MOMENT,
			       catalog_value_get_text(change, "time"));
		if (title != NULL)
			node_view_text(view, "heading",
				       catalog_readable_own(title, request->page.locale.tag));
	}
	node_view_copy(request->view, answer, "digest count");
	node_view_flag(request->view, "more",
		       catalog_value_get_count(answer, "count") > catalog_value_count(changes));
	r = catalog_value_count(changes) == 0
		    ? editor_response_redirect(request, NULL, "/")
		    : editor_response_page(request, "revoked", NODE_WORDS("Revoked changes"));
	catalog_value_free(answer);
	return r;
}

static int add_change(struct editor_builder *builder, const struct catalog_value *change)
{
	const struct catalog_value *listing = catalog_value_get(change, "listing");
	const char *id = catalog_value_get_text(change, "id");
	int64_t seen = catalog_value_get_int(change, "expected_entry", EDITOR_ENTRY_NONE);
	struct catalog_buffer bytes = {0};
	int r;

	if (strcmp(catalog_value_get_text(change, "action"), "uncertain") == 0)
		return 0;
	if (listing == NULL)
		return editor_builder_withdraw(
			builder, id, catalog_value_get_bool(change, "erase"),
			catalog_value_text(catalog_value_get(change, "reason")), seen, NULL);
	r = catalog_value_encode(listing, &bytes);
	if (r == 0)
		r = editor_builder_put(builder, id, catalog_buffer_span(&bytes), seen, NULL);
	catalog_buffer_close(&bytes);
	return r;
}

static int build_plan(struct editor_request *request, const char *draft)
{
	struct editor_builder *builder = NULL;
	int r = editor_builder_new(request->editor->drafts, draft,
				   &(struct editor_builder_options){.user = request->user.name},
				   &builder, &request->error);

	for (size_t offset = 0, count = 1; r == 0 && offset < count;) {
		struct catalog_value *answer = NULL;
		const struct catalog_value *changes;

		r = ask(request, offset, EDITOR_PLAN_ITEMS_MAX, &answer);
		count = catalog_value_get_count(answer, "count");
		changes = catalog_value_get(answer, "changes");
		for (size_t i = 0; r == 0 && i < catalog_value_count(changes); i++, offset++)
			r = add_change(builder, catalog_value_at(changes, i, NULL));
		catalog_value_free(answer);
	}
	if (r == 0)
		r = editor_builder_commit(builder, &request->error);
	editor_builder_free(builder);
	return r;
}

int editor_revoked_draft(struct editor_request *request)
{
	char draft[EDITOR_DRAFT_ID_BYTES];
	int r = editor_drafts_create(request->editor->drafts, EDITOR_DRAFT_RESTORE,
				     editor_request_words(request, NODE_WORDS("Revoked changes")),
				     request->user.name, NULL, draft, &request->error);

	if (r != 0)
		return r;
	r = build_plan(request, draft);
	if (r == 0) {
		editor_gate_note(request, "restore", draft, NULL);
		return editor_response_redirect(request, NULL, "/drafts/%s", draft);
	}
	/* The first error is the one to report. */
	(void)editor_drafts_discard(request->editor->drafts, draft, &(struct node_error){0});
	return r == -EBADE ? editor_response_redirect(request, NULL, "/revoked") : r;
}

int editor_revoked_dismiss(struct editor_request *request)
{
	struct catalog_value *message, *answer = NULL;
	int r = ask(request, 0, 0, &answer);

	/* The page does not show them, so they would be dismissed unseen. */
	if (r == 0 && catalog_value_count(catalog_value_get(answer, "node_withdrawals")) > 0)
		r = node_error_set(&request->error, -EPERM,
				   "the revoked changes include node key withdrawals; ask the "
				   "node's operator to review them with 'fedcat revoked'");
	catalog_value_free(answer);
	if (r != 0)
		return r == -EBADE ? editor_response_redirect(request, NULL, "/revoked") : r;
	message = catalog_map_new();
	catalog_map_text(&message, "op", "revoked-dismiss");
	catalog_map_text(&message, "digest", editor_request_field(request, "digest"));
	r = editor_request_ask(request, message, NULL);
	if (r == 0)
		editor_gate_note(request, "dismiss-revoked", NULL, NULL);
	return r == 0 || r == -EBADE ? editor_response_redirect(request, NULL, "/revoked") : r;
}
