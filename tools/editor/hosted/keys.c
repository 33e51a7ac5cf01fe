#include "tools/editor/hosted/keys.h"

#include <string.h>
#include <sys/param.h>

#include "catalog/base/value_get.h"
#include "catalog/ledger/council/remark.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/signing/custody.h"
#include "tools/editor/signing/first_title.h"

#define NAMES_BYTES_MAX 1500 /* leaves room in a reason */

void editor_keys_add_telephone(struct editor_request *request, const char *member,
			       struct node_view *view)
{
	struct catalog_value *entry = editor_first_title_entry(request, member);

	if (catalog_value_get_text(entry, "phone")[0] != '\0')
		node_view_copy(node_view_map(view, "known"), entry, "phone person");
	catalog_value_free(entry);
}

/* The fingerprint is left out, because the officer must learn it from the member. */
static size_t add_key(struct editor_request *request, struct node_view *list, const char *member,
		      const struct catalog_key *key, const char *successor)
{
	if (list != NULL) {
		struct node_view *view = node_view_map(list, NULL);

		node_page_member(&request->page, view, "member", member);
		node_view_text(view, "key", editor_enrolment_key_text(key).hex);
		node_view_text(view, "email", successor);
		editor_keys_add_telephone(request, member, view);
	}
	return 1;
}

size_t editor_keys_add_waiting(struct editor_request *request, struct node_view *list,
			       const struct catalog_member *member)
{
	struct editor_succession next;
	struct editor_enrolment enrolment;
	size_t count = 0;

	if (editor_succession_read(request, member->name, &next) != 0)
		return 0; /* the member's page reports it */
	if (next.step == EDITOR_SUCCESSION_READY)
		count += add_key(request, list, member->name, &next.key, next.email);
	if (editor_enrolment_read(next.dir, member->name, request->charter, &enrolment, NULL) ==
		    0 &&
	    enrolment.has_next_key && enrolment.step != EDITOR_ENROLMENT_TAKEN &&
	    memcmp(&enrolment.next_key, &next.key, sizeof next.key) != 0)
		count += add_key(request, list, member->name, &enrolment.next_key, "");
	return count;
}

bool editor_keys_replaces_accounts(struct editor_request *request,
				   const struct catalog_value *change)
{
	const char *member = catalog_value_get_text(change, "member");
	struct editor_succession next;

	return strcmp(catalog_value_get_text(change, "verb"), "rotate") == 0 &&
	       editor_settings_is_member(member) &&
	       editor_succession_read(request, member, &next) == 0 &&
	       next.step == EDITOR_SUCCESSION_READY &&
	       strcmp(editor_enrolment_key_text(&next.key).hex,
		      catalog_value_get_text(change, "key")) == 0;
}

/* Whether this host has named a successor for the member, but no longer has the change's key. */
static bool was_cancelled(struct editor_request *request, const struct catalog_value *change)
{
	const char *member = catalog_value_get_text(change, "member");
	struct editor_succession next;

	return editor_settings_is_member(member) &&
	       editor_succession_read(request, member, &next) == 0 && next.was_named &&
	       next.step != EDITOR_SUCCESSION_DONE &&
	       !editor_keys_replaces_accounts(request, change);
}

void editor_keys_add_motion(struct editor_request *request, const struct catalog_value *motion)
{
	const struct catalog_value *changes = catalog_value_get(motion, "changes");
	struct node_view *list = node_view_list(request->view, "successions");
	struct node_view *cancelled = node_view_list(request->view, "cancelled_successions");
	const char *marks = catalog_value_get_text(motion, "marks");

	for (size_t i = 0; i < catalog_value_count(changes); i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);
		bool is_marked = i < strlen(marks) && marks[i] == CATALOG_REMARK_SUCCESSOR;

		if (is_marked ? was_cancelled(request, change)
			      : editor_keys_replaces_accounts(request, change))
			node_view_copy(node_view_map(is_marked ? cancelled : list, NULL), change,
				       "title");
	}
}

void editor_keys_add_custody(struct editor_request *request, const struct catalog_value *draft)
{
	const struct catalog_value *changes = catalog_value_get(draft, "changes");
	struct catalog_buffer names[2] = {{0}}; /* of the other keys, and of the kept ones */
	struct editor_custody custody;
	bool lists_kept;

	for (size_t i = 0; i < catalog_value_count(changes); i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);
		const char *member = catalog_value_get_text(change, "member");
		const char *key = catalog_value_get_text(change, "key");
		struct catalog_buffer *list;

		if (key[0] == '\0')
			continue;
		/* This fails for a member of another host. */
		(void)editor_custody_read(request->editor, member, key, &custody, NULL);
		list = &names[custody.keeps_requested];
		(void)catalog_buffer_print(list, "%s%s", list->len > 0 ? ", " : "", member);
	}
	lists_kept = names[1].len <= NAMES_BYTES_MAX || names[1].len <= names[0].len;
	if (names[1].len > 0) {
		struct node_view *view = node_view_map(request->view, "kept_keys");
		const struct catalog_buffer *list = &names[lists_kept];

		node_view_flag(view, "lists_kept", lists_kept);
		if (list->len > 0)
			node_view_print(
				view, "names", "%.*s%s", (int)MIN(list->len, NAMES_BYTES_MAX),
				(const char *)list->bytes, list->len > NAMES_BYTES_MAX ? "…" : "");
	}
	catalog_buffer_close(&names[0]);
	catalog_buffer_close(&names[1]);
}
