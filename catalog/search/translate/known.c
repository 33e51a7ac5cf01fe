#include "catalog/search/translate/known.h"

#include <string.h>

#include "catalog/search/query/prepared.h"
#include "catalog/search/translate/language.h"
#include "catalog/search/translate/phrase.h"
#include "catalog/search/translate/titles.h"

#define ROWS_MAX     4000 /* of one stem */
#define ENDING_BYTES 3    /* "ies" */

/* Whether typed is the headword or an inflection of it, given that their stems are equal. A stem
 * alone is not enough: "acidents" has that of "acid", and "temperatur" that of "temperature". */
static bool is_form_of(const char *typed, const char *headword)
{
	size_t same = 0, typed_len = strlen(typed), len = strlen(headword);
	size_t letter = (uint8_t)typed[0] < 0x80 ? 1 : 2;

	while (same < len && typed[same] == headword[same])
		same++;
	if (same == len)
		return typed_len <= same + ENDING_BYTES * letter;
	/* An ending may replace the last letter: "bankruptcies", "школы". */
	return len <= same + letter && typed_len <= same + ENDING_BYTES * letter &&
	       typed_len >= len + (letter == 1);
}

static bool has_word(const struct catalog_words_table *table, const char *language,
		     const struct catalog_words_word *word)
{
	struct catalog_words_row row = {
		.from = language, .stems = word->stem, .form = "", .to = "", .text = ""};
	char texts[CATALOG_WORDS_TABLE_ROW_BYTES];
	struct catalog_words_reader reader;
	size_t len = catalog_words_table_texts(&row, texts) - 3; /* without the empty texts */

	if (catalog_words_table_seek(table, (struct catalog_span){(const uint8_t *)texts, len},
				     &reader) != 0)
		return false;
	for (size_t i = 0; i < ROWS_MAX && catalog_words_table_next(&reader, &row) == 0; i++) {
		if (strcmp(row.from, language) != 0 || strcmp(row.stems, word->stem) != 0)
			break;
		if (is_form_of(word->form, row.form))
			return true;
	}
	return false;
}

/* Whether a language has any word of a text, other than stop words. */
static bool has_any(const struct catalog_words_table *table, struct catalog_index_text *text,
		    const char *language, struct catalog_span bytes)
{
	struct catalog_words_phrase phrase;

	/* Of a long text, the first words are enough. */
	(void)catalog_words_phrase_read(text, language, bytes, &phrase);
	for (size_t i = 0; i < phrase.count; i++)
		if (!phrase.words[i].is_small && has_word(table, language, &phrase.words[i]))
			return true;
	return false;
}

static bool is_known(const struct catalog_words_table *table, const char *given,
		     const struct catalog_index_prepared *question, struct catalog_span word)
{
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	struct catalog_span query = {(const uint8_t *)question->query->text,
				     strlen(question->query->text)};
	size_t count = catalog_words_language_all(table, tags), len = strcspn(given, "-_");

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
