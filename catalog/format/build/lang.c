/* Every text goes through the same steps: UTF-8 misread as Latin-1 is repaired, Markdown and HTML
 * become plain text, and text over the limit is truncated at a word boundary. */
#include "catalog/format/build/lang.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/values.h"
#include "catalog/format/text/markdown.h"
#include "catalog/format/text/separator.h"
#include "catalog/format/text/text.h"
#include "catalog/format/text/unmark.h"
#include "catalog/model/translations.h"
#include "catalog/vocabulary/reader_language.h"

#define LIST_COUNT_MAX    5000
#define INDEXED_COUNT_MIN 32
#define SOURCE_BYTES_MAX  ((size_t)256 * 1024) /* of one text with its markup */

/* The limits of catalog/model/listing.c. */
static const size_t bytes_max[] = {
	[CATALOG_READER_LANG_TITLE] = 2000,
	[CATALOG_READER_LANG_TEXT] = (size_t)64 * 1024,
	[CATALOG_READER_LANG_MARKDOWN] = (size_t)64 * 1024,
	[CATALOG_READER_LANG_KEYWORDS] = 4096,
};

struct lang {
	struct catalog_reader_build *build;
	const struct catalog_reader_build_target *target;
	enum catalog_reader_lang_kind kind;
	struct catalog_value *indexes; /* by language, the keywords of a long list as keys */
	bool changed;
};

static void check(struct catalog_reader_build *build, int r)
{
	if (r == -ENOMEM)
		build->error = r;
}

/* The language of a single value: the declared one, or else the default. */
static void tag_of(const struct catalog_reader_build *build, const struct catalog_value *value,
		   char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	const char *said = catalog_value_text(catalog_value_get(value, "@language"));

	if (said == NULL || catalog_reader_language_find(said, ret_tag) != 0)
		memcpy(ret_tag, build->language, CATALOG_READER_LANGUAGE_BYTES);
}

/* Whether a map is {language: text or texts} rather than a node. */
static bool is_lang_map(const struct catalog_value *value)
{
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	/* "id" is Indonesian, and alone it is more likely an id. */
	if (catalog_value_type(value) != CATALOG_VALUE_MAP ||
	    (catalog_value_count(value) == 1 && catalog_value_get(value, "id") != NULL))
		return false;
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const char *key;
		enum catalog_value_type type = catalog_value_type(catalog_value_at(value, i, &key));

		if (catalog_reader_language_find(key, tag) != 0 || strcmp(key, "url") == 0 ||
		    strcmp(key, "uri") == 0)
			return false;
		if (type != CATALOG_VALUE_STRING && type != CATALOG_VALUE_LIST &&
		    type != CATALOG_VALUE_NULL)
			return false;
	}
	return catalog_value_count(value) > 0;
}

/* --- one text --------------------------------------------------------------------------- */

/* Append text without markup, NUL-terminated. */
static int make_plain(struct lang *lang, const char *text, size_t len, struct catalog_buffer *plain)
{
	struct catalog_buffer unmarked = {0};
	bool has_html = true, changed = false;
	int r = 0;

	if (lang->kind == CATALOG_READER_LANG_MARKDOWN) {
		r = catalog_reader_markdown_read(text, len, &unmarked, &has_html);
		text = (const char *)unmarked.bytes;
		len = unmarked.len;
	}
	if (r == 0)
		r = catalog_reader_text_clean((struct catalog_span){(const uint8_t *)text, len},
					      plain, &changed);
	if (r == 0)
		r = catalog_buffer_append(plain, "", 1);
	/* Removing Markdown is a conversion and does not count as a repair. */
	lang->changed = lang->changed || (changed && has_html);
	catalog_buffer_close(&unmarked);
	return r;
}

/* Truncate the text in the build's line to the property's limit. */
static void cut(struct lang *lang)
{
	char *text = (char *)lang->build->line.bytes;
	size_t len = strlen(text), kept = catalog_reader_text_cut(text, len, bytes_max[lang->kind]);

	if (kept == len)
		return;
	text[kept] = '\0';
	lang->changed = lang->build->was_cut = true;
}

/* The cleaned text in the build's line, NUL-terminated; false if nothing is left. */
static bool clean(struct lang *lang, const char *text, size_t len)
{
	bool is_line = lang->kind == CATALOG_READER_LANG_TITLE ||
		       lang->kind == CATALOG_READER_LANG_KEYWORDS;
	int r;

	lang->build->room.len = lang->build->line.len = 0;
	if (len > SOURCE_BYTES_MAX) {
		len = catalog_reader_text_cut(text, len, SOURCE_BYTES_MAX);
		lang->changed = lang->build->was_cut = true;
	}
	r = make_plain(lang, text, len, is_line ? &lang->build->room : &lang->build->line);
	if (r == 0 && is_line)
		r = catalog_reader_text_line((const char *)lang->build->room.bytes,
					     &lang->build->line, &lang->changed);
	check(lang->build, r);
	if (r != 0)
		return false;
	if (lang->kind == CATALOG_READER_LANG_TITLE && !lang->build->is_exact)
		lang->changed |= catalog_reader_unmark((char *)lang->build->line.bytes);
	cut(lang);
	lang->changed = lang->changed || lang->build->line.bytes[0] == '\0';
	return lang->build->line.bytes[0] != '\0';
}

/* --- storing ---------------------------------------------------------------------------- */

/* The map of the property, made when needed. */
static struct catalog_value *lang_map(struct lang *lang)
{
	const struct catalog_value *map = catalog_value_get(lang->target->into, lang->target->key);

	if (map == NULL) {
		struct catalog_value *made = catalog_value_new_map();

		catalog_reader_build_set(lang->build, lang->target, made);
		map = made;
	}
	/* We own the map, so the cast is safe. */
	return lang->build->error < 0 ? NULL : (struct catalog_value *)(uintptr_t)map;
}

static bool has_keyword(struct lang *lang, const char *tag, const struct catalog_value *list,
			const char *text)
{
	int *error = &lang->build->error;
	struct catalog_value *index;
	bool has;

	if (catalog_value_count(list) < INDEXED_COUNT_MIN)
		return catalog_values_contain_text(list, text);
	if (lang->indexes == NULL)
		lang->indexes = catalog_map_check(error, catalog_value_new_map());
	index = *error == 0 ? catalog_value_take(lang->indexes, tag) : NULL;
	if (index == NULL)
		index = catalog_map_check(error, catalog_value_new_map());
	for (size_t i = catalog_value_count(index); i < catalog_value_count(list); i++)
		catalog_map_put(error, index, catalog_value_text(catalog_value_at(list, i, NULL)),
				catalog_value_new_null());
	has = catalog_value_get(index, text) != NULL;
	catalog_map_put(error, lang->indexes, tag, index);
	return has;
}

static void put_text(struct lang *lang, const char *tag, const char *text, size_t len)
{
	struct catalog_reader_build_target target = {.key = tag, .from = tag, .path = ""};
	const char *old;

	if (lang->build->error < 0 || !clean(lang, text, len))
		return;
	text = (const char *)lang->build->line.bytes;
	target.into = lang_map(lang);
	if (target.into == NULL)
		return;
	if (lang->kind == CATALOG_READER_LANG_KEYWORDS) {
		const struct catalog_value *list = catalog_value_get(target.into, tag);

		if (catalog_value_count(list) >= LIST_COUNT_MAX)
			lang->changed = true;
		else if (!has_keyword(lang, tag, list, text))
			catalog_reader_build_append(lang->build, &target,
						    catalog_value_new_string(text));
		return;
	}
	old = catalog_value_text(catalog_value_get(target.into, tag));
	if (old == NULL)
		catalog_reader_build_set(lang->build, &target, catalog_value_new_string(text));
	else if (strcmp(old, text) != 0)
		lang->changed = true; /* two texts in one language: keep the first */
}

static void put_value(struct lang *lang, const char *tag, const struct catalog_value *value)
{
	char number[32];
	const char *text = catalog_reader_build_text(value, number);

	if (text == NULL)
		lang->changed = true;
	else if (catalog_value_type(value) == CATALOG_VALUE_STRING)
		put_text(lang, tag, text, catalog_value_text_len(value));
	else
		put_text(lang, tag, text, strlen(text));
}

/* {language: text}, {language: [text, ...]}. */
static void put_lang_map(struct lang *lang, const struct catalog_value *map)
{
	for (size_t i = 0; i < catalog_value_count(map); i++) {
		char tag[CATALOG_READER_LANGUAGE_BYTES];
		const char *key;
		const struct catalog_value *value = catalog_value_at(map, i, &key);

		if (catalog_reader_language_find(key, tag) != 0)
			continue; /* already checked by is_lang_map() */
		for (size_t k = 0; k < catalog_reader_build_count(value); k++)
			put_value(lang, tag, catalog_reader_build_at(value, k));
	}
}

/* The length of the first keyword.  "1,000 stores" is one. */
static size_t keyword_len(const struct lang *lang, const char *text)
{
	for (size_t len = 0;; len++) {
		len += lang->build->is_whole
			       ? catalog_reader_separator_find_outside(text + len, ",;|")
			       : catalog_reader_separator_find(text + len, ",;|");
		if (!catalog_reader_separator_is_in_number(text, len))
			return len;
	}
}

/* "roads, bridges; rivers": several keywords in one text. */
static bool put_split(struct lang *lang, const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);
	char tag[CATALOG_READER_LANGUAGE_BYTES];

	if (text == NULL || text[keyword_len(lang, text)] == '\0')
		return false;
	tag_of(lang->build, value, tag);
	while (*text != '\0') {
		size_t len = keyword_len(lang, text);

		if (strspn(text, " ") < len)
			put_text(lang, tag, text, len);
		text += len;
		text += catalog_reader_separator_at(text, ",;|");
	}
	lang->changed = true;
	return true;
}

static void put_lang(struct lang *lang, const struct catalog_value *value)
{
	if (!(lang->kind == CATALOG_READER_LANG_KEYWORDS && put_split(lang, value))) {
		for (size_t i = 0; i < catalog_reader_build_count(value); i++) {
			const struct catalog_value *one = catalog_reader_build_at(value, i);
			char tag[CATALOG_READER_LANGUAGE_BYTES];

			if (is_lang_map(one)) {
				put_lang_map(lang, one);
				continue;
			}
			if (catalog_value_type(one) == CATALOG_VALUE_MAP &&
			    catalog_value_count(one) == 0)
				continue;
			tag_of(lang->build, one, tag);
			put_value(lang, tag, one);
		}
	}
	if (lang->changed)
		catalog_reader_build_repaired(lang->build, lang->target, value);
	catalog_value_free(lang->indexes);
}

static bool is_machine_translation(const struct catalog_value *text)
{
	const char *tag = catalog_value_text(catalog_value_get(text, "@language"));

	return tag != NULL && strcasestr(tag, CATALOG_TRANSLATIONS_TAG_END) != NULL;
}

void catalog_reader_lang_fill(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      const struct catalog_value *value, enum catalog_reader_lang_kind kind)
{
	struct lang lang = {.build = build, .target = target, .kind = kind};
	size_t count = catalog_reader_build_count(value), translations = 0;
	struct catalog_value *originals;

	for (size_t i = 0; i < count; i++)
		translations += is_machine_translation(catalog_reader_build_at(value, i));
	if (translations == 0 || translations == count) {
		put_lang(&lang, value);
		return;
	}
	originals = catalog_value_new_list();
	for (size_t i = 0; i < count; i++)
		if (!is_machine_translation(catalog_reader_build_at(value, i)))
			catalog_map_push(&build->error, originals,
					 catalog_value_clone(catalog_reader_build_at(value, i)));
	put_lang(&lang, translations + 1 == count ? catalog_value_first(originals) : originals);
	catalog_value_free(originals);
}
