#include "tools/command/publish/publish_options.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/one_of.h"
#include "catalog/model/id.h"
#include "catalog/ledger/log/attest.h"
#include "catalog/ledger/publish/prefix.h"
#include "node/answer/control.h"
#include "tools/command/publish/source_options.h"

#define REJECTS_MAX      10000
#define REJECTS_STANDARD 20

/* The reasons for which records are left out, without those of --include. */
static int read_include(const struct tools_call *call, unsigned *ret_leave_out)
{
	const char *list = tools_call_option(call, "include");
	enum catalog_reader_hidden reason;
	unsigned leave_out = 0;
	char name[16];

	for (unsigned i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		leave_out |= 1u << i;
	while (list != NULL && *list != '\0') {
		size_t len = strcspn(list, ",");

		(void)snprintf(name, sizeof name, "%.*s", (int)len, list); /* cut, it is none */
		if (catalog_reader_hidden_named(name, &reason) != 0)
			return tools_call_fail(
				call, TOOLS_EXIT_USAGE,
				"--include: invalid value \"%.40s\"; expected a comma-separated "
				"list of private, draft, deleted, embargoed, hidden, copy",
				name);
		leave_out &= ~(1u << reason);
		list += len + (list[len] == ',');
	}
	*ret_leave_out = leave_out;
	return 0;
}

int tools_publish_options_read(struct tools_publish_run *command)
{
	const struct tools_call *call = command->call;
	const char *saved = getenv(TOOLS_PUBLISH_SAVED_VARIABLE),
		   *advice = getenv(TOOLS_PUBLISH_CONFIRMATION_VARIABLE), *mapping, *option;
	struct catalog_reader_options reader = {.format = CATALOG_READER_AUTO};
	struct node_ingest_options options = {
		.source = tools_call_option(call, "source"),
		.caller = saved != NULL ? NODE_INGEST_BY_HARVEST : NODE_INGEST_BY_COMMAND,
		.expects_source = saved != NULL && strcmp(saved, "1") == 0,
		.confirmation = advice != NULL ? advice : "add --yes"};
	int status = tools_source_options_open(call, &command->run.error, &command->given);

	if (status != 0)
		return status;
	if (options.source == NULL &&
	    (option = node_ingest_given_find(&command->given, "reviewed")) != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "--%s needs --source NAME", option);
	mapping = node_ingest_given_value(&command->given, "mapping");
	options.is_strict = tools_call_option(call, "strict") != NULL;
	options.withdraws = tools_call_option(call, "withdraw-missing") != NULL;
	options.erases_older = tools_call_option(call, "erase-older") != NULL;
	options.yes = tools_call_option(call, "yes") != NULL;
	options.prefix =
		tools_call_option(call, "prefix") != NULL ? tools_call_option(call, "prefix") : "";
	if (options.prefix[0] != '\0' && (strlen(options.prefix) > CATALOG_PREFIX_BYTES_MAX ||
					  catalog_id_check(options.prefix) != 0))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--prefix: expected at most %d bytes without white space, "
				       "such as hospital-",
				       CATALOG_PREFIX_BYTES_MAX);
	if (read_include(call, &reader.leave_out) != 0)
		return TOOLS_EXIT_USAGE;
	reader.format_name = tools_call_option(call, "format");
	reader.mapping = mapping != NULL && mapping[0] != '\0' ? mapping : NULL;
	reader.mapping_name = reader.mapping != NULL ? tools_call_option(call, "mapping") : NULL;
	if (reader.mapping_name != NULL && reader.format_name != NULL &&
	    !catalog_one_of_words(reader.format_name, "auto yaml"))
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--mapping cannot be combined with --format %s; remove one of them",
			reader.format_name);
	reader.default_language = tools_call_option(call, "lang");
	reader.encoding = tools_call_option(call, "encoding");
	reader.date_order = tools_call_option(call, "date-order");
	reader.base_url = tools_call_option(call, "base");
	reader.explains = tools_call_option(call, "explain") != NULL;
	if (tools_source_options_shape(call, &command->given, &reader) != 0)
		return TOOLS_EXIT_FAILED;
	if (tools_call_number(call, "withdraw-most", 1, 100, NODE_CONTROL_MISSING_PERCENT,
			      &options.withdraw_most) != 0 ||
	    tools_call_number(call, "witnesses", 1, CATALOG_ATTEST_WITNESSES_MAX, 0,
			      &command->witnesses) != 0 ||
	    tools_call_number(call, "rejects", 0, REJECTS_MAX, REJECTS_STANDARD,
			      &options.rejections_max) != 0)
		return TOOLS_EXIT_USAGE;
	command->run.options = options;
	command->run.reading = reader;
	command->run.is_dry = tools_call_option(call, "dry-run") != NULL;
	return 0;
}
