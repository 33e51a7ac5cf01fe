#include "catalog/search/index/garbage.h"

#include <string.h>

#include "catalog/search/index/columns.h"

#define WINDOW CATALOG_INDEX_LIST_WINDOW
#define KEYS   64        /* deleted at once */
#define COST   (KEYS * 100) /* of that, in postings; and of deleting a window */

/* Delete the last window of a segment that is no longer searched. */
static int drop_window(struct catalog_txn *txn, struct catalog_index_garbage *garbage)
{
	uint32_t window = (garbage->slots - 1) / WINDOW;
	int r = catalog_index_columns_drop(txn, garbage->id, window);

	if (r == 0)
		r = catalog_index_segment_drop_dead(txn, CATALOG_INDEX_DEAD, garbage->id, window);
	if (r == 0)
		garbage->slots = window * WINDOW;
	return r;
}

int catalog_index_garbage_drop(struct catalog_txn *txn, struct catalog_index_state *state,
			       uint64_t budget, uint64_t *spent)
{
	int r = 0;

	while (r == 0 && state->garbage_count > 0 && *spent < budget) {
		struct catalog_index_garbage *garbage = &state->garbage[0];
		bool more;

		r = catalog_index_terms_drop(txn, garbage->id, KEYS, &more);
		*spent += COST;
		if (r != 0 || more)
			continue;
		while (r == 0 && garbage->slots > 0 && *spent < budget) {
			r = drop_window(txn, garbage);
			*spent += COST;
		}
		if (r != 0 || garbage->slots > 0)
			continue;
		state->garbage_count--;
		memmove(&state->garbage[0], &state->garbage[1],
			state->garbage_count * sizeof *state->garbage);
	}
	return r;
}
