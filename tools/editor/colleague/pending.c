#include "tools/editor/colleague/pending.h"

#include <errno.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/count.h"
#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/http/response.h"
#include "tools/editor/mail/notify.h"

#define PENDING_FILE "account-changes.json" /* {ID: {change, expires}} */
#define CHANGES_MAX  20
#define BYTES_MAX    ((size_t)CHANGES_MAX * 4096)
#define LIFETIME_S   ((int64_t)7 * 24 * 3600)

static int id_of(const char *dir, const struct catalog_value *change,
		 char ret_id[CATALOG_HASH_HEX_BYTES])
{
	static const char *const people[] = {"requester", "name"};
	struct catalog_buffer text = {0};
	struct editor_account account;
	struct catalog_hash hash;
	int r = catalog_value_encode(change, &text);

	for (size_t i = 0; r == 0 && i < COUNT(people); i++) {
		r = editor_store_read(dir, catalog_value_get_text(change, people[i]), &account);
		if (r == 0)
			r = catalog_buffer_print(&text, "%s %lld\n", account.handle,
						 (long long)account.revision);
		else if (r == -ENOENT || r == -EBADMSG)
			r = i == 0 ? -ESTALE : 0;
	}
	catalog_hash_of(text.bytes, text.len, &hash);
	catalog_hash_to_hex(&hash, ret_id);
	catalog_buffer_close(&text);
	return r;
}

/* Read the changes that have not lapsed.  The caller frees *ret_all in every case. */
static int load(const char *dir, struct catalog_value **ret_all)
{
	struct catalog_value *stored = NULL;
	int fd = editor_directory_open(dir, NULL, false);
	int r = fd < 0 ? fd : editor_directory_load(fd, PENDING_FILE, BYTES_MAX, &stored);

	if (r == -ENOENT || r == -EBADMSG || r == -E2BIG)
		r = 0; /* a damaged file must not block new requests */
	*ret_all = catalog_map_check(&r, catalog_value_new_map());
	for (size_t i = 0; r == 0 && i < catalog_value_count(stored); i++) {
		const struct catalog_value *item = catalog_value_at(stored, i, NULL);
		const struct catalog_value *change = catalog_value_get(item, "change");
		char id[CATALOG_HASH_HEX_BYTES];

		if (change == NULL || catalog_value_get_int(item, "expires", 0) <= time(NULL))
			continue;
		r = id_of(dir, change, id);
		if (r == 0 && catalog_value_get(stored, id) == item)
			r = catalog_value_set(*ret_all, id, catalog_value_clone(item));
		else if (r == -ESTALE)
			r = 0;
	}
	if (fd >= 0)
		close(fd);
	catalog_value_free(stored);
	return r;
}

static int save(const char *dir, const struct catalog_value *all)
{
	int r, fd = editor_directory_open(dir, NULL, false);

	if (fd < 0)
		return fd;
	r = editor_directory_save(fd, PENDING_FILE, all, CATALOG_JSON_INDENTED);
	close(fd);
	return r;
}

int editor_pending_ask(struct editor_request *request, const struct editor_colleague_change *change)
{
	struct catalog_value *all, *item, *map = catalog_map_new();
	char id[CATALOG_HASH_HEX_BYTES];
	int r = load(request->editor->dir, &all);

	catalog_map_text(&map, "verb", change->verb);
	catalog_map_text(&map, "name", change->name);
	catalog_map_text(&map, "role", change->role);
	catalog_map_text(&map, "email", change->email);
	catalog_map_text(&map, "language", change->language);
	catalog_map_text(&map, "requester", change->requester);
	catalog_map_text(&map, "excluded", change->excluded);
	catalog_map_text(&map, "old_email",
			 strcmp(change->email, change->subject.invited_email) != 0
				 ? change->subject.invited_email
				 : "");
	catalog_map_bool(&map, "proxy", change->is_proxy);
	catalog_map_bool(&map, "has_link", change->has_link);
	if (r == 0)
		r = map != NULL ? id_of(request->editor->dir, map, id) : -ENOMEM;
	item = catalog_map_of("change", map);
	catalog_map_count(&item, "expires", (uint64_t)(time(NULL) + LIFETIME_S));
	catalog_map_put(&r, all, id, item);
	if (r == 0 && catalog_value_count(all) > CHANGES_MAX)
		r = editor_colleague_refuse(
			request, "main",
			NODE_WORDS("Too many changes are waiting for approval. Cancel one first."));
	if (r == 0)
		r = editor_colleague_audit(request, change, "account-propose");
	if (r == 0)
		r = save(request->editor->dir, all);
	if (r == 0 && editor_colleague_has_mail(request))
		editor_notify_colleague(request->editor, id, change->requester, change->excluded);
	if (r == 0 && change->needs_officer)
		editor_notify_officers(request->editor->host, "colleague",
				       EDITOR_PENDING_OFFICER_PATH, request->editor->hosted, NULL);
	catalog_value_free(all);
	return r;
}

/* The subject cannot cancel a change, because that would prevent any removal. */
static bool may_decide(const struct catalog_value *change, const char *user, bool approves)
{
	if (!approves)
		return strcmp(catalog_value_get_text(change, "name"), user) != 0;
	return strcmp(catalog_value_get_text(change, "requester"), user) != 0 &&
	       strcmp(catalog_value_get_text(change, "excluded"), user) != 0;
}

static int decide(struct editor_request *request, const struct catalog_value *map, bool approves)
{
	struct editor_colleague_change change = {
		.verb = catalog_value_get_text(map, "verb"),
		.name = catalog_value_get_text(map, "name"),
		.role = catalog_value_get_text(map, "role"),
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
	return r == 0 ? editor_colleague_apply(request, &change) : r;
}

int editor_pending_decide(struct editor_request *request, const char *id, bool approves)
{
	struct catalog_value *all;
	int r = load(request->editor->dir, &all);

	if (r == 0)
		r = decide(request, catalog_value_get(catalog_value_get(all, id), "change"),
			   approves);
	if (r == 0) {
		catalog_value_free(catalog_value_take(all, id));
		r = save(request->editor->dir, all);
		r = approves ? 0 : r; /* an applied change has lapsed in any case */
	}
	catalog_value_free(all);
	return r;
}

int editor_pending_list(struct editor_request *request, const char *dir, const char *chosen)
{
	struct node_view *list = node_view_list(request->view, "account_changes");
	struct catalog_value *all = NULL;
	int r = load(dir, &all);

	for (size_t i = 0; r == 0 && i < catalog_value_count(all); i++) {
		const char *id;
		const struct catalog_value *item = catalog_value_at(all, i, &id);
		const struct catalog_value *change = catalog_value_get(item, "change");
		struct node_view *view = node_view_map(list, NULL);

		node_view_text(view, "id", id);
		node_view_flag(view, "is_chosen", strcmp(id, chosen) == 0);
		node_view_copy(view, change,
			       "verb name role email old_email requester proxy has_link");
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
