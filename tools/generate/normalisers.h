/* tools/generate/normalisers.h - the functions that a word list can name in @normalise. */
#ifndef TOOLS_GENERATE_NORMALISERS_H
#define TOOLS_GENERATE_NORMALISERS_H

#include "catalog/base/wordlist.h"

struct tools_normaliser {
	const char *name;
	/* Write the normal form of a spelling of at most CATALOG_WORDLIST_WORD_BYTES_MAX bytes, or
	 * "" if it has none. */
	void (*write)(const char *spelling, char ret_word[CATALOG_WORDLIST_WORD_BYTES_MAX + 1]);
};

/* The normaliser with this name, or NULL. */
const struct tools_normaliser *tools_normalisers_find(const char *name);

#endif
