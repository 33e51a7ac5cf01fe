#include "catalog/vocabulary/reader_language.h"

#include <assert.h>
#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include <unicode/uloc.h>

#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"

extern const struct catalog_wordlist catalog_list_languages, catalog_list_language_codes;

static const char *const authorities[] = {
	"http://publications.europa.eu/resource/authority/language/",
	"https://publications.europa.eu/resource/authority/language/",
	"http://publications.europa.eu/mdr/authority/language/",
	"http://id.loc.gov/vocabulary/iso639-1/",
	"http://id.loc.gov/vocabulary/iso639-2/",
	"http://lexvo.org/id/iso639-3/",
	"http://lexvo.org/id/iso639-1/",
};

/* Two letters where there are two. */
static void shorten(char code[4])
{
	const char *known = catalog_wordlist_concept(&catalog_list_language_codes, code);
	char tag[ULOC_LANG_CAPACITY];
	UErrorCode status = U_ZERO_ERROR;
	int32_t len;

	if (known != NULL) {
		snprintf(code, 4, "%.3s", known);
		return;
	}
	len = uloc_getLanguage(code, tag, sizeof tag, &status);
	if (U_SUCCESS(status) && (len == 2 || len == 3))
		snprintf(code, 4, "%.3s", tag);
}

/* Write subtag i of a tag in its usual case: zh, Hant, TW. */
static void put_case(const char *subtag, size_t len, size_t i, char *ret_subtag)
{
	for (size_t k = 0; k < len; k++) {
		bool is_upper = i > 0 && (len == 2 || (len == 4 && k == 0));

		ret_subtag[k] = (char)(is_upper ? toupper((unsigned char)subtag[k])
						: tolower((unsigned char)subtag[k]));
	}
}

/* Read text as a tag: subtags of letters and digits, the first of two or three letters. */
static int find_tag(const char *text, char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];
	size_t used = 0;

	for (size_t i = 0;; i++) {
		size_t len = strcspn(text, "-_");
		char code[4] = "";

		if (len == 0 || len > 8 || (i == 0 && len != 2 && len != 3))
			return -ENOENT;
		for (size_t k = 0; k < len; k++)
			if (!isascii(text[k]) || !(i == 0 ? isalpha((unsigned char)text[k])
							  : isalnum((unsigned char)text[k])))
				return -ENOENT;
		if (used + len + 2 > sizeof tag)
			return -ENOENT;
		if (i > 0)
			tag[used++] = '-';
		put_case(text, len, i, tag + used);
		if (i == 0) {
			memcpy(code, tag, len);
			if (len == 3)
				shorten(code);
			memcpy(tag, code, strlen(code));
			used += strlen(code);
		} else {
			used += len;
		}
		text += len;
		if (*text == '\0')
			break;
		text++;
	}
	memcpy(ret_tag, tag, used);
	ret_tag[used] = '\0';
	return 0;
}

/* Whether text begins as "en" or "en-gb" does, which no name does. */
static bool is_code(const char *text)
{
	return text[0] != '\0' && text[1] != '\0' && (text[2] == '\0' || text[2] == '-');
}

/* Whether text is "eng; USA": a language and a country in the North American profile of ISO 19115.
 */
static bool has_country(const char *text)
{
	char language[4], country[4];
	int used = 0;

	return sscanf(text, "%3[a-z] ; %3[A-Z]%n", language, country, &used) == 2 &&
	       strlen(language) == 3 && strlen(country) >= 2 && text[used] == '\0';
}

int catalog_reader_language_find(const char *text, char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	char trimmed[80], lower[80];
	const char *tag;
	size_t len;

	assert(text != NULL);
	text += strspn(text, " \t\r\n");
	len = strlen(text);
	while (len > 0 && strchr(" \t\r\n", text[len - 1]) != NULL)
		len--;
	if (len == 0 || len >= sizeof trimmed)
		return -ENOENT;
	memcpy(trimmed, text, len);
	trimmed[len] = '\0';
	if (has_country(trimmed))
		trimmed[3] = '\0';
	for (size_t i = 0; i < sizeof authorities / sizeof *authorities; i++)
		if (len > 3 && strncmp(trimmed, authorities[i], strlen(authorities[i])) == 0)
			return find_tag(trimmed + strlen(authorities[i]), ret_tag);
	(void)catalog_casefold_write(trimmed, lower, sizeof lower); /* "" names nothing */
	tag = is_code(lower) ? NULL : catalog_wordlist_concept(&catalog_list_languages, lower);
	if (tag != NULL) {
		snprintf(ret_tag, CATALOG_READER_LANGUAGE_BYTES, "%s", tag);
		return 0;
	}
	len = strlen(lower);
	if (len > 0 && lower[len - 1] == '.')
		lower[len - 1] = '\0'; /* "en." */
	return find_tag(lower, ret_tag);
}

bool catalog_reader_language_is_unknown_code(const char *text, const char *tag)
{
	size_t letters = 0;

	text += strspn(text, " \t\r\n");
	while (isascii(text[letters]) && isalpha((unsigned char)text[letters]))
		letters++;
	return (letters == 2 || letters == 3) && strncasecmp(text, tag, letters) == 0 &&
	       uloc_getISO3Language(tag)[0] == '\0';
}
