/* The key and the credential arrive in one form, so the account belongs to the person whose
 * fingerprint the council confirms.  The key comes as a join request, which proves its possession.
 */
#include "tools/editor/secretariat/successor.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "tools/editor/account/passkey.h"
#include "tools/editor/account/session.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/secretariat/keys.h"

static void start_account(const struct editor_request *request,
			  const struct editor_succession *succession,
			  struct editor_account *ret_account)
{
	const char *email = succession->email;

	*ret_account = (struct editor_account){.created_s = (int64_t)time(NULL)};
	snprintf(ret_account->name, sizeof ret_account->name, "%.128s",
		 editor_store_is_name(email) ? email : "admin");
	/* A passkey is created for the handle before the account is stored. */
	memcpy(ret_account->handle, succession->link.hash, sizeof ret_account->handle - 1);
	memcpy(ret_account->email, email, sizeof ret_account->email);
	memcpy(ret_account->invited_email, email, sizeof ret_account->email);
	snprintf(ret_account->language, sizeof ret_account->language, "%s",
		 request->page.words->tag);
	editor_store_set_role(ret_account, "admin");
}

static int take_form(struct editor_request *request, const struct catalog_member *member,
		     bool needs_key, struct editor_account *account)
{
	const char *text = editor_request_field(request, "request"), *problem = NULL;
	bool has_password = editor_fields_at(&request->form, "password", 0) != NULL;
	struct catalog_member asking;
	int r = 0;

	if (needs_key && (editor_application_verify(request->charter, text, &asking, NULL) != 0 ||
			  strcmp(asking.name, member->name) != 0 ||
			  editor_enrolment_had_key(request->charter, member, &asking.key)))
		return node_error_set(&request->error, -EBADMSG,
				      "the request is not signed with a new key of this member");
	account->passkey_count = editor_passkey_is_posted(request);
	if (account->passkey_count > 0)
		r = editor_passkey_read_new(request, account->passkeys, &problem);
	else if (has_password)
		r = editor_session_new_password(request, account->name, account->password,
						&problem);
	if (r == 0 && (problem != NULL || (account->passkey_count == 0 && !has_password))) {
		editor_session_add_problem(request, has_password ? "password" : "passkey", problem);
		editor_passkey_add_view(request, account);
		node_view_text(request->view, "request", text);
		return editor_response_page(request, "successor-account",
					    NODE_WORDS("Set up your account"));
	}
	if (r == 0)
		r = editor_succession_accept(request, needs_key ? &asking.key : NULL, account);
	if (r == 0 && needs_key)
		editor_notify_officers(request->editor->host, "key", EDITOR_KEYS_PATH, member->name,
				       NULL);
	return r != 0 && r != -ESTALE
		       ? r
		       : editor_response_redirect(request, NULL, "/successor/%s", request->segment);
}

int editor_successor_handle(struct editor_request *request)
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->editor->hosted);
	struct editor_succession succession;
	struct editor_account account;
	int r = member != NULL ? editor_succession_read(request, member->name, &succession)
			       : -ENOENT;

	if (r != 0)
		return r;
	if (succession.step <= EDITOR_SUCCESSION_EXPIRED ||
	    !editor_store_matches(&succession.link, request->segment, 0))
		return editor_response_error(
			request, 404, NODE_WORDS("This invitation is no longer valid"),
			NODE_WORDS("Check that you copied the whole link, or ask your host for a "
				   "new one."));
	if (succession.step == EDITOR_SUCCESSION_DONE)
		return editor_response_redirect(request, NULL, "/");
	start_account(request, &succession, &account);
	node_view_text(request->view, "successor", request->segment);
	node_view_text(request->view, "user_name", account.name);
	if (succession.has_notice)
		node_view_text(request->view, "name", account.name);
	node_view_text(request->view, "applicant", member->title);
	node_view_flag(request->view, "has_notice", succession.has_notice);
	editor_response_add_time(request->view, "notice_end", NODE_VIEW_DATE,
				 succession.notice_end_s);
	if (succession.has_heir)
		return editor_response_page(request, "successor-waiting",
					    NODE_WORDS("Your account is waiting"));
	if (succession.step == EDITOR_SUCCESSION_READY) {
		node_view_text(request->view, "fingerprint",
			       editor_enrolment_key_text(&succession.key).fingerprint);
		return editor_response_page(request, "successor-waiting",
					    NODE_WORDS("Your new key is waiting for the council"));
	}
	if (request->is_post || succession.has_notice)
		return take_form(request, member, !succession.has_notice, &account);
	return editor_hosted_render(request,
				    &(struct editor_enrolment){.step = EDITOR_ENROLMENT_MEMBER,
							       .member = member,
							       .applicant = *member},
				    "key-new", NODE_WORDS("Create your key"));
}

int editor_successor_object(struct editor_request *request)
{
	int r = request->editor->hosted[0] != '\0' ? editor_succession_object(request) : -ENOENT;

	if (r != 0)
		return r;
	editor_notify_officers(request->editor->host, "successor_objection", EDITOR_KEYS_PATH,
			       request->editor->hosted, NULL);
	return editor_response_redirect(request, NODE_WORDS("Your objection is recorded."), "/");
}
