#include "tools/quality/english.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include <unicode/uchar.h>

#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/model/listing.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/readable.h"
#include "tools/translate/language.h"

#define EVIDENCE_BYTES 600

static bool is_english(const char *tag)
{
	return tag != NULL && catalog_translations_is_same_language(tag, "en");
}

bool tools_quality_english_is_foreign(const char *title, const char *lang)
{
	return lang != NULL && !is_english(lang) && !catalog_one_of_words(lang, "mul zxx") &&
	       tools_translate_language_letters(title, lang, NULL) > 0 &&
	       !is_english(catalog_index_detect_tag(
		       (struct catalog_span){(const uint8_t *)title, strlen(title)}));
}

/* Whether a text has two different stop words of a language that English lacks.  One can be a
 * loan, such as "per", and a single letter can be an abbreviation. */
static bool has_own_words(const char *text, const char *lang)
{
	char plain[EVIDENCE_BYTES], *rest = plain, *word;
	const char *first = NULL;

	(void)snprintf(plain, sizeof plain, "%s", text); /* the start is enough */
	for (char *at = plain; *at != '\0'; at++)
		*at = (char)(isalnum((unsigned char)*at) || (*at & 0x80) != 0
				     ? tolower((unsigned char)*at)
				     : ' ');
	while ((word = strsep(&rest, " ")) != NULL) {
		const struct catalog_span span = {(const uint8_t *)word, strlen(word)};

		if (span.len < 2 || !catalog_index_detect_is_small_in(span, lang) ||
		    catalog_index_detect_is_small_in(span, "en"))
			continue;
		if (first != NULL && strcmp(first, word) != 0)
			return true;
		first = word;
	}
	return false;
}

/* Whether a text has a letter that English lacks. */
static bool has_own_letter(const char *text)
{
	const char *end = text + strlen(text);
	uint32_t c;

	for (int len; text < end && (len = catalog_utf8_next(text, (size_t)(end - text), &c)) > 0;
	     text += len)
		if (c >= 0x80 && u_isalpha((UChar32)c))
			return true;
	return false;
}

static bool is_evidence(const char *text, const char *lang)
{
	return text != NULL && (has_own_letter(text) || has_own_words(text, lang));
}

/* As catalog_readable_detect(), but another language than English needs evidence in one of the two
 * untagged texts.  Detection alone takes "Cost per trip in a port" for Italian. */
static const char *detect(const struct catalog_value *listing, const char *property)
{
	const char *lang = catalog_readable_detect(listing, property);

	return lang == NULL || is_english(lang) ||
			       is_evidence(catalog_translations_original(listing, "title", "und"),
					   lang) ||
			       is_evidence(
				       catalog_translations_original(listing, "description", "und"),
				       lang)
		       ? lang
		       : NULL;
}

static bool lacks_description(const struct catalog_value *listing)
{
	const char *tag = NULL;
	const char *text =
		catalog_listing_text(catalog_value_get(listing, "description"), "en", &tag);
	struct catalog_translation machine;

	if (text == NULL || catalog_translations_find(listing, "description", "en", &machine))
		return false;
	return tools_quality_english_is_foreign(
		text, strcmp(tag, "und") == 0 ? detect(listing, "description") : tag);
}

struct tools_quality_english tools_quality_english_assess(const struct catalog_value *listing)
{
	struct tools_quality_english found = {.lacks_description = lacks_description(listing),
					      .detected = detect(listing, "title")};
	const char *tag = NULL;
	const char *title = catalog_listing_text(catalog_value_get(listing, "title"), "en", &tag);
	struct catalog_translation machine;

	if (title == NULL || catalog_translations_find(listing, "title", "en", &machine))
		return found;
	if (strcmp(tag, "und") == 0)
		tag = found.detected;
	found.needs_majority = tag == NULL;
	found.is_missing = tools_quality_english_is_foreign(title, tag);
	return found;
}
