/* The vector cache follows random changes of a store, while another thread reads it. */
#include "tests/node/session.h"

#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/stat.h>

#include "catalog/base/value_get.h"
#include "catalog/search/index/entry.h"
#include "catalog/search/index/index.h"
#include "catalog/search/index/segment.h"
#include "catalog/upkeep/audit_repair.h"
#include "node/home/datadir.h"
#include "node/semantic/cache.h"
#include "tests/semantic/generated.h"

#define SEED       77
#define DIMENSIONS 384
#define IDS        17000 /* more than a window of the index */
#define MANY       2500  /* enough for several steps, and for the mapped files to grow */
#define FEW        60
#define TITLES     MANY
#define NONE       (-1)

static uint64_t rng;
static struct node_cache *cache;
static struct catalog_vector model;
static char path[NODE_DATADIR_PATH_BYTES];
static pthread_rwlock_t reopening = PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
static atomic_bool is_done;

/* Listing "tID" has the title "TITLE" as a number. */
static int titles[IDS];
static bool is_hidden[IDS], is_stored[TITLES];
static unsigned requests, repeats;

static int below(int end)
{
	return (int)(next_random(&rng) % (uint64_t)end);
}

static void reopen(void)
{
	pthread_rwlock_wrlock(&reopening);
	node_cache_free(cache);
	assert_int_equal(node_cache_new(f.scratch.dir, f.store, NULL, &cache), 0);
	pthread_rwlock_unlock(&reopening);
}

static int begin(void **state)
{
	const char *seed = getenv("SEED");
	int r = set_up(state);

	/* After a failure, a lock or the other thread would keep the test from ending. */
	setenv("CMOCKA_TEST_ABORT", "1", 1);
	rng = seed != NULL ? strtoull(seed, NULL, 10) : SEED;
	print_message("seed %llu\n", (unsigned long long)rng);
	snprintf(path, sizeof path, "%s/vectors/data", f.scratch.dir);
	generate_vector(UINT64_MAX, DIMENSIONS, &model);
	for (int id = 0; id < IDS; id++)
		titles[id] = NONE;
	memset(is_hidden, 0, sizeof is_hidden);
	memset(is_stored, 0, sizeof is_stored);
	requests = repeats = 0;
	cache = NULL;
	reopen();
	return r;
}

static int end(void **state)
{
	node_cache_free(cache);
	return tear_down(state);
}

/* --- changes ---------------------------------------------------------------------------------- */

/* Publish titles[] of some listings, with another value of a property that is not embedded. */
static void put(int first, int count)
{
	char json[200];

	tell("{'op':'publish-begin'}");
	for (int id = first; id < first + count; id++) {
		snprintf(json, sizeof json,
			 "{'op':'publish-put','items':[{'id':'t%d','listing':{'title':{'en':'%d'},"
			 "'version':'%d'}}]}",
			 id, titles[id], below(1000000));
		tell(json);
	}
	tell("{'op':'publish-end'}");
}

static void put_distinct(int count)
{
	for (int id = 0; id < count; id++)
		titles[id] = id;
	put(0, count);
}

static void withdraw(int id, bool erases)
{
	char json[100];

	snprintf(json, sizeof json, "{'op':'withdraw','id':'t%d','erase':%s}", id,
		 erases ? "true" : "false");
	if (titles[id] != NONE)
		tell(json);
	titles[id] = NONE;
}

static void toggle_hiding(int id)
{
	char json[100];

	snprintf(json, sizeof json,
		 is_hidden[id] ? "{'op':'unhide','targets':['nbs/t%d']}"
			       : "{'op':'hide','targets':['nbs/t%d'],'reason':'legal'}",
		 id);
	tell(json);
	is_hidden[id] = !is_hidden[id];
}

static int renumber(struct catalog_txn *txn, void *arg)
{
	(void)arg;
	return catalog_audit_repair_index(txn, f.scratch.charter);
}

static int tidy(struct catalog_txn *txn, void *more)
{
	return catalog_index_tidy(txn, more);
}

static void damage(void)
{
	int fd = open(path, O_RDWR), kind = below(4);
	off_t size = lseek(fd, 0, SEEK_END), at = below((int)size);
	uint8_t bytes[1000] = {0};

	if (kind == 0)
		assert_int_equal(ftruncate(fd, at), 0);
	else if (kind == 1)
		assert_int_equal(pwrite(fd, bytes, sizeof bytes, at), sizeof bytes);
	else if (kind == 2 && pread(fd, bytes, sizeof bytes, below((int)size)) >= 0)
		assert_int_equal(pwrite(fd, bytes, sizeof bytes, at), sizeof bytes);
	else if (pread(fd, bytes, 1, at) == 1)
		assert_int_equal(pwrite(fd, &(uint8_t){bytes[0] ^ 1}, 1, at), 1);
	close(fd);
	memset(is_stored, 0, sizeof is_stored);
}

/* --- checks ----------------------------------------------------------------------------------- */

static int update(void)
{
	int r;

	while ((r = node_cache_update(cache, &model)) == -EAGAIN)
		continue;
	return r;
}

static struct node_cache_status status_now(void)
{
	struct node_cache_status status;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	node_cache_status(cache, txn, &status);
	catalog_store_end(txn);
	return status;
}

/* Do the updater's work.  Returns 0 or the first error. */
static int embed_all(void)
{
	struct catalog_passage passages[8];
	struct catalog_vector vector;
	size_t count = 1;
	int r = 0;

	while (r == -EAGAIN || (r == 0 && count > 0)) {
		if ((r = update()) != 0)
			return r;
		r = node_cache_take(cache, 8, passages, &count);
		for (size_t i = 0; r == 0 && i < count; i++) {
			uint64_t title = strtoull(passages[i].text, NULL, 10);

			requests++;
			repeats += is_stored[title];
			generate_vector(title, DIMENSIONS, &vector);
			r = node_cache_put(cache, &passages[i], &vector);
			is_stored[title] = r == 0;
		}
	}
	return r;
}

/* Return whether a listing has a vector.  Abort if it is the wrong one.  Any thread. */
static bool has_vector(int id)
{
	const struct catalog_vectors *vectors = NULL;
	uint32_t doc, nearest[CATALOG_VECTORS_NEAREST_MAX];
	struct catalog_value *listing = NULL;
	struct catalog_buffer bytes = {0};
	struct catalog_passage passage;
	struct catalog_vector vector;
	struct catalog_entry entry;
	struct catalog_txn *txn;
	double cosine = 0;
	uint64_t index;
	char name[16];

	snprintf(name, sizeof name, "t%d", id);
	if (catalog_store_begin(f.store, &txn) != 0)
		abort();
	if (catalog_log_find(txn, SCRATCH_NBS, CATALOG_ENTRY_PUT, name, &index, NULL) == 0 &&
	    catalog_index_entry_get(txn, SCRATCH_NBS, index, &doc) == 0 &&
	    catalog_log_newest(txn, SCRATCH_NBS, CATALOG_ENTRY_PUT, name, &bytes, &entry) == 0 &&
	    catalog_value_decode(entry.body, &listing) == 0) {
		catalog_passage_of_listing(listing, &passage);
		generate_vector(strtoull(passage.text, NULL, 10), DIMENSIONS, &vector);
		vectors = node_cache_begin(cache, txn, &vector);
	}
	if (vectors != NULL && id < FEW)
		(void)catalog_vectors_nearest(vectors, &vector, NULL, UINT32_MAX, nearest);
	if (vectors != NULL && catalog_vectors_cosine(vectors, doc, &vector, &cosine) &&
	    cosine < 0.9999)
		abort();
	node_cache_end(cache, vectors);
	catalog_store_end(txn);
	catalog_value_free(listing);
	catalog_buffer_close(&bytes);
	return cosine > 0;
}

static void *read_always(void *arg)
{
	for (int id = 0; !is_done; id = (id + 1) % FEW) {
		pthread_rwlock_rdlock(&reopening);
		(void)has_vector(id);
		pthread_rwlock_unlock(&reopening);
		usleep(100); /* only to save processor time */
	}
	return arg;
}

static bool is_on_disk(int title)
{
	struct catalog_buffer bytes = {0};
	struct catalog_vector vector;
	bool is_found;

	generate_vector((uint64_t)title, DIMENSIONS, &vector);
	is_found = node_datadir_read(path, 1u << 24, &bytes, NULL) == 0 &&
		   (memmem(bytes.bytes, bytes.len, vector.values, 32) != NULL ||
		    memmem(bytes.bytes, bytes.len, vector.bits, 32) != NULL);
	catalog_buffer_close(&bytes);
	return is_found;
}

/* The bits that a search scans must be those of the listings with these titles, and no others. */
static void check_bits(const bool *is_visible, uint64_t count)
{
	const struct catalog_vectors *vectors;
	struct catalog_vector vector;
	struct catalog_txn *txn;

	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	vectors = node_cache_begin(cache, txn, &model);
	assert_int_equal(vectors != NULL ? vectors->ready_count : 0, count);
	for (int title = 0; vectors != NULL && title < FEW; title++) {
		generate_vector((uint64_t)title, DIMENSIONS, &vector);
		assert_int_equal(memmem(vectors->bits, (size_t)vectors->count * DIMENSIONS / 8,
					vector.bits, DIMENSIONS / 8) != NULL,
				 is_visible[title]);
	}
	node_cache_end(cache, vectors);
	catalog_store_end(txn);
}

static void settle_and_check(int ids)
{
	bool is_visible[TITLES] = {0};
	uint64_t count = 0;

	assert_int_equal(embed_all(), 0);
	assert_false(node_cache_is_due(cache, &model));
	for (int id = 0; id < ids; id++) {
		bool is_shown = titles[id] != NONE && !is_hidden[id];

		assert_int_equal(has_vector(id), is_shown);
		count += is_shown;
		if (is_shown)
			is_visible[titles[id]] = true;
	}
	for (int title = 0; title < FEW; title++)
		assert_int_equal(is_on_disk(title), is_visible[title]);
	check_bits(is_visible, count);
	memcpy(is_stored, is_visible, sizeof is_stored);
	assert_int_equal(status_now().embedded, count);
	assert_int_equal(status_now().pending, 0);
	assert_int_equal(repeats, 0);
}

/* --- tests ------------------------------------------------------------------------------------ */

static void change_randomly(void)
{
	int id = below(FEW - 5), kind = below(12);
	bool more = true;

	if (kind < 5) {
		int count = 1 + below(5);

		for (int i = id; i < id + count; i++)
			if (titles[i] == NONE || below(2))
				titles[i] = below(FEW);
		put(id, count);
	} else if (kind < 7) {
		withdraw(id, false);
	} else if (kind == 7) {
		toggle_hiding(id % 10);
	} else if (kind == 8) {
		assert_int_equal(catalog_store_write(f.store, renumber, NULL), 0);
	} else if (kind == 9) {
		tell("{'op':'reindex','begin':true}");
	} else if (kind == 10) {
		reopen();
	} else {
		while (more)
			assert_int_equal(catalog_store_write(f.store, tidy, &more), 0);
	}
}

static void it_follows_changes_and_damage(void **state)
{
	pthread_t reader;

	(void)state;
	is_done = false;
	assert_int_equal(pthread_create(&reader, NULL, read_always, NULL), 0);
	put_distinct(FEW);
	settle_and_check(FEW);
	for (int round = 0; round < 80; round++) {
		for (int i = below(3); i >= 0; i--)
			change_randomly();
		for (int id = 0; id < FEW; id++)
			if (titles[id] != NONE && !is_hidden[id] && !has_vector(id))
				assert_true(status_now().pending > 0);
		settle_and_check(FEW);
		if (below(4) > 0)
			continue;
		damage();
		for (int id = 0; id < FEW; id++)
			(void)has_vector(id); /* it notices damaged vectors */
		assert_int_equal(embed_all(), 0);
		for (int id = 0; id < FEW; id++)
			assert_int_equal(has_vector(id), titles[id] != NONE && !is_hidden[id]);
		reopen(); /* it notices the damage of free records */
		memset(is_stored, 0, sizeof is_stored);
		settle_and_check(FEW);
	}
	is_done = true;
	assert_int_equal(pthread_join(reader, NULL), 0);
}

static void a_full_disk_is_an_error(void **state)
{
	struct rlimit before, limit;
	pthread_t reader;
	int failures = 0, r;

	(void)state;
	put_distinct(MANY);
	is_done = false;
	assert_int_equal(pthread_create(&reader, NULL, read_always, NULL), 0);
	signal(SIGXFSZ, SIG_IGN);
	assert_int_equal(getrlimit(RLIMIT_FSIZE, &before), 0);
	for (limit = (struct rlimit){100, before.rlim_max};; limit.rlim_cur += 50001, failures++) {
		assert_int_equal(setrlimit(RLIMIT_FSIZE, &limit), 0);
		r = embed_all();
		assert_int_equal(setrlimit(RLIMIT_FSIZE, &before), 0);
		if (r == 0)
			break;
		assert_int_equal(r, -EFBIG);
		assert_true(status_now().pending > 0);
	}
	is_done = true;
	assert_int_equal(pthread_join(reader, NULL), 0);
	assert_true(failures > 10);
	settle_and_check(MANY);
	reopen();
	assert_int_equal(status_now().pending, MANY);
	settle_and_check(MANY);
}

static void it_follows_a_segment_of_several_windows(void **state)
{
	struct catalog_index_state index;
	struct catalog_txn *txn;

	(void)state;
	for (int id = 0; id < IDS; id++)
		titles[id] = id < IDS - 2 ? id % (FEW - 2) : FEW - (IDS - id);
	put(0, IDS);
	settle_and_check(IDS);
	withdraw(7, false);
	for (bool more = true; more;)
		assert_int_equal(catalog_store_write(f.store, tidy, &more), 0);
	assert_int_equal(catalog_store_begin(f.store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &index), 0);
	catalog_store_end(txn);
	assert_true(index.segments[0].slots > CATALOG_INDEX_LIST_WINDOW);
	catalog_index_segment_state_close(&index);
	assert_int_equal(embed_all(), 0);
	withdraw(8, false);
	withdraw(IDS - 1, false);
	settle_and_check(IDS);
	assert_int_equal(requests, FEW);
}

/* Updated listings leave the index at once, and their new versions are not indexed yet. */
static void deferred_listings_keep_their_vectors(void **state)
{
	(void)state;
	put_distinct(FEW);
	settle_and_check(FEW);
	catalog_store_search_later(f.store, 0);
	put(0, FEW);
	assert_int_equal(embed_all(), 0);
	assert_int_equal(status_now().embedded, 0);
	assert_true(status_now().pending >= FEW);
	toggle_hiding(1);
	withdraw(2, true);
	assert_int_equal(embed_all(), 0);
	for (int title = 0; title < FEW; title++)
		assert_int_equal(is_on_disk(title), title != 1 && title != 2);
	withdraw(3, false);
	assert_int_equal(catalog_store_write(f.store, renumber, NULL), 0);
	settle_and_check(FEW);
	assert_int_equal(requests, FEW);
}

static void another_model_empties_it(void **state)
{
	(void)state;
	put_distinct(FEW);
	settle_and_check(FEW);
	memset(model.values, 0, 4);
	settle_and_check(FEW);
	assert_int_equal(requests, FEW);
	memset(model.values, 0, 30); /* the cosine is about 0.96 */
	assert_true(node_cache_is_due(cache, &model));
	assert_int_equal(update(), 0);
	assert_false(is_on_disk(0));
	assert_int_equal(status_now().pending, FEW);
	generate_vector(UINT64_MAX, DIMENSIONS - 1, &model);
	assert_int_equal(update(), 0);
	assert_int_equal(status_now().dimensions, DIMENSIONS - 1);
}

static size_t take(struct catalog_passage *ret_passages)
{
	size_t count;

	assert_int_equal(update(), 0);
	assert_int_equal(node_cache_take(cache, 8, ret_passages, &count), 0);
	return count;
}

static void a_failing_text_is_skipped_until_a_pass(void **state)
{
	struct catalog_passage passages[8];

	(void)state;
	titles[0] = titles[1] = 0;
	put(0, 2);
	for (int is_skipped = 0; is_skipped <= 1; is_skipped++) {
		assert_int_equal(take(passages), 1);
		assert_int_equal(node_cache_fail(cache, passages), is_skipped);
	}
	reopen();
	assert_int_equal(take(passages), 0);
	node_cache_retry(cache);
	assert_int_equal(take(passages), 1);
	assert_int_equal(status_now().pending, 0);
	assert_int_equal(node_cache_fail(cache, passages), 0);
	assert_int_equal(take(passages), 0);
	assert_int_equal(status_now().skipped, 2);
	node_cache_retry(cache);
	settle_and_check(FEW);
	assert_int_equal(requests, 1);
}

static void a_command_purges_it(void **state)
{
	(void)state;
	put_distinct(FEW);
	settle_and_check(FEW);
	reopen();
	assert_int_equal(node_cache_purge(f.scratch.dir, f.store, false), 0);
	withdraw(2, true);
	assert_true(is_on_disk(2));
	assert_int_equal(node_cache_purge(f.scratch.dir, f.store, true), 0);
	assert_false(is_on_disk(2));
	assert_int_equal(node_cache_purge(f.scratch.dir, f.store, false), 0);
	assert_true(is_on_disk(1));
	toggle_hiding(3);
	assert_int_equal(node_cache_purge(f.scratch.dir, f.store, false), 0);
	assert_int_equal(access(path, F_OK), -1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
TEST_MAIN("cache", TEST(it_follows_changes_and_damage), TEST(a_full_disk_is_an_error),
	  TEST(it_follows_a_segment_of_several_windows), TEST(deferred_listings_keep_their_vectors),
	  TEST(another_model_empties_it), TEST(a_failing_text_is_skipped_until_a_pass),
	  TEST(a_command_purges_it))
