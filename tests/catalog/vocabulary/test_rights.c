/* What rights, and the policies of files, take from a licence. */
#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/vocabulary/use_wording.h"

#define BESIDE(licence)    "{'license':'" licence "','rights':{'und':'%s'}}"
#define OF_A_FILE(licence) "{'license':'" licence "','distribution':[{'rights':{'und':'%s'}}]}"
#define STATEMENT(id)      "http://rightsstatements.org/vocab/" id "/1.0/"
#define PAGE(id)           "https://rightsstatements.org/page/" id "/1.0/?language=en"

/* Check what a listing answers with each text in the place of the %s; ' stands for ". */
static void expect(const char *form, const char *value, const char *const *texts)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	const char *place = strstr(form, "%s");
	size_t wrong = 0;

	for (; *texts != NULL; texts++) {
		struct catalog_value *listing;
		struct catalog_use_wording wording;
		char json[600];

		snprintf(json, sizeof json, "%.*s%s%s", (int)(place - form), form, *texts,
			 place + 2);
		for (char *c = json; (c = strchr(c, '\'')) != NULL;)
			*c = '"';
		assert_int_equal(catalog_json_read(
					 (struct catalog_span){(const uint8_t *)json, strlen(json)},
					 &listing, NULL),
				 0);
		catalog_use_wording_read(listing, NULL, &any, &wording);
		if (strcmp(wording.value, value) != 0) {
			print_error("%s: %s, not %s\n", json, wording.value, value);
			wrong++;
		}
		catalog_value_free(listing);
	}
	assert_int_equal(wrong, 0);
}

#define EXPECT(form, value, ...) expect(form, value, (const char *const[]){__VA_ARGS__, NULL})

static void test_in_copyright_leaves_a_licence_as_it_is(void **state)
{
	(void)state;
	EXPECT(BESIDE("CC BY 4.0"), "source", STATEMENT("InC"), PAGE("InC"), "In Copyright",
	       STATEMENT("NoC-US"), STATEMENT("CNE"), "No other known legal restrictions",
	       "No contractual restrictions");
}

static void test_a_statement_that_limits_use_means_ask(void **state)
{
	(void)state;
	EXPECT(BESIDE("CC BY 4.0"), "ask", STATEMENT("InC-EDU"), STATEMENT("NoC-CR"),
	       STATEMENT("NoC-OKLR"), STATEMENT("InC-OW-EU"), STATEMENT("InC-RUU"), PAGE("NoC-CR"),
	       "NoC-NC", "In Copyright - Educational Use Permitted",
	       "No Copyright - Contractual Restrictions", "In Copyright - EU Orphan Work",
	       "No Copyright – Other Known Legal Restrictions",
	       "The library is contractually required to limit its use",
	       "Other laws are known to impose restrictions");
}

static void test_a_statement_may_keep_commerce_out(void **state)
{
	(void)state;
	EXPECT(BESIDE("CC BY 4.0"), "noncommercial", STATEMENT("InC-NC"), STATEMENT("NoC-NC"),
	       PAGE("InC-NC"));
	EXPECT(BESIDE("CC BY-NC 4.0"), "noncommercial", STATEMENT("InC-NC"), PAGE("InC-NC"));
}

static void test_rights_limit_a_licence_wherever_it_stands(void **state)
{
	static const char *const forms[] = {
		"{'rights':{'und':'%s'},'distribution':[{'license':'CC BY 4.0'}]}",
		"{'rights':{'en':'CC BY 4.0','und':'%s'}}",
		"{'distribution':[{'rights':{'en':'CC BY 4.0','und':'%s'}}]}"};

	(void)state;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		EXPECT(forms[i], "ask", STATEMENT("InC-EDU"), "Redistribution is prohibited");
		EXPECT(forms[i], "noncommercial", "Not for commercial use");
		EXPECT(forms[i], "source", "Open access", "Please cite the source");
		EXPECT(forms[i], "ask", "© Acme", "No AI training.");
	}
}

static void test_a_known_licence_in_the_rights_adds_its_conditions(void **state)
{
#define SWISS(id) "http://dcat-ap.ch/vocabulary/licenses/terms_" id
	static const char *const forms[] = {
		BESIDE("CC0"), OF_A_FILE("CC0"),
		"{'rights':{'und':'%s'},'distribution':[{'license':'CC0'}]}",
		"{'distribution':[{'license':'CC0','rights':{'und':'%s'}}]}"};

	(void)state;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		EXPECT(forms[i], "free", SWISS("open"));
		EXPECT(forms[i], "source", SWISS("by"), "CC BY 4.0",
		       "NonCommercialAllowed-CommercialAllowed-ReferenceRequired");
		EXPECT(forms[i], "alike", "ODbL");
		EXPECT(forms[i], "noncommercial", SWISS("ask"), SWISS("by_ask"));
	}
}

static void test_unrecognised_text_means_ask(void **state)
{
	static const char *const forms[] = {
		BESIDE("CC0"),
		OF_A_FILE("CC0"),
		"{'distribution':[{'license':'CC0','rights':{'und':'%s'}}]}",
		"{'license':'CC BY 4.0. %s'}",
		"{'license':'https://creativecommons.org/licenses/by/4.0/ %s'}",
		"{'license':'CC0','rights':{'en':'Attribution required. %s'}}",
		"{'license':'CC0','accessRights':'Public. %s'}",
		"{'rights':{'en':'%s'},'policy':{'permission':{'action':'use'}}}",
		("{'license':'https://example.org/terms','rights':{'en':'%s'},"
		 "'policy':{'permission':{'action':'use'}}}")};

	(void)state;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++)
		EXPECT(forms[i], "ask", "No AI training.", "Text and data mining reserved",
		       "Kein KI-Training", "Delete after 30 days", "No download", "TDM Opt-Out");
	EXPECT(BESIDE("CC0"), "free", "CC0 Waiver", "Open access. No warranty.",
	       "http://publications.europa.eu/resource/authority/access-right/PUBLIC",
	       "info:eu-repo/semantics/openAccess");
	EXPECT("{'license':'CC0','publisher':{'name':{'en':'Acme'}},'rights':{'en':'%s'}}", "free",
	       "Copyright 2020 Acme");
}

static void test_rights_may_repeat_that_changes_are_out(void **state)
{
	static const char *const forms[] = {BESIDE("CC BY-ND 4.0"), BESIDE("CC BY 4.0"),
					    OF_A_FILE("CC BY-ND 4.0")};

	(void)state;
	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		EXPECT(forms[i], "unchanged", "No derivatives", "NoDerivs", "Keine Bearbeitungen",
		       "Attribution, no derivative works.", "Modification is not permitted",
		       "Pas de modification", "Sin obras derivadas");
		EXPECT(forms[i], "noncommercial", "No commercial use, no derivatives",
		       "No derivatives, non-commercial");
		EXPECT(forms[i], "ask", "No derivatives or redistribution",
		       "No derivatives. Staff only", "Do not modify, copy and distribute",
		       "No modification, use", "Use and modification prohibited");
	}
}

static void test_a_policy_of_the_dataset_lifts_no_doubt_about_a_file(void **state)
{
	static const char form[] = "{'license':'CC0','policy':{'permission':{'action':'use'}},"
				   "'distribution':[{'policy':%s}]}";

	(void)state;
	EXPECT(form, "ask", "{'permission':{'action':'use','duty':{'action':'compensate'}}}",
	       "{'obligation':{'action':'compensate'}}", "{'@id':'http://example.org/p'}");
	EXPECT(form, "free", "{'permission':{'action':'distribute'}}");
}

TEST_MAIN("rights", cmocka_unit_test(test_in_copyright_leaves_a_licence_as_it_is),
	  cmocka_unit_test(test_a_statement_that_limits_use_means_ask),
	  cmocka_unit_test(test_a_statement_may_keep_commerce_out),
	  cmocka_unit_test(test_rights_limit_a_licence_wherever_it_stands),
	  cmocka_unit_test(test_a_known_licence_in_the_rights_adds_its_conditions),
	  cmocka_unit_test(test_unrecognised_text_means_ask),
	  cmocka_unit_test(test_rights_may_repeat_that_changes_are_out),
	  cmocka_unit_test(test_a_policy_of_the_dataset_lifts_no_doubt_about_a_file))
