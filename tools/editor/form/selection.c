#include "tools/editor/form/selection.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/form/history.h"
#include "tools/editor/http/response.h"

/* Pages follow the ids, so that concurrent changes neither skip nor repeat a listing. */
int editor_form_selection_match(struct editor_request *request, struct catalog_value *message,
				struct catalog_value *ids)
{
	int r = 0;

	catalog_map_text(&message, "sort", "id");
	catalog_map_bool(&message, "ids", true);
	for (bool has_more = true; r == 0 && has_more;) {
		struct catalog_value *page = NULL;
		const struct catalog_value *items;

		r = message != NULL
			    ? editor_request_ask(request, catalog_value_clone(message), &page)
			    : -ENOMEM;
		items = catalog_value_get(page, "items");
		has_more = catalog_value_get_count(page, "total") > catalog_value_count(items);
		for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
			const struct catalog_value *id = catalog_value_at(items, i, NULL);

			catalog_map_push(&r, ids, catalog_value_clone(id));
			catalog_map_value(&message, "after", catalog_value_clone(id));
		}
		catalog_value_free(page);
	}
	catalog_value_free(message);
	return r;
}

int editor_form_selection_review(struct editor_request *request, enum editor_draft_kind kind,
				 const char *title, const struct catalog_value *options,
				 const struct catalog_value *ids, editor_form_selection_add *add,
				 const void *arg)
{
	struct editor_drafts *drafts = request->editor->drafts;
	struct editor_listings *listings = NULL;
	struct editor_builder *builder = NULL;
	char draft[EDITOR_DRAFT_ID_BYTES];
	int r = editor_drafts_create(drafts, kind, title, request->user.name, options, draft,
				     &request->error);

	if (r != 0)
		return r;
	r = editor_listings_open(drafts, &listings, &request->error);
	if (r == 0)
		r = editor_builder_new(drafts, draft,
				       &(struct editor_builder_options){.user = request->user.name},
				       &builder, &request->error);
	for (size_t i = 0; r == 0 && i < catalog_value_count(ids); i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL));
		struct catalog_value *listing = NULL;
		int64_t entry = EDITOR_ENTRY_NONE;

		r = editor_listings_version(listings, id, EDITOR_ENTRY_ANY, &listing, &entry,
					    &request->error);
		if (r == 0 || r == -ENOENT)
			r = add(arg, builder, id, listing, entry);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = editor_builder_commit(builder, &request->error);
	editor_builder_free(builder);
	editor_listings_close(listings);
	if (r == 0) {
		editor_form_history_record(request, kind, draft, "");
		return editor_response_redirect(request, NULL, "/drafts/%s", draft);
	}
	(void)editor_drafts_discard(drafts, draft,
				    &(struct node_error){0}); /* report the first error */
	return r;
}
