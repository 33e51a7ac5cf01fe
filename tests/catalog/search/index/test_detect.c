/* The words that hardly any sentence of a language lacks. */
#include <string.h>

#include "catalog/search/text/detect.h"
#include "catalog/search/text/text.h"
#include "tests/test.h"

static struct catalog_span span(const char *text)
{
	return (struct catalog_span){(const uint8_t *)text, strlen(text)};
}

static void test_small_words_are_told_by_their_language(void **state)
{
	(void)state;
	assert_true(catalog_index_detect_is_small_in(span("como"), "es"));
	assert_false(catalog_index_detect_is_small_in(span("como"), "de"));
	assert_true(catalog_index_detect_is_small_in(span("aos"), "pt"));
	assert_true(catalog_index_detect_is_small_in(span("pelas"), "pt"));
	assert_false(catalog_index_detect_is_small_in(span("pelos"), "es"));
	assert_true(catalog_index_detect_is_small(span("a"), 0)); /* the first of all */
	assert_false(catalog_index_detect_is_small(span("water"), 0));
	assert_false(catalog_index_detect_is_small(span("zzzzzzzz"), 0));
	assert_false(catalog_index_detect_is_small(span("zzzzzzzzz"), 0));
	assert_false(catalog_index_detect_is_small(span("co"), 0)); /* only begins some */
}

/* "com" is what stems leave of "comida", and a small word but for a letter: "como", "come". */
static void test_a_stem_is_that_of_a_small_word_or_one(void **state)
{
	uint32_t set = catalog_index_detect_small_stem(span("com"));

	(void)state;
	assert_int_equal(set, catalog_index_text_language("pt") |
				      catalog_index_text_language("es") |
				      catalog_index_text_language("it"));
	assert_int_equal(catalog_index_detect_small_stem(span("comid")), 0);
	assert_int_equal(catalog_index_detect_small_stem(span("zzzzzzzzzz")), 0);
}

/* "data" says nothing in a question, but a text about data is not told to be English by it. */
static void test_words_that_ask_are_small_in_questions_alone(void **state)
{
	(void)state;
	assert_true(catalog_index_detect_is_asking(span("looking"), 0, "en"));
	assert_true(catalog_index_detect_is_asking(span("कितने"), catalog_index_text_language("hi"),
						   NULL));
	assert_true(catalog_index_detect_is_asking(span("哪些"), 0, "zh"));
	assert_false(catalog_index_detect_is_asking(span("looking"), 0, "de"));
	assert_false(catalog_index_detect_is_asking(span("lookin"), 0, "en"));
	assert_false(catalog_index_detect_is_asking(span("looking"), 0, NULL));
	assert_false(catalog_index_detect_is_small(span("looking"), 0));
}

static void test_a_plain_title_tells_its_language(void **state)
{
	static const char *const titles[][2] = {
		{"pt", "Número de escolas por município"},
		{"pt", "Taxa de ocupação por região"},
		{"es", "Número de escuelas por municipio"},
		{"pl", "Liczba mieszkańców według dzielnic"},
		{"pl", "Przystanki i ścieżki rowerowe"},
		{"id", "Jumlah penduduk menurut kecamatan dan jenis kelamin"},
		{"vi", "Danh sách các trường học"},
		{"vi", "Diện tích đất nông nghiệp"},
		{"cs", "Počet obyvatel v obcích"},
		{"tr", "İlçelere göre okul sayısı"},
		{"fa", "جمعیت استان‌های کشور به تفکیک"},
		{"ur", "پنجاب کے اضلاع کی آبادی"},
		{"ar", "عدد السكان في المدینة"}, /* with one letter of a Persian keyboard */
		/* Names tell nothing, nor does one word, nor do letters alone. */
		{"", "Flood map: Đà Nẵng, Hải Phòng, Cần Thơ"},
		{"", "Maranhão, Guimarães: escolas"},
		{"", "Przedszkola"},
		{"", "qaçqın yığımı"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof titles / sizeof *titles; i++) {
		const char *tag = catalog_index_detect_tag(span(titles[i][1]));

		if (strcmp(tag != NULL ? tag : "", titles[i][0]) != 0)
			fail_msg("\"%s\" is taken for %s", titles[i][1],
				 tag != NULL ? tag : "none");
	}
	assert_false(catalog_index_detect_is_small(span("escolas"), 0));
}

TEST_MAIN("catalog/search/text/detect",
	  cmocka_unit_test(test_small_words_are_told_by_their_language),
	  cmocka_unit_test(test_a_plain_title_tells_its_language),
	  cmocka_unit_test(test_a_stem_is_that_of_a_small_word_or_one),
	  cmocka_unit_test(test_words_that_ask_are_small_in_questions_alone))
