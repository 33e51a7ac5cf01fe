#include "tools/editor/secretariat/reset.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "tools/editor/account/outbox.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/colleague/module.h"
#include "tools/editor/colleague/pending.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/response.h"
#include "tools/editor/http/tenants.h"

struct listing {
	struct editor_request *request;
	struct node_view *list;
	const char *chosen;
};

static int add_account(const struct editor_account *account, void *context)
{
	const struct listing *listing = context;
	const struct editor_request *request = listing->request;
	struct node_view *view = node_view_map(listing->list, NULL);

	node_view_text(view, "name", account->name);
	node_view_text(view, "role", editor_store_role(account));
	node_view_text(view, "email", account->invited_email);
	node_view_flag(view, "may_reset", editor_recovery_is_possible(account));
	node_view_flag(view, "is_chosen", strcmp(account->name, listing->chosen) == 0);
	(void)editor_outbox_add_failure(/* the view has the result */
					request->editor->dir,
					&(struct editor_message){.to = account->invited_email,
								 .hosted = request->segment},
					view);
	return 0;
}

/* Returns 1 to show the page again. */
static int take_form(struct editor_request *request, struct editor *tenant, const char *name,
		     const char *change)
{
	const char *notice = NODE_WORDS("The change has been made.");
	char link[EDITOR_RECOVERY_LINK_BYTES] = "";
	struct editor *host = request->editor;
	int r;

	if (name[0] != '\0') {
		notice = NODE_WORDS("The link is being sent by email.");
		r = editor_recovery_start(tenant, name, link);
	} else {
		request->editor = tenant;
		r = editor_colleague_approve_as_officer(request, change);
		request->editor = host;
	}
	if (r == 0 && link[0] == '\0')
		return editor_response_redirect(
			request, notice, "/" EDITOR_PENDING_OFFICER_PATH "/%s", tenant->hosted);
	node_view_text(request->view, "link", r == 0 ? link : "");
	return r == 0 || r == -EINVAL ? 1 : r;
}

int editor_reset_handle(struct editor_request *request)
{
	const char *member = request->segment, *name = editor_request_query(request, "name");
	const char *change = name[0] == '\0' ? editor_request_query(request, "change") : "";
	const char *action = name[0] != '\0' ? "reset" : "account-change";
	char subject[EDITOR_SEGMENT_BYTES + EDITOR_STORE_NAME_BYTES_MAX + 1];
	struct editor_enrolment enrolment;
	struct editor_succession next;
	struct editor *tenant = NULL;
	int r = editor_officer_require(request, "members");

	if (r == 0)
		r = editor_settings_is_member(member)
			    ? editor_tenants_find(request->editor->tenants, member, &tenant)
			    : -ENOENT;
	if (r == 0) /* it first replaces the accounts, if that is due */
		r = editor_succession_read(request, member, &next);
	if (r == 0)
		r = editor_enrolment_read(tenant->dir, member, request->charter, &enrolment, NULL);
	if (r != 0 || enrolment.step == EDITOR_ENROLMENT_TAKEN) /* another institution's editor */
		return r != 0 ? r : -ENOENT;
	snprintf(subject, sizeof subject, "%s %s%s", member, name, change);
	if (request->is_post) {
		r = editor_officer_act(request, action, subject, NULL);
		if (r == 0 && (r = take_form(request, tenant, name, change)) == 1)
			name = change = "";
		if (r != 1)
			return r;
	}
	editor_officer_add_passkey(request, action, subject,
				   name[0] != '\0' ? NODE_WORDS("Send a new sign-in link")
						   : NODE_WORDS("Approve"));
	node_view_text(request->view, "member_name", member);
	node_view_text(request->view, "title",
		       (enrolment.member != NULL ? enrolment.member : &enrolment.applicant)->title);
	editor_keys_add_telephone(request, member, request->view);
	editor_recovery_add_notices(request->editor, member, request->view);
	r = editor_store_each(
		tenant->dir, add_account,
		&(struct listing){request, node_view_list(request->view, "accounts"), name}, NULL);
	if (r == 0)
		r = editor_pending_list(request, tenant->dir, change);
	return r != 0 ? r
		      : editor_response_page(request, "secretariat-accounts",
					     NODE_WORDS("Accounts"));
}
