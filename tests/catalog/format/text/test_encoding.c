/* Every encoding is tried with the names of countries that ICU has in a language of it, in ICU's
 * own bytes. */
#include "tests/catalog/reading.h"

#include <unicode/ucnv.h>
#include <unicode/uldnames.h>
#include <unicode/ustring.h>

#include "catalog/reader/core/encoding.h"

static const char *const countries[] = {"SE", "BR", "KR", "TR", "CZ", "GR", "CN", "EE", "RO", "ET",
					"MX", "PE", "EG", "AT", "US", "GB", "AE", "ZA", "NZ", "CF"};

/* A table of the countries' names in a language, as UTF-8, and in an encoding. */
static size_t write_table(const char *language, const char *encoding, char *bytes, size_t room)
{
	UErrorCode error = U_ZERO_ERROR;
	ULocaleDisplayNames *names = uldn_open(language, ULDN_STANDARD_NAMES, &error);
	UChar text[4000];
	int32_t len = 0;

	u_uastrcpy(text, "title,identifier\n");
	for (size_t i = 0; i < sizeof countries / sizeof *countries; i++) {
		len = u_strlen(text);
		len += uldn_regionDisplayName(names, countries[i], text + len, 200, &error);
		u_uastrcpy(text + len, ",");
		u_uastrcpy(text + len + 1, countries[i]);
		u_uastrcpy(text + len + 3, "\n");
	}
	uldn_close(names);
	len = ucnv_convert(encoding, "UTF-16LE", bytes, (int32_t)room, (const char *)text,
			   2 * u_strlen(text), &error);
	assert_true(U_SUCCESS(error));
	return (size_t)len;
}

static void reads_as_utf8(const char *language, const char *encoding)
{
	char plain[8000], bytes[8000];
	size_t plain_len = write_table(language, "UTF-8", plain, sizeof plain);
	size_t len = write_table(language, encoding, bytes, sizeof bytes);
	struct reading expected, reading;

	reading_of_bytes(plain, plain_len, CATALOG_READER_CSV, &expected);
	reading_of_bytes(bytes, len, CATALOG_READER_CSV, &reading);
	assert_string_equal(expected.notes, "");
	assert_int_equal(expected.accepted, sizeof countries / sizeof *countries);
	if (!catalog_value_equal(reading.listings, expected.listings))
		fail_msg("%s in %s: %s%s", language, encoding, reading.notes, reading.problems);
	if (strcmp(encoding, "UTF-16") != 0 && /* it has a byte order mark */
	    strstr(reading.notes, "encoding ") != reading.notes)
		fail_msg("%s in %s: not told", language, encoding);
	reading_close(&reading);
	reading_close(&expected);
}

static void test_lists_of_20_rows_are_read_as_in_utf8(void **state)
{
	static const char *const cases[][2] = {
		{"zh", "GBK"},          {"zh_Hant", "Big5"},    {"ja", "Shift_JIS"},
		{"ko", "EUC-KR"},       {"zh", "UTF-16"},       {"fr", "UTF-16LE"},
		{"ar", "UTF-16BE"},     {"en", "UTF-32LE"},     {"ru", "UTF-32BE"},
		{"de", "windows-1252"}, {"fr", "windows-1252"}, {"es", "ISO-8859-1"},
		{"pt", "windows-1252"}, {"sv", "windows-1252"}, {"cs", "windows-1250"},
		{"pl", "windows-1250"}, {"ru", "KOI8-R"},       {"el", "windows-1253"},
		{"tr", "windows-1254"}, {"he", "windows-1255"}, {"ar", "windows-1256"},
		{"lt", "windows-1257"}, {"lv", "windows-1257"}, {"th", "windows-874"},
		{"ru", "windows-1251"}, {"ru", "IBM866"},       {"bg", "windows-1251"},
		{"cs", "ISO-8859-2"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		reads_as_utf8(cases[i][0], cases[i][1]);
}

/* Read an English list of 20 rows whose last title is given.  A cell before it has padding. */
static void reads_last_title(const char *encoding, int padding, const char *title)
{
	struct catalog_buffer csv = {0};
	UErrorCode error = U_ZERO_ERROR;
	const char *line_end = "\r\n";
	struct reading reading;
	char bytes[100], json[100];

	ucnv_convert(encoding, "UTF-8", bytes, sizeof bytes, title, -1, &error);
	assert_true(U_SUCCESS(error));
	assert_int_equal(catalog_buffer_print(&csv, "title,description%s", line_end), 0);
	for (size_t row = 0; row < 19; row++)
		assert_int_equal(catalog_buffer_print(&csv,
						      "Traffic %zu,Counts of the vehicles%*s%s",
						      row, row == 9 ? padding : 0, "", line_end),
				 0);
	assert_int_equal(catalog_buffer_print(&csv, "%s,Prices%s", bytes, line_end), 0);
	reading_with(csv.bytes, csv.len,
		     (struct catalog_reader_options){.saved_encoding = encoding}, &reading);
	snprintf(json, sizeof json, "{\"und\":\"%s\"}", title);
	reading_has(&reading, 19, "title", json);
	assert_non_null(strstr(reading.notes, title));
	reading_close(&reading);
	catalog_buffer_close(&csv);
}

/* The only other text of an English list may be anywhere, also after a very long cell. */
static void test_one_cell_in_english_is_the_example(void **state)
{
	static const char *const cases[][2] = {{"windows-1252", "Farmers’ prices"},
					       {"windows-1252", "Farmer’s prices"},
					       {"windows-1252", "Café survey"},
					       {"windows-1252", "Fees in £"},
					       {"windows-1252", "Fees in €"},
					       {"windows-1252", "2019–2020"},
					       {"windows-1252", "Zürich"},
					       {"windows-1252", "São Paulo"},
					       {"windows-1252", "Tromsø"},
					       {"windows-1252", "El Niño"},
					       {"GBK", "北京"},
					       {"GBK", "空气质量"},
					       {"GBK", "华为技术有限公司"},
					       {"Big5", "台北"},
					       {"Big5", "空氣品質"},
					       {"Big5", "中華電信股份有限公司"},
					       {"Shift_JIS", "東京の人口"},
					       {"windows-1251", "Население Москвы"},
					       {"IBM850", "Café survey"},
					       {"IBM850", "Zürich"},
					       {"macintosh", "Farmer’s prices"}};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		reads_last_title(cases[i][0], 70000 * (int)(i % 2), cases[i][1]);
}

static void test_labels_mean_what_they_mean_to_browsers(void **state)
{
	static const char *const cases[][3] = {
		{"GB18030", "\x80\xb5\xc4", "€的"}, {"gb2312", "\x95\x34\xb2\x35\x80", "𠮷€"},
		{"GBK", "\x95\x34\xb2\x35", "𠮷"},  {"Big5", "\x96\xf5\xf9\xd6", "埗碁"},
		{"ascii", "\xe9\x80", "é€"},        {"latin1", "\x80", "€"},
		{"ISO-8859-9", "\x80\xf0", "€ğ"},   {"euc-kr", "\x8c\x63", "똠"},
	};
	struct reading reading;
	char text[100], json[100];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		reading_with(
			text, (size_t)snprintf(text, sizeof text, "title\nA%s\n", cases[i][1]),
			(struct catalog_reader_options){.is_source = true, .encoding = cases[i][0]},
			&reading);
		snprintf(json, sizeof json, "{\"und\":\"A%s\"}", cases[i][2]);
		reading_has(&reading, 0, "title", json);
		reading_close(&reading);
	}
}

static void test_the_first_rule_decides(void **state)
{
#define PLZEN      "title\nPlze\xf2\n"
#define CAFE       "title\nCaf\xe9\n" /* any proposal reads it so */
#define PAGE(meta) "<html><head>" meta "</head><table><tr><th>title<tr><td>Plze\xf2</table></html>"
	static const struct {
		const char *text, *given, *saved, *type, *title;
	} cases[] = {
		{CAFE, .title = "Café"},
		{PLZEN, .type = "text/csv; charset=\"windows-1250\"", .title = "Plzeň"},
		{CAFE, .type = "text/csv; charset=utf-8", .title = "Café"},
		{CAFE, .type = "text/csv; charset=unknown", .title = "Café"},
		{PLZEN, .saved = "windows-1250", .title = "Plzeň"},
		{PLZEN, .saved = "windows-1250", .type = "text/csv;charset=latin1",
		 .title = "Plzeň"},
		{CAFE, .saved = "UTF-8", .title = "Café"},
		{PLZEN, "windows-1251", "windows-1250", "text/csv; charset=latin2", "Plzeт"},
		{"\xef\xbb\xbf" PLZEN, "windows-1250", .title = "Plzeň"},
		{"title\nPlzeň\n", .saved = "windows-1251", .title = "Plzeň"},
		{"title\nCafé\n", "latin1", .title = "CafÃ©"},
		{PAGE("<meta charset=windows-1250>"), .saved = "KOI8-R", .title = "Plzeň"},
		{PAGE("<meta content='text/html; charset=cp1250'>"), .title = "Plzeň"},
		{PAGE("<meta charset=\"utf-8\">"), .saved = "windows-1250", .title = "Plzeň"},
	};
	struct reading reading;
	char json[100];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		reading_with(cases[i].text, strlen(cases[i].text),
			     (struct catalog_reader_options){.is_source = true,
							     .encoding = cases[i].given,
							     .saved_encoding = cases[i].saved,
							     .content_type = cases[i].type},
			     &reading);
		snprintf(json, sizeof json, "{\"und\":\"%s\"}", cases[i].title);
		reading_has(&reading, 0, "title", json);
		reading_close(&reading);
	}
}

/* Characters of two bytes lie across the blocks in which a file is read. */
static void test_characters_across_blocks_are_whole(void **state)
{
	struct catalog_buffer csv = {0};
	struct reading reading;

	(void)state;
	for (size_t shift = 0; shift < 2; shift++) {
		csv.len = 0;
		assert_int_equal(
			catalog_buffer_print(&csv, "title,identifier\n%sA", shift ? "B" : ""), 0);
		for (int i = 0; i < 9000; i++) /* 中国 */
			assert_int_equal(catalog_buffer_append(&csv, "\xd6\xd0\xb9\xfa", 4), 0);
		assert_int_equal(catalog_buffer_print(&csv, ",1\n\xb5\xc4,2\n"), 0);
		reading_of_bytes(csv.bytes, csv.len, CATALOG_READER_CSV, &reading);
		reading_has(&reading, catalog_value_count(reading.listings) - 1, "title",
			    "{\"und\":\"的\"}");
		assert_null(strstr(reading.problems, "not valid in the encoding"));
		reading_close(&reading);
	}
	catalog_buffer_close(&csv);
}

TEST_MAIN("catalog/reader_encoding", cmocka_unit_test(test_lists_of_20_rows_are_read_as_in_utf8),
	  cmocka_unit_test(test_one_cell_in_english_is_the_example),
	  cmocka_unit_test(test_labels_mean_what_they_mean_to_browsers),
	  cmocka_unit_test(test_the_first_rule_decides),
	  cmocka_unit_test(test_characters_across_blocks_are_whole))
