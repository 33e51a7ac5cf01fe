/* catalog/reader/table/cell/links.h - extracts links from cells and identifies file links, also
 * within other text: "CSV: https://...", "a.zip (https://...)", "[a.csv](https://...) (12 MB)".
 */
#ifndef CATALOG_READER_TABLE_CELL_LINKS_H
#define CATALOG_READER_TABLE_CELL_LINKS_H

#include "catalog/base/value.h"

struct catalog_reader_link { /* points into the parsed text */
	const char *name, *url, *size;
	size_t name_len, url_len, size_len; /* 0: not given */
};

/* Test whether text starts with a link. */
bool catalog_reader_links_is(const char *text);

/* Parse the next link in *text with its label and size, and advance.  Returns false at the end. */
bool catalog_reader_links_next(const char **text, struct catalog_reader_link *ret_link);

/* Test whether text has annotated links, as opposed to bare URLs. */
bool catalog_reader_links_are_told(const char *text);

/* Test whether text is a link with the extension of a data file. */
bool catalog_reader_links_is_file(const char *text);

/* Treat a record's only link as a file URL instead of a page if it points to a file and no file has
 * another link ("Link" next to "Format").  Returns 0, -ENOMEM. */
int catalog_reader_links_find_file(struct catalog_value *record, struct catalog_value **files,
				   size_t *count);

/* Derive the landing page from a DOI or handle under key, if the record has no other link.  Returns
 * 0, -ENOMEM. */
int catalog_reader_links_find_page(struct catalog_value *record, const char *key);

#endif
