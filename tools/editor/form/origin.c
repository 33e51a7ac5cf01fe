#include "tools/editor/form/origin.h"

#include <errno.h>

#include "catalog/base/map.h"
#include "node/answer/origin.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/portal_url.h"

static struct catalog_value *new_request(const char *id)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("origin"));

	catalog_map_text(&message, "id", id);
	return message;
}

int editor_form_origin_add(struct editor_request *request, const char *id,
			   const struct catalog_value *work)
{
	const struct catalog_property *property =
		catalog_property_table[CATALOG_PROPERTY_DATASET].properties;
	struct catalog_value *listing = work != NULL ? editor_form_model_finish(work) : NULL;
	struct node_view *view = node_view_map(request->view, "origin"),
			 *marks = node_view_map(request->view, "marks");
	struct catalog_value *message = new_request(id), *answer = NULL;
	int r;

	if (listing != NULL && catalog_listing_check(listing, NULL) == 0)
		catalog_map_value(&message, "listing", listing);
	else
		catalog_value_free(listing);
	r = editor_request_ask(request, message, &answer);
	node_view_copy(view, answer, "source title");
	node_view_copy(view, catalog_value_get(answer, "hidden"), "by reason");
	if (work != NULL && catalog_value_get(answer, "hidden") == NULL) {
		char site[NODE_CONFIG_URL_BYTES];

		editor_portal_url(request, site);
		editor_portal_url_add_listing(request->view, site, request->member, id, NULL);
	}
	node_view_flag(view, "held", catalog_value_get(answer, "hold") != NULL);
	for (; property->name != NULL; property++) {
		if (catalog_value_get(catalog_value_get(work, "@reset"), property->name) != NULL)
			node_view_text(marks, property->name, "reset");
		else if (node_origin_names(catalog_value_get(answer, "edited"), property->name))
			node_view_text(marks, property->name, "edited");
	}
	catalog_value_free(answer);
	return r;
}

static void drop_invalid_input(struct catalog_value *work, const char *name)
{
	for (size_t i = catalog_value_count(catalog_value_get(work, "@typed")); i-- > 0;) {
		const char *key;

		(void)catalog_value_at(catalog_value_get(work, "@typed"), i, &key); /* the key */
		if (editor_form_model_is_within(key, name))
			editor_form_tree_remove(work, "@typed", key);
	}
}

int editor_form_origin_use(struct editor_request *request, const char *id,
			   struct catalog_value *work, const char *path)
{
	struct catalog_value *message, *answer = NULL;
	const struct catalog_value *unedited;
	const char *name = path + 1;
	int r;

	if (path[0] != '/' || catalog_property_find(CATALOG_PROPERTY_DATASET, name) == NULL)
		return node_error_set(&request->error, -EINVAL, "there is no such property");
	if (catalog_value_get(catalog_value_get(work, "@reset"), name) != NULL) {
		editor_form_tree_remove(work, "@reset", name);
		return 0;
	}
	drop_invalid_input(work, name);
	message = new_request(id);
	catalog_map_text(&message, "property", name);
	r = editor_request_ask(request, message, &answer);
	unedited = catalog_value_get(answer, "unedited");
	if (unedited != NULL)
		r = editor_form_model_replace(work, name, catalog_value_get(unedited, name));
	else if (catalog_value_get(answer, "source") != NULL)
		r = editor_form_tree_set(work, "@reset", name, catalog_value_new_string(path));
	catalog_value_free(answer);
	return r;
}
