#include "tools/editor/account/recovery.h"

#include <assert.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/trim.h"
#include "node/clock.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/restored.h"
#include "tools/editor/account/session.h"
#include "tools/editor/http/response.h"
#include "tools/editor/http/tenants.h"

#define EPOCH_FILE "reset-epoch"
#define HOUR_S     ((int64_t)3600)
#define DELAY_S    (72 * HOUR_S)
#define WINDOW_S   (24 * HOUR_S)
#define HOUR_MS    ((uint64_t)3600000)
#define QUEUED_MAX 32

/* The form's limits are for all clients together and for each one, whatever they type. */
static const struct editor_throttle_limit form_limits[EDITOR_THROTTLE_LIMITS] = {
	{0}, {300, 2000}, {20, HOUR_MS / 20}};
/* These are for an account and for a mailbox.  A link lasts as long as the wait for the next one,
 * so a stranger who exhausts an account's limit cannot lock its owner out. */
static const struct editor_throttle_limit mail_limits[EDITOR_THROTTLE_LIMITS] = {
	{3, HOUR_MS}, {0}, {10, HOUR_MS / 2}};

struct wish {
	char member[EDITOR_MEMBER_BYTES]; /* "": any */
	char name[EDITOR_STORE_EMAIL_BYTES], peer[INET6_ADDRSTRLEN];
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER; /* guards the queue */
static struct wish queue[QUEUED_MAX];
static size_t queued_count;
/* They are separate, so that a full mailbox never shows in the form's response. */
static struct editor_throttle form_throttle, mail_throttle;
static char epoch[CATALOG_HASH_HEX_BYTES];

void editor_recovery_open(const struct editor *host)
{
	struct catalog_buffer text = {0};
	struct catalog_hash value;

	editor_throttle_init(&form_throttle);
	editor_throttle_init(&mail_throttle);
	if (tools_tree_read(host->dir, EPOCH_FILE, &text) == 0 && text.len == sizeof value) {
		memcpy(&value, text.bytes, sizeof value);
	} else {
		randombytes_buf(&value, sizeof value);
		(void)tools_tree_write(host->dir, EPOCH_FILE, /* or links end with the process */
				       (struct catalog_span){value.bytes, sizeof value.bytes});
	}
	catalog_hash_to_hex(&value, epoch);
	catalog_buffer_close(&text);
}

const char *editor_recovery_epoch(void)
{
	return epoch;
}

/* As editor_recovery_check(), for any token. */
static int wait_of(const struct editor *host, const struct editor_reset *reset)
{
	int64_t now_s = (int64_t)time(NULL), elapsed_s;

	if (reset->link.hash[0] == '\0' || strcmp(reset->epoch, epoch) != 0)
		return -ENOENT;
	if (!reset->is_delayed)
		return now_s >= reset->link.created_s && now_s < reset->link.expires_s ? 0
										       : -ENOENT;
	elapsed_s = node_age_elapsed(host->dir, reset->requested, now_s);
	if (elapsed_s < DELAY_S)
		return (int)(DELAY_S - elapsed_s);
	return elapsed_s < DELAY_S + WINDOW_S ? 0 : -ENOENT;
}

int editor_recovery_check(const struct editor *editor, const struct editor_account *account,
			  const char *token)
{
	if (editor->hosted[0] == '\0' || !editor_store_matches(&account->reset.link, token, 0) ||
	    (editor->settings.needs_two_people && !account->reset.is_from_officer))
		return -ENOENT;
	return wait_of(editor->host, &account->reset);
}

/* --- email ------------------------------------------------------------------------------------ */

static int send_mail(const struct editor *tenant, struct editor_message message)
{
	struct node_error error;
	int r;

	message.base = tenant->host->url;
	message.hosted = tenant->hosted;
	r = editor_outbox_add(tenant->host->dir, &message, &error);
	if (r != 0)
		node_log_line(tenant->log, NODE_LOG_WARNING,
			      "mail \"%s\" about %s was not queued: %s", message.kind,
			      tenant->hosted, error.text);
	return r;
}

struct announcement {
	const struct editor *tenant;
	const char *kind;
};

static int tell(const struct editor_account *account, void *context)
{
	const struct announcement *announcement = context;
	const char *to = account->email[0] != '\0' ? account->email : account->invited_email;
	char link[EDITOR_RECOVERY_LINK_BYTES];

	snprintf(link, sizeof link, "%s/", announcement->tenant->url);
	if (to[0] != '\0')
		(void)send_mail(announcement->tenant, /* it logs a failure */
				(struct editor_message){.kind = announcement->kind,
							.to = to,
							.language = account->language,
							.link = link});
	return 0;
}

void editor_recovery_announce(const struct editor *tenant, const char *kind)
{
	if (tenant->host->settings.mail.server[0] != '\0')
		(void)editor_store_each(tenant->dir, tell, /* the pages also show it */
					&(struct announcement){tenant, kind}, NULL);
}

/* --- creating a link -------------------------------------------------------------------------- */

struct start {
	struct editor *tenant;
	bool is_from_officer;
	bool has_new_delay; /* the results */
	char link[EDITOR_RECOVERY_LINK_BYTES];
};

bool editor_recovery_is_possible(const struct editor_account *account)
{
	return !account->is_proxy && (account->signed_in_s > 0 || account->password[0] != '\0' ||
				      account->passkey_count > 0);
}

/* A repeated request by email continues the delay, so that a stranger cannot prolong it. */
static int create_link(struct editor_account *account, void *context)
{
	struct start *start = context;
	const struct editor *host = start->tenant->host;
	struct editor_reset *reset = &account->reset;
	bool is_mailed = host->settings.mail.server[0] != '\0' && account->invited_email[0] != '\0';
	bool continues = is_mailed && reset->is_delayed && wait_of(host, reset) >= 0;
	int64_t now_s = (int64_t)time(NULL);
	char token[EDITOR_STORE_TOKEN_BYTES];
	int r;

	assert(start->tenant != host);
	if (!editor_recovery_is_possible(account) || (!is_mailed && !start->is_from_officer))
		return -EPERM;
	reset->link = editor_store_make_token(account->name, now_s, HOUR_S, token);
	reset->is_delayed = !is_mailed || account->passkey_count > 0;
	reset->is_from_officer = start->is_from_officer;
	memcpy(reset->epoch, epoch, sizeof epoch);
	if (!continues)
		reset->requested = node_age_begin(host->dir, now_s);
	start->has_new_delay = reset->is_delayed && !continues;
	snprintf(start->link, sizeof start->link, "%s/invitation/%s", start->tenant->url, token);
	if (!is_mailed)
		return 0;
	r = send_mail(start->tenant,
		      (struct editor_message){.kind = reset->is_delayed ? "reset_delayed" : "reset",
					      .to = account->invited_email,
					      .language = account->language,
					      .link = start->link});
	start->link[0] = '\0';
	return r;
}

static int begin(struct start *start, const char *name, const char *peer)
{
	int r = editor_store_change(start->tenant->dir, name, false, create_link, start);

	if (r != 0)
		return r;
	(void)editor_gate_record(start->tenant, /* it logs a failure */
				 &(struct editor_audit_event){.action = "request-reset",
							      .client = peer,
							      .detail = name});
	if (start->has_new_delay)
		editor_recovery_announce(start->tenant, "reset_requested");
	return 0;
}

int editor_recovery_start(struct editor *tenant, const char *name,
			  char ret_link[EDITOR_RECOVERY_LINK_BYTES])
{
	struct start start = {.tenant = tenant, .is_from_officer = true};
	int r = begin(&start, name, "officer");

	memcpy(ret_link, start.link, sizeof start.link);
	return r;
}

static int restart_hour(struct editor_account *account, void *token)
{
	struct editor_token *link = &account->reset.link;

	if (!editor_store_matches(link, token, 0))
		return -ENOENT;
	link->created_s = (int64_t)time(NULL);
	link->expires_s = link->created_s + HOUR_S;
	return 0;
}

int editor_recovery_note_sent(const struct editor *tenant, const char *link)
{
	const char *slash = strrchr(link, '/');
	char token[EDITOR_STORE_TOKEN_BYTES];
	struct editor_account account;
	int r;

	snprintf(token, sizeof token, "%s", slash != NULL ? slash + 1 : "");
	r = editor_store_read_by_token(tenant->dir, token, &account);
	return r != 0 ? r
		      : editor_store_change(tenant->dir, account.name, false, restart_hour, token);
}

/* --- the public form -------------------------------------------------------------------------- */

bool editor_recovery_is_offered(const struct editor *editor)
{
	if (editor->host->settings.mail.server[0] == '\0')
		return false;
	return editor != editor->host
		       ? !editor->settings.needs_two_people
		       : tools_tree_check_absent(editor->dir, NULL, EDITOR_HOSTED_DIR, NULL) != 0;
}

static bool enqueue(const struct editor_request *request)
{
	char typed[2 * EDITOR_STORE_EMAIL_BYTES];
	struct wish wish;
	bool has_room;

	snprintf(typed, sizeof typed, "%s", editor_request_field(request, "name"));
	snprintf(wish.name, sizeof wish.name, "%s", catalog_trim(typed, " \t"));
	memcpy(wish.member, request->editor->hosted, sizeof wish.member);
	memcpy(wish.peer, request->peer, sizeof wish.peer);
	if (editor_throttle_take_with(&form_throttle, form_limits, "", wish.peer, node_clock_ms()) >
	    0)
		return false;
	pthread_mutex_lock(&mutex);
	has_room = queued_count < QUEUED_MAX;
	if (has_room)
		queue[queued_count++] = wish;
	pthread_mutex_unlock(&mutex);
	return has_room;
}

int editor_recovery_handle(struct editor_request *request)
{
	if (!editor_recovery_is_offered(request->editor))
		return editor_response_redirect(request, NULL, "/sign-in");
	if (request->is_post && enqueue(request)) {
		node_view_flag(request->view, "is_sent", true);
	} else if (request->is_post) {
		request->status = 429;
		editor_session_add_problem(
			request, "name",
			NODE_WORDS("Too many attempts. Wait two minutes, then try again."));
	}
	return editor_response_page(request, "account-reset", NODE_WORDS("Reset sign-in"));
}

struct search {
	struct editor *host;
	const struct wish *wish;
	const char *member;
};

/* An account whose credentials an admin has deleted waits for the admin's invitation. */
static int grant_wish(const struct editor_account *account, void *context)
{
	const struct search *search = context;
	char mailbox[EDITOR_STORE_EMAIL_BYTES];
	struct start start = {0};

	if ((strcasecmp(search->wish->name, account->name) != 0 &&
	     strcasecmp(search->wish->name, account->invited_email) != 0) ||
	    account->invited_email[0] == '\0' || account->invitation.hash[0] != '\0' ||
	    editor_tenants_find(search->host->tenants, search->member, &start.tenant) != 0 ||
	    start.tenant->settings.needs_two_people)
		return 0;
	editor_outbox_mailbox(account->invited_email, mailbox);
	if (editor_throttle_take_with(&mail_throttle, mail_limits, account->handle, mailbox,
				      node_clock_ms()) == 0)
		(void)begin(&start, account->name, search->wish->peer); /* nobody may be told */
	return 0;
}

void editor_recovery_tick(struct editor *host)
{
	struct wish wishes[QUEUED_MAX];
	glob_t dirs = {0};
	size_t count;

	pthread_mutex_lock(&mutex);
	count = queued_count;
	memcpy(wishes, queue, count * sizeof *queue);
	queued_count = 0;
	pthread_mutex_unlock(&mutex);
	if (count > 0)
		(void)tools_tree_find(host->dir, "/" EDITOR_HOSTED_DIR "/*", &dirs); /* or none */
	for (size_t i = 0; i < dirs.gl_pathc; i++)
		for (const struct wish *wish = wishes; wish < wishes + count; wish++) {
			struct search search = {host, wish, strrchr(dirs.gl_pathv[i], '/') + 1};

			if (editor_settings_is_member(search.member) &&
			    (wish->member[0] == '\0' || strcmp(wish->member, search.member) == 0))
				(void)editor_store_each(dirs.gl_pathv[i], grant_wish, &search,
							NULL); /* as above */
		}
	globfree(&dirs);
}

/* --- notices ---------------------------------------------------------------------------------- */

struct notices {
	const struct editor *host;
	struct node_view *view, *list;
};

static void add_notice(struct node_view *list, const char *name, const char *kind, int64_t time_s)
{
	struct node_view *view = node_view_map(list, NULL);

	node_view_text(view, "account", name);
	node_view_text(view, "reset", kind);
	editor_response_add_time(view, "date", NODE_VIEW_DATE, time_s);
}

static int add_notices(const struct editor_account *account, void *context)
{
	const struct notices *notices = context;

	if (account->reset.is_delayed && wait_of(notices->host, &account->reset) >= 0)
		add_notice(notices->list, account->name, "pending",
			   account->reset.requested.wall_s);
	if (editor_restored_is_delayed(notices->host->dir, account))
		node_view_flag(notices->view, "is_delayed", true);
	if (editor_session_is_account_restricted(notices->host, account))
		add_notice(notices->list, account->name, "done", account->recovered.wall_s);
	return 0;
}

void editor_recovery_add_notices(const struct editor *host, const char *member,
				 struct node_view *view)
{
	char dir[NODE_DATADIR_PATH_BYTES + 2 * EDITOR_MEMBER_BYTES];

	snprintf(dir, sizeof dir, "%s/" EDITOR_HOSTED_DIR "/%s", host->dir, member);
	(void)editor_store_each(dir, add_notices, /* the readable accounts suffice */
				&(struct notices){host, view, node_view_list(view, "resets")},
				NULL);
}
