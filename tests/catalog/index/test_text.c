/* A text has the same words wherever in it they stand, and however near to its end. */
#include "catalog/index/text/text.h"
#include "tests/test.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/utf8.h"

#define BYTES_MAX 300
#define ROUNDS    5000
#define SEED      19

static uint32_t draw(uint64_t *rng, uint32_t count)
{
	*rng = *rng * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
	return (uint32_t)(*rng >> 33) % count;
}

static int gather(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	return form == CATALOG_INDEX_TEXT_WORD
		       ? catalog_buffer_print(arg, "%.*s ", (int)word.len, (const char *)word.bytes)
		       : 0;
}

/* The same as gather() makes of a text of ASCII, byte by byte. */
static void gather_slowly(struct catalog_span bytes, struct catalog_buffer *words)
{
	for (size_t i = 0, len = 0; i <= bytes.len; i++) {
		bool is_letter = i < bytes.len && isalnum(bytes.bytes[i]) != 0;
		char next = (char)(is_letter ? tolower(bytes.bytes[i]) : ' ');

		if (is_letter ? len < CATALOG_INDEX_TEXT_WORD_BYTES_MAX : len > 0)
			assert_int_equal(catalog_buffer_append(words, &next, 1), 0);
		len = is_letter ? len + 1 : 0;
	}
}

static void test_words_of_ascii_are_its_letters_and_digits(void **state)
{
	static const char letters[] = "azAZ09mM", signs[] = "  -/:@[`{\x7f\n";
	struct catalog_index_text *text;
	uint64_t rng = SEED;

	(void)state;
	assert_int_equal(catalog_index_text_new(&text), 0);
	for (unsigned round = 0; round < ROUNDS; round++) {
		size_t len = 1 + draw(&rng, BYTES_MAX);
		uint32_t usual_len = 2 + draw(&rng, 40);
		struct catalog_buffer words = {0}, right = {0};
		uint8_t *bytes = malloc(len); /* no more, so that reading beyond it is seen */

		assert_non_null(bytes);
		for (size_t i = 0; i < len; i++)
			bytes[i] = (uint8_t)(draw(&rng, usual_len) == 0
						     ? signs[draw(&rng, sizeof signs - 1)]
						     : letters[draw(&rng, sizeof letters - 1)]);
		assert_int_equal(catalog_index_text_words(text, (struct catalog_span){bytes, len},
							  0, gather, &words),
				 0);
		gather_slowly((struct catalog_span){bytes, len}, &right);
		if (words.len != right.len ||
		    (right.len > 0 && memcmp(words.bytes, right.bytes, right.len) != 0))
			fail_msg("seed %d, round %u: %.*s", SEED, round, (int)len, bytes);
		catalog_buffer_close(&words);
		catalog_buffer_close(&right);
		free(bytes);
	}
	catalog_index_text_free(text);
}

static void test_a_byte_that_is_no_utf8_is_found_at_any_place(void **state)
{
	char bytes[40];

	(void)state;
	for (size_t len = 1; len <= sizeof bytes; len++)
		for (size_t at = 0; at < len; at++) {
			memset(bytes, 'a', sizeof bytes);
			assert_int_equal(catalog_utf8_check(bytes, len), 0);
			bytes[at] = (char)0x80;
			assert_int_not_equal(catalog_utf8_check(bytes, len), 0);
		}
}

TEST_MAIN("catalog/index/text", cmocka_unit_test(test_words_of_ascii_are_its_letters_and_digits),
	  cmocka_unit_test(test_a_byte_that_is_no_utf8_is_found_at_any_place))
