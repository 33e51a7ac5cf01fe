#include "catalog/format/naming.h"

#include <string.h>

#include "catalog/format/build/build.h"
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

void catalog_reader_naming_title(const struct catalog_value *listing,
				 char ret_title[CATALOG_ID_BYTES_MAX + 1])
{
	const char *title = catalog_listing_text(catalog_value_get(listing, "title"), NULL, NULL);

	if (title == NULL || catalog_id_make(title, ret_title) != 0)
		ret_title[0] = '\0';
}
