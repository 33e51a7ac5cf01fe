/* Which number comes first depends on how the reference system is named.  A URN or a URL of OGC
 * means the order that the system has officially, which for most is north first; the old
 * "EPSG:4326" and "SRID=4326;" mean east first, and so does GeoJSON, whatever it names.
 */
#include "catalog/format/build/geometry.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/text.h"
#include "catalog/format/build/build.h"

#define SPACE        " \t\r\n"
#define SAME_DEGREES 0.001 /* what rounding and other datums make of one place */

/* A geometry that grows by points; empty at first. */
struct growing {
	struct catalog_reader_geometry geometry;
	bool has_points;
	/* For a geometry that is split at the 180th meridian (RFC 7946 section 3.1.9): */
	double inner[2]; /* the first numbers nearest to 0 below and above it */
	double last;     /* that of the previous point of this ring; 0 at its start */
	bool crosses_zero;
};

static void add_point(struct growing *growing, double x, double y)
{
	struct catalog_reader_geometry *to = &growing->geometry;
	const double point[2] = {x, y};

	for (int i = 0; i < 2; i++) {
		to->min[i] = growing->has_points ? fmin(to->min[i], point[i]) : point[i];
		to->max[i] = growing->has_points ? fmax(to->max[i], point[i]) : point[i];
	}
	growing->has_points = true;
	if (growing->inner[x > 0] == 0 || fabs(x) < fabs(growing->inner[x > 0]))
		growing->inner[x > 0] = x;
	growing->crosses_zero = growing->crosses_zero || x == 0 || x * growing->last < 0;
	growing->last = x;
}

/* A box from west to east, which may cross the 180th meridian. */
static void set_box(struct growing *growing, const double n[4])
{
	growing->geometry.min[0] = n[0];
	growing->geometry.min[1] = n[1];
	growing->geometry.max[0] = n[2];
	growing->geometry.max[1] = n[3];
	growing->has_points = true;
}

/* Read a number at *text, in C's form whatever the locale.  Steps over it. */
static bool take_number(const char **text, double *ret_number)
{
	char digits[40], *end;
	size_t len = strspn(*text, "+-.0123456789eE");

	if (len == 0 || len >= sizeof digits)
		return false;
	memcpy(digits, *text, len);
	digits[len] = '\0';
	*ret_number = strtod(digits, &end);
	if (*end != '\0' || !isfinite(*ret_number))
		return false;
	*text += len;
	return true;
}

/* Read the name of a reference system, as far as its end: "urn:ogc:def:crs:EPSG::4258",
 * "http://www.opengis.net/def/crs/EPSG/0/4326", "EPSG:4326", "...epsg.xml#4326".  One that is not
 * known becomes UINT32_MAX, which nobody converts. */
static void read_system(const char *name, size_t len, struct catalog_reader_geometry *geometry)
{
	char copy[200];
	const char *code = copy;

	snprintf(copy, sizeof copy, "%.*s", (int)(len < sizeof copy ? len : sizeof copy - 1), name);
	for (const char *at = copy; *at != '\0'; at++)
		if (strchr(":/#", *at) != NULL)
			code = at + 1;
	geometry->epsg = 0;
	geometry->is_official = false;
	if (copy[0] == '\0' || strcasestr(copy, "CRS84") != NULL)
		return;
	geometry->epsg = strcasestr(copy, "epsg") != NULL ? (unsigned)strtoul(code, NULL, 10) : 0;
	if (geometry->epsg == 0)
		geometry->epsg = UINT32_MAX;
	geometry->is_official =
		strncasecmp(copy, "urn:", 4) == 0 || strstr(copy, "/def/crs/") != NULL;
}

/* --- GeoJSON and other objects ----------------------------------------------------------- */

static bool is_number(const struct catalog_value *value)
{
	enum catalog_value_type type = catalog_value_type(value);

	return type == CATALOG_VALUE_INT || type == CATALOG_VALUE_DOUBLE;
}

/* A number, or text that is one. */
static bool number_of(const struct catalog_value *value, double *ret_number)
{
	const char *text = catalog_value_text(value);

	if (text != NULL) {
		text += strspn(text, SPACE);
		return take_number(&text, ret_number) && text[strspn(text, SPACE)] == '\0';
	}
	if (!is_number(value))
		return false;
	*ret_number = catalog_value_double(value);
	return true;
}

/* GeoJSON's coordinates: lists of lists of positions.  Values are nested to a limit. */
static void add_coordinates(struct growing *growing, const struct catalog_value *value)
{
	size_t count = catalog_value_count(value);

	if (catalog_value_type(value) != CATALOG_VALUE_LIST)
		return;
	if (count >= 2 && is_number(catalog_value_at(value, 0, NULL)) &&
	    is_number(catalog_value_at(value, 1, NULL))) {
		add_point(growing, catalog_value_double(catalog_value_at(value, 0, NULL)),
			  catalog_value_double(catalog_value_at(value, 1, NULL)));
		return;
	}
	growing->last = 0;
	for (size_t i = 0; i < count; i++)
		add_coordinates(growing, catalog_value_at(value, i, NULL));
}

/* The points of a geometry, of each of a collection, and of features. */
static void add_geojson(struct growing *growing, const struct catalog_value *value)
{
	static const char *const within[] = {"geometry", "geometries", "features"};

	if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		for (size_t i = 0; i < catalog_value_count(value); i++)
			add_geojson(growing, catalog_value_at(value, i, NULL));
	if (catalog_value_type(value) != CATALOG_VALUE_MAP)
		return;
	add_coordinates(growing, catalog_value_get(value, "coordinates"));
	for (size_t i = 0; i < COUNT(within); i++)
		add_geojson(growing, catalog_value_get(value, within[i]));
}

/* The sides of a box, west, south, east and north, under the names of one of its forms. */
static bool read_sides(const struct catalog_value *value, struct growing *growing)
{
	static const char *const forms[][4] = {
		{"west", "south", "east", "north"},
		{"xmin", "ymin", "xmax", "ymax"},
		{"minx", "miny", "maxx", "maxy"},
		{"westBoundLongitude", "southBoundLatitude", "eastBoundLongitude",
		 "northBoundLatitude"},
	};

	for (size_t form = 0; form < COUNT(forms); form++) {
		double n[4];
		size_t i = 0;

		while (i < 4 && number_of(catalog_value_get(value, forms[form][i]), &n[i]))
			i++;
		if (i < 4)
			continue;
		set_box(growing, n);
		return true;
	}
	return false;
}

static void read_object(const struct catalog_value *value, struct growing *growing)
{
	const struct catalog_value *crs = catalog_value_get(value, "crs");
	const char *name =
		catalog_value_text(catalog_value_get(catalog_value_get(crs, "properties"), "name"));
	const struct catalog_value *esri = catalog_value_get(value, "spatialReference");
	const struct catalog_value *wkid = catalog_value_get(esri, "latestWkid");

	if (!read_sides(value, growing))
		add_geojson(growing, value);
	if (name == NULL)
		name = catalog_value_text(crs);
	if (name != NULL)
		read_system(name, strlen(name), &growing->geometry);
	growing->geometry.is_official = false;
	if (wkid == NULL)
		wkid = catalog_value_get(esri, "wkid");
	if (catalog_value_type(wkid) == CATALOG_VALUE_INT)
		growing->geometry.epsg = (unsigned)catalog_value_double(wkid);
	if (growing->geometry.epsg == 102100) /* as Esri called it at first */
		growing->geometry.epsg = 3857;
}

/* West, south, east and north. */
static bool read_list(const struct catalog_value *value, struct growing *growing)
{
	double n[4];

	if (catalog_value_count(value) != 4)
		return false;
	for (size_t i = 0; i < 4; i++)
		if (!number_of(catalog_value_at(value, i, NULL), &n[i]))
			return false;
	set_box(growing, n);
	return true;
}

/* --- WKT --------------------------------------------------------------------------------- */

/* Step over the reference system before WKT, "<http://...>" or "SRID=4326;", and read it if
 * geometry is not NULL.  Returns NULL if it has no end. */
static const char *skip_system(const char *text, struct catalog_reader_geometry *geometry)
{
	const char *end;

	text += strspn(text, SPACE);
	if (*text != '<' && strncasecmp(text, "SRID=", 5) != 0)
		return text;
	end = strchr(text, *text == '<' ? '>' : ';');
	if (end == NULL)
		return NULL;
	if (geometry != NULL && *text == '<')
		read_system(text + 1, (size_t)(end - text) - 1, geometry);
	else if (geometry != NULL)
		geometry->epsg = (unsigned)strtoul(text + strlen("SRID="), NULL, 10);
	return end + 1 + strspn(end + 1, SPACE);
}

static bool is_wkt(const char *text)
{
	static const char *const words[] = {
		"POLYGON",         "MULTIPOLYGON", "POINT",    "MULTIPOINT", "LINESTRING",
		"MULTILINESTRING", "BOX",          "ENVELOPE", "BBOX",       "GEOMETRYCOLLECTION"};

	text = skip_system(text, NULL);
	for (size_t i = 0; text != NULL && i < COUNT(words); i++) {
		size_t len = strlen(words[i]);

		/* "POINT Z (", "BOX2D(" */
		if (strncasecmp(text, words[i], len) == 0)
			return text[len + strspn(text + len, " 23DZMdzm")] == '(';
	}
	return false;
}

/* "ENVELOPE(west, east, north, south)", and ECQL's "BBOX(west, south, east, north)" */
static bool read_envelope(const char *text, struct growing *growing)
{
	static const unsigned char order[4] = {0, 2, 3, 1};
	bool is_bbox = strncasecmp(text, "BBOX", 4) == 0;
	double n[4];

	if (!is_bbox && strncasecmp(text, "ENVELOPE", 8) != 0)
		return false;
	text = strchr(text, '(');
	for (size_t i = 0; text != NULL && i < 4; i++) {
		text += strspn(text, "(, \t\r\n");
		if (!take_number(&text, &n[is_bbox ? i : order[i]]))
			return true; /* it has no points */
	}
	if (text != NULL)
		set_box(growing, n);
	return true;
}

/* "x y [z]" between commas and brackets */
static void read_wkt(const char *text, struct growing *growing)
{
	double x, y;

	text = skip_system(text, &growing->geometry);
	/* A spreadsheet cuts long ones: what is left would be another place. */
	if (catalog_text_count(text, strlen(text), '(') !=
		    catalog_text_count(text, strlen(text), ')') ||
	    read_envelope(text, growing))
		return;
	for (text = strchr(text, '('); text != NULL && *text != '\0';) {
		text += strcspn(text, "+-.0123456789"); /* over the names in a collection, too */
		if (!take_number(&text, &x))
			return;
		text += strspn(text, SPACE);
		if (!take_number(&text, &y))
			return;
		add_point(growing, x, y);
		text += strcspn(text, "(),");
		if (*text == ')')
			growing->last = 0;
	}
}

/* --- GML --------------------------------------------------------------------------------- */

static bool is_gml(const char *text)
{
	static const char *const words[] = {"posList",     "pos>",         "pos ",
					    "lowerCorner", "coordinates>", "coordinates "};

	if (*text != '<' || strncmp(text, "<http", 5) == 0)
		return false;
	for (size_t i = 0; i < COUNT(words); i++)
		if (strstr(text, words[i]) != NULL)
			return true;
	return false;
}

/* The points between two tags: "x y x y", or "x,y x,y" in <coordinates>. */
static void add_positions(struct growing *growing, const char *text, const char *end,
			  long dimension)
{
	while (text < end) {
		double n[2] = {0}, more;

		for (long i = 0; i < dimension; i++) {
			text += strspn(text, ", \t\r\n");
			if (!take_number(&text, i < 2 ? &n[i] : &more))
				return;
		}
		add_point(growing, n[0], n[1]);
	}
}

/* Write the value of an attribute between text and end.  Returns whether there is one. */
static bool find_attribute(const char *text, const char *end, const char *name, char *ret_value,
			   size_t room)
{
	const char *at = strstr(text, name);

	if (at == NULL || at >= end || at[strlen(name)] != '=')
		return false;
	at += strlen(name) + 2; /* over the quote */
	snprintf(ret_value, room, "%.*s", (int)strcspn(at, "\"'>"), at);
	return true;
}

static void read_gml(const char *text, struct growing *growing)
{
	static const char *const holders[] = {"pos", "posList", "lowerCorner", "upperCorner",
					      "coordinates"};
	char value[200];
	long dimension = 2;
	bool has_system = false;

	for (text = strchr(text, '<'); text != NULL; text = strchr(text + 1, '<')) {
		const char *end = strchr(text, '>'), *name = text + 1, *colon;
		size_t len = strcspn(name, " \t\r\n/>");
		const char *next = end == NULL ? NULL : strchr(end, '<');

		if (next == NULL)
			return;
		if (!has_system && find_attribute(text, end, "srsName", value, sizeof value)) {
			read_system(value, strlen(value), &growing->geometry);
			has_system = true;
		}
		if (find_attribute(text, end, "srsDimension", value, sizeof value))
			dimension = strcmp(value, "3") == 0 ? 3 : 2;
		colon = memchr(name, ':', len);
		if (colon != NULL) {
			len -= (size_t)(colon + 1 - name);
			name = colon + 1;
		}
		for (size_t i = 0; i < COUNT(holders); i++)
			if (strlen(holders[i]) == len && strncmp(holders[i], name, len) == 0)
				add_positions(growing, end + 1, next, dimension);
	}
}

/* --- text -------------------------------------------------------------------------------- */

/* "-124.7, 24.5, -66.9, 49.4": west, south, east, north. */
static bool read_numbers(const char *text, struct growing *growing)
{
	double n[4];

	for (size_t i = 0; i < 4; i++) {
		text += strspn(text, SPACE);
		if (i > 0 && *text == ',')
			text++;
		text += strspn(text, SPACE);
		if (!take_number(&text, &n[i]))
			return false;
	}
	if (text[strspn(text, SPACE)] != '\0')
		return false;
	set_box(growing, n);
	return true;
}

/* Whether a text begins with the name of a side, in whole or by its first letter. */
static bool is_side(const char *text, const char *name)
{
	return strncasecmp(text, name, strlen(name)) == 0 ||
	       ((text[0] | 0x20) == name[0] && strchr(" =:", text[1]) != NULL);
}

/* "northlimit=45; southlimit=42; westlimit=-87; eastlimit=-84", as Dublin Core writes a box; a
 * point is "east=-86; north=43".  People write "N: 45, S: 42, W: -87, E: -84". */
static bool read_named_sides(const char *text, struct growing *growing)
{
	static const char *const names[] = {"west", "south", "east", "north"};
	const char *between = strchr(text, ';') != NULL ? ";" : ",;";
	bool has[4] = {false};
	double n[4];

	while (*text != '\0') {
		size_t len;

		text += strspn(text, ";, \t\r\n");
		len = strcspn(text, "=:;");
		for (size_t i = 0; text[len] != '\0' && text[len] != ';' && i < 4; i++) {
			const char *at = text + len + 1;

			if (!is_side(text, names[i]))
				continue;
			at += strspn(at, SPACE);
			has[i] = take_number(&at, &n[i]);
		}
		text += strcspn(text, between);
	}
	if (has[2] && has[3] && !has[0] && !has[1]) {
		n[0] = n[2];
		n[1] = n[3];
	} else if (!has[0] || !has[1] || !has[2] || !has[3]) {
		return false;
	}
	set_box(growing, n);
	return true;
}

bool catalog_reader_geometry_is(const char *text)
{
	text += strspn(text, SPACE);
	if (*text != '{')
		return is_wkt(text) || is_gml(text);
	return strstr(text, "\"type\"") != NULL && strstr(text, "\"coordinates\"") != NULL;
}

static void read_value(const struct catalog_value *value, struct growing *growing);

static void read_text(const char *text, struct growing *growing)
{
	struct catalog_value *json = NULL;
	struct catalog_span span = {(const uint8_t *)text, strlen(text)};

	text += strspn(text, SPACE);
	if (*text == '{' || *text == '[') {
		if (catalog_json_read(span, &json, NULL) == 0)
			read_value(json, growing);
		catalog_value_free(json);
	} else if (is_wkt(text)) {
		read_wkt(text, growing);
	} else if (is_gml(text)) {
		read_gml(text, growing);
	} else if (!read_numbers(text, growing)) {
		(void)read_named_sides(text, growing); /* else it stays empty */
	}
}

/* JSON that is text holds no other text of this kind, so that this ends. */
static void read_value(const struct catalog_value *value, struct growing *growing)
{
	if (catalog_value_type(value) == CATALOG_VALUE_MAP)
		read_object(value, growing);
	else if (catalog_value_type(value) == CATALOG_VALUE_LIST && !read_list(value, growing))
		add_coordinates(growing, value);
}

int catalog_reader_geometry_read(const struct catalog_value *value,
				 struct catalog_reader_geometry *ret_geometry)
{
	struct growing growing = {.has_points = false};

	if (catalog_value_text(value) != NULL)
		read_text(catalog_value_text(value), &growing);
	else if (catalog_value_type(value) == CATALOG_VALUE_LIST)
		(void)read_list(value, &growing); /* else it stays empty: several values */
	else
		read_value(value, &growing);
	if (!growing.has_points)
		return -EBADMSG;
	*ret_geometry = growing.geometry;
	if (ret_geometry->min[0] == -180 && ret_geometry->max[0] == 180 && !growing.crosses_zero &&
	    growing.inner[0] > -180 && growing.inner[0] < 0 && growing.inner[1] < 180) {
		ret_geometry->min[0] = growing.inner[1];
		ret_geometry->max[0] = growing.inner[0];
	}
	return 0;
}

int catalog_reader_geometry_degrees(const struct catalog_reader_geometry *geometry,
				    double ret_box[4])
{
	/* WGS 84, also with heights, ETRS89 and NAD83, which are the same to a few metres. */
	static const unsigned in_degrees[] = {0, 4326, 4979, 4258, 4937, 4269};
	size_t x = geometry->is_official ? 1 : 0, i = 0;
	const double *min = geometry->min, *max = geometry->max;

	while (i < COUNT(in_degrees) && in_degrees[i] != geometry->epsg)
		i++;
	if (i == COUNT(in_degrees) ||
	    !(fabs(min[x]) <= 180 && fabs(max[x]) <= 180 && fabs(min[1 - x]) <= 90 &&
	      fabs(max[1 - x]) <= 90 && min[1 - x] <= max[1 - x]))
		return -EBADMSG;
	ret_box[0] = min[x];
	ret_box[1] = min[1 - x];
	ret_box[2] = max[x];
	ret_box[3] = max[1 - x];
	return 0;
}

int catalog_reader_geometry_box(const struct catalog_value *value, double ret_box[4])
{
	struct catalog_reader_geometry geometry;
	int r = catalog_reader_geometry_read(value, &geometry);

	return r == 0 ? catalog_reader_geometry_degrees(&geometry, ret_box) : r;
}

/* --- several forms ----------------------------------------------------------------------- */

const struct catalog_value *catalog_reader_geometry_value(const struct catalog_value *value)
{
	/* A node of class locn:Geometry has its text in one of these. */
	static const char *const texts[] = {"geosparql:asWKT", "geosparql:asGeoJSON", "@value"};

	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		const struct catalog_value *inner = catalog_value_get(value, texts[i]);

		if (catalog_reader_build_count(inner) == 1)
			value = catalog_reader_build_at(inner, 0);
	}
	return value;
}

const struct catalog_value *catalog_reader_geometry_find(const struct catalog_value *value)
{
	struct catalog_reader_geometry geometry;

	for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
		const struct catalog_value *one =
			catalog_reader_geometry_value(catalog_reader_build_at(value, i));
		const char *text = catalog_value_text(one);

		if ((text == NULL || catalog_reader_geometry_is(text)) &&
		    catalog_reader_geometry_read(one, &geometry) == 0)
			return one;
	}
	return NULL;
}

bool catalog_reader_geometry_are_one(const struct catalog_value *value)
{
	size_t count = catalog_reader_build_count(value);
	double first[4], box[4];

	for (size_t i = 0; count > 1 && i < count; i++) {
		const struct catalog_value *one =
			catalog_reader_geometry_value(catalog_reader_build_at(value, i));

		if (catalog_reader_geometry_box(one, i == 0 ? first : box) != 0)
			return false;
		for (size_t side = 0; i > 0 && side < 4; side++)
			if (fabs(box[side] - first[side]) > SAME_DEGREES)
				return false;
	}
	return true;
}
