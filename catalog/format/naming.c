#include "catalog/format/naming.h"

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
