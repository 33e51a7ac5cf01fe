#include "tools/editor/colleague/change.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/quote.h"
#include "catalog/base/value_get.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/session.h"
#include "tools/editor/draft/browser.h"
#include "tools/editor/hosted/exposure.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/mail/notify.h"

#define HOSTED_ACCOUNTS_MAX 50

static bool is_verb(const struct editor_colleague_change *change, const char *verb)
{
	return strcmp(change->verb, verb) == 0;
}

int editor_colleague_refuse(struct editor_request *request, const char *field, const char *problem)
{
	editor_session_add_problem(request, field, problem);
	return -EINVAL;
}

bool editor_colleague_has_mail(const struct editor_request *request)
{
	const struct editor *editor = request->editor;

	return editor->settings.mail.server[0] != '\0' &&
	       (editor == editor->host ||
		catalog_charter_member_named(request->charter, editor->hosted) != NULL);
}

/* Refuse a change, and show the operator's command for it. */
static int refer(struct editor_request *request, const struct editor_colleague_change *change,
		 const char *problem)
{
	struct node_view *view = node_view_map(request->view, "command");
	const char *const words[][2] = {{"name", change->name}, {"email", change->email}};
	int r = 0;

	for (size_t i = 0; r == 0 && i < COUNT(words); i++) {
		struct catalog_buffer word = {0};

		r = catalog_quote_shell(words[i][1], &word);
		if (r == 0)
			node_view_print(view, words[i][0], "%.*s", (int)word.len,
					(char *)word.bytes);
		catalog_buffer_close(&word);
	}
	node_view_text(view, "verb", change->verb);
	node_view_text(view, "role", change->role);
	node_view_flag(view, "proxy", change->is_proxy);
	node_view_flag(view, "has_email", change->email[0] != '\0');
	return r != 0 ? r : editor_colleague_refuse(request, "command", problem);
}

struct others {
	const struct editor_colleague_change *change;
	size_t count;
	bool has_second, shares_mailbox;
};

static bool has_mailbox(const struct editor_account *account, const char *address)
{
	const char *const known[] = {account->name, account->email, account->invited_email};
	char wanted[EDITOR_STORE_EMAIL_BYTES], mailbox[sizeof wanted];

	editor_outbox_mailbox(address, wanted);
	for (size_t i = 0; i < COUNT(known) && editor_outbox_is_address(address); i++) {
		editor_outbox_mailbox(known[i], mailbox);
		if (strcmp(mailbox, wanted) == 0)
			return true;
	}
	return false;
}

static int examine_account(const struct editor_account *account, void *context)
{
	struct others *others = context;
	const struct editor_colleague_change *change = others->change;

	others->count++;
	if (account->is_approver && strcmp(editor_store_state(account), "active") == 0 &&
	    strcmp(account->name, change->requester) != 0 &&
	    strcmp(account->name, change->name) != 0)
		others->has_second = true;
	if (strcmp(account->name, change->name) != 0 &&
	    (has_mailbox(account, change->email) || has_mailbox(account, change->name)))
		others->shares_mailbox = true;
	return 0;
}

static bool has_officers(struct editor *host)
{
	struct catalog_value *answer = editor_notify_ask(host, tools_call_request("officer-list"));
	size_t count = catalog_value_count(catalog_value_get(answer, "officers"));

	catalog_value_free(answer);
	return count > 0;
}

static int check_others(struct editor_request *request, struct editor_colleague_change *change)
{
	size_t count_max = request->editor->hosted[0] != '\0' ? HOSTED_ACCOUNTS_MAX
							      : EDITOR_STORE_ACCOUNTS_MAX;
	struct others others = {.change = change};
	int r = editor_store_each(request->editor->dir, examine_account, &others, NULL);

	if (r == 0 && is_verb(change, "invite") && others.count >= count_max)
		return editor_colleague_refuse(
			request, "accounts",
			NODE_WORDS("There are too many accounts. Remove one first."));
	if (r != 0 || !change->needs_approval)
		return r;
	if (change->gains && others.shares_mailbox)
		return editor_colleague_refuse(request, "email",
					       NODE_WORDS("This address belongs to another "
							  "account. Each person needs their own."));
	if (change->has_link && !editor_colleague_has_mail(request))
		return refer(request, change,
			     NODE_WORDS("Email is not available, so only the server's operator can "
					"create sign-in links."));
	change->needs_officer = !others.has_second && request->editor != request->editor->host &&
				has_officers(request->editor->host);
	if (!others.has_second && !change->needs_officer)
		return refer(request, change,
			     NODE_WORDS("There is no second person who can approve this change."));
	return 0;
}

/* Read the subject's account, and take from it what the verb does not change. */
static int read_subject(struct editor_request *request, struct editor_colleague_change *change)
{
	struct editor_account *subject = &change->subject;
	int r = editor_store_read(request->editor->dir, change->name, subject);

	if (is_verb(change, "invite")) {
		memset(subject, 0, sizeof *subject);
		if (r == 0 || !editor_store_is_name(change->name))
			return editor_colleague_refuse(
				request, "name",
				NODE_WORDS("Enter a short user name that is not in use."));
		if (change->email[0] == '\0' && editor_outbox_is_address(change->name))
			change->email = change->name;
		return r == -ENOENT || r == -EBADMSG ? 0 : r;
	}
	if (r != 0)
		return r;
	if (strcmp(subject->name, change->requester) == 0)
		return editor_colleague_refuse(
			request, "main", NODE_WORDS("Only another admin can change your account."));
	change->name = subject->name;
	change->is_proxy = subject->is_proxy;
	if (!is_verb(change, "role"))
		change->role = editor_store_role(subject);
	if (!is_verb(change, "reset"))
		change->email = subject->invited_email;
	if (subject->language[0] != '\0')
		change->language = subject->language;
	return 0;
}

/* Returns -1 for an unknown role. */
static int rank_of(const char *role)
{
	static const char *const roles[] = {"editor", "approver", "admin"};
	int rank = (int)COUNT(roles) - 1;

	while (rank >= 0 && strcmp(roles[rank], role) != 0)
		rank--;
	return rank;
}

/* Complete change->requests and change->decides.  Returns 1 if the subject gains a right, else -1
 * if it loses one. */
static int weigh(struct editor_colleague_change *change)
{
	int rise = rank_of(change->role) - rank_of(editor_store_role(&change->subject));
	bool could = editor_store_reads_requests(&change->subject), can = could;

	if ((is_verb(change, "invite") || is_verb(change, "role")) && change->requests[0] != '\0')
		can = strcmp(change->requests, "yes") == 0;
	else
		change->decides = change->subject.decides_requests;
	can = can || strcmp(change->role, "admin") == 0;
	change->requests = can ? "yes" : "no";
	change->decides &= can && strcmp(change->role, "editor") == 0;
	if (rise > 0 || (can && !could) ||
	    (change->decides && !editor_store_decides_requests(&change->subject)))
		return 1;
	return rise < 0 || can != could || change->decides != change->subject.decides_requests ? -1
											       : 0;
}

int editor_colleague_check(struct editor_request *request, struct editor_colleague_change *change)
{
	bool invites = is_verb(change, "invite") || is_verb(change, "reset");
	int rise, r = read_subject(request, change);

	if (r != 0)
		return r;
	if (rank_of(change->role) < 0 ||
	    !(invites || is_verb(change, "role") || is_verb(change, "remove")) ||
	    (is_verb(change, "reset") && change->is_proxy))
		return node_error_set(&request->error, -EBADMSG, "invalid role or action");
	rise = weigh(change);
	change->gains = invites || rise > 0;
	change->has_key = (is_verb(change, "remove") || strcmp(change->role, "editor") == 0) &&
			  editor_exposure_threatens(request, &change->subject);
	change->has_link = invites && !change->is_proxy;
	if (change->gains && editor_session_is_delayed(request))
		return editor_colleague_refuse(
			request, "main",
			NODE_WORDS("Your account cannot do this for seven days after a reset, a "
				   "succession or a restore of the server."));
	if (is_verb(change, "role") && rise == 0)
		return editor_colleague_refuse(request, "role",
					       NODE_WORDS("Choose a different role."));
	if (change->email[0] != '\0' ? !editor_outbox_is_address(change->email)
				     : change->has_link && change->needs_approval &&
					       editor_colleague_has_mail(request))
		return editor_colleague_refuse(
			request, "email",
			NODE_WORDS("Enter one email address, such as data@example.org."));
	return check_others(request, change);
}

int editor_colleague_audit(struct editor_request *request,
			   const struct editor_colleague_change *change, const char *action)
{
	char detail[EDITOR_AUDIT_TEXT_BYTES_MAX];

	snprintf(detail, sizeof detail, "%s %s (%s%s%s%s%s%s), requested by %s", change->verb,
		 change->name, change->role, change->is_proxy ? ", proxy" : "",
		 strcmp(change->requests, "no") == 0 ? ", no requests" : "",
		 change->decides ? ", decides requests" : "", change->email[0] != '\0' ? ", " : "",
		 change->email, change->requester);
	return editor_gate_record_first(request, action, detail);
}

void editor_colleague_announce_exposure(struct editor_request *request)
{
	editor_notify_key(request->editor, "exposed", "/key", request->user.name);
	editor_notify_officers(request->editor->host, "key_exposed", EDITOR_KEYS_PATH,
			       request->editor->hosted, NULL);
}

struct update {
	struct editor_request *request;
	const struct editor_colleague_change *change;
};

/* The account is written last, so that nobody is locked out if the mail cannot be queued. */
static int update_account(struct editor_account *account, void *context)
{
	struct editor_request *request = ((struct update *)context)->request;
	const struct editor_colleague_change *change = ((struct update *)context)->change;
	struct editor_invitation invitation = {.role = change->role,
					       .email = change->email[0] != '\0' ? change->email
										 : NULL,
					       .is_proxy = change->is_proxy};
	char link[2 * NODE_CONFIG_URL_BYTES], action[32];
	bool is_mailed;

	if (account->revision != change->subject.revision)
		return -ESTALE; /* a command changed it after the check */
	account->lacks_requests = strcmp(change->requests, "no") == 0;
	account->decides_requests = change->decides;
	if (is_verb(change, "role")) {
		editor_store_set_role(account, change->role);
		return editor_colleague_audit(request, change, "change-role");
	}
	(void)editor_store_reset(account, &invitation); /* cannot fail */
	snprintf(link, sizeof link, "%s/invitation/%s", request->editor->url, invitation.token);
	is_mailed =
		change->has_link && editor_colleague_has_mail(request) &&
		editor_notify_invitation(request->editor, change->email, change->language, link);
	if (change->has_link && change->needs_approval && !is_mailed)
		return editor_colleague_refuse(
			request, "pending",
			NODE_WORDS("The email cannot be sent now, so nothing was changed. Try "
				   "again tomorrow."));
	node_view_text(request->view, "link", change->needs_approval ? "" : link);
	node_view_text(request->view, "mailed", is_mailed ? change->email : "");
	snprintf(action, sizeof action, "invite-%s", change->role);
	return editor_colleague_audit(request, change,
				      is_verb(change, "reset") ? "reset-account" : action);
}

int editor_colleague_apply(struct editor_request *request,
			   const struct editor_colleague_change *change)
{
	bool is_exposed = change->has_key && editor_exposure_begin(request, &change->subject);
	int r;

	if (is_verb(change, "remove")) {
		r = editor_store_remove(request->editor->dir, change->name);
		if (r == 0) /* a full disk must not prevent a removal; the failure is logged */
			(void)editor_colleague_audit(request, change, "remove-account");
	} else {
		r = editor_store_change(request->editor->dir, change->name,
					is_verb(change, "invite"), update_account,
					&(struct update){request, change});
	}
	if (is_exposed)
		editor_colleague_announce_exposure(request);
	if (r == 0 && request->editor->hosted[0] != '\0')
		editor_browser_expire(request->editor->drafts);
	return r;
}
