#include "catalog/search/translate/known.h"

#include <string.h>

#include "catalog/search/query/prepared.h"
#include "catalog/search/translate/language.h"
#include "catalog/search/translate/phrase.h"
#include "catalog/search/translate/titles.h"

/* Whether a language has any word of a text, other than stop words. */
static bool has_any(const struct catalog_words_table *table, struct catalog_index_text *text,
		    const char *language, struct catalog_span bytes)
{
	struct catalog_words_phrase phrase;

	/* Of a long text, the first words are enough. */
	(void)catalog_words_phrase_read(text, language, bytes, &phrase);
	for (size_t i = 0; i < phrase.count; i++) {
		const struct catalog_words_word *word = &phrase.words[i];
		uint8_t first = (uint8_t)word->form[0];
		/* Arabic inflects with prefixes and within the word, so only the stem can tell. */
		enum catalog_words_match least = first == 0xd8 || first == 0xd9
							 ? CATALOG_WORDS_MATCH_STEM
							 : CATALOG_WORDS_MATCH_INFLECTED;

		if (!word->is_small && catalog_words_language_match(table, language, word) >= least)
			return true;
	}
	return false;
}

static bool is_known(const struct catalog_words_table *table, const char *given,
		     const struct catalog_index_prepared *question, struct catalog_span word)
{
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	struct catalog_span query = {(const uint8_t *)question->query->text,
				     strlen(question->query->text)};
	size_t count = catalog_words_language_all(table, tags), len = strcspn(given, "-_");
	char own[CATALOG_WORDS_TABLE_TAG_BYTES];

	/* The query may be in another language than the user's. */
	if (catalog_words_language_find(table, question->text, query, given, own) == 0 &&
	    has_any(table, question->text, own, word))
		return true;
	for (size_t i = 0; i < count; i++) {
		if (strlen(tags[i]) != len || strncmp(tags[i], given, len) != 0)
			continue;
		if (has_any(table, question->text, tags[i], word))
			return true;
		/* In "trafic accidents", the French word is a typing error. */
		if (word.bytes[0] < 0x80 && has_any(table, question->text, tags[i], query))
			return false;
	}
	for (size_t i = 0; i < count; i++)
		if (has_any(table, question->text, tags[i], word))
			return true;
	return false;
}

bool catalog_words_known_has(void *arg, const struct catalog_index_prepared *question,
			     struct catalog_span word)
{
	const struct catalog_words_known *known = arg;
	struct catalog_words_table *shared, table;
	bool has;

	if (known->shared_table == NULL || word.len == 0 ||
	    catalog_words_shared_table_acquire(known->shared_table, &shared) != 0)
		return false;
	table = *shared;
	has = catalog_words_titles_skip_outdated(question->txn, &table) == 0 &&
	      is_known(&table, known->given != NULL ? known->given : "", question, word);
	catalog_words_shared_table_release(known->shared_table, shared);
	return has;
}
