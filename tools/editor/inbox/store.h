/* tools/editor/inbox/store.h - access requests, problem reports and applications for membership, as
 * editor/inbox/ID.json.
 *
 * dir is the directory of an editor or a tenant.  The functions keep no state and lock the folder,
 * so any thread or process may call them.  They log nothing.  A request expires EDITOR_INBOX_DAYS
 * after it was made or, if it was granted under EDITOR_INBOX_NOTICE_GRANT, after access has ended.
 * From then on no function returns it; a tenant's lasts until it is deleted.
 *
 * Errors   -ENOENT for an unknown, withdrawn or expired request, -EBADMSG for a damaged file,
 *          -ENOMEM, or an error of the file system, such as -ENOSPC.
 */
#ifndef TOOLS_EDITOR_INBOX_STORE_H
#define TOOLS_EDITOR_INBOX_STORE_H

#include "catalog/base/value.h"
#include "catalog/model/listing.h"
#include "node/log.h"

#define EDITOR_INBOX_DIR          "inbox"
#define EDITOR_INBOX_DAYS         365
#define EDITOR_INBOX_ID_BYTES     17   /* 16 hexadecimal digits and a NUL */
#define EDITOR_INBOX_TEXT_MAX     8000 /* bytes that the requester types into one form */
#define EDITOR_INBOX_MESSAGE_MAX  4000 /* bytes of one later message */
#define EDITOR_INBOX_MESSAGES_MAX 50
#define EDITOR_INBOX_ANSWERS_MAX  3     /* that a requester may send in a row */
#define EDITOR_INBOX_NOTICE_COPY  2     /* the privacy notice that mentions the member's own copy */
#define EDITOR_INBOX_NOTICE_GRANT 3     /* the one that also keeps a request during access */
#define EDITOR_INBOX_COPY_MAX     32000 /* bytes of a request's copy of the terms */
#define EDITOR_INBOX_CODE_BYTES   11    /* ten base32 characters and a NUL */
/* Applications and complaints are each counted separately from the other requests. */
#define EDITOR_INBOX_WAITING_MAX  1000 /* requests that no steward has replied to */
#define EDITOR_INBOX_HOSTED_MAX   500  /* the same, for a hosted member */
#define EDITOR_INBOX_REQUESTS_MAX 5000

#define EDITOR_INBOX_COMPLAINTS_PATH "council/complaints" /* of the officers' pages */

enum editor_inbox_kind {
	EDITOR_INBOX_ACCESS,
	EDITOR_INBOX_PROBLEM,
	EDITOR_INBOX_APPLICATION, /* from here on, only officers read them */
	EDITOR_INBOX_COMPLAINT,   /* a problem report whose listing and title are MEMBER/ID */
};

enum editor_inbox_state {
	EDITOR_INBOX_NEW,      /* waits for a steward */
	EDITOR_INBOX_ASKED,    /* a steward's message; without text: no reply is needed */
	EDITOR_INBOX_ANSWERED, /* the requester's message, which waits for a steward */
	EDITOR_INBOX_GRANTED,  /* only access requests */
	EDITOR_INBOX_REFUSED,  /* access requests and applications */
	EDITOR_INBOX_CLOSED,   /* only problem reports */
	EDITOR_INBOX_ENDED,    /* takes the place of a refusal after a grant */
};

/* One change of state.  The requester wrote it if state is EDITOR_INBOX_ANSWERED. */
struct editor_inbox_message {
	enum editor_inbox_state state; /* after the change */
	int64_t time_s;
	const char *user; /* the steward's account, which the requester does not see; or "" */
	const char *text; /* may be ""; lines end with LF */
};

/* The additional fields of an application; application.h interprets them. */
struct editor_inbox_application {
	const char *other_title; /* the name in a second language; "": none */
	const char *sector;
	bool needs_host;
	const char *short_name;    /* a valid member name, which the applicant would like */
	const char *join;          /* the join request in text form; "": none */
	const char *hosted;        /* the member name for which hosting was offered; "": none */
	const char *confirmed_key; /* in hexadecimal; "": no fingerprint was confirmed */
	const char *confirmed_by;  /* the officer */
	int64_t confirmed_s;
	bool is_notified; /* of its admission */
};

/* What the sender of an access request chose and accepted; terms.h interprets it. */
struct editor_inbox_terms {
	uint64_t entry;       /* counted from 1; 0: no terms were accepted */
	const char *digest;   /* of the terms in that entry */
	const char *copy;     /* of those terms, in JSON; "": none, as in every erased request */
	const char *category; /* of catalog_terms_purpose(), "other" or "" */
	const char *country;  /* an ISO 3166 code, or "" */
	unsigned broken;      /* of catalog_terms_check(), when the request was made */
};

/* All texts are UTF-8 and never NULL.  Only purpose, the messages and a join request can have line
 * breaks.  An application has no listing, title or period, and its country is an ISO 3166 code. */
struct editor_inbox_request {
	char id[EDITOR_INBOX_ID_BYTES]; /* not secret */
	enum editor_inbox_kind kind;
	enum editor_inbox_state state;
	int64_t created_s, changed_s;
	int64_t stored_us;           /* the last change of any field, in microseconds since 1970 */
	int64_t expires_s;           /* INT64_MAX until access ends */
	const char *listing, *title; /* the id without the member; the title at that time */
	const char *translation;     /* of the title, by a machine, if the requester saw one */
	const char *own_title;       /* in the member's own list; "" if that is title */
	bool is_erased;              /* the listing was erased after the request */
	const char *language;        /* of the form */
	const char *name, *email;    /* as typed; a problem report may have neither */
	const char *code;    /* confirms the address, so only emails to it may show it; "": none */
	bool is_confirmed;   /* the code has been typed */
	const char *purpose; /* or the description of the problem, or the applicant's message */
	const char *institution, *country, *period; /* as typed; "" in a problem report */
	const char *links; /* the hashes of the tokens of editor_inbox_add_token() */
	unsigned notice;   /* the version of the privacy notice in the form; 0: the first */
	/* The version that "Remove personal data" last signed, and when it cleaned this request;
	 * or 0.  The erasure that precedes this version leaves the request as it is. */
	int64_t cleaned_entry, cleaned_s;
	struct editor_inbox_terms terms;
	struct editor_inbox_application application;
	struct editor_inbox_message messages[EDITOR_INBOX_MESSAGES_MAX]; /* the oldest first */
	size_t message_count;                                            /* also the revision */
	struct catalog_value *record;                                    /* owns the texts */
};

/* The names in files: "access", "problem", "application"; "new", "asked" and so on. */
const char *editor_inbox_kind_name(enum editor_inbox_kind kind);
const char *editor_inbox_state_name(enum editor_inbox_state state);

/* The same for hooks, which know the end of access as "refused". */
const char *editor_inbox_hook_state_name(enum editor_inbox_state state);

/* The title for the member's staff, who know their own list. */
const char *editor_inbox_staff_title(const struct editor_inbox_request *request);

/* Whether requests of this kind are closed, instead of granted or refused. */
bool editor_inbox_is_report(enum editor_inbox_kind kind);

/* The last message that grants, refuses or closes; NULL if there is none.  An officer's question
 * reopens an application or a complaint, but no message undoes a steward's decision. */
const struct editor_inbox_message *
editor_inbox_decision(const struct editor_inbox_request *request);

/* The first message that grants access; NULL if there is none. */
const struct editor_inbox_message *editor_inbox_grant(const struct editor_inbox_request *request);

/* Whether access is granted and has not ended. */
bool editor_inbox_has_access(const struct editor_inbox_request *request);

/* The time of the deletion for display; 0 if it is not known yet. */
int64_t editor_inbox_deletion_s(const struct editor_inbox_request *request);

/* Whether no steward has written yet, so that the request counts against the limit below. */
bool editor_inbox_is_unanswered(const struct editor_inbox_request *request);

/* The limit on unanswered requests.  hosted is a tenant's member, or "". */
size_t editor_inbox_waiting_max(const char *hosted);

/* Check that a new request would fit.  An unchanged folder is not read again.  Also returns
 * -EMLINK if the inbox is full. */
int editor_inbox_check_room(const char *dir, const char *hosted, enum editor_inbox_kind kind);

/* Whether a message only records that no reply is needed.  The requester never sees it. */
bool editor_inbox_is_silent(const struct editor_inbox_message *message);

/* The number of messages that the requester has sent since the last reply. */
size_t editor_inbox_count_answers(const struct editor_inbox_request *request);

/* Whether a message could be added now.  Returns 0, or as editor_inbox_append(). */
int editor_inbox_check_message(const struct editor_inbox_request *request,
			       enum editor_inbox_state state, const char *text);

/* Copy the member of a complaint's listing, and return the id, which is "" if there is none. */
const char *editor_inbox_split_target(const char *target,
				      char ret_member[CATALOG_MEMBER_NAME_BYTES_MAX + 1]);

/* Read a request.  id may be any text.  Close *ret_request after a success. */
int editor_inbox_get(const char *dir, const char *id, struct editor_inbox_request *ret_request);
void editor_inbox_close(struct editor_inbox_request *request); /* {0} is allowed */

/* Call each for every request, in no particular order.  The request is borrowed; a result other
 * than 0 stops the walk and is returned.  Damaged files are skipped.  No lock is held. */
typedef int (*editor_inbox_visit)(void *arg, const struct editor_inbox_request *request);
int editor_inbox_each(const char *dir, editor_inbox_visit each, void *arg);

/* The same under the lock, so that every later change has a later stored_us. */
int editor_inbox_each_locked(const char *dir, editor_inbox_visit each, void *arg);

/* As editor_inbox_each(), with the expired requests, of which only kind, listing and day may
 * remain. */
int editor_inbox_each_ever(const char *dir, editor_inbox_visit each, void *arg);

/* Add a message, with the current time, and take its state.  revision is the message_count that the
 * author saw.  Line ends are normalised.  A steward can change a decision.  ret_request may be
 * NULL; otherwise it gets the changed request, to be closed.  Also returns
 *   -ESTALE    if the request has changed since
 *   -EINVAL    if the state does not fit the request, or a question or answer has no text
 *   -E2BIG     if the text exceeds EDITOR_INBOX_MESSAGE_MAX
 *   -EBUSY     if the requester must wait for a reply
 *   -EMLINK    if the conversation is full; the last messages are reserved for a decision and
 *              for the end of access */
int editor_inbox_append(const char *dir, const char *id, size_t revision,
			const struct editor_inbox_message *message,
			struct editor_inbox_request *ret_request);

/* Change a request under the lock.  change may point its texts to memory that outlives this call; a
 * result other than 0 cancels the change and is returned.  ret_request is as above. */
typedef int (*editor_inbox_change)(void *arg, struct editor_inbox_request *request);
int editor_inbox_update(const char *dir, const char *id, editor_inbox_change change, void *arg,
			struct editor_inbox_request *ret_request);

/* Confirm the requester's address with the code as it was typed, in any case and with any spaces or
 * punctuation.  Also returns -EKEYREJECTED for a wrong code. */
int editor_inbox_confirm(const char *dir, const char *id, const char *typed);

/* In the requests that are older than their listing's erasure, replace the title with the listing's
 * id, and delete its other titles and the copy of the terms.  A request that was cleaned after it
 * stays as it is. */
struct node_erasures;
int editor_inbox_erase(const char *dir, const struct node_erasures *set);

/* Load a file of an open inbox.  Returns -EBADMSG if it is damaged, and -ENOENT if it is no request
 * or has expired. */
int editor_inbox_check_file(int folder, const char *name);

/* Delete a request. */
int editor_inbox_remove(const char *dir, const char *id);

/* Store a new request from the kind and the texts of fields.  Only a hash of token, the secret of
 * the status link, is stored.  Close *ret_request after a success.  Also returns -EEXIST if the
 * token has a request, -E2BIG above EDITOR_INBOX_TEXT_MAX, -EMLINK if the inbox is full. */
int editor_inbox_create(const char *dir, const char *token,
			const struct editor_inbox_request *fields,
			struct editor_inbox_request *ret_request);

/* Make another secret for a request's status link.  One for each message is kept.  An unconfirmed
 * request from an earlier release also gets its code. */
#define EDITOR_INBOX_TOKEN_BYTES (EDITOR_INBOX_ID_BYTES + 40)
int editor_inbox_add_token(const char *dir, const char *id,
			   char ret_token[EDITOR_INBOX_TOKEN_BYTES]);

/* As editor_inbox_get(), for the secret of a status link. */
int editor_inbox_find(const char *dir, const char *token, struct editor_inbox_request *ret_request);

/* Delete the requests that have expired at now_s, and damaged files of that age.  Each deletion is
 * logged unless log is NULL.  An access request leaves its listing and day in ID.count. */
int editor_inbox_expire(const char *dir, int64_t now_s, struct node_log *log);

#endif
