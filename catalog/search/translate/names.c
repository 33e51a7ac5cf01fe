#include "catalog/search/translate/names.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uloc.h>
#include <unicode/ustring.h>

#include "catalog/search/translate/pair.h"

#define ENGLISH    "en"
#define NAME_UNITS 128

typedef int32_t (*name_of)(const char *locale, const char *in, UChar *name, int32_t room,
			   UErrorCode *status);

struct names {
	struct catalog_index_text *text;
	struct catalog_words_builder *maker;
	uint8_t source;
};

/* The name of a country or language in a language; false if ICU has none but its code. */
static bool find_name(name_of of, const char *locale, const char *in,
		      char ret_name[CATALOG_WORDS_TABLE_TEXT_BYTES])
{
	UErrorCode status = U_ZERO_ERROR;
	UChar units[NAME_UNITS];
	int32_t len = of(locale, in, units, NAME_UNITS, &status);

	if (U_FAILURE(status) || status == U_USING_DEFAULT_WARNING || len == 0)
		return false;
	u_strToUTF8(ret_name, CATALOG_WORDS_TABLE_TEXT_BYTES, NULL, units, len, &status);
	return U_SUCCESS(status) && status != U_STRING_NOT_TERMINATED_WARNING;
}

/* Add what one is called in English and in another language. */
static int add_names(const struct names *names, name_of of, const char *locale, const char *tag)
{
	char english[CATALOG_WORDS_TABLE_TEXT_BYTES], other[CATALOG_WORDS_TABLE_TEXT_BYTES];

	if (!find_name(of, locale, ENGLISH, english) || !find_name(of, locale, tag, other))
		return 0;
	return catalog_words_pair_add(names->maker, names->source, names->text, ENGLISH, english,
				      tag, other);
}

int catalog_words_names_add(char (*tags)[CATALOG_WORDS_TABLE_TAG_BYTES], size_t count,
			    struct catalog_index_text *text, struct catalog_words_builder *maker)
{
	struct catalog_words_source source = {.name = CATALOG_WORDS_NAMES_SOURCE,
					      .licence = "Unicode-DFS-2016"};
	struct names names = {.text = text, .maker = maker};
	size_t len = 0;
	int r;

	for (size_t i = 0; i < count; i++)
		if (strcmp(tags[i], ENGLISH) != 0 && len + 8 < sizeof source.pairs)
			len += (size_t)snprintf(source.pairs + len, sizeof source.pairs - len,
						"%s%s-" ENGLISH, len > 0 ? " " : "", tags[i]);
	r = catalog_words_builder_add_source(maker, &source, &names.source);
	for (size_t i = 0; r == 0 && i < count; i++) {
		if (strcmp(tags[i], ENGLISH) == 0)
			continue;
		for (const char *const *at = uloc_getISOCountries(); r == 0 && *at != NULL; at++) {
			char locale[8];

			(void)snprintf(locale, sizeof locale, "und_%.3s", *at); /* it fits */
			r = add_names(&names, uloc_getDisplayCountry, locale, tags[i]);
		}
		for (const char *const *at = uloc_getISOLanguages(); r == 0 && *at != NULL; at++)
			if (strlen(*at) == 2)
				r = add_names(&names, uloc_getDisplayLanguage, *at, tags[i]);
	}
	return r;
}
