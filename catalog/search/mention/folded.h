/* catalog/search/mention/folded.h - the form in which text is compared with names.
 *
 * Letters lose their case and accents, Chinese characters are simplified, and digits become ASCII.
 * Each run of other characters becomes one byte: a space if it may occur within a name, else a
 * comma.  tools/generate/mkplaces.c folds the names with the same function.
 */
#ifndef CATALOG_SEARCH_MENTION_FOLDED_H
#define CATALOG_SEARCH_MENTION_FOLDED_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/search/mention/mention.h"

#define CATALOG_FOLDED_BYTES_MAX (3 * CATALOG_MENTION_CHARACTERS_MAX)

enum catalog_folded_flag {
	CATALOG_FOLDED_BOUNDARY = 1, /* a word may start or end before this byte */
	CATALOG_FOLDED_UPPER = 2,
	CATALOG_FOLDED_LOWER = 4,
	CATALOG_FOLDED_UNSPACED = 8, /* a script without spaces between words */
	CATALOG_FOLDED_SPACED = 16,  /* a separator that includes white space */
};

struct catalog_folded_byte {
	uint16_t offset; /* of its character in the original text */
	uint8_t flags;   /* 0 except in the first byte of a character */
	/* Of a separator: its first character other than white space, with '-' for every dash and
	 * '?' for others outside ASCII; or ' '.  Otherwise 0. */
	char sign;
};

struct catalog_folded {
	size_t len;
	bool has_lower_word; /* some word starts with a lower-case letter */
	bool has_lower;
	/* bytes[len] is NUL, and info[len] is a boundary at the end of the text. */
	char bytes[CATALOG_FOLDED_BYTES_MAX + 1];
	struct catalog_folded_byte info[CATALOG_FOLDED_BYTES_MAX + 1];
};

void catalog_folded_init(struct catalog_folded *folded, struct catalog_span text);

static inline bool catalog_folded_has(const struct catalog_folded *folded, size_t at,
				      unsigned flags)
{
	return (folded->info[at].flags & flags) != 0;
}

static inline bool catalog_folded_is_digit(const struct catalog_folded *folded, size_t at)
{
	return folded->bytes[at] >= '0' && folded->bytes[at] <= '9';
}

/* The position after a space at the given position, if there is one. */
static inline size_t catalog_folded_skip_space(const struct catalog_folded *folded, size_t at)
{
	return at + (folded->bytes[at] == ' ');
}

#endif
