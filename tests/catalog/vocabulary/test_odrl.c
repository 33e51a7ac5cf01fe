#include "tests/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/vocabulary/licences.h"
#include "catalog/vocabulary/odrl.h"
#include "catalog/vocabulary/odrl_answer.h"

static struct catalog_value *read_json(const char *text)
{
	struct catalog_span bytes = {(const uint8_t *)text, strlen(text)};
	struct catalog_json_error error;
	struct catalog_value *value;

	if (catalog_json_read(bytes, &value, &error) != 0)
		fail_msg("no JSON: %s", text);
	return value;
}

static struct catalog_odrl_told ask_line(const char *line, const char *purpose, const char *country)
{
	struct catalog_odrl_question question = {purpose, country};
	struct catalog_odrl_told told;

	catalog_odrl_answer_ask((struct catalog_span){(const uint8_t *)line, strlen(line)},
				&question, &told);
	assert_true(strlen(told.reason) > 0);
	return told;
}

static struct catalog_odrl_told ask(const char *policy, const char *purpose)
{
	struct catalog_value *value = read_json(policy);
	char line[CATALOG_ODRL_LINE_BYTES];

	catalog_odrl_write(value, line);
	catalog_value_free(value);
	return ask_line(line, purpose, NULL);
}

static void test_lines_answer_by_purpose_and_place(void **state)
{
	static const struct {
		const char *line, *purpose, *country;
		enum catalog_odrl_answer answer;
	} cases[] = {
		{"", "research", NULL, CATALOG_ODRL_SILENT},
		{"+use", "research", "ke", CATALOG_ODRL_PERMITS},
		{"+use?research@ke", "research", "ke", CATALOG_ODRL_PERMITS},
		{"+use?research@ke", "research", "tz", CATALOG_ODRL_SILENT},
		{"+use?research@ke", "research", NULL, CATALOG_ODRL_DEPENDS},
		{"-use?commercial;+use", "commercial", NULL, CATALOG_ODRL_PROHIBITS},
		{"-use?commercial;+use", "research", NULL, CATALOG_ODRL_PERMITS},
		{"-use!;+use", "research", NULL, CATALOG_ODRL_DOUBTFUL},
		{"+use?research!", "research", NULL, CATALOG_ODRL_DEPENDS},
		{"-use?commercial use", "commercial", NULL, CATALOG_ODRL_PROHIBITS},
		{"-use?commercialpurpose", "selling", NULL, CATALOG_ODRL_PROHIBITS},
		{"-use?noncommercial", "commercial", NULL, CATALOG_ODRL_SILENT},
		{"-use?academic_research", "research", NULL, CATALOG_ODRL_DOUBTFUL},
		{"+use?academic_research", "research", NULL, CATALOG_ODRL_DEPENDS},
		{"-use?military", "research", NULL, CATALOG_ODRL_SILENT},
		/* Places that are no countries */
		{"-use@europe", "research", "de", CATALOG_ODRL_PROHIBITS},
		{"-use@south_eastern asia", "research", "vn", CATALOG_ODRL_PROHIBITS},
		{"-use@europe", "research", "ke", CATALOG_ODRL_SILENT},
		{"+use@africa,fr", "research", "ke", CATALOG_ODRL_PERMITS},
		{"-use@eu", "research", "de", CATALOG_ODRL_DOUBTFUL},
		{"+use@nairobi", "research", "ke", CATALOG_ODRL_DEPENDS},
		{":x", "research", NULL, CATALOG_ODRL_DOUBTFUL},
		{":p+use:i-use", "research", NULL, CATALOG_ODRL_PROHIBITS},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_odrl_told told =
			ask_line(cases[i].line, cases[i].purpose, cases[i].country);

		if (told.answer != cases[i].answer)
			fail_msg("%s: %d, %s", cases[i].line, told.answer, told.reason);
	}
}

/* ODRL Information Model 2.2, section "Policy Conflict Strategy". */
static void test_the_strategy_decides_where_rules_conflict(void **state)
{
	static const struct {
		const char *policy, *purpose;
		enum catalog_odrl_answer answer;
		unsigned terms;
	} cases[] = {
		{"{'conflict':'perm','permission':{'action':'use'},'prohibition':{'action':'use'}}",
		 NULL, CATALOG_ODRL_PERMITS, 0},
		{"{'conflict':'prohibit','permission':{'action':'use'},'prohibition':{'action':'"
		 "use'}}",
		 NULL, CATALOG_ODRL_PROHIBITS, 0},
		{"{'conflict':'invalid','permission':{'action':'use'},'prohibition':{'action':'use'"
		 "}}",
		 NULL, CATALOG_ODRL_VOID, 0},
		{"{'permission':{'action':'use'},'prohibition':{'action':'use'}}", NULL,
		 CATALOG_ODRL_VOID, 0},
		/* print is a kind of use */
		{"{'permission':{'action':'use'},'prohibition':{'action':'print'}}", NULL,
		 CATALOG_ODRL_VOID, 0},
		{"{'conflict':{'@id':'odrl:perm'},'permission':{'action':'use'},'prohibition':"
		 "{'action':'print'}}",
		 NULL, CATALOG_ODRL_PERMITS, 0},
		{"{'conflict':'prohibit','permission':{'action':'use'},'prohibition':"
		 "{'action':'http://creativecommons.org/ns#CommercialUse'}}",
		 NULL, CATALOG_ODRL_PERMITS, CATALOG_LICENCES_NO_COMMERCE},
		{"{'conflict':'prohibit','permission':{'action':'use'},'prohibition':"
		 "{'action':'commercialize'}}",
		 "commercial", CATALOG_ODRL_PROHIBITS, 0},
		/* siblings do not conflict */
		{"{'permission':{'action':['reproduce','distribute']},'prohibition':"
		 "{'action':'commercialize'}}",
		 NULL, CATALOG_ODRL_PERMITS, CATALOG_LICENCES_NO_COMMERCE},
		/* nor does what holds for another purpose */
		{"{'permission':{'action':'use'},'prohibition':{'action':'use','constraint':{"
		 "'leftOperand':'purpose','operator':'eq','rightOperand':'commercial'}}}",
		 NULL, CATALOG_ODRL_PERMITS, CATALOG_LICENCES_NO_COMMERCE},
		{"{'conflict':['perm','prohibit'],'permission':{'action':'use'},'prohibition':"
		 "{'action':'use'}}",
		 NULL, CATALOG_ODRL_VOID, 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *text = strdup(cases[i].policy);
		struct catalog_odrl_told told;

		assert_non_null(text);
		for (char *c = text; *c != '\0'; c++)
			if (*c == '\'')
				*c = '"';
		told = ask(text, cases[i].purpose);
		free(text);
		if (told.answer != cases[i].answer || told.terms != cases[i].terms)
			fail_msg("%s: %d, %#x, %s", cases[i].policy, told.answer, told.terms,
				 told.reason);
	}
}

static void test_a_permission_counts_once_its_duties_can_be_kept(void **state)
{
	struct catalog_odrl_told told;

	(void)state;
	told = ask("{\"permission\":{\"action\":\"use\",\"duty\":{\"action\":\"attribute\"}}}",
		   NULL);
	assert_int_equal(told.answer, CATALOG_ODRL_PERMITS);
	assert_int_equal(told.terms, CATALOG_LICENCES_SOURCE);
	told = ask("{\"permission\":{\"action\":\"use\",\"duty\":[{\"action\":{\"@id\":"
		   "\"http://creativecommons.org/ns#ShareAlike\"}},{\"action\":\"cc:Notice\"}]}}",
		   NULL);
	assert_int_equal(told.answer, CATALOG_ODRL_PERMITS);
	assert_int_equal(told.terms, CATALOG_LICENCES_SOURCE | CATALOG_LICENCES_ALIKE);
	told = ask("{\"permission\":{\"action\":\"use\",\"duty\":{\"action\":\"compensate\"}}}",
		   NULL);
	assert_int_equal(told.answer, CATALOG_ODRL_DEPENDS);
	assert_string_equal(told.reason, "permitted: use, with the duty to compensate");
	/* An obligation of the policy is a duty of all who use what it permits. */
	told = ask("{\"permission\":{\"action\":\"use\"},\"obligation\":{\"action\":\"inform\"}}",
		   NULL);
	assert_int_equal(told.answer, CATALOG_ODRL_DEPENDS);
}

static void test_what_stands_at_the_policy_counts_for_its_rules(void **state)
{
	(void)state;
	assert_int_equal(ask("{\"action\":\"use\",\"permission\":{}}", NULL).answer,
			 CATALOG_ODRL_PERMITS);
	assert_int_equal(ask("{\"assignee\":\"http://example.org/a\",\"permission\":{\"action\":"
			     "\"use\"}}",
			     NULL)
				 .answer,
			 CATALOG_ODRL_DEPENDS);
	assert_int_equal(ask("{\"permission\":{\"action\":\"use\",\"assignee\":"
			     "\"http://www.w3.org/ns/odrl/2/All\"}}",
			     NULL)
				 .answer,
			 CATALOG_ODRL_PERMITS);
	assert_int_equal(
		ask("{\"@type\":[[\"Agreement\"]],\"permission\":{\"action\":\"use\"}}", NULL)
			.answer,
		CATALOG_ODRL_DOUBTFUL);
	assert_int_equal(ask("{\"prohibition\":{\"@set\":[{\"action\":\"sell\"}]}}", NULL).answer,
			 CATALOG_ODRL_DOUBTFUL);
	assert_int_equal(ask("{\"@graph\":[{\"prohibition\":{\"action\":\"sell\"}}]}", NULL).answer,
			 CATALOG_ODRL_DOUBTFUL);
	assert_int_equal(ask("{\"profile\":\"http://example.org/p\",\"permission\":{\"action\":"
			     "\"use\"}}",
			     NULL)
				 .answer,
			 CATALOG_ODRL_DOUBTFUL);
	assert_int_equal(
		ask("{\"@type\":\"Request\",\"permission\":{\"action\":\"use\"}}", NULL).answer,
		CATALOG_ODRL_SILENT);
}

static void test_rules_are_inherited(void **state)
{
	static const char parent[] = "{\"uid\":\"http://example.org/p\",\"prohibition\":"
				     "{\"action\":\"use\"},\"conflict\":\"prohibit\"}";
	static const char child[] = "{\"inheritFrom\":\"http://example.org/p\",\"permission\":"
				    "{\"action\":\"use\"}}";
	char both[400];

	(void)state;
	(void)snprintf(both, sizeof both, "[%s,%s]", parent, child);
	assert_int_equal(ask(both, NULL).answer, CATALOG_ODRL_PROHIBITS);
	assert_int_equal(ask(child, NULL).answer, CATALOG_ODRL_DOUBTFUL);
	/* A circle ends. */
	assert_int_equal(ask("{\"uid\":\"http://example.org/p\",\"inheritFrom\":"
			     "\"http://example.org/p\",\"permission\":{\"action\":\"use\"}}",
			     NULL)
				 .answer,
			 CATALOG_ODRL_DOUBTFUL);
}

/* As they come out of Turtle, RDF/XML and JSON-LD. */
static void test_policies_are_read_with_whole_iris(void **state)
{
#define ODRL "http://www.w3.org/ns/odrl/2/"
	static const struct {
		const char *rule, *line;
	} cases[] = {
		{"\"" ODRL "action\":{\"@id\":\"" ODRL "use\"}", ":i+use"},
		{"\"" ODRL "action\":{\"@id\":\"" ODRL "use\"},\"" ODRL "constraint\":[{\"" ODRL
		 "leftOperand\":{\"@id\":\"" ODRL "purpose\"},\"" ODRL "operator\":{\"@id\":\"" ODRL
		 "eq\"},\"" ODRL "rightOperand\":\"research\"},{\"" ODRL
		 "leftOperand\":{\"@id\":\"" ODRL "spatial\"},\"" ODRL "rightOperand\":{\"@id\":"
		 "\"http://publications.europa.eu/resource/authority/country/KEN\"}}]",
		 ":i+use?research@ke"},
		/* Not whoever asks, and not all that is asked for. */
		{"\"action\":\"use\",\"assignee\":\"http://example.org/a\"", ":i+use!"},
		{"\"action\":\"use\",\"constraint\":{\"leftOperand\":\"purpose\"}", ":i+use!"},
		{"\"action\":\"use\",\"constraint\":{\"or\":[{\"leftOperand\":\"purpose\"}]}",
		 ":i+use!"},
		{"\"action\":{\"rdf:value\":{\"@id\":\"odrl:use\"},\"refinement\":{\"leftOperand\":"
		 "\"percentage\",\"operator\":\"lt\",\"rightOperand\":10}}",
		 ":i+use!"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_value *policy;
		char text[2000], line[CATALOG_ODRL_LINE_BYTES];

		(void)snprintf(text, sizeof text, "{\"%s\":{%s}}",
			       i == 0 ? ODRL "permission" : "permission", cases[i].rule);
		policy = read_json(text);
		catalog_odrl_write(policy, line);
		assert_string_equal(line, cases[i].line);
		catalog_value_free(policy);
	}
#undef ODRL
}

/* So that what is answered is never more than what is permitted. */
static void test_a_policy_that_does_not_fit_permits_nothing(void **state)
{
	struct catalog_value *rules = catalog_value_new_list(), *policy = catalog_value_new_map();
	char line[CATALOG_ODRL_LINE_BYTES];

	(void)state;
	for (size_t i = 0; i < 60; i++) {
		struct catalog_value *rule =
			read_json("{\"action\":\"an-action-of-many-letters\"}");

		assert_int_equal(catalog_value_append(rules, rule), 0);
	}
	assert_int_equal(catalog_value_set(policy, "prohibition", rules), 0);
	assert_int_equal(catalog_value_set(policy, "permission", read_json("{\"action\":\"use\"}")),
			 0);
	catalog_odrl_write(policy, line);
	assert_string_equal(line, ":x");
	catalog_value_free(policy);
}

static void test_policies_are_said_in_words(void **state)
{
	struct catalog_value *policy = read_json(
		"{\"permission\":{\"action\":\"use\",\"constraint\":[{\"leftOperand\":\"purpose\","
		"\"rightOperand\":[\"research\",\"teaching\"]},{\"leftOperand\":\"spatial\","
		"\"rightOperand\":[\"KE\",\"UG\"]}]},\"prohibition\":{\"action\":\"distribute\"}}");
	struct catalog_buffer words = {0};

	(void)state;
	assert_int_equal(catalog_odrl_answer_words(policy, &words), 0);
	assert_int_equal(catalog_buffer_append(&words, "", 1), 0);
	assert_string_equal(
		(const char *)words.bytes,
		"prohibited: distribute; permitted: use for research, teaching in KE, UG");
	assert_string_equal(
		ask_line("-use?commercial;+use?research,teaching@ke,ug", "research", "ke").reason,
		"permitted: use for research, teaching in KE, UG");
	catalog_buffer_close(&words);
	catalog_value_free(policy);
}

TEST_MAIN("odrl", cmocka_unit_test(test_lines_answer_by_purpose_and_place),
	  cmocka_unit_test(test_the_strategy_decides_where_rules_conflict),
	  cmocka_unit_test(test_a_permission_counts_once_its_duties_can_be_kept),
	  cmocka_unit_test(test_what_stands_at_the_policy_counts_for_its_rules),
	  cmocka_unit_test(test_rules_are_inherited),
	  cmocka_unit_test(test_policies_are_read_with_whole_iris),
	  cmocka_unit_test(test_a_policy_that_does_not_fit_permits_nothing),
	  cmocka_unit_test(test_policies_are_said_in_words))
