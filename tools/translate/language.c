#include "tools/translate/language.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unicode/uchar.h>
#include <unicode/uloc.h>
#include <unicode/uscript.h>

#include "catalog/base/utf8.h"
#include "catalog/search/text/detect.h"
#include "catalog/search/text/readable.h"

#define LANGUAGES_MAX 16 /* of one source; further ones only count against a majority */
#define SAMPLE_BYTES  600
#define SCRIPTS_MAX   4 /* of one language */
#define SHARE_MIN     4 /* a majority is detected in at least one of so many listings */
#define KANA_MIN      2 /* Chinese titles also borrow a single one, such as の */

/* --- letters ---------------------------------------------------------------------------------- */

struct scripts {
	UScriptCode codes[SCRIPTS_MAX + 1];
	int32_t count; /* 0: unknown */
};

static struct scripts scripts_of(const char *lang)
{
	char locale[ULOC_FULLNAME_CAPACITY] = "";
	UErrorCode status = U_ZERO_ERROR;
	struct scripts scripts = {0};

	uloc_addLikelySubtags(lang, locale, sizeof locale - 1, &status);
	scripts.count = uscript_getCode(locale, scripts.codes, SCRIPTS_MAX, &status);
	if (U_FAILURE(status))
		scripts.count = 0;
	else if (strcmp(lang, "sr") == 0) /* Serbian has two alphabets */
		scripts.codes[scripts.count++] = USCRIPT_LATIN;
	return scripts;
}

static bool has_letter(const struct scripts *scripts, UChar32 letter)
{
	for (int32_t i = 0; i < scripts->count; i++)
		if (uscript_hasScript(letter, scripts->codes[i]))
			return true;
	return scripts->count == 0;
}

size_t tools_translate_language_letters(const char *text, const char *lang, const char *except)
{
	const struct scripts wanted = scripts_of(lang),
			     unwanted = except != NULL ? scripts_of(except) : wanted;
	const char *end = text + strlen(text);
	size_t count = 0;
	uint32_t c;

	for (int len; text < end && (len = catalog_utf8_next(text, (size_t)(end - text), &c)) > 0;
	     text += len)
		count += u_isalpha((UChar32)c) && has_letter(&wanted, (UChar32)c) &&
			 (except == NULL || !has_letter(&unwanted, (UChar32)c));
	return count;
}

/* --- the majority ----------------------------------------------------------------------------- */

/* A list with one element for each source. */
struct tools_translate_tally {
	struct tools_translate_tally *next;
	struct {
		const char *tag;
		size_t count;
	} languages[LANGUAGES_MAX];
	size_t total, detected;
	char sample[SAMPLE_BYTES]; /* the first titles that were not detected */
	char source[];
};

static const char *untagged(const struct catalog_value *listing, const char *property)
{
	const char *text = catalog_translations_original(listing, property, "und");

	return text != NULL ? text : "";
}

int tools_translate_language_count(struct tools_translate_tally **tally, const char *source,
				   const struct catalog_value *listing)
{
	const char *property = untagged(listing, "title")[0] != '\0' ? "title" : "description";

	return tools_translate_language_count_text(tally, source, untagged(listing, property),
						   catalog_readable_detect(listing, property));
}

int tools_translate_language_count_text(struct tools_translate_tally **tally, const char *source,
					const char *text, const char *tag)
{
	struct tools_translate_tally *own;

	while (*tally != NULL && strcmp((*tally)->source, source) != 0)
		tally = &(*tally)->next;
	if (*tally == NULL && (*tally = calloc(1, sizeof *own + strlen(source) + 1)) == NULL)
		return -ENOMEM;
	own = *tally;
	memcpy(own->source, source, strlen(source) + 1);
	own->total++;
	if (tag == NULL) {
		size_t len = strlen(own->sample);

		(void)snprintf(own->sample + len, sizeof own->sample - len, "%s ",
			       text); /* the start is enough */
		return 0;
	}
	own->detected++;
	for (size_t i = 0; i < LANGUAGES_MAX; i++)
		if (own->languages[i].tag == NULL || strcmp(own->languages[i].tag, tag) == 0) {
			own->languages[i].tag = tag;
			own->languages[i].count++;
			break;
		}
	return 0;
}

void tools_translate_language_free(struct tools_translate_tally *tally)
{
	for (struct tools_translate_tally *next; tally != NULL; tally = next) {
		next = tally->next;
		free(tally);
	}
}

static const struct tools_translate_tally *find_source(const struct tools_translate_tally *tally,
						       const char *source)
{
	while (tally != NULL && strcmp(tally->source, source) != 0)
		tally = tally->next;
	return tally;
}

/* The language of over half of the detected texts, if it has at least count_min of them. */
static const char *most_detected(const struct tools_translate_tally *own, size_t count_min)
{
	for (size_t i = 0; i < LANGUAGES_MAX; i++)
		if (2 * own->languages[i].count > own->detected &&
		    own->languages[i].count >= count_min)
			return own->languages[i].tag;
	return NULL;
}

const char *tools_translate_language_majority(const struct tools_translate_tally *tally,
					      const char *source)
{
	tally = find_source(tally, source);
	return tally != NULL ? most_detected(tally, (tally->total + SHARE_MIN - 1) / SHARE_MIN)
			     : NULL;
}

/* A translator needs a language even where there is little evidence. */
static const char *guess(const struct tools_translate_tally *own)
{
	if (own == NULL)
		return NULL;
	return own->detected > 0 ? most_detected(own, 1)
				 : catalog_index_detect_tag((struct catalog_span){
					   (const uint8_t *)own->sample, strlen(own->sample)});
}

static bool is_han(const char *tag)
{
	return strcmp(tag, "zh") == 0 || strcmp(tag, "ja") == 0;
}

static size_t count_kana(const struct catalog_value *listing, const char *property)
{
	return tools_translate_language_letters(untagged(listing, property), "ja", "zh");
}

bool tools_translate_language_needs_tally(const struct catalog_value *listing, const char *property)
{
	const char *tag = catalog_readable_detect(listing, property);

	if (tag == NULL)
		return untagged(listing, property)[0] != '\0';
	return is_han(tag) &&
	       count_kana(listing, "title") + count_kana(listing, "description") < KANA_MIN;
}

const char *tools_translate_language_infer(const struct tools_translate_tally *tally,
					   const char *source, const struct catalog_value *listing,
					   const char *property)
{
	const char *tag = catalog_readable_detect(listing, property);
	const char *most = tools_translate_language_needs_tally(listing, property)
				   ? guess(find_source(tally, source))
				   : NULL;

	if (most != NULL && (tag == NULL || is_han(most)))
		return most;
	return tag != NULL ? tag : "";
}
