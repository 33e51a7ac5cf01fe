/* catalog/vocabulary/licence_text.c - recognises a licence inside a sentence.  Each lower-case word
 * must be known to be neutral.  Other words are taken as names, which cannot be listed, so they are
 * only checked against the words that restrict use. */
#include "catalog/vocabulary/licence_text.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/casefold.h"
#include "catalog/base/trim.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/licences.h"
#include "catalog/vocabulary/restriction.h"

#define WORD_BYTES   40
#define TEXT_MAX     200  /* a longer text around a name has further terms */
#define SENTENCE_MAX 1000 /* the same limit around a URL */

extern const struct catalog_wordlist catalog_list_licence_name_parts_no_commerce,
	catalog_list_licence_name_parts_no_changes, catalog_list_licence_name_parts_source,
	catalog_list_licence_name_parts_alike, catalog_list_licence_sentences_neutral,
	catalog_list_licence_sentences_limit, catalog_list_licence_sentences_limit_prefix,
	catalog_list_licence_sentences_licence, catalog_list_licence_sentences_yes,
	catalog_list_licence_sentences_holder_filler, catalog_list_licence_sentences_grant,
	catalog_list_licence_sentences_neutral_phrase, catalog_list_licence_sentences_whole,
	catalog_list_licence_sentences_part;

/* Words that occur in licence names.  The licence must have the corresponding term. */
static const struct {
	const struct catalog_wordlist *words;
	unsigned term;
} named[] = {
	{&catalog_list_licence_name_parts_no_commerce, CATALOG_LICENCES_NO_COMMERCE},
	{&catalog_list_licence_name_parts_no_changes, CATALOG_LICENCES_NO_CHANGES},
	{&catalog_list_licence_name_parts_source, CATALOG_LICENCES_SOURCE},
	{&catalog_list_licence_name_parts_alike, CATALOG_LICENCES_ALIKE},
};

static bool is_letter(unsigned char c)
{
	return c >= 0x80 || isalnum(c) != 0;
}

/* Whether a word starts like a name: with a capital letter, with a digit, or like "v2". */
static bool is_name(const char *word)
{
	const unsigned char *c = (const unsigned char *)word;

	return isupper(c[0]) != 0 || isdigit(c[0]) != 0 || (c[0] == 'v' && isdigit(c[1]) != 0) ||
	       (c[0] == 0xc3 && c[1] >= 0x80 && c[1] <= 0x9e);
}

static bool is_limit(const char *lower)
{
	return catalog_wordlist_prefix(&catalog_list_licence_sentences_limit_prefix, lower,
				       strlen(lower)) != NULL ||
	       catalog_wordlist_has(&catalog_list_licence_sentences_limit, lower);
}

static bool is_plain(const char *word, unsigned terms)
{
	char lower[WORD_BYTES];
	size_t len = 0;

	for (; word[len] != '\0'; len++)
		lower[len] = (char)tolower((unsigned char)word[len]);
	lower[len] = '\0';
	for (size_t i = 0; i < COUNT(named); i++)
		if (catalog_wordlist_has(named[i].words, lower))
			return (terms & named[i].term) != 0;
	return is_name(word) ? !is_limit(lower)
			     : catalog_wordlist_has(&catalog_list_licence_sentences_neutral, lower);
}

/* Return the length of a non-ASCII symbol (dash, quote, (c), TM), or 0. */
static size_t sign_len(const char *text)
{
	const unsigned char *c = (const unsigned char *)text;

	return c[0] == 0xe2 && c[1] != '\0' && c[2] != '\0' ? 3
	       : c[0] == 0xc2 && c[1] != '\0'               ? 2
							    : 0;
}

/* Whether the words around a licence with these terms add no restriction. */
static bool is_plain_sentence(const char *text, unsigned terms)
{
	while (*text != '\0') {
		char word[WORD_BYTES];
		size_t len = 0, sign = sign_len(text);

		if (sign > 0 || !is_letter((unsigned char)*text)) {
			text += sign > 0 ? sign : 1;
			continue;
		}
		for (; is_letter((unsigned char)*text) && sign_len(text) == 0; text++) {
			if (len == sizeof word - 1)
				return false;
			word[len++] = *text;
		}
		word[len] = '\0';
		if (!is_plain(word, terms))
			return false;
	}
	return true;
}

static bool starts(const char *text, size_t len, const char *word)
{
	return len >= strlen(word) && strncasecmp(text, word, strlen(word)) == 0;
}

/* Return the length of the articles between "under" and a licence name. */
static size_t skip_articles(const char *text, size_t len)
{
	static const char *const articles[] = {
		"a ",   "an ",  "the ",         "terms of ", "der ", "einer ", "la ",
		"une ", "los ", "términos de ", "una ",      "uma ", "os ",    "termos da "};
	size_t at = 0;

	for (size_t i = 0; i < sizeof articles / sizeof *articles; i++)
		if (starts(text + at, len - at, articles[i])) {
			at += strlen(articles[i]);
			i = (size_t)-1; /* restart the loop */
		}
	return at;
}

/* Read a licence name, optionally after a word for "licence": "Licencia ODbL", "授權方式：CC
 * BY 4.0". */
static int read_named(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	const struct catalog_wordlist *kinds = &catalog_list_licence_sentences_licence;
	size_t longest = 0;
	int r = catalog_licence_read(text, len, ret_licence);

	for (size_t i = 0; r == -ENOENT && i < kinds->count; i++)
		if (starts(text, len, kinds->entries[i].word) && kinds->entries[i].len > longest)
			longest = kinds->entries[i].len;
	while (longest > 0 && longest < len && (text[longest] == ' ' || text[longest] == ':'))
		longest++;
	return longest > 0 && longest < len
		       ? catalog_licence_read(text + longest, len - longest, ret_licence)
		       : r;
}

/* "This work is licensed under a Creative Commons Attribution 4.0 International License." */
static int read_under(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	static const char *const unders[] = {" under ",        " unter ",       " sous ",
					     " bajo ",         " sob ",         " con ",
					     " com ",          " по ",          " na licencji ",
					     " pod licencją ", " pod licencí ", " pod licenciou ",
					     " за ліцензією ", " pod ",         " licensed "};
	struct catalog_licence licence;
	char front[TEXT_MAX + 1];

	len = catalog_trim_end(text, len, " .");
	for (size_t i = 0; i < sizeof unders / sizeof *unders; i++) {
		const char *at =
			len <= TEXT_MAX ? memmem(text, len, unders[i], strlen(unders[i])) : NULL;
		size_t before = at != NULL ? (size_t)(at - text) : 0, name;

		if (at == NULL)
			continue;
		name = before + strlen(unders[i]);
		name += skip_articles(text + name, len - name);
		(void)snprintf(front, sizeof front, "%.*s", (int)before, text);
		if (read_named(text + name, len - name, &licence) != 0 ||
		    !is_plain_sentence(front,
				       licence.terms & ~(unsigned)CATALOG_LICENCES_NO_CHANGES))
			return -ENOENT;
		*ret_licence = licence;
		return 0;
	}
	return -ENOENT;
}

/* Read "Yes - CC BY 4.0", an inventory's answer to whether reuse is permitted. */
static int read_answer(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	char first[WORD_BYTES], lower[WORD_BYTES];
	size_t at = 0;

	while (at < len && at < sizeof first - 1 && strchr(" ,;:.(-", text[at]) == NULL &&
	       sign_len(text + at) == 0)
		at++;
	(void)snprintf(first, sizeof first, "%.*s", (int)at, text);
	if (catalog_casefold_write(first, lower, sizeof lower) == 0 ||
	    !catalog_wordlist_has(&catalog_list_licence_sentences_yes, lower))
		return -ENOENT;
	while (at < len && (strchr(" ,;:.(-", text[at]) != NULL || sign_len(text + at) > 0))
		at += sign_len(text + at) > 0 ? sign_len(text + at) : 1;
	while (at < len && strchr(" ).", text[len - 1]) != NULL)
		len--;
	return at < len ? catalog_licence_read(text + at, len - at, ret_licence) : -ENOENT;
}

/* Return the length of a leading label, as in "Terms of use: https://...", or 0. */
static size_t label_len(const char *text, size_t len)
{
	static const char *const labels[] = {"terms: ", "terms of use: ",  "conditions of use: ",
					     "usage: ", "licence terms: ", "license terms: "};

	for (size_t i = 0; i < COUNT(labels); i++)
		if (starts(text, len, labels[i]))
			return strlen(labels[i]);
	return 0;
}

/* Whether the start of a sentence shows that it is not about the current data. */
static bool is_of_other(const char *text, size_t len)
{
	static const char *const others[] = {"metada",       "métadonn",  "code is ",
					     "software is ", "internal ", "to be "};

	for (size_t i = 0; i < COUNT(others); i++)
		if (starts(text, len, others[i]))
			return true;
	return false;
}

/* --- copyright notices -------------------------------------------------------------------- */

/* Return the length of a leading copyright mark, or 0. */
static size_t mark_len(const char *text, size_t len)
{
	static const char *const marks[] = {"©", "(c)", "copyright ", "copyright:"};

	for (size_t i = 0; i < COUNT(marks); i++)
		if (starts(text, len, marks[i]))
			return strlen(marks[i]);
	return 0;
}

/* Read the next word from *at on and advance past it.  Returns false if there is none.  An overlong
 * word is returned as "". */
static bool next_word(const char **at, char ret_word[WORD_BYTES], char ret_lower[WORD_BYTES])
{
	size_t len = 0;

	while (**at != '\0' && (!is_letter((unsigned char)**at) || sign_len(*at) > 0))
		*at += sign_len(*at) > 0 ? sign_len(*at) : 1;
	while (is_letter((unsigned char)(*at)[len]) && sign_len(*at + len) == 0)
		len++;
	(void)snprintf(ret_word, WORD_BYTES, "%.*s", len < WORD_BYTES ? (int)len : 0, *at);
	(void)catalog_casefold_write(ret_word, ret_lower, WORD_BYTES); /* "" on failure */
	*at += len;
	return len > 0;
}

/* Whether a word of a notice is not part of a name: a year, a legal form, "city" or a
 * connective. */
static bool is_filler(const char *lower)
{
	return (strlen(lower) == 4 && strspn(lower, "0123456789") == 4 &&
		(starts(lower, 4, "19") || starts(lower, 4, "20"))) ||
	       catalog_wordlist_has(&catalog_list_licence_sentences_holder_filler, lower);
}

/* Advance past the next word of a name.  Returns false if there is none.  *ret_is_apart is set if a
 * sentence ended before the word. */
static bool next_name(const char **at, char ret_lower[WORD_BYTES], bool *ret_is_apart)
{
	const char *from = *at;
	char word[WORD_BYTES];
	bool is_there;

	while ((is_there = next_word(at, word, ret_lower)) && is_filler(ret_lower))
		continue;
	*ret_is_apart = memmem(from, (size_t)(*at - from), ". ", 2) != NULL;
	return is_there;
}

bool catalog_licence_text_is_notice_of(const char *text, const char *holder)
{
	static const char *const prices[] = {"$", "€", "£", "¥", "₹"};
	size_t mark = mark_len(text, strlen(text)), count = 0;
	char said[WORD_BYTES], own[WORD_BYTES];
	bool is_apart, is_own_apart;

	if (mark == 0 || strlen(text) > TEXT_MAX || strlen(holder) > TEXT_MAX)
		return false;
	for (size_t i = 0; i < COUNT(prices); i++)
		if (strstr(text, prices[i]) != NULL)
			return false;
	for (text += mark; next_name(&text, said, &is_apart); count++)
		if (!next_name(&holder, own, &is_own_apart) || said[0] == '\0' ||
		    strcmp(said, own) != 0 || (count > 0 && is_apart && !is_own_apart))
			return false;
	return count > 0;
}

/* Whether a text is a copyright notice, of any holder, that grants nothing. */
static bool is_notice(const char *text, size_t len)
{
	char copy[TEXT_MAX + 1], word[WORD_BYTES], lower[WORD_BYTES];
	size_t mark = mark_len(text, len);

	if (mark == 0)
		return false;
	(void)snprintf(copy, sizeof copy, "%.*s", (int)len, text); /* the caller limits len */
	for (const char *at = copy + mark; next_word(&at, word, lower);) {
		bool is_caseless = (unsigned char)word[0] > 0xc3; /* or in another alphabet */
		struct catalog_licence licence;

		if (catalog_wordlist_has(&catalog_list_licence_sentences_grant, lower) ||
		    catalog_licence_read(word, strlen(word), &licence) == 0 ||
		    !(is_name(word) || is_caseless || is_filler(lower) ||
		      strcmp(lower, "for") == 0))
			return false;
	}
	return true;
}

static bool is_reservation(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	return catalog_licence_read(text, len, ret_licence) == 0 &&
	       (ret_licence->terms & CATALOG_LICENCES_NOTHING) != 0;
}

/* Read "© 2020 Acme. All rights reserved.", in either order. */
static int read_reserved(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	bool is_first = mark_len(text, len) > 0; /* the notice comes first */
	struct catalog_licence licence;

	for (size_t at = 1; len <= TEXT_MAX && at < len; at++) {
		const char *rest = text + at;

		if (text[at - 1] != ' ')
			continue;
		if (is_first ? is_reservation(rest, len - at, &licence) && is_notice(text, at)
			     : is_notice(rest, len - at) && is_reservation(text, at, &licence)) {
			*ret_licence = licence;
			return 0;
		}
	}
	return -ENOENT;
}

/* --- neutral words ------------------------------------------------------------------------ */

#define SUBJECT_WORDS_MAX 8

/* Return the length of a leading subject that only names the dataset, such as "The river gauge
 * archive", or 0. */
static size_t subject_len(const char *text)
{
	const char *at = text + strcspn(text, " ");
	char word[WORD_BYTES], lower[WORD_BYTES];

	if (!starts(text, strlen(text), "the ") && !starts(text, strlen(text), "this "))
		return 0;
	for (int i = 0;
	     i < SUBJECT_WORDS_MAX && strchr(" -", *at) != NULL && next_word(&at, word, lower);
	     i++) {
		if (catalog_wordlist_has(&catalog_list_licence_sentences_whole, lower))
			return (size_t)(at - text);
		if (is_limit(lower) ||
		    catalog_wordlist_has(&catalog_list_licence_name_parts_no_commerce, lower) ||
		    catalog_wordlist_has(&catalog_list_licence_name_parts_no_changes, lower) ||
		    catalog_wordlist_has(&catalog_list_licence_sentences_part, lower))
			break;
	}
	return 0;
}

/* Replace such a subject and the neutral phrases with spaces.  A phrase counts only before the
 * licence URL. */
static void blank_neutral(char *text)
{
	const struct catalog_wordlist *phrases = &catalog_list_licence_sentences_neutral_phrase;
	const char *url = strstr(text, "://");
	size_t subject = subject_len(text);

	if (subject > 0) {
		char after = text[subject];

		text[subject] = '\0';
		if (!catalog_restriction_is_said(text))
			memset(text, ' ', subject);
		text[subject] = after;
	}
	for (size_t i = 0; url != NULL && i < phrases->count; i++) {
		char *at = strcasestr(text, phrases->entries[i].word);

		if (at != NULL && at < url)
			memset(at, ' ', phrases->entries[i].len);
	}
}

/* --- any text ----------------------------------------------------------------------------- */

int catalog_licence_text_read(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	struct catalog_licence licence = {.terms = 0}, other;
	char sentence[SENTENCE_MAX + 1], rest[SENTENCE_MAX + 1];
	const char *end = text + len;
	size_t left = 0, found = 0;
	int r = read_named(text, len, ret_licence);

	if (r != -ENOENT || len > SENTENCE_MAX)
		return r;
	text += label_len(text, len);
	len = (size_t)(end - text);
	if (read_answer(text, len, ret_licence) == 0 || read_reserved(text, len, ret_licence) == 0)
		return 0;
	if (is_of_other(text, len))
		return -ENOENT;
	memcpy(sentence, text, len);
	sentence[len] = '\0';
	blank_neutral(sentence);
	text = sentence;
	if (memmem(text, len, "://", 3) == NULL)
		return read_under(text, len, ret_licence);
	for (size_t i = 0; i < len;) {
		size_t url = 0;

		if (strncasecmp(text + i, "http", len - i < 4 ? len - i : 4) != 0 || len - i < 8) {
			rest[left++] = text[i++];
			continue;
		}
		while (i + url < len && strchr(" \t\r\n\"'<>()[]{}|,;", text[i + url]) == NULL)
			url++;
		while (url > 0 && strchr(".:", text[i + url - 1]) != NULL)
			url--;
		if (url == 0 || catalog_licence_read(text + i, url, &other) != 0 ||
		    (found++ > 0 && strcmp(other.address, licence.address) != 0))
			return -ENOENT; /* an unknown URL or a second licence */
		licence = other;
		i += url;
	}
	rest[left] = '\0';
	if (found == 0 || !is_plain_sentence(rest, licence.terms))
		return -ENOENT;
	*ret_licence = licence;
	return 0;
}

int catalog_licence_text_name(const char *text, size_t len, struct catalog_licence *ret_licence)
{
	const char *middle = len > 0 && text[0] == '[' ? memmem(text, len, "](", 2) : NULL;

	return middle != NULL &&
			       memchr(middle, ')', len - (size_t)(middle - text)) == text + len - 1
		       ? catalog_licence_text_read(text, len, ret_licence)
		       : catalog_licence_read(text, len, ret_licence);
}
