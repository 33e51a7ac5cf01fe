#include "tools/command/prove/fork.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/ledger/log/fork.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "node/answer/trust.h"
#include "tools/command/call.h"
#include "tools/command/output.h"
#include "tools/command/prove/prove.h"

bool tools_command_fork_is(struct catalog_span bytes)
{
	/* A msgpack array of 4 or 10, whose first element is the version: no text begins so. */
	return bytes.len > 2 && (bytes.bytes[0] == 0x94 || bytes.bytes[0] == 0x9a) &&
	       bytes.bytes[1] == 1;
}

static void show_checkpoint(const struct tools_terminal *t, const char *label,
			    const struct catalog_checkpoint *checkpoint)
{
	char hex[CATALOG_HASH_HEX_BYTES], size[TOOLS_OUTPUT_TEXT_BYTES];

	tools_output_count(checkpoint->size, size);
	catalog_hash_to_hex(&checkpoint->root, hex);
	tools_terminal_print(t, "  %s  %s %s, root %s\n", label, size,
			     checkpoint->size == 1 ? "entry" : "entries", hex);
}

static void show(const struct tools_call *call, const struct catalog_member *member,
		 const struct catalog_fork *fork)
{
	const struct tools_terminal *t = &call->out;
	char first[TOOLS_OUTPUT_TEXT_BYTES], last[TOOLS_OUTPUT_TEXT_BYTES];

	tools_terminal_text(t, TOOLS_TERMINAL_BAD, "Proven:");
	tools_terminal_print(t, " %s (", member->name);
	tools_terminal_text(t, TOOLS_TERMINAL_PLAIN, member->title);
	tools_terminal_print(t, ") has signed two conflicting histories of its log. Its key signed "
				"both checkpoints:\n");
	show_checkpoint(t, "A", &fork->checkpoints[0]);
	show_checkpoint(t, "B", &fork->checkpoints[1]);
	if (!fork->has_node) {
		tools_terminal_print(t,
				     "The checkpoints have the same size but different roots.\n");
		return;
	}
	tools_output_count((fork->index << fork->level) + 1, first);
	tools_output_count((fork->index + 1) << fork->level, last);
	if (fork->level == 0)
		tools_terminal_print(t, "Entry %s differs between the two histories.\n", first);
	else
		tools_terminal_print(t, "The two histories differ within entries %s to %s.\n",
				     first, last);
}

/* What a verified proof shows, on standard output. */
static int report(const struct tools_call *call, const struct catalog_member *member,
		  const struct catalog_fork *fork, const char *output)
{
	struct catalog_value *value;
	int status;

	if (!call->json) {
		show(call, member, fork);
		tools_terminal_print(&call->out,
				     "To resolve the fork, the member creates a new KEY, and the "
				     "council chooses the last checkpoint N to keep:\n"
				     "  fedcat log --member %s --checkpoints\n"
				     "  fedcat charter propose --rotate %s=KEY --after N\n",
				     member->name, member->name);
		return 0;
	}
	value = catalog_value_new_map();
	catalog_map_text(&value, "claim", "forked");
	catalog_map_optional(&value, "member", member->name);
	catalog_map_optional(&value, "title", member->title);
	catalog_map_value(&value, "fork", node_trust_fork_value(fork));
	if (output != NULL)
		catalog_map_optional(&value, "output", output);
	status = value != NULL ? tools_call_print_json(call, value)
			       : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	catalog_value_free(value);
	return status;
}

static int verify(const struct tools_call *call, const char *name,
		  const struct catalog_charter *charter, struct catalog_span bytes,
		  struct catalog_fork *ret_fork)
{
	switch (catalog_fork_verify(charter, bytes, ret_fork)) {
	case 0: return 0;
	case -ENOMEM: return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	case -ENOENT:
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: not proven: the member is not in the charter", name);
	case -EKEYREJECTED:
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: not proven: the checkpoints do not conflict, or are "
				       "not signed by the same member of this federation",
				       name);
	default:
		return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
				       "%s: not proven: the proof is damaged", name);
	}
}

int tools_command_fork_verify(const struct tools_call *call, const char *name,
			      const struct catalog_charter *charter, struct catalog_span bytes)
{
	struct catalog_fork fork;
	int status;

	if (charter == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "%s is a proof of a fork and must be verified against the "
				       "charter; use --charter FILE instead of --key",
				       name);
	status = verify(call, name, charter, bytes, &fork);
	return status == 0 ? report(call, catalog_charter_member(charter, fork.log), &fork, NULL)
			   : status;
}

/* Ask for the proof, and verify it by our own copy of the charter. */
static int fetch(const struct tools_call *call, struct node_client *client,
		 const struct catalog_charter *charter)
{
	const char *path = tools_call_option(call, "output");
	struct catalog_value *request, *answer = NULL;
	struct catalog_buffer proof = {0};
	struct catalog_fork fork;
	struct node_error error;
	int r, status;

	request = tools_call_request("fork");
	catalog_map_optional(&request, "member", call->words[0]);
	status = tools_call_ask(call, client, request, &answer);
	if (status == 0)
		status = tools_call_proof(call, answer, &proof);
	if (status == 0)
		status = verify(call, "the node's proof", charter, catalog_buffer_span(&proof),
				&fork);
	if (status == 0 && path != NULL) {
		r = node_file_write(AT_FDCWD, path, 0644, NODE_FILE_OUTPUT,
				    catalog_buffer_span(&proof), &error);
		if (r != 0)
			status = tools_call_fail_code(call, r, &error);
	}
	if (status == 0)
		status = report(call, catalog_charter_member(charter, fork.log), &fork, path);
	catalog_value_free(answer);
	catalog_buffer_close(&proof);
	return status;
}

int tools_command_fork_show(const struct tools_call *call)
{
	return tools_command_prove_with(call, fetch);
}
