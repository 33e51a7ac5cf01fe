#include "tools/command/get/documents.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/export/facts.h"
#include "catalog/export/table.h"
#include "catalog/model/listing.h"
#include "catalog/vocabulary/terms.h"
#include "catalog/vocabulary/terms_wording.h"
#include "catalog/vocabulary/use_wording.h"
#include "tools/command/search/phrase.h"

#define PROFILE "https://datapackage.org/profiles/2.0/datapackage.json"

/* Replace control characters from an offset on, because people print these files on terminals. */
static void blank_controls(struct catalog_buffer *text, size_t from)
{
	for (size_t i = from; i < text->len;) {
		char *at = (char *)text->bytes + i;
		uint32_t character;
		int taken = catalog_utf8_next(at, text->len - i, &character);
		size_t len = taken > 0 ? (size_t)taken : 1;

		if (!catalog_utf8_is_text(at, len, true))
			memset(at, ' ', len);
		i += len;
	}
}

/* Indent further lines, so that a publisher's text cannot imitate the command's output. */
static int append_indented(const struct catalog_buffer *words, struct catalog_buffer *text)
{
	int r = 0;

	for (size_t i = 0; i < words->len && r == 0; i++)
		r = words->bytes[i] == '\n' ? catalog_buffer_append(text, "\n  ", 3)
					    : catalog_buffer_append(text, words->bytes + i, 1);
	return r == 0 ? catalog_buffer_append(text, "\n", 1) : r;
}

/* Append the statement of terms, without the licence and rights, which have their own lines. */
static int say_statement(struct catalog_buffer *words, const struct catalog_value *part)
{
	struct catalog_value *terms = catalog_terms_statement(part), *summary;
	int r;

	if (terms == NULL)
		return -ENOMEM;
	catalog_value_free(catalog_value_take(terms, "licence"));
	catalog_value_free(catalog_value_take(terms, "conditions"));
	summary = catalog_terms_wording(terms, true);
	r = summary != NULL ? catalog_buffer_print(words, "%s", catalog_value_text(summary))
			    : -ENOMEM;
	catalog_value_free(summary);
	catalog_value_free(terms);
	return r;
}

/* Append the terms of a listing or, if name is not NULL, those in which a file differs from it. */
static int add_terms(const struct catalog_value *listing, const struct catalog_value *part,
		     const char *name, const char *lang, struct catalog_buffer *text)
{
	static const struct {
		const char *key, *label;
		enum tools_phrase_shape shape;
	} rows[] = {{"license", "Licence", TOOLS_PHRASE_LICENCE},
		    {"accessRights", "Access rights", TOOLS_PHRASE_CONCEPTS},
		    {"rights", "Rights", TOOLS_PHRASE_LANG},
		    {"policy", "Terms", TOOLS_PHRASE_POLICY}};
	const struct catalog_value *extra = catalog_value_get(listing, "extra");
	const struct catalog_value *access = catalog_value_get(listing, "accessRights");
	bool is_marked = catalog_terms_is_marked(extra) ||
			 catalog_value_get(extra, CATALOG_TERMS_SAMPLE) != NULL;
	struct catalog_buffer words = {0};
	int r = 0;

	for (size_t i = 0; i < COUNT(rows) && r == 0; i++) {
		const struct catalog_value *value = catalog_value_get(part, rows[i].key);
		const struct catalog_value *general = catalog_value_get(listing, rows[i].key);
		bool is_statement = rows[i].shape == TOOLS_PHRASE_POLICY;

		if ((value == NULL && !(is_statement && name == NULL && is_marked)) ||
		    (name != NULL && general != NULL && catalog_value_equal(value, general)))
			continue;
		/* Some portals repeat the dataset's access rights as the rights of each file. */
		if (name != NULL && catalog_value_count(value) == 1 && access != NULL &&
		    catalog_value_equal(catalog_value_first(value), access))
			continue;
		words.len = 0;
		r = is_statement ? say_statement(&words, part)
				 : tools_phrase_say(&words, lang, rows[i].shape, value);
		if (r != 0 || words.len == 0)
			continue;
		r = catalog_buffer_print(text, "%s%s%s: ", rows[i].label,
					 name != NULL ? " of " : "", name != NULL ? name : "");
		if (r == 0)
			r = append_indented(&words, text);
	}
	catalog_buffer_close(&words);
	return r;
}

int tools_documents_terms(const struct catalog_value *listing, const struct tools_files *files,
			  const char *lang, struct catalog_buffer *ret_text)
{
	const struct catalog_odrl_question question = {0};
	struct catalog_licence_memory memory = {0};
	struct catalog_use_wording wording;
	size_t from = ret_text->len;
	int r;

	catalog_use_wording_read(listing, &memory, &question, &wording);
	r = catalog_buffer_print(ret_text, "Reuse: %s. %s\n", wording.answer, wording.reason);
	if (r == 0)
		r = add_terms(listing, listing, NULL, lang, ret_text);
	for (size_t i = 0; i < files->count && r == 0; i++)
		r = add_terms(listing, files->each[i].distribution, files->each[i].name, lang,
			      ret_text);
	blank_controls(ret_text, from);
	return r;
}

int tools_documents_sums(const struct tools_files *files, struct catalog_buffer *ret_text)
{
	int r = 0;

	for (size_t i = 0; i < files->count && r == 0; i++)
		if (files->each[i].recorded[0] != '\0')
			r = catalog_buffer_print(ret_text, "%s  %s\n", files->each[i].recorded,
						 files->each[i].name);
	return r;
}

/* --- datapackage.json ------------------------------------------------------------------------ */

/* text if the standard accepts it as a path; otherwise NULL. */
static const char *web_path(const char *text)
{
	return text != NULL && strstr(text, "..") == NULL && strpbrk(text, " \r\n") == NULL &&
			       (strncmp(text, "http://", 7) == 0 ||
				strncmp(text, "https://", 8) == 0)
		       ? text
		       : NULL;
}

/* Set a field to a list of one element, which is taken. */
static void set_list_of(struct catalog_value **map, const char *key, struct catalog_value *element)
{
	struct catalog_value *list = catalog_value_new_list();
	int r = 0;

	catalog_map_push(&r, list, element);
	catalog_map_value(map, key, list);
	if (r != 0)
		catalog_map_drop(map);
}

static void set_licence(struct catalog_value **map, const struct catalog_value *part)
{
	const char *text = catalog_value_text(catalog_value_get(part, "license"));
	struct catalog_licence known = {0};
	struct catalog_value *licence;
	const char *path;

	if (text == NULL)
		return;
	if (catalog_licence_read(text, strlen(text), &known) != 0)
		known = (struct catalog_licence){0};
	path = web_path(known.url[0] != '\0' ? known.url : text);
	licence = catalog_map_new();
	catalog_map_optional(&licence, "name", known.spdx[0] != '\0' ? known.spdx : NULL);
	catalog_map_optional(&licence, "title", known.name[0] != '\0' ? known.name : NULL);
	catalog_map_text(&licence, "path", path != NULL ? path : TOOLS_FILES_LICENCE);
	set_list_of(map, "licenses", licence);
}

/* frictionless does not count the bytes of these formats, and then rejects any stated size. */
static bool may_state_size(const char *name, const char *scanned_format)
{
	const char *dot = strrchr(name, '.');

	if (scanned_format != NULL)
		return strcmp(scanned_format, "xls") != 0 && strcmp(scanned_format, "ods") != 0;
	return dot == NULL || (strcasecmp(dot, ".parquet") != 0 && strcasecmp(dot, ".parq") != 0);
}

/* Version 1 allows only lower-case ASCII in names.  The number keeps them unique. */
static void set_name(struct catalog_value **resource, const struct tools_file *file)
{
	char name[TOOLS_NAME_BYTES + 24];
	size_t len = (size_t)snprintf(name, sizeof name, "%zu-", file->number);

	for (const char *at = file->name; *at != '\0'; at++)
		if (*at > '+' && *at <= 'z')
			name[len++] = (char)(*at >= 'A' && *at <= 'Z' ? *at | 0x20 : *at);
	catalog_map_text_n(resource, "name", name, len);
}

static struct catalog_value *make_resource(const struct tools_file *file)
{
	const char *type = catalog_export_facts_media_type(file->distribution);
	const char *slash = type != NULL ? strchr(type, '/') : NULL;
	struct catalog_value *resource = catalog_map_new(), *source = catalog_map_new();
	char hash[CATALOG_HASH_HEX_BYTES + 8];
	struct catalog_export_table table;
	bool is_scanned = catalog_export_table_read(file->distribution, &table);

	(void)snprintf(hash, sizeof hash, "sha256:%s", file->recorded);
	set_name(&resource, file);
	catalog_map_text(&resource, "path", file->name);
	catalog_map_optional(
		&resource, "title",
		catalog_listing_text(catalog_value_get(file->distribution, "title"), "en", NULL));
	if (slash != NULL && slash > type && slash[1] != '\0')
		catalog_map_text(&resource, "mediatype", type);
	catalog_map_text(&resource, "hash", hash);
	if (strcmp(file->recorded, file->content.sha256) == 0 &&
	    may_state_size(file->name, table.format))
		catalog_map_count(&resource, "bytes", file->content.size);
	set_licence(&resource, file->distribution);
	if (is_scanned)
		catalog_export_table_describe(&table, &resource);
	catalog_map_text(&source, "title", file->url);
	catalog_map_optional(&source, "path", web_path(file->url));
	set_list_of(&resource, "sources", source);
	return resource;
}

int tools_documents_package(const struct catalog_export_item *item, const struct tools_files *files,
			    struct catalog_buffer *ret_text)
{
	struct catalog_value *package = catalog_map_new(), *publisher = catalog_map_new();
	struct catalog_value *resources = catalog_value_new_list();
	int r = 0;

	for (size_t i = 0; i < files->count; i++)
		if (files->each[i].recorded[0] != '\0')
			catalog_map_push(&r, resources, make_resource(&files->each[i]));
	catalog_map_text(&package, "$schema", PROFILE);
	catalog_map_text(&package, "name", item->slug);
	catalog_map_text(&package, "id", item->urn);
	catalog_map_optional(&package, "title", catalog_export_facts_title(item));
	catalog_map_optional(&package, "description", catalog_export_facts_description(item));
	catalog_map_optional(&package, "homepage", web_path(catalog_export_facts_address(item)));
	catalog_map_optional(&package, "version",
			     catalog_value_text(catalog_value_get(item->listing, "version")));
	catalog_map_text(&publisher, "title", catalog_export_facts_publisher(item));
	set_list_of(&publisher, "roles", catalog_value_new_string("publisher"));
	set_list_of(&package, "contributors", publisher);
	set_licence(&package, item->listing);
	catalog_map_value(&package, "resources", resources);
	if (r == 0)
		r = package != NULL ? catalog_json_write(package, CATALOG_JSON_INDENTED, ret_text)
				    : -ENOMEM;
	catalog_value_free(package);
	return r == 0 ? catalog_buffer_append(ret_text, "\n", 1) : r;
}
