/* catalog/format/spool/duplicates.h - detects strings that occur more than once.
 *
 * Memory   8 bytes per string, in a table that is at least a quarter empty. Strings whose hashes
 *          share 63 bits count as equal.
 */
#ifndef CATALOG_FORMAT_SPOOL_DUPLICATES_H
#define CATALOG_FORMAT_SPOOL_DUPLICATES_H

#include <stddef.h>
#include <stdint.h>

/* {0} is the beginning. */
struct catalog_reader_duplicates {
	uint64_t *slots; /* hashes; the lowest bit says "more than once" */
	size_t count, room;
};

/* Returns 0, -ENOMEM. */
int catalog_reader_duplicates_add(struct catalog_reader_duplicates *twice, const char *text);

/* Whether text was added more than once. */
bool catalog_reader_duplicates_has(const struct catalog_reader_duplicates *twice, const char *text);

/* Whether text was added at all. */
bool catalog_reader_duplicates_has_any(const struct catalog_reader_duplicates *twice,
				       const char *text);

void catalog_reader_duplicates_close(struct catalog_reader_duplicates *twice);

#endif
