/* catalog/reader/table/whole/proposal.h - proposes targets for the columns of a new source, and
 * checks what its rows are.  A person confirms both.  Reading a table never applies them, so
 * published listings do not change. */
#ifndef CATALOG_READER_TABLE_WHOLE_PROPOSAL_H
#define CATALOG_READER_TABLE_WHOLE_PROPOSAL_H

#include <string.h>

#include "catalog/reader/table/whole/census.h"
#include "catalog/reader/table/words.h"

#define KIND(name)          CATALOG_READER_ROWS_##name
#define HOLDS(census, kind) catalog_reader_census_is(census, CATALOG_READER_CENSUS_##kind)

extern const struct catalog_wordlist catalog_list_proposed_columns;

/* Write the proposed target of each column, or NULL if its present one stays. */
void catalog_reader_proposal_make(const struct catalog_reader_columns *columns,
				  const struct catalog_reader_census *censuses,
				  const char **targets);

/* censuses has one item for each column, over `count` rows.  The result borrows from it.  If a list
 * has no title, the likeliest one is added to the proposed targets. */
struct catalog_reader_row_check
catalog_reader_row_check(const struct catalog_reader_columns *columns,
			 const struct catalog_reader_census *censuses, size_t count,
			 const char **targets);

/* Whether the heading of a column suggests the names of people: "Officer", "Data owner". */
bool catalog_reader_proposal_has_names(const struct catalog_reader_column *column);

/* Whether a column has amounts below a word for price, even if they were taken for dates. */
bool catalog_reader_proposal_may_be_price(const struct catalog_reader_column *column,
					  const struct catalog_reader_census *census);

/* Why the cells of a column may change their rows, although it is omitted; NULL if they cannot. */
const char *catalog_reader_proposal_question(const struct catalog_reader_columns *columns,
					     const struct catalog_reader_column *column,
					     bool has_fee);

/* Whether a target, which may be NULL, is this property in any language. */
static inline bool is_target(const char *target, const char *property)
{
	return target != NULL && strcspn(target, "@") == strlen(property) &&
	       strncmp(target, property, strlen(property)) == 0;
}

static inline bool has_titles(const struct catalog_reader_census *census)
{
	return 3 * census->distinct > 2 * census->filled && HOLDS(census, TEXT);
}

/* Whether a column has a property, or `proposed` would give it that. */
static inline bool may_give(const struct catalog_reader_column *column, const char *proposed,
			    const char *property)
{
	return is_target(proposed, property) || catalog_reader_columns_is(column, property);
}

/* The target that proposed_columns.txt has for a heading, or NULL. */
static inline const char *listed_target(const struct catalog_reader_column *column)
{
	return catalog_wordlist_concept(&catalog_list_proposed_columns, column->key);
}

/* Whether neither a mapping nor an omission has decided about a column. */
static inline bool is_free(const struct catalog_reader_column *column)
{
	return !column->is_mapped && !column->is_left_out;
}

static inline bool is_unused(const struct catalog_reader_column *column)
{
	return is_free(column) && column->header.property == NULL &&
	       column->release == CATALOG_READER_RELEASE_NONE;
}

#endif
