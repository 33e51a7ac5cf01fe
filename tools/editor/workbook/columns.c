#include "tools/editor/workbook/columns.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/language_tag.h"
#include "catalog/base/value_get.h"
#include "catalog/vocabulary/terms.h"
#include "node/http/page/words.h"
#include "tools/editor/form/text.h"

#define VALUE     EDITOR_WORKBOOK_VALUE
#define DATE_HINT NODE_WORDS("Write dates as year-month-day, such as 2026-03-27.")
#define LIST_HINT NODE_WORDS("Separate several values with semicolons (;).")

/* Saved workbooks contain the keys: never change one. */
static const struct editor_workbook_field fields[] = {
	{"id", NODE_WORDS("ID"),
	 NODE_WORDS("Do not change an existing ID. For a new dataset, the ID is optional."), NULL,
	 NULL, EDITOR_WORKBOOK_ID, 24},
	{"title", NODE_WORDS("Title"), NULL, NULL, "title", VALUE, 42},
	{"description", NODE_WORDS("Description"), NULL, NULL, "description", VALUE, 64},
	{"keyword", NODE_WORDS("Keywords"), LIST_HINT, NULL, "keyword", VALUE, 32},
	{"theme", NODE_WORDS("Themes"), LIST_HINT, NULL, "theme", VALUE, 30},
	{"license", NODE_WORDS("Licence"), NULL, NULL, "license", VALUE, 30},
	{"accessRights", NODE_WORDS("Access level"), NULL, NULL, "accessRights", VALUE, 20},
	{"fee", NODE_WORDS("Fee"), NULL, "extra", CATALOG_TERMS_FEE, EDITOR_WORKBOOK_FEE, 26},
	{"frequency", NODE_WORDS("Frequency"), NULL, NULL, "frequency", VALUE, 20},
	{"issued", NODE_WORDS("First published"), DATE_HINT, NULL, "issued", VALUE, 22},
	{"modified", NODE_WORDS("Last updated"), DATE_HINT, NULL, "modified", VALUE, 22},
	{"temporal.start", NODE_WORDS("Start date"), DATE_HINT, "temporal", "start", VALUE, 22},
	{"temporal.end", NODE_WORDS("End date"), DATE_HINT, "temporal", "end", VALUE, 22},
	{"spatial.country", NODE_WORDS("Countries"), LIST_HINT, "spatial", "country",
	 EDITOR_WORKBOOK_COUNTRIES, 24},
	{"publisher.name", NODE_WORDS("Publisher"), NULL, "publisher", "name", VALUE, 30},
	{"contact.name", NODE_WORDS("Contact name"), NULL, "contact", "name", VALUE, 26},
	{"contact.email", NODE_WORDS("Contact email"), NULL, "contact", "email", VALUE, 30},
	{"landingPage", NODE_WORDS("Web page"), NULL, NULL, "landingPage", VALUE, 40},
	{"files", NODE_WORDS("Download link"),
	 NODE_WORDS("Write one link on each line. Press Alt+Enter to start a new line."),
	 "distribution", "downloadURL", EDITOR_WORKBOOK_FILES, 60},
	{"version", NODE_WORDS("Version"),
	 NODE_WORDS("Do not change the version. Leave it empty for a new dataset."), NULL, NULL,
	 EDITOR_WORKBOOK_VERSION, 12},
	{"note", NODE_WORDS("Note"), NULL, NULL, NULL, EDITOR_WORKBOOK_NOTE, 44},
};

static struct editor_workbook_column column_of(const struct editor_workbook_field *field)
{
	static const struct catalog_property fee = {.name = CATALOG_TERMS_FEE,
						    .type = CATALOG_PROPERTY_PHRASE};
	struct editor_workbook_column column = {.field = field};
	enum catalog_property_type class = CATALOG_PROPERTY_DATASET;

	if (field->shape == EDITOR_WORKBOOK_FEE)
		return (struct editor_workbook_column){.field = field, .property = &fee};
	if (field->part != NULL)
		class = catalog_property_find(class, field->part)->type;
	if (field->name != NULL)
		column.property = catalog_property_find(class, field->name);
	return column;
}

static bool is_multilingual(const struct editor_workbook_column *column)
{
	return column->property != NULL && editor_form_text_is_multilingual(column->property);
}

/* The listing's own texts share their languages, so that a missing translation is an empty cell. */
static const char *group_of(const struct editor_workbook_field *field)
{
	return field->part != NULL ? field->part : "";
}

int editor_workbook_columns_count(struct catalog_value *usage, const struct catalog_value *listing)
{
	int r = 0;

	for (const struct editor_workbook_field *field = fields;
	     r == 0 && field < fields + COUNT(fields); field++) {
		const struct editor_workbook_column column = column_of(field);
		const struct catalog_value *texts;
		struct catalog_value *counts;

		if (!is_multilingual(&column))
			continue;
		texts = catalog_value_get(
			field->part != NULL ? catalog_value_get(listing, field->part) : listing,
			field->name);
		counts = catalog_value_take(usage, group_of(field));
		counts = counts != NULL ? counts : catalog_value_new_map();
		r = catalog_value_set(usage, group_of(field), counts);
		for (size_t i = 0; r == 0 && i < catalog_value_count(texts); i++) {
			const char *tag;

			(void)catalog_value_at(texts, i, &tag); /* the key */
			r = catalog_value_set(
				counts, tag,
				catalog_value_new_int(catalog_value_get_int(counts, tag, 0) + 1));
		}
	}
	return r;
}

/* The position in counts that follows `previous` by descending count; SIZE_MAX starts and ends. */
static size_t next_language(const struct catalog_value *counts, size_t previous)
{
	int64_t limit = previous == SIZE_MAX
				? INT64_MAX
				: catalog_value_int(catalog_value_at(counts, previous, NULL));
	int64_t most = 0;
	size_t best = SIZE_MAX;

	for (size_t i = 0; i < catalog_value_count(counts); i++) {
		int64_t count = catalog_value_int(catalog_value_at(counts, i, NULL));

		if (count > most && (count < limit || (count == limit && i > previous))) {
			most = count;
			best = i;
		}
	}
	return best;
}

static void add(struct editor_workbook_columns *columns, struct editor_workbook_column column,
		const char *language)
{
	(void)snprintf(column.language, sizeof column.language, "%s", language); /* a valid tag */
	columns->list[columns->count++] = column;
}

void editor_workbook_columns_make(const struct catalog_value *usage, const char *language,
				  struct editor_workbook_columns *ret_columns)
{
	ret_columns->count = 0;
	for (const struct editor_workbook_field *field = fields; field < fields + COUNT(fields);
	     field++) {
		const struct editor_workbook_column column = column_of(field);
		const struct catalog_value *counts = catalog_value_get(usage, group_of(field));
		size_t at = SIZE_MAX;

		if (usage == NULL && (field->shape == EDITOR_WORKBOOK_FEE ||
				      field->shape == EDITOR_WORKBOOK_VERSION ||
				      field->shape == EDITOR_WORKBOOK_NOTE))
			continue;
		if (!is_multilingual(&column) || catalog_value_count(counts) == 0) {
			add(ret_columns, column, is_multilingual(&column) ? language : "");
			if (strcmp(field->key, "title") == 0 &&
			    !editor_form_text_is_english(language))
				add(ret_columns, column, "en");
			continue;
		}
		for (size_t i = 0; i < EDITOR_WORKBOOK_LANGUAGES_MAX &&
				   (at = next_language(counts, at)) != SIZE_MAX;
		     i++) {
			const char *tag;

			(void)catalog_value_at(counts, at, &tag); /* the key */
			add(ret_columns, column, tag);
		}
	}
}

void editor_workbook_columns_key(const struct editor_workbook_column *column,
				 char ret_key[EDITOR_WORKBOOK_KEY_BYTES])
{
	(void)snprintf(ret_key, EDITOR_WORKBOOK_KEY_BYTES, "%s%s%s", column->field->key, /* fits */
		       column->language[0] != '\0' ? "@" : "", column->language);
}

/* The tag is taken as it is, because it must equal the one in the listing. */
static bool read_language(const char *text, char ret_tag[CATALOG_READER_LANGUAGE_BYTES])
{
	size_t len = strspn(text + 1, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789-");

	if (text[0] != '@' || len < 2 || len >= CATALOG_READER_LANGUAGE_BYTES ||
	    text[1 + len] != ']')
		return false;
	memcpy(ret_tag, text + 1, len);
	ret_tag[len] = '\0';
	return catalog_language_tag_is_valid(ret_tag);
}

int editor_workbook_columns_parse(const char *heading, struct editor_workbook_column *ret_column)
{
	const char *key = strrchr(heading, '[');
	size_t len = key == NULL ? 0 : strcspn(++key, "@]");

	*ret_column = (struct editor_workbook_column){0};
	for (size_t i = 0; len > 0 && key[len] != '\0' && i < COUNT(fields); i++) {
		struct editor_workbook_column column;

		if (strlen(fields[i].key) != len || memcmp(fields[i].key, key, len) != 0)
			continue;
		column = column_of(&fields[i]);
		if (is_multilingual(&column) ? !read_language(key + len, column.language)
					     : key[len] != ']')
			return -EINVAL;
		*ret_column = column;
		return 0;
	}
	return -ENOENT;
}

size_t editor_workbook_columns_find(const struct editor_workbook_columns *columns,
				    enum editor_workbook_shape shape)
{
	size_t i = 0;

	while (i < columns->count &&
	       (columns->list[i].field == NULL || columns->list[i].field->shape != shape))
		i++;
	return i;
}
