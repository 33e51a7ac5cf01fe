#include "tools/command/charter/charter_file.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#include "catalog/base/map.h"
#include "node/answer/control.h"
#include "node/base64.h"
#include "node/home/datadir.h"
#include "tools/command/charter/charter_change.h"
#include "tools/command/question.h"

#define BATCH_BYTES_MAX (NODE_CONTROL_REQUEST_MAX / 4 * 3 - 1024) /* before base64 encoding */

struct catalog_value *tools_charter_charter_file_request(const struct tools_call *call,
							 struct catalog_span amendments)
{
	struct catalog_value *request = tools_call_request("charter-submit");

	catalog_map_value(&request, "amendment", node_base64_value(amendments));
	if (tools_call_option(call, "force") != NULL)
		catalog_map_bool(&request, "force", true);
	return request;
}

/* Submit the amendments from a number on.  They go in batches, because a rival needs its successor.
 * replaced is the node's newest amendment if its branch is to be discarded, or NULL. */
static int submit_from(const struct tools_call *call, const struct catalog_charter *charter,
		       uint64_t number, const struct catalog_hash *replaced)
{
	uint64_t last = catalog_charter_number(charter);
	struct node_client *client = NULL;
	int status = tools_call_open(call, &client);

	for (; status == 0 && number <= last; replaced = NULL) {
		struct catalog_span batch = catalog_charter_amendment(charter, number++);
		struct catalog_value *request;

		while (number <= last &&
		       batch.len + catalog_charter_amendment(charter, number).len <=
			       BATCH_BYTES_MAX)
			batch.len +=
				catalog_charter_amendment(charter, number++).len; /* adjacent */
		request = tools_charter_charter_file_request(call, batch);
		if (replaced != NULL)
			catalog_map_hash(&request, "replace", replaced);
		status = tools_call_ask(call, client, request, NULL);
	}
	node_client_close(client);
	return status;
}

/* Show the node's amendments from a number on, and ask whether to discard them. */
static int confirm_discard(const struct tools_call *call, const struct catalog_charter *own,
			   uint64_t first)
{
	const struct tools_terminal *t = call->json ? &call->err : &call->out;
	struct catalog_amendment *amendment = malloc(sizeof *amendment);
	struct catalog_change *change = malloc(sizeof *change);
	int r = amendment == NULL || change == NULL ? -ENOMEM : 0;

	tools_terminal_print(t, "Replacing the charter discards these amendments on this node:\n");
	for (uint64_t i = first; r == 0 && i <= catalog_charter_number(own); i++) {
		char hash[CATALOG_HASH_HEX_BYTES];

		catalog_hash_to_hex(catalog_charter_hash(own, i), hash);
		tools_terminal_print(t, "Amendment %" PRIu64 " (%.16s):\n", i, hash);
		r = catalog_amendment_decode(catalog_charter_amendment(own, i), amendment);
		while (r == 0 && catalog_amendment_next(&amendment->changes, change, NULL) == 0)
			tools_charter_change_print(t, own, change);
	}
	free(amendment);
	free(change);
	if (r != 0)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (tools_question_confirm(call, "Discard these amendments?"))
		return 0;
	return tools_call_fail(call, TOOLS_EXIT_REFUSED,
			       "the charter was not replaced; use --yes to discard the amendments");
}

static int report(const struct tools_call *call, const struct catalog_charter *charter,
		  uint64_t taken)
{
	struct catalog_value *answer;
	int status;

	if (call->json) {
		answer = catalog_value_new_map();
		catalog_map_value(&answer, "number",
				  catalog_value_new_int((int64_t)catalog_charter_number(charter)));
		catalog_map_bool(&answer, "taken", taken > 0);
		status = tools_call_print_json(call, answer);
		catalog_value_free(answer);
		return status;
	}
	if (taken == 0)
		tools_terminal_print(&call->out,
				     "This node already has all amendments in the file.\n");
	else
		tools_terminal_print(
			&call->out,
			"%" PRIu64 " amendment%s applied; the charter is now at amendment %" PRIu64
			".\n",
			taken, taken == 1 ? "" : "s", catalog_charter_number(charter));
	return 0;
}

int tools_charter_charter_file_submit(const struct tools_call *call, const char *path,
				      const struct catalog_charter *charter)
{
	struct catalog_charter *own = NULL;
	uint64_t known = 0;
	bool replaces;
	int status = tools_call_charter(call, &own);

	if (status != 0)
		return status;
	if (!catalog_hash_equal(catalog_charter_federation(own),
				catalog_charter_federation(charter))) {
		status = tools_call_fail(call, TOOLS_EXIT_UNVERIFIED,
					 "%s is the charter of another federation", path);
		goto out;
	}
	while (known <= catalog_charter_number(charter) && known <= catalog_charter_number(own) &&
	       catalog_hash_equal(catalog_charter_hash(own, known),
				  catalog_charter_hash(charter, known)))
		known++;
	replaces = tools_call_option(call, "replace") != NULL &&
		   known <= catalog_charter_number(charter) && known <= catalog_charter_number(own);
	if (replaces)
		status = confirm_discard(call, own, known);
	if (status == 0)
		status = submit_from(call, charter, known,
				     replaces ? catalog_charter_head(own) : NULL);
	if (status == 0)
		status = report(call, charter, catalog_charter_number(charter) + 1 - known);
out:
	catalog_charter_free(own);
	return status;
}

int tools_charter_charter_file_read(const struct tools_call *call, const char *path,
				    struct catalog_buffer *ret_bytes,
				    struct catalog_charter **ret_charter)
{
	struct node_error error;
	int r = node_datadir_read(path, CATALOG_CHARTER_BYTES_MAX, ret_bytes, &error);

	*ret_charter = NULL;
	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	r = catalog_charter_new(catalog_buffer_span(ret_bytes), ret_charter);
	if (r == -ENOMEM)
		return tools_call_fail(call, TOOLS_EXIT_FAILED, "out of memory");
	if (r != 0)
		*ret_charter = NULL;
	return 0;
}
