/* tools/harvest/idset.h - a set of strings, such as the identifiers of the records read so far.
 *
 * Memory   at most 22 bytes for each string; only hashes are stored.
 * Threads  none: one caller at a time.
 */
#ifndef TOOLS_HARVEST_IDSET_H
#define TOOLS_HARVEST_IDSET_H

#include "catalog/format/spool/duplicates.h"

/* {0} is the empty set. */
struct tools_idset {
	struct catalog_reader_duplicates table;
};

/* Free the set's memory and leave it empty. */
void tools_idset_close(struct tools_idset *set);

/* Returns 0, also if id was in the set, or -ENOMEM. */
int tools_idset_add(struct tools_idset *set, const char *id);

bool tools_idset_has(const struct tools_idset *set, const char *id);

#endif
