/* Other delimiters in a table's cells do not change its own.  DELIMITER_SEED selects the seed. */
#include "tests/test.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/reader/table/csv/csv.h"

#define RUNS        600
#define COLUMNS_MAX 5
#define ROWS_MAX    4

static const char *const headers[][COLUMNS_MAX + 1] = {
	{"SKU", "Product name", "Type", "Description", "Price"},
	{"Product name", "Type", "Price"},
	{"Title", "Description", "Keywords"},
	{"Title", "Grade", "Shelf"},
	{"Title", "Shelf"},
};

static const char *const cells[] = {"Ports",
				    "Dataset",
				    "Report",
				    "By day.",
				    "$5",
				    "1,50",
				    "Kenya; Peru",
				    "CSV|JSON",
				    "~10 GB",
				    "Dataset of ports, by day",
				    "Ships, cargo, crews, fuel",
				    "Name, age, address",
				    "Title of the film; year; studio; cast",
				    ""};

/* Like a spreadsheet program, this quotes only the cells that contain the delimiter. */
static void write_cell(struct catalog_buffer *text, const char *cell, char delimiter, bool is_last)
{
	const char *quote = strchr(cell, delimiter) != NULL ? "\"" : "";

	assert_int_equal(catalog_buffer_print(text, "%s%s%s%c", quote, cell, quote,
					      is_last ? '\n' : delimiter),
			 0);
}

static uint64_t heading_line(struct catalog_reader_source *source, char delimiter)
{
	struct catalog_reader_heading heading;
	struct catalog_reader_csv *csv;

	assert_int_equal(catalog_reader_csv_open(source, delimiter, &csv), 0);
	assert_int_equal(catalog_reader_heading_find(catalog_reader_csv_rows(csv),
						     &(struct catalog_reader_options){}, &heading),
			 0);
	catalog_reader_csv_close(csv);
	return heading.line;
}

/* Returns false for a table in which another row passes for the header even with the right
 * delimiter, because several of its cells are headings.  Its user must choose the heading row. */
static bool check_random(unsigned *seed)
{
	const char *const *header = headers[(size_t)rand_r(seed) % COUNT(headers)];
	char delimiter = ",;\t"[rand_r(seed) % 3], found = '\0';
	bool has_caption = rand_r(seed) % 4 == 0, is_clear;
	struct catalog_reader_heading heading;
	struct catalog_reader_source source;
	struct catalog_buffer text = {};
	int r;

	if (has_caption)
		assert_int_equal(catalog_buffer_print(&text, "Dataset list, 2024\n"), 0);
	for (int row = 0, last = 1 + rand_r(seed) % ROWS_MAX; row <= last; row++)
		for (size_t i = 0; header[i] != NULL; i++)
			write_cell(&text,
				   row == 0 ? header[i]
					    : cells[(size_t)rand_r(seed) % COUNT(cells)],
				   delimiter, header[i + 1] == NULL);
	assert_int_equal(catalog_reader_source_of_bytes(catalog_buffer_span(&text), &source), 0);
	is_clear = heading_line(&source, delimiter) == (has_caption ? 2 : 1);
	r = catalog_reader_csv_find_delimiter(&source, &(struct catalog_reader_options){}, &found,
					      &heading);
	assert_true(r == 0 || r == -ENOENT);
	if (is_clear && found != delimiter)
		fail_msg("%.*sis split at '%c'", (int)text.len, text.bytes, found);
	catalog_reader_source_close(&source);
	catalog_buffer_close(&text);
	return is_clear;
}

/* One cell such as "Dataset" never makes a row the header, with any delimiter. */
static void test_one_recognised_cell(void **state)
{
	static const char *const heads[][2] = {{"Asset", "Kind"}, {"Title", "Shelf"}};
	static const char *const plain[] = {"Ports", "Freight rates", "Report", "$5", "1,50", ""};
	static const char *const known[] = {"Dataset", "Title", "Name", "Data set", "Report"};
	const char *given = getenv("DELIMITER_SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1;

	(void)state;
	print_message("seed %u\n", seed);
	for (unsigned run = 0; run < RUNS / 3; run++) {
		char delimiter = ",;\t"[rand_r(&seed) % 3], found = '\0';
		const bool has_title = run % 2 == 1;
		struct catalog_reader_heading heading;
		struct catalog_reader_source source;
		struct catalog_buffer text = {};
		int r;

		write_cell(&text, heads[has_title][0], delimiter, false);
		write_cell(&text, heads[has_title][1], delimiter, true);
		for (int rows = 1 + rand_r(&seed) % ROWS_MAX; rows > 0; rows--)
			for (int i = 0, at = rand_r(&seed) % 2; i < 2; i++)
				write_cell(&text,
					   i == at ? known[(size_t)rand_r(&seed) % COUNT(known)]
						   : plain[(size_t)rand_r(&seed) % COUNT(plain)],
					   delimiter, i == 1);
		assert_int_equal(
			catalog_reader_source_of_bytes(catalog_buffer_span(&text), &source), 0);
		r = catalog_reader_csv_find_delimiter(&source, &(struct catalog_reader_options){},
						      &found, &heading);
		if (has_title ? r != 0 || heading.line != 1 || found != delimiter : r != -ENOENT)
			fail_msg("%.*shas its header in line %d", (int)text.len, text.bytes,
				 (int)heading.line);
		catalog_reader_source_close(&source);
		catalog_buffer_close(&text);
	}
}

static void test_random(void **state)
{
	const char *given = getenv("DELIMITER_SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1, checked = 0;

	(void)state;
	print_message("seed %u\n", seed);
	for (unsigned run = 0; run < RUNS; run++)
		checked += check_random(&seed);
	assert_true(checked > RUNS * 9 / 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_random),
					   cmocka_unit_test(test_one_recognised_cell)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
