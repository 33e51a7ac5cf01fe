#include "node/http/ckan/field.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/export/ckan_extra.h"
#include "node/http/ckan/call.h"

#define EXTRA_PREFIX "extras_"

enum type {
	STRING,    /* the whole value */
	ADDRESS,   /* the whole value, ignoring case */
	WORDS,     /* consecutive words, ignoring case */
	SUBSTRING, /* any part, ignoring case */
	NUMBER,
	BOOLEAN,
	TIME,
};

struct field {
	const char *name;
	enum type type;
	const char *key;   /* in the dataset; NULL: the name */
	const char *inner; /* in the map, or in each map of the list, under key; NULL: none */
};

static const struct field fields[] = {
	{"id", STRING, NULL, NULL},
	{"name", STRING, NULL, NULL},
	{"name_ngram", SUBSTRING, "name", NULL},
	{"title", WORDS, NULL, NULL},
	{"title_string", STRING, "title", NULL},
	{"title_ngram", SUBSTRING, "title", NULL},
	{"notes", WORDS, NULL, NULL},
	{"url", ADDRESS, NULL, NULL},
	{"version", STRING, NULL, NULL},
	{"author", WORDS, NULL, NULL},
	{"author_email", WORDS, NULL, NULL},
	{"maintainer", WORDS, NULL, NULL},
	{"maintainer_email", WORDS, NULL, NULL},
	{"license", STRING, "license_title", NULL},
	{"license_id", STRING, NULL, NULL},
	{"license_title", STRING, NULL, NULL},
	{"license_url", ADDRESS, NULL, NULL},
	{"isopen", BOOLEAN, NULL, NULL},
	{"state", STRING, NULL, NULL},
	{"dataset_type", STRING, "type", NULL},
	{"metadata_created", TIME, NULL, NULL},
	{"metadata_modified", TIME, NULL, NULL},
	{"num_tags", NUMBER, NULL, NULL},
	{"num_resources", NUMBER, NULL, NULL},
	{"organization", STRING, NULL, "name"},
	{"tags", STRING, NULL, "name"},
	{"groups", STRING, NULL, "name"},
	{"res_name", WORDS, "resources", "name"},
	{"res_description", WORDS, "resources", "description"},
	{"res_format", STRING, "resources", "format"},
	{"res_url", ADDRESS, "resources", "url"},
	{"res_type", STRING, "resources", "resource_type"},
};

/* fl also selects these members of a dataset, unchanged. */
static const char members[] =
	"type private owner_org creator_user_id resources extras title_translated notes_translated "
	"relationships_as_object relationships_as_subject";

static const char *const constants[][2] = {{"capacity", "public"}, {"entity_type", "package"}};

/* --- names -------------------------------------------------------------------------------- */

/* Find a field by name.  CKAN indexes an extra twice: as text ("extras_issued") and as a whole
 * value
 * ("issued").  Its key is then "extras", and inner is its name. */
static bool find(const char *name, struct field *ret_field)
{
	bool is_text = strncmp(name, EXTRA_PREFIX, strlen(EXTRA_PREFIX)) == 0;
	const char *extra = is_text ? name + strlen(EXTRA_PREFIX) : name;

	for (size_t i = 0; i < COUNT(fields); i++)
		if (strcmp(fields[i].name, name) == 0) {
			*ret_field = fields[i];
			ret_field->key = fields[i].key != NULL ? fields[i].key : name;
			return true;
		}
	*ret_field = (struct field){extra, is_text ? SUBSTRING : STRING, "extras", extra};
	return catalog_export_ckan_extra_is(extra);
}

/* The value of a field, or the list of maps that have its values; NULL if there is none. */
static const struct catalog_value *value_of(const struct catalog_value *dataset,
					    const struct field *field)
{
	const struct catalog_value *value = catalog_value_get(dataset, field->key);

	if (strcmp(field->key, "extras") != 0)
		return catalog_value_type(value) == CATALOG_VALUE_MAP
			       ? catalog_value_get(value, field->inner)
			       : value;
	return catalog_value_get(catalog_values_find(value, "key", field->inner), "value");
}

/* --- queries ------------------------------------------------------------------------------ */

static bool is_bound(const char *text)
{
	size_t sign = text[0] == '-', len = strspn(text + sign, "0123456789");

	return strcmp(text, "*") == 0 || (len > 0 && len < 18 && text[sign + len] == '\0');
}

int node_ckan_field_check(const struct node_ckan_query_node *node, struct node_error *ret_error)
{
	bool is_range = node->kind == NODE_CKAN_QUERY_RANGE;
	struct field field;

	if (!find(node->field, &field))
		return node_error_set(ret_error, -EINVAL,
				      "the field \"%.60s\" is not supported; to search for text "
				      "that contains a colon, put it in quotation marks",
				      node->field);
	if (is_range && (field.type == WORDS || field.type == BOOLEAN))
		return node_error_set(ret_error, -EINVAL,
				      "ranges are not supported for the field \"%s\"", node->field);
	if (field.type == NUMBER && node->kind != NODE_CKAN_QUERY_ANY &&
	    (node->kind == NODE_CKAN_QUERY_PREFIX || !is_bound(node->text) ||
	     (is_range && !is_bound(node->to))))
		return node_error_set(ret_error, -EINVAL,
				      "the field \"%s\" needs an integer or a range of integers",
				      node->field);
	return 0;
}

/* Copy text in lower case.  If is_words, each run of ASCII punctuation and spaces, except the
 * characters in kept, becomes one space, and so do both ends.  Returns NULL when out of memory. */
static char *normalise(const char *text, bool is_words, const char *kept)
{
	size_t room = 3 * strlen(text) + 2, len = 1;
	char *copy = malloc(room + 2);

	if (copy == NULL)
		return NULL;
	(void)catalog_casefold_write(text, copy + is_words, room); /* "" matches nothing */
	if (!is_words)
		return copy;
	copy[0] = ' ';
	for (const char *at = copy + 1; *at != '\0'; at++)
		if ((unsigned char)*at >= 0x80 || isalnum((unsigned char)*at) ||
		    strchr(kept, *at) != NULL)
			copy[len++] = *at;
		else if (copy[len - 1] != ' ')
			copy[len++] = ' ';
	if (copy[len - 1] != ' ')
		copy[len++] = ' ';
	copy[len] = '\0';
	return copy;
}

/* Whether text has a script that may be written without spaces, from U+0E00 (Thai) upwards. */
static bool is_unspaced(const char *text)
{
	for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; at++)
		if (at[0] >= 0xe3 || (at[0] == 0xe0 && at[1] >= 0xb8))
			return true;
	return false;
}

/* Whether a text contains the words or the substring of a node.  Returns 1, 0, -ENOMEM. */
static int contains(const struct node_ckan_query_node *node, enum type type, const char *text)
{
	bool is_pattern = node->kind == NODE_CKAN_QUERY_PREFIX;
	bool is_words = type == WORDS && !is_unspaced(node->text);
	char *wanted =
		normalise(is_pattern ? node->like : node->text, is_words, is_pattern ? "*?" : "");
	char *found = normalise(text, is_words, "");
	struct catalog_buffer pattern = {0};
	int r = wanted != NULL && found != NULL ? 0 : -ENOMEM;

	if (r == 0 && !is_pattern)
		r = wanted[strspn(wanted, " ")] != '\0' && strstr(found, wanted) != NULL;
	else if (r == 0 && (r = catalog_buffer_print(&pattern, "*%s*%c", wanted, '\0')) == 0)
		r = node_ckan_query_is_like((const char *)pattern.bytes, found);
	catalog_buffer_close(&pattern);
	free(wanted);
	free(found);
	return r;
}

static int match_value(const struct node_ckan_query_node *node, enum type type,
		       const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	if (type == NUMBER)
		return node_ckan_query_has_number(node, catalog_value_int(value));
	if (type == BOOLEAN)
		text = catalog_value_bool(value) ? "true" : "false";
	if (text == NULL || text[0] == '\0')
		return 0;
	if (node->kind == NODE_CKAN_QUERY_ANY || node->kind == NODE_CKAN_QUERY_RANGE ||
	    type == STRING)
		return node_ckan_query_has_text(node, text);
	if (type == WORDS || type == SUBSTRING)
		return contains(node, type, text);
	return node_ckan_query_is_like(
		node->kind == NODE_CKAN_QUERY_PREFIX ? node->like : node->text, text);
}

int node_ckan_field_match(const struct catalog_value *dataset,
			  const struct node_ckan_query_node *node)
{
	const struct catalog_value *value;
	struct field field;
	int r = 0;

	if (!find(node->field, &field) || (value = value_of(dataset, &field)) == NULL)
		return 0;
	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return match_value(node, field.type, value);
	for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++)
		r = match_value(node, field.type,
				catalog_value_get(catalog_value_at(value, i, NULL), field.inner));
	return r;
}

/* --- fl ----------------------------------------------------------------------------------- */

static const char *constant_of(const char *name)
{
	for (size_t i = 0; i < COUNT(constants); i++)
		if (strcmp(constants[i][0], name) == 0)
			return constants[i][1];
	return NULL;
}

/* Whether a field is the whole dataset as JSON text. */
static bool is_dump(const char *name)
{
	return strcmp(name, "data_dict") == 0 || strcmp(name, "validated_data_dict") == 0;
}

bool node_ckan_field_is_selectable(const char *name)
{
	struct field field;

	return strcmp(name, "*") == 0 || is_dump(name) || constant_of(name) != NULL ||
	       node_ckan_call_is_among(name, strlen(name), members) || find(name, &field);
}

static int select_field(const struct catalog_value *dataset, const struct field *field,
			struct catalog_value *selected)
{
	const struct catalog_value *value = value_of(dataset, field);
	const char *text = catalog_value_text(value);
	struct catalog_value *list;
	char time[32];
	int r = 0;

	if (value == NULL || catalog_value_type(value) == CATALOG_VALUE_NULL ||
	    (text != NULL && text[0] == '\0'))
		return 0;
	if (field->type == TIME) {
		(void)snprintf(time, sizeof time, "%.19sZ", text); /* it fits */
		return catalog_value_set(selected, field->name, catalog_value_new_string(time));
	}
	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return catalog_value_set(selected, field->name, catalog_value_clone(value));
	if (catalog_value_count(value) == 0)
		return 0;
	list = catalog_value_new_list();
	for (size_t i = 0; list != NULL && r == 0 && i < catalog_value_count(value); i++) {
		text = catalog_value_get_text(catalog_value_at(value, i, NULL), field->inner);
		r = catalog_value_append(list, catalog_value_new_string(text));
	}
	if (r == 0)
		return catalog_value_set(selected, field->name, list);
	catalog_value_free(list);
	return r;
}

static int select_dump(const struct catalog_value *dataset, const char *name,
		       struct catalog_value *selected)
{
	struct catalog_buffer json = {0};
	int r = catalog_json_write(dataset, CATALOG_JSON_COMPACT, &json);

	if (r == 0)
		r = catalog_value_set(
			selected, name,
			catalog_value_new_string_n((const char *)json.bytes, json.len));
	catalog_buffer_close(&json);
	return r;
}

static int select_name(const struct catalog_value *dataset, const char *name,
		       struct catalog_value *selected)
{
	const struct catalog_value *member = catalog_value_get(dataset, name);
	struct field field;

	if (is_dump(name))
		return select_dump(dataset, name, selected);
	if (constant_of(name) != NULL)
		return catalog_value_set(selected, name,
					 catalog_value_new_string(constant_of(name)));
	if (node_ckan_call_is_among(name, strlen(name), members))
		return member != NULL
			       ? catalog_value_set(selected, name, catalog_value_clone(member))
			       : 0;
	return find(name, &field) ? select_field(dataset, &field, selected) : 0;
}

static int select_all(const struct catalog_value *dataset, struct catalog_value *selected)
{
	const struct catalog_value *extras = catalog_value_get(dataset, "extras");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(extras); i++)
		r = select_name(dataset,
				catalog_value_get_text(catalog_value_at(extras, i, NULL), "key"),
				selected);
	for (size_t i = 0; r == 0 && i < COUNT(fields); i++)
		r = select_name(dataset, fields[i].name, selected);
	for (size_t i = 0; r == 0 && i < COUNT(constants); i++)
		r = select_name(dataset, constants[i][0], selected);
	return r;
}

int node_ckan_field_select(const struct catalog_value *names, struct catalog_value **dataset)
{
	struct catalog_value *selected = catalog_value_new_map();
	int r = selected != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));

		r = strcmp(name, "*") == 0 ? select_all(*dataset, selected)
					   : select_name(*dataset, name, selected);
	}
	catalog_value_free(*dataset);
	*dataset = selected;
	return r;
}
