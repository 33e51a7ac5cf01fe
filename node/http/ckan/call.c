#include "node/http/ckan/call.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"

/* --- reading ------------------------------------------------------------------------------ */

/* Add a parameter: the second of a name makes a list. */
static int add(struct catalog_value *given, const char *name, const char *value)
{
	struct catalog_value *before = catalog_value_take(given, name), *list = before;

	if (before == NULL)
		return catalog_value_set(given, name, catalog_value_new_string(value));
	if (catalog_value_type(before) != CATALOG_VALUE_LIST) {
		list = catalog_value_new_list();
		if (list == NULL || catalog_value_append(list, before) != 0) {
			catalog_value_free(list);
			return -ENOMEM;
		}
	}
	if (catalog_value_append(list, catalog_value_new_string(value)) != 0) {
		catalog_value_free(list);
		return -ENOMEM;
	}
	return catalog_value_set(given, name, list);
}

/* JSON may have a number where a text is meant: {"q": 2020}. */
static int name_numbers(struct catalog_value *given)
{
	static const char *const texts[] = {"q", "fq", "id", "name_or_id", "query"};
	int r = 0;

	for (size_t i = 0; i < sizeof texts / sizeof *texts && r == 0; i++) {
		const struct catalog_value *value = catalog_value_get(given, texts[i]);
		char digits[24];

		if (catalog_value_type(value) != CATALOG_VALUE_INT)
			continue;
		(void)snprintf(digits, sizeof digits, "%" PRId64,
			       catalog_value_int(value)); /* it fits */
		r = catalog_value_set(given, texts[i], catalog_value_new_string(digits));
	}
	return r;
}

int node_ckan_call_read(const struct node_http_request *request, struct catalog_value **ret_given,
			struct node_error *ret_error)
{
	struct catalog_value *given = NULL;
	struct catalog_json_error error;
	struct catalog_span json = request->json;
	bool is_form = false; /* with one name, which is JSON, as Python's urllib sends it */
	int r = 0;

	if (json.len == 0 && request->is_post && request->parameter_count == 1 &&
	    request->parameters[0].name[0] == '{' && request->parameters[0].value[0] == '\0') {
		json = (struct catalog_span){(const uint8_t *)request->parameters[0].name,
					     strlen(request->parameters[0].name)};
		is_form = true;
	}
	if (json.len > 0) {
		r = catalog_json_read(json, &given, &error);
		if (r == -EBADMSG)
			(void)node_error_set(ret_error, r, "%s", error.text);
		else if (r == 0 && catalog_value_type(given) != CATALOG_VALUE_MAP)
			r = node_error_set(ret_error, -EBADMSG,
					   "Request data JSON decoded to an unexpected type: "
					   "expected an object");
		if (r == 0)
			r = name_numbers(given);
	} else {
		given = catalog_value_new_map();
	}
	for (size_t i = 0; !is_form && i < request->parameter_count && r == 0 && given != NULL; i++)
		if (request->json.len == 0 ||
		    catalog_value_get(given, request->parameters[i].name) == NULL)
			r = add(given, request->parameters[i].name, request->parameters[i].value);
	if (r == 0 && given != NULL) {
		*ret_given = given;
		return 0;
	}
	catalog_value_free(given);
	return r == -E2BIG ? node_error_set(ret_error, -EBADMSG, "nested too deeply")
	       : r == 0    ? -ENOMEM
			   : r;
}

/* --- what was given ----------------------------------------------------------------------- */

const char *node_ckan_call_text(const struct node_ckan_call *ask, const char *name)
{
	const struct catalog_value *value = catalog_value_get(ask->given, name);
	const char *text;

	if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		value = catalog_value_first(value);
	text = catalog_value_text(value);
	return text != NULL && text[0] != '\0' ? text : NULL;
}

struct catalog_value *node_ckan_call_list(const struct node_ckan_call *ask, const char *name)
{
	const struct catalog_value *value = catalog_value_get(ask->given, name);
	const char *text = catalog_value_text(value);
	struct catalog_value *list = NULL, *texts = catalog_value_new_list();

	if (text != NULL && text[0] == '[')
		(void)catalog_json_read((struct catalog_span){(const uint8_t *)text, strlen(text)},
					&list, NULL); /* else it is a name */
	if (catalog_value_type(list) == CATALOG_VALUE_LIST)
		value = list;
	if (catalog_value_type(value) == CATALOG_VALUE_LIST) {
		for (size_t i = 0; i < catalog_value_count(value) && texts != NULL; i++) {
			const char *one = catalog_value_text(catalog_value_at(value, i, NULL));

			if (one != NULL &&
			    catalog_value_append(texts, catalog_value_new_string(one)) != 0) {
				catalog_value_free(texts);
				texts = NULL;
			}
		}
	} else if (text != NULL && text[0] != '\0' && texts != NULL &&
		   catalog_value_append(texts, catalog_value_new_string(text)) != 0) {
		catalog_value_free(texts);
		texts = NULL;
	}
	catalog_value_free(list);
	return texts;
}

struct catalog_value *node_ckan_call_words(const struct node_ckan_call *ask, const char *name)
{
	struct catalog_value *given = node_ckan_call_list(ask, name);
	struct catalog_value *words = catalog_value_new_list();
	int r = given != NULL && words != NULL ? 0 : -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(given); i++) {
		const char *at = catalog_value_text(catalog_value_at(given, i, NULL));

		for (size_t len = 1; r == 0 && len > 0; at += len) {
			at += strspn(at, ", ");
			len = strcspn(at, ", ");
			if (len > 0)
				r = catalog_value_append(words,
							 catalog_value_new_string_n(at, len));
		}
	}
	catalog_value_free(given);
	if (r == 0)
		return words;
	catalog_value_free(words);
	return NULL;
}

bool node_ckan_call_is_among(const char *name, size_t len, const char *names)
{
	for (size_t word; *names != '\0'; names += word + (names[word] == ' ')) {
		word = strcspn(names, " ");
		if (word == len && memcmp(names, name, len) == 0)
			return true;
	}
	return false;
}

bool node_ckan_call_bool(const struct node_ckan_call *ask, const char *name, bool standard)
{
	static const char *const yes[] = {"true", "1", "yes", "on", "t", "y"};
	const struct catalog_value *value = catalog_value_get(ask->given, name);
	const char *text = node_ckan_call_text(ask, name);

	if (catalog_value_type(value) == CATALOG_VALUE_BOOL)
		return catalog_value_bool(value);
	if (catalog_value_type(value) == CATALOG_VALUE_INT)
		return catalog_value_int(value) != 0;
	for (size_t i = 0; text != NULL && i < sizeof yes / sizeof *yes; i++)
		if (strcasecmp(text, yes[i]) == 0)
			return true;
	return text == NULL && standard;
}

int node_ckan_call_number(struct node_ckan_call *ask, const char *name, int64_t standard,
			  int64_t least, int64_t most, int64_t *ret_number)
{
	const struct catalog_value *value = catalog_value_get(ask->given, name);
	const char *text = node_ckan_call_text(ask, name);
	int64_t number = standard;

	if (catalog_value_type(value) == CATALOG_VALUE_INT) {
		number = catalog_value_int(value);
	} else if (text != NULL) {
		size_t sign = text[0] == '-';
		size_t len = strspn(text + sign, "0123456789");

		if (len == 0 || text[sign + len] != '\0')
			return node_ckan_call_refuse(ask, name, "Invalid integer");
		number = len > 18 ? (sign ? INT64_MIN : INT64_MAX) : strtoll(text, NULL, 10);
	} else if (value != NULL && catalog_value_type(value) != CATALOG_VALUE_NULL &&
		   catalog_value_type(value) != CATALOG_VALUE_STRING) {
		return node_ckan_call_refuse(ask, name, "Invalid integer");
	}
	if (number < least)
		return node_ckan_call_refuse(ask, name, "Must be a natural number");
	*ret_number = number < most ? number : most;
	return 0;
}

/* --- refusing ----------------------------------------------------------------------------- */

int node_ckan_call_refuse(struct node_ckan_call *ask, const char *key, const char *what)
{
	ask->status = 409;
	ask->type = "Validation Error";
	(void)snprintf(ask->key, sizeof ask->key, "%s", key); /* names are short */
	return node_error_set(&ask->error, -EINVAL, "%s", what);
}

int node_ckan_call_refuse_query(struct node_ckan_call *ask, unsigned status, const char *type,
				const char *front)
{
	struct node_error what = ask->error;

	ask->status = status;
	ask->type = type;
	return node_error_set(&ask->error, -EINVAL, "%s%s", front, what.text);
}

const char *node_ckan_call_id(struct node_ckan_call *ask, const char *name)
{
	const char *id = node_ckan_call_text(ask, "id");

	if (id == NULL)
		id = node_ckan_call_text(ask, name);
	if (id == NULL)
		(void)node_ckan_call_refuse(ask, name, "Missing value");
	return id;
}
