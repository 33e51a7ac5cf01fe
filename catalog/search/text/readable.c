#include "catalog/search/text/readable.h"

#include <string.h>

#include "catalog/base/map.h"
#include "catalog/model/listing.h"
#include "catalog/search/text/detect.h"

static const char *untagged(const struct catalog_value *listing, const char *property)
{
	return catalog_translations_original(listing, property, "und");
}

static const char *detect(const char *text)
{
	if (text == NULL)
		return NULL;
	return catalog_index_detect_tag((struct catalog_span){(const uint8_t *)text, strlen(text)});
}

static bool is_in(const char *tag, const char *lang)
{
	return tag != NULL && catalog_translations_is_same_language(tag, lang);
}

const char *catalog_readable_text(const struct catalog_value *texts, const char *lang,
				  const char **ret_tag)
{
	const char *tag = NULL;

	if (lang != NULL && catalog_value_count(texts) > 1 &&
	    catalog_listing_text(texts, lang, &tag) != NULL && !is_in(tag, lang) &&
	    is_in(detect(catalog_value_text(catalog_value_get(texts, "und"))), lang))
		lang = "und";
	return catalog_listing_text(texts, lang, ret_tag);
}

const char *catalog_readable_own(const struct catalog_value *texts, const char *lang)
{
	const char *tag = NULL, *text = catalog_readable_text(texts, lang, &tag);
	const char *original = catalog_value_text(catalog_value_get(texts, "und"));

	if (original == NULL || original == text || lang == NULL || lang[0] == '\0' ||
	    is_in(tag, lang))
		return text;
	return detect(original) == NULL ? original : text;
}

const char *catalog_readable_detect(const struct catalog_value *listing, const char *property)
{
	const char *text = untagged(listing, property), *own = detect(text), *other;

	if (text == NULL || (own != NULL && !is_in(own, "zh")))
		return own;
	other = detect(untagged(listing, strcmp(property, "title") == 0 ? "description" : "title"));
	/* Many Japanese titles have only Chinese characters. */
	return own == NULL || is_in(other, "ja") ? other : own;
}

/* The translator's finding has priority, because it also knew the listing's source. */
static const char *untagged_language(const struct catalog_value *listing, const char *property)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];

	if (catalog_translations_read(listing, property, all) > 0 &&
	    catalog_value_get(catalog_value_get(listing, property), all[0].from) == NULL)
		return all[0].from;
	return catalog_readable_detect(listing, property);
}

/* Returns whether there is a text in this language.  If not, *shown has the usual fallback. */
static bool choose_in(const struct catalog_value *listing, const char *property, const char *lang,
		      struct catalog_readable *shown)
{
	const struct catalog_value *texts = catalog_value_get(listing, property);
	struct catalog_translation one;

	shown->text = catalog_listing_text(texts, lang, &shown->tag);
	if (is_in(shown->tag, lang) ||
	    (catalog_value_count(texts) < 2 && !catalog_translations_any(listing)))
		return true;
	if (is_in(untagged_language(listing, property), lang)) {
		shown->text = untagged(listing, property);
		shown->tag = "und";
		return true;
	}
	if (!catalog_translations_find(listing, property, lang, &one))
		return false;
	if (strcmp(one.text, shown->text) != 0) /* earlier releases signed unchanged names */
		shown->machine = one;
	return true;
}

struct catalog_readable catalog_readable_choose(const struct catalog_value *listing,
						const char *property, const char *lang)
{
	struct catalog_readable shown = {0};

	if (lang == NULL || lang[0] == '\0' || !choose_in(listing, property, lang, &shown))
		(void)choose_in(listing, property, "en", &shown); /* or the original stays */
	return shown;
}

struct catalog_value *catalog_readable_fields(const struct catalog_translation *one,
					      const void *text, size_t len)
{
	struct catalog_value *fields = catalog_map_new();

	catalog_map_text_n(&fields, "text", text, len);
	catalog_map_text(&fields, "lang", one->to);
	catalog_map_text(&fields, "from", one->from);
	return fields;
}
