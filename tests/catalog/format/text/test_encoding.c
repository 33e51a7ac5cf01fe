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

static void test_signs_alone_are_windows_1252(void **state)
{
	static const char *const cases[][2] = {
		{"Water\xa0wells", "Water\xc2\xa0wells"},
		{"Farmer\x92s prices", "Farmer’s prices"},
		{"2019\x96"
		 "2020",
		 "2019–2020"},
		{"Area in km\xb2", "Area in km²"},
		{"\xa9 Office", "© Office"},
		{"5 \xb1 1", "5 ± 1"},
	};
	struct reading reading;
	char text[100], json[100];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		snprintf(text, sizeof text, "title\n%s\n", cases[i][0]);
		snprintf(json, sizeof json, "{\"und\":\"%s\"}", cases[i][1]);
		reading_of(text, &reading);
		reading_has(&reading, 0, "title", json);
		reading_close(&reading);
	}
}

/* One letter of a language is another of a second one; what else the file says decides. */
static void test_other_words_decide_where_letters_do_not(void **state)
{
	static const struct {
		const char *bytes, *title, *tag;
	} cases[] = {
		{"title,url\n\xd8\xedjen,https://praha.example.cz/a\n", "Říjen", NULL},
		{"title,language\n\xd8\xedjen,cs\n", "Říjen", NULL},
		{"title\n\xd8\xedjen\n", "Říjen", "cs"},
		{"title,description\n\xde"
		 "ehir,Yol ve park listesi ile\n",
		 "Şehir", NULL},
		{"title,publisher\n\xafywno\x9c\xe6,Poland\n", "Żywność", NULL},
		{"title,url\n\xbd\xd2 \xb0\xaa,https://www.example.go.kr/a\n", "쌀 값", NULL},
		{"title;place\nBr\xfc"
		 "cken;Kenia\n",
		 "Brücken", NULL},
		{"title,description\nProced\xe8ncia,Les dades amb els noms\n", "Procedència", NULL},
		{"title,description\nProc\xe8s,Des mesures sur les eaux\n", "Procès", NULL},
	};
	struct reading reading;
	char json[100];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const struct catalog_reader_options options = {.default_language = cases[i].tag};

		reading_with(cases[i].bytes, strlen(cases[i].bytes), options, &reading);
		snprintf(json, sizeof json, "{\"%s\":\"%s\"}",
			 cases[i].tag != NULL                 ? cases[i].tag
			 : strstr(cases[i].bytes, "language") ? "cs"
							      : "und",
			 cases[i].title);
		reading_has(&reading, 0, "title", json);
		reading_close(&reading);
	}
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

/* What somebody pasted from elsewhere costs no record, and the place is told. */
static void test_strays_are_read_as_what_they_seem_to_be(void **state)
{
	static const struct {
		const char *bytes, *title, *note;
	} cases[] = {
		{"title\nÉtat des forêts en été\nCaf\xe9\n", "Café",
		 "windows-1252; correct the source in line 3"},
		{"title\nПеречень всех школ и больниц\n\xcc\xee\xf1\xf2\n", "Мост", "windows-1251"},
		{"title\n学校名录\nA\xff\n", "A\xef\xbf\xbd", "U+FFFD"},
		{"\xef\xbb\xbftitle\nB\nCaf\xe9\n", "Café", "encoding windows-1252: the file"},
	};
	struct reading reading;
	char json[100];

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		reading_of(cases[i].bytes, &reading);
		assert_int_equal(reading.accepted, 2);
		snprintf(json, sizeof json, "{\"und\":\"%s\"}", cases[i].title);
		reading_has(&reading, 1, "title", json);
		if (strstr(reading.notes, cases[i].note) == NULL)
			fail_msg("%s", reading.notes);
		reading_close(&reading);
	}
}

static void test_a_mark_says_the_encoding(void **state)
{
	static const struct {
		const char *bytes;
		size_t len;
	} files[] = {
		{"\xff\xfe\0\0t\0\0\0i\0\0\0t\0\0\0l\0\0\0e\0\0\0\n\0\0\0\x42\x30\0\0", 32},
		{"\0\0\xfe\xff\0\0\0t\0\0\0i\0\0\0t\0\0\0l\0\0\0e\0\0\0\n\0\0\x30\x42", 32},
		{"\xff\xfet\0i\0t\0l\0e\0\n\0\x42\x30", 16},
		{"\xfe\xff\0t\0i\0t\0l\0e\0\n\x30\x42", 16},
		{"\xef\xbb\xbftitle\n\xe3\x81\x82", 12},
	};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
		reading_of_bytes(files[i].bytes, files[i].len, CATALOG_READER_AUTO, &reading);
		assert_string_equal(reading.notes, "");
		reading_has(&reading, 0, "title", "{\"und\":\"あ\"}");
		reading_close(&reading);
	}
}

static void test_json_and_xml_are_decoded_as_tables_are(void **state)
{
	static const char json[] =
		"{\"dataset\": [{\"identifier\": \"a\", \"title\": \"Caf\xe9 \xe0 Gen\xe8ve\"}]}";
	static const char rdf[] =
		"<rdf:RDF xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\" "
		"xmlns:dcat=\"http://www.w3.org/ns/dcat#\" xmlns:dct=\"http://purl.org/dc/terms/\">"
		"<dcat:Dataset rdf:about=\"http://example.org/a\">"
		"<dct:title>Caf%s \xe0 Gen\xe8ve</dct:title></dcat:Dataset></rdf:RDF>";
	static const char *const declarations[] = {
		"", "<?xml version=\"1.0\"?>", "<?xml version=\"1.0\" encoding=\"UTF-8\"?>",
		"<?xml version='1.0' encoding='iso-8859-1' standalone='yes'?>"};
	struct reading reading;
	char text[1000];

	(void)state;
	reading_of(json, &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"Café à Genève\"}");
	assert_non_null(strstr(reading.notes, "encoding windows-1252"));
	reading_close(&reading);
	for (size_t i = 0; i < sizeof declarations / sizeof *declarations; i++) {
		size_t len = strlen(declarations[i]);

		memcpy(text, declarations[i], len);
		snprintf(text + len, sizeof text - len, rdf, "\xe9");
		reading_of(text, &reading);
		reading_has(&reading, 0, "title", "{\"und\":\"Café à Genève\"}");
		reading_close(&reading);
	}
}

static void test_what_is_utf8_is_so_whatever_it_declares(void **state)
{
	static const char rdf[] =
		"<?xml version=\"1.0\" encoding=\"ISO-8859-1\"?>"
		"<rdf:RDF xmlns:rdf=\"http://www.w3.org/1999/02/22-rdf-syntax-ns#\" "
		"xmlns:dcat=\"http://www.w3.org/ns/dcat#\" xmlns:dct=\"http://purl.org/dc/terms/\">"
		"<dcat:Dataset rdf:about=\"http://example.org/a\">"
		"<dct:title>Café</dct:title></dcat:Dataset></rdf:RDF>";
	struct reading reading;

	(void)state;
	reading_of(rdf, &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"Café\"}");
	reading_close(&reading);
}

static void test_the_caller_may_say_the_encoding(void **state)
{
	static const char greek[] = "title\n\xe1\xe2\n";
	struct catalog_reader_options options = {.encoding = "Windows-1253"};
	struct reading reading;

	(void)state;
	reading_with(greek, sizeof greek - 1, options, &reading);
	reading_has(&reading, 0, "title", "{\"und\":\"αβ\"}");
	assert_string_equal(reading.notes, "");
	reading_close(&reading);
	options.encoding = "klingon";
	reading_with(greek, sizeof greek - 1, options, &reading);
	assert_int_equal(reading.result, -EINVAL);
	assert_non_null(strstr(reading.error.text, "klingon"));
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
		assert_null(strstr(reading.problems, "no text in the encoding"));
		reading_close(&reading);
	}
	catalog_buffer_close(&csv);
}

TEST_MAIN("catalog/reader_encoding", cmocka_unit_test(test_encodings_are_recognised_by_a_few_words),
	  cmocka_unit_test(test_signs_alone_are_windows_1252),
	  cmocka_unit_test(test_other_words_decide_where_letters_do_not),
	  cmocka_unit_test(test_a_few_characters_are_enough),
	  cmocka_unit_test(test_strays_are_read_as_what_they_seem_to_be),
	  cmocka_unit_test(test_a_mark_says_the_encoding),
	  cmocka_unit_test(test_json_and_xml_are_decoded_as_tables_are),
	  cmocka_unit_test(test_what_is_utf8_is_so_whatever_it_declares),
	  cmocka_unit_test(test_the_caller_may_say_the_encoding),
	  cmocka_unit_test(test_characters_across_blocks_are_whole))
