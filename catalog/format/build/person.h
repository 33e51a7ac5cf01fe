/* catalog/format/build/person.h - builds a person's name from its components. */
#ifndef CATALOG_FORMAT_BUILD_PERSON_H
#define CATALOG_FORMAT_BUILD_PERSON_H

#include "catalog/base/value.h"

/* Copy the node of a person with a "name", "Okoro, Ada", in place of the parts that it has alone,
 * in itself or in its name.  The caller owns *ret_node.  Returns 0, -ENOENT if it is no such node,
 * -ENOMEM. */
int catalog_reader_person_join(const struct catalog_value *node, struct catalog_value **ret_node);

#endif
