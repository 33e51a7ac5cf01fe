#include "tools/editor/secretariat/keys.h"

#include <errno.h>
#include <stdio.h>

#include "tools/editor/account/directory.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/hosted/holders.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/hosted/module.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"

int editor_keys_take_request(struct editor_request *request)
{
	bool is_new = false;
	int r = editor_hosted_take_next_key(request, editor_notify_change, &is_new);

	if (is_new)
		editor_notify_officers(request->editor->host, "key", EDITOR_KEYS_PATH,
				       request->editor->hosted, NULL);
	return r;
}

/* Returns 1 to show the page again. */
static int name_successor(struct editor_request *request, const char *email, const char *subject)
{
	char link[EDITOR_SUCCESSION_LINK_BYTES], dir[NODE_DATADIR_PATH_BYTES];
	const char *member = request->segment;
	int r = editor_officer_act(request, "successor", subject, NULL);

	if (r == 0) /* a member that has used only commands has no directory */
		r = editor_directory_make(request->editor->node_dir, member, dir);
	if (r != 0)
		return r;
	r = editor_succession_name(request, member, email, link);
	if (r == 1)
		return editor_response_redirect(request, NULL, "/" EDITOR_KEYS_PATH "/%s", member);
	node_view_text(request->view, "link", r == 0 ? link : "");
	return r == 0 ? 1 : r;
}

/* Returns 1 to show the page again. */
static int cancel(struct editor_request *request, const char *subject)
{
	int r = editor_officer_act(request, "cancel-successor", subject, NULL);

	if (r == 0)
		r = editor_succession_name(request, request->segment, NULL, NULL);
	return r != 0 ? r
		      : editor_response_redirect(request, NODE_WORDS("The change has been made."),
						 "/" EDITOR_KEYS_PATH "/%s", request->segment);
}

int editor_keys_dismiss(struct editor_request *request)
{
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->segment);
	struct editor_succession next;
	int r = editor_officer_require(request, "members");

	if (r == 0)
		r = member != NULL ? editor_succession_read(request, member->name, &next) : -ENOENT;
	if (r == 0 && editor_holders_needs_officer(next.dir, &member->key) &&
	    (r = editor_gate_record_first(request, "dismiss-exposure", member->name)) == 0)
		r = editor_holders_dismiss(next.dir, &member->key);
	return r != 0 ? r : editor_response_redirect(request, NULL, "/");
}

int editor_keys_handle(struct editor_request *request)
{
	static const char *const steps[] = {"none", "expired", "done", "named", "ready"};
	const struct catalog_member *member =
		catalog_charter_member_named(request->charter, request->segment);
	const char *email = editor_request_query(request, "email");
	bool is_naming = editor_outbox_is_address(email);
	char subject[EDITOR_SEGMENT_BYTES + EDITOR_STORE_EMAIL_BYTES];
	struct node_view *view = request->view;
	struct editor_enrolment enrolment;
	struct editor_succession next;
	int r = editor_officer_require(request, "members");

	if (r == 0)
		r = member != NULL ? editor_succession_read(request, member->name, &next) : -ENOENT;
	if (r == 0)
		r = editor_enrolment_read(next.dir, member->name, request->charter, &enrolment,
					  NULL);
	if (r != 0 || enrolment.step == EDITOR_ENROLMENT_TAKEN) /* another institution's editor */
		return r != 0 ? r : -ENOENT;
	snprintf(subject, sizeof subject, "%s %s", member->name, is_naming ? email : next.email);
	if (is_naming) {
		if (request->is_post && (r = name_successor(request, email, subject)) != 1)
			return r;
		editor_officer_add_passkey(request, "successor", subject,
					   NODE_WORDS("Name this successor"));
	} else {
		if (request->is_post && (r = cancel(request, subject)) != 1)
			return r;
		if (next.step >= EDITOR_SUCCESSION_NAMED)
			editor_officer_add_passkey(request, "cancel-successor", subject,
						   NODE_WORDS("Cancel the replacement"));
	}
	node_view_flag(view, "key_exposed", editor_holders_is_exposed(next.dir, &member->key));
	node_view_flag(view, "is_naming", is_naming);
	r = editor_succession_read(request, member->name, &next);
	node_page_member(&request->page, view, "chosen", member->name);
	node_view_text(view, "typed", email);
	node_view_text(view, "step", steps[next.step]);
	node_view_text(view, "email", next.email);
	node_view_flag(view, "has_notice", next.has_notice);
	editor_response_add_time(view, "notice_end", NODE_VIEW_DATE, next.notice_end_s);
	node_view_flag(view, "has_objection", next.has_objection);
	editor_keys_add_telephone(request, member->name, view);
	(void)editor_outbox_add_failure(/* the view has the result */
					request->editor->dir,
					&(struct editor_message){.to = next.email,
								 .hosted = member->name},
					view);
	editor_response_add_time(view, "date", NODE_VIEW_DATE, next.link.expires_s);
	editor_keys_add_waiting(request, node_view_list(view, "waiting_keys"), member);
	return r != 0 ? r : editor_response_page(request, "keys", NODE_WORDS("Key and admin"));
}
