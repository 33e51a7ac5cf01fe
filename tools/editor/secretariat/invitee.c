#include "tools/editor/secretariat/invitee.h"

#include <ctype.h>
#include <string.h>
#include <time.h>

#include "catalog/base/map.h"
#include "catalog/base/trim.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/command/call.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/http/response.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/mail/notify.h"

bool editor_invitee_is_free(const struct editor_request *request, const struct editor_state *stored,
			    const struct catalog_value *hosted, const char *name)
{
	struct editor_offer_tenant tenant;

	return catalog_value_get(stored->map, name) == NULL &&
	       editor_offer_read(request, name, &tenant, NULL) == 0 &&
	       editor_offer_is_free(&tenant, NULL) &&
	       (tenant.exists ||
		catalog_values_find(catalog_value_get(hosted, "members"), "name", name) == NULL);
}

/* Note the wanted name.  Returns 1 to show the page again. */
static int ask(struct editor_request *request, struct editor_state *stored, const char *name)
{
	const char *own = request->editor->hosted;
	bool is_first = catalog_value_get_text(catalog_value_get(stored->map, own),
					       "wanted_name")[0] == '\0';
	struct catalog_value *hosted = NULL;
	struct node_client *client = NULL;
	int r = editor_connect(request->editor->host, &client, &request->error);
	bool is_free;

	if (r == 0)
		r = node_client_call(client, tools_call_request("hosted"), &hosted,
				     &request->error);
	node_client_close(client);
	is_free = editor_invitee_is_free(request, stored, hosted, name);
	catalog_value_free(hosted);
	if (r == 0 && !is_free) {
		request->status = 422;
		node_view_text(request->view, "name_refusal",
			       editor_settings_is_member(name) ? "taken" : "invalid");
		return 1;
	}
	if (r == 0)
		r = editor_register_put(
			stored, own, catalog_map_of("wanted_name", catalog_value_new_string(name)));
	if (r == 0)
		r = editor_state_save(stored, &request->error);
	if (r == 0 && is_first)
		editor_notify_name(request->editor->host, catalog_value_get(stored->map, own));
	return r != 0 ? r
		      : editor_response_redirect(request, NULL, "/invitation/%s", request->segment);
}

/* wanted is a posted short name, or NULL.  Returns 1 to continue with the account's part. */
static int describe(struct editor_request *request, const struct catalog_member *invited,
		    const char *wanted)
{
	struct node_view *view = node_view_map(request->view, "invitee");
	const struct catalog_member *sender;
	const struct catalog_value *entry;
	char own[EDITOR_MEMBER_BYTES] = "", tidy[4 * EDITOR_MEMBER_BYTES] = "";
	struct editor_state stored;
	int r = 1;

	(void)editor_member(request->editor->host, own, NULL); /* or the federation is the sender */
	(void)editor_register_open(request->editor->host, &stored, NULL); /* or there is no entry */
	sender = catalog_charter_member_named(request->charter, own);
	entry = catalog_value_get(stored.map, invited->name);
	if (strcmp(catalog_value_get_text(entry, "title"), invited->title) != 0 ||
	    catalog_value_get_count(entry, "invited") == 0)
		entry = NULL;
	node_view_text(request->view, "applicant", invited->title);
	node_view_text(view, "invitee", invited->title);
	node_view_text(view, "federation", catalog_charter_profile(request->charter)->name);
	node_view_text(view, "sender",
		       sender != NULL ? sender->title
				      : catalog_charter_profile(request->charter)->name);
	node_view_text(view, "short_name", invited->name);
	node_view_text(view, "typed", wanted);
	node_view_copy(view, entry, "other_title wanted_name");
	node_view_flag(view, "may_ask", entry != NULL);
	for (size_t i = 0; wanted != NULL && wanted[i] != '\0' && i < sizeof tidy - 1; i++)
		tidy[i] = (char)tolower((unsigned char)wanted[i]);
	if (wanted != NULL && entry != NULL)
		r = ask(request, &stored, catalog_trim(tidy, " \t"));
	editor_state_close(&stored);
	return r;
}

int editor_invitee_handle(struct editor_request *request)
{
	const char *wanted = editor_fields_at(&request->form, "short_name", 0);
	const struct editor *editor = request->editor;
	struct editor_enrolment enrolment;
	struct editor_account account;
	int r = 1;

	if (editor->hosted[0] != '\0' &&
	    editor_enrolment_read(editor->dir, editor->hosted, request->charter, &enrolment,
				  NULL) == 0 &&
	    enrolment.step == EDITOR_ENROLMENT_INVITED &&
	    editor_store_find_invitation(editor->dir, request->segment, (int64_t)time(NULL),
					 &account) == 0)
		r = describe(request, &enrolment.applicant, account.is_approver ? wanted : NULL);
	if (r != 1)
		return r;
	return request->is_post && wanted == NULL ? editor_invitation_accept(request)
						  : editor_invitation_show(request);
}
