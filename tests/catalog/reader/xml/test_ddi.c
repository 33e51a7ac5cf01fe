#include "tests/catalog/reading.h"

#include <stdlib.h>

static int see_hidden(void *arg, const struct catalog_reader_record *record)
{
	*(enum catalog_reader_hidden *)arg = record->hidden;
	return 0;
}

static void test_a_draft_is_left_out(void **state)
{
	static const char text[] = "<codeBook><docDscr><citation><verStmt><version "
				   "type=\"DRAFT\">1</version></verStmt>"
				   "</citation></docDscr><stdyDscr><citation><titlStmt><titl>T</"
				   "titl></titlStmt></citation>"
				   "</stdyDscr></codeBook>";
	const struct catalog_reader_options options = {.leave_out = 1u << CATALOG_READER_DRAFT};
	enum catalog_reader_hidden hidden = CATALOG_READER_SHOWN;
	struct catalog_reader_error error;

	(void)state;
	assert_int_equal(catalog_reader_read_bytes(
				 (struct catalog_span){(const uint8_t *)text, strlen(text)},
				 &options, see_hidden, &hidden, &error),
			 0);
	assert_int_equal(hidden, CATALOG_READER_DRAFT);
}

/* A census has thousands of variables, with tables of codes that are longer than a record may be.
 */
static void test_a_long_codebook_is_read(void **state)
{
	size_t room = 24u << 20, len = 0;
	char *text = malloc(room);
	const struct catalog_value *listing;
	struct reading reading;

	(void)state;
	assert_non_null(text);
	len += (size_t)snprintf(
		text, room,
		"<codeBook><stdyDscr><citation><titlStmt><titl>T</titl><IDNo>a</IDNo>"
		"</titlStmt></citation></stdyDscr><dataDscr>");
	for (int i = 0; i < 5000; i++) {
		len += (size_t)snprintf(text + len, room - len,
					"<var name=\"V%d\"><labl>Variable number %d</labl>", i, i);
		for (int k = 0; k < 40; k++)
			len += (size_t)snprintf(text + len, room - len,
						"<catgry><catValu>%d</catValu><labl>a category"
						"</labl></catgry>",
						k);
		len += (size_t)snprintf(text + len, room - len, "</var>");
	}
	len += (size_t)snprintf(text + len, room - len, "</dataDscr></codeBook>");
	assert_true(len > (size_t)CATALOG_READER_RECORD_BYTES_MAX && len < room - 1);
	reading_of_bytes(text, len, CATALOG_READER_AUTO, &reading);
	assert_int_equal(reading.accepted, 1);
	assert_int_equal(reading.repairs, 1); /* not all variables have room */
	listing = catalog_value_at(reading.listings, 0, NULL);
	assert_string_equal(
		catalog_value_text(catalog_value_get(
			catalog_value_get(catalog_value_get(listing, "extra"), "variables"), "V7")),
		"Variable number 7");
	reading_close(&reading);
	free(text);
}

TEST_MAIN("catalog/reader/xml/ddi", cmocka_unit_test(test_a_draft_is_left_out),
	  cmocka_unit_test(test_a_long_codebook_is_read))
