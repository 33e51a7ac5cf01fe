/* tools/editor/staff_inbox/module.c - every form repeats the revision of the request that it
 * showed, and changes nothing if there is a newer one. */
#include "tools/editor/staff_inbox/module.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/vocabulary/fold.h"
#include "node/http/page/mailto.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/staff_inbox/export.h"
#include "tools/editor/staff_inbox/hook.h"
#include "tools/editor/staff_inbox/list.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/inbox/status.h"
#include "tools/editor/inbox/terms.h"
#include "tools/editor/inbox/text.h"
#include "tools/editor/mail/notify.h"

#define FINGERPRINT_DIGITS 16

struct desk {
	pthread_mutex_t mutex; /* held from the check of a revision until the change is stored */
	struct editor_hook *hook;
	size_t open_count; /* guarded by the mutex, like counted_s */
	time_t counted_s;
};

static const struct reply {
	enum editor_inbox_state state;
	const char *action; /* in the audit log */
	const char *notice;
	const char *if_empty; /* NULL: the message is optional */
} replies[] = {
	{EDITOR_INBOX_GRANTED, "inbox-grant", NODE_WORDS("Access is granted."),
	 NODE_WORDS("Explain how to get the data.")},
	{EDITOR_INBOX_REFUSED, "inbox-refuse", NODE_WORDS("Your refusal is saved."), NULL},
	{EDITOR_INBOX_ASKED, "inbox-ask", NODE_WORDS("Your reply is saved."),
	 NODE_WORDS("Enter your reply.")},
	{EDITOR_INBOX_CLOSED, "inbox-close", NODE_WORDS("The report is closed."), NULL},
};

/* "No reply needed" */
static const struct reply noted = {EDITOR_INBOX_ASKED, "inbox-note", NULL, NULL};

/* A refusal after a grant. */
static const struct reply ending = {EDITOR_INBOX_ENDED, "inbox-end", NODE_WORDS("Access ended"),
				    NULL};

static bool is_complaints(const struct editor_request *request)
{
	return strstr(request->route->path, EDITOR_INBOX_COMPLAINTS_PATH) != NULL;
}

static bool is_queue(const struct editor_request *request)
{
	return strstr(request->route->path, EDITOR_APPLICATION_PATH) != NULL;
}

int editor_staff_inbox_read(struct editor_request *request, const char *id,
			    struct editor_inbox_request *ret_item)
{
	int r = editor_inbox_get(request->editor->dir, id, ret_item);

	if (r == 0 && ((ret_item->kind == EDITOR_INBOX_APPLICATION) != is_queue(request) ||
		       (ret_item->kind == EDITOR_INBOX_COMPLAINT) != is_complaints(request))) {
		editor_inbox_close(ret_item);
		return -ENOENT;
	}
	return r == 0 || r == -ENOENT
		       ? r
		       : node_error_set(&request->error, -EIO, "cannot read request %.16s: %s", id,
					node_error_words(r));
}

static bool is_current(const struct editor_inbox_request *item, const char *revision)
{
	char text[24];

	(void)snprintf(text, sizeof text, "%zu", item->message_count); /* it fits */
	return strcmp(text, revision) == 0;
}

/* The audit log outlives the request, so it gets neither personal data nor messages. */
static int audit(struct editor_request *request, const char *action,
		 const struct editor_inbox_request *item)
{
	const struct editor_audit_event event = {.action = action,
						 .user = request->user.name,
						 .token = request->user.program.name,
						 .client = request->peer,
						 .detail = item->id,
						 .ids = &item->listing,
						 .id_count = item->kind < EDITOR_INBOX_APPLICATION};
	int r = editor_audit_write(request->editor->dir, &event);

	return r == 0 ? 0
		      : node_error_set(&request->error, r == -ENOSPC ? r : -EIO,
				       "cannot write the audit log: %s", node_error_words(r));
}

/* --- one request ------------------------------------------------------------------------------ */

void editor_staff_inbox_describe(struct editor_request *request,
				 const struct editor_inbox_request *item)
{
	struct node_view *view = request->view, *list = node_view_list(view, "messages");
	const struct editor_message mail = {
		.to = item->email, .hosted = request->editor->hosted, .request = item->id};

	editor_staff_inbox_list_describe(view, item);
	node_view_text(view, "email", item->email);
	node_view_flag(view, "email_confirmed", item->is_confirmed);
	node_mailto_add(view, item->email);
	(void)editor_outbox_add_failure(request->editor->host->dir, &mail, view); /* for the view */
	node_view_text(view, "listing", item->listing);
	node_view_text(view, "country", item->country);
	node_view_text(view, "period", item->period);
	editor_response_add_time(view, "created", NODE_VIEW_MOMENT, item->created_s);
	editor_response_add_time(view, "expires", NODE_VIEW_DATE, editor_inbox_deletion_s(item));
	node_view_flag(view, "folded", !request->is_post && editor_inbox_decision(item) != NULL);
	node_view_flag(view, "sends_mail",
		       request->editor->settings.inbox_hook[0] != '\0' ||
			       (request->editor->settings.mail.server[0] != '\0' &&
				item->email[0] != '\0'));
	for (size_t i = 0; i < item->message_count; i++) {
		const struct editor_inbox_message *message = &item->messages[i];
		struct node_view *entry = node_view_map(list, NULL);

		node_view_text(entry, "state", editor_inbox_state_name(message->state));
		node_view_text(entry, "author",
			       message->state == EDITOR_INBOX_ANSWERED ? item->name
								       : message->user);
		node_view_text(entry, "text", message->text);
		node_view_flag(entry, "is_silent", editor_inbox_is_silent(message));
		editor_response_add_time(entry, "time", NODE_VIEW_MOMENT, message->time_s);
	}
}

static int show_request(struct editor_request *request)
{
	struct editor_inbox_request item = {0};
	int r = editor_staff_inbox_read(request, request->segment, &item);

	if (r == 0) {
		editor_staff_inbox_describe(request, &item);
		editor_inbox_terms_add_accepted(request, &item);
		node_view_flag(request->view, "opened", true);
		node_view_flag(request->view, "may_decide", request->user.decides_requests);
		node_view_text(request->view, "action", request->target);
		r = editor_staff_inbox_list_show(request, item.kind == EDITOR_INBOX_ACCESS
								  ? NODE_WORDS("Access request")
								  : NODE_WORDS("Problem report"));
	}
	editor_inbox_close(&item);
	return r == -ENOENT ? editor_inbox_status_missing(request) : r;
}

int editor_staff_inbox_reject(struct editor_request *request, unsigned status, const char *field,
			      const char *message)
{
	struct node_view *error = node_view_map(request->view, "error");

	request->status = status;
	node_view_text(error, "field", field);
	node_page_label(&request->page, error, "message", message);
	node_view_text(request->view, "typed", editor_request_field(request, "message"));
	/* After a conflict, the steward has to choose again. */
	node_view_text(request->view, "chosen",
		       status == 409 ? "" : editor_request_field(request, "reply"));
	return 1;
}

int editor_staff_inbox_check_fingerprint(struct editor_request *request, const char *key)
{
	const char *told = editor_request_field(request, "fingerprint");
	char digits[CATALOG_HASH_HEX_BYTES];
	bool fits = catalog_fold_compact(told, strlen(told), digits, sizeof digits);

	if (fits && strlen(digits) < FINGERPRINT_DIGITS)
		return editor_staff_inbox_reject(
			request, 422, "fingerprint",
			NODE_WORDS("Type all 16 characters of the fingerprint."));
	if (!fits || strncmp(digits, key, strlen(digits)) != 0)
		return editor_staff_inbox_reject(
			request, 422, "fingerprint",
			NODE_WORDS("This fingerprint does not match the request. Ask for it again. "
				   "If it still differs, do not admit this key."));
	return 0;
}

static int reject_stale(struct editor_request *request)
{
	return editor_staff_inbox_reject(
		request, 409, "history",
		NODE_WORDS("Your reply was not saved, because there is a newer message. Read "
			   "it first. Your text is still in the form."));
}

static const struct reply *chosen_reply(const struct editor_request *request,
					const struct editor_inbox_request *item)
{
	if (strcmp(editor_request_field(request, "reply"), "noted") == 0)
		return editor_inbox_check_message(item, noted.state, "") != -EINVAL ? &noted : NULL;
	if (strcmp(editor_request_field(request, "reply"), "refused") == 0 &&
	    editor_inbox_grant(item) != NULL)
		return &ending;
	for (const struct reply *reply = replies; reply < replies + COUNT(replies); reply++)
		if ((reply->state != EDITOR_INBOX_GRANTED || item->kind == EDITOR_INBOX_ACCESS) &&
		    strcmp(editor_inbox_state_name(reply->state),
			   editor_request_field(request, "reply")) == 0 &&
		    (reply->state == EDITOR_INBOX_ASKED ||
		     (reply->state == EDITOR_INBOX_CLOSED) == editor_inbox_is_report(item->kind)))
			return reply;
	return NULL;
}

static bool declines(const struct editor_request *request, const struct reply *reply)
{
	return is_queue(request) && reply->state == EDITOR_INBOX_REFUSED;
}

/* Record, store and announce a reply.  The caller holds the desk's mutex, and closes *ret_changed.
 * Returns as editor_inbox_append(), with request->error. */
static int save_reply(struct editor_request *request, const struct reply *reply,
		      const struct editor_inbox_request *item, const char *text,
		      struct editor_inbox_request *ret_changed)
{
	const struct editor_inbox_message message = {
		.state = reply->state, .user = request->user.name, .text = text};
	const struct desk *desk = request->editor->desk;
	int r = audit(request, declines(request, reply) ? "application-decline" : reply->action,
		      item);

	if (r == 0 && declines(request, reply))
		r = editor_offer_revoke(request, item->id);
	if (r != 0)
		return r;
	r = editor_inbox_append(request->editor->dir, item->id, item->message_count, &message,
				ret_changed);
	if (r != 0) {
		(void)audit(request, "inbox-failed",
			    item); /* the user is told about the first failure */
		return node_error_set(&request->error, r, "cannot save the reply: %s",
				      node_error_words(r));
	}
	if (reply != &noted) {
		editor_hook_notify(desk->hook, editor_inbox_hook_state_name(reply->state),
				   ret_changed, NULL);
		editor_notify_request(request->editor, ret_changed, NULL);
	}
	return 0;
}

int editor_staff_inbox_send(struct editor_request *request, const char *id, size_t revision,
			    enum editor_inbox_state state, const char *text,
			    struct editor_inbox_request *ret_changed)
{
	struct desk *desk = request->editor->desk;
	struct editor_inbox_request item = {0};
	const struct reply *reply = &ending;
	int r;

	for (size_t i = 0; i < COUNT(replies); i++)
		if (replies[i].state == state)
			reply = &replies[i];
	pthread_mutex_lock(&desk->mutex);
	r = editor_staff_inbox_read(request, id, &item);
	if (r == 0)
		r = item.message_count != revision ? -ESTALE
		    : text[0] == '\0' && reply->if_empty != NULL
			    ? -ENOMSG
			    : editor_inbox_check_message(&item, state, text);
	if (r == 0)
		r = save_reply(request, reply, &item, text, ret_changed);
	pthread_mutex_unlock(&desk->mutex);
	editor_inbox_close(&item);
	return r;
}

static int store_reply(struct editor_request *request, const struct reply *reply,
		       const struct editor_inbox_request *item, const char *text)
{
	struct editor_inbox_request changed = {0};
	int r = save_reply(request, reply, item, text, &changed);

	editor_inbox_close(&changed);
	if (r == 0)
		return editor_response_return(request,
					      declines(request, reply)
						      ? NODE_WORDS("Application declined")
						      : reply->notice,
					      request->target);
	if (r == -ESTALE)
		return reject_stale(request);
	if (r == -EMLINK && (item->message_count == EDITOR_INBOX_MESSAGES_MAX ||
			     editor_inbox_decision(item) != NULL))
		return editor_staff_inbox_reject(
			request, 422, "reply",
			NODE_WORDS("This conversation is full. Continue by email."));
	if (r == -EMLINK)
		return editor_staff_inbox_reject(
			request, 422, "reply",
			NODE_WORDS("This conversation has no room for this message. Make a "
				   "decision, or continue by email."));
	return r;
}

static int check_reply(struct editor_request *request, const struct editor_inbox_request *item,
		       const char *text)
{
	const struct reply *reply = chosen_reply(request, item);
	bool is_decision = reply != NULL && reply->state >= EDITOR_INBOX_GRANTED &&
			   reply->state != EDITOR_INBOX_CLOSED;

	if (is_decision && !request->user.decides_requests && !is_queue(request))
		return -EPERM;
	if (!is_current(item, editor_request_field(request, "revision")))
		return reject_stale(request);
	if (reply == NULL)
		return editor_staff_inbox_reject(request, 422, "reply",
						 NODE_WORDS("Choose a reply."));
	if (text[0] == '\0' && reply->if_empty != NULL)
		return editor_staff_inbox_reject(request, 422, "message", reply->if_empty);
	if (text[0] != '\0' && reply == &noted)
		return editor_staff_inbox_reject(
			request, 422, "message",
			NODE_WORDS("Send your reply, or delete its text."));
	if (strlen(text) > EDITOR_INBOX_MESSAGE_MAX)
		return editor_staff_inbox_reject(request, 422, "message",
						 NODE_WORDS("Shorten the message."));
	return store_reply(request, reply, item, text);
}

int editor_staff_inbox_reply(struct editor_request *request)
{
	struct desk *desk = request->editor->desk;
	struct editor_inbox_request item = {0};
	char *text;
	int r;

	text = editor_inbox_text_clean(editor_request_field(request, "message"), true);
	if (text == NULL)
		return -ENOMEM;
	pthread_mutex_lock(&desk->mutex);
	r = editor_staff_inbox_read(request, request->segment, &item);
	if (r == 0)
		r = check_reply(request, &item, text);
	pthread_mutex_unlock(&desk->mutex);
	editor_inbox_close(&item);
	free(text);
	return r == -ENOENT ? editor_inbox_status_missing(request) : r;
}

static int take_reply(struct editor_request *request)
{
	int r = editor_staff_inbox_reply(request);

	return r == 1 ? show_request(request) : r;
}

/* --- deleting --------------------------------------------------------------------------------- */

/* Whether an item is the record of a customer, or has a key that waits for the council. */
static bool is_worth_keeping(const struct editor_inbox_request *item)
{
	return editor_inbox_grant(item) != NULL ||
	       (item->application.join[0] != '\0' && item->state != EDITOR_INBOX_REFUSED);
}

/* key is "ID.REVISION".  A request that no longer exists counts as deleted.  Returns -EEXIST for
 * one that stays because it was not chosen individually. */
static int delete_one(struct editor_request *request, const char *key, bool is_whole_page)
{
	const char *dot = strchr(key, '.');
	struct editor_inbox_request item = {0};
	char id[EDITOR_INBOX_ID_BYTES] = "";
	int r;

	if (dot != key + strnlen(key, sizeof id - 1))
		return node_error_set(&request->error, -EINVAL, "invalid request id");
	memcpy(id, key, (size_t)(dot - key));
	r = editor_staff_inbox_read(request, id, &item);
	if (r != 0)
		return r == -ENOENT ? 0 : r;
	r = is_whole_page && is_worth_keeping(&item) ? -EEXIST
	    : is_current(&item, dot + 1)             ? audit(request, "inbox-delete", &item)
						     : -ESTALE;
	if (r == 0)
		r = editor_offer_revoke(request, id);
	if (r == 0) {
		r = editor_inbox_remove(request->editor->dir, id);
		if (r != 0 && r != -ENOENT) {
			(void)audit(request, "inbox-failed", &item); /* as in save_reply() */
			r = node_error_set(&request->error, r, "cannot delete request %s: %s", id,
					   node_error_words(r));
		}
	}
	editor_inbox_close(&item);
	return r == -ENOENT ? 0 : r;
}

int editor_staff_inbox_delete(struct editor_request *request)
{
	bool is_whole_page = editor_request_field(request, "all")[0] != '\0';
	const char *field = is_whole_page ? "shown" : "request", *key;
	const char *notice = editor_fields_at(&request->form, field, 0) != NULL
				     ? NODE_WORDS("The selected items are deleted.")
				     : NODE_WORDS("Nothing was selected.");
	struct desk *desk = request->editor->desk;

	for (size_t i = 0; (key = editor_fields_at(&request->form, field, i)) != NULL; i++) {
		int r;

		pthread_mutex_lock(&desk->mutex);
		r = delete_one(request, key, is_whole_page);
		pthread_mutex_unlock(&desk->mutex);
		if (r == -ESTALE)
			notice = NODE_WORDS("Items with a newer message were not deleted.");
		else if (r == -EEXIST)
			notice = is_queue(request)
					 ? NODE_WORDS("Applications with a key were not deleted.")
					 : NODE_WORDS("Granted requests were not deleted.");
		else if (r != 0)
			return r;
	}
	return editor_response_redirect(request, notice,
					is_queue(request) ? "/" EDITOR_APPLICATION_PATH "?show=%s"
					: is_complaints(request) ? "/" EDITOR_INBOX_COMPLAINTS_PATH
								   "?show=%s"
								 : "/inbox?show=%s",
					editor_request_field(request, "show"));
}

/* --- the module ------------------------------------------------------------------------------- */

/* The requester's deletion must not depend on the audit log, so it is recorded afterwards. */
static void report_deleted_grant(struct editor *editor, const struct editor_inbox_request *item)
{
	const struct editor_audit_event event = {.action = "inbox-withdraw",
						 .detail = item->id,
						 .ids = &item->listing,
						 .id_count = 1};
	int r = editor_audit_write(editor->dir, &event);

	if (r != 0)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot record the deletion of the granted request %s: %s", item->id,
			      node_error_words(r));
	if (editor_inbox_has_access(item))
		editor_notify_withdrawn(editor, item);
}

static void notify(struct editor *editor, const char *event,
		   const struct editor_inbox_request *item, const char *link)
{
	const struct desk *desk = editor->desk;

	editor_hook_notify(desk->hook, event, item, link);
	if (strcmp(event, "requested") == 0)
		editor_notify_officers(editor, "application", EDITOR_APPLICATION_PATH, item->id,
				       item->id);
	else if (strcmp(event, "offered") == 0 || strcmp(event, "admitted") == 0)
		editor_notify_applicant(editor, event, item);
	else if (strcmp(event, "withdrawn") != 0)
		editor_notify_request(editor, item, link);
	else if (editor_inbox_grant(item) != NULL)
		report_deleted_grant(editor, item);
}

/* Every change of a request replaces its file, and so changes the time of the folder. */
void editor_staff_inbox_add_menu(struct editor_request *request)
{
	struct desk *desk = request->editor->desk;
	int fd = request->user.reads_requests
			 ? editor_directory_open(request->editor->dir, EDITOR_INBOX_DIR, false)
			 : -EPERM;
	time_t now_s = time(NULL);
	struct stat folder;

	if (fd < 0)
		return;
	pthread_mutex_lock(&desk->mutex);
	if (fstat(fd, &folder) != 0 || folder.st_mtime >= desk->counted_s - 1 ||
	    desk->counted_s > now_s) {
		desk->open_count = editor_staff_inbox_list_count(request->editor->dir);
		desk->counted_s = now_s;
	}
	node_view_count(request->view, "inbox_count", (int64_t)desk->open_count);
	pthread_mutex_unlock(&desk->mutex);
	(void)close(fd); /* only read */
}

static int open_desk(struct editor *editor, struct node_error *ret_error)
{
	const char *program = editor->settings.inbox_hook;
	struct desk *desk;
	int r;

	if (program[0] != '\0' && access(program, X_OK) != 0)
		return node_error_set(ret_error, -EINVAL,
				      "inbox-hook: cannot run %.300s: %s; check its path and mode",
				      program, node_error_words(-errno));
	desk = malloc(sizeof *desk);
	if (desk == NULL)
		return node_error_set(ret_error, -ENOMEM, "out of memory");
	*desk = (struct desk){.mutex = PTHREAD_MUTEX_INITIALIZER};
	r = program[0] != '\0' ? editor_hook_open(editor, &desk->hook) : 0;
	if (r != 0) {
		free(desk);
		return node_error_set(ret_error, r, "cannot start the inbox hook: %s",
				      node_error_words(r));
	}
	editor->desk = desk;
	editor->on_inbox = notify;
	return 0;
}

static void close_desk(struct editor *editor)
{
	struct desk *desk = editor->desk;

	if (desk != NULL)
		editor_hook_close(desk->hook);
	free(desk);
	editor->desk = NULL;
	editor->on_inbox = NULL;
}

/* All routes pass through here, so that none can lack the check. */
static int handle(struct editor_request *request)
{
	if (!request->user.reads_requests)
		return editor_response_error(
			request, 403, NODE_WORDS("Your account cannot read requests"),
			NODE_WORDS("To change an account, ask an admin or the server's operator."));
	if (strcmp(request->route->path, "/inbox.xlsx") == 0)
		return editor_staff_inbox_export(request);
	if (strcmp(request->route->path, "/inbox") != 0)
		return request->is_post ? take_reply(request) : show_request(request);
	if (request->is_post)
		return editor_staff_inbox_delete(request);
	node_view_flag(request->view, "selectable", request->user.role == EDITOR_ROLE_APPROVER);
	return editor_staff_inbox_list_show(request, NODE_WORDS("Inbox"));
}

static const struct editor_route routes[] = {
	{"GET", "/inbox", EDITOR_ROLE_EDITOR, 0, handle, NULL},
	{"POST", "/inbox", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, handle,
	 "inbox-delete inbox-failed"},
	{"GET", "/inbox.xlsx", EDITOR_ROLE_EDITOR, 0, handle, NULL},
	{"GET", "/inbox/{name}", EDITOR_ROLE_EDITOR, 0, handle, NULL},
	{"POST", "/inbox/{name}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, handle,
	 "inbox-grant inbox-refuse inbox-end inbox-ask inbox-note inbox-close inbox-delete "
	 "inbox-failed"},
	{0},
};

const struct editor_module editor_staff_inbox_module = {routes, open_desk, close_desk};
