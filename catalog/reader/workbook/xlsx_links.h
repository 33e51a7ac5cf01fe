/* catalog/reader/workbook/xlsx_links.h - reads the relationships of an .xlsx part, which locate
 * other parts and external links.
 */
#ifndef CATALOG_READER_WORKBOOK_XLSX_LINKS_H
#define CATALOG_READER_WORKBOOK_XLSX_LINKS_H

#include "catalog/format/spool/spool.h"
#include "catalog/reader/workbook/zip.h"

#define CATALOG_READER_XLSX_LINKS_PART_BYTES 200

/* The relationships of a part: the target for each id, and the paths of the parts that occur only
 * once. */
struct catalog_reader_xlsx_links {
	struct catalog_reader_spool *targets; /* full paths in the ZIP file; URLs unchanged */
	char comments[CATALOG_READER_XLSX_LINKS_PART_BYTES];
	char document[CATALOG_READER_XLSX_LINKS_PART_BYTES];
	char strings[CATALOG_READER_XLSX_LINKS_PART_BYTES],
		styles[CATALOG_READER_XLSX_LINKS_PART_BYTES];
};

/* Read the relationships of part ("" for the package).  Close *ret_links with
 * catalog_reader_xlsx_links_close() even on failure.  Returns 0 (also if there are none), an error
 * of catalog_reader_zip_read(), -EIO, -ENOSPC. */
int catalog_reader_xlsx_links_read(struct catalog_reader_zip *zip, const char *part,
				   const char *temporary_dir,
				   struct catalog_reader_xlsx_links *ret_links,
				   struct catalog_reader_error *ret_error);
void catalog_reader_xlsx_links_close(struct catalog_reader_xlsx_links *links);

/* Look up the target of an id, valid until the next call.  Returns 0, -ENOENT, -EIO, -ENOMEM. */
int catalog_reader_xlsx_links_find(struct catalog_reader_xlsx_links *links, const char *id,
				   struct catalog_span *ret_target);

#endif
