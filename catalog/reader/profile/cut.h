/* catalog/reader/profile/cut.h - removes columns from a CSV file.
 *
 * Without its second column, `port;buyer;"tonnes"` becomes `port;"tonnes"`.  The cells are those of
 * the profile (split.h), and the remaining ones keep their bytes, so the encoding, the quoting and
 * the line ends stay.  A title above the header stays whole.  If the profile would misread the
 * result, as it would a single column of "1,5", the result is UTF-8 with every cell quoted.
 *
 * Invariants: every row keeps its number.  No result is given if the columns of a row are in doubt,
 * because an unquoted delimiter could move a private cell into a column that stays.  So could a
 * second table, which shows itself by moved headings, or by a shorter row after an empty one.
 *
 * Memory   up to eight times the size of the file.
 */
#ifndef CATALOG_READER_PROFILE_CUT_H
#define CATALOG_READER_PROFILE_CUT_H

#include "catalog/base/buffer.h"
#include "catalog/reader/profile/result.h"

/* Write the file without the columns to an empty buffer.  Returns 0; -EBADMSG if the file is not
 * the table that cut describes, or if no table would remain; -EDOM if the columns of *ret_row are
 * in doubt; -ENOMEM, -EIO. */
int catalog_reader_cut_columns(struct catalog_span file,
			       const struct catalog_reader_result_cut *cut,
			       struct catalog_buffer *out, uint64_t *ret_row);

#endif
