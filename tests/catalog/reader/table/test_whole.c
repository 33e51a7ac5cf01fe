/* A cell is converted whole or kept as written, and changes no other. */
#include "tests/test.h"

#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "catalog/format/text/separator.h"
#include "catalog/format/written.h"
#include "catalog/model/exact.h"
#include "catalog/reader/reader.h"
#include "catalog/vocabulary/frequency.h"
#include "catalog/vocabulary/permission.h"

#define PAGE "https://a.example/speech/"
#define FEE  "/extra/accessFee"

/* What a table gives at a path of each listing.  The results are
 * JSON with single quotation marks, "-" for no value, or "gone". */
static const struct rule {
	const char *table, *path, *now, *group;
	const char *maps[2];
} rules[] = {
	{"Title,Language\nA,\"English, Portuguese (Brazilian)\"\nB,\"English, French\"\n",
	 "/language", .now = "- ['en','fr']"},
	{"Title,Language\nA,\"Java, Go, PHP\"\nB,SQL\n", "/language", .now = "- -"},
	{"Title,Language\n语音数据,英语\n", "/title", .now = "{'und':'语音数据'}"},
	{"Title,Period\nA,2010 (see paper; partial)\n", "/temporal/1", .now = "-"},
	{"Title,Keywords\nA,\"age (years, months), sex\"\n", "/keyword/und",
	 .now = "['age (years, months)','sex']"},
	{"Title,Modified\nA,99/12/31\nB,112/05/03\n", "/modified", .now = "- '2023-05-03'"},
	{"Title,Modified\nA,99/12/31\nB,2023/05/03\n", "/modified",
	 .now = "'1999-12-31' '2023-05-03'"},
	{"Title,Price,Per\nA,0,7天\nB,0.0,7天\nC,Free,trial\nD,0,\n", FEE,
	 "'0 / 7天' '0.0 / 7天' 'Free / trial' -", .maps = {"Price=fee", "Per=fee.period"}},
	{"Title,Price,Per,Access rights\nA,0,month,Public\n", FEE, "-",
	 .maps = {"Price=fee", "Per=fee.period"}},
	{"Title,Price\nA,$9\nA,Free\nA,$5\nA,$9\n", FEE, "'$9; Free; $5'", "Title",
	 .maps = {"Price=fee"}},
	{"Title,Price,Net\nA,$9,$7\n", FEE, "'Price: $9; Net: $7'",
	 .maps = {"Price=fee", "Net=fee"}},
	{"Title,Format,Size,Access URL\nA,\"JSON, Parquet\",2000," PAGE "\n", "/distribution",
	 .now = "[{'accessURL':'" PAGE "'},{'format':'JSON'},{'format':'Parquet'},"
		"{'byteSize':2000}]"},
	{"Title,Format,Access URL\nA,\"CSV, JSON\"," PAGE "a.json\nB,CSV," PAGE "\n",
	 "/distribution/0/format", .now = "'JSON' -"},
	{"Title,Format,Size,Download URL\nA,CSV,2000," PAGE "\n", "/distribution",
	 .now = "[{'byteSize':2000,'downloadURL':'" PAGE "','format':'CSV'}]"},
	{"Title,Format,Download URL\nA,CSV," PAGE "a.json\n", "/distribution",
	 .now = "[{'downloadURL':'" PAGE "a.json'},{'format':'CSV'}]"},
	{"Title,Format,Download URL\nA,CSV," PAGE "a.zip\nB,GeoJSON," PAGE "b.json\nC,Excel," PAGE
	 "c.xls\nD,In Progress," PAGE "d.json\n",
	 "/distribution/0/format", .now = "'CSV' 'GeoJSON' 'Excel' -"},
	{"Title,Format,Access URL\nA,\"CSV|XLS (a, b)\"," PAGE "1|" PAGE "2\n", "/distribution/1",
	 .now = "{'accessURL':'" PAGE "2','format':'XLS (a, b)'}"},
	{"Title,Format 1,Access URL 1,Format 2,Access URL 2\nA,CSV," PAGE "1,XLS," PAGE "2\n",
	 "/distribution/1", .now = "{'accessURL':'" PAGE "2','format':'XLS'}"},
	{"ID,Title,Format,Access URL\n1,A,CSV," PAGE "1\n1,A,XLS," PAGE "2\n", "/distribution",
	 .now = "[{'accessURL':'" PAGE "1','format':'CSV'},{'accessURL':'" PAGE
		"2','format':'XLS'}]"},
	{"DOI,Title,Format\n10.5555/a,A,PDF\n", "/landingPage",
	 .now = "'https://doi.org/10.5555/a'"},
	{"Product name,Type,Description,Price\nA,Report,One,$1\nB,Dataset,Two,$2\n", "/title/und",
	 "'A' 'B'", .maps = {"Product name=title"}},
	{"Product name,Type,Description,Price\nA,API,One,$1\nB,Dataset,Two,$2\nC,API,Six,$3\n",
	 "/title/und", .now = ""},
	{"标题,价格,备注\n甲,1,未上线\n乙（未上线）,2,\n未上线游戏,3,部分未上线\n", "/title/und",
	 .now = "held held '未上线游戏'"},
	{"Title,Notes,Owner\nA (planned),Planned,X\n", "/title/und", .now = "'A (planned)'"},
	{"Title,Price,Notes,Owner\nA,$1,Planned,X\nB,$2,,Planning\n", "/title/und",
	 .now = "held 'B'"},
};

struct reading {
	const char *path;
	struct catalog_buffer text;
};

static int on_record(void *arg, const struct catalog_reader_record *record)
{
	struct reading *reading = arg;
	const struct catalog_value *value = catalog_exact_find(record->listing, reading->path);

	assert_null(record->problem);
	assert_int_equal(catalog_buffer_append(&reading->text, " ", reading->text.len > 0), 0);
	if (record->hidden != CATALOG_READER_SHOWN)
		return catalog_buffer_print(&reading->text, record->is_doubtful ? "held" : "gone");
	return value != NULL ? catalog_json_write(value, CATALOG_JSON_COMPACT, &reading->text)
			     : catalog_buffer_print(&reading->text, "-");
}

static void expect(const struct rule *rule, const char *expected)
{
	const struct catalog_reader_options options = {
		.is_source = true,
		.leave_out = ~0U,
		.group_column = rule->group,
		.maps = rule->maps,
		.map_count = (size_t)(rule->maps[0] != NULL) + (rule->maps[1] != NULL)};
	struct reading reading = {.path = rule->path};
	struct catalog_reader_error error = {0};

	(void)catalog_reader_read_bytes(/* a refused table has no listings */
					(struct catalog_span){(const uint8_t *)rule->table,
							      strlen(rule->table)},
					&options, on_record, &reading, &error);
	assert_int_equal(catalog_buffer_append(&reading.text, "", 1), 0);
	for (char *at = (char *)reading.text.bytes; (at = strchr(at, '"')) != NULL;)
		*at = '\'';
	if (strcmp((const char *)reading.text.bytes, expected) != 0)
		fail_msg("%sis read as %s", rule->table, reading.text.bytes);
	catalog_buffer_close(&reading.text);
}

static void test_rules(void **state)
{
	(void)state;
	for (const struct rule *rule = rules; rule < rules + COUNT(rules); rule++)
		expect(rule, rule->now);
}

static void test_brackets(void **state)
{
	static const char *const cases[][2] = {{"a (b; [c; d]); e", "; e"},
					       {"甲（乙；丙）；丁", "；丁"},
					       {"a (b; c", "; c"},
					       {"a); b", "; b"},
					       {"a (b;\nc)", ";\nc)"}};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_string_equal(cases[i][0] +
					    catalog_reader_separator_find_outside(cases[i][0], ";"),
				    cases[i][1]);
}

static void test_written_text(void **state)
{
	static const char json[] =
		"{\"issued\":\"2020\",\"temporal\":[{\"end\":\"2010\"}],\"original\":{"
		"\"/issued\":\"early 2019\",\"/modified\":\"TBD\",\"/language\":[\"Java\",\"Go\"],"
		"\"/landingPage\":\"ask us\",\"/temporal/0/start\":\"../2010\","
		"\"/distribution/0/byteSize\":\"~10 GB raw\","
		"\"/distribution/1/byteSize\":\"S:\\\\wells.csv\"}}";
	static const char *const cases[][2] = {{"/issued", ""},
					       {"/modified", ""},
					       {"/language", "Java; Go"},
					       {"/landingPage", ""},
					       {"/temporal/0/start", ""},
					       {"/distribution/0/byteSize", "~10 GB raw"},
					       {"/distribution/1/byteSize", ""}};
	char room[CATALOG_WRITTEN_BYTES], text[3 * CATALOG_WRITTEN_BYTES] = "";
	struct catalog_json_error error;
	struct catalog_value *listing, *originals = catalog_value_new_map();

	(void)state;
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &listing, &error),
		0);
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_string_equal(catalog_written_text(listing, cases[i][0], room), cases[i][1]);
	memset(text, 'a', sizeof text - 1);
	assert_int_equal(catalog_value_set(originals, "/modified", catalog_value_new_string(text)),
			 0);
	assert_int_equal(catalog_value_set(listing, "original", originals), 0);
	assert_non_null(strstr(catalog_written_text(listing, "/modified", room), "a…"));
	catalog_value_free(listing);
}

static void test_estimates(void **state)
{
	static const char *const rounded[] = {"Twice a day", "R/P4M", "https://a.example/DAILY_2"};
	static const char *const exact[] = {"daily", "R/P3M", "每月", "R/P5Y"};

	(void)state;
	for (size_t i = 0; i < COUNT(rounded); i++)
		assert_true(catalog_frequency_is_rounded(rounded[i], strlen(rounded[i])));
	for (size_t i = 0; i < COUNT(exact); i++)
		assert_false(catalog_frequency_is_rounded(exact[i], strlen(exact[i])));
	assert_true(catalog_permission_names("Free for non-commercial use", "research"));
	assert_false(catalog_permission_names("Free for non-commercial use", "redistribution"));
	assert_true(catalog_permission_names("Free to use and share", "redistribution"));
	assert_false(catalog_permission_names("Free to use and share", "ai-training"));
	assert_true(catalog_permission_names("Keine Einschränkungen", "ai-training"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_rules), cmocka_unit_test(test_brackets),
		cmocka_unit_test(test_written_text), cmocka_unit_test(test_estimates)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
