#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/model/property.h"

static const char *const keys[] = {"dcat:gridSize", "cell_size", NULL};

static struct catalog_value *parse(const char *json)
{
	struct catalog_span span = {(const uint8_t *)json, strlen(json)};
	struct catalog_value *value = NULL;

	assert_int_equal(catalog_json_read(span, &value, NULL), 0);
	return value;
}

/* Get an extra property from {"extra": {key: source}}; expected is JSON, or NULL for no value.
 * Returns whether the value fully represents the source. */
static bool expect(enum catalog_property_type type, const char *key, const char *source,
		   const char *expected)
{
	const struct catalog_property property = {"gridSize", "Grid size (m)", keys, type,
						  expected != NULL && expected[0] == '['};
	struct catalog_value *part, *wanted = expected != NULL ? parse(expected) : NULL;
	struct catalog_property_value found;
	char json[300];
	bool is_complete;

	(void)snprintf(json, sizeof json, "{\"extra\": {\"%s\": %s}}", key, source);
	part = parse(json);
	assert_int_equal(catalog_property_get(&property, part, &found), 0);
	if ((wanted == NULL) != (found.value == NULL) ||
	    (wanted != NULL && !catalog_value_equal(found.value, wanted)))
		fail_msg("%s does not give %s", json, expected != NULL ? expected : "nothing");
	is_complete = found.extra_key != NULL;
	if (is_complete)
		assert_string_equal(found.extra_key, key);
	catalog_value_free(found.owned);
	catalog_value_free(wanted);
	catalog_value_free(part);
	return is_complete;
}

/* Released nodes leave a listing with any other key out of search and export. */
static void test_the_stored_keys_are_those_of_released_nodes(void **state)
{
	static const char *const released[CATALOG_PROPERTY_CLASSES] = {
		[CATALOG_PROPERTY_DATASET] =
			" title description keyword theme identifier landingPage page license "
			"accessRights rights policy contact creator publisher issued modified "
			"frequency language spatial temporal provenance version versionNotes type "
			"conformsTo source isVersionOf hasVersion isReferencedBy relation "
			"distribution service extra original ",
		[CATALOG_PROPERTY_DISTRIBUTION] =
			" id title description accessURL downloadURL mediaType format byteSize "
			"checksum license rights issued modified language conformsTo availability "
			"policy service extra ",
		[CATALOG_PROPERTY_SERVICE] =
			" id title description endpointURL endpointDescription extra ",
		[CATALOG_PROPERTY_AGENT] = " name id type email url extra ",
		[CATALOG_PROPERTY_CONTACT] = " name email url phone extra ",
		[CATALOG_PROPERTY_PLACE] = " name id country bbox geometry extra ",
		[CATALOG_PROPERTY_PERIOD] = " start end text extra ",
		[CATALOG_PROPERTY_CHECKSUM] = " algorithm value extra ",
	};

	(void)state;
	for (size_t i = 0; i < CATALOG_PROPERTY_CLASSES; i++) {
		size_t len = 1;

		for (const struct catalog_property *property = catalog_property_table[i].properties;
		     property->name != NULL; property++) {
			char word[64];

			if (property->extra_keys != NULL)
				continue;
			len += (size_t)snprintf(word, sizeof word, " %s ", property->name) - 1;
			if (strstr(released[i], word) == NULL)
				fail_msg("released nodes reject the key %s", property->name);
		}
		assert_int_equal(len, strlen(released[i]));
	}
}

static void test_an_extra_property_is_found_under_each_name(void **state)
{
	static const char *const names[] = {
		"gridSize",      "dcat:gridSize", "http://www.w3.org/ns/dcat#gridSize",
		"cell_size",     "Cell size",     "GRID-SIZE",
		"Grid size (m)",
	};
	static const char *const others[] = {"gridSizes", "grid", "", "dct:gridSize",
					     "http://example.org/gridSize"};

	(void)state;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		assert_true(expect(CATALOG_PROPERTY_DECIMAL, names[i], "30", "\"30\""));
	for (size_t i = 0; i < sizeof others / sizeof *others; i++)
		assert_false(expect(CATALOG_PROPERTY_DECIMAL, others[i], "30", NULL));
}

static void test_values_are_converted_or_skipped(void **state)
{
	static const struct {
		enum catalog_property_type type;
		const char *source, *expected;
	} cases[] = {
		{CATALOG_PROPERTY_DECIMAL, "0.1", "\"0.1\""},
		{CATALOG_PROPERTY_DECIMAL, "\"30.50\"", "\"30.50\""},
		{CATALOG_PROPERTY_DECIMAL, "{\"@value\": \"1e-05\"}", "\"0.00001\""},
		{CATALOG_PROPERTY_DECIMAL, "[30]", "\"30\""},
		{CATALOG_PROPERTY_DECIMAL, "\"[10.0]\"", "\"10\""},
		{CATALOG_PROPERTY_DECIMAL, "-1", NULL},
		{CATALOG_PROPERTY_DECIMAL, "-0.0", NULL},
		{CATALOG_PROPERTY_DECIMAL, "1e300", NULL},
		{CATALOG_PROPERTY_DECIMAL, "\"nan\"", NULL},
		{CATALOG_PROPERTY_DECIMAL, "\"30 km\"", NULL},
		{CATALOG_PROPERTY_DECIMAL, "\"[30\"", NULL},
		{CATALOG_PROPERTY_DECIMAL, "[]", NULL},
		{CATALOG_PROPERTY_DECIMAL, "true", NULL},
		{CATALOG_PROPERTY_DURATION, "\"P1Y2M3DT4H5M6.5S\"", "\"P1Y2M3DT4H5M6.5S\""},
		{CATALOG_PROPERTY_DURATION, "\"PT15M\"", "\"PT15M\""},
		{CATALOG_PROPERTY_DURATION, "\"P2W\"", "\"P14D\""},
		{CATALOG_PROPERTY_DURATION, "\"P\"", NULL},
		{CATALOG_PROPERTY_DURATION, "\"P1DT\"", NULL},
		{CATALOG_PROPERTY_DURATION, "\"P1H\"", NULL},
		{CATALOG_PROPERTY_DURATION, "\"P1D1Y\"", NULL},
		{CATALOG_PROPERTY_DURATION, "\"P0.5D\"", NULL},
		{CATALOG_PROPERTY_DURATION, "\"daily\"", NULL},
		{CATALOG_PROPERTY_URL, "{\"@id\": \"https://a.example\"}", "\"https://a.example\""},
		{CATALOG_PROPERTY_URL, "\"no URL\"", NULL},
		{CATALOG_PROPERTY_DATE, "\"2020-02\"", "\"2020-02\""},
		{CATALOG_PROPERTY_DATE, "\"2020-13\"", NULL},
		{CATALOG_PROPERTY_TERM, "\"a\"", "[\"a\"]"},
		{CATALOG_PROPERTY_TERM, "[\"a\", 2]", "[\"a\", \"2\"]"},
		{CATALOG_PROPERTY_TERM, "\"two\\nlines\"", NULL},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(
			expect(cases[i].type, "gridSize", cases[i].source, cases[i].expected),
			cases[i].expected != NULL);
}

static void test_a_single_property_takes_the_first_valid_value(void **state)
{
	(void)state;
	assert_false(expect(CATALOG_PROPERTY_DECIMAL, "gridSize", "[\"x\", 10, 20]", "\"10\""));
}

TEST_MAIN("catalog/model/property",
	  cmocka_unit_test(test_the_stored_keys_are_those_of_released_nodes),
	  cmocka_unit_test(test_an_extra_property_is_found_under_each_name),
	  cmocka_unit_test(test_values_are_converted_or_skipped),
	  cmocka_unit_test(test_a_single_property_takes_the_first_valid_value))
