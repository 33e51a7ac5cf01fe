/* catalog/reader/magic.h - recognises binary files by their magic bytes and suggests a format to
 * use instead.
 */
#ifndef CATALOG_READER_MAGIC_H
#define CATALOG_READER_MAGIC_H

#include <stdio.h>

#include "catalog/reader/reader.h"

/* Test whether file has a known binary format, which *ret_error then names.  Rewinds file. */
bool catalog_reader_magic_is(FILE *file, struct catalog_reader_error *ret_error);

#endif
