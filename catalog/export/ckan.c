/* catalog/export/ckan.c - exports a listing as a CKAN package.  Properties without a CKAN field
 * become extras (catalog/export/ckan_extra.h). */
#include "catalog/export/ckan.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/export/ckan_extra.h"
#include "catalog/export/ckan_part.h"
#include "catalog/export/conform.h"
#include "catalog/export/dcat.h"
#include "catalog/vocabulary/attached.h"
#include "catalog/vocabulary/licence.h"
#include "catalog/vocabulary/licence_text.h"
#include "catalog/model/listing.h"
#include "catalog/format/ckan.h"
#include "catalog/vocabulary/theme.h"
#include "catalog/vocabulary/use.h"
#include "catalog/vocabulary/storage.h"

#define TAGS_MAX               1000 /* per dataset; an extra holds all keywords */
#define VERSION_CHARACTERS_MAX 100

struct making {
	struct catalog_export_make make;
	const struct catalog_export_item *item;
	const struct catalog_export_ckan_since *since;
	const struct catalog_value *listing;
	struct catalog_value *package, *extras;
	char id[CATALOG_NAME_UUID_BYTES];
	char created_text[CATALOG_EXPORT_CKAN_PART_TIME_BYTES],
		modified_text[CATALOG_EXPORT_CKAN_PART_TIME_BYTES];
	const char *created, *modified; /* in CKAN's format; NULL if unknown */
};

static void text(struct making *making, const char *key, const char *value)
{
	catalog_export_ckan_part_text(&making->make, making->package, key, value);
}

static void set(struct making *making, const char *key, struct catalog_value *value)
{
	catalog_map_put(&making->make.error, making->package, key, value);
}

/* As text(), within a number of characters and the length that CKAN can index. */
static void short_text(struct making *making, const char *key, const char *value,
		       size_t characters_max)
{
	set(making, key,
	    value != NULL ? catalog_export_conform_cut(value, characters_max,
						       CATALOG_EXPORT_CKAN_PART_TERM_BYTES_MAX)
			  : catalog_value_new_null());
}

/* --- members of the package --------------------------------------------------------------- */

/* {en: ..., sw: ...}, if any language is known. */
static void make_translated(struct making *making, const char *key, const char *property)
{
	const struct catalog_value *map = catalog_value_get(making->listing, property);
	struct catalog_value *translated =
		catalog_map_check(&making->make.error, catalog_value_new_map());

	for (size_t i = 0; i < catalog_value_count(map) && translated != NULL; i++) {
		const char *tag;
		const struct catalog_value *one = catalog_value_at(map, i, &tag);

		if (strcmp(tag, "und") != 0)
			catalog_map_put(&making->make.error, translated, tag,
					catalog_value_clone(one));
	}
	if (catalog_value_count(translated) > 0)
		set(making, key, translated);
	else
		catalog_value_free(translated);
}

static void make_people(struct making *making)
{
	const struct catalog_value *author =
		catalog_value_first(catalog_value_get(making->listing, "creator"));
	const struct catalog_value *contact =
		catalog_value_first(catalog_value_get(making->listing, "contact"));

	if (author == NULL)
		author = catalog_value_get(making->listing, "publisher");
	text(making, "author", catalog_listing_text(catalog_value_get(author, "name"), NULL, NULL));
	text(making, "author_email",
	     catalog_export_ckan_part_email(catalog_value_find_text(author, "email")));
	text(making, "maintainer", catalog_value_find_text(contact, "name"));
	text(making, "maintainer_email",
	     catalog_export_ckan_part_email(catalog_value_find_text(contact, "email")));
}

/* Whether anyone may use the dataset for any purpose.  As on the portal, this depends on the
 * licences of all its files, its policies and its access rights. */
static bool is_open(const struct catalog_value *listing)
{
	static const struct catalog_odrl_question any = {NULL, NULL};
	char line[CATALOG_USE_LINE_BYTES];
	struct catalog_use use;

	catalog_use_write(listing, NULL, line);
	catalog_use_ask((struct catalog_span){(const uint8_t *)line, strlen(line)}, &any, &use);
	return use.answer == CATALOG_USE_YES && catalog_licence_is_open(use.terms);
}

/* Use the licence of the dataset, or else that of its first file. */
static void make_licence(struct making *making)
{
	const struct catalog_value *files = catalog_value_get(making->listing, "distribution");
	const char *said = catalog_value_find_text(making->listing, "license");
	struct catalog_licence licence;
	int r = -ENODATA;

	if (said == NULL)
		said = catalog_value_find_text(catalog_value_first(files), "license");
	if (said != NULL)
		r = catalog_licence_text_read(said, strlen(said), &licence);
	if (r == 0) {
		text(making, "license_id", licence.ckan);
		text(making, "license_title", licence.name);
		text(making, "license_url", licence.url[0] != '\0' ? licence.url : NULL);
	} else {
		bool is_said = said != NULL && r != -ENODATA;
		char id[CATALOG_EXPORT_CKAN_PART_TAG_BYTES] = "notspecified";

		if (is_said)
			catalog_export_ckan_part_licence(said, id);
		text(making, "license_id", id);
		short_text(making, "license_title", is_said ? said : "License not specified",
			   SIZE_MAX);
		text(making, "license_url", is_said && strncmp(said, "http", 4) == 0 ? said : NULL);
	}
	set(making, "isopen", catalog_value_new_bool(is_open(making->listing)));
}

/* Make tags from the keywords of all languages.  If any keyword is changed or dropped, an extra
 * holds the complete list. */
static void make_tags(struct making *making)
{
	const struct catalog_value *map = catalog_value_get(making->listing, "keyword");
	struct catalog_value *tags =
		catalog_map_check(&making->make.error, catalog_value_new_list());
	struct catalog_value *all =
		catalog_map_check(&making->make.error, catalog_value_new_list());
	struct catalog_value *seen =
		catalog_map_check(&making->make.error, catalog_value_new_map());
	char tag[CATALOG_EXPORT_CKAN_PART_TAG_BYTES];
	bool has_lost = false;

	for (size_t i = 0; i < catalog_value_count(map); i++) {
		const struct catalog_value *list = catalog_value_at(map, i, NULL);

		for (size_t k = 0; k < catalog_value_count(list) && making->make.error == 0; k++) {
			const char *keyword = catalog_value_text(catalog_value_at(list, k, NULL));
			int r = catalog_name_tag(keyword, tag);
			bool fits = r == 0 && catalog_value_count(tags) < TAGS_MAX;

			catalog_map_push(&making->make.error, all,
					 catalog_value_new_string(keyword));
			has_lost = has_lost || !fits || strcmp(tag, keyword) != 0;
			if (!fits || catalog_value_get(seen, tag) != NULL)
				continue;
			catalog_map_put(&making->make.error, seen, tag, catalog_value_new_null());
			catalog_map_push(&making->make.error, tags,
					 catalog_export_ckan_part_make_tag(&making->make, tag));
		}
	}
	if (has_lost)
		catalog_export_ckan_extra_add_list(&making->make, making->extras, "keywords", all);
	catalog_value_free(all);
	catalog_value_free(seen);
	set(making, "num_tags", catalog_value_new_int((int64_t)catalog_value_count(tags)));
	set(making, "tags", tags);
}

static void make_groups(struct making *making)
{
	const struct catalog_value *list = catalog_value_get(making->listing, "theme");
	struct catalog_value *groups =
		catalog_map_check(&making->make.error, catalog_value_new_list());
	unsigned codes = 0;

	for (size_t i = 0; i < catalog_value_count(list); i++) {
		const char *theme = catalog_value_text(catalog_value_at(list, i, NULL));

		codes |= theme != NULL ? catalog_theme_codes(theme) : 0;
	}
	for (size_t n = 0; n < CATALOG_THEME_CODES && making->make.error == 0; n++)
		if ((codes & 1u << n) != 0)
			catalog_map_push(&making->make.error, groups,
					 catalog_export_ckan_part_make_group(
						 &making->make, catalog_theme_code(n)));
	set(making, "groups", groups);
}

static void make_resources(struct making *making)
{
	const struct catalog_value *list = catalog_value_get(making->listing, "distribution");
	const struct catalog_export_ckan_part_package package = {
		.id = making->id,
		.created = making->created,
		.modified = making->modified,
		.said = catalog_value_find_text(making->listing, "modified"),
		.fallback_url = catalog_value_find_text(making->package, "url")};
	struct catalog_value *resources =
		catalog_map_check(&making->make.error, catalog_value_new_list());
	const char *licence = catalog_value_find_text(making->listing, "license");
	size_t count = catalog_value_count(list);
	struct catalog_name_uuid *ids = calloc(count + 1, sizeof *ids);

	if (ids == NULL) {
		making->make.error = -ENOMEM;
		count = 0;
	} else {
		catalog_name_parts(making->item->urn, list, ids);
	}
	for (size_t i = 0; i < count && making->make.error == 0; i++) {
		const struct catalog_value *file = catalog_value_at(list, i, NULL);
		struct catalog_value *resource;

		if (!catalog_export_ckan_part_is_resource(file))
			continue;
		resource = catalog_export_ckan_part_make_resource(
			&making->make, file, catalog_value_count(resources), &ids[i], &package);
		/* ckanext-dcat passes on only the licences of resources. */
		if (licence != NULL && resource != NULL &&
		    catalog_value_find_text(resource, "license") == NULL)
			catalog_export_ckan_part_text(&making->make, resource, "license", licence);
		catalog_map_push(&making->make.error, resources, resource);
	}
	free(ids);
	set(making, "num_resources",
	    catalog_value_new_int((int64_t)catalog_value_count(resources)));
	set(making, "resources", resources);
}

/* Set CKAN's bookkeeping fields, which validators require in a complete package. */
static void make_frame(struct making *making)
{
	struct catalog_value *organization = NULL;

	text(making, "id", making->id);
	text(making, "name", making->item->slug);
	text(making, "state", "active");
	text(making, "type", "dataset");
	text(making, "creator_user_id", NULL);
	text(making, "metadata_created", making->created);
	text(making, "metadata_modified", making->modified);
	set(making, "private", catalog_value_new_bool(false));
	set(making, "relationships_as_object", catalog_value_new_list());
	set(making, "relationships_as_subject", catalog_value_new_list());
	if (catalog_export_ckan_organization(making->item, making->since, &organization) != 0)
		making->make.error = -ENOMEM;
	text(making, "owner_org", catalog_value_find_text(organization, "id"));
	set(making, "organization", organization);
}

static void make_names(struct making *making, const char *slug)
{
	const struct catalog_value *listing = making->listing;
	const char *title = catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);

	short_text(making, "title", title != NULL ? title : slug, SIZE_MAX);
	short_text(making, "version", catalog_value_find_text(listing, "version"),
		   VERSION_CHARACTERS_MAX);
	make_people(making);
}

static void make_all(struct making *making)
{
	const struct catalog_value *listing = making->listing;
	const char *notes =
		catalog_listing_text(catalog_value_get(listing, "description"), NULL, NULL);
	const char *landing = catalog_value_find_text(listing, "landingPage");

	make_frame(making);
	make_names(making, making->item->slug);
	text(making, "notes", notes != NULL ? notes : "");
	make_translated(making, "title_translated", "title");
	make_translated(making, "notes_translated", "description");
	text(making, "url", catalog_storage_is_web(landing) ? landing : making->item->page);
	make_licence(making);
	catalog_export_ckan_extra_add_all(&making->make, making->extras);
	make_tags(making);
	make_groups(making);
	make_resources(making);
}

/* Format a timestamp for CKAN.  Returns NULL if it is unknown. */
static const char *write_time(const char *time, char ret_text[CATALOG_EXPORT_CKAN_PART_TIME_BYTES])
{
	return time != NULL ? catalog_export_ckan_part_time(time, ret_text) : NULL;
}

int catalog_export_ckan_make(const struct catalog_export_item *item,
			     const struct catalog_export_ckan_since *since,
			     struct catalog_value **ret_package)
{
	struct making *making = calloc(1, sizeof *making);
	struct catalog_value *copy;
	struct catalog_name_uuid uuid;
	int r;

	if (making == NULL)
		return -ENOMEM;
	making->make.item = item;
	making->item = item;
	making->since = since;
	making->listing = catalog_attached_omit_sample(&making->make.error, item->listing, &copy);
	catalog_name_uuid_of(item->urn, &uuid);
	catalog_name_uuid_write(&uuid, making->id);
	making->created = write_time(since->created != NULL ? since->created : item->taken,
				     making->created_text);
	making->modified = write_time(item->taken, making->modified_text);
	making->package = catalog_map_check(&making->make.error, catalog_value_new_map());
	making->extras = catalog_map_check(&making->make.error, catalog_value_new_list());
	if (making->make.error == 0) {
		make_all(making);
		set(making, "extras", making->extras);
	} else {
		catalog_value_free(making->extras);
	}
	r = making->make.error;
	if (r == 0)
		*ret_package = making->package;
	else
		catalog_value_free(making->package);
	catalog_value_free(copy);
	free(making);
	return r;
}

int catalog_export_ckan_make_names(const struct catalog_value *listing,
				   struct catalog_value **ret_package)
{
	struct making making = {.listing = listing, .package = catalog_value_new_map()};

	make_names(&making, "");
	if (making.make.error != 0)
		catalog_map_drop(&making.package);
	return catalog_map_close(&making.package, ret_package);
}

int catalog_export_ckan_organization(const struct catalog_export_item *item,
				     const struct catalog_export_ckan_since *since,
				     struct catalog_value **ret_organization)
{
	struct catalog_export_make make = {.error = 0};
	struct catalog_value *map = catalog_value_new_map();
	const char *title = item->member_title != NULL ? item->member_title : item->member;
	char urn[CATALOG_NAME_URN_BYTES], id[CATALOG_NAME_UUID_BYTES],
		created[CATALOG_EXPORT_CKAN_PART_TIME_BYTES];
	const char *last = strrchr(item->urn, ':');
	struct catalog_name_uuid uuid;

	if (map == NULL)
		return -ENOMEM;
	(void)snprintf(urn, sizeof urn, "%.*s", last != NULL ? (int)(last - item->urn) : 0,
		       item->urn); /* the listing's URN without its id */
	catalog_name_uuid_of(urn, &uuid);
	catalog_name_uuid_write(&uuid, id);
	catalog_export_ckan_part_text(&make, map, "id", id);
	catalog_export_ckan_part_text(&make, map, "name", item->member);
	catalog_export_ckan_part_text(&make, map, "title", title);
	catalog_export_ckan_part_text(&make, map, "type", "organization");
	catalog_export_ckan_part_text(&make, map, "description", "");
	catalog_export_ckan_part_text(&make, map, "image_url", "");
	catalog_export_ckan_part_text(
		&make, map, "created",
		write_time(since->member != NULL ? since->member : item->taken, created));
	catalog_map_put(&make.error, map, "is_organization", catalog_value_new_bool(true));
	catalog_export_ckan_part_text(&make, map, "approval_status", "approved");
	catalog_export_ckan_part_text(&make, map, "state", "active");
	if (make.error != 0) {
		catalog_value_free(map);
		return make.error;
	}
	*ret_organization = map;
	return 0;
}

/* --- read back ---------------------------------------------------------------------------- */

static int read_back(const struct catalog_value *package, struct catalog_value **ret_listing)
{
	struct catalog_value *copy = catalog_reader_build_without_nothing(package);
	struct catalog_reader_build build = {0};
	struct catalog_reader_own own;
	int r;

	if (copy == NULL)
		return -ENOMEM;
	catalog_reader_own_take(copy, &own);
	r = catalog_reader_ckan_build("und", copy, &own, &build);
	if (r == 0)
		r = catalog_reader_own_settle(&build);
	if (r == 0) {
		*ret_listing = build.listing;
		build.listing = NULL;
	}
	catalog_reader_build_close(&build);
	catalog_reader_own_close(&own);
	catalog_value_free(copy);
	return r;
}

int catalog_export_ckan_make_exact(const struct catalog_export_item *item,
				   const struct catalog_export_ckan_since *since,
				   struct catalog_value **ret_package)
{
	struct catalog_value *package = NULL, *read = NULL, *patch = NULL;
	const char *tag = "und";
	int r = catalog_export_ckan_make(item, since, &package);

	(void)catalog_listing_text(catalog_value_get(item->listing, "title"), NULL, &tag);
	if (r == 0)
		r = catalog_value_set(package, "fedcat:id", catalog_value_new_string(item->id));
	if (r == 0)
		r = catalog_value_set(package, "fedcat:member",
				      catalog_value_new_string(item->member));
	if (r == 0)
		r = catalog_value_set(package, "fedcat:language", catalog_value_new_string(tag));
	if (r == 0)
		r = read_back(package, &read);
	if (r == 0)
		r = catalog_export_dcat_patch(read, item->listing, &patch);
	if (r == 0 && patch != NULL)
		r = catalog_value_set(package, "fedcat:exact", patch);
	catalog_value_free(read);
	if (r == 0)
		*ret_package = package;
	else
		catalog_value_free(package);
	return r;
}
