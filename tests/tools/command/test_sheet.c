#include "tests/test.h"

#include <string.h>

#include "catalog/base/csv.h"

static void expect_cell(const char *text, const char *wanted)
{
	struct catalog_buffer buffer = {0};

	assert_int_equal(catalog_csv_row(&text, 1, CATALOG_CSV_QUOTE_ALL, &buffer), 0);
	assert_memory_equal(buffer.bytes + buffer.len - 2, "\r\n", 2);
	buffer.bytes[buffer.len - 2] = '\0';
	assert_string_equal((const char *)buffer.bytes, wanted);
	catalog_buffer_close(&buffer);
}

static void test_text_stays_as_it_is(void **state)
{
	(void)state;
	expect_cell("", "\"\"");
	expect_cell("Rice, 2024", "\"Rice, 2024\"");
	expect_cell("\"Rice\" = food", "\"\"\"Rice\"\" = food\"");
	expect_cell("Größe 水稻", "\"Größe 水稻\"");
	expect_cell("a\nb\tc", "\"a b c\"");
}

static void test_no_cell_is_a_formula(void **state)
{
	(void)state;
	expect_cell("=1+1", "\"'=1+1\"");
	expect_cell("+1", "\"'+1\"");
	expect_cell("-1", "\"'-1\"");
	expect_cell("@SUM(A1)", "\"'@SUM(A1)\"");
	expect_cell("\t=1", "\" '=1\"");
	expect_cell("＝1", "\"'＝1\"");
	/* Where a semicolon parts cells. */
	expect_cell("a;=1", "\"a;'=1\"");
	expect_cell("a; =1", "\"a; '=1\"");
}

static void test_only_plain_words_are_unquoted(void **state)
{
	static const char *const cells[] = {"KE", NULL, "12", "-12", "a,b"};
	static const char wanted[] = "KE,,12,\"'-12\",\"a,b\"\r\n";
	struct catalog_buffer buffer = {0};

	(void)state;
	assert_int_equal(catalog_csv_row(cells, 5, CATALOG_CSV_QUOTE_TEXT, &buffer), 0);
	assert_int_equal(buffer.len, strlen(wanted));
	assert_memory_equal(buffer.bytes, wanted, buffer.len);
	catalog_buffer_close(&buffer);
}

TEST_MAIN("tools/command/sheet", cmocka_unit_test(test_text_stays_as_it_is),
	  cmocka_unit_test(test_only_plain_words_are_unquoted),
	  cmocka_unit_test(test_no_cell_is_a_formula))
