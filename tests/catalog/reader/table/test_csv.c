#include "tests/catalog/reading.h"

#include <stdlib.h>

static void test_a_header_without_title_is_refused(void **state)
{
	static const char csv[] = "a,b\n1,2\n";
	struct reading reading;

	(void)state;
	reading_of_bytes(csv, sizeof csv - 1, CATALOG_READER_CSV, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_non_null(strstr(reading.error.text, "title"));
	reading_close(&reading);
	reading_of_bytes("", 0, CATALOG_READER_CSV, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	reading_close(&reading);
}

/* Blocks of 64 KiB end anywhere in a row, between "\r" and "\n", between two quotes. */
static void test_rows_across_blocks_are_read_whole(void **state)
{
	struct catalog_buffer csv = {0};
	struct reading reading;

	(void)state;
	for (size_t shift = 0; shift < 40; shift++) {
		csv.len = 0;
		assert_int_equal(catalog_buffer_print(&csv, "title,identifier,x\r\nA,1,%*s\r\n",
						      (int)(64 * 1024 - 30 - shift), "y"),
				 0);
		assert_int_equal(catalog_buffer_print(&csv, "\"a\"\"b\r\nc\",2,z\r\nC,3,z\r\n"), 0);
		reading_of_bytes(csv.bytes, csv.len, CATALOG_READER_CSV, &reading);
		assert_string_equal(reading.problems, "");
		assert_string_equal(reading.ids, "1 2 3 ");
		reading_has(&reading, 1, "title", "{\"und\":\"a\\\"b c\"}");
		reading_close(&reading);
	}
	catalog_buffer_close(&csv);
}

/* A record over the limit is rejected once, and the next is read. */
static void test_nothing_is_made_of_the_insides_of_a_long_record(void **state)
{
	static const char *const begins[] = {"Long,2,\"", "Long,2,", "Long,2,\""};
	static const char *const ends[] = {"\"\nGood,3,b\n", "\nGood,3,b\n", "\nGood,3,b\n"};
	struct catalog_buffer csv = {0};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof begins / sizeof *begins; i++) {
		csv.len = 0;
		assert_int_equal(catalog_buffer_print(&csv, "title,identifier,notes\nFirst,1,a\n%s",
						      begins[i]),
				 0);
		while (csv.len < 9u * 1024 * 1024)
			assert_int_equal(catalog_buffer_print(&csv, "%*s%c", 60000,
							      "rain and wells",
							      i == 1 ? ' ' : '\n'),
					 0);
		assert_int_equal(catalog_buffer_print(&csv, "%s", ends[i]), 0);
		reading_of_bytes(csv.bytes, csv.len, CATALOG_READER_AUTO, &reading);
		assert_string_equal(reading.ids, "1 3 ");
		assert_int_equal(reading.rejected, 1);
		assert_non_null(strstr(reading.problems, "record 2 (line 3)"));
		reading_close(&reading);
	}
	catalog_buffer_close(&csv);
}

/* Whatever the cells hold, a table that is written by RFC 4180 comes back row by row. */
static void test_any_cells_come_back(void **state)
{
	static const char *const pieces[] = {"a", "\"\"", ",", "\n", "\r\n",
					     ";", "b c",  "é", "|",  "'"};
	static const char *const plain[] = {"a", "\"", ",", "\n", "\n", ";", "b c", "é", "|", "'"};
	struct catalog_buffer csv = {0};
	char expected[50][200];
	struct reading reading;
	unsigned seed = 20260314;

	(void)state;
	for (int run = 0; run < 40; run++) {
		csv.len = 0;
		assert_int_equal(catalog_buffer_print(&csv, "identifier,description,title\r\n"), 0);
		for (int row = 0; row < 50; row++) {
			size_t used;

			assert_int_equal(catalog_buffer_print(&csv, "%d,\"x", row), 0);
			used = (size_t)snprintf(expected[row], sizeof expected[row], "x");
			for (int i = rand_r(&seed) % 12; i > 0; i--) {
				int piece = rand_r(&seed) % 10;

				assert_int_equal(catalog_buffer_print(&csv, "%s", pieces[piece]),
						 0);
				used += (size_t)snprintf(expected[row] + used,
							 sizeof expected[row] - used, "%s",
							 plain[piece]);
			}
			snprintf(expected[row] + used, sizeof expected[row] - used, "y");
			assert_int_equal(catalog_buffer_print(&csv, "y\",T%d\r\n", row), 0);
		}
		reading_of_bytes(csv.bytes, csv.len, CATALOG_READER_CSV, &reading);
		assert_int_equal(reading.accepted, 50);
		for (size_t row = 0; row < 50; row++) {
			const struct catalog_value *listing =
				catalog_value_at(reading.listings, row, NULL);
			const struct catalog_value *text =
				catalog_value_get(catalog_value_get(listing, "description"), "und");

			assert_string_equal(catalog_value_text(text), expected[row]);
		}
		reading_close(&reading);
	}
	catalog_buffer_close(&csv);
}

TEST_MAIN("catalog/reader_csv",
	  cmocka_unit_test(test_a_header_without_title_is_refused),
	  cmocka_unit_test(test_rows_across_blocks_are_read_whole),
	  cmocka_unit_test(test_nothing_is_made_of_the_insides_of_a_long_record),
	  cmocka_unit_test(test_any_cells_come_back))
