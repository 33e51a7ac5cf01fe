/* catalog/ledger/charter/ignored.c - finds the changes of a charter that had no effect. */
#include <stdlib.h>

#include "catalog/ledger/charter/rules.h"

const struct catalog_charter_ignored *catalog_charter_ignored(const struct catalog_charter *charter,
							      size_t *ret_count)
{
	const struct catalog_buffer *ignored = &atomic_load(&charter->state)->ignored;

	*ret_count = ignored->len / sizeof(struct catalog_charter_ignored);
	return (const void *)ignored->bytes;
}

static int compare_places(const void *a, const void *b)
{
	const struct catalog_charter_ignored *x = a, *y = b;

	if (x->amendment != y->amendment)
		return x->amendment < y->amendment ? -1 : 1;
	return (x->position > y->position) - (x->position < y->position);
}

const char *catalog_charter_ignored_cause(const struct catalog_charter *charter, uint64_t amendment,
					  size_t position)
{
	struct catalog_charter_ignored key = {amendment, position, NULL};
	size_t count;
	const struct catalog_charter_ignored *all = catalog_charter_ignored(charter, &count);
	const struct catalog_charter_ignored *found =
		count == 0 ? NULL : bsearch(&key, all, count, sizeof *all, compare_places);

	return found != NULL ? found->cause : NULL;
}
