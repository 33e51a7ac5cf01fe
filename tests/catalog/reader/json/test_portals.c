/* The formats in catalog/reader/formats: one record of each kind of answer. */
#include "tests/catalog/reading.h"

#include <stdlib.h>

/* Read text, which is found to be in this format, with links below base_url. */
static void read_as(const char *text, const char *base_url, const char *format,
		    struct reading *ret_reading)
{
	struct reading named;

	reading_with(text, strlen(text), (struct catalog_reader_options){.base_url = base_url},
		     ret_reading);
	if (ret_reading->result != 0)
		fail_msg("%s", ret_reading->error.text);
	assert_string_equal(ret_reading->problems, "");
	reading_with(text, strlen(text),
		     (struct catalog_reader_options){.base_url = base_url, .format_name = format},
		     &named);
	assert_int_equal(named.result, 0);
	assert_true(catalog_value_equal(named.listings, ret_reading->listings));
	reading_close(&named);
}

/* A catalog_reader_each that counts what is left out. */
static int count_hidden(void *arg, const struct catalog_reader_record *record)
{
	unsigned *hidden = arg;

	*hidden += record->hidden != CATALOG_READER_SHOWN;
	return 0;
}

static void test_drafts_and_what_was_withdrawn_are_known_as_such(void **state)
{
	static const char *const records[] = {
		"{\"datasetVersion\":{\"versionState\":\"DRAFT\",\"title\":\"A\"}}",
		"{\"datasetVersion\":{\"versionState\":\"DEACCESSIONED\",\"title\":\"A\"}}",
		"{\"datasetid\":\"a\",\"metas\":{\"title\":\"A\",\"visibility\":\"restricted\"}}",
		"{\"doi\":\"a\",\"titles\":[{\"title\":1}],\"creators\":[],\"state\":\"draft\"}",
	};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof records / sizeof *records; i++) {
		const struct catalog_reader_options options = {.leave_out = ~0u};
		struct catalog_reader_error error;
		unsigned hidden = 0;

		assert_int_equal(
			catalog_reader_read_bytes((struct catalog_span){(const uint8_t *)records[i],
									strlen(records[i])},
						  &options, count_hidden, &hidden, &error),
			0);
		if (hidden != 1)
			fail_msg("%s", records[i]);
		reading_of(records[i], &reading); /* for who wants all */
		assert_int_equal(reading.accepted, 1);
		reading_close(&reading);
	}
}

/* Whatever members an answer has and lacks, each record is told, and what is listed is valid: the
 * reading checks that. */
static void test_members_may_be_missing_or_of_another_kind(void **state)
{
	static const char *const names[] = {
		"attachments",   "geoLocations", "geographicBoundingBox",
		"dsDescription", "titles",       "creators",
		"doi",           "idno",         "study_desc",
		"metas",         "datasetid",    "dataset_id",
		"resource",      "id",           "viewType",
		"resources",     "path",         "licenses",
		"global_id",     "type",         "title",
		"name",          "files",        "dates",
		"contributors",  "data",         "metadata",
		"dataset",       "license",      "nation",
		"version"};
	static const char *const values[] = {
		"null",    "\"a\"",      "\"\"",
		"[]",      "{}",         "12",
		"true",    "[\"a\",{}]", "[[{\"familyName\":\"a\",\"id\":\"b\"}]]",
		"[[[1]]]", "[null]"};
	enum catalog_reader_format format = CATALOG_READER_PORTAL;
	struct catalog_buffer text = {0};
	const char *given = getenv("SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 20261221;

	(void)state;
	print_message("SEED=%u\n", seed);
	for (unsigned run = 0; catalog_reader_format_name(format) != NULL; run++) {
		struct reading reading;
		unsigned members = 1 + (unsigned)rand_r(&seed) % 6, depth = run % 3;

		for (unsigned level = 0; level <= depth; level++) {
			assert_int_equal(catalog_buffer_print(&text, "{"), 0);
			for (unsigned i = 0; i < members; i++) {
				const char *name = names[(unsigned)rand_r(&seed) %
							 (sizeof names / sizeof *names)];
				const char *value = values[(unsigned)rand_r(&seed) %
							   (sizeof values / sizeof *values)];

				assert_int_equal(
					catalog_buffer_print(&text, "\"%s\":%s,", name, value), 0);
			}
			assert_int_equal(
				catalog_buffer_print(&text, "\"%s\":",
						     names[(unsigned)rand_r(&seed) %
							   (sizeof names / sizeof *names)]),
				0);
		}
		assert_int_equal(catalog_buffer_print(&text, "1"), 0);
		for (unsigned level = 0; level <= depth; level++)
			assert_int_equal(catalog_buffer_print(&text, "}"), 0);
		if (run % 170 != 169) /* one reading compiles a mapping, so it gets many records */
			continue;
		reading_of_bytes(text.bytes, text.len, format++, &reading);
		assert_int_equal(reading.result, 0);
		assert_null(strstr(reading.problems, "can map"));
		reading_close(&reading);
		catalog_buffer_close(&text);
	}
}

static void test_items_of_an_arcgis_portal(void **state)
{
	static const char text[] =
		"{\"total\":3,\"results\":[{\"id\":\"a1\",\"owner\":\"gis\",\"created\":"
		"1563926400000,"
		"\"title\":\"Parcels\",\"type\":\"Feature Service\",\"typeKeywords\":[\"Data\"],"
		"\"description\":\"All parcels\",\"tags\":[\"land\"],\"licenseInfo\":\"CC BY 4.0\","
		"\"extent\":[[-87.9,41.6],[-87.5,42.1]],\"access\":\"public\","
		"\"url\":\"https://s.example/FeatureServer\"},{\"id\":\"b2\",\"owner\":\"gis\","
		"\"title\":\"A map\",\"type\":\"Web "
		"Map\",\"typeKeywords\":[],\"access\":\"public\"},"
		"{\"id\":\"c3\",\"owner\":\"gis\",\"title\":\"Staff\",\"type\":\"CSV\","
		"\"typeKeywords\":[],"
		"\"access\":\"org\"}]}";
	const struct catalog_reader_options options = {.leave_out = ~0u};
	struct catalog_reader_error error;
	struct reading reading;
	unsigned hidden = 0;

	(void)state;
	read_as(text, "https://portal.example/", "arcgis", &reading);
	assert_string_equal(reading.ids, "a1 c3 ");
	reading_has(&reading, 0, "landingPage", "\"https://portal.example/home/item.html?id=a1\"");
	reading_has(&reading, 0, "distribution",
		    "[{\"accessURL\":\"https://s.example/FeatureServer\",\"format\":\"Feature "
		    "Service\"}]");
	reading_has(&reading, 0, "spatial", "[{\"bbox\":[-87.9,41.6,-87.5,42.1]}]");
	reading_has(&reading, 0, "license", "\"CC BY 4.0\"");
	reading_has(&reading, 0, "issued", "\"2019-07-24T00:00:00Z\"");
	reading_close(&reading);
	/* What a portal shows to its own people alone. */
	assert_int_equal(catalog_reader_read_bytes(
				 (struct catalog_span){(const uint8_t *)text, strlen(text)},
				 &options, count_hidden, &hidden, &error),
			 0);
	assert_int_equal(hidden, 1);
}

TEST_MAIN("catalog/reader, portals", cmocka_unit_test(test_items_of_an_arcgis_portal),
	  cmocka_unit_test(test_drafts_and_what_was_withdrawn_are_known_as_such),
	  cmocka_unit_test(test_members_may_be_missing_or_of_another_kind))
