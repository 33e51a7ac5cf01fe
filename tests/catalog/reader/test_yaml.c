/* YAML as researchers have it: data packages, CITATION.cff, lists kept by hand. */
#include "tests/catalog/reading.h"

#include <stdlib.h>

#define CITATION                                                                                   \
	"cff-version: 1.2.0\nmessage: Cite it\ntitle: Lakes\nauthors:\n  - family-names: Vries\n"  \
	"    given-names: Ann\n    name-particle: de\n    orcid: https://orcid.org/0000\n"         \
	"  - name: Lake Institute\ndoi: 10.5281/zenodo.1\ndate-released: 2021-03-14\n"

/* A text without what JSON writes otherwise than YAML. */
static void write_word(char word[24], unsigned *seed)
{
	static const char *const parts[] = {"a",    "b: ", "# ",   "- ",   "é", "水",
					    "\\\"", "\\n", "1.10", "null", "{", "&x",
					    "*",    "'",   "%",    "@",    "|"};
	size_t used = 0;

	word[0] = '\0';
	for (int i = 0; i < 4; i++) {
		*seed = *seed * 1103515245u + 12345u;
		used += (size_t)snprintf(word + used, 24 - used, "%s",
					 parts[(*seed >> 16) % (sizeof parts / sizeof *parts)]);
	}
}

/* JSON is YAML, and says the same as either. */
static void test_json_says_the_same_as_yaml(void **state)
{
	unsigned seed = 20261221;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 300; round++) {
		struct reading as_json, as_yaml;
		char title[24], word[24], text[400];

		write_word(title, &seed);
		write_word(word, &seed);
		snprintf(text, sizeof text,
			 "{\"dataset\": [{\"identifier\": \"d%d\", \"title\": \"T %s\",\n"
			 "\"keyword\": [\"k %s\", \"%s\"], \"colour\": {\"%s\": [%d, -0.5, true, "
			 "null, []]}}]}",
			 round, title, word, title, word, round);
		reading_of_bytes(text, strlen(text), CATALOG_READER_DATAJSON, &as_json);
		reading_of_bytes(text, strlen(text), CATALOG_READER_YAML, &as_yaml);
		assert_int_equal(as_json.accepted, 1);
		if (!catalog_value_equal(as_json.listings, as_yaml.listings))
			fail_msg("%s: %s", text, as_yaml.error.text);
		reading_close(&as_json);
		reading_close(&as_yaml);
	}
}

static void assert_same(const char *yaml, const char *json)
{
	struct reading as_json, as_yaml;

	reading_of_bytes(json, strlen(json), CATALOG_READER_DATAJSON, &as_json);
	reading_of_bytes(yaml, strlen(yaml), CATALOG_READER_YAML, &as_yaml);
	assert_int_equal(as_json.accepted, 1);
	if (!catalog_value_equal(as_json.listings, as_yaml.listings))
		fail_msg("%s: %s", yaml, as_yaml.error.text);
	reading_close(&as_json);
	reading_close(&as_yaml);
}

/* A map's own keys win wherever its merge key is, and then the earlier merged map. */
static void test_aliases_say_the_same_as_their_values(void **state)
{
	unsigned seed = 20261229;

	(void)state;
	printf("seed %u\n", seed);
	for (int round = 0; round < 200; round++) {
		char one[24], two[24], yaml[700], json[700];
		bool is_first, is_swapped;

		write_word(one, &seed);
		write_word(two, &seed);
		is_first = (seed >> 20 & 1) != 0;
		is_swapped = (seed >> 21 & 1) != 0;
		snprintf(yaml, sizeof yaml,
			 "dataset:\n- identifier: d\n  title: &t \"T%s\"\n"
			 "  a: &a\n    &k x: *t\n    y: &n %d\n"
			 "  b: &b {x: \"b%s\", y: 0, z: &l [*n, *t]}\n"
			 "  c: &c\n%s    <<: [%s]\n%s  d: {<<: *c, *k : *l}\n",
			 one, round, two, is_first ? "    y: own\n" : "",
			 is_swapped ? "*b, *a" : "*a, *b", is_first ? "" : "    y: own\n");
		snprintf(json, sizeof json,
			 "{\"dataset\": [{\"identifier\": \"d\", \"title\": \"T%s\","
			 "\"a\": {\"x\": \"T%s\", \"y\": %d},"
			 "\"b\": {\"x\": \"b%s\", \"y\": 0, \"z\": [%d, \"T%s\"]},"
			 "\"c\": {\"x\": \"%s%s\", \"y\": \"own\", \"z\": [%d, \"T%s\"]},"
			 "\"d\": {\"x\": [%d, \"T%s\"], \"y\": \"own\", \"z\": [%d, \"T%s\"]}}]}",
			 one, one, round, two, round, one, is_swapped ? "b" : "T",
			 is_swapped ? two : one, round, one, round, one, round, one);
		assert_same(yaml, json);
	}
}

static void assert_refused(const char *yaml, const char *reason)
{
	struct reading reading;

	reading_of_bytes(yaml, strlen(yaml), CATALOG_READER_YAML, &reading);
	assert_int_equal(reading.accepted, 0);
	if (strstr(reading.error.text, reason) == NULL)
		fail_msg("%s: %s", yaml, reading.error.text);
	reading_close(&reading);
}

static void test_bad_aliases_are_refused(void **state)
{
	char text[2000] = "title: Lakes\na0: &a0 [lake, lake]\n";

	(void)state;
	for (int i = 1; i < 40; i++)
		snprintf(text + strlen(text), sizeof text - strlen(text),
			 "a%d: &a%d [*a%d, *a%d, *a%d]\n", i, i, i - 1, i - 1, i - 1);
	assert_refused(text, "too much");
	*strstr(text, "a11:") = '\0'; /* about 1 MiB */
	assert_refused(text, "too much");
	assert_refused("title: &a x\nloop: &a [*a]\n", "line 2: the YAML alias");
	assert_refused("title: &a x\n---\ntitle: *a\nb: c\n", "line 3: the YAML alias");
	assert_refused("title: &a x\nb: {<<: *a}\n", "needs a map");
	assert_refused("title: x\na: &a {b: c}\nd: {e: f, <<: *a, <<: *a}\n", "duplicate merge");
	assert_refused("title: x\nid: a\nid: b\n", "line 3: duplicate key \"id\"");
	assert_refused("id: a\ntitle: x\n\ntitle: y\nid: b\n", "duplicate key \"title\"");
	assert_refused("title: x\na: {b: 1, c: 2, c: 3}\n", "duplicate key \"c\"");
	assert_refused("title: x\na: &a [b]\n*a : c\n", "must be a string");
}

#define CONTRACT(id, version, status)                                                              \
	"apiVersion: v3.1.0\nkind: DataContract\nid: " id "\nname: Boats\nversion: " version       \
	"\nstatus: " status "\n"

static void test_a_syntax_error_is_not_the_text_of_a_page(void **state)
{
	(void)state;
	assert_refused("title: A\n---\n\tid: b\n", "invalid YAML");
	assert_refused("---\ntitle: A\nid: a\n---\ntitle: B: C\n", "line 5: invalid YAML");
	assert_refused("---\n- title: A\n---\n- title: 'B\n", "invalid YAML");
	assert_refused("---\n" CONTRACT("a", "1", "active") "---\n@\n", "line 9: invalid YAML");
}

static void test_empty_documents_and_directives_are_skipped(void **state)
{
	static const char *const texts[] = {
		"%YAML 1.2\n---\n" CONTRACT("a", "1", "active") "...\n---\n" CONTRACT("b", "1",
										      "active"),
		"---\n# Boats\n---\n" CONTRACT("a", "1", "active") "---\n---\n" CONTRACT(
			"b", "1", "active") "---\n",
		"%YAML 1.2\n---\nid: a\ntitle: Lakes\n...\n---\n---\nid: b\ntitle: Wells\n"};
	struct reading reading;

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		reading_of(texts[i], &reading);
		assert_string_equal(reading.ids, "a b ");
		assert_int_equal(reading.rejected, 0);
		reading_close(&reading);
	}
}

static void test_the_highest_active_version_wins_in_any_order(void **state)
{
	static const char *const ascending[] = {CONTRACT("a", "99", "deprecated"),
						CONTRACT("a", "1.9", "active"),
						CONTRACT("a", "1.9.1", "production"),
						CONTRACT("a", "1.10.0-rc.2", "active"),
						CONTRACT("a", "1.10.0-rc.10", "active"),
						CONTRACT("a", "v1.10", "Active"),
						CONTRACT("a", "10", "active")};
	struct reading reading;
	char text[1000];

	(void)state;
	for (size_t i = 0; i < 2 * (sizeof ascending / sizeof *ascending - 1); i++) {
		char version[40];

		snprintf(text, sizeof text, "%s---\n%s---\n" CONTRACT("a", "100", "retired"),
			 ascending[i / 2 + i % 2], ascending[i / 2 + 1 - i % 2]);
		reading_of(text, &reading);
		assert_string_equal(reading.ids, "a ");
		assert_int_equal(reading.rejected, 0);
		snprintf(version, sizeof version, "version: %s\n",
			 catalog_value_text(catalog_value_get(catalog_value_first(reading.listings),
							      "version")));
		assert_non_null(strstr(ascending[i / 2 + 1], version));
		reading_close(&reading);
	}
}

TEST_MAIN("catalog/reader_yaml", cmocka_unit_test(test_json_says_the_same_as_yaml),
	  cmocka_unit_test(test_aliases_say_the_same_as_their_values),
	  cmocka_unit_test(test_bad_aliases_are_refused),
	  cmocka_unit_test(test_a_syntax_error_is_not_the_text_of_a_page),
	  cmocka_unit_test(test_empty_documents_and_directives_are_skipped),
	  cmocka_unit_test(test_the_highest_active_version_wins_in_any_order))
