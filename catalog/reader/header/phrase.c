#include "catalog/reader/header/phrase.h"

#include <string.h>

#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_headings_fillers,
	catalog_list_headings_question_words;

/* What stands between the words of a header. */
#define BETWEEN " \t\r\n_./:;,'\"?!()[]*"

/* The next word of *text, which is stepped over; 0 at its end. */
static size_t take_word(const char **text, const char **ret_word)
{
	size_t len;

	*text += strspn(*text, BETWEEN);
	*ret_word = *text;
	len = strcspn(*text, BETWEEN);
	*text += len;
	return len;
}

bool catalog_reader_phrase_shorten(const char *text, char ret_name[CATALOG_HEADING_BYTES_MAX + 1])
{
	char kept[CATALOG_HEADING_BYTES_MAX + 1];
	const char *word;
	size_t used = 0, len;
	bool has_filler = false;

	while ((len = take_word(&text, &word)) > 0) {
		if (catalog_reader_names_is_among(word, len, &catalog_list_headings_fillers)) {
			has_filler = true;
			continue;
		}
		if (used + len > CATALOG_HEADING_BYTES_MAX)
			return false;
		memcpy(kept + used, word, len);
		used += len;
	}
	catalog_heading_normalise(kept, used, ret_name);
	return has_filler && ret_name[0] != '\0';
}

static bool is_question(const char *text)
{
	return strchr(text, '?') != NULL || strstr(text, "؟") != NULL || strstr(text, "？") != NULL;
}

bool catalog_reader_phrase_word(const char *text, size_t i,
				char ret_name[CATALOG_HEADING_BYTES_MAX + 1])
{
	const char *word;
	size_t len = take_word(&text, &word);

	if (!is_question(text) ||
	    !catalog_reader_names_is_among(word, len, &catalog_list_headings_question_words))
		return false;
	while ((len = take_word(&text, &word)) > 0) {
		if (catalog_reader_names_is_among(word, len, &catalog_list_headings_fillers) ||
		    i-- > 0)
			continue;
		catalog_heading_normalise(word, len, ret_name);
		return true;
	}
	return false;
}

bool catalog_reader_phrase_asks(const char *text, const struct catalog_wordlist *words)
{
	const char *word;
	size_t len;

	if (!is_question(text))
		return false;
	while ((len = take_word(&text, &word)) > 0) {
		/* Signs that are no ASCII stick to a word: "¿", "؟". */
		if (catalog_reader_names_is_among(word, len, words))
			return true;
	}
	return false;
}
