#include "tests/test.h"

#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/utf8.h"
#include "catalog/reader/workbook/cell.h"

static void shows(const char *format, const char *number, const char *text)
{
	struct catalog_reader_cell_format read = catalog_reader_cell_format_read(format);
	char shown[CATALOG_READER_CELL_BYTES];

	catalog_reader_cell_write(&read, false, number, shown);
	if (strcmp(shown, text) != 0)
		fail_msg("%s as %s is %s, not %s", number, format, shown, text);
}

static void test_dates_are_as_precise_as_their_format(void **state)
{
	(void)state;
	shows("dd/mm/yyyy", "43832", "2020-01-02");
	shows("[$-409]d\\-mmm\\-yy;@", "43832", "2020-01-02");
	shows("mmm-yy", "43832", "2020-01");
	shows("yyyy", "43832", "2020");
	shows("yyyy\"年\"m\"月\"d\"日\"", "43832", "2020-01-02");
	shows("m/d/yy h:mm", "43832.5", "2020-01-02T12:00:00");
	shows("yyyy-mm-dd hh:mm:ss", "43832", "2020-01-02");
	shows("h:mm AM/PM", "0.75", "18:00:00");
	shows("mm:ss", "0.5", "12:00:00");
	shows("d-mmm", "43832", "2020-01-02");
}

static void test_1900_has_a_day_too_many(void **state)
{
	(void)state;
	shows("yyyy-mm-dd", "1", "1900-01-01");
	shows("yyyy-mm-dd", "59", "1900-02-28");
	shows("yyyy-mm-dd", "61", "1900-03-01");
	shows("yyyy-mm-dd", "2958465", "9999-12-31");
	shows("yyyy-mm-dd", "2958466", "2958466");
	shows("yyyy-mm-dd", "-1", "-1");
}

static void test_other_numbers_stay_whole(void **state)
{
	(void)state;
	shows("General", "0.10000000000000001", "0.1");
	shows("General", "1.5E+3", "1500");
	shows("General", "123456789012", "123456789012");
	shows("00000", "42", "00042");
	shows("0.0", "2", "2.0");
	shows("0.0", "3.14159", "3.14159");
	shows("0%", "0.25", "25%");
	shows("#,##0 \"days\"", "1500", "1500");
	shows("0.00E+00", "1500", "1500");
	shows("[h]:mm:ss", "1.5", "1.5");
	shows("[Red]#,##0;[Blue]-#,##0", "7", "7");
	shows("@", "7", "7");
	shows("General", "n/a", "n/a");
}

static void test_formats_have_numbers_alone(void **state)
{
	struct catalog_reader_cell_format format = catalog_reader_cell_format_standard(14);

	(void)state;
	assert_true(format.has_year && format.has_month && format.has_day && !format.has_clock);
	format = catalog_reader_cell_format_standard(17);
	assert_true(format.has_year && format.has_month && !format.has_day);
	assert_true(catalog_reader_cell_format_standard(21).has_clock);
	assert_true(catalog_reader_cell_format_standard(57).has_day);
	assert_false(catalog_reader_cell_format_standard(0).has_day);
	assert_int_equal(catalog_reader_cell_format_standard(2).decimals, 2);
}

static const char *amount(const char *code, const char *number, char *room)
{
	struct catalog_reader_cell_format format = catalog_reader_cell_format_read(code);
	char plain[CATALOG_READER_CELL_BYTES];

	catalog_reader_cell_write(&format, false, number, plain);
	return catalog_reader_cell_show(&format, plain, room);
}

static void test_amounts_keep_their_text(void **state)
{
	static const char *const cases[][3] = {
		{"\"£\"#,##0.00", "1200.5", "£1200.50"},
		{"[$€-2] #,##0\" / month\"", "900", "€ 900 / month"},
		{"#,##0.00\\ [$€-407];[Red]\\-0", "9", "9.00 €"},
		{"_(\"$\"* #,##0.00_);_(\"$\"* \\(0\\)", "9", "$9.00"},
		{"_-* #,##0\\ \"€\"_-;\\-0", "9", "9 €"},
		{"#,##0\\ _€", "9", ""},
		{"\\¥0", "9", "¥9"},
		{"General\" EUR\"", "9", "9 EUR"},
		{"$0.00", "83.33333", "$83.33"},
		{"$0.00", "2.125", "$2.13"},
		{"$0.00", "0.004", "$0.004"},
		{"$0,\"K\"", "9000", "$9000"},
		{"0\".\"0,\"万\"", "90000", ""},
		{"[$-409]0", "9", ""},
		{"@", "9", ""},
		{"yyyy", "43832", ""},
	};
	char room[CATALOG_READER_CELL_BYTES];

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_string_equal(amount(cases[i][0], cases[i][1], room), cases[i][2]);
}

static void test_amounts_are_rounded_as_shown(void **state)
{
	static const char *const cases[][3] = {
		{"0.00", "83.3333333333333", "83.33"},
		{"#,##0", "83.6666666666667", "84"},
		{"$0.0", "83.3333333333333", "$83.3"},
		{"0.00", "0.0833333333333333", "0.08"},
		{"0.00", "0.004", "0.004"},
		{"0", "0.333333333333333", "0.333"},
		{"General", "83.3333333333333", "83.33"},
		{"General", "1.125", "1.125"},
		{"0", "500", ""},
	};
	char room[CATALOG_READER_CELL_BYTES];

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_reader_cell_format format =
			catalog_reader_cell_format_read(cases[i][0]);

		assert_string_equal(catalog_reader_cell_show(&format, cases[i][1], room),
				    cases[i][2]);
	}
}

static void test_any_format_keeps_the_amount(void **state)
{
	static const char *const parts[] = {"\"", "[", "[$", "]", "\\", "_",           "*",
					    "€",  "0", ".",  ",", ";",  "每个用户每月"};
	unsigned seed = 20270102;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 5000; round++) {
		char code[400] = "", room[CATALOG_READER_CELL_BYTES], *end = code;

		for (int n = rand_r(&seed) % 20; n > 0; n--)
			end = stpcpy(end, parts[(size_t)rand_r(&seed) % COUNT(parts)]);
		assert_true(amount(code, "75", room)[0] == '\0' || strstr(room, "75") != NULL);
		assert_int_equal(catalog_utf8_check(room, strlen(room)), 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_dates_are_as_precise_as_their_format),
		cmocka_unit_test(test_1900_has_a_day_too_many),
		cmocka_unit_test(test_other_numbers_stay_whole),
		cmocka_unit_test(test_formats_have_numbers_alone),
		cmocka_unit_test(test_amounts_keep_their_text),
		cmocka_unit_test(test_amounts_are_rounded_as_shown),
		cmocka_unit_test(test_any_format_keeps_the_amount),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
