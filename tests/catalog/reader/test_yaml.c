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

TEST_MAIN("catalog/reader_yaml", cmocka_unit_test(test_json_says_the_same_as_yaml))
