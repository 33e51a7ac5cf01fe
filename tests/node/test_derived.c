/* The results of a scan: applying them, reading them and carrying them to a new version. */
#include "tests/test.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/model/listing.h"
#include "catalog/model/scanned.h"
#include "node/source/derived.h"

#define SEED   20261227
#define URL    "https://example.org/a.csv"
#define MD5    "0123456789abcdef0123456789abcdef"
#define SHA    MD5 MD5
#define OTHER  "ffffffffffffffffffffffffffffffff"
#define A      "'downloadURL':'" URL "'"
#define RECORD "'fedcat:scan':{'date':'2026-01-02','size':5,'sha256':'" SHA "',"

static struct catalog_value *columns;
static struct catalog_scanned scan = {.date = "2026-12-27", .sha256 = SHA, .size = 70, .rows = 3};

/* JSON with single quotes. */
static struct catalog_value *parse(char *text)
{
	struct catalog_value *value = NULL;

	for (char *at = text; (at = strchr(at, '\'')) != NULL;)
		*at = '"';
	if (catalog_json_read((struct catalog_span){(uint8_t *)text, strlen(text)}, &value, NULL) !=
	    0)
		fail_msg("invalid JSON: %s", text);
	return value;
}

static struct catalog_value *listing_of(const char *members)
{
	char text[8000];

	(void)snprintf(text, sizeof text, "{'title':{'en':'Rice'},'distribution':[{%s}]}", members);
	return parse(text);
}

static const struct catalog_value *file_at(const struct catalog_value *listing, size_t i)
{
	return catalog_value_at(catalog_value_get(listing, "distribution"), i, NULL);
}

static bool apply(struct catalog_value *listing, const struct catalog_scanned *result)
{
	bool changed;

	assert_int_equal(catalog_scanned_apply(listing, URL, result, &changed), 0);
	assert_int_equal(catalog_listing_check(listing, NULL), 0);
	return changed;
}

static size_t length_of(const struct catalog_value *listing)
{
	size_t len;

	assert_int_equal(catalog_value_measure(listing, CATALOG_LISTING_DEPTH_MAX, &len), 0);
	return len;
}

static int set_up(void **state)
{
	char text[] = "[{'name':'county','type':'string'},{'name':'yield','type':'number'}]";

	(void)state;
	scan.columns = columns = parse(text);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	catalog_value_free(columns);
	return 0;
}

static void only_a_new_result_changes_a_listing(void **state)
{
	struct catalog_value *listing = listing_of(A), *plain = listing_of(A);
	struct catalog_scanned later = scan, read;
	bool changed;

	(void)state;
	assert_true(apply(listing, &scan));
	strcpy(later.date, "2027-03-01");
	assert_false(apply(listing, &later));
	assert_true(catalog_scanned_read(file_at(listing, 0), &read));
	assert_string_equal(read.date, scan.date);
	assert_true(catalog_value_equal(read.columns, columns));
	later.size = 80;
	later.columns = NULL;
	assert_true(apply(listing, &later));
	assert_true(catalog_scanned_read(file_at(listing, 0), &read));
	assert_string_equal(read.date, later.date);
	assert_null(read.columns);
	assert_int_equal(catalog_value_int(catalog_value_get(file_at(listing, 0), "byteSize")), 80);
	assert_int_equal(catalog_scanned_apply(listing, URL "x", &scan, &changed), -ENOENT);
	later.sha256[3] = 'x';
	assert_int_equal(catalog_scanned_apply(listing, URL, &later, &changed), -EINVAL);
	assert_true(apply(listing, NULL));
	assert_true(catalog_value_equal(listing, plain));
	catalog_value_free(listing);
	catalog_value_free(plain);
}

static void the_digest_is_the_best_signed_one(void **state)
{
	static const struct {
		const char *checksum, *before, *after; /* the scan; NULL: no digest */
	} cases[] = {
		{"'algorithm':'MD5','value':'" MD5 "'", MD5, SHA},
		{"'value':'md5:" MD5 "'", MD5, SHA},
		{"'value':'" MD5 "'", NULL, SHA},
		{"'algorithm':'sha256','value':'" MD5 "'", NULL, SHA},
		{"'algorithm':'sha3-256','value':'" OTHER OTHER "'", NULL, SHA},
		{"'algorithm':'SHA-256','value':'" OTHER OTHER "'", OTHER OTHER, OTHER OTHER},
		{"'value':'" OTHER "0123456789ABCDEF0123456789ABCDEF'", OTHER MD5, OTHER MD5},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_scanned_digest digest;
		struct catalog_value *listing;
		char members[300];

		(void)snprintf(members, sizeof members, A ",'checksum':{%s}", cases[i].checksum);
		listing = listing_of(members);
		assert_int_equal(catalog_scanned_digest(file_at(listing, 0), &digest),
				 cases[i].before != NULL);
		if (cases[i].before != NULL)
			assert_string_equal(digest.hex, cases[i].before);
		assert_true(apply(listing, &scan));
		assert_true(catalog_scanned_digest(file_at(listing, 0), &digest));
		assert_string_equal(digest.hex, cases[i].after);
		assert_string_equal(digest.date, digest.is_from_source ? "" : scan.date);
		catalog_value_free(listing);
	}
}

static void results_last_until_the_file_changes(void **state)
{
	static const struct {
		const char *before, *after;
		bool is_kept;
	} cases[] = {
		{A, A ",'title':{'en':'New'}", true},
		{A, "'downloadURL':'https://EXAMPLE.org:443/a.csv'", true},
		{A, "'downloadURL':'https://example.org/b.csv'", false},
		{A, A ",'byteSize':70", true},
		{A, A ",'byteSize':71", false},
		{A ",'byteSize':100", A ",'byteSize':100", true},
		{A ",'byteSize':70", A ",'byteSize':100", false},
		{A, A ",'modified':'2026-01-01'", false},
		{A ",'issued':'2025'", A ",'issued':'2026'", false},
		{A ",'modified':'2024-05-01T12:00:00Z'",
		 A ",'modified':'2024-05-01T14:00:00+02:00'", true},
		{A, A ",'checksum':{'algorithm':'sha256','value':'" SHA "'}", true},
		{A, A ",'checksum':{'algorithm':'sha256','value':'" OTHER OTHER "'}", false},
		{A ",'checksum':{'value':'md5:" MD5 "'}", A ",'checksum':{'value':'md5:" OTHER "'}",
		 false},
		{A, A ",'extra':{'schema':'https://example.org/schema.json'}", true},
		{A, A ",'extra':{'accessLevel':'restricted public'}", false},
		{A, A ",'extra':{'restricted':true}", false},
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *old = listing_of(cases[i].before);
		struct catalog_value *new = listing_of(cases[i].after);
		struct catalog_value *source = listing_of(cases[i].after);

		assert_true(apply(old, &scan));
		assert_int_equal(node_derived_carry(new, old, CATALOG_LISTING_BYTES_MAX), 0);
		if (catalog_scanned_any(new) != cases[i].is_kept)
			fail_msg("from %s to %s", cases[i].before, cases[i].after);
		assert_int_equal(catalog_scanned_strip(new), 0);
		assert_true(catalog_value_equal(new, source));
		catalog_value_free(old);
		catalog_value_free(new);
		catalog_value_free(source);
	}
}

static void an_imitation_takes_no_value_of_the_source(void **state)
{
#define OWN A ",'byteSize':9,'checksum':{'value':'x'},'extra':{'schema':{'fields':[{'name':'a'}]}"
	static const char *const cases[] = {
		OWN "," RECORD "'added':['byteSize','checksum','schema','downloadURL',1]}}",
		OWN "," RECORD "'added':'byteSize','rows':'many'}}",
		OWN ",'fedcat:scan':'yes'}",
	};
	struct catalog_value *source = listing_of(OWN "}");

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct catalog_value *listing = listing_of(cases[i]);

		assert_int_equal(node_derived_carry(listing, NULL, CATALOG_LISTING_BYTES_MAX), 0);
		assert_true(catalog_value_equal(listing, source));
		catalog_value_free(listing);
	}
	catalog_value_free(source);
}

static void a_full_listing_loses_columns_first(void **state)
{
	struct catalog_value *listing = listing_of(A), *extra = catalog_value_new_map();
	char *text = malloc(CATALOG_LISTING_BYTES_MAX);
	struct catalog_scanned read;
	size_t len;
	bool changed;

	(void)state;
	assert_true(apply(listing, &scan));
	len = CATALOG_LISTING_BYTES_MAX - length_of(listing);
	assert_non_null(text);
	memset(text, 'x', CATALOG_LISTING_BYTES_MAX);
	assert_true(apply(listing, NULL));
	assert_int_equal(catalog_value_set(listing, "extra", extra), 0);
	assert_int_equal(catalog_value_set(extra, "x", catalog_value_new_string_n(text, len)), 0);
	assert_true(apply(listing, &scan));
	assert_true(catalog_scanned_read(file_at(listing, 0), &read));
	assert_null(read.columns);
	assert_false(apply(listing, &scan));
	assert_true(apply(listing, NULL));
	assert_int_equal(catalog_value_set(extra, "y", catalog_value_new_string_n(text, 200)), 0);
	assert_int_equal(catalog_scanned_apply(listing, URL, &scan, &changed), -E2BIG);
	assert_false(catalog_scanned_any(listing));
	catalog_value_free(listing);
	free(text);
}

static unsigned draw(uint64_t *seed, unsigned below)
{
	*seed ^= *seed << 13;
	*seed ^= *seed >> 7;
	*seed ^= *seed << 17;
	return (unsigned)(*seed % below);
}

/* Up to six files, which often share a URL. */
static struct catalog_value *draw_listing(uint64_t *seed)
{
	static const char *const parts[][3] = {
		{A, "'accessURL':'" URL "'", "'downloadURL':'https://example.org/b.csv'"},
		{"", ",'byteSize':70", ",'byteSize':100"},
		{"", "", ",'modified':'2026'"},
		{"", ",'checksum':{'value':'" SHA "'}", ",'checksum':{'value':'md5:" MD5 "'}"},
		{"", ",'extra':{'schema':{'fields':[]}}", ",'extra':{'restricted':true}"},
	};
	char text[4000] = "";
	size_t len = (size_t)snprintf(text, sizeof text, A);

	for (unsigned count = draw(seed, 6); count > 0; count--)
		for (size_t i = 0; i < COUNT(parts); i++)
			len += (size_t)snprintf(text + len, sizeof text - len, "%s%s",
						i == 0 ? "},{" : "", parts[i][draw(seed, 3)]);
	return listing_of(text);
}

/* Whatever the limit, publishing the source or the stored version again changes nothing. */
static void carrying_is_stable(void **state)
{
	const char *given = getenv("TEST_SEED");
	uint64_t seed = given != NULL ? strtoull(given, NULL, 10) : SEED;

	(void)state;
	print_message("TEST_SEED=%" PRIu64 "\n", seed);
	for (int round = 0; round < 1000; round++) {
		struct catalog_value *source = draw_listing(&seed);
		struct catalog_value *scanned = catalog_value_clone(source);
		struct catalog_value *stored = catalog_value_clone(source);
		struct catalog_value *again = catalog_value_clone(source);
		size_t limit = length_of(source) + draw(&seed, 2000);

		assert_true(apply(scanned, &scan));
		assert_int_equal(node_derived_carry(stored, scanned, limit), 0);
		assert_true(length_of(stored) <= limit);
		for (int pass = 0; pass < 2; pass++) {
			assert_int_equal(node_derived_carry(again, stored, limit), 0);
			assert_true(catalog_value_equal(again, stored));
		}
		assert_int_equal(catalog_scanned_strip(again), 0);
		assert_true(catalog_value_equal(again, source));
		catalog_value_free(source);
		catalog_value_free(scanned);
		catalog_value_free(stored);
		catalog_value_free(again);
	}
}

#define ATTACHED(digest)                                                                           \
	"'downloadURL':'https://inbox.example.org/files/" OTHER OTHER "/a.csv','byteSize':70,"     \
	"'checksum':{'algorithm':'sha256','value':'" digest "'}"

static bool has_profile(const struct catalog_value *listing)
{
	struct catalog_scanned read;

	return catalog_scanned_read(file_at(listing, 0), &read) && read.rows == scan.rows;
}

static void an_attached_file_keeps_its_profile(void **state)
{
	struct catalog_value *first = listing_of(ATTACHED(SHA));
	struct catalog_value *redated = listing_of(ATTACHED(SHA) ",'modified':'2027-01-01'");
	struct catalog_value *replaced = listing_of(ATTACHED(OTHER OTHER));
	const char *url = catalog_scanned_url(file_at(redated, 0));
	bool changed;

	(void)state;
	assert_int_equal(catalog_scanned_apply(first, url, &scan, &changed), 0);
	assert_int_equal(node_derived_carry(redated, first, CATALOG_LISTING_BYTES_MAX), 0);
	assert_true(has_profile(redated));
	assert_int_equal(node_derived_carry(replaced, first, CATALOG_LISTING_BYTES_MAX), 0);
	assert_false(has_profile(replaced));
	/* An earlier version brings its own profile back. */
	assert_int_equal(node_derived_carry(first, replaced, CATALOG_LISTING_BYTES_MAX), 0);
	assert_true(has_profile(first));
	catalog_value_free(first);
	catalog_value_free(redated);
	catalog_value_free(replaced);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

TEST_MAIN("carry", TEST(only_a_new_result_changes_a_listing),
	  TEST(the_digest_is_the_best_signed_one), TEST(results_last_until_the_file_changes),
	  TEST(an_imitation_takes_no_value_of_the_source), TEST(a_full_listing_loses_columns_first),
	  TEST(carrying_is_stable), TEST(an_attached_file_keeps_its_profile))
