/* tools/editor/account/audit.h - the audit log: who did what in the editor, and when.
 *
 * NODE-DIR/editor/audit.jsonl has one JSON object per line, and is only appended to.  An event with
 * many ids takes several lines; all but the first have "continued": true.
 *
 * Threads  any, and several processes.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_AUDIT_H
#define TOOLS_EDITOR_ACCOUNT_AUDIT_H

#include <stddef.h>
#include <stdint.h>

#include "catalog/base/value.h"

#define EDITOR_AUDIT_FILE           "audit.jsonl"
#define EDITOR_AUDIT_TEXT_BYTES_MAX 1024 /* longer texts are cut */
#define EDITOR_AUDIT_LINE_IDS_MAX   100
#define EDITOR_AUDIT_SCAN_BYTES_MAX (32u * 1024 * 1024) /* read by one editor_audit_read() */

/* All is borrowed.  Texts other than action may be NULL or "", and need not be valid UTF-8. */
struct editor_audit_event {
	/* For drafts: "upload", "edit", "submit", "return", "discard", "approve", "publish",
	 * "publish-failed", "withdraw", "erase", "approve-erase-older", "erase-older", "restore",
	 * "download".  audit_page.c has the label of each action; it shows any other word
	 * unchanged. */
	const char *action;
	const char *user, *client; /* the account name and the client's IP address */
	const char *token;         /* the name of the token with which a program acted for user */
	const char *draft, *digest;
	const char *detail;     /* a file name, an account name or a reason */
	const char *const *ids; /* of the listings concerned */
	size_t id_count;
};

/* Append an event and flush it to disk; dir is the editor's directory.  Record an approval before
 * acting on it, and stop if that fails.  Returns 0, -ENOSPC, -ENOMEM, or another errno. */
int editor_audit_write(const char *dir, const struct editor_audit_event *event);

/* Read at most count_max events that end before a byte offset (-1: the end), newest first.  If
 * match is not "", only events with exactly this user, token, draft or listing id are read.  The
 * caller owns the list *ret_events.  *ret_next is the offset for older events, or 0 if there are
 * none. Damaged lines are skipped.  Returns 0, -ENOMEM, or another errno. */
int editor_audit_read(const char *dir, int64_t before, const char *match, size_t count_max,
		      struct catalog_value **ret_events, int64_t *ret_next);

#endif
