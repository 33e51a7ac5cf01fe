#include "tests/catalog/reading.h"

#include "catalog/base/value_get.h"

#include <stdlib.h>

static void test_every_property_finds_its_place(void **state)
{
	(void)state;
	reading_makes("\"accessLevel\": \"public\"", "accessRights", "\"public\"", 0);
	reading_makes("\"references\": [\"http://example.org/doc\"]", "page",
		      "[\"http://example.org/doc\"]", 0);
	reading_makes(
		"\"publisher\": {\"@type\": \"org:Organization\", \"name\": \"N\", "
		"\"subOrganizationOf\": {\"name\": \"M\"}}",
		"publisher",
		"{\"extra\":{\"subOrganizationOf\":{\"name\":\"M\"}},\"name\":{\"und\":\"N\"}}", 0);
	reading_makes(
		"\"distribution\": [{\"@type\": \"dcat:Distribution\", \"downloadURL\": "
		"\"http://example.org/a\", \"mediaType\": \"text/csv\", \"byteSize\": \"12\", "
		"\"describedBy\": \"http://example.org/d\"}]",
		"distribution",
		"[{\"byteSize\":12,\"downloadURL\":\"http://example.org/a\",\"extra\":{"
		"\"describedBy\":\"http://example.org/d\"},\"mediaType\":\"text/csv\"}]",
		0);
	reading_makes("\"bureauCode\": [\"015:11\"], \"isPartOf\": null", "extra",
		      "{\"bureauCode\":[\"015:11\"]}", 0);
	reading_makes("\"title\": {\"en\": \"Rice\", \"fr\": \"Riz\"}", "title",
		      "{\"en\":\"Rice\",\"fr\":\"Riz\"}", 0);
	reading_makes("\"@type\": \"dcat:Dataset\"", "extra", NULL, 0);
	reading_makes("\"@type\": \"ex:Map\"", "extra", "{\"@type\":\"ex:Map\"}", 0);
}

static void test_what_is_empty_is_left_out_and_noted(void **state)
{
	(void)state;
	reading_makes("\"description\": \"\"", "description", NULL, 1);
	reading_makes("\"description\": \"\"", "original", "{\"/description\":\"\"}", 1);
	reading_makes("\"description\": null", "original", NULL, 0);
	reading_makes("\"issued\": \"\"", "issued", NULL, 1);
	reading_makes("\"contactPoint\": {}", "contact", NULL, 0);
	reading_makes("\"keyword\": []", "keyword", NULL, 0);
	reading_makes("\"keyword\": [\"a\", \"\", \"a\"]", "keyword", "{\"und\":[\"a\"]}", 1);
	reading_makes("\"distribution\": [{\"format\": null}, {\"format\": \"CSV\"}]",
		      "distribution", "[{\"format\":\"CSV\"}]", 0);
}

static void test_dates_are_repaired_where_they_have_one_meaning(void **state)
{
	(void)state;
	reading_makes("\"issued\": \"2017-08-18 14:38:42\"", "issued", "\"2017-08-18T14:38:42\"",
		      1);
	reading_makes("\"issued\": \"14.06.2019 07:48\"", "original",
		      "{\"/issued\":\"14.06.2019 07:48\"}", 1);
	reading_makes("\"issued\": \"03/04/2020\"", "issued", NULL, 1);
	reading_makes("\"issued\": 1563926400000", "issued", "\"2019-07-24T00:00:00Z\"", 1);
	reading_makes("\"issued\": \"/Date(1563926400000+0200)/\"", "issued",
		      "\"2019-07-24T00:00:00Z\"", 1);
	reading_makes("\"issued\": \"946684800000\"", "issued", "\"2000-01-01T00:00:00Z\"", 1);
	reading_makes("\"issued\": -2208988800000", "issued", "\"1900-01-01T00:00:00Z\"", 1);
	reading_makes("\"issued\": 1563926400", "issued", "\"2019-07-24T00:00:00Z\"", 1);
	reading_makes("\"issued\": \"1912031510\"", "issued", NULL, 1);
	reading_makes("\"issued\": 5551234567890", "issued", NULL, 1);
	reading_makes("\"issued\": 2013", "issued", "\"2013\"", 0);
	reading_makes("\"temporal\": \"2010-01-01/2010-06-30\"", "temporal",
		      "[{\"end\":\"2010-06-30\",\"start\":\"2010-01-01\"}]", 0);
	reading_makes("\"temporal\": \"2010/..\"", "temporal", "[{\"start\":\"2010\"}]", 0);
	reading_makes("\"temporal\": \"2010-2015\"", "temporal",
		      "[{\"end\":\"2015\",\"start\":\"2010\"}]", 1);
	reading_makes("\"temporal\": \"the dry season\"", "temporal",
		      "[{\"text\":\"the dry season\"}]", 0);
}

static void test_the_nodes_of_dcat_us_3_are_read(void **state)
{
	(void)state;
	reading_makes("\"theme\": [{\"@type\": \"Concept\", \"prefLabel\": \"Water\"}]", "theme",
		      "[\"Water\"]", 0);
	reading_makes("\"landingPage\": {\"@type\": \"Document\", \"title\": \"P\", \"accessURL\": "
		      "\"https://x.example/p\"}",
		      "landingPage", "\"https://x.example/p\"", 0);
	reading_makes("\"spatial\": [{\"@type\": \"Location\", \"prefLabel\": \"Kenya\"}]",
		      "spatial", "[{\"country\":\"KE\",\"name\":{\"und\":\"Kenya\"}}]", 0);
	reading_makes("\"contactPoint\": [{\"fn\": \"Desk\", \"tel\": \"tel:+1-2\"}]", "contact",
		      "[{\"name\":\"Desk\",\"phone\":\"+1-2\"}]", 0);
	reading_makes("\"conformsTo\": {\"@type\": \"Identifier\", \"notation\": \"S-1\"}",
		      "conformsTo", "[\"S-1\"]", 0);
}

static void test_text_is_repaired(void **state)
{
	(void)state;
	reading_makes("\"description\": \"<p>R&amp;D</p>\\r\\n<br>more\"", "description",
		      "{\"und\":\"R&D\\n\\nmore\"}", 1);
	reading_makes("\"description\": \" a < b \"", "description", "{\"und\":\"a < b\"}", 0);
	reading_makes("\"title\": \"a\\nb\"", "title", "{\"und\":\"a b\"}", 0);
	reading_makes("\"license\": \"a\\u0007b\"", "license", "\"ab\"", 1);
	reading_makes("\"license\": \"a \\u0096 b\"", "license", "\"a \xe2\x80\x93 b\"", 1);
	reading_makes("\"keyword\": \"roads, bridges; rivers\"", "keyword",
		      "{\"und\":[\"roads\",\"bridges\",\"rivers\"]}", 1);
	reading_makes("\"license\": [\"a\", \"b\"]", "license", "\"a\"", 1);
	reading_makes("\"license\": [\"CC BY 4.0\", \"CC BY-NC 4.0\"]", "license",
		      "\"CC BY-NC 4.0\"", 1);
	reading_makes("\"license\": [\"All rights reserved\", \"ODbL\"]", "license",
		      "\"All rights reserved\"", 1);
	reading_makes("\"license\": [\"Our terms\", \"ODbL\"]", "license", "\"Our terms\"", 1);
	reading_makes("\"license\": \"<div><p>Open: <a href='https://l.example/?a=1&amp;b=2'>text"
		      "</a></p></div>\"",
		      "license", "\"Open: text (https://l.example/?a=1&b=2)\"", 1);
	reading_makes("\"theme\": [\"Roads &amp; Rail\", \"https://t.example/?a=1&amp;b\"]",
		      "theme", "[\"Roads & Rail\",\"https://t.example/?a=1&amp;b\"]", 1);
	reading_makes("\"identifier\": \"a&amp;b\"", "identifier", "[\"a&amp;b\"]", 0);
}

static void test_urls_and_addresses_are_repaired(void **state)
{
	(void)state;
	reading_makes("\"landingPage\": \"www.example.org/a b\"", "landingPage",
		      "\"http://www.example.org/a%20b\"", 1);
	reading_makes("\"landingPage\": \"n/a\"", "landingPage", NULL, 1);
	reading_makes("\"landingPage\": \"n/a\"", "original", NULL, 1);
	reading_makes("\"contactPoint\": \"desk@example.org\"", "contact",
		      "[{\"email\":\"desk@example.org\"}]", 1);
	reading_makes("\"contactPoint\": \"Jo Doe <jo@example.org>\"", "contact",
		      "[{\"email\":\"jo@example.org\",\"name\":\"Jo Doe\"}]", 1);
	reading_makes("\"contactPoint\": {\"fn\": \"Jo\", \"hasEmail\": "
		      "\"mailto:jo@example.org\"}",
		      "contact", "[{\"email\":\"jo@example.org\",\"name\":\"Jo\"}]", 0);
	reading_makes("\"contactPoint\": {\"fn\": \"Jo\", \"hasEmail\": \"ask us\"}", "original",
		      "{\"/contact/0/email\":\"ask us\"}", 1);
	reading_makes("\"contactPoint\": {\"fn\": \"Jo\", \"hasEmail\": "
		      "\"jo@example.org\\u00a0 \"}",
		      "contact", "[{\"email\":\"jo@example.org\",\"name\":\"Jo\"}]", 0);
	reading_makes("\"contactPoint\": {\"fn\": \"Jo\", \"hasEmail\": "
		      "\"jo@example.org; data@example.org\"}",
		      "contact", "[{\"email\":\"jo@example.org\",\"name\":\"Jo\"}]", 1);
	reading_makes(
		"\"distribution\": [{\"accessURL\": \"?\"}, {\"accessURL\": \"!\"}]", "original",
		NULL, 2);
}

static void test_places_are_understood(void **state)
{
	(void)state;
	reading_makes("\"spatial\": [\"ARG\"]", "spatial",
		      "[{\"country\":\"AR\",\"name\":{\"und\":\"ARG\"}}]", 0);
	reading_makes("\"spatial\": \"-124.7,24.5,-66.9,49.4\"", "spatial",
		      "[{\"bbox\":[-124.7,24.5,-66.9,49.4]}]", 0);
	reading_makes("\"spatial\": [1, 2, 3, 4]", "spatial", "[{\"bbox\":[1.0,2.0,3.0,4.0]}]", 0);
	reading_makes("\"spatial\": {\"type\": \"Point\", \"coordinates\": [1, 2]}", "spatial",
		      "[{\"bbox\":[1.0,2.0,1.0,2.0],\"geometry\":\"{\\\"coordinates\\\":[1,2],\\\"type\\\":\\\"Point\\\"}\"}]",
		      0);
	reading_makes("\"spatial\": \"POINT (1 2)\"", "spatial", "[{\"bbox\":[1.0,2.0,1.0,2.0],\"geometry\":\"POINT (1 2)\"}]",
		      0);
	reading_makes("\"spatial\": {\"bbox\": \"POLYGON((1 2, 1 4, 3 4, 3 2, 1 2))\"}", "spatial",
		      "[{\"bbox\":[1.0,2.0,3.0,4.0]}]", 0);
	reading_makes("\"spatial\": {\"bbox\": [1, 2, 3, 400], \"name\": \"X\"}", "spatial",
		      "[{\"name\":{\"und\":\"X\"}}]", 1);
	reading_makes("\"spatial\": "
		      "\"http://publications.europa.eu/resource/authority/country/KEN\"",
		      "spatial",
		      "[{\"country\":\"KE\",\"id\":\"http://publications.europa.eu/resource/"
		      "authority/country/KEN\"}]",
		      0);
}

static void test_languages_are_understood(void **state)
{
	(void)state;
	reading_makes("\"language\": [\"SPA\"]", "language", "[\"es\"]", 1);
	reading_makes("\"language\": [\"en+ar\"]", "language", "[\"en\",\"ar\"]", 1);
	reading_makes("\"language\": [\"Klingonish\"]", "language", NULL, 1);
	reading_makes("\"language\": \"fr\"", "title", "{\"fr\":\"T\"}", 0);
	reading_makes("\"language\": [\"fr\", \"en\"]", "title", "{\"und\":\"T\"}", 0);
}

/* A text of count words of four letters is kept in this many bytes. */
static void cuts(const char *name, const char *property, unsigned count, size_t len_max)
{
	struct catalog_buffer json = {0};
	const struct catalog_value *value;
	struct reading reading;
	size_t len;

	assert_int_equal(catalog_buffer_print(&json, "[{\"title\": \"T\", \"%s\": \"", name), 0);
	for (unsigned i = 0; i < count; i++)
		assert_int_equal(catalog_buffer_append(&json, "word ", 5), 0);
	assert_int_equal(catalog_buffer_print(&json, "\"}]"), 0);
	reading_of_bytes(json.bytes, json.len, CATALOG_READER_DATAJSON, &reading);
	assert_int_equal(reading.accepted, 1);
	value = catalog_value_get(catalog_value_at(reading.listings, 0, NULL), property);
	if (catalog_value_text(value) == NULL)
		value = catalog_value_get(value, "und");
	len = catalog_value_text_len(value);
	assert_true(len <= len_max && len > len_max - 5);
	assert_string_equal(catalog_value_text(value) + len - 9, "word word");
	assert_non_null(strstr(reading.notes, "T /"));
	assert_non_null(strstr(reading.notes, property));
	reading_close(&reading);
	catalog_buffer_close(&json);
}

static void test_long_texts_are_cut_between_words_and_noted(void **state)
{
	(void)state;
	cuts("description", "description", 20000, 64u * 1024);
	cuts("description", "description", 100000, 64u * 1024); /* the source's form goes, too */
	cuts("license", "license", 1000, 4096);
}

static void test_what_nobody_knows_gives_way_to_the_rest(void **state)
{
	struct catalog_buffer json = {0};
	struct reading reading;

	(void)state;
	assert_int_equal(catalog_buffer_print(&json, "[{\"title\": \"T\", \"a\": 1, \"cells\": ["),
			 0);
	for (int i = 0; i < 100000; i++)
		assert_int_equal(catalog_buffer_print(&json, "%s%d", i == 0 ? "" : ",", i), 0);
	assert_int_equal(catalog_buffer_print(&json, "]}]"), 0);
	reading_of_bytes(json.bytes, json.len, CATALOG_READER_DATAJSON, &reading);
	assert_string_equal(reading.problems, "");
	reading_has(&reading, 0, "extra", "{\"a\":1}");
	assert_non_null(strstr(reading.notes, "length T /cells: omitted"));
	reading_close(&reading);
	catalog_buffer_close(&json);
}

/* Read a dataset with 1,000 open files and the given further ones, and compare its last entry. */
static void expect_last_file(const char *files, const char *expected, const char *access)
{
	struct catalog_buffer json = {0};
	const struct catalog_value *listing, *list;
	struct reading reading;

	assert_int_equal(catalog_buffer_print(&json, "[{\"title\": \"A\", \"landingPage\": \"https://a.example/\", \"distribution\": ["), 0);
	for (int i = 0; i < 1000; i++)
		assert_int_equal(catalog_buffer_print(&json, "{\"format\": \"CSV\"},"), 0);
	assert_int_equal(catalog_buffer_print(&json, "%s]}]", files), 0);
	reading_of_bytes(json.bytes, json.len, CATALOG_READER_AUTO, &reading);
	listing = catalog_value_first(reading.listings);
	list = catalog_value_get(listing, "distribution");
	assert_int_equal(catalog_value_count(list), 1000);
	assert_string_equal(catalog_value_get_text(listing, "accessRights"), access);
	json.len = 0;
	assert_int_equal(catalog_json_write(catalog_value_at(list, 999, NULL), CATALOG_JSON_COMPACT, &json), 0);
	assert_int_equal(catalog_buffer_append(&json, "", 1), 0);
	assert_non_null(strstr((const char *)json.bytes, expected));
	reading_close(&reading);
	catalog_buffer_close(&json);
}

static void test_omitted_files_keep_their_terms(void **state)
{
	(void)state;
	expect_last_file("{\"format\": \"CSV\"}", "{\"accessURL\":\"https://a.example/\",\"title\":{\"und\":\"2 more files\"}}", "");
	expect_last_file("{\"license\": \"CC-BY-NC-4.0\"}", "\"license\":\"CC-BY-NC-4.0\"", "");
	expect_last_file("{\"accessRights\": \"non-public\"}", "Access: non-public", "restricted");
	expect_last_file("{\"rights\": \"Staff only\"}, {\"rights\": \"Cite us\"}", "may be restricted", "");
	expect_last_file("{\"license\": \"CC-BY-NC-4.0\"}, {\"license\": \"CC0-1.0\", \"rights\": \"Cite us\"}", "may be restricted", "");
}

/* 1,001 distributions; a listing of over 255 KiB. */
static void test_too_many_files_are_shortened(void **state)
{
	struct catalog_buffer json = {0};
	struct reading reading;
	char *title = calloc(1, 2002);

	(void)state;
	assert_non_null(title);
	memset(title, 'x', 2001);
	assert_int_equal(catalog_buffer_print(&json, "[{\"title\": \"A\", \"distribution\": ["), 0);
	for (int i = 0; i < 1001; i++)
		assert_int_equal(
			catalog_buffer_print(&json, "%s{\"format\": \"CSV\"}", i == 0 ? "" : ","),
			0);
	assert_int_equal(catalog_buffer_print(&json, "]}, {\"title\": \"B\", \"distribution\": ["),
			 0);
	for (int i = 0; i < 200; i++)
		assert_int_equal(catalog_buffer_print(&json, "%s{\"title\": \"%s\"}",
						      i == 0 ? "" : ",", title),
				 0);
	assert_int_equal(catalog_buffer_print(&json, "]}, {\"title\": \"C\", \"distribution\": ["), 0);
	for (int i = 0; i < 10000; i++) /* each has a repair */
		assert_int_equal(catalog_buffer_print(&json, "{\"description\": \"<b>a</b>\"},"), 0);
	assert_int_equal(catalog_buffer_print(&json, "null]}]"), 0);
	reading_of_bytes(json.bytes, json.len, CATALOG_READER_AUTO, &reading);
	assert_int_equal(reading.result, 0);
	assert_string_equal(reading.ids, "A B C ");
	assert_non_null(strstr(reading.notes, "C: 9001 files omitted"));
	assert_non_null(strstr(reading.notes, "A: 2 files omitted"));
	assert_non_null(strstr(reading.notes, "B: 81 files omitted"));
	reading_close(&reading);
	catalog_buffer_close(&json);
	free(title);
}

TEST_MAIN("catalog/reader_datajson",
	  cmocka_unit_test(test_every_property_finds_its_place),
	  cmocka_unit_test(test_what_is_empty_is_left_out_and_noted),
	  cmocka_unit_test(test_dates_are_repaired_where_they_have_one_meaning),
	  cmocka_unit_test(test_the_nodes_of_dcat_us_3_are_read),
	  cmocka_unit_test(test_text_is_repaired),
	  cmocka_unit_test(test_urls_and_addresses_are_repaired),
	  cmocka_unit_test(test_places_are_understood),
	  cmocka_unit_test(test_languages_are_understood),
	  cmocka_unit_test(test_long_texts_are_cut_between_words_and_noted),
	  cmocka_unit_test(test_what_nobody_knows_gives_way_to_the_rest),
	  cmocka_unit_test(test_too_many_files_are_shortened),
	  cmocka_unit_test(test_omitted_files_keep_their_terms))
