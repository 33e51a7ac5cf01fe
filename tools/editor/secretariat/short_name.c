#include "tools/editor/secretariat/short_name.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/uscript.h>
#include <unicode/ustring.h>

#include "catalog/base/utf8.h"
#include "catalog/base/wordlist.h"
#include "catalog/ledger/charter/change.h"
#include "tools/editor/secretariat/sheet.h"

#define UNITS (8 * CATALOG_CHARTER_TITLE_BYTES_MAX)

extern const struct catalog_wordlist catalog_list_register_places,
	catalog_list_register_words_han_form, catalog_list_register_words_last_form,
	catalog_list_register_words_first_form, catalog_list_register_words_connective,
	catalog_list_register_words_level, catalog_list_register_words_provider;

bool editor_short_name_is_latin(const char *text)
{
	UErrorCode status = U_ZERO_ERROR;
	bool has_letter = false;
	uint32_t c = 0;

	for (int n; (n = catalog_utf8_next(text, strnlen(text, 4), &c)) > 0; text += n) {
		if (u_isalpha((UChar32)c) &&
		    uscript_getScript((UChar32)c, &status) > USCRIPT_INHERITED &&
		    uscript_getScript((UChar32)c, &status) != USCRIPT_LATIN)
			return false;
		has_letter |= u_isalpha((UChar32)c) != 0;
	}
	return has_letter;
}

/* The length of text[0..len) without any final words of a list.  Something always remains. */
static size_t trim(const struct catalog_wordlist *endings, const char *text, size_t len)
{
	const struct catalog_wordlist_entry *ending;

	while ((ending = catalog_wordlist_suffix(endings, text, len)) != NULL && ending->len < len)
		len -= ending->len;
	return len;
}

/* Write the words of a title, joined by hyphens.  Returns their length. */
static size_t transliterate(const UTransliterator *latin, const char *title, char ret_words[UNITS])
{
	size_t len = trim(&catalog_list_register_words_han_form, title, strlen(title));
	const struct catalog_wordlist_entry *place =
		catalog_wordlist_prefix(&catalog_list_register_places, title, len);
	size_t start = place != NULL ? place->len : 0;
	UErrorCode status = U_ZERO_ERROR;
	int32_t count = 0, limit = 0;
	UChar given[UNITS], units[2 * UNITS];

	u_strFromUTF8(given, UNITS, &count, title + start, (int32_t)(len - start), &status);
	for (int32_t i = 0; U_SUCCESS(status) && i < count; i++) {
		if (i > 0 && u_hasBinaryProperty(given[i - 1], UCHAR_IDEOGRAPHIC) !=
				     u_hasBinaryProperty(given[i], UCHAR_IDEOGRAPHIC))
			units[limit++] = ' ';
		units[limit++] = given[i];
	}
	count = limit;
	utrans_transUChars(latin, units, &count, 2 * UNITS, 0, &limit, &status);
	len = place != NULL ? (size_t)snprintf(ret_words, UNITS, "%s-", place->concept) : 0;
	for (int32_t i = 0; U_SUCCESS(status) && i < count && len < UNITS - 1; i++)
		if (units[i] < 0x80 && isalnum(units[i]))
			ret_words[len++] = (char)tolower(units[i]);
		else if (units[i] < 0x80 && units[i] != '\'' && len > 0 &&
			 ret_words[len - 1] != '-')
			ret_words[len++] = '-';
	return len - (len > 0 && ret_words[len - 1] == '-');
}

void editor_short_name_of_title(const UTransliterator *latin, const char *title,
				char ret_name[EDITOR_SHORT_NAME_BYTES])
{
	const char *open = strrchr(title, '(');
	char words[UNITS] = "", word[16], country[3];
	bool has_acronym = open != NULL && sscanf(open, "(%15[A-Z0-9-]", word) == 1 &&
			   isupper(word[0]) && strlen(word) > 2 &&
			   strcmp(open + 1 + strlen(word), ")") == 0 &&
			   !editor_sheet_country(word, country);
	size_t len = trim(&catalog_list_register_words_last_form, words,
			  transliterate(latin, has_acronym ? word : title, words));
	const struct catalog_wordlist_entry *form =
		catalog_wordlist_prefix(&catalog_list_register_words_first_form, words, len);
	const char *start = words + (form != NULL ? form->len : 0);

	len -= (size_t)(start - words);
	if (len >= EDITOR_SHORT_NAME_BYTES) {
		const char *end = memrchr(start, '-', EDITOR_SHORT_NAME_BYTES);

		len = end != NULL ? (size_t)(end - start) : EDITOR_SHORT_NAME_BYTES - 1;
		len = trim(&catalog_list_register_words_connective, start,
			   trim(&catalog_list_register_words_last_form, start, len));
	}
	snprintf(ret_name, EDITOR_SHORT_NAME_BYTES, "%.*s", (int)len, start);
}

void editor_short_name_of_address(const char *address, char ret_name[EDITOR_SHORT_NAME_BYTES])
{
	const char *domain = strchr(address, '@') + 1, *end = strrchr(domain, '.');
	size_t len = 0;

	do {
		const char *label = end;

		while (label > domain && label[-1] != '.')
			label--;
		len = end - label < EDITOR_SHORT_NAME_BYTES ? (size_t)(end - label) : 0;
		for (size_t i = 0; i < len; i++)
			ret_name[i] = (char)tolower((unsigned char)label[i]);
		ret_name[len] = '\0';
		end = label > domain ? label - 1 : domain;
	} while (catalog_wordlist_has(&catalog_list_register_words_level, ret_name));
	if (catalog_wordlist_has(&catalog_list_register_words_provider, ret_name) ||
	    strncmp(ret_name, "xn--", 4) == 0 || ret_name[0] == '-')
		ret_name[0] = '\0';
}
