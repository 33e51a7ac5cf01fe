#include "tools/editor/upload/defaults.h"

#include <string.h>

#include "catalog/base/map.h"
#include "tools/editor/http/form_choices.h"

/* In a path, "0" is the first item of a list, and "*" the first language of a text. */
static const struct field {
	const char *name, *label, *path[4];
	enum catalog_property_type type;
} fields[] = {
	{"publisher", NODE_WORDS("Publisher"), {"publisher", "name", "*"}, CATALOG_PROPERTY_LINE},
	{"contact", NODE_WORDS("Contact name"), {"contact", "0", "name"}, CATALOG_PROPERTY_LINE},
	{"email", NODE_WORDS("Contact email"), {"contact", "0", "email"}, CATALOG_PROPERTY_LINE},
	{"license", NODE_WORDS("Licence"), {"license"}, CATALOG_PROPERTY_LICENCE},
	{"access", NODE_WORDS("Access rights"), {"accessRights"}, CATALOG_PROPERTY_ACCESS},
	{"rights", NODE_WORDS("Terms of use"), {"rights", "*"}, CATALOG_PROPERTY_LINE},
	{"theme", NODE_WORDS("Theme"), {"theme", "0"}, CATALOG_PROPERTY_THEME},
	{"country", NODE_WORDS("Country"), {"spatial", "0", "country"}, CATALOG_PROPERTY_COUNTRY},
};

/* Follow one step of a path.  *key becomes the key in a map. */
static const struct catalog_value *step(const struct catalog_value *value, const char **key)
{
	if (**key != '0' && **key != '*')
		return catalog_value_get(value, *key);
	*key = "und";
	return catalog_value_count(value) > 0 ? catalog_value_at(value, 0, key) : NULL;
}

static const struct catalog_value *get(const struct catalog_value *value, const char *const *path)
{
	for (const char *key; (key = *path) != NULL; path++)
		value = step(value, &key);
	return catalog_value_text(value) != NULL ? value : NULL;
}

/* A copy of value with text at a path; NULL if nothing remains. */
// NOLINTNEXTLINE(misc-no-recursion): a path has at most three steps
static struct catalog_value *with(const struct catalog_value *value, const char *const *path,
				  const char *text, int *error)
{
	const char *key = *path, *other_key = NULL;
	const struct catalog_value *old;
	struct catalog_value *copy, *child;

	if (key == NULL)
		return text[0] != '\0' ? catalog_map_check(error, catalog_value_new_string(text))
				       : NULL;
	old = step(value, &key);
	child = with(old, path + 1, text, error);
	copy = **path == '0' ? catalog_value_new_list() : catalog_value_new_map();
	if (child != NULL && **path == '0')
		catalog_map_push(error, copy, child);
	else if (child != NULL)
		catalog_map_put(error, copy, key, child);
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const struct catalog_value *other = catalog_value_at(value, i, &other_key);

		if (other != old && **path == '0')
			catalog_map_push(error, copy, catalog_value_clone(other));
		else if (other != old && other_key != NULL)
			catalog_map_put(error, copy, other_key, catalog_value_clone(other));
	}
	if (catalog_value_count(copy) == 0)
		catalog_map_drop(&copy);
	return copy;
}

void editor_defaults_add(struct editor_request *request, const struct catalog_value *defaults)
{
	struct node_view *list = node_view_list(request->view, "defaults");

	for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
		const struct catalog_value *value = get(defaults, fields[i].path);
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "field", fields[i].name);
		node_view_text(view, "label", editor_request_words(request, fields[i].label));
		node_view_text(view, "value", catalog_value_text(value));
		node_view_flag(view, "is_menu", fields[i].type != CATALOG_PROPERTY_LINE);
		if (fields[i].type != CATALOG_PROPERTY_LINE)
			editor_form_choices_add(&request->page, view, fields[i].type, value);
	}
}

struct catalog_value *editor_defaults_read(const struct editor_request *request,
					   const struct catalog_value *defaults)
{
	struct catalog_value *result = NULL;
	int error = 0;

	for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
		struct catalog_value *next =
			with(i == 0 ? defaults : result, fields[i].path,
			     editor_request_field(request, fields[i].name), &error);

		catalog_value_free(result);
		result = next;
	}
	if (error == 0)
		return result != NULL ? result : catalog_value_new_null();
	catalog_value_free(result);
	return NULL;
}
