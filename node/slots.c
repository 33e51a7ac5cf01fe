#include "node/slots.h"

#include <assert.h>

#include "node/clock.h"

bool node_slots_take(struct node_slots *places)
{
	unsigned taken = atomic_load(&places->taken);

	while (taken < atomic_load(&places->max)) {
		if (!atomic_compare_exchange_weak(&places->taken, &taken, taken + 1))
			continue;
		if (taken + 1 == atomic_load(&places->max))
			atomic_store(&places->full_s, node_clock_ms() / 1000);
		return true;
	}
	atomic_store(&places->full_s, node_clock_ms() / 1000);
	return false;
}

void node_slots_leave(struct node_slots *places)
{
	unsigned before = atomic_fetch_sub(&places->taken, 1);

	assert(before > 0);
	(void)before;
}

bool node_slots_were_full(const struct node_slots *places, uint64_t seconds)
{
	uint64_t full_s = atomic_load(&places->full_s);

	return full_s != 0 && node_clock_ms() / 1000 - full_s <= seconds;
}
