#include "catalog/vocabulary/renaming.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/model/mention.h"
#include "catalog/vocabulary/attached.h"

struct renaming {
	const char *lower;
	struct catalog_value *labels; /* of all attached files, by name */
	struct catalog_value *names;  /* the new names, by old name and old label */
	int error;
};

static bool mentions(const struct renaming *renaming, const char *text)
{
	return catalog_mention_next(text, text, renaming->lower, &(size_t){0}) != NULL;
}

static void find_files(struct renaming *renaming, const struct catalog_value *value)
{
	struct catalog_attached file;

	if (catalog_attached_parse(catalog_value_get_text(value, "downloadURL"), &file))
		catalog_map_put(&renaming->error, renaming->labels, file.name,
				catalog_value_new_string(catalog_attached_label(value, file.name)));
	for (size_t i = 0; i < catalog_value_count(value); i++)
		find_files(renaming, catalog_value_at(value, i, NULL));
}

/* Make an unused name from a name or label that has the text. */
static void make_name(struct renaming *renaming, const char *old,
		      char ret_name[CATALOG_ATTACHED_NAME_BYTES])
{
	const char *dot = strrchr(old, '.'), *stem;
	const char *extension = dot != NULL && strlen(dot) <= sizeof ".geojson" ? dot : "";
	struct catalog_value *given = catalog_map_of(
		"stem", catalog_value_new_string_n(old, strlen(old) - strlen(extension)));
	struct catalog_value *rest = catalog_mention_replace(given, renaming->lower, "");
	char name[2 * CATALOG_ATTACHED_LABEL_BYTES];

	stem = catalog_value_get_text(rest, "stem");
	stem += strspn(stem, " -_.+");
	(void)snprintf(name, sizeof name, "%s%s", stem[0] != '\0' ? stem : "data", extension);
	(void)catalog_attached_name(name, ret_name); /* the type stays the same */
	for (size_t number = 2; catalog_value_get(renaming->labels, ret_name) != NULL; number++) {
		(void)snprintf(name, sizeof name, "%zu-%s%s", number,
			       stem[0] != '\0' ? stem : "data", extension);
		(void)catalog_attached_name(name, ret_name);
	}
	if (mentions(renaming, ret_name)) { /* the text includes the extension */
		(void)snprintf(name, sizeof name, "file-%zu%s",
			       catalog_value_count(renaming->labels), extension);
		(void)catalog_attached_name(name, ret_name);
	}
	catalog_value_free(catalog_map_check(&renaming->error, given));
	catalog_value_free(catalog_map_check(&renaming->error, rest));
}

static void choose_names(struct renaming *renaming)
{
	struct catalog_value *files =
		catalog_map_check(&renaming->error, catalog_value_clone(renaming->labels));

	for (size_t i = 0; i < catalog_value_count(files); i++) {
		const char *old, *label = catalog_value_text(catalog_value_at(files, i, &old));
		bool is_in_label = mentions(renaming, label);
		char name[CATALOG_ATTACHED_NAME_BYTES];

		if (!is_in_label && !mentions(renaming, old))
			continue;
		make_name(renaming, is_in_label ? label : old, name);
		catalog_map_put(&renaming->error, renaming->labels, name, catalog_value_new_null());
		catalog_map_put(&renaming->error, renaming->names, old,
				catalog_value_new_string(name));
		if (is_in_label)
			catalog_map_put(&renaming->error, renaming->names, label,
					catalog_value_new_string(name));
	}
	catalog_value_free(files);
}

static struct catalog_value *rename_text(const struct renaming *renaming, const char *text)
{
	char segment[3 * CATALOG_ATTACHED_NAME_BYTES], url[CATALOG_URL_BYTES_MAX + sizeof segment];
	struct catalog_attached file;
	bool is_link = strlen(text) < CATALOG_URL_BYTES_MAX && catalog_attached_parse(text, &file);
	const char *name = catalog_value_get_text(renaming->names, is_link ? file.name : text);

	if (name[0] == '\0' || !is_link)
		return catalog_value_new_string(name[0] != '\0' ? name : text);
	(void)catalog_url_segment(name, segment); /* it ends in a NUL */
	(void)snprintf(url, sizeof url, "%.*s/%s", (int)(strrchr(text, '/') - text), text,
		       segment); /* it fits */
	return catalog_value_new_string(url);
}

static struct catalog_value *rename_all(struct renaming *renaming,
					const struct catalog_value *value)
{
	bool is_map = catalog_value_type(value) == CATALOG_VALUE_MAP;
	struct catalog_value *copy;

	if (catalog_value_text(value) != NULL)
		return rename_text(renaming, catalog_value_text(value));
	if (catalog_value_count(value) == 0)
		return catalog_value_clone(value);
	copy = is_map ? catalog_value_new_map() : catalog_value_new_list();
	for (size_t i = 0; i < catalog_value_count(value); i++) {
		const char *key = NULL;
		struct catalog_value *child =
			rename_all(renaming, catalog_value_at(value, i, &key));

		if (is_map)
			catalog_map_put(&renaming->error, copy, key, child);
		else
			catalog_map_push(&renaming->error, copy, child);
	}
	return copy;
}

struct catalog_value *catalog_renaming_replace(const struct catalog_value *value, const char *lower,
					       const char *replacement)
{
	struct renaming renaming = {lower, catalog_value_new_map(), catalog_value_new_map(), 0};
	struct catalog_value *renamed, *result = NULL;

	find_files(&renaming, value);
	choose_names(&renaming);
	renamed = rename_all(&renaming, value);
	if (renamed != NULL && renaming.error == 0)
		result = catalog_mention_replace(renamed, lower, replacement);
	catalog_value_free(renamed);
	catalog_value_free(renaming.labels);
	catalog_value_free(renaming.names);
	return result;
}
