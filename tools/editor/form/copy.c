#include "tools/editor/form/copy.h"

#include <errno.h>
#include <stdio.h>

#include "catalog/base/map.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/attached.h"
#include "node/source/derived.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/form/state.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"

/* Remove the values by which a source would recognise the original. */
static void remove_origin(struct catalog_value *part)
{
	const struct catalog_value *files;

	editor_form_tree_unset(part, "identifier");
	editor_form_tree_unset(part, "extra");
	editor_form_tree_unset(part, "original");
	files = catalog_value_get(part, "distribution");
	for (size_t i = 0; i < catalog_value_count(files); i++)
		remove_origin(editor_form_tree_own(catalog_value_at(files, i, NULL)));
}

/* An attached file is served only while the original names it.  Returns 0, -ENOMEM. */
static int remove_attached(const char *id, struct catalog_value *listing)
{
	int r = 0;

	for (size_t i = catalog_value_count(catalog_value_get(listing, "distribution"));
	     r == 0 && i-- > 0;) {
		char path[EDITOR_FORM_PATH_BYTES];

		snprintf(path, sizeof path, "/distribution/%zu", i);
		if (catalog_attached_read(
			    id,
			    catalog_value_at(catalog_value_get(listing, "distribution"), i, NULL),
			    NULL))
			r = editor_form_model_remove(listing, path);
	}
	return r;
}

int editor_form_copy_submit(struct editor_request *request)
{
	struct editor_form_state state = {
		.id = catalog_value_new_string(""), .entry = EDITOR_ENTRY_NONE, .is_new = true};
	struct editor_listings *listings = NULL;
	struct catalog_value *listing = NULL;
	char draft[EDITOR_DRAFT_ID_BYTES] = "";
	int r = editor_listings_open(request->editor->drafts, &listings, &request->error);

	if (r == 0)
		r = editor_listings_version(listings, editor_request_query(request, "id"),
					    EDITOR_ENTRY_ANY, &listing, NULL, &request->error);
	if (r == 0)
		r = catalog_listing_check(listing, NULL) == 0
			    ? remove_attached(editor_request_query(request, "id"), listing)
			    : -ENOENT;
	if (r == 0)
		r = node_derived_strip(listing);
	if (r == 0) {
		struct catalog_value *terms = editor_form_saved_extract(listing);

		remove_origin(listing);
		if (terms == NULL || catalog_value_get(terms, "extra") != NULL)
			catalog_map_value(&listing, "extra",
					  terms != NULL ? catalog_value_take(terms, "extra")
							: NULL);
		catalog_value_free(terms);
		state.work = editor_form_model_new(listing, request->page.words->tag);
		r = listing == NULL || state.id == NULL || state.work == NULL
			    ? -ENOMEM
			    : editor_form_state_save(request->editor->drafts, draft,
						     request->user.name, &state, &request->error);
	}
	editor_form_state_close(&state);
	catalog_value_free(listing);
	editor_listings_close(listings);
	if (r != 0)
		return r;
	editor_form_history_record(request, EDITOR_DRAFT_FORM, draft, "");
	return editor_response_redirect(request, NULL, "/drafts/%s/form", draft);
}
