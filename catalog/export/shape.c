/* Each node is rebuilt property by property.  A reference to a resource with an IRI carries no
 * third-party statements: only its class and, if the class requires one, a name derived from the
 * IRI.  All listings that refer to the resource therefore describe it identically. */
#include "catalog/export/shape.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/export/authority.h"
#include "catalog/export/ckan_part.h"
#include "catalog/export/label.h"
#include "catalog/export/make.h"
#include "catalog/export/xml.h"
#include "catalog/format/build/build.h"
#include "catalog/base/utf8.h"

#define ODRL_RULES "odrl:permission odrl:prohibition odrl:obligation odrl:constraint"

enum kind {
	TEXT, /* a literal, typed if the rule has a type */
	NODE, /* a node of the rule's class */
	LINK, /* an IRI */
};

enum often {
	MANY,
	ONCE,
	ONE_NODE, /* one node with all texts: the same statement in several languages */
};

struct rule {
	const char *property;
	enum kind kind;
	const char *what; /* class or type; NULL: any */
	enum often often;
	enum catalog_export_authority table; /* maps labels to codes */
};

/* Sorted by property, for a binary search. */
static const struct rule rules[] = {
	{"adms:identifier", NODE, "adms:Identifier", MANY, 0},
	{"adms:sample", NODE, "dcat:Distribution", MANY, 0},
	{"adms:status", NODE, "skos:Concept", ONCE, 0},
	{"adms:versionNotes", TEXT, NULL, MANY, 0},
	{"dcat:accessService", NODE, "dcat:DataService", MANY, 0},
	{"dcat:accessURL", LINK, NULL, MANY, 0},
	{"dcat:bbox", TEXT, NULL, ONCE, 0},
	{"dcat:byteSize", TEXT, "xsd:nonNegativeInteger", ONCE, 0},
	{"dcat:centroid", TEXT, NULL, ONCE, 0},
	{"dcat:compressFormat", NODE, "dct:MediaType", ONCE, 0},
	{"dcat:contactPoint", NODE, "vcard:Kind", MANY, 0},
	{"dcat:distribution", NODE, "dcat:Distribution", MANY, 0},
	{"dcat:downloadURL", LINK, NULL, MANY, 0},
	{"dcat:endDate", TEXT, NULL, ONCE, 0},
	{"dcat:endpointDescription", LINK, NULL, MANY, 0},
	{"dcat:endpointURL", LINK, NULL, MANY, 0},
	{"dcat:hadRole", NODE, "dcat:Role", MANY, 0},
	{"dcat:keyword", TEXT, NULL, MANY, 0},
	{"dcat:landingPage", NODE, "foaf:Document", MANY, 0},
	{"dcat:mediaType", NODE, "dct:MediaType", ONCE, 0},
	{"dcat:packageFormat", NODE, "dct:MediaType", ONCE, 0},
	{"dcat:qualifiedRelation", NODE, "dcat:Relationship", MANY, 0},
	{"dcat:spatialResolutionInMeters", TEXT, "xsd:decimal", ONCE, 0},
	{"dcat:startDate", TEXT, NULL, ONCE, 0},
	{"dcat:temporalResolution", TEXT, "xsd:duration", ONCE, 0},
	{"dcat:theme", NODE, "skos:Concept", MANY, CATALOG_EXPORT_AUTHORITY_DATA_THEME},
	{"dcat:version", TEXT, NULL, ONCE, 0},
	{"dcatap:applicableLegislation", NODE, "http://data.europa.eu/eli/ontology#LegalResource",
	 MANY, 0},
	{"dcatap:availability", NODE, "skos:Concept", ONCE, 0},
	{"dct:accessRights", NODE, "dct:RightsStatement", ONCE,
	 CATALOG_EXPORT_AUTHORITY_ACCESS_RIGHT},
	{"dct:accrualPeriodicity", NODE, "dct:Frequency", ONCE, CATALOG_EXPORT_AUTHORITY_FREQUENCY},
	{"dct:conformsTo", NODE, "dct:Standard", MANY, 0},
	{"dct:creator", NODE, "foaf:Agent", MANY, 0},
	{"dct:description", TEXT, NULL, MANY, 0},
	{"dct:format", NODE, "dct:MediaTypeOrExtent", ONCE, CATALOG_EXPORT_AUTHORITY_FILE_TYPE},
	{"dct:identifier", TEXT, NULL, MANY, 0},
	{"dct:isReferencedBy", NODE, NULL, MANY, 0},
	{"dct:issued", TEXT, NULL, ONCE, 0},
	{"dct:language", NODE, "dct:LinguisticSystem", MANY, CATALOG_EXPORT_AUTHORITY_LANGUAGE},
	{"dct:license", NODE, "dct:LicenseDocument", ONCE, CATALOG_EXPORT_AUTHORITY_LICENCE},
	{"dct:modified", TEXT, NULL, ONCE, 0},
	{"dct:provenance", NODE, "dct:ProvenanceStatement", ONE_NODE, 0},
	{"dct:publisher", NODE, "foaf:Agent", ONCE, 0},
	{"dct:relation", NODE, NULL, MANY, 0},
	{"dct:rights", NODE, "dct:RightsStatement", ONE_NODE, 0},
	{"dct:spatial", NODE, "dct:Location", MANY, 0},
	{"dct:temporal", NODE, "dct:PeriodOfTime", MANY, 0},
	{"dct:title", TEXT, NULL, MANY, 0},
	{"dct:type", NODE, "skos:Concept", ONCE, 0},
	{"foaf:homepage", NODE, "foaf:Document", ONCE, 0},
	{"foaf:name", TEXT, NULL, MANY, 0},
	{"foaf:page", NODE, "foaf:Document", MANY, 0},
	{"geosparql:hasGeometry", NODE, "geosparql:Geometry", ONCE, 0},
	{"http://www.w3.org/2006/time#hasBeginning", NODE, "http://www.w3.org/2006/time#Instant",
	 ONCE, 0},
	{"http://www.w3.org/2006/time#hasEnd", NODE, "http://www.w3.org/2006/time#Instant", ONCE,
	 0},
	{"odrl:hasPolicy", NODE, "odrl:Policy", MANY, 0},
	{"odrl:inheritFrom", NODE, "odrl:Policy", MANY, 0},
	{"prov:qualifiedAttribution", NODE, "prov:Attribution", MANY, 0},
	{"prov:wasGeneratedBy", NODE, "prov:Activity", MANY, 0},
	{"skos:notation", TEXT, NULL, ONCE, 0},
	{"skos:prefLabel", TEXT, NULL, MANY, 0},
	{"spdx:algorithm", NODE, "spdx:ChecksumAlgorithm", ONCE, 0},
	{"spdx:checksum", NODE, "spdx:Checksum", ONCE, 0},
	{"spdx:checksumValue", TEXT, "xsd:hexBinary", ONCE, 0},
};

/* Omitted properties: those whose value is or needs a separate dataset, and locn:geometry.  DCAT-AP
 * requires a node there, but ckanext-dcat expects text and aborts the whole harvest on a node. */
static const char *const left_out[] = {
	"dcat:dataset", "dcat:hasVersion", "dcat:inSeries", "dcat:servesDataset",
	"dct:source",   "fedcat:service",  "locn:geometry",
};

/* Required properties by class.  A missing name is derived from other properties; a node that lacks
 * any other required property is dropped. */
static const struct {
	const char *class, *property;
	bool is_name;
} musts[] = {
	{"adms:Identifier", "skos:notation", true},
	{"dcat:Catalog", "dct:title", false},
	{"dcat:CatalogRecord", "foaf:primaryTopic", false},
	{"dcat:CatalogRecord", "dct:modified", false},
	{"dcat:DataService", "dcat:endpointURL", false},
	{"dcat:DataService", "dct:title", true},
	{"dcat:Dataset", "dct:title", false},
	{"dcat:DatasetSeries", "dct:title", false},
	{"dcat:Distribution", "dcat:accessURL", false},
	{"dcat:Relationship", "dct:relation", false},
	{"dcat:Relationship", "dcat:hadRole", false},
	{"foaf:Agent", "foaf:name", true},
	{"skos:Concept", "skos:prefLabel", true},
	{"skos:ConceptScheme", "dct:title", true},
	{"spdx:Checksum", "spdx:algorithm", false},
	{"spdx:Checksum", "spdx:checksumValue", false},
};

/* Properties that can supply a node's name, in order of preference. */
static const char *const names[] = {
	"foaf:name",      "skos:prefLabel", "rdfs:label",     "vcard:fn",         "dct:title",
	"schema:name",    "skos:notation",  "dct:identifier", "foaf:mbox",        "foaf:homepage",
	"vcard:hasEmail", "owl:sameAs",     "dct:type",       "dcat:endpointURL",
};

static int compare_rule(const void *property, const void *rule)
{
	return strcmp(property, ((const struct rule *)rule)->property);
}

/* --- text ------------------------------------------------------------------------------- */

/* Whether text is valid for an XML Schema type that the shapes require. */
static bool is_of_type(const char *text, const char *type)
{
	size_t len = strlen(text), digits = strspn(text, "0123456789");

	if (strcmp(type, "xsd:hexBinary") == 0)
		return len > 0 && len % 2 == 0 &&
		       text[strspn(text, "0123456789abcdefABCDEF")] == '\0';
	if (strcmp(type, "xsd:nonNegativeInteger") == 0)
		return digits > 0 && text[digits] == '\0';
	return strcmp(type, "xsd:decimal") == 0 ? catalog_property_is_decimal(text)
						: catalog_property_is_duration(text);
}

static bool is_literal(const struct catalog_value *value)
{
	return catalog_value_type(value) != CATALOG_VALUE_MAP ||
	       catalog_value_get(value, "@value") != NULL;
}

/* Copy a literal without the characters that cannot be serialised.  If type is not NULL, the copy
 * has that type. */
static struct catalog_value *make_literal(struct catalog_export_make *maker,
					  const struct catalog_value *value, const char *type)
{
	const struct catalog_value *content = catalog_value_type(value) == CATALOG_VALUE_MAP
						      ? catalog_value_get(value, "@value")
						      : value;
	struct catalog_value *text, *made;
	char room[32];

	if (type != NULL) {
		const char *plain = catalog_reader_build_text(content, room);

		return plain != NULL && is_of_type(plain, type)
			       ? catalog_export_make_pair(maker, "@value", plain, "@type", type)
			       : NULL;
	}
	if (catalog_value_text(content) == NULL)
		return catalog_export_make_literal(maker, value);
	text = catalog_export_xml_clean(catalog_value_text(content),
					catalog_value_text_len(content));
	text = catalog_map_check(&maker->error, text);
	if (value == content || text == NULL)
		return text;
	made = catalog_map_check(&maker->error, catalog_value_clone(value));
	if (made == NULL)
		catalog_value_free(text);
	else
		catalog_map_put(&maker->error, made, "@value", text);
	return made;
}

/* --- nodes ------------------------------------------------------------------------------ */

static struct catalog_value *make_node(struct catalog_export_make *maker,
				       const struct catalog_value *node, const char *class);

static const char *name_property(const char *class)
{
	for (size_t i = 0; class != NULL && i < COUNT(musts); i++)
		if (musts[i].is_name && strcmp(musts[i].class, class) == 0)
			return musts[i].property;
	return NULL;
}

static void add_type(struct catalog_export_make *maker, struct catalog_value *types,
		     const char *type)
{
	for (size_t i = 0; i < catalog_value_count(types); i++)
		if (strcmp(catalog_value_text(catalog_value_at(types, i, NULL)), type) == 0)
			return;
	if (types != NULL)
		catalog_map_push(&maker->error, types, catalog_value_new_string(type));
}

static struct catalog_value *new_of_class(struct catalog_export_make *maker, const char *class)
{
	struct catalog_value *node = catalog_map_check(&maker->error, catalog_value_new_map());
	struct catalog_value *types;

	if (node == NULL || class == NULL)
		return node;
	types = catalog_map_check(&maker->error, catalog_value_new_list());
	add_type(maker, types, class);
	catalog_map_put(&maker->error, node, "@type", types);
	return node;
}

/* Whether a class requires properties other than a name. */
static bool wants_more(const char *class)
{
	for (size_t i = 0; class != NULL && i < COUNT(musts); i++)
		if (!musts[i].is_name && strcmp(musts[i].class, class) == 0)
			return true;
	return false;
}

/* Make a reference to an IRI, with its class and a name if required.  Returns NULL if the class
 * requires other properties. */
static struct catalog_value *make_pointer(struct catalog_export_make *maker, const char *iri,
					  const char *class)
{
	const char *property = name_property(class);
	struct catalog_value *node = wants_more(class) ? NULL : new_of_class(maker, class);
	char name[CATALOG_CONCEPT_NAME_BYTES];
	const char *title = NULL;

	if (node == NULL)
		return NULL;
	catalog_map_put(&maker->error, node, "@id", catalog_value_new_string(iri));
	if (property != NULL)
		catalog_map_put(&maker->error, node, property,
				catalog_value_new_string(
					catalog_concept_name(iri, name) == 0 ? name : iri));
	/* ckanext-dcat uses the title to find the licence that CKAN displays. */
	if (class != NULL && strcmp(class, "dct:LicenseDocument") == 0)
		title = catalog_export_ckan_part_licence_title(iri);
	if (title != NULL)
		catalog_map_put(&maker->error, node, "dct:title", catalog_value_new_string(title));
	return node;
}

/* Make a reference to the authority code for a label, or else a node with that label. */
static struct catalog_value *make_of_words(struct catalog_export_make *maker,
					   const struct rule *rule,
					   const struct catalog_value *value)
{
	const char *property = name_property(rule->what);
	char iri[CATALOG_EXPORT_AUTHORITY_IRI_BYTES], room[32];
	const char *text = catalog_reader_build_text(value, room);
	struct catalog_value *literal, *node;

	if (text == NULL || strcmp(text, "") == 0)
		return NULL;
	if (catalog_export_authority_find(rule->table, text, iri) == 0)
		return make_pointer(maker, iri, rule->what);
	literal = make_literal(maker, value, NULL);
	node = literal != NULL ? new_of_class(maker, rule->what) : NULL;
	if (node == NULL)
		catalog_value_free(literal);
	else
		catalog_map_put(&maker->error, node, property != NULL ? property : "rdfs:label",
				literal);
	return node;
}

static struct catalog_value *make_one(struct catalog_export_make *maker, const struct rule *rule,
				      const struct catalog_value *value);

/* Make {"@list": ...}. */
static struct catalog_value *make_list(struct catalog_export_make *maker,
				       const struct catalog_value *list)
{
	struct catalog_value *made, *all, *one;

	made = catalog_map_check(&maker->error, catalog_value_new_map());
	all = made != NULL ? catalog_map_check(&maker->error, catalog_value_new_list()) : NULL;
	for (size_t i = 0; i < catalog_value_count(list) && all != NULL; i++) {
		one = make_one(maker, NULL, catalog_value_at(list, i, NULL));
		if (one != NULL)
			catalog_map_push(&maker->error, all, one);
	}
	if (made != NULL)
		catalog_map_put(&maker->error, made, "@list", all);
	return made;
}

/* Convert one value to satisfy a rule.  Returns NULL if that is impossible. */
static struct catalog_value *make_one(struct catalog_export_make *maker, const struct rule *rule,
				      const struct catalog_value *value)
{
	const char *iri = catalog_value_text(catalog_value_get(value, "@id"));

	if (catalog_value_get(value, "@list") != NULL)
		return rule == NULL ? make_list(maker, catalog_value_get(value, "@list")) : NULL;
	if (is_literal(value)) {
		if (rule == NULL || rule->kind == TEXT)
			return make_literal(maker, value, rule != NULL ? rule->what : NULL);
		return rule->kind == NODE ? make_of_words(maker, rule, value) : NULL;
	}
	if (rule != NULL && (rule->kind == TEXT || (rule->kind == LINK && iri == NULL)))
		return NULL;
	if (iri != NULL && catalog_value_count(value) == 1)
		return make_pointer(maker, iri, rule != NULL ? rule->what : NULL);
	return make_node(maker, value, rule != NULL ? rule->what : NULL);
}

/* Append to made one node whose labels are all the literals in values. */
static void join_texts(struct catalog_export_make *maker, const struct rule *rule,
		       const struct catalog_value *values, struct catalog_value *made)
{
	struct catalog_value *texts = catalog_map_check(&maker->error, catalog_value_new_list());
	struct catalog_value *node;

	for (size_t i = 0; texts != NULL && i < catalog_reader_build_count(values); i++) {
		const struct catalog_value *one = catalog_reader_build_at(values, i);

		if (is_literal(one))
			catalog_map_push(&maker->error, texts, make_literal(maker, one, NULL));
	}
	node = catalog_value_count(texts) > 0 ? new_of_class(maker, rule->what) : NULL;
	if (node == NULL) {
		catalog_value_free(texts);
		return;
	}
	catalog_map_put(&maker->error, node, "rdfs:label", texts);
	catalog_map_push(&maker->error, made, node);
}

static struct catalog_value *make_property(struct catalog_export_make *maker, const char *name,
					   const struct catalog_value *values)
{
	const struct rule *rule =
		maker->is_in_rule ? NULL
				  : bsearch(name, rules, COUNT(rules), sizeof *rules, compare_rule);
	enum often often = rule != NULL ? rule->often : MANY;
	struct catalog_value *all = catalog_map_check(&maker->error, catalog_value_new_list()),
			     *one;

	if (all == NULL)
		return NULL;
	if (often == ONE_NODE)
		join_texts(maker, rule, values, all);
	for (size_t i = 0; i < catalog_reader_build_count(values) && maker->error == 0; i++) {
		const struct catalog_value *value = catalog_reader_build_at(values, i);

		if ((often == ONE_NODE && is_literal(value)) ||
		    (often == ONCE && catalog_value_count(all) > 0) ||
		    catalog_value_type(value) == CATALOG_VALUE_NULL ||
		    catalog_value_type(value) == CATALOG_VALUE_LIST)
			continue;
		one = make_one(maker, rule, value);
		if (one != NULL)
			catalog_map_push(&maker->error, all, one);
	}
	/* We own the list, so the cast is safe. */
	for (size_t i = 0; i < catalog_value_count(all) && maker->error == 0; i++)
		maker->error = catalog_export_label_name(
			maker->label, name,
			(struct catalog_value *)(uintptr_t)catalog_value_at(all, i, NULL));
	if (catalog_value_count(all) > 1)
		return all;
	one = catalog_value_count(all) == 1
		      ? catalog_export_make_literal(maker, catalog_value_first(all))
		      : NULL;
	catalog_value_free(all);
	return one;
}

/* The node's declared types, except misleading ones: those that would make it a second dataset, or
 * an instance of a class whose required properties it may lack. */
static struct catalog_value *make_types(struct catalog_export_make *maker,
					const struct catalog_value *said, const char *class)
{
	bool is_dataset = class != NULL && strcmp(class, "dcat:Dataset") == 0;
	struct catalog_value *types = catalog_map_check(&maker->error, catalog_value_new_list());

	if (class != NULL)
		add_type(maker, types, class);
	if (is_dataset) /* the class of a record's primary topic */
		add_type(maker, types, "dcat:Resource");
	for (size_t i = 0; i < catalog_reader_build_count(said); i++) {
		const char *type = catalog_value_text(catalog_reader_build_at(said, i));
		bool is_shaped = false;

		for (size_t k = 0; type != NULL && k < COUNT(musts); k++)
			is_shaped = is_shaped || strcmp(musts[k].class, type) == 0;
		if (type != NULL &&
		    (!is_shaped || (is_dataset && strcmp(type, "dcat:DatasetSeries") == 0)) &&
		    (is_dataset || strcmp(type, "schema:Dataset") != 0))
			add_type(maker, types, type);
	}
	return types;
}

/* Set the name that the node's class requires from the first property that supplies one. */
static bool add_name(struct catalog_export_make *maker, const char *property,
		     struct catalog_value *node)
{
	char room[32];

	for (size_t i = 0; i < COUNT(names); i++) {
		const struct catalog_value *value = catalog_value_get(node, names[i]);
		const char *text =
			catalog_reader_build_count(value) > 0
				? catalog_reader_build_text(catalog_reader_build_at(value, 0), room)
				: NULL;

		if (text == NULL)
			continue;
		if (is_literal(catalog_reader_build_at(value, 0)))
			catalog_map_put(
				&maker->error, node, property,
				catalog_value_clone(strcmp(property, "skos:notation") == 0
							    ? catalog_reader_build_at(value, 0)
							    : value));
		else
			catalog_map_put(&maker->error, node, property,
					catalog_value_new_string(text));
		return true;
	}
	return false;
}

static bool has_all(struct catalog_export_make *maker, const char *class,
		    struct catalog_value *node)
{
	bool has = true;

	for (size_t i = 0; class != NULL && i < COUNT(musts) && has; i++)
		if (strcmp(musts[i].class, class) == 0 &&
		    catalog_value_get(node, musts[i].property) == NULL)
			has = musts[i].is_name && add_name(maker, musts[i].property, node);
	return has;
}

static struct catalog_value *make_node(struct catalog_export_make *maker,
				       const struct catalog_value *node, const char *class)
{
	struct catalog_value *made = catalog_map_check(&maker->error, catalog_value_new_map()),
			     *one;
	const bool is_in_rule = maker->is_in_rule;
	const char *name;

	for (size_t i = 0; made != NULL && i < catalog_value_count(node) && maker->error == 0;
	     i++) {
		const struct catalog_value *value = catalog_value_at(node, i, &name);

		if (strcmp(name, "@id") == 0)
			catalog_map_put(&maker->error, made, name, catalog_value_clone(value));
		if (name[0] == '@' ||
		    (!is_in_rule && catalog_one_of_texts(name, left_out, COUNT(left_out))))
			continue;
		maker->is_in_rule = is_in_rule || catalog_one_of_words(name, ODRL_RULES);
		one = make_property(maker, name, value);
		maker->is_in_rule = is_in_rule;
		if (one != NULL)
			catalog_map_put(&maker->error, made, name, one);
	}
	one = made != NULL ? make_types(maker, catalog_value_get(node, "@type"), class) : NULL;
	if (catalog_value_count(one) > 0)
		catalog_map_put(&maker->error, made, "@type", one);
	else
		catalog_value_free(one);
	if (maker->error == 0 && catalog_value_count(made) > 0 && has_all(maker, class, made))
		return made;
	catalog_value_free(made);
	return NULL;
}

int catalog_export_shape_make(const struct catalog_value *node, const char *class,
			      struct catalog_value **ret_node)
{
	struct catalog_export_label label = {catalog_value_text(catalog_value_get(node, "@id")),
					     catalog_value_new_map()};
	struct catalog_export_make maker = {.label = &label};
	struct catalog_value *made;

	if (label.uses == NULL)
		return -ENOMEM;
	made = make_node(&maker, node, class);
	catalog_value_free(label.uses);
	if (maker.error < 0) {
		catalog_value_free(made);
		return maker.error;
	}
	*ret_node = made;
	return 0;
}
