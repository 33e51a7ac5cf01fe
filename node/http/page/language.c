#include "node/http/page/language.h"

#include <pthread.h>
#include <string.h>

#include <unicode/ulocdata.h>

#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/letter.h"
#include "catalog/search/text/readable.h"

#define SCRIPT_SAMPLE_BYTES 600

static bool is_stated(const char *tag)
{
	return tag != NULL && tag[0] != '\0' && strcmp(tag, "und") != 0;
}

/* The usual characters of simplified and of traditional Chinese; NULL if ICU lacks them. */
static USet *characters[2];

static void load_characters(void)
{
	for (size_t i = 0; i < 2; i++) {
		UErrorCode status = U_ZERO_ERROR;
		ULocaleData *data = ulocdata_open(i == 0 ? "zh" : "zh_Hant", &status);

		characters[i] =
			ulocdata_getExemplarSet(data, NULL, 0, ULOCDATA_ES_STANDARD, &status);
		ulocdata_close(data);
	}
}

/* Browsers have a language pack for each script of Chinese.  Other tags are returned unchanged. */
static const char *with_script(const char *tag, const char *text)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	const char *end = text + strnlen(text, SCRIPT_SAMPLE_BYTES);
	int lead = 0; /* of the traditional characters */
	uint32_t c;

	if (strcmp(tag, "zh") != 0 || pthread_once(&once, load_characters) != 0 ||
	    characters[0] == NULL || characters[1] == NULL)
		return tag;
	for (int len; text < end && (len = catalog_utf8_next(text, (size_t)(end - text), &c)) > 0;
	     text += len) {
		bool is_simplified = uset_contains(characters[0], (UChar32)c);

		if (!is_simplified && catalog_index_letter_simplify((uint16_t)c) != c &&
		    c <= UINT16_MAX)
			lead++;
		else if (is_simplified && !uset_contains(characters[1], (UChar32)c))
			lead--;
	}
	return lead > 0 ? "zh-Hant" : tag;
}

const char *node_language_of_text(const char *text, const char *tag, const char *context)
{
	if (is_stated(tag))
		return tag;
	if (text[0] == '\0')
		return "";
	if (!is_stated(context))
		context = "";
	tag = catalog_index_detect_tag((struct catalog_span){(const uint8_t *)text, strlen(text)});
	/* Chinese characters alone may also be Japanese, or either form of Chinese. */
	if (tag == NULL || catalog_translations_is_same_language(tag, context) ||
	    (strcmp(tag, "zh") == 0 && catalog_translations_is_same_language(context, "ja")))
		tag = context;
	return with_script(tag, text);
}

const char *node_language_of_listing(const struct catalog_value *listing)
{
	static const char *const properties[] = {"description", "title"};

	for (size_t i = 0; i < 2; i++) {
		const struct catalog_value *texts = catalog_value_get(listing, properties[i]);
		const char *tag = catalog_readable_detect(listing, properties[i]);

		if (tag != NULL)
			return with_script(tag, catalog_value_get_text(texts, "und"));
		if (catalog_value_count(texts) == 1)
			(void)catalog_value_at(texts, 0, &tag); /* only the key is needed */
		if (is_stated(tag))
			return tag;
	}
	return "";
}

const char *node_language_of_hit(const struct catalog_value *hit, const struct catalog_value *hits)
{
	const char *member = catalog_value_get_text(hit, "member");
	const char *tag = node_language_of_text(catalog_value_get_text(hit, "title"),
						catalog_value_get_text(hit, "title_lang"),
						catalog_value_get_text(hit, "detected_lang"));

	if (tag[0] != '\0' || catalog_value_get_text(hit, "title")[0] == '\0')
		return tag;
	for (size_t i = 0; i < catalog_value_count(hits); i++) {
		const struct catalog_value *other = catalog_value_at(hits, i, NULL);
		const char *found = catalog_value_get_text(other, "detected_lang");

		if (found[0] == '\0' ||
		    strcmp(catalog_value_get_text(other, "member"), member) != 0)
			continue;
		if (tag[0] != '\0' && strcmp(tag, found) != 0)
			return "";
		tag = found;
	}
	return tag;
}

void node_language_mark(const struct node_page *page, struct node_view *view, const char *tag)
{
	static const char key[] = "translate_into";
	const char *wanted = page->texts[0] != '\0' ? page->texts : "en";

	/* A plain "zh" would select simplified glyphs on a page in traditional Chinese. */
	if (strcmp(tag, "zh") == 0 && strcmp(page->words->tag, "zh-Hant") == 0)
		tag = page->words->tag;
	node_page_lang(view, tag);
	if (is_stated(tag) && !catalog_translations_is_same_language(tag, wanted) &&
	    page->view != NULL && node_view_get(page->view, key, sizeof key - 1) == NULL)
		node_view_text(page->view, key, wanted);
}
