#include "catalog/search/translate/language.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uloc.h>
#include <unicode/uscript.h>
#include <unicode/utf8.h>

#include "catalog/base/one_of.h"
#include "catalog/search/translate/phrase.h"

/* Languages that share a script: the first is the likeliest. */
static const struct {
	UScriptCode script;
	const char *tags;
} scripts[] = {
	{USCRIPT_HAN, "zh ja yue"},
	{USCRIPT_HIRAGANA, "ja"},
	{USCRIPT_KATAKANA, "ja"},
	{USCRIPT_HANGUL, "ko"},
	{USCRIPT_ARABIC, "ar fa ur ps ku ug sd"},
	{USCRIPT_CYRILLIC, "ru uk bg sr mk be kk ky mn tg"},
	{USCRIPT_DEVANAGARI, "hi ne mr sa"},
	{USCRIPT_BENGALI, "bn as"},
	{USCRIPT_GREEK, "el"},
	{USCRIPT_HEBREW, "he yi"},
	{USCRIPT_THAI, "th"},
	{USCRIPT_KHMER, "km"},
	{USCRIPT_LAO, "lo"},
	{USCRIPT_MYANMAR, "my"},
	{USCRIPT_GEORGIAN, "ka"},
	{USCRIPT_ARMENIAN, "hy"},
	{USCRIPT_TAMIL, "ta"},
	{USCRIPT_ETHIOPIC, "am ti"},
};
#define SCRIPTS (sizeof scripts / sizeof *scripts)

/* The languages of the first letter that is of one of the scripts; NULL if all is of others. */
static const char *tags_of(struct catalog_span question)
{
	for (size_t i = 0; i < question.len;) {
		UErrorCode status = U_ZERO_ERROR;
		UScriptCode script;
		UChar32 c;

		U8_NEXT(question.bytes, i, question.len, c);
		if (c < 0x370)
			continue;
		script = uscript_getScript(c, &status);
		for (size_t k = 0; U_SUCCESS(status) && k < SCRIPTS; k++)
			if (scripts[k].script == script)
				return scripts[k].tags;
	}
	return NULL;
}

/* Whether a language is written in one of the scripts. */
static bool is_of_script(const char *tag)
{
	for (size_t i = 0; i < SCRIPTS; i++)
		if (catalog_one_of_words(tag, scripts[i].tags))
			return true;
	return false;
}

static void add_tag(const char *tag, size_t len,
		    char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES],
		    size_t *count)
{
	char own[CATALOG_WORDS_TABLE_TAG_BYTES];

	if (len == 0 || len >= sizeof own || *count == CATALOG_WORDS_LANGUAGE_MAX)
		return;
	memcpy(own, tag, len);
	own[len] = '\0';
	for (size_t i = 0; i < *count; i++)
		if (strcmp(tags[i], own) == 0)
			return;
	memcpy(tags[(*count)++], own, sizeof own);
}

void catalog_words_language_add(
	const struct catalog_words_source *source,
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES], size_t *count)
{
	for (const char *at = source->pairs; *at != '\0';) {
		size_t len = strcspn(at, "- ");

		add_tag(at, len, tags, count);
		at += len + (at[len] != '\0');
	}
}

size_t
catalog_words_language_all(const struct catalog_words_table *table,
			   char ret_tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES])
{
	struct catalog_words_source source;
	size_t count = 0;

	for (size_t i = 0; catalog_words_table_source(table, i, &source); i++)
		if (i + 1 != table->skipped)
			catalog_words_language_add(&source, ret_tags, &count);
	return count;
}

/* Whether a phrase begins with a word, or is it. */
static bool begins_with(const char *phrase, const char *word)
{
	size_t len = strlen(word);

	return strncmp(phrase, word, len) == 0 && (phrase[len] == '\0' || phrase[len] == ' ');
}

/* Whether a table has a word of a language, at least at the beginning of a phrase. */
static int has_word(const struct catalog_words_table *table, const char *tag, const char *stem,
		    bool *ret_has)
{
	struct catalog_words_row row = {
		.from = tag, .stems = stem, .form = "", .to = "", .text = ""};
	char texts[CATALOG_WORDS_TABLE_ROW_BYTES];
	struct catalog_words_reader reader;
	size_t len = catalog_words_table_texts(&row, texts) - 3;
	int r = catalog_words_table_seek(table, (struct catalog_span){(const uint8_t *)texts, len},
					 &reader);

	if (r == 0)
		r = catalog_words_table_next(&reader, &row);
	*ret_has = r == 0 && strcmp(row.from, tag) == 0 && begins_with(row.stems, stem);
	return r == -ENOENT ? 0 : r;
}

/* Whether a table has all great words of a question in a language, or any. */
enum which { ALL, ANY };
static int has_words(const struct catalog_words_table *table, struct catalog_index_text *text,
		     struct catalog_span question, const char *tag, enum which which, bool *ret_has)
{
	struct catalog_words_phrase phrase;
	int r = catalog_words_phrase_read(text, tag, question, &phrase);

	*ret_has = false;
	if (r != 0 && r != -E2BIG) /* the first words tell as much */
		return r == -ENOENT ? 0 : r;
	for (size_t i = 0; i < phrase.count; i++) {
		if (phrase.words[i].is_small)
			continue;
		r = has_word(table, tag, phrase.words[i].stem, ret_has);
		if (r != 0 || *ret_has == (which == ANY))
			return r;
	}
	return 0;
}

/* The one language in which the table has all words. */
static int guess(const struct catalog_words_table *table, struct catalog_index_text *text,
		 struct catalog_span question, char ret_tag[CATALOG_WORDS_TABLE_TAG_BYTES])
{
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	size_t count = catalog_words_language_all(table, tags), found = 0;

	for (size_t i = 0; i < count && found < 2; i++) {
		bool has;
		int r = has_words(table, text, question, tags[i], ALL, &has);

		if (r != 0)
			return r;
		if (!has)
			continue;
		found++;
		memcpy(ret_tag, tags[i], sizeof tags[i]);
	}
	return found == 1 ? 0 : -ENOENT;
}

static bool has_language(const struct catalog_words_table *table, const char *tag)
{
	char tags[CATALOG_WORDS_LANGUAGE_MAX][CATALOG_WORDS_TABLE_TAG_BYTES];
	size_t count = catalog_words_language_all(table, tags), at = 0;

	while (at < count && strcmp(tags[at], tag) != 0)
		at++;
	return at < count && !is_of_script(tag);
}

int catalog_words_language_find(const struct catalog_words_table *table,
				struct catalog_index_text *text, struct catalog_span question,
				const char *given, char ret_tag[CATALOG_WORDS_TABLE_TAG_BYTES])
{
	const char *tags = tags_of(question);
	char tag[CATALOG_WORDS_TABLE_TAG_BYTES] = "";
	size_t len = strcspn(given, "-_");
	bool has;
	int r;

	if (len < sizeof tag)
		(void)snprintf(tag, sizeof tag, "%.*s", (int)len, given); /* it fits */
	if (tags != NULL) {
		if (!catalog_one_of_words(tag, tags))
			(void)snprintf(tag, sizeof tag, "%.*s", (int)strcspn(tags, " "), tags);
		memcpy(ret_tag, tag, sizeof tag);
		return 0;
	}
	if (tag[0] != '\0' && !is_of_script(tag)) {
		r = has_words(table, text, question, tag, ANY, &has);
		if (r != 0)
			return r;
		if (has) {
			memcpy(ret_tag, tag, sizeof tag);
			return 0;
		}
	}
	r = guess(table, text, question, ret_tag);
	if (r != -ENOENT || !has_language(table, tag))
		return r;
	memcpy(ret_tag, tag, sizeof tag); /* its words may be put together of others */
	return 0;
}
