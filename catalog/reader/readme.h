/* catalog/reader/readme.h - reads a dataset README that follows a university template, with
 * headings and lines such as "Title of Dataset: Lake survey".
 */
#ifndef CATALOG_READER_README_H
#define CATALOG_READER_README_H

#include "catalog/reader/reader.h"
#include "catalog/reader/core/source.h"

/* Test whether text, whose last line may be truncated, has a dataset title line and other metadata
 * lines. */
bool catalog_reader_readme_is(const char *text);

/* Replace the README in source with a JSON table (catalog/reader/objects.h), using only its first
 * CATALOG_READER_SOURCE_BLOCK_BYTES.  Each dataset keeps its line number.  Returns 0; a file system
 * error; -ENOMEM. */
int catalog_reader_readme_open(struct catalog_reader_source *source,
			       const struct catalog_reader_options *options);

#endif
