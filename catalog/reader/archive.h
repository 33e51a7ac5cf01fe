/* catalog/reader/archive.h - unpacks a compressed or archived catalogue.
 *
 * Limits   the same as for a part of a workbook (catalog/reader/workbook/zip.h).
 */
#ifndef CATALOG_READER_ARCHIVE_H
#define CATALOG_READER_ARCHIVE_H

#include "catalog/reader/core/source.h"
#include "catalog/reader/workbook/zip.h"

/* Unpack source if it is compressed (gzip, bzip2, xz, zstd) or an archive (ZIP, tar) with a single
 * file or one that describes the others.  source then reads an unnamed copy in temporary_dir, as in
 * catalog_reader_temporary_open().  Workbooks, although ZIP files, are left unchanged.  Returns 0;
 * -EBADMSG and *ret_error if it is damaged, encrypted, over the limit, or an archive of several
 * files; -EIO, -ENOMEM, or a file system error. */
int catalog_reader_archive_open(struct catalog_reader_source *source, const char *temporary_dir,
				struct catalog_reader_error *ret_error);

/* Call each with every member of a ZIP or tar file, or with the content of a compressed file, whose
 * name is "".  Any other file has no members.  Returns 0; -EBADMSG if it is damaged, encrypted, or
 * a 7-Zip or RAR archive; -E2BIG, an error of the temporary file, or each's result other than 0. */
int catalog_reader_archive_each(struct catalog_reader_zip archive, catalog_reader_zip_member each,
				void *arg);

#endif
