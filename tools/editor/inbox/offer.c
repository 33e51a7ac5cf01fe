#include "tools/editor/inbox/offer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "catalog/base/values.h"
#include "node/file.h"
#include "node/hosting/limits.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/store.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/visit.h"
#include "tools/editor/signing/custody.h"

/* Keeps invitations apart from each other and from revocations. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

int editor_offer_read(const struct editor_request *request, const char *name,
		      struct editor_offer_tenant *tenant, struct catalog_buffer *ret_join)
{
	const char *dir = request->editor->host->dir;
	struct editor_inbox_request stored;
	struct catalog_buffer id = {0};
	int fd, r;

	*tenant = (struct editor_offer_tenant){0};
	if (!editor_settings_is_member(name))
		return -EINVAL;
	snprintf(tenant->dir, sizeof tenant->dir, "%s/" EDITOR_HOSTED_DIR "/%s", dir, name);
	fd = editor_directory_open(tenant->dir, NULL, false);
	r = fd < 0 ? fd
		   : editor_directory_read(fd, EDITOR_ENROLMENT_OWNER_FILE,
					   sizeof tenant->owner - 1, &id);
	if (r == 0 && id.len > 0)
		memcpy(tenant->owner, id.bytes, id.len);
	catalog_buffer_close(&id);
	if (fd >= 0) {
		tenant->exists = true;
		tenant->has_accounts = faccessat(fd, EDITOR_STORE_DIR, F_OK, 0) == 0;
		tenant->was_used = faccessat(fd, EDITOR_AUDIT_FILE, F_OK, 0) == 0;
		close(fd);
	}
	if (r == 0 && (r = editor_inbox_get(dir, tenant->owner, &stored)) == 0) {
		tenant->has_application = true;
		tenant->is_offered = strcmp(stored.application.hosted, name) == 0;
		editor_inbox_close(&stored);
	}
	if (r != 0 && r != -ENOENT && r != -EBADMSG)
		return r;
	return editor_enrolment_read(tenant->dir, name, request->charter, &tenant->enrolment,
				     ret_join);
}

static int write_owner(const struct editor_offer_tenant *tenant, const char *id)
{
	char path[sizeof tenant->dir + sizeof "/" EDITOR_ENROLMENT_OWNER_FILE];

	snprintf(path, sizeof path, "%s/" EDITOR_ENROLMENT_OWNER_FILE, tenant->dir);
	return node_file_write(AT_FDCWD, path, 0600, NODE_FILE_REPLACE,
			       (struct catalog_span){(const uint8_t *)id, strlen(id)}, NULL);
}

/* A declined application keeps the directory that it has used, in case it gets another offer. */
bool editor_offer_is_free(const struct editor_offer_tenant *tenant, const char *id)
{
	return tenant->enrolment.member == NULL && !tenant->is_offered && !tenant->has_accounts &&
	       (!tenant->was_used || !tenant->has_application ||
		(id != NULL && strcmp(tenant->owner, id) == 0));
}

/* Nobody inherits the drafts or audit log of another institution. */
static int take_free(const struct editor_request *request, const struct editor_offer_tenant *tenant,
		     const struct catalog_member *member)
{
	const char *node_dir = request->editor->node_dir;
	char name[EDITOR_ENROLMENT_ASIDE_BYTES];
	int r = tenant->was_used && !tenant->has_application
			? editor_enrolment_set_aside(node_dir, member->name, name)
			: 0;

	return r != 0 ? r : editor_enrolment_invite(node_dir, member);
}

bool editor_offer_is_for(const struct editor_offer_tenant *tenant, const char *title)
{
	return tenant->has_accounts && !tenant->is_offered && title[0] != '\0' &&
	       strcmp(tenant->enrolment.applicant.title, title) == 0;
}

int editor_offer_check(struct editor_request *request, const char *id, const char *name)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *members;
	struct editor_offer_tenant tenant;
	int r = editor_offer_read(request, name, &tenant, NULL);

	if (r == 0 && !editor_offer_is_free(&tenant, id))
		return -EEXIST;
	if (r == 0)
		r = editor_request_ask(request, tools_call_request("hosted"), &answer);
	members = catalog_value_get(answer, "members");
	if (catalog_values_find(members, "name", name) != NULL)
		r = tenant.exists ? 0 : -EEXIST; /* `fedcat host add` creates no tenant */
	else if (catalog_value_count(members) >= NODE_HOSTING_MEMBERS_MAX)
		r = -EMLINK;
	catalog_value_free(answer);
	return r;
}

/* --- the officer's side ----------------------------------------------------------------------- */

struct offer {
	struct editor_request *request;
	const struct catalog_member *member;
};

static int make_offer(void *arg, struct editor_inbox_request *stored)
{
	const struct offer *offer = arg;
	struct editor_offer_tenant tenant;
	int r = editor_offer_read(offer->request, offer->member->name, &tenant, NULL);

	if (r != 0)
		return r;
	if (!editor_offer_is_free(&tenant, stored->id) ||
	    editor_application_is_offered(offer->request->editor, stored) ||
	    stored->state == EDITOR_INBOX_REFUSED)
		return -ESTALE;
	stored->application.hosted = offer->member->name;
	stored->application.sector = offer->member->sector;
	r = take_free(offer->request, &tenant, offer->member);
	return r != 0 ? r : write_owner(&tenant, stored->id);
}

int editor_offer_make(struct editor_request *request, const char *id,
		      const struct catalog_member *member)
{
	struct editor *editor = request->editor;
	struct editor_inbox_request changed;
	int r = editor_inbox_update(editor->dir, id, make_offer, &(struct offer){request, member},
				    &changed);

	if (r == 0) {
		editor->on_inbox(editor, "offered", &changed, NULL);
		editor_inbox_close(&changed);
	}
	return r;
}

static int clear(struct editor_request *request, const struct editor_offer_tenant *tenant)
{
	int r = tools_tree_remove(tenant->dir, EDITOR_STORE_DIR, &request->error);

	if (r == 0)
		r = tools_tree_remove(tenant->dir, EDITOR_ENROLMENT_KEYS_FILE, &request->error);
	return r != 0 ? r
		      : tools_tree_remove(tenant->dir, EDITOR_ENROLMENT_REQUEST_FILE,
					  &request->error);
}

/* Returns 1 if there is nothing to revoke. */
static int revoke_offer(void *arg, struct editor_inbox_request *stored)
{
	const char *name = stored->application.hosted;
	struct editor_request *request = arg;
	struct editor_offer_tenant tenant;
	int r = editor_application_is_offered(request->editor, stored)
			? editor_offer_read(request, name, &tenant, NULL)
			: 1;

	if (r != 0 || tenant.enrolment.step >= EDITOR_ENROLMENT_ADMITTED)
		return r != 0 ? r : 1;
	stored->application.hosted = "";
	return clear(request, &tenant);
}

int editor_offer_revoke(struct editor_request *request, const char *id)
{
	int r;

	pthread_mutex_lock(&mutex);
	r = editor_inbox_update(request->editor->dir, id, revoke_offer, request, NULL);
	pthread_mutex_unlock(&mutex);
	return r < 0 ? r : 0;
}

int editor_offer_end(struct editor_request *request, const char *name)
{
	struct editor_offer_tenant tenant;
	int r;

	pthread_mutex_lock(&mutex);
	r = editor_offer_read(request, name, &tenant, NULL);
	if (r == 0)
		r = tenant.enrolment.member == NULL ? clear(request, &tenant) : -ESTALE;
	pthread_mutex_unlock(&mutex);
	return r;
}

static int refuse_used(const struct editor_account *account, void *arg)
{
	(void)arg;
	return editor_recovery_is_possible(account) || account->is_proxy ? -EEXIST : 0;
}

/* An invitation must not replace a succession, which is the only way into a used editor. */
bool editor_offer_is_vacant(const struct editor_offer_tenant *tenant)
{
	const struct editor_enrolment *enrolment = &tenant->enrolment;
	size_t damaged;

	if (enrolment->member == NULL || enrolment->has_request ||
	    (enrolment->step == EDITOR_ENROLMENT_TAKEN &&
	     !editor_enrolment_describes(enrolment, enrolment->member)))
		return false;
	return editor_store_each(tenant->dir, refuse_used, NULL, &damaged) == 0 && damaged == 0;
}

static int invite_unused(struct editor_account *account, void *invitation)
{
	return refuse_used(account, NULL) != 0 ? -EEXIST : editor_store_reset(account, invitation);
}

static int invite_for_long(struct editor_account *account, void *invitation)
{
	int r = invite_unused(account, invitation);

	account->invitation.expires_s = account->invitation.created_s + EDITOR_OFFER_INVITATION_S;
	return r;
}

/* The new invitation is never sent.  It ends the old one under the lock that accepting it takes. */
static int remove_unused(const struct editor_account *account, void *dir)
{
	int r = editor_store_change(dir, account->name, false, invite_unused,
				    &(struct editor_invitation){0});

	return r != 0 ? r : editor_store_remove(dir, account->name);
}

/* The link must give no right to sign, so the host must not have the member's key. */
static int receive_member(struct editor_request *request, struct editor_offer_tenant *tenant)
{
	const char *name = tenant->enrolment.member->name;
	struct editor_custody custody;
	int r = editor_custody_read(request->editor, name, NULL, &custody, &request->error);

	if (r == 0 && (custody.has_file || !editor_offer_is_vacant(tenant)))
		return -ESTALE;
	if (r == 0)
		r = editor_directory_make(request->editor->node_dir, name, tenant->dir);
	if (r == 0)
		r = editor_enrolment_finish(tenant->dir);
	return r != 0 ? r : editor_store_each(tenant->dir, remove_unused, tenant->dir, NULL);
}

int editor_offer_invite(struct editor_request *request, const struct catalog_member *member,
			struct editor_invitation *invitation)
{
	const char *name = editor_store_is_name(invitation->email) ? invitation->email : "admin";
	struct editor_offer_tenant tenant;
	int r;

	pthread_mutex_lock(&mutex);
	r = editor_offer_read(request, member->name, &tenant, NULL);
	if (r == 0 && tenant.enrolment.member != NULL)
		r = strcmp(tenant.enrolment.member->title, member->title) == 0
			    ? receive_member(request, &tenant)
			    : -ESTALE;
	else if (r == 0 && editor_offer_is_free(&tenant, NULL))
		r = take_free(request, &tenant, member);
	else if (r == 0 && !editor_offer_is_for(&tenant, member->title))
		r = -ESTALE;
	else if (r == 0 && (r = editor_store_each(tenant.dir, refuse_used, NULL, NULL)) == 0)
		r = editor_store_each(tenant.dir, remove_unused, tenant.dir, NULL);
	if (r == 0)
		r = editor_store_change(tenant.dir, name, true, invite_for_long, invitation);
	pthread_mutex_unlock(&mutex);
	return r == -EEXIST ? 0 : r;
}

/* --- the applicant's side --------------------------------------------------------------------- */

static int refuse_other(const struct editor_account *account, void *name)
{
	return strcmp(account->name, name) != 0 ? -EEXIST : 0;
}

/* Returns -EEXIST if the tenant is already set up. */
static int invite_contact(struct editor_request *request, const struct editor_inbox_request *stored,
			  struct editor_invitation *invitation)
{
	char name[EDITOR_USER_BYTES];
	struct editor_offer_tenant tenant;
	int r;

	if (!editor_application_is_offered(request->editor, stored) ||
	    stored->state == EDITOR_INBOX_REFUSED)
		return -ESTALE;
	snprintf(name, sizeof name, "%s",
		 editor_store_is_name(stored->email) ? stored->email : "admin");
	invitation->email = editor_outbox_is_address(stored->email) ? stored->email : NULL;
	r = editor_offer_read(request, stored->application.hosted, &tenant, NULL);
	if (r == 0)
		r = tenant.enrolment.step == EDITOR_ENROLMENT_INVITED
			    ? editor_store_each(tenant.dir, refuse_other, name, NULL)
			    : -EEXIST;
	return r != 0 ? r : editor_store_change(tenant.dir, name, true, invite_unused, invitation);
}

int editor_offer_accept(struct editor_request *request)
{
	struct editor_invitation invitation = {.role = "admin",
					       .language = request->page.locale.tag};
	struct editor_inbox_request stored = {0};
	char refresh[3 * NODE_CONFIG_URL_BYTES];
	int r;

	pthread_mutex_lock(&mutex);
	r = editor_inbox_find(request->editor->dir, request->segment, &stored);
	if (r == 0)
		r = invite_contact(request, &stored, &invitation);
	pthread_mutex_unlock(&mutex);
	if (r == 0 || r == -EEXIST) {
		/* The content security policy forbids redirecting a form to another origin. */
		snprintf(refresh, sizeof refresh, "0; url=%s/" EDITOR_HOSTED_DIR "/%s/%s%s?lang=%s",
			 request->editor->host->url, stored.application.hosted,
			 r == 0 ? "invitation/" : "", invitation.token, invitation.language);
		node_view_text(request->view, "link", strchr(refresh, '=') + 1);
		r = editor_response_header(request, "Refresh", refresh);
	}
	editor_inbox_close(&stored);
	if (r == -ENOENT || r == -ESTALE) /* the status page explains both */
		return editor_inbox_visit_redirect(request, request->segment);
	return r != 0 ? r
		      : editor_response_page(request, "inbox-editor",
					     NODE_WORDS("Open your editor"));
}
