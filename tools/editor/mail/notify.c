#include "tools/editor/mail/notify.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/clock.h"
#include "node/motion/description.h"
#include "node/usage/month.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/session.h"
#include "tools/editor/draft/drafts.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/usage/report.h"
#include "tools/quality/report.h"

#define FAILING_FILE      "failing-sources" /* reported states, each between two line breaks */
#define FAILING_BYTES_MAX ((size_t)1024 * 1024)
#define MOTIONS_FILE      "mailed-motions" /* a line "ID KIND" for each recent notification */
#define MOTIONS_BYTES_MAX ((size_t)1024 * 1024)
#define MONTH_FILE        "mailed-month"       /* the last month that was reported or skipped */
#define REMINDER_S        ((int64_t)72 * 3600) /* before a motion expires */
#define REMINDER_AGE_S    ((int64_t)12 * 3600) /* but at least this long after its proposal */
#define MONTH_QUEUED_MAX  1000                 /* bulk messages; more postpone the monthly email */
#define IDS_MAX           20                   /* of listings in one message */
#define MINUTE_MS         ((uint64_t)60000)

#define TRANSLATIONS_FILE      "mailed-translations" /* {time} of the last such email */
#define TRANSLATIONS_BYTES_MAX 100
#define WEEK_S                 ((int64_t)7 * 86400)

static_assert(MONTH_QUEUED_MAX + EDITOR_STORE_ACCOUNTS_MAX <= EDITOR_OUTBOX_BULK_MAX,
	      "a member's monthly emails must fit into the bulk queue");

/* For each member and kind of message: to one mailbox, and to all together. */
static const struct editor_throttle_limit receipt_limits[EDITOR_THROTTLE_LIMITS] = {
	{3, 1440 * MINUTE_MS}, {60, 10 * MINUTE_MS}};
static const struct editor_throttle_limit hosted_invitation_limits[EDITOR_THROTTLE_LIMITS] = {
	{3, 1440 * MINUTE_MS}, {20, 120 * MINUTE_MS}};
static const struct editor_throttle_limit other_limits[EDITOR_THROTTLE_LIMITS] = {
	{20, 30 * MINUTE_MS}, {500, MINUTE_MS}};

/* Not the throttle of sign-ins, in which a shared bucket would lock a person out for days. */
static struct editor_throttle throttle;

static void init_throttle(void)
{
	editor_throttle_init(&throttle);
}

static bool is_within_limits(const struct editor_message *message)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	char mailbox[EDITOR_STORE_EMAIL_BYTES], action[2 * EDITOR_MEMBER_BYTES];
	const struct editor_throttle_limit *limits = other_limits;

	editor_outbox_mailbox(message->to, mailbox);
	snprintf(action, sizeof action, "%s %s", message->kind, message->hosted);
	(void)pthread_once(&once, init_throttle); /* cannot fail */
	if (strstr(message->kind, "receipt") != NULL)
		limits = receipt_limits;
	else if (strcmp(message->kind, "invitation") == 0)
		limits = message->hosted[0] != '\0' ? hosted_invitation_limits : receipt_limits;
	return editor_throttle_take_with(&throttle, limits, action, mailbox, node_clock_ms()) == 0;
}

struct catalog_value *editor_notify_ask(struct editor *editor, struct catalog_value *request)
{
	struct catalog_value *answer = NULL;
	struct node_client *client = NULL;
	struct node_error ignored;

	if (editor_connect(editor, &client, &ignored) != 0) {
		catalog_value_free(request);
		return NULL;
	}
	(void)node_client_call(client, request, &answer, &ignored); /* or answer stays NULL */
	node_client_close(client);
	return answer;
}

/* Accounts, by whether they can read requests. */
enum audience { EVERYONE, READERS, OTHERS };

struct notice {
	struct editor *editor;
	struct editor_message message;
	const char *except, *subject;                    /* users who are left out; NULL: none */
	const struct editor_draft *draft;                /* its authors are left out; NULL: none */
	const struct editor_inbox_request *conversation; /* the request concerned; NULL: none */
	enum audience audience;
	bool is_queued;
};

static void queue(struct notice *notice, const char *to, const char *language)
{
	const struct editor *host = notice->editor->host;
	struct editor_message message = notice->message;
	struct node_error error = {.text = "the rate limit is reached"};
	/* The link of an invitation is secret. */
	const char *topic = strcmp(message.kind, "invitation") == 0 ? to : message.link;

	if (host->settings.mail.server[0] == '\0' || to[0] == '\0')
		return;
	message.to = to;
	message.base = message.is_for_inbox ? host->settings.inbox_url : host->url;
	message.language = language;
	message.hosted = notice->editor->hosted;
	if ((message.figures != NULL || is_within_limits(&message)) &&
	    editor_outbox_add(host->dir, &message, &error) == 0)
		notice->is_queued = true;
	else
		node_log_line(host->log, NODE_LOG_WARNING,
			      "mail \"%s\" about %s was not queued: %s", message.kind,
			      message.request != NULL ? message.request : topic, error.text);
}

static bool has_written(const struct editor_inbox_request *request, const char *user)
{
	for (size_t i = 0; i < request->message_count; i++)
		if (strcmp(request->messages[i].user, user) == 0 &&
		    !editor_inbox_is_silent(&request->messages[i]))
			return true;
	return false;
}

static int queue_for_approver(const struct editor_account *account, void *arg)
{
	bool is_subscriber = !account->declines_monthly && account->invitation.hash[0] == '\0';
	struct notice *notice = arg;
	bool is_concerned = notice->conversation == NULL
				    ? account->is_approver
				    : editor_store_decides_requests(account) ||
					      has_written(notice->conversation, account->name);

	if ((notice->message.figures != NULL ? is_subscriber : is_concerned) &&
	    notice->audience != (editor_store_reads_requests(account) ? OTHERS : READERS) &&
	    (notice->except == NULL || strcmp(account->name, notice->except) != 0) &&
	    (notice->subject == NULL || strcmp(account->name, notice->subject) != 0) &&
	    (notice->draft == NULL || editor_draft_may_approve(notice->draft, account->name)))
		queue(notice, account->email, account->language);
	return 0;
}

static bool notify_approvers(struct notice notice, const char *kind, const char *path,
			     const char *id)
{
	char link[2 * NODE_CONFIG_URL_BYTES];

	snprintf(link, sizeof link, "%s/%s%s%s", notice.editor->url, path, id[0] != '\0' ? "/" : "",
		 id);
	notice.message.kind = kind;
	notice.message.link = link;
	if (notice.editor->settings.mail.server[0] != '\0' &&
	    editor_store_each(notice.editor->dir, queue_for_approver, &notice, NULL) != 0)
		node_log_line(notice.editor->log, NODE_LOG_WARNING,
			      "cannot read the accounts for mail about %s", link);
	return notice.is_queued;
}

static bool notify_officers(struct notice notice, const char *kind, const char *path,
			    const char *id)
{
	char link[2 * NODE_CONFIG_URL_BYTES];
	struct editor *editor = notice.editor;
	const struct catalog_value *officers;
	struct catalog_value *answer;
	bool has_officer = false;

	if (editor->settings.mail.server[0] == '\0')
		return false;
	snprintf(link, sizeof link, "%s/%s/%s", editor->url, path, id);
	notice.message.kind = kind;
	notice.message.link = link;
	answer = editor_notify_ask(editor, tools_call_request("officer-list"));
	officers = catalog_value_get(answer, "officers");
	for (size_t i = 0; i < catalog_value_count(officers); i++) {
		const char *name =
			catalog_value_get_text(catalog_value_at(officers, i, NULL), "name");
		struct editor_account account;

		if (editor_store_read(editor->dir, name, &account) != 0)
			continue;
		has_officer = true;
		queue(&notice, account.email, account.language);
	}
	catalog_value_free(answer);
	return has_officer ? notice.is_queued : notify_approvers(notice, kind, path, id);
}

bool editor_notify_officers(struct editor *editor, const char *kind, const char *path,
			    const char *id, const char *request)
{
	const struct editor_message message = {.request = request,
					       .named = strncmp(kind, "key", 3) == 0 ? id : NULL};

	return notify_officers((struct notice){.editor = editor, .message = message}, kind, path,
			       id);
}

void editor_notify_name(struct editor *host, const struct catalog_value *entry)
{
	notify_officers((struct notice){.editor = host, .message.facts = entry}, "name", "council",
			"members");
}

static void notify_draft(struct notice notice, const char *id)
{
	struct editor *editor = notice.editor;
	struct editor_draft draft = {0};

	if (editor->settings.needs_two_people &&
	    editor_drafts_get(editor->drafts, id, &draft, NULL) == 0)
		notice.draft = &draft;
	notify_approvers(notice, "draft", "drafts", id);
	editor_draft_close(&draft);
}

void editor_notify_draft(struct editor *editor, const char *id, const char *user)
{
	notify_draft((struct notice){.editor = editor, .except = user}, id);
}

/* An erasure does not reach the queue, so the message has ids and no titles. */
void editor_notify_program_draft(struct editor *editor, const char *id,
				 const struct catalog_value *still_public)
{
	struct catalog_value *facts = catalog_map_new();
	struct catalog_buffer ids = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(still_public) && i <= IDS_MAX; i++)
		r = catalog_buffer_print(
			&ids, "%s%s", i > 0 ? ", " : "",
			i < IDS_MAX ? catalog_value_text(catalog_value_at(still_public, i, NULL))
				    : "…");
	if (ids.len > 0)
		catalog_map_text_n(&facts, "still_public", (const char *)ids.bytes, ids.len);
	notify_draft((struct notice){.editor = editor, .message.facts = facts}, id);
	catalog_buffer_close(&ids);
	catalog_value_free(facts);
}

void editor_notify_colleague(struct editor *editor, const char *id, const char *user,
			     const char *subject)
{
	notify_approvers((struct notice){.editor = editor, .except = user, .subject = subject},
			 "colleague", "colleagues", id);
}

void editor_notify_change(struct editor *editor, const char *path, const char *user)
{
	notify_approvers((struct notice){.editor = editor, .except = user}, "change", path, "");
}

/* An intruder can change the address for notifications, but not the invited one. */
static int queue_for_holder(const struct editor_account *account, void *notice)
{
	queue(notice, account->invited_email, account->language);
	if (strcmp(account->email, account->invited_email) != 0)
		queue(notice, account->email, account->language);
	return 0;
}

void editor_notify_key(struct editor *editor, const char *kind, const char *path, const char *user)
{
	char link[2 * NODE_CONFIG_URL_BYTES], now[CATALOG_DATE_BYTES_MAX + 1];
	struct catalog_value *facts = catalog_map_of("account", catalog_value_new_string(user));
	struct notice notice = {.editor = editor, .message = {.kind = kind, .link = link}};

	catalog_date_from_seconds((int64_t)time(NULL), now);
	catalog_map_text(&facts, "time", now);
	notice.message.facts = facts;
	snprintf(link, sizeof link, "%s%s", editor->url, path);
	if (editor_store_each(editor->dir, queue_for_holder, &notice, NULL) != 0)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot read the accounts for mail about %s", link);
	catalog_value_free(facts);
}

static int queue_for_token(const struct editor_account *account, void *notice)
{
	return account->is_approver && account->invitation.hash[0] == '\0'
		       ? queue_for_holder(account, notice)
		       : 0;
}

void editor_notify_token(struct editor *editor, bool has_ended, const char *name,
			 const char *creator)
{
	char link[2 * NODE_CONFIG_URL_BYTES];
	struct catalog_value *facts = catalog_map_of("account", catalog_value_new_string(creator));
	/* A restore ends the tokens of all members. */
	struct notice notice = {.editor = editor,
				.message = {.kind = has_ended ? "token_ended" : "token_created",
					    .link = link,
					    .is_bulk = has_ended}};

	catalog_map_text(&facts, "title", name);
	notice.message.facts = facts;
	snprintf(link, sizeof link, "%s/settings/tokens", editor->url);
	if (editor_store_each(editor->dir, queue_for_token, &notice, NULL) != 0)
		node_log_line(editor->log, NODE_LOG_WARNING,
			      "cannot read the accounts for mail about %s", link);
	catalog_value_free(facts);
}

bool editor_notify_invitation(struct editor *editor, const char *to, const char *language,
			      const char *link)
{
	struct notice notice = {.editor = editor, .message = {.kind = "invitation", .link = link}};

	queue(&notice, to, language);
	return notice.is_queued;
}

bool editor_notify_source(struct editor *editor, const char *kind, const char *name)
{
	/* One harvest or outage can affect all hosted members. */
	return notify_approvers(
		(struct notice){.editor = editor, .message.is_bulk = editor->hosted[0] != '\0'},
		kind, "sources", name);
}

void editor_notify_hidden(struct editor *editor, const char *reason)
{
	notify_approvers((struct notice){.editor = editor, .message.reason = reason}, "hidden",
			 "listings?show=hidden", "");
}

void editor_notify_concerned(struct editor *editor, const char *kind,
			     const struct catalog_value *motion, const char *member)
{
	const struct editor_message message = {
		.motion = motion,
		.about = member,
		.named = member,
		.is_bulk = catalog_value_count(catalog_value_get(motion, "changes")) >
			   NODE_DESCRIPTION_BRIEF};

	notify_approvers((struct notice){.editor = editor, .message = message}, kind, "decisions",
			 "");
}

void editor_notify_applicant(struct editor *editor, const char *kind,
			     const struct editor_inbox_request *request)
{
	struct notice notice = {
		.editor = editor,
		.message = {.kind = kind, .request = request->id, .is_for_inbox = true}};
	char token[EDITOR_INBOX_TOKEN_BYTES], link[2 * NODE_CONFIG_URL_BYTES];
	struct catalog_value *facts = NULL;

	/* The kind stays "reply", so that all decisions share its rate limit. */
	if (request->kind < EDITOR_INBOX_APPLICATION && request->state >= EDITOR_INBOX_GRANTED) {
		const struct editor_inbox_message *decision = editor_inbox_decision(request);

		facts = catalog_map_new();
		catalog_map_text(&facts, "decision", editor_inbox_state_name(request->state));
		catalog_map_bool(&facts, "has_no_text",
				 decision != NULL && decision->text[0] == '\0');
	}
	notice.message.facts = facts;
	if (editor->settings.mail.server[0] != '\0' && editor->public_side != NULL &&
	    editor_inbox_add_token(editor->dir, request->id, token) == 0) {
		snprintf(link, sizeof link, "%s/status/%s", editor->public_side->url, token);
		notice.message.link = link;
	}
	queue(&notice, request->email, request->language);
	catalog_value_free(facts);
}

static int drop_code(void *unused, struct editor_inbox_request *request)
{
	(void)unused;
	if (request->code[0] == '\0' || request->message_count > 0)
		return -EALREADY;
	request->code = "";
	return 0;
}

/* If no receipt is sent, the status page must not ask for its code.  The first reply creates a new
 * one. */
static void send_receipt(struct notice *notice, const struct editor_inbox_request *request)
{
	const struct editor *editor = notice->editor;

	queue(notice, request->email, request->language);
	/* After a failure, the page only has a needless optional field. */
	if (!notice->is_queued && editor->host->settings.mail.server[0] != '\0')
		(void)editor_inbox_update(editor->dir, request->id, drop_code, NULL, NULL);
}

void editor_notify_request(struct editor *editor, const struct editor_inbox_request *request,
			   const char *link)
{
	bool is_new = request->state == EDITOR_INBOX_NEW,
	     is_answer = request->state == EDITOR_INBOX_ANSWERED,
	     is_application = request->kind == EDITOR_INBOX_APPLICATION;
	struct notice notice = {.editor = editor,
				.conversation = request,
				.audience = READERS,
				.message = {.kind = is_new ? "receipt" : "reply",
					    .link = link,
					    .request = request->id}};

	if (is_application)
		notice.message.kind = is_new ? "application_receipt" : "application_reply";
	if (is_application && (is_new || is_answer))
		editor_notify_officers(editor, "application", EDITOR_APPLICATION_PATH, request->id,
				       request->id);
	else if (request->kind == EDITOR_INBOX_COMPLAINT && (is_new || is_answer))
		editor_notify_officers(editor, "complaint", EDITOR_INBOX_COMPLAINTS_PATH,
				       request->id, request->id);
	else if (is_new || is_answer)
		notify_approvers(notice, is_new ? editor_inbox_kind_name(request->kind) : "answer",
				 "inbox", request->id);
	notice.message.is_for_inbox = true;
	if (!is_new && !is_answer)
		editor_notify_applicant(editor, notice.message.kind, request);
	else if (!is_answer)
		send_receipt(&notice, request);
}

void editor_notify_withdrawn(struct editor *editor, const struct editor_inbox_request *request)
{
	notify_approvers((struct notice){.editor = editor,
					 .conversation = request,
					 .audience = READERS,
					 .message.request = request->id},
			 "withdrawn", "audit", "");
}

/* Append the record of a source's state to now.  Returns whether old lacks it. */
static bool note_state(int *r, const struct catalog_buffer *old, struct catalog_buffer *now,
		       const char *name, const char *state)
{
	size_t start = now->len;

	if (*r == 0)
		*r = catalog_buffer_print(now, "\n%s%s\n", name, state);
	return *r == 0 && (old->len == 0 || memmem(old->bytes, old->len, now->bytes + start,
						   now->len - start) == NULL);
}

static int report_failure(struct editor *editor, const struct catalog_value *source,
			  const struct catalog_buffer *old, struct catalog_buffer *now,
			  bool *is_done)
{
	const char *name = catalog_value_get_text(source, "name");
	size_t start = now->len;
	int r = 0;

	if (catalog_value_get_text(catalog_value_get(source, "result"), "problem")[0] != '\0' &&
	    strcmp(catalog_value_get_text(source, "kind"), "file") != 0 &&
	    !catalog_value_get_bool(source, "unconfigured") && note_state(&r, old, now, name, "") &&
	    !editor_notify_source(editor, "failure", name)) {
		now->len = start;
		*is_done = false;
	}
	return r;
}

/* Report that runs since the last check have added waiting rows. */
static int report_waiting(struct editor *editor, const struct catalog_value *source,
			  const struct catalog_buffer *old, struct catalog_buffer *now,
			  bool *is_done)
{
	const struct catalog_value *result = catalog_value_get(source, "result"),
				   *counts = catalog_value_get(result, "counts");
	const char *name = catalog_value_get_text(source, "name");
	int64_t count =
		catalog_value_get_int(counts, "waiting", -1); /* failures and reviews lack it */
	uint64_t runs = catalog_value_get_count(result, "waiting_runs");
	size_t start = now->len;
	char state[64];
	int r = 0;

	snprintf(state, sizeof state, " waiting %llu", (unsigned long long)runs);
	if (runs > 0 && note_state(&r, old, now, name, state) && count != 0 &&
	    !editor_notify_source(editor, "waiting", name)) {
		now->len = start;
		*is_done = false;
	}
	return r;
}

/* Returns whether nothing is left to report. */
static bool report_sources(struct editor *editor, const struct catalog_value *sources)
{
	struct catalog_buffer old = {0}, now = {0};
	bool is_done = true;
	int r = 0, fd = editor_directory_open(editor->dir, NULL, false);

	if (fd < 0)
		return false;
	(void)editor_directory_read(fd, FAILING_FILE, FAILING_BYTES_MAX, &old); /* or none */
	for (size_t i = 0; r == 0 && i < catalog_value_count(sources); i++) {
		r = report_failure(editor, catalog_value_at(sources, i, NULL), &old, &now,
				   &is_done);
		if (r == 0)
			r = report_waiting(editor, catalog_value_at(sources, i, NULL), &old, &now,
					   &is_done);
	}
	/* If the file cannot be written, the mail is repeated. */
	if (r == 0 &&
	    (now.len != old.len || (now.len > 0 && memcmp(now.bytes, old.bytes, now.len) != 0)))
		r = editor_directory_replace(fd, FAILING_FILE, catalog_buffer_span(&now));
	catalog_buffer_close(&old);
	catalog_buffer_close(&now);
	close(fd);
	return r == 0 && is_done;
}

/* The caller owns the result, which is NULL after a failure, such as a stopped node. */
static struct catalog_value *gather_figures(struct editor *editor, const char *month)
{
	struct catalog_value *report = NULL, *figures = NULL;
	struct tools_quality_report *quality = NULL;
	struct node_client *client = NULL;
	char member[EDITOR_MEMBER_BYTES];
	struct editor_usage_query query = {.member = member, .dir = editor->dir, .month = month};
	struct node_error error;

	if (editor_member(editor, member, &error) == 0 &&
	    editor_connect(editor, &client, &error) == 0 &&
	    editor_usage_read(client, &query, &report, &error) == 0 &&
	    tools_quality_report_new(client, member, NULL, time(NULL), &quality, &error) == 0 &&
	    catalog_value_count(catalog_value_get(report, "months")) > 0) {
		figures = catalog_value_clone(
			catalog_value_first(catalog_value_get(report, "months")));
		catalog_map_bool(&figures, "has_usage", editor_usage_count_months(report) > 0);
		catalog_map_bool(&figures, "enabled", catalog_value_get_bool(report, "enabled"));
		catalog_map_count(&figures, "overdue", quality->affected[TOOLS_QUALITY_OVERDUE]);
		catalog_map_count(&figures, "unanswered",
				  catalog_value_get_count(report, "unanswered"));
	}
	tools_quality_report_free(quality);
	catalog_value_free(report);
	node_client_close(client);
	return figures;
}

static void send_figures(struct editor *editor, const struct catalog_value *figures,
			 enum audience audience)
{
	const struct editor_message message = {.figures = figures, .is_bulk = true};

	if (catalog_value_get_bool(figures, "has_usage") ||
	    catalog_value_get_count(figures, "overdue") > 0 ||
	    catalog_value_get_count(figures, "unanswered") > 0)
		notify_approvers(
			(struct notice){.editor = editor, .message = message, .audience = audience},
			"monthly", "", "");
}

/* A month is due a day after its end, when the daily collection has completed it.  It is recorded
 * first, so that a full disk cannot repeat the email.  Without a valid record, or after the clock
 * was set back, it is only recorded.  It stays due while the bulk queue is long.  Returns
 * whether the month is recorded. */
static bool send_monthly(struct editor *editor)
{
	char month[NODE_USAGE_MONTH_BYTES];
	struct catalog_span text = {(const uint8_t *)month, sizeof month - 1};
	struct catalog_value *figures = NULL;
	struct catalog_buffer mailed = {0};
	int order = 1, fd = editor_directory_open(editor->dir, NULL, false);
	struct tm date;

	if (fd < 0)
		return false;
	(void)gmtime_r(&(time_t){time(NULL) - 86400}, &date); /* cannot fail */
	node_usage_month_print((uint32_t)((date.tm_year + 1900) * 12 + date.tm_mon - 1), month);
	if (editor_directory_read(fd, MONTH_FILE, text.len, &mailed) == 0 && mailed.len == text.len)
		order = memcmp(mailed.bytes, month, text.len);
	if (order < 0 && editor_outbox_count_bulk(editor->host->dir) < MONTH_QUEUED_MAX)
		figures = gather_figures(editor, month);
	if ((order > 0 || figures != NULL) && editor_directory_replace(fd, MONTH_FILE, text) == 0)
		order = 0;
	if (order == 0 && figures != NULL) {
		send_figures(editor, figures, READERS);
		catalog_map_count(&figures, "unanswered", 0);
		send_figures(editor, figures, OTHERS);
	}
	catalog_value_free(figures);
	catalog_buffer_close(&mailed);
	close(fd);
	return order == 0;
}

static bool has_translations_after(struct editor *editor, int64_t time_s)
{
	struct editor_draft *list = NULL;
	struct node_error ignored;
	bool is_found = false;
	size_t count = 0;

	if (editor_drafts_list(editor->drafts, EDITOR_DRAFTS_UNPUBLISHED, &list, &count,
			       &ignored) != 0)
		return false;
	for (size_t i = 0; i < count; i++)
		is_found |= list[i].kind == EDITOR_DRAFT_TRANSLATION &&
			    list[i].created_s > time_s &&
			    list[i].counts[EDITOR_OUTCOME_CHANGED] > 0;
	editor_drafts_list_free(list, count);
	return is_found;
}

/* Returns 0 if there has been no such email. */
static int64_t translations_mailed_s(int fd)
{
	struct catalog_value *record = NULL;
	int64_t time_s;

	(void)editor_directory_load(fd, TRANSLATIONS_FILE, TRANSLATIONS_BYTES_MAX,
				    &record); /* or none */
	time_s = (int64_t)catalog_value_get_count(record, "time");
	catalog_value_free(record);
	return time_s;
}

/* The time is recorded first, so that a full disk cannot repeat the email.  The link leads to the
 * list of drafts, because each run of the translator replaces its draft. */
static void report_translations(struct editor *editor, bool is_new)
{
	int fd = editor_directory_open(editor->dir, NULL, false);
	int64_t now_s = (int64_t)time(NULL), mailed_s;
	struct catalog_value *record;
	bool is_due;

	if (fd < 0)
		return;
	mailed_s = translations_mailed_s(fd);
	record = catalog_map_of("time", catalog_value_new_int(now_s));
	is_due = (is_new || mailed_s > 0) && llabs(now_s - mailed_s) >= WEEK_S &&
		 has_translations_after(editor, is_new ? 0 : mailed_s);
	is_due = is_due && record != NULL && flock(fd, LOCK_EX) == 0 &&
		 translations_mailed_s(fd) == mailed_s &&
		 editor_directory_save(fd, TRANSLATIONS_FILE, record, CATALOG_JSON_COMPACT) == 0;
	catalog_value_free(record);
	close(fd);
	if (is_due)
		notify_approvers((struct notice){.editor = editor,
						 .message.is_bulk = editor->hosted[0] != '\0'},
				 "translation", "drafts", "");
}

void editor_notify_translations(struct editor *editor)
{
	if (editor->host->settings.mail.server[0] != '\0')
		report_translations(editor, true);
}

/* Returns whether nothing is left to report. */
static bool check_member(struct editor *editor)
{
	struct catalog_value *request = tools_call_request("source-list"), *answer;
	bool is_done;

	catalog_map_bool(&request, "counts", false);
	answer = editor_notify_ask(editor, request);
	is_done = answer != NULL && report_sources(editor, catalog_value_get(answer, "sources"));
	catalog_value_free(answer);
	report_translations(editor, false);
	return send_monthly(editor) && is_done;
}

static void check_tenant(struct editor_tenants *tenants, const char *member,
			 struct catalog_value **pending)
{
	struct editor *tenant;
	int r = editor_settings_is_member(member) ? editor_tenants_find(tenants, member, &tenant)
						  : -ENOENT;

	if (r == 0 ? !check_member(tenant) : r != -ENOENT)
		catalog_map_named(pending, member, catalog_value_new_null());
}

void editor_notify_members(struct editor *host, struct editor_tenants *tenants,
			   struct editor_notify_progress *progress)
{
	struct catalog_value *pending = catalog_map_new();
	const char *member;
	glob_t found = {0};

	(void)check_member(host); /* its sources also depend on the configuration file */
	if (tools_activity_check(&progress->activity, host->node_dir) || progress->pending == NULL)
		(void)tools_tree_find(host->dir, "/" EDITOR_HOSTED_DIR "/*", &found); /* or none */
	else
		for (size_t i = 0; i < catalog_value_count(progress->pending); i++) {
			(void)catalog_value_at(progress->pending, i, &member);
			check_tenant(tenants, member, &pending);
		}
	for (size_t i = 0; i < found.gl_pathc; i++)
		check_tenant(tenants, strrchr(found.gl_pathv[i], '/') + 1, &pending);
	globfree(&found);
	catalog_value_free(progress->pending);
	progress->pending = pending;
}

static bool has_record(const struct catalog_buffer *mailed, const char *record)
{
	return mailed->len > 0 &&
	       memmem(mailed->bytes, mailed->len, record, strlen(record)) != NULL;
}

/* Tell the proposer about each objecting member once.  Returns 0, -ENOMEM. */
static int report_objections(struct editor *host, const struct catalog_value *motion,
			     struct catalog_buffer *mailed)
{
	const struct catalog_value *objections = catalog_value_get(motion, "objections");
	const char *id = catalog_value_get_text(motion, "id");
	struct notice notice = {.editor = host, .message.motion = motion};
	char record[CATALOG_HASH_HEX_BYTES + EDITOR_MEMBER_BYTES + sizeof " objection \n"];
	int r = 0;

	for (size_t i = 0; r == 0 && i < catalog_value_count(objections); i++) {
		const struct catalog_value *objection = catalog_value_at(objections, i, NULL);

		notice.message.named = catalog_value_get_text(objection, "member");
		snprintf(record, sizeof record, "%s objection %s\n", id, notice.message.named);
		if (!catalog_value_get_bool(objection, "voted") && !has_record(mailed, record) &&
		    notify_officers(notice, "objection", "council/motions", id))
			r = catalog_buffer_print(mailed, "%s", record);
	}
	return r;
}

/* A motion keeps its id when it is renumbered.  Returns 0, -ENOMEM. */
static int report_motion(struct editor *host, const struct catalog_value *motion, int64_t now_s,
			 struct catalog_buffer *mailed)
{
	char own[EDITOR_MEMBER_BYTES];
	bool is_own = editor_member(host, own, NULL) == 0 &&
		      strcmp(catalog_value_get_text(motion, "member"), own) == 0;
	const char *id = catalog_value_get_text(motion, "id"), *kind;
	char soon[CATALOG_DATE_BYTES_MAX + 1], recently[CATALOG_DATE_BYTES_MAX + 1];
	char record[CATALOG_HASH_HEX_BYTES + sizeof " reminder"];
	bool is_due;
	int r = 0;

	if (strcmp(catalog_value_get_text(motion, "state"), "open") != 0 ||
	    catalog_value_get_bool(motion, "invalid"))
		return 0;
	catalog_date_from_seconds(now_s + REMINDER_S, soon);
	catalog_date_from_seconds(now_s - REMINDER_AGE_S, recently);
	is_due = !catalog_value_get_bool(motion, "has_voted") &&
		 strcmp(catalog_value_get_text(motion, "expires"), soon) <= 0 &&
		 strcmp(catalog_value_get_text(motion, "time"), recently) <= 0;
	kind = is_due ? "reminder" : is_own ? "proposed" : "motion";
	/* A reminder also counts as the first notification. */
	snprintf(record, sizeof record, "%s %s", id, is_due ? kind : "");
	if (!has_record(mailed, record) &&
	    notify_officers((struct notice){.editor = host, .message.motion = motion}, kind,
			    "council/motions", id))
		r = catalog_buffer_print(mailed, "%s %s\n", id, kind);
	return r == 0 && is_own ? report_objections(host, motion, mailed) : r;
}

void editor_notify_motions(struct editor *host, int64_t now_s)
{
	struct catalog_value *request = tools_call_request("council"), *answer;
	const struct catalog_value *motions = NULL;
	struct catalog_buffer mailed = {0};
	int fd = editor_directory_open(host->dir, NULL, false);
	int r = fd < 0 ? fd : editor_directory_read(fd, MOTIONS_FILE, MOTIONS_BYTES_MAX, &mailed);
	size_t old_len = mailed.len;

	catalog_map_bool(&request, "brief", true);
	answer = editor_notify_ask(host, request);
	if (catalog_value_get_bool(answer, "is_voter"))
		motions = catalog_value_get(answer, "motions");
	if (r == -ENOENT)
		r = 0;
	for (size_t i = 0; r == 0 && i < catalog_value_count(motions); i++)
		r = report_motion(host, catalog_value_at(motions, i, NULL), now_s, &mailed);
	if (mailed.len > old_len) {
		size_t start = mailed.len > MOTIONS_BYTES_MAX ? MOTIONS_BYTES_MAX / 2 : 0;

		r = editor_directory_replace(
			fd, MOTIONS_FILE,
			(struct catalog_span){mailed.bytes + start, mailed.len - start});
	}
	if (r != 0)
		node_log_line(host->log, NODE_LOG_WARNING, "cannot use " MOTIONS_FILE ": %s",
			      node_error_words(r));
	catalog_buffer_close(&mailed);
	catalog_value_free(answer);
	if (fd >= 0)
		close(fd);
}
