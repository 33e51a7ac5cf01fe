#include "tools/editor/inbox/offer.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/values.h"
#include "node/file.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/store.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/inbox/visit.h"

/* Keeps invitations and imports apart from each other and from revocations. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

struct tenant {
	char dir[NODE_DATADIR_PATH_BYTES + sizeof "//" EDITOR_HOSTED_DIR + EDITOR_MEMBER_BYTES];
	struct editor_enrolment enrolment;
	char owner[EDITOR_INBOX_ID_BYTES];
	bool exists, has_accounts, was_used;
	bool is_offered; /* the owner's offer is still open */
};

static int read_tenant(const struct editor_request *request, const char *name,
		       struct tenant *tenant)
{
	const char *dir = request->editor->host->dir;
	struct editor_inbox_request stored;
	struct catalog_buffer id = {0};
	int fd, r;

	*tenant = (struct tenant){0};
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
		tenant->is_offered = strcmp(stored.application.hosted, name) == 0;
		editor_inbox_close(&stored);
	}
	if (r != 0 && r != -ENOENT && r != -EBADMSG)
		return r;
	return editor_enrolment_read(tenant->dir, name, request->charter, &tenant->enrolment, NULL);
}

static int write_owner(const struct tenant *tenant, const char *id)
{
	char path[sizeof tenant->dir + sizeof "/" EDITOR_ENROLMENT_OWNER_FILE];

	snprintf(path, sizeof path, "%s/" EDITOR_ENROLMENT_OWNER_FILE, tenant->dir);
	return node_file_write(AT_FDCWD, path, 0600, NODE_FILE_REPLACE,
			       (struct catalog_span){(const uint8_t *)id, strlen(id)}, NULL);
}

/* Nobody inherits the accounts, drafts or audit log of another institution. */
static bool is_free(const struct tenant *tenant, const char *id)
{
	return tenant->enrolment.member == NULL && !tenant->is_offered && !tenant->has_accounts &&
	       (!tenant->was_used || strcmp(tenant->owner, id) == 0);
}

int editor_offer_check(struct editor_request *request, const char *id, const char *name)
{
	struct catalog_value *answer = NULL;
	struct tenant tenant;
	int r = read_tenant(request, name, &tenant);

	if (r == 0 && !is_free(&tenant, id))
		return -EEXIST;
	if (r == 0 && !tenant.exists) /* `fedcat host add` creates no tenant */
		r = editor_request_ask(request, tools_call_request("hosted"), &answer);
	if (catalog_values_find(catalog_value_get(answer, "members"), "name", name) != NULL)
		r = -EEXIST;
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
	struct tenant tenant;
	int r = read_tenant(offer->request, offer->member->name, &tenant);

	if (r != 0)
		return r;
	if (!is_free(&tenant, stored->id) ||
	    editor_application_is_offered(offer->request->editor, stored) ||
	    stored->state == EDITOR_INBOX_REFUSED)
		return -ESTALE;
	stored->application.hosted = offer->member->name;
	r = editor_enrolment_invite(offer->request->editor->node_dir, offer->member);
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

/* Returns 1 if there is nothing to revoke. */
static int revoke_offer(void *arg, struct editor_inbox_request *stored)
{
	const char *name = stored->application.hosted;
	struct editor_request *request = arg;
	struct tenant tenant;
	int r = editor_application_is_offered(request->editor, stored)
			? read_tenant(request, name, &tenant)
			: 1;

	if (r != 0 || tenant.enrolment.step >= EDITOR_ENROLMENT_ADMITTED)
		return r != 0 ? r : 1;
	stored->application.hosted = "";
	r = tools_tree_remove(tenant.dir, EDITOR_STORE_DIR, &request->error);
	return r != 0 ? r
		      : tools_tree_remove(tenant.dir, EDITOR_ENROLMENT_REQUEST_FILE,
					  &request->error);
}

int editor_offer_revoke(struct editor_request *request, const char *id)
{
	int r;

	pthread_mutex_lock(&mutex);
	r = editor_inbox_update(request->editor->dir, id, revoke_offer, request, NULL);
	pthread_mutex_unlock(&mutex);
	return r < 0 ? r : 0;
}

/* The application has no contact, and nobody gets its status link. */
static int import_tenant(const char *dir, const struct tenant *tenant)
{
	const struct catalog_member *member = &tenant->enrolment.applicant;
	struct editor_inbox_request stored, fields = {.kind = EDITOR_INBOX_APPLICATION,
						      .institution = member->title,
						      .country = member->country,
						      .application = {.sector = member->sector,
								      .needs_host = true,
								      .short_name = member->name,
								      .hosted = member->name}};
	char token[CATALOG_HASH_HEX_BYTES];
	struct catalog_hash random;
	int r;

	randombytes_buf(&random, sizeof random);
	catalog_hash_to_hex(&random, token);
	r = editor_inbox_create(dir, token, &fields, &stored);
	if (r != 0)
		return r;
	r = write_owner(tenant, stored.id);
	if (r != 0)
		(void)editor_inbox_remove(dir, stored.id); /* or it is listed twice */
	editor_inbox_close(&stored);
	return r;
}

int editor_offer_import(struct editor_request *request)
{
	glob_t found = {0};
	int r = 0;

	(void)tools_tree_find(request->editor->dir, "/" EDITOR_HOSTED_DIR "/*",
			      &found); /* or none */
	pthread_mutex_lock(&mutex);
	for (size_t i = 0; r == 0 && i < found.gl_pathc; i++) {
		const char *name = strrchr(found.gl_pathv[i], '/') + 1;
		struct tenant tenant;

		if (catalog_charter_member_named(request->charter, name) == NULL &&
		    read_tenant(request, name, &tenant) == 0 && !tenant.is_offered &&
		    tenant.enrolment.step == EDITOR_ENROLMENT_WAITING)
			r = import_tenant(request->editor->dir, &tenant);
	}
	pthread_mutex_unlock(&mutex);
	globfree(&found);
	return r;
}

/* --- the applicant's side --------------------------------------------------------------------- */

static int refuse_other(const struct editor_account *account, void *name)
{
	return strcmp(account->name, name) != 0 ? -EEXIST : 0;
}

static int invite_unused(struct editor_account *account, void *invitation)
{
	return account->signed_in_s != 0 || account->is_proxy
		       ? -EEXIST
		       : editor_store_reset(account, invitation);
}

/* Returns -EEXIST if the tenant is already set up. */
static int invite_contact(struct editor_request *request, const struct editor_inbox_request *stored,
			  struct editor_invitation *invitation)
{
	char name[EDITOR_USER_BYTES];
	struct tenant tenant;
	int r;

	if (!editor_application_is_offered(request->editor, stored) ||
	    stored->state == EDITOR_INBOX_REFUSED)
		return -ESTALE;
	snprintf(name, sizeof name, "%s",
		 editor_store_is_name(stored->email) ? stored->email : "admin");
	invitation->email = editor_outbox_is_address(stored->email) ? stored->email : NULL;
	r = read_tenant(request, stored->application.hosted, &tenant);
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
