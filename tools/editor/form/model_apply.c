/* Applies submitted fields to a working copy; see model.h. */
#include "tools/editor/form/model.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/values.h"
#include "catalog/model/scanned.h"
#include "tools/editor/form/columns.h"
#include "tools/editor/form/corrections.h"
#include "tools/editor/form/terms.h"
#include "tools/editor/form/text.h"
#include "tools/editor/form/tree.h"

struct apply {
	struct catalog_value *work;
	const struct catalog_value *fields;
	struct catalog_buffer shown, joined;
};

/* A property of one part. */
struct target {
	struct catalog_value *part;
	const struct catalog_property *property;
	char path[EDITOR_FORM_PATH_BYTES];
};

/* Remove every member of "extra" from which an extra property could be read. */
static int unset_extra_property(const struct target *target)
{
	for (size_t i = catalog_value_count(catalog_value_get(target->part, "extra")); i-- > 0;) {
		const char *key;
		const struct catalog_value *member =
			catalog_value_at(catalog_value_get(target->part, "extra"), i, &key);
		struct catalog_value *value;

		if (editor_form_text_probe(target->property, key, member, &value) != 0)
			return -ENOMEM;
		if (value != NULL)
			editor_form_tree_remove(target->part, "extra", key);
		catalog_value_free(value);
	}
	return 0;
}

/* Takes slot; NULL removes the value. */
static int store(const struct target *target, const char *tag, struct catalog_value *slot)
{
	const char *name = target->property->name;
	bool is_extra = target->property->extra_keys != NULL;

	if (editor_form_tree_mark_edited(target->part) != 0 ||
	    (is_extra && unset_extra_property(target) != 0)) {
		catalog_value_free(slot);
		return -ENOMEM;
	}
	if (is_extra)
		return slot != NULL ? editor_form_tree_set(target->part, "extra", name, slot) : 0;
	if (slot != NULL)
		return tag != NULL ? editor_form_tree_set(target->part, name, tag, slot)
				   : catalog_value_set(target->part, name, slot);
	if (tag != NULL)
		editor_form_tree_remove(target->part, name, tag);
	else
		editor_form_tree_unset(target->part, name);
	return 0;
}

/* Apply text to the slot `old`.  If it is invalid, the form shows `typed` again. */
static int apply_text(struct apply *apply, const struct target *target, const char *tag,
		      const struct catalog_value *old, const char *text, const char *typed)
{
	struct catalog_value *slot = NULL;
	char key[EDITOR_FORM_PATH_BYTES];
	int r = editor_form_text_show(target->property, old, &apply->shown);

	snprintf(key, sizeof key, "%s%s%s", target->property->name, tag != NULL ? "/" : "",
		 tag != NULL ? tag : "");
	editor_form_tree_remove(target->part, "@typed", key);
	if (r != 0 || editor_form_text_is_same((const char *)apply->shown.bytes, text))
		return r;
	r = editor_form_text_read(target->property, text, old, &slot);
	if (r != 0)
		return r < 0 ? r : editor_form_tree_keep_invalid(target->part, key, typed, r);
	if (catalog_values_match(slot, old)) {
		catalog_value_free(slot);
		return 0;
	}
	editor_form_model_drop_original(apply->work, target->path);
	return store(target, tag, slot);
}

/* The submitted text of PATH/suffix, or NULL. */
static const char *submitted(const struct apply *apply, const struct target *target,
			     const char *suffix)
{
	char name[2 * EDITOR_FORM_PATH_BYTES];

	snprintf(name, sizeof name, "%s/%s", target->path, suffix);
	return catalog_value_text(catalog_value_get(apply->fields, name));
}

static int apply_languages(struct apply *apply, const struct target *target)
{
	const char *name = target->property->name;
	const struct catalog_value *languages = catalog_value_get(apply->work, "@languages");
	const struct catalog_value *texts = catalog_value_get(target->part, name);
	struct catalog_value *tags = catalog_value_clone(languages);
	const char *tag;
	/* The form always offers an English title. */
	int r = tags == NULL ? -ENOMEM : catalog_value_set(tags, "en", catalog_value_new_null());

	for (size_t i = 0; r == 0 && i < catalog_value_count(texts); i++) {
		(void)catalog_value_at(texts, i, &tag); /* the key */
		r = catalog_value_set(tags, tag, catalog_value_new_null());
	}
	for (size_t i = 0; r == 0 && i < catalog_value_count(tags); i++) {
		const char *text;

		(void)catalog_value_at(tags, i, &tag); /* the key */
		text = submitted(apply, target, tag);
		if (text != NULL)
			r = apply_text(
				apply, target, tag,
				catalog_value_get(catalog_value_get(target->part, name), tag), text,
				text);
	}
	catalog_value_free(tags);
	return r;
}

/* Write the ticked and chosen values of a list to apply->joined, one on each line. */
static int join_choices(struct apply *apply, const struct target *target,
			const struct catalog_value *old)
{
	size_t count = catalog_value_count(old);
	int r = 0;

	apply->joined.len = 0;
	for (size_t i = 0; r == 0 && i < count + EDITOR_FORM_ADDITIONS_MAX; i++) {
		char suffix[32];
		const char *text;

		snprintf(suffix, sizeof suffix, i < count ? "keep/%zu" : "add/%zu",
			 i < count ? i : i - count);
		text = submitted(apply, target, suffix);
		if (text != NULL && i < count)
			text = catalog_value_text(catalog_value_at(old, i, NULL));
		if (text != NULL && text[0] != '\0')
			r = catalog_buffer_print(&apply->joined, "%s%s",
						 apply->joined.len > 0 ? "\n" : "", text);
	}
	return r != 0 ? r : catalog_buffer_append(&apply->joined, "", 1);
}

/* The choices are applied first, so that they are kept if the other value is invalid. */
static int apply_picker(struct apply *apply, const struct target *target, const char *text)
{
	const char *name = target->property->name, *other = submitted(apply, target, "other");
	const struct catalog_value *old = catalog_value_get(target->part, name);
	bool is_list = target->property->is_list;
	int r = is_list ? join_choices(apply, target, old) : 0;

	if (r != 0)
		return r;
	if (is_list)
		text = (const char *)apply->joined.bytes;
	r = apply_text(apply, target, NULL, old, text, is_list ? "" : text);
	if (r != 0 || other == NULL || other[strspn(other, " ")] == '\0')
		return r;
	old = catalog_value_get(target->part, name);
	r = editor_form_text_show(target->property, is_list ? old : NULL, &apply->joined);
	if (r != 0)
		return r;
	apply->joined.len--;
	if (catalog_buffer_print(&apply->joined, "\n%s", other) != 0 ||
	    catalog_buffer_append(&apply->joined, "", 1) != 0)
		return -ENOMEM;
	return apply_text(apply, target, NULL, old, (const char *)apply->joined.bytes, other);
}

static int apply_value(struct apply *apply, const struct target *target)
{
	const char *text = catalog_value_text(catalog_value_get(apply->fields, target->path));
	struct catalog_property_value old;
	int r;

	if (text == NULL)
		return 0;
	if (editor_form_model_has_picker(target->property))
		return apply_picker(apply, target, text);
	if (catalog_property_get(target->property, target->part, &old) != 0)
		return -ENOMEM;
	r = apply_text(apply, target, NULL, old.value, text, text);
	catalog_value_free(old.owned);
	return r;
}

static int apply_part(struct apply *apply, enum catalog_property_type class,
		      struct catalog_value *part, const char *path);

/* If a file's URL was replaced, remove the facts about the old file that the user left unchanged.
 */
static void drop_old_facts(struct catalog_value *work, const struct catalog_value *old,
			   struct catalog_value *file, const char *path)
{
	static const char *const facts[] = {"byteSize", "checksum", "format", "mediaType"};
	const char *key =
		catalog_value_get(old, "downloadURL") != NULL ? "downloadURL" : "accessURL";
	const char *old_url = catalog_scanned_url(old), *url = catalog_scanned_url(file);
	struct catalog_scanned scan;

	if (old_url == NULL || (url != NULL && strcmp(url, old_url) == 0) ||
	    catalog_values_match(catalog_value_get(old, key), catalog_value_get(file, key)))
		return;
	for (size_t i = 0; i < COUNT(facts); i++) {
		char inner[EDITOR_FORM_PATH_BYTES];

		snprintf(inner, sizeof inner, "%.200s/%s", path, facts[i]);
		editor_form_model_drop_original(work, inner);
		if (catalog_values_match(catalog_value_get(old, facts[i]),
					 catalog_value_get(file, facts[i])))
			editor_form_tree_unset(file, facts[i]);
	}
	if (catalog_scanned_read(old, &scan) && scan.columns != NULL)
		editor_form_tree_remove(file, "extra", "schema");
	editor_form_tree_remove(file, "extra", CATALOG_SCANNED_KEY);
}

static int apply_file(struct apply *apply, struct catalog_value *file, const char *path)
{
	struct catalog_value *old = catalog_value_clone(file);
	int r = old == NULL ? -ENOMEM
			    : apply_part(apply, CATALOG_PROPERTY_DISTRIBUTION, file, path);

	if (r == 0)
		drop_old_facts(apply->work, old, file, path);
	catalog_value_free(old);
	return r;
}

static int apply_parts(struct apply *apply, const struct target *target)
{
	const struct catalog_property *property = target->property;
	struct catalog_value *value =
		editor_form_tree_own(catalog_value_get(target->part, property->name));
	int r = 0;

	if (property->is_list) {
		for (size_t i = 0; r == 0 && i < catalog_value_count(value); i++) {
			struct catalog_value *part =
				editor_form_tree_own(catalog_value_at(value, i, NULL));
			char path[EDITOR_FORM_PATH_BYTES];

			snprintf(path, sizeof path, "%.200s/%zu", target->path, i);
			r = property->type == CATALOG_PROPERTY_DISTRIBUTION
				    ? apply_file(apply, part, path)
				    : apply_part(apply, property->type, part, path);
		}
		return r;
	}
	if (value != NULL)
		return apply_part(apply, property->type, value, target->path);
	value = catalog_value_new_map();
	r = value == NULL ? -ENOMEM : apply_part(apply, property->type, value, target->path);
	if (r == 0 && catalog_value_count(value) > 0)
		return catalog_value_set(target->part, property->name, value);
	catalog_value_free(value);
	return r;
}

static int apply_part(struct apply *apply, enum catalog_property_type class,
		      struct catalog_value *part, const char *path)
{
	struct target target = {part, catalog_property_table[class].properties, ""};
	int r = 0;

	for (; r == 0 && target.property->name != NULL; target.property++) {
		snprintf(target.path, sizeof target.path, "%.180s/%.60s", path,
			 target.property->name);
		if (editor_form_model_is_part(target.property))
			r = apply_parts(apply, &target);
		else if (editor_form_text_is_multilingual(target.property))
			r = apply_languages(apply, &target);
		else if (target.property->type != CATALOG_PROPERTY_MAP)
			r = apply_value(apply, &target);
	}
	return r;
}

int editor_form_model_apply(struct catalog_value *work, const struct catalog_value *fields)
{
	struct apply apply = {.work = work, .fields = fields};
	struct catalog_value *shown = catalog_value_clone(work);
	int r = shown == NULL ? -ENOMEM : apply_part(&apply, CATALOG_PROPERTY_DATASET, work, "");

	if (r == 0)
		r = editor_form_corrections_apply(work, shown, fields);
	if (r == 0)
		r = editor_form_terms_apply(work, shown, fields);
	catalog_value_free(shown);
	catalog_buffer_close(&apply.shown);
	catalog_buffer_close(&apply.joined);
	return r != 0 ? r : editor_form_columns_apply(work, fields);
}
