#include "tools/editor/secretariat/module.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "catalog/base/digest.h"
#include "node/http/page/groups.h"
#include "tools/command/call.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/restored.h"
#include "tools/editor/colleague/module.h"
#include "tools/editor/colleague/pending.h"
#include "tools/editor/council/officer.h"
#include "tools/editor/staff_inbox/module.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/hosted/holders.h"
#include "tools/editor/hosted/keys.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/request.h"
#include "tools/editor/http/response.h"
#include "tools/editor/http/tenants.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/inbox/status.h"
#include "tools/editor/secretariat/complaints.h"
#include "tools/editor/secretariat/invitee.h"
#include "tools/editor/secretariat/sheet.h"
#include "tools/editor/signing/agreement.h"
#include "tools/editor/secretariat/keys.h"
#include "tools/editor/secretariat/pages.h"
#include "tools/editor/secretariat/successor.h"

#define PATH      "/" EDITOR_APPLICATION_PATH
#define END_DELAY "end-delay" /* in place of the id of an account change */

/* The application in the path. */
struct queue {
	struct editor_request *request;
	struct catalog_value *council;
	struct editor_inbox_request stored;
	struct editor_application progress;
	char digest[CATALOG_HASH_HEX_BYTES]; /* of its join request */
};

/* --- accounts of a hosted member -------------------------------------------------------------- */

/* The officers' page for a hosted member's accounts, where they send reset links and approve
 * account changes as the second person. */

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
static int take_reset_form(struct editor_request *request, struct editor *tenant, const char *name,
			   const char *change)
{
	const char *notice = NODE_WORDS("The change has been made.");
	char link[EDITOR_RECOVERY_LINK_BYTES] = "";
	struct editor *host = request->editor;
	int r;

	if (name[0] != '\0') {
		notice = NODE_WORDS("The link is being sent by email.");
		r = editor_recovery_start(tenant, name, link);
	} else if (strcmp(change, END_DELAY) == 0) {
		r = editor_restored_end_delay(host->dir, tenant->dir, request->user.name);
		r = r < 0 ? r : 0;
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

/* GET and POST /council/accounts/{member} */
static int reset_handle(struct editor_request *request)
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
		if (r == 0 && (r = take_reset_form(request, tenant, name, change)) == 1)
			name = change = "";
		if (r != 1)
			return r;
	}
	editor_officer_add_passkey(request, action, subject,
				   name[0] != '\0' ? NODE_WORDS("Send a new sign-in link")
				   : strcmp(change, END_DELAY) == 0 ? NODE_WORDS("End the delay")
								    : NODE_WORDS("Approve"));
	node_view_flag(request->view, "ends_delay", strcmp(change, END_DELAY) == 0);
	editor_restored_add_notice(tenant, request->view);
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

/* --- routes ----------------------------------------------------------------------------------- */

static int load_path(struct queue *queue)
{
	struct catalog_buffer join = {0};
	int r;

	editor_inbox_close(&queue->stored);
	r = editor_staff_inbox_read(queue->request, queue->request->segment, &queue->stored);
	if (r == 0)
		r = editor_application_read(queue->request, &queue->stored, queue->council,
					    &queue->progress, &join);
	catalog_digest(join.bytes, join.len, queue->digest);
	catalog_buffer_close(&join);
	return r;
}

/* Add the short name to offer: the officer's choice, or else the application's. */
static int add_offer(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *chosen = editor_request_query(request, "name");
	const char *name = chosen[0] != '\0' ? chosen : queue->progress.member.name;
	struct node_view *view = node_view_map(request->view, "offer");
	const char *sector = editor_request_field(request, "sector");
	int r = editor_offer_check(request, queue->stored.id, name);
	struct node_groups sectors = {0};

	node_groups_count_sectors(&sectors, request->charter);
	node_groups_close(&sectors, &request->page, view, "sectors");
	node_view_text(view, "typed_sector",
		       sector[0] != '\0' ? sector : queue->progress.member.sector);
	node_view_text(view, "member", name);
	node_view_flag(view, "chosen_name", chosen[0] != '\0');
	node_view_text(view, "refusal", r == -EINVAL ? "invalid" : r == -EEXIST ? "taken" : "");
	node_view_flag(view, "host_full", r == -EMLINK);
	if (r == 0 && queue->progress.stage == EDITOR_APPLICATION_RECEIVED)
		editor_officer_add_passkey(request, "host", name, NODE_WORDS("Offer hosting"));
	return r == -EINVAL || r == -EEXIST || r == -EMLINK ? 0 : r;
}

/* The short name of a member with the same title; "" if there is none. */
static const char *find_namesake(const struct catalog_charter *charter, const char *title)
{
	for (size_t i = 0; i < catalog_charter_member_count(charter); i++)
		if (strcasecmp(catalog_charter_member_at(charter, i)->title, title) == 0)
			return catalog_charter_member_at(charter, i)->name;
	return "";
}

static int show_application(struct queue *queue)
{
	const struct editor_inbox_application *fields = &queue->stored.application;
	struct editor_request *request = queue->request;
	struct node_view *view = request->view;
	int r = load_path(queue);

	if (r != 0)
		return r;
	editor_application_add_progress(request, view, &queue->stored, &queue->progress);
	editor_staff_inbox_describe(request, &queue->stored);
	node_view_text(view, "applied_as",
		       strcmp(queue->stored.institution, queue->progress.member.title) != 0
			       ? queue->stored.institution
			       : "");
	node_view_text(view, "namesake",
		       find_namesake(request->charter, queue->progress.member.title));
	node_view_text(view, "key", queue->progress.key.hex);
	node_view_text(view, "digest", queue->digest);
	node_view_text(view, "told", editor_request_field(request, "fingerprint"));
	node_view_flag(view, "is_confirmed", queue->progress.is_confirmed);
	node_view_text(view, "officer", fields->confirmed_by);
	editor_response_add_time(view, "date", NODE_VIEW_DATE, fields->confirmed_s);
	if (!queue->progress.is_offered && queue->progress.stage < EDITOR_APPLICATION_DECLINED)
		r = add_offer(queue);
	return r != 0 ? r
		      : editor_response_page(request, "secretariat-application",
					     NODE_WORDS("Application for membership"));
}

/* The officer may replace the applicant's sector, which the join request will make final. */
static int read_sector(struct editor_request *request, struct catalog_member *member)
{
	char *sector = editor_sheet_clean(editor_request_field(request, "sector"), false);
	int r = sector == NULL ? -ENOMEM : 0;

	if (r == 0 && strlen(sector) >= sizeof member->sector)
		r = editor_staff_inbox_reject(request, 422, "sector",
					      NODE_WORDS("This text is too long."));
	else if (r == 0 && sector[0] != '\0')
		memcpy(member->sector, sector, strlen(sector) + 1);
	free(sector);
	return r;
}

static int offer_hosting(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *name = editor_request_query(request, "name"), *id = queue->stored.id;
	struct catalog_member *member = &queue->progress.member;
	int r = editor_offer_check(request, id, name);

	if (queue->progress.stage != EDITOR_APPLICATION_RECEIVED || r == -EEXIST || r == -EMLINK)
		return editor_pages_reject_stale(request);
	snprintf(member->name, sizeof member->name, "%s", name);
	if (r == 0)
		r = read_sector(request, member);
	if (r == 0)
		r = editor_officer_act(request, "host", name, NULL);
	if (r == 0)
		r = editor_offer_make(request, id, member);
	if (r != 0)
		return r == -ESTALE ? editor_pages_reject_stale(request) : r;
	editor_gate_note(request, "application-offer", NULL, id);
	return editor_response_redirect(request, NULL, PATH "/%s", id);
}

static int set_confirmed(void *arg, struct editor_inbox_request *stored)
{
	const struct queue *queue = arg;
	char detail[EDITOR_INBOX_ID_BYTES + CATALOG_HASH_HEX_BYTES];

	if (strcmp(stored->application.join, queue->stored.application.join) != 0)
		return -ESTALE;
	if (queue->progress.is_from_tenant)
		stored->application.join = "";
	stored->application.confirmed_key = queue->progress.key.hex;
	stored->application.confirmed_by = queue->request->user.name;
	stored->application.confirmed_s = (int64_t)time(NULL);
	snprintf(detail, sizeof detail, "%s %s", stored->id, queue->progress.key.fingerprint);
	return editor_gate_record_first(queue->request, "application-confirm", detail);
}

static int confirm(struct queue *queue)
{
	struct editor_request *request = queue->request;
	int r;

	if (queue->progress.stage != EDITOR_APPLICATION_REQUESTED ||
	    strcmp(editor_request_field(request, "digest"), queue->digest) != 0)
		return editor_pages_reject_stale(request);
	r = editor_staff_inbox_check_fingerprint(request, queue->progress.key.hex);
	if (r == 0)
		r = editor_inbox_update(request->editor->dir, queue->stored.id, set_confirmed,
					queue, NULL);
	return r != 0 ? r : editor_response_redirect(request, NULL, PATH "/%s", queue->stored.id);
}

/* Returns 1 to show the page again. */
static int take_form(struct queue *queue)
{
	struct editor_request *request = queue->request;
	const char *action = editor_request_field(request, "do");
	bool is_deletion = strcmp(action, "delete") == 0;
	int r = load_path(queue);

	if (r != 0)
		return r;
	if (strcmp(action, "host") == 0)
		return offer_hosting(queue);
	if (strcmp(action, "confirm") == 0)
		return confirm(queue);
	/* Once there is a motion, the decision is the council's. */
	if (is_deletion)
		return queue->progress.stage == EDITOR_APPLICATION_PROPOSED
			       ? editor_pages_reject_stale(request)
			       : editor_staff_inbox_delete(request);
	return queue->progress.stage >= EDITOR_APPLICATION_PROPOSED &&
			       strcmp(editor_request_field(request, "reply"), "refused") == 0
		       ? editor_pages_reject_stale(request)
		       : editor_staff_inbox_reply(request);
}

static int handle_application(struct editor_request *request)
{
	struct queue queue = {.request = request};
	int r = editor_officer_require(request, "members");

	if (r == 0)
		r = editor_request_ask(request, tools_call_request("council"), &queue.council);
	if (r != 0)
		return r;
	node_view_copy(request->view, queue.council, "is_voter");
	r = request->is_post ? take_form(&queue) : 1;
	if (r == 1)
		r = show_application(&queue);
	editor_inbox_close(&queue.stored);
	catalog_value_free(queue.council);
	return r == -ENOENT ? editor_inbox_status_missing(request) : r;
}

/* --- the register ----------------------------------------------------------------------------- */

/* These tasks are in no other list, so all are shown.  Only files are read for each member. */
static void add_hosted_tasks(const struct editor_rows *rows)
{
	struct editor_request *request = rows->request;
	struct node_view *changes = node_view_list(request->view, "hosted_changes");
	struct node_view *keys = node_view_list(request->view, "exposed_keys");
	struct editor_offer_tenant tenant;

	for (const struct editor_row *row = rows->items; row < rows->items + rows->count; row++) {
		if (row->member == NULL || !row->has_editor ||
		    editor_offer_read(request, row->name, &tenant, NULL) != 0 ||
		    tenant.enrolment.member == NULL)
			continue;
		if (editor_pending_needs_officer(tenant.dir))
			node_page_member(&request->page, node_view_map(changes, NULL), "member",
					 row->name);
		if (row->key.hex[0] == '\0' && /* no new key has been requested */
		    row->stage != EDITOR_ROW_FORMER &&
		    editor_holders_needs_officer(tenant.dir, &tenant.enrolment.member->key))
			node_page_member(&request->page, node_view_map(keys, NULL), "member",
					 row->name);
	}
}

void editor_secretariat_add(struct editor_request *request, size_t count_max)
{
	struct node_view *list = node_view_list(request->view, "applications");
	struct editor_rows rows;

	if (editor_rows_open(request, &rows) == 0) { /* the register's page reports a failure */
		for (size_t i = 0; i < count_max && i < rows.count && rows.items[i].is_waiting; i++)
			editor_rows_describe(&rows, &rows.items[i], node_view_map(list, NULL));
		add_hosted_tasks(&rows);
	}
	editor_rows_close(&rows);
}

static int handle_register(struct editor_request *request)
{
	const char *path = request->route->path;
	struct editor_rows rows;
	int r = editor_rows_open(request, &rows);

	if (r == 0)
		r = request->segment[0] != '\0'            ? editor_pages_contact(&rows)
		    : strstr(path, "/import") != NULL      ? editor_pages_import(&rows)
		    : strstr(path, "/invitations") != NULL ? editor_pages_invite(&rows)
							   : editor_pages_list(&rows);
	editor_rows_close(&rows);
	return r;
}

/* The former queue of applications. */
static int redirect(struct editor_request *request)
{
	int r = editor_officer_require(request, "members");

	return r != 0 ? r : editor_response_redirect(request, NULL, EDITOR_REGISTER_PATH);
}

static const struct editor_route routes[] = {
	{"GET", PATH, EDITOR_ROLE_EDITOR, 0, redirect, NULL},
	{"POST", PATH, EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, handle_register,
	 "application-download inbox-delete inbox-failed"},
	{"GET", PATH "/{id}", EDITOR_ROLE_EDITOR, 0, handle_application, NULL},
	{"POST", PATH "/{id}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, handle_application,
	 "council-host council-failed application-offer application-confirm application-decline "
	 "inbox-ask inbox-note inbox-delete inbox-failed"},
	{"GET", EDITOR_REGISTER_PATH, EDITOR_ROLE_EDITOR, 0, handle_register, NULL},
	{"GET", EDITOR_REGISTER_PATH "/{name}", EDITOR_ROLE_EDITOR, 0, handle_register, NULL},
	{"POST", EDITOR_REGISTER_PATH "/{name}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 handle_register, "register-change application-confirm"},
	{"GET", "/council/import", EDITOR_ROLE_EDITOR, 0, handle_register, NULL},
	{"POST", "/council/import", EDITOR_ROLE_EDITOR, EDITOR_BODY_UPLOAD, handle_register,
	 EDITOR_NO_AUDIT("it only shows the rows")},
	{"POST", "/council/import/check", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM,
	 handle_register, "register-change"},
	{"GET", "/council/invitations", EDITOR_ROLE_EDITOR, 0, handle_register, NULL},
	{"POST", "/council/invitations", EDITOR_ROLE_EDITOR, EDITOR_BODY_LONG_FORM, handle_register,
	 "council-host council-failed"},
	{"GET", "/" EDITOR_INBOX_COMPLAINTS_PATH, EDITOR_ROLE_EDITOR, 0, editor_complaints_handle,
	 NULL},
	{"POST", "/" EDITOR_INBOX_COMPLAINTS_PATH, EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_complaints_handle, "inbox-delete inbox-failed"},
	{"GET", "/" EDITOR_INBOX_COMPLAINTS_PATH "/{id}", EDITOR_ROLE_EDITOR, 0,
	 editor_complaints_handle, NULL},
	{"POST", "/" EDITOR_INBOX_COMPLAINTS_PATH "/{id}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_complaints_handle,
	 "council-hide council-unhide council-failed inbox-ask inbox-note inbox-close inbox-delete "
	 "inbox-failed"},
	{"GET", "/invitation/{token}", EDITOR_ROLE_NONE, 0, editor_invitee_handle, NULL},
	{"POST", "/invitation/{token}", EDITOR_ROLE_NONE, EDITOR_BODY_FORM, editor_invitee_handle,
	 "accept-invitation reset-account"},
	{"POST", "/succession/objection", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM,
	 editor_successor_object, "object-successor"},
	{"GET", "/successor/{token}", EDITOR_ROLE_NONE, 0, editor_successor_handle, NULL},
	{"POST", "/successor/{token}", EDITOR_ROLE_NONE, EDITOR_BODY_FORM, editor_successor_handle,
	 "request-key accept-invitation" EDITOR_SECOND("the officer who named the successor")},
	{"GET", "/" EDITOR_KEYS_PATH "/{member}", EDITOR_ROLE_EDITOR, 0, editor_keys_handle, NULL},
	{"POST", "/" EDITOR_KEYS_PATH "/{member}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_keys_handle,
	 "council-successor name-successor council-cancel-successor cancel-successor "
	 "council-failed"},
	{"POST", "/" EDITOR_KEYS_PATH "/{member}/dismiss", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM,
	 editor_keys_dismiss, "dismiss-exposure"},
	{"GET", "/council/accounts/{member}", EDITOR_ROLE_EDITOR, 0, reset_handle, NULL},
	{"POST", "/council/accounts/{member}", EDITOR_ROLE_EDITOR, EDITOR_BODY_FORM, reset_handle,
	 "council-reset request-reset council-account-change council-failed end-delay "
	 "invite-editor invite-approver invite-admin change-role reset-account remove-account"},
	{"POST", "/key/next", EDITOR_ROLE_APPROVER, EDITOR_BODY_FORM, editor_keys_take_request,
	 "request-key cancel-key " EDITOR_AGREEMENT_AUDIT EDITOR_SECOND(
		 "an approver, or else the officer who proposes the key")},
	{0},
};

const struct editor_module editor_secretariat_module = {routes, NULL, NULL};
