/* catalog/format/build/part_places.c - places, of catalog/format/build/part.h: names, boxes,
 * geometry. */
#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/build/part.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/json.h"
#include "catalog/format/build/geometry.h"
#include "catalog/format/build/part_kind.h"
#include "catalog/format/build/shape.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"
#include "catalog/vocabulary/format.h"
#include "catalog/vocabulary/reader_country.h"

#define SMALL_DEGREES 20
#define POLAR_DEGREES 75

static void check(struct catalog_reader_build *build, int r)
{
	if (r == -ENOMEM)
		build->error = r;
}

static void put_box(struct catalog_reader_build *build, struct catalog_value *part,
		    const double box[4])
{
	const struct catalog_reader_build_target target = {part, "", "bbox", "bbox"};
	struct catalog_value *list = catalog_value_new_list();

	for (size_t i = 0; i < 4 && list != NULL; i++)
		check(build, catalog_value_append(list, catalog_value_new_double(box[i])));
	catalog_reader_build_set(build, &target, list);
}

/* Whether west and east of a small box were exchanged.  Read across the 180th meridian, it would be
 * a narrow belt around nearly the whole earth, which is plausible only near a pole or for a global
 * grid that starts at Greenwich. */
static bool is_reversed(const double box[4])
{
	return box[0] > box[2] && box[0] - box[2] <= SMALL_DEGREES &&
	       box[3] - box[1] <= SMALL_DEGREES && box[1] > -POLAR_DEGREES &&
	       box[3] < POLAR_DEGREES && (box[0] > 1 || box[2] < -1);
}

/* Whether a value would be a box if its north and south were exchanged, and write that box.  If
 * west and east are exchanged as well, the order of the sides is unknown. */
static bool is_upside_down(const struct catalog_value *value, double ret_box[4])
{
	struct catalog_reader_geometry shape = {0};
	bool is_box = catalog_reader_geometry_read(value, &shape) == 0;
	double north = shape.min[1];

	shape.min[1] = shape.max[1];
	shape.max[1] = north;
	return is_box && shape.min[1] < north &&
	       catalog_reader_geometry_degrees(&shape, ret_box) == 0 && ret_box[0] <= ret_box[2];
}

static bool set_box(struct catalog_reader_build *build, struct catalog_value *part,
		    const char *path, const struct catalog_value *value)
{
	const struct catalog_reader_build_target target = {part, path, "bbox", "bbox"};
	double box[4];

	if (!build->is_exact && is_upside_down(value, box)) {
		put_box(build, part, box);
		catalog_reader_build_repaired(build, &target, value);
		return true;
	}
	if (catalog_reader_geometry_box(value, box) != 0)
		return false;
	if (is_reversed(box) && !build->is_exact) {
		put_box(build, part, (double[]){box[2], box[1], box[0], box[3]});
		catalog_reader_build_repaired(build, &target, value);
	} else {
		put_box(build, part, box);
	}
	return true;
}

/* Geometry stays text as given; a GeoJSON object becomes its text. */
static void part_geometry(struct catalog_reader_build *build,
			  const struct catalog_reader_build_target *target,
			  const struct catalog_value *value)
{
	const struct catalog_value *one = catalog_reader_geometry_find(value);
	const char *text;
	struct catalog_buffer json = {0};

	if (catalog_reader_build_count(value) == 0)
		return;
	if (one == NULL)
		one = catalog_reader_geometry_value(catalog_reader_build_at(value, 0));
	text = catalog_value_text(one);
	if (catalog_value_get(target->into, target->key) != NULL) {
		catalog_reader_build_keep(build, target, value);
		return;
	}
	if (text == NULL && catalog_value_get(one, "coordinates") != NULL) {
		check(build, catalog_json_write(one, CATALOG_JSON_COMPACT, &json));
		check(build, catalog_buffer_append(&json, "", 1));
		if (build->error == 0)
			text = (const char *)json.bytes;
	}
	if (text != NULL && catalog_reader_geometry_is(text) && strlen(text) <= 64u * 1024 &&
	    catalog_utf8_is_text(text, strlen(text), true))
		catalog_reader_build_set(build, target, catalog_value_new_string(text));
	else {
		/* What is left of one that is too long. */
		if (catalog_value_get(target->into, "bbox") == NULL)
			(void)set_box(build, target->into, target->path, one);
		catalog_reader_build_repaired(build, target, value);
	}
	if (!catalog_reader_geometry_are_one(value))
		catalog_reader_build_repaired(build, target, value);
	catalog_buffer_close(&json);
}

static void part_box(struct catalog_reader_build *build,
		     const struct catalog_reader_build_target *target,
		     const struct catalog_value *value)
{
	const struct catalog_reader_build_target geometry = {target->into, target->path, "geometry",
							     target->from};
	bool is_set = false;

	if (catalog_reader_build_count(value) == 0)
		return;
	if (catalog_value_get(target->into, target->key) != NULL) {
		catalog_reader_build_keep(build, target, value);
		return;
	}
	/* The four numbers themselves, or one box in several forms. */
	is_set = set_box(build, target->into, target->path, value);
	for (size_t i = 0; !is_set && i < catalog_reader_build_count(value); i++)
		is_set = set_box(build, target->into, target->path,
				 catalog_reader_geometry_value(catalog_reader_build_at(value, i)));
	if (is_set)
		return;
	/* One in a projection has its box made of its geometry, see catalog/reader/core/place.h.
	 */
	if (catalog_reader_geometry_find(value) != NULL &&
	    catalog_value_get(target->into, "geometry") == NULL)
		part_geometry(build, &geometry, value);
	else
		catalog_reader_build_repaired(build, target, value);
}

/* Extend a box to contain a shape and count the shape, unless it crosses the 180th meridian. */
static void extend(const struct catalog_value *shape, double all[4], size_t *count)
{
	double box[4];

	if (catalog_reader_geometry_box(shape, box) != 0 || box[0] > box[2])
		return;
	for (size_t i = 0; i < 4; i++)
		if (*count == 0 || (i < 2 ? box[i] < all[i] : box[i] > all[i]))
			all[i] = box[i];
	++*count;
}

/* schema.org's GeoShape and GeoCoordinates. */
static void part_shape(struct catalog_reader_build *build,
		       const struct catalog_reader_build_target *target,
		       const struct catalog_value *value)
{
	double all[4] = {0};
	size_t count = 0;

	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		struct catalog_value *text = NULL;
		int r = catalog_reader_shape_read(one, &text);

		check(build, r);
		if (r != 0)
			catalog_reader_build_keep(build, target, one);
		else if (catalog_reader_geometry_is(catalog_value_text(text)))
			catalog_reader_part_fill(build, target->into, target->path, "geometry",
						 part_geometry, text);
		else
			catalog_reader_part_fill(build, target->into, target->path, "bbox",
						 part_box, text);
		if (r == 0)
			extend(text, all, &count);
		catalog_value_free(text);
	}
	if (count > 1 && count == catalog_reader_build_count(value)) {
		catalog_value_free(catalog_value_take(target->into, "bbox"));
		put_box(build, target->into, all);
	}
}

static void part_country(struct catalog_reader_build *build,
			 const struct catalog_reader_build_target *target,
			 const struct catalog_value *value)
{
	char room[32], country[3];
	const char *text = catalog_reader_build_iri(catalog_reader_build_first(value), room);

	if (text != NULL && catalog_reader_country_find(text, country) == 0)
		catalog_reader_build_set(build, target, catalog_value_new_string(country));
	else if (catalog_reader_build_count(value) > 0)
		catalog_reader_build_repaired(build, target, value);
}

static const struct catalog_reader_build_row place_rows[] = {
	{"name", "name", catalog_reader_field_title},
	{"text", "name", catalog_reader_field_title},
	{"skos:prefLabel", "name", catalog_reader_field_title},
	{"rdfs:label", "name", catalog_reader_field_title},
	{"prefLabel", "name", catalog_reader_field_title},
	{"locn:geographicName", "name", catalog_reader_field_title},
	{"schema:name", "name", catalog_reader_field_title},
	{"id", "id", catalog_reader_field_line},
	{"@id", "id", catalog_reader_field_line},
	{"uri", "id", catalog_reader_field_line},
	{"dct:identifier", "id", catalog_reader_field_line},
	{"country", "country", part_country},
	{"bbox", "bbox", part_box},
	{"dcat:bbox", "bbox", part_box},
	{"geometry", "geometry", part_geometry},
	{"geom", "geometry", part_geometry},
	{"locn:geometry", "geometry", part_geometry},
	{"geosparql:hasGeometry", "geometry", part_geometry},
	{"geosparql:asWKT", "geometry", part_geometry},
	{"geosparql:asGeoJSON", "geometry", part_geometry},
	{"schema:geo", "geometry", part_shape},
	{"@type", "extra", catalog_reader_field_type},
	{"extra", "extra", catalog_reader_field_extra},
};

/* The country that a place's id or name says. */
static void find_country(struct catalog_reader_build *build, struct catalog_value *part)
{
	const struct catalog_value *names = catalog_value_get(part, "name");
	const char *id = catalog_value_text(catalog_value_get(part, "id"));
	char country[3] = "";

	if (catalog_value_get(part, "country") != NULL)
		return;
	if (id == NULL || catalog_reader_country_find(id, country) != 0)
		for (size_t i = 0; i < catalog_value_count(names) && country[0] == '\0'; i++)
			if (catalog_reader_country_find(
				    catalog_value_text(catalog_value_at(names, i, NULL)),
				    country) != 0)
				country[0] = '\0';
	if (country[0] != '\0')
		catalog_reader_part_set_text(build, part, "", "country", country);
}

static void finish_place(struct catalog_reader_build *build, struct catalog_value *part)
{
	struct catalog_value *point = NULL;

	find_country(build, part);
	/* A schema.org Place may have its latitude and longitude without "geo". */
	if (catalog_value_get(part, "geometry") == NULL &&
	    catalog_value_get(part, "bbox") == NULL) {
		double box[4];

		check(build, catalog_reader_shape_read(catalog_value_get(part, "extra"), &point));
		if (point != NULL && catalog_reader_geometry_box(point, box) == 0)
			put_box(build, part, box);
	}
	catalog_value_free(point);
}

/* Whether a text is a number or the path of a file, as below a heading such as "Location". */
static bool names_no_place(const char *text)
{
	const char *dot = strrchr(text, '.'), *scheme = strstr(text, "://");
	struct catalog_span format;

	text += strspn(text, " ");
	if (scheme != NULL)
		return strncasecmp(text, "http", 4) != 0 &&
		       strcspn(text, " ") > (size_t)(scheme - text);
	return (text[strspn(text, "0123456789.,+- ")] == '\0' &&
		strpbrk(text, "0123456789") != NULL) ||
	       (text[0] == '/' && text[1] != '\0') || strncmp(text, "./", 2) == 0 ||
	       strncmp(text, "~/", 2) == 0 || strncmp(text, "\\\\", 2) == 0 ||
	       (text[0] != '\0' && strncmp(text + 1, ":\\", 2) == 0) ||
	       (dot != NULL && dot > text && strlen(dot) > 3 && islower((unsigned char)dot[1]) &&
		(format = catalog_format_find(dot + 1, strlen(dot + 1))).len > 0 &&
		format.bytes != (const uint8_t *)dot + 1);
}

static void place_of_text(struct catalog_reader_build *build, struct catalog_value *part,
			  const char *path, const struct catalog_value *value)
{
	char room[32];
	const char *text = catalog_reader_build_text(value, room);

	if (text != NULL && catalog_reader_geometry_is(text))
		catalog_reader_part_fill(build, part, path, "geometry", part_geometry, value);
	else if (text != NULL && strstr(text, "://") != NULL && catalog_url_check(text) == 0)
		catalog_reader_part_set_text(build, part, path, "id", text);
	else if (!set_box(build, part, path, catalog_reader_geometry_value(value)))
		catalog_reader_part_fill(build, part, path, "name", catalog_reader_field_title,
					 value);
}

/* The values that may be places; NULL if all of them are. */
static struct catalog_value *drop_non_places(struct catalog_reader_build *build,
					     const struct catalog_value *value)
{
	struct catalog_value *kept = catalog_map_check(&build->error, catalog_value_new_list());
	size_t count = catalog_reader_build_count(value);

	for (size_t i = 0; i < count; i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);
		char room[32];
		const char *text = catalog_reader_build_text(one, room);
		double box[4];

		if (text == NULL || !names_no_place(text) || catalog_reader_geometry_is(text) ||
		    is_upside_down(one, box) ||
		    catalog_reader_geometry_box(catalog_reader_geometry_value(one), box) == 0)
			catalog_map_push(&build->error, kept, catalog_value_clone(one));
	}
	if (catalog_value_count(kept) == count)
		catalog_map_drop(&kept);
	return kept;
}

/* Append the place that has value alone, under key. */
static void append_wrapped(struct catalog_reader_build *build,
			   const struct catalog_reader_build_target *target, const char *key,
			   const struct catalog_value *value,
			   const struct catalog_reader_part_kind *kind)
{
	struct catalog_value *wrapped = catalog_value_new_map();

	if (wrapped == NULL || catalog_value_set(wrapped, key, catalog_value_clone(value)) != 0)
		build->error = -ENOMEM;
	else
		catalog_reader_part_append(build, target, wrapped, kind);
	catalog_value_free(wrapped);
}

CATALOG_READER_PART(places)
{
	static const struct catalog_reader_part_kind place = {place_rows, COUNT(place_rows),
							      place_of_text, finish_place, NULL};
	struct catalog_value *kept = NULL;
	double box[4];

	/* The four numbers of one box, not four places; GeoJSON, not a node. */
	if (catalog_value_type(value) == CATALOG_VALUE_LIST &&
	    (catalog_reader_geometry_box(value, box) == 0 || is_upside_down(value, box)))
		append_wrapped(build, target, "bbox", value, &place);
	else if (catalog_value_get(value, "coordinates") != NULL)
		append_wrapped(build, target, "geometry", value, &place);
	else if (build->is_exact || (kept = drop_non_places(build, value)) == NULL)
		catalog_reader_part_append(build, target, value, &place);
	if (kept != NULL) {
		catalog_reader_part_append(build, target, kept, &place);
		catalog_reader_build_repaired(build, target, value);
	}
	catalog_value_free(kept);
}
