#include "tools/editor/inbox/status.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "node/http/page/names.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/applicant.h"
#include "tools/editor/inbox/brand.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/inbox/terms.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/inbox/visit.h"

/* The heading has the decision, or else the last message.  The stewards' names are left out. */
static void add_conversation(struct node_view *view, const struct editor_inbox_request *stored)
{
	const struct editor_inbox_message *head = editor_inbox_decision(stored);
	const struct editor_inbox_message *end = stored->messages + stored->message_count;
	struct node_view *messages = node_view_list(view, "messages");
	int r = editor_inbox_check_message(stored, EDITOR_INBOX_ANSWERED, "?");

	if (head == NULL && stored->state == EDITOR_INBOX_ASKED)
		head = end - 1;
	node_view_text(view, "state",
		       editor_inbox_state_name(head != NULL ? head->state : stored->state));
	node_view_text(view, "latest", head != NULL ? head->text : "");
	editor_response_add_time(view, "changed", NODE_VIEW_DATE,
				 head != NULL ? head->time_s : stored->changed_s);
	node_view_text(view, "writing",
		       r == 0                                     ? "open"
		       : stored->kind >= EDITOR_INBOX_APPLICATION ? ""
		       : r == -EBUSY                              ? "wait"
								  : "full");
	for (const struct editor_inbox_message *one = stored->messages; one < end; one++) {
		struct node_view *message;

		if (editor_inbox_is_silent(one) || (one == head && one + 1 == end))
			continue;
		message = node_view_map(messages, NULL);
		node_view_text(message, "state", editor_inbox_state_name(one->state));
		node_view_text(message, "text", one != head ? one->text : "");
		editor_response_add_time(message, "date", NODE_VIEW_DATE, one->time_s);
	}
}

static void add_title(struct node_view *view, const struct editor_inbox_request *stored)
{
	bool is_machine = stored->translation[0] != '\0';

	node_view_text(view, "text", is_machine ? stored->translation : stored->title);
	if (is_machine)
		node_page_original(view, "original_title", stored->title, "und", "und");
}

static void add_request(struct editor_request *request, const struct editor_inbox_request *stored)
{
	struct node_view *view = request->view, *sent = node_view_map(view, "sent");
	char link[EDITOR_INBOX_LINK_BYTES];

	node_view_text(view, "token", request->segment);
	node_view_text(view, "link", editor_inbox_visit_link(request, request->segment, link));
	node_view_text(view, "action", request->target);
	node_view_flag(view, "access", stored->kind == EDITOR_INBOX_ACCESS);
	node_view_flag(view, "complaint", stored->kind == EDITOR_INBOX_COMPLAINT);
	node_view_print(view, "revision", "%zu", stored->message_count);
	add_title(node_view_map(view, "dataset"), stored);
	node_view_text(view, "dataset_id", stored->listing);
	editor_inbox_brand_add(request, stored->kind, stored->is_erased ? "" : stored->listing);
	editor_response_add_time(view, "expires", NODE_VIEW_DATE, editor_inbox_deletion_s(stored));
	node_view_flag(view, "has_access", editor_inbox_has_access(stored));
	editor_response_add_time(sent, "date", NODE_VIEW_DATE, stored->created_s);
	node_view_copy(sent, stored->record, "name email institution purpose period");
	if (stored->terms.country[0] != '\0')
		node_names_add(&request->page, sent, "country", "country", stored->terms.country);
	else
		node_view_text(sent, "country", stored->country);
	node_view_flag(view, "email_confirmed", stored->is_confirmed);
	node_view_flag(view, "asks_code",
		       request->editor->host->settings.mail.server[0] != '\0' &&
			       stored->code[0] != '\0' && editor_outbox_is_address(stored->email));
	node_view_flag(view, "may_copy", stored->notice >= EDITOR_INBOX_NOTICE_COPY);
	add_conversation(view, stored);
}

int editor_inbox_status_missing(struct editor_request *request)
{
	const char *title = NODE_WORDS("Request not found");
	const char *text = NODE_WORDS(
		"Check that the link is complete. The request may have been withdrawn or "
		"deleted.");

	/* At the node's own member, the link could be that of a complaint or an application. */
	if (request->editor->is_public && request->editor->hosted[0] != '\0')
		return editor_inbox_brand_not_found(request, EDITOR_INBOX_ACCESS, title, text);
	return editor_response_error(request, 404, title, text);
}

static int show_failure(struct editor_request *request, int code)
{
	if (code == -ENOENT)
		return editor_inbox_status_missing(request);
	return node_error_set(&request->error, -EIO, "cannot use a file in %s/%s: %s",
			      request->editor->dir, EDITOR_INBOX_DIR, node_error_words(code));
}

static int show(struct editor_request *request, const char *template)
{
	static const char *const titles[] = {
		[EDITOR_INBOX_ACCESS] = NODE_WORDS("Your access request"),
		[EDITOR_INBOX_PROBLEM] = NODE_WORDS("Your problem report"),
		[EDITOR_INBOX_APPLICATION] = NODE_WORDS("Your application"),
		[EDITOR_INBOX_COMPLAINT] = NODE_WORDS("Legal complaint"),
	};
	struct editor_inbox_request stored;
	int r = editor_inbox_find(request->editor->dir, request->segment, &stored);

	if (r != 0)
		return show_failure(request, r);
	add_request(request, &stored);
	editor_inbox_terms_add_accepted(request, &stored);
	if (stored.kind == EDITOR_INBOX_APPLICATION)
		r = editor_applicant_add(request, &stored);
	if (r == 0)
		r = editor_response_page(request, template, titles[stored.kind]);
	editor_inbox_close(&stored);
	return r;
}

int editor_inbox_status_show(struct editor_request *request)
{
	return show(request, "inbox-status");
}

/* Returns 0 also if this answer has already been stored. */
static int store_answer(struct editor_request *request, const char *text)
{
	struct editor_inbox_message message = {.state = EDITOR_INBOX_ANSWERED, .text = text};
	size_t revision = strtoul(editor_request_field(request, "revision"), NULL, 10);
	const char *dir = request->editor->dir;
	struct editor_inbox_request stored, changed;
	int r = editor_inbox_find(dir, request->segment, &stored);

	if (r != 0)
		return r;
	if (revision < stored.message_count && editor_inbox_is_silent(&stored.messages[revision]))
		revision++;
	r = editor_inbox_append(dir, stored.id, revision, &message, &changed);
	if (r == -EBUSY || r == -EMLINK) /* the page that had a form is out of date */
		r = -ESTALE;
	editor_inbox_close(&stored);
	if (r == 0) {
		editor_inbox_visit_notify(request, "answered", &changed, request->segment);
		editor_inbox_close(&changed);
	} else if (r == -ESTALE && editor_inbox_find(dir, request->segment, &stored) == 0) {
		if (revision < stored.message_count &&
		    stored.messages[revision].state == EDITOR_INBOX_ANSWERED &&
		    strcmp(stored.messages[revision].text, text) == 0)
			r = 0;
		editor_inbox_close(&stored);
	}
	return r;
}

int editor_inbox_status_answer(struct editor_request *request)
{
	const char *typed = editor_request_field(request, "answer");
	char *text = editor_inbox_text_clean(typed, true);
	int r = text != NULL ? store_answer(request, text) : -ENOMEM;

	free(text);
	if (r == 0)
		return editor_inbox_visit_redirect(request, request->segment);
	if (r == -ENOENT)
		return show_failure(request, r);
	node_view_text(request->view, "answer", typed);
	if (r == -EINVAL || r == -E2BIG) {
		request->status = 422;
		node_page_label(&request->page, request->view, "error",
				r == -EINVAL ? NODE_WORDS("Enter your answer.")
					     : NODE_WORDS("This text is too long. Shorten it."));
	} else if (r == -ESTALE) {
		request->status = 409;
		node_page_label(&request->page, request->view, "failure",
				NODE_WORDS("The status has changed since you opened this page."));
	} else {
		editor_inbox_visit_fail(request, r);
	}
	return show(request, "inbox-status");
}

int editor_inbox_status_code(struct editor_request *request)
{
	struct editor_inbox_request stored;
	int r = editor_inbox_find(request->editor->dir, request->segment, &stored);

	if (r == 0)
		r = editor_inbox_confirm(request->editor->dir, stored.id,
					 editor_request_field(request, "code"));
	editor_inbox_close(&stored);
	if (r == 0)
		return editor_inbox_visit_redirect(request, request->segment);
	if (r == -EKEYREJECTED) {
		request->status = 422;
		node_view_flag(request->view, "wrong_code", true);
	} else {
		editor_inbox_visit_fail(request, r);
	}
	return show(request, "inbox-status");
}

/* Only the applicant's own node can sign its second name, so `fedcat join` asks for that too. */
static int answer_command(struct editor_request *request, const char *problem)
{
	struct editor_inbox_request stored = {0};
	struct catalog_buffer text = {0};
	int r = catalog_buffer_print(&text, "%s", problem != NULL ? problem : "ok");

	if (r == 0 && problem == NULL && editor_request_field(request, "other_title")[0] != '\0' &&
	    editor_inbox_find(request->editor->dir, request->segment, &stored) == 0)
		r = catalog_buffer_print(&text, "\n%s", stored.application.other_title);
	if (r == 0)
		r = editor_response_bytes(request, "text/plain", NULL, catalog_buffer_span(&text));
	editor_inbox_close(&stored);
	catalog_buffer_close(&text);
	return r;
}

int editor_inbox_status_join(struct editor_request *request)
{
	const char *problem = editor_applicant_attach(request);

	if (strcmp(editor_request_field(request, "format"), "text") == 0)
		return answer_command(request, problem);
	if (problem == NULL)
		return editor_inbox_visit_redirect(request, request->segment);
	node_view_text(request->view, "pasted", editor_request_field(request, "request"));
	return show(request, "inbox-status");
}

int editor_inbox_status_confirm(struct editor_request *request)
{
	return show(request, "inbox-withdraw");
}

/* A request that is already gone counts as deleted, because the form may be sent twice. */
int editor_inbox_status_withdraw(struct editor_request *request)
{
	struct editor_inbox_request stored;
	int r = editor_inbox_find(request->editor->dir, request->segment, &stored);

	if (r == 0) {
		r = editor_offer_revoke(request, stored.id);
		if (r == 0)
			r = editor_inbox_remove(request->editor->dir, stored.id);
		if (r == 0)
			editor_inbox_visit_notify(request, "withdrawn", &stored, request->segment);
		editor_inbox_close(&stored);
	}
	if (r != 0 && r != -ENOENT)
		return show_failure(request, r);
	return editor_response_redirect(request, NULL, "/withdrawn?lang=%s",
					request->page.locale.tag);
}

int editor_inbox_status_withdrawn(struct editor_request *request)
{
	if (request->editor->hosted[0] != '\0') /* otherwise it may have been a complaint */
		editor_inbox_brand_add(request, EDITOR_INBOX_ACCESS, "");
	return editor_response_page(request, "inbox-withdrawn",
				    NODE_WORDS("Withdrawn and deleted"));
}
