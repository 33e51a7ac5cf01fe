/* catalog/reader/readme.h - reads a dataset README that follows a university template, with
 * headings and lines such as "Title of Dataset: Lake survey".
 */
#ifndef CATALOG_READER_README_H
#define CATALOG_READER_README_H

#include <stdbool.h>

#include "catalog/reader/reader.h"
#include "catalog/reader/core/source.h"

/* Whether text, whose last line may be cut, has a line that is the title of a dataset, and others
 * that tell of it. */
bool catalog_reader_readme_is(const char *text);

/* Put a table in JSON (catalog/reader/objects.h) in the place of the README that source holds, of
 * which the first CATALOG_READER_SOURCE_BLOCK_BYTES count.  Each dataset stays on its line.
 * Returns 0; what the file system says; -ENOMEM. */
int catalog_reader_readme_open(struct catalog_reader_source *source,
			       const struct catalog_reader_options *options);

#endif
