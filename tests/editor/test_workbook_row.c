/* Columns, cells and rows of the editor's workbook. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/reader/workbook/xlsx_strings.h"
#include "tests/test.h"
#include "tools/editor/workbook/cell.h"
#include "tools/editor/workbook/row.h"

#define SEED 20261226u
#define CHOICES                                                                                    \
	"{'theme':[['eu:AGRI','Farms, forests']],'country':[['KE','Kenya'],['TZ','Tanzanie']]}"
#define TITLE  "'title':{'en':'Rice'}"
#define FILE_A "{'downloadURL':'https://x.example/a.csv','format':'CSV','byteSize':1}"
#define FILE_B "{'accessURL':'https://x.example/b','title':{'en':'B'}}"
#define FILES  "'distribution':[" FILE_A ",{'format':'Paper'}," FILE_B "]"

/* JSON with apostrophes for quotation marks. */
static struct catalog_value *parse(const char *text)
{
	char *json = strdup(text);
	struct catalog_value *value = NULL;

	for (char *at = json; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	assert_int_equal(catalog_json_read((struct catalog_span){(uint8_t *)json, strlen(json)},
					   &value, NULL),
			 0);
	free(json);
	return value;
}

/* Apply a row of one cell.  expected is the listing, or the path of the problem. */
static void check_merge(const char *base_json, const char *current_json, const char *heading,
			const char *text, int result, const char *expected)
{
	static struct editor_workbook_columns columns = {.count = 1};
	struct catalog_value *base = parse(base_json), *current = parse(current_json);
	struct catalog_value *choices = parse(CHOICES), *cells = catalog_value_new_list();
	const struct editor_workbook_row row = {&columns, choices, cells};
	struct catalog_value *listing = NULL, *wanted = NULL;
	struct catalog_buffer found = {0};
	struct catalog_problem problem;

	assert_int_equal(editor_workbook_columns_parse(heading, &columns.list[0]), 0);
	assert_int_equal(catalog_value_append(cells, catalog_value_new_string(text)), 0);
	assert_int_equal(editor_workbook_row_apply(&row, base, current, &listing, &problem),
			 result);
	if (result == EDITOR_WORKBOOK_INVALID)
		assert_string_equal(problem.path, expected);
	else if (result != EDITOR_WORKBOOK_UNCHANGED)
		wanted = parse(expected);
	if (wanted != NULL && !catalog_value_equal(listing, wanted) &&
	    catalog_json_write(listing, CATALOG_JSON_COMPACT, &found) == 0)
		fail_msg("%s: %.*s", text, (int)found.len, (const char *)found.bytes);
	catalog_value_free(base);
	catalog_value_free(current);
	catalog_value_free(choices);
	catalog_value_free(cells);
	catalog_value_free(listing);
	catalog_value_free(wanted);
}

static void check(const char *base, const char *heading, const char *text, const char *expected)
{
	check_merge(base, base, heading, text,
		    expected == NULL     ? EDITOR_WORKBOOK_UNCHANGED
		    : expected[0] == '/' ? EDITOR_WORKBOOK_INVALID
					 : EDITOR_WORKBOOK_CHANGED,
		    expected);
}

static void test_headings(void **state)
{
	static const char *const invalid[] = {"[title]", "[title@]", "[title@e n]", "[issued@en]",
					      "[title@portuguese]"};
	static const char *const foreign[] = {"", "Title", "[", "[]", "[title", "[titel@en]"};
	struct editor_workbook_column column;

	(void)state;
	assert_int_equal(editor_workbook_columns_parse("A [b]\n[title@pt-BR] ", &column), 0);
	assert_string_equal(column.language, "pt-BR");
	for (size_t i = 0; i < COUNT(invalid); i++)
		assert_int_equal(editor_workbook_columns_parse(invalid[i], &column), -EINVAL);
	for (size_t i = 0; i < COUNT(foreign); i++)
		assert_int_equal(editor_workbook_columns_parse(foreign[i], &column), -ENOENT);
}

static void test_values(void **state)
{
	const char *base = "{" TITLE ",'issued':'2020-03-09','extra':{'a':1},"
			   "'original':{'/issued':'9 March 2020','/title':'<b>Rice</b>'}}";

	(void)state;
	check(base, "[issued]", "2020-03-09", NULL);
	check(base, "[issued]", "43899", NULL); /* the same day, as Excel counts */
	check(base, "[issued]", "31/12/2021",
	      "{" TITLE ",'issued':'2021-12-31','extra':{'a':1},"
	      "'original':{'/title':'<b>Rice</b>'}}");
	check(base, "[issued]", " ",
	      "{" TITLE ",'extra':{'a':1},'original':{'/title':'<b>Rice</b>'}}");
	check(base, "[issued]", "03/04/2021", "/issued");
	check(base, "[title@en]", "", "/title");
	check(base, "[landingPage]", "ask us", "/landingPage");
	check("{" TITLE "}", "[title@fr]", "Riz", "{'title':{'en':'Rice','fr':'Riz'}}");
	/* An untouched cell is not converted, which would remove the markup. */
	check("{" TITLE ",'description':{'en':'<b>a</b>\\tb \\n  c'}}", "[description@en]",
	      "<b>a</b> b\r\nc\n", NULL);
}

static void test_lists(void **state)
{
	const char *base = "{" TITLE ",'keyword':{'en':['a, b','c']}}";

	(void)state;
	check(base, "[keyword@en]", "a, b", "{" TITLE ",'keyword':{'en':['a, b']}}");
	check(base, "[keyword@en]", "a, b;c；d, e;",
	      "{" TITLE ",'keyword':{'en':['a, b','c','d','e']}}");
	check("{" TITLE ",'keyword':{'en':['a; b','c']}}", "[keyword@en]", "a; b\nd",
	      "{" TITLE ",'keyword':{'en':['a; b','d']}}");
	check("{" TITLE "}", "[theme]", "farms, forests; Rice",
	      "{" TITLE ",'theme':['eu:AGRI','Rice']}");
	/* A code and its label share one item of the cell.  Older workbooks show both. */
	base = "{" TITLE ",'theme':['eu:AGRI','Farms, forests']}";
	check(base, "[theme]", "Farms, forests", NULL);
	check(base, "[theme]", "Farms, forests; Farms, forests", NULL);
	check(base, "[theme]", "Farms, forests; Rice",
	      "{" TITLE ",'theme':['eu:AGRI','Farms, forests','Rice']}");
	check(base, "[theme]", "Rice", "{" TITLE ",'theme':['Rice']}");
}

static void test_parts(void **state)
{
	const char *contacts = "{" TITLE ",'contact':[{'name':'A'},{'name':'B'}],"
			       "'original':{'/contact/1/name':' B'}}";
	const char *places = "{" TITLE ",'spatial':[{'name':{'en':'Lake'}},{'country':'KE'},"
			     "{'country':'KE','bbox':[1,2,3,4]}]}";

	(void)state;
	check(contacts, "[contact.name]", "",
	      "{" TITLE ",'contact':[{'name':'B'}],'original':{'/contact/0/name':' B'}}");
	check(contacts, "[contact.email]", "none", "/contact");
	check("{" TITLE "}", "[publisher.name@en]", "P",
	      "{" TITLE ",'publisher':{'name':{'en':'P'}}}");
	check("{" TITLE ",'publisher':{'name':{'en':'P'}}}", "[publisher.name@en]", "",
	      "{" TITLE "}");
	check(places, "[spatial.country]", "KE", NULL);
	check(places, "[spatial.country]", "Tanzanie; TZ; Uganda",
	      "{" TITLE ",'spatial':[{'name':{'en':'Lake'}},{'bbox':[1,2,3,4]},{'country':'TZ'},"
	      "{'country':'UG'}]}");
	check(places, "[spatial.country]", "Atlantis", "/spatial");
}

static void test_files(void **state)
{
	const char *base = "{" TITLE "," FILES ",'original':{'/distribution/2/title':'b'}}";

	(void)state;
	check(base, "[files]", "https://x.example/b; https://x.example/a.csv", NULL);
	check(base, "[files]", "https://x.example/b",
	      "{" TITLE ",'distribution':[{'format':'Paper'}," FILE_B "],"
	      "'original':{'/distribution/1/title':'b'}}");
	base = "{" TITLE "," FILES "}";
	check(base, "[files]", "https://y.example/a.csv\nhttps://y.example/b",
	      "{" TITLE ",'distribution':[{'downloadURL':'https://y.example/a.csv','format':'CSV',"
	      "'byteSize':1},{'format':'Paper'},{'accessURL':'https://y.example/b',"
	      "'title':{'en':'B'}}]}");
	check(base, "[files]",
	      "https://x.example/c.zip\nhttps://x.example/b\nhttps://x.example/d e",
	      "{" TITLE ",'distribution':[{'downloadURL':'https://x.example/c.zip'},"
	      "{'format':'Paper'}," FILE_B ",{'downloadURL':'https://x.example/d%20e'}]}");
}

static void test_concurrent_changes(void **state)
{
	const char *base = "{" TITLE ",'contact':[{'name':'A'}]}";
	const char *current = "{'title':{'en':'Maize'},'contact':[{'name':'B'}]}";

	(void)state;
	check_merge(base, current, "[title@en]", "Rice", EDITOR_WORKBOOK_UNCHANGED, NULL);
	check_merge(base, current, "[title@en]", "Maize", EDITOR_WORKBOOK_UNCHANGED, NULL);
	check_merge(base, current, "[title@fr]", "Riz", EDITOR_WORKBOOK_CHANGED,
		    "{'title':{'en':'Maize','fr':'Riz'},'contact':[{'name':'B'}]}");
	check_merge(base, current, "[title@en]", "Oats", EDITOR_WORKBOOK_CONFLICT,
		    "{'title':{'en':'Oats'},'contact':[{'name':'B'}]}");
	check_merge(base, current, "[contact.email]", "a@x.example", EDITOR_WORKBOOK_CONFLICT,
		    "{'title':{'en':'Maize'},'contact':[{'name':'B','email':'a@x.example'}]}");
}

static void test_long_text(void **state)
{
	struct catalog_buffer text = {0};

	(void)state;
	for (size_t i = 0; i < EDITOR_WORKBOOK_CELL_UNITS_MAX / 2; i++)
		assert_int_equal(catalog_buffer_print(&text, "🌾"), 0);
	assert_int_equal(catalog_buffer_append(&text, "a", 2), 0);
	assert_false(editor_workbook_cell_shorten(&text));
	text.len--;
	assert_int_equal(catalog_buffer_append(&text, "b", 2), 0);
	assert_true(editor_workbook_cell_shorten(&text));
	assert_int_equal(strlen((const char *)text.bytes) + 1, text.len);
	assert_non_null(strstr((const char *)text.bytes, "🌾 […]"));
	catalog_buffer_close(&text);
}

static void test_escapes_survive(void **state)
{
	static const char *const pieces[] = {"_",    "_x",   "x",  "000D", "005F",        "4",
					     "_x00", "0041", "\n", "é",    "\xef\xbf\xbf"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 5000; round++) {
		struct catalog_buffer text = {0}, stored = {0};

		for (int count = 1 + rand_r(&seed) % 9; count > 0; count--)
			assert_int_equal(
				catalog_buffer_print(&text, "%s",
						     pieces[rand_r(&seed) % COUNT(pieces)]),
				0);
		assert_int_equal(catalog_buffer_append(&text, "", 1), 0);
		assert_int_equal(editor_workbook_cell_escape((const char *)text.bytes, &stored), 0);
		assert_null(strstr((const char *)stored.bytes, "\xef\xbf\xbf"));
		catalog_reader_xlsx_strings_unescape(&stored, 0);
		assert_string_equal((const char *)stored.bytes, (const char *)text.bytes);
		catalog_buffer_close(&text);
		catalog_buffer_close(&stored);
	}
}

#define FEE(text) "{" TITLE ",'extra':{'accessFee':'" text "'}}"

static void test_fees(void **state)
{
	(void)state;
	check(FEE("5\\n48"), "[fee]", "5\r\n48", NULL);
	check(FEE("5"), "[fee]", " EUR 6; USD 7\r\nnet", FEE("EUR 6; USD 7\\nnet"));
	check(FEE("5"), "[fee]", "83.3333333333333", FEE("83.33"));
	check(FEE("5"), "[fee]", "0.00416666666666667", FEE("0.00417"));
	check(FEE("5"), "[fee]", "1.250", FEE("1.250"));
	check(FEE("5"), "[fee]", "", "{" TITLE "}");
	check(FEE("5"), "[fee]", "\1", "/extra/accessFee");
	check_merge(FEE("5"), FEE("6"), "[fee]", "5", EDITOR_WORKBOOK_UNCHANGED, NULL);
	check_merge(FEE("5"), FEE("6"), "[fee]", "7", EDITOR_WORKBOOK_CONFLICT, FEE("7"));
}

TEST_MAIN("workbook row", cmocka_unit_test(test_headings), cmocka_unit_test(test_values),
	  cmocka_unit_test(test_fees), cmocka_unit_test(test_lists), cmocka_unit_test(test_parts),
	  cmocka_unit_test(test_files), cmocka_unit_test(test_concurrent_changes),
	  cmocka_unit_test(test_long_text), cmocka_unit_test(test_escapes_survive))
