/* Whatever the bytes: no crash; and every item that can be read lies within them. */
#include <stdint.h>
#include <string.h>

#include "tests/fuzz/target.h"
#include "tools/editor/draft/plan.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct editor_item item, found;
	struct editor_plan *plan;
	size_t cursor = 0;

	if (editor_plan_parse((struct catalog_span){data, size}, &plan) != 0)
		return 0;
	(void)editor_plan_verify(plan); /* either result is fine */
	while (editor_plan_next(plan, &cursor, &item) == 0) {
		require(item.listing.bytes >= data &&
			item.repairs.bytes + item.repairs.len <= data + size);
		if (editor_plan_find(plan, item.id, &found) == 0)
			require(strcmp(found.id, item.id) == 0);
	}
	for (enum editor_outcome outcome = 0; outcome < EDITOR_OUTCOME_COUNT; outcome++)
		for (uint64_t at = 0; editor_plan_at(plan, outcome, at, &item) == 0; at++)
			require(at < editor_plan_summary(plan)->counts[outcome]);
	editor_plan_close(plan);
	return 0;
}
