#include "tests/catalog/reading.h"

#include <math.h>

#include "catalog/reader/core/projection.h"

#define POLYGON  "POLYGON ((-87.5 42.4, -84.1 42.4, -84.1 45.3, -87.5 45.3, -87.5 42.4))"
#define OFFICIAL "POLYGON ((42.4 -87.5, 42.4 -84.1, 45.3 -84.1, 45.3 -87.5, 42.4 -87.5))"

static const double lake[4] = {-87.5, 42.4, -84.1, 45.3};

/* The box of a value that is JSON, or, if that is none, text.  Returns as the reader does. */
static int find_box(const char *text, double ret_box[4])
{
	const struct catalog_span span = {(const uint8_t *)text, strlen(text)};
	struct catalog_value *value = NULL;
	struct catalog_reader_projection *projection;
	struct catalog_reader_geometry geometry;
	int r;

	if (catalog_json_read(span, &value, NULL) != 0)
		value = catalog_value_new_string(text);
	assert_int_equal(catalog_reader_projection_new(&projection), 0);
	r = catalog_reader_geometry_read(value, &geometry);
	if (r == 0)
		r = catalog_reader_projection_box(projection, &geometry, ret_box);
	catalog_reader_projection_free(projection);
	catalog_value_free(value);
	return r;
}

static void is_at(const char *text, const double expected[4], double off)
{
	double box[4] = {0};

	if (find_box(text, box) != 0)
		fail_msg("%s has no box", text);
	for (size_t i = 0; i < 4; i++)
		if (!(fabs(box[i] - expected[i]) <= off))
			fail_msg("%s: %g %g %g %g", text, box[0], box[1], box[2], box[3]);
}

static void test_each_form_of_a_box_is_read(void **state)
{
	static const char *const forms[] = {
		"-87.5,42.4,-84.1,45.3",
		"-87.5 42.4 -84.1 45.3",
		"[-87.5, 42.4, -84.1, 45.3]",
		"[\"-87.5\", \"42.4\", \"-84.1\", \"45.3\"]",
		"{\"west\": \"-87.5\", \"south\": 42.4, \"east\": -84.1, \"north\": 45.3}",
		"{\"xmin\": -87.5, \"ymin\": 42.4, \"xmax\": -84.1, \"ymax\": 45.3, "
		"\"spatialReference\": {\"wkid\": 4326}}",
		"northlimit=45.3; southlimit=42.4; westlimit=-87.5; eastlimit=-84.1",
		"N: 45.3, S: 42.4, E: -84.1, W: -87.5",
		"ENVELOPE(-87.5, -84.1, 45.3, 42.4)",
		"BBOX(-87.5, 42.4, -84.1, 45.3)",
		"BOX(-87.5 42.4, -84.1 45.3)",
		POLYGON,
		"MULTIPOINT ((-87.5 42.4), (-84.1 45.3))",
		"GEOMETRYCOLLECTION (POINT (-87.5 42.4), LINESTRING (-86 43, -84.1 45.3))",
		"{\"type\": \"envelope\", \"coordinates\": [[-87.5, 45.3], [-84.1, 42.4]]}",
		"{\"type\": \"GeometryCollection\", \"geometries\": [{\"type\": \"MultiPoint\", "
		"\"coordinates\": [[-87.5, 45.3], [-84.1, 42.4]]}]}",
		"{\"type\": \"Feature\", \"geometry\": {\"type\": \"LineString\", "
		"\"coordinates\": [[-87.5, 45.3, 100], [-84.1, 42.4, 200]]}}",
		"<gml:Envelope srsName='http://www.opengis.net/def/crs/OGC/1.3/CRS84'>"
		"<gml:lowerCorner>-87.5 42.4</gml:lowerCorner>"
		"<gml:upperCorner>-84.1 45.3</gml:upperCorner></gml:Envelope>",
		"<Box srsName=\"EPSG:4326\"><coordinates>-87.5,42.4 -84.1,45.3</coordinates></Box>",
	};
	double box[4];

	(void)state;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
		is_at(forms[i], lake, 0);
	assert_int_equal(find_box("", box), -EBADMSG);
}

static void test_the_reference_system_says_which_number_is_first(void **state)
{
	static const char *const forms[] = {
		"<http://www.opengis.net/def/crs/EPSG/0/4326> " OFFICIAL,
		"<http://www.opengis.net/def/crs/EPSG/0/4258> " OFFICIAL,
		"<urn:ogc:def:crs:EPSG::4258>" OFFICIAL,
		"<http://www.opengis.net/def/crs/OGC/1.3/CRS84> " POLYGON,
		"SRID=4326;" POLYGON,
		"<gml:Polygon srsName=\"urn:ogc:def:crs:EPSG::4258\"><gml:posList "
		"srsDimension=\"3\">"
		"42.4 -87.5 0 45.3 -84.1 0</gml:posList></gml:Polygon>",
		"{\"type\": \"MultiPoint\", \"coordinates\": [[-87.5, 45.3], [-84.1, 42.4]], "
		"\"crs\": "
		"{\"type\": \"name\", \"properties\": {\"name\": \"urn:ogc:def:crs:EPSG::4326\"}}}",
	};

	(void)state;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
		is_at(forms[i], lake, 0);
}

static void test_projections_are_converted(void **state)
{
	/* The first is by the definition of the zone: 500,000 m are its middle, at 9 degrees. */
	const double middle[4] = {9, 0, 9, 0}, paris[4] = {2.3, 48.8, 2.4, 48.9};
	double box[4];

	(void)state;
	is_at("SRID=25832;POINT (500000 0)", middle, 1e-6);
	/* RGF93 / Lambert-93 around Paris; Gauss-Kruger, which has north first, in both orders. */
	is_at("<http://www.opengis.net/def/crs/EPSG/0/2154> POLYGON ((648600 6855500, 656000 "
	      "6855500, 656000 6866600, 648600 6866600, 648600 6855500))",
	      paris, 0.01);
	is_at("<http://www.opengis.net/def/crs/EPSG/0/31467> POINT (5300000 3500000)",
	      (const double[]){9, 47.83, 9, 47.83}, 0.03);
	/* A compound system has the axes of its horizontal part, here EPSG:3006. */
	is_at("<http://www.opengis.net/def/crs/EPSG/0/5845> POINT (6580000 675000)",
	      (const double[]){18.08, 59.32, 18.08, 59.32}, 0.03);
	is_at("SRID=31467;POINT (3500000 5300000)", (const double[]){9, 47.83, 9, 47.83}, 0.03);
	is_at("{\"xmin\": 0, \"ymin\": 0, \"xmax\": 111319.49, \"ymax\": 0, \"spatialReference\": "
	      "{\"wkid\": 102100}}",
	      (const double[]){0, 0, 1, 0}, 1e-5);
	assert_int_equal(find_box("POINT (500000 0)", box), -EBADMSG);
	assert_int_equal(find_box("SRID=1;POINT (5 5)", box), -EBADMSG);
	assert_int_equal(find_box("<http://example.org/grid> POINT (5 5)", box), -EBADMSG);
}

static void test_a_geometry_has_its_box(void **state)
{
	(void)state;
	reading_makes("\"spatial\": \"POINT (1 2)\"", "spatial",
		      "[{\"bbox\":[1.0,2.0,1.0,2.0],\"geometry\":\"POINT (1 2)\"}]", 0);
	reading_makes("\"spatial\": {\"centroid\": \"POINT (1 2)\"}", "spatial",
		      "[{\"bbox\":[1.0,2.0,1.0,2.0],\"extra\":{\"centroid\":\"POINT (1 2)\"}}]", 0);
	reading_makes("\"spatial\": {\"bbox\": \"SRID=25832;POINT (500000 0)\"}", "spatial",
		      "[{\"bbox\":[9.0,0.0,9.0,0.0],\"geometry\":\"SRID=25832;POINT (500000 0)\"}]",
		      0);
	/* The same place in two forms loses nothing. */
	reading_makes(
		"\"spatial\": {\"geometry\": [\"POINT (1 2)\", \"{\\\"type\\\": \\\"Point\\\", "
		"\\\"coordinates\\\": [1, 2]}\"]}",
		"spatial", "[{\"bbox\":[1.0,2.0,1.0,2.0],\"geometry\":\"POINT (1 2)\"}]", 0);
}

/* The box of any points in any form holds them all, and no more. */
static void test_any_points_are_held(void **state)
{
	unsigned seed = 20261221;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 300; round++) {
		static const char *const begins[] = {
			"LINESTRING (", "<http://www.opengis.net/def/crs/EPSG/0/4258> LINESTRING (",
			"{\"type\": \"LineString\", \"coordinates\": [["};
		size_t form = (size_t)round % 3;
		double expected[4] = {180, 90, -180, -90};
		char text[2000];
		int len = snprintf(text, sizeof text, "%s", begins[form]);

		for (int i = 0; i < 2 + round % 9; i++) {
			double x, y;

			seed = seed * 1103515245u + 12345u;
			x = (int)(seed >> 8) % 1800 / 10.0;
			seed = seed * 1103515245u + 12345u;
			y = (int)(seed >> 8) % 900 / -10.0;
			expected[0] = fmin(expected[0], x);
			expected[1] = fmin(expected[1], y);
			expected[2] = fmax(expected[2], x);
			expected[3] = fmax(expected[3], y);
			len += snprintf(text + len, sizeof text - (size_t)len, "%s%g%s%g",
					i == 0      ? ""
					: form == 2 ? "], ["
						    : ", ",
					form == 1 ? y : x, form == 2 ? ", " : " ",
					form == 1 ? x : y);
		}
		snprintf(text + len, sizeof text - (size_t)len, "%s", form == 2 ? "]]}" : ")");
		is_at(text, expected, 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_each_form_of_a_box_is_read),
		cmocka_unit_test(test_the_reference_system_says_which_number_is_first),
		cmocka_unit_test(test_projections_are_converted),
		cmocka_unit_test(test_a_geometry_has_its_box),
		cmocka_unit_test(test_any_points_are_held),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
