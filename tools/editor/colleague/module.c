#include "tools/editor/colleague/module.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "node/answer/scan_results.h"
#include "catalog/base/quote.h"
#include "tools/command/call.h"
#include "tools/editor/account/appointment.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/record.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/session.h"
#include "tools/editor/colleague/pending.h"
#include "tools/editor/hosted/exposure.h"
#include "tools/editor/http/response.h"

/* Held for each change, so that two admins cannot remove each other at the same time. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

/* Check the user's current role, and add what all pages show.  Changes need a recent sign-in, so
 * that an unattended browser cannot be used to obtain an account or an approval. */
static int begin(struct editor_request *request, bool needs_admin)
{
	struct editor_account user;
	int r = editor_store_read(request->editor->dir, request->user.name, &user);
	bool is_recent;

	if (r != 0 || !(needs_admin ? user.is_admin : user.is_approver))
		return r == 0 || r == -ENOENT ? -EPERM : r;
	is_recent = user.is_proxy || editor_session_is_recent(request, &user);
	node_view_flag(request->view, "is_admin", user.is_admin);
	node_view_flag(request->view, "recent", is_recent);
	node_view_flag(request->view, "has_mail", editor_colleague_has_mail(request));
	node_view_flag(request->view, "has_proxy",
		       request->editor->settings.proxy_header[0] != '\0');
	if (request->is_post && request->editor != request->editor->host &&
	    editor_session_is_account_restricted(request->editor->host, &user))
		return editor_colleague_refuse(
			request, "main",
			NODE_WORDS("An account cannot manage colleagues for seven days after a "
				   "reset or succession."));
	if (request->is_post && !is_recent)
		return editor_colleague_refuse(request, "again",
					       NODE_WORDS("Sign in again to make this change."));
	return 0;
}

static bool is_officer(struct editor_request *request, const char *name)
{
	struct catalog_value *answer = NULL;

	if (request->editor->hosted[0] == '\0') /* accounts can be removed without the node */
		(void)editor_request_ask(request, tools_call_request("officer-list"), &answer);
	return editor_appointment_exists(answer, name);
}

static int render_list(struct editor_request *request)
{
	struct node_view *list = node_view_list(request->view, "accounts");
	struct catalog_value *all = catalog_value_new_map();
	int r = all != NULL
			? editor_store_each(request->editor->dir, editor_record_collect, all, NULL)
			: -ENOMEM;

	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const char *name;
		const struct catalog_value *account = catalog_value_at(all, i, &name);
		const struct editor_message mail = {.to = catalog_value_get_text(account, "email"),
						    .hosted = request->editor->hosted};
		struct node_view *view = node_view_map(list, NULL);

		(void)editor_outbox_add_failure(request->editor->host->dir, &mail,
						view); /* or none */
		node_view_copy(view, account,
			       "name role email state proxy requests decides_requests");
		node_view_flag(view, "is_own", strcmp(name, request->user.name) == 0);
	}
	catalog_value_free(all);
	if (request->editor != request->editor->host)
		editor_recovery_add_notices(request->editor->host, request->editor->hosted,
					    request->view);
	if (r == 0)
		r = editor_pending_show(request);
	return r == 0 ? editor_response_page(request, "colleagues", NODE_WORDS("Colleagues")) : r;
}

static int render_account(struct editor_request *request, const char *name)
{
	struct node_view *view = node_view_map(request->view, "account");
	struct catalog_buffer quoted = {0};
	struct editor_account account;
	int r = editor_store_read(request->editor->dir, name, &account);
	const char *typed = editor_fields_at(&request->form, "email", 0);

	if (r != 0)
		return r;
	node_view_text(view, "name", account.name);
	node_page_take(view, "quoted_name", &quoted, catalog_quote_shell(account.name, &quoted));
	node_view_text(view, "role", editor_store_role(&account));
	node_view_text(view, "requests", editor_store_reads_requests(&account) ? "yes" : "no");
	node_view_flag(view, "decides", account.decides_requests);
	/* Whoever has taken over the account could have changed its other address. */
	node_view_text(view, "email", typed != NULL ? typed : account.invited_email);
	node_view_flag(view, "proxy", account.is_proxy);
	node_view_flag(view, "has_key", editor_exposure_threatens(request, &account));
	node_view_flag(view, "officer", is_officer(request, account.name));
	return editor_response_page(request, "colleague", NODE_WORDS("Colleagues"));
}

/* An invitation that needs a new sign-in returns to its form with these fields in the query. */
static void keep_invitation(struct editor_request *request,
			    const struct editor_colleague_change *change)
{
	const char *const fields[][2] = {{"invite", change->name},
					 {"email", change->email},
					 {"role", change->role},
					 {"requests", change->requests},
					 {"decides", change->decides ? "yes" : ""},
					 {"proxy", change->is_proxy ? "yes" : ""}};
	struct catalog_buffer query = {0};
	int r = 0;

	for (size_t i = 0; r == 0 && i < COUNT(fields); i++) {
		char text[3 * EDITOR_STORE_EMAIL_BYTES + 1];

		(void)catalog_url_encode(fields[i][1],
					 strnlen(fields[i][1], EDITOR_STORE_EMAIL_BYTES), "",
					 text); /* it ends with a NUL */
		r = catalog_buffer_print(&query, "%s%s=%s", i == 0 ? "?" : "&", fields[i][0], text);
	}
	node_page_take(request->view, "kept_query", &query, r);
}

static void add_form(struct editor_request *request, const struct editor_colleague_change *change)
{
	node_view_text(request->view, "name", change->name);
	node_view_text(request->view, "role", change->role);
	node_view_text(request->view, "requests", change->requests);
	node_view_flag(request->view, "decides", change->decides);
	node_view_text(request->view, "email", change->email);
	node_view_flag(request->view, "proxy", change->is_proxy);
}

/* After a holder of the key has lost the right to publish, open the replacement. */
static int redirect_after_change(struct editor_request *request, bool has_key)
{
	return editor_response_return(request, NODE_WORDS("The change has been made."),
				      has_key ? "/key/new?after=removal" : "/colleagues");
}

static int show(struct editor_request *request)
{
	const char *name = editor_request_query(request, "name");
	int r = begin(request, name[0] != '\0');

	if (editor_request_query(request, "invite")[0] != '\0')
		add_form(request,
			 &(struct editor_colleague_change){
				 .name = editor_request_query(request, "invite"),
				 .email = editor_request_query(request, "email"),
				 .role = editor_request_query(request, "role"),
				 .requests = editor_request_query(request, "requests"),
				 .decides = editor_request_query(request, "decides")[0] != '\0',
				 .is_proxy = editor_request_query(request, "proxy")[0] != '\0'});
	return r != 0 ? r : name[0] != '\0' ? render_account(request, name) : render_list(request);
}

/* Each role has its own box, because only that of an editor starts unticked.  Deciding requests
 * includes reading them. */
static const char *posted_requests(const struct editor_request *request)
{
	bool is_editor = strcmp(editor_request_field(request, "role"), "editor") == 0;

	if (editor_request_field(request, is_editor ? "requests" : "approver-requests")[0] !=
		    '\0' ||
	    (is_editor && editor_request_field(request, "decides")[0] != '\0'))
		return "yes";
	return editor_request_field(request, "asks-requests")[0] != '\0' ? "no" : "";
}

static int post_change(struct editor_request *request)
{
	const struct editor_settings *settings = &request->editor->settings;
	char name[EDITOR_STORE_NAME_BYTES_MAX + 1];
	struct editor_colleague_change change = {
		.verb = editor_request_field(request, "verb"),
		.name = name,
		.role = editor_request_field(request, "role"),
		.requests = posted_requests(request),
		.decides = editor_request_field(request, "decides")[0] != '\0',
		.email = editor_request_field(request, "email"),
		.language = request->page.words->tag,
		.requester = request->user.name,
		.is_proxy = settings->proxy_header[0] != '\0' &&
			    editor_request_field(request, "proxy")[0] != '\0',
		.needs_approval = settings->needs_two_people};
	int r;

	editor_session_trim_name(editor_request_field(request, "name"), name);
	pthread_mutex_lock(&mutex);
	r = begin(request, true);
	if (r == 0)
		r = editor_colleague_check(request, &change);
	if (r == 0)
		r = change.needs_approval ? editor_pending_ask(request, &change)
					  : editor_colleague_apply(request, &change);
	pthread_mutex_unlock(&mutex);
	add_form(request, &change);
	if (r == -EINVAL && strcmp(change.verb, "invite") == 0)
		keep_invitation(request, &change);
	if (r == -EINVAL)
		return strcmp(change.verb, "invite") == 0 ? render_list(request)
							  : render_account(request, change.name);
	if (r != 0)
		return r;
	if (change.has_link && !change.needs_approval)
		return editor_response_page(request, "colleague-link", NODE_WORDS("Colleagues"));
	if (!change.needs_approval)
		return redirect_after_change(request, change.has_key);
	return editor_response_redirect(
		request,
		change.needs_officer
			? NODE_WORDS("An officer of your host must approve this change.")
			: NODE_WORDS("Submitted for approval"),
		"/colleagues");
}

static int post_decision(struct editor_request *request)
{
	bool approves = strcmp(editor_request_field(request, "decision"), "approve") == 0;
	bool has_key = false;
	int r;

	pthread_mutex_lock(&mutex);
	r = begin(request, false);
	if (r == 0)
		r = editor_pending_decide(request, request->segment, approves, &has_key);
	pthread_mutex_unlock(&mutex);
	if (r != 0)
		return r == -EINVAL ? render_list(request) : r;
	return approves ? redirect_after_change(request, has_key)
			: editor_response_redirect(request,
						   NODE_WORDS("Cancelled an account change"),
						   "/colleagues");
}

int editor_colleague_approve_as_officer(struct editor_request *request, const char *id)
{
	int r;

	pthread_mutex_lock(&mutex);
	r = editor_pending_decide(request, id, true, &(bool){false});
	pthread_mutex_unlock(&mutex);
	return r;
}

static int drop_link(struct editor_account *account, void *unused)
{
	(void)unused;
	account->reset = (struct editor_reset){0};
	return 0;
}

/* Cancelling only restricts, so it needs no second person. */
static int cancel_reset(struct editor_request *request)
{
	const char *name = editor_request_field(request, "name");
	int r = begin(request, true);

	if (r == 0)
		r = editor_store_change(request->editor->dir, name, false, drop_link, NULL);
	if (r != 0)
		return r == -EINVAL ? render_list(request) : r;
	editor_gate_note(request, "cancel-reset", NULL, name);
	return editor_response_redirect(request, NODE_WORDS("Cancelled a reset link"),
					"/colleagues");
}

static int count_approver(const struct editor_account *account, void *count)
{
	*(size_t *)count +=
		account->is_approver && strcmp(editor_store_state(account), "active") == 0;
	return 0;
}

static int require_two(struct editor_request *request)
{
	struct editor *editor = request->editor;
	char path[NODE_DATADIR_PATH_BYTES];
	size_t approvers = 0;
	int r = editor_store_each(editor->dir, count_approver, &approvers, NULL);

	if (r != 0 || editor->settings.needs_two_people)
		return r;
	if (approvers < 2)
		return editor_colleague_refuse(
			request, "two-people",
			NODE_WORDS("The rule needs two approvers who can sign in."));
	if (editor->settings.is_rule_fixed)
		return editor_colleague_refuse(
			request, "two-people",
			NODE_WORDS("Only the server's operator can change this setting."));
	r = editor_settings_require_two(&editor->settings, &request->error);
	if (r != 0)
		return r;
	/* It logs a failure, which must not leave the rule off. */
	(void)editor_gate_record(editor, &(struct editor_audit_event){.action = "two-people",
								      .user = request->user.name,
								      .client = request->peer});
	r = node_datadir_path(editor->dir, NODE_SCAN_RESULTS_TWO_PEOPLE, path, &request->error);
	if (r != 0 || editor->settings.is_hosted)
		return r;
	return node_datadir_write(path, (struct catalog_span){(const uint8_t *)"", 0}, 0600,
				  &request->error);
}

static int post_rule(struct editor_request *request)
{
	int r;

	pthread_mutex_lock(&mutex);
	r = begin(request, true);
	if (r == 0)
		r = require_two(request);
	pthread_mutex_unlock(&mutex);
	if (r != 0)
		return r == -EINVAL ? render_list(request) : r;
	return editor_response_redirect(request, NODE_WORDS("The change has been made."),
					"/colleagues");
}

#define CHANGES                                                                                    \
	"invite-editor invite-approver invite-admin change-role reset-account remove-account"

static const struct editor_route routes[] = {
	{"GET", "/colleagues", EDITOR_ROLE_APPROVER, 0, show, NULL},
	{"POST", "/colleagues", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, post_change,
	 CHANGES " account-propose"},
	{"GET", "/colleagues/{change}", EDITOR_ROLE_APPROVER, 0, show, NULL},
	{"POST", "/colleagues/{change}", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, post_decision,
	 CHANGES " account-cancel"},
	{"POST", "/colleagues/reset/cancel", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, cancel_reset,
	 "cancel-reset"},
	{"POST", "/two-people", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, post_rule, "two-people"},
	{"GET", "/two-people", EDITOR_ROLE_APPROVER, 0, show, NULL},
	{0},
};

const struct editor_module editor_colleague_module = {.routes = routes};
