#include "catalog/export/ogc_record.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/bounds.h"
#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/export/facts.h"
#include "catalog/model/listing.h"
#include "catalog/model/name.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/licence_text.h"

enum { WEST, SOUTH, EAST, NORTH, SIDES };

#define DAY_BYTES sizeof "2026-12-20"

struct record {
	const struct catalog_value *listing;
	const char *tag; /* the language of the title */
	struct catalog_value *properties, *links;
	int error;
};

static const char *in_language(const struct record *record, const struct catalog_value *map,
			       const char *key)
{
	return catalog_listing_text(catalog_value_get(map, key), record->tag, NULL);
}

/* A list of one value, which is taken. */
static struct catalog_value *list_of(struct record *record, struct catalog_value *value)
{
	struct catalog_value *list = catalog_value_new_list();

	catalog_map_push(&record->error, list, value);
	return list;
}

/* Append a value, which is taken, to a list among the properties, unless the list has it. */
static void add(struct record *record, const char *key, struct catalog_value *value)
{
	struct catalog_value *list = catalog_value_take(record->properties, key);
	bool is_new = true;

	if (list == NULL)
		list = catalog_value_new_list();
	for (size_t i = 0; value != NULL && is_new && i < catalog_value_count(list); i++)
		is_new = !catalog_value_equal(catalog_value_at(list, i, NULL), value);
	if (is_new)
		catalog_map_push(&record->error, list, value);
	else
		catalog_value_free(value);
	catalog_map_put(&record->error, record->properties, key, list);
}

static void set_text(struct record *record, const char *key, const char *text)
{
	if (text != NULL)
		catalog_map_put(&record->error, record->properties, key,
				catalog_value_new_string(text));
}

void catalog_export_ogc_record_link(int *error, struct catalog_value *links, const char *rel,
				    const char *href, const char *type, const char *title)
{
	struct catalog_value *link;

	if (href == NULL)
		return;
	link = catalog_map_new();
	catalog_map_text(&link, "rel", rel);
	catalog_map_text(&link, "href", href);
	catalog_map_optional(&link, "type", type);
	catalog_map_optional(&link, "title", title);
	catalog_map_push(error, links, link);
}

static void add_link(struct record *record, const char *rel, const char *href, const char *type,
		     const char *title)
{
	catalog_export_ogc_record_link(&record->error, record->links, rel, href, type, title);
}

/* --- space and time ------------------------------------------------------------------------- */

static struct catalog_value *numbers(struct record *record, const double *values, size_t count)
{
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < count; i++)
		catalog_map_push(&record->error, list, catalog_value_new_double(values[i]));
	return list;
}

/* QGIS takes the first and third positions for the south-west and north-east corners, and fails on
 * a MultiPolygon.  A box across the date line is therefore not split. */
static void add_geometry(struct record *record, struct catalog_value **feature)
{
	static const int corners[][2] = {
		{WEST, SOUTH}, {EAST, SOUTH}, {EAST, NORTH}, {WEST, NORTH}, {WEST, SOUTH}};
	struct catalog_value *ring, *polygon;
	struct catalog_bounds all;
	double box[SIDES];

	if (!catalog_bounds_merge(catalog_value_get(record->listing, "spatial"), &all)) {
		catalog_map_null(feature, "geometry");
		return;
	}
	memcpy(box, (double[]){all.west, all.south, catalog_bounds_reach(&all), all.north},
	       sizeof box);
	ring = catalog_value_new_list();
	for (size_t i = 0; i < COUNT(corners); i++)
		catalog_map_push(
			&record->error, ring,
			numbers(record, (double[]){box[corners[i][0]], box[corners[i][1]]}, 2));
	polygon = catalog_map_of("coordinates", list_of(record, ring));
	catalog_map_text(&polygon, "type", "Polygon");
	catalog_map_value(feature, "geometry", polygon);
	box[EAST] = all.east;
	catalog_map_value(feature, "bbox", numbers(record, box, SIDES));
	catalog_map_put(&record->error, record->properties, "extent",
			catalog_map_of("spatial",
				       catalog_map_of("bbox", list_of(record, numbers(record, box,
										      SIDES)))));
}

/* Write the first or last day of a year, month or day.  Returns whether date (may be NULL) is one.
 */
static bool write_day(const char *date, bool is_last, char ret_day[DAY_BYTES])
{
	if (date == NULL || strspn(date, "0123456789") != 4 || catalog_date_check(date) != 0)
		return false;
	memcpy(ret_day, is_last ? "0000-12-31" : "0000-01-01", DAY_BYTES);
	memcpy(ret_day, date, strnlen(date, DAY_BYTES - 1));
	if (strlen(date) == 7 && is_last)
		for (int day = 30; day >= 28 && catalog_date_check(ret_day) != 0; day--) {
			ret_day[8] = (char)('0' + day / 10);
			ret_day[9] = (char)('0' + day % 10);
		}
	return catalog_date_check(ret_day) == 0;
}

/* The interval around all periods, or null. */
static struct catalog_value *make_time(struct record *record)
{
	const struct catalog_value *periods = catalog_value_get(record->listing, "temporal");
	char first[DAY_BYTES] = "", last[DAY_BYTES] = "";
	struct catalog_value *interval;

	for (size_t i = 0; i < catalog_value_count(periods); i++) {
		const struct catalog_value *period = catalog_value_at(periods, i, NULL);
		char start[DAY_BYTES], end[DAY_BYTES];
		bool has_start = write_day(catalog_value_find_text(period, "start"), false, start);
		bool has_end = write_day(catalog_value_find_text(period, "end"), true, end);

		if (!has_start && !has_end)
			continue;
		/* ".." sorts before every date. */
		if (first[0] == '\0' || !has_start || strcmp(start, first) < 0)
			(void)snprintf(first, sizeof first, "%s", has_start ? start : "..");
		if (!has_end || (last[0] != '.' && strcmp(end, last) > 0))
			(void)snprintf(last, sizeof last, "%s", has_end ? end : "..");
	}
	if (first[0] == '\0')
		return catalog_value_new_null();
	interval = list_of(record, catalog_value_new_string(first));
	catalog_map_push(&record->error, interval, catalog_value_new_string(last));
	return catalog_map_of("interval", interval);
}

/* --- properties ----------------------------------------------------------------------------- */

/* Turn a list of the listing's texts into a list of objects with one field. */
static void add_objects(struct record *record, const char *from, const char *to, const char *field)
{
	const struct catalog_value *texts = catalog_value_get(record->listing, from);

	for (size_t i = 0; i < catalog_value_count(texts); i++)
		add(record, to,
		    catalog_map_of(field, catalog_value_clone(catalog_value_at(texts, i, NULL))));
}

/* A theme needs a scheme, so one that is not a URL becomes a keyword. */
static void add_subjects(struct record *record)
{
	const struct catalog_value *keywords = catalog_value_get(record->listing, "keyword");
	const struct catalog_value *own = catalog_value_get(keywords, record->tag);
	const struct catalog_value *themes = catalog_value_get(record->listing, "theme");

	if (own == NULL)
		own = catalog_value_first(keywords);
	if (own != NULL)
		catalog_map_put(&record->error, record->properties, "keywords",
				catalog_value_clone(own));
	for (size_t i = 0; i < catalog_value_count(themes); i++) {
		const char *text = catalog_value_text(catalog_value_at(themes, i, NULL));
		const char *tail = (const char *)catalog_url_tail(text, strlen(text)).bytes;
		struct catalog_value *term, *theme;

		if (catalog_url_check(text) != 0 || tail == text || tail[0] == '\0') {
			add(record, "keywords", catalog_value_new_string(text));
			continue;
		}
		term = catalog_map_new();
		catalog_map_text(&term, "id", tail);
		catalog_map_text(&term, "url", text);
		theme = catalog_map_of("concepts", list_of(record, term));
		catalog_map_text_n(&theme, "scheme", text, (size_t)(tail - text) - 1);
		add(record, "themes", theme);
	}
}

static void add_contact(struct record *record, const struct catalog_value *agent, const char *name,
			const char *role)
{
	bool is_publisher = strcmp(role, "publisher") == 0;
	const char *email = catalog_value_find_text(agent, "email");
	struct catalog_value *contact;

	if (name == NULL)
		return;
	contact = catalog_map_of("roles", list_of(record, catalog_value_new_string(role)));
	catalog_map_text(&contact,
			 is_publisher && !catalog_export_facts_is_person(agent) ? "organization"
										: "name",
			 name);
	if (email != NULL)
		catalog_map_value(
			&contact, "emails",
			list_of(record, catalog_map_of("value", catalog_value_new_string(email))));
	add(record, "contacts", contact);
}

static void add_contacts(struct record *record, const char *key, const char *role)
{
	const struct catalog_value *agents = catalog_value_get(record->listing, key);

	for (size_t i = 0; i < catalog_value_count(agents); i++) {
		const struct catalog_value *agent = catalog_value_at(agents, i, NULL);

		add_contact(record, agent, catalog_export_facts_name(agent), role);
	}
}

/* The dataset's licence, or else the one that all its files have; NULL if there is none. */
static const char *find_licence(const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	const char *first = catalog_value_find_text(catalog_value_first(files), "license");

	if (catalog_value_find_text(listing, "license") != NULL)
		return catalog_value_find_text(listing, "license");
	for (size_t i = 1; first != NULL && i < catalog_value_count(files); i++) {
		const char *own =
			catalog_value_find_text(catalog_value_at(files, i, NULL), "license");

		if (own == NULL || strcmp(own, first) != 0)
			return NULL;
	}
	return first;
}

/* The standard allows an SPDX id, or "other" with a link.  Terms without a URL are shown on the
 * listing's page. */
static void add_licence(struct record *record, const struct catalog_export_item *item)
{
	const char *text = find_licence(record->listing);
	char url[CATALOG_EXPORT_FACTS_LICENCE_BYTES];
	struct catalog_licence licence;
	bool is_known;

	if (text == NULL)
		return;
	is_known = catalog_licence_text_name(text, strlen(text), &licence) == 0;
	set_text(record, "license", is_known && licence.spdx[0] != '\0' ? licence.spdx : "other");
	add_link(record, "license", catalog_export_facts_licence(text, url) ? url : item->page,
		 NULL, is_known ? licence.name : text);
}

/* Whether url ends at an ArcGIS service of that kind or at one of its layers. */
static bool is_arcgis(const char *url, const char *kind)
{
	const char *at = strcasestr(url, "/rest/services/") != NULL ? strcasestr(url, kind) : NULL;

	if (at == NULL)
		return false;
	at += strlen(kind);
	at += strspn(at, "/0123456789");
	return *at == '\0' || *at == '?';
}

/* The link type for which QGIS offers to add a layer; NULL if url is not a map service. */
static const char *service_type(const char *format, const char *url)
{
	static const char *const types[] = {"OGC:WMS", "OGC:WMTS", "OGC:WFS", "OGC:WCS"};
	const char *text = format != NULL ? format : "", *parameter;
	struct catalog_span known = catalog_format_find(text, strlen(text));

	if (url == NULL)
		return NULL;
	if (is_arcgis(url, "/FeatureServer"))
		return "ESRI:ArcGIS:FeatureServer";
	if (is_arcgis(url, "/MapServer"))
		return "ESRI:ArcGIS:MapServer";
	/* Other requests, such as GetFeature, return files. */
	parameter =
		strcasestr(url, "request=") == NULL || strcasestr(url, "=GetCapabilities") != NULL
			? strcasestr(url, "service=")
			: NULL;
	for (size_t i = 0; i < COUNT(types); i++) {
		const char *name = types[i] + strlen("OGC:");
		size_t len = strlen(name);

		if (parameter != NULL &&
		    strncasecmp(parameter + strlen("service="), name, len) == 0)
			return types[i];
		if (strcasestr(text, name) != NULL ||
		    (known.len == len && strncasecmp((const char *)known.bytes, name, len) == 0))
			return types[i];
	}
	return NULL;
}

static void add_file(struct record *record, const struct catalog_value *file)
{
	const char *download = catalog_value_find_text(file, "downloadURL"),
		   *access = catalog_value_find_text(file, "accessURL");
	const char *name = catalog_value_find_text(file, "format"),
		   *media = catalog_export_facts_media_type(file);
	const char *title = in_language(record, file, "title");
	const char *service = service_type(name, download);
	struct catalog_value *format;

	add_link(record, service != NULL ? "service" : "enclosure", download,
		 service != NULL ? service : media, title);
	service = service_type(name, access);
	if (download == NULL || (access != NULL && strcmp(access, download) != 0))
		add_link(record, service != NULL ? "service" : "related", access, service, title);
	if (name == NULL && media == NULL)
		return;
	format = catalog_map_new();
	catalog_map_optional(&format, "name", name);
	catalog_map_optional(&format, "mediaType", media);
	add(record, "formats", format);
}

static void add_properties(struct record *record, const struct catalog_export_item *item)
{
	struct catalog_value *copy;
	const struct catalog_value *files = catalog_value_get(
		catalog_attached_omit_sample(&record->error, item->listing, &copy), "distribution");

	set_text(record, "type", CATALOG_EXPORT_OGC_RECORD_TYPE);
	set_text(record, "title", catalog_export_facts_title(item));
	set_text(record, "description", in_language(record, item->listing, "description"));
	set_text(record, "rights", in_language(record, item->listing, "rights"));
	set_text(record, "accessRights", catalog_value_find_text(item->listing, "accessRights"));
	set_text(record, "updated", item->taken);
	if (strcmp(record->tag, "und") != 0)
		catalog_map_put(&record->error, record->properties, "language",
				catalog_map_of("code", catalog_value_new_string(record->tag)));
	add_objects(record, "language", "resourceLanguages", "code");
	add_objects(record, "identifier", "externalIds", "value");
	add_subjects(record);
	add_contact(record, catalog_value_get(item->listing, "publisher"),
		    catalog_export_facts_publisher(item), "publisher");
	add_contacts(record, "creator", "creator");
	add_contacts(record, "contact", "pointOfContact");
	add_licence(record, item);
	for (size_t i = 0; i < catalog_value_count(files); i++)
		add_file(record, catalog_value_at(files, i, NULL));
	catalog_value_free(copy);
}

int catalog_export_ogc_record_make(const struct catalog_export_item *item, const char *collection,
				   struct catalog_value **ret_record)
{
	struct record record = {.listing = item->listing,
				.tag = "und",
				.properties = catalog_value_new_map(),
				.links = catalog_value_new_list()};
	struct catalog_value *feature = catalog_map_new();
	struct catalog_buffer self = {0};
	struct catalog_name_uuid uuid;
	char id[CATALOG_NAME_UUID_BYTES];

	(void)catalog_listing_text(catalog_value_get(item->listing, "title"), "en",
				   &record.tag); /* only the language is needed */
	catalog_name_uuid_of(item->urn, &uuid);
	catalog_name_uuid_write(&uuid, id);
	record.error = catalog_buffer_print(&self, "%s/items/%s%c", collection, id, '\0');
	add_link(&record, "self", (const char *)self.bytes, CATALOG_EXPORT_OGC_RECORD_MEDIA, NULL);
	add_link(&record, "collection", collection, CATALOG_EXPORT_OGC_CATALOG_MEDIA, NULL);
	add_link(&record, "profile", CATALOG_EXPORT_OGC_RECORD_PROFILE, NULL, NULL);
	add_link(&record, "alternate", item->page, "text/html", "Catalogue page");
	add_link(&record, "describes", catalog_value_find_text(item->listing, "landingPage"),
		 "text/html", "Landing page");
	add_properties(&record, item);
	add_geometry(&record, &feature);
	catalog_map_text(&feature, "type", "Feature");
	catalog_map_text(&feature, "id", id);
	catalog_map_value(&feature, "time", make_time(&record));
	catalog_map_value(&feature, "properties", record.properties);
	catalog_map_value(&feature, "links", record.links);
	catalog_buffer_close(&self);
	if (record.error != 0)
		catalog_map_drop(&feature);
	return catalog_map_close(&feature, ret_record);
}
