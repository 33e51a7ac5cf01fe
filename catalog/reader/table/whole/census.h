/* catalog/reader/table/whole/census.h - counts the kinds of values in the first rows of a column.
 */
#ifndef CATALOG_READER_TABLE_WHOLE_CENSUS_H
#define CATALOG_READER_TABLE_WHOLE_CENSUS_H

#include "catalog/reader/core/fact.h"
#include "catalog/reader/table/columns.h"

#define CATALOG_READER_CENSUS_ROWS 1000

enum catalog_reader_census_kind {
	CATALOG_READER_CENSUS_NUMBER,
	CATALOG_READER_CENSUS_DATE,
	CATALOG_READER_CENSUS_LINK,
	CATALOG_READER_CENSUS_LICENCE,
	CATALOG_READER_CENSUS_TYPE,  /* "varchar(20)" */
	CATALOG_READER_CENSUS_FIELD, /* "boat_id" */
	CATALOG_READER_CENSUS_TEXT,
	CATALOG_READER_CENSUS_KINDS
};

/* {0} is empty. */
struct catalog_reader_census {
	size_t filled, distinct, kinds[CATALOG_READER_CENSUS_KINDS];
	size_t phrases;    /* cells of three or more words */
	size_t sentences;  /* likewise, or of about six Chinese characters */
	size_t amounts;    /* cells with a digit */
	size_t units;      /* below "pricing_unit" of signs.txt: cells such as "per call" */
	size_t currencies; /* those of them with a currency */
	size_t answers;    /* cells that say yes or no */
	size_t lists;      /* cells with several names: "date, origin" */
	bool has_heading;  /* a title is also a heading of the table, or a part of a form */
	char first[CATALOG_READER_FACT_SAMPLE_BYTES];
	uint32_t hashes[CATALOG_READER_CENSUS_ROWS];
};

/* Count cell i of a row.  A census takes at most CATALOG_READER_CENSUS_ROWS rows. */
void catalog_reader_census_add(struct catalog_reader_census *census,
			       const struct catalog_reader_columns *columns,
			       const struct catalog_value *cells, size_t i);

/* Whether over two thirds of the filled cells are of this kind. */
bool catalog_reader_census_is(const struct catalog_reader_census *census,
			      enum catalog_reader_census_kind kind);

#endif
