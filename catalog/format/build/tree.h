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

/* Move all that stands at a path, with this separator between its names, to the end of list; what
 * is empty then goes.  Returns 0, -ENOMEM. */
int catalog_reader_tree_gather(struct catalog_value *tree, const char *path, char separator,
			       struct catalog_value *list);

/* Take what stands at path out of tree; the caller owns it.  NULL if there is nothing, a list if
 * there are several. */
struct catalog_value *catalog_reader_tree_take(struct catalog_reader_build *build,
					       struct catalog_value *tree, const char *path);

/* Fill the listing by rows whose "from" is a path.  What a row's field cannot place goes to
 * "extra", under the last part of the path. */
void catalog_reader_tree_build(struct catalog_reader_build *build,
			       const struct catalog_reader_build_row *rows, size_t count,
			       struct catalog_value *tree);

struct catalog_reader_tree_move {
	const char *from; /* a path */
	const char *to;   /* a key; what is there already stays, and from with it */
};

/* A new map of what moves take out of tree; the caller owns it.  NULL after an error. */
struct catalog_value *catalog_reader_tree_node(struct catalog_reader_build *build,
					       const struct catalog_reader_tree_move *moves,
					       size_t count, struct catalog_value *tree);

/* The same of a name with attributes (<producer abbr="NSO">Statistics</producer>): its text and
 * language are "name", what no move takes is "extra".  Text alone is copied.  The caller owns it;
 * NULL after an error. */
struct catalog_value *catalog_reader_tree_named(struct catalog_reader_build *build,
						const struct catalog_value *value,
						const struct catalog_reader_tree_move *moves,
						size_t count);

/* Keep a copy of value (NULL: nothing) under key of the member "extra" of into, beside what is
 * there. Empty lists and maps are left out. */
void catalog_reader_tree_keep(struct catalog_reader_build *build, struct catalog_value *into,
			      const char *key, const struct catalog_value *value);

/* Keep each member of a map so. */
void catalog_reader_tree_keep_all(struct catalog_reader_build *build, struct catalog_value *into,
				  const struct catalog_value *map);

/* A catalog_reader_build_field: as catalog_reader_field_text, but several texts in one language are
 * paragraphs of one. */
void catalog_reader_tree_paragraphs(struct catalog_reader_build *build,
				    const struct catalog_reader_build_target *target,
				    const struct catalog_value *value);

/* Another: each member of the maps in value is kept under "extra". */
void catalog_reader_tree_rest(struct catalog_reader_build *build,
			      const struct catalog_reader_build_target *target,
			      const struct catalog_value *value);

/* Another: as catalog_reader_field_languages, but a code of ISO 639-2 ("ger"), which these formats
 * want, is no repair. */
void catalog_reader_tree_languages(struct catalog_reader_build *build,
				   const struct catalog_reader_build_target *target,
				   const struct catalog_value *value);

/* Set key of map to value (taken; NULL: it stays as it is). */
void catalog_reader_tree_set(struct catalog_reader_build *build, struct catalog_value *map,
			     const char *key, struct catalog_value *value);

#endif
