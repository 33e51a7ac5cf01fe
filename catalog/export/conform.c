#include "catalog/export/conform.h"

#include <errno.h>
#include <stdint.h>
#include <string.h>

#include "catalog/base/date.h"
#include "catalog/format/build/build.h"
#include "catalog/base/url.h"

#define ELLIPSIS "\xe2\x80\xa6"

/* The limits of the schema that data.gov validates with. */
#define SHORT_CHARACTERS_MAX 255
#define LONG_CHARACTERS_MAX  10000
#define ITEM_CHARACTERS_MAX  1000
#define TEXTS_MAX            1000

static bool is_media_type(const char *text)
{
	static const char letters[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
	size_t len = strspn(text, letters);
	bool has_plus = false;

	if (len == 0 || text[len] != '/')
		return false;
	for (text += len + 1;; text += len + 1) {
		len = strspn(text, letters);
		if (len == 0 || text[len] == '\0')
			return len > 0;
		if (has_plus || (text[len] != '.' && text[len] != '+'))
			return false;
		has_plus = text[len] == '+';
	}
}

static bool is_interval(const char *text)
{
	return strncmp(text, "R/P", 3) == 0 && text[3] != '\0' &&
	       text[3 + strspn(text + 3, "0123456789.YMWDTHS")] == '\0';
}

static bool is_code(const char *text)
{
	size_t len = strlen(text);

	return (len == 6 || len == 7) && text[3] == ':' && strspn(text, "0123456789") == 3 &&
	       strspn(text + 4, "0123456789") == len - 4;
}

/* Whether one text can stand there. */
static bool fits(const char *text, enum catalog_export_conform_kind kind)
{
	if (text == NULL || text[0] == '\0')
		return false;
	switch (kind) {
	case CATALOG_EXPORT_CONFORM_TEXT:
	case CATALOG_EXPORT_CONFORM_SHORT_TEXT:
	case CATALOG_EXPORT_CONFORM_LONG_TEXT:
	case CATALOG_EXPORT_CONFORM_TEXTS: return true;
	case CATALOG_EXPORT_CONFORM_URL:
	case CATALOG_EXPORT_CONFORM_URLS: return catalog_url_check(text) == 0;
	case CATALOG_EXPORT_CONFORM_DATE:
	case CATALOG_EXPORT_CONFORM_MOMENT: return catalog_date_check(text) == 0;
	case CATALOG_EXPORT_CONFORM_TIME: return catalog_date_check(text) == 0 || is_interval(text);
	case CATALOG_EXPORT_CONFORM_MEDIA_TYPE: return is_media_type(text);
	case CATALOG_EXPORT_CONFORM_CODES: return is_code(text);
	case CATALOG_EXPORT_CONFORM_SHORT_TAGS:
		return strlen(text) == 2 || (strlen(text) > 2 && text[2] == '-');
	case CATALOG_EXPORT_CONFORM_TRUTH:
	case CATALOG_EXPORT_CONFORM_NEVER: break;
	}
	return false;
}

/* Whether a date is one alone, or a time with seconds and a zone. */
static bool has_zone(const char *text)
{
	const char *time = strchr(text, 'T');

	return time == NULL ||
	       (strlen(time) > 9 && time[6] == ':' && strpbrk(time + 9, "Z+-") != NULL);
}

struct catalog_value *catalog_export_conform_cut(const char *text, size_t characters_max,
						 size_t bytes_max)
{
	struct catalog_buffer cut = {0};
	struct catalog_value *value = NULL;
	size_t len = 0, kept = 0, characters = 0;

	for (; text[len] != '\0'; len++)
		if (((unsigned char)text[len] & 0xc0) != 0x80 && ++characters <= characters_max &&
		    len + strlen(ELLIPSIS) <= bytes_max)
			kept = len;
	if (characters <= characters_max && len <= bytes_max)
		return catalog_value_new_string_n(text, len);
	if (catalog_buffer_print(&cut, "%.*s" ELLIPSIS, (int)kept, text) == 0)
		value = catalog_value_new_string_n((const char *)cut.bytes, cut.len);
	catalog_buffer_close(&cut);
	return value;
}

/* Copy text within the length that kind allows. */
static struct catalog_value *limit(const char *text, enum catalog_export_conform_kind kind)
{
	size_t characters_max = kind == CATALOG_EXPORT_CONFORM_SHORT_TEXT  ? SHORT_CHARACTERS_MAX
				: kind == CATALOG_EXPORT_CONFORM_LONG_TEXT ? LONG_CHARACTERS_MAX
				: kind == CATALOG_EXPORT_CONFORM_TEXTS     ? ITEM_CHARACTERS_MAX
									   : SIZE_MAX;

	return catalog_export_conform_cut(text, characters_max, SIZE_MAX);
}

/* The texts of value that fit, each once. */
static int fit_list(const struct catalog_value *value, enum catalog_export_conform_kind kind,
		    struct catalog_value **ret_list)
{
	struct catalog_value *list = catalog_value_new_list(), *seen = catalog_value_new_map();
	int r = list == NULL || seen == NULL ? -ENOMEM : 0;

	for (size_t i = 0; i < catalog_reader_build_count(value) && r == 0; i++) {
		const char *text = catalog_value_text(catalog_reader_build_at(value, i));
		struct catalog_value *one;

		if (!fits(text, kind) || catalog_value_count(list) >= TEXTS_MAX)
			continue;
		one = kind == CATALOG_EXPORT_CONFORM_SHORT_TAGS
			      ? catalog_value_new_string_n(text, 2)
			      : limit(text, kind);
		if (one != NULL && catalog_value_get(seen, catalog_value_text(one)) != NULL)
			catalog_value_free(one);
		else if ((r = catalog_value_append(list, one)) == 0)
			r = catalog_value_set(seen, catalog_value_text(one),
					      catalog_value_new_null());
	}
	catalog_value_free(seen);
	if (r == 0 && catalog_value_count(list) > 0) {
		*ret_list = list;
		return 0;
	}
	catalog_value_free(list);
	return r;
}

/* What of value fits; NULL if nothing does. */
static int fit(const struct catalog_value *value, enum catalog_export_conform_kind kind,
	       struct catalog_value **ret_value)
{
	const char *text = catalog_value_text(value);

	switch (kind) {
	case CATALOG_EXPORT_CONFORM_TEXTS:
	case CATALOG_EXPORT_CONFORM_URLS:
	case CATALOG_EXPORT_CONFORM_CODES:
	case CATALOG_EXPORT_CONFORM_SHORT_TAGS: return fit_list(value, kind, ret_value);
	case CATALOG_EXPORT_CONFORM_TRUTH:
		if (catalog_value_type(value) != CATALOG_VALUE_BOOL)
			return 0;
		*ret_value = catalog_value_clone(value);
		return *ret_value == NULL ? -ENOMEM : 0;
	case CATALOG_EXPORT_CONFORM_TEXT:
	case CATALOG_EXPORT_CONFORM_SHORT_TEXT:
	case CATALOG_EXPORT_CONFORM_LONG_TEXT:
	case CATALOG_EXPORT_CONFORM_URL:
	case CATALOG_EXPORT_CONFORM_DATE:
	case CATALOG_EXPORT_CONFORM_MOMENT:
	case CATALOG_EXPORT_CONFORM_TIME:
	case CATALOG_EXPORT_CONFORM_MEDIA_TYPE:
	case CATALOG_EXPORT_CONFORM_NEVER: break;
	}
	if (!fits(text, kind))
		return 0;
	*ret_value = kind == CATALOG_EXPORT_CONFORM_MOMENT && !has_zone(text)
			     ? catalog_value_new_string_n(text, strcspn(text, "T"))
			     : limit(text, kind);
	return *ret_value == NULL ? -ENOMEM : 0;
}

int catalog_export_conform_members(struct catalog_value *map,
				   const struct catalog_export_conform_row *rows, size_t count)
{
	int r = 0;

	for (size_t i = 0; i < count && r == 0; i++) {
		struct catalog_value *old = catalog_value_take(map, rows[i].name), *made = NULL;

		if (old == NULL)
			continue;
		r = fit(old, rows[i].kind, &made);
		catalog_value_free(old);
		if (r == 0 && made != NULL)
			r = catalog_value_set(map, rows[i].name, made);
	}
	return r;
}
