/* catalog/reader/json/terms.h - puts a record into the terms of data.json by a table of paths, the
 * `fields` of a mapping.  Members that no row names go to "extra".
 *
 * A table is a list of [PATH, PROPERTY], [PATH, PROPERTY, CONVERTER] and {"drop": [PATH, ...]}.
 *
 * PATH       names separated by dots; a list on the way is followed in each element.  "" is the
 *            value itself, if that is no map.
 * PROPERTY   a name of data.json, or one in a part of the record: "publisher.name".  If data.json
 *            has several values of it, each row adds to them; otherwise the first row applies.
 * CONVERTER  a name, or a table for a part that has members.
 */
#ifndef CATALOG_READER_JSON_TERMS_H
#define CATALOG_READER_JSON_TERMS_H

#include "catalog/base/value.h"

/* The named converters. */
struct catalog_reader_terms {
	bool (*exists)(void *arg, const char *name);
	/* The caller owns *ret_value; null stands for no value.  Non-zero stops and is returned. */
	int (*convert)(void *arg, const char *name, const struct catalog_value *value,
		       struct catalog_value **ret_value);
	void *arg;
};

/* What is wrong with a table, and in *ret_entry (borrowed) where; NULL if it is valid. */
const char *catalog_reader_terms_check(const struct catalog_reader_terms *terms,
				       const struct catalog_value *table,
				       const struct catalog_value **ret_entry);

/* Make a node of data.json with a valid table; the mapped members are removed from source.  The
 * caller owns *ret_node.  Returns 0, -ENOMEM, or what a converter returned. */
int catalog_reader_terms_map(const struct catalog_reader_terms *terms,
			     const struct catalog_value *table, struct catalog_value *source,
			     struct catalog_value **ret_node);

/* The value at a path, borrowed; in lists, in the first element.  NULL if there is none. */
const struct catalog_value *catalog_reader_terms_get(const struct catalog_value *record,
						     const char *path);

#endif
