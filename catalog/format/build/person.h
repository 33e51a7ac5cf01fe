/* catalog/format/build/person.h - recognises persons and the components of their names. */
#ifndef CATALOG_FORMAT_BUILD_PERSON_H
#define CATALOG_FORMAT_BUILD_PERSON_H

#include "catalog/base/value.h"

/* Marks a person in the "extra" of an agent, in DataCite's terms. */
#define CATALOG_READER_PERSON_KEY   "nameType"
#define CATALOG_READER_PERSON_VALUE "Personal"

/* The components of a name, borrowed from a node.  Each may be NULL. */
struct catalog_reader_person {
	const char *given, *particle, *family, *suffix;
	bool is_organisation; /* the node has that name type */
};

/* Return whether a node says that it is a person: by its class, its name type or a family name.
 * The node is an agent of a source or the "extra" of a stored agent, and may be NULL. */
bool catalog_reader_person_read(const struct catalog_value *node,
				struct catalog_reader_person *ret_person);

/* Copy the node of a person with a "name", "Okoro, Ada", in place of the parts that it has alone,
 * in itself or in its name.  The caller owns *ret_node.  Returns 0, -ENOENT if it is no such node,
 * -ENOMEM. */
int catalog_reader_person_join(const struct catalog_value *node, struct catalog_value **ret_node);

#endif
