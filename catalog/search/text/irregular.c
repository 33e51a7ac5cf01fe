#include "catalog/search/text/irregular.h"

#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/base/wordlist.h"

#define WORD_BYTES_MAX 40
#define ENDING_LEAST   5 /* letters of a word whose ending is looked at */

/* An entry is "form>base", and its concept names its languages. */
extern const struct catalog_wordlist catalog_list_inflections_word, catalog_list_inflections_ending;

/* The bit of the first three letters of a word, and its length. */
static uint32_t head_of(const char *word, size_t len)
{
	uint32_t letters = (uint8_t)word[0] | (uint32_t)(uint8_t)word[1] << 8 |
			   (uint32_t)(uint8_t)word[2] << 16 | (uint32_t)len << 24;

	return letters * UINT32_C(2654435761) >> 22;
}

/* Likewise of the two bytes before the end of a word. */
static uint32_t tail_of(const char *end)
{
	const char last[] = {end[-2], end[-1], 0};

	return head_of(last, 2);
}

static bool is_of(const struct catalog_wordlist_entry *entry, const char *language)
{
	return strchr(entry->concept, language[0]) != NULL && /* rules out most at little cost */
	       catalog_one_of_words(language, entry->concept);
}

static void set_bit(uint64_t *bits, uint32_t number)
{
	bits[number / 64] |= UINT64_C(1) << number % 64;
}

static bool has_bit(const uint64_t *bits, uint32_t number)
{
	return (bits[number / 64] >> number % 64 & 1) != 0;
}

void catalog_index_irregular_open(const char *language,
				  struct catalog_index_irregular *ret_irregular)
{
	const struct catalog_wordlist *words = &catalog_list_inflections_word;
	const struct catalog_wordlist *endings = &catalog_list_inflections_ending;
	struct catalog_index_irregular irregular = {.language = language};

	for (size_t i = 0; i < words->count; i++) {
		const char *at = words->entries[i].word;

		if (is_of(&words->entries[i], language))
			set_bit(irregular.heads, head_of(at, strcspn(at, ">")));
	}
	for (size_t i = 0; i < endings->count; i++) {
		const char *at = endings->entries[i].word;

		if (is_of(&endings->entries[i], language))
			set_bit(irregular.tails, tail_of(at + strcspn(at, ">")));
	}
	*ret_irregular = irregular;
}

/* The base of form[0..len) in a list, or NULL. */
static const char *find_base(const struct catalog_wordlist *list, const char *language,
			     const char *form, size_t len)
{
	for (size_t i = 0; i < list->count; i++) {
		const struct catalog_wordlist_entry *entry = &list->entries[i];

		if (entry->len > len && entry->word[len] == '>' &&
		    memcmp(entry->word, form, len) == 0 && is_of(entry, language))
			return entry->word + len + 1;
	}
	return NULL;
}

/* The base of the longest listed ending of a word that is not the whole word, or NULL. */
static const char *find_ending(const char *language, const char *word, size_t len, size_t *ret_kept)
{
	const struct catalog_wordlist *endings = &catalog_list_inflections_ending;
	const char *base = NULL;

	for (size_t own = len - 1 < endings->len_max ? len - 1 : endings->len_max;
	     own > 1 && base == NULL; own--) {
		base = find_base(endings, language, word + len - own, own);
		*ret_kept = len - own;
	}
	return base;
}

size_t catalog_index_irregular_find(const struct catalog_index_irregular *irregular,
				    struct catalog_span word, char *ret_base)
{
	const char *bytes = (const char *)word.bytes, *base = NULL;
	size_t kept = 0, len;

	if (word.len > WORD_BYTES_MAX || word.len < 3)
		return 0;
	if (has_bit(irregular->heads, head_of(bytes, word.len)))
		base = find_base(&catalog_list_inflections_word, irregular->language, bytes,
				 word.len);
	if (base == NULL && word.len >= ENDING_LEAST &&
	    has_bit(irregular->tails, tail_of(bytes + word.len)))
		base = find_ending(irregular->language, bytes, word.len, &kept);
	if (base == NULL)
		return 0;
	len = strlen(base);
	memcpy(ret_base, bytes, kept);
	memcpy(ret_base + kept, base, len);
	return kept + len;
}
