/* Which cells are clear enough to become claims. */
#include "tests/test.h"

#include "catalog/base/count.h"
#include "catalog/vocabulary/claim.h"

#define CASE(key, text, claim) {key, text, CATALOG_CLAIM_##claim}

static void test_answers(void **state)
{
	static const struct {
		const char *key, *text;
		enum catalog_claim claim;
	} cases[] = {
		CASE("personal_data", "Yes", YES),
		CASE("personal_data", "✓", YES),
		CASE("personal_data", "Contains PII", YES),
		CASE("personal_data", "No PII", NO),
		CASE("personal_data", "None", NO),
		CASE("personal_data", "不涉及", NO),
		CASE("personal_data", "✗", NO),
		CASE("personal_data", "", NOTHING),
		CASE("personal_data", "Unknown", NOTHING),
		CASE("personal_data", "No?", UNCLEAR),
		CASE("personal_data", "Pseudonymised", UNCLEAR),
		CASE("commercial", "可商用", YES),
		CASE("commercial", "Not allowed", NO),
		CASE("commercial", "Non-commercial only", NO),
		CASE("commercial", NULL, NOTHING),
		CASE("commercial", "Unknown", UNCLEAR),
		CASE("commercial", "x", UNCLEAR),
		CASE("commercial", "Yes*", UNCLEAR),
		CASE("commercial", "Yes, with attribution", UNCLEAR),
		CASE("ai-training", "可商用", UNCLEAR),
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		if (catalog_claim_read(cases[i].key, cases[i].text) != cases[i].claim)
			fail_msg("%s: %s", cases[i].key, cases[i].text);
}

static void test_access(void **state)
{
	static const char *const clear[] = {
		"Non-public",
		"Not confidential",
		"Embargoed until 1 May 2030",
		"Under embargo",
		"Restricted to internal partners",
		"http://publications.europa.eu/resource/authority/access-right/CONFIDENTIAL",
		"closedAccess",
		"http://publications.europa.eu/resource/authority/access-right/NON_PUBLIC",
		NULL};
	static const char *const unclear[] = {"Internal",
					      "For internal use only",
					      "Strictly confidential",
					      "Confidential, ask the director",
					      "仅限内部使用",
					      "Licensed for internal business use",
					      "Internal business use under licence",
					      "Free after a 30-day embargo",
					      "可用于企业内部分析"};

	(void)state;
	for (size_t i = 0; i < COUNT(clear); i++)
		if (catalog_claim_is_unclear("accessRights", clear[i]))
			fail_msg("%s is clear", clear[i]);
	for (size_t i = 0; i < COUNT(unclear); i++)
		if (!catalog_claim_is_unclear("accessRights", unclear[i]) ||
		    catalog_claim_is_unclear("rights", unclear[i]))
			fail_msg("%s is unclear as an access level only", unclear[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_answers),
					   cmocka_unit_test(test_access)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
