#include "tools/command/publish/harvest_probe.h"

#include <stdio.h>
#include <string.h>

#include "catalog/base/json.h"
#include "catalog/base/value_get.h"
#include "tools/command/interrupt.h"
#include "tools/command/job.h"
#include "tools/harvest/fetch.h"
#include "tools/web/outgoing.h"
#include "tools/web/web.h"

#define PERIOD_MS UINT64_C(300000)
#define BYTES_MAX 16000000

static const char *federation_of(const struct catalog_value *status)
{
	return catalog_value_get_text(catalog_value_get(status, "federation"), "id");
}

/* The local status is requested last: if fedcatd has stopped meanwhile, the URL is not at fault. */
static int probe(const struct tools_call *call, const char *dir, struct node_client *client,
		 const char *url)
{
	struct catalog_value *public = NULL, *local = NULL;
	struct catalog_buffer body = {0};
	char full[TOOLS_WEB_URL_BYTES];
	struct node_error error;
	int r, status;

	(void)snprintf(full, sizeof full, "%s/api/v1/status", url); /* it fits */
	r = tools_fetch_get_exact(full, BYTES_MAX, &body, &error);
	if (r == 0)
		(void)catalog_json_read(catalog_buffer_span(&body), &public, NULL); /* or NULL */
	catalog_buffer_close(&body);
	status = tools_call_ask(call, client, tools_call_request("status"), &local);
	if (status == 0 && !tools_interrupt_came()) {
		int job = tools_job_begin(dir, NODE_SERVICE_URL);

		if (r == 0 && strcmp(federation_of(public), federation_of(local)) != 0)
			r = node_error_set(&error, -EIO, "%s is not a node of this federation",
					   url);
		status = r == 0 ? 0 : tools_call_fail(call, TOOLS_EXIT_FAILED, "%s", error.text);
		tools_job_end(job, status, &call->err);
	}
	catalog_value_free(public);
	catalog_value_free(local);
	return status;
}

static void report(const struct tools_call *call, const char *url)
{
	if (url[0] != '\0')
		tools_terminal_say(&call->out, "%s answers for this federation.", url);
	else
		tools_terminal_say(&call->out, "Nothing was requested: public-url is not set, or "
					       "its check is switched off.");
}

int tools_harvest_probe_run(const struct tools_call *call, const char *dir, bool repeats)
{
	int status = 0;

	do {
		struct catalog_value *answer = NULL;
		struct node_client *client = NULL;
		struct node_error error;
		int r = node_client_open_socket(dir, &client, &error);

		if (r == 0)
			r = node_client_call(client, tools_call_request("problems"), &answer,
					     &error);
		tools_outgoing_load(call);
		if (catalog_value_get_text(answer, "public_url")[0] != '\0')
			status = probe(call, dir, client,
				       catalog_value_get_text(answer, "public_url"));
		else if (r == 0)
			node_services_forget(dir, NODE_SERVICE_URL);
		else if (!repeats)
			status = tools_call_fail_code(call, r, &error);
		if (r == 0 && status == 0 && !repeats && !call->json && !tools_interrupt_came())
			report(call, catalog_value_get_text(answer, "public_url"));
		catalog_value_free(answer);
		node_client_close(client);
	} while (repeats && tools_web_sleep_ms(PERIOD_MS) == 0);
	return status;
}
