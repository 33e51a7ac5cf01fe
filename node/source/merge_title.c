#include "node/source/merge_title.h"

#include "catalog/base/one_of.h"
#include "catalog/model/translations.h"

#define RECORD  NODE_FIELDS_RECORD
#define LISTING NODE_FIELDS_LISTING
#define BASE    NODE_FIELDS_BASE

/* The upper half of a marked base.  The lower half identifies the title that is in question. */
#define MARK UINT32_C(0x7777)

static uint32_t mark_of(const struct node_field *field)
{
	return MARK << 16 | (field->hash[LISTING] & 0xffff);
}

static bool is_english_text(const struct node_field *field)
{
	return (field->path & NODE_FIELDS_IN_FILE) == 0 && field->value[LISTING] != NULL &&
	       field->subkey != NULL && catalog_one_of_words(field->key, "title description") &&
	       catalog_translations_is_same_language(field->subkey, "en");
}

static bool is_in_record(const struct node_field *titles, size_t count, uint32_t hash)
{
	for (size_t i = 0; i < count; i++)
		if (titles[i].hash[RECORD] == hash)
			return true;
	return false;
}

/* A text that only gets another language tag, or that catches up with an edit, has not changed. */
static bool changes_original(const struct node_field *titles, size_t count)
{
	for (const struct node_field *old = titles; old < titles + count; old++)
		if (old->hash[BASE] != 0 && old->hash[LISTING] != 0 && !is_english_text(old) &&
		    !is_in_record(titles, count, old->hash[BASE]) &&
		    !is_in_record(titles, count, old->hash[LISTING]))
			return true;
	return false;
}

static void mark_property(struct node_field *fields, size_t count)
{
	for (struct node_field *field = fields; field < fields + count; field++) {
		if (!is_english_text(field) || field->hash[LISTING] == field->hash[BASE])
			continue;
		if (field->hash[BASE] >> 16 == MARK && field->hash[BASE] != mark_of(field))
			field->hash[BASE] = field->hash[RECORD];
		if (field->hash[BASE] == field->hash[RECORD] && changes_original(fields, count))
			field->hash[BASE] = mark_of(field);
	}
}

void node_merge_title_mark(struct node_fields *fields)
{
	for (size_t i = 0, end; i < fields->count; i = end) {
		end = node_fields_end(fields, i);
		mark_property(fields->items + i, end - i);
	}
}

const struct catalog_value *node_merge_title_offered(const struct node_field *field,
						     const struct catalog_value *record)
{
	if (field->value[RECORD] != NULL || !is_english_text(field) ||
	    field->hash[BASE] != mark_of(field))
		return field->value[RECORD];
	return catalog_value_first(catalog_value_get(record, field->key));
}
