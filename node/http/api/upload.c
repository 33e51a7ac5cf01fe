#include "node/http/api/upload.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/one_of.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "node/http/writes.h"
#include "node/ingest/report.h"
#include "node/ingest/ingest.h"
#include "node/source/source.h"

struct upload {
	struct node_http_context *context;
	struct node_ingest run;
	struct node_ingest_option options[2 * NODE_HTTP_REQUEST_PARAMETERS_MAX];
	struct node_ingest_given given;
	struct node_ingest_input input;
	struct node_ingest_part part;
	struct node_body_lines lines;
	bool is_strict;
	bool fails_strict; /* a record is rejected or a question is open, so nothing new is signed
			    */
};

/* --- the request ------------------------------------------------------------------------------ */

static int read_flag(struct upload *upload, const char *name, bool *ret_is_set)
{
	const char *text = node_http_request_parameter(upload->context->request, name);

	*ret_is_set = text != NULL && catalog_one_of_words(text, "true yes 1");
	if (text == NULL || *ret_is_set || catalog_one_of_words(text, "false no 0"))
		return 0;
	return node_error_set(&upload->run.error, -EINVAL, "%s must be true or false", name);
}

/* Give the parameters the names of the command's options. */
static int read_parameters(struct upload *upload)
{
	const struct node_http_request *request = upload->context->request;
	const char *absent_terms = node_http_request_parameter(request, "absent_terms");
	struct node_ingest *run = &upload->run;
	size_t count = 0;
	int r;

	for (size_t i = 0; i < request->parameter_count; i++) {
		const char *name = request->parameters[i].name,
			   *value = request->parameters[i].value;

		if (catalog_one_of_words(name, "map answer default release"))
			upload->options[count++] = (struct node_ingest_option){name, value};
		if (strcmp(name, "release") == 0)
			upload->options[count++] =
				(struct node_ingest_option){"take-source", value};
		if (strcmp(name, "absent_terms") == 0)
			upload->options[count++] =
				(struct node_ingest_option){"absent-terms", value};
	}
	upload->given = (struct node_ingest_given){
		upload->options, count, node_control_session_dir(upload->context->session),
		&run->error};
	if (absent_terms != NULL && !catalog_one_of_words(absent_terms, "keep remove"))
		return node_error_set(&run->error, -EINVAL, "absent_terms must be keep or remove");
	r = read_flag(upload, "dry_run", &run->is_dry);
	if (r == 0)
		r = read_flag(upload, "withdraw_missing", &run->options.withdraws);
	if (r == 0)
		r = read_flag(upload, "strict", &upload->is_strict);
	return r != 0 ? r : node_ingest_given_check(&upload->given);
}

/* A preview shows what a token with all permissions would do. */
static int check_token(struct upload *upload)
{
	unsigned may = upload->context->writer->token.may;
	struct node_ingest *run = &upload->run;
	struct node_question_answer answer;

	if ((may & NODE_TOKENS_PUT) == 0 && !run->is_dry)
		return node_error_set(
			&run->error, -EACCES,
			"the token only permits dry runs; add the parameter dry_run=true");
	run->options.keeps_hidden = (may & (NODE_TOKENS_WITHDRAW | NODE_TOKENS_PREVIEW)) == 0;
	if (run->options.keeps_hidden && run->options.withdraws)
		return node_error_set(&run->error, -EACCES,
				      "the token does not permit withdrawing listings");
	for (size_t i = 0; node_ingest_given_answer(&upload->given, &i, &answer);)
		if (run->options.required_prefix != NULL && answer.kind == NODE_QUESTION_ROW &&
		    strcmp(answer.answer, "move") == 0)
			return node_error_set(
				&run->error, -EACCES,
				"a token with a prefix cannot move another source's listing");
	return 0;
}

static int check_source(struct node_ingest *run)
{
	const char *name = run->options.source, *prefix = run->options.prefix;
	struct catalog_value *answer = NULL;
	int r = node_ingest_state_sources(run, name, &answer);
	const struct catalog_value *source =
		name[0] != '\0' ? catalog_value_first(catalog_value_get(answer, "sources")) : NULL;

	if (r == 0 && !node_source_is_named(source))
		r = node_error_set(&run->error, -ENOENT,
				   "there is no source named %s; create it in the editor or with "
				   "'fedcat publish --source'",
				   name);
	else if (r == 0 &&
		 strncmp(catalog_value_get_text(source, "prefix"), prefix, strlen(prefix)) != 0)
		r = node_error_set(&run->error, -EACCES,
				   "the token only permits sources whose ids begin with \"%s\"",
				   prefix);
	else if (r == 0 && node_source_is_kind(source, "config"))
		r = node_error_set(&run->error, -EPERM,
				   "source %s is a [harvest] section; run it with 'fedcat harvest'",
				   name);
	run->input->lines =
		catalog_value_get_text(catalog_value_get(source, "layout"), "mapping")[0] == '\0'
			? run->input->lines
			: NULL;
	catalog_value_free(answer);
	return r;
}

static int open_body(struct upload *upload)
{
	struct node_ingest *run = &upload->run;
	int file, r = node_reader_file_of(upload->context->request->json, &file, &run->error);

	if (r != 0)
		return r;
	upload->input.stream = fdopen(file, "r");
	if (upload->input.stream != NULL)
		return 0;
	(void)close(file); /* it is discarded */
	return node_ingest_state_no_memory(run);
}

static int prepare(struct upload *upload)
{
	const struct node_http_context *context = upload->context;
	const struct node_reader_options limits = {.memory_bytes = NODE_BODY_MEMORY_BYTES,
						   .temporary_bytes = NODE_BODY_TEMPORARY_BYTES,
						   .total_ms = NODE_BODY_TOTAL_MS,
						   .is_stopped = context->writer->is_stopped};
	struct node_ingest *run = &upload->run;
	int r = read_parameters(upload);

	if (r == 0)
		r = check_token(upload);
	if (r == 0)
		r = node_client_open_session(context->session, &run->client, &run->error);
	if (r == 0 && node_reader_new(&limits, &upload->input.reader) != 0)
		r = node_ingest_state_no_memory(run);
	if (r == 0 && node_body_convert(context->request->json, &upload->lines))
		upload->input.lines = &upload->lines;
	if (r == 0 && run->options.source != NULL)
		r = check_source(run);
	if (r == 0 && upload->input.lines == NULL)
		r = open_body(upload);
	if (r == 0)
		r = node_ingest_check(run);
	return r != 0 ? r : node_ingest_prepare(run);
}

/* --- the response ----------------------------------------------------------------------------- */

/* Respond with the report, which is taken. */
static int respond(struct upload *upload, const struct node_ingest_result *result,
		   struct catalog_value *report, struct node_http_reply *reply)
{
	struct node_ingest *run = &upload->run;
	uint64_t good = catalog_value_get_count(report, "new") +
			catalog_value_get_count(report, "changed") +
			catalog_value_get_count(report, "unchanged");
	int r;

	node_log_line(upload->context->log, NODE_LOG_INFO,
		      "http: token %s: %" PRIu64 " listing%s %s, %" PRIu64 " rejected",
		      upload->context->writer->token.name, good, good == 1 ? "" : "s",
		      run->is_dry ? "checked" : "accepted",
		      catalog_value_get_count(report, "rejected"));
	node_ingest_report_complete(&report);
	if (run->ending == NODE_INGEST_NODE) /* it has refused the withdrawals */
		r = node_http_reply_problem(reply, upload->fails_strict ? 422 : 409,
					    run->error.text, report);
	else if (upload->fails_strict)
		r = node_http_reply_problem(
			reply, 422,
			"a record was rejected or a question is open, and strict is set, so "
			"nothing "
			"new was published; see \"rejections\" and \"questions\"",
			report);
	else if (catalog_value_get_count(report, "missing") > 0)
		r = node_http_reply_problem(reply, 409, result->why, report);
	else if (node_ingest_check_columns(run) != 0)
		r = node_http_reply_problem(reply, 400, run->error.text, report);
	else if (good + catalog_value_get_count(report, "held") +
			 catalog_value_get_count(report, "withdrawn") ==
		 0)
		r = node_http_reply_problem(
			reply, 422,
			"no record was accepted; see \"rejections\" and \"findings\" for details",
			report);
	else
		r = node_http_reply_json(reply, report);
	return r == 0 ? 0 : node_ingest_state_no_memory(run);
}

static bool needs_person(const struct catalog_value *report)
{
	return catalog_value_get_count(report, "rejected") > 0 ||
	       catalog_value_count(catalog_value_get(report, "questions")) > 0;
}

/* Make a dry run first, because signed entries cannot be undone.  If that needs a person, the real
 * run only restricts, and keeps the missing listings.  Its report then gets the questions of the
 * dry run, which include the one about those listings. */
static int publish_strictly(struct upload *upload, struct node_ingest_result *ret_result)
{
	struct node_ingest *run = &upload->run;
	struct catalog_value *rehearsal;
	bool is_dry = run->is_dry;
	int r;

	run->is_dry = true;
	r = node_ingest_publish(run, ret_result);
	if (r != 0 || node_ingest_report_is_cut_short(run) || ret_result->report == NULL ||
	    run->ending == NODE_INGEST_BAD_FILE || run->ending == NODE_INGEST_INTERRUPTED)
		return r;
	rehearsal = ret_result->report;
	upload->fails_strict = needs_person(rehearsal);
	if (is_dry)
		return 0;
	run->is_dry = false;
	run->only_restricts = upload->fails_strict;
	run->options.withdraws &= !upload->fails_strict;
	r = node_ingest_publish(run, ret_result);
	if (r == 0 && upload->fails_strict)
		catalog_map_value(&ret_result->report, "questions",
				  catalog_value_take(rehearsal, "questions"));
	catalog_value_free(rehearsal);
	return r;
}

static int publish(struct upload *upload, struct node_http_reply *reply)
{
	struct node_ingest *run = &upload->run;
	struct node_ingest_result result;
	struct node_error cause;
	int r = upload->is_strict ? publish_strictly(upload, &result)
				  : node_ingest_publish(run, &result);

	if (r != 0)
		return r;
	if (run->settings != NULL && !run->is_dry && !node_ingest_report_is_cut_short(run))
		node_ingest_report_save(run, result.report);
	cause = run->error;
	if (node_ingest_report_is_cut_short(run))
		r = run->error_code;
	else if (run->ending == NODE_INGEST_BAD_FILE || run->ending == NODE_INGEST_INTERRUPTED)
		r = node_error_set(&run->error, run->error_code, "%.400s; %s", cause.text,
				   run->is_dry || run->tally.read == 0
					   ? "nothing was changed"
					   : "the records before the error were published");
	else if (run->tally.read == 0 && !run->options.withdraws && !upload->fails_strict)
		r = node_error_set(&run->error, -EBADMSG,
				   "the request body contains no listings; send one {\"id\": ..., "
				   "\"listing\": {...}} per line, as written by 'fedcat export "
				   "--format native'");
	if (r == 0)
		return respond(upload, &result, result.report, reply);
	catalog_value_free(result.report);
	return r;
}

int node_http_upload_answer(struct node_http_context *context, struct node_http_reply *reply,
			    struct node_error *ret_error)
{
	static const struct node_ingest_hooks no_hooks;
	static const char *const names[] = {"the file"};
	const char *prefix = context->writer->token.prefix;
	struct upload upload = {.context = context,
				.part = {.path = "-", .name = names[0], .given = names[0]}};
	struct node_ingest *run = &upload.run;
	int r;

	upload.input = (struct node_ingest_input){
		.list = &upload.part, .count = 1, .words = names, .word_count = 1};
	*run = (struct node_ingest){
		.input = &upload.input,
		.given = &upload.given,
		.hooks = &no_hooks,
		.options = {.caller = NODE_INGEST_BY_HTTP,
			    .source = node_http_request_parameter(context->request, "source"),
			    .prefix = prefix,
			    .required_prefix = prefix[0] != '\0' ? prefix : NULL,
			    .confirmation = "add the parameter answer=missing:=accept",
			    .rejections_max = NODE_INGEST_REPORT_REJECTIONS_MAX,
			    .withdraw_most = NODE_CONTROL_MISSING_PERCENT}};
	for (unsigned i = 1; i < CATALOG_READER_HIDDEN_COUNT; i++)
		run->reading.leave_out |= 1U << i;
	r = prepare(&upload);
	if (r == 0)
		r = publish(&upload, reply);
	if (r == -EINTR)
		r = node_error_set(ret_error, -ESHUTDOWN,
				   "this node is shutting down; send the request again");
	else if (r != 0) /* -ECHILD: the reader failed on this body */
		r = node_error_copy(ret_error, r == -EBADMSG || r == -ECHILD ? -EINVAL : r,
				    &run->error);
	node_ingest_close(run);
	node_client_close(run->client);
	node_reader_free(upload.input.reader);
	if (upload.input.stream != NULL)
		(void)fclose(upload.input.stream); /* it is discarded */
	catalog_buffer_close(&upload.lines.records);
	return r;
}
