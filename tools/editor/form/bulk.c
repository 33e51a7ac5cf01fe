#include "tools/editor/form/bulk.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/licence.h"
#include "tools/editor/draft/builder.h"
#include "tools/editor/form/history.h"
#include "tools/editor/form/list.h"
#include "tools/editor/form/recover.h"
#include "tools/editor/form/rows.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"

static const char *const names[] = {"license",   "accessRights", "rights",  "policy",
				    "publisher", "contact",      "keyword", "theme",
				    "frequency", "language",     "spatial"};

struct bulk {
	struct editor_request *request;
	const struct catalog_property *property;
	char path[EDITOR_FORM_PATH_BYTES];
	const char *mode; /* "replace", "add", "fill" or "remove" */
	const struct catalog_value *value;
	bool is_all;
	struct editor_listings *listings;
	struct editor_builder *builder;
};

void editor_form_bulk_add_properties(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "properties");

	for (size_t i = 0; i < COUNT(names); i++) {
		struct node_view *item = node_view_map(list, NULL);

		node_view_text(item, "name", names[i]);
		node_page_label(&request->page, item, "label",
				catalog_property_find(CATALOG_PROPERTY_DATASET, names[i])->label);
	}
}

static bool can_add(const struct catalog_property *property)
{
	return property->type == CATALOG_PROPERTY_KEYWORDS ||
	       (property->is_list && property->type != CATALOG_PROPERTY_POLICY);
}

/* Add the missing items to the list map[key], or to its list for each language. */
static int add_items(struct catalog_value *map, const char *key, const struct catalog_value *items)
{
	struct catalog_value *old = editor_form_tree_own(catalog_value_get(map, key));
	/* Readers see one language only, so a new language would hide untagged keywords. */
	bool is_untagged = catalog_value_count(old) == 1 && catalog_value_get(old, "und") != NULL;
	int r = 0;

	if (catalog_value_type(old) != catalog_value_type(items))
		return catalog_value_set(map, key, catalog_value_clone(items));
	for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
		const char *tag = NULL;
		const struct catalog_value *item = catalog_value_at(items, i, &tag);

		if (catalog_value_type(items) == CATALOG_VALUE_MAP)
			r = add_items(old, is_untagged ? "und" : tag, item);
		else if (!catalog_values_contain(old, item))
			r = catalog_value_append(old, catalog_value_clone(item));
	}
	return r;
}

/* A placeholder such as "notspecified" is not a licence. */
static bool has_value(const struct catalog_property *property, const struct catalog_value *listing)
{
	const struct catalog_value *value = catalog_value_get(listing, property->name);
	const char *text = catalog_value_text(value);
	struct catalog_licence licence;

	if (text != NULL && property->type == CATALOG_PROPERTY_LICENCE)
		return catalog_licence_read(text, strlen(text), &licence) != -ENODATA;
	return value != NULL;
}

static int change(const struct bulk *bulk, struct catalog_value *listing)
{
	const char *name = bulk->property->name;

	if (catalog_value_type(listing) != CATALOG_VALUE_MAP ||
	    (strcmp(bulk->mode, "fill") == 0 && has_value(bulk->property, listing)))
		return 0;
	if (strcmp(bulk->mode, "add") == 0 && can_add(bulk->property))
		return add_items(listing, name, bulk->value);
	return editor_form_model_replace(listing, name, bulk->value);
}

static int add_listing(const struct bulk *bulk, const char *id)
{
	struct catalog_value *listing = NULL;
	struct catalog_buffer bytes = {0};
	int64_t entry;
	int r = editor_listings_version(bulk->listings, id, EDITOR_ENTRY_ANY, &listing, &entry,
					&bulk->request->error);

	if (r == -ENOENT) /* withdrawn since it was chosen */
		return 0;
	if (r == 0)
		r = change(bulk, listing);
	if (r == 0)
		r = catalog_value_encode(listing, &bytes);
	if (r == 0)
		r = editor_builder_put(bulk->builder, id, catalog_buffer_span(&bytes), entry, NULL);
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return r;
}

/* Pages follow the ids, so that concurrent changes neither skip nor repeat a listing. */
static int add_matching(const struct bulk *bulk)
{
	char id[CATALOG_ID_BYTES_MAX + 1] = "";
	int r = 0;

	for (bool has_more = true; r == 0 && has_more;) {
		struct catalog_value *message = editor_form_list_request(bulk->request),
				     *page = NULL;
		const struct catalog_value *items;

		catalog_map_text(&message, "sort", "id");
		catalog_map_text(&message, "after", id);
		r = editor_request_ask(bulk->request, message, &page);
		items = catalog_value_get(page, "items");
		has_more = catalog_value_get_count(page, "total") > catalog_value_count(items);
		for (size_t i = 0; r == 0 && i < catalog_value_count(items); i++) {
			snprintf(id, sizeof id, "%s",
				 catalog_value_get_text(catalog_value_at(items, i, NULL), "id"));
			r = add_listing(bulk, id);
		}
		catalog_value_free(page);
	}
	return r;
}

static int make_draft(struct bulk *bulk)
{
	struct editor_request *request = bulk->request;
	struct editor_drafts *drafts = request->editor->drafts;
	char draft[EDITOR_DRAFT_ID_BYTES];
	const char *id;
	int r = editor_drafts_create(drafts, EDITOR_DRAFT_BULK,
				     editor_request_words(request, bulk->property->label),
				     request->user.name, NULL, draft, &request->error);

	if (r != 0)
		return r;
	r = editor_listings_open(drafts, &bulk->listings, &request->error);
	if (r == 0)
		r = editor_builder_new(drafts, draft,
				       &(struct editor_builder_options){.user = request->user.name},
				       &bulk->builder, &request->error);
	if (r == 0 && bulk->is_all)
		r = add_matching(bulk);
	for (size_t i = 0;
	     r == 0 && !bulk->is_all && (id = editor_fields_at(&request->form, "id", i)) != NULL;
	     i++)
		r = add_listing(bulk, id);
	if (r == 0)
		r = editor_builder_commit(bulk->builder, &request->error);
	editor_builder_free(bulk->builder);
	editor_listings_close(bulk->listings);
	if (r == 0) {
		editor_form_history_record(request, EDITOR_DRAFT_BULK, draft, "");
		return editor_response_redirect(request, NULL, "/drafts/%s", draft);
	}
	(void)editor_drafts_discard(drafts, draft,
				    &(struct node_error){0}); /* report the first error */
	return r;
}

/* The page stores nothing: each request makes the working copy from the submitted fields. */
static int read_form(const struct bulk *bulk, const char *action, struct catalog_value *work)
{
	struct catalog_value *fields = editor_form_recover_fields(&bulk->request->form);
	int r = fields == NULL ? -ENOMEM : editor_form_recover(work, fields, false);
	size_t count = catalog_value_count(catalog_value_get(work, bulk->property->name));

	catalog_value_free(fields);
	if (r == 0 && strncmp(action, "remove:", 7) == 0)
		r = editor_form_model_remove(work, action + 7);
	else if (r == 0 && (count == 0 || (strncmp(action, "add:", 4) == 0 &&
					   count < EDITOR_FORM_PARTS_PER_PAGE)))
		r = editor_form_model_add(work, bulk->path);
	return r == -ENOMEM ? r : 0; /* -ENOENT: the property is not a list of parts */
}

static int render(const struct bulk *bulk, const struct catalog_value *work)
{
	struct editor_request *request = bulk->request;
	struct node_view *view = request->view, *ids = node_view_list(view, "ids");
	struct catalog_value *answer = NULL;
	const char *id;
	size_t count = 0;

	if (bulk->is_all) {
		int r = editor_request_ask(request, editor_form_list_request(request), &answer);

		if (r != 0)
			return r;
		count = catalog_value_get_count(answer, "total");
		catalog_value_free(answer);
	}
	for (; !bulk->is_all && (id = editor_fields_at(&request->form, "id", count)) != NULL;
	     count++)
		node_view_text(ids, NULL, id);
	editor_form_list_add_filter(request);
	node_view_count(view, "chosen", (int64_t)count);
	node_view_flag(view, "all", bulk->is_all);
	node_view_flag(view, "addable", can_add(bulk->property));
	node_view_text(view, "property", bulk->property->name);
	node_view_text(view, "method", bulk->mode);
	editor_form_rows_add_one(&request->page, view, work, bulk->path);
	return editor_response_page(request, "form-bulk", NODE_WORDS("Change many datasets"));
}

int editor_form_bulk_submit(struct editor_request *request)
{
	struct bulk bulk = {.request = request,
			    .mode = editor_request_field(request, "mode"),
			    .is_all = strcmp(editor_request_field(request, "scope"), "all") == 0};
	const char *action = editor_request_field(request, "action");
	bool removes = strcmp(bulk.mode, "remove") == 0, is_final = strcmp(action, "review") == 0;
	struct catalog_value *work, *listing = NULL;
	int r;

	for (size_t i = 0; i < COUNT(names); i++)
		if (strcmp(names[i], editor_request_field(request, "property")) == 0)
			bulk.property = catalog_property_find(CATALOG_PROPERTY_DATASET, names[i]);
	if (bulk.property == NULL)
		return node_error_set(&request->error, -EINVAL,
				      "this property cannot be set on many listings");
	if (bulk.mode[0] == '\0')
		bulk.mode = can_add(bulk.property) ? "add" : "replace";
	snprintf(bulk.path, sizeof bulk.path, "/%s", bulk.property->name);
	work = editor_form_model_new(NULL, request->page.words->tag);
	r = work == NULL ? -ENOMEM : read_form(&bulk, action, work);
	if (r == 0 && (listing = editor_form_model_finish(work)) == NULL)
		r = -ENOMEM;
	bulk.value = removes ? NULL : catalog_value_get(listing, bulk.property->name);
	if (r == 0 && is_final &&
	    (removes || (bulk.value != NULL &&
			 !editor_form_model_has_errors(CATALOG_PROPERTY_DATASET, work)))) {
		r = make_draft(&bulk);
	} else if (r == 0) {
		request->status = is_final ? 422 : 200;
		node_view_flag(request->view, "invalid", is_final);
		r = render(&bulk, work);
	}
	catalog_value_free(listing);
	catalog_value_free(work);
	return r;
}
