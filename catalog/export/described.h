/* catalog/export/described.h - tracks the shared resources that an export has already described, so
 * that each is written once.
 *
 * Memory   at most 512 KiB. When that is full, further resources are described at every use.
 */
#ifndef CATALOG_EXPORT_DESCRIBED_H
#define CATALOG_EXPORT_DESCRIBED_H

#include <stdint.h>

#include "catalog/base/value.h"

struct catalog_export_described {
	uint64_t *marks; /* of nodes; 0: free */
	size_t count;
};

/* Leave of each named node in graph that was there before, word for word, its name alone.  Returns
 * 0, -ENOMEM. */
int catalog_export_described_prune(struct catalog_export_described *said,
				   struct catalog_value *graph);
void catalog_export_described_close(struct catalog_export_described *said);

#endif
