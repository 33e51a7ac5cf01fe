#include "tools/editor/secretariat/complaints.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/log/hidden.h"
#include "catalog/model/id.h"
#include "tools/command/call.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/staff_inbox/list.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/status.h"
#include "tools/editor/mail/notify.h"

#define TITLE_MAX 1000

void editor_complaints_add(struct editor_request *request, size_t count_max)
{
	if (request->editor->hosted[0] == '\0') /* the inbox's section reports a failure */
		(void)editor_staff_inbox_list_fill(request, EDITOR_STAFF_INBOX_COMPLAINTS,
						   node_view_map(request->view, "complaints"),
						   count_max);
}

/* A hidden or withdrawn listing has no text. */
static void add_listing(struct editor_request *request, const char *target)
{
	struct node_view *view = node_view_map(request->view, "dataset");
	struct catalog_value *message = tools_call_request("show"), *answer = NULL;
	char member[EDITOR_MEMBER_BYTES];
	const char *id = editor_inbox_split_target(target, member);

	catalog_map_text(&message, "member", member);
	catalog_map_text(&message, "id", id);
	(void)editor_request_ask(request, message, &answer); /* or it stays NULL */
	node_page_member(&request->page, view, "member", member);
	node_view_text(view, "local_id", id);
	node_page_text(&request->page, view, "heading",
		       catalog_value_get(catalog_value_get(answer, "listing"), "title"), TITLE_MAX);
	node_page_text(&request->page, view, "abstract",
		       catalog_value_get(catalog_value_get(answer, "listing"), "description"),
		       TITLE_MAX);
	catalog_value_free(answer);
}

/* A member with a server of its own has no accounts here. */
static void tell_member(struct editor_request *request, const char *target, const char *reason)
{
	struct editor *editor = request->editor;
	char member[EDITOR_MEMBER_BYTES];

	(void)editor_inbox_split_target(target, member); /* the message quotes no id */
	if (strcmp(member, request->member) == 0 ||
	    editor_tenants_find(editor->tenants, member, &editor) == 0)
		editor_notify_hidden(editor, reason);
}

/* The reason is in the query, because the passkey signs it.  Returns 1 to show the page. */
static int offer_hiding(struct editor_request *request, const char *target)
{
	struct catalog_value *message = tools_call_request("officer-hiding"), *hiding = NULL;
	const char *reason = editor_request_query(request, "reason");
	const char *posted = editor_request_field(request, "do");
	char subject[sizeof "personal-data " + EDITOR_MEMBER_BYTES + CATALOG_ID_BYTES_MAX];
	enum catalog_hidden_reason known;
	int r;

	if (catalog_hidden_reason_parse(reason, &known) != 0)
		reason = "legal";
	snprintf(subject, sizeof subject, "%s %s", reason, target);
	if (strcmp(posted, "hide") == 0 || strcmp(posted, "unhide") == 0) {
		r = editor_officer_act(request, posted, posted[0] == 'h' ? subject : target, NULL);
		if (r == 0 && posted[0] == 'h')
			tell_member(request, target, reason);
		if (r != 1) {
			catalog_value_free(message);
			return r != 0 ? r : editor_response_return(request, NULL, request->target);
		}
	}
	catalog_map_text(&message, "officer", request->user.name);
	catalog_map_text(&message, "subject", target);
	r = editor_request_ask(request, message, &hiding);
	node_view_copy(request->view, hiding, "hidden delisted own");
	if (catalog_value_get_bool(hiding, "hidden"))
		reason = catalog_value_get_text(hiding, "reason");
	node_view_text(request->view, "reason", reason);
	if (catalog_value_get_bool(hiding, "own"))
		editor_officer_add_passkey(request, "unhide", target, NODE_WORDS("Show it again"));
	else
		editor_officer_add_passkey(request, "hide", subject, NODE_WORDS("Hide here now"));
	catalog_value_free(hiding);
	return r != 0 ? r : 1;
}

static int handle_one(struct editor_request *request)
{
	struct editor_inbox_request item = {0};
	int r = request->is_post && editor_request_field(request, "do")[0] == '\0'
			? editor_staff_inbox_reply(request)
			: 1;

	if (r != 1)
		return r;
	r = editor_staff_inbox_read(request, request->segment, &item);
	if (r == 0)
		r = offer_hiding(request, item.listing);
	if (r == 1) {
		add_listing(request, item.listing);
		editor_staff_inbox_describe(request, &item);
		r = editor_response_page(request, "complaint", NODE_WORDS("Legal complaint"));
	}
	editor_inbox_close(&item);
	return r == -ENOENT ? editor_inbox_status_missing(request) : r;
}

int editor_complaints_handle(struct editor_request *request)
{
	int r = editor_officer_require(request, "complaints");

	if (r != 0)
		return r;
	if (request->segment[0] != '\0')
		return handle_one(request);
	if (request->is_post)
		return editor_staff_inbox_delete(request);
	node_view_flag(request->view, "selectable", true);
	r = editor_staff_inbox_list_fill(request, EDITOR_STAFF_INBOX_COMPLAINTS, request->view, 0);
	return r != 0 ? r : editor_response_page(request, "complaints", NODE_WORDS("Complaints"));
}
