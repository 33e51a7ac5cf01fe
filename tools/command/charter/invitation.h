/* tools/command/charter/invitation.h - writes invitation letters, which describe the federation and
 * give the command to join it.
 */
#ifndef TOOLS_COMMAND_CHARTER_INVITATION_H
#define TOOLS_COMMAND_CHARTER_INVITATION_H

#include <stddef.h>

#include "catalog/ledger/charter/charter.h"
#include "node/error.h"
#include "tools/command/terminal.h"

/* Below the federation's directory; no member's name has a "_". */
#define TOOLS_INVITATION_DIR "to_send"

struct tools_invitation {
	const struct catalog_charter *charter;
	const char *url; /* where it can be had; NULL: it goes with the letter */
};

/* Write a letter for each member to dir/to_send/NAME.txt.  Returns 0, -ENOMEM, or what the file
 * system says. */
int tools_invitation_write(const struct tools_invitation *invitation, const char *dir,
			   const struct catalog_member *members, size_t count,
			   struct node_error *ret_error);

/* Say what was written below out, and what comes next; node is the directory of one that has
 * founded, and named_count is how many names were made of titles. */
void tools_invitation_explain(const struct tools_terminal *terminal, const char *out,
			      const char *node, size_t count, size_t named_count);

#endif
