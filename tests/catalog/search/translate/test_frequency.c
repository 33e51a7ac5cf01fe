/* Which words listings have: also those that only the newest few have, and at once when they come.
 * How that decides between translations. */
#include <stdio.h>
#include <string.h>

#include "catalog/search/index/index.h"
#include "catalog/search/translate/builder.h"
#include "catalog/search/translate/frequency.h"
#include "catalog/search/translate/cache.h"
#include "tests/scratch.h"
#include "tests/test.h"

#define BATCHES 6

struct batch {
	const char *title;
	uint64_t first, count;
};

static int add(struct catalog_txn *txn, void *arg)
{
	static const struct catalog_member member = {.name = "nbs", .country = "KE"};
	const struct batch *titles = arg;
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (uint64_t i = 0; r == 0 && i < titles->count; i++) {
		struct catalog_value *listing = catalog_value_new_map();
		struct catalog_value *title = catalog_value_new_map();

		assert_int_equal(
			catalog_value_set(title, "sw", catalog_value_new_string(titles->title)), 0);
		assert_int_equal(catalog_value_set(listing, "title", title), 0);
		r = catalog_index_batch_add(batch, &member, titles->first + i, listing, INT64_MAX);
		catalog_value_free(listing);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

/* Add listings of one title, in a segment of their own. */
static void add_titles(struct catalog_store *store, const char *title, uint64_t first,
		       uint64_t count)
{
	struct batch titles = {title, first, count};

	assert_int_equal(catalog_store_write(store, add, &titles), 0);
}

/* How many listings have a word; and remember an answer, or say whether it is remembered. */
static uint64_t count_of(struct catalog_store *store, const char *word,
			 struct catalog_words_cache *cache, bool *ret_known)
{
	const struct catalog_span key = {(const uint8_t *)word, strlen(word)};
	struct catalog_words_meant meant;
	struct catalog_words_frequency found;
	struct catalog_words_word asked = {0};
	struct catalog_index_state state;
	struct catalog_txn *txn;
	uint64_t count;
	size_t known;

	(void)snprintf(asked.form, sizeof asked.form, "%s", word);
	(void)snprintf(asked.stem, sizeof asked.stem, "%s", word);
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &state), 0);
	assert_int_equal(catalog_words_frequency_open(txn, &state, &found), 0);
	assert_int_equal(catalog_words_frequency_count(&found, &asked, &count), 0);
	*ret_known = catalog_words_cache_get(cache, &found, key, &meant, 1, &known);
	if (!*ret_known)
		catalog_words_cache_put(cache, &found, key, NULL, 0);
	catalog_words_frequency_close(&found);
	catalog_index_segment_state_close(&state);
	catalog_store_end(txn);
	return count;
}

static void test_the_newest_listing_tells_a_word_at_once(void **state)
{
	struct catalog_words_cache *cache;
	char dir[SCRATCH_BYTES];
	struct catalog_store *store = scratch_store(dir, 1);
	uint64_t listings = 0;
	bool known;

	(void)state;
	assert_int_equal(catalog_words_cache_new(&cache), 0);
	for (uint64_t i = 0; i < BATCHES; i++) {
		add_titles(store, "daraja", listings, BATCHES + 1 - i);
		listings += BATCHES + 1 - i;
	}
	assert_int_equal(count_of(store, "mvua", cache, &known), 0);
	assert_false(known);
	assert_int_equal(count_of(store, "mvua", cache, &known), 0);
	assert_true(known);
	add_titles(store, "mvua", listings, 1);
	assert_int_equal(count_of(store, "mvua", cache, &known), 1);
	assert_false(known);
	/* About: of what is frequent, the largest segments say enough. */
	assert_in_range(count_of(store, "daraja", cache, &known), listings / 2, listings);
	catalog_words_cache_free(cache);
	scratch_end(dir, store);
}

/* Write a dictionary in which "way" has these German translations.  The last has the lowest rank,
 * and the first also translates back. */
static void write_table(const char *path, const char *const *texts, size_t count)
{
	const struct catalog_words_source source = {.name = "ours", .pairs = "en-de"};
	struct catalog_words_row row = {.from = "en", .stems = "way", .form = "way", .to = "de"};
	struct catalog_words_builder *builder;

	assert_int_equal(catalog_words_builder_new(path, &builder), 0);
	assert_int_equal(catalog_words_builder_add_source(builder, &source, &row.source), 0);
	for (size_t i = 0; i <= count; i++) {
		row.text = texts[i % count];
		row.rank = (uint8_t)(i + 1 == count ? CATALOG_WORDS_TABLE_RANK_MAX : 1 + i % count);
		row.is_reverse = i == count;
		assert_int_equal(catalog_words_builder_add(builder, &row), 0);
	}
	assert_int_equal(catalog_words_builder_finish(builder), 0);
	catalog_words_builder_free(builder);
}

/* Check the translations that are chosen for "way", each followed by a comma. */
static void check_chosen(const char *const *texts, size_t count, const char *expected)
{
	static struct catalog_words_meant meant[CATALOG_WORDS_TRANSLATE_MAX];
	const struct catalog_span typed = {(const uint8_t *)"way", 3};
	const struct catalog_words_question question = {.words = {{.form = "way", .stem = "way"}},
							.typed = &typed,
							.count = 1,
							.language = "en"};
	char dir[SCRATCH_BYTES], path[SCRATCH_BYTES + 8], chosen[200] = "";
	struct catalog_store *store = scratch_store(dir, 1);
	struct catalog_words_table table;
	struct catalog_index_state state;
	struct catalog_index_text *text;
	struct catalog_txn *txn;
	const char *why;

	add_titles(store, "Pfad Gasse Route Spur", 0, 1);
	add_titles(store, "Bahn", 1, 100);
	(void)snprintf(path, sizeof path, "%s/words", dir);
	write_table(path, texts, count);
	assert_int_equal(catalog_words_table_open(path, &table, &why), 0);
	assert_int_equal(catalog_index_text_new(&text), 0);
	assert_int_equal(catalog_store_begin(store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &state), 0);
	assert_int_equal(
		catalog_words_translate_find(&table, text, txn, &state, &question, meant, &count),
		0);
	for (size_t i = 0, len = 0; i < count; i++)
		len += (size_t)snprintf(chosen + len, sizeof chosen - len, "%.20s,", meant[i].text);
	assert_string_equal(chosen, expected);
	catalog_index_segment_state_close(&state);
	catalog_store_end(txn);
	catalog_index_text_free(text);
	catalog_words_table_close(&table);
	scratch_end(dir, store);
}

static void test_a_frequent_translation_displaces_likelier_ones(void **state)
{
	(void)state;
	check_chosen((const char *[]){"Pfad", "Gasse", "Route", "Spur", "Bahn"}, 5,
		     "Pfad,Gasse,Bahn,Route,");
}

static void test_an_unlikely_translation_gives_the_simplest_form(void **state)
{
	(void)state;
	check_chosen((const char *[]){"die Bahn", "Bahn"}, 2, "Bahn,");
}

TEST_MAIN("found", cmocka_unit_test(test_the_newest_listing_tells_a_word_at_once),
	  cmocka_unit_test(test_a_frequent_translation_displaces_likelier_ones),
	  cmocka_unit_test(test_an_unlikely_translation_gives_the_simplest_form))
