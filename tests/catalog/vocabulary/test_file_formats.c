/* The formats by which a distribution is found. */
#include "tests/test.h"

#include <stdio.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/vocabulary/file_formats.h"

#define LINK(path) "\"downloadURL\":\"https://example.org" path "\""
#define SCAN "\"extra\":{\"fedcat:scan\":{\"date\":\"2026-01-02\",\"table\":{\"format\":\"tsv\"}}}"

static void test_a_stated_format_precedes_the_scan_and_the_extension(void **state)
{
	static const char *const cases[][2] = {
		{"\"format\":\"XLS\",\"mediaType\":\"text/csv\"," LINK("/a.json"), "xls csv "},
		{"\"format\":\"Tape\"," LINK("/a.csv") "," SCAN, "Tape "},
		{LINK("/a.csv") "," SCAN, "tsv "},
		{"\"format\":\"other\"," LINK("/a.csv"), "csv "},
		{LINK("/v1.2/Tides.2024.CSV?as=a.zip#b.pdf"), "csv "},
		{LINK("/a.csv.gz"), "csv "},
		{LINK("/a.tar.gz"), "gz "},
		{LINK("/a.xml.json"), "json "},
		{"\"accessURL\":\"ftp://example.org/a.jsonl\"", "ndjson "},
		{"\"accessURL\":\"https://data.nc\"", ""},
		{LINK("/a.csv/about"), ""},
		{LINK("/csv"), ""},
		{LINK("/a."), ""},
		{LINK("/a.unheard"), ""},
		{LINK("/get.php?file=a.csv"), ""},
		{LINK("/a.csv.html"), ""},
		{"", ""},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_span names[CATALOG_FILE_FORMATS_MAX];
		struct catalog_value *file = NULL;
		char json[300], found[60] = "";
		size_t len = (size_t)snprintf(json, sizeof json, "{%s}", cases[i][0]), count;

		assert_int_equal(
			catalog_json_read((struct catalog_span){(const uint8_t *)json, len}, &file,
					  NULL),
			0);
		count = catalog_file_formats(file, names);
		for (size_t k = 0; k < count; k++)
			snprintf(found + strlen(found), sizeof found - strlen(found), "%.*s ",
				 (int)names[k].len, (const char *)names[k].bytes);
		if (strcmp(found, cases[i][1]) != 0)
			fail_msg("%s: \"%s\"", json, found);
		catalog_value_free(file);
	}
}

TEST_MAIN("file_formats",
	  cmocka_unit_test(test_a_stated_format_precedes_the_scan_and_the_extension))
