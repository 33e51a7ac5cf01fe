#include "node/source/hold.h"

#include <assert.h>
#include <string.h>

static const struct node_hold holds[] = {
	[NODE_SOURCE_NOT_HELD] = {.name = ""},
	[NODE_SOURCE_UNTICKED] = {"unticked", .text = "not published until it is accepted"},
	[NODE_SOURCE_VISIBILITY] = {"visibility", .text = "not public at the source"},
	[NODE_SOURCE_WITHDRAWN] = {.name = "withdrawn"},
	[NODE_SOURCE_ERASED] = {"erased", .is_erasure = true},
	[NODE_SOURCE_LIKE_ERASED] = {"like_erased", .waits_whole = true, .is_erasure = true,
				     .is_copy = true},
	[NODE_SOURCE_LIKE_WITHHELD] = {"like_withheld", .waits_whole = true, .is_copy = true},
	[NODE_SOURCE_DUPLICATE] = {"duplicate", .waits_whole = true, .is_copy = true},
	[NODE_SOURCE_REPLACED] = {"replaced", .waits_whole = true},
	[NODE_SOURCE_NO_TERMS] = {"no_terms", "waiting for a column of terms", .waits_whole = true},
	[NODE_SOURCE_WAS_PRIVATE] = {"was_private", "withdrawn as private", .waits_whole = true},
	[NODE_SOURCE_OLD_ANSWER] = {"old_answer", "its conditions may be private",
				    .waits_whole = true},
	[NODE_SOURCE_FORGOTTEN] = {"forgotten", "earlier decisions may be lost",
				   .waits_whole = true},
	[NODE_SOURCE_OTHER_HOLD] = {.name = "unknown"},
};

enum node_source_hold node_hold_parse(const char *name)
{
	enum node_source_hold hold = NODE_SOURCE_NOT_HELD;

	while (name != NULL && hold < NODE_SOURCE_OTHER_HOLD && strcmp(name, holds[hold].name) != 0)
		hold++;
	return hold;
}

const struct node_hold *node_hold_get(enum node_source_hold hold)
{
	assert(hold <= NODE_SOURCE_OTHER_HOLD && holds[hold].name != NULL);
	return &holds[hold];
}

const struct node_hold *node_hold_named(const char *name)
{
	return node_hold_get(node_hold_parse(name));
}
