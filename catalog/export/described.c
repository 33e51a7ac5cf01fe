#include "catalog/export/described.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/hash.h"
#include "catalog/format/dcat.h"

#define ROOM        65536u /* marks, a power of two; three quarters are used */
#define USUAL_BYTES 1024   /* of an encoded node */

/* Whether mark is new; it is kept if there is room. */
static bool add(struct catalog_export_described *said, uint64_t mark)
{
	size_t at = mark & (ROOM - 1);

	for (; said->marks[at] != 0; at = (at + 1) & (ROOM - 1))
		if (said->marks[at] == mark)
			return false;
	if (said->count < ROOM / 4 * 3) {
		said->marks[at] = mark;
		said->count++;
	}
	return true;
}

static int mark_of(const struct catalog_value *node, uint64_t *ret_mark)
{
	struct catalog_buffer bytes = {0};
	struct catalog_hash hash;
	int r = catalog_buffer_reserve(&bytes, USUAL_BYTES);

	if (r == 0)
		r = catalog_value_encode(node, &bytes);
	if (r == 0) {
		catalog_hash_of(bytes.bytes, bytes.len, &hash);
		memcpy(ret_mark, hash.bytes, sizeof *ret_mark);
		*ret_mark |= 1; /* none is 0 */
	}
	catalog_buffer_close(&bytes);
	return r;
}

static int prune(struct catalog_export_described *said, struct catalog_value *value)
{
	bool is_named = catalog_value_get(value, "@id") != NULL && catalog_value_count(value) > 1;
	uint64_t mark = 0;
	int r = 0;

	if (is_named)
		r = mark_of(value, &mark);
	if (r == 0 && is_named && !add(said, mark))
		catalog_reader_dcat_point_to(value);
	for (size_t i = 0; i < catalog_value_count(value) && r == 0; i++)
		/* The tree is the caller's to change. */
		r = prune(said,
			  (struct catalog_value *)(uintptr_t)catalog_value_at(value, i, NULL));
	return r;
}

int catalog_export_described_prune(struct catalog_export_described *said,
				   struct catalog_value *graph)
{
	if (said->marks == NULL)
		said->marks = calloc(ROOM, sizeof *said->marks);
	return said->marks == NULL ? -ENOMEM : prune(said, graph);
}

void catalog_export_described_close(struct catalog_export_described *said)
{
	free(said->marks);
	*said = (struct catalog_export_described){0};
}
