#include "catalog/base/bounds.h"

#include <math.h>
#include <string.h>

#define DEGREES 360

/* The boxes whose west sides are in one degree: the least west, and the furthest east. */
struct strip {
	double west, east, reach;
	bool is_used;
};

bool catalog_bounds_read(const struct catalog_value *bbox, struct catalog_bounds *ret_box)
{
	double sides[4];

	if (catalog_value_count(bbox) != 4)
		return false;
	for (size_t i = 0; i < 4; i++) {
		const struct catalog_value *side = catalog_value_at(bbox, i, NULL);

		if (catalog_value_type(side) != CATALOG_VALUE_INT &&
		    catalog_value_type(side) != CATALOG_VALUE_DOUBLE)
			return false;
		sides[i] = catalog_value_double(side);
		if (!(fabs(sides[i]) <= (i % 2 == 0 ? 180 : 90)))
			return false;
	}
	*ret_box = (struct catalog_bounds){sides[0], sides[1], sides[2], sides[3]};
	return true;
}

double catalog_bounds_reach(const struct catalog_bounds *box)
{
	return box->east + (box->west > box->east ? DEGREES : 0);
}

/* Set west and east to the sides of the widest gap.  Of equal gaps, that at the date line wins. */
static void avoid_widest_gap(const struct strip strips[DEGREES + 1], struct strip last,
			     struct catalog_bounds *box)
{
	double widest = 0;

	box->west = -180;
	box->east = 180;
	last.reach -= DEGREES;
	for (const struct strip *strip = strips; strip <= strips + DEGREES; strip++) {
		if (strip->is_used && strip->west - last.reach > widest) {
			widest = strip->west - last.reach;
			box->west = strip->west;
			box->east = last.east;
		}
		if (strip->is_used && strip->reach > last.reach)
			last = *strip;
	}
}

bool catalog_bounds_merge(const struct catalog_value *places, struct catalog_bounds *ret_box)
{
	struct catalog_bounds box, all = {.south = 90, .north = -90};
	struct strip strips[DEGREES + 1], last = {0};

	for (size_t i = 0; i < catalog_value_count(places); i++) {
		struct strip one, *strip;

		if (!catalog_bounds_read(
			    catalog_value_get(catalog_value_at(places, i, NULL), "bbox"), &box))
			continue;
		if (!last.is_used)
			memset(strips, 0, sizeof strips);
		one = (struct strip){box.west, box.east, catalog_bounds_reach(&box), true};
		strip = &strips[(size_t)(box.west + 180)];
		if (strip->is_used)
			one.west = strip->west = fmin(strip->west, one.west);
		if (!strip->is_used || one.reach > strip->reach)
			*strip = one;
		if (!last.is_used || one.reach > last.reach)
			last = one;
		all.south = fmin(all.south, box.south);
		all.north = fmax(all.north, box.north);
	}
	if (!last.is_used)
		return false;
	avoid_widest_gap(strips, last, &all);
	*ret_box = all;
	return true;
}
