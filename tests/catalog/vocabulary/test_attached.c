/* Names and URLs of attached files, and the terms under which they are served. */
#include "tests/test.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/terms.h"

#define SEED   92
#define INBOX  "https://inbox.example.org/hosted/wells"
#define DIGEST "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
#define ACCESS "'accessRights':'http://publications.europa.eu/resource/authority/access-right/"
#define CC_BY  "'license':'https://creativecommons.org/licenses/by/4.0/',"
#define SUM    "'checksum':{'algorithm':'SHA-256','value':'" DIGEST "'}"
#define FILE_A "{'downloadURL':'@a.csv','byteSize':4," SUM "}"
#define ONLY_A "'distribution':[" FILE_A "]"
#define SHUT_A "{'downloadURL':'@a.csv','extra':{'accessRights':'restricted'}," SUM "}"

/* Read the members of a JSON object with single quotation marks.  "@" is the URL of the files of
 * the listing "wells". */
static struct catalog_value *parse(const char *text)
{
	char json[2000] = "{", url[CATALOG_URL_BYTES_MAX];
	struct catalog_value *value;
	size_t len = 1;

	assert_int_equal(catalog_attached_url(INBOX, "wells", "", url), 0);
	for (; *text != '\0'; text++) {
		assert_true(len + strlen(url) + 1 < sizeof json);
		if (*text == '@')
			len += (size_t)snprintf(json + len, sizeof json - len, "%s", url);
		else
			json[len++] = (char)(*text == '\'' ? '"' : *text);
	}
	json[len++] = '}';
	assert_int_equal(
		catalog_json_read((struct catalog_span){(const uint8_t *)json, len}, &value, NULL),
		0);
	return value;
}

static void test_names(void **state)
{
	static const struct {
		const char *given, *name;
		int result;
	} cases[] = {
		{"C:\\data\\Wells (2026).csv", "Wells-2026.csv", 0},
		{"../../etc/passwd", "passwd", 0},
		{"..", "data", 0},
		{"", "data", 0},
		{"(?).csv", "data.csv", 0},
		{"a (1).csv ", "a-1.csv", 0},
		{"水井 2026.tar.gz", "水井-2026.tar.gz", 0},
		{"a\"\r\nb\xff;c.csv", "a-b-c.csv", 0},
		{"html.csv", "html.csv", 0},
		{"page.HTML", "page.HTML", -EPERM},
		{"map.svg. ", "map.svg", -EPERM},
		{"rows.csv.exe", "rows.csv.exe", -EPERM},
	};
	char name[CATALOG_ATTACHED_NAME_BYTES], given[400];

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		assert_int_equal(catalog_attached_name(cases[i].given, name), cases[i].result);
		assert_string_equal(name, cases[i].name);
	}
	(void)snprintf(given, sizeof given, "a%c%c%cvsc.exe", 0xe2, 0x80, 0xae); /* U+202E */
	assert_int_equal(catalog_attached_name(given, name), -EPERM);
	assert_string_equal(name, "a-vsc.exe");
	(void)snprintf(given, sizeof given, "%0300d.xlsx", 0);
	assert_int_equal(catalog_attached_name(given, name), 0);
	assert_int_equal(strlen(name), sizeof name - 1);
	assert_string_equal(strchr(name, '.'), ".xlsx");
}

/* Any text gives a stable name, which its URL gives back. */
static void test_random_names(void **state)
{
	static const char *const pieces[] = {".",        ".",   "-",   " ",    "a",
					     "7",        "_",   "%2F", "%",    "é",
					     "水",       "?",   "#",   "\xff", "\x01",
					     "\xc2\xa0", "csv", "exe", ".gz",  "0123456789abcdef"};
	unsigned seed = SEED;

	(void)state;
	print_message("seed %u\n", seed);
	for (int round = 0; round < 30000; round++) {
		char given[2600] = "", name[CATALOG_ATTACHED_NAME_BYTES], again[sizeof name];
		char url[CATALOG_URL_BYTES_MAX], key[CATALOG_HASH_HEX_BYTES];
		struct catalog_attached file;
		size_t len = 0;
		int r;

		for (int n = rand_r(&seed) % (round % 2 == 0 ? 8 : 150); n > 0; n--)
			len += (size_t)snprintf(given + len, sizeof given - len, "%s",
						pieces[(size_t)rand_r(&seed) % COUNT(pieces)]);
		r = catalog_attached_name(given, name);
		assert_int_equal(catalog_attached_name(name, again), r);
		assert_string_equal(again, name);
		assert_true(catalog_utf8_is_text(name, strlen(name), false));
		assert_int_equal(catalog_attached_url(INBOX "/", "wells", name, url), 0);
		assert_int_equal(catalog_url_check(url), 0);
		assert_true(catalog_attached_parse(url, &file));
		catalog_attached_key("wells", key);
		assert_string_equal(file.key, key);
		assert_string_equal(file.name, name);
	}
}

static void test_other_paths(void **state)
{
	static const char *const ends[] = {"",           "/",      "/..",     "/a.csv/", "/a/b",
					   "/x%2Fa",     "/x%5ca", "/a%00",   "/a;b",    "/a?b",
					   "/a.csv#top", "/a%20b", "/%2e%2e", "0/a",     "/a%"};
	struct catalog_attached file;
	char path[200];

	(void)state;
	assert_true(catalog_attached_parse("/files/" DIGEST "/%61.csv", &file));
	assert_string_equal(file.name, "a.csv");
	assert_false(catalog_attached_parse(NULL, &file));
	assert_false(catalog_attached_parse("/filez/" DIGEST "/a.csv", &file));
	for (size_t i = 0; i < COUNT(ends); i++) {
		(void)snprintf(path, sizeof path, "/files/" DIGEST "%s", ends[i]);
		if (catalog_attached_parse(path, &file))
			fail_msg("accepted %s", path);
	}
}

static void test_serving(void **state)
{
	static const struct {
		const char *listing;
		int result;
	} cases[] = {
		{CC_BY ONLY_A, 0},
		{ACCESS "PUBLIC'," ONLY_A, 0},
		{CC_BY "'description':{'en':'Requires registration and a login.'}," ONLY_A, 0},
		{ONLY_A, -EACCES},
		{CC_BY "'accessRights':'Partners only'," ONLY_A, -EACCES},
		{CC_BY ACCESS "RESTRICTED'," ONLY_A, -EACCES},
		{CC_BY ACCESS "NON_PUBLIC'," ONLY_A, -EACCES},
		{ACCESS "RESTRICTED','extra':{'sampleURL':'@a.csv'}," ONLY_A, 0},
		{ACCESS "NON_PUBLIC','extra':{'sampleURL':'@a.csv'}," ONLY_A, -EACCES},
		{ACCESS "RESTRICTED','extra':{'sampleURL':'@b.csv'}," ONLY_A, -EACCES},
		{"'extra':{'sampleURL':'https://x.org/files/" DIGEST "/a.csv'}," ONLY_A, -EACCES},
		{CC_BY "'extra':{'sampleURL':'@a.csv'}", -ENOENT},
		{CC_BY "'extra':{'sampleURL':'@a.csv'},'distribution':[" SHUT_A "]", -EACCES},
		{CC_BY "'distribution':[" FILE_A "," SHUT_A "]", -EACCES},
		{CC_BY "'distribution':[{'downloadURL':'@a.csv'}]", -ENOENT},
		{CC_BY "'distribution':[{'accessURL':'@a.csv'," SUM "}]", -ENOENT},
		{CC_BY "'distribution':[{'downloadURL':'@A.csv'," SUM "},7]", -ENOENT},
	};
	struct catalog_attached file;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *listing = parse(cases[i].listing);

		if (catalog_attached_find("wells", listing, "a.csv", &file) != cases[i].result)
			fail_msg("wrong result for %s", cases[i].listing);
		if (cases[i].result == 0) {
			assert_string_equal(file.sha256, DIGEST);
			assert_int_equal(file.size, 4);
		}
		assert_int_equal(catalog_attached_find("other", listing, "a.csv", &file), -ENOENT);
		catalog_value_free(listing);
	}
}

static void test_refused_type_is_attached_but_not_served(void **state)
{
	struct catalog_value *listing =
		parse(CC_BY "'distribution':[{'downloadURL':'@a.html'," SUM "}]");
	struct catalog_attached file;

	(void)state;
	assert_true(catalog_attached_read(
		"wells", catalog_value_at(catalog_value_get(listing, "distribution"), 0, NULL),
		&file));
	assert_int_equal(file.size, -1);
	assert_int_equal(catalog_attached_find("wells", listing, "a.html", &file), -ENOENT);
	catalog_value_free(listing);
}

static void test_a_sample_is_not_the_data(void **state)
{
	static const struct {
		const char *listing;
		size_t exported;
		bool has_link, is_requestable;
	} cases[] = {
		{CC_BY "'extra':{'sampleURL':'@a.csv'}," ONLY_A, 1, true, false},
		{"'extra':{'sampleURL':'@a.csv'}," ONLY_A, 0, true, true},
		{ACCESS "RESTRICTED','extra':{'sampleURL':'@a.csv'}," ONLY_A, 0, true, true},
		{ACCESS "RESTRICTED','extra':{'sampleURL':'@b.csv'}," ONLY_A, 1, true, true},
		{ACCESS "NON_PUBLIC','extra':{'sampleURL':'@a.csv'}," ONLY_A, 0, false, true},
		{ACCESS "NON_PUBLIC','extra':{'sampleURL':'https://x.org/a'}", 0, true, true},
		{ACCESS "NON_PUBLIC','extra':{'sampleURL':'https://x.org/a','requestsClosed':true}",
		 0, false, false},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *listing = parse(cases[i].listing), *copy;
		struct catalog_value *terms = catalog_terms_statement(listing);
		int r = 0;
		const struct catalog_value *data = catalog_attached_omit_sample(&r, listing, &copy);

		if (r != 0 ||
		    catalog_value_count(catalog_value_get(data, "distribution")) !=
			    cases[i].exported ||
		    (catalog_value_get(terms, "sample") != NULL) != cases[i].has_link ||
		    catalog_value_get_bool(terms, "requestable") != cases[i].is_requestable)
			fail_msg("wrong result for %s", cases[i].listing);
		catalog_value_free(copy);
		catalog_value_free(terms);
		catalog_value_free(listing);
	}
}

TEST_MAIN("attached", cmocka_unit_test(test_names), cmocka_unit_test(test_random_names),
	  cmocka_unit_test(test_other_paths), cmocka_unit_test(test_serving),
	  cmocka_unit_test(test_a_sample_is_not_the_data),
	  cmocka_unit_test(test_refused_type_is_attached_but_not_served))
