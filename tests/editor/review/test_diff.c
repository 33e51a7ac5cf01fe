/* The differences between listings, and the marks within texts. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "catalog/ledger/publish/equivalent.h"
#include "tests/test.h"
#include "tools/editor/review/diff.h"
#include "tools/editor/review/marks.h"

#define SEED 39u

/* JSON with ' for ". */
static struct catalog_value *parse(const char *text)
{
	struct catalog_value *value = NULL;
	char *json = strdup(text);

	for (char *at = json; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	assert_int_equal(catalog_json_read((struct catalog_span){(uint8_t *)json, strlen(json)},
					   &value, NULL),
			 0);
	free(json);
	return value;
}

static int describe(void *context, const struct editor_diff_change *change)
{
	struct catalog_buffer *out = context;
	int r = 0;

	assert_true(change->removed.count + change->added.count > 0);
	for (size_t i = 0; i < change->depth; i++)
		r |= change->steps[i].key != NULL
			     ? catalog_buffer_print(out, "/%s", change->steps[i].key)
			     : catalog_buffer_print(out, "/%zu", change->steps[i].index);
	for (size_t i = 0; i < change->removed.count; i++) {
		r |= catalog_buffer_print(out, " -");
		r |= catalog_json_write(change->removed.values[i], CATALOG_JSON_COMPACT, out);
	}
	for (size_t i = 0; i < change->added.count; i++) {
		r |= catalog_buffer_print(out, " +");
		r |= catalog_json_write(change->added.values[i], CATALOG_JSON_COMPACT, out);
	}
	return r | catalog_buffer_print(out, ";");
}

static void check(const char *before, const char *after, const char *expected)
{
	struct catalog_value *a = parse(before), *b = parse(after);
	struct catalog_buffer out = {0};

	assert_int_equal(editor_diff(a, b, describe, &out), 0);
	assert_int_equal(catalog_buffer_append(&out, "", 1), 0);
	for (char *at = (char *)out.bytes; (at = strchr(at, '"')) != NULL;)
		*at = '\'';
	assert_string_equal((char *)out.bytes, expected);
	catalog_buffer_close(&out);
	catalog_value_free(a);
	catalog_value_free(b);
}

static void test_examples(void **state)
{
	(void)state;
	check("{'title':{'en':'A'},'issued':'2020'}", "{'title':{'en':'B','fr':'C'}}",
	      "/title/en -'A' +'B';/title/fr +'C';/issued -'2020';");
	check("{'keyword':{'en':['a','b','c','c']}}", "{'keyword':{'en':['d','c','a']}}",
	      "/keyword/en -'b' -'c' +'d';");
	check("{'distribution':[{'id':'1','format':'CSV'},{'id':'2'},{'id':'3'}]}",
	      "{'distribution':[{'id':'3'},{'id':'1','format':'PDF'}]}",
	      "/distribution -{'id':'2'};/distribution/1/format -'CSV' +'PDF';");
	check("{'contact':[{'email':'a@example.org'}]}", "{'contact':[{'email':'b@example.org'}]}",
	      "/contact/0/email -'a@example.org' +'b@example.org';");
	check("{'spatial':[{'bbox':[1,2,3,4]}]}", "{'spatial':[{'bbox':[2,1,3,4]}]}",
	      "/spatial/0/bbox -[1,2,3,4] +[2,1,3,4];");
	check("{'extra':{'a':{'b':1},'c':[]}}", "{'extra':{'a':'x','d':null}}",
	      "/extra/a -{'b':1} +'x';/extra/c -[];/extra/d +null;");
	check("{'version':'1','original':{'/distribution/0/issued':'x','/issued':'y'}}",
	      "{'version':'2','original':{'/distribution/1/issued':'x','/issued':'z'}}",
	      "/version -'1' +'2';/original//issued -'y' +'z';");
	check("{'theme':['a','b'],'version':'1  0'}", "{'theme':['b','a'],'version':'1 0'}", "");
	check("{'page':['a','b'],'original':{'/page/0':'a'}}",
	      "{'page':['b','a'],'original':{'/page/0':'a'}}", "/page -['a','b'] +['b','a'];");
}

/* A value from a small vocabulary.  With a chance of 1 in 12, noise replaces a choice, so two
 * values from the same seed are similar; it also rotates lists. */
static struct catalog_value *generate(unsigned seed, unsigned *noise, unsigned depth)
{
	static const char *const keys[] = {"title", "extra",    "original", "distribution",   "id",
					   "@list", "position", "/id",      "/distribution/0"};
	static const char *const texts[] = {"", "a", "a ", "b", "a, b", "b, a"};
	struct catalog_value *value;
	unsigned kind, count, turn = (unsigned)rand_r(noise);

	if (depth > 0 && rand_r(noise) % 12 == 0)
		seed = (unsigned)rand_r(noise);
	seed = seed * 2654435761U + depth;
	kind = depth == 0 ? 4 : (unsigned)rand_r(&seed) % (depth < 4 ? 7 : 3);
	count = (unsigned)rand_r(&seed) % 4;
	kind = kind > 4 ? 3 : kind;
	if (kind == 0)
		return catalog_value_new_int(count);
	if (kind < 3)
		return catalog_value_new_string(texts[rand_r(&seed) % 6]);
	value = kind == 3 ? catalog_value_new_list() : catalog_value_new_map();
	for (unsigned i = 0; i < count; i++) {
		unsigned child_seed = seed + 7919 * (kind == 3 ? (i + turn) % count : i);
		const char *key = keys[rand_r(&child_seed) % 9];
		struct catalog_value *child = generate(child_seed, noise, depth + 1);

		assert_int_equal(kind == 3 ? catalog_value_append(value, child)
					   : catalog_value_set(value, key, child),
				 0);
	}
	return value;
}

static void test_empty_exactly_if_equivalent(void **state)
{
	unsigned noise = SEED, equivalent = 0, different = 0;

	(void)state;
	print_message("seed %u\n", SEED);
	for (unsigned i = 0; i < 5000; i++) {
		struct catalog_value *a = generate(i, &noise, 0), *b = generate(i, &noise, 0);
		struct catalog_buffer x = {0}, y = {0}, out = {0};
		bool is_same;

		assert_int_equal(catalog_value_encode(a, &x) | catalog_value_encode(b, &y), 0);
		assert_int_equal(catalog_equivalent_listing(catalog_buffer_span(&x),
							    catalog_buffer_span(&y), &is_same),
				 0);
		assert_int_equal(editor_diff(a, b, describe, &out), 0);
		assert_int_equal(out.len == 0, is_same);
		equivalent += is_same && !catalog_value_equal(a, b);
		different += !is_same;
		catalog_buffer_close(&x);
		catalog_buffer_close(&y);
		catalog_buffer_close(&out);
		catalog_value_free(a);
		catalog_value_free(b);
	}
	assert_in_range(equivalent, 100, 10000);
	assert_in_range(different, 100, 10000);
}

/* Write each text with its marked ranges in brackets, or without those ranges. */
static void apply_marks(const char *a, const char *b, bool keeps, struct catalog_buffer ret[2])
{
	const struct catalog_span texts[] = {{(const uint8_t *)a, strlen(a)},
					     {(const uint8_t *)b, strlen(b)}};
	struct editor_marks marks[2];
	int r = editor_marks_find(texts, marks);

	for (size_t side = 0; side < 2; side++) {
		const char *text = side == 0 ? a : b;
		size_t at = 0;

		ret[side].len = 0;
		for (size_t i = 0; i < marks[side].count; i++) {
			size_t begin = marks[side].ranges[i].begin, end = marks[side].ranges[i].end;

			assert_true((i == 0 || at < begin) && begin < end &&
				    end <= texts[side].len);
			r |= catalog_utf8_check(text + begin, end - begin);
			r |= catalog_buffer_append(&ret[side], text + at, begin - at);
			if (keeps)
				r |= catalog_buffer_print(&ret[side], "[%.*s]", (int)(end - begin),
							  text + begin);
			at = end;
		}
		r |= catalog_buffer_print(&ret[side], "%s%c", text + at, '\0');
	}
	assert_int_equal(r, 0);
}

static void test_marks(void **state)
{
	static const char *const words[] = {"a ", "bc ", "é", "水", ".", " ", "\n"};
	struct catalog_buffer out[2] = {0}, texts[2] = {0};
	unsigned seed = SEED;

	(void)state;
	apply_marks("Rain in 2020 by county, in mm.", "Rain in 2021 by county, now in mm.", true,
		    out);
	assert_string_equal((char *)out[0].bytes, "Rain in [2020 ]by county, in mm.");
	assert_string_equal((char *)out[1].bytes, "Rain in [2021 ]by county, [now ]in mm.");
	apply_marks("每日雨量", "每月雨量", true, out);
	assert_string_equal((char *)out[1].bytes, "每[月]雨量");
	for (unsigned i = 0; i < 500; i++) {
		for (size_t side = 0; side < 2; side++) {
			texts[side].len = 0;
			for (int n = rand_r(&seed) % (i % 10 == 0 ? 600 : 12); n > 0; n--)
				assert_int_equal(catalog_buffer_print(&texts[side], "%s",
								      words[rand_r(&seed) % 7]),
						 0);
			assert_int_equal(catalog_buffer_append(&texts[side], "", 1), 0);
		}
		apply_marks((char *)texts[0].bytes, (char *)texts[1].bytes, false, out);
		assert_string_equal((char *)out[0].bytes, (char *)out[1].bytes);
	}
	for (size_t side = 0; side < 2; side++) {
		catalog_buffer_close(&out[side]);
		catalog_buffer_close(&texts[side]);
	}
}

TEST_MAIN("editor diff", cmocka_unit_test(test_examples),
	  cmocka_unit_test(test_empty_exactly_if_equivalent), cmocka_unit_test(test_marks))
