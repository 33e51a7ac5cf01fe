#include "catalog/reader/table/proposal.h"

#include "catalog/reader/table/fields.h"
#include "catalog/reader/table/term_columns.h"
#include "catalog/reader/table/words.h"

extern const struct catalog_wordlist catalog_list_signs_contact, catalog_list_signs_person,
	catalog_list_signs_organisation, catalog_list_signs_other_date,
	catalog_list_patterns_unrelated;

bool catalog_reader_proposal_has_names(const struct catalog_reader_column *column)
{
	return catalog_reader_columns_is(column, "contact contact.name") ||
	       ((column->header.property == NULL ||
		 catalog_reader_columns_is(column, "publisher.name")) &&
		catalog_reader_words_has(column->name, &catalog_list_signs_person) &&
		!catalog_reader_words_has(column->name, &catalog_list_signs_organisation));
}

/* The target that the values of an unrecognised column suggest, or NULL. */
static const char *find_by_values(const struct catalog_reader_column *column,
				  const struct catalog_reader_census *census)
{
	if (column->header.property != NULL || column->is_mapped || column->is_left_out ||
	    column->release != CATALOG_READER_RELEASE_NONE || census->filled == 0)
		return NULL;
	/* The other cells are usually terms that are stricter than a licence. */
	if (2 * census->kinds[CATALOG_READER_CENSUS_LICENCE] >= census->filled)
		return "license";
	return catalog_reader_census_is(census, CATALOG_READER_CENSUS_DATE) &&
			       !catalog_reader_words_has(column->name,
							 &catalog_list_patterns_unrelated) &&
			       !catalog_reader_words_has(column->name,
							 &catalog_list_signs_other_date)
		       ? "modified"
		       : NULL;
}

const char *catalog_reader_proposal_target(const struct catalog_reader_columns *columns,
					   const struct catalog_reader_census *censuses, size_t i)
{
	const struct catalog_reader_column *column = &columns->columns[i];
	const char *target = catalog_reader_term_columns_target(column);

	if (column->is_mapped || column->is_left_out)
		return NULL;
	if (target != NULL)
		return target;
	if (catalog_reader_fields_is_schema(columns, column))
		return "keyword"; /* it tells tables with the same name apart */
	if (catalog_reader_columns_is(column, "description") &&
	    column->better != CATALOG_READER_COLUMNS_NONE)
		return "omit"; /* "Notes" beside "Description" */
	/* Names cannot be recognised by their values. */
	if (catalog_reader_columns_is(column, "contact.email contact.phone") ||
	    (column->header.property != NULL && catalog_reader_proposal_has_names(column)))
		return column->is_below_contact ||
				       catalog_reader_words_has(column->name,
								&catalog_list_signs_contact)
			       ? NULL
			       : "omit";
	target = find_by_values(column, &censuses[i]);
	for (size_t k = 0; target != NULL && k < columns->count; k++)
		if (catalog_reader_columns_is(&columns->columns[k], target) ||
		    (k < i && find_by_values(&columns->columns[k], &censuses[k]) == target))
			target = NULL;
	return target;
}
