#include "catalog/base/wordlist.h"

#include <string.h>

/* FNV-1a, with the high bits folded into the low ones that select the slot. */
uint32_t catalog_wordlist_hash(const char *text, size_t len)
{
	uint32_t hash = 2166136261u;

	for (size_t i = 0; i < len; i++)
		hash = (hash ^ (unsigned char)text[i]) * 16777619u;
	return hash ^ hash >> 16;
}

const struct catalog_wordlist_entry *catalog_wordlist_find(const struct catalog_wordlist *list,
							   const char *text, size_t len)
{
	if (len == 0 || len > list->len_max)
		return NULL;
	for (size_t at = catalog_wordlist_hash(text, len);; at++) {
		size_t slot = list->slots[at & list->slot_mask];
		const struct catalog_wordlist_entry *entry;

		if (slot == 0)
			return NULL;
		entry = &list->entries[slot - 1];
		if (entry->len == len && memcmp(entry->word, text, len) == 0)
			return entry;
	}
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

	for (size_t n = len < list->len_max ? len : list->len_max; n > 0 && entry == NULL; n--)
		entry = catalog_wordlist_find(list, text, n);
	return entry;
}

const struct catalog_wordlist_entry *catalog_wordlist_suffix(const struct catalog_wordlist *list,
							     const char *text, size_t len)
{
	const struct catalog_wordlist_entry *entry = NULL;

	for (size_t n = len < list->len_max ? len : list->len_max; n > 0 && entry == NULL; n--)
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
