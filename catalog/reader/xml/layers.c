/* The element names are those of OGC WMS 1.1 and 1.3 and WFS 1.0 to 2.0, which name the same
 * properties differently.  A group of layers is not itself a dataset. */
#include "catalog/reader/xml/layers.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/json.h"
#include "catalog/base/one_of.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/rights.h"
#include "catalog/format/build/tree.h"

#define ELEMENT_BYTES 64 /* as catalog/reader/xml/elements.h counts */
#define TIME_BYTES    48
#define PERIOD_BYTES  96
#define TIME_SPACE    ",/ \t\r\n"

const char *const catalog_reader_layers_without[] = {
	"Style",    "CRS", "BoundingBox",   "ScaleHint",  "DefaultCRS", "OtherCRS", "DefaultSRS",
	"OtherSRS", "SRS", "OutputFormats", "Operations", "LogoURL",    NULL};

/* --- the server -------------------------------------------------------------------------- */

/* Server metadata to keep: each element, and the key under which it is copied to every layer. */
static const char *const said[][2] = {{"ContactOrganization", "server-publisher"},
				      {"ProviderName", "server-publisher"},
				      {"ContactPerson", "server-person"},
				      {"ContactElectronicMailAddress", "server-email"},
				      {"ContactVoiceTelephone", "server-phone"},
				      {"AccessConstraints", "server-rights"},
				      {"Fees", "server-fees"}};

/* Keep a copy of value under a name, unless the name is already set. */
static int keep(struct catalog_reader_layers *layers, const char *name,
		const struct catalog_value *value)
{
	if (value == NULL || catalog_value_get(layers->said, name) != NULL)
		return 0;
	if (layers->said == NULL)
		layers->said = catalog_value_new_map();
	return layers->said == NULL
		       ? -ENOMEM
		       : catalog_value_set(layers->said, name, catalog_value_clone(value));
}

int catalog_reader_layers_look(struct catalog_reader_layers *layers,
			       const struct catalog_reader_element *element,
			       const struct catalog_value *attributes, bool *ret_is_whole)
{
	const struct catalog_value *link = catalog_value_get(attributes, "@id");
	bool is_get = strcmp(element->name, "Get") == 0;
	struct catalog_value *format;
	int r;

	if (is_get && link == NULL)
		link = catalog_value_get(attributes, "onlineResource"); /* WFS 1.0 */
	for (size_t i = 0; i < COUNT(said); i++)
		*ret_is_whole = *ret_is_whole || strcmp(element->name, said[i][0]) == 0;
	/* WFS has the URL in Get itself, WMS in a child element. */
	if (!is_get && !(layers->is_address && strcmp(element->name, "OnlineResource") == 0))
		return 0;
	layers->is_address = link == NULL;
	if (link == NULL)
		return 0;
	format = catalog_value_new_string(is_get ? "WFS" : "WMS");
	r = format == NULL ? -ENOMEM : keep(layers, "server-format", format);
	catalog_value_free(format);
	return r != 0 ? r : keep(layers, "server", link);
}

bool catalog_reader_layers_take(struct catalog_reader_layers *layers,
				const struct catalog_reader_element *element,
				const struct catalog_value *value, int *ret_error)
{
	const char *text = catalog_value_text(value);

	for (size_t i = 0; i < COUNT(said); i++) {
		if (strcmp(element->name, said[i][0]) != 0)
			continue;
		/* OGC uses "NONE" for an empty value. */
		*ret_error = text == NULL || strcasecmp(text, "none") == 0
				     ? 0
				     : keep(layers, said[i][1], value);
		return true;
	}
	return false;
}

void catalog_reader_layers_close(struct catalog_reader_layers *layers)
{
	catalog_value_free(layers->said);
	catalog_value_free(layers->root);
	*layers = (struct catalog_reader_layers){0};
}

/* --- layers ------------------------------------------------------------------------------ */

/* A layer, and the groups that contain it. */
struct lineage {
	const struct catalog_value *layer;
	const struct lineage *parent;
};

/* WMS 1.3.0, table 7. */
static const char *const inherited[] = {"EX_GeographicBoundingBox", "LatLonBoundingBox",
					"Dimension", "Extent", "Attribution"};

bool catalog_reader_layers_inherit(const char *name)
{
	return catalog_one_of_texts(name, inherited, COUNT(inherited));
}

int catalog_reader_layers_add(struct catalog_reader_layers *layers, const char *name,
			      const struct catalog_value *value)
{
	struct catalog_buffer json = {0};
	int r;

	if (value == NULL || catalog_one_of_texts(name, catalog_reader_layers_without,
						  COUNT(catalog_reader_layers_without) - 1))
		return 0;
	r = catalog_json_write(value, CATALOG_JSON_COMPACT, &json);
	layers->root_bytes += json.len + strlen(name) + ELEMENT_BYTES;
	catalog_buffer_close(&json);
	if (r == 0 && layers->root_bytes > CATALOG_READER_RECORD_BYTES_MAX)
		r = -E2BIG;
	return r != 0 ? r
		      : catalog_reader_build_add(layers->root, name, catalog_value_clone(value));
}

/* Copy missing properties from the nearest enclosing group that has them. */
static int inherit(const struct lineage *group, struct catalog_value *layer)
{
	int r = 0;

	for (; group != NULL; group = group->parent)
		for (size_t i = 0; r == 0 && i < COUNT(inherited); i++) {
			const struct catalog_value *value =
				catalog_value_get(group->layer, inherited[i]);

			if (value != NULL && catalog_value_get(layer, inherited[i]) == NULL)
				r = catalog_value_set(layer, inherited[i],
						      catalog_value_clone(value));
		}
	return r;
}

static int visit(const struct catalog_reader_layers *layers, const struct lineage *lineage,
		 struct catalog_value *list)
{
	const struct catalog_value *inner = catalog_value_get(lineage->layer, "Layer");
	struct catalog_value *copy;
	const char *key;
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(inner); i++)
		r = visit(layers, &(struct lineage){catalog_reader_build_at(inner, i), lineage},
			  list);
	if (r != 0 || inner != NULL || catalog_value_get(lineage->layer, "Name") == NULL)
		return r;
	copy = catalog_value_clone(lineage->layer);
	r = copy == NULL ? -ENOMEM : inherit(lineage->parent, copy);
	for (size_t i = 0; r == 0 && i < catalog_value_count(layers->said); i++) {
		const struct catalog_value *one = catalog_value_at(layers->said, i, &key);

		r = catalog_value_set(copy, key, catalog_value_clone(one));
	}
	if (r == 0)
		return catalog_value_append(list, copy);
	catalog_value_free(copy);
	return r;
}

int catalog_reader_layers_gather(const struct catalog_reader_layers *layers,
				 const struct catalog_value *layer, struct catalog_value *list)
{
	const struct lineage root = {layers->root, NULL};

	return visit(layers, &(struct lineage){layer, &root}, list);
}

/* The text under one of two names; "" if there is none. */
static const char *text_at(const struct catalog_value *map, const char *key, const char *other)
{
	const char *text = catalog_value_text(catalog_value_get(map, key));

	text = text == NULL ? catalog_value_text(catalog_value_get(map, other)) : text;
	return text == NULL ? "" : text;
}

/* Read a bounding box in degrees, longitude first, in the syntax of any version. */
static void box(struct catalog_reader_build *build,
		const struct catalog_reader_build_target *target, const struct catalog_value *value)
{
	const struct catalog_value *one = catalog_reader_build_first(value);
	char west[32], south[32], east[32], north[32], text[160];
	struct catalog_value *place;

	if (sscanf(text_at(one, "LowerCorner", "LowerCorner"), "%31s %31s", west, south) != 2 ||
	    sscanf(text_at(one, "UpperCorner", "UpperCorner"), "%31s %31s", east, north) != 2) {
		snprintf(west, sizeof west, "%s", text_at(one, "westBoundLongitude", "minx"));
		snprintf(south, sizeof south, "%s", text_at(one, "southBoundLatitude", "miny"));
		snprintf(east, sizeof east, "%s", text_at(one, "eastBoundLongitude", "maxx"));
		snprintf(north, sizeof north, "%s", text_at(one, "northBoundLatitude", "maxy"));
	}
	snprintf(text, sizeof text, "%s,%s,%s,%s", west, south, east, north);
	place = catalog_map_check(&build->error, catalog_value_new_map());
	catalog_reader_tree_set(build, place, "bbox", catalog_value_new_string(text));
	if (build->error == 0)
		catalog_reader_part_places(build, target, place);
	catalog_value_free(place);
}

/* Write "first/last" for a list of times or "start/end/step" intervals. */
static void write_period(const char *text, char ret_period[PERIOD_BYTES])
{
	char first[TIME_BYTES] = "", last[TIME_BYTES] = "";

	for (text += strspn(text, TIME_SPACE); *text != '\0'; text += strspn(text, TIME_SPACE)) {
		size_t len = strcspn(text, TIME_SPACE);
		char one[TIME_BYTES];

		snprintf(one, sizeof one, "%.*s", (int)(len < sizeof one ? len : sizeof one), text);
		text += len;
		if (one[0] == 'P' || strcmp(one, "0") == 0)
			continue; /* a step */
		if (first[0] == '\0' || strcmp(one, first) < 0)
			memcpy(first, one, sizeof one);
		if (strcmp(one, last) > 0)
			memcpy(last, one, sizeof one);
	}
	snprintf(ret_period, PERIOD_BYTES, "%s/%s", first, last);
}

/* The values of a dimension if it is "time", or NULL. */
static const char *times_of(const struct catalog_value *dimension)
{
	return strcasecmp(text_at(dimension, "name", "name"), "time") == 0
		       ? catalog_value_text(catalog_value_get(dimension, "@value"))
		       : NULL;
}

const char *catalog_reader_layers_times(const struct catalog_value *layer)
{
	static const char *const keys[] = {"Dimension", "Extent"};
	const char *times = NULL;

	for (size_t k = 0; k < COUNT(keys); k++) {
		const struct catalog_value *all = catalog_value_get(layer, keys[k]);

		for (size_t i = 0; times == NULL && i < catalog_reader_build_count(all); i++)
			times = times_of(catalog_reader_build_at(all, i));
	}
	return times;
}

/* The dimension "time" gives the period.  Other dimensions are parameters of a request. */
static void dimensions(struct catalog_reader_build *build,
		       const struct catalog_reader_build_target *target,
		       const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const char *times = times_of(catalog_reader_build_at(value, i));
		struct catalog_value *period;
		char text[PERIOD_BYTES];

		if (times == NULL)
			continue;
		write_period(times, text);
		period = catalog_value_new_string(text);
		if (catalog_map_check(&build->error, period) != NULL)
			catalog_reader_part_periods(build, target, period);
		catalog_value_free(period);
	}
}

/* Add the URLs of linked pages or records. */
static void links(struct catalog_reader_build *build,
		  const struct catalog_reader_build_target *target,
		  const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		const struct catalog_value *link = catalog_value_get(one, "OnlineResource");

		link = catalog_value_get(link == NULL ? one : link, "@id");
		catalog_reader_field_urls(build, target, link == NULL ? one : link);
	}
}

static const struct catalog_reader_build_row link_rows[] = {
	{"url", "accessURL", catalog_reader_field_url},
	{"format", "format", catalog_reader_field_line},
	{"layer", "title", catalog_reader_field_title},
};

static const struct catalog_reader_build_row rows[] = {
	{"Name", "identifier", catalog_reader_field_lines},
	{"Title", "title", catalog_reader_field_title},
	{"Abstract", "description", catalog_reader_tree_paragraphs},
	{"KeywordList/Keyword", "keyword", catalog_reader_field_keywords},
	{"Keywords/Keyword", "keyword", catalog_reader_field_keywords},
	{"Keywords", "keyword", catalog_reader_field_keywords}, /* WFS 1.0 */
	{"EX_GeographicBoundingBox", "spatial", box},
	{"WGS84BoundingBox", "spatial", box},
	{"LatLongBoundingBox", "spatial", box},
	{"LatLonBoundingBox", "spatial", box},
	{"Dimension", "temporal", dimensions},
	{"Extent", "temporal", dimensions}, /* WMS 1.1 */
	{"Attribution/Title", "creator", catalog_reader_part_agents},
	{"MetadataURL", "page", links},
	{"DataURL", "page", links},
	{"server-publisher", "publisher", catalog_reader_part_agent},
	{"server-rights", "rights", catalog_reader_rights_field},
	{"server", NULL, NULL},
	{"server-format", NULL, NULL},
	{"queryable", NULL, NULL},
	{"opaque", NULL, NULL},
	{"cascaded", NULL, NULL},
	{"noSubsets", NULL, NULL},
	{"MinScaleDenominator", NULL, NULL},
	{"MaxScaleDenominator", NULL, NULL},
};

/* Servers state their licence under AccessConstraints or under Fees. */
static void put_terms(struct catalog_reader_build *build, struct catalog_value *layer)
{
	struct catalog_value *fees = catalog_value_take(layer, "server-fees");

	if (fees != NULL && catalog_reader_build_add(layer, "server-rights", fees) != 0)
		build->error = -ENOMEM;
}

static void put_contact(struct catalog_reader_build *build, struct catalog_value *layer)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"server-person", "name"}, {"server-email", "email"}, {"server-phone", "phone"}};
	const struct catalog_reader_build_target target = {build->listing, "", "contact",
							   "contact"};
	struct catalog_value *node = catalog_reader_tree_node(build, moves, COUNT(moves), layer);

	if (catalog_value_count(node) > 0 && build->error == 0)
		catalog_reader_part_contacts(build, &target, node);
	catalog_value_free(node);
}

void catalog_reader_layers_build(const char *language, struct catalog_value *layer,
				 struct catalog_reader_build *build)
{
	const struct catalog_value *url = catalog_value_get(layer, "server");
	const struct catalog_value *name = catalog_value_get(layer, "Name");
	const struct catalog_value *format = catalog_value_get(layer, "server-format");
	struct catalog_reader_build_target files;
	struct catalog_value *link = catalog_value_new_map();

	catalog_reader_build_init(build, language);
	if (link == NULL)
		build->error = -ENOMEM;
	if (url != NULL && format != NULL && build->error == 0) {
		catalog_reader_tree_set(build, link, "url", catalog_value_clone(url));
		catalog_reader_tree_set(build, link, "format", catalog_value_clone(format));
		if (name != NULL)
			catalog_reader_tree_set(build, link, "layer", catalog_value_clone(name));
		files = (struct catalog_reader_build_target){build->listing, "", "distribution",
							     "server"};
		if (build->error == 0)
			catalog_reader_part_each(build, &files, link, link_rows, COUNT(link_rows));
	}
	catalog_value_free(link);
	put_terms(build, layer);
	put_contact(build, layer);
	catalog_reader_tree_build(build, rows, COUNT(rows), layer);
	catalog_reader_tree_keep_all(build, build->listing, layer);
}
