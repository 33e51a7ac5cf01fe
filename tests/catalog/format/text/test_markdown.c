#include "tests/catalog/reading.h"

/* What CKAN's notes become. */
static void makes(const char *notes, const char *description, unsigned repairs)
{
	struct catalog_value *package = catalog_value_new_map();
	struct catalog_buffer json = {0};
	struct reading reading;
	const char *text;

	assert_non_null(package);
	assert_int_equal(catalog_value_set(package, "name", catalog_value_new_string("a")), 0);
	assert_int_equal(catalog_value_set(package, "notes", catalog_value_new_string(notes)), 0);
	assert_int_equal(catalog_json_write(package, CATALOG_JSON_COMPACT, &json), 0);
	reading_of_bytes(json.bytes, json.len, CATALOG_READER_CKAN, &reading);
	assert_int_equal(reading.accepted, 1);
	text = catalog_value_text(catalog_value_get(
		catalog_value_get(catalog_value_at(reading.listings, 0, NULL), "description"),
		"und"));
	assert_non_null(text);
	assert_string_equal(text, description);
	if (reading.repairs != repairs)
		fail_msg("%s: %u repairs", notes, reading.repairs);
	reading_close(&reading);
	catalog_buffer_close(&json);
	catalog_value_free(package);
}

static void test_signs_go_and_words_stay(void **state)
{
	(void)state;
	makes("**Permits** of the _city_", "Permits of the city", 0);
	makes("# Permits\nof the `city`", "Permits\n\nof the city", 0);
	makes("one\ntwo\n\n\nthree", "one\ntwo\n\nthree", 0);
	makes("a file_name_2 costs 5 * 3", "a file_name_2 costs 5 * 3", 0);
	makes("> said\n\n---\n\n    code < 1", "said\n\ncode < 1", 0);
}

static void test_links_keep_their_addresses(void **state)
{
	(void)state;
	makes("see the [manual](https://d.example/m)", "see the manual (https://d.example/m)", 0);
	makes("<https://d.example/m> or https://d.example/n",
	      "https://d.example/m or https://d.example/n", 0);
	makes("[d.example/m](https://d.example/m/)", "d.example/m", 0);
	makes("[above](#top) ![map](https://d.example/m.png)",
	      "above map (https://d.example/m.png)", 0);
	makes("[a][1]\n\n[1]: https://d.example/?a=1&copy;=2",
	      "a (https://d.example/?a=1\xc2\xa9=2)", 0); /* as CommonMark has it */
}

static void test_lists_have_a_line_for_each_item(void **state)
{
	(void)state;
	makes("Holds\n\n* one\n* two\n    * three\n\nand more",
	      "Holds\n\n- one\n- two\n  - three\n\nand more", 0);
	makes("3. c\n4. d", "3. c\n4. d", 0);
}

static void test_html_within_it_is_taken_out_and_what_looks_like_it_stays(void **state)
{
	(void)state;
	makes("<p>R&amp;D <b>now</b></p>", "R&D now", 1);
	makes("a<br>b", "a\nb", 1);
	makes("use \\<b> and `<b>` for bold", "use <b> and <b> for bold", 0);
	makes("the <a href=\"https://d.example/m\">manual</a>", "the manual (https://d.example/m)",
	      1);
}

static void test_tables_and_code_stay_markdown(void **state)
{
	(void)state;
	makes("Gaps\n\n**a**|b\n--:|--\n1<br>2|x\\|y\n\nEnd",
	      "Gaps\n\n| a | b |\n|---:|---|\n| 1 2 | x\\|y |\n\nEnd", 0);
	makes("Run\n```sh\n# all\nif a:\n        b(*c)\n```",
	      "Run\n\n```\n# all\nif a:\n        b(*c)\n```", 0);
	makes("```\n<a>\n\n  <b/> &amp;\n</a>\n```", "```\n<a>\n\n  <b/> &amp;\n</a>\n```", 0);
	makes("see `__init__`", "see `__init__`", 0);
}

TEST_MAIN("catalog/format/text/markdown", cmocka_unit_test(test_signs_go_and_words_stay),
	  cmocka_unit_test(test_links_keep_their_addresses),
	  cmocka_unit_test(test_tables_and_code_stay_markdown),
	  cmocka_unit_test(test_lists_have_a_line_for_each_item),
	  cmocka_unit_test(test_html_within_it_is_taken_out_and_what_looks_like_it_stays))
