#include "tools/command/prove/conflict.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#include "catalog/base/map.h"
#include "catalog/ledger/charter/conflict.h"
#include "node/answer/conflicts.h"
#include "node/file.h"
#include "node/home/datadir.h"
#include "tools/command/call.h"
#include "tools/command/output.h"
#include "tools/command/prove/prove.h"

bool tools_command_conflict_is(struct catalog_span bytes)
{
	/* A msgpack array of 3, whose first element is the version: no text begins so. */
	return bytes.len > 2 && bytes.bytes[0] == 0x93 && bytes.bytes[1] == 1;
}

static void show(const struct tools_call *call, const struct catalog_charter *charter,
		 const struct catalog_conflict *conflict)
{
	const struct catalog_hash *ours = catalog_charter_hash(charter, conflict->number);
	const struct tools_terminal *t = &call->out;

	tools_terminal_text(t, TOOLS_TERMINAL_BAD, "Proven:");
	tools_terminal_print(
		t,
		" the council has signed two conflicting versions of amendment %" PRIu64
		", each with enough signatures.\n",
		conflict->number);
	for (size_t i = 0; i < 2; i++) {
		char hex[CATALOG_HASH_HEX_BYTES];

		catalog_hash_to_hex(&conflict->hashes[i], hex);
		tools_terminal_print(t, "  %s%s\n", hex,
				     ours != NULL && catalog_hash_equal(ours, &conflict->hashes[i])
					     ? "  (in this charter)"
					     : "");
	}
}

/* What a verified proof shows, on standard output. */
static int report(const struct tools_call *call, const struct catalog_charter *charter,
		  const struct catalog_conflict *conflict, const char *output)
{
	const struct catalog_hash *ours = catalog_charter_hash(charter, conflict->number);
	struct catalog_value *value;
	int status;

	if (!call->json) {
		show(call, charter, conflict);
		return 0;
	}
	value = catalog_value_new_map();
	catalog_map_text(&value, "claim", "council-conflict");
	catalog_map_value(&value, "number", catalog_value_new_int((int64_t)conflict->number));
	catalog_map_value(&value, "hashes", node_conflicts_proof_value(conflict));
	if (ours != NULL)
		catalog_map_hash(&value, "adopted", ours);
	if (output != NULL)
		catalog_map_optional(&value, "output", output);
	status = value != NULL ? tools_call_print_json(call, value)
			       : tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	catalog_value_free(value);
	return status;
}

static int verify(const struct tools_call *call, const char *name,
		  const struct catalog_charter *charter, struct catalog_span bytes,
		  struct catalog_conflict *ret_conflict)
{
	char why[CATALOG_CHANGE_WHY_BYTES] = "the proof is damaged";
	int r = catalog_conflict_verify(charter, bytes, ret_conflict, why);

	if (r == 0)
		return 0;
	if (r == -ENOMEM)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	return tools_call_fail(call, TOOLS_EXIT_UNVERIFIED, "%s: not proven: %s", name, why);
}

int tools_command_conflict_verify(const struct tools_call *call, const char *name,
				  const struct catalog_charter *charter, struct catalog_span bytes)
{
	struct catalog_conflict conflict;
	int status;

	if (charter == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "%s is a proof of a charter conflict and must be verified "
				       "against the charter; use --charter FILE instead of --key",
				       name);
	status = verify(call, name, charter, bytes, &conflict);
	return status == 0 ? report(call, charter, &conflict, NULL) : status;
}

/* Ask for the proof, and verify it by our own copy of the charter. */
static int fetch(const struct tools_call *call, struct node_client *client,
		 const struct catalog_charter *charter)
{
	const char *path = tools_call_option(call, "output");
	struct catalog_value *request, *answer = NULL;
	struct catalog_buffer proof = {0};
	struct catalog_conflict conflict;
	struct node_error error;
	char *end;
	unsigned long number = strtoul(call->words[0], &end, 10);
	int r, status;

	if (*end != '\0' || number == 0 || number > INT64_MAX)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "%s is not a valid amendment number; 'fedcat status' lists "
				       "the conflicting amendments",
				       call->words[0]);
	request = tools_call_request("charter-conflict");
	catalog_map_value(&request, "number", catalog_value_new_int((int64_t)number));
	status = tools_call_ask(call, client, request, &answer);
	if (status == 0)
		status = tools_call_proof(call, answer, &proof);
	if (status == 0)
		status = verify(call, "the node's proof", charter, catalog_buffer_span(&proof),
				&conflict);
	if (status == 0 && path != NULL) {
		r = node_file_write(AT_FDCWD, path, 0644, NODE_FILE_OUTPUT,
				    catalog_buffer_span(&proof), &error);
		if (r != 0)
			status = tools_call_fail_code(call, r, &error);
	}
	if (status == 0)
		status = report(call, charter, &conflict, path);
	catalog_value_free(answer);
	catalog_buffer_close(&proof);
	return status;
}

int tools_command_conflict_show(const struct tools_call *call)
{
	return tools_command_prove_with(call, fetch);
}
