#include "catalog/export/make.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"

struct catalog_value *catalog_export_make_pair(struct catalog_export_make *maker, const char *a,
					       const char *a_text, const char *b,
					       const char *b_text)
{
	struct catalog_value *map = catalog_map_check(&maker->error, catalog_value_new_map());

	if (map == NULL)
		return NULL;
	catalog_map_put(&maker->error, map, a, catalog_value_new_string(a_text));
	if (b != NULL)
		catalog_map_put(&maker->error, map, b, catalog_value_new_string(b_text));
	return map;
}

/* Whether text can stand under "@id": an absolute IRI that no prefix changes. */
bool catalog_export_make_is_iri(const char *text)
{
	struct catalog_buffer expanded = {0};
	bool is = text != NULL && catalog_url_check(text) == 0 &&
		  strncmp(text, "dcterms:", 8) != 0 && catalog_iri_expand(text, &expanded) == 0 &&
		  strcmp((const char *)expanded.bytes, text) == 0;

	catalog_buffer_close(&expanded);
	return is;
}

static bool has_namespace(const char *iri, size_t len, const char *namespace)
{
	return strlen(namespace) == len && memcmp(iri, namespace, len) == 0;
}

/* Whether an element of this name would be syntax (Namespaces in XML, 3; RDF 1.1 XML, 5.1). */
static bool is_reserved(const char *iri, size_t split)
{
	static const char rdf[] = "http://www.w3.org/1999/02/22-rdf-syntax-ns#";

	if (strncmp(iri, rdf, strlen(rdf)) != 0)
		return has_namespace(iri, split, "http://www.w3.org/2000/xmlns/");
	return split != strlen(rdf) ||
	       catalog_one_of_words(iri + split, "RDF Description ID about parseType resource li "
						 "nodeID datatype bagID aboutEach aboutEachPrefix");
}

size_t catalog_export_make_split(const char *iri)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_";
	static const char others[] = "0123456789-.";
	size_t len = strlen(iri), begin = len;

	while (begin > 0 &&
	       (strchr(letters, iri[begin - 1]) != NULL || strchr(others, iri[begin - 1]) != NULL))
		begin--;
	while (iri[begin] != '\0' && strchr(letters, iri[begin]) == NULL)
		begin++;
	return begin < len ? begin : 0;
}

/* Whether an authority is absent, or is a host with at most a numeric port. */
static bool has_plain_authority(const char *iri)
{
	const char *at = iri + strcspn(iri, ":");
	size_t digits;

	if (strncmp(at, "://", 3) != 0)
		return true;
	at += 3 + strcspn(at + 3, ":@/?#");
	digits = *at == ':' ? strspn(at + 1, "0123456789") : 0;
	if (digits > 0 && digits <= 5)
		at += 1 + digits;
	return strchr("/?#", *at) != NULL;
}

/* Parsers that use libxml2 reject a whole document for a namespace that is not a valid URI (RFC
 * 3986).  They check it with each "&" still escaped. */
static bool is_namespace(const char *iri, size_t len)
{
	for (size_t i = 0; i < len; i++)
		if (strchr("&[]", iri[i]) != NULL ||
		    (iri[i] == '%' && catalog_url_escape(iri + i, len - i) < 0))
			return false;
	return has_plain_authority(iri);
}

bool catalog_export_make_is_element(const char *iri)
{
	size_t split = catalog_export_make_split(iri);

	return split > 0 && !is_reserved(iri, split) && is_namespace(iri, split);
}

struct catalog_value *catalog_export_make_literal(struct catalog_export_make *maker,
						  const struct catalog_value *value)
{
	return catalog_map_check(&maker->error, catalog_value_clone(value));
}

struct catalog_value *catalog_export_make_each(struct catalog_export_make *maker,
					       const struct catalog_value *list,
					       catalog_export_make_function make)
{
	struct catalog_value *all = catalog_map_check(&maker->error, catalog_value_new_list());

	for (size_t i = 0; all != NULL && i < catalog_value_count(list); i++) {
		struct catalog_value *one = make(maker, catalog_value_at(list, i, NULL));

		if (one != NULL)
			catalog_map_push(&maker->error, all, one);
	}
	return all;
}

static struct catalog_value *make_property(struct catalog_export_make *maker,
					   const struct catalog_export_make_profile *profile,
					   enum catalog_property_type class,
					   const struct catalog_property *property,
					   const struct catalog_value *value)
{
	catalog_export_make_function make = profile->types[property->type];

	for (const struct catalog_export_make_exception *exception = profile->exceptions;
	     exception->property != NULL; exception++)
		if (exception->class == class && strcmp(exception->property, property->name) == 0)
			return exception->make(maker, value);
	if (make == NULL)
		return catalog_export_make_literal(maker, value);
	return property->is_list ? catalog_export_make_each(maker, value, make)
				 : make(maker, value);
}

void catalog_export_make_properties(struct catalog_export_make *maker,
				    const struct catalog_export_make_profile *profile,
				    enum catalog_property_type class,
				    const struct catalog_value *part, struct catalog_value *node)
{
	for (const struct catalog_property_mapping *mapping =
		     catalog_property_table[class].exports[profile->format];
	     mapping->name != NULL && maker->error == 0; mapping++) {
		struct catalog_property_value found;
		struct catalog_value *made;

		maker->error = catalog_property_get(mapping->property, part, &found);
		if (maker->error != 0 || found.value == NULL)
			continue;
		made = make_property(maker, profile, class, mapping->property, found.value);
		if (made != NULL)
			catalog_map_put(&maker->error, node, mapping->name, made);
		catalog_value_free(found.owned);
	}
}
