#include "catalog/reader/core/projection.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <proj.h>

#define EDGE_POINTS 21 /* of each side, which a projection bends */

struct known {
	unsigned epsg;  /* 0: none */
	PJ *to_degrees; /* east first on both sides; NULL if nobody knows the number */
	bool is_north_first;
};

struct catalog_reader_projection {
	PJ_CONTEXT *context;
	struct known known[CATALOG_READER_PROJECTION_COUNT];
	size_t next; /* to be replaced */
};

int catalog_reader_projection_new(struct catalog_reader_projection **ret_projection)
{
	struct catalog_reader_projection *projection = calloc(1, sizeof *projection);

	if (projection == NULL)
		return -ENOMEM;
	projection->context = proj_context_create();
	if (projection->context == NULL) {
		free(projection);
		return -ENOMEM;
	}
	/* Grids for the last metre are never fetched, whatever the environment says. */
	(void)proj_context_set_enable_network(projection->context, 0);
	(void)proj_log_level(projection->context, PJ_LOG_NONE);
	*ret_projection = projection;
	return 0;
}

void catalog_reader_projection_free(struct catalog_reader_projection *projection)
{
	if (projection == NULL)
		return;
	for (size_t i = 0; i < CATALOG_READER_PROJECTION_COUNT; i++)
		proj_destroy(projection->known[i].to_degrees);
	proj_context_destroy(projection->context);
	free(projection);
}

/* A system, or the horizontal part of one that is compound; NULL if it is unknown. */
static PJ *create_horizontal(PJ_CONTEXT *context, const char *name)
{
	PJ *system = proj_create(context, name), *part;

	if (system == NULL || proj_get_type(system) != PJ_TYPE_COMPOUND_CRS)
		return system;
	part = proj_crs_get_sub_crs(context, system, 0);
	proj_destroy(system);
	return part;
}

/* Whether the first number of a system's points goes north (or south, near a pole). */
static bool is_north_first(PJ_CONTEXT *context, const char *name)
{
	PJ *system = create_horizontal(context, name);
	PJ *axes = system == NULL ? NULL : proj_crs_get_coordinate_system(context, system);
	const char *direction = "", *axis = "";
	bool is_north = false;

	if (axes != NULL && proj_cs_get_axis_info(context, axes, 0, &axis, NULL, &direction, NULL,
						  NULL, NULL, NULL) != 0)
		is_north =
			strcasecmp(direction, "north") == 0 && strncasecmp(axis, "Easting", 7) != 0;
	proj_destroy(axes);
	proj_destroy(system);
	return is_north;
}

static const struct known *find(struct catalog_reader_projection *projection, unsigned epsg)
{
	struct known *known;
	char name[24];
	PJ *official;

	for (size_t i = 0; i < CATALOG_READER_PROJECTION_COUNT; i++)
		if (projection->known[i].epsg == epsg)
			return &projection->known[i];
	known = &projection->known[projection->next++ % CATALOG_READER_PROJECTION_COUNT];
	proj_destroy(known->to_degrees);
	snprintf(name, sizeof name, "EPSG:%u", epsg);
	official = proj_create_crs_to_crs(projection->context, name, "OGC:CRS84", NULL);
	*known = (struct known){.epsg = epsg};
	if (official != NULL) {
		known->to_degrees = proj_normalize_for_visualization(projection->context, official);
		known->is_north_first = is_north_first(projection->context, name);
	}
	proj_destroy(official);
	return known;
}

int catalog_reader_projection_box(struct catalog_reader_projection *projection,
				  const struct catalog_reader_geometry *geometry, double ret_box[4])
{
	const double *min = geometry->min, *max = geometry->max;
	const struct known *known;
	double box[4];
	size_t x;

	if (catalog_reader_geometry_degrees(geometry, ret_box) == 0)
		return 0;
	if (geometry->epsg == 0 || geometry->epsg > 99999)
		return -EBADMSG;
	known = find(projection, geometry->epsg);
	if (known->to_degrees == NULL)
		return -EBADMSG;
	x = geometry->is_official && known->is_north_first ? 1 : 0;
	if (proj_trans_bounds(projection->context, known->to_degrees, PJ_FWD, min[x], min[1 - x],
			      max[x], max[1 - x], &box[0], &box[1], &box[2], &box[3],
			      EDGE_POINTS) == 0)
		return -EBADMSG;
	for (size_t i = 0; i < 4; i++) /* to 10 cm: more is noise */
		box[i] = round(box[i] * 1e6) / 1e6;
	if (!(fabs(box[0]) <= 180 && fabs(box[2]) <= 180 && fabs(box[1]) <= 90 &&
	      fabs(box[3]) <= 90 && box[1] <= box[3]))
		return -EBADMSG;
	memcpy(ret_box, box, sizeof box);
	return 0;
}
