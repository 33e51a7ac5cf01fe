#include "tools/command/publish/publish_options.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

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

/* Refuse the options whose effect only a source can remember. */
static int check_without_source(const struct tools_call *call)
{
	const char *mapping = tools_call_option(call, "mapping");
	const char *option = tools_source_options_find(
		call, "accept-layout reviewed public private default keep-edit current-rules");
	struct node_question_answer answer;

	if (option != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "--%s needs --source NAME", option);
	for (size_t i = 0; tools_source_options_answer(call, &i, &answer);)
		if (strcmp(answer.answer, "accept") != 0)
			return tools_call_fail(call, TOOLS_EXIT_USAGE,
					       "the answer \"%.40s\" needs --source NAME",
					       answer.answer);
	if (mapping != NULL && mapping[0] == '\0')
		return tools_call_fail(call, TOOLS_EXIT_USAGE, "--mapping '' needs --source NAME");
	return 0;
}

int tools_publish_options_read(const struct tools_call *call,
			       struct tools_publish_options *ret_options,
			       struct catalog_reader_options *ret_reader)
{
	struct catalog_reader_options reader = {.format = CATALOG_READER_AUTO};
	struct tools_publish_options options = {.report = tools_call_option(call, "report")};
	const char *mapping = tools_call_option(call, "mapping");

	options.source = tools_call_option(call, "source");
	if (options.source == NULL && check_without_source(call) != 0)
		return TOOLS_EXIT_USAGE;
	options.is_strict = tools_call_option(call, "strict") != NULL;
	options.withdraws = tools_call_option(call, "withdraw-missing") != NULL;
	options.erases_older = tools_call_option(call, "erase-older") != NULL;
	options.yes = tools_call_option(call, "yes") != NULL;
	options.missing = tools_source_options_answer_to(call, NODE_QUESTION_MISSING, "");
	if (strcmp(options.missing, "refuse") == 0 && !options.withdraws)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--answer missing:=refuse needs --withdraw-missing");
	options.prefix =
		tools_call_option(call, "prefix") != NULL ? tools_call_option(call, "prefix") : "";
	if (options.prefix[0] != '\0' && (strlen(options.prefix) > CATALOG_PREFIX_BYTES_MAX ||
					  catalog_id_check(options.prefix) != 0))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--prefix: expected at most %d bytes without white space, "
				       "such as hospital-",
				       CATALOG_PREFIX_BYTES_MAX);
	if (read_include(call, &reader.leave_out) != 0 || tools_source_options_check(call) != 0)
		return TOOLS_EXIT_USAGE;
	reader.format_name = tools_call_option(call, "format");
	reader.mapping_name = mapping != NULL && mapping[0] != '\0' ? mapping : NULL;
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
	if (tools_source_options_shape(call, &reader) != 0)
		return TOOLS_EXIT_FAILED;
	if (tools_call_number(call, "withdraw-most", 1, 100, NODE_CONTROL_MISSING_PERCENT,
			      &options.withdraw_most) != 0 ||
	    tools_call_number(call, "witnesses", 1, CATALOG_ATTEST_WITNESSES_MAX, 0,
			      &options.witnesses) != 0 ||
	    tools_call_number(call, "rejects", 0, REJECTS_MAX, REJECTS_STANDARD,
			      &options.rejections_max) != 0)
		return TOOLS_EXIT_USAGE;
	if (strcmp(options.missing, "accept") == 0)
		options.withdraw_most = 100;
	if (reader.mapping_name != NULL && tools_source_options_mapping(call, &reader.mapping) != 0)
		return TOOLS_EXIT_USAGE;
	catalog_date_from_seconds((int64_t)time(NULL), options.today);
	*ret_options = options;
	reader.today = ret_options->today;
	*ret_reader = reader;
	return 0;
}
