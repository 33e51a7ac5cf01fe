/* The planner's rules, as a table.  In its JSON, ' stands for ". */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "node/source/plan.h"

#define TITLE                "{'key':'t','name':'T','target':'title','samples':['x']}"
#define FILE_WITH(column)    "{'columns':[" TITLE ",{" column "}]}"
#define VALUE(text, verdict) "{'value':'" text "','rows':1,'verdict':'" verdict "'}"
#define LEVELS                                                                                     \
	"'samples':['x'],'values':[" VALUE("Public", "public") "," VALUE(                          \
		"Secret", "private") "," VALUE("Paid", "undecided") "]"
#define CLASS     "'key':'c','name':'C','target':'extra','withholds':true,'guessed':true," LEVELS
#define ACCESS    "'key':'c','name':'C','target':'accessRights'," LEVELS
#define TITLES    "{'columns':{'t':'title'}}"
#define PUBLISHED "{'columns':{'t':'title','c':'accessRights'}}"
#define DECIDING                                                                                   \
	"{'columns':{'t':'title','c':'omit'},'holds':['c'],'accepted':{'complete':true,'public':[" \
	"'c=Public']}}"
#define MEANS(meaning) "{'meanings':{'c':{'Paid':" meaning "}}}"
#define SIMILAR(terms)                                                                             \
	"{'columns':{'t':'title','c':'omit'},'holds':['c'],'meanings':{'values':{'c':{'Paid'"      \
	":" terms "}}}}"

static const struct rule {
	const char *name, *stored, *answers, *file, *similar;
	bool is_migrated, is_stopped, is_reviewed;
	const char *has, *lacks; /* in the plan; without either, the answers are invalid */
} rules[] = {
	{"word lists preselect", .file = FILE_WITH(CLASS),
	 .has = "'private':['c=Secret'],'public':['c=Public']"},
	{"an unknown value is asked", .file = FILE_WITH(CLASS), .has = "value:C=Paid",
	 .lacks = "'open'}"},
	{"a migration withdraws nothing", .file = FILE_WITH(CLASS), .is_migrated = true,
	 .has = "'private':[],'public':['c=Public','c=Paid']"},
	{"an unknown column is omitted", .file = FILE_WITH(CLASS), .has = "'c':'omit'"},
	{"a migration keeps it", .file = FILE_WITH(CLASS), .is_migrated = true,
	 .has = "'c':'extra'"},
	{"a proposal replaces no answer", .answers = "{'meanings':{'c':{'Secret':'listed'}}}",
	 .file = FILE_WITH(CLASS), .has = "'Secret':{'access':'none'}", .lacks = "c=Secret"},
	{"a target changes no role", .stored = DECIDING, "{'columns':{'c':'accessRights'}}",
	 .has = "'holds':['c']"},
	{"a column can stop deciding", .answers = "{'holds':{'c':false}}", .file = FILE_WITH(CLASS),
	 .lacks = "'holds'"},
	{"a later word is only asked", .stored = DECIDING, .file = FILE_WITH(CLASS),
	 .has = "value:C=Secret", .lacks = "c=Secret"},
	{"a new column withdraws nothing", .stored = TITLES, .file = FILE_WITH(CLASS),
	 .is_reviewed = true, .has = "'private':[],'public':['c=Public']"},
	{"named public values are the only ones", .stored = TITLES,
	 "{'columns':{'c':'omit'},'cells':{'c=Paid':true}}",
	 FILE_WITH("'key':'c','name':'C',"
		   "'values':[" VALUE("", "acceptable") "]"),
	 .has = "'public':['c=Paid']"},
	{"published values are hashed", .stored = PUBLISHED, MEANS("'open'"), .has = "'hashes'",
	 .lacks = "Paid"},
	{"open access takes new text", .stored = PUBLISHED, MEANS("'open'"), .lacks = "'holds'"},
	{"restricted access does not", .stored = PUBLISHED, MEANS("'request'"), FILE_WITH(ACCESS),
	 .has = "'holds':['c']"},
	{"an unknown meaning", .stored = PUBLISHED, MEANS("'dear'")},
	{"an unknown column", .stored = TITLES, MEANS("'open'")},
	{"saved terms in two columns", .stored = PUBLISHED,
	 "{'meanings':{'c':{'A':{'fee':'1'}},'t':{'B':{'fee':'2'}}}}"},
	{"a restriction is inherited", .file = FILE_WITH(CLASS),
	 .similar = SIMILAR("{'access':'request'}"), .has = "'Paid':{'access':'request'}"},
	{"open access is not", .file = FILE_WITH(CLASS),
	 .similar = SIMILAR("{'access':'open','personal_data':true}"), .has = "value:C=Paid"},
	{"saved terms are not", .file = FILE_WITH(CLASS),
	 .similar = SIMILAR("{'access':'request','fee':'1'}"), .has = "value:C=Paid"},
	{"an omission is inherited", .file = FILE_WITH("'key':'c','name':'C','target':'keyword'"),
	 .similar = "{'columns':{'c':'omit'}}", .has = "'c':'omit'"},
	{"a new column is asked", .stored = TITLES,
	 .file = FILE_WITH("'key':'c','name':'C','samples':['x'],'recognised':'keyword'"),
	 .has = "column:C", .lacks = "'waiting'"},
	{"new terms hold new rows", .stored = TITLES,
	 .file = FILE_WITH("'key':'c','name':'C','samples':['x'],'recognised':'rights'"),
	 .has = "'waiting':['terms']"},
	{"unless they are empty", .stored = TITLES,
	 .file = FILE_WITH("'key':'c','name':'C','recognised':'rights'"), .lacks = "'waiting'"},
	{"missing terms wait", .stored = PUBLISHED, .file = "{'columns':[" TITLE "]}",
	 .is_stopped = true, .has = "'waiting':['terms','accessRights']"},
	{"missing ids stop the run", .stored = "{'columns':{'t':'title','c':'identifier'}}",
	 .file = "{'columns':[" TITLE "]}", .is_stopped = true, .lacks = "'missing':['c']"},
	{"gone terms lift nothing", .stored = PUBLISHED, "{'columns':{'c':'gone'}}",
	 .has = "'lost':['accessRights']", .lacks = "omit"},
	{"a renamed column is suggested", .stored = PUBLISHED,
	 .file = FILE_WITH("'key':'d','name':'D','recognised':'accessRights'"), .is_stopped = true,
	 .has = "'replaced':{'d':'c'}"},
	{"a classified column stays out", .stored = "{'columns':{'t':'title','c':'extra'}}",
	 .file = FILE_WITH(
		 "'key':'c','name':'C','grant':'extra@x','internal':true,'target':'omit'"),
	 .has = "'c':'omit'"},
	{"doubtful rows are asked",
	 .file = "{'columns':[" TITLE "],'rows':{'headings':'dataset','doubt':'data'}}",
	 .has = "'name':'rows:'", .lacks = "'rows':'dataset'"},
	{"clear rows are stored", .file = "{'columns':[" TITLE "],'rows':{'headings':'dataset'}}",
	 .has = "'rows':'dataset'", .lacks = "rows:'"},
};

static struct catalog_value *parse(const char *json)
{
	struct catalog_value *value = NULL;
	char *text = json != NULL ? strdup(json) : NULL;

	for (char *at = text; at != NULL && (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	if (text != NULL)
		assert_int_equal(
			catalog_json_read((struct catalog_span){(uint8_t *)text, strlen(text)},
					  &value, NULL),
			0);
	free(text);
	return value;
}

static void check(const struct rule *rule, const struct catalog_value *plan)
{
	struct catalog_buffer json = {0};
	char *text;

	assert_int_equal(catalog_json_write(plan, CATALOG_JSON_COMPACT, &json), 0);
	assert_int_equal(catalog_buffer_append(&json, "", 1), 0);
	text = (char *)json.bytes;
	for (char *at = text; (at = strchr(at, '"')) != NULL;)
		*at = '\'';
	if ((rule->has != NULL && strstr(text, rule->has) == NULL) ||
	    (rule->lacks != NULL && strstr(text, rule->lacks) != NULL))
		fail_msg("%s: %s", rule->name, text);
	catalog_buffer_close(&json);
}

static void test_rules(void **state)
{
	(void)state;
	for (const struct rule *rule = rules; rule < rules + sizeof rules / sizeof *rules; rule++) {
		struct catalog_value *maps[] = {parse(rule->stored),
						parse(rule->answers),
						parse(rule->file),
						parse(rule->similar),
						NULL,
						NULL};
		struct node_plan_input input = {.stored = maps[0],
						.answers = maps[1],
						.description = maps[2],
						.similar = maps[3],
						.is_migrated = rule->is_migrated,
						.is_stopped = rule->is_stopped,
						.is_reviewed = rule->is_reviewed};
		bool is_valid = rule->has != NULL || rule->lacks != NULL;

		if (node_layout_plan(&input, &maps[4], NULL) != (is_valid ? 0 : -EINVAL))
			fail_msg("%s: wrong result", rule->name);
		if (is_valid) {
			check(rule, maps[4]);
			input.read = catalog_value_get(maps[4], "layout");
			assert_int_equal(node_layout_plan(&input, &maps[5], NULL), 0);
			if (!catalog_value_equal(input.read, catalog_value_get(maps[5], "layout")))
				fail_msg("%s: a second plan differs", rule->name);
		}
		for (size_t i = 0; i < sizeof maps / sizeof(struct catalog_value *); i++)
			catalog_value_free(maps[i]);
	}
}

static void test_stored_layouts(void **state)
{
	static const char *const layouts[] = {
		"{}",
		"{'open':true,'columns':{'a':'none'},'language':'fr'}",
		"{'columns':{'t':'title','s':'omit','c':'omit'},'holds':['s','c'],'added':[]}",
		"{'columns':{'t':'title@fr','p':'omit','n#2':'extra'},'sheet':'A','grouped':true,"
		"'visibility':{'column':'p','public':['yes',''],'private':[]},'headings':{'x':'X'}"
		"}",
		"{'columns':{'t':'title','c':'omit','e':'omit'},'holds':['c'],'retired':['z'],"
		"'accepted':{'complete':true,'public':['old=1','c=a=b']},'empty':['e'],"
		"'lost':['license'],'positions':{'t':0,'c':1}}",
		SIMILAR("{'access':'none'}")};

	(void)state;
	for (size_t i = 0; i < sizeof layouts / sizeof *layouts; i++) {
		struct catalog_value *map = parse(layouts[i]), *again;
		struct node_layout layout;

		node_layout_decode(map, &layout);
		again = node_layout_encode(&layout);
		assert_true(catalog_value_equal(map, again));
		node_layout_close(&layout);
		catalog_value_free(again);
		catalog_value_free(map);
	}
}

static void test_restore(void **state)
{
	struct catalog_value *map = parse(SIMILAR("{'access':'open'}")),
			     *later = parse(SIMILAR("{'access':'none'}"));

	(void)state;
	assert_int_equal(node_layout_keep_meanings(later, map), 0);
	check(&(struct rule){"no loosening", .has = "'none'"}, later);
	assert_int_equal(node_layout_keep_meanings(map, later), 0);
	check(&(struct rule){"a restriction stays", .has = "'none'"}, map);
	catalog_value_free(map);
	catalog_value_free(later);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_rules),
					   cmocka_unit_test(test_stored_layouts),
					   cmocka_unit_test(test_restore)};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
