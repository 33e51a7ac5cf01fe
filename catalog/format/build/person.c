#include "catalog/format/build/person.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/buffer.h"
#include "catalog/base/count.h"
#include "catalog/format/build/build.h"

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

/* A name without its prefix or namespace. */
static const char *local_name(const char *name)
{
	const char *local = name;

	for (; *name != '\0'; name++)
		if (*name == ':' || *name == '/' || *name == '#')
			local = name + 1;
	return local;
}

/* The text under one of keys, in any namespace: stored listings have full IRIs. */
static const char *find_text(const struct catalog_value *map, const char *const *keys, size_t count)
{
	if (catalog_value_type(map) != CATALOG_VALUE_MAP)
		return NULL;
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const char *key, *text;
		const struct catalog_value *value = catalog_value_at(map, i, &key);

		if (catalog_value_get(value, "@value") != NULL)
			value = catalog_value_get(value, "@value");
		text = catalog_value_text(value);
		key = local_name(key);
		for (size_t k = 0; k < count && text != NULL && *text != '\0'; k++)
			if (strcmp(key, local_name(keys[k])) == 0)
				return text;
	}
	return NULL;
}

bool catalog_reader_person_read(const struct catalog_value *node,
				struct catalog_reader_person *ret_person)
{
	static const char *const particles[] = {"non-dropping-particle", "dropping-particle"};
	static const char *const suffixes[] = {"suffix", "name-suffix"};
	static const char *const name_types[] = {CATALOG_READER_PERSON_KEY};
	const struct catalog_value *classes = catalog_value_get(node, "@type");
	const char *type = find_text(node, name_types, COUNT(name_types));

	*ret_person = (struct catalog_reader_person){
		.given = find_text(node, given_names, COUNT(given_names)),
		.particle = find_text(node, particles, COUNT(particles)),
		.family = find_text(node, family_names, COUNT(family_names)),
		.suffix = find_text(node, suffixes, COUNT(suffixes)),
		.is_organisation = type != NULL && strcmp(type, "Organizational") == 0,
	};
	if (ret_person->is_organisation)
		return false;
	for (size_t i = 0; i < catalog_reader_build_count(classes); i++) {
		const char *class = catalog_value_text(catalog_reader_build_at(classes, i));

		if (class != NULL && strcmp(local_name(class), "Person") == 0)
			return true;
	}
	return ret_person->family != NULL ||
	       (type != NULL && strcmp(type, CATALOG_READER_PERSON_VALUE) == 0);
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
