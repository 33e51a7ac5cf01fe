/* Readers keep an unmapped field in "extra" under the source's name and in the source's form: an
 * IRI with a typed literal from RDF, a number from data.json, a JSON list inside a string from a
 * CKAN resource, a column heading from a table.  An extra property is found under any of these
 * names and converted when it is used, because converting it on import would change signed
 * listings. */
#include "catalog/model/property.h"

#include <assert.h>
#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/base/iri.h"
#include "catalog/base/json.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"

#define DIGITS         "0123456789"
#define NUMBER_BYTES   48
#define LINE_BYTES_MAX 4096
#define VALUES_MAX     100 /* of one extra property */

const struct catalog_property *catalog_property_find(enum catalog_property_type class,
						     const char *name)
{
	assert(class < CATALOG_PROPERTY_CLASSES);
	for (const struct catalog_property *property = catalog_property_table[class].properties;
	     property->name != NULL; property++)
		if (strcmp(property->name, name) == 0)
			return property;
	return NULL;
}

/* --- values ----------------------------------------------------------------------------- */

/* The length of the number at the start of text: digits with an optional fraction. */
static size_t decimal_len(const char *text)
{
	size_t len = strspn(text, DIGITS);
	size_t fraction = len > 0 && text[len] == '.' ? strspn(text + len + 1, DIGITS) : 0;

	return fraction > 0 ? len + 1 + fraction : len;
}

bool catalog_property_is_decimal(const char *text)
{
	size_t len = decimal_len(text);

	return len > 0 && text[len] == '\0';
}

/* Skip the components of a duration that have the given units, in that order. */
static const char *skip_units(const char *text, const char *units)
{
	for (; *units != '\0'; units++) {
		size_t len = *units == 'S' ? decimal_len(text) : strspn(text, DIGITS);

		if (len > 0 && text[len] == *units)
			text += len + 1;
	}
	return text;
}

bool catalog_property_is_duration(const char *text)
{
	const char *end;

	if (text[0] != 'P')
		return false;
	end = skip_units(text + 1, "YMD");
	if (*end == 'T')
		end = skip_units(end + 1, "HMS");
	return *end == '\0' && end[-1] != 'P' && end[-1] != 'T';
}

/* Write a number without an exponent, which xsd:decimal lacks.  NULL if it is negative or needs
 * more than 15 digits on either side of the point. */
static const char *write_decimal(double number, char room[NUMBER_BYTES])
{
	for (int places = 0; !signbit(number) && number < 1e15 && places <= 15; places++) {
		(void)snprintf(room, NUMBER_BYTES, "%.*f", places, number); /* it fits */
		if (strtod(room, NULL) == number)
			return room;
	}
	return NULL;
}

static const char *to_decimal(const char *text, char room[NUMBER_BYTES])
{
	char *end;
	double number;

	if (catalog_property_is_decimal(text))
		return text;
	if (text[strspn(text, DIGITS ".eE+-")] != '\0')
		return NULL;
	number = strtod(text, &end);
	return *end == '\0' && number > 0 ? write_decimal(number, room) : NULL;
}

/* ISO 8601 has weeks and xsd:duration does not: P2W becomes P14D. */
static const char *to_duration(const char *text, char room[NUMBER_BYTES])
{
	size_t len = text[0] == 'P' ? strspn(text + 1, DIGITS) : 0;

	if (len == 0 || len > 6 || strcmp(text + 1 + len, "W") != 0)
		return catalog_property_is_duration(text) ? text : NULL;
	(void)snprintf(room, NUMBER_BYTES, "P%ldD", 7 * strtol(text + 1, NULL, 10)); /* it fits */
	return room;
}

/* One value from a source as text of the given type, or NULL if it is not valid. */
static const char *to_text(const struct catalog_value *value, enum catalog_property_type type,
			   char room[NUMBER_BYTES])
{
	const char *text;
	size_t len;

	if (catalog_value_get(value, "@value") != NULL)
		value = catalog_value_get(value, "@value");
	else if (catalog_value_get(value, "@id") != NULL)
		value = catalog_value_get(value, "@id");
	text = catalog_value_text(value);
	len = catalog_value_text_len(value);
	if (catalog_value_type(value) == CATALOG_VALUE_INT ||
	    catalog_value_type(value) == CATALOG_VALUE_DOUBLE)
		text = write_decimal(catalog_value_double(value), room);
	else if (len == 0 || len > LINE_BYTES_MAX || !catalog_utf8_is_text(text, len, false))
		return NULL;
	if (text == NULL)
		return NULL;
	if (type == CATALOG_PROPERTY_DECIMAL)
		return to_decimal(text, room);
	if (type == CATALOG_PROPERTY_DURATION)
		return to_duration(text, room);
	if (type == CATALOG_PROPERTY_URL)
		return catalog_url_check(text) == 0 ? text : NULL;
	if (type == CATALOG_PROPERTY_DATE)
		return catalog_date_check(text) == 0 ? text : NULL;
	return text;
}

/* Convert source, one value or a list, into found->owned, which stays NULL if none is valid. */
static int convert(const struct catalog_property *property, const struct catalog_value *source,
		   const char *key, struct catalog_property_value *found)
{
	bool is_list = catalog_value_type(source) == CATALOG_VALUE_LIST;
	size_t count = is_list ? catalog_value_count(source) : 1, used = 0;

	for (size_t i = 0; i < count && used < (property->is_list ? VALUES_MAX : 1); i++) {
		char room[NUMBER_BYTES];
		const char *text = to_text(is_list ? catalog_value_at(source, i, NULL) : source,
					   property->type, room);

		if (text == NULL)
			continue;
		if (used++ == 0)
			found->owned = property->is_list ? catalog_value_new_list()
							 : catalog_value_new_string(text);
		if (found->owned == NULL ||
		    (property->is_list &&
		     catalog_value_append(found->owned, catalog_value_new_string(text)) != 0))
			return -ENOMEM;
	}
	found->extra_key = used > 0 && used == count ? key : NULL;
	return 0;
}

/* The same for a value that may be a JSON list in a string, as in a CKAN resource. */
static int convert_member(const struct catalog_property *property,
			  const struct catalog_value *source, const char *key,
			  struct catalog_property_value *found)
{
	const char *text = catalog_value_text(source);
	struct catalog_span json = {(const uint8_t *)text, catalog_value_text_len(source)};
	struct catalog_value *list = NULL;
	int r;

	if (text != NULL && text[0] == '[' && catalog_json_read(json, &list, NULL) == -ENOMEM)
		return -ENOMEM;
	r = convert(property, list != NULL ? list : source, key, found);
	catalog_value_free(list);
	return r;
}

/* --- keys ------------------------------------------------------------------------------- */

/* Whether two names are equal apart from ASCII case and word separators. */
static bool is_same_name(const char *a, const char *b)
{
	for (;; a++, b++) {
		while (*a == ' ' || *a == '_' || *a == '-')
			a++;
		while (*b == ' ' || *b == '_' || *b == '-')
			b++;
		if (*a != *b && ((*a ^ *b) != 0x20 || (*a | 0x20) < 'a' || (*a | 0x20) > 'z'))
			return false;
		if (*a == '\0')
			return true;
	}
}

/* Whether iri is the expansion of a prefixed name such as "dcat:temporalResolution". */
static bool is_iri_of(const char *iri, const char *name)
{
	const char *colon = strchr(name, ':'), *prefix, *namespace;
	size_t len = colon != NULL ? (size_t)(colon - name) : 0;

	for (size_t i = 0; len > 0 && catalog_iri_prefix_at(i, &prefix, &namespace); i++)
		if (strncmp(prefix, name, len) == 0 && prefix[len] == '\0')
			return strncmp(iri, namespace, strlen(namespace)) == 0 &&
			       strcmp(iri + strlen(namespace), colon + 1) == 0;
	return false;
}

static bool is_key_of(const struct catalog_property *property, const char *key)
{
	bool is_iri = strncmp(key, "http", 4) == 0;

	for (const char *const *name = property->extra_keys; *name != NULL; name++)
		if (is_same_name(key, *name) || (is_iri && is_iri_of(key, *name)))
			return true;
	return is_same_name(key, property->name) || is_same_name(key, property->label);
}

int catalog_property_get(const struct catalog_property *property, const struct catalog_value *part,
			 struct catalog_property_value *ret_value)
{
	struct catalog_property_value found = {0};
	const struct catalog_value *extra;
	size_t count;

	if (property->extra_keys == NULL) {
		found.value = catalog_value_get(part, property->name);
		*ret_value = found;
		return 0;
	}
	extra = catalog_value_get(part, "extra");
	count = catalog_value_type(extra) == CATALOG_VALUE_MAP ? catalog_value_count(extra) : 0;
	for (size_t i = 0; i < count && found.owned == NULL; i++) {
		const char *key;
		const struct catalog_value *source = catalog_value_at(extra, i, &key);

		if (is_key_of(property, key) &&
		    convert_member(property, source, key, &found) != 0) {
			catalog_value_free(found.owned);
			return -ENOMEM;
		}
	}
	found.value = found.owned;
	*ret_value = found;
	return 0;
}
