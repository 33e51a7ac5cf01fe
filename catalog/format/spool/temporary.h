/* catalog/format/spool/temporary.h - unnamed temporary files. */
#ifndef CATALOG_FORMAT_SPOOL_TEMPORARY_H
#define CATALOG_FORMAT_SPOOL_TEMPORARY_H

#include <stdio.h>

/* Make an unnamed file, gone when closed, in temporary_dir (NULL: $TMPDIR, else /tmp).
 * Returns 0, or what the file system says. */
int catalog_reader_temporary_open(const char *temporary_dir, FILE **ret_file);

#endif
