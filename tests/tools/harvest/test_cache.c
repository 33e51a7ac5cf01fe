#include "tests/scratch.h"

#include <errno.h>
#include <ftw.h>

#include "tools/harvest/cache.h"

#define PORTAL "http://a.example/"

static char dir[SCRATCH_BYTES];

static int set_up(void **state)
{
	(void)state;
	scratch_make(dir);
	return 0;
}

static int drop(const char *path, const struct stat *status, int type, struct FTW *place)
{
	(void)status, (void)type, (void)place;
	return remove(path);
}

static int tear_down(void **state)
{
	(void)state;
	return nftw(dir, drop, 8, FTW_DEPTH | FTW_PHYS);
}

static struct tools_cache *open_kept(void)
{
	struct tools_cache *kept = NULL;

	assert_int_equal(tools_cache_open(dir, PORTAL, &kept, NULL), 0);
	return kept;
}

/* Keep text as the answer to url. */
static void put(struct tools_cache *kept, const char *url, const char *text, const char *etag,
		int64_t now)
{
	char url_copy[100], tag[20], none[] = "";
	struct tools_cache_page page = {
		.url = url_copy, .from = url_copy, .etag = tag, .modified = none, .time = now};
	FILE *file;

	(void)snprintf(url_copy, sizeof url_copy, "%s", url);
	(void)snprintf(tag, sizeof tag, "%s", etag);
	assert_int_equal(tools_cache_begin(kept, &file, NULL), 0);
	assert_true(fputs(text, file) >= 0);
	assert_int_equal(fclose(file), 0);
	assert_int_equal(tools_cache_put(kept, &page, NULL), 0);
}

static void test_a_run_that_broke_off_is_gone_on_with(void **state)
{
	struct tools_cache *kept = open_kept();
	const struct tools_cache_page *page;

	(void)state;
	put(kept, PORTAL "1", "one", "", 1000);
	put(kept, PORTAL "2", "two", "\"t\"", 1000);
	assert_true(tools_cache_is_fresh(tools_cache_find(kept, PORTAL "2"), 1000));
	tools_cache_close(kept, false);

	kept = open_kept();
	page = tools_cache_find(kept, PORTAL "1");
	assert_non_null(page);
	assert_int_equal(page->bytes, 3);
	assert_true(tools_cache_is_fresh(page, 1001));
	assert_false(tools_cache_is_fresh(page, 1001 + TOOLS_CACHE_HOURS * 3600));
	/* Its server can say whether it has changed. */
	assert_false(tools_cache_is_fresh(tools_cache_find(kept, PORTAL "2"), 1001));
	assert_null(tools_cache_find(kept, PORTAL "3"));
	tools_cache_close(kept, false);
}

static void test_after_a_whole_run_the_server_is_asked_again(void **state)
{
	struct tools_cache *kept = open_kept();
	const struct tools_cache_page *page;

	(void)state;
	put(kept, PORTAL "1", "one", "", 1000);
	put(kept, PORTAL "2", "two", "\"t\"", 1000);
	tools_cache_close(kept, true);

	kept = open_kept();
	assert_null(tools_cache_find(kept, PORTAL "1"));
	page = tools_cache_find(kept, PORTAL "2");
	assert_non_null(page);
	assert_string_equal(page->etag, "\"t\"");
	assert_false(tools_cache_is_fresh(page, 1001));
	tools_cache_close(kept, false);
}

static void test_a_newer_answer_takes_the_place_of_the_older(void **state)
{
	struct tools_cache *kept = open_kept();

	(void)state;
	put(kept, PORTAL "1", "one", "", 1000);
	put(kept, PORTAL "1", "another", "", 1001);
	tools_cache_close(kept, false);
	kept = open_kept();
	assert_int_equal(tools_cache_find(kept, PORTAL "1")->bytes, 7);
	tools_cache_close(kept, false);
}

static void test_a_file_that_was_cut_is_not_used(void **state)
{
	struct tools_cache *kept = open_kept();

	(void)state;
	put(kept, PORTAL "1", "one", "", 1000);
	assert_int_equal(truncate(tools_cache_find(kept, PORTAL "1")->path, 1), 0);
	tools_cache_close(kept, false);
	kept = open_kept();
	assert_null(tools_cache_find(kept, PORTAL "1"));
	tools_cache_close(kept, false);
}

static void test_two_runs_do_not_meet(void **state)
{
	struct tools_cache *kept = open_kept(), *other = NULL;

	(void)state;
	assert_int_equal(tools_cache_open(dir, PORTAL, &other, NULL), -EBUSY);
	tools_cache_close(kept, false);
}

#define TEST(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
TEST_MAIN("tools/harvest/cache", TEST(test_a_run_that_broke_off_is_gone_on_with),
	  TEST(test_after_a_whole_run_the_server_is_asked_again),
	  TEST(test_a_newer_answer_takes_the_place_of_the_older),
	  TEST(test_a_file_that_was_cut_is_not_used), TEST(test_two_runs_do_not_meet))
