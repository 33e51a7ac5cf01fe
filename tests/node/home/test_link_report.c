/* The report of dead links: every intact line is read once, in order, whatever surrounds it. */
#include "tests/test.h"

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/link_report.h"
#include "tests/node/scratch.h"

/* Read all pages.  The caller owns the list. */
static struct catalog_value *read_all(const char *dir, size_t *ret_pages)
{
	struct catalog_value *all = catalog_value_new_list();
	int64_t after = 0;

	*ret_pages = 0;
	do {
		const struct catalog_value *links;
		struct catalog_value *page;

		assert_int_equal(node_link_report_read(dir, NULL, after, &page), 0);
		assert_string_equal(scratch_text(page, "summary/run"), "r");
		links = catalog_value_get(page, "links");
		for (size_t i = 0; i < catalog_value_count(links); i++)
			assert_int_equal(
				catalog_value_append(
					all, catalog_value_clone(catalog_value_at(links, i, NULL))),
				0);
		after = catalog_value_get_int(page, "after", 0);
		catalog_value_free(page);
		++*ret_pages;
	} while (after > 0);
	return all;
}

static unsigned first_seed(void)
{
	const char *given = getenv("SEED");
	unsigned seed = given != NULL ? (unsigned)strtoul(given, NULL, 10) : 1;

	print_message("seed %u\n", seed);
	return seed;
}

static void test_round_trip(void **state)
{
	static const char *const pieces[] = {"a", "\"", "\\", "\n", "\u00e9", "}", "https://x/"};
	struct catalog_value *summary = scratch_value("{'run': 'r'}"), *found;
	struct catalog_value *dead = catalog_value_new_list();
	char dir[] = "/tmp/fedcat_test.XXXXXX", path[64];
	unsigned seed = first_seed();
	size_t pages;

	(void)state;
	assert_non_null(mkdtemp(dir));
	for (int i = 0; i < 1000; i++) {
		char url[10 * 1000 + 1], *end = url;

		for (int count = 1 + rand_r(&seed) % 1000; count > 0; count--)
			end = stpcpy(end, pieces[(size_t)rand_r(&seed) % COUNT(pieces)]);
		assert_int_equal(
			catalog_value_append(dead,
					     catalog_map_of("url", catalog_value_new_string(url))),
			0);
	}
	assert_int_equal(node_link_report_write(dir, NULL, summary, dead, NULL), 0);
	found = read_all(dir, &pages);
	assert_true(catalog_value_equal(found, dead));
	assert_true(pages > 2);
	catalog_value_free(found);
	catalog_value_free(dead);
	catalog_value_free(summary);
	snprintf(path, sizeof path, "%s/link-check", dir);
	scratch_empty(path);
	scratch_empty(dir);
}

static void test_damaged_lines(void **state)
{
	char dir[] = "/tmp/fedcat_test.XXXXXX", path[64];
	unsigned seed = first_seed();
	struct catalog_value *found;
	size_t pages, intact = 0;
	FILE *file;

	(void)state;
	assert_non_null(mkdtemp(dir));
	snprintf(path, sizeof path, "%s/" NODE_LINK_REPORT_FILE, dir);
	file = fopen(path, "we");
	assert_non_null(file);
	fputs("{\"run\": \"r\"}\n", file);
	for (int i = 0; i < 300; i++) {
		switch (rand_r(&seed) % 6) {
		case 0: fprintf(file, "%.*s\n", rand_r(&seed) % 9, "{\"n\": -1}"); break;
		case 1: fputs("[{\"n\": -1}]\n", file); break;
		case 2: fprintf(file, "{\"n\": -1}%cx\n", '\0'); break;
		case 3: fprintf(file, "%*s{\"n\": -1}\n", NODE_LINK_REPORT_LINE_MAX, "x "); break;
		default: fprintf(file, "{\"n\": %zu}\n", intact++);
		}
	}
	assert_int_equal(fclose(file), 0);
	found = read_all(dir, &pages);
	assert_int_equal(catalog_value_count(found), intact);
	for (size_t i = 0; i < intact; i++)
		assert_int_equal(scratch_int(catalog_value_at(found, i, NULL), "n"), i);
	catalog_value_free(found);
	scratch_empty(dir);
}

TEST_MAIN("link_report", cmocka_unit_test(test_round_trip), cmocka_unit_test(test_damaged_lines))
