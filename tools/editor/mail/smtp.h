/* tools/editor/mail/smtp.h - submits one message to the mail server. */
#ifndef TOOLS_EDITOR_MAIL_SMTP_H
#define TOOLS_EDITOR_MAIL_SMTP_H

#include <stdatomic.h>

#include "tools/editor/http/settings.h"

#define EDITOR_SMTP_REPLY_BYTES 300

struct editor_smtp_message {
	const char *to;             /* a valid address */
	const char *subject, *body; /* UTF-8; the body's lines end in CRLF */
	const char *id;             /* 20 digits for the Message-ID; NULL: random */
	int64_t time_s;
	const char *sender;      /* the name in From; NULL or "": none */
	const char *reply_to;    /* a valid address; NULL: none */
	const char *unsubscribe; /* the URL in List-Unsubscribe; NULL: none */
};

struct editor_smtp_failure {
	struct node_error error;             /* includes the reply */
	char reply[EDITOR_SMTP_REPLY_BYTES]; /* the server's refusal; "": there was none */
};

/* Setting *is_stopped interrupts the transfer.  Returns 0, -EPERM if the server permanently refuses
 * the recipient's address, -EAGAIN for another failure that may affect only this message,
 * -EDQUOT if the sender has reached a limit, or -ENOTCONN for another failure that affects all. The
 * reply is one line of printable ASCII, in which every address except the sender's and any secret
 * of a link is replaced, so that it can be logged. */
int editor_smtp_send(const struct editor_mail_settings *settings,
		     const struct editor_smtp_message *message, atomic_bool *is_stopped,
		     struct editor_smtp_failure *ret_failure);

#endif
