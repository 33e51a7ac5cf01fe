#include "node/source/merge_title.h"

#include <errno.h>

#include "catalog/base/one_of.h"
#include "catalog/model/translations.h"
#include "catalog/search/text/readable.h"
#include "node/source/merge_state.h"

/* The upper half of a marked base.  The lower half identifies the title that is in question. */
#define MARK UINT32_C(0x7777)

static uint32_t mark_of(const struct node_field *field)
{
	return MARK << 16 | (field->hash[LISTING] & 0xffff);
}

static bool is_english_text(const struct node_field *field)
{
	return !is_in_file(field) && field->value[LISTING] != NULL && field->subkey != NULL &&
	       catalog_one_of_words(field->key, "title description") &&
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
		if (!is_english_text(field) || !is_edited(field))
			continue;
		if (field->hash[BASE] >> 16 == MARK && field->hash[BASE] != mark_of(field))
			field->hash[BASE] = field->hash[RECORD];
		if (!is_changed(field) && changes_original(fields, count))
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

/* Copy a part of a record, and tag each text as the same part of the listing does. */
static struct catalog_value *copy_tagged(int *error, const struct catalog_value *part,
					 const struct catalog_value *listed, const char *tag)
{
	bool is_map = catalog_value_type(part) == CATALOG_VALUE_MAP;
	struct catalog_value *copy;

	if (catalog_value_count(part) == 0 || catalog_value_count(listed) == 0)
		return catalog_value_clone(part);
	copy = catalog_map_check(error,
				 is_map ? catalog_value_new_map() : catalog_value_new_list());
	for (size_t i = 0; *error == 0 && i < catalog_value_count(part); i++) {
		const char *key = NULL;
		const struct catalog_value *child = catalog_value_at(part, i, &key);
		const struct catalog_value *other = is_map ? catalog_value_get(listed, key)
						    : i < catalog_value_count(listed)
							    ? catalog_value_at(listed, i, NULL)
							    : NULL;

		if (!is_map)
			catalog_map_push(error, copy, copy_tagged(error, child, other, tag));
		else if (strcmp(key, "und") == 0 && other == NULL &&
			 catalog_value_get(part, tag) == NULL &&
			 catalog_value_get(listed, tag) != NULL &&
			 catalog_value_equal(child, catalog_value_get(listed, tag)))
			catalog_map_put(error, copy, tag, catalog_value_clone(child));
		else
			catalog_map_put(error, copy, key, copy_tagged(error, child, other, tag));
	}
	return copy;
}

/* The detector mistakes Bulgarian for Russian, so only a difference from English is certain. */
static bool is_contradicted(const struct catalog_value *record, const char *property,
			    const char *tag)
{
	const char *found = catalog_readable_detect(record, property);

	return found != NULL && catalog_translations_is_same_language(found, "en") !=
					catalog_translations_is_same_language(tag, "en");
}

int node_merge_title_keep_tags(const struct catalog_value **record,
			       const struct catalog_value *listing, struct catalog_value **copy)
{
	const struct catalog_value *languages = catalog_value_get(*record, "language");
	const char *tag = catalog_value_text(catalog_value_first(languages));
	struct catalog_value *tagged;
	int r = 0;

	if (listing == NULL || tag == NULL || catalog_value_count(languages) != 1 ||
	    catalog_value_get(catalog_value_get(*record, "title"), "und") == NULL ||
	    is_contradicted(*record, "title", tag) || is_contradicted(*record, "description", tag))
		return 0;
	tagged = copy_tagged(&r, *record, listing, tag);
	catalog_value_free(*copy);
	*record = *copy = tagged;
	return tagged == NULL ? -ENOMEM : r;
}
