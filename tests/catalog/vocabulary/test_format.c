#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/vocabulary/format.h"
#include "catalog/base/wordlist.h"

static void test_one_format_has_one_name(void **state)
{
	static const char *const cases[][2] = {
		{"CSV", "csv"},
		{"text/csv", "csv"},
		{".csv", "csv"},
		{" CSV ", "csv"},
		{"csv (zip)", "csv"},
		{"csv.gz", "csv"},
		{"CSV/UTF8", "csv"},
		{"text/csv; charset=utf-8", "csv"},
		{"http://publications.europa.eu/resource/authority/file-type/CSV", "csv"},
		{"https://www.iana.org/assignments/media-types/text/csv", "csv"},
		{"SHP (WGS84)", "shp"},
		{"ESRI Shapefile", "shp"},
		{"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "xlsx"},
		{"application/vnd.api+json", "json"},
		{"application/vnd.sdmx.data+xml; version=2.1", "xml"},
		{"ArcGIS GeoServices REST API", "esri rest"},
		{"xml et pdf", "xml pdf"},
		{"CSV, JSON, Excel, SHP", "csv json xls shp"},
		{"xls html", "xls html"},
		{"S3 Bucket", "S3 Bucket"}, /* as it stands */
		{"zip", "zip"},
		{"none", ""},
		{"N/A", ""},
		{"Other", ""},
		{"42", ""},
		{"fr/", ""}, /* ends of links */
		{"fr/cs/satellite?c=carto&cid=1278", ""},
		{"CSV/XLSX/Foo", "CSV/XLSX/Foo"},
		{"application/vnd.unheard", "application/vnd.unheard"},
		{"", ""},
		{".", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_span names[CATALOG_FORMAT_NAMES_MAX];
		size_t count = catalog_format_find_all(cases[i][0], strlen(cases[i][0]), names);
		char found[200] = "";

		for (size_t k = 0; k < count; k++) {
			size_t len = strlen(found);

			(void)snprintf(found + len, sizeof found - len, "%s%.*s", k > 0 ? " " : "",
				       (int)names[k].len, (const char *)names[k].bytes);
		}
		if (strcmp(found, cases[i][1]) != 0)
			fail_msg("%s is \"%s\", not \"%s\"", cases[i][0], found, cases[i][1]);
	}
}

extern const struct catalog_wordlist catalog_list_formats;

static void test_each_name_of_a_format_is_found(void **state)
{
	(void)state;
	for (size_t i = 0; i < catalog_list_formats.count; i++) {
		const struct catalog_wordlist_entry *entry = &catalog_list_formats.entries[i];
		struct catalog_span found = catalog_format_find(entry->word, entry->len);

		/* Parameters are removed from a media type before it is looked up. */
		if (strchr(entry->word, ';') == NULL)
			assert_string_equal((const char *)found.bytes, entry->concept);
	}
}

TEST_MAIN("format", cmocka_unit_test(test_one_format_has_one_name),
	  cmocka_unit_test(test_each_name_of_a_format_is_found))
