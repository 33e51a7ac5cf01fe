#include "catalog/export/extra.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"

#define ODRL           "http://www.w3.org/ns/odrl/2/"
#define ODRL_IRI_BYTES 1024

static struct catalog_value *others(struct catalog_export_make *maker,
				    const struct catalog_value *value);

/* A literal: text with a language or a type. */
static struct catalog_value *others_literal(struct catalog_export_make *maker,
					    const struct catalog_value *value)
{
	const struct catalog_value *text = catalog_value_get(value, "@value");
	const char *tag = catalog_value_text(catalog_value_get(value, "@language"));
	const char *type = catalog_value_text(catalog_value_get(value, "@type"));
	struct catalog_buffer iri = {0};
	struct catalog_value *map = NULL;
	bool is_type;

	if (catalog_value_type(text) == CATALOG_VALUE_MAP ||
	    catalog_value_type(text) == CATALOG_VALUE_LIST)
		return NULL;
	map = catalog_map_check(&maker->error, catalog_value_new_map());
	if (map == NULL)
		return NULL;
	catalog_map_put(&maker->error, map, "@value", catalog_value_clone(text));
	is_type = type != NULL && catalog_iri_expand(type, &iri) == 0 &&
		  catalog_url_check((const char *)iri.bytes) == 0;
	if (is_type)
		catalog_map_put(&maker->error, map, "@type", catalog_value_new_string(type));
	else if (tag != NULL && tag[0] != '\0' && strlen(tag) < 36 &&
		 tag[strspn(tag,
			    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-")] ==
			 '\0')
		catalog_map_put(&maker->error, map, "@language", catalog_value_new_string(tag));
	catalog_buffer_close(&iri);
	return map;
}

static void set_types(struct catalog_export_make *maker, struct catalog_value *node,
		      const struct catalog_value *types)
{
	bool is_list = catalog_value_type(types) == CATALOG_VALUE_LIST;
	struct catalog_value *good = catalog_map_check(&maker->error, catalog_value_new_list());

	for (size_t i = 0; good != NULL && i < (is_list ? catalog_value_count(types) : 1); i++) {
		const struct catalog_value *one =
			is_list ? catalog_value_at(types, i, NULL) : types;
		struct catalog_buffer iri = {0};

		if (catalog_value_text(one) != NULL &&
		    catalog_iri_expand(catalog_value_text(one), &iri) == 0 &&
		    catalog_url_check((const char *)iri.bytes) == 0)
			catalog_map_push(&maker->error, good, catalog_value_clone(one));
		catalog_buffer_close(&iri);
	}
	if (catalog_value_count(good) > 0)
		catalog_map_put(&maker->error, node, "@type", good);
	else
		catalog_value_free(good);
}

static bool is_property(const char *name)
{
	struct catalog_buffer iri = {0};
	bool is = name[0] != '@' && strchr(name, ':') != NULL && strncmp(name, "fedcat:", 7) != 0 &&
		  strncmp(name, "dcterms:", 8) != 0 && catalog_iri_expand(name, &iri) == 0 &&
		  catalog_url_check((const char *)iri.bytes) == 0 &&
		  catalog_export_make_split((const char *)iri.bytes) > 0;

	catalog_buffer_close(&iri);
	return is;
}

/* A node: without its name if it says more than that, since others may say something else of it. */
static struct catalog_value *others_node(struct catalog_export_make *maker,
					 const struct catalog_value *value)
{
	const char *id = catalog_value_text(catalog_value_get(value, "@id")), *name;
	struct catalog_value *node;

	if (id != NULL &&
	    catalog_value_count(value) == 1 + (catalog_value_get(value, "@type") != NULL))
		return catalog_export_make_is_iri(id)
			       ? catalog_export_make_pair(maker, "@id", id, NULL, NULL)
			       : NULL;
	node = catalog_map_check(&maker->error, catalog_value_new_map());
	if (node == NULL)
		return NULL;
	if (catalog_export_make_is_iri(id))
		catalog_map_put(&maker->error, node, "owl:sameAs",
				catalog_export_make_pair(maker, "@id", id, NULL, NULL));
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const struct catalog_value *child = catalog_value_at(value, i, &name), *old;
		struct catalog_value *one;

		if (strcmp(name, "@type") == 0) {
			set_types(maker, node, child);
			continue;
		}
		old = catalog_value_get(node, name);
		if (!is_property(name) || old != NULL)
			continue;
		one = others(maker, child);
		if (one != NULL)
			catalog_map_put(&maker->error, node, name, one);
	}
	if (catalog_value_count(node) > 0)
		return node;
	catalog_value_free(node);
	return NULL;
}

/* What a reader of RDF has kept, with names in place of IRIs; NULL if JSON-LD has no place for it.
 */
static struct catalog_value *others(struct catalog_export_make *maker,
				    const struct catalog_value *value)
{
	struct catalog_value *list, *map;

	switch (catalog_value_type(value)) {
	case CATALOG_VALUE_NULL: return NULL;
	case CATALOG_VALUE_BOOL:
	case CATALOG_VALUE_INT:
	case CATALOG_VALUE_DOUBLE:
	case CATALOG_VALUE_STRING: return catalog_export_make_literal(maker, value);
	case CATALOG_VALUE_LIST: return catalog_export_make_each(maker, value, others);
	case CATALOG_VALUE_MAP: break;
	}
	if (catalog_value_get(value, "@value") != NULL)
		return others_literal(maker, value);
	if (catalog_value_get(value, "@list") == NULL)
		return others_node(maker, value);
	list = others(maker, catalog_value_get(value, "@list"));
	if (catalog_value_type(list) != CATALOG_VALUE_LIST) {
		catalog_value_free(list);
		return NULL;
	}
	map = catalog_map_check(&maker->error, catalog_value_new_map());
	if (map == NULL)
		catalog_value_free(list);
	else
		catalog_map_put(&maker->error, map, "@list", list);
	return map;
}

/* What a part has under "extra". */
void catalog_export_extra_add(struct catalog_export_make *maker, const struct catalog_value *part,
			      struct catalog_value *node)
{
	const struct catalog_value *extra = catalog_value_get(part, "extra");
	struct catalog_value *named = NULL;
	const char *name;

	if (catalog_value_type(extra) != CATALOG_VALUE_MAP)
		return;
	if (catalog_iri_compact_tree(extra, &named) < 0) {
		maker->error = -ENOMEM;
		return;
	}
	for (size_t i = 0; i < catalog_value_count(named); i++) {
		const struct catalog_value *child = catalog_value_at(named, i, &name);
		struct catalog_value *one;

		if (strcmp(name, "@type") == 0)
			set_types(maker, node, child);
		if (!is_property(name) || catalog_value_get(node, name) != NULL)
			continue;
		one = others(maker, child);
		if (one != NULL)
			catalog_map_put(&maker->error, node, name, one);
	}
	catalog_value_free(named);
}

/* --- policies ----------------------------------------------------------------------------- */

/* The terms whose text the ODRL context reads as a word of its vocabulary, or as an IRI. */
#define ODRL_WORDS "action conflict leftOperand operator"
#define ODRL_LINKS "assignee assigner inheritFrom profile rightOperandReference target uid"

/* Apply the ODRL context to the value of key.  A policy may be plain JSON, which is evaluated but
 * has no RDF properties: {"action": "sell"} becomes {"odrl:action": {"@id": ".../odrl/2/sell"}}. */
static struct catalog_value *qualify(struct catalog_export_make *maker, const char *key,
				     const struct catalog_value *value)
{
	bool is_list = catalog_value_type(value) == CATALOG_VALUE_LIST;
	bool is_name = catalog_one_of_words(key, "@id id @type type");
	const char *text = catalog_value_text(value), *name = key;
	struct catalog_value *made;
	char iri[ODRL_IRI_BYTES];

	if (text != NULL && (is_name || catalog_one_of_words(key, ODRL_WORDS))) {
		const char *word = strncmp(text, "odrl:", 5) == 0 ? text + 5 : text;

		if (strchr(word, ':') == NULL && (word != text || !catalog_one_of_words(key, "@id id")) &&
		    snprintf(iri, sizeof iri, ODRL "%s", word) < (int)sizeof iri &&
		    catalog_export_make_is_iri(iri))
			text = iri;
		if (is_name)
			return catalog_map_check(&maker->error, catalog_value_new_string(text));
	}
	if (catalog_export_make_is_iri(text) &&
	    catalog_one_of_words(key, ODRL_WORDS " " ODRL_LINKS))
		return catalog_export_make_pair(maker, "@id", text, NULL, NULL);
	if (catalog_value_get(value, "@value") != NULL ||
	    (!is_list && catalog_value_type(value) != CATALOG_VALUE_MAP))
		return catalog_export_make_literal(maker, value);
	made = catalog_map_check(&maker->error,
				 is_list ? catalog_value_new_list() : catalog_value_new_map());
	for (size_t i = 0; made != NULL && i < catalog_value_count(value); i++) {
		const struct catalog_value *child =
			catalog_value_at(value, i, is_list ? NULL : &name);
		const char *prefix = catalog_one_of_words(name, "id type") ? "@"
				     : strcmp(name, "value") == 0          ? "rdf:"
				     : strpbrk(name, "@:") == NULL         ? "odrl:"
									   : "";

		if (is_list)
			catalog_map_push(&maker->error, made, qualify(maker, key, child));
		else if (snprintf(iri, sizeof iri, "%s%s", prefix, name) < (int)sizeof iri)
			catalog_map_put(&maker->error, made, iri, qualify(maker, name, child));
	}
	return made;
}

/* A policy that cannot be written remains as an empty one, so that readers know of it. */
static struct catalog_value *policy(struct catalog_export_make *maker,
				    const struct catalog_value *value)
{
	struct catalog_value *qualified = qualify(maker, "", value), *named = NULL, *node = NULL;

	if (maker->error == 0)
		maker->error = catalog_iri_compact_tree(qualified, &named);
	if (maker->error == 0)
		node = others(maker, named);
	catalog_value_free(qualified);
	catalog_value_free(named);
	return node != NULL ? node
			    : catalog_export_make_pair(maker, "@type", "odrl:Policy", NULL, NULL);
}

struct catalog_value *catalog_export_extra_policies(struct catalog_export_make *maker,
						    const struct catalog_value *list)
{
	return catalog_export_make_each(maker, list, policy);
}

struct catalog_value *catalog_export_extra_one_policy(struct catalog_export_make *maker,
						      const struct catalog_value *list)
{
	struct catalog_value *all = catalog_export_extra_policies(maker, list);

	if (catalog_value_count(all) < 2)
		return all;
	return catalog_map_check(&maker->error, catalog_map_of("odrl:inheritFrom", all));
}
