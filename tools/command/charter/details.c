#include "tools/command/charter/details.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/language_tag.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/details.h"
#include "catalog/ledger/log/logo.h"
#include "catalog/model/entry.h"
#include "catalog/vocabulary/reader_country.h"
#include "node/base64.h"
#include "node/home/datadir.h"
#include "tools/command/publish/via.h"
#include "tools/command/signing.h"

#define LABEL_COLUMNS 20

static void print_line(const struct tools_terminal *out, const char *label, const char *text)
{
	tools_terminal_cell(out, TOOLS_TERMINAL_DIM, label, LABEL_COLUMNS - 1);
	tools_terminal_print(out, " ");
	tools_terminal_wrap(out, TOOLS_TERMINAL_PLAIN, text[0] != '\0' ? text : "(not set)",
			    LABEL_COLUMNS);
}

static void print_hosting(const struct tools_terminal *out, const struct catalog_value *details)
{
	int days = (int)catalog_value_get_int(details, "interval", CATALOG_DETAILS_INTERVAL_DAYS);
	char text[sizeof "-2147483648 days"];

	if (catalog_value_get_text(details, "host")[0] == '\0')
		return;
	(void)snprintf(text, sizeof text, "%d day%s", days, days == 1 ? "" : "s"); /* it fits */
	print_line(out, "Host", catalog_value_get_text(details, "host"));
	if (catalog_value_get(details, "custody") != NULL)
		print_line(out, "Key", "kept by the host, which can publish as this member");
	print_line(out, "Update interval", text);
}

static int print_member(const struct tools_call *call, const struct catalog_value *member)
{
	const struct catalog_value *details = catalog_value_get(member, "details");
	const struct catalog_value *texts = catalog_value_get(details, "description");
	const struct tools_terminal *out = &call->out;

	if (call->json)
		return tools_call_print_json(call, member);
	print_line(out, "Member", catalog_value_get_text(member, "name"));
	print_line(out, "Title", catalog_value_get_text(member, "title"));
	if (catalog_value_type(details) == CATALOG_VALUE_NULL) {
		tools_terminal_say(out, "This node hides the member; see 'fedcat hidden'.");
		return 0;
	}
	if (catalog_value_get_text(details, "other_title")[0] != '\0')
		print_line(out, "Second name", catalog_value_get_text(details, "other_title"));
	print_line(out, "Contact", catalog_value_get_text(details, "contact"));
	print_line(out, "Home page", catalog_value_get_text(details, "homepage"));
	if (catalog_value_get(details, "place") != NULL)
		print_line(out, "Default place", catalog_value_get_text(details, "place"));
	if (catalog_value_get(details, "city") != NULL)
		print_line(out, "Default city", catalog_value_get_text(details, "city"));
	if (catalog_value_get(details, "colour") != NULL)
		print_line(out, "Colour", catalog_value_get_text(details, "colour"));
	if (catalog_value_get(details, "site") != NULL)
		print_line(out, "Own domain", catalog_value_get_text(details, "site"));
	print_line(out, "Node URL", catalog_value_get_text(details, "url"));
	print_line(out, "Inbox", catalog_value_get_text(details, "inbox"));
	if (catalog_value_get_bool(details, "applications"))
		print_line(out, "Applications",
			   catalog_value_get_text(details, "inbox")[0] != '\0'
				   ? "accepted"
				   : "accepted, but not linked until an inbox is announced");
	print_hosting(out, details);
	if (catalog_value_count(texts) == 0)
		print_line(out, "Description", "");
	for (size_t i = 0; i < catalog_value_count(texts); i++) {
		char label[sizeof "Description ()" + CATALOG_LANGUAGE_TAG_BYTES] = "Description";
		const char *tag, *text = catalog_value_text(catalog_value_at(texts, i, &tag));

		if (strcmp(tag, "und") != 0)
			(void)snprintf(label, sizeof label, "Description (%s)", tag); /* it fits */
		print_line(out, label, text != NULL ? text : "");
	}
	return 0;
}

int tools_command_details_show(const struct tools_call *call)
{
	struct catalog_value *answer = NULL, *request;
	struct node_client *client = NULL;
	int status = tools_call_open(call, &client);

	if (status != 0)
		return status;
	request = tools_call_request("member");
	catalog_map_optional(&request, "member", call->words[0]);
	status = tools_call_ask(call, client, request, &answer);
	if (status == 0)
		status = print_member(call, answer);
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}

/* Split "[LANG=]TEXT" and return the text.  A longer first subtag than a language has is taken as
 * the start of the text. */
static const char *split_description(const char *value, char ret_tag[CATALOG_LANGUAGE_TAG_BYTES])
{
	size_t len = strcspn(value, "=");
	char tag[CATALOG_LANGUAGE_TAG_BYTES] = "";

	if (value[len] == '=' && len < sizeof tag && strcspn(value, "-=") <= 3)
		memcpy(tag, value, len);
	if (catalog_language_tag_is_valid(tag)) {
		catalog_language_tag_normalise(tag, ret_tag);
		return value + len + 1;
	}
	(void)snprintf(ret_tag, CATALOG_LANGUAGE_TAG_BYTES, "%s",
		       value[0] == '\0' ? CATALOG_DETAILS_ALL_LANGUAGES : "und"); /* it fits */
	return value;
}

/* Add the values of --description to the request.  Returns 0 or an exit status. */
static int add_descriptions(const struct tools_call *call, struct catalog_value **request)
{
	struct catalog_value *texts = catalog_value_new_map();

	for (size_t i = 0; i < call->given_count; i++) {
		char tag[CATALOG_LANGUAGE_TAG_BYTES];
		const char *text;

		if (strcmp(call->given[i].option->name, "description") != 0)
			continue;
		text = split_description(call->given[i].value, tag);
		if (catalog_value_get(texts, tag) != NULL) {
			catalog_value_free(texts);
			return tools_call_fail(
				call, TOOLS_EXIT_USAGE,
				"--description is given twice for one language; start "
				"each text with its language, as in fr=TEXT");
		}
		catalog_map_named(&texts, tag, catalog_value_new_string(text));
	}
	catalog_map_value(request, "description", texts);
	return 0;
}

/* Add the file that --logo names.  Returns 0 or an exit status. */
static int add_logo(const struct tools_call *call, struct catalog_value **request)
{
	const char *path = tools_call_option(call, "logo");
	struct catalog_buffer png = {0};
	struct node_error error;
	int r;

	if (path == NULL || path[0] == '\0') {
		catalog_map_optional(request, "logo", path);
		return 0;
	}
	r = node_datadir_read(path, CATALOG_LOGO_BYTES_MAX, &png, &error);
	if (r == -E2BIG || (r == 0 && png.len == 0))
		r = node_error_set(&error, -EINVAL,
				   "invalid logo; expected " CATALOG_LOGO_EXPECTED);
	if (r == 0)
		catalog_map_value(request, "logo", node_base64_value(catalog_buffer_span(&png)));
	catalog_buffer_close(&png);
	return r == 0 ? 0 : tools_call_fail_code(call, r, &error);
}

/* The caller owns *ret_request, also after a failure.  Returns 0 or an exit status. */
static int make_request(const struct tools_call *call, struct catalog_value **ret_request)
{
	const char *applications = tools_call_option(call, "applications");
	const char *place = tools_call_option(call, "place");
	unsigned long days = 0;
	int status;

	if (tools_call_number(call, "interval", 1, CATALOG_DETAILS_INTERVAL_DAYS_MAX, 0, &days) !=
	    0)
		return TOOLS_EXIT_USAGE;
	if (applications != NULL && tools_call_option(call, "via") != NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "--applications is only for a member with its own node");
	if (place != NULL && place[0] != '\0' && catalog_reader_country_name(place) == NULL)
		return tools_call_fail(
			call, TOOLS_EXIT_USAGE,
			"--place needs the two-letter code of a country, such as KE");
	*ret_request = tools_call_request("member-set");
	if (applications != NULL)
		catalog_map_bool(ret_request, "applications", strcmp(applications, "yes") == 0);
	if (days > 0)
		catalog_map_count(ret_request, "interval", days);
	catalog_map_optional(ret_request, "contact", tools_call_option(call, "contact"));
	catalog_map_optional(ret_request, "homepage", tools_call_option(call, "homepage"));
	catalog_map_optional(ret_request, "place", place);
	catalog_map_optional(ret_request, "city", tools_call_option(call, "city"));
	catalog_map_optional(ret_request, "url", tools_call_option(call, "url"));
	catalog_map_optional(ret_request, "inbox", tools_call_option(call, "inbox"));
	catalog_map_optional(ret_request, "colour", tools_call_option(call, "colour"));
	catalog_map_optional(ret_request, "site", tools_call_option(call, "site"));
	status = add_logo(call, ret_request);
	if (status != 0)
		return status;
	if (tools_call_option(call, "description") != NULL)
		return add_descriptions(call, ret_request);
	if (catalog_value_count(*ret_request) == 1 && tools_call_option(call, "via") == NULL)
		return tools_call_fail(call, TOOLS_EXIT_USAGE,
				       "nothing to set; give --contact, --homepage, --description, "
				       "--place, --logo, --colour, --site, --url, --inbox or "
				       "--applications");
	return 0;
}

int tools_command_details_set(const struct tools_call *call)
{
	struct catalog_value *answer = NULL, *request = NULL;
	struct node_client *client = NULL;
	struct tools_via *via = NULL;
	int status = make_request(call, &request);

	if (status == 0)
		status = tools_via_open(call, &via, &client);
	if (status == 0 && via == NULL && tools_call_option(call, "interval") != NULL)
		status = tools_call_fail(call, TOOLS_EXIT_USAGE,
					 "--interval is only for a hosted member; add --via URL");
	if (status == 0 && via != NULL)
		tools_via_add_details(via, &request);
	else if (status == 0)
		status = tools_call_open_to_sign(call, &client);
	if (status == 0)
		status = tools_signing_ask(call, client, request, &answer);
	else
		catalog_value_free(request);
	if (status == 0)
		status = tools_via_finish(via, &answer);
	if (status == 0)
		status = print_member(call, answer);
	if (status == 0 && !call->json)
		tools_terminal_say(&call->out, "%s",
				   catalog_value_get_bool(answer, "changed")
					   ? "The details are published."
					   : "The details are unchanged; nothing was signed.");
	if (status == 0 && !call->json) {
		tools_signing_show_wait(&call->out, answer);
		tools_via_show(&call->out, answer);
	}
	tools_via_free(via);
	catalog_value_free(answer);
	node_client_close(client);
	return status;
}
