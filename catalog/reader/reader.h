/* catalog/reader/reader.h - catalogues as institutions have them, one listing at a time.
 *
 * Memory stays bounded whatever the file's length: formats that scatter a dataset over the file
 * (RDF) are gathered in a temporary directory beside it.
 */
#ifndef CATALOG_READER_READER_H
#define CATALOG_READER_READER_H

#include "catalog/reader/core/types.h"

/* Read the file at path.  Returns 0, -EBADMSG with *ret_error if the file as a whole cannot be read
 * as its format (records before the place were delivered), -EINVAL and *ret_error if
 * default_language is no language or the mapping is invalid,
 * -ENOENT etc. and *ret_error from the file system, -ENOMEM, or
 * what each returned.  If each is NULL, only add the file's data contracts to options->files. */
int catalog_reader_read(const char *path, const struct catalog_reader_options *options,
			catalog_reader_each each, void *arg,
			struct catalog_reader_error *ret_error);

/* The same of bytes in memory, borrowed for the call. */
int catalog_reader_read_bytes(struct catalog_span bytes,
			      const struct catalog_reader_options *options,
			      catalog_reader_each each, void *arg,
			      struct catalog_reader_error *ret_error);

/* "datajson", "ckan", ..., "auto" <-> format: the names in docs/reference/input-formats.md.  Returns 0, -EINVAL.
 * The name is NULL for the values after the last format. */
int catalog_reader_format_named(const char *name, enum catalog_reader_format *ret_format);
const char *catalog_reader_format_name(enum catalog_reader_format format);

#endif
