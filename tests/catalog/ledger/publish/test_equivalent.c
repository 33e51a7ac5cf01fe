#include "tests/test.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/ledger/publish/equivalent.h"
#include "catalog/base/value.h"

static void encode(const char *json, struct catalog_buffer *out)
{
	struct catalog_value *value = NULL;

	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, strlen(json)},
				  &value, NULL),
		0);
	assert_int_equal(catalog_value_encode(value, out), 0);
	catalog_value_free(value);
}

static bool are_same(const char *a, const char *b)
{
	struct catalog_buffer x = {0}, y = {0};
	bool same = false, back = false;

	encode(a, &x);
	encode(b, &y);
	assert_int_equal(
		catalog_equivalent_listing(catalog_buffer_span(&x), catalog_buffer_span(&y), &same),
		0);
	assert_int_equal(
		catalog_equivalent_listing(catalog_buffer_span(&y), catalog_buffer_span(&x), &back),
		0);
	assert_int_equal(same, back);
	catalog_buffer_close(&x);
	catalog_buffer_close(&y);
	return same;
}

static void test_sets_have_no_order(void **state)
{
	(void)state;
	assert_true(are_same("{\"keyword\": {\"en\": [\"rice\", \"maize\"]}, \"theme\": [1, 2]}",
			     "{\"keyword\": {\"en\": [\"maize\", \"rice\"]}, \"theme\": [1, 2]}"));
	assert_true(are_same("{\"distribution\": [{\"accessURL\": \"http://a\", \"language\": "
			     "[\"fr\", \"en\"]}, {\"accessURL\": \"http://b\"}]}",
			     "{\"distribution\": [{\"accessURL\": \"http://b\"}, {\"accessURL\": "
			     "\"http://a\", \"language\": [\"en\", \"fr\"]}]}"));
	assert_true(are_same("{\"extra\": {\"http://p\": [{\"@id\": \"http://a\"}, \"b\"]}}",
			     "{\"extra\": {\"http://p\": [\"b\", {\"@id\": \"http://a\"}]}}"));
}

static void test_what_differs_is_not_the_same(void **state)
{
	(void)state;
	assert_false(are_same("{\"keyword\": {\"en\": [\"rice\"]}}",
			      "{\"keyword\": {\"en\": [\"rice\", \"maize\"]}}"));
	assert_false(are_same("{\"keyword\": {\"en\": [\"a\"], \"fr\": [\"b\"]}}",
			      "{\"keyword\": {\"en\": [\"b\"], \"fr\": [\"a\"]}}"));
	assert_false(are_same("{\"distribution\": [{\"title\": \"a\", \"format\": \"x\"}, "
			      "{\"title\": \"b\", \"format\": \"y\"}]}",
			      "{\"distribution\": [{\"title\": \"a\", \"format\": \"y\"}, "
			      "{\"title\": \"b\", \"format\": \"x\"}]}"));
	assert_false(are_same("{\"theme\": [\"ab\", \"c\"]}", "{\"theme\": [\"a\", \"bc\"]}"));
	assert_false(are_same("{\"theme\": [\"a\"]}", "{\"theme\": [\"a\", \"a\"]}"));
	assert_false(are_same("{\"issued\": \"2020\"}", "{\"modified\": \"2020\"}"));
}

static void test_coordinates_and_lists_of_json_ld_have_an_order(void **state)
{
	(void)state;
	assert_false(are_same("{\"spatial\": [{\"bbox\": [1, 2, 3, 4]}]}",
			      "{\"spatial\": [{\"bbox\": [2, 1, 3, 4]}]}"));
	assert_false(are_same("{\"extra\": {\"line\": [[1.5, 2], [3, 4]]}}",
			      "{\"extra\": {\"line\": [[3, 4], [1.5, 2]]}}"));
	assert_false(are_same("{\"extra\": {\"p\": {\"@list\": [\"a\", \"b\"]}}}",
			      "{\"extra\": {\"p\": {\"@list\": [\"b\", \"a\"]}}}"));
}

static void test_what_was_repaired_moves_with_its_element(void **state)
{
	(void)state;
	assert_true(are_same("{\"distribution\": [{\"issued\": \"2020\"}, {\"title\": \"b\"}], "
			     "\"original\": {\"/distribution/0/issued\": \"in 2020\"}}",
			     "{\"distribution\": [{\"title\": \"b\"}, {\"issued\": \"2020\"}], "
			     "\"original\": {\"/distribution/1/issued\": \"in 2020\"}}"));
	assert_true(are_same("{\"original\": {\"/keyword\": \"rice, maize\"}}",
			     "{\"original\": {\"/keyword\": \"maize,rice\"}}"));
	assert_false(are_same("{\"original\": {\"/issued\": \"n/a\"}}",
			      "{\"original\": {\"/issued\": \"unknown\"}}"));
	assert_false(are_same("{\"original\": {\"/issued\": \"n/a\"}}", "{}"));
}

static void test_which_of_several_values_came_first_says_nothing(void **state)
{
	(void)state;
	assert_true(are_same("{\"contact\": [{\"name\": \"A\"}, {\"name\": \"C\"}], \"original\": "
			     "{\"/contact/0/name\": [\"A\", \"B\"]}}",
			     "{\"contact\": [{\"name\": \"C\"}, {\"name\": \"B\"}], \"original\": "
			     "{\"/contact/1/name\": [\"B\", \"A\"]}}"));
	assert_false(are_same("{\"issued\": \"2020\", \"original\": {\"/issued\": [\"2020\", "
			      "\"2021\"]}}",
			      "{\"issued\": \"2022\", \"original\": {\"/issued\": [\"2022\", "
			      "\"2021\"]}}"));
	/* Of lists all values are there. */
	assert_false(are_same("{\"keyword\": {\"en\": [\"a\"]}, \"original\": {\"/keyword\": "
			      "[\"a\", \"-\"]}}",
			      "{\"keyword\": {\"en\": [\"b\"]}, \"original\": {\"/keyword\": "
			      "[\"a\", \"-\"]}}"));
}

/* What exporters write in another way from one day to the next. */
static void test_another_spelling_is_no_change(void **state)
{
	static const char *const same[][2] = {
		{"Rice  yield\\r\\nby county ", " Rice yield \\nby\\u00a0county"},
		{"E\\u0301conomie", "\\u00c9conomie"},
		{"2024-05-01T12:00:00Z", "2024-05-01T14:00:00.000+02:00"},
		{"2024-01-01T00:30:00.50+05:45", "2023-12-31T18:45:00.5Z"},
		{"2024-05-01T12:00Z", "2024-05-01T12:00:00+0000"},
		{"2024-05-01", "2024-05-01T00:00:00"},
		{"https://data.example.org", "HTTPS://Data.Example.ORG:443/"},
		{"http://a@x.example:80/%7ea%c3%a9?b#c", "http://a@X.example/~a%C3%A9?b#c"},
		{"https://x.example/\\u00e9", "https://x.example/%C3%A9"},
	};
	static const char *const others[][2] = {
		{"Rice yield", "Riceyield"},
		{"One\\n\\ntwo", "One\\ntwo"},
		{"rice", "Rice"},
		{"2024-05-01T12:00:00", "2024-05-01T12:00:00Z"},
		{"2024-05-01T12:00:00Z", "2024-05-01T12:00:00+02:00"},
		{"https://x.example/A", "https://x.example/a"},
		{"https://x.example:8443/", "https://x.example/"},
		{"http://x.example/", "https://x.example/"},
		{"http://A@x.example/", "http://a@x.example/"},
		{"https://x.example/a%2Fb", "https://x.example/a/b"},
	};
	char a[200], b[200];

	(void)state;
	for (size_t i = 0; i < sizeof same / sizeof *same; i++) {
		snprintf(a, sizeof a, "{\"p\": \"%s\"}", same[i][0]);
		snprintf(b, sizeof b, "{\"p\": \"%s\"}", same[i][1]);
		if (!are_same(a, b))
			fail_msg("%s is no other than %s", a, b);
	}
	for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
		snprintf(a, sizeof a, "{\"p\": \"%s\"}", others[i][0]);
		snprintf(b, sizeof b, "{\"p\": \"%s\"}", others[i][1]);
		if (are_same(a, b))
			fail_msg("%s is another than %s", a, b);
	}
	/* What was repaired to what the other said at once; what was empty. */
	assert_true(are_same("{\"modified\": \"2024-05-01T12:00:00+00:00\", \"original\": "
			     "{\"/modified\": \"2024-05-01T12:00:00+0000\", \"/license\": \"\"}}",
			     "{\"modified\": \"2024-05-01T12:00:00Z\"}"));
}

static void test_what_a_portal_counts_is_no_change(void **state)
{
	(void)state;
	assert_true(
		are_same("{\"distribution\": [{\"title\": \"a\", \"extra\": {\"position\": 0}}, "
			 "{\"title\": \"b\", \"extra\": {\"position\": 1}}]}",
			 "{\"distribution\": [{\"title\": \"b\", \"extra\": {\"position\": 0}}, "
			 "{\"title\": \"a\", \"extra\": {\"position\": 1}}]}"));
	assert_true(are_same("{\"extra\": {\"metrics\": {\"views\": 1}, \"a\": \"b\"}}",
			     "{\"extra\": {\"a\": \"b\", \"revision_id\": \"c\", \"d\": []}}"));
	assert_true(are_same("{\"extra\": {\"metas\": {\"records_count\": 1}}}",
			     "{\"extra\": {\"metas\": {\"records_count\": 2}}}"));
	assert_false(are_same("{\"contact\": [{\"extra\": {\"position\": \"Head\"}}]}",
			      "{\"contact\": [{\"extra\": {\"position\": \"Deputy\"}}]}"));
}

/* Shuffling lists changes nothing, changing a text does: on random trees. */
static uint32_t next(uint32_t *seed)
{
	*seed = *seed * 1664525u + 1013904223u;
	return *seed >> 8;
}

static void test_any_order_of_many_is_the_same(void **state)
{
	uint32_t seed = 7;

	(void)state;
	for (int round = 0; round < 50; round++) {
		char a[4000] = "{\"theme\": [", b[4000] = "{\"theme\": [";
		unsigned order[40], count = 2 + next(&seed) % 38;

		for (unsigned i = 0; i < count; i++)
			order[i] = i;
		for (unsigned i = count - 1; i > 0; i--) {
			unsigned k = next(&seed) % (i + 1), was = order[i];

			order[i] = order[k];
			order[k] = was;
		}
		for (unsigned i = 0; i < count; i++) {
			size_t at = strlen(a), bt = strlen(b);

			snprintf(a + at, sizeof a - at, "%s{\"t\": \"%u\"}", i > 0 ? ", " : "",
				 i * 37 % 11);
			snprintf(b + bt, sizeof b - bt, "%s{\"t\": \"%u\"}", i > 0 ? ", " : "",
				 order[i] * 37 % 11);
		}
		snprintf(a + strlen(a), sizeof a - strlen(a), "]}");
		snprintf(b + strlen(b), sizeof b - strlen(b), "]}");
		if (!are_same(a, b))
			fail_msg("round %d from seed 7: %s and %s", round, a, b);
		b[strlen(b) - 5] = 'x';
		assert_false(are_same(a, b));
	}
}

static void test_bytes_that_are_no_listing_are_compared_as_they_are(void **state)
{
	const struct catalog_span bad = {(const uint8_t *)"\xc1", 1},
				  worse = {(const uint8_t *)"", 0},
				  list = {(const uint8_t *)"\x91\x01", 2};
	bool same = false;

	(void)state;
	assert_int_equal(catalog_equivalent_listing(bad, bad, &same), 0);
	assert_true(same);
	assert_int_equal(catalog_equivalent_listing(bad, worse, &same), 0);
	assert_false(same);
	assert_int_equal(catalog_equivalent_listing(list, bad, &same), 0);
	assert_false(same);
}

static void test_notations(void **state)
{
	static const struct {
		const char *value, *key, *was;
		enum catalog_equivalence expected;
	} cases[] = {
		{"\"2021-06-25\"", "issued", "25.6.2021", CATALOG_EQUIVALENT_RENOTATED},
		{"\"2021-06-07\"", "issued", "6/7/21", CATALOG_EQUIVALENT_RENOTATED},
		{"\"2021-06-07\"", "issued", "7 June 2021", CATALOG_EQUIVALENT_RENOTATED},
		{"\"2021-06-07\"", "issued", "2564-06-07", CATALOG_EQUIVALENT_RENOTATED},
		{"\"2021-06-07\"", "issued", "2021-06-07", CATALOG_EQUIVALENT_FULLY},
		{"\"2021-06-07\"", "issued", "8 June 2021", CATALOG_EQUIVALENT_NOT},
		{"\"2021-06-07\"", "issued", "7 June 2021, says Ana", CATALOG_EQUIVALENT_NOT},
		{"\"2021\"", "issued", "Q3 2021", CATALOG_EQUIVALENT_NOT},
		{"[{\"start\": \"2021-06-25\", \"end\": \"2021-06-25\"}]", "temporal", "25/6/2021",
		 CATALOG_EQUIVALENT_RENOTATED},
		{"[{\"start\": \"2021-06-25\"}]", "temporal", "25/6/2021", CATALOG_EQUIVALENT_NOT},
		{"4200000", "byteSize", "4.200.000", CATALOG_EQUIVALENT_RENOTATED},
		{"4200000", "byteSize", "4,2 MB", CATALOG_EQUIVALENT_RENOTATED},
		{"4200000", "byteSize", "4,3 MB", CATALOG_EQUIVALENT_NOT},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct catalog_buffer plain = {0}, repaired = {0};
		enum catalog_equivalence found;
		char json[200];

		(void)snprintf(json, sizeof json, "{\"%s\": %s}", cases[i].key, cases[i].value);
		encode(json, &plain);
		(void)snprintf(json, sizeof json, "{\"%s\": %s, \"original\": {\"/%s\": \"%s\"}}",
			       cases[i].key, cases[i].value, cases[i].key, cases[i].was);
		encode(json, &repaired);
		assert_int_equal(catalog_equivalent_compare(catalog_buffer_span(&plain),
							    catalog_buffer_span(&repaired), &found),
				 0);
		if (found != cases[i].expected)
			fail_msg("%s gives %d", json, found);
		catalog_buffer_close(&plain);
		catalog_buffer_close(&repaired);
	}
}

static void test_the_correction_of_an_invalid_listing_is_a_change(void **state)
{
#define CHOSEN(value)                                                                              \
	"{\"title\": {\"en\": \"Rice\"}, \"version\": " value                                      \
	", \"original\": {\"/version\": [\"1\", \"2\"]}}"
	(void)state;
	assert_true(are_same(CHOSEN("\"1\""), CHOSEN("\"2\"")));
	assert_false(are_same(CHOSEN("1"), CHOSEN("\"1\"")));
#undef CHOSEN
}

TEST_MAIN("catalog/same", cmocka_unit_test(test_notations),
	  cmocka_unit_test(test_the_correction_of_an_invalid_listing_is_a_change),
	  cmocka_unit_test(test_sets_have_no_order),
	  cmocka_unit_test(test_what_differs_is_not_the_same),
	  cmocka_unit_test(test_coordinates_and_lists_of_json_ld_have_an_order),
	  cmocka_unit_test(test_what_was_repaired_moves_with_its_element),
	  cmocka_unit_test(test_which_of_several_values_came_first_says_nothing),
	  cmocka_unit_test(test_another_spelling_is_no_change),
	  cmocka_unit_test(test_what_a_portal_counts_is_no_change),
	  cmocka_unit_test(test_any_order_of_many_is_the_same),
	  cmocka_unit_test(test_bytes_that_are_no_listing_are_compared_as_they_are))
