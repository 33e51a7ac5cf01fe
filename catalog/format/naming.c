#include "catalog/format/naming.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/format/build/build.h"
#include "catalog/format/text/unmark.h"
#include "catalog/model/listing.h"

static const struct catalog_value *first_of(const struct catalog_value *listing, const char *name)
{
	return catalog_value_first(catalog_value_get(listing, name));
}

void catalog_reader_naming_list(const struct catalog_value *listing,
				const char *ret_names[CATALOG_READER_NAMING_MAX])
{
	const struct catalog_value *file = first_of(listing, "distribution");

	ret_names[0] = catalog_value_text(first_of(listing, "identifier"));
	ret_names[1] = catalog_value_text(catalog_value_get(listing, "landingPage"));
	ret_names[2] = catalog_value_text(catalog_value_get(file, "accessURL"));
	ret_names[3] = catalog_value_text(catalog_value_get(file, "downloadURL"));
	ret_names[4] = catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);
}

bool catalog_reader_naming_is_root(const char *iri)
{
	return strcmp(iri, "./") == 0 || strcmp(iri, ".") == 0;
}

const char *catalog_reader_naming_former(const struct catalog_value *listing)
{
	const struct catalog_value *was =
		catalog_value_get(catalog_value_get(listing, "original"), "/identifier");
	const char *name = catalog_value_text(first_of(listing, "identifier")), *text;
	char room[32];

	if (catalog_reader_build_count(was) > 0) {
		text = catalog_reader_build_iri(catalog_reader_build_at(was, 0), room);
		return text == NULL || text == room || (name != NULL && strcmp(name, text) == 0)
			       ? NULL
			       : text;
	}
	text = catalog_value_text(catalog_value_get(catalog_value_get(listing, "extra"), "@id"));
	return name == NULL && text != NULL && catalog_reader_naming_is_root(text) ? text : NULL;
}

const char *catalog_reader_naming_marked(const struct catalog_value *listing)
{
	const struct catalog_value *was =
		catalog_value_get(catalog_value_get(listing, "original"), "/title");
	const char *text = catalog_value_text(
		catalog_value_type(was) == CATALOG_VALUE_STRING ? was : catalog_value_first(was));

	return text != NULL && catalog_reader_unmark_applies(text) ? text : NULL;
}

static bool is_made_of(const char *id, const char *name)
{
	char made[CATALOG_ID_BYTES_MAX + 1];

	return name != NULL && catalog_id_make(name, made) == 0 && strcmp(made, id) == 0;
}

static void add_former(struct catalog_reader_naming_former_ids *former, const char *id,
		       const char *name)
{
	char *made = former->ids[former->count];

	former->count += catalog_id_make(name, made) == 0 && strcmp(made, id) != 0;
}

int catalog_reader_naming_former_ids(const struct catalog_value *listing, const char *id,
				     struct catalog_reader_naming_former_ids *ret_former)
{
	static const char *const paths[] = {"/landingPage", "/distribution/0/accessURL",
					    "/distribution/0/downloadURL"};
	const struct catalog_value *original = catalog_value_get(listing, "original");
	const char *names[CATALOG_READER_NAMING_MAX], *const *links = names + 1;
	const char *placeholder = catalog_reader_naming_former(listing);
	bool is_fallback = false;

	ret_former->count = 0;
	if (placeholder != NULL) {
		add_former(ret_former, id, placeholder);
		return 0;
	}
	catalog_reader_naming_list(listing, names);
	for (size_t i = 0; names[0] == NULL && i < COUNT(paths); i++) {
		const struct catalog_value *was = catalog_value_get(original, paths[i]);
		const char *text = catalog_value_text(catalog_reader_build_first(was));
		struct catalog_buffer url = {0};
		int r = text == NULL ? -ENOENT : catalog_url_repair(text, &url);

		/* A row that shares its best link with others was named by the next cell. */
		if (r == 0 && is_fallback)
			add_former(ret_former, id, text);
		if (r == 0 && (links[i] == NULL || strcmp(links[i], (const char *)url.bytes) != 0))
			add_former(ret_former, id, (const char *)url.bytes);
		catalog_buffer_close(&url);
		if (r == -ENOMEM)
			return r;
		if (is_made_of(id, links[i]))
			break;
		is_fallback = is_fallback || links[i] != NULL;
	}
	if (names[0] == NULL && catalog_reader_naming_marked(listing) != NULL)
		add_former(ret_former, id, catalog_reader_naming_marked(listing));
	return 0;
}

void catalog_reader_naming_title(const struct catalog_value *listing,
				 char ret_title[CATALOG_ID_BYTES_MAX + 1])
{
	const char *title = catalog_reader_naming_marked(listing);

	if (title == NULL)
		title = catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);
	if (title == NULL || catalog_id_make(title, ret_title) != 0)
		ret_title[0] = '\0';
}
