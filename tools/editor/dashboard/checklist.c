#include "tools/editor/dashboard/checklist.h"

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/entry.h"
#include "node/http/page/names.h"
#include "tools/editor/account/state.h"
#include "tools/editor/http/response.h"

/* {"place": true} once that question has been answered. */
static struct editor_state_file answers = EDITOR_STATE_FILE("getting-started.json", 4096, true);

static int note_place(struct editor_request *request, struct node_error *ret_error)
{
	struct editor_state state;
	int r = editor_state_open(request->editor->dir, &answers, &state, ret_error);

	catalog_map_bool(&state.map, "place", true);
	if (r == 0)
		r = editor_state_save(&state, ret_error);
	editor_state_close(&state);
	return r;
}

/* A member that removes its default place later is not asked again. */
static bool knows_place(struct editor_request *request, const struct catalog_value *details)
{
	struct catalog_value *map = NULL;
	bool is_set = catalog_value_get_text(details, "place")[0] != '\0';
	bool is_noted = editor_state_read(request->editor->dir, &answers, &map, NULL) == 0 &&
			catalog_value_get_bool(map, "place");

	catalog_value_free(map);
	if (is_set && !is_noted)
		(void)note_place(request, NULL); /* the next visit tries again */
	return is_set || is_noted;
}

/* Either a colour or a logo completes that step. */
static bool has_brand(struct editor_request *request, const struct catalog_value *details)
{
	struct catalog_value *answer = NULL;
	bool is_set =
		catalog_value_get(details, "colour") != NULL ||
		(editor_request_ask(request,
				    catalog_map_of("op", catalog_value_new_string("member-logo")),
				    &answer) == 0 &&
		 catalog_value_get_text(answer, "logo")[0] != '\0');

	catalog_value_free(answer);
	return is_set;
}

void editor_checklist_add(struct editor_request *request, bool has_dataset)
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->member);
	struct catalog_value *answer = NULL;
	const struct catalog_value *details;
	bool has_contact, has_description, has_place;

	if (member == NULL || request->has_moved ||
	    editor_request_ask(request, catalog_map_of("op", catalog_value_new_string("member")),
			       &answer) != 0)
		return;
	details = catalog_value_get(answer, "details");
	has_contact = catalog_value_get_text(details, "contact")[0] != '\0';
	has_description = catalog_value_count(catalog_value_get(details, "description")) > 0;
	has_place = knows_place(request, details);
	if (!has_contact || !has_description || !has_place || !has_dataset) {
		struct node_view *view = node_view_map(request->view, "checklist");

		node_view_flag(view, "has_contact", has_contact);
		node_view_flag(view, "has_description", has_description);
		node_view_flag(view, "has_place", has_place);
		node_view_flag(view, "has_dataset", has_dataset);
		node_view_flag(view, "has_brand", has_brand(request, details));
		node_view_text(view, "code", member->country);
		node_names_add(&request->page, view, "country", "country", member->country);
	}
	catalog_value_free(answer);
}

int editor_checklist_decline_place(struct editor_request *request)
{
	int r = note_place(request, &request->error);

	return r != 0 ? r : editor_response_redirect(request, NULL, "/");
}
