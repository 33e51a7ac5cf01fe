#include "catalog/reader/xml/iso_extent.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/tree.h"

#define WKT_BYTES_MAX  ((size_t)64 * 1024) /* of a geometry, see docs/reference/listing.md */
#define RING_POINT_MIN 4

/* --- polygons -------------------------------------------------------------------------------- */

/* Append the positions of a ring, "x y, x y, ...", to text.  Returns 0, -EBADMSG, -ENOMEM. */
static int write_ring(const struct catalog_value *ring, long dimension, struct catalog_buffer *text)
{
	static const char *const keys[] = {"posList", "pos", "coordinates"};
	const struct catalog_value *list = NULL;
	size_t count = 0;
	int r = 0;

	for (size_t i = 0; i < COUNT(keys) && list == NULL; i++)
		list = catalog_value_get(ring, keys[i]);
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
	if (r == 0 && (count % (size_t)dimension != 0 ||
		       count < RING_POINT_MIN * (size_t)dimension || text->len > WKT_BYTES_MAX))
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

/* The WKT of a polygon of GML; NULL if it is none that is plain. */
static struct catalog_value *polygon_of(struct catalog_reader_build *build,
					const struct catalog_value *polygon)
{
	const struct catalog_value *exterior = catalog_value_get(polygon, "exterior");
	const struct catalog_value *holes = catalog_value_get(polygon, "interior");
	const char *dimension = catalog_value_text(catalog_value_get(polygon, "srsDimension"));
	long count = dimension != NULL && strcmp(dimension, "3") == 0 ? 3 : 2;
	struct catalog_value *wkt = NULL;
	struct catalog_buffer text = {0};
	int r;

	if (catalog_value_type(exterior) != CATALOG_VALUE_MAP)
		return NULL;
	r = write_system(catalog_value_text(catalog_value_get(polygon, "srsName")), &text);
	if (r == 0)
		r = catalog_buffer_print(&text, "POLYGON ((");
	if (r == 0)
		r = write_ring(exterior, count, &text);
	for (size_t i = 0; r == 0 && i < catalog_reader_build_count(holes); i++) {
		r = catalog_buffer_print(&text, "), (");
		if (r == 0)
			r = write_ring(catalog_reader_build_at(holes, i), count, &text);
	}
	if (r == 0)
		r = catalog_buffer_print(&text, "))");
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
	struct catalog_value *box;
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
	box = catalog_value_new_string(text);
	if (box == NULL)
		build->error = -ENOMEM;
	return box;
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
	const struct catalog_value *id = catalog_value_get(
		catalog_reader_build_count(name) > 0 ? catalog_reader_build_at(name, 0) : NULL,
		"@id");
	struct catalog_value *node;

	if (is_outside(element))
		return NULL;
	node = catalog_value_new_map();
	if (node == NULL) {
		build->error = -ENOMEM;
		return NULL;
	}
	catalog_reader_tree_set(build, node, "bbox", box_of(build, element));
	catalog_reader_tree_set(build, node, "geometry",
				polygon_of(build, catalog_value_get(element, "polygon")));
	if (name != NULL)
		catalog_reader_tree_set(build, node, "name", catalog_value_clone(name));
	if (id != NULL)
		catalog_reader_tree_set(build, node, "id", catalog_value_clone(id));
	if (catalog_value_count(node) > 0)
		return node;
	catalog_value_free(node);
	return NULL;
}

/* One name and one box are one place; of several nobody can tell which belong together.  Returns
 * whether nodes were made one. */
static bool join(struct catalog_reader_build *build, struct catalog_value *nodes)
{
	struct catalog_value *first, *second;

	if (catalog_value_count(nodes) != 2)
		return false;
	first = (struct catalog_value *)(uintptr_t)catalog_value_at(nodes, 0, NULL); /* ours */
	second = (struct catalog_value *)(uintptr_t)catalog_value_at(nodes, 1, NULL);
	for (size_t i = 0; i < catalog_value_count(second); i++) {
		const char *key;

		(void)catalog_value_at(second, i, &key); /* only for the key */
		if (catalog_value_get(first, key) != NULL)
			return false;
	}
	for (size_t i = 0; i < catalog_value_count(second); i++) {
		const char *key;
		const struct catalog_value *value = catalog_value_at(second, i, &key);

		catalog_reader_tree_set(build, first, key, catalog_value_clone(value));
	}
	return true;
}

static void put_places(struct catalog_reader_build *build, struct catalog_value *extent)
{
	const struct catalog_reader_build_target target = {build->listing, "", "spatial", "extent"};
	struct catalog_value *elements =
		catalog_reader_tree_take(build, extent, "geographicElement");
	struct catalog_value *nodes = catalog_value_new_list(), *named;
	bool has_name = false;

	if (nodes == NULL)
		build->error = -ENOMEM;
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
		if (catalog_value_append(nodes, named) != 0)
			build->error = -ENOMEM;
		named = NULL;
	}
	if (build->error == 0)
		catalog_reader_part_places(build, &target,
					   join(build, nodes) ? catalog_value_at(nodes, 0, NULL)
							      : nodes);
	catalog_value_free(named);
	catalog_value_free(nodes);
	catalog_value_free(elements);
}

/* --- periods --------------------------------------------------------------------------------- */

/* Leave of an end of a period only its date: "now" and "unknown" are open ends. */
static void settle(struct catalog_reader_build *build, struct catalog_value *node, const char *key)
{
	struct catalog_value *end = catalog_value_take(node, key);
	const struct catalog_value *one =
		catalog_reader_build_count(end) > 0 ? catalog_reader_build_at(end, 0) : NULL;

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
		struct catalog_value *extent =
			catalog_value_clone(catalog_reader_build_at(value, i));

		if (extent == NULL)
			build->error = -ENOMEM;
		put_places(build, extent);
		put_periods(build, extent);
		catalog_reader_tree_keep(build, target->into, target->from, extent);
		catalog_value_free(extent);
	}
}
