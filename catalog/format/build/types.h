/* catalog/format/build/types.h - the function that imports each type of the property table. */
#ifndef CATALOG_FORMAT_BUILD_TYPES_H
#define CATALOG_FORMAT_BUILD_TYPES_H

#include "catalog/format/build/build.h"

/* The field for a stored property of a dataset or a distribution.  Distributions themselves have
 * none: each format supplies its own. */
catalog_reader_build_field catalog_reader_types_field(enum catalog_property_type class,
						      const struct catalog_property *property);

#endif
