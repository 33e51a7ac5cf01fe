#include "catalog/base/wordlist.h"

#include <string.h>

#define BASE 2654435761u

uint32_t catalog_wordlist_hash(const char *text, size_t len)
{
	uint32_t polynomial = 0;

	for (size_t i = 0; i < len; i++)
		polynomial = polynomial * BASE + (unsigned char)text[i];
	return polynomial * BASE >> 16;
}

uint32_t catalog_wordlist_outline(const char *text, size_t len)
{
	uint32_t first = (unsigned char)text[0] | 0x20u,
		 last = (unsigned char)text[len - 1] | 0x20u;

	return ((uint32_t)len << 16 | first << 8 | last) * BASE >> 16;
}

/* Most texts are not in a list, and this shows it without reading them. */
static inline bool may_have(const struct catalog_wordlist *list, const char *text, size_t len)
{
	uint32_t outline;

	if (len == 0 || len > list->len_max)
		return false;
	outline = catalog_wordlist_outline(text, len);
	return (list->outlines[outline / 8 & list->slot_mask] >> outline % 8 & 1) != 0;
}

static const struct catalog_wordlist_entry *probe(const struct catalog_wordlist *list,
						  const char *text, size_t len)
{
	for (size_t at = catalog_wordlist_hash(text, len); list->slots[at & list->slot_mask] != 0;
	     at++) {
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
	return may_have(list, text, len) ? probe(list, text, len) : NULL;
}

const struct catalog_wordlist_entry *
catalog_wordlist_find_ascii(const struct catalog_wordlist *list, const char *text, size_t len)
{
	char lower[CATALOG_WORDLIST_WORD_BYTES_MAX];

	if (!may_have(list, text, len))
		return NULL;
	for (size_t i = 0; i < len; i++)
		lower[i] = (char)(text[i] >= 'A' && text[i] <= 'Z' ? text[i] | 0x20 : text[i]);
	return probe(list, lower, len);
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
	const struct catalog_wordlist_entry *entry = NULL;

	for (size_t n = len < list->len_max ? len : list->len_max; entry == NULL && n > 0; n--)
		entry = catalog_wordlist_find(list, text, n);
	return entry;
}

const struct catalog_wordlist_entry *catalog_wordlist_suffix(const struct catalog_wordlist *list,
							     const char *text, size_t len)
{
	const struct catalog_wordlist_entry *entry = NULL;

	for (size_t n = len < list->len_max ? len : list->len_max; entry == NULL && n > 0; n--)
		entry = catalog_wordlist_find(list, text + len - n, n);
	return entry;
}

const struct catalog_wordlist_entry *catalog_wordlist_within(const struct catalog_wordlist *list,
							     const char *text)
{
	for (size_t i = 0; i < list->count; i++)
		if (strstr(text, list->entries[i].word) != NULL)
			return &list->entries[i];
	return NULL;
}
