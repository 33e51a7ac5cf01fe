#include "catalog/export/extra.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/iri.h"
#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/url.h"

#define ODRL           "http://www.w3.org/ns/odrl/2/"
#define OMITTED_RULES  "urn:fedcat:omittedRules"
#define ODRL_IRI_BYTES 1024
#define LIST_COUNT_MAX 1000 /* of an ordered list */
/* RDF/XML needs two levels for each node and each element of a list, and libxml2 accepts 256. */
#define XML_NESTING_MAX 110
#define LETTERS         "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

struct conversion {
	struct catalog_export_make *maker;
	size_t nesting;
	size_t losses; /* values that were left out */
	bool is_in_policy, is_in_permission;
	bool omits_rules; /* of the current policy */
};

static struct catalog_value *convert(struct conversion *conversion,
				     const struct catalog_value *value);

static struct catalog_value *lose(struct conversion *conversion)
{
	conversion->losses++;
	return NULL;
}

/* --- names -------------------------------------------------------------------------------- */

/* The text of a string without a NUL, else NULL. */
static const char *whole_text(const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	return text != NULL && strlen(text) == catalog_value_text_len(value) ? text : NULL;
}

/* The syntax that Turtle and xml:lang share. */
static bool is_language(const char *tag)
{
	if (tag == NULL || strlen(tag) > 35)
		return false;
	for (size_t len = strspn(tag, LETTERS); len >= 1 && len <= 8;
	     len = strspn(tag, LETTERS "0123456789")) {
		if (tag[len] != '-')
			return tag[len] == '\0';
		tag += len + 1;
	}
	return false;
}

enum place { ANYWHERE, XML_ELEMENT };

static bool is_absolute(const char *name, enum place place)
{
	struct catalog_buffer iri = {0};
	bool is = name != NULL && catalog_iri_expand(name, &iri) == 0 &&
		  catalog_url_check((const char *)iri.bytes) == 0 &&
		  (place == ANYWHERE || catalog_export_make_is_element((const char *)iri.bytes));

	catalog_buffer_close(&iri);
	return is;
}

static bool is_property(const struct conversion *conversion, const char *name)
{
	return strchr(name, ':') != NULL && strncmp(name, "fedcat:", 7) != 0 &&
	       strncmp(name, "dcterms:", 8) != 0 &&
	       is_absolute(name, conversion->maker->item->is_for_xml ? XML_ELEMENT : ANYWHERE);
}

/* --- values ------------------------------------------------------------------------------- */

static bool is_scalar(const struct catalog_value *value)
{
	enum catalog_value_type type = catalog_value_type(value);

	return type != CATALOG_VALUE_NULL && type != CATALOG_VALUE_LIST &&
	       type != CATALOG_VALUE_MAP;
}

/* A text keeps its meaning without an invalid language, so that is no loss. */
static struct catalog_value *convert_literal(struct conversion *conversion,
					     const struct catalog_value *value)
{
	const struct catalog_value *content = catalog_value_get(value, "@value");
	const char *tag = whole_text(catalog_value_get(value, "@language"));
	const char *type = whole_text(catalog_value_get(value, "@type"));
	struct catalog_value *literal;

	if (!is_scalar(content))
		return lose(conversion);
	literal = catalog_map_of("@value", catalog_value_clone(content));
	if (is_absolute(type, ANYWHERE) &&
	    !catalog_one_of_words(type, "rdf:langString rdf:dirLangString"))
		catalog_map_text(&literal, "@type", type);
	else if (catalog_value_text(content) != NULL && is_language(tag))
		catalog_map_text(&literal, "@language", tag);
	else if (catalog_value_get(value, "@type") != NULL)
		conversion->losses++;
	return catalog_map_check(&conversion->maker->error, literal);
}

typedef struct catalog_value *converter(struct conversion *conversion,
					const struct catalog_value *value);

/* Convert one value or a list of them to a list, which contains no further list. */
static struct catalog_value *convert_each(struct conversion *conversion,
					  const struct catalog_value *values, converter *function)
{
	bool is_list = catalog_value_type(values) == CATALOG_VALUE_LIST;
	int *error = &conversion->maker->error;
	struct catalog_value *all = catalog_map_check(error, catalog_value_new_list());

	for (size_t i = 0; all != NULL && i < (is_list ? catalog_value_count(values) : 1); i++) {
		struct catalog_value *one =
			function(conversion, is_list ? catalog_value_at(values, i, NULL) : values);

		if (one != NULL)
			catalog_map_push(error, all, one);
	}
	return all;
}

static struct catalog_value *convert_list(struct conversion *conversion,
					  const struct catalog_value *list)
{
	size_t count = catalog_value_count(list);
	struct catalog_value *all;

	if (catalog_value_type(list) != CATALOG_VALUE_LIST || count > LIST_COUNT_MAX ||
	    (conversion->maker->item->is_for_xml &&
	     conversion->nesting + count + CATALOG_VALUE_DEPTH_MAX > XML_NESTING_MAX))
		return lose(conversion);
	conversion->nesting += count;
	all = convert_each(conversion, list, convert);
	conversion->nesting -= count;
	return catalog_map_check(&conversion->maker->error, catalog_map_of("@list", all));
}

static struct catalog_value *convert_type(struct conversion *conversion,
					  const struct catalog_value *type)
{
	return is_absolute(whole_text(type), ANYWHERE)
		       ? catalog_export_make_literal(conversion->maker, type)
		       : lose(conversion);
}

/* Leaving out a whole permission only makes the terms stricter, so it does not count as a loss. */
static struct catalog_value *convert_permission(struct conversion *conversion,
						const struct catalog_value *value)
{
	struct conversion inner = {conversion->maker, conversion->nesting,
				   .is_in_permission = true};
	struct catalog_value *permission = convert(&inner, value);

	if (inner.losses == 0 && !conversion->maker->omits_permissions)
		return permission;
	catalog_value_free(permission);
	conversion->omits_rules = true;
	return NULL;
}

/* Add a parent that no reader can resolve to the parents of a policy. */
static void mark_incomplete(struct catalog_export_make *maker, struct catalog_value *policy)
{
	struct catalog_value *old = catalog_value_take(policy, "odrl:inheritFrom");
	bool is_list = catalog_value_type(old) == CATALOG_VALUE_LIST;
	struct catalog_value *parents = is_list ? old : catalog_value_new_list();

	if (old != NULL && !is_list)
		catalog_map_push(&maker->error, parents, old);
	catalog_map_push(&maker->error, parents,
			 catalog_export_make_pair(maker, "@id", OMITTED_RULES, NULL, NULL));
	catalog_map_put(&maker->error, policy, "odrl:inheritFrom", parents);
}

/* A policy always remains, so that readers know of it. */
static struct catalog_value *convert_policy(struct conversion *conversion,
					    const struct catalog_value *value)
{
	struct catalog_export_make *maker = conversion->maker;
	struct conversion inner = {maker, conversion->nesting, .is_in_policy = true};
	struct catalog_value *policy = convert(&inner, value);
	bool is_incomplete =
		inner.omits_rules || (policy == NULL && catalog_value_count(value) > 0) ||
		(maker->omits_permissions && catalog_value_get(policy, "odrl:prohibition") != NULL);

	if (policy == NULL || (is_incomplete && catalog_value_get(policy, "@list") != NULL)) {
		catalog_value_free(policy);
		policy = catalog_export_make_pair(maker, "@type", "odrl:Policy", NULL, NULL);
	}
	if (is_incomplete)
		mark_incomplete(maker, policy);
	return policy;
}

static converter *converter_of(const char *name)
{
	if (strcmp(name, "odrl:hasPolicy") == 0)
		return convert_policy;
	return strcmp(name, "odrl:permission") == 0 ? convert_permission : convert;
}

static bool may_restrict(const struct conversion *conversion, const char *name)
{
	return strncmp(name, "odrl:", 5) == 0 || strncmp(name, ODRL, strlen(ODRL)) == 0 ||
	       (conversion->is_in_policy && name[0] == '@');
}

/* Add the properties of a map that node does not have yet, and replace its types. */
static void add_properties(struct conversion *conversion, const struct catalog_value *map,
			   struct catalog_value *node)
{
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const char *name;
		const struct catalog_value *child = catalog_value_at(map, i, &name);
		converter *function = converter_of(name);
		struct catalog_value *values = NULL;
		size_t losses = conversion->losses;

		if (strcmp(name, "@type") == 0)
			values = convert_each(conversion, child, convert_type);
		else if (is_property(conversion, name) && catalog_value_get(node, name) == NULL)
			values = catalog_value_type(child) == CATALOG_VALUE_LIST
					 ? convert_each(conversion, child, function)
					 : function(conversion, child);
		else if (!catalog_one_of_words(name, "@id @context"))
			conversion->losses++;
		if (strcmp(name, "odrl:assigner") == 0) /* it does not narrow a rule */
			conversion->losses = losses;
		if (conversion->losses > losses && !conversion->is_in_permission &&
		    may_restrict(conversion, name))
			conversion->omits_rules = conversion->maker->omits_permissions = true;
		if (is_scalar(values) || catalog_value_count(values) > 0)
			catalog_map_put(&conversion->maker->error, node, name, values);
		else
			catalog_value_free(values);
	}
}

static struct catalog_value *convert_node(struct conversion *conversion,
					  const struct catalog_value *value)
{
	struct catalog_export_make *maker = conversion->maker;
	const char *id = whole_text(catalog_value_get(value, "@id"));
	struct catalog_value *node, *reference = NULL;

	if (catalog_export_make_is_iri(id))
		reference = catalog_export_make_pair(maker, "@id", id, NULL, NULL);
	if (catalog_value_get(value, "@id") != NULL &&
	    catalog_value_count(value) == 1 + (catalog_value_get(value, "@type") != NULL))
		return reference != NULL ? reference : lose(conversion);
	node = catalog_map_check(&maker->error, reference != NULL
							? catalog_map_of("owl:sameAs", reference)
							: catalog_value_new_map());
	if (node != NULL)
		add_properties(conversion, value, node);
	if (catalog_value_count(node) > 0)
		return node;
	catalog_value_free(node);
	return lose(conversion);
}

/* Convert one value whose names are compact.  Returns NULL if it is left out. */
static struct catalog_value *convert(struct conversion *conversion,
				     const struct catalog_value *value)
{
	if (is_scalar(value))
		return catalog_export_make_literal(conversion->maker, value);
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return lose(conversion);
	if (catalog_value_get(value, "@value") != NULL)
		return convert_literal(conversion, value);
	if (catalog_value_get(value, "@list") != NULL)
		return convert_list(conversion, catalog_value_get(value, "@list"));
	return convert_node(conversion, value);
}

static size_t count_leaves(const struct catalog_value *value)
{
	size_t count = catalog_value_count(value) == 0;

	for (size_t i = 0; i < catalog_value_count(value); i++)
		count += count_leaves(catalog_value_at(value, i, NULL));
	return count;
}

/* Copy value, which was made from original, with compact names.  Where a map spells one property in
 * two ways, only one of the values remains, and the other may have been a restriction. */
static struct catalog_value *compact(struct catalog_export_make *maker,
				     const struct catalog_value *value,
				     const struct catalog_value *original)
{
	struct catalog_value *named = NULL;

	if (maker->error == 0)
		maker->error = catalog_iri_compact_tree(value, &named);
	if (original != NULL && count_leaves(named) < count_leaves(original))
		maker->omits_permissions = true;
	return named;
}

void catalog_export_extra_add(struct catalog_export_make *maker, const struct catalog_value *part,
			      struct catalog_value *node)
{
	const struct catalog_value *extra = catalog_value_get(part, "extra");
	struct catalog_value *named;
	bool has_policy;

	if (catalog_value_type(extra) != CATALOG_VALUE_MAP)
		return;
	has_policy = catalog_value_get(extra, "odrl:hasPolicy") != NULL ||
		     catalog_value_get(extra, ODRL "hasPolicy") != NULL;
	named = compact(maker, extra, has_policy ? extra : NULL);
	add_properties(&(struct conversion){.maker = maker}, named, node);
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

		if (strchr(word, ':') == NULL &&
		    (word != text || !catalog_one_of_words(key, "@id id")) &&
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

static struct catalog_value *policy(struct catalog_export_make *maker,
				    const struct catalog_value *value)
{
	struct catalog_value *qualified = qualify(maker, "", value);
	struct catalog_value *named = compact(maker, qualified, value);
	struct catalog_value *node = convert_policy(&(struct conversion){.maker = maker}, named);

	catalog_value_free(qualified);
	catalog_value_free(named);
	return node;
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
