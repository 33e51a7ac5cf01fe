#include "tools/command/charter/reach.h"

#include <errno.h>
#include <stdlib.h>

#include "catalog/ledger/charter/amendment.h"
#include "node/home/config.h"
#include "tools/command/dial.h"

#define TRIED_MAX 5

static void try_address(const struct tools_terminal *t, const char *name, const char *address)
{
	struct node_socket_place place;
	int r = node_config_place(address, &place, NULL);

	if (r == 0)
		r = tools_dial_try(&place, TOOLS_DIAL_MS);
	if (r == 0)
		return;
	tools_terminal_text(t, TOOLS_TERMINAL_WORSE, address);
	tools_terminal_print(t,
			     " (the node of %s) is not reachable from this machine: %s.\nAsk the "
			     "member to check the address and that the node is running.\n",
			     name, r == -ENOENT ? "unknown host" : node_error_words(r));
}

void tools_charter_reach_warn(const struct tools_call *call, struct catalog_span changes)
{
	struct catalog_change *change = malloc(sizeof *change);
	size_t tried = 0, left = 0;

	while (change != NULL && catalog_amendment_next(&changes, change, NULL) == 0) {
		const struct catalog_member *member = &change->as.admit;

		for (size_t i = 0;
		     change->verb == CATALOG_CHANGE_ADMIT && i < member->address_count; i++) {
			if (tried == TRIED_MAX) {
				left++;
				continue;
			}
			tried++;
			try_address(&call->out, member->name, member->addresses[i]);
		}
	}
	free(change);
	if (left > 0)
		tools_terminal_print(&call->out, "%zu more %s not tried.\n", left,
				     left == 1 ? "address was" : "addresses were");
}
