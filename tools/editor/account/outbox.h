/* tools/editor/account/outbox.h - adds messages to the mail queue (node/home/mail.h), from which
 * tools/editor/mail/ sends them.
 *
 * Threads  any, and several processes.
 */
#ifndef TOOLS_EDITOR_ACCOUNT_OUTBOX_H
#define TOOLS_EDITOR_ACCOUNT_OUTBOX_H

#include "catalog/base/value.h"
#include "node/error.h"
#include "node/http/page/view.h"
#include "tools/editor/account/store.h"

/* The public forms and hosted members stop at half of this, so that they cannot fill the queue. */
#define EDITOR_OUTBOX_MESSAGES_MAX 2000

/* Bulk mail has a queue of its own, which is sent at the setting mail-rate.  Other messages, such
 * as a link that a person is waiting for, are sent first. */
#define EDITOR_OUTBOX_BULK_DIR "bulk" /* in NODE_MAIL_DIR */
#define EDITOR_OUTBOX_BULK_MAX 5000

/* Stored as a JSON object.  The text is in templates/mail.html, which selects it by kind. */
struct editor_message {
	const char *kind, *to, *language, *link;
	const char *base;  /* the host's URL that starts link; the sender puts in the current one */
	bool is_for_inbox; /* base is inbox-url */
	const char *hosted;  /* the hosted member; NULL or "": the node's own */
	const char *request; /* the id of a request in the inbox; NULL: none */
	const char *invitee; /* the title in the register; it implies is_bulk; NULL: none */
	bool is_bulk;        /* one event can cause hundreds of these messages */
	const char *named;   /* a member whose title the text gives; NULL: none */
	const char *reason;  /* for hiding a listing; NULL: none */
	const struct catalog_value *figures;    /* of the monthly email; NULL: none */
	const struct catalog_value *motion;     /* node/motion/description.h; NULL: none */
	const char *about;                      /* only this member's changes; NULL: all */
	const struct catalog_value *invitation; /* the texts of mail-register.html; NULL: none */
	const struct catalog_value *facts;      /* values for the text; NULL: none */
};

/* Whether text is one address that needs no quoting in a header or an SMTP command, and that fits
 * into an account. */
bool editor_outbox_is_address(const char *text);

/* Normalise an address for comparison: many providers ignore case, dots and a "+tag". */
void editor_outbox_mailbox(const char *address, char ret_mailbox[EDITOR_STORE_EMAIL_BYTES]);

/* Store a message durably.  dir is the directory of the host's editor.  Returns 0, -EINVAL for the
 * address, -EMLINK if the queue is full, or an error of the file system. */
int editor_outbox_add(const char *dir, const struct editor_message *message,
		      struct node_error *ret_error);

/* The number of messages in the bulk queue, or 0 if it cannot be read. */
size_t editor_outbox_count_bulk(const char *dir);

/* The last failure for each recipient is a JSON object with the server's "reply" and the message's
 * "file", relative to NODE_MAIL_DIR.  A delivery to the same recipient removes it. */
#define EDITOR_OUTBOX_FAILED_DIR "failed" /* in NODE_MAIL_DIR */

/* The name of that object's file.  It depends on the message's to, hosted and request. */
void editor_outbox_failure_name(const struct editor_message *message,
				char ret_name[CATALOG_HASH_HEX_BYTES]);

/* Whether the last such message has failed.  If so, "undelivered" is added to view, which may be
 * NULL, for mail-undelivered.html.  dir is the directory of the host's editor. */
bool editor_outbox_add_failure(const char *dir, const struct editor_message *message,
			       struct node_view *view);

#endif
