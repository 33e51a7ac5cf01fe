#include "tests/test.h"

#include <errno.h>

#include "catalog/vocabulary/reader_country.h"

static void finds(const char *text, const char *code)
{
	char country[3];

	if (catalog_reader_country_find(text, country) != 0)
		fail_msg("%s is not found", text);
	assert_string_equal(country, code);
}

static void test_countries_are_found_by_code_and_name(void **state)
{
	(void)state;
	finds("KE", "KE");
	finds("KEN", "KE");
	finds("kenya", "KE");
	finds("Viet Nam", "VN");
	finds("Deutschland", "DE");
	finds("中国", "CN");
	finds("Kenia", "KE");
	finds("CÔTE D'IVOIRE", "CI");
	finds("Египет", "EG");
	finds("كينيا", "KE");
	finds("United States of America", "US");
	finds("http://publications.europa.eu/resource/authority/country/FRA", "FR");
}

static void test_formal_names_are_known(void **state)
{
	(void)state;
	finds("Republic of Uganda", "UG");
	finds("Uganda (Republic of)", "UG");
	finds("Iran (Islamic Republic of)", "IR");
	finds("Egypt, Arab Rep.", "EG");
	finds("Gambia, The", "GM");
	finds("Kingdom of the Netherlands", "NL");
	finds("Royaume du Maroc", "MA");
	finds("République-Unie de Tanzanie", "TZ");
	finds("República Federativa do Brasil", "BR");
	finds("Republik Indonesia", "ID");
	/* Two countries of one name. */
	finds("République du Congo", "CG");
	finds("République démocratique du Congo", "CD");
	finds("Congo, Rep.", "CG");
	finds("Congo, Dem. Rep.", "CD");
	finds("Korea, Rep.", "KR");
	finds("Korea, Dem. People's Rep.", "KP");
}

static void test_names_of_statistical_lists_are_known(void **state)
{
	(void)state;
	finds("St Vincent and Grenadines", "VC");
	finds("St Kitts and Nevis", "KN");
	finds("Congo Republic", "CG");
	finds("Congo, Rep. of", "CG");
	finds("Congo, Dem. Rep. of the", "CD");
	finds("Korea, Rep. of", "KR");
	finds("Korea, Democratic People's Republic of", "KP");
	finds("Lao P.D.R.", "LA");
	finds("China, P.R.: Hong Kong", "HK");
	finds("China, Macao Special Administrative Region", "MO");
	finds("Sint Maarten (Dutch part)", "SX");
	finds("St. Martin (French part)", "MF");
	finds("Virgin Islands (U.S.)", "VI");
}

static void test_what_is_no_country_is_not_found(void **state)
{
	static const char *const texts[] = {
		"", "ke", "National", "Georgia", "KENY", "X", "http://example.org/KEN",
		"the", "State of Georgia", "Paris, France", "Korea", "Republic of ", "Kenya, Nairobi"};
	char country[3];

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		assert_int_equal(catalog_reader_country_find(texts[i], country), -ENOENT);
}

TEST_MAIN("catalog/vocabulary/reader_country", cmocka_unit_test(test_countries_are_found_by_code_and_name),
	  cmocka_unit_test(test_formal_names_are_known),
	  cmocka_unit_test(test_names_of_statistical_lists_are_known),
	  cmocka_unit_test(test_what_is_no_country_is_not_found))
