/* catalog/search/translate/titles.c - a long title is a sentence, and nobody asks for one as a
 * whole: what is short in one language and long in another was not translated, but explained. */
#include "catalog/search/translate/titles.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/search/index/mask.h"
#include "catalog/search/translate/pair.h"
#include "catalog/search/translate/phrase.h"

#define GREAT_MAX 3 /* words of a phrase that is ever looked up */

/* The language of a tag ("zh-Hant": "zh"); false if it tells none. */
static bool read_tag(const char *tag, char ret_language[CATALOG_WORDS_TABLE_TAG_BYTES])
{
	size_t len = strcspn(tag, "-_");

	if (len < 2 || len >= CATALOG_WORDS_TABLE_TAG_BYTES || strcmp(tag, "und") == 0)
		return false;
	(void)snprintf(ret_language, CATALOG_WORDS_TABLE_TAG_BYTES, "%.*s", (int)len, tag);
	return true;
}

static bool is_short(const struct catalog_words_titles *titles, const char *language,
		     const char *name)
{
	struct catalog_words_phrase phrase;

	return catalog_words_phrase_read(titles->text, language,
					 (struct catalog_span){(const uint8_t *)name, strlen(name)},
					 &phrase) == 0 &&
	       (phrase.great <= GREAT_MAX || phrase.words[0].is_dense);
}

/* Begin the dictionary with its first pair, and say of which languages it has any. */
static int note_pair(struct catalog_words_titles *titles, const char *language, const char *other)
{
	char pair[2 * CATALOG_WORDS_TABLE_TAG_BYTES];
	char *pairs = titles->source.pairs;
	size_t len = strlen(pairs);
	int r = 0;

	(void)snprintf(pair, sizeof pair, "%s-%s", language, other); /* it fits */
	if (titles->is_begun && strstr(pairs, pair) != NULL)
		return 0;
	if (len + sizeof pair < sizeof titles->source.pairs) /* the rest is left out */
		(void)snprintf(pairs + len, sizeof titles->source.pairs - len, "%s%s",
			       len > 0 ? " " : "", pair);
	if (!titles->is_begun) {
		(void)snprintf(titles->source.name, sizeof titles->source.name, "%s",
			       CATALOG_WORDS_TITLES_SOURCE); /* it fits */
		r = catalog_words_builder_add_source(titles->maker, &titles->source,
						     &titles->number);
		titles->is_begun = r == 0;
	}
	if (r == 0)
		catalog_words_builder_set_pairs(titles->maker, titles->number, &titles->source);
	return r;
}

/* Add each two of the names in a map from tags to texts. */
static int add_names(struct catalog_words_titles *titles, const struct catalog_value *names)
{
	size_t count =
		catalog_value_type(names) == CATALOG_VALUE_MAP ? catalog_value_count(names) : 0;
	int r = 0;

	for (size_t i = 1; r == 0 && i < count; i++) {
		char language[CATALOG_WORDS_TABLE_TAG_BYTES];
		const char *tag, *name = catalog_value_text(catalog_value_at(names, i, &tag));

		if (name == NULL || !read_tag(tag, language) || !is_short(titles, language, name))
			continue;
		for (size_t k = 0; r == 0 && k < i; k++) {
			char other[CATALOG_WORDS_TABLE_TAG_BYTES];
			const char *same = catalog_value_text(catalog_value_at(names, k, &tag));

			if (same == NULL || !read_tag(tag, other) || strcmp(other, language) == 0 ||
			    strcmp(same, name) == 0 || !is_short(titles, other, same))
				continue;
			r = note_pair(titles, other, language);
			if (r == 0)
				r = catalog_words_pair_add(titles->maker, titles->number,
							   titles->text, other, same, language,
							   name);
		}
	}
	return r;
}

int catalog_words_titles_add(struct catalog_words_titles *titles,
			     const struct catalog_value *listing)
{
	const struct catalog_value *files = catalog_value_get(listing, "distribution");
	int r = add_names(titles, catalog_value_get(listing, "title"));

	if (r == 0)
		r = add_names(titles,
			      catalog_value_get(catalog_value_get(listing, "publisher"), "name"));
	for (size_t i = 0; r == 0 && i < catalog_value_count(files); i++)
		r = add_names(titles, catalog_value_get(catalog_value_at(files, i, NULL), "title"));
	return r;
}

int catalog_words_titles_skip_outdated(struct catalog_txn *txn, struct catalog_words_table *table)
{
	struct catalog_words_source source;
	uint64_t generation;
	int r = catalog_index_mask_generation(txn, &generation);

	if (r != 0 || generation == 0)
		return r;
	/* It is added after the others. */
	for (size_t i = table->source_count; i > 0; i--) {
		if (!catalog_words_table_source(table, i - 1, &source) ||
		    strcmp(source.name, CATALOG_WORDS_TITLES_SOURCE) != 0)
			continue;
		table->skipped = source.generation != generation ? i : 0;
		break;
	}
	return 0;
}
