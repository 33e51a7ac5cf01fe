#include "tools/command/publish/harvest_usage.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "catalog/base/digest.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/answer/usage.h"
#include "node/file.h"
#include "node/home/jsonfile.h"
#include "tools/command/interrupt.h"
#include "tools/command/job.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"

#define DAY_S          86400
#define MEMBERS_BYTES  3000 /* of the names in one request */
#define PAGE_BYTES_MAX 2000000

static int take(void *body, const void *bytes, size_t len)
{
	return ((struct catalog_buffer *)body)->len + len > PAGE_BYTES_MAX
		       ? -EMSGSIZE
		       : catalog_buffer_append(body, bytes, len);
}

/* Fetch the page after the cursor, which is moved, and give it to the node.  *result receives the
 * name of the responding node, or "" for this one. */
static int fetch(struct node_client *client, struct tools_web *web, const char *base,
		 const char *query, char cursor[80], struct catalog_value **result,
		 struct node_error *error)
{
	struct catalog_value *page = NULL, *request, *stored = NULL;
	struct catalog_buffer body = {0};
	struct tools_web_answer answer;
	char url[TOOLS_WEB_URL_BYTES];
	int r;

	snprintf(url, sizeof url, "%s/api/v1/usage?%s%s%s", base, query,
		 cursor[0] != '\0' ? "&after=" : "", cursor);
	r = tools_web_ask(
		web,
		&(struct tools_web_request){.url = url, .is_api = true, .take = take, .arg = &body},
		&answer, error);
	if (r == -EMSGSIZE)
		r = node_error_set(error, r, "a page is too large (limit %d bytes)",
				   PAGE_BYTES_MAX);
	if (r == 0 && answer.status != 200)
		r = node_error_set(error, -EIO, "no figures (HTTP %d)", answer.status);
	if (r == 0 && catalog_json_read(catalog_buffer_span(&body), &page, NULL) != 0)
		r = node_error_set(error, -EBADMSG, "the response is not JSON");
	catalog_buffer_close(&body);
	if (r != 0)
		return r;
	request = tools_call_request("usage-store");
	catalog_map_text(&request, "url", base);
	catalog_map_value(&request, "page", catalog_value_clone(page));
	r = node_client_call(client, request, &stored, error);
	if (r == 0)
		catalog_map_text(result, "node",
				 catalog_value_get_bool(stored, "own")
					 ? ""
					 : catalog_value_get_text(page, "node"));
	snprintf(url, sizeof url, "%s", catalog_value_get_text(page, "after"));
	if (r == 0 && url[0] != '\0' &&
	    (!node_usage_page_is_cursor(url) || strcmp(url, cursor) <= 0))
		r = node_error_set(error, -EBADMSG, "the response has an invalid cursor");
	snprintf(cursor, 80, "%.79s", url);
	catalog_value_free(stored);
	catalog_value_free(page);
	return r;
}

/* Collect from one URL.  *result keeps how far that got, for which members.  Each URL has its own
 * connection to the node, because an invalid page can end that.  Returns the outcome for --json. */
static struct catalog_value *collect(const struct tools_call *call, const char *dir,
				     const char *url, const char *members,
				     struct catalog_value **result)
{
	const char *private = tools_call_option(call, "private-addresses");
	const struct tools_web_limits limits = {
		.may_private = private != NULL ? strcmp(private, "no") != 0
					       : tools_outgoing_config()->private_addresses ==
							 NODE_CONFIG_YES,
		.tries = 1,
		.a_minute = 600,
		.bytes_max = 200000000,
		.seconds_max = 300};
	uint32_t now = node_usage_month_now(),
		 from = (uint32_t)catalog_value_get_count(*result, "month");
	char query[MEMBERS_BYTES + 100], month[NODE_USAGE_MONTH_BYTES], hex[CATALOG_HASH_HEX_BYTES];
	struct node_error error = {.text = "out of memory"};
	struct catalog_value *outcome = catalog_value_new_map();
	struct tools_web *web = NULL;
	struct node_client *client = NULL;
	int r = node_client_open_socket(dir, &client, &error);

	if (r == 0)
		r = tools_web_new(&limits, &web);
	catalog_digest(members, strlen(members), hex);
	if (tools_call_option(call, "usage") != NULL || from == 0 || from > now ||
	    strcmp(catalog_value_get_text(*result, "members"), hex) != 0)
		from = now - (NODE_USAGE_MONTHS - 2);
	node_usage_month_print(from - 1, month);
	for (size_t len; r == 0 && *members != '\0'; members += len + 1) {
		char cursor[80] = "";

		len = strnlen(members, MEMBERS_BYTES) - 1;
		len += strcspn(members + len, ",");
		snprintf(query, sizeof query, "member=%.*s&from=%s", (int)len, members, month);
		do
			r = fetch(client, web, url, query, cursor, result, &error);
		while (r == 0 && cursor[0] != '\0');
	}
	tools_web_free(web);
	node_client_close(client);
	if (r == 0) {
		catalog_map_count(result, "month", now);
		catalog_map_text(result, "members", hex);
	}
	if (!call->json)
		tools_terminal_say(&call->out, "usage from %s: %s", url,
				   r == 0 ? "collected" : error.text);
	catalog_map_text(&outcome, "url", url);
	catalog_map_optional(&outcome, "error", r == 0 ? NULL : error.text);
	return outcome;
}

/* Collect from each URL, and write the report.  A node that fails keeps its last result. */
static int collect_all(const struct tools_call *call, const char *dir,
		       const struct catalog_value *plan, const struct catalog_value *old,
		       struct catalog_value *outcomes, struct node_error *error)
{
	struct catalog_value *results = catalog_value_new_map(), *nodes = catalog_value_new_map(),
			     *report;
	const struct catalog_value *urls = catalog_value_get(plan, "urls");
	char path[NODE_DATADIR_PATH_BYTES];
	size_t silent = 0;
	int r = 0;

	for (size_t i = 0; i < catalog_value_count(urls) && !tools_interrupt_came(); i++) {
		const char *url, *node;
		bool is_own = catalog_value_bool(catalog_value_at(urls, i, &url));
		const struct catalog_value *before =
			catalog_value_get(catalog_value_get(old, "urls"), url);
		struct catalog_value *result =
			before != NULL ? catalog_value_clone(before) : catalog_value_new_map();

		catalog_map_push(
			&r, outcomes,
			collect(call, dir, url, catalog_value_get_text(plan, "members"), &result));
		node = catalog_value_text(catalog_value_get(result, "node"));
		silent += node == NULL && !is_own;
		if (node != NULL && node[0] != '\0')
			catalog_map_put(&r, nodes, node, catalog_value_new_null());
		catalog_map_put(&r, results, url, result);
	}
	report = catalog_map_of("urls", results);
	catalog_map_count(&report, "time_s", (uint64_t)time(NULL));
	catalog_map_count(&report, "counted", catalog_value_count(nodes));
	catalog_map_count(&report, "known", catalog_value_count(nodes) + silent);
	if (tools_interrupt_came())
		r = node_error_set(error, -EINTR, "interrupted");
	else if (r != 0 || report == NULL)
		r = node_error_set(error, -ENOMEM, "out of memory");
	if (r == 0 && (r = node_datadir_path(dir, NODE_DATADIR_HARVEST, path, error)) == 0)
		(void)node_file_mkdir(path, 0700); /* writing reports a failure */
	if (r == 0 && (r = node_datadir_path(dir, NODE_USAGE_REPORT, path, error)) == 0)
		r = node_jsonfile_save(path, report, CATALOG_JSON_COMPACT, 0644, error);
	catalog_value_free(report);
	catalog_value_free(nodes);
	return r;
}

int tools_harvest_usage_collect(const struct tools_call *call, const char *dir, bool if_due)
{
	struct catalog_value *old = node_usage_report(dir), *plan = NULL;
	struct catalog_value *outcomes = catalog_value_new_list(), *answer;
	uint64_t age_s = (uint64_t)time(NULL) - catalog_value_get_count(old, "time_s");
	struct node_client *client = NULL;
	struct node_error error;
	int job = TOOLS_JOB_NONE, r = 0, status;

	tools_outgoing_load(call);
	if (if_due && !tools_outgoing_config()->collects_usage)
		node_services_forget(dir, NODE_SERVICE_USAGE);
	if (!if_due || (tools_outgoing_config()->collects_usage && age_s >= DAY_S)) {
		r = node_client_open_socket(dir, &client, &error);
		if (r == 0) { /* a stopped fedcatd is not this job's failure */
			job = tools_job_begin(dir, NODE_SERVICE_USAGE);
			r = node_client_call(client, tools_call_request("usage-plan"), &plan,
					     &error);
		}
		if (r == 0 && catalog_value_get_text(plan, "members")[0] != '\0')
			r = collect_all(call, dir, plan, old, outcomes, &error);
	}
	node_client_close(client);
	catalog_value_free(plan);
	catalog_value_free(old);
	status = r == 0 ? 0 : tools_call_fail_code(call, r, &error);
	answer = catalog_map_of("usage", outcomes);
	if (status == 0 && call->json && !if_due)
		status = tools_call_print_json(call, answer);
	catalog_value_free(answer);
	tools_job_end(job, r == -EINTR ? TOOLS_EXIT_INTERRUPTED : status, &call->err);
	return status;
}
