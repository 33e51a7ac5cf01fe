#include "tests/test.h"

#include <string.h>

#include "catalog/search/translate/cache.h"

/* Remember a translation, and take it back into memory that is filled with a byte. */
static void give_back(const struct catalog_words_meant *meant, int byte,
		      struct catalog_words_meant *ret_meant)
{
	const struct catalog_span key = {(const uint8_t *)"school", 6};
	const struct catalog_words_frequency found = {.count = 0};
	struct catalog_words_cache *cache;
	size_t count;

	assert_int_equal(catalog_words_cache_new(&cache), 0);
	catalog_words_cache_put(cache, &found, key, meant, 1);
	memset(ret_meant, byte, sizeof *ret_meant);
	assert_true(catalog_words_cache_get(cache, &found, key, ret_meant, 1, &count));
	assert_int_equal(count, 1);
	catalog_words_cache_free(cache);
}

static void test_a_translation_comes_back_whatever_its_place_held(void **state)
{
	(void)state;
	for (int flags = 0; flags < 16; flags++) {
		const struct catalog_words_meant meant = {
			.language = "fr",
			.text = "école",
			.terms = {{.form = "ecole", .stem = "ecol"}},
			.term_count = 1,
			.is_word = (flags & 1) != 0,
			.begins = (flags & 2) != 0,
			.is_phrase = (flags & 4) != 0,
			.is_loose = (flags & 8) != 0,
			.found = 12,
			.weight = 0.5f,
			.place = 3,
		};

		for (int byte = 0; byte < 2; byte++) {
			struct catalog_words_meant back;

			give_back(&meant, byte, &back);
			assert_string_equal(back.language, "fr");
			assert_string_equal(back.text, "école");
			assert_int_equal(back.term_count, 1);
			assert_string_equal(back.terms[0].form, "ecole");
			assert_string_equal(back.terms[0].stem, "ecol");
			assert_int_equal(back.rarest, 0);
			assert_int_equal(back.is_word, meant.is_word);
			assert_int_equal(back.begins, meant.begins);
			assert_int_equal(back.is_phrase, meant.is_phrase);
			assert_int_equal(back.is_loose, meant.is_loose);
			assert_int_equal(back.found, 12);
			assert_float_equal(back.weight, 0.5f, 0);
			assert_int_equal(back.place, 3);
		}
	}
}

TEST_MAIN("recall", cmocka_unit_test(test_a_translation_comes_back_whatever_its_place_held))
