/* Policies that name their datasets. */
#include "tests/catalog/reading.h"

#include "catalog/vocabulary/use_told.h"

#define DATASETS                                                                                   \
	"@prefix : <http://example.org/> .\n"                                                      \
	":a a dcat:Dataset ; dct:title \"A\" ; dct:license \"CC0\" .\n"                            \
	":b a dcat:Dataset ; dct:title \"B\" .\n"
#define PERMITS   "odrl:permission [ odrl:action odrl:use "
#define PROHIBITS "odrl:prohibition [ odrl:action odrl:use "

/* Check how many policies the first dataset has, which is under CC0, and what both answer. */
static void expect(const char *statements, size_t policies, const char *a, const char *b)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	struct reading reading;
	char text[8000];

	snprintf(text, sizeof text, DATASETS "%s", statements);
	reading_of_bytes(text, strlen(text), CATALOG_READER_TURTLE, &reading);
	assert_string_equal(reading.problems, "");
	assert_int_equal(reading.accepted, 2);
	for (size_t i = 0; i < 2; i++) {
		const struct catalog_value *listing = catalog_value_at(reading.listings, i, NULL);
		struct catalog_use_told told;

		if (i == 0)
			assert_int_equal(catalog_value_count(catalog_value_get(listing, "policy")),
					 policies);
		catalog_use_told_read(listing, NULL, &any, &told);
		assert_string_equal(told.value, i == 0 ? a : b);
	}
	reading_close(&reading);
}

static void test_a_policy_counts_for_its_target(void **state)
{
	(void)state;
	expect(":p odrl:target :a ; " PROHIBITS "] .", 1, "no", "unsaid");
	expect("[] odrl:target :a, :b ; " PROHIBITS "] .", 1, "no", "no");
	expect(":p " PROHIBITS "; odrl:target :a ] .", 1, "no", "unsaid");
	expect(":p odrl:target :a ; odrl:inheritFrom :elsewhere .", 1, "ask", "unsaid");
}

static void test_rules_for_other_data_do_not_count(void **state)
{
	(void)state;
	expect(":p " PROHIBITS "; odrl:target :a ] ; " PERMITS "; odrl:target :b ] .", 1, "no",
	       "free");
	expect(":p " PERMITS "; odrl:target :a ] ; " PERMITS
	       "; odrl:target :b ; odrl:assignee :ann ] .",
	       1, "free", "ask");
}

static void test_a_prohibition_without_a_target_counts_for_all(void **state)
{
	(void)state;
	expect(":p " PERMITS "; odrl:target :b ] ; odrl:conflict odrl:prohibit ; " PROHIBITS "] .",
	       0, "free", "no");
}

static void test_a_policy_counts_once(void **state)
{
	(void)state;
	expect(":a odrl:hasPolicy :p . :p odrl:target :a ; " PROHIBITS "] .", 1, "no", "unsaid");
	expect(":p odrl:target :a ; " PROHIBITS "; odrl:target :a ] .", 1, "no", "unsaid");
	expect(":a odrl:hasPolicy :q . :q " PERMITS "] . :p odrl:target :a ; " PERMITS "] .", 2,
	       "free", "unsaid");
}

static void test_the_target_of_a_duty_has_no_policy(void **state)
{
	(void)state;
	expect(":p " PERMITS "; odrl:target :c ; odrl:duty [ odrl:action odrl:attribute ; "
	       "odrl:target :b ] ] .",
	       0, "free", "unsaid");
}

static void test_too_many_policies_mean_ask(void **state)
{
	char text[6000];
	size_t len = 0;

	(void)state;
	for (int i = 0; i < 40; i++)
		len += (size_t)snprintf(text + len, sizeof text - len,
					":p%d odrl:target :a ; %s] .\n", i,
					i < 39 ? PERMITS : PROHIBITS);
	expect(text, 33, "ask", "unsaid");
}

TEST_MAIN("catalog/reader/rdf/targets", cmocka_unit_test(test_a_policy_counts_for_its_target),
	  cmocka_unit_test(test_rules_for_other_data_do_not_count),
	  cmocka_unit_test(test_a_prohibition_without_a_target_counts_for_all),
	  cmocka_unit_test(test_a_policy_counts_once),
	  cmocka_unit_test(test_the_target_of_a_duty_has_no_policy),
	  cmocka_unit_test(test_too_many_policies_mean_ask))
