#include "catalog/reader/core/place.h"

#include <errno.h>
#include <stdint.h>

#include "catalog/format/build/build.h"

#define FORMS    4 /* in which a place may be told */
#define CENTROID "http://www.w3.org/ns/dcat#centroid"

/* What holds a geometry.  Returns 0, -EBADMSG, -ENOMEM. */
static int find_box(const struct catalog_value *value,
		    struct catalog_reader_projection **projection, double ret_box[4])
{
	struct catalog_reader_geometry geometry;
	int r;

	r = catalog_reader_geometry_read(catalog_reader_geometry_value(value), &geometry);
	if (r != 0 || catalog_reader_geometry_degrees(&geometry, ret_box) == 0)
		return r;
	if (*projection == NULL)
		r = catalog_reader_projection_new(projection);
	return r != 0 ? r : catalog_reader_projection_box(*projection, &geometry, ret_box);
}

static int set_box(struct catalog_value *place, const double box[4])
{
	struct catalog_value *list = catalog_value_new_list();
	int r = list == NULL ? -ENOMEM : 0;

	for (size_t i = 0; r == 0 && i < 4; i++)
		r = catalog_value_append(list, catalog_value_new_double(box[i]));
	if (r == 0)
		return catalog_value_set(place, "bbox", list);
	catalog_value_free(list);
	return r;
}

/* The first of several forms of a place that can be read. */
static int find_place_box(struct catalog_value *place,
			  struct catalog_reader_projection **projection)
{
	const struct catalog_value *extra = catalog_value_get(place, "extra");
	const struct catalog_value *forms[FORMS] = {catalog_value_get(place, "geometry"),
						    catalog_value_get(extra, CENTROID),
						    catalog_value_get(extra, "centroid"), extra};
	double box[4];

	if (catalog_value_get(place, "bbox") != NULL)
		return 0;
	for (size_t form = 0; form < FORMS; form++)
		for (size_t i = 0; i < catalog_reader_build_count(forms[form]); i++) {
			int r = find_box(catalog_reader_build_at(forms[form], i), projection, box);

			if (r == 0)
				return set_box(place, box);
			if (r != -EBADMSG)
				return r;
		}
	return 0;
}

int catalog_reader_place_find_boxes(struct catalog_value *listing,
				    struct catalog_reader_projection **projection)
{
	const struct catalog_value *places = catalog_value_get(listing, "spatial");
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(places); i++) {
		/* Ours, as the listing is. */
		struct catalog_value *place =
			(struct catalog_value *)(uintptr_t)catalog_value_at(places, i, NULL);

		if (catalog_value_type(place) == CATALOG_VALUE_MAP)
			r = find_place_box(place, projection);
	}
	return r;
}
