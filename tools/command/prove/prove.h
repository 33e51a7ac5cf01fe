/* tools/command/prove/prove.h - a listing's proof in a file, and what such a file shows.
 *
 * Each runs a command line that was understood, and returns an exit status (enum tools_exit) after
 * saying what went wrong.  _verify() opens no node and no network. */
#ifndef TOOLS_COMMAND_PROVE_PROVE_H
#define TOOLS_COMMAND_PROVE_PROVE_H

#include "catalog/ledger/publish/receipt.h"
#include "tools/command/call.h"

int tools_command_prove_run(const struct tools_call *call);
int tools_command_prove_verify(const struct tools_call *call);

/* Verify the receipt in bytes, which errors call name, and print its claim unless --json is given.
 * The caller frees *ret_value, the JSON form of the claim, also after a failure. */
int tools_command_prove_check(const struct tools_call *call, const char *name,
			      struct catalog_span bytes, const struct catalog_receipt_trust *trust,
			      struct catalog_value **ret_value);

/* Open the node and its charter for one step of a command, and return its exit status. */
typedef int tools_command_prove_step(const struct tools_call *call, struct node_client *client,
				     const struct catalog_charter *charter);
int tools_command_prove_with(const struct tools_call *call, tools_command_prove_step *step);

#endif
