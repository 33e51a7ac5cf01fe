#include "catalog/format/build/person.h"

#include <errno.h>

#include "catalog/base/buffer.h"
#include "catalog/base/count.h"

/* As CSL, EPrints, DataCite, Dryad and DCAT call them. */
static const char *const given_names[] = {"given",          "givenName",        "given_name",
					  "firstName",      "first_name",       "foaf:givenName",
					  "foaf:firstName", "vcard:given-name", "schema:givenName"};
static const char *const family_names[] = {
	"family",  "familyName",      "family_name",   "lastName",          "last_name",
	"surname", "foaf:familyName", "foaf:lastName", "vcard:family-name", "schema:familyName"};

/* The first of keys under which a map has text; NULL if there is none. */
static const char *find_key(const struct catalog_value *map, const char *const *keys, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const char *text = catalog_value_text(catalog_value_get(map, keys[i]));

		if (text != NULL && *text != '\0')
			return keys[i];
	}
	return NULL;
}

int catalog_reader_person_join(const struct catalog_value *node, struct catalog_value **ret_node)
{
	const struct catalog_value *name = catalog_value_get(node, "name");
	const struct catalog_value *parts =
		catalog_value_type(name) == CATALOG_VALUE_MAP ? name : node;
	const char *family, *given;
	struct catalog_buffer text = {0};
	struct catalog_value *copy;
	int r;

	if (parts == node && catalog_value_text(name) != NULL)
		return -ENOENT;
	family = find_key(parts, family_names, COUNT(family_names));
	if (family == NULL || (parts == node && (catalog_value_get(node, "foaf:name") != NULL ||
						 catalog_value_get(node, "vcard:fn") != NULL ||
						 catalog_value_get(node, "schema:name") != NULL)))
		return -ENOENT;
	copy = catalog_value_clone(node);
	if (copy == NULL)
		return -ENOMEM;
	given = find_key(parts, given_names, COUNT(given_names));
	r = catalog_buffer_print(
		&text, "%s%s%s", catalog_value_text(catalog_value_get(parts, family)),
		given == NULL ? "" : ", ",
		given == NULL ? "" : catalog_value_text(catalog_value_get(parts, given)));
	if (r == 0 && parts == node) {
		catalog_value_free(catalog_value_take(copy, family));
		if (given != NULL)
			catalog_value_free(catalog_value_take(copy, given));
	}
	if (r == 0)
		r = catalog_value_set(
			copy, "name",
			catalog_value_new_string_n((const char *)text.bytes, text.len));
	catalog_buffer_close(&text);
	if (r == 0)
		*ret_node = copy;
	else
		catalog_value_free(copy);
	return r;
}
