/* Merging the bounding boxes of places. */
#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/bounds.h"
#include "catalog/base/json.h"

#define SEED 180

static bool merge(const char *json, struct catalog_bounds *ret_box)
{
	struct catalog_json_error error;
	struct catalog_value *places;
	bool has_box;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &places, &error),
		0);
	has_box = catalog_bounds_merge(places, ret_box);
	catalog_value_free(places);
	return has_box;
}

static void test_examples(void **state)
{
	static const char *const cases[][2] = {
		{"[]", "none"},
		{"[{'bbox':[1,2,3]},{'bbox':[0,0,181,1]},{'bbox':[0,0,'1',1]},{}]", "none"},
		{"[{'bbox':[177.1,-19,-178.3,-16]}]", "177.1 -19 -178.3 -16"},
		{"[{'bbox':[177,-19,-178,-16]},{'bbox':[166,-23,168,-20]}]", "166 -23 -178 -16"},
		{"[{'bbox':[177,0,180,1]},{'bbox':[-180,0,-178,1]}]", "177 0 -178 1"},
		{"[{'bbox':[10.2,0,10.3,1]},{'bbox':[10.1,0,10.2,2]}]", "10.1 0 10.3 2"},
		{"[{'bbox':[-90,0,-90,0]},{'bbox':[90,0,90,0]}]", "-90 0 90 0"},
		{"[{'bbox':[10,0,-10,1]},{'bbox':[-20,0,20,1]}]", "-180 0 180 1"},
		{"[{'bbox':[-180,-90,180,90]}]", "-180 -90 180 90"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char json[200], text[80] = "none";
		struct catalog_bounds box;

		(void)snprintf(json, sizeof json, "%s", cases[i][0]);
		for (char *quote; (quote = strchr(json, '\'')) != NULL;)
			*quote = '"';
		if (merge(json, &box))
			(void)snprintf(text, sizeof text, "%g %g %g %g", box.west, box.south,
				       box.east, box.north);
		assert_string_equal(text, cases[i][1]);
	}
}

static int widest_gap(const bool is_covered[360])
{
	int widest = 0;

	for (int i = 0, run = 0; i < 720; i++) {
		run = is_covered[i % 360] ? 0 : run + 1;
		widest = run > widest ? run : widest;
	}
	return widest;
}

/* The reference marks each degree that a box covers. */
static void test_the_result_is_the_narrowest_cover(void **state)
{
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 3000; round++) {
		bool is_covered[360] = {false};
		struct catalog_bounds box;
		char json[400];
		int len = 0, width;

		for (int n = 0; n <= round % 6; n++) {
			int west = rand_r(&seed) % 360, east = west + 1 + rand_r(&seed) % 170;

			for (int degree = west; degree < east; degree++)
				is_covered[degree % 360] = true;
			len += snprintf(json + len, sizeof json - (size_t)len,
					"%c{\"bbox\":[%d,0,%d,1]}", n == 0 ? '[' : ',', west - 180,
					east > 360 ? east - 540 : east - 180);
		}
		memcpy(json + len, "]", 2);
		assert_true(merge(json, &box));
		width = (int)(catalog_bounds_reach(&box) - box.west);
		assert_int_equal(width, 360 - widest_gap(is_covered));
		for (int degree = width; degree < 360; degree++)
			assert_false(is_covered[((int)box.west + 180 + degree) % 360]);
	}
}

TEST_MAIN("bounds", cmocka_unit_test(test_examples),
	  cmocka_unit_test(test_the_result_is_the_narrowest_cover))
