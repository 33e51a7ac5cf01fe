#include "node/http/api/schema.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/model/property.h"

/* Every function here takes the values that it is given, and returns NULL when out of memory. */

static void append(struct catalog_value **list, struct catalog_value *item)
{
	int r = 0;

	catalog_map_push(&r, *list, item);
	if (r != 0)
		catalog_map_drop(list);
}

static struct catalog_value *of_type(const char *type)
{
	return catalog_map_of("type", catalog_value_new_string(type));
}

static struct catalog_value *reference(const char *name)
{
	char target[64];

	(void)snprintf(target, sizeof target, "#/components/schemas/%s", name); /* it fits */
	return catalog_map_of("$ref", catalog_value_new_string(target));
}

/* --- shapes ----------------------------------------------------------------------------------- */

static struct catalog_value *read_shape(const char **at);

/* Skip a text if it is next. */
static bool take(const char **at, const char *text)
{
	size_t len = strlen(text);

	if (strncmp(*at, text, len) != 0)
		return false;
	*at += len;
	return true;
}

static void expect(const char **at, const char *text)
{
	bool is_next = take(at, text);

	assert(is_next);
}

/* Read the fields of an object, and its closing brace. */
static struct catalog_value *read_object(const char **at)
{
	struct catalog_value *schema = of_type("object"), *properties = catalog_map_new();
	struct catalog_value *required = catalog_value_new_list();

	do {
		size_t len = strcspn(*at, "?:");
		char name[40];

		assert(len > 0 && len < sizeof name);
		(void)snprintf(name, sizeof name, "%.*s", (int)len, *at); /* it fits */
		*at += len;
		if (!take(at, "?"))
			append(&required, catalog_value_new_string(name));
		expect(at, ":");
		catalog_map_named(&properties, name, read_shape(at));
	} while (take(at, ","));
	expect(at, "}");
	catalog_map_value(&schema, "properties", properties);
	catalog_map_value(&schema, "required", required);
	return schema;
}

static struct catalog_value *read_type(const char **at)
{
	static const char *const plain[][2] = {{"int", "integer"}, {"number", "number"},
					       {"text", "string"}, {"bool", "boolean"},
					       {"map", "object"},  {"null", "null"}};
	struct catalog_value *schema;

	for (size_t i = 0; i < COUNT(plain); i++)
		if (take(at, plain[i][0]))
			return of_type(plain[i][1]);
	if (take(at, "listing"))
		return reference("listing");
	if (take(at, "{"))
		return read_object(at);
	if (take(at, "bytes")) {
		schema = of_type("string");
		catalog_map_text(&schema, "format", "binary");
		return schema;
	}
	expect(at, "[");
	schema = of_type("array");
	catalog_map_value(&schema, "items", read_shape(at));
	expect(at, "]");
	return schema;
}

static struct catalog_value *read_shape(const char **at)
{
	struct catalog_value *schema = read_type(at), *other, *choices;

	if (!take(at, "|"))
		return schema;
	other = read_type(at);
	choices = catalog_value_new_list();
	if (catalog_value_get(schema, "type") == NULL || other == NULL) { /* a reference */
		append(&choices, schema);
		append(&choices, other);
		return catalog_map_of("oneOf", choices);
	}
	assert(catalog_value_count(other) == 1);
	append(&choices, catalog_value_take(schema, "type"));
	append(&choices, catalog_value_take(other, "type"));
	catalog_value_free(other);
	catalog_map_value(&schema, "type", choices);
	return schema;
}

struct catalog_value *node_schema_of_shape(const char *shape)
{
	struct catalog_value *schema = read_shape(&shape);

	assert(*shape == '\0');
	return schema;
}

/* --- listings --------------------------------------------------------------------------------- */

static const char *const class_names[CATALOG_PROPERTY_CLASSES] = {
	[CATALOG_PROPERTY_DATASET] = "listing", [CATALOG_PROPERTY_DISTRIBUTION] = "distribution",
	[CATALOG_PROPERTY_SERVICE] = "service", [CATALOG_PROPERTY_AGENT] = "agent",
	[CATALOG_PROPERTY_CONTACT] = "contact", [CATALOG_PROPERTY_PLACE] = "place",
	[CATALOG_PROPERTY_PERIOD] = "period",   [CATALOG_PROPERTY_CHECKSUM] = "checksum",
};

static struct catalog_value *described(struct catalog_value *schema, const char *description)
{
	catalog_map_optional(&schema, "description", description);
	return schema;
}

/* A listing has no empty text, list or map of languages. */
static struct catalog_value *text(const char *description)
{
	struct catalog_value *schema = of_type("string");

	catalog_map_count(&schema, "minLength", 1);
	return described(schema, description);
}

static struct catalog_value *list_of(struct catalog_value *item)
{
	struct catalog_value *schema = of_type("array");

	catalog_map_value(&schema, "items", item);
	catalog_map_count(&schema, "minItems", 1);
	return schema;
}

static struct catalog_value *by_language(struct catalog_value *value)
{
	struct catalog_value *schema = of_type("object");

	catalog_map_value(&schema, "additionalProperties", value);
	catalog_map_count(&schema, "minProperties", 1);
	return described(schema, "The keys are BCP 47 language tags; und is an unknown language.");
}

/* The switch has no default, so that the compiler reports a new type. */
static struct catalog_value *of_property_type(enum catalog_property_type type)
{
	struct catalog_value *schema = NULL;

	switch (type) {
	case CATALOG_PROPERTY_DATASET:
	case CATALOG_PROPERTY_DISTRIBUTION:
	case CATALOG_PROPERTY_SERVICE:
	case CATALOG_PROPERTY_AGENT:
	case CATALOG_PROPERTY_CONTACT:
	case CATALOG_PROPERTY_PLACE:
	case CATALOG_PROPERTY_PERIOD:
	case CATALOG_PROPERTY_CHECKSUM: return reference(class_names[type]);
	case CATALOG_PROPERTY_LINE:
	case CATALOG_PROPERTY_TERM:
	case CATALOG_PROPERTY_PHRASE:
	case CATALOG_PROPERTY_EMAIL:
	case CATALOG_PROPERTY_MEDIA_TYPE:
	case CATALOG_PROPERTY_THEME:
	case CATALOG_PROPERTY_FREQUENCY:
	case CATALOG_PROPERTY_LICENCE:
	case CATALOG_PROPERTY_ACCESS:
	case CATALOG_PROPERTY_DECIMAL:
	case CATALOG_PROPERTY_DURATION: return text(NULL);
	case CATALOG_PROPERTY_TITLE:
	case CATALOG_PROPERTY_DESCRIPTION:
	case CATALOG_PROPERTY_TEXT:
	case CATALOG_PROPERTY_RIGHTS: return reference("texts");
	case CATALOG_PROPERTY_KEYWORDS: return reference("keywords");
	case CATALOG_PROPERTY_URL: return text("A URL (RFC 3986).");
	case CATALOG_PROPERTY_DATE: return text("A year, month, day, or day and time (ISO 8601).");
	case CATALOG_PROPERTY_LANGUAGE: return text("A language tag (BCP 47).");
	case CATALOG_PROPERTY_COUNTRY: return text("A country code (ISO 3166-1 alpha-2).");
	case CATALOG_PROPERTY_GEOMETRY: return text("WKT or GeoJSON.");
	case CATALOG_PROPERTY_POLICY: return described(of_type("object"), "ODRL, as JSON-LD.");
	case CATALOG_PROPERTY_MAP: return of_type("object");
	case CATALOG_PROPERTY_BYTES:
		schema = of_type("integer");
		catalog_map_count(&schema, "minimum", 0);
		break;
	case CATALOG_PROPERTY_BOX:
		schema = described(list_of(of_type("number")), "West, south, east and north.");
		catalog_map_count(&schema, "minItems", 4);
		catalog_map_count(&schema, "maxItems", 4);
		break;
	}
	return schema;
}

static struct catalog_value *of_class(enum catalog_property_type class)
{
	struct catalog_value *schema = of_type("object"), *properties = catalog_map_new();
	struct catalog_value *required;

	for (const struct catalog_property *at = catalog_property_table[class].properties;
	     at->name != NULL; at++) {
		if (at->extra_keys != NULL)
			continue; /* it has no key of its own, but is inside "extra" */
		catalog_map_value(&properties, at->name,
				  at->is_list ? list_of(of_property_type(at->type))
					      : of_property_type(at->type));
	}
	catalog_map_value(&schema, "properties", properties);
	if (class != CATALOG_PROPERTY_DATASET)
		return schema;
	required = catalog_value_new_list();
	append(&required, catalog_value_new_string("title"));
	catalog_map_value(&schema, "required", required);
	return described(schema,
			 "A dataset (DCAT 3). When publishing, put any other property of it "
			 "or of its parts under extra.");
}

struct catalog_value *node_schema_components(void)
{
	struct catalog_value *all = catalog_map_of("texts", by_language(text(NULL)));

	catalog_map_value(&all, "keywords", by_language(list_of(text(NULL))));
	for (int class = 0; class < CATALOG_PROPERTY_CLASSES; class++)
		catalog_map_value(&all, class_names[class],
				  of_class((enum catalog_property_type)class));
	return all;
}
