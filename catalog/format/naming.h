/* catalog/format/naming.h - derives an id for a listing whose source gives none. */
#ifndef CATALOG_FORMAT_NAMING_H
#define CATALOG_FORMAT_NAMING_H

#include "catalog/base/value.h"

#define CATALOG_READER_NAMING_MAX 5

/* Its identifier, landing page, first file's addresses and title, the most lasting first; NULL for
 * what it lacks.  They are the listing's. */
void catalog_reader_naming_list(const struct catalog_value *listing,
				const char *ret_names[CATALOG_READER_NAMING_MAX]);

#endif
