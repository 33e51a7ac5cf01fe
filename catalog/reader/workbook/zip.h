/* catalog/reader/workbook/zip.h - reads the members of a ZIP file, and the XML in them, for
 * workbooks.
 *
 * Limits   a member larger than CATALOG_READER_ZIP_FREE_BYTES is rejected as a decompression bomb
 *          if it exceeds CATALOG_READER_ZIP_GROWTH_MAX times the size of the file. A DOCTYPE is
 *          rejected; no workbook has one.
 * Memory   about 200 KB while a member is read, whatever its size.
 * Threads  none: one caller at a time.
 */
#ifndef CATALOG_READER_WORKBOOK_ZIP_H
#define CATALOG_READER_WORKBOOK_ZIP_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "catalog/reader/core/types.h"
#include "catalog/reader/core/source.h"

#define CATALOG_READER_ZIP_FREE_BYTES ((uint64_t)64 * 1024 * 1024)
#define CATALOG_READER_ZIP_GROWTH_MAX 200

struct catalog_reader_zip {
	FILE *file; /* borrowed */
	uint64_t file_bytes;
};

/* A start tag, without namespace prefixes. */
struct catalog_reader_zip_element {
	const char *name;
	const unsigned char **attributes; /* for catalog_reader_zip_attribute() */
	int attribute_count;
};

/* Callbacks for an XML part, in document order.  Non-zero stops reading and is returned. */
struct catalog_reader_zip_told {
	int (*begin)(void *arg, const struct catalog_reader_zip_element *element);
	int (*text)(void *arg, const char *text, size_t len); /* a fragment; may be NULL */
	int (*end)(void *arg, const char *name);              /* may be NULL */
	void *arg;
};

/* Test whether file has a ZIP signature.  Rewinds file. */
bool catalog_reader_zip_is(FILE *file);

/* Return the limit on the file's decompressed size. */
uint64_t catalog_reader_zip_bytes_max(const struct catalog_reader_zip *zip);

/* Call each with the names of all parts; non-zero stops and is returned.  Returns 0, -EBADMSG and
 * *ret_error if the file is damaged, -ENOMEM. */
int catalog_reader_zip_list(struct catalog_reader_zip *zip,
			    int (*each)(void *arg, const char *name), void *arg,
			    struct catalog_reader_error *ret_error);

/* Verify the checksums of all parts.  Reading a part reports a wrong checksum only after its
 * content was delivered.  Returns 0, -EBADMSG and *ret_error if a part is damaged or encrypted or
 * the parts are over the limit, -ENOMEM. */
int catalog_reader_zip_verify(struct catalog_reader_zip *zip,
			      struct catalog_reader_error *ret_error);

/* Receives a member of an archive, as a borrowed temporary file. */
typedef int (*catalog_reader_zip_member)(void *arg, const char *name,
					 struct catalog_reader_zip copy);

/* Call each with a copy of every part.  Returns as
 * catalog_reader_zip_verify(), an error of the temporary file, or each's result other than 0. */
int catalog_reader_zip_copy_each(struct catalog_reader_zip *zip, catalog_reader_zip_member each,
				 void *arg, struct catalog_reader_error *ret_error);

/* Parse the XML part with this name, ignoring case.  Returns 0, -ENOENT if it is missing, -EBADMSG
 * and *ret_error if it is damaged, encrypted, not XML or over a limit, -ENOMEM, or a callback's
 * result. */
int catalog_reader_zip_read(struct catalog_reader_zip *zip, const char *name,
			    const struct catalog_reader_zip_told *told,
			    struct catalog_reader_error *ret_error);

/* Parse source as plain XML, outside a ZIP file.  Returns as above, or -EIO. */
int catalog_reader_zip_read_plain(struct catalog_reader_source *source,
				  const struct catalog_reader_zip_told *told,
				  struct catalog_reader_error *ret_error);

/* Copy an attribute, truncated to room.  Returns whether it exists; if not, ret_text is "". */
bool catalog_reader_zip_attribute(const struct catalog_reader_zip_element *element,
				  const char *name, char *ret_text, size_t room);

/* Return an integer attribute, or `missing` if it is absent. */
uint64_t catalog_reader_zip_number(const struct catalog_reader_zip_element *element,
				   const char *name, uint64_t missing);

#endif
