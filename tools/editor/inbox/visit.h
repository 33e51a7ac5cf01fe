/* tools/editor/inbox/visit.h - what the public pages share: rate limits, status links and failures.
 * Private to this folder. */
#ifndef TOOLS_EDITOR_INBOX_VISIT_H
#define TOOLS_EDITOR_INBOX_VISIT_H

#include "tools/editor/http/response.h"
#include "tools/editor/inbox/store.h"

#define EDITOR_INBOX_TOKEN_LEN       40        /* hexadecimal digits: 160 bits */
#define EDITOR_INBOX_NO_APPLICATIONS (-ENOMSG) /* the member accepts none */
#define EDITOR_INBOX_NO_REQUESTS     (-ENOKEY) /* the dataset is not available */
#define EDITOR_INBOX_TERMS_CHANGED   (-EKEYEXPIRED)

#define EDITOR_INBOX_LINK_BYTES (NODE_CONFIG_URL_BYTES + sizeof "/status/" + EDITOR_SEGMENT_BYTES)

/* The text for -EREMOTE: a hosted member has moved, or is no longer on the host list. */
#define EDITOR_INBOX_VISIT_MOVED                                                                   \
	NODE_WORDS("The publisher no longer uses this inbox. Open the dataset in the catalogue "   \
		   "again.")

/* Count a page against its client's limit, and find the member.  Returns 0, -EUSERS, -ENOMEM. */
int editor_inbox_visit_admit(struct editor_request *request);

/* Count a new request against the limits of its client and of the inbox.  Also returns -EMLINK. */
int editor_inbox_visit_count(struct editor_request *request, enum editor_inbox_kind kind);

/* Write the status link of a token.  Returns room. */
const char *editor_inbox_visit_link(const struct editor_request *request, const char *token,
				    char room[EDITOR_INBOX_LINK_BYTES]);

/* Redirect to the status page of a token, in the same language. */
int editor_inbox_visit_redirect(struct editor_request *request, const char *token);

/* Report a requester's action to on_inbox of the inbox's owner (tools/editor/http/editor.h). */
void editor_inbox_visit_notify(const struct editor_request *request, const char *event,
			       const struct editor_inbox_request *stored, const char *token);

/* For a form that is shown again because it could not be stored: set the status and the text
 * "failure" for an error code, and log the cause if the operator must act.  Returns the text. */
const char *editor_inbox_visit_fail(struct editor_request *request, int code);

#endif
