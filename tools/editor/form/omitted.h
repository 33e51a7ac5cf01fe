/* tools/editor/form/omitted.h - carries left-out columns from one version of a file to the next.
 *
 * A steward leaves "buyer" out of region,buyer,tonnes.  The published file is region,tonnes, and
 * its distribution records the position 1, but not the name, which may be private.  Next month's
 * export has the column again.  Its other headings are the old ones, so position 1 is left out.
 *
 * If the columns have changed, only those whose headings were published are kept.  So "buyer" stays
 * out wherever it moves, and a new column is left out until someone keeps it.  If a file shares no
 * heading with one that had no private column, the steward confirms its headings instead (grid.h).
 *
 * The arguments are distributions of a working copy.  Pure functions, which return 0 or -ENOMEM.
 */
#ifndef TOOLS_EDITOR_FORM_OMITTED_H
#define TOOLS_EDITOR_FORM_OMITTED_H

#include "catalog/base/value.h"

/* Whether columns are left out of a file, or were removed from it.  file may be NULL. */
bool editor_form_omitted_any(const struct catalog_value *file);

/* Leave the columns out of a new upload that the file which it replaces did not publish. */
int editor_form_omitted_again(struct catalog_value *file, const struct catalog_value *old);

/* The same for another reading of the same bytes. */
int editor_form_omitted_reread(struct catalog_value *file, const struct catalog_value *old);

/* Add the positions of a file's left-out columns to those that were removed earlier. */
int editor_form_omitted_record(struct catalog_value *file);

/* Give the copy of a file without those columns the types and descriptions of the others. */
int editor_form_omitted_describe(struct catalog_value *copy, const struct catalog_value *file);

#endif
