#include "node/http/ckan/parameter.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/one_of.h"
#include "node/http/ckan/field.h"
#include "node/http/ckan/sort.h"

#define FIELDS_MAX   100 /* in fl */
#define WARNINGS_MAX 20

/* Any action can honour these, because the catalogue has no private data, users or followers. */
#define COMMON                                                                                     \
	"callback _ include_private include_drafts include_deleted use_default_schema "            \
	"include_dataset_count include_extras include_tags include_groups include_users "          \
	"include_followers"
#define SEARCH                                                                                     \
	"q fq fq_list sort rows start facet facet.field facet.limit facet.mincount fl extras "     \
	"ext_bbox df q.op wt"
/* Those of ckanext-spatial's map only restore its view. */
#define SEARCH_IGNORED                                                                             \
	"qf mm tie bf bq boost defType hl hl.fl limit offset order_by ext_prev_extent "            \
	"ext_location"
#define LIST "all_fields sort order_by limit offset q "
#define TAGS "query q limit offset vocabulary_id"

static const struct {
	const char *action, *parameters;
} actions[] = {
	{"package_search", SEARCH},
	{"package_show", "id name_or_id"},
	{"package_list", "limit offset"},
	{"current_package_list_with_resources", "limit offset page"},
	{"package_autocomplete", "q limit"},
	{"organization_list", LIST "organizations"},
	{"organization_show", "id include_datasets"},
	{"organization_autocomplete", "q limit"},
	{"group_list", LIST "groups"},
	{"group_show", "id include_datasets"},
	{"group_autocomplete", "q limit"},
	{"group_package_show", "id limit"},
	{"format_autocomplete", "q limit"},
	{"tag_list", TAGS " all_fields"},
	{"tag_show", "id include_datasets vocabulary_id"},
	{"tag_search", TAGS},
	{"tag_autocomplete", TAGS},
	{"resource_show", "id"},
	{"resource_search", "query order_by limit offset"},
	{"license_list", ""},
};

static bool is_empty(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	return value == NULL || catalog_value_type(value) == CATALOG_VALUE_NULL ||
	       (text != NULL && text[0] == '\0');
}

/* --- package_search ----------------------------------------------------------------------- */

static int check_names(struct node_ckan_call *ask, const struct catalog_value *given,
		       const char *known)
{
	for (size_t i = 0; i < catalog_value_count(given); i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(given, i, &name);

		if (!catalog_one_of_words(name, known) &&
		    (strncmp(name, "ext_", 4) != 0 || !is_empty(value)))
			return node_error_set(&ask->error, -EINVAL,
					      "\"Invalid search parameters: ['%.60s']\"", name);
	}
	return 0;
}

/* Check the parameters of which only one value is supported. */
static int check_defaults(struct node_ckan_call *ask)
{
	static const char *const defaults[][2] = {{"df", "text"}, {"q.op", "AND"}, {"wt", "json"}};

	for (size_t i = 0; i < COUNT(defaults); i++) {
		const char *text = node_ckan_call_text(ask, defaults[i][0]);

		if (text != NULL && strcasecmp(text, defaults[i][1]) != 0)
			return node_error_set(&ask->error, -EINVAL,
					      "%s: \"%.60s\" is not supported; use %s",
					      defaults[i][0], text, defaults[i][1]);
	}
	return 0;
}

static int check_fields(struct node_ckan_call *ask)
{
	struct catalog_value *names = node_ckan_call_words(ask, "fl");
	int r = names != NULL ? 0 : -ENOMEM;

	if (catalog_value_count(names) > FIELDS_MAX)
		r = node_error_set(&ask->error, -EINVAL, "fl: too many fields (limit %d)",
				   FIELDS_MAX);
	for (size_t i = 0; r == 0 && i < catalog_value_count(names); i++) {
		const char *name = catalog_value_text(catalog_value_at(names, i, NULL));

		if (!node_ckan_field_is_selectable(name))
			r = node_error_set(&ask->error, -EINVAL,
					   "fl: the field \"%.60s\" is not supported", name);
	}
	catalog_value_free(names);
	return r;
}

int node_ckan_parameter_check_search(struct node_ckan_call *ask)
{
	const struct catalog_value *extras = catalog_value_get(ask->given, "extras");
	int r = check_names(ask, ask->given, COMMON " " SEARCH " " SEARCH_IGNORED);

	if (r == 0 && catalog_value_type(extras) == CATALOG_VALUE_MAP)
		r = check_names(ask, extras, "ext_bbox ext_prev_extent ext_location");
	else if (r == 0 && !is_empty(extras))
		r = node_error_set(&ask->error, -EINVAL, "extras: expected a JSON object");
	if (r == 0)
		r = check_defaults(ask);
	if (r == 0)
		r = check_fields(ask);
	if (r == 0)
		r = node_ckan_sort_check(node_ckan_call_text(ask, "sort"), &ask->error);
	return r == -EINVAL ? node_ckan_call_refuse_query(ask, 400, "Search Query Error",
							  "Search Query is invalid: ")
			    : r;
}

/* --- ext_bbox ----------------------------------------------------------------------------- */

/* Read count numbers that are separated by commas. */
static bool read_numbers(const char *text, size_t count, double *ret_numbers)
{
	for (size_t i = 0; i < count; i++) {
		char *end;

		ret_numbers[i] = strtod(text, &end);
		if (end == text || !isfinite(ret_numbers[i]))
			return false;
		end += strspn(end, " ");
		if (*end != (i + 1 < count ? ',' : '\0'))
			return false;
		text = end + 1;
	}
	return true;
}

/* Read a box from one text, or from a list of four numbers or texts. */
static bool read_box(const struct catalog_value *value, double ret_box[4])
{
	if (catalog_value_text(value) != NULL)
		return read_numbers(catalog_value_text(value), 4, ret_box);
	if (catalog_value_type(value) != CATALOG_VALUE_LIST || catalog_value_count(value) != 4)
		return false;
	for (size_t i = 0; i < 4; i++) {
		const struct catalog_value *one = catalog_value_at(value, i, NULL);
		enum catalog_value_type type = catalog_value_type(one);

		if (type == CATALOG_VALUE_INT || type == CATALOG_VALUE_DOUBLE)
			ret_box[i] = catalog_value_double(one);
		else if (type != CATALOG_VALUE_STRING ||
			 !read_numbers(catalog_value_text(one), 1, &ret_box[i]))
			return false;
	}
	return true;
}

int node_ckan_parameter_box(struct node_ckan_call *ask, double ret_box[4])
{
	const struct catalog_value *value = catalog_value_get(ask->given, "ext_bbox");
	bool is_world;

	if (is_empty(value))
		value = catalog_value_get(catalog_value_get(ask->given, "extras"), "ext_bbox");
	if (is_empty(value))
		return 0;
	if (!read_box(value, ret_box) || ret_box[1] > ret_box[3])
		return node_error_set(
			&ask->error, -EINVAL,
			"ext_bbox: invalid bounding box; expected west,south,east,north "
			"in degrees, such as 33.9,-4.7,41.9,5.0");
	/* A map that was dragged around the globe gives longitudes beyond 180 degrees. */
	is_world = ret_box[2] - ret_box[0] >= 360;
	ret_box[0] = is_world ? -180 : remainder(ret_box[0], 360);
	ret_box[2] = is_world ? 180 : remainder(ret_box[2], 360);
	return 1;
}

/* --- warnings ----------------------------------------------------------------------------- */

static int add_warning(struct catalog_value *warnings, const char *name)
{
	struct node_error warning;

	if (catalog_value_count(warnings) == WARNINGS_MAX)
		return 0;
	(void)node_error_set(&warning, -EINVAL, "\"%.60s\" is not supported and was ignored", name);
	return catalog_value_append(warnings, catalog_value_new_string(warning.text));
}

int node_ckan_parameter_warn(const struct node_ckan_call *ask, struct catalog_buffer *json)
{
	const char *sort = node_ckan_call_text(ask, "sort"), *known = NULL;
	struct catalog_value *warnings;
	int r;

	for (size_t i = 0; i < COUNT(actions); i++)
		if (strcmp(actions[i].action, ask->action) == 0)
			known = actions[i].parameters;
	if (known == NULL)
		return 0;
	warnings = catalog_value_new_list();
	r = warnings != NULL ? 0 : -ENOMEM;
	for (size_t i = 0; r == 0 && i < catalog_value_count(ask->given); i++) {
		const char *name;
		const struct catalog_value *value = catalog_value_at(ask->given, i, &name);

		if (!is_empty(value) && !catalog_one_of_words(name, known) &&
		    !catalog_one_of_words(name, COMMON))
			r = add_warning(warnings, name);
	}
	if (r == 0 && sort != NULL && strstr(sort, "views_") != NULL)
		r = add_warning(warnings, strstr(sort, "views_total") != NULL ? "views_total"
									      : "views_recent");
	if (r == 0 && catalog_value_count(warnings) > 0 &&
	    (r = catalog_buffer_print(json, "\"warnings\":")) == 0 &&
	    (r = catalog_json_write(warnings, CATALOG_JSON_COMPACT, json)) == 0)
		r = catalog_buffer_print(json, ",");
	catalog_value_free(warnings);
	return r;
}
