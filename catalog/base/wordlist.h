/* catalog/base/wordlist.h - matching text against the word lists in catalog/data/.
 *
 * The build compiles each list to a constant (catalog/data/README.md), which its user declares:
 *
 *     extern const struct catalog_wordlist catalog_list_columns;
 *
 * Words are stored normalised and compared byte by byte, so the caller must normalise its text with
 * the function that the list names in @normalise.
 *
 * Threads  any: lists are constant.
 */
#ifndef CATALOG_BASE_WORDLIST_H
#define CATALOG_BASE_WORDLIST_H

#include <stddef.h>
#include <stdint.h>

#define CATALOG_WORDLIST_WORD_BYTES_MAX 400
#define CATALOG_WORDLIST_ENTRIES_MAX    30000

struct catalog_wordlist_entry {
	const char *word; /* never empty */
	const char *concept;
	uint16_t len;           /* of word */
	uint16_t concept_index; /* position of the concept in the list's main file, from 0 */
};

struct catalog_wordlist {
	/* In file order: the main file, then the languages in the order of their codes. */
	const struct catalog_wordlist_entry *entries;
	size_t count;
	size_t len_max; /* of the longest word */
	/* Hash table with linear probing: 1 + the index of an entry, or 0 for a free slot. */
	const uint16_t *slots;
	size_t slot_mask; /* the number of slots, a power of two, minus 1 */
	/* One byte for each slot.  Bit n is set if a word's outline, modulo the bit count, is n. */
	const uint8_t *outlines;
};

/* The entry whose word equals text[0..len), or NULL. */
const struct catalog_wordlist_entry *catalog_wordlist_find(const struct catalog_wordlist *list,
							   const char *text, size_t len);

/* Likewise for a list with "@normalise ascii": the case of A to Z in text is ignored. */
const struct catalog_wordlist_entry *
catalog_wordlist_find_ascii(const struct catalog_wordlist *list, const char *text, size_t len);

/* The concept of a NUL-terminated word, or NULL if the list lacks the word. */
const char *catalog_wordlist_concept(const struct catalog_wordlist *list, const char *word);

/* Whether the list contains a NUL-terminated word. */
bool catalog_wordlist_has(const struct catalog_wordlist *list, const char *word);

/* The entry with the longest word that text[0..len) starts with, or NULL. */
const struct catalog_wordlist_entry *catalog_wordlist_prefix(const struct catalog_wordlist *list,
							     const char *text, size_t len);

/* The entry with the longest word that text[0..len) ends with, or NULL. */
const struct catalog_wordlist_entry *catalog_wordlist_suffix(const struct catalog_wordlist *list,
							     const char *text, size_t len);

/* The first entry whose word occurs anywhere in the NUL-terminated text, or NULL.  Takes time in
 * proportion to the size of the list. */
const struct catalog_wordlist_entry *catalog_wordlist_within(const struct catalog_wordlist *list,
							     const char *text);

/* The hash of text[0..len) that selects a slot.  It is the same on every processor. */
uint32_t catalog_wordlist_hash(const char *text, size_t len);

/* A hash of the length (not 0) and the first and last byte, ignoring ASCII case. */
uint32_t catalog_wordlist_outline(const char *text, size_t len);

#endif
