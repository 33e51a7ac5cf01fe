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

#define FILES                                                                                      \
	":a dcat:distribution :f . :f dcat:downloadURL :f.csv .\n"                                 \
	":b dcat:distribution :g . :g dcat:downloadURL :g.csv .\n"

static void test_a_policy_counts_for_a_file(void **state)
{
	(void)state;
	expect(FILES ":p odrl:target :f ; " PROHIBITS "] .", 0, "no", "unsaid");
	expect(FILES ":p " PROHIBITS "; odrl:target :f ] ; " PERMITS "; odrl:target :g ] .", 0,
	       "no", "free");
	expect(FILES ":p odrl:target :f.csv ; " PROHIBITS "] .", 0, "no", "unsaid");
	expect(":a dcat:distribution :f . :p odrl:target :f ; " PROHIBITS "] .", 0, "no", "unsaid");
}

static void test_a_policy_for_one_of_several_files_means_ask(void **state)
{
	(void)state;
	expect(FILES ":a dcat:distribution :g . :p odrl:target :g ; " PROHIBITS "] .", 0, "ask",
	       "no");
}

#define FREE_B ":p " PERMITS "; odrl:target :b ] ; "

static void test_what_takes_away_counts_unless_it_is_for_other_data(void **state)
{
	(void)state;
	expect(FILES FREE_B PROHIBITS "; odrl:target :g ] .", 0, "free", "ask");
	expect(FREE_B PROHIBITS "; odrl:target :unknown ] .", 0, "free", "ask");
	expect(FREE_B PROHIBITS "; odrl:target :all ] . :b odrl:partOf :all .", 0, "free", "no");
	expect(FREE_B PROHIBITS "; odrl:target :a ] . :b odrl:partOf :a .", 1, "no", "no");
	expect(FREE_B "odrl:obligation [ odrl:action odrl:compensate ; odrl:target :money ] .", 0,
	       "free", "ask");
	expect(FILES FREE_B PROHIBITS "; odrl:target :f, :f.csv ] .", 0, "no", "free");
	expect(":p odrl:target :a, :b ; " PROHIBITS "; odrl:target :b ] .", 0, "free", "no");
}

static void test_a_personal_policy_is_not_found_by_its_target(void **state)
{
	(void)state;
	expect(":p a odrl:Request ; " PERMITS "; odrl:target :a ; odrl:assignee :ann ] .", 0,
	       "free", "unsaid");
	expect(":p a odrl:Agreement ; odrl:target :a ; " PERMITS
	       "; odrl:assignee :ann ; odrl:duty [ odrl:action odrl:compensate ] ] .",
	       0, "free", "unsaid");
	expect("[] a odrl:Ticket ; odrl:target :a ; " PERMITS "] .\n"
	       "[] a odrl:Privacy ; odrl:target :a ; " PERMITS "] .\n"
	       "[] a odrl:Assertion ; odrl:target :a ; " PERMITS "] .",
	       0, "free", "unsaid");
}

static void test_a_file_does_not_repeat_the_policy_of_its_dataset(void **state)
{
	(void)state;
	expect(FILES ":a odrl:hasPolicy :p . :p odrl:prohibition [ odrl:action odrl:sell ; "
		     "odrl:target :f ], [ odrl:action odrl:derive ; odrl:target :a ] .",
	       1, "noncommercial", "unsaid");
}

/* Read 100 datasets under CC0, each with more statements, in which a # stands for its number. Check
 * the answer of the last, and how many values a property of its policy has. */
static void expect_shared(const char *once, const char *each, const char *property, size_t count,
			  const char *value)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	const struct catalog_value *listing, *values;
	struct catalog_buffer text = {0};
	struct catalog_use_told told;
	struct reading reading;
	int r = catalog_buffer_print(&text, "@prefix : <http://example.org/> .\n%s\n", once);

	for (int i = 0; i < 100; i++) {
		r |= catalog_buffer_print(
			&text, ":d%d a dcat:Dataset ; dct:title \"D\" ; dct:license \"CC0\" .\n",
			i);
		for (const char *c = each; *c != '\0'; c++)
			r |= *c == '#' ? catalog_buffer_print(&text, "%d", i)
				       : catalog_buffer_append(&text, c, 1);
	}
	assert_int_equal(r, 0);
	reading_of_bytes((const char *)text.bytes, text.len, CATALOG_READER_TURTLE, &reading);
	assert_int_equal(reading.accepted, 100);
	listing = catalog_value_at(reading.listings, 99, NULL);
	values = catalog_value_get(catalog_value_first(catalog_value_get(listing, "policy")),
				   property);
	assert_int_equal(catalog_value_type(values) == CATALOG_VALUE_LIST
				 ? catalog_value_count(values)
				 : values != NULL,
			 count);
	catalog_use_told_read(listing, NULL, &any, &told);
	assert_string_equal(told.value, value);
	reading_close(&reading);
	catalog_buffer_close(&text);
}

#define ODRL "http://www.w3.org/ns/odrl/2/"

static void test_a_shared_policy_does_not_grow_with_the_catalogue(void **state)
{
	(void)state;
	expect_shared("", ":p " PROHIBITS "; odrl:target :d# ] .\n", ODRL "prohibition", 1, "no");
	expect_shared(":p " PROHIBITS "] .", ":p odrl:target :d# . :d# odrl:hasPolicy :p .\n",
		      ODRL "target", 1, "no");
	expect_shared("", ":d# odrl:hasPolicy :p . :p " PERMITS "; odrl:target :d# ] .\n",
		      ODRL "permission", 33, "ask");
}

static void test_rules_that_are_cut_mean_ask(void **state)
{
	(void)state;
	expect_shared("", ":p odrl:target :d# ; odrl:obligation [ odrl:action odrl:attribute ] .\n",
		      ODRL "obligation", 33, "ask");
}

static void test_a_policy_of_one_dataset_keeps_all_rules(void **state)
{
	(void)state;
	expect_shared(":d99 odrl:hasPolicy :p .", ":p " PERMITS "] .\n", ODRL "permission", 100,
		      "ask");
}

TEST_MAIN("catalog/reader/rdf/targets", cmocka_unit_test(test_a_policy_counts_for_its_target),
	  cmocka_unit_test(test_rules_for_other_data_do_not_count),
	  cmocka_unit_test(test_a_prohibition_without_a_target_counts_for_all),
	  cmocka_unit_test(test_what_takes_away_counts_unless_it_is_for_other_data),
	  cmocka_unit_test(test_a_personal_policy_is_not_found_by_its_target),
	  cmocka_unit_test(test_a_policy_counts_once),
	  cmocka_unit_test(test_the_target_of_a_duty_has_no_policy),
	  cmocka_unit_test(test_a_policy_counts_for_a_file),
	  cmocka_unit_test(test_a_policy_for_one_of_several_files_means_ask),
	  cmocka_unit_test(test_a_file_does_not_repeat_the_policy_of_its_dataset),
	  cmocka_unit_test(test_a_shared_policy_does_not_grow_with_the_catalogue),
	  cmocka_unit_test(test_rules_that_are_cut_mean_ask),
	  cmocka_unit_test(test_a_policy_of_one_dataset_keeps_all_rules),
	  cmocka_unit_test(test_too_many_policies_mean_ask))
