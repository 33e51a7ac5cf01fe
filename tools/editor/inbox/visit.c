#include "tools/editor/inbox/visit.h"

#include <errno.h>
#include <stdio.h>

#include "node/clock.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/throttle.h"

/* Each uses other buckets of the throttle: an address and all addresses, for one inbox; an address,
 * for all inboxes. */
static const struct editor_throttle_limit request_limits[EDITOR_THROTTLE_LIMITS] = {
	[0] = {10, 360000}, [1] = {60, 60000}};
static const struct editor_throttle_limit page_limits[EDITOR_THROTTLE_LIMITS] = {[2] = {300, 200}};
static const struct editor_throttle_limit warning_limits[EDITOR_THROTTLE_LIMITS] = {
	[1] = {1, 60000}};

static int take(struct editor_request *request, const char *action,
		const struct editor_throttle_limit limits[EDITOR_THROTTLE_LIMITS])
{
	unsigned wait_s = editor_throttle_take_with(request->editor->inbox, limits, action,
						    request->peer, node_clock_ms());
	char text[16];

	if (wait_s == 0)
		return 0;
	(void)snprintf(text, sizeof text, "%u", wait_s); /* it fits */
	return editor_response_header(request, "Retry-After", text) == 0 ? -EUSERS : -ENOMEM;
}

int editor_inbox_visit_admit(struct editor_request *request)
{
	int r;

	editor_gate_find_client(request);
	r = take(request, "page", page_limits);
	if (r == 0) /* status pages also work without the member */
		(void)editor_member(request->editor, request->member, NULL);
	return r;
}

int editor_inbox_visit_count(struct editor_request *request, enum editor_inbox_kind kind)
{
	/* No member can have the names of the officers' buckets. */
	int r = take(request,
		     kind == EDITOR_INBOX_APPLICATION ? "/apply"
		     : kind == EDITOR_INBOX_COMPLAINT ? "/complain"
						      : request->editor->hosted,
		     request_limits);

	if (r == 0 && request->editor->hosted[0] != '\0')
		r = editor_inbox_check_room(request->editor->dir, request->editor->hosted, kind);
	return r;
}

const char *editor_inbox_visit_link(const struct editor_request *request, const char *token,
				    char room[EDITOR_INBOX_LINK_BYTES])
{
	(void)snprintf(room, EDITOR_INBOX_LINK_BYTES, "%s/status/%s", request->editor->url,
		       token); /* it fits */
	return room;
}

int editor_inbox_visit_redirect(struct editor_request *request, const char *token)
{
	return request->page.lang != NULL
		       ? editor_response_redirect(request, NULL, "/status/%s?lang=%s", token,
						  request->page.locale.tag)
		       : editor_response_redirect(request, NULL, "/status/%s", token);
}

void editor_inbox_visit_notify(const struct editor_request *request, const char *event,
			       const struct editor_inbox_request *stored, const char *token)
{
	struct editor *owner = request->editor->owner;
	char link[EDITOR_INBOX_LINK_BYTES];

	if (owner->on_inbox != NULL)
		owner->on_inbox(owner, event, stored,
				editor_inbox_visit_link(request, token, link));
}

const char *editor_inbox_visit_fail(struct editor_request *request, int code)
{
	const char *text = NODE_WORDS("The service is not available. Try again in a few minutes.");

	request->status = 503;
	if (code == -EUSERS) {
		request->status = 429;
		text = NODE_WORDS("Too many requests have been sent. Try again in ten minutes.");
	} else if (code == -ENOENT) {
		request->status = 404;
		text = NODE_WORDS("This dataset is not in the catalogue.");
	} else if (code == -EREMOTE) {
		request->status = 410;
		text = EDITOR_INBOX_VISIT_MOVED;
	} else if (code == EDITOR_INBOX_NO_APPLICATIONS) {
		request->status = 404;
		text = NODE_WORDS("This member does not accept applications.");
	} else if (code == EDITOR_INBOX_NO_REQUESTS) {
		request->status = 404;
		text = NODE_WORDS("The publisher does not accept requests for this dataset.");
	} else if (code == EDITOR_INBOX_TERMS_CHANGED) {
		request->status = 409;
		text = NODE_WORDS(
			"The terms have changed. Read them before you send the form again.");
	} else if (code == -EMLINK) {
		node_view_flag(request->view, "is_full", true);
		text = NODE_WORDS("The recipient's inbox is full. Try again later, or contact the "
				  "recipient.");
	} else if (code == -ENOSPC || code == -EDQUOT || code == -EFBIG) {
		request->status = 507;
		text = NODE_WORDS(
			"The server's disk is full. Try again later, or contact the recipient.");
	}
	node_page_label(&request->page, request->view, "failure", text);
	/* The line has no path and no detail from the node, which could name the listing. */
	if (request->status >= 500 &&
	    editor_throttle_take_with(request->editor->inbox, warning_limits, "/warning", "",
				      node_clock_ms()) == 0)
		node_log_line(request->editor->log, NODE_LOG_WARNING,
			      "the inbox%s%s cannot accept requests: %s",
			      request->editor->hosted[0] != '\0' ? " of " : "",
			      request->editor->hosted,
			      code == -EMLINK ? "it is full; answer or delete some in the editor"
			      : code == -ENOTCONN ? "fedcatd is not running"
						  : node_error_words(code));
	return text;
}
