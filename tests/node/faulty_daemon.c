/* The linker inserts these faults into a copy of fedcatd, for tests/editor/operate/test_crashes.py.
 * The export of a listing fails in the way that its id names. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/export/export.h"

int __real_catalog_export_listing(struct catalog_export *file,
				  const struct catalog_export_item *item,
				  struct catalog_buffer *buffer);
int __wrap_catalog_export_listing(struct catalog_export *file,
				  const struct catalog_export_item *item,
				  struct catalog_buffer *buffer);

static int overflow_stack(const volatile char *outer)
{
	volatile char frame[512] = {*outer};

	return *outer == 0 ? 0 : overflow_stack(frame) + frame[1];
}

int __wrap_catalog_export_listing(struct catalog_export *file,
				  const struct catalog_export_item *item,
				  struct catalog_buffer *buffer)
{
	if (strcmp(item->id, "aborts") == 0)
		abort();
	if (strcmp(item->id, "recurses") == 0)
		return overflow_stack("1");
	return strcmp(item->id, "fails") == 0 ? -E2BIG
					      : __real_catalog_export_listing(file, item, buffer);
}
