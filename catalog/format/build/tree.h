/* catalog/format/build/tree.h - maps a nested record, such as one parsed from XML, to properties by
 * path, and keeps the unmapped remainder.
 *
 * The path "a/b/c" selects member c of member b of member a. A list on the path is followed in each
 * element.
 *
 * Errors   sticky in build, as in catalog/format/build/build.h.
 */
#ifndef CATALOG_FORMAT_BUILD_TREE_H
#define CATALOG_FORMAT_BUILD_TREE_H

#include "catalog/format/build/build.h"

/* Move all values at path, whose components are delimited by separator, to the end of list, and
 * remove containers that become empty.  Returns 0, -ENOMEM. */
int catalog_reader_tree_gather(struct catalog_value *tree, const char *path, char separator,
			       struct catalog_value *list);

/* Remove and return the value at path; the caller owns it.  Returns NULL for no match and a list
 * for several. */
struct catalog_value *catalog_reader_tree_take(struct catalog_reader_build *build,
					       struct catalog_value *tree, const char *path);

/* Fill the listing from rows whose "from" is a path.  Values that a row's field cannot map go to
 * "extra", under the last component of the path. */
void catalog_reader_tree_build(struct catalog_reader_build *build,
			       const struct catalog_reader_build_row *rows, size_t count,
			       struct catalog_value *tree);

struct catalog_reader_tree_move {
	const char *from; /* a path */
	const char *to;   /* a key; if it is already set, nothing is moved */
};

/* Apply moves from tree into a new map, which the caller owns.  Returns NULL on error. */
struct catalog_value *catalog_reader_tree_node(struct catalog_reader_build *build,
					       const struct catalog_reader_tree_move *moves,
					       size_t count, struct catalog_value *tree);

/* Do the same for a name with attributes (<producer abbr="NSO">Statistics</producer>): its text and
 * language become "name", and unmapped members "extra".  A plain string is copied.  The caller owns
 * the result, which is NULL on error. */
struct catalog_value *catalog_reader_tree_named(struct catalog_reader_build *build,
						const struct catalog_value *value,
						const struct catalog_reader_tree_move *moves,
						size_t count);

/* Add a copy of value (may be NULL) under key in the "extra" of into, preserving existing values.
 * Empty lists and maps are skipped. */
void catalog_reader_tree_keep(struct catalog_reader_build *build, struct catalog_value *into,
			      const char *key, const struct catalog_value *value);

/* Do the same for each member of a map. */
void catalog_reader_tree_keep_all(struct catalog_reader_build *build, struct catalog_value *into,
				  const struct catalog_value *map);

/* Fill a field like catalog_reader_field_text, but join texts in the same language as paragraphs.
 * This and the next two functions are catalog_reader_build_field callbacks. */
void catalog_reader_tree_paragraphs(struct catalog_reader_build *build,
				    const struct catalog_reader_build_target *target,
				    const struct catalog_value *value);

/* Store each member of the maps in value under "extra". */
void catalog_reader_tree_rest(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      const struct catalog_value *value);

/* Fill a field like catalog_reader_field_languages, but do not report ISO 639-2 codes ("ger"),
 * which these formats require, as repairs. */
void catalog_reader_tree_languages(struct catalog_reader_build *build,
				   const struct catalog_reader_build_target *target,
				   const struct catalog_value *value);

/* Test whether the member key of map is this text, or a list that contains it. */
bool catalog_reader_tree_has(const struct catalog_value *map, const char *key, const char *text);

/* Return "west,south,east,north" from these members of map; NULL if one is missing. */
struct catalog_value *catalog_reader_tree_box(struct catalog_reader_build *build,
					      const struct catalog_value *map,
					      const char *const sides[4]);

/* Set key in map, taking ownership of value.  Does nothing if value is NULL. */
void catalog_reader_tree_set(struct catalog_reader_build *build, struct catalog_value *map,
			     const char *key, struct catalog_value *value);

#endif
