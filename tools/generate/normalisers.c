/* Each normaliser calls the function that the product applies to its input, so the two cannot
 * differ.  Add that function's source file to tools_mkwords_SOURCES. */
#include "tools/generate/normalisers.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/heading.h"
#include "catalog/base/lower.h"

#define WORD_BYTES (CATALOG_WORDLIST_WORD_BYTES_MAX + 1)

static void write_exact(const char *spelling, char ret_word[WORD_BYTES])
{
	(void)snprintf(ret_word, WORD_BYTES, "%s", spelling); /* fits */
}

static void write_lower(const char *spelling, char ret_word[WORD_BYTES])
{
	(void)catalog_lower_write(spelling, ret_word, WORD_BYTES); /* "" if too long */
}

static void write_heading(const char *spelling, char ret_word[WORD_BYTES])
{
	catalog_heading_normalise(spelling, strlen(spelling), ret_word);
}

static const struct tools_normaliser normalisers[] = {
	{"exact", write_exact},
	{"lower", write_lower},
	{"heading", write_heading},
};

const struct tools_normaliser *tools_normalisers_find(const char *name)
{
	for (size_t i = 0; i < sizeof normalisers / sizeof *normalisers; i++)
		if (strcmp(name, normalisers[i].name) == 0)
			return &normalisers[i];
	return NULL;
}
