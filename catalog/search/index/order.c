#include "catalog/search/index/order.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

/* Sort by the first bytes, one byte after the other from the last: for the thousands of terms of a
 * chunk a quarter of what comparing them would cost.  spare has room for as many. */
static void sort_by_first(struct catalog_index_place *places, struct catalog_index_place *spare,
			  size_t count)
{
	struct catalog_index_place *from = places, *to = spare;
	uint64_t differ = 0;

	for (size_t i = 1; i < count; i++)
		differ |= places[i].first ^ places[0].first;
	for (unsigned shift = 0; shift < 64; shift += 8) {
		struct catalog_index_place *sorted = to;
		size_t starts[256], at = 0;

		if ((differ >> shift & 0xff) == 0)
			continue;
		memset(starts, 0, sizeof starts);
		for (size_t i = 0; i < count; i++)
			starts[from[i].first >> shift & 0xff]++;
		for (size_t i = 0; i < 256; i++) {
			size_t n = starts[i];

			starts[i] = at;
			at += n;
		}
		for (size_t i = 0; i < count; i++)
			to[starts[from[i].first >> shift & 0xff]++] = from[i];
		to = from;
		from = sorted;
	}
	if (from != places)
		memcpy(places, from, count * sizeof *places);
}

int catalog_index_order_sort(struct catalog_index_place *places, size_t count,
			     int (*compare)(const void *a, const void *b, void *arg), void *arg)
{
	struct catalog_index_place *spare = reallocarray(NULL, count + 1, sizeof *spare);

	if (spare == NULL)
		return -ENOMEM;
	sort_by_first(places, spare, count);
	free(spare);
	for (size_t i = 0, next; compare != NULL && i < count;
	     i = next) { /* those that share the first bytes */
		for (next = i + 1; next < count && places[next].first == places[i].first;)
			next++;
		if (next - i > 1)
			qsort_r(places + i, next - i, sizeof *places, compare, arg);
	}
	return 0;
}
