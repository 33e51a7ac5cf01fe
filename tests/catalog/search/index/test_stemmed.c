/* Stems: which words have one is kept, instead of which listings; so whoever asks for a form of a
 * word finds the listings that a look at each would find, whatever was merged and deleted. */
#include "tests/catalog/search/index/asking.h"

#include <string.h>

#include "catalog/search/index/merge.h"
#include "catalog/search/text/stemmed.h"

#define LISTINGS_MAX 400
#define ROUNDS       2000

static uint32_t random_below(uint32_t *seed, uint32_t end)
{
	*seed = *seed * 1664525u + 1013904223u;
	return (*seed >> 8) % end;
}

/* --- terms ------------------------------------------------------------------------------- */

static size_t make_word(uint32_t *seed, uint8_t *bytes, size_t most)
{
	static const char letters[] = "aeinrst\xd0\xb5\xe6\xb0\xb4";
	size_t len = 1 + random_below(seed, (uint32_t)most);

	for (size_t i = 0; i < len; i++)
		bytes[i] = (uint8_t)letters[random_below(seed, sizeof letters - 1)];
	return len;
}

static void test_a_word_of_a_stem_is_read_as_it_was_written(void **state)
{
	uint32_t seed = 20261222;

	(void)state;
	printf("seed %u\n", seed);
	for (int i = 0; i < ROUNDS; i++) {
		uint8_t stem[CATALOG_INDEX_TEXT_WORD_BYTES_MAX],
			word[CATALOG_INDEX_TEXT_WORD_BYTES_MAX];
		uint8_t bytes[CATALOG_INDEX_STEMMED_BYTES_MAX];
		size_t stem_len = make_word(&seed, stem, sizeof stem);
		size_t same = random_below(&seed, (uint32_t)stem_len + 1), len;
		uint32_t bit = random_below(&seed, 32);
		uint32_t languages = bit == 31 ? UINT32_MAX : UINT32_C(1) << bit;
		struct catalog_index_stemmed read;
		struct catalog_span term;

		memcpy(word, stem, same);
		len = same < sizeof word ? same + make_word(&seed, word + same, sizeof word - same)
					 : same;
		term = catalog_index_stemmed_write((struct catalog_span){stem, stem_len},
						   (struct catalog_span){word, len}, languages,
						   bytes);
		assert_true(term.len <= sizeof bytes);
		assert_memory_equal(term.bytes, stem, stem_len);
		assert_true(term.bytes[term.len - 1] > CATALOG_INDEX_TEXT_WORD);
		assert_true(catalog_index_stemmed_read(term, &read));
		assert_int_equal(read.languages, languages);
		assert_int_equal(read.len, len);
		assert_memory_equal(read.bytes, word, len);
		/* Damaged, it is read as another or as none. */
		bytes[random_below(&seed, (uint32_t)term.len)] = (uint8_t)random_below(&seed, 256);
		term.len = random_below(&seed, (uint32_t)term.len + 1);
		if (catalog_index_stemmed_read(term, &read))
			assert_true(read.len <= sizeof read.bytes);
	}
}

/* --- listings ---------------------------------------------------------------------------- */

static const char *const families[][3] = {
	{"yield", "yields", "yielding"},
	{"price", "prices", "priced"},
	{"house", "houses", "housing"},
	{"fishing", "fished", "fishes"},
};
#define FAMILIES (sizeof families / sizeof *families)

struct model {
	unsigned has; /* families, as bits */
	bool is_there;
};

struct change {
	const struct catalog_member *member;
	struct catalog_value *listings[LISTINGS_MAX]; /* by entry; NULL: none */
	bool removed[LISTINGS_MAX];
};

static int apply(struct catalog_txn *txn, void *arg)
{
	const struct change *change = arg;
	struct catalog_index_batch *batch = NULL;
	int r = catalog_index_batch_new(txn, &batch);

	for (size_t i = 0; r == 0 && i < LISTINGS_MAX; i++) {
		if (change->listings[i] != NULL)
			r = catalog_index_batch_add(batch, change->member, i, change->listings[i],
						    INT64_MAX);
		if (r == 0 && change->removed[i])
			r = catalog_index_batch_remove(batch, change->member->index, i);
	}
	if (r == 0)
		r = catalog_index_batch_finish(batch);
	catalog_index_batch_free(batch);
	return r;
}

static struct catalog_value *make_listing(uint32_t *seed, unsigned *has)
{
	struct catalog_value *listing = catalog_value_new_map(), *title = catalog_value_new_map();
	char text[200] = "table";
	size_t len = strlen(text);

	*has = 0;
	for (uint32_t n = random_below(seed, 4); n > 0; n--) {
		uint32_t family = random_below(seed, FAMILIES);

		len += (size_t)snprintf(text + len, sizeof text - len, " %s",
					families[family][random_below(seed, 3)]);
		*has |= 1u << family;
	}
	/* What does not say its language has English stems. */
	put(title, random_below(seed, 2) == 0 ? "en" : "und", catalog_value_new_string(text));
	put(listing, "title", title);
	return listing;
}

static int merge_all(struct catalog_txn *txn, void *arg)
{
	struct catalog_index_state state;
	uint64_t spent;
	int r = catalog_index_segment_state_open(txn, &state);

	(void)arg;
	while (r == 0 && catalog_index_merge_is_due(&state, CATALOG_INDEX_DUE_IDLE)) {
		r = catalog_index_merge_begin(txn, &state, CATALOG_INDEX_DUE_IDLE);
		if (r == 0)
			r = catalog_index_merge_work(txn, &state, CATALOG_INDEX_MERGE_PIECE,
						     &spent);
	}
	if (r == 0)
		r = catalog_index_segment_state_save(txn, &state);
	catalog_index_segment_state_close(&state);
	return r;
}

static void check(struct fixture *fixture, const struct model models[LISTINGS_MAX])
{
	for (unsigned family = 0; family < FAMILIES; family++) {
		uint64_t expected = 0;

		for (size_t i = 0; i < LISTINGS_MAX; i++)
			expected += models[i].is_there && (models[i].has >> family & 1) != 0;
		for (size_t form = 0; form < 3; form++)
			assert_int_equal(total_of(fixture, families[family][form]), expected);
	}
}

/* How many listings the index believes to have a stem. */
static uint32_t count_stem(struct fixture *fixture, const char *stem)
{
	struct catalog_index_list lists[CATALOG_INDEX_TERMS_FORMS];
	struct catalog_index_state state;
	struct catalog_cursor *cursor;
	struct catalog_txn *txn;
	uint32_t count = 0;

	assert_int_equal(catalog_store_begin(fixture->store, &txn), 0);
	assert_int_equal(catalog_index_segment_state_open(txn, &state), 0);
	assert_int_equal(catalog_store_cursor_open(txn, CATALOG_TABLE_POSTINGS, &cursor), 0);
	for (size_t i = 0; i < state.count; i++) {
		assert_int_equal(catalog_index_terms_find_forms(
					 cursor, state.segments[i].id,
					 (struct catalog_span){(const uint8_t *)stem, strlen(stem)},
					 lists),
				 0);
		count += lists[1].count;
	}
	catalog_store_cursor_close(cursor);
	catalog_index_segment_state_close(&state);
	catalog_store_end(txn);
	return count;
}

static void test_any_form_finds_what_has_another(void **state)
{
	struct fixture *fixture = *state;
	struct model models[LISTINGS_MAX] = {{0}};
	uint32_t seed = 20261222;
	size_t next = 0;

	printf("seed %u\n", seed);
	while (next < LISTINGS_MAX) {
		struct change change = {.member = &fixture->member};

		for (uint32_t n = 1 + random_below(&seed, 60); n > 0 && next < LISTINGS_MAX; n--) {
			change.listings[next] = make_listing(&seed, &models[next].has);
			models[next++].is_there = true;
		}
		for (uint32_t n = random_below(&seed, 20); n > 0; n--) {
			size_t i = random_below(&seed, (uint32_t)next);

			change.removed[i] = true;
			models[i].is_there = false;
		}
		assert_int_equal(catalog_store_write(fixture->store, apply, &change), 0);
		for (size_t i = 0; i < LISTINGS_MAX; i++)
			catalog_value_free(change.listings[i]);
		check(fixture, models);
	}
	assert_int_equal(catalog_store_write(fixture->store, merge_all, NULL), 0);
	check(fixture, models);
	assert_true(count_stem(fixture, "yield") > 0);
}

/* Else a word that no listing has any more would not be taken for a slip. */
static void test_a_stem_goes_with_the_last_listing_that_has_it(void **state)
{
	struct fixture *fixture = *state;
	struct change change = {.member = &fixture->member};
	struct model models[LISTINGS_MAX] = {{0}};
	uint32_t seed = 20261222;

	for (size_t i = 0; i < LISTINGS_MAX; i++)
		change.listings[i] = make_listing(&seed, &models[i].has);
	assert_int_equal(catalog_store_write(fixture->store, apply, &change), 0);
	assert_true(count_stem(fixture, "yield") > 0);
	for (size_t i = 0; i < LISTINGS_MAX; i++) {
		catalog_value_free(change.listings[i]);
		change.listings[i] = NULL;
		/* So many of the others that it pays to write the segment anew. */
		models[i].is_there = (models[i].has & 1) == 0 && i % 4 == 0;
		change.removed[i] = !models[i].is_there;
	}
	assert_int_equal(catalog_store_write(fixture->store, apply, &change), 0);
	assert_int_equal(catalog_store_write(fixture->store, merge_all, NULL), 0);
	check(fixture, models);
	assert_int_equal(count_stem(fixture, "yield"), 0);
	assert_true(count_stem(fixture, "price") > 0);
}

TEST_MAIN("stems", cmocka_unit_test(test_a_word_of_a_stem_is_read_as_it_was_written),
	  A_TEST(test_any_form_finds_what_has_another),
	  A_TEST(test_a_stem_goes_with_the_last_listing_that_has_it))
