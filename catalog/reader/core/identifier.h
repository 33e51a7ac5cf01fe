/* catalog/reader/core/identifier.h - chooses the local id of a listing.
 *
 * Placeholders such as "N/A" and "In Progress" are not identifiers.  Earlier releases made ids of
 * them; catalog_reader_naming_former() finds the name that such an id was made of.
 */
#ifndef CATALOG_READER_CORE_IDENTIFIER_H
#define CATALOG_READER_CORE_IDENTIFIER_H

#include "catalog/format/build/build.h"

/* Whether text stands in place of an identifier, with or without a remark: "N/A (no DOI)". */
bool catalog_reader_identifier_is_placeholder(const char *text);

/* Move the placeholders among a listing's identifiers to "original".  Returns 0, -ENOMEM. */
int catalog_reader_identifier_settle(struct catalog_reader_build *build);

/* Make the id of a settled listing: of given (the source's best name for it, or NULL), or else of
 * its most lasting name.  *ret_has_identifier is false if that is a link or the title.  Returns
 * whether there is a name. */
bool catalog_reader_identifier_find(const struct catalog_reader_build *build, const char *given,
				    char ret_id[CATALOG_ID_BYTES_MAX + 1],
				    bool *ret_has_identifier);

#endif
