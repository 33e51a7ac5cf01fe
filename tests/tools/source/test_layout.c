/* Stored layouts, from the proposal to the reading of later files. */
#include "tests/test.h"

#include <errno.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/span.h"
#include "catalog/reader/reader.h"
#include "node/source/plan/plan.h"

struct result {
	int r;
	struct catalog_buffer records; /* a line for each */
	struct catalog_value *description;
	bool names_holds;
};

static int on_record(void *arg, const struct catalog_reader_record *record)
{
	struct result *result = arg;
	struct catalog_buffer *text = &result->records;
	int r = 0;

	if (record->listing != NULL && !record->is_repeat)
		r = catalog_json_write(record->listing, CATALOG_JSON_COMPACT, text);
	else if (record->hidden != CATALOG_READER_SHOWN && result->names_holds)
		r = catalog_buffer_print(
			text, "%s %s: %s=%s", record->is_doubtful ? "hold" : "withdraw",
			record->hold.title, record->hold.column, record->hold.value);
	return r == 0 ? catalog_buffer_print(text, "\n") : r;
}

static struct result read_path(const char *path, const struct catalog_value *layout,
			       bool names_holds)
{
	struct node_source_description description = {0};
	struct catalog_reader_options options = {.format = CATALOG_READER_CSV,
						 .leave_out = ~1U,
						 .described = node_source_description_add,
						 .described_arg = &description};
	struct node_layout_options storage = {0};
	struct catalog_reader_error error;
	struct result result = {.names_holds = names_holds};

	assert_int_equal(node_layout_apply(layout, &storage, &options), 0);
	options.is_grouped |= layout == NULL; /* as in plain publishing */
	result.r = catalog_reader_read(path, &options, on_record, &result, &error);
	result.description = node_source_description_take(&description);
	assert_int_equal(catalog_buffer_append(&result.records, "", 1), 0);
	node_layout_apply_close(&storage);
	return result;
}

static struct result read_text(const char *text, const struct catalog_value *layout)
{
	FILE *file = tmpfile();
	struct result result;
	char path[40];

	assert_true(file != NULL && fputs(text, file) >= 0 && fflush(file) == 0);
	(void)snprintf(path, sizeof path, "/dev/fd/%d", fileno(file));
	result = read_path(path, layout, true);
	assert_int_equal(fclose(file), 0);
	return result;
}

static void close_result(struct result *result)
{
	catalog_buffer_close(&result->records);
	catalog_value_free(result->description);
}

static struct catalog_value *plan_layout(const struct catalog_value *description, bool is_migrated)
{
	const struct node_plan_input input = {.description = description,
					      .is_migrated = is_migrated};
	struct catalog_value *plan, *layout;

	assert_int_equal(node_layout_plan(&input, &plan, NULL), 0);
	layout = catalog_value_take(plan, "layout");
	catalog_value_free(plan);
	return layout;
}

static struct catalog_value *propose(const char *text)
{
	struct result result = read_text(text, NULL);
	struct catalog_value *layout = plan_layout(result.description, false);

	assert_int_equal(result.r, 0);
	close_result(&result);
	return layout;
}

/* Compare with expected, in which ' stands for ". */
static void assert_text(struct catalog_buffer *text, const char *expected)
{
	for (size_t i = 0; i < text->len; i++)
		if (text->bytes[i] == '"')
			text->bytes[i] = '\'';
	assert_int_equal(catalog_buffer_append(text, "", 1), 0);
	assert_string_equal((const char *)text->bytes, expected);
}

static void assert_json(const struct catalog_value *value, const char *expected)
{
	struct catalog_buffer text = {0};

	assert_int_equal(catalog_json_write(value, CATALOG_JSON_COMPACT, &text), 0);
	assert_text(&text, expected);
	catalog_buffer_close(&text);
}

static void assert_reads(const struct catalog_value *layout, const char *text, const char *records)
{
	struct result result = read_text(text, layout);

	assert_int_equal(result.r, records[0] != '\0' ? 0 : -EBADMSG);
	assert_text(&result.records, records);
	close_result(&result);
}

static void test_second_month(void **state)
{
	struct catalog_value *changes,
		*layout = propose(
			"Title,Shelf,Description [INTERNAL],Publish on portal?,Confidential\n"
			"Wells,B4,Too dear,Yes,No\nRice,C1,Ask first,No,No\n");
	struct result result = read_text(
		"Title,Shelf,Keywords,Publish on portal?,Confidential\n"
		"Wells,https://a.example/1,water, YES ,No\nRice,https://a.example/2,food,No,No\n"
		"Roads,,maps,Ask Ann,No\nPay,,staff,Yes,Yes\n",
		layout);

	(void)state;
	catalog_value_free(catalog_value_take(layout, "headings"));
	catalog_value_free(catalog_value_take(layout, "positions"));
	assert_json(
		layout,
		"{'accepted':{'complete':true,'private':[],'public':['confidential=No']},"
		"'columns':{'confidential':'omit','descriptioninternal':'omit',"
		"'publishonportal':'omit','shelf':'omit','title':'title'},'holds':['confidential'],"
		"'rows':'dataset','shows_kept':true,'version':5,"
		"'visibility':{'column':'publishonportal','private':['No'],'public':['Yes']}}");
	assert_text(&result.records,
		    "{'title':{'und':'Wells'}}\nwithdraw Rice: Publish on portal?=No\n"
		    "withdraw Roads: Publish on portal?=Ask Ann\nwithdraw Pay: Confidential=Yes\n");
	changes = node_layout_changes(layout, result.description);
	assert_int_equal(catalog_value_count(catalog_value_get(changes, "questions")), 3);
	catalog_value_free(catalog_value_take(changes, "questions"));
	catalog_value_free(catalog_value_take(changes, "deciding"));
	assert_json(changes,
		    "{'asked':{},'candidates':[],'missing':[],'new_columns':['Keywords'],"
		    "'new_sheets':[],"
		    "'new_values':[{'column':'Publish on portal?','rows':1,'value':'Ask Ann',"
		    "'withdraws':true},"
		    "{'column':'Confidential','rows':1,'value':'Yes','withdraws':true}],"
		    "'unmatched_columns':['descriptioninternal']}");
	assert_int_equal(node_layout_match(layout, result.description), 66);
	catalog_value_free(changes);
	catalog_value_free(layout);
	close_result(&result);
}

static void test_missing_columns(void **state)
{
	struct catalog_value *layout = propose("ID,Title,Publish\nw,Wells,yes\n");

	(void)state;
	assert_reads(layout, "Identifier,Title,Publish\nw,Wells,yes\n", "");
	assert_reads(layout, "ID,Name,Publish\nw,Wells,yes\n", "");
	assert_reads(layout, "ID,Title,Public\nw,Wells,yes\n", "");
	assert_reads(layout, "ID,Title,Publish\nw,Wells,Y\n",
		     "{'identifier':['w'],'title':{'und':'Wells'}}\n");
	assert_reads(layout, "Publish,TITLE,Id\nyes,Wells,w\n",
		     "{'identifier':['w'],'title':{'und':'Wells'}}\n");
	catalog_value_free(layout);
}

static void test_unrelated_question(void **state)
{
	static const char text[] = "Title,Used in a publication?\nWells,No\nRice,Yes\n";
	struct catalog_value *layout = propose(text);

	(void)state;
	assert_reads(layout, text,
		     "withdraw Wells: Used in a publication?=No\n{'title':{'und':'Rice'}}\n");
	assert_int_equal(node_layout_set_column(layout, "Used in a publication?", "none"), 0);
	assert_reads(layout, text, "{'title':{'und':'Wells'}}\n{'title':{'und':'Rice'}}\n");
	catalog_value_free(layout);
}

static struct catalog_value *parse(const char *json)
{
	struct catalog_value *value;

	assert_int_equal(catalog_json_read(catalog_span_of(json), &value, NULL), 0);
	return value;
}

/* Earlier releases stored the heading of only the first twin, or of none. */
static void test_twins_of_old_layouts(void **state)
{
	static const char shown[] = "{'title':{'und':'W'},'version':'a'}\n";
	struct catalog_value *layout =
		parse("{\"columns\":{\"title\":\"title\",\"v\":\"version\",\"v#2\":\"omit\"},"
		      "\"headings\":{\"v\":\"V\"}}");

	(void)state;
	assert_reads(layout, "Title,V,V*\nW,a,b\n", shown);
	assert_reads(layout, "Title,V*,V\nW,b,a\n", shown);
	assert_reads(layout, "Title,V,V\nW,a,b\n", shown);
	assert_reads(layout, "Title,V*\nW,b\n", "");
	assert_reads(layout, "Title,V\nW,b\n", "");
	catalog_value_free(catalog_value_take(layout, "headings"));
	assert_reads(layout, "Title,V*,V\nW,b,a\n", "");
	catalog_value_free(layout);
}

static void test_repeats(void **state)
{
	struct catalog_value *layout = propose("Title,Keywords,is_draft\nWells,north,false\n");

	(void)state;
	/* Either column may be the new one, so the old one counts as missing. */
	assert_reads(layout, "Title,Keywords,Keywords,is_draft\nWells,dear,north,false\n", "");
	assert_int_equal(catalog_value_set(layout, "missing", parse("[\"keywords\"]")), 0);
	assert_reads(layout,
		     "Title,Keywords,Keywords,is_draft\nWells,dear,north,false\nRice,a,b,true\n",
		     "{'title':{'und':'Wells'}}\nwithdraw Rice: is_draft=true\n");
	catalog_value_free(layout);
	layout = propose("Title,Version\nWells,a\n");
	assert_reads(layout, "Title,Version\nWells,a\nWells,b\nWells,a\n",
		     "{'title':{'und':'Wells'},'version':'a'}\n{'title':{'und':'Wells'},'version':'"
		     "b'}\n\n");
	catalog_value_free(layout);
}

static int count_open(void *arg, const struct catalog_reader_record *record)
{
	assert_non_null(record->listing);
	assert_null(memmem(record->encoded.bytes, record->encoded.len, "@open", 5));
	*(int *)arg += record->is_open;
	return 0;
}

static void test_open_mark(void **state)
{
	static const struct {
		const char *format, *before, *values[3], *after; /* open, restricted, absent */
	} cases[] = {
		{"huggingface", "[{\"id\":\"a/b\",\"gated\":", {"false", "true", "null"}, "}]"},
		{"ckan",
		 "[{\"name\":\"a\",\"title\":\"A\",\"is_requestdata_type\":",
		 {"false", "true", "null"},
		 "}]"},
		{"dataverse",
		 "[{\"title\":\"A\",\"files\":[{\"restricted\":",
		 {"false", "true", "null"},
		 "}]}]"},
		{"csv", "ID,Title,Access restrictions\na,A,", {"None", "Staff", ""}, "\n"},
	};

	(void)state;
	for (size_t i = 0; i < 3 * (sizeof cases / sizeof *cases); i++) {
		struct catalog_reader_options options = {.format_name = cases[i / 3].format};
		struct catalog_reader_error error;
		FILE *file = tmpfile();
		char path[40];
		int count = 0;

		assert_true(file != NULL &&
			    fprintf(file, "%s%s%s", cases[i / 3].before, cases[i / 3].values[i % 3],
				    cases[i / 3].after) > 0 &&
			    fflush(file) == 0);
		(void)snprintf(path, sizeof path, "/dev/fd/%d", fileno(file));
		assert_int_equal(catalog_reader_read(path, &options, count_open, &count, &error),
				 0);
		assert_int_equal(count, i % 3 == 0);
		assert_int_equal(fclose(file), 0);
	}
}

/* Storing the guesses about a file changes none of its listings. */
static void test_migration(void **state)
{
	char pattern[4096];
	size_t changed = 0;
	glob_t inputs;

	(void)state;
	assert_non_null(getenv("srcdir"));
	(void)snprintf(pattern, sizeof pattern, "%s/tests/cases/csv/*.input", getenv("srcdir"));
	assert_int_equal(glob(pattern, 0, NULL, &inputs), 0);
	for (size_t i = 0; i < inputs.gl_pathc; i++) {
		struct result guessed = read_path(inputs.gl_pathv[i], NULL, false);
		struct catalog_value *layout = plan_layout(guessed.description, true);
		struct result stored = read_path(inputs.gl_pathv[i], layout, false);
		const char *before = (const char *)guessed.records.bytes;
		const char *after = (const char *)stored.records.bytes;

		if (guessed.r == 0 && (stored.r != 0 || strcmp(before, after) != 0)) {
			printf("%s:\n%swith its layout (%d):\n%s", inputs.gl_pathv[i], before,
			       stored.r, after);
			changed++;
		}
		catalog_value_free(layout);
		close_result(&guessed);
		close_result(&stored);
	}
	globfree(&inputs);
	assert_int_equal(changed, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_second_month),
		cmocka_unit_test(test_missing_columns),
		cmocka_unit_test(test_unrelated_question),
		cmocka_unit_test(test_repeats),
		cmocka_unit_test(test_twins_of_old_layouts),
		cmocka_unit_test(test_migration),
		cmocka_unit_test(test_open_mark),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
