/* The effect of a new version on the downloads of an attached file. */
#include "tests/test.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "tools/editor/review/files.h"

#define ID      "wells"
#define OPEN    "\"accessRights\":\"public\",\"license\":\"CC-BY-4.0\","
#define CLOSED  "\"accessRights\":\"restricted\","
#define UNCLEAR "\"accessRights\":\"Partners only\","

struct version {
	const char *terms; /* NULL: the listing does not exist */
	char host, digit;
};

static struct catalog_value *listing_of(struct version version)
{
	char text[1000], key[CATALOG_HASH_HEX_BYTES], sha256[CATALOG_HASH_HEX_BYTES] = "";
	struct catalog_value *listing = NULL;
	int len;

	if (version.terms == NULL)
		return NULL;
	catalog_attached_key(ID, key);
	memset(sha256, version.digit, sizeof sha256 - 1);
	len = snprintf(
		text, sizeof text,
		"{%s\"distribution\":[{\"downloadURL\":\"https://%c.example/files/%s/a.csv\","
		"\"checksum\":{\"algorithm\":\"sha256\",\"value\":\"%s\"}}]}",
		version.terms, version.host, key, sha256);
	assert_int_equal(catalog_json_read((struct catalog_span){(uint8_t *)text, (size_t)len},
					   &listing, NULL),
			 0);
	return listing;
}

static void only_an_added_or_reopened_file_is_needed(void **state)
{
	static const struct {
		struct version old, new;
		enum editor_files_effect effect;
		bool is_needed;
	} cases[] = {
		{{NULL, 0, 0}, {OPEN, 'a', '1'}, EDITOR_FILES_SERVED, true},
		{{NULL, 0, 0}, {UNCLEAR, 'a', '1'}, EDITOR_FILES_UNCLEAR, true},
		{{OPEN, 'a', '1'}, {OPEN, 'a', '1'}, EDITOR_FILES_UNCHANGED, false},
		{{OPEN, 'a', '1'}, {OPEN, 'a', '2'}, EDITOR_FILES_SERVED, true},
		{{OPEN, 'a', '1'}, {OPEN, 'b', '1'}, EDITOR_FILES_MOVED, true},
		{{OPEN, 'a', '1'}, {CLOSED, 'a', '1'}, EDITOR_FILES_CLOSED, false},
		{{OPEN, 'a', '1'}, {UNCLEAR, 'a', '1'}, EDITOR_FILES_UNCLEAR, false},
		{{CLOSED, 'a', '1'}, {CLOSED, 'a', '1'}, EDITOR_FILES_UNCHANGED, false},
		{{CLOSED, 'a', '1'}, {OPEN, 'a', '1'}, EDITOR_FILES_SERVED, true},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *old = listing_of(cases[i].old),
				     *new = listing_of(cases[i].new);
		const struct catalog_value *distribution =
			catalog_value_first(catalog_value_get(new, "distribution"));
		struct catalog_attached file;
		bool is_needed;

		assert_true(catalog_attached_read(ID, distribution, &file));
		if (editor_files_effect(ID, old, new, distribution, &file, &is_needed) !=
			    cases[i].effect ||
		    is_needed != cases[i].is_needed)
			fail_msg("case %zu", i);
		catalog_value_free(old);
		catalog_value_free(new);
	}
}

TEST_MAIN("review files", cmocka_unit_test(only_an_added_or_reopened_file_is_needed))
