#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/reader/xml/elements.h"

/* What was told: "<a", "a>" for elements that were looked into, and those that came whole, as JSON;
 * one called "r" does. */
struct told {
	char text[4000];
	unsigned records, problems;
};

static void add(struct told *told, const char *text)
{
	size_t len = strlen(told->text);

	snprintf(told->text + len, sizeof told->text - len, "%s ", text);
}

static int begin(void *arg, const struct catalog_reader_element *element,
		 const struct catalog_value *attributes,
		 struct catalog_reader_elements_wish *ret_wish)
{
	static const char *const without[] = {"no", NULL};
	char text[100];

	(void)attributes;
	ret_wish->is_whole = strcmp(element->name, "r") == 0;
	ret_wish->without = without;
	snprintf(text, sizeof text, "<%s", element->name);
	if (!ret_wish->is_whole)
		add(arg, text);
	return 0;
}

static int whole(void *arg, const struct catalog_reader_element *element,
		 struct catalog_value *value, const struct catalog_problem *problem)
{
	struct told *told = arg;
	struct catalog_buffer json = {0};

	assert_true(element->line > 0);
	told->records++;
	if (problem != NULL) {
		told->problems++;
		add(told, problem->found);
	} else if (value == NULL) {
		add(told, "nothing");
	} else {
		assert_int_equal(catalog_json_write(value, CATALOG_JSON_COMPACT, &json), 0);
		assert_int_equal(catalog_buffer_append(&json, "", 1), 0);
		add(told, (const char *)json.bytes);
	}
	catalog_buffer_close(&json);
	catalog_value_free(value);
	return 0;
}

static int end(void *arg, const struct catalog_reader_element *element)
{
	char text[100];

	snprintf(text, sizeof text, "%s>", element->name);
	add(arg, text);
	return 0;
}

static int read_bytes(const char *text, size_t len, struct told *ret_told,
		      struct catalog_reader_error *ret_error)
{
	const struct catalog_reader_elements elements = {begin, whole, end, ret_told};
	struct catalog_reader_source source;
	int r;

	*ret_told = (struct told){0};
	assert_int_equal(catalog_reader_source_of_bytes(
				 (struct catalog_span){(const uint8_t *)text, len}, &source),
			 0);
	r = catalog_reader_elements_read(&source, &elements, ret_error);
	catalog_reader_source_close(&source);
	return r;
}

static void tells(const char *text, const char *wanted)
{
	struct catalog_reader_error error = {0};
	struct told told;

	if (read_bytes(text, strlen(text), &told, &error) != 0)
		fail_msg("%s: %s", text, error.text);
	assert_string_equal(told.text, wanted);
}

static void test_elements_are_values(void **state)
{
	(void)state;
	tells("<a><b/><r>x</r></a>", "<a <b b> \"x\" a> ");
	tells("<r><x>1</x><y>2</y><x> 3 </x><z/></r>", "{\"x\":[\"1\",\"3\"],\"y\":\"2\"} ");
	tells("<r k=\"v\" empty=\"\">x</r>", "{\"@value\":\"x\",\"k\":\"v\"} ");
	tells("<r xmlns:x=\"http://www.w3.org/1999/xlink\" xmlns:o=\"urn:o\" x:href=\"u\" "
	      "xml:lang=\"en\" o:p=\"q\"/>",
	      "{\"@id\":\"u\",\"@language\":\"en\"} ");
	tells("<r><no><x>1</x></no><no/><y>2</y></r>", "{\"y\":\"2\"} ");
	tells("<r/>", "nothing ");
}

static void test_markup_is_text(void **state)
{
	(void)state;
	tells("<r><p>One <b>two</b></p><p>three</p></r>", "\"One two\\nthree\" ");
	tells("<r>one <x>two</x> three</r>", "\"one two three\" ");
	tells("<r><![CDATA[a < b & c]]></r>", "\"a < b & c\" ");
	/* Lines that a program broke are whole again; people's stay. */
	tells("<r>\n      one\n        two\n\n        three\n  - four\n\t\tfive\n   </r>",
	      "\"one two\\n\\nthree\\n  - four five\" ");
	/* A stray sign between elements that hold others is no reason to lose them. */
	tells("<r>.<x><y>1</y></x></r>", "{\"x\":{\"y\":\"1\"}} ");
}

static void test_entities_of_the_file_are_read(void **state)
{
	struct catalog_reader_error error;
	struct told told;
	static const char bomb[] =
		"<!DOCTYPE r [<!ENTITY b \"ha\"><!ENTITY a \"&b;&b;&b;\">]><r>&a;</r>";

	(void)state;
	tells("<!DOCTYPE r [<!ENTITY a \"h\xc3\xa4\">]><r k=\"&a;\">&a;, &a; &amp; &#228;</r>",
	      "{\"@value\":\"h\xc3\xa4, h\xc3\xa4 & \xc3\xa4\",\"k\":\"h\xc3\xa4\"} ");
	/* HTML's stay for who reads the text. */
	tells("<r k=\"a&nbsp;b\">caf&eacute;</r>",
	      "{\"@value\":\"caf&eacute;\",\"k\":\"a&nbsp;b\"} ");
	tells("<?xml version=\"1.0\" standalone=\"yes\"?><r>&Eacute;t&eacute;&eacute;</r>",
	      "\"&Eacute;t&eacute;&eacute;\" ");
	tells("<!DOCTYPE r SYSTEM \"http://example.org/ddi.dtd\"><r>caf&eacute;</r>",
	      "\"caf&eacute;\" ");
	assert_int_equal(read_bytes(bomb, strlen(bomb), &told, &error), -EBADMSG);
	assert_non_null(strstr(error.text, "contain elements or other entities"));
}

/* libxml2 2.9 reports a loop after 10,000 references that it cannot resolve. */
static void test_a_large_file_may_have_many_undeclared_entities(void **state)
{
	struct catalog_buffer text = {0};

	(void)state;
	assert_int_equal(catalog_buffer_print(&text, "<a>"), 0);
	for (int i = 0; i < 50000; i++)
		assert_int_equal(catalog_buffer_print(&text, "caf&eacute; "), 0);
	assert_int_equal(catalog_buffer_print(&text, "<r>th&eacute;</r></a>%c", 0), 0);
	tells((const char *)text.bytes, "<a \"th&eacute;\" a> ");
	catalog_buffer_close(&text);
}

static void test_a_bad_byte_costs_its_record_alone(void **state)
{
	(void)state;
	tells("<a><r>1</r><r>caf\xe9</r><r>caf\xc3\xa9</r></a>",
	      "<a \"1\" bytes that are not valid in the encoding of the file \"caf\xc3\xa9\" a> ");
	tells("<r>a\x0b"
	      "b\x01</r>",
	      "\"a b\" ");
}

static void test_limits(void **state)
{
	size_t room = (size_t)9 << 20, at;
	char *text = malloc(room);
	struct catalog_reader_error error = {0};
	struct told told;

	(void)state;
	assert_non_null(text);
	/* A record that is too long, in pieces that the parser allows. */
	at = (size_t)snprintf(text, room, "<a><r>");
	while (at < CATALOG_READER_RECORD_BYTES_MAX + 1000u)
		at += (size_t)snprintf(text + at, room - at, "%0100000d<x>y</x>", 1);
	at += (size_t)snprintf(text + at, room - at, "</r><r>1</r></a>");
	assert_int_equal(read_bytes(text, at, &told, &error), 0);
	assert_string_equal(told.text, "<a a record that is too large \"1\" a> ");
	/* One that is too deep. */
	at = (size_t)snprintf(text, room, "<a><r>");
	for (int i = 0; i < 240; i++)
		at += (size_t)snprintf(text + at, room - at, i < 120 ? "<x>" : "</x>");
	at += (size_t)snprintf(text + at, room - at, "</r><r>1</r></a>");
	assert_int_equal(read_bytes(text, at, &told, &error), 0);
	assert_string_equal(told.text, "<a elements that are nested too deeply \"1\" a> ");
	free(text);
}

static void test_a_file_that_breaks_off_tells_what_came_before(void **state)
{
	static const char text[] = "<a>\n<r>1</r>\n<r>2</x></a>";
	struct catalog_reader_error error = {0};
	struct told told;

	(void)state;
	assert_int_equal(read_bytes(text, strlen(text), &told, &error), -EBADMSG);
	assert_string_equal(told.text, "<a \"1\" ");
	assert_non_null(strstr(error.text, "line 3"));
	assert_int_equal(read_bytes(text, 13, &told, &error), -EBADMSG);
	assert_non_null(strstr(error.text, "unexpected end of file"));
	assert_string_equal(told.text, "<a \"1\" ");
}

/* Write a random element as XML and as what it should become. */
static void write_random(unsigned *seed, int depth, char *xml, size_t xml_room, char *json,
			 size_t json_room)
{
	int count = depth == 0 ? 0 : rand_r(seed) % 4;

	if (count == 0) {
		int number = rand_r(seed) % 1000;

		snprintf(xml + strlen(xml), xml_room - strlen(xml), "%s%d%s",
			 rand_r(seed) % 2 ? "" : " \n", number, rand_r(seed) % 2 ? "" : "\t");
		snprintf(json + strlen(json), json_room - strlen(json), "\"%d\"", number);
		return;
	}
	snprintf(json + strlen(json), json_room - strlen(json), "{");
	for (int i = 0; i < count; i++) {
		char name = (char)('c' + i); /* in the order that maps have; no markup */

		snprintf(xml + strlen(xml), xml_room - strlen(xml), "\n<%c%c>", name, name);
		snprintf(json + strlen(json), json_room - strlen(json),
			 "%s\"%c%c\":", i == 0 ? "" : ",", name, name);
		write_random(seed, depth - 1, xml, xml_room, json, json_room);
		snprintf(xml + strlen(xml), xml_room - strlen(xml), "</%c%c>", name, name);
	}
	snprintf(json + strlen(json), json_room - strlen(json), "}");
}

static void test_random_elements_are_what_they_say(void **state)
{
	unsigned first = 20260401, seed = first;

	(void)state;
	for (int round = 0; round < 300; round++) {
		char xml[6000] = "<r>", json[3000] = "";
		struct catalog_reader_error error = {0};
		struct told told;

		write_random(&seed, 4, xml, sizeof xml - 10, json, sizeof json - 10);
		strncat(xml, "</r>", sizeof xml - strlen(xml) - 1);
		strncat(json, " ", sizeof json - strlen(json) - 1);
		if (read_bytes(xml, strlen(xml), &told, &error) != 0 ||
		    strcmp(told.text, json) != 0)
			fail_msg("seed %u, round %d: %s\n%s\n%s", first, round, xml, json,
				 told.text);
		/* Cut anywhere, it is an error, and nothing of it is told. */
		assert_int_equal(
			read_bytes(xml, (size_t)rand_r(&seed) % strlen(xml), &told, &error),
			-EBADMSG);
		assert_int_equal(told.records, 0);
	}
}

TEST_MAIN("catalog/reader/xml/elements", cmocka_unit_test(test_elements_are_values),
	  cmocka_unit_test(test_markup_is_text),
	  cmocka_unit_test(test_entities_of_the_file_are_read),
	  cmocka_unit_test(test_a_large_file_may_have_many_undeclared_entities),
	  cmocka_unit_test(test_a_bad_byte_costs_its_record_alone), cmocka_unit_test(test_limits),
	  cmocka_unit_test(test_a_file_that_breaks_off_tells_what_came_before),
	  cmocka_unit_test(test_random_elements_are_what_they_say))
