#include "catalog/vocabulary/purpose.h"

#include <assert.h>
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/denial.h"

#define WORD_BYTES 24

constexpr uint8_t UNSPACED = 0xe3; /* the first byte of Chinese and Japanese characters, at least */

extern const struct catalog_wordlist catalog_list_commerce, catalog_list_purpose_nouns,
	catalog_list_purpose_verbs, catalog_list_permission_stop_words;

/* Whether the first *len bytes of a text end with a word; if so *len becomes where it begins. */
static bool take_last(const uint8_t *text, size_t *len, const char *word)
{
	size_t own = strlen(word), end = *len;

	while (end > 0 && strchr(" _-", text[end - 1]) != NULL)
		end--;
	if (end < own || memcmp(text + end - own, word, own) != 0 ||
	    (end < *len && end > own && isalpha(text[end - own - 1]) != 0))
		return false; /* "casino business" */
	*len = end - own;
	return true;
}

/* Where a text starts to deny the word that follows it, as at "not" in "research, not for ".  The
 * result is its length if it does not. */
static size_t find_denial(const uint8_t *text, size_t whole)
{
	static const char *const between[] = {"for", "de", "di",   "fines", "fins", "scopo",
					      "but", "ال", "用于", "用於",  "ki"};
	/* What may be written in one with the word, or is several words. */
	static const char *const prefixes[] = {"non", "no",       "not",       "nicht",
					       "не",  "غير",      "गैर",        "非",
					       "不",  "isiyo ya", "yasiyo ya", "usio wa"};
	size_t len = whole, start;

	for (size_t i = 0; i < COUNT(between); i++)
		(void)take_last(text, &len, between[i]); /* most are not there */
	for (size_t i = 0; i < COUNT(prefixes); i++)
		if (take_last(text, &len, prefixes[i]))
			return len;
	while (len > 0 && strchr(" _-", text[len - 1]) != NULL)
		len--;
	for (start = len; start > 0 && (text[start - 1] >= 0x80 || isalpha(text[start - 1]) != 0);)
		start--;
	return catalog_denial_of((const char *)text + start, len - start) != CATALOG_DENIAL_NONE
		       ? start
		       : whole;
}

static bool ends_in_denial(const uint8_t *text, size_t len)
{
	return find_denial(text, len) < len;
}

bool catalog_purpose_is_not_commercial(struct catalog_span purpose)
{
	return purpose.len > 0 && memmem(purpose.bytes, purpose.len, "commerc", 7) != NULL &&
	       memcmp(purpose.bytes, "no", 2) == 0;
}

bool catalog_purpose_is_commercial(struct catalog_span purpose)
{
	for (size_t i = 0; i < catalog_list_commerce.count && purpose.len > 0; i++) {
		const struct catalog_wordlist_entry *stem = &catalog_list_commerce.entries[i];
		const uint8_t *at = memmem(purpose.bytes, purpose.len, stem->word, stem->len);

		if (at != NULL && !ends_in_denial(purpose.bytes, (size_t)(at - purpose.bytes)))
			return !catalog_purpose_is_not_commercial(purpose);
	}
	return false;
}

const char *catalog_purpose_action(const char *purpose)
{
	char first[WORD_BYTES];
	const char *action;

	if (purpose == NULL)
		return "use";
	if (catalog_purpose_is_commercial(
		    (struct catalog_span){(const uint8_t *)purpose, strlen(purpose)}))
		return "commercialize";
	/* One that is cut is none of those. */
	(void)snprintf(first, sizeof first, "%.*s", (int)strcspn(purpose, " "), purpose);
	action = catalog_wordlist_concept(&catalog_list_purpose_verbs, first);
	if (action == NULL)
		action = catalog_wordlist_concept(&catalog_list_purpose_nouns, purpose);
	return action != NULL && strcmp(action, "filler") != 0 ? action : "use";
}

bool catalog_purpose_is_recognised(const char *purpose)
{
	if (purpose == NULL || catalog_wordlist_has(&catalog_list_purpose_nouns, purpose))
		return true;
	for (size_t i = 0; i < catalog_list_commerce.count; i++)
		if (strstr(purpose, catalog_list_commerce.entries[i].word) != NULL)
			return true; /* commercial or non-commercial */
	return strcmp(catalog_purpose_action(purpose), "use") != 0;
}

/* --- the parts of a use ----------------------------------------------------------------------- */

/* The text has single spaces between its words.  rest is a copy, in which spaces replace the words
 * that were understood. */
struct splitting {
	char text[CATALOG_PURPOSE_BYTES], rest[CATALOG_PURPOSE_BYTES];
	struct catalog_purpose_parts *parts;
};

/* Write the words of a text, with single spaces in place of ASCII punctuation. */
static void write_words(const char *text, char ret_words[CATALOG_PURPOSE_BYTES])
{
	size_t len = 0;

	for (; *text != '\0' && len + 1 < CATALOG_PURPOSE_BYTES; text++)
		if ((uint8_t)*text >= 0x80 || isalnum((uint8_t)*text))
			ret_words[len++] = *text;
		else if (len > 0 && ret_words[len - 1] != ' ')
			ret_words[len++] = ' ';
	ret_words[len > 0 && ret_words[len - 1] == ' ' ? len - 1 : len] = '\0';
}

static bool is_unspaced(const char *at)
{
	return (uint8_t)*at >= UNSPACED;
}

/* In a script without spaces, each character is a word. */
static size_t word_len(const char *word)
{
	size_t len = 1;

	while (is_unspaced(word)
		       ? ((uint8_t)word[len] & 0xc0) == 0x80
		       : word[len] != '\0' && word[len] != ' ' && !is_unspaced(word + len))
		len++;
	return len;
}

/* Whether the first len bytes of a text are whole words. */
static bool ends_word(const char *text, size_t len)
{
	return text[len] == '\0' || text[len] == ' ' || is_unspaced(text) ||
	       is_unspaced(text + len);
}

/* The longest phrase of a list with which a text starts, or NULL. */
static const struct catalog_wordlist_entry *find_phrase(const struct catalog_wordlist *list,
							const char *text)
{
	const struct catalog_wordlist_entry *entry =
		catalog_wordlist_prefix(list, text, strlen(text));

	return entry != NULL && ends_word(text, entry->len) ? entry : NULL;
}

/* Mark the bytes from start to end as understood, and return end.  purpose may be NULL. */
static size_t take(struct splitting *all, size_t start, size_t end, const char *purpose)
{
	assert(all->parts->count < CATALOG_PURPOSE_PARTS_MAX);
	memset(all->rest + start, ' ', end - start);
	if (purpose != NULL)
		all->parts->known[all->parts->count++] = purpose;
	return end;
}

/* Take the word at an offset if it is about commerce, with any denial.  Returns the offset after
 * it, or else the same one. */
static size_t take_commerce(struct splitting *all, size_t at)
{
	size_t end = at + word_len(all->text + at);

	for (size_t from = at; from < end; from++) {
		const struct catalog_wordlist_entry *stem = catalog_wordlist_prefix(
			&catalog_list_commerce, all->text + from, strlen(all->text + from));
		size_t denial;

		if (stem == NULL)
			continue;
		denial = find_denial((const uint8_t *)all->text, from);
		return take(all, denial < at ? denial : at,
			    from + stem->len > end ? from + stem->len : end,
			    denial < from ? "noncommercial" : "commercial");
	}
	return at;
}

/* Take what starts at an offset if it is known, and return the offset after it. */
static size_t take_next(struct splitting *all, size_t at, bool takes_actions)
{
	static const char training[] = "ai training";
	const char *word = all->text + at;
	const struct catalog_wordlist_entry *entry = find_phrase(&catalog_list_purpose_nouns, word);
	size_t end = take_commerce(all, at), len = word_len(word);

	if (end > at)
		return end;
	if (entry != NULL && strcmp(entry->concept, "filler") == 0)
		return take(all, at, at + entry->len, NULL);
	if (ends_in_denial((const uint8_t *)all->text, at))
		return at + len;
	if (strncmp(word, training, strlen(training)) == 0 && ends_word(word, strlen(training)))
		return take(all, at, at + strlen(training), training);
	if (entry == NULL)
		entry = find_phrase(&catalog_list_purpose_verbs, word);
	if (entry != NULL && (takes_actions || strcmp(entry->concept, "use") == 0))
		return take(all, at, at + entry->len, entry->word);
	if (catalog_wordlist_find(&catalog_list_permission_stop_words, word, len) != NULL)
		return take(all, at, at + len, NULL);
	return at + len;
}

static void take_all(struct splitting *all, bool takes_actions)
{
	all->parts->count = 0;
	memcpy(all->rest, all->text, sizeof all->rest);
	for (size_t at = 0; all->text[at] != '\0'; at += all->text[at] == ' ')
		at = take_next(all, at, takes_actions);
	write_words(all->rest, all->parts->unknown);
}

void catalog_purpose_split(const char *text, struct catalog_purpose_parts *ret_parts)
{
	struct splitting all = {.parts = ret_parts};

	write_words(text, all.text);
	take_all(&all, true);
	/* Beside unknown words, a word for an action may mean something else: "climate change". */
	if (ret_parts->unknown[0] != '\0')
		take_all(&all, false);
	if (strlen(text) >= CATALOG_PURPOSE_BYTES)
		memcpy(ret_parts->unknown, all.text, sizeof all.text);
}
