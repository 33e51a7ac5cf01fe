#include "tools/editor/inbox/application.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/charter/armour.h"
#include "catalog/ledger/charter/join.h"
#include "catalog/ledger/charter/membership.h"
#include "node/http/page/names.h"

#define ARMOUR    "JOIN REQUEST"
#define DIR_BYTES (NODE_DATADIR_PATH_BYTES + sizeof "//" EDITOR_HOSTED_DIR + EDITOR_MEMBER_BYTES)

int editor_application_verify(const struct catalog_charter *charter, const char *text,
			      struct catalog_member *ret_member, struct catalog_buffer *ret_text)
{
	struct catalog_buffer bytes = {0};
	int r = catalog_armour_read(
		ARMOUR, (struct catalog_span){(const uint8_t *)text, strlen(text)}, &bytes);

	if (r == 0)
		r = catalog_join_read(catalog_buffer_span(&bytes),
				      catalog_charter_federation(charter), ret_member);
	if (r == 0 && ret_text != NULL)
		r = catalog_armour_write(ARMOUR, catalog_buffer_span(&bytes), ret_text);
	catalog_buffer_close(&bytes);
	return r;
}

static const char *tenant_dir(const struct editor *editor, const char *name, char room[DIR_BYTES])
{
	(void)snprintf(room, DIR_BYTES, "%s/" EDITOR_HOSTED_DIR "/%s", editor->host->dir,
		       name); /* a member's name fits */
	return room;
}

bool editor_application_is_offered(const struct editor *editor,
				   const struct editor_inbox_request *stored)
{
	const char *name = stored->application.hosted;
	char dir[DIR_BYTES];

	return editor_settings_is_member(name) &&
	       editor_enrolment_is_owner(tenant_dir(editor, name, dir), stored->id);
}

/* Take the join request that a hosted applicant has signed in the browser. */
static int read_tenant(const struct editor_request *request, const char *name,
		       struct editor_application *application, struct catalog_buffer *join)
{
	char dir[DIR_BYTES];
	struct editor_enrolment enrolment;
	bool is_finished;
	int r;

	r = editor_enrolment_read(tenant_dir(request->editor, name, dir), name, request->charter,
				  &enrolment, join);
	if (r != 0 || enrolment.step < EDITOR_ENROLMENT_WAITING)
		return r;
	is_finished = enrolment.applicant.name[0] == '\0'; /* which deletes the request */
	if (is_finished ||
	    !sodium_is_zero(enrolment.applicant.key.bytes, sizeof enrolment.applicant.key.bytes)) {
		application->member = is_finished ? *enrolment.member : enrolment.applicant;
		application->is_from_tenant = true;
		application->stage = EDITOR_APPLICATION_REQUESTED;
	}
	return 0;
}

static void find_stage(const struct catalog_charter *charter,
		       const struct editor_inbox_request *stored,
		       const struct catalog_value *council, struct editor_application *application)
{
	const struct catalog_key *key = &application->member.key;
	const struct catalog_member *named =
		catalog_charter_member_named(charter, application->member.name);
	bool is_admitted = false;

	if (application->stage == EDITOR_APPLICATION_REQUESTED) {
		const struct catalog_member *owner = catalog_charter_member_with_key(charter, key);

		application->key = editor_enrolment_key_text(key);
		/* Confirming the tenant's request deletes any pasted one. */
		application->is_confirmed =
			(!application->is_from_tenant || stored->application.join[0] == '\0') &&
			strcmp(application->key.hex, stored->application.confirmed_key) == 0;
		application->motion = editor_enrolment_find_motion(council, application->key.hex);
		/* The council may have chosen another short name. */
		is_admitted =
			(owner != NULL && strcmp(owner->title, application->member.title) == 0) ||
			(named != NULL && editor_enrolment_had_key(charter, named, key));
		/* The charter may have forgotten a key that was replaced after the admission. */
		is_admitted = is_admitted || (named != NULL && stored->application.is_notified);
		application->key_owner = is_admitted ? NULL : owner;
		application->admitted = !is_admitted ? NULL : owner != NULL ? owner : named;
	}
	application->is_name_taken = named != NULL && !is_admitted;
	if (is_admitted)
		application->stage = EDITOR_APPLICATION_ADMITTED;
	else if (application->motion != NULL)
		application->stage = EDITOR_APPLICATION_PROPOSED;
	else if (stored->state == EDITOR_INBOX_REFUSED)
		application->stage = EDITOR_APPLICATION_DECLINED;
	else if (application->is_confirmed)
		application->stage = EDITOR_APPLICATION_CONFIRMED;
}

int editor_application_read(const struct editor_request *request,
			    const struct editor_inbox_request *stored,
			    const struct catalog_value *council,
			    struct editor_application *ret_application,
			    struct catalog_buffer *ret_join)
{
	const struct editor_inbox_application *fields = &stored->application;
	struct catalog_member *member = &ret_application->member;
	bool is_offered = editor_application_is_offered(request->editor, stored);
	int r;

	*ret_application = (struct editor_application){
		.is_offered = is_offered,
		.stage = is_offered ? EDITOR_APPLICATION_OFFERED : EDITOR_APPLICATION_RECEIVED};
	/* The form has checked that these fit. */
	(void)snprintf(member->name, sizeof member->name, "%s",
		       is_offered ? fields->hosted : fields->short_name);
	(void)snprintf(member->title, sizeof member->title, "%s", stored->institution);
	(void)snprintf(member->country, sizeof member->country, "%s", stored->country);
	(void)snprintf(member->sector, sizeof member->sector, "%s", fields->sector);
	r = is_offered ? read_tenant(request, fields->hosted, ret_application, ret_join) : 0;
	if (r == 0 && ret_application->stage != EDITOR_APPLICATION_REQUESTED) {
		r = editor_application_verify(request->charter, fields->join, member, ret_join);
		if (r == 0)
			ret_application->stage = EDITOR_APPLICATION_REQUESTED;
		r = r == -ENOMEM ? r : 0; /* a damaged request can be sent again */
	}
	find_stage(request->charter, stored, council, ret_application);
	return r;
}

void editor_application_describe(struct editor_request *request, struct node_view *view,
				 const struct editor_inbox_request *stored,
				 const struct editor_application *application)
{
	static const char *const stages[] = {"received", "offered",  "requested", "confirmed",
					     "declined", "proposed", "admitted"};
	const struct catalog_member *member = &application->member;

	node_view_text(view, "stage", stages[application->stage]);
	if (application->admitted != NULL)
		node_view_text(
			view, "standing",
			catalog_membership_is_former(request->charter, application->admitted)
				? "former"
				: catalog_change_standing_word(application->admitted->standing));
	node_view_text(view, "short_name", member->name);
	node_view_text(view, "institution", member->title);
	node_view_text(view, "second_name", stored->application.other_title);
	node_names_add(&request->page, view, "country", "country", member->country);
	node_names_add_sector(&request->page, view, "sector", member->sector);
	node_view_text(view, "fingerprint", application->key.fingerprint);
	node_view_flag(view, "name_taken", application->is_name_taken);
	node_view_flag(view, "needs_host", stored->application.needs_host);
	node_view_text(view, "hosted", application->is_offered ? stored->application.hosted : "");
	if (application->motion == NULL)
		return;
	view = node_view_map(view, "motion");
	node_view_copy(view, application->motion, "id signed needed");
	node_view_time(view, "expires", NODE_VIEW_DATE,
		       catalog_value_get_text(application->motion, "expires"));
}

bool editor_application_is_taken(const struct editor_application *application)
{
	return application->stage < EDITOR_APPLICATION_DECLINED &&
	       (application->is_name_taken || application->key_owner != NULL);
}

void editor_application_add_progress(struct editor_request *request, struct node_view *view,
				     const struct editor_inbox_request *stored,
				     const struct editor_application *application)
{
	const struct catalog_member *owner = application->key_owner;

	editor_application_describe(request, view, stored, application);
	node_view_text(view, "id", stored->id);
	node_view_text(view, "state", editor_inbox_state_name(stored->state));
	node_view_flag(view, "taken", editor_application_is_taken(application));
	node_view_text(view, "key_owner", owner != NULL ? owner->title : "");
}

static int set_notified(void *arg, struct editor_inbox_request *stored)
{
	(void)arg;
	stored->application.is_notified = true;
	return 0;
}

static int notify_if_admitted(void *arg, const struct editor_inbox_request *stored)
{
	const struct editor_request *context = arg;
	struct editor_application application;
	int r;

	if (stored->kind != EDITOR_INBOX_APPLICATION || stored->application.is_notified ||
	    editor_application_read(context, stored, NULL, &application, NULL) != 0 ||
	    application.stage != EDITOR_APPLICATION_ADMITTED)
		return 0;
	r = editor_inbox_update(context->editor->dir, stored->id, set_notified, NULL, NULL);
	if (r == 0)
		context->editor->on_inbox(context->editor, "admitted", stored, NULL);
	return r == -ENOENT ? 0 : r;
}

void editor_application_notify_admitted(struct editor *host, size_t *member_count)
{
	struct editor_charter *held = editor_take_charter(host);
	struct editor_request context = {.editor = host, .charter = held->charter};
	size_t count = catalog_charter_member_count(held->charter);
	int r = count != *member_count ? editor_inbox_each(host->dir, notify_if_admitted, &context)
				       : 0;

	if (r != 0)
		node_log_line(host->log, NODE_LOG_WARNING,
			      "cannot notify the admitted applicants: %s", node_error_words(r));
	*member_count = count;
	editor_return_charter(host, held);
}
