#include "catalog/reader/header/unit.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/casefold.h"
#include "catalog/base/count.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/header/names.h"

extern const struct catalog_wordlist catalog_list_sizes, catalog_list_headings_unit_prepositions,
	catalog_list_headings_unit_words, catalog_list_headings_other_units;

/* Whether a normalised heading names a size. */
static bool is_size(const char *normal)
{
	const char *property = catalog_reader_names_find(normal);

	return property != NULL && strcmp(property, "distribution.byteSize") == 0;
}

/* The word of a list that follows the name of a size and ends the heading; NULL if none does. */
static const char *find_ending(const char *heading, const struct catalog_wordlist *words)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	const struct catalog_wordlist_entry *last, *preposition;
	size_t len;

	catalog_heading_normalise(heading, strlen(heading), normal);
	last = catalog_wordlist_suffix(words, normal, strlen(normal));
	if (last == NULL || last->len < 2)
		return NULL;
	len = strlen(normal) - last->len;
	normal[len] = '\0';
	if (is_size(normal))
		return last->word;
	preposition =
		catalog_wordlist_suffix(&catalog_list_headings_unit_prepositions, normal, len);
	if (preposition == NULL)
		return NULL;
	normal[len - preposition->len] = '\0';
	return is_size(normal) ? last->word : NULL;
}

bool catalog_reader_unit_ends_size(const char *heading)
{
	return find_ending(heading, &catalog_list_sizes) != NULL;
}

/* The unit in a heading, in lower case, or as catalog_reader_unit_in(). */
static const char *find_unit(const char *heading)
{
	const struct catalog_wordlist_entry *found = NULL;
	const char *ending = find_ending(heading, &catalog_list_sizes);
	char words[CATALOG_HEADING_WORDS_BYTES];
	bool counts_others = false;

	if (ending != NULL)
		return ending;
	catalog_heading_split(heading, words);
	for (const char *word = words + 1; *word != '\0'; word += strcspn(word, " ") + 1) {
		size_t len = strcspn(word, " ");
		const struct catalog_wordlist_entry *unit =
			catalog_wordlist_find(&catalog_list_sizes, word, len);

		if (catalog_wordlist_find(&catalog_list_headings_other_units, word, len) != NULL)
			counts_others = true;
		/* Among other words, "to" is not the French terabyte. */
		if (unit == NULL || len < 2 || strcmp(unit->word, "to") == 0)
			continue;
		if (found != NULL && strcmp(found->concept, unit->concept) != 0)
			return CATALOG_READER_UNIT_UNKNOWN;
		found = unit;
	}
	return found != NULL ? found->word : counts_others ? CATALOG_READER_UNIT_UNKNOWN : NULL;
}

const char *catalog_reader_unit_in(const char *heading)
{
	/* The spelling is signed as part of the original value. */
	static const char *const symbols[] = {"KiB", "MiB", "GiB", "KB", "MB",
					      "GB",  "TB",  "Ko",  "Mo", "Go"};
	const char *unit = find_unit(heading);
	const char *bytes =
		unit == NULL ? NULL : catalog_wordlist_concept(&catalog_list_sizes, unit);

	if (bytes == NULL)
		return unit;
	for (size_t i = 0; i < COUNT(symbols); i++)
		if (strcasecmp(unit, symbols[i]) == 0)
			return symbols[i];
	return strcmp(bytes, "1") == 0 ? NULL : unit;
}

bool catalog_reader_unit_is_heading(const char *heading)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(heading, strlen(heading), normal);
	return catalog_wordlist_within(&catalog_list_headings_unit_words, normal) != NULL;
}

bool catalog_reader_unit_is_size_heading(const char *heading)
{
	return find_ending(heading, &catalog_list_headings_unit_words) != NULL;
}

bool catalog_reader_unit_is(const char *cell)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(cell, strlen(cell), normal);
	/* "m" and "g" are also units of length and mass. */
	return strlen(normal) >= 2 && catalog_wordlist_has(&catalog_list_sizes, normal);
}

bool catalog_reader_unit_is_missing(const char *size, size_t len)
{
	char copy[CATALOG_HEADING_BYTES_MAX + 1], lower[CATALOG_HEADING_BYTES_MAX + 1];

	if (len >= sizeof copy)
		return false;
	memcpy(copy, size, len);
	copy[len] = '\0';
	len = catalog_casefold_write(copy, lower, sizeof lower);
	return len > 0 && strchr("0123456789.,", lower[len - 1]) != NULL;
}
