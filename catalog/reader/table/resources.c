#include "catalog/reader/table/resources.h"

#include <string.h>

#include "catalog/base/wordlist.h"
#include "catalog/reader/header/names.h"

extern const struct catalog_wordlist catalog_list_headings_package_prefixes,
	catalog_list_resource_columns;

bool catalog_reader_resources_is_of_dataset(const struct catalog_reader_column *column)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];

	catalog_heading_normalise(column->name, strlen(column->name), normal);
	/* At least one byte must follow. */
	return normal[0] != '\0' && catalog_wordlist_prefix(&catalog_list_headings_package_prefixes,
							    normal, strlen(normal) - 1) != NULL;
}

/* Whether a column of the dataset, or another, holds a property. */
static bool has(const struct catalog_reader_columns *columns, const char *name, bool of_dataset)
{
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_property *property =
			columns->columns[i].header.property;

		if (property != NULL && strcmp(property->name, name) == 0 &&
		    catalog_reader_resources_is_of_dataset(&columns->columns[i]) == of_dataset)
			return true;
	}
	return false;
}

static bool has_files(const struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];

		if (column->header.property != NULL &&
		    !catalog_reader_resources_is_of_dataset(column) &&
		    column->header.property->part == CATALOG_READER_PROPERTY_DISTRIBUTION)
			return true;
	}
	return false;
}

void catalog_reader_resources_find(struct catalog_reader_columns *columns)
{
	/* "Dataset name" beside "Name" alone may be the contact's. */
	if (!has(columns, "title", true) || !has(columns, "identifier", true) ||
	    !has(columns, "title", false) || !has_files(columns))
		return;
	for (size_t i = 0; i < columns->count; i++) {
		struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = column->header.property, *file;

		if (property == NULL || column->is_mapped ||
		    catalog_reader_resources_is_of_dataset(column))
			continue;
		file = catalog_reader_property_of_file(property);
		/* When a file was made and what it is called within the portal says nothing of the
		 * dataset. */
		if (file != NULL || property->kind == CATALOG_READER_PROPERTY_DATE ||
		    strcmp(property->name, "identifier") == 0 ||
		    strcmp(property->name, "type") == 0 || has(columns, property->name, true))
			column->header.property = file;
	}
}

static const struct catalog_reader_property *element_of(const struct catalog_reader_column *column)
{
	char normal[CATALOG_HEADING_BYTES_MAX + 1];
	const char *name;

	catalog_heading_normalise(column->name, strlen(column->name), normal);
	name = catalog_wordlist_concept(&catalog_list_resource_columns, normal);
	return name == NULL || column->is_mapped ? NULL : catalog_reader_property_named(name);
}

bool catalog_reader_resources_as_datasets(struct catalog_reader_columns *columns)
{
	const struct catalog_reader_property *title = catalog_reader_property_named("title");
	bool has_title = false;

	for (size_t i = 0; i < columns->count && !has_title; i++)
		has_title = element_of(&columns->columns[i]) == title;
	for (size_t i = 0; i < columns->count && has_title; i++) {
		const struct catalog_reader_property *element = element_of(&columns->columns[i]);

		if (element != NULL)
			columns->columns[i].header =
				(struct catalog_reader_header){.property = element};
	}
	return has_title;
}
