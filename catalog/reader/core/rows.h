/* catalog/reader/core/rows.h - what one row of a table is, for the reader and its callers. */
#ifndef CATALOG_READER_CORE_ROWS_H
#define CATALOG_READER_CORE_ROWS_H

#include <stdint.h>
#include <string.h>

enum catalog_reader_row_kind {
	CATALOG_READER_ROWS_UNSTATED,
	CATALOG_READER_ROWS_DATASET,
	CATALOG_READER_ROWS_FILE,
	CATALOG_READER_ROWS_COLUMN,
	CATALOG_READER_ROWS_DATA,
};

/* The result of the row check in catalog/reader/table/whole/row_check.c. */
struct catalog_reader_row_check {
	enum catalog_reader_row_kind headings, cells; /* unstated if the rows were not checked */
	/* Why `headings` needs a confirmation: "column", "data", "title", "heading" or "repeated";
	 * otherwise NULL or "". */
	const char *doubt;
	const char *example;    /* the first title; NULL or "" if there is none */
	uint64_t count, titles; /* of the rows that were examined */
};

static inline const char *catalog_reader_row_kind_name(enum catalog_reader_row_kind kind)
{
	return (const char *[]){"", "dataset", "file", "column", "data"}[kind];
}

/* An unknown name gives CATALOG_READER_ROWS_UNSTATED. */
static inline enum catalog_reader_row_kind catalog_reader_row_kind_named(const char *name)
{
	enum catalog_reader_row_kind kind = CATALOG_READER_ROWS_DATA;

	while (kind > 0 && strcmp(catalog_reader_row_kind_name(kind), name) != 0)
		kind--;
	return kind;
}

/* Explain a doubt in English.  Any other text gives the explanation of "data". */
static inline const char *catalog_reader_row_doubt_text(const char *doubt)
{
	return strcmp(doubt, "column") == 0    ? "the rows seem to describe the columns of a table"
	       : strcmp(doubt, "title") == 0   ? "no column seems to contain the titles (see --map)"
	       : strcmp(doubt, "heading") == 0 ? "some titles are headings or hints of a form"
	       : strcmp(doubt, "repeated") == 0
		       ? "most rows repeat the title of another row"
		       : "the rows seem to be data, not a list of datasets";
}

#endif
