#include "catalog/export/ckan_part.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/measured.h"
#include "catalog/export/table.h"
#include "catalog/vocabulary/concept.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/vocabulary/storage.h"
#include "catalog/base/json.h"
#include "catalog/base/casefold.h"
#include "catalog/model/listing.h"

#define THEMES "http://publications.europa.eu/resource/authority/data-theme/"

void catalog_export_ckan_part_text(struct catalog_export_make *maker, struct catalog_value *map,
				   const char *key, const char *text)
{
	catalog_map_put(&maker->error, map, key,
			text != NULL ? catalog_value_new_string(text) : catalog_value_new_null());
}

/* --- times -------------------------------------------------------------------------------- */

const char *catalog_export_ckan_part_time(const char *date,
					  char ret_text[CATALOG_EXPORT_CKAN_PART_TIME_BYTES])
{
	static const char whole[] = "0000-01-01T00:00:00.000000";
	const char *time = date != NULL ? strchr(date, 'T') : NULL;
	size_t len = date == NULL   ? 0
		     : time == NULL ? strlen(date)
				    : (size_t)(time - date) + strcspn(time, "Z+-.");

	if (date == NULL || len < 4)
		return NULL;
	/* Drop the time zone without applying its offset: consumers need only the day. */
	if (len > 19)
		len = 19;
	(void)snprintf(ret_text, CATALOG_EXPORT_CKAN_PART_TIME_BYTES, "%.*s%s", (int)len, date,
		       whole + len); /* as long as whole */
	return ret_text;
}

/* --- text --------------------------------------------------------------------------------- */

static bool is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

const char *catalog_export_ckan_part_email(const char *text)
{
	const char *at, *dot;

	if (text == NULL)
		return NULL;
	if (strncmp(text, "mailto:", 7) == 0)
		text += 7;
	at = strchr(text, '@');
	if (at == NULL || at == text || !is_letter(at[1]))
		return NULL;
	for (const char *c = text; c < at; c++)
		if (!is_letter(*c) && strchr(".!#$%&'*+/=?^_`{|}~-", *c) == NULL)
			return NULL;
	for (const char *c = at + 1; *c != '\0'; c++)
		if (!is_letter(*c) && *c != '-' && *c != '.')
			return NULL;
	dot = strrchr(at, '.');
	return dot != NULL && dot[-1] != '.' && is_letter(dot[1]) ? text : NULL;
}

/* --- tags and groups ---------------------------------------------------------------------- */

static void set_uuid(struct catalog_export_make *maker, struct catalog_value *map, const char *key,
		     const struct catalog_name_uuid *uuid)
{
	char text[CATALOG_NAME_UUID_BYTES];

	catalog_name_uuid_write(uuid, text);
	catalog_export_ckan_part_text(maker, map, key, text);
}

struct catalog_value *catalog_export_ckan_part_make_tag(struct catalog_export_make *maker,
							const char *name)
{
	struct catalog_value *tag = catalog_map_check(&maker->error, catalog_value_new_map());
	char whole[sizeof "tag:" + CATALOG_EXPORT_CKAN_PART_TAG_BYTES];
	struct catalog_name_uuid uuid;

	if (tag == NULL)
		return NULL;
	(void)snprintf(whole, sizeof whole, "tag:%s", name); /* it fits */
	catalog_name_uuid_of(whole, &uuid);
	set_uuid(maker, tag, "id", &uuid);
	catalog_export_ckan_part_text(maker, tag, "name", name);
	catalog_export_ckan_part_text(maker, tag, "display_name", name);
	catalog_export_ckan_part_text(maker, tag, "state", "active");
	catalog_export_ckan_part_text(maker, tag, "vocabulary_id", NULL);
	return tag;
}

void catalog_export_ckan_part_licence(const char *said,
				      char ret_id[CATALOG_EXPORT_CKAN_PART_TAG_BYTES])
{
	struct catalog_span core = catalog_licence_core(said);
	char begin[CATALOG_EXPORT_CKAN_PART_TAG_BYTES];
	struct catalog_licence licence;

	if (catalog_licence_text_read(said, strlen(said), &licence) == 0 ||
	    catalog_licence_read((const char *)core.bytes, core.len, &licence) == 0) {
		(void)snprintf(ret_id, CATALOG_EXPORT_CKAN_PART_TAG_BYTES, "%s", licence.ckan);
		return;
	}
	(void)snprintf(begin, sizeof begin, "%.*s", (int)core.len, (const char *)core.bytes);
	(void)catalog_casefold_write(begin, ret_id,
				     CATALOG_EXPORT_CKAN_PART_TAG_BYTES); /* it fits */
}

const char *catalog_export_ckan_part_licence_title(const char *url)
{
	static const char *const titles[][2] = {
		{"cc-by", "Creative Commons Attribution"},
		{"cc-by-sa", "Creative Commons Attribution Share-Alike"},
		{"cc-zero", "Creative Commons CCZero"},
		{"gfdl", "GNU Free Documentation License"},
		{"odc-by", "Open Data Commons Attribution License"},
		{"odc-odbl", "Open Data Commons Open Database License (ODbL)"},
		{"odc-pddl", "Open Data Commons Public Domain Dedication and License (PDDL)"},
		{"uk-ogl", "UK Open Government Licence (OGL)"},
	};
	struct catalog_licence licence;

	if (catalog_licence_read(url, strlen(url), &licence) != 0)
		return NULL;
	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++)
		if (strcmp(titles[i][0], licence.ckan) == 0)
			return titles[i][1];
	return NULL;
}

struct catalog_value *catalog_export_ckan_part_make_group(struct catalog_export_make *maker,
							  const char *code)
{
	struct catalog_value *group = catalog_map_check(&maker->error, catalog_value_new_map());
	char iri[sizeof THEMES + 8], title[CATALOG_CONCEPT_NAME_BYTES];
	struct catalog_name_uuid uuid;
	size_t len = sizeof THEMES - 1;

	if (group == NULL)
		return NULL;
	memcpy(iri, THEMES, sizeof THEMES);
	for (; *code != '\0' && len < sizeof iri - 1; code++)
		iri[len++] = (char)(*code >= 'a' && *code <= 'z' ? *code - 'a' + 'A' : *code);
	iri[len] = '\0';
	code -= len - (sizeof THEMES - 1);
	if (catalog_concept_name(iri, title) != 0)
		(void)snprintf(title, sizeof title, "%.40s", code);
	catalog_name_uuid_of(iri, &uuid);
	set_uuid(maker, group, "id", &uuid);
	catalog_export_ckan_part_text(maker, group, "name", code);
	catalog_export_ckan_part_text(maker, group, "title", title);
	catalog_export_ckan_part_text(maker, group, "display_name", title);
	catalog_export_ckan_part_text(maker, group, "description", "");
	catalog_export_ckan_part_text(maker, group, "image_display_url", "");
	return group;
}

/* --- resources ---------------------------------------------------------------------------- */

/* Write the format in upper case, as CKAN does, or "" if it is unknown. */
static void write_format(const struct catalog_value *distribution, char ret_format[64])
{
	const char *text = catalog_value_text(catalog_value_get(distribution, "format"));
	struct catalog_export_table table;
	struct catalog_span name;

	if (catalog_export_table_read(distribution, &table) && table.format != NULL)
		text = table.format; /* clients choose their parser by it */
	if (text == NULL)
		text = catalog_value_text(catalog_value_get(distribution, "mediaType"));
	ret_format[0] = '\0';
	if (text == NULL)
		return;
	name = catalog_format_find(text, strlen(text));
	if (name.len >= 64)
		return;
	for (size_t i = 0; i < name.len; i++) {
		char c = (char)name.bytes[i];

		ret_format[i] = (char)(c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c);
	}
	ret_format[name.len] = '\0';
}

/* Set placeholders for CKAN's internal fields. */
static void set_unused(struct catalog_export_make *maker, struct catalog_value *resource)
{
	static const char *const nothing[] = {"url_type", "mimetype_inner", "cache_url",
					      "cache_last_updated"};

	for (size_t i = 0; i < sizeof nothing / sizeof *nothing; i++)
		catalog_export_ckan_part_text(maker, resource, nothing[i], NULL);
	catalog_export_ckan_part_text(maker, resource, "state", "active");
	catalog_map_put(&maker->error, resource, "datastore_active", catalog_value_new_bool(false));
}

/* A property as text: one language of a language map, a list as JSON. */
static void set_property(struct catalog_export_make *maker, struct catalog_value *resource,
			 const char *key, const struct catalog_value *value)
{
	const char *text = catalog_value_type(value) == CATALOG_VALUE_MAP
				   ? catalog_listing_text(value, NULL, NULL)
				   : catalog_value_text(value);
	struct catalog_buffer json = {0};

	if (catalog_value_type(value) == CATALOG_VALUE_LIST &&
	    (catalog_json_write(value, CATALOG_JSON_COMPACT, &json) != 0 ||
	     catalog_buffer_append(&json, "", 1) != 0))
		maker->error = -ENOMEM;
	else if (json.len > 0)
		text = (const char *)json.bytes;
	if (text != NULL)
		catalog_export_ckan_part_text(maker, resource, key, text);
	catalog_buffer_close(&json);
}

/* Set the properties that have no CKAN field, as text under the names of ckanext-dcat. */
static void set_said(struct catalog_export_make *maker, const struct catalog_value *distribution,
		     struct catalog_value *resource)
{
	const struct catalog_property_mapping *row =
		catalog_property_table[CATALOG_PROPERTY_DISTRIBUTION]
			.exports[CATALOG_PROPERTY_CKAN];
	const char *id = catalog_value_find_text(distribution, "id");
	const char *algorithm =
		catalog_value_find_text(catalog_value_get(distribution, "checksum"), "algorithm");

	for (; row->name != NULL && maker->error == 0; row++) {
		struct catalog_property_value found = {0};

		maker->error = catalog_property_get(row->property, distribution, &found);
		set_property(maker, resource, row->name, found.value);
		catalog_value_free(found.owned);
	}
	if (catalog_export_make_is_iri(id))
		catalog_export_ckan_part_text(maker, resource, "uri", id);
	if (algorithm != NULL)
		catalog_export_ckan_part_text(maker, resource, "hash_algorithm", algorithm);
}

bool catalog_export_ckan_part_is_resource(const struct catalog_value *distribution)
{
	size_t count = (catalog_value_get(distribution, "format") != NULL) +
		       (catalog_value_get(distribution, "mediaType") != NULL) +
		       (catalog_value_get(distribution, "byteSize") != NULL);

	return catalog_value_count(distribution) > count;
}

struct catalog_value *catalog_export_ckan_part_make_brief(struct catalog_export_make *maker,
							  const struct catalog_value *distribution,
							  const char *fallback_url)
{
	struct catalog_value *resource = catalog_map_check(&maker->error, catalog_value_new_map());
	struct catalog_storage storage;
	const char *link = catalog_storage_url(distribution, NULL, &storage);
	const char *url = link != NULL ? link : fallback_url;
	const char *type = link != NULL ? catalog_value_find_text(distribution, "mediaType") : NULL;
	const char *description =
		catalog_listing_text(catalog_value_get(distribution, "description"), NULL, NULL);
	char format[64] = "";

	if (resource == NULL)
		return NULL;
	if (link != NULL) /* otherwise clients would parse the dataset's page in that format */
		write_format(distribution, format);
	catalog_export_ckan_part_text(maker, resource, "name",
				      catalog_storage_name(distribution, url));
	catalog_export_ckan_part_text(maker, resource, "description",
				      description != NULL ? description : "");
	catalog_export_ckan_part_text(maker, resource, "url", url != NULL ? url : "");
	catalog_export_ckan_part_text(maker, resource, "format", format);
	catalog_export_ckan_part_text(maker, resource, "mimetype", type);
	return resource;
}

struct catalog_value *
catalog_export_ckan_part_make_resource(struct catalog_export_make *maker,
				       const struct catalog_value *distribution, size_t position,
				       const struct catalog_name_uuid *id,
				       const struct catalog_export_ckan_part_package *package)
{
	struct catalog_value *resource =
		catalog_export_ckan_part_make_brief(maker, distribution, package->fallback_url);
	const struct catalog_value *size = catalog_value_get(distribution, "byteSize");
	const char *hash =
		catalog_value_find_text(catalog_value_get(distribution, "checksum"), "value");
	bool is_api = catalog_value_find_text(distribution, "downloadURL") == NULL &&
		      catalog_value_get(distribution, "service") != NULL;
	char issued[CATALOG_EXPORT_CKAN_PART_TIME_BYTES],
		modified[CATALOG_EXPORT_CKAN_PART_TIME_BYTES];
	const char *created = catalog_export_ckan_part_time(
		catalog_value_find_text(distribution, "issued"), issued);
	const char *changed = catalog_value_find_text(distribution, "modified");
	struct catalog_export_table table;

	if (resource == NULL)
		return NULL;
	set_uuid(maker, resource, "id", id);
	catalog_export_ckan_part_text(maker, resource, "package_id", package->id);
	catalog_map_put(&maker->error, resource, "position",
			catalog_value_new_int((int64_t)position));
	catalog_export_ckan_part_text(maker, resource, "resource_type", is_api ? "api" : "file");
	catalog_map_put(&maker->error, resource, "size",
			catalog_value_type(size) == CATALOG_VALUE_INT ? catalog_value_clone(size)
								      : catalog_value_new_null());
	catalog_export_ckan_part_text(maker, resource, "hash", hash != NULL ? hash : "");
	catalog_export_ckan_part_text(maker, resource, "created",
				      created != NULL ? created : package->created);
	catalog_export_ckan_part_text(
		maker, resource, "last_modified",
		catalog_export_ckan_part_time(changed != NULL ? changed : package->said, modified));
	catalog_export_ckan_part_text(maker, resource, "metadata_modified", package->modified);
	set_said(maker, distribution, resource);
	catalog_export_measured_json(maker, distribution, "total_record_count", resource);
	set_unused(maker, resource);
	if (catalog_export_table_read(distribution, &table) && table.format != NULL)
		catalog_export_table_describe(&table, &resource);
	return catalog_map_check(&maker->error, resource);
}
