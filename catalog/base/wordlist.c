#include "catalog/base/wordlist.h"

#include <string.h>

/* The hash is a polynomial in BASE with the bytes as coefficients.  It can be extended by one byte
 * at either end, so all prefixes or suffixes of a text are looked up in one pass. */
#define BASE 2654435761u

static uint32_t mix(uint32_t polynomial)
{
	return polynomial * BASE >> 16;
}

static uint32_t polynomial_of(const char *text, size_t len)
{
	uint32_t polynomial = 0;

	for (size_t i = 0; i < len; i++)
		polynomial = polynomial * BASE + (unsigned char)text[i];
	return polynomial;
}

uint32_t catalog_wordlist_hash(const char *text, size_t len)
{
	return mix(polynomial_of(text, len));
}

static const struct catalog_wordlist_entry *probe(const struct catalog_wordlist *list,
						  uint32_t hash, const char *text, size_t len)
{
	for (size_t at = hash; list->slots[at & list->slot_mask] != 0; at++) {
		const struct catalog_wordlist_entry *entry =
			&list->entries[list->slots[at & list->slot_mask] - 1];

		if (entry->len == len && memcmp(entry->word, text, len) == 0)
			return entry;
	}
	return NULL;
}

const struct catalog_wordlist_entry *catalog_wordlist_find(const struct catalog_wordlist *list,
							   const char *text, size_t len)
{
	return len > list->len_max ? NULL
				   : probe(list, catalog_wordlist_hash(text, len), text, len);
}

const struct catalog_wordlist_entry *
catalog_wordlist_find_ascii(const struct catalog_wordlist *list, const char *text, size_t len)
{
	char lower[CATALOG_WORDLIST_WORD_BYTES_MAX];

	if (len == 0 || len > list->len_max)
		return NULL;
	for (size_t i = 0; i < len; i++)
		lower[i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] | 0x20 : text[i]);
	return catalog_wordlist_find(list, lower, len);
}

const char *catalog_wordlist_concept(const struct catalog_wordlist *list, const char *word)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_find(list, word, strnlen(word, list->len_max + 1));

	return entry == NULL ? NULL : entry->concept;
}

bool catalog_wordlist_has(const struct catalog_wordlist *list, const char *word)
{
	return catalog_wordlist_concept(list, word) != NULL;
}

const struct catalog_wordlist_entry *catalog_wordlist_prefix(const struct catalog_wordlist *list,
							     const char *text, size_t len)
{
	const struct catalog_wordlist_entry *longest = NULL;
	uint32_t polynomial = 0;

	for (size_t n = 1; n <= len && n <= list->len_max; n++) {
		const struct catalog_wordlist_entry *entry;

		polynomial = polynomial * BASE + (unsigned char)text[n - 1];
		entry = probe(list, mix(polynomial), text, n);
		longest = entry != NULL ? entry : longest;
	}
	return longest;
}

const struct catalog_wordlist_entry *catalog_wordlist_suffix(const struct catalog_wordlist *list,
							     const char *text, size_t len)
{
	const struct catalog_wordlist_entry *longest = NULL;
	uint32_t polynomial = 0, power = 1;

	for (size_t n = 1; n <= len && n <= list->len_max; n++, power *= BASE) {
		const struct catalog_wordlist_entry *entry;

		polynomial += power * (unsigned char)text[len - n];
		entry = probe(list, mix(polynomial), text + len - n, n);
		longest = entry != NULL ? entry : longest;
	}
	return longest;
}

const struct catalog_wordlist_entry *catalog_wordlist_within(const struct catalog_wordlist *list,
							     const char *text)
{
	for (size_t i = 0; i < list->count; i++)
		if (strstr(text, list->entries[i].word) != NULL)
			return &list->entries[i];
	return NULL;
}
