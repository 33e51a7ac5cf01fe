/* The audit log as a page.  Pages are found by byte offset, so new events do not shift them. */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/base/value_get.h"
#include "tools/editor/account/audit.h"
#include "tools/editor/account/pages.h"
#include "tools/editor/http/response.h"

#define EVENTS_PER_PAGE 50
#define IDS_SHOWN       3

static const struct {
	const char *action, *label;
} labels[] = {
	{"upload", NODE_WORDS("Uploaded a file")},
	{"edit", NODE_WORDS("Edited a draft")},
	{"two-people", NODE_WORDS("Turned on the two-people rule")},
	{"submit", NODE_WORDS("Submitted for approval")},
	{"return", NODE_WORDS("Returned for changes")},
	{"discard", NODE_WORDS("Discarded a draft")},
	{"discard-erased", NODE_WORDS("A draft was discarded because of an erasure")},
	{"approve", NODE_WORDS("Approved")},
	{"approve-erase-older", NODE_WORDS("Approved, with the erasure of older versions")},
	{"publish", NODE_WORDS("Published")},
	{"publish-failed", NODE_WORDS("Publishing failed")},
	{"withdraw", NODE_WORDS("Withdrew")},
	{"erase", NODE_WORDS("Erased")},
	{"erase-older", NODE_WORDS("Erased older versions")},
	{"restore", NODE_WORDS("Prepared to restore a version")},
	{"dismiss-revoked", NODE_WORDS("Dismissed revoked changes")},
	{"download", NODE_WORDS("Downloaded a workbook")},
	{"terms-save", NODE_WORDS("Saved terms for reuse")},
	{"terms-delete", NODE_WORDS("Deleted saved terms")},
	{"batch", NODE_WORDS("Sent signed log entries")},
	{"member-details", NODE_WORDS("Changed the member details")},
	{"register-change", NODE_WORDS("Changed the register of members")},
	{"application-offer", NODE_WORDS("Hosting offered")},
	{"application-confirm", NODE_WORDS("Fingerprint confirmed")},
	{"application-decline", NODE_WORDS("Declined an application")},
	{"application-download", NODE_WORDS("Downloaded a join request")},
	{"inbox-grant", NODE_WORDS("Granted access")},
	{"inbox-refuse", NODE_WORDS("Refused access")},
	{"inbox-end", NODE_WORDS("Access ended")},
	{"inbox-ask", NODE_WORDS("Replied to a request")},
	{"inbox-note", NODE_WORDS("No reply needed")},
	{"inbox-download", NODE_WORDS("Downloaded the requests")},
	{"inbox-close", NODE_WORDS("Closed a problem report")},
	{"inbox-delete", NODE_WORDS("Deleted a request")},
	{"inbox-withdraw", NODE_WORDS("A requester has deleted a granted request")},
	{"inbox-failed", NODE_WORDS("The change to a request was not saved")},
	{"council-register", NODE_WORDS("Created a council passkey")},
	{"council-propose", NODE_WORDS("Proposed a motion")},
	{"council-vote", NODE_WORDS("Voted for a motion")},
	{"council-object", NODE_WORDS("Objected to a motion")},
	{"council-clear", NODE_WORDS("Cleared a statement on a motion")},
	{"council-host", NODE_WORDS("Approved hosting")},
	{"council-hide", NODE_WORDS("Hid a dataset")},
	{"council-unhide", NODE_WORDS("Showed a dataset again")},
	{"council-successor", NODE_WORDS("Named a successor")},
	{"name-successor", NODE_WORDS("Named a successor")},
	{"council-cancel-successor", NODE_WORDS("Cancelled the successor")},
	{"cancel-successor", NODE_WORDS("Cancelled the successor")},
	{"restore-host", NODE_WORDS("The server was restored from a backup")},
	{"end-delay", NODE_WORDS("Ended the delay after the restore")},
	{"replace-accounts", NODE_WORDS("The successor replaced all accounts")},
	{"council-failed", NODE_WORDS("The officer's action failed")},
	{"file-repair", NODE_WORDS("Uploaded a missing file")},
	{"file-propose", NODE_WORDS("Proposed to delete a file")},
	{"file-keep", NODE_WORDS("Cancelled the deletion of a file")},
	{"file-delete", NODE_WORDS("Deleted a file")},
	{"scan-propose", NODE_WORDS("Proposed a scan")},
	{"scan-cancel", NODE_WORDS("Cancelled a proposed scan")},
	{"source-fetch", NODE_WORDS("Reading the portal")},
	{"source-run", NODE_WORDS("Run requested")},
	{"scan-start", NODE_WORDS("Started a scan")},
	{"header-propose", NODE_WORDS("Proposed a header row")},
	{"header-confirm", NODE_WORDS("Confirmed a header row")},
	{"header-cancel", NODE_WORDS("Cancelled a header row")},
	{"request-admission", NODE_WORDS("Asked to join")},
	{"request-key", NODE_WORDS("Asked for a new key")},
	{"cancel-key", NODE_WORDS("Cancelled the replacement of the key")},
	{"open-recovery-file", NODE_WORDS("Opened the recovery file")},
	{"request-download", NODE_WORDS("Asked to download the key")},
	{"approve-download", NODE_WORDS("Agreed to the download of the key")},
	{"cancel-download", NODE_WORDS("Cancelled the download of the key")},
	{"download-key", NODE_WORDS("Downloaded the key")},
	{"dismiss-exposure", NODE_WORDS("Dismissed the task for an exposed key")},
	{"key-exposed", NODE_WORDS("A former approver may still have the key")},
	{"change-propose", NODE_WORDS("Submitted for approval")},
	{"change-approve", NODE_WORDS("Approved")},
	{"change-cancel", NODE_WORDS("Cancelled a proposed change")},
	{"confirm-current", NODE_WORDS("Confirmed that the datasets are current")},
	{"invite-editor", NODE_WORDS("Invited an editor")},
	{"invite-approver", NODE_WORDS("Invited an approver")},
	{"invite-admin", NODE_WORDS("Invited an admin")},
	{"change-role", NODE_WORDS("Changed a role")},
	{"reset-account", NODE_WORDS("Reset sign-in")},
	{"request-reset", NODE_WORDS("Asked for a reset link")},
	{"cancel-reset", NODE_WORDS("Cancelled a reset link")},
	{"council-reset", NODE_WORDS("Asked for a reset link")},
	{"council-account-change", NODE_WORDS("Approved")},
	{"object-successor", NODE_WORDS("Objected to the successor")},
	{"account-propose", NODE_WORDS("Proposed an account change")},
	{"account-cancel", NODE_WORDS("Cancelled an account change")},
	{"remove-account", NODE_WORDS("Removed an account")},
	{"token-create", NODE_WORDS("Created a token")},
	{"token-revoke", NODE_WORDS("Revoked a token")},
	{"accept-invitation", NODE_WORDS("Accepted an invitation")},
	{"sign-in", NODE_WORDS("Signed in")},
	{"sign-in-failed", NODE_WORDS("Sign-in failed")},
	{"failures-omitted", NODE_WORDS("Failed sign-ins that were not recorded")},
	{"sign-out", NODE_WORDS("Signed out")},
	{"end-sessions", NODE_WORDS("Signed out everywhere else")},
	{"set-password", NODE_WORDS("Set a password")},
	{"set-email", NODE_WORDS("Changed the email settings")},
	{"add-passkey", NODE_WORDS("Added a passkey")},
	{"remove-passkey", NODE_WORDS("Removed a passkey")},
};

static const char *label_of(const char *action)
{
	for (size_t i = 0; i < COUNT(labels); i++)
		if (strcmp(labels[i].action, action) == 0)
			return labels[i].label;
	return action;
}

static void add_event(const struct node_page *page, struct node_view *events,
		      const struct catalog_value *event, const char *match)
{
	const struct catalog_value *ids = catalog_value_get(event, "ids");
	struct node_view *item = node_view_map(events, NULL), *shown = node_view_list(item, "ids");
	size_t count = 0;

	node_page_label(page, item, "label", label_of(catalog_value_get_text(event, "action")));
	node_view_copy(item, event, "user token client draft digest detail");
	node_view_time(item, "time", NODE_VIEW_MOMENT, catalog_value_get_text(event, "time"));
	for (size_t i = 0; i < catalog_value_count(ids); i++) {
		const char *id = catalog_value_text(catalog_value_at(ids, i, NULL));

		if (id != NULL && (i < IDS_SHOWN || strcmp(id, match) == 0) && count++ <= IDS_SHOWN)
			node_view_text(shown, NULL, id);
	}
	node_view_count(item, "more",
			catalog_value_get_int(event, "count", 0) -
				(shown != NULL ? shown->number : 0));
}

int editor_audit_page_show(struct editor_request *request)
{
	const char *match = editor_request_query(request, "q");
	const char *cursor = editor_request_query(request, "before");
	struct node_view *list = node_view_list(request->view, "events");
	struct catalog_value *events = NULL;
	char *end = NULL;
	int64_t next = 0, before = cursor[0] != '\0' ? strtoll(cursor, &end, 10) : -1;
	int r;

	if (end != NULL && (*end != '\0' || before < 0))
		return node_error_set(&request->error, -EINVAL,
				      "invalid parameter: before must be a number");
	r = editor_audit_read(request->editor->dir, before, match, EVENTS_PER_PAGE, &events, &next);
	if (r != 0)
		return node_error_set(&request->error, -EIO,
				      "cannot read " EDITOR_AUDIT_FILE ": %s", node_error_words(r));
	for (size_t i = 0; i < catalog_value_count(events); i++)
		add_event(&request->page, list, catalog_value_at(events, i, NULL), match);
	catalog_value_free(events);
	node_view_text(request->view, "match", match);
	node_view_flag(request->view, "has_newer", before >= 0);
	if (next > 0)
		node_view_print(request->view, "older", "%" PRId64, next);
	return editor_response_page(request, "account-audit", NODE_WORDS("Audit log"));
}
