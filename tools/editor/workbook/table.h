/* tools/editor/workbook/table.h - collects the marker, header and rows of an uploaded workbook.
 *
 * Rows wait in temporary files, because a duplicated id is known only after the last one.
 *
 * Threads  one caller at a time.
 */
#ifndef TOOLS_EDITOR_WORKBOOK_TABLE_H
#define TOOLS_EDITOR_WORKBOOK_TABLE_H

#include "catalog/format/spool/spool.h"
#include "catalog/model/id.h"
#include "node/reader/cells.h"
#include "tools/editor/workbook/columns.h"

struct editor_workbook_table {
	/* Set by the caller, and borrowed. */
	const char *federation, *member, *temporary_dir;
	struct node_error *error;

	/* Results. */
	bool is_ours;                  /* the marker was found */
	struct catalog_value *ignored; /* a list of the headings without a key */
	const char *refusal;           /* NODE_WORDS(); with the result -EBADMSG */
	struct catalog_value *choices; /* as in cell.h */
	struct editor_workbook_columns columns;
	const char *salt; /* "" in a workbook of 0.10.0 or earlier */
	int64_t newest;   /* the highest version at the download; negative: there was none */
	uint64_t count;   /* of rows that are not empty */

	/* Private. */
	struct catalog_value *marker;
	struct catalog_reader_spool *spool;
	struct catalog_buffer record;
	uint64_t sheets, sheet_rows;
	bool is_in_table;
};

struct editor_workbook_table_row {
	uint64_t number;                   /* in the sheet */
	char id[CATALOG_ID_BYTES_MAX + 1]; /* "": none */
	struct catalog_value *cells;       /* a list of strings; empty if the row is unreadable */
};

/* Prepare a table whose other members are zero.  Pass *ret_handler to node_reader_cells_read(),
 * which then also returns -ENOENT if the marker is not ours, and -EBADMSG with `refusal` and
 * `error`. Returns 0, -ENOMEM.  Close the table in any case. */
int editor_workbook_table_init(struct editor_workbook_table *table,
			       struct node_reader_cells_handler *ret_handler);
void editor_workbook_table_close(struct editor_workbook_table *table);

/* Call it after the last sheet.  Returns 0, -EBADMSG as above, -ENOSPC, -EIO, -ENOMEM. */
int editor_workbook_table_finish(struct editor_workbook_table *table);

/* Row i < count.  The caller frees ret_row->cells.  Returns 0, -EIO, -ENOMEM. */
int editor_workbook_table_get(struct editor_workbook_table *table, uint64_t i,
			      struct editor_workbook_table_row *ret_row);

/* Whether no row, one row or several rows have an id.  Returns 0, 1, 2, -EIO, -ENOMEM. */
int editor_workbook_table_uses(struct editor_workbook_table *table, const char *id);

/* Read a version, which a spreadsheet may have formatted as "1,234.00"; the reader has removed the
 * commas.  Returns 0, -ENOENT if text is blank, -EBADMSG. */
int editor_workbook_table_version(const char *text, int64_t *ret_entry);

#endif
