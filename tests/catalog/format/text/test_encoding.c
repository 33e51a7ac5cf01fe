/* Every encoding is tried with the names of countries that ICU has in a language of it, in ICU's
 * own bytes. */
#include "tests/catalog/reading.h"

#include <unicode/ucnv.h>
#include <unicode/uldnames.h>
#include <unicode/ustring.h>

#include "catalog/reader/core/encoding.h"

static const char *const countries[] = {"SE", "BR", "KR", "TR", "CZ", "GR", "CN",
					"EE", "RO", "ET", "MX", "PE", "EG", "AT"};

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
	if (strstr(reading.notes, "encoding ") != reading.notes)
		fail_msg("%s in %s: not told", language, encoding);
	reading_close(&reading);
	reading_close(&expected);
}

static void test_encodings_are_recognised_by_a_few_words(void **state)
{
	static const char *const cases[][2] = {
		{"de", "windows-1252"}, {"fr", "windows-1252"}, {"es", "ISO-8859-1"},
		{"pt", "windows-1252"}, {"sv", "windows-1252"}, {"cs", "windows-1250"},
		{"pl", "windows-1250"}, {"hu", "windows-1250"}, {"ru", "windows-1251"},
		{"uk", "windows-1251"}, {"ru", "KOI8-R"},       {"el", "windows-1253"},
		{"tr", "windows-1254"}, {"he", "windows-1255"}, {"ar", "windows-1256"},
		{"th", "windows-874"},  {"lt", "windows-1257"}, {"lv", "windows-1257"},
		{"zh", "GB18030"},      {"zh_Hant", "Big5"},    {"ja", "Shift_JIS"},
		{"ko", "EUC-KR"},       {"fr", "UTF-16LE"},     {"ar", "UTF-16BE"},
		{"en", "UTF-32LE"},     {"ru", "UTF-32BE"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		reads_as_utf8(cases[i][0], cases[i][1]);
}

/* Two or three words, in characters of which thousands are possible in several encodings. */
static void test_a_few_characters_are_enough(void **state)
{
	static const char *const cases[][2] = {
		{"人口统计", "GB18030"},     {"空气质量", "GB18030"},   {"學校名錄", "Big5"},
		{"空氣品質監測", "Big5"},    {"학교 목록", "EUC-KR"},   {"대기오염 측정", "EUC-KR"},
		{"大気汚染", "windows-31j"}, {"時刻表", "windows-31j"}, {"バス路線", "EUC-JP"},
	};
	static const char *const headers[][2] = {
		{"标题,描述", "GB18030"},          {"제목,설명", "EUC-KR"},
		{"タイトル,説明", "windows-31j"},  {"標題,描述", "Big5"},
		{"العنوان,الوصف", "windows-1256"}, {"Название,Описание", "KOI8-R"},
	};
	struct reading reading;
	char text[200], bytes[200], json[100];
	UErrorCode error = U_ZERO_ERROR;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		snprintf(text, sizeof text, "{\"dataset\": [{\"title\": \"%s\"}]}", cases[i][0]);
		(void)ucnv_convert(cases[i][1], "UTF-8", bytes, sizeof bytes, text, -1, &error);
		reading_of(bytes, &reading);
		snprintf(json, sizeof json, "{\"und\":\"%s\"}", cases[i][0]);
		reading_has(&reading, 0, "title", json);
		reading_close(&reading);
	}
	/* "ёжик" and its like say little by themselves, but the header is one in one encoding. */
	for (size_t i = 0; i < sizeof headers / sizeof *headers; i++) {
		snprintf(text, sizeof text, "%s\nA,B\n", headers[i][0]);
		(void)ucnv_convert(headers[i][1], "UTF-8", bytes, sizeof bytes, text, -1, &error);
		reading_of(bytes, &reading);
		reading_has(&reading, 0, "description", "{\"und\":\"B\"}");
		reading_close(&reading);
	}
	/* Each of these is known in French letters but one. */
	(void)ucnv_convert("windows-1257", "UTF-8", bytes, sizeof bytes,
			   "Nosaukums,Iestāde,Publicēts,Atjaunināts\nSkolēni,A,2019,2020\n", -1,
			   &error);
	reading_of(bytes, &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"Skolēni\"}");
	reading_close(&reading);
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

TEST_MAIN("catalog/reader_encoding", cmocka_unit_test(test_encodings_are_recognised_by_a_few_words),
	  cmocka_unit_test(test_a_few_characters_are_enough),
	  cmocka_unit_test(test_characters_across_blocks_are_whole))
