#include "tests/test.h"

#include <errno.h>
#include <string.h>

#include "catalog/vocabulary/concept.h"

static const char *name_of(const char *text)
{
	static char name[CATALOG_CONCEPT_NAME_BYTES];

	return catalog_concept_name(text, name) == 0 ? name : "-";
}

static void test_concepts_have_the_names_that_people_use(void **state)
{
#define AUTHORITY "http://publications.europa.eu/resource/authority/"
	(void)state;
	assert_string_equal(name_of(AUTHORITY "frequency/ANNUAL"), "every year");
	assert_string_equal(name_of(AUTHORITY "access-right/PUBLIC"), "Public");
	assert_string_equal(name_of("http://inspire.ec.europa.eu/theme/so"), "Soil");
	assert_string_equal(name_of("https://creativecommons.org/licenses/by"), "CC BY");
	assert_string_equal(name_of(AUTHORITY "data-theme/ENVI"), "Environment");
	assert_string_equal(name_of(AUTHORITY "language/SPA"), "Spanish");
	assert_string_equal(name_of(AUTHORITY "country/PER"), "Peru");
	assert_string_equal(name_of(AUTHORITY "file-type/CSV"), "CSV");
	assert_string_equal(name_of("R/P1M"), "every month");
}

static void test_a_licence_is_known_however_its_url_is_written(void **state)
{
	(void)state;
	assert_string_equal(name_of("https://creativecommons.org/licenses/by/4.0/"), "CC BY 4.0");
	assert_string_equal(name_of("creativecommons.org/licenses/by/4.0"), "CC BY 4.0");
	assert_string_equal(name_of("http://www.creativecommons.org/licenses/by-nc-sa/3.0/igo/"),
			    "CC BY-NC-SA 3.0 IGO");
	assert_string_equal(name_of("https://creativecommons.org/licenses/by/3.0/it/"), "CC BY 3.0 IT");
	assert_string_equal(name_of(AUTHORITY "licence/CC_BYNCND_3_0"), "CC BY-NC-ND 3.0");
	assert_string_equal(name_of("https://creativecommons.org/licenses/by/4"), "CC BY 4.0");
	assert_string_equal(name_of(AUTHORITY "licence/CC_BY_4_0"), "CC BY 4.0");
	assert_string_equal(name_of(AUTHORITY "licence/CC_BYSA_4_0"), "CC BY-SA 4.0");
	assert_string_equal(name_of(AUTHORITY "licence/CC_BY_3_0_AT"), "CC BY 3.0 AT");
	assert_string_equal(name_of("https://creativecommons.org/licenses/by-nd/4.0/deed.de"), "CC BY-ND 4.0");
	assert_string_equal(name_of(AUTHORITY "licence/CC0"), "CC0 1.0");
	assert_string_equal(name_of("http://www.opendatacommons.org/licenses/odbl/1.0/"),
			    "ODbL 1.0");
}

static void test_what_is_not_known_has_no_name(void **state)
{
	static const char *const texts[] = {
		"",
		"https://",
		"no",
		"https://data.example.org/licence",
		"https://creativecommons.org/licenses/",
		"https://creativecommons.org/licenses/b",
		"https://creativecommons.org/licenses/byte/4.0",
		AUTHORITY "frequency/SELDOM",
		AUTHORITY "language/",
		AUTHORITY "licence/CC_",
	};
	char long_url[400] = AUTHORITY "file-type/";

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
		assert_string_equal(name_of(texts[i]), "-");
	for (size_t len = strlen(long_url); len < sizeof long_url - 1; len++)
		long_url[len] = 'x';
	assert_string_equal(name_of(long_url), "-");
}

static void test_codes_of_countries_and_languages(void **state)
{
	char name[CATALOG_CONCEPT_NAME_BYTES];

	(void)state;
	assert_int_equal(catalog_concept_country("ke", name), 0);
	assert_string_equal(name, "Kenya");
	assert_int_equal(catalog_concept_country("XX", name), -ENOENT);
	assert_int_equal(catalog_concept_country("", name), -ENOENT);
	assert_int_equal(catalog_concept_language("pt-BR", name), 0);
	assert_string_equal(name, "Portuguese (Brazil)");
	assert_int_equal(catalog_concept_language("", name), -ENOENT);
	assert_int_equal(catalog_concept_language("qqq", name), -ENOENT);
	assert_int_equal(catalog_concept_language("every now and then", name), -ENOENT);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_concepts_have_the_names_that_people_use),
		cmocka_unit_test(test_a_licence_is_known_however_its_url_is_written),
		cmocka_unit_test(test_what_is_not_known_has_no_name),
		cmocka_unit_test(test_codes_of_countries_and_languages),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
