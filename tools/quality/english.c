#include "tools/quality/english.h"

#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/model/listing.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/readable.h"
#include "tools/translate/language.h"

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

static bool lacks_description(const struct catalog_value *listing)
{
	const char *tag = NULL;
	const char *text =
		catalog_listing_text(catalog_value_get(listing, "description"), "en", &tag);
	struct catalog_translation machine;

	if (text == NULL || catalog_translations_find(listing, "description", "en", &machine))
		return false;
	return tools_quality_english_is_foreign(
		text,
		strcmp(tag, "und") == 0 ? catalog_readable_detect(listing, "description") : tag);
}

struct tools_quality_english tools_quality_english_assess(const struct catalog_value *listing)
{
	struct tools_quality_english found = {.lacks_description = lacks_description(listing),
					      .detected =
						      catalog_readable_detect(listing, "title")};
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
