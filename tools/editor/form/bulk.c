#include "tools/editor/form/bulk.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/licence.h"
#include "node/item/item.h"
#include "node/source/source.h"
#include "tools/editor/draft/listings.h"
#include "tools/editor/form/list.h"
#include "tools/editor/form/recover.h"
#include "tools/editor/form/rows.h"
#include "tools/editor/form/saved.h"
#include "tools/editor/form/selection.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/changes.h"
#include "tools/quality/assess.h"

static const char *const names[] = {"license",   "accessRights", "rights",  "policy",
				    "publisher", "contact",      "keyword", "theme",
				    "frequency", "language",     "spatial"};

/* All the terms at once. */
static const struct catalog_property all_terms = {.name = "terms",
						  .label = NODE_WORDS("Terms of use")};

/* Products share their terms but not their prices, so the fee is changed separately. */
struct fee_change {
	const char *text; /* "" removes the fees; NULL leaves them alone */
	bool only_fills;
};

struct bulk {
	struct editor_request *request;
	const struct catalog_property *property;
	char path[EDITOR_FORM_PATH_BYTES];
	const char *mode; /* "replace", "add", "fill" or "remove" */
	const struct catalog_value *value;
	struct fee_change fee;
	const char *task, *lacking;
	bool is_all;
	struct catalog_value *ids;
	struct tools_quality_context quality;
};

static void add_properties(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "properties");

	for (size_t i = 0; i < COUNT(names); i++) {
		struct node_view *item = node_view_map(list, NULL);

		node_view_text(item, "name", names[i]);
		node_view_text(item, "label",
			       editor_changes_label(
				       &request->page,
				       catalog_property_find(CATALOG_PROPERTY_DATASET, names[i])));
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

static int change_terms(const struct bulk *bulk, struct catalog_value *listing)
{
	struct catalog_value *own = editor_form_saved_extract(listing);
	bool keeps = bulk->value != NULL && strcmp(bulk->mode, "fill") == 0 &&
		     catalog_value_count(own) > 0;
	bool keeps_fee =
		bulk->fee.only_fills && (keeps || editor_form_terms_fee(listing)[0] != '\0');
	int r = own == NULL ? -ENOMEM : 0;

	if (r == 0 && bulk->value != NULL && !keeps)
		r = editor_form_saved_apply(listing, bulk->value);
	if (r == 0 && bulk->fee.text != NULL && !keeps_fee)
		r = editor_form_terms_set_fee(listing, bulk->fee.text);
	catalog_value_free(own);
	return r > 0 ? node_error_set(&bulk->request->error, -EINVAL,
				      "the saved fee is too long or invalid; go back and untick it")
		     : r;
}

static int change(const struct bulk *bulk, struct catalog_value *listing)
{
	const char *name = bulk->property->name;

	if (catalog_value_type(listing) == CATALOG_VALUE_MAP && bulk->property == &all_terms)
		return change_terms(bulk, listing);
	if (catalog_value_type(listing) != CATALOG_VALUE_MAP ||
	    (strcmp(bulk->mode, "fill") == 0 && has_value(bulk->property, listing)))
		return 0;
	if (strcmp(bulk->mode, "add") == 0 && can_add(bulk->property))
		return add_items(listing, name, bulk->value);
	return editor_form_model_replace(listing, name, bulk->value);
}

static int add_listing(const void *arg, struct editor_builder *builder, const char *id,
		       struct catalog_value *listing, int64_t entry)
{
	const struct bulk *bulk = arg;
	struct catalog_buffer bytes = {0};
	int r;

	if (entry != EDITOR_ENTRY_NONE && strcmp(bulk->task, "withdraw") == 0)
		return editor_builder_withdraw(builder, id, false,
					       editor_request_field(bulk->request, "reason"), entry,
					       NULL);
	if (listing == NULL) /* invalid, or withdrawn since it was chosen */
		return 0;
	r = bulk->property != NULL ? change(bulk, listing) : 0;
	if (r == 0)
		r = catalog_value_encode(listing, &bytes);
	if (r == 0 && bulk->property != NULL)
		r = editor_builder_put(builder, id, catalog_buffer_span(&bytes), entry, NULL);
	else if (r == 0)
		r = editor_builder_move(builder, id, catalog_buffer_span(&bytes), entry,
					editor_request_field(bulk->request, "target"));
	catalog_buffer_close(&bytes);
	return r;
}

static int make_draft(const struct bulk *bulk, const char *title)
{
	return editor_form_selection_review(bulk->request, EDITOR_DRAFT_BULK, title, NULL,
					    bulk->ids, add_listing, bulk);
}

/* The same listings as the advice counts. */
static int add_lacking(void *arg, const char *id, int64_t entry,
		       const struct catalog_value *listing)
{
	struct bulk *bulk = arg;
	struct tools_quality_assessment assessment = tools_quality_assess(&bulk->quality, listing);

	(void)entry;
	return tools_quality_assess_has(&assessment, strcmp(bulk->lacking, "license") == 0
							     ? TOOLS_QUALITY_LICENCE
							     : TOOLS_QUALITY_CONTACT)
		       ? catalog_value_append(bulk->ids, catalog_value_new_string(id))
		       : 0;
}

static int read_ids(struct bulk *bulk)
{
	struct editor_request *request = bulk->request;
	struct editor_listings *listings = NULL;
	const char *id;
	int r = 0;

	if (bulk->lacking[0] != '\0') {
		r = editor_listings_open(request->editor->drafts, &listings, &request->error);
		if (r == 0)
			r = editor_listings_each(listings, add_lacking, bulk, &request->error);
		editor_listings_close(listings);
		return r;
	}
	if (bulk->is_all)
		return editor_form_selection_match(request, editor_form_list_request(request),
						   bulk->ids);
	for (size_t i = 0; r == 0 && (id = editor_fields_at(&request->form, "id", i)) != NULL; i++)
		catalog_map_push(&r, bulk->ids, catalog_value_new_string(id));
	return r;
}

/* A saved fee is offered below the field, because a fee in the field would replace all others. */
static int use_saved_terms(struct editor_request *request, const char *name,
			   struct catalog_value *work)
{
	bool has_typed_fee = editor_form_terms_fee(work)[0] != '\0';
	int r = editor_form_saved_use(request, name, work);

	if (r != 0 || has_typed_fee)
		return r;
	node_view_text(request->view, "saved_fee", editor_form_terms_fee(work));
	return editor_form_terms_set_fee(work, "");
}

/* Divide the submitted terms into the change of the fee and the rest, which stays in listing. */
static int read_terms(struct bulk *bulk, const struct catalog_value *work,
		      struct catalog_value *listing)
{
	const struct editor_request *request = bulk->request;
	const char *typed = editor_form_terms_fee(work),
		   *saved = editor_request_field(request, "saved-fee");
	bool removes = editor_request_field(request, "remove-fees")[0] != '\0';
	int r = editor_form_terms_set_fee(listing, "");

	bulk->value = catalog_value_count(listing) > 0 ? listing : NULL;
	node_view_flag(request->view, "removes_fees", removes);
	if (strcmp(editor_request_field(request, "/terms/access"), "none") == 0)
		return r; /* the form hides the fee after this answer */
	if (typed[0] != '\0')
		bulk->fee = (struct fee_change){typed, strcmp(bulk->mode, "fill") == 0};
	else if (removes)
		bulk->fee = (struct fee_change){.text = ""};
	else if (saved[0] != '\0')
		bulk->fee = (struct fee_change){.text = saved, .only_fills = true};
	return r;
}

/* The page stores nothing: each request makes the working copy from the submitted fields. */
static int read_form(const struct bulk *bulk, const char *action, struct catalog_value *work)
{
	struct catalog_value *fields = editor_form_recover_fields(&bulk->request->form);
	int r = fields == NULL ? -ENOMEM : editor_form_recover(work, fields, false);
	size_t count = catalog_value_count(catalog_value_get(work, bulk->property->name));

	catalog_value_free(fields);
	if (r == 0 && strncmp(action, "terms:", 6) == 0)
		return use_saved_terms(bulk->request, action + 6, work);
	node_view_text(bulk->request->view, "saved_fee",
		       editor_request_field(bulk->request, "saved-fee"));
	if (r == 0 && strncmp(action, "remove:", 7) == 0)
		r = editor_form_model_remove(work, action + 7);
	else if (r == 0 && (count == 0 || (strncmp(action, "add:", 4) == 0 &&
					   count < EDITOR_FORM_PARTS_PER_PAGE)))
		r = editor_form_model_add(work, bulk->path);
	return r == -ENOMEM ? r : 0; /* -ENOENT: the property is not a list of parts */
}

static int render(const struct bulk *bulk, bool is_invalid)
{
	struct editor_request *request = bulk->request;
	struct node_view *view = request->view, *ids = node_view_list(view, "ids");

	for (size_t i = 0; !bulk->is_all && i < catalog_value_count(bulk->ids); i++)
		node_view_text(ids, NULL, catalog_value_text(catalog_value_at(bulk->ids, i, NULL)));
	editor_form_list_add_filter(request);
	request->status = is_invalid ? 422 : 200;
	node_view_flag(view, "invalid", is_invalid);
	node_view_count(view, "chosen", (int64_t)catalog_value_count(bulk->ids));
	node_view_flag(view, "all", bulk->is_all);
	node_view_text(view, "task", bulk->task);
	node_view_text(view, "lacking", bulk->lacking);
	return editor_response_form(request, "form-bulk", NODE_WORDS("Change many datasets"));
}

static int withdraw(const struct bulk *bulk, bool is_final)
{
	const char *reason = editor_request_field(bulk->request, "reason");

	if (is_final && reason[strspn(reason, " ")] != '\0' &&
	    strlen(reason) <= NODE_ITEM_REASON_BYTES_MAX &&
	    catalog_utf8_is_text(reason, strlen(reason), false))
		return make_draft(bulk,
				  editor_request_words(bulk->request, NODE_WORDS("Withdrawal")));
	node_view_text(bulk->request->view, "reason", reason);
	return render(bulk, is_final);
}

static int move(const struct bulk *bulk, bool is_final)
{
	const char *target = editor_request_field(bulk->request, "target");
	struct catalog_value *sources = NULL;
	char title[256];
	int r = editor_form_list_sources(bulk->request, &sources);

	snprintf(title, sizeof title, "%s: %s",
		 editor_request_words(bulk->request, NODE_WORDS("Move to another source")), target);
	editor_form_list_add_sources(bulk->request, sources, true);
	if (r == 0)
		r = is_final && node_source_takes_moves(
					catalog_values_find(sources, "name", target))
			    ? make_draft(bulk, title)
			    : render(bulk, is_final);
	catalog_value_free(sources);
	return r;
}

static int set_property(struct bulk *bulk, const char *name, bool is_final)
{
	struct editor_request *request = bulk->request;
	bool removes = strcmp(bulk->mode, "remove") == 0;
	struct catalog_value *work, *listing = NULL;
	int r;

	for (size_t i = 0; i < COUNT(names); i++)
		if (strcmp(names[i], name) == 0)
			bulk->property = catalog_property_find(CATALOG_PROPERTY_DATASET, name);
	if (strcmp(name, all_terms.name) == 0 && !removes)
		bulk->property = &all_terms;
	if (bulk->property == NULL)
		return node_error_set(&request->error, -EINVAL,
				      "this property cannot be set on many listings");
	if (bulk->mode[0] == '\0')
		bulk->mode = can_add(bulk->property) ? "add" : "replace";
	snprintf(bulk->path, sizeof bulk->path, "/%s", name);
	work = editor_form_model_new(NULL, request->page.words->tag);
	r = work == NULL ? -ENOMEM : read_form(bulk, editor_request_field(request, "action"), work);
	if (r == 0 && (listing = editor_form_model_finish(work)) == NULL)
		r = -ENOMEM;
	bulk->value = removes ? NULL : catalog_value_get(listing, name);
	if (r == 0 && bulk->property == &all_terms)
		r = read_terms(bulk, work, listing);
	if (r == 0 && is_final &&
	    (removes || ((bulk->value != NULL || bulk->fee.text != NULL) &&
			 !editor_form_model_has_errors(CATALOG_PROPERTY_DATASET, work)))) {
		r = make_draft(bulk, editor_changes_label(&request->page, bulk->property));
	} else if (r == 0) {
		node_view_flag(request->view, "addable", can_add(bulk->property));
		node_view_text(request->view, "property", name);
		node_view_text(request->view, "method", bulk->mode);
		editor_form_saved_add(request);
		editor_form_rows_add_one(&request->page, request->view, work, bulk->path);
		r = render(bulk, is_final);
	}
	catalog_value_free(listing);
	catalog_value_free(work);
	return r;
}

int editor_form_bulk_submit(struct editor_request *request)
{
	const char *lacking = editor_request_query(request, "lacking");
	const char *name = lacking[0] != '\0' ? lacking : editor_request_field(request, "property");
	struct bulk bulk = {.request = request,
			    .mode = editor_request_field(request, "mode"),
			    .task = editor_request_field(request, "task"),
			    .lacking = lacking,
			    .is_all = lacking[0] != '\0' ||
				      strcmp(editor_request_field(request, "scope"), "all") == 0};
	bool is_final = strcmp(editor_request_field(request, "action"), "review") == 0;
	int r;

	if (lacking[0] != '\0' && !catalog_one_of_words(lacking, "license contact"))
		return -ENOENT;
	bulk.ids = catalog_value_new_list();
	r = bulk.ids != NULL ? read_ids(&bulk) : -ENOMEM;
	add_properties(request);
	if (r == 0)
		r = strcmp(bulk.task, "withdraw") == 0 ? withdraw(&bulk, is_final)
		    : strcmp(bulk.task, "move") == 0   ? move(&bulk, is_final)
		    : name[0] != '\0'                  ? set_property(&bulk, name, is_final)
						       : render(&bulk, false);
	catalog_value_free(bulk.ids);
	return r;
}
