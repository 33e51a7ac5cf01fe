#include "tools/command/operate/confirm.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "node/answer/confirm.h"
#include "node/home/datadir.h"
#include "node/peer/second_copy.h"
#include "tools/command/operate/tree.h"
#include "tools/command/signing.h"

#define REPORTS_MAX 64 /* as max-arguments in the help file */
#define SIZE_CHARS  18 /* such a number fits an int64_t */

struct report {
	char member[CATALOG_MEMBER_NAME_BYTES_MAX + 1];
	uint64_t size;
};

/* Parse MEMBER=SIZE.  The size may have the thousands separators that `fedcat status` prints. */
static bool parse(const char *word, struct report *ret_report)
{
	size_t len = strcspn(word, "=");
	const char *size = word + len + 1;

	if (word[len] == '\0' || len == 0 || len >= sizeof ret_report->member || size[0] == '\0' ||
	    strlen(size) > SIZE_CHARS)
		return false;
	*ret_report = (struct report){0};
	memcpy(ret_report->member, word, len);
	for (const char *at = size; *at != '\0'; at++) {
		if (*at >= '0' && *at <= '9')
			ret_report->size = ret_report->size * 10 + (uint64_t)(*at - '0');
		else if (*at != ',' || at == size || strlen(at) % 4 != 0)
			return false;
	}
	return true;
}

static int compare_descending(const void *a, const void *b)
{
	const struct report *x = a, *y = b;

	return (x->size < y->size) - (x->size > y->size);
}

static int send_report(const struct tools_call *call, struct node_client *client,
		       const struct report *report)
{
	struct catalog_value *request = tools_call_request("confirm");

	catalog_map_text(&request, "member", report->member);
	catalog_map_count(&request, "size", report->size);
	return tools_call_ask(call, client, request, NULL);
}

static uint64_t own_entries(const struct catalog_value *status)
{
	const struct catalog_value *members = catalog_value_get(status, "members");
	const char *name = catalog_value_get_text(status, "member");

	return catalog_value_get_count(catalog_values_find(members, "name", name), "entries");
}

static int show_result(const struct tools_call *call, const struct catalog_value *status,
		       const struct report *largest)
{
	const struct catalog_value *signing = catalog_value_get(status, "signing");
	uint64_t held = own_entries(status);
	char awaited[NODE_CONFIRM_AWAITED_BYTES];

	if (largest->size > held)
		return tools_call_fail(
			call, TOOLS_EXIT_REFUSED,
			"%s has %" PRIu64 " %s of your log, but this node has %" PRIu64
			" and will not sign without the rest; ask its operator to run 'fedcat "
			"bundle export FILE', then run 'fedcat bundle import FILE' here",
			largest->member, largest->size, largest->size == 1 ? "entry" : "entries",
			held);
	if (call->json)
		return tools_call_print_json(call, signing);
	node_confirm_awaited(signing, awaited);
	if (catalog_value_get_bool(signing, "confirmed"))
		tools_terminal_print(&call->out, "The log is confirmed. This node can sign.\n");
	else if (catalog_value_get_bool(signing, "superseded"))
		tools_terminal_say(&call->out, "Recorded, but " NODE_SECOND_COPY_REASON
					       ", so this copy cannot sign. See 'fedcat doctor'.");
	else if (call->word_count == 0)
		tools_terminal_print(&call->out, "Recorded.\n");
	else
		tools_terminal_print(
			&call->out, "Recorded. This node cannot sign yet%s.\n",
			awaited[0] != '\0' ? awaited : ", because entries of its log are missing");
	return 0;
}

static int clear_alert(const struct tools_call *call)
{
	char dir[NODE_DATADIR_PATH_BYTES];
	int r, status = tools_call_dir(call, dir);

	if (status != 0)
		return status;
	r = tools_tree_unlink(dir, NODE_SECOND_COPY_SEEN);
	return r == 0 || r == -ENOENT
		       ? 0
		       : tools_call_fail(call, TOOLS_EXIT_FAILED,
					 "cannot remove %s/" NODE_SECOND_COPY_SEEN ": %s", dir,
					 node_error_words(r));
}

int tools_command_confirm_run(const struct tools_call *call)
{
	struct report reports[REPORTS_MAX] = {0};
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	bool is_sole = tools_call_option(call, "sole-copy") != NULL;
	int status;

	assert(call->word_count <= REPORTS_MAX);
	if (is_sole == (call->word_count > 0))
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"expected either MEMBER=SIZE or --sole-copy; see 'fedcat confirm --help'");
	for (size_t i = 0; i < call->word_count; i++) {
		if (!parse(call->words[i], &reports[i]))
			return tools_call_fail(call, TOOLS_EXIT_USAGE,
					       "invalid argument \"%.100s\": expected MEMBER=SIZE, "
					       "such as moh=1204",
					       call->words[i]);
		for (size_t k = 0; k < i; k++)
			if (strcmp(reports[k].member, reports[i].member) == 0)
				return tools_call_fail(
					call, TOOLS_EXIT_USAGE,
					"%s is named twice; give only its largest size",
					reports[i].member);
	}
	/* Otherwise a waiting command could sign before the node knows of the largest size. */
	qsort(reports, call->word_count, sizeof reports[0], compare_descending);
	status = is_sole ? clear_alert(call) : tools_signing_check_custody(call, "this command");
	if (status == 0)
		status = tools_call_open(call, &client);
	for (size_t i = 0; i < call->word_count && status == 0; i++)
		status = send_report(call, client, &reports[i]);
	if (status == 0)
		status = tools_call_ask(call, client, tools_call_request("status"), &answer);
	if (status == 0)
		status = show_result(call, answer, &reports[0]);
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}
