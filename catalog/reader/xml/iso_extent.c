#include "catalog/reader/xml/iso_extent.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/tree.h"

#define RING_POINT_MIN 4

/* --- polygons -------------------------------------------------------------------------------- */

/* The numbers in each position of a geometry; outer if it does not say. */
static long dimension_of(const struct catalog_value *geometry, long outer)
{
	const char *dimension = catalog_value_text(catalog_value_get(geometry, "srsDimension"));

	return dimension == NULL ? outer : strcmp(dimension, "3") == 0 ? 3 : 2;
}

/* Append the positions of a ring, "x y, x y, ...", to text.  Returns 0, -EBADMSG, -ENOMEM. */
static int write_ring(const struct catalog_value *ring, long dimension, size_t point_min,
		      struct catalog_buffer *text)
{
	static const char *const keys[] = {"posList", "pos", "coordinates"};
	const struct catalog_value *list = NULL;
	size_t count = 0;
	int r = 0;

	for (size_t i = 0; i < COUNT(keys) && list == NULL; i++)
		list = catalog_value_get(ring, keys[i]);
	dimension = dimension_of(list, dimension);
	for (size_t i = 0; i < catalog_reader_build_count(list); i++) {
		char room[32];
		const char *at = catalog_reader_build_text(catalog_reader_build_at(list, i), room);

		for (; r == 0 && at != NULL && at[strspn(at, " ,\t\r\n")] != '\0'; count++) {
			size_t len;

			at += strspn(at, " ,\t\r\n");
			len = strspn(at, "+-.0123456789eE");
			if (len == 0)
				return -EBADMSG;
			if ((long)(count % (size_t)dimension) < 2)
				r = catalog_buffer_print(text, "%s%.*s",
							 count == 0                       ? ""
							 : count % (size_t)dimension == 0 ? ", "
											  : " ",
							 (int)len, at);
			at += len;
		}
	}
	if (r == 0 && (count % (size_t)dimension != 0 || count < point_min * (size_t)dimension))
		r = -EBADMSG;
	return r;
}

/* The reference system as WKT has it in front: none where longitude is known to come first. */
static int write_system(const char *name, struct catalog_buffer *text)
{
	const char *code = name == NULL ? NULL : strrchr(name, ':');

	if (name != NULL && strchr(name, '/') != NULL)
		code = strrchr(name, '/');
	if (code == NULL || strstr(name, "EPSG") == NULL || strtol(code + 1, NULL, 10) <= 0)
		return 0;
	/* "EPSG:4326" is the old way to write it, and has the old order. */
	if (strncmp(name, "EPSG:", 5) == 0 &&
	    (strcmp(code + 1, "4326") == 0 || strcmp(code + 1, "4258") == 0))
		return 0;
	return catalog_buffer_print(text, "<http://www.opengis.net/def/crs/EPSG/0/%ld> ",
				    strtol(code + 1, NULL, 10));
}

/* Append "((ring), (hole))".  Returns 0, -EBADMSG, -ENOMEM. */
static int write_polygon(const struct catalog_value *polygon, long dimension,
			 struct catalog_buffer *text)
{
	const struct catalog_value *holes = catalog_value_get(polygon, "interior");
	int r = catalog_buffer_print(text, "((");

	dimension = dimension_of(polygon, dimension);
	if (r == 0)
		r = write_ring(catalog_value_get(polygon, "exterior"), dimension, RING_POINT_MIN,
			       text);
	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(holes); i++) {
		r = catalog_buffer_print(text, "), (");
		if (r == 0)
			r = write_ring(catalog_reader_build_at(holes, i), dimension, RING_POINT_MIN,
				       text);
	}
	return r == 0 ? catalog_buffer_print(text, "))") : r;
}

/* Gather copies of the polygons in a geometry, and the first reference system that is named. */
static int gather_polygons(const struct catalog_value *value, struct catalog_value *polygons,
			   const char **system)
{
	static const char *const members[] = {"surfaceMember", "surfaceMembers", "polygonMember",
					      "patches"};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one = catalog_reader_build_at(value, i);

		if (*system == NULL)
			*system = catalog_value_text(catalog_value_get(one, "srsName"));
		if (catalog_value_get(one, "exterior") != NULL)
			r = catalog_value_append(polygons, catalog_value_clone(one));
		for (size_t k = 0; r == 0 && k < COUNT(members); k++)
			r = gather_polygons(catalog_value_get(one, members[k]), polygons, system);
	}
	return r;
}

/* Append the WKT of polygons or, if there are none, of a point or line. */
static int write_geometry(const struct catalog_value *geometry,
			  const struct catalog_value *polygons, struct catalog_buffer *text)
{
	size_t count = catalog_value_count(polygons);
	long dimension = dimension_of(geometry, 2);
	struct catalog_buffer points = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++) {
		r = catalog_buffer_print(text, "%s",
					 i > 0       ? ", "
					 : count > 1 ? "MULTIPOLYGON ("
						     : "POLYGON ");
		if (r == 0)
			r = write_polygon(catalog_value_at(polygons, i, NULL), dimension, text);
	}
	if (count > 0)
		return r == 0 && count > 1 ? catalog_buffer_print(text, ")") : r;
	r = write_ring(geometry, dimension, 1, &points);
	if (r == 0)
		r = catalog_buffer_print(
			text, "%s (%.*s)",
			memchr(points.bytes, ',', points.len) == NULL ? "POINT" : "LINESTRING",
			(int)points.len, (const char *)points.bytes);
	catalog_buffer_close(&points);
	return r;
}

/* The WKT of a geometry of GML; NULL if it cannot be read. */
static struct catalog_value *geometry_of(struct catalog_reader_build *build,
					 const struct catalog_value *geometry)
{
	struct catalog_value *polygons = catalog_value_new_list(), *wkt = NULL;
	struct catalog_buffer text = {0};
	const char *system = NULL;
	int r = polygons == NULL ? -ENOMEM : gather_polygons(geometry, polygons, &system);

	if (r == 0)
		r = write_system(system, &text);
	if (r == 0)
		r = write_geometry(geometry, polygons, &text);
	catalog_value_free(polygons);
	if (r == 0)
		wkt = catalog_value_new_string_n((const char *)text.bytes, text.len);
	if (r == -ENOMEM || (r == 0 && wkt == NULL))
		build->error = -ENOMEM;
	catalog_buffer_close(&text);
	return wkt;
}

/* --- places ---------------------------------------------------------------------------------- */

/* "west,south,east,north", as the places of catalog/format/build/part.h are read; NULL if one is
 * missing.
 */
static struct catalog_value *box_of(struct catalog_reader_build *build,
				    const struct catalog_value *element)
{
	static const char *const sides[] = {"westBoundLongitude", "southBoundLatitude",
					    "eastBoundLongitude", "northBoundLatitude"};
	char text[200] = "";
	size_t len = 0;

	for (size_t i = 0; i < COUNT(sides); i++) {
		char room[32];
		const char *side =
			catalog_reader_build_text(catalog_value_get(element, sides[i]), room);

		if (side == NULL || strlen(side) > 40)
			return NULL;
		if (i > 0)
			text[len++] = ',';
		for (; *side != '\0'; side++)
			text[len++] = (char)(*side == ',' ? '.' : *side); /* "8,5" */
		text[len] = '\0';
	}
	return catalog_map_check(&build->error, catalog_value_new_string(text));
}

/* Whether an element says where the dataset is not. */
static bool is_outside(const struct catalog_value *element)
{
	const char *code = catalog_value_text(catalog_value_get(element, "extentTypeCode"));

	return code != NULL && (strcmp(code, "0") == 0 || strcmp(code, "false") == 0);
}

/* What an element says of a place, as a node; NULL if nothing that is known. */
static struct catalog_value *place_of(struct catalog_reader_build *build,
				      const struct catalog_value *element)
{
	const struct catalog_value *identifier = catalog_value_get(element, "geographicIdentifier");
	const struct catalog_value *name = catalog_value_get(identifier, "code");
	const struct catalog_value *id = catalog_value_get(catalog_reader_build_first(name), "@id");
	struct catalog_value *node;

	if (is_outside(element))
		return NULL;
	node = catalog_value_new_map();
	if (catalog_map_check(&build->error, node) == NULL)
		return NULL;
	catalog_reader_tree_set(build, node, "bbox", box_of(build, element));
	catalog_reader_tree_set(build, node, "geometry",
				geometry_of(build, catalog_value_get(element, "polygon")));
	if (name != NULL)
		catalog_reader_tree_set(build, node, "name", catalog_value_clone(name));
	if (id != NULL)
		catalog_reader_tree_set(build, node, "id", catalog_value_clone(id));
	if (catalog_value_count(node) > 0)
		return node;
	catalog_value_free(node);
	return NULL;
}

/* One name, one box and one geometry are one place; of several nobody can tell which belong
 * together.  Returns that place, or NULL. */
static struct catalog_value *join(struct catalog_reader_build *build,
				  const struct catalog_value *nodes)
{
	struct catalog_value *place = catalog_map_check(&build->error, catalog_value_new_map());

	for (size_t i = 0; i < catalog_value_count(nodes); i++) {
		const struct catalog_value *node = catalog_value_at(nodes, i, NULL);

		for (size_t k = 0; k < catalog_value_count(node); k++) {
			const char *key;
			const struct catalog_value *value = catalog_value_at(node, k, &key);

			if (catalog_value_get(place, key) != NULL) {
				catalog_value_free(place);
				return NULL;
			}
			catalog_reader_tree_set(build, place, key, catalog_value_clone(value));
		}
	}
	return place;
}

static void put_places(struct catalog_reader_build *build, struct catalog_value *extent)
{
	const struct catalog_reader_build_target target = {build->listing, "", "spatial", "extent"};
	struct catalog_value *elements =
		catalog_reader_tree_take(build, extent, "geographicElement");
	struct catalog_value *nodes = catalog_map_check(&build->error, catalog_value_new_list());
	struct catalog_value *named, *joined;
	bool has_name = false;

	for (size_t i = 0; i < catalog_reader_build_count(elements) && build->error == 0; i++) {
		const struct catalog_value *element = catalog_reader_build_at(elements, i);
		struct catalog_value *node = place_of(build, element);

		has_name = has_name || catalog_value_get(node, "name") != NULL;
		if (node == NULL)
			catalog_reader_tree_keep(build, build->listing, "geographicElement",
						 element);
		else if (catalog_value_append(nodes, node) != 0)
			build->error = -ENOMEM;
	}
	named = has_name ? NULL
			 : catalog_reader_tree_node(
				   build, &(struct catalog_reader_tree_move){"description", "name"},
				   1, extent);
	if (catalog_value_count(named) > 0 && build->error == 0) {
		catalog_map_push(&build->error, nodes, named);
		named = NULL;
	}
	joined = join(build, nodes);
	if (build->error == 0)
		catalog_reader_part_places(build, &target, joined != NULL ? joined : nodes);
	catalog_value_free(joined);
	catalog_value_free(named);
	catalog_value_free(nodes);
	catalog_value_free(elements);
}

/* --- periods --------------------------------------------------------------------------------- */

/* Leave of an end of a period only its date: "now" and "unknown" are open ends. */
static void settle(struct catalog_reader_build *build, struct catalog_value *node, const char *key)
{
	struct catalog_value *end = catalog_value_take(node, key);
	const struct catalog_value *one = catalog_reader_build_first(end);

	if (catalog_value_type(one) == CATALOG_VALUE_MAP)
		one = catalog_value_get(one, "@value");
	if (one != NULL)
		catalog_reader_tree_set(build, node, key, catalog_value_clone(one));
	catalog_value_free(end);
}

static void put_periods(struct catalog_reader_build *build, struct catalog_value *extent)
{
	static const struct catalog_reader_tree_move moves[] = {
		{"extent/beginPosition", "start"}, {"extent/begin/timePosition", "start"},
		{"extent/endPosition", "end"},     {"extent/end/timePosition", "end"},
		{"extent/timePosition", "start"},
	};
	const struct catalog_reader_build_target target = {build->listing, "", "temporal",
							   "extent"};
	struct catalog_value *elements = catalog_reader_tree_take(build, extent, "temporalElement");

	for (size_t i = 0; i < catalog_reader_build_count(elements) && build->error == 0; i++) {
		struct catalog_value *element =
			catalog_value_clone(catalog_reader_build_at(elements, i));
		bool is_instant = catalog_value_get(catalog_value_get(element, "extent"),
						    "timePosition") != NULL;
		struct catalog_value *node =
			catalog_reader_tree_node(build, moves, COUNT(moves), element);

		settle(build, node, "start");
		settle(build, node, "end");
		if (is_instant && catalog_value_get(node, "start") != NULL)
			catalog_reader_tree_set(
				build, node, "end",
				catalog_value_clone(catalog_value_get(node, "start")));
		if (build->error == 0 && catalog_value_count(node) > 0)
			catalog_reader_part_periods(build, &target, node);
		catalog_reader_tree_keep(build, build->listing, "temporalElement", element);
		catalog_value_free(element);
		catalog_value_free(node);
	}
	catalog_value_free(elements);
}

void catalog_reader_iso_extent_field(struct catalog_reader_build *build,
				     const struct catalog_reader_build_target *target,
				     const struct catalog_value *value)
{
	for (size_t i = 0; i < catalog_reader_build_count(value) && build->error == 0; i++) {
		struct catalog_value *extent = catalog_map_check(
			&build->error, catalog_value_clone(catalog_reader_build_at(value, i)));

		put_places(build, extent);
		put_periods(build, extent);
		catalog_reader_tree_keep(build, target->into, target->from, extent);
		catalog_value_free(extent);
	}
}
