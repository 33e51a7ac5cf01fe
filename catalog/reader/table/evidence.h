/* catalog/reader/table/evidence.h - decides whether the columns of a table show that it lists
 * datasets.  A table of data that is published by mistake stays in every member's store.
 */
#ifndef CATALOG_READER_TABLE_EVIDENCE_H
#define CATALOG_READER_TABLE_EVIDENCE_H

#include "catalog/reader/table/columns.h"

/* Numbers of columns that describe datasets. */
struct catalog_reader_evidence {
	size_t named;    /* recognised by their whole heading */
	size_t likely;   /* recognised by some words of their heading */
	size_t specific; /* those of `named` that describe little else, such as a licence */
};

struct catalog_reader_evidence
catalog_reader_evidence_count(const struct catalog_reader_columns *columns);

/* After the first pass: the title column of a table that lacks evidence, borrowed from columns.
 * NULL if the table is a catalogue, or has no title column. */
const struct catalog_reader_column *
catalog_reader_evidence_lacks(const struct catalog_reader_columns *columns);

/* Whether a table lacks evidence and has postal addresses. */
bool catalog_reader_evidence_lists_addresses(const struct catalog_reader_columns *columns);

/* Write the refusal of such a table, with the --map option that accepts it. */
void catalog_reader_evidence_explain(const struct catalog_reader_column *title,
				     struct catalog_reader_error *ret_error);

/* Whether a column is mapped to the title, or has a heading such as "Dataset". */
bool catalog_reader_evidence_names_datasets(const struct catalog_reader_column *column);

#endif
