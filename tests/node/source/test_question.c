#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "catalog/base/value_get.h"
#include "node/source/question.h"

static void test_a_question_has_a_name_answers_and_a_sentence(void **state)
{
	struct node_question question = {.kind = NODE_QUESTION_VALUE,
					 .subject = "Class=Partner {only}",
					 .property = "Class",
					 .now = "Partner {only}",
					 .title = "",
					 .rows = 2};
	struct catalog_value *list = catalog_value_new_list();
	const struct catalog_value *map;

	(void)state;
	assert_int_equal(node_question_add(list, &question), 0);
	map = catalog_value_first(list);
	assert_string_equal(catalog_value_get_text(map, "name"), "value:Class=Partner {only}");
	assert_string_equal(catalog_value_get_text(map, "text"),
			    "What does \"Partner {only}\" in the column \"Class\" mean?");
	assert_int_equal(catalog_value_get_count(map, "rows"), 2);
	assert_int_equal(catalog_value_count(catalog_value_get(map, "answers")), 5);
	assert_null(catalog_value_get(map, "title"));

	question.now = "";
	question.answers = "open private";
	assert_int_equal(node_question_add(list, &question), 0);
	map = catalog_value_at(list, 1, NULL);
	assert_non_null(strstr(catalog_value_get_text(map, "text"), "an empty cell"));
	assert_int_equal(catalog_value_count(catalog_value_get(map, "answers")), 2);
	catalog_value_free(list);
}

static void test_answers_are_parsed_at_the_last_equals_sign(void **state)
{
	static const struct {
		const char *text, *subject, *answer;
		enum node_question_kind kind;
	} good[] = {
		{"change:BW-004=refuse", "BW-004", "refuse", NODE_QUESTION_CHANGE},
		{"row:urn:x?a=b=move", "urn:x?a=b", "move", NODE_QUESTION_ROW},
		{"value:Class==private", "Class=", "private", NODE_QUESTION_VALUE},
		{"column:AI use=purpose.ai", "AI use", "purpose.ai", NODE_QUESTION_COLUMN},
		{"rows:=file", "", "file", NODE_QUESTION_ROWS},
		{"missing=accept", "", "accept", NODE_QUESTION_MISSING},
	};
	static const char *const bad[] = {"",
					  "=",
					  "change",
					  "change:1",
					  "change:1=",
					  "change:=accept",
					  "change=1=accept",
					  "change:1=move",
					  "change:1=accept refuse",
					  "missing:1=accept",
					  "missing==accept",
					  "ro:1=accept",
					  "rows=table",
					  "column:\xff=omit"};
	struct node_question_answer answer;
	struct node_error error;

	(void)state;
	for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
		assert_int_equal(node_question_read_answer(good[i].text, &answer, &error), 0);
		assert_int_equal(answer.kind, good[i].kind);
		assert_string_equal(answer.subject, good[i].subject);
		assert_string_equal(answer.answer, good[i].answer);
	}
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
		assert_int_equal(node_question_read_answer(bad[i], &answer, &error), -EINVAL);
}

/* Every offered answer can be given, whatever the subject contains, up to its limit. */
static void test_names_and_answers_survive_a_round_trip(void **state)
{
	const char *given = getenv("SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : (unsigned)time(NULL);

	(void)state;
	print_message("SEED=%u\n", seed);
	for (int i = 0; i < 3000; i++) {
		char subject[NODE_QUESTION_SUBJECT_MAX + 1] = "", text[sizeof subject + 32];
		struct node_question question = {.kind = (enum node_question_kind)(i % 7),
						 .subject = subject};
		size_t len = i < 60 ? NODE_QUESTION_SUBJECT_MAX - (size_t)(i / 30)
				    : 1 + (size_t)rand_r(&seed) % 8;
		struct catalog_value *list = catalog_value_new_list();
		const struct catalog_value *answers;
		struct node_question_answer answer;
		const char *word;

		if (question.kind == NODE_QUESTION_ROWS || question.kind == NODE_QUESTION_LINKS ||
		    question.kind == NODE_QUESTION_MISSING)
			len = 0;
		for (size_t k = 0; k < len; k++)
			subject[k] = "a=: {}%"[rand_r(&seed) % 7];
		assert_int_equal(node_question_add(list, &question), 0);
		answers = catalog_value_get(catalog_value_first(list), "answers");
		word = catalog_value_text(catalog_value_at(
			answers, (size_t)rand_r(&seed) % catalog_value_count(answers), NULL));
		(void)snprintf(text, sizeof text, "%s=%s",
			       catalog_value_get_text(catalog_value_first(list), "name"), word);
		assert_int_equal(node_question_read_answer(text, &answer, NULL),
				 len < NODE_QUESTION_SUBJECT_MAX ? 0 : -EINVAL);
		if (len < NODE_QUESTION_SUBJECT_MAX) {
			assert_int_equal(answer.kind, question.kind);
			assert_string_equal(answer.subject, subject);
			assert_string_equal(answer.answer, word);
		}
		catalog_value_free(list);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_question_has_a_name_answers_and_a_sentence),
		cmocka_unit_test(test_answers_are_parsed_at_the_last_equals_sign),
		cmocka_unit_test(test_names_and_answers_survive_a_round_trip),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
