#include "catalog/base/array.h"

#include <errno.h>
#include <stdckdint.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#define EXTRA_BYTES 256 /* saves the first few reallocations */

int catalog_array_grow(void *items, size_t *room, size_t count, size_t item_bytes)
{
	size_t new_room = 2 * *room + EXTRA_BYTES / item_bytes;
	ptrdiff_t bytes;
	void *array;

	if (new_room < count)
		new_room = count;
	if (ckd_mul(&bytes, new_room, item_bytes))
		return -ENOMEM;
	/* The caller's pointer is not a void *, so a cast would break the aliasing rules. */
	memcpy(&array, items, sizeof array);
	void *grown = realloc(array, (size_t)bytes);

	if (grown == NULL)
		return -ENOMEM;
	memcpy(items, &grown, sizeof grown);
	*room = new_room;
	return 0;
}
