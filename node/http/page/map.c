#include "node/http/page/map.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/bounds.h"
#include "catalog/base/value_get.h"
#include "node/http/page/names.h"

#define LEFT      (-144.0) /* of the drawing, as its x and y */
#define TOP       (-84.0)
#define WIDTH     288.0
#define HEIGHT    142.0
#define WIDTH_MIN 60.0 /* of a part: less has no coast that one knows */
#define DOTS_MAX  80
#define COUNT_MIN 20 /* that has the largest dot: where all are few, all are small */
#define BOXES_MAX 20

static const struct place {
	char country[3];
	short longitude, latitude;
} places_of[] = {
#include "node/http/page/places.inc"
};
#define PLACES (sizeof places_of / sizeof places_of[0])

static struct node_view *add_map(struct node_view *parent, double left, double top, double width,
				 double height)
{
	struct node_view *map = node_view_map(parent, "map"), *world = node_view_map(map, "world");

	node_view_print(map, "frame", "%.4g %.4g %.4g %.4g", left, top, width, height);
	node_view_print(world, "x", "%g", LEFT);
	node_view_print(world, "y", "%g", TOP);
	node_view_print(world, "width", "%g", WIDTH);
	node_view_print(world, "height", "%g", HEIGHT);
	return map;
}

struct node_view *node_map_add_world(struct node_view *parent)
{
	return add_map(parent, LEFT, TOP, WIDTH, HEIGHT);
}

/* --- countries ---------------------------------------------------------------------------- */

static int compare(const void *code, const void *place)
{
	return strcmp(code, ((const struct place *)place)->country);
}

struct node_view *node_map_add_pin(struct node_view *list, const char *country, const char *origin)
{
	const struct place *to = bsearch(country, places_of, PLACES, sizeof *to, compare);
	const struct place *from = bsearch(origin, places_of, PLACES, sizeof *from, compare);
	struct node_view *pin;

	if (to == NULL)
		return NULL;
	pin = node_view_map(list, NULL);
	node_view_print(pin, "x", "%.4g", to->longitude * NODE_MAP_STRETCH);
	node_view_print(pin, "y", "%d", -to->latitude);
	if (from != NULL) {
		double dx = (to->longitude - from->longitude) * NODE_MAP_STRETCH;
		double dy = from->latitude - to->latitude;

		node_view_print(pin, "line", "M%.4g %dq%.4g %.4g %.4g %.4g",
				from->longitude * NODE_MAP_STRETCH, -from->latitude, dx / 2,
				fmin(dy, 0) - fabs(dx) / 6, dx, dy);
	}
	return pin;
}

static void add_dot(struct node_page *page, struct node_view *dots, const struct catalog_value *one,
		    double largest)
{
	const char *code = catalog_value_get_text(one, "value");
	int64_t count = catalog_value_get_int(one, "count", 0);
	char upper[3] = "", name[NODE_LOCALE_NAME_BYTES];
	struct node_view *dot;

	if (strlen(code) == 2)
		(void)snprintf(upper, sizeof upper, "%c%c", code[0] & ~0x20, code[1] & ~0x20);
	dot = count > 0 ? node_map_add_pin(dots, upper, "") : NULL;
	if (dot == NULL)
		return;
	node_view_text(dot, "code", upper);
	node_view_print(dot, "radius", "%.2g", 1.3 + 6 * sqrt((double)count / largest));
	node_view_text(dot, "name", node_names_of(page, "country", upper, name));
	if (page->search != NULL) /* keep the filters of the home page */
		node_page_target(page, dot, "search_url", "/",
				 &(const struct node_http_search_change){"country", upper}, 1);
	node_view_number(dot, "count", count);
}

struct node_view *node_map_add_countries(struct node_page *page, struct node_view *parent,
					 const struct catalog_value *values)
{
	struct node_view *map = node_map_add_world(parent);
	struct node_view *dots = node_view_list(map, "dots");
	size_t count = catalog_value_count(values);
	double largest = COUNT_MIN;

	for (size_t i = 0; i < count; i++)
		largest = fmax(largest, (double)catalog_value_get_int(
						catalog_value_at(values, i, NULL), "count", 0));
	for (size_t i = 0; i < count && i < DOTS_MAX; i++)
		add_dot(page, dots, catalog_value_at(values, i, NULL), largest);
	return map;
}

/* --- boxes -------------------------------------------------------------------------------- */

struct box {
	double west, south, east, north; /* east may be over 180 */
};

static struct box unwrap(const struct catalog_bounds *box)
{
	return (struct box){box->west, box->south, catalog_bounds_reach(box), box->north};
}

/* A box, which one must see however small it is; over the date line it stands at both ends. */
static void add_box(struct node_view *list, const struct box *box, double width)
{
	double w = fmax((box->east - box->west) * NODE_MAP_STRETCH, width / 60);
	double h = fmax(box->north - box->south, width / 60);

	for (int side = 0; side < (box->east > 180 ? 2 : 1); side++) {
		struct node_view *view = node_view_map(list, NULL);

		node_view_print(view, "x", "%.5g", (box->west - 360 * side) * NODE_MAP_STRETCH);
		node_view_print(view, "y", "%.5g", -fmax(box->north, box->south));
		node_view_print(view, "width", "%.4g", w);
		node_view_print(view, "height", "%.4g", h);
	}
}

/* The part of the world around all boxes, with room around it. */
static struct box frame_of(const struct box *all)
{
	double x = (all->west + all->east) / 2 * NODE_MAP_STRETCH;
	double y = -(all->north + all->south) / 2;
	double width = fmax((all->east - all->west) * NODE_MAP_STRETCH * 1.6,
			    (all->north - all->south) * 1.6 * WIDTH / HEIGHT);
	double height;

	width = fmin(fmax(width, WIDTH_MIN), WIDTH);
	height = width * HEIGHT / WIDTH;
	x = fmin(fmax(x - width / 2, LEFT), LEFT + WIDTH - width);
	y = fmin(fmax(y - height / 2, TOP), TOP + HEIGHT - height);
	return (struct box){.west = x, .north = y, .east = width, .south = height};
}

void node_map_add_places(struct node_view *parent, const struct catalog_value *places)
{
	struct catalog_bounds bounds;
	struct box box, frame;
	struct node_view *list;

	if (!catalog_bounds_merge(places, &bounds))
		return;
	box = unwrap(&bounds);
	if (box.east > 180) /* the map ends at the date line, so it shows both ends */
		box = (struct box){-180, box.south, 180, box.north};
	frame = frame_of(&box);
	list = node_view_list(add_map(parent, frame.west, frame.north, frame.east, frame.south),
			      "boxes");
	for (size_t i = 0, count = 0; i < catalog_value_count(places) && count < BOXES_MAX; i++) {
		if (!catalog_bounds_read(
			    catalog_value_get(catalog_value_at(places, i, NULL), "bbox"), &bounds))
			continue;
		box = unwrap(&bounds);
		add_box(list, &box, frame.east);
		count++;
	}
}

/* Read "west,south,east,north". */
static bool read_sides(const char *bbox, struct box *ret_box)
{
	double sides[4];
	char *end;

	for (size_t i = 0; i < 4; i++) {
		sides[i] = strtod(bbox, &end);
		if (end == bbox || !(fabs(sides[i]) <= (i % 2 == 0 ? 180 : 90)))
			return false;
		bbox = end + (*end == ',');
	}
	*ret_box = (struct box){sides[0], sides[1], sides[2], sides[3]};
	if (ret_box->east < ret_box->west)
		ret_box->east += 360;
	return true;
}

void node_map_add_field(struct node_view *parent, const char *bbox)
{
	struct node_view *map = node_map_add_world(parent);
	struct box box;

	node_view_flag(map, "drawable", true);
	if (read_sides(bbox, &box))
		add_box(node_view_list(map, "boxes"), &box, WIDTH);
}
