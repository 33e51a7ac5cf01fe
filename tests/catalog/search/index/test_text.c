/* A text has the same words wherever in it they stand, and however near to its end. */
#include "catalog/base/count.h"
#include "catalog/search/text/text.h"
#include "tests/test.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/utf8.h"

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

/* All forms that were given, as a text; a mark is where one stands in it, plus one. */
struct marker {
	struct catalog_index_text *text;
	struct catalog_buffer all;
	size_t again;
};

static int mark(void *arg, enum catalog_index_text_form form, struct catalog_span word)
{
	struct marker *marker = arg;
	uint32_t *own = catalog_index_text_mark(marker->text);

	if (own != NULL)
		*own = (uint32_t)marker->all.len + 1;
	return catalog_buffer_print(&marker->all, "%d%.*s%c", form, (int)word.len,
				    (const char *)word.bytes, '\0');
}

static int repeat(struct marker *marker, uint32_t own)
{
	char form[CATALOG_INDEX_TEXT_WORD_BYTES_MAX + 2];

	return own == 0 ? 0
			: catalog_buffer_append(&marker->all, form,
						1 + (size_t)snprintf(form, sizeof form, "%s",
								     marker->all.bytes + own - 1));
}

static int mark_again(void *arg, const struct catalog_index_text_marks *marks, size_t count)
{
	struct marker *marker = arg;
	int r = 0;

	for (size_t i = 0; r == 0 && i < count; i++)
		if ((r = repeat(marker, marks[i].word)) == 0)
			r = repeat(marker, marks[i].stem);
	marker->again += count;
	return r;
}

/* Words that come often, and more others than are kept. */
static void write_words(uint64_t *rng, struct catalog_buffer *bytes)
{
	static const char *const often[] = {
		"rivers",  "River",   "the",  "COVID",    "19",
		"Straßen", "données", "mice", "水質監測", "internationalisations"};
	static const char *const between[] = {" ", " ", " ", ", ", "-", "\n", " – "};

	bytes->len = 0;
	for (uint32_t left = 1 + draw(rng, 80); left > 0; left--) {
		int r = draw(rng, 4) == 0
				? catalog_buffer_print(bytes, "w%uings", draw(rng, 100000))
				: catalog_buffer_print(bytes, "%s", often[draw(rng, COUNT(often))]);

		assert_int_equal(r, 0);
		assert_int_equal(
			catalog_buffer_print(bytes, "%s", between[draw(rng, COUNT(between))]), 0);
	}
}

static void test_marks_stand_for_the_forms_that_they_were_set_on(void **state)
{
	static const char *const tags[] = {"en", "de", "und"};
	struct marker quick = {0}, slow = {0};
	struct catalog_buffer bytes = {0};
	uint64_t rng = SEED;

	(void)state;
	assert_int_equal(catalog_index_text_new(&quick.text), 0);
	assert_int_equal(catalog_index_text_new(&slow.text), 0);
	for (unsigned round = 0; round < ROUNDS / 2; round++) {
		uint32_t set = catalog_index_text_language(tags[draw(&rng, COUNT(tags))]);

		if (draw(&rng, 10) == 0)
			set |= catalog_index_text_language("fr");
		if (round % 100 == 0) {
			quick.all.len = slow.all.len = 0;
			catalog_index_text_begin(quick.text);
		}
		write_words(&rng, &bytes);
		assert_int_equal(catalog_index_text_marked_words(quick.text,
								 catalog_buffer_span(&bytes), set,
								 mark, mark_again, &quick),
				 0);
		assert_int_equal(catalog_index_text_words(slow.text, catalog_buffer_span(&bytes),
							  set, mark, &slow),
				 0);
		if (quick.all.len != slow.all.len ||
		    memcmp(quick.all.bytes, slow.all.bytes, slow.all.len) != 0)
			fail_msg("seed %d, round %u: %.*s", SEED, round, (int)bytes.len,
				 bytes.bytes);
	}
	assert_true(quick.again > ROUNDS);
	catalog_index_text_free(quick.text);
	catalog_index_text_free(slow.text);
	catalog_buffer_close(&quick.all);
	catalog_buffer_close(&slow.all);
	catalog_buffer_close(&bytes);
}

/* Whether all of a text is characters, one by one, and whether none of them is a control. */
static bool is_utf8_slowly(const char *bytes, size_t len, bool *ret_is_line)
{
	uint32_t character;
	int used = 0;

	*ret_is_line = true;
	for (size_t i = 0; i < len; i += (size_t)used) {
		used = catalog_utf8_next(bytes + i, len - i, &character);
		if (used < 0)
			return *ret_is_line = false;
		if (character < ' ' || (character >= 0x7f && character < 0xa0))
			*ret_is_line = false;
	}
	return true;
}

static void test_any_two_bytes_are_judged_as_they_are_one_by_one(void **state)
{
	char bytes[] = "sixteen and more letters ..\x80\x80 and more of them behind";
	char *two = strchr(bytes, '.');

	(void)state;
	for (unsigned i = 0; i < 3 << 16; i++) {
		bool is_line, is_utf8;

		two[0] = (char)(i >> 8);
		two[1] = (char)i;
		two[2] = (char)(i >> 16 > 0 ? 0x80 : ' ');
		two[3] = (char)(i >> 16 > 1 ? 0x80 : ' ');
		is_utf8 = is_utf8_slowly(bytes, sizeof bytes - 1, &is_line);
		if ((catalog_utf8_check(bytes, sizeof bytes - 1) == 0) != is_utf8 ||
		    catalog_utf8_is_text(bytes, sizeof bytes - 1, false) != is_line)
			fail_msg("%#x", i);
	}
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

TEST_MAIN("catalog/search/text", cmocka_unit_test(test_words_of_ascii_are_its_letters_and_digits),
	  cmocka_unit_test(test_marks_stand_for_the_forms_that_they_were_set_on),
	  cmocka_unit_test(test_any_two_bytes_are_judged_as_they_are_one_by_one),
	  cmocka_unit_test(test_a_byte_that_is_no_utf8_is_found_at_any_place))
