/* catalog/reader/table/cell/links.h - extracts links from cells and identifies file links, also
 * within other text: "CSV: https://...", "a.zip (https://...)", "[a.csv](https://...) (12 MB)".
 */
#ifndef CATALOG_READER_TABLE_CELL_LINKS_H
#define CATALOG_READER_TABLE_CELL_LINKS_H

#include "catalog/base/value.h"

struct catalog_reader_link { /* all of it lies in the text */
	const char *name, *url, *size;
	size_t name_len, url_len, size_len; /* 0: not told */
};

/* Whether text begins as a link does. */
bool catalog_reader_links_is(const char *text);

/* Step over the next link in *text, and what is said of it.  False if there is none. */
bool catalog_reader_links_next(const char **text, struct catalog_reader_link *ret_link);

/* Whether text holds links of which it says more, and not links alone. */
bool catalog_reader_links_are_told(const char *text);

/* "Link" beside "Format": where the only link of a record is a file, and none of its files has
 * another, make it that of the file and no page.  Returns 0, -ENOMEM. */
int catalog_reader_links_find_file(struct catalog_value *record, struct catalog_value **files,
				   size_t *count);

/* Where a record has no link but for a DOI or a handle as its identifier, make its landing page of
 * that.  Returns 0, -ENOMEM. */
int catalog_reader_links_find_page(struct catalog_value *record);

#endif
