#include "tools/editor/form/origin.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/values.h"
#include "node/answer/origin.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/portal_url.h"

static struct catalog_value *new_request(const char *id)
{
	struct catalog_value *message = catalog_map_of("op", catalog_value_new_string("origin"));

	catalog_map_text(&message, "id", id);
	return message;
}

static void add_mark(struct node_view *marks, const struct catalog_value *work, const char *name,
		     bool is_edited)
{
	if (catalog_value_get(catalog_value_get(work, "@reset"), name) != NULL)
		node_view_text(marks, name, "reset");
	else if (is_edited)
		node_view_text(marks, name, "edited");
}

/* The fee is stored in "extra", but has its own field and mark. */
static void add_marks(int *error, struct node_view *marks, const struct catalog_value *work,
		      const struct catalog_value *paths)
{
	const struct catalog_property *property =
		catalog_property_table[CATALOG_PROPERTY_DATASET].properties;
	struct catalog_value *others = catalog_value_new_list();

	for (size_t i = 0; i < catalog_value_count(paths); i++) {
		const char *path = catalog_value_text(catalog_value_at(paths, i, NULL));

		if (path != NULL && strcmp(path, EDITOR_FORM_TERMS_FEE_PATH) != 0)
			catalog_map_push(error, others, catalog_value_new_string(path));
	}
	add_mark(marks, work, "fee",
		 catalog_values_contain_text(paths, EDITOR_FORM_TERMS_FEE_PATH));
	for (; property->name != NULL; property++)
		add_mark(marks, work, property->name, node_origin_names(others, property->name));
	catalog_value_free(others);
}

int editor_form_origin_add(struct editor_request *request, const char *id,
			   const struct catalog_value *work)
{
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
	add_marks(&r, marks, work, catalog_value_get(answer, "edited"));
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
	bool is_fee = strcmp(path, EDITOR_FORM_TERMS_FEE_PATH) == 0;
	const char *name = is_fee ? "fee" : path + 1;
	int r;

	if (!is_fee &&
	    (path[0] != '/' || catalog_property_find(CATALOG_PROPERTY_DATASET, name) == NULL))
		return node_error_set(&request->error, -EINVAL, "there is no such property");
	if (catalog_value_get(catalog_value_get(work, "@reset"), name) != NULL) {
		editor_form_tree_remove(work, "@reset", name);
		return 0;
	}
	drop_invalid_input(work, is_fee ? "terms/fee" : name);
	message = new_request(id);
	catalog_map_text(&message, "property", is_fee ? "extra" : name);
	r = editor_request_ask(request, message, &answer);
	unedited = catalog_value_get(answer, "unedited");
	if (unedited != NULL)
		r = is_fee ? editor_form_terms_set_fee(work, editor_form_terms_fee(unedited))
			   : editor_form_model_replace(work, name,
						       catalog_value_get(unedited, name));
	/* A source can give a longer fee than the form accepts. */
	if (r > 0 || (unedited == NULL && catalog_value_get(answer, "source") != NULL))
		r = editor_form_tree_set(work, "@reset", name, catalog_value_new_string(path));
	catalog_value_free(answer);
	return r;
}
