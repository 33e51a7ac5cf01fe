/* Somebody who takes the wrong file, or a workbook whose first sheet lists the staff, would have it
 * signed and sent to every member, for good.
 */
#include "catalog/reader/table/register.h"

#include <string.h>

#include "catalog/base/wordlist.h"
#include "catalog/reader/table/header/names.h"

extern const struct catalog_wordlist catalog_list_registers_others,
	catalog_list_registers_person_names, catalog_list_registers_variables,
	catalog_list_registers_works, catalog_list_registers_any_names,
	catalog_list_registers_dataset_sizes, catalog_list_registers_any_titles;

#define OTHERS_MIN 2 /* columns that no dataset has, beside what is said of all */

/* People, places and goods have these, and no dataset. */
static bool is_of_others(const struct catalog_reader_column *column)
{
	return catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_registers_others);
}

static bool is_name_of_person(const struct catalog_reader_column *column)
{
	return catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_registers_person_names);
}

static bool has_description(const struct catalog_reader_columns *columns)
{
	for (size_t i = 0; i < columns->count; i++)
		if (columns->columns[i].header.property ==
		    catalog_reader_property_named("description"))
			return true;
	return false;
}

/* So has a codebook, which lists the columns of data. */
static bool is_of_variables(const struct catalog_reader_column *column)
{
	return catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_registers_variables);
}

/* Papers, books, events and tasks have these. */
static bool is_of_works(const struct catalog_reader_column *column)
{
	return catalog_reader_names_is_among(column->name, strlen(column->name),
					     &catalog_list_registers_works);
}

/* So are these, which datasets may have, too. */
static bool may_be_of_others(const struct catalog_reader_property *property)
{
	static const char *const names[] = {"contact.phone", "contact.email", "spatial.longitude",
					    "spatial.latitude"};

	for (size_t i = 0; property != NULL && i < sizeof names / sizeof *names; i++)
		if (strcmp(property->name, names[i]) == 0)
			return true;
	return false;
}

/* Whether a property is said of much else, too: a café has a category. */
static bool is_said_of_all(const struct catalog_reader_property *property)
{
	static const char *const names[] = {"theme", "keyword", "description", "modified"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strcmp(property->name, names[i]) == 0)
			return true;
	return false;
}

/* Whether a property is said of datasets, and of hardly anything else. */
static bool is_of_datasets(const struct catalog_reader_property *property)
{
	static const char *const names[] = {"description", "keyword",      "theme",     "license",
					    "rights",      "accessRights", "frequency", "modified",
					    "conformsTo",  "provenance"};

	if (property->part == CATALOG_READER_PROPERTY_DISTRIBUTION)
		return true;
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strcmp(property->name, names[i]) == 0)
			return true;
	return false;
}

/* Whether a column holds what is said of datasets, and of nothing else that has a name.
 * "Extension" is a telephone's, too. */
static bool is_sure(const struct catalog_reader_column *column)
{
	const struct catalog_reader_property *property = column->header.property;

	return property != NULL && !column->header.is_likely && is_of_datasets(property) &&
	       !is_said_of_all(property) &&
	       (property->part != CATALOG_READER_PROPERTY_DISTRIBUTION ||
		property->kind == CATALOG_READER_PROPERTY_LINK);
}

static size_t count(const struct catalog_reader_columns *columns, bool are_likely)
{
	size_t found = 0;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_header *header = &columns->columns[i].header;

		found += header->property != NULL && header->is_likely == are_likely &&
			 is_of_datasets(header->property);
	}
	return found;
}

size_t catalog_reader_register_count(const struct catalog_reader_columns *columns)
{
	return count(columns, false);
}

size_t catalog_reader_register_likely(const struct catalog_reader_columns *columns)
{
	return count(columns, true);
}

size_t catalog_reader_register_sure(const struct catalog_reader_columns *columns)
{
	size_t found = 0;

	for (size_t i = 0; i < columns->count; i++)
		found += is_sure(&columns->columns[i]);
	return found;
}

bool catalog_reader_register_is_data(const struct catalog_reader_columns *columns)
{
	size_t numbers = 0;
	bool has_name = false;

	if (catalog_reader_register_count(columns) + catalog_reader_register_likely(columns) > 0)
		return false;
	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = column->header.property;

		if (property != NULL &&
		    (column->is_mapped || property->kind == CATALOG_READER_PROPERTY_LINK))
			return false;
		if (property != NULL && strcmp(property->name, "title") == 0) {
			if (!catalog_reader_names_is_among(column->name, strlen(column->name),
							   &catalog_list_registers_any_names))
				return false;
			has_name = true;
		}
		if (catalog_reader_names_is_among(column->name, strlen(column->name),
						  &catalog_list_registers_dataset_sizes))
			return false;
		numbers += property == NULL && !column->is_left_out && column->has_cells &&
			   !column->has_other_than_numbers;
	}
	return has_name && numbers >= OTHERS_MIN;
}

bool catalog_reader_register_is(const struct catalog_reader_columns *columns)
{
	size_t others = 0, works = 0, variables = 0, strong = 0, persons = 0;
	bool is_plain = false, has_name = false, is_register = false;

	for (size_t i = 0; i < columns->count; i++) {
		const struct catalog_reader_column *column = &columns->columns[i];
		const struct catalog_reader_property *property = column->header.property;

		others += is_of_others(column) ||
			  (property != NULL && (strcmp(property->name, "contact.phone") == 0 ||
						strcmp(property->name, "spatial.latitude") == 0));
		works += is_of_works(column);
		persons += is_name_of_person(column);
		variables += is_of_variables(column);
		is_register = is_register || may_be_of_others(property);
		strong += is_sure(column);
		if (property == NULL || strcmp(property->name, "title") != 0)
			continue;
		if (column->is_mapped)
			return false;
		if (catalog_reader_names_is_among(column->name, strlen(column->name),
						  &catalog_list_registers_any_titles)) {
			is_plain = true;
			continue;
		}
		if (!catalog_reader_names_is_among(column->name, strlen(column->name),
						   &catalog_list_registers_any_names))
			return false;
		has_name = true;
	}
	if ((has_name || is_plain) && works > 0 && strong == 0)
		return true;
	/* "Title, First name, Surname": of doctors. */
	if (is_plain && persons >= OTHERS_MIN && strong == 0 && !has_description(columns))
		return true;
	if (!has_name || is_plain)
		return false;
	return ((is_register || others > 0) && catalog_reader_register_count(columns) == 0) ||
	       ((others >= OTHERS_MIN || variables >= OTHERS_MIN) && strong == 0);
}
