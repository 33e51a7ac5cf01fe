#include "catalog/model/translations.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/digest.h"
#include "catalog/base/language_tag.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"

#define TAG_BYTES_MAX 12 /* so that an RFC 6497 tag made of two is a valid tag */

const char *const catalog_translations_properties[2] = {"title", "description"};

static const struct catalog_value *records_of(const struct catalog_value *listing)
{
	return catalog_value_get(catalog_value_get(listing, "extra"), CATALOG_TRANSLATIONS_KEY);
}

bool catalog_translations_any(const struct catalog_value *listing)
{
	return records_of(listing) != NULL;
}

bool catalog_translations_equal(const struct catalog_value *a, const struct catalog_value *b)
{
	return catalog_values_match(records_of(a), records_of(b));
}

/* Set a key to child, which is taken, or remove the key if child is empty. */
static void put_or_remove(int *error, struct catalog_value *map, const char *key,
			  struct catalog_value *child)
{
	bool is_empty = catalog_value_count(child) == 0;

	catalog_map_put(error, map, key, child);
	if (*error == 0 && is_empty)
		catalog_value_free(catalog_value_take(map, key));
}

static struct catalog_value *copy_map(const struct catalog_value *map)
{
	return catalog_value_type(map) == CATALOG_VALUE_MAP ? catalog_value_clone(map)
							    : catalog_value_new_map();
}

/* Takes records. */
static void put_records(int *error, struct catalog_value *listing, struct catalog_value *records)
{
	struct catalog_value *extra = copy_map(catalog_value_get(listing, "extra"));

	put_or_remove(error, extra, CATALOG_TRANSLATIONS_KEY, records);
	put_or_remove(error, listing, "extra", extra);
}

int catalog_translations_strip(struct catalog_value *listing)
{
	int r = 0;

	if (catalog_translations_any(listing))
		put_records(&r, listing, catalog_value_new_map());
	return r;
}

const char *catalog_translations_original(const struct catalog_value *listing, const char *property,
					  const char *from)
{
	const struct catalog_value *texts = catalog_value_get(listing, property);

	return catalog_value_text(
		catalog_value_get(texts, catalog_value_get(texts, from) != NULL ? from : "und"));
}

bool catalog_translations_is_same_language(const char *a, const char *b)
{
	size_t len = strcspn(a, "-");

	return len == strcspn(b, "-") && strncasecmp(a, b, len) == 0;
}

static bool is_language(const char *tag)
{
	return strlen(tag) <= TAG_BYTES_MAX && catalog_language_tag_is_valid(tag) &&
	       !catalog_translations_is_same_language(tag, "und");
}

bool catalog_translations_is_allowed(const struct catalog_value *listing, const char *property,
				     const char *from, const char *to)
{
	const struct catalog_value *texts = catalog_value_get(listing, property);
	const char *tag = "";

	for (size_t i = 0; i < catalog_value_count(texts); i++)
		if (catalog_value_type(texts) != CATALOG_VALUE_MAP ||
		    (catalog_value_at(texts, i, &tag) != NULL &&
		     catalog_translations_is_same_language(tag, to)))
			return false;
	return is_language(from) && is_language(to) &&
	       !catalog_translations_is_same_language(from, to);
}

static bool is_text(const char *property, const char *text, size_t len)
{
	return strspn(text, " \t\n") < len && catalog_utf8_is_text(text, len, true) &&
	       (len <= CATALOG_TRANSLATIONS_TITLE_BYTES_MAX || strcmp(property, "title") != 0);
}

static bool hash_original(const struct catalog_value *listing, const char *property,
			  const char *from, char ret_hex[CATALOG_HASH_HEX_BYTES])
{
	const char *original = catalog_translations_original(listing, property, from);

	if (original == NULL)
		return false;
	catalog_digest(original, strlen(original), ret_hex);
	return true;
}

size_t catalog_translations_read(const struct catalog_value *listing, const char *property,
				 struct catalog_translation ret_all[CATALOG_TRANSLATIONS_MAX])
{
	const struct catalog_value *record = catalog_value_get(records_of(listing), property);
	const struct catalog_value *texts = catalog_value_get(record, "text");
	const struct catalog_value *corrected = catalog_value_get(record, "corrected");
	const char *from = catalog_value_get_text(record, "from"), *to;
	char hex[CATALOG_HASH_HEX_BYTES];
	size_t count = 0;

	if (catalog_value_type(texts) != CATALOG_VALUE_MAP ||
	    catalog_value_count(texts) > CATALOG_TRANSLATIONS_MAX ||
	    !hash_original(listing, property, from, hex) ||
	    strcmp(hex, catalog_value_get_text(record, CATALOG_TRANSLATIONS_HASH_KEY)) != 0)
		return 0;
	for (size_t i = 0; i < catalog_value_count(texts); i++) {
		const struct catalog_value *value = catalog_value_at(texts, i, &to);
		const char *text = catalog_value_text(value);

		if (text != NULL && is_text(property, text, catalog_value_text_len(value)) &&
		    catalog_translations_is_allowed(listing, property, from, to))
			ret_all[count++] = (struct catalog_translation){
				from, to, text, catalog_value_get_bool(corrected, to)};
	}
	return count;
}

static bool is_traditional(const char *tag)
{
	return strncasecmp(tag, "zh-Hant", 7) == 0 || strcasecmp(tag, "zh-TW") == 0 ||
	       strcasecmp(tag, "zh-HK") == 0 || strcasecmp(tag, "zh-MO") == 0;
}

bool catalog_translations_find(const struct catalog_value *listing, const char *property,
			       const char *lang, struct catalog_translation *ret_translation)
{
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	size_t count = catalog_translations_read(listing, property, all);
	int best = -1;

	lang = lang != NULL && lang[0] != '\0' ? lang : "en";
	for (size_t i = 0; i < count; i++) {
		int rank = (strcasecmp(all[i].to, lang) == 0) +
			   (is_traditional(all[i].to) == is_traditional(lang));

		if (catalog_translations_is_same_language(all[i].to, lang) && rank > best) {
			*ret_translation = all[i];
			best = rank;
		}
	}
	return best >= 0;
}

/* The record of a property; an empty map if count is 0. */
static struct catalog_value *make_record(int *error, const struct catalog_translation *all,
					 size_t count, const char *hex)
{
	struct catalog_value *record = catalog_value_new_map(), *texts = catalog_value_new_map(),
			     *corrected = catalog_value_new_map();

	for (size_t i = 0; i < count; i++) {
		catalog_map_put(error, texts, all[i].to, catalog_value_new_string(all[i].text));
		if (all[i].is_corrected)
			catalog_map_put(error, corrected, all[i].to, catalog_value_new_bool(true));
	}
	put_or_remove(error, record, "text", texts);
	put_or_remove(error, record, "corrected", corrected);
	if (count > 0) {
		catalog_map_text(&record, "from", all[0].from);
		catalog_map_text(&record, CATALOG_TRANSLATIONS_HASH_KEY, hex);
	}
	return record;
}

int catalog_translations_set(struct catalog_value *listing, const char *property,
			     const struct catalog_translation *translation, size_t bytes_max)
{
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	struct catalog_translation all[CATALOG_TRANSLATIONS_MAX];
	size_t count = catalog_translations_read(listing, property, all), kept = 0, len = 0;
	const char *text = translation->text;
	struct catalog_value *records, *before;
	char hex[CATALOG_HASH_HEX_BYTES];
	int r = 0;

	if (!hash_original(listing, property, translation->from, hex))
		return -ENOENT;
	if (!catalog_translations_is_allowed(listing, property, translation->from, translation->to))
		return -EEXIST;
	if ((text != NULL && !is_text(property, text, strlen(text))) ||
	    (extra != NULL && catalog_value_type(extra) != CATALOG_VALUE_MAP))
		return -EINVAL;
	for (size_t i = 0; i < count; i++)
		if (strcmp(all[i].from, translation->from) == 0 &&
		    strcmp(all[i].to, translation->to) != 0)
			all[kept++] = all[i];
		else if (all[i].is_corrected && !translation->is_corrected)
			return -EEXIST;
	if (kept == CATALOG_TRANSLATIONS_MAX)
		return -E2BIG;
	all[kept] = *translation;
	before = copy_map(records_of(listing));
	records = copy_map(records_of(listing));
	put_or_remove(&r, records, property, make_record(&r, all, kept + (text != NULL), hex));
	put_records(&r, listing, records);
	if (catalog_value_measure(listing, CATALOG_VALUE_DEPTH_MAX, &len) != 0 || len > bytes_max) {
		put_records(&r, listing, before);
		return r != 0 ? r : -E2BIG;
	}
	catalog_value_free(before);
	return r;
}
