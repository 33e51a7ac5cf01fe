/* The language of untagged text, the checks of a translation, and the text that a reader sees. */
#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/search/text/readable.h"
#include "tools/translate/language.h"
#include "tools/translate/response.h"

#define SPANISH "Precios de los alimentos en las provincias"
#define ENGLISH "Prices of food in the provinces"

/* The title and the description are untagged.  english, a second title, and description may be
 * NULL. */
static struct catalog_value *listing_of(const char *title, const char *english,
					const char *description)
{
	struct catalog_value *titles = catalog_map_of("und", catalog_value_new_string(title)),
			     *listing;

	catalog_map_optional(&titles, "en", english);
	listing = catalog_map_of("title", titles);
	if (description != NULL)
		catalog_map_value(&listing, "description",
				  catalog_map_of("und", catalog_value_new_string(description)));
	assert_non_null(listing);
	return listing;
}

static void the_text_decides_before_its_source(void **state)
{
	static const struct {
		const char *source, *title, *description, *expected;
	} rows[] = {
		{"a", SPANISH, NULL, "es"},
		{"a", "Ventas", SPANISH, "es"},
		{"a", ENGLISH, SPANISH, "en"},
		{"a", "Flota", NULL, "es"},
		{"alone", "Flota", NULL, ""},
		{"tie", SPANISH, NULL, "es"},
		{"tie", ENGLISH, NULL, "en"},
		{"tie", "Flota", NULL, ""},
		{"short", "Ventas y compras", NULL, "es"},
		{"short", "Los barcos", NULL, "es"},
		{"japan", "ごみの収集", NULL, "ja"},
		{"japan", "避難所", "市内にある避難所です", "ja"},
		{"japan", "人口統計", NULL, "ja"},
		{"taiwan", "人口統計", NULL, "zh"},
		{"taiwan", "道路事故", NULL, "zh"},
		{"taiwan", "空氣品質", NULL, "zh"},
		{"taiwan", "宜蘭の美食", NULL, "zh"},
		{"taiwan", "観光スポット", NULL, "ja"},
	};
	struct catalog_value *listings[COUNT(rows)];
	struct tools_translate_tally *tally = NULL;

	(void)state;
	for (size_t i = 0; i < COUNT(rows); i++) {
		listings[i] = listing_of(rows[i].title, NULL, rows[i].description);
		assert_int_equal(
			tools_translate_language_count(&tally, rows[i].source, listings[i]), 0);
	}
	for (size_t i = 0; i < COUNT(rows); i++) {
		print_message("%s: %s\n", rows[i].source, rows[i].title);
		assert_string_equal(
			tools_translate_language_infer(tally, rows[i].source, listings[i], "title"),
			rows[i].expected);
		catalog_value_free(listings[i]);
	}
	tools_translate_language_free(tally);
}

static void a_translation_needs_its_script(void **state)
{
	static const struct {
		const char *from, *to, *text, *response;
		int expected;
	} rows[] = {
		{"zh", "en", "道路事故", "Road accidents", 0},
		{"zh", "en", "道路事故", "⁇ ⁇ ⁇", -EBADMSG},
		{"zh", "en", "道路事故", "道路事故", -EBADMSG},
		{"zh", "en", "PM2.5監測", "PM2.5监测", -EBADMSG},
		{"zh", "en", "PM2.5監測", "PM2.5 ⁇", -EBADMSG},
		{"zh", "en", "人口 Population", "Population", 0},
		{"zh", "en", "宜蘭人口", "Population of Yilan (宜蘭)", 0},
		{"zh", "ja", "垃圾", "ごみ", 0},
		{"es", "en", "Estadísticas", "Data", 0},
		{"es", "zh", "Agua", "Water", -EBADMSG},
		{"es", "zh-Hant", "Agua", "水", 0},
		{"es", "ar", "Agua", "ماء", 0},
		{"es", "yi", "Agua", "וואַסער", 0},
		{"es", "sr", "Agua", "Voda", 0},
		{"es", "en", "MERCOSUR ", "Mercosur", -EALREADY},
		{"en", "zh", "COVID-19", "COVID-19", -EALREADY},
		{"zh", "en", "2024", "2024", -EALREADY},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(rows); i++) {
		const struct tools_translate_sent sent = {rows[i].text, "", "", rows[i].from,
							  rows[i].to};
		struct catalog_value *json = catalog_map_of(
			"translatedText", catalog_value_new_string(rows[i].response));
		struct catalog_value *text = NULL;
		struct node_error error;

		print_message("%s: %s\n", rows[i].text, rows[i].response);
		assert_int_equal(tools_translate_response_read(&sent, 200, json, &text, &error),
				 rows[i].expected);
		catalog_value_free(json);
		catalog_value_free(text);
	}
}

static void readers_get_the_first_text_that_they_can_read(void **state)
{
	static const struct {
		const char *english, *from, *to, *reader, *expected;
	} rows[] = {
		{NULL, "zh", "en", "zh-TW", "事故"},
		{NULL, "zh", "en", "fr", "machine"},
		{NULL, "zh", "en", "ja", "machine"},
		{NULL, "zh", "en", "", "machine"},
		{NULL, "ja", "en", "ja", "事故"},
		{NULL, "ja", "en", "zh", "machine"},
		{NULL, "zh", "fr", "ar", "事故"},
		{"Accidents", "en", "zh", "zh", "事故"},
		{"Accidents", "en", "fr", "fr", "machine"},
		{"Accidents", "en", "fr", "ar", "Accidents"},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(rows); i++) {
		const struct catalog_translation one = {rows[i].from, rows[i].to, "machine", false};
		struct catalog_value *listing = listing_of("事故", rows[i].english, NULL);
		struct catalog_readable shown;

		assert_int_equal(catalog_translations_set(listing, "title", &one, SIZE_MAX), 0);
		shown = catalog_readable_choose(listing, "title", rows[i].reader);
		assert_string_equal(shown.machine.text != NULL ? shown.machine.text : shown.text,
				    rows[i].expected);
		assert_null(catalog_readable_choose(listing, "description", rows[i].reader).text);
		catalog_value_free(listing);
	}
}

TEST_MAIN("languages of translations", cmocka_unit_test(the_text_decides_before_its_source),
	  cmocka_unit_test(a_translation_needs_its_script),
	  cmocka_unit_test(readers_get_the_first_text_that_they_can_read))
