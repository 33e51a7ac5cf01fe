#include "tests/test.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_columns, catalog_list_headings_dataset_prefixes,
	catalog_list_headings_dataset_suffixes, catalog_list_patterns_update, catalog_list_sizes;

static const char *word_of(const struct catalog_wordlist_entry *entry)
{
	return entry == NULL ? "none" : entry->word;
}

static void test_every_word_is_found_alone_and_at_either_end(void **state)
{
	const struct catalog_wordlist *list = &catalog_list_columns;
	char text[CATALOG_WORDLIST_WORD_BYTES_MAX + 3];

	(void)state;
	assert_true(list->count > 4000);
	for (size_t i = 0; i < list->count; i++) {
		const struct catalog_wordlist_entry *entry = &list->entries[i];

		snprintf(text, sizeof text, "-%s-", entry->word);
		assert_ptr_equal(catalog_wordlist_find(list, text + 1, entry->len), entry);
		assert_ptr_equal(catalog_wordlist_prefix(list, text + 1, entry->len + 1u), entry);
		assert_ptr_equal(catalog_wordlist_suffix(list, text, entry->len + 1u), entry);
		assert_false(catalog_wordlist_has(list, text + 1));
	}
}

static void test_the_longest_affix_wins(void **state)
{
	const struct catalog_wordlist *prefixes = &catalog_list_headings_dataset_prefixes,
				      *suffixes = &catalog_list_headings_dataset_suffixes;

	(void)state;
	assert_string_equal(word_of(catalog_wordlist_prefix(prefixes, "adatkeszletneve", 15)),
			    "adatkeszlet");
	assert_string_equal(word_of(catalog_wordlist_prefix(prefixes, "adatkeszletneve", 10)),
			    "adat");
	assert_string_equal(word_of(catalog_wordlist_suffix(suffixes, "nameofdataset", 13)),
			    "ofdataset");
	assert_null(catalog_wordlist_suffix(suffixes, "datasets", 8));
}

static void test_an_empty_text_matches_nothing(void **state)
{
	(void)state;
	assert_null(catalog_wordlist_concept(&catalog_list_columns, ""));
	assert_null(catalog_wordlist_prefix(&catalog_list_columns, "", 0));
	assert_null(catalog_wordlist_suffix(&catalog_list_columns, "", 0));
	assert_null(catalog_wordlist_within(&catalog_list_columns, ""));
	assert_null(catalog_wordlist_find_ascii(&catalog_list_sizes, "", 0));
}

static void test_only_the_ascii_lookup_ignores_case(void **state)
{
	(void)state;
	assert_string_equal(catalog_wordlist_concept(&catalog_list_sizes, "kib"), "1024");
	assert_null(catalog_wordlist_find(&catalog_list_sizes, "KiB", 3));
	assert_string_equal(word_of(catalog_wordlist_find_ascii(&catalog_list_sizes, "KiB.", 3)),
			    "kib");
}

static void test_the_outline_does_not_hide_a_word_in_capitals(void **state)
{
	const struct catalog_wordlist *list = &catalog_list_sizes;
	char text[CATALOG_WORDLIST_WORD_BYTES_MAX];

	(void)state;
	for (size_t i = 0; i < list->count; i++) {
		const struct catalog_wordlist_entry *entry = &list->entries[i];

		for (size_t k = 0; k < entry->len; k++)
			text[k] = (char)toupper((unsigned char)entry->word[k]);
		assert_ptr_equal(catalog_wordlist_find_ascii(list, text, entry->len), entry);
	}
}

static void test_a_pattern_matches_at_the_start_of_a_word(void **state)
{
	(void)state;
	assert_string_equal(
		word_of(catalog_wordlist_within(&catalog_list_patterns_update, " last updated ")),
		" updat");
	assert_null(catalog_wordlist_within(&catalog_list_patterns_update, " lastupdated "));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_every_word_is_found_alone_and_at_either_end),
		cmocka_unit_test(test_the_longest_affix_wins),
		cmocka_unit_test(test_an_empty_text_matches_nothing),
		cmocka_unit_test(test_only_the_ascii_lookup_ignores_case),
		cmocka_unit_test(test_the_outline_does_not_hide_a_word_in_capitals),
		cmocka_unit_test(test_a_pattern_matches_at_the_start_of_a_word),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
