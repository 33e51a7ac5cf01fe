#include "tools/editor/inbox/applicant.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"
#include "catalog/base/quote.h"
#include "tools/command/call.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/text.h"

int editor_applicant_check_accepted(struct editor_request *request)
{
	struct catalog_value *member = NULL;
	int r = request->editor->hosted[0] == '\0'
			? editor_request_ask(request, tools_call_request("member"), &member)
			: 0;

	if (r == 0 && !catalog_value_get_bool(catalog_value_get(member, "details"), "applications"))
		r = EDITOR_INBOX_NO_APPLICATIONS;
	catalog_value_free(member);
	return r;
}

/* A hosted applicant replaces its request in its own editor. */
static bool takes_request(const struct editor_application *application)
{
	return application->stage < (application->is_offered ? EDITOR_APPLICATION_REQUESTED
							     : EDITOR_APPLICATION_DECLINED);
}

/* --- the status page -------------------------------------------------------------------------- */

static void add_quoted(struct node_view *view, const char *key, const char *text)
{
	struct catalog_buffer quoted = {0};

	node_page_take(view, key, &quoted,
		       text[0] != '\0' ? catalog_quote_shell(text, &quoted) : 0);
}

static void add_command(struct editor_request *request, struct node_view *view,
			const struct catalog_member *member)
{
	char federation[CATALOG_HASH_HEX_BYTES], spec[sizeof *member];
	struct catalog_value *own = NULL;

	(void)editor_request_ask(request, tools_call_request("member"), &own); /* or no URL */
	catalog_hash_to_hex(catalog_charter_head(request->charter), federation);
	node_view_text(view, "federation", federation);
	snprintf(spec, sizeof spec, "%s=%s,country=%s,sector=%s", member->name, member->title,
		 member->country, member->sector);
	add_quoted(view, "spec", spec);
	add_quoted(view, "url", catalog_value_get_text(catalog_value_get(own, "details"), "url"));
	catalog_value_free(own);
}

int editor_applicant_add(struct editor_request *request, const struct editor_inbox_request *stored)
{
	struct node_view *view = node_view_map(request->view, "application");
	struct editor_application application;
	struct catalog_value *council = NULL;
	int r;

	(void)editor_request_ask(request, tools_call_request("council"),
				 &council); /* or no votes */
	r = editor_application_read(request, stored, council, &application, NULL);
	editor_application_describe(request, view, stored, &application);
	if (takes_request(&application))
		add_command(request, node_view_map(view, "command"), &application.member);
	node_view_flag(view, "open",
		       editor_request_field(request, "request")[0] != '\0' ||
			       (application.stage == EDITOR_APPLICATION_RECEIVED &&
				!stored->application.needs_host));
	catalog_value_free(council);
	return r;
}

/* --- receiving a join request ----------------------------------------------------------------- */

struct attachment {
	struct editor_request *request;
	const char *text, *email;
	struct catalog_member member;
	struct catalog_value *council;
};

/* Returns -EEXIST if nothing would change. */
static int attach(void *arg, struct editor_inbox_request *stored)
{
	const struct attachment *attachment = arg;
	bool is_same = strcmp(stored->application.join, attachment->text) == 0;
	const char *email = attachment->email[0] != '\0' ? attachment->email : stored->email;
	struct editor_request *request = attachment->request;
	struct editor_application application;
	int r = stored->kind == EDITOR_INBOX_APPLICATION
			? editor_application_read(request, stored, attachment->council,
						  &application, NULL)
			: -ENOENT;

	if (r != 0)
		return r;
	if (is_same && strcmp(email, stored->email) == 0 &&
	    application.stage != EDITOR_APPLICATION_DECLINED)
		return -EEXIST;
	if (!takes_request(&application))
		return -ESTALE;
	if (catalog_charter_member_named(request->charter, attachment->member.name) != NULL)
		return -ENOTUNIQ;
	if (!is_same) /* also with the same key, because the officer checked the institution too */
		stored->application.confirmed_key = "";
	stored->application.join = attachment->text;
	stored->email = email;
	return editor_inbox_visit_count(request, EDITOR_INBOX_APPLICATION);
}

static int create(struct attachment *attachment, struct editor_inbox_request *ret_stored)
{
	const struct catalog_member *member = &attachment->member;
	struct editor_request *request = attachment->request;
	struct editor_inbox_request fields = {
		.kind = EDITOR_INBOX_APPLICATION,
		.language = request->page.words->tag,
		.email = "",
		.institution = member->title,
		.country = member->country,
		.application = {.sector = member->sector,
				.needs_host = member->node_count == 0,
				.short_name = member->name,
				.join = "",
				.hosted = ""},
	};
	/* The token is mailed, so it must not carry any text. */
	int r = strspn(request->segment, "0123456789abcdef") == EDITOR_INBOX_TOKEN_LEN &&
				request->segment[EDITOR_INBOX_TOKEN_LEN] == '\0'
			? editor_applicant_check_accepted(request)
			: -ENOENT;

	if (r == 0)
		r = attach(attachment, &fields);
	return r != 0 ? r
		      : editor_inbox_create(request->editor->dir, request->segment, &fields,
					    ret_stored);
}

static int store(struct attachment *attachment)
{
	struct editor_request *request = attachment->request;
	struct editor_inbox_request old, changed = {0};
	int r = editor_inbox_find(request->editor->dir, request->segment, &old);
	bool is_new = r == -ENOENT && attachment->email[0] != '\0';

	if (r == 0 && old.application.join[0] != '\0') /* a motion may propose it */
		r = editor_request_ask(request, tools_call_request("council"),
				       &attachment->council);
	if (r == 0)
		r = editor_inbox_update(request->editor->dir, old.id, attach, attachment, &changed);
	if (is_new)
		r = create(attachment, &changed);
	if (r == 0)
		editor_inbox_visit_notify(request, is_new ? "new" : "requested", &changed,
					  request->segment);
	catalog_value_free(attachment->council);
	editor_inbox_close(&changed);
	editor_inbox_close(&old);
	return r == -EEXIST ? 0 : r;
}

static const char *refuse(struct editor_request *request, unsigned status, const char *text)
{
	request->status = status;
	node_page_label(&request->page, request->view, "failure", text);
	return text;
}

const char *editor_applicant_attach(struct editor_request *request)
{
	struct attachment attachment = {.request = request,
					.email = editor_request_field(request, "email")};
	struct catalog_buffer text = {0};
	int r;

	if (attachment.email[0] != '\0' && !editor_inbox_text_is_email(attachment.email))
		return refuse(request, 422,
			      NODE_WORDS("Enter one email address, such as data@example.org."));
	r = editor_application_verify(request->charter, editor_request_field(request, "request"),
				      &attachment.member, &text);
	if (r != 0 && r != -ENOMEM)
		return refuse(request, 422,
			      r == -EPROTO
				      ? NODE_WORDS("This join request is for another federation.")
				      : NODE_WORDS("This join request is incomplete or has been "
						   "changed. Copy all its lines again."));
	if (r == 0)
		r = catalog_buffer_append(&text, "", 1);
	attachment.text = (const char *)text.bytes;
	if (r == 0)
		r = store(&attachment);
	catalog_buffer_close(&text);
	if (r == -ENOENT)
		return refuse(request, 404, NODE_WORDS("Request not found"));
	if (r == -ENOTUNIQ)
		return refuse(request, 409,
			      NODE_WORDS("A member already has this short name. Choose another."));
	if (r == -ESTALE)
		return refuse(request, 409,
			      NODE_WORDS("This application can no longer be changed. Contact the "
					 "secretariat."));
	return r == 0 ? NULL : editor_inbox_visit_fail(request, r);
}
