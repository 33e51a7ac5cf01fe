/* catalog/format/spool/input.h - opens an input file so that it can be read more than once. */
#ifndef CATALOG_FORMAT_SPOOL_INPUT_H
#define CATALOG_FORMAT_SPOOL_INPUT_H

#include <stdio.h>

/* Open the regular file at path.  For "-", copy standard input into a file of
 * catalog_reader_temporary_open().  The caller closes *ret_file.  Returns 0, -EISDIR, -ESPIPE for
 * any other kind of file, or the file system's error. */
int catalog_reader_input_open(const char *path, const char *temporary_dir, FILE **ret_file);

/* The message for such an error. */
const char *catalog_reader_input_explain(int r);

#endif
