#include "tools/editor/form/saved.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/access.h"
#include "catalog/vocabulary/terms.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/state.h"
#include "tools/editor/form/model.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/form/tree.h"
#include "tools/editor/http/response.h"
#include "tools/editor/review/changes.h"

#define NAME_BYTES_MAX 240 /* 60 characters */
#define SAVED_MAX      50

static const char *const names[] = {"accessRights", "license", "rights", "policy"};
static const char *const marks[] = {CATALOG_TERMS_FEE, CATALOG_TERMS_CONTRACT,
				    CATALOG_TERMS_PERSONAL, CATALOG_TERMS_CLOSED};

struct catalog_value *editor_form_saved_extract(const struct catalog_value *listing)
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra"), *value;
	struct catalog_value *part = catalog_map_new();

	for (size_t i = 0; i < COUNT(names); i++)
		if ((value = catalog_value_get(listing, names[i])) != NULL)
			catalog_map_value(&part, names[i], catalog_value_clone(value));
	for (size_t i = 0; part != NULL && i < COUNT(marks); i++)
		if ((value = catalog_value_get(extra, marks[i])) != NULL &&
		    editor_form_tree_set(part, "extra", marks[i], catalog_value_clone(value)) != 0)
			catalog_map_drop(&part);
	return part;
}

int editor_form_saved_apply(struct catalog_value *work, const struct catalog_value *part)
{
	const struct catalog_value *policies = catalog_value_get(part, "policy");
	struct catalog_value *terms = catalog_terms_read(part), *old = catalog_terms_read(work);
	int r;

	/* The form hides all other fields after this answer, so they keep their values. */
	if (strcmp(catalog_value_get_text(terms, "access"), "none") == 0) {
		catalog_map_text(&old, "access", "none");
		catalog_map_bool(&old, "requestable", catalog_value_get_bool(terms, "requestable"));
		r = old != NULL ? editor_form_terms_write(work, old) : -ENOMEM;
		catalog_value_free(terms);
		catalog_value_free(old);
		return r;
	}
	if (catalog_value_get(old, "fee") != NULL)
		catalog_map_value(&terms, "fee", catalog_value_take(old, "fee"));
	if (catalog_value_get(old, "sample") != NULL)
		catalog_map_value(&terms, "sample", catalog_value_take(old, "sample"));
	if (catalog_value_get(old, "personal_data") != NULL &&
	    catalog_value_get(terms, "personal_data") == NULL)
		catalog_map_value(&terms, "personal_data",
				  catalog_value_take(old, "personal_data"));
	r = terms != NULL && old != NULL ? editor_form_terms_write(work, terms) : -ENOMEM;
	if (r == 0) /* in all their languages */
		r = editor_form_model_replace(work, "rights", catalog_value_get(part, "rights"));
	if (r == 0 && catalog_value_get_bool(terms, "custom") &&
	    !catalog_value_get_bool(old, "custom"))
		r = editor_form_model_replace(work, "policy", policies);
	for (size_t i = 0;
	     r == 0 && catalog_value_get_bool(terms, "custom") && i < catalog_value_count(policies);
	     i++) {
		struct catalog_value *own = editor_form_tree_own(catalog_value_get(work, "policy"));

		if (!catalog_values_contain(own, catalog_value_at(policies, i, NULL)))
			catalog_map_push(&r, own,
					 catalog_value_clone(catalog_value_at(policies, i, NULL)));
	}
	catalog_value_free(terms);
	catalog_value_free(old);
	return r;
}

/* Pages show U+202D and U+202E as U+FFFD, and forms return that.  Returns whether name had any. */
static bool replace_overrides(char *name)
{
	static const char replacement[] = {'\xef', '\xbf', '\xbd'};
	bool has_any = false;

	for (char *at = name; (at = strstr(at, "\xe2\x80")) != NULL; at++)
		if (at[2] == '\xad' || at[2] == '\xae') {
			memcpy(at, replacement, sizeof replacement);
			has_any = true;
		}
	return has_any;
}

/* Give terms that an earlier release has saved the names that pages show. */
static int rename_overridden(struct catalog_value **saved)
{
	struct catalog_value *renamed = catalog_map_new();

	for (size_t i = 0; i < catalog_value_count(*saved); i++) {
		char room[NAME_BYTES_MAX + 1];
		const char *name;
		const struct catalog_value *part = catalog_value_at(*saved, i, &name);

		snprintf(room, sizeof room, "%s", name);
		catalog_map_named(&renamed, replace_overrides(room) ? room : name,
				  catalog_value_clone(part));
	}
	catalog_value_free(*saved);
	*saved = renamed;
	return renamed != NULL ? 0 : -ENOMEM;
}

/* The caller owns *ret_saved, also after an error. */
static int load(const struct editor *editor, struct catalog_value **ret_saved,
		struct node_error *error)
{
	int r = editor_state_read(editor->dir, &editor_state_terms, ret_saved, error);

	return r != 0 ? r : rename_overridden(ret_saved);
}

/* Set the terms of a name, or delete them if part is NULL.  Returns 1 beyond the limits. */
static int store(struct editor_request *request, const char *name, const struct catalog_value *part)
{
	struct editor_state saved;
	int r = editor_state_open(request->editor->dir, &editor_state_terms, &saved,
				  &request->error);

	if (r == 0)
		r = rename_overridden(&saved.map);
	if (r == 0 && (part != NULL ? catalog_value_equal(catalog_value_get(saved.map, name), part)
				    : catalog_value_get(saved.map, name) == NULL)) {
		editor_state_close(&saved);
		return 0;
	}
	if (r == 0 && part == NULL)
		editor_form_tree_unset(saved.map, name);
	else if (r == 0)
		r = catalog_value_set(saved.map, name, catalog_value_clone(part));
	if (r == 0 && part != NULL)
		r = catalog_value_count(saved.map) > SAVED_MAX;
	if (r == 0)
		r = editor_gate_record_first(request, part != NULL ? "terms-save" : "terms-delete",
					     name);
	if (r == 0)
		r = editor_state_save(&saved, &request->error);
	editor_state_close(&saved);
	return r == -E2BIG ? 1 : r;
}

int editor_form_saved_use(struct editor_request *request, const char *name,
			  struct catalog_value *work)
{
	struct catalog_value *saved;
	int r = load(request->editor, &saved, &request->error);

	if (r == 0)
		r = catalog_value_get(saved, name) != NULL
			    ? editor_form_saved_apply(work, catalog_value_get(saved, name))
			    : node_error_set(
				      &request->error, -ESTALE,
				      "these saved terms were deleted; go back and choose others");
	catalog_value_free(saved);
	return r;
}

int editor_form_saved_keep(struct editor_request *request, const struct catalog_value *work)
{
	char room[NAME_BYTES_MAX + 1];
	int len = snprintf(room, sizeof room, "%s", editor_request_field(request, "terms-name"));
	const char *name = catalog_trim(room, " ");
	struct catalog_value *part;
	int r;

	if (name[0] == '\0')
		return 0;
	(void)replace_overrides(room); /* name points into it */
	part = editor_form_saved_extract(work);
	if (part == NULL)
		return -ENOMEM;
	r = len > NAME_BYTES_MAX || !catalog_utf8_is_text(name, strlen(name), false) ||
	    catalog_value_count(part) == 0 || catalog_value_get(work, "@typed") != NULL;
	if (r == 0)
		r = store(request, name, part);
	catalog_value_free(part);
	return r;
}

int editor_form_saved_set_default(struct editor_request *request, struct catalog_value **settings)
{
	const char *choice = editor_request_field(request, "terms");
	struct catalog_value *defaults;
	int r = 0;

	if (choice[0] == '\0' || *settings == NULL)
		return 0;
	defaults = catalog_value_count(catalog_value_get(*settings, "defaults")) > 0
			   ? catalog_value_take(*settings, "defaults")
			   : catalog_map_check(&r, catalog_value_new_map());
	for (size_t i = 0; r == 0 && i < COUNT(names); i++)
		editor_form_tree_unset(defaults, names[i]);
	for (size_t i = 0; r == 0 && i < COUNT(marks); i++)
		editor_form_tree_remove(defaults, "extra", marks[i]);
	if (r == 0 && strncmp(choice, "terms:", 6) == 0)
		r = editor_form_saved_use(request, choice + 6, defaults);
	/* Unlike a licence, "public" would also reach rows that have terms of their own. */
	if (catalog_value_get(defaults, "license") != NULL &&
	    catalog_access_strictness(
		    catalog_value_text(catalog_value_get(defaults, "accessRights"))) == 0)
		editor_form_tree_unset(defaults, "accessRights");
	if (catalog_value_count(defaults) == 0)
		catalog_map_drop(&defaults);
	catalog_map_value(settings, "defaults",
			  defaults != NULL ? defaults : catalog_value_new_null());
	return r;
}

struct catalog_value *editor_form_saved_terms(const struct editor_request *request)
{
	struct catalog_value *saved, *all = catalog_map_new();
	int r = load(request->editor, &saved, &(struct node_error){0});

	for (size_t i = 0; r == 0 && i < catalog_value_count(saved); i++) {
		const char *name;
		struct catalog_value *terms = catalog_terms_read(catalog_value_at(saved, i, &name));

		if (catalog_value_get_bool(terms, "custom"))
			catalog_value_free(terms);
		else
			catalog_map_named(&all, name, terms);
	}
	catalog_value_free(saved);
	return all;
}

static int add_list(struct editor_request *request, bool has_statements, struct node_error *error)
{
	struct node_view *list = node_view_list(request->view, "saved_terms");
	struct catalog_value *saved;
	int r = load(request->editor, &saved, error);

	for (size_t i = 0; r == 0 && i < catalog_value_count(saved); i++) {
		const char *name;
		const struct catalog_value *part = catalog_value_at(saved, i, &name);
		struct node_view *item = node_view_map(list, NULL);

		node_view_text(item, "title", name);
		if (has_statements)
			editor_changes_add_terms(&request->page, item, part);
	}
	catalog_value_free(saved);
	return r;
}

void editor_form_saved_add(struct editor_request *request)
{
	(void)add_list(request, false, &(struct node_error){0}); /* their own page reports it */
}

int editor_form_saved_handle(struct editor_request *request)
{
	int r = request->is_post ? store(request, editor_request_field(request, "delete"), NULL)
				 : add_list(request, true, &request->error);

	if (r != 0)
		return r;
	return request->is_post
		       ? editor_response_redirect(request, NULL, "/terms")
		       : editor_response_page(request, "saved-terms", NODE_WORDS("Saved terms"));
}
