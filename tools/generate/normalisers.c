/* Each normaliser calls the function that the product applies to its input, so the two cannot
 * differ.  Add that function's source file to tools_mkwords_SOURCES. */
#include "tools/generate/normalisers.h"

#include <stdio.h>
#include <string.h>

#include <unicode/unorm2.h>
#include <unicode/ustring.h>

#include "catalog/base/heading.h"
#include "catalog/base/casefold.h"
#include "catalog/search/text/irregular.h"
#include "catalog/search/text/letter.h"
#include "catalog/vocabulary/fold.h"

#define WORD_BYTES (CATALOG_WORDLIST_WORD_BYTES_MAX + 1)

static void write_exact(const char *spelling, char ret_word[WORD_BYTES])
{
	(void)snprintf(ret_word, WORD_BYTES, "%s", spelling); /* fits */
}

static void write_lower(const char *spelling, char ret_word[WORD_BYTES])
{
	(void)catalog_casefold_write(spelling, ret_word, WORD_BYTES); /* "" if too long */
}

static void write_heading(const char *spelling, char ret_word[WORD_BYTES])
{
	catalog_heading_normalise(spelling, strlen(spelling), ret_word);
}

/* "Mise à jour*" becomes " mise a jour": a * removes the space that marks the end of a word. */
static void write_pattern(const char *spelling, char ret_word[WORD_BYTES])
{
	char words[CATALOG_HEADING_WORDS_BYTES];
	size_t len;

	catalog_heading_split(spelling, words);
	len = strlen(words);
	if (len > 1 && spelling[strlen(spelling) - 1] == '*')
		words[len - 1] = '\0';
	write_exact(len == 1 ? "" : words + (spelling[0] == '*'), ret_word);
}

static void write_ascii(const char *spelling, char ret_word[WORD_BYTES])
{
	catalog_fold_ascii(spelling, strlen(spelling), ret_word);
}

static void write_compact(const char *spelling, char ret_word[WORD_BYTES])
{
	(void)catalog_fold_compact(spelling, strlen(spelling), ret_word, WORD_BYTES); /* fits */
}

static void write_label(const char *spelling, char ret_word[WORD_BYTES])
{
	if (!catalog_fold_label(spelling, strlen(spelling), ret_word))
		ret_word[0] = '\0';
}

/* The two steps of the search tokenizer. */
static void write_search(const char *spelling, char ret_word[WORD_BYTES])
{
	enum { UNITS = 4 * WORD_BYTES };
	UErrorCode error = U_ZERO_ERROR;
	const UNormalizer2 *casefold = unorm2_getNFKCCasefoldInstance(&error);
	UChar units[UNITS], folded[UNITS];
	int32_t count = 0;

	u_strFromUTF8(units, UNITS, &count, spelling, -1, &error);
	count = unorm2_normalize(casefold, units, count, folded, UNITS, &error);
	count = U_SUCCESS(error) ? catalog_index_letter_type(folded, count, units, UNITS) : 0;
	u_strToUTF8(ret_word, WORD_BYTES - 1, &count, folded, count, &error);
	ret_word[U_SUCCESS(error) ? count : 0] = '\0';
}

/* "Cães > cão" becomes "caes>cão": the stemmer needs the accents of the base form. */
static void write_inflection(const char *spelling, char ret_word[WORD_BYTES])
{
	const char *arrow = strstr(spelling, " > ");
	char form[WORD_BYTES];
	size_t len, base_len = 0;

	(void)snprintf(form, sizeof form, "%.*s", arrow != NULL ? (int)(arrow - spelling) : 0,
		       spelling);
	write_search(form, ret_word);
	len = strlen(ret_word);
	if (arrow != NULL && len >= 2 && len < WORD_BYTES - 1) {
		ret_word[len] = '>';
		base_len =
			catalog_casefold_write(arrow + 3, ret_word + len + 1, WORD_BYTES - len - 1);
	}
	if (base_len == 0 || base_len > len + CATALOG_INDEX_IRREGULAR_MORE)
		ret_word[0] = '\0';
}

static const struct tools_normaliser normalisers[] = {
	{"exact", write_exact},     {"lower", write_lower},   {"heading", write_heading},
	{"pattern", write_pattern}, {"ascii", write_ascii},   {"compact", write_compact},
	{"label", write_label},     {"search", write_search}, {"inflection", write_inflection},
};

const struct tools_normaliser *tools_normalisers_find(const char *name)
{
	for (size_t i = 0; i < sizeof normalisers / sizeof *normalisers; i++)
		if (strcmp(name, normalisers[i].name) == 0)
			return &normalisers[i];
	return NULL;
}
