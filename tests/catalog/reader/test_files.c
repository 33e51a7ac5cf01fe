#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/reader/core/files.h"

static struct catalog_span span(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static int take(struct catalog_reader_files *files, const char *id, const char *listing,
		uint32_t line, struct catalog_reader_files_place *ret_first)
{
	const struct catalog_reader_files_place place = {.is_line = true, .number = line};

	return catalog_reader_files_take(files, id, span(listing), &place, ret_first);
}

static void test_an_id_is_the_first_file_s(void **state)
{
	struct catalog_reader_files_place first = {0};
	struct catalog_reader_files *files = NULL;
	char id[20];

	(void)state;
	assert_int_equal(catalog_reader_files_new(&files), 0);
	assert_false(catalog_reader_files_has(files, "a"));
	assert_int_equal(catalog_reader_files_begin(files, "one.csv"), 0);
	for (uint32_t i = 1; i <= 3000; i++) {
		(void)snprintf(id, sizeof id, "id-%u", i);
		assert_int_equal(take(files, id, "A", i, &first), 0);
	}
	for (uint32_t i = 1; i <= 6000; i++) {
		(void)snprintf(id, sizeof id, "id-%u", i);
		assert_int_equal(catalog_reader_files_has(files, id), i <= 3000);
	}
	assert_int_equal(take(files, "id-7", "B", 3001, &first), -EEXIST);
	assert_null(first.file);
	assert_int_equal(first.number, 7);
	assert_int_equal(catalog_reader_files_begin(files, "two.csv"), 0);
	assert_int_equal(catalog_reader_files_begin(files, "three.csv"), 0);
	assert_int_equal(take(files, "new", "C", 2, &first), 0);
	assert_int_equal(take(files, "id-3000", "A", 3, &first), 1);
	assert_int_equal(take(files, "id-3000", "B", 3, &first), -EEXIST);
	assert_string_equal(first.file, "one.csv");
	assert_int_equal(first.number, 3000);
	assert_true(first.is_line);
	assert_int_equal(catalog_reader_files_begin(files, "four.csv"), 0);
	assert_int_equal(take(files, "new", "D", 1, &first), -EEXIST);
	assert_string_equal(first.file, "three.csv");
	assert_int_equal(first.number, 2);
	assert_true(catalog_reader_files_has(files, "id-1"));
	assert_false(catalog_reader_files_has(files, "id-0"));
	catalog_reader_files_free(files);
}

/* A file of count records that says there are total. */
static void add_page(struct catalog_reader_files *files, unsigned count, uint64_t total)
{
	assert_int_equal(catalog_reader_files_begin(files, "page"), 0);
	catalog_reader_files_total(files, total);
	for (unsigned i = 0; i < count; i++)
		catalog_reader_files_count(files);
}

static void test_pages_are_whole_when_all_are_there(void **state)
{
	struct catalog_reader_files_place first;
	struct catalog_reader_files *files = NULL;
	uint64_t read = 0, total = 0;

	(void)state;
	assert_int_equal(catalog_reader_files_new(&files), 0);
	assert_true(catalog_reader_files_are_whole(files, &read, &total));
	add_page(files, 5, 0); /* it does not say */
	add_page(files, 7, 7);
	assert_true(catalog_reader_files_are_whole(files, &read, &total));
	add_page(files, 100, 250);
	add_page(files, 100, 251); /* one came meanwhile */
	assert_false(catalog_reader_files_are_whole(files, &read, &total));
	assert_int_equal(read, 200);
	assert_int_equal(total, 251);
	add_page(files, 51, 251);
	assert_true(catalog_reader_files_are_whole(files, &read, &total));
	/* A record on two pages has pushed another off both. */
	assert_int_equal(take(files, "a", "A", 1, &first), 0);
	assert_int_equal(take(files, "a", "A", 2, &first), 1);
	assert_false(catalog_reader_files_are_whole(files, &read, &total));
	assert_int_equal(read, 250);
	catalog_reader_files_free(files);
}

TEST_MAIN("catalog/reader_files", cmocka_unit_test(test_an_id_is_the_first_file_s),
	  cmocka_unit_test(test_pages_are_whole_when_all_are_there))
