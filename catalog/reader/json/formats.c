#include "catalog/reader/json/formats.h"

#include <assert.h>
#include <fnmatch.h>
#include <limits.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/reader/json/generated.h"
#include "catalog/reader/json/terms.h"

#define CONDITION_BYTES 128

static const struct {
	const char *name, *text;
} formats[] = {CATALOG_READER_GENERATED_FORMATS};

static const struct {
	unsigned format, rank;
	const char *conditions;
} rules[] = {CATALOG_READER_GENERATED_RULES};

static const struct {
	unsigned format;
	const char *path;
} paths[] = {CATALOG_READER_GENERATED_PATHS};

const char *catalog_reader_formats_name(enum catalog_reader_format format)
{
	size_t i = format - CATALOG_READER_PORTAL;

	assert(format >= CATALOG_READER_PORTAL);
	return i < COUNT(formats) ? formats[i].name : NULL;
}

const char *catalog_reader_formats_text(enum catalog_reader_format format)
{
	return catalog_reader_formats_name(format) != NULL
		       ? formats[format - CATALOG_READER_PORTAL].text
		       : NULL;
}

const char *catalog_reader_formats_prelude(void)
{
	return CATALOG_READER_GENERATED_PRELUDE;
}

/* Remove suffix from text.  Returns whether it was there. */
static bool strip(char *text, const char *suffix)
{
	size_t len = strlen(text), suffix_len = strlen(suffix);

	if (len < suffix_len || strcmp(text + len - suffix_len, suffix) != 0)
		return false;
	text[len - suffix_len] = '\0';
	return true;
}

static bool matches(const char *pattern, const struct catalog_value *value)
{
	const char *text = catalog_value_text(value);

	return text != NULL && fnmatch(pattern, text, 0) == 0;
}

/* Whether a record meets one condition, which is overwritten. */
static bool meets(const struct catalog_value *record, const char *path, char *condition)
{
	char *pattern = strchr(condition, '=');
	const struct catalog_value *list;

	if (strncmp(condition, "in:", 3) == 0)
		return strcmp(condition + 3, path) == 0;
	if (condition[0] == '!')
		return catalog_reader_terms_get(record, condition + 1) == NULL;
	if (pattern == NULL && strip(condition, "{}"))
		return catalog_value_type(catalog_reader_terms_get(record, condition)) ==
		       CATALOG_VALUE_MAP;
	if (pattern == NULL)
		return catalog_reader_terms_get(record, condition) != NULL;
	*pattern++ = '\0';
	if (!strip(condition, "[]"))
		return matches(pattern, catalog_reader_terms_get(record, condition));
	list = catalog_reader_terms_get(record, condition);
	for (size_t i = 0; i < catalog_value_count(list); i++)
		if (matches(pattern, catalog_value_at(list, i, NULL)))
			return true;
	return false;
}

static bool meets_all(const struct catalog_value *record, const char *path, const char *conditions)
{
	bool is_met = false;

	for (const char *at = conditions;; at++) {
		size_t len = strcspn(at, " |");
		char condition[CONDITION_BYTES];

		assert(len < sizeof condition);
		memcpy(condition, at, len);
		condition[len] = '\0';
		is_met = is_met || meets(record, path, condition);
		at += len;
		if (*at == '|')
			continue;
		if (!is_met || *at == '\0')
			return is_met;
		is_met = false;
	}
}

enum catalog_reader_format catalog_reader_formats_detect(const struct catalog_value *record,
							 const char *path, unsigned *ret_rank)
{
	enum catalog_reader_format format = CATALOG_READER_AUTO;

	*ret_rank = UINT_MAX;
	for (size_t i = 0; i < COUNT(rules); i++)
		if (rules[i].rank < *ret_rank && meets_all(record, path, rules[i].conditions)) {
			format = CATALOG_READER_PORTAL + rules[i].format;
			*ret_rank = rules[i].rank;
		}
	return format;
}

enum catalog_reader_format catalog_reader_formats_of_path(const char *path)
{
	for (size_t i = 0; i < COUNT(paths); i++)
		if (strcmp(paths[i].path, path) == 0)
			return CATALOG_READER_PORTAL + paths[i].format;
	return CATALOG_READER_AUTO;
}
