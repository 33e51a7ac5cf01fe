/* Most three-letter words are also ISO 639-3 codes, so a heading may use only the codes in
 * catalog/data/headings.txt, two-letter codes and the names of languages.
 */
#include "catalog/reader/table/header/language.h"

#include <stdio.h>
#include <string.h>

#include <unicode/uloc.h>

#include "catalog/base/casefold.h"
#include "catalog/base/wordlist.h"
#include "catalog/reader/table/header/names.h"
#include "catalog/vocabulary/denial.h"

#define LETTERS      "abcdefghijklmnopqrstuvwxyz"
#define MARKER_BYTES 80

extern const struct catalog_wordlist catalog_list_languages, catalog_list_headings_language_codes,
	catalog_list_headings_language_scripts, catalog_list_headings_not_languages,
	catalog_list_headings_not_language_suffixes;

/* Whether the rest of a tag in lower case has only scripts and regions: "-hant-tw", "_419". */
static bool has_plain_subtags(const char *rest)
{
	while (*rest == '-' || *rest == '_') {
		size_t len = strcspn(++rest, "-_");

		if (!(len == 2 && strspn(rest, LETTERS) == 2) &&
		    !(len == 3 && strspn(rest, "0123456789") == 3) &&
		    catalog_wordlist_find(&catalog_list_headings_language_scripts, rest, len) ==
			    NULL)
			return false;
		rest += len;
	}
	return *rest == '\0';
}

/* Whether text in lower case is a language tag that is unlikely to be an ordinary word. */
static bool is_code(const char *lower)
{
	size_t len = strspn(lower, LETTERS);
	char code[3] = "";

	if ((len != 2 && len != 3) || !has_plain_subtags(lower + len))
		return false;
	if (catalog_wordlist_find(&catalog_list_headings_language_codes, lower, len) != NULL)
		return true;
	memcpy(code, lower, 2);
	return len == 2 && uloc_getISO3Language(code)[0] != '\0' &&
	       (lower[len] != '\0' ||
		!catalog_wordlist_has(&catalog_list_headings_not_languages, code));
}

/* The language that the first len bytes of lower name in full; NULL if none. */
static const char *find_name(const char *lower, size_t len)
{
	const struct catalog_wordlist_entry *name =
		len > 3 ? catalog_wordlist_find(&catalog_list_languages, lower, len) : NULL;

	return name != NULL ? name->concept : NULL;
}

/* The only language that a hint such as "in french" names; NULL if there is none. */
static const char *find_in_hint(const char *lower)
{
	const char *found = NULL;

	while (*lower != '\0') {
		size_t len = strcspn(lower, " ,;/");
		const char *tag = find_name(lower, len);

		if ((tag != NULL && found != NULL) ||
		    (found == NULL && catalog_denial_of(lower, len) != CATALOG_DENIAL_NONE))
			return NULL;
		found = tag != NULL ? tag : found;
		lower += len + strspn(lower + len, " ,;/");
	}
	return found;
}

bool catalog_reader_language_read_marker(const char *text,
					 char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	char marker[MARKER_BYTES], lower[MARKER_BYTES];
	char separator = *text++;
	bool is_hint = separator == '(' || separator == '[';
	size_t len = strcspn(text, is_hint ? "])" : " ])");
	const char *named;

	(void)snprintf(marker, sizeof marker, "%.*s", (int)len, text); /* a cut hint names none */
	if (len < 2 || catalog_casefold_write(marker, lower, sizeof lower) == 0)
		return false;
	if (separator == '@')
		return catalog_reader_language_find(marker, ret_tag) == 0;
	/* A suffix ends the heading: "Nom de la couche" is not German. */
	if (!is_hint &&
	    (text[len] != '\0' || catalog_reader_names_is_among(
					  text, len, &catalog_list_headings_not_language_suffixes)))
		return false;
	/* In capitals, "UK" is the country and not Ukrainian. */
	if (is_code(lower) && strcmp(marker, "UK") != 0)
		return catalog_reader_language_find(marker, ret_tag) == 0;
	named = find_name(lower, strlen(lower));
	if (named == NULL && is_hint)
		named = find_in_hint(lower);
	(void)snprintf(ret_tag, CATALOG_READER_LANGUAGE_BYTES, "%s", named != NULL ? named : "");
	return named != NULL || (!is_hint && len == 2 && strspn(lower, LETTERS) == 2);
}
