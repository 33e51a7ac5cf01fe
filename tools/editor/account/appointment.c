#include "tools/editor/account/appointment.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/command/operate/host.h"
#include "tools/command/output.h"
#include "tools/editor/account/commands.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/store.h"
#include "tools/editor/http/settings.h"

/* The editor's address, as a passkey sees it. */
struct site {
	char origin[NODE_CONFIG_URL_BYTES + 16], host[NODE_CONFIG_URL_BYTES];
	const char *path;
};

/* Returns whether browsers offer passkeys there.  A loopback address becomes localhost. */
static bool find_site(const char *url, struct site *ret_site)
{
	bool is_secure = strncmp(url, "https://", 8) == 0;
	const char *host = strstr(url, "//") != NULL ? strstr(url, "//") + 2 : "";
	size_t len = strncmp(host, "[::1]", 5) == 0 ? 5 : strcspn(host, ":/");
	char *name = ret_site->host;

	snprintf(name, sizeof ret_site->host, "%.*s", (int)len, host);
	if (!is_secure && (strcmp(name, "127.0.0.1") == 0 || strcmp(name, "[::1]") == 0))
		snprintf(name, sizeof ret_site->host, "localhost");
	ret_site->path = host + len + strspn(host + len, ":0123456789");
	snprintf(ret_site->origin, sizeof ret_site->origin, "%s://%s%.*s",
		 is_secure ? "https" : "http", name, (int)(ret_site->path - host - len),
		 host + len);
	return is_secure ? name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789.-")] == '\0' &&
				   name[strspn(name, "0123456789.")] != '\0'
			 : strcmp(name, "localhost") == 0;
}

/* The passkey's link is left out, so that a stolen mailbox or mail queue cannot cast a vote.  As in
 * `fedcat editor invite`, an invitation never goes to a stored address. */
static bool send_mail(const struct tools_call *call, const struct editor_settings *settings,
		      const struct editor_invitation *invitation, const char *link)
{
	const struct editor_message message = {
		.kind = link != NULL ? "officer_invitation" : "officer",
		.to = link != NULL ? invitation->email : invitation->result.email,
		.language = invitation->result.language,
		.link = link != NULL ? link : ""};
	struct node_error error;

	if (settings->mail.server[0] == '\0' || message.to == NULL || message.to[0] == '\0')
		return false;
	if (editor_outbox_add(settings->dir, &message, &error) == 0)
		return true;
	tools_terminal_print(&call->err, "Warning: no email is sent: %s.\n", error.text);
	return false;
}

static int add(const struct tools_call *call, const char *name, struct catalog_value **answer)
{
	char url[NODE_CONFIG_URL_BYTES], link[3 * sizeof url];
	struct editor_invitation invitation = {0};
	struct editor_settings settings;
	struct catalog_value *request;
	struct node_error error;
	struct site site;
	int status, r = editor_settings_load(call, &settings, &error);

	if (r != 0)
		return tools_call_fail_code(call, r, &error);
	editor_settings_url(&settings, url);
	if (!find_site(url, &site))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "passkeys do not work at %s; give the editor's https "
				       "address, with a host name, in --url",
				       url);
	r = editor_store_read(settings.dir, name, &invitation.result);
	/* An invitation that has not been accepted may have expired with the earlier link. */
	if (r == 0 && invitation.result.invitation.hash[0] != '\0' &&
	    invitation.result.invitation.expires_s <= time(NULL))
		r = -ENOENT;
	request = tools_call_request("officer-add");
	catalog_map_text(&request, "name", r == 0 ? invitation.result.name : name);
	catalog_map_text(&request, "origin", site.origin);
	catalog_map_text(&request, "rp_id", site.host);
	status = tools_host_send(call, request, answer);
	if (status == 0 && r != 0)
		status = editor_commands_reset(call, NULL, name, &settings, &invitation);
	if (status != 0)
		return status;
	snprintf(link, sizeof link, "%s%s/council/register/%s", site.origin, site.path,
		 catalog_value_get_text(*answer, "token"));
	catalog_value_free(catalog_value_take(*answer, "token"));
	catalog_map_text(answer, "link", link);
	snprintf(link, sizeof link, "%s%s/invitation/%s", site.origin, site.path, invitation.token);
	catalog_map_text(answer, "invitation", r != 0 ? link : NULL);
	catalog_map_bool(answer, "mailed",
			 send_mail(call, &settings, &invitation, r != 0 ? link : NULL));
	return 0;
}

/* Only the links go to standard output. */
static void print_links(const struct tools_call *call, const struct catalog_value *answer)
{
	const char *invitation = catalog_value_get_text(answer, "invitation");
	bool has_two = invitation[0] != '\0';

	tools_terminal_print(&call->out, "%s%s%s\n", invitation, has_two ? "\n" : "",
			     catalog_value_get_text(answer, "link"));
	fflush(stdout);
	tools_terminal_say(&call->err,
			   "%s registers the passkey for voting. It works once, for three days. "
			   "Give it only to %s.%s",
			   has_two ? "The first link creates an account in the editor. The second"
				   : "This link",
			   catalog_value_get_text(answer, "name"),
			   catalog_value_get_bool(answer, "replaced")
				   ? " The previous passkey or link no longer works."
				   : "");
	if (catalog_value_get_bool(answer, "mailed"))
		tools_terminal_say(&call->err,
				   "The editor will email %s, but not the link for the passkey.",
				   has_two ? "the first link" : "a notice");
}

static void print_list(const struct tools_call *call, const struct catalog_value *officers)
{
	for (size_t i = 0; i < catalog_value_count(officers); i++) {
		const struct catalog_value *officer = catalog_value_at(officers, i, NULL);
		bool has_key = catalog_value_get_bool(officer, "registered");
		char expires[TOOLS_OUTPUT_TEXT_BYTES];

		tools_output_time(catalog_value_get_text(officer, "expires"), expires);
		tools_terminal_text(&call->out, TOOLS_TERMINAL_BOLD,
				    catalog_value_get_text(officer, "name"));
		tools_terminal_print(
			&call->out, " at %s: %s %s\n", catalog_value_get_text(officer, "origin"),
			has_key ? "passkey" : "no passkey; link valid until",
			has_key ? catalog_value_get_text(officer, "fingerprint") : expires);
	}
	if (catalog_value_count(officers) == 0)
		tools_terminal_say(&call->out, "This node has no officers.");
}

bool editor_appointment_exists(struct catalog_value *answer, const char *name)
{
	const struct catalog_value *officers = catalog_value_get(answer, "officers");
	bool exists = false;

	for (size_t i = 0; i < catalog_value_count(officers); i++)
		exists |= strcasecmp(catalog_value_get_text(catalog_value_at(officers, i, NULL),
							    "name"),
				     name) == 0;
	catalog_value_free(answer);
	return exists;
}

int tools_command_charter_officer(const struct tools_call *call)
{
	const char *action = call->words[0], *name = call->word_count > 1 ? call->words[1] : NULL;
	bool adds = strcmp(action, "add") == 0, removes = strcmp(action, "remove") == 0;
	struct catalog_value *answer = NULL, *request;
	int status;

	if (name != NULL ? !adds && !removes : strcmp(action, "list") != 0)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "expected 'add NAME', 'remove NAME' or 'list'");
	if (adds && !editor_store_is_name(name))
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "invalid user name; see 'fedcat editor users'");
	if (adds) {
		status = add(call, name, &answer);
	} else {
		request = tools_call_request(removes ? "officer-remove" : "officer-list");
		catalog_map_optional(&request, "name", name);
		status = tools_host_send(call, request, &answer);
	}
	if (status == 0 && call->json)
		status = tools_call_print_json(call, answer);
	else if (status == 0 && adds)
		print_links(call, answer);
	else if (status == 0 && removes)
		tools_terminal_say(&call->out,
				   "%s is no longer an officer. The account in the editor remains.",
				   name);
	else if (status == 0)
		print_list(call, catalog_value_get(answer, "officers"));
	catalog_value_free(answer);
	return status;
}
