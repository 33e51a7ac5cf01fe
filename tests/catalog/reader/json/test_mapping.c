/* A user's mapping, and what the portal formats rely on in libjq. */
#include "tests/catalog/reading.h"

#include <stdlib.h>

#include "catalog/reader/core/files.h"
#include "catalog/reader/json/mapping.h"

#define SIMPLE "def record: {identifier: .id, title: .name};"
#define WELLS  "[{\"id\": \"a\", \"name\": \"Wells\"}]"

static void read_with(const char *mapping, const char *text, struct reading *ret_reading)
{
	reading_with(text, strlen(text),
		     (struct catalog_reader_options){.mapping = mapping,
						     .mapping_name = "m.jq",
						     .base_url = "https://a.example/api/"},
		     ret_reading);
}

static void contains(const char *text, const char *part)
{
	if (strstr(text, part) == NULL)
		fail_msg("\"%s\" does not contain \"%s\"", text, part);
}

static void fails(const char *mapping, const char *text, int result, const char *message)
{
	struct reading reading;

	read_with(mapping, text, &reading);
	assert_int_equal(reading.result, result);
	contains(reading.error.text, message);
	assert_int_equal(reading.accepted, 0);
	reading_close(&reading);
}

static void rejects(const char *mapping, const char *message)
{
	struct reading reading;

	read_with(mapping, WELLS, &reading);
	assert_int_equal(reading.result, 0);
	assert_int_equal(reading.rejected, 1);
	contains(reading.problems, message);
	reading_close(&reading);
}

static void test_record_makes_a_dataset_or_skips_one(void **state)
{
	struct reading reading;

	(void)state;
	read_with("def record: select(.kind == \"data\")\n"
		  "  | {identifier: .id, title: .name, landingPage: \"/d/\\(.id)\", shelf};",
		  "{\"id\": 7, \"kind\": \"data\", \"name\": \"Wells\", \"shelf\": 2, \"pin\": 1}\n"
		  "{\"id\": 8, \"kind\": \"book\", \"name\": \"Water\"}\n",
		  &reading);
	assert_string_equal(reading.ids, "7 ");
	reading_has(&reading, 0, "title", "{\"und\":\"Wells\"}");
	reading_has(&reading, 0, "landingPage", "\"https://a.example/d/7\"");
	reading_has(&reading, 0, "extra", "{\"shelf\":2}");
	contains(reading.notes, "1 record describes something other than a dataset");
	reading_close(&reading);
}

static void test_fields_keeps_unmapped_members(void **state)
{
	struct reading reading;

	(void)state;
	read_with("def loud: ascii_upcase;\n"
		  "def fields: [[\"id\", \"identifier\"], [\"meta.name\", \"title\", \"loud\"],\n"
		  "  [\"at\", \"issued\", \"seconds\"], [\"tags.name\", \"keyword\"],\n"
		  "  [\"files\", \"distribution\", [[\"\", \"downloadURL\", \"link\"]]],\n"
		  "  {drop: [\"views\"]}];",
		  "[{\"id\": \"a\", \"meta\": {\"name\": \"Wells\", \"depth\": 3}, \"views\": 9,"
		  " \"at\": 1563926400, \"files\": [\"a.csv\"],"
		  " \"tags\": [{\"name\": \"x\"}, {\"name\": \"y\"}]}]",
		  &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"WELLS\"}");
	reading_has(&reading, 0, "issued", "\"2019-07-24T00:00:00Z\"");
	reading_has(&reading, 0, "keyword", "{\"und\":[\"x\",\"y\"]}");
	reading_has(&reading, 0, "distribution",
		    "[{\"downloadURL\":\"https://a.example/api/a.csv\"}]");
	reading_has(&reading, 0, "extra", "{\"meta\":{\"depth\":3}}");
	reading_close(&reading);
}

static void test_a_large_id_keeps_its_digits(void **state)
{
	struct reading reading;

	(void)state;
	read_with("def record: {identifier: \"n\\(.id)\", title: \"T\", a, b, c: (.a + 1)};",
		  "[{\"id\": 9007199254740993, \"a\": 1.0, \"b\": 1}]", &reading);
	assert_string_equal(reading.ids, "n9007199254740993 ");
	reading_has(&reading, 0, "extra", "{\"a\":1.0,\"b\":1,\"c\":2}");
	reading_close(&reading);
}

static void test_a_portal_format_keeps_every_number(void **state)
{
#define NUMBERS "[1,1.0,-0.0,2.5,9007199254740993,9223372036854775807,-9223372036854775807]"
	struct reading reading;

	(void)state;
	reading_of("{\"detail_url\": \"https://a.example/1\", \"alternate\": null, \"uuid\": \"a\","
		   " \"title\": \"T\", \"n\": " NUMBERS "}",
		   &reading);
	reading_has(&reading, 0, "extra", "{\"n\":" NUMBERS "}");
	reading_close(&reading);
}

static void test_records_next_and_total_read_the_response(void **state)
{
	static const char text[] =
		"\xef\xbb\xbf{\"page\": 1, \"hits\": 5,"
		" \"a\": {\"b\": {\"c\": {\"x\": \"Wells\", \"y\": \"Rivers\"}}}}";
	struct catalog_reader_options options = {
		.mapping = "def records: .a.b.c | to_entries[]; def total: .hits;\n"
			   "def next: \"?page=\\(.page + 1)\";\n"
			   "def record: {identifier: .key, title: .value};"};
	struct reading reading;
	uint64_t count, total;
	const char *next;

	(void)state;
	assert_int_equal(catalog_reader_files_new(&options.files), 0);
	reading_with(text, strlen(text), options, &reading);
	assert_string_equal(reading.ids, "x y ");
	catalog_reader_files_paging(options.files, &count, &total, &next);
	assert_int_equal(count, 2);
	assert_int_equal(total, 5);
	assert_string_equal(next, "?page=2");
	catalog_reader_files_free(options.files);
	reading_close(&reading);
}

static void test_a_response_read_as_one_record_gets_a_hint(void **state)
{
	struct reading reading;

	(void)state;
	read_with(SIMPLE, "{\"docs\": " WELLS "}", &reading);
	assert_int_equal(reading.rejected, 1);
	contains(reading.notes, "def records:");
	reading_close(&reading);
	read_with(SIMPLE, "{\"id\": 1, \"name\": \"Wells\"}", &reading);
	assert_string_equal(reading.notes, "");
	reading_close(&reading);
}

static void test_a_compiled_mapping_serves_the_next_file(void **state)
{
	struct catalog_reader_mapping *compiled = NULL, *first;
	struct catalog_reader_options options = {
		.mapping = "def record: {identifier: .id, title: base};",
		.base_url = "https://a.example/",
		.compiled = &compiled};
	struct reading reading;

	(void)state;
	reading_with(WELLS, strlen(WELLS), options, &reading);
	reading_close(&reading);
	first = compiled;
	assert_non_null(first);
	options.base_url = "https://b.example/";
	reading_with(WELLS, strlen(WELLS), options, &reading);
	assert_ptr_equal(compiled, first);
	reading_has(&reading, 0, "title", "{\"und\":\"https://b.example/\"}");
	reading_close(&reading);
	options.mapping = SIMPLE;
	reading_with(WELLS, strlen(WELLS), options, &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"Wells\"}");
	reading_close(&reading);
	catalog_reader_mapping_free(compiled);
}

static void test_a_response_that_does_not_fit_is_an_error(void **state)
{
	size_t len = CATALOG_READER_MAPPING_FILE_BYTES_MAX + 1;
	char *large = calloc(len + 1, 1);

	(void)state;
	fails("def records: .docs[];" SIMPLE, "{\"error\": 1}", -EBADMSG,
	      "m.jq: records: Cannot iterate over null");
	fails("def records: .[];" SIMPLE, "[\n{]", -EBADMSG, "line 2");
	fails("def records: .[]; def next: 2;" SIMPLE, WELLS, -EBADMSG,
	      "m.jq: next: 2: expected a URL");
	fails("def records: .[]; def total: \"a\";" SIMPLE, WELLS, -EBADMSG,
	      "m.jq: total: \"a\": expected a whole number");
	assert_non_null(large);
	memset(large, ' ', len);
	fails("def records: .[];" SIMPLE, large, -EBADMSG, "larger than 32 MiB");
	free(large);
}

static void test_an_invalid_mapping_is_named_with_its_line(void **state)
{
	(void)state;
	fails("# Wells\ndef record:\n  {title .name};\n", WELLS, -EINVAL, "m.jq:3: syntax error");
	fails("def record:\n  tilte;\n", WELLS, -EINVAL, "m.jq:2: tilte/0 is not defined");
	fails("\n{title: .name}\n", WELLS, -EINVAL, "m.jq:2: unexpected end of the file");
	fails("def recrod: .;", WELLS, -EINVAL, "m.jq: the mapping defines neither");
	fails("def next: .n;" SIMPLE, WELLS, -EINVAL, "need a definition of records");
	fails("def fields: [[\"id\"]];", WELLS, -EINVAL, "m.jq: fields: [\"id\"]: expected [PATH");
	fails("def fields: {id: \"a\"};", WELLS, -EINVAL, "expected an array of rows");
	fails("def fields: [{drop: [1]}];", WELLS, -EINVAL, "drop requires an array of paths");
	fails("def fields: [[\"a\", \"b\", [[\"c\", \"d\", \"e\"]]]];", WELLS, -EINVAL,
	      "[\"c\",\"d\",\"e\"]: unknown converter");
}

static void test_a_failure_rejects_only_its_record(void **state)
{
	struct reading reading;

	(void)state;
	read_with("def record: {identifier: .id, title: (.name + \"!\")};",
		  "[{\"id\": \"a\", \"name\": 1},\n {\"id\": \"b\", \"name\": \"B\"}]", &reading);
	assert_string_equal(reading.ids, "b ");
	assert_string_equal(reading.problems,
			    "record 1 (line 1): : found record: number (1) and string (\"!\") "
			    "cannot be added, expected a record that m.jq can map\n");
	reading_close(&reading);
	rejects("def record: {title: (1, 2)};", "more than one result");
	rejects("def record: .name;", "\"Wells\": expected an object");
	rejects("def record: {title: \"a\\u0000\"};", "contains \\u0000");
	rejects("def record: reduce range(100) as $i ({}; {a: .});", "nested too deeply");
	rejects("def f: error({a: 1});\ndef fields: [[\"name\", \"title\", \"f\"]];",
		"f: {\"a\":1}");
}

static void test_a_mapping_sees_only_its_record(void **state)
{
	static const char *const names[] = {"env", "input", "inputs", "modulemeta", "now", "halt"};
	struct reading reading;
	char mapping[80];

	(void)state;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
		(void)snprintf(mapping, sizeof mapping, "def record: {title: %s};", names[i]);
		rejects(mapping, "is not available in a mapping");
	}
	fails("include \"other\";" SIMPLE, WELLS, -EINVAL, "m.jq:1: syntax error");
	fails("import \"other\" as $d;" SIMPLE, WELLS, -EINVAL, "m.jq:1: syntax error");
	assert_int_equal(setenv("TEST_MAPPING", "secret", 1), 0);
	read_with("def record: {identifier: .id, title: ($ENV.TEST_MAPPING // \"none\")};", WELLS,
		  &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"none\"}");
	reading_close(&reading);
}

TEST_MAIN("catalog/reader, mappings", cmocka_unit_test(test_record_makes_a_dataset_or_skips_one),
	  cmocka_unit_test(test_fields_keeps_unmapped_members),
	  cmocka_unit_test(test_a_large_id_keeps_its_digits),
	  cmocka_unit_test(test_a_portal_format_keeps_every_number),
	  cmocka_unit_test(test_records_next_and_total_read_the_response),
	  cmocka_unit_test(test_a_response_read_as_one_record_gets_a_hint),
	  cmocka_unit_test(test_a_compiled_mapping_serves_the_next_file),
	  cmocka_unit_test(test_a_response_that_does_not_fit_is_an_error),
	  cmocka_unit_test(test_an_invalid_mapping_is_named_with_its_line),
	  cmocka_unit_test(test_a_failure_rejects_only_its_record),
	  cmocka_unit_test(test_a_mapping_sees_only_its_record))
