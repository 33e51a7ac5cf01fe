#include "node/answer/parameters.h"

#include <errno.h>
#include <string.h>

#include "node/answer/search.h"

#define QUOTED_MAX 40 /* bytes of a name that is quoted in an error */

static const struct node_parameter *find(const struct node_parameter *parameters, const char *name)
{
	for (size_t i = 0; i < NODE_PARAMETERS_MAX && parameters[i].name != NULL; i++)
		if (strcmp(parameters[i].name, name) == 0)
			return &parameters[i];
	return NULL;
}

static const char *type_words(enum catalog_value_type type)
{
	switch (type) {
	case CATALOG_VALUE_NULL: return "null";
	case CATALOG_VALUE_BOOL: return "a boolean";
	case CATALOG_VALUE_INT: return "an integer";
	case CATALOG_VALUE_DOUBLE: return "a number";
	case CATALOG_VALUE_STRING: return "a string";
	case CATALOG_VALUE_LIST: return "an array";
	case CATALOG_VALUE_MAP: return "a map";
	}
	return "?";
}

static int check_text(const char *op, const struct node_parameter *field,
		      const struct catalog_value *value, struct node_error *ret_error)
{
	const char *text = catalog_value_text(value);
	size_t len = catalog_value_text_len(value);

	if (len > field->bytes_max)
		return node_error_set(ret_error, -E2BIG,
				      "%s: %s is too long (%zu bytes, limit %zu)", op, field->name,
				      len, field->bytes_max);
	if (strlen(text) != len)
		return node_error_set(ret_error, -EINVAL, "%s: %s contains a NUL byte", op,
				      field->name);
	return 0;
}

/* Whether a value is a list of what a field takes several of. */
static int check_several(const char *op, const struct node_parameter *field,
			 const struct catalog_value *list, struct node_error *ret_error)
{
	int r = 0;

	if (catalog_value_count(list) == 0 || catalog_value_count(list) > NODE_SEARCH_VALUES_MAX)
		return node_error_set(ret_error, -EINVAL, "%s: %s must have 1 to %d values", op,
				      field->name, NODE_SEARCH_VALUES_MAX);
	for (size_t i = 0; r == 0 && i < catalog_value_count(list); i++) {
		const struct catalog_value *value = catalog_value_at(list, i, NULL);

		r = catalog_value_type(value) == field->type
			    ? check_text(op, field, value, ret_error)
			    : node_error_set(ret_error, -EINVAL, "%s: each value of %s must be %s",
					     op, field->name, type_words(field->type));
	}
	return r;
}

int node_parameters_check(const char *op,
			  const struct node_parameter parameters[NODE_PARAMETERS_MAX],
			  const struct catalog_value *request, struct node_error *ret_error)
{
	for (size_t i = 0; i < catalog_value_count(request); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(request, i, &key);
		const struct node_parameter *field = find(parameters, key);
		int r = 0;

		if (strcmp(key, "op") == 0)
			continue;
		if (field == NULL)
			return node_error_set(ret_error, -EINVAL, "%s: unknown parameter \"%.*s\"",
					      op, QUOTED_MAX, key);
		if (field->need == NODE_PARAMETERS_SEVERAL &&
		    catalog_value_type(value) == CATALOG_VALUE_LIST) {
			r = check_several(op, field, value, ret_error);
			if (r != 0)
				return r;
			continue;
		}
		if (catalog_value_type(value) != field->type)
			return node_error_set(ret_error, -EINVAL, "%s: %s: expected %s, got %s", op,
					      key, type_words(field->type),
					      type_words(catalog_value_type(value)));
		if (field->type == CATALOG_VALUE_STRING)
			r = check_text(op, field, value, ret_error);
		if (r != 0)
			return r;
	}
	for (size_t i = 0; i < NODE_PARAMETERS_MAX && parameters[i].name != NULL; i++)
		if (parameters[i].need == NODE_PARAMETERS_NEEDED &&
		    catalog_value_get(request, parameters[i].name) == NULL)
			return node_error_set(ret_error, -EINVAL, "%s: missing parameter \"%s\"",
					      op, parameters[i].name);
	return 0;
}
