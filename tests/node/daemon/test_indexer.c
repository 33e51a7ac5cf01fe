/* The search index is put in order by itself: after an upgrade, and when it was asked for. */
#include "tests/node/working.h"

#include "catalog/upkeep/index_rebuild.h"
#include "node/daemon/indexer.h"

#define LISTINGS 5200u /* several steps */
#define REQUEST  1300u /* listings in one */

static int begin(void **state)
{
	int r = set_up_work(state);

	for (unsigned first = 0; first < LISTINGS; first += REQUEST)
		publish_tracts(first, REQUEST);
	return r;
}

static struct node_indexer *start(void)
{
	const struct node_indexer_options options = {.loop = &loop,
						     .jobs = jobs,
						     .store = f.store,
						     .charter = f.scratch.charter,
						     .log = node_log,
						     .first_ms = 0};
	struct node_indexer *indexer;

	assert_int_equal(node_indexer_new(&options, &indexer), 0);
	return indexer;
}

/* As an older version left it: the number that it put in front. */
static int make_old(struct catalog_txn *txn, void *arg)
{
	static const struct catalog_span key = {(const uint8_t *)"state", 5};
	uint8_t bytes[4096];
	struct catalog_span value;
	int r = catalog_store_get(txn, CATALOG_TABLE_INDEX, key, &value);

	(void)arg; /* there is nothing to say */
	if (r != 0)
		return r;
	assert_true(value.len >= 4 && value.len <= sizeof bytes);
	memcpy(bytes, value.bytes, value.len);
	memcpy(bytes, "\1\0\0\0", 4);
	return catalog_store_put(txn, CATALOG_TABLE_INDEX, key,
				 (struct catalog_span){bytes, value.len});
}

/* As another version of ICU or Snowball left it. */
static int make_other(struct catalog_txn *txn, void *arg)
{
	static const struct catalog_span key = {(const uint8_t *)"origin", 6};
	const struct catalog_span *origin = arg;

	return origin->len == 0 ? catalog_store_del(txn, CATALOG_TABLE_INDEX, key)
				: catalog_store_put(txn, CATALOG_TABLE_INDEX, key, *origin);
}

static int ask_anew(struct catalog_txn *txn, void *arg)
{
	(void)arg; /* there is nothing to say */
	return catalog_index_rebuild_ask(txn);
}

static bool is_due(void)
{
	struct catalog_txn *txn;
	bool due;

	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_index_rebuild_is_due(txn, &due), 0);
	catalog_store_end(txn);
	return due;
}

/* How many are found; *ret_partial is whether the answer says that there may be more. */
static int64_t found(bool *ret_partial)
{
	struct catalog_value *answer = ask("{'op':'search','text':'census','limit':1}");
	int64_t total = scratch_int(answer, "total");

	*ret_partial = scratch_at(answer, "partial") != NULL;
	catalog_value_free(answer);
	return total;
}

/* The listings' ids are t0, t1 and so on, as they came. */
static void newest_is_first(void)
{
	struct catalog_value *answer = ask("{'op':'search','text':'','sort':'entry','limit':9}");

	for (unsigned i = 0; i < 9; i++) {
		char path[20], id[20];

		(void)snprintf(path, sizeof path, "hits/%u/id", i);
		(void)snprintf(id, sizeof id, "t%u", LISTINGS - 1 - i);
		assert_string_equal(scratch_text(answer, path), id);
	}
	catalog_value_free(answer);
}

static void test_an_index_of_an_older_version_is_made_anew(void **state)
{
	struct node_indexer *indexer;
	int64_t total, before = 0;
	unsigned parts = 0;
	bool partial;

	(void)state;
	assert_int_equal(catalog_store_write(f.store, make_old, NULL), 0);
	assert_true(is_due());
	refuse("{'op':'search','text':'census'}", -EPROTONOSUPPORT,
	       "wait for fedcatd to rebuild it");
	/* What needs no index is there. */
	assert_int_equal(try("{'op':'show','member':'nbs','id':'t7'}"), 0);
	indexer = start();
	while (is_due()) {
		(void)uv_run(&loop, UV_RUN_ONCE);
		if (try("{'op':'search','text':'census'}") != 0)
			continue; /* the first step is not done yet */
		total = found(&partial);
		assert_true(total >= before && total <= LISTINGS);
		if (is_due()) {
			assert_true(partial); /* and says so */
			parts += total > before && total < LISTINGS;
		}
		before = total;
	}
	assert_true(parts >= 1); /* it served what it had */
	assert_int_equal(found(&partial), LISTINGS);
	assert_false(partial);
	newest_is_first();
	node_indexer_stop(indexer);
}

static void test_an_index_that_is_made_anew_serves_all_meanwhile(void **state)
{
	struct node_indexer *indexer;
	unsigned looks = 0;
	bool partial;

	(void)state;
	assert_int_equal(catalog_store_write(f.store, ask_anew, NULL), 0);
	indexer = start();
	for (; is_due(); looks++) {
		assert_int_equal(found(&partial), LISTINGS);
		assert_false(partial);
		(void)uv_run(&loop, UV_RUN_ONCE);
	}
	assert_true(looks >= 3);
	assert_int_equal(found(&partial), LISTINGS);
	node_indexer_stop(indexer);
}

/* Begin with an index of that origin, and let it be made anew. */
static void renew(const char *origin, bool is_partial)
{
	struct catalog_span bytes = {(const uint8_t *)origin, strlen(origin)};
	char now[CATALOG_INDEX_ORIGIN_BYTES];
	enum catalog_index_origin_change change;
	struct node_indexer *indexer;
	struct catalog_txn *txn;
	bool partial;

	assert_int_equal(catalog_store_write(f.store, make_other, &bytes), 0);
	assert_false(is_due());
	assert_int_equal(found(&partial), LISTINGS);
	assert_int_equal(partial, is_partial);
	indexer = start();
	while (!is_due())
		(void)uv_run(&loop, UV_RUN_ONCE);
	assert_int_equal(found(&partial), LISTINGS);
	assert_int_equal(partial, is_partial);
	while (is_due())
		(void)uv_run(&loop, UV_RUN_ONCE);
	node_indexer_stop(indexer);
	(void)uv_run(&loop, UV_RUN_DEFAULT);
	assert_int_equal(found(&partial), LISTINGS);
	assert_false(partial);
	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_index_origin_get(txn, now, &change), 0);
	catalog_store_end(txn);
	assert_int_equal(change, CATALOG_INDEX_ORIGIN_SAME);
}

static void test_an_index_made_with_other_libraries_is_made_anew(void **state)
{
	(void)state;
	renew("fedcat 0.1.0, ICU 67.1 (data 67.1), Snowball 0011223344556677", true);
	renew("", false); /* a release that did not keep it */
}

static void test_an_upgrade_keeps_searches_and_cursors_complete(void **state)
{
	struct catalog_value *answer = ask("{'op':'search','text':'census','limit':3,'like':'all'}");
	char own[CATALOG_INDEX_ORIGIN_BYTES], old[2 * sizeof own], next[400];
	struct catalog_value *before;

	(void)state;
	(void)snprintf(next, sizeof next,
		       "{'op':'search','text':'census','limit':1,'like':'all','cursor':'%s'}",
		       scratch_text(answer, "cursor"));
	catalog_value_free(answer);
	before = ask(next);
	catalog_index_origin_own(own);
	(void)snprintf(old, sizeof old, "fedcat 0.6.0 (index 25%s", own + strcspn(own, ","));
	renew(old, false);
	answer = ask(next);
	assert_null(scratch_at(answer, "partial"));
	assert_string_equal(scratch_text(answer, "hits/0/id"), scratch_text(before, "hits/0/id"));
	catalog_value_free(answer);
	renew(old, false); /* only the last rebuild is remembered */
	answer = ask(next);
	assert_non_null(scratch_at(answer, "partial"));
	catalog_value_free(answer);
	catalog_value_free(before);
}

static void test_an_index_made_with_the_same_libraries_stays(void **state)
{
	struct node_indexer *indexer = start();

	(void)state;
	(void)uv_run(&loop, UV_RUN_ONCE);
	(void)uv_run(&loop, UV_RUN_ONCE);
	assert_false(is_due());
	node_indexer_stop(indexer);
	(void)uv_run(&loop, UV_RUN_DEFAULT);
	assert_false(is_due());
}

static void test_work_that_was_cut_short_goes_on(void **state)
{
	struct node_indexer *indexer;
	bool partial;

	(void)state;
	assert_int_equal(catalog_store_write(f.store, make_old, NULL), 0);
	indexer = start();
	while (try("{'op':'search','text':'census'}") != 0)
		(void)uv_run(&loop, UV_RUN_ONCE);
	node_indexer_stop(indexer);
	(void)uv_run(&loop, UV_RUN_DEFAULT); /* a step that runs is finished, and no other begins */
	assert_true(is_due());
	assert_true(found(&partial) < LISTINGS);
	assert_true(partial);
	indexer = start();
	while (is_due())
		(void)uv_run(&loop, UV_RUN_ONCE);
	node_indexer_stop(indexer);
	assert_int_equal(found(&partial), LISTINGS);
	assert_false(partial);
}

static void test_what_is_published_meanwhile_is_found(void **state)
{
	static const char *const late[] = {"late|Late census tract"};
	struct node_indexer *indexer;
	bool partial;

	(void)state;
	assert_int_equal(catalog_store_write(f.store, make_old, NULL), 0);
	indexer = start();
	while (try("{'op':'search','text':'census'}") != 0)
		(void)uv_run(&loop, UV_RUN_ONCE);
	publish("", late, 1);
	tell("{'op':'publish-end'}");
	tell("{'op':'withdraw','id':'t3'}");
	while (is_due())
		(void)uv_run(&loop, UV_RUN_ONCE);
	node_indexer_stop(indexer);
	assert_int_equal(found(&partial), LISTINGS); /* one more, one fewer */
	assert_false(partial);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, tear_down_work)

TEST_MAIN("node/indexer", TEST(test_an_index_of_an_older_version_is_made_anew),
	  TEST(test_an_index_that_is_made_anew_serves_all_meanwhile),
	  TEST(test_an_index_made_with_other_libraries_is_made_anew),
	  TEST(test_an_index_made_with_the_same_libraries_stays),
	  TEST(test_an_upgrade_keeps_searches_and_cursors_complete),
	  TEST(test_work_that_was_cut_short_goes_on),
	  TEST(test_what_is_published_meanwhile_is_found))
