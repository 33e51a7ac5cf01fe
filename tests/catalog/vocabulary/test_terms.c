/* Terms are written and read back in every combination. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "catalog/vocabulary/tables.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/terms_wording.h"

#define COMBINATIONS (3 * 2 * 4 * 5 * 2)
#define ODRL         "http://www.w3.org/ns/odrl/2/"
#define CC_BY        "https://creativecommons.org/licenses/by/4.0/"
#define CONSTRAINT(left, values)                                                                   \
	"{'" ODRL "leftOperand':{'@id':'" ODRL left "'},'" ODRL "operator':{'@id':'" ODRL          \
	"isAnyOf'},'" ODRL "rightOperand':[" values "]}"
#define RULE(kind, constraints)                                                                    \
	"'" ODRL kind "':{'" ODRL "action':{'@id':'" ODRL "use'},'" ODRL                           \
	"constraint':[" constraints "]}"

/* JSON with single quotation marks. */
static struct catalog_value *parse(const char *text)
{
	struct catalog_value *value;
	char json[2000];
	size_t len = strlen(text);

	assert_true(len < sizeof json);
	for (size_t i = 0; i < len; i++)
		json[i] = (char)(text[i] == '\'' ? '"' : text[i]);
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, len}, &value, NULL),
		0);
	return value;
}

static void expect(const struct catalog_value *value, const char *json)
{
	struct catalog_value *expected = parse(json);

	if (!catalog_values_match(value, expected))
		fail_msg("not %s", json);
	catalog_value_free(expected);
}

static struct catalog_value *combination(size_t n)
{
	static const char *const access[] = {"open", "request", "none"};
	static const char *const purposes[] = {
		NULL, "{'research':'permitted','commercial':'prohibited'}",
		"{'commercial':'permitted','ai-training':'prohibited','redistribution':'prohibited'"
		"}",
		"{'research':'prohibited','education':'prohibited','ai-training':'permitted',"
		"'redistribution':'permitted'}"};
	struct catalog_value *terms = catalog_map_new();
	size_t places = n / 24 % 5;

	catalog_map_text(&terms, "access", access[n % 3]);
	catalog_map_optional(&terms, "licence", n / 3 % 2 == 1 ? CC_BY : NULL);
	if (purposes[n / 6 % 4] != NULL)
		catalog_map_value(&terms, "purposes", parse(purposes[n / 6 % 4]));
	if (places > 0) { /* 130 codes do not fit into the encoded line */
		struct catalog_value *codes = parse(places > 2 ? "[]" : "['BR','FJ']"), *countries;

		for (size_t i = 0; places > 2 && i < 130; i++)
			catalog_map_push(
				&(int){0}, codes,
				catalog_value_new_string(catalog_countries_table[i].alpha2));
		countries = catalog_map_of("codes", codes);
		catalog_map_text(&countries, "rule", places % 2 == 1 ? "only" : "except");
		catalog_map_value(&terms, "countries", countries);
	}
	if (n >= COMBINATIONS / 2) {
		catalog_map_optional(&terms, "fee", n % 5 != 0 ? "EUR 10" : NULL);
		catalog_map_bool(&terms, "contract", n % 5 < 2);
		catalog_map_bool(&terms, "personal_data", n % 2 == 0);
	}
	return terms;
}

static void test_round_trips(void **state)
{
	struct catalog_value *listing = catalog_value_new_map();

	(void)state;
	/* Each is written over an unrelated one. */
	for (size_t n = 0; n < COMBINATIONS; n++) {
		struct catalog_value *terms = combination(n * 77 % COMBINATIONS), *read, *copy;

		assert_int_equal(catalog_terms_write(listing, terms), 0);
		read = catalog_terms_read(listing);
		copy = catalog_value_clone(listing);
		assert_int_equal(catalog_terms_write(copy, read), 0);
		assert_true(catalog_value_equal(copy, listing));
		if (strcmp(catalog_value_get_text(terms, "access"), "open") != 0)
			assert_int_equal(catalog_value_get_bool(read, "requestable"),
					 catalog_value_get_text(terms, "access")[0] == 'r');
		catalog_value_free(catalog_value_take(read, "requestable"));
		if (!catalog_value_equal(read, terms))
			fail_msg("combination %zu", n * 77 % COMBINATIONS);
		catalog_value_free(terms);
		catalog_value_free(read);
		catalog_value_free(copy);
	}
	catalog_value_free(listing);
}

static void test_released_form(void **state)
{
	struct catalog_value *listing =
		parse("{'accessRights':'non-public','policy':[{'@type':'" ODRL "Set','" ODRL
		      "conflict':{'@id':'" ODRL "prohibit'}," RULE(
			      "permission",
			      CONSTRAINT("purpose", "'research'") "," CONSTRAINT(
				      "spatial", "'KE','UG'")) "," RULE("prohibition",
									CONSTRAINT("spatial",
										   "'UG'")) "}]}");
	struct catalog_value *terms = catalog_terms_read(listing),
			     *copy = catalog_value_clone(listing);

	(void)state;
	expect(terms, "{'access':'none','requestable':true,'purposes':{'research':'permitted'},"
		      "'countries':{'rule':'only','codes':['KE']}}");
	assert_int_equal(catalog_terms_write(copy, terms), 0);
	assert_true(catalog_value_equal(copy, listing));
	catalog_map_text(&terms, "sample", "no address");
	assert_int_equal(catalog_terms_write(copy, terms), -EINVAL);
	catalog_value_free(terms);
	catalog_value_free(copy);
	catalog_value_free(listing);
}

static void test_custom_policy(void **state)
{
#define CUSTOM                                                                                     \
	"{'prohibition':[{'action':'use','constraint':{'leftOperand':'spatial','operator':'eq',"   \
	"'rightOperand':'BR'}}]}"
	struct catalog_value *listing = parse("{'policy':[" CUSTOM "]}"), *statement;
	struct catalog_value *terms =
		parse("{'fee':'1','countries':{'rule':'except','codes':['gcc']}}");

	(void)state;
	assert_int_equal(catalog_terms_write(listing, terms), 0);
	expect(catalog_value_first(catalog_value_get(listing, "policy")), CUSTOM);
	statement = catalog_terms_statement(listing);
	assert_true(catalog_value_get_bool(statement, "custom"));
	assert_int_equal(catalog_terms_check(statement, "research", "BR"), CATALOG_TERMS_COUNTRY);
	assert_int_equal(catalog_terms_check(statement, "research", "KE"), 0);
	catalog_value_free(terms);
	terms = catalog_terms_fold(
		catalog_value_get(catalog_value_get(statement, "countries"), "codes"));
	expect(terms, "['gcc','BR']");
	catalog_value_free(terms);
	catalog_value_free(statement);
	catalog_value_free(listing);
}

static void test_statement_names_the_licence_that_applies(void **state)
{
	static const char *const cases[][2] = {
		{"{'license':'CC0','distribution':[{'license':'CC BY-NC 4.0'}]}", "CC BY-NC 4.0"},
		{"{'license':'CC BY-NC 4.0','distribution':[{'license':'CC0'}]}", "CC BY-NC 4.0"},
		{"{'license':'CC-BY-4.0','distribution':[{'license':'CC BY 4.0'}]}", "CC-BY-4.0"},
		{"{'license':'See the files','distribution':[{'license':'MIT'},{'license':'CC0'}]}",
		 ""},
		{"{'license':'CC0','distribution':[{'license':'MIT'},{}]}", "CC0"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *listing = parse(cases[i][0]);
		struct catalog_value *terms = catalog_terms_statement(listing);

		assert_string_equal(catalog_value_get_text(terms, "licence"), cases[i][1]);
		catalog_value_free(terms);
		catalog_value_free(listing);
	}
}

static void test_summary_has_every_condition(void **state)
{
	static const char *const cases[][2] = {
		{"{'distribution':[{'license':'CC BY-ND 4.0'},{'license':'CC0'}]}",
		 "research. Credit the source. Do not distribute modified versions. The files have "
		 "different licences: CC BY-ND 4.0, CC0 1.0. This"},
		{"{'distribution':[{'license':'CC0'},{}]}",
		 "Some files have no licence; the other files use CC0 1.0. This"},
		{"{'distribution':[{'license':'CC0','rights':{'en':'Staff only'}}]}",
		 "Custom terms apply: Staff only. This"},
		{"{'license':'CC BY-SA "
		 "4.0','policy':[{'prohibition':[{'action':'use','constraint':[{"
		 "'leftOperand':'purpose','operator':'eq','rightOperand':'ai-training'}]}]}]}",
		 "Credit the source. Share derived works under the same licence."},
		{"{'license':'CC0'}", "research. Licence: CC0. This"},
		{"{'license':'CC0','rights':{'und':'http://dcat-ap.ch/vocabulary/licenses/"
		 "terms_by_ask'}}",
		 "Credit the source. Obtain permission for commercial use. Licence: CC0. Several "
		 "licences apply: CC0 1.0, opendata.swiss: name the source, ask before commerce. "
		 "Conditions: opendata.swiss: name"},
		{"{'license':'CC BY-ND "
		 "4.0','extra':{'licenseAttributionByText':'Port'},'distribution':[{'extra':{'http:"
		 "//dcat-ap.de/def/dcatde/"
		 "licenseAttributionByText':['Port',{'@value':'City'},7]}}]}",
		 "versions. Credit line: Port. Credit line: City. Licence: CC BY-ND 4.0. This"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *listing = parse(cases[i][0]);
		struct catalog_value *terms = catalog_terms_wording_statement(listing);

		if (strstr(catalog_value_get_text(terms, "summary"), cases[i][1]) == NULL)
			fail_msg("%s", catalog_value_get_text(terms, "summary"));
		catalog_value_free(terms);
		catalog_value_free(listing);
	}
}

static void test_contradictions(void **state)
{
	static const struct {
		const char *terms;
		int found;
	} cases[] = {
		{"{'access':'open','licence':'CC-BY-4.0','purposes':{'research':'permitted'}}", 0},
		{"{'access':'open','licence':'CC-BY-4.0','purposes':{'ai-training':'prohibited'}}",
		 CATALOG_TERMS_PURPOSE},
		{"{'access':'open','licence':'CC-BY-NC-4.0','purposes':{'commercial':'permitted'}}",
		 CATALOG_TERMS_PURPOSE},
		{"{'access':'open','licence':'CC0-1.0','countries':{'rule':'only','codes':['KE']}}",
		 CATALOG_TERMS_COUNTRY},
		{"{'access':'request','licence':'CC0-1.0','purposes':{'research':'prohibited'}}",
		 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *terms = parse(cases[i].terms);

		assert_int_equal(catalog_terms_contradictions(terms), cases[i].found);
		catalog_value_free(terms);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_round_trips),
		cmocka_unit_test(test_released_form),
		cmocka_unit_test(test_custom_policy),
		cmocka_unit_test(test_statement_names_the_licence_that_applies),
		cmocka_unit_test(test_summary_has_every_condition),
		cmocka_unit_test(test_contradictions),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
