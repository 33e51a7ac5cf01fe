#include "tools/editor/colleague/pending.h"

#include <errno.h>
#include <string.h>
#include <time.h>

#include "catalog/base/count.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/consent.h"
#include "tools/editor/account/state.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/signing/agreement.h"

#define CHANGES_MAX 20

/* {ID: {change, expires}}.  A damaged file must not block new requests. */
static struct editor_state_file pending_file =
	EDITOR_STATE_FILE("account-changes.json", (size_t)CHANGES_MAX * 4096, true);

static int id_of(const char *dir, const struct catalog_value *change,
		 char ret_id[CATALOG_HASH_HEX_BYTES])
{
	static const char *const people[] = {"requester", "name"};
	struct catalog_buffer text = {0};
	struct catalog_hash hash;
	int r = catalog_value_encode(change, &text);

	for (size_t i = 0; r == 0 && i < COUNT(people); i++) {
		struct editor_consent person =
			editor_consent_give(dir, catalog_value_get_text(change, people[i]));

		if (person.name[0] != '\0')
			r = catalog_buffer_print(&text, "%s %lld\n", person.handle,
						 (long long)person.revision);
	}
	catalog_hash_of(text.bytes, text.len, &hash);
	catalog_hash_to_hex(&hash, ret_id);
	catalog_buffer_close(&text);
	return r;
}

/* Remove the changes that have lapsed.  The file has the handles and revisions only in its ids. */
static int drop_lapsed(const char *dir, struct catalog_value *all)
{
	int r = 0;

	for (size_t i = catalog_value_count(all); r == 0 && i-- > 0;) {
		const char *key;
		const struct catalog_value *item = catalog_value_at(all, i, &key);
		const struct catalog_value *change = catalog_value_get(item, "change");
		struct editor_consent requester =
			editor_consent_give(dir, catalog_value_get_text(change, "requester"));
		char id[CATALOG_HASH_HEX_BYTES] = "";

		if (catalog_value_get_int(item, "expires", 0) > time(NULL) &&
		    editor_consent_check(dir, EDITOR_CONSENT_S, &requester))
			r = id_of(dir, change, id);
		if (id[0] == '\0' || strcmp(id, key) != 0)
			catalog_value_free(catalog_value_take(all, key));
	}
	return r;
}

static int open_changes(struct editor_request *request, struct editor_state *ret_all)
{
	int r = editor_state_open(request->editor->dir, &pending_file, ret_all, &request->error);

	return r != 0 ? r : drop_lapsed(ret_all->dir, ret_all->map);
}

int editor_pending_ask(struct editor_request *request, const struct editor_colleague_change *change)
{
	struct catalog_value *item, *map = catalog_map_new();
	char id[CATALOG_HASH_HEX_BYTES];
	struct editor_state all;
	int r = open_changes(request, &all);

	catalog_map_text(&map, "verb", change->verb);
	catalog_map_text(&map, "name", change->name);
	catalog_map_text(&map, "role", change->role);
	catalog_map_text(&map, "requests", change->requests);
	catalog_map_bool(&map, "decides", change->decides);
	catalog_map_text(&map, "email", change->email);
	catalog_map_text(&map, "language", change->language);
	catalog_map_text(&map, "requester", change->requester);
	catalog_map_bool(&map, "has_key", change->has_key);
	catalog_map_text(&map, "old_email",
			 strcmp(change->email, change->subject.invited_email) != 0
				 ? change->subject.invited_email
				 : "");
	catalog_map_bool(&map, "proxy", change->is_proxy);
	catalog_map_bool(&map, "has_link", change->has_link);
	if (r == 0)
		r = map != NULL ? id_of(request->editor->dir, map, id) : -ENOMEM;
	item = catalog_map_of("change", map);
	catalog_map_count(&item, "expires", (uint64_t)(time(NULL) + EDITOR_CONSENT_S));
	catalog_map_put(&r, all.map, id, item);
	if (r == 0 && catalog_value_count(all.map) > CHANGES_MAX)
		r = editor_colleague_refuse(
			request, "main",
			NODE_WORDS("Too many changes are waiting for approval. Cancel one first."));
	if (r == 0)
		r = editor_colleague_audit(request, change, "account-propose");
	if (r == 0)
		r = editor_state_save(&all, &request->error);
	if (r == 0 && editor_colleague_has_mail(request))
		editor_notify_colleague(request->editor, id, change->requester, change->name);
	if (r == 0 && change->needs_officer)
		editor_notify_officers(request->editor->host, "colleague",
				       EDITOR_PENDING_OFFICER_PATH, request->editor->hosted, NULL);
	editor_state_close(&all);
	return r;
}

/* The subject cannot cancel a change, because that would prevent any removal. */
static bool may_decide(const struct catalog_value *change, const char *user, bool approves)
{
	return strcmp(catalog_value_get_text(change, "name"), user) != 0 &&
	       (!approves || strcmp(catalog_value_get_text(change, "requester"), user) != 0);
}

static int decide(struct editor_request *request, const struct catalog_value *map, bool approves,
		  bool *ret_has_key)
{
	struct editor_colleague_change change = {
		.verb = catalog_value_get_text(map, "verb"),
		.name = catalog_value_get_text(map, "name"),
		.role = catalog_value_get_text(map, "role"),
		.requests = catalog_value_get_text(map, "requests"),
		.decides = catalog_value_get_bool(map, "decides"),
		.email = catalog_value_get_text(map, "email"),
		.language = catalog_value_get_text(map, "language"),
		.requester = catalog_value_get_text(map, "requester"),
		.is_proxy = catalog_value_get_bool(map, "proxy"),
		.needs_approval = true};
	int r;

	if (map == NULL)
		return editor_colleague_refuse(
			request, "accounts",
			NODE_WORDS("This change is no longer waiting for approval."));
	if (!may_decide(map, request->user.name, approves))
		return -EPERM;
	if (!approves)
		return editor_colleague_audit(request, &change, "account-cancel");
	r = editor_colleague_check(request, &change);
	*ret_has_key = change.has_key;
	return r == 0 ? editor_colleague_apply(request, &change) : r;
}

int editor_pending_decide(struct editor_request *request, const char *id, bool approves,
			  bool *ret_has_key)
{
	struct editor_state all;
	int r = open_changes(request, &all);

	if (r == 0)
		r = decide(request, catalog_value_get(catalog_value_get(all.map, id), "change"),
			   approves, ret_has_key);
	if (r == 0) {
		catalog_value_free(catalog_value_take(all.map, id));
		r = editor_state_save(&all, &request->error);
		r = approves ? 0 : r; /* an applied change has lapsed in any case */
	}
	editor_state_close(&all);
	return r;
}

bool editor_pending_needs_officer(const char *dir)
{
	struct catalog_value *all = NULL;
	bool is_read = editor_state_read(dir, &pending_file, &all, NULL) == 0 &&
		       drop_lapsed(dir, all) == 0;
	bool is_needed = false;

	for (size_t i = 0; is_read && !is_needed && i < catalog_value_count(all); i++) {
		const struct catalog_value *change =
			catalog_value_get(catalog_value_at(all, i, NULL), "change");

		is_needed = !editor_agreement_has_second(
			dir, catalog_value_get_text(change, "requester"),
			catalog_value_get_text(change, "name"));
	}
	catalog_value_free(all);
	return is_needed;
}

int editor_pending_list(struct editor_request *request, const char *dir, const char *chosen)
{
	struct node_view *list = node_view_list(request->view, "account_changes");
	struct catalog_value *all = NULL;
	int r = editor_state_read(dir, &pending_file, &all, &request->error);

	if (r == 0)
		r = drop_lapsed(dir, all);
	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const char *id;
		const struct catalog_value *item = catalog_value_at(all, i, &id);
		const struct catalog_value *change = catalog_value_get(item, "change");
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "id", id);
		node_view_flag(view, "is_chosen", strcmp(id, chosen) == 0);
		node_view_copy(view, change,
			       "verb name role requests email old_email requester proxy has_link");
		node_view_flag(view, "decides", catalog_value_get_bool(change, "decides"));
		node_view_flag(view, "has_key", catalog_value_get_bool(change, "has_key"));
		node_view_flag(view, "may_approve", may_decide(change, request->user.name, true));
		node_view_flag(view, "may_cancel", may_decide(change, request->user.name, false));
		editor_response_add_time(view, "expires", NODE_VIEW_DATE,
					 catalog_value_get_int(item, "expires", 0));
	}
	catalog_value_free(all);
	return r;
}

int editor_pending_show(struct editor_request *request)
{
	return request->user.role == EDITOR_ROLE_APPROVER
		       ? editor_pending_list(request, request->editor->dir, "")
		       : 0;
}
