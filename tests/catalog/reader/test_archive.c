/* Catalogues as people send them: zipped, compressed, with what their system puts beside them. */
#include "tests/catalog/reader/workbook/book.h"

#define TABLE "id,title\nw,Wells\n"

static void read_book(struct book *book, struct reading *ret_reading)
{
	book_end(book);
	reading_of_bytes(book->bytes, book->len, CATALOG_READER_AUTO, ret_reading);
	book_close(book);
}

static void test_the_one_file_of_an_archive_is_read(void **state)
{
	struct reading reading;
	struct book book;

	(void)state;
	book_begin(&book);
	book_text(&book, "Export 2024/wells.csv", TABLE);
	book_text(&book, "__MACOSX/Export 2024/._wells.csv", "x");
	book_text(&book, "Export 2024/.DS_Store", "x");
	book_text(&book, "Export 2024/~$wells.csv", "x");
	read_book(&book, &reading);
	assert_int_equal(reading.result, 0);
	assert_string_equal(reading.ids, "w ");
	reading_close(&reading);
}

static void test_a_file_that_describes_the_others_is_read(void **state)
{
	struct reading reading;
	struct book book;

	(void)state;
	book_begin(&book);
	book_text(&book, "data/gdp.csv", "year,gdp\n2020,1\n");
	book_text(&book, "datapackage.json",
		  "{\"name\": \"gdp\", \"title\": \"GDP\", \"resources\": [{\"name\": \"g\", "
		  "\"path\": \"https://d.example/gdp.csv\"}]}");
	read_book(&book, &reading);
	assert_string_equal(reading.ids, "gdp ");
	reading_close(&reading);
}

static void test_of_several_files_none_is_guessed(void **state)
{
	struct reading reading;
	struct book book;

	(void)state;
	book_begin(&book);
	book_text(&book, "a.csv", TABLE);
	book_text(&book, "b.csv", TABLE);
	read_book(&book, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_non_null(strstr(reading.error.text, "2 files (a.csv, b.csv)"));
	assert_int_equal(reading.accepted, 0);
	reading_close(&reading);
}

/* Compress text, which the caller frees. */
static char *compress(const char *text, size_t len, size_t *ret_len)
{
	struct archive *archive = archive_write_new();
	struct archive_entry *entry = archive_entry_new();
	char *bytes = malloc(BOOK_BYTES_MAX);

	assert_non_null(bytes);
	assert_int_equal(archive_write_add_filter_gzip(archive), ARCHIVE_OK);
	assert_int_equal(archive_write_set_format_raw(archive), ARCHIVE_OK);
	assert_int_equal(archive_write_open_memory(archive, bytes, BOOK_BYTES_MAX, ret_len),
			 ARCHIVE_OK);
	archive_entry_set_filetype(entry, AE_IFREG);
	assert_int_equal(archive_write_header(archive, entry), ARCHIVE_OK);
	assert_int_equal(archive_write_data(archive, text, len), len);
	archive_entry_free(entry);
	assert_int_equal(archive_write_free(archive), ARCHIVE_OK);
	return bytes;
}

static void test_compressed_files_are_read(void **state)
{
	struct reading reading;
	size_t len;
	char *bytes = compress(TABLE, strlen(TABLE), &len);

	(void)state;
	reading_of_bytes(bytes, len, CATALOG_READER_AUTO, &reading);
	assert_string_equal(reading.ids, "w ");
	reading_close(&reading);
	reading_of_bytes(bytes, len / 2, CATALOG_READER_AUTO, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_non_null(strstr(reading.error.text, "damaged or truncated"));
	reading_close(&reading);
	free(bytes);
}

static void test_what_grows_without_end_is_refused(void **state)
{
	const size_t len = (size_t)65 * 1024 * 1024;
	char *spaces = malloc(len), *bytes;
	struct reading reading;
	size_t packed_len;

	(void)state;
	assert_non_null(spaces);
	memset(spaces, ' ', len);
	bytes = compress(spaces, len, &packed_len);
	reading_of_bytes(bytes, packed_len, CATALOG_READER_AUTO, &reading);
	assert_int_equal(reading.result, -EBADMSG);
	assert_non_null(strstr(reading.error.text, "200 times"));
	reading_close(&reading);
	free(bytes);
	free(spaces);
}

TEST_MAIN("catalog/reader/archive", cmocka_unit_test(test_the_one_file_of_an_archive_is_read),
	  cmocka_unit_test(test_a_file_that_describes_the_others_is_read),
	  cmocka_unit_test(test_of_several_files_none_is_guessed),
	  cmocka_unit_test(test_compressed_files_are_read),
	  cmocka_unit_test(test_what_grows_without_end_is_refused))
