/* catalog/reader/table/rules.h - the layout heuristics for tables, as named rules in the order in
 * which they are tried.  `fedcat publish --explain` reports those that fired. */
#ifndef CATALOG_READER_TABLE_RULES_H
#define CATALOG_READER_TABLE_RULES_H

#include "catalog/reader/table/columns.h"

enum catalog_reader_rule {
	CATALOG_READER_RULE_NONE,
	/* Table position. */
	CATALOG_READER_RULE_SIDE_BY_SIDE,
	CATALOG_READER_RULE_TRANSPOSED,
	CATALOG_READER_RULE_ROWS_ABOVE_HEADER,
	CATALOG_READER_RULE_TWO_ROW_HEADER,
	CATALOG_READER_RULE_TABLE_BELOW,
	/* Column names. */
	CATALOG_READER_RULE_TITLE_BY_SUBJECT,
	CATALOG_READER_RULE_DATE_IS_ISSUED,
	CATALOG_READER_RULE_COLUMN_BY_WORDS,
	CATALOG_READER_RULE_TITLE_BY_NAME,
	CATALOG_READER_RULE_TITLE_BY_POSITION,
	CATALOG_READER_RULE_RESOURCE_TITLE,
	CATALOG_READER_RULE_TITLE_BY_FALLBACK,
	/* Column contents. */
	CATALOG_READER_RULE_DOCUMENT_TEXT,
	CATALOG_READER_RULE_LINKS_BY_CONTENT,
	CATALOG_READER_RULE_DATA_TABLE,
	/* Row types. */
	CATALOG_READER_RULE_NOTE_BESIDE,
	CATALOG_READER_RULE_CONTINUATION,
	CATALOG_READER_RULE_TOTAL,
	CATALOG_READER_RULE_LITERATURE,
	CATALOG_READER_RULE_FOLDER,
	CATALOG_READER_RULE_HEADING_OR_NOTE,
	CATALOG_READER_RULE_REPEATED_HEADER,
	CATALOG_READER_RULE_HINT,
	/* Grouping and withholding of datasets. */
	CATALOG_READER_RULE_GROUPED,
	CATALOG_READER_RULE_SHARED_LINK,
	CATALOG_READER_RULE_STRUCK_OUT,
	CATALOG_READER_RULE_MARKED_PRIVATE,
	CATALOG_READER_RULE_PRIVATE_SECTION,
	CATALOG_READER_RULE_PRIVATE_FILE,
	CATALOG_READER_RULE_PRIVATE_FIELD,
	CATALOG_READER_RULE_COUNT,
};

struct table;

/* Apply the rules for column names.  Those that fire are recorded in columns->rules. */
void catalog_reader_rules_names(struct catalog_reader_columns *columns);

/* After the first pass: the next rule for whole columns that fires after `previous`, which is
 * CATALOG_READER_RULE_NONE at the start; that is also returned at the end. */
enum catalog_reader_rule catalog_reader_rules_next(struct table *table,
						   enum catalog_reader_rule previous);

/* The first rule by which a row is not a dataset; CATALOG_READER_RULE_NONE if it is one. */
enum catalog_reader_rule catalog_reader_rules_skip(struct table *table,
						   const struct catalog_reader_row *row);

/* Record a rule that depends on the dataset being assembled, which the caller has evaluated.  text
 * is quoted in the report; NULL: the row's first cell. */
void catalog_reader_rules_record(struct table *table, enum catalog_reader_rule rule,
				 const struct catalog_reader_row *row, const char *text);

/* Report the rows that were left out, and with options->explains every rule that fired. */
void catalog_reader_rules_report(const struct table *table);

#endif
