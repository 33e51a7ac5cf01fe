#include "tools/editor/mail/smtp.h"

#include <ctype.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include <curl/curl.h>
#include <sodium.h>

#include "catalog/base/count.h"
#include "node/home/secretfile.h"
#include "node/http/date.h"

#define PASSWORD_BYTES_MAX 1024
#define CONNECT_TIMEOUT_S  30L
#define TIMEOUT_S          300L
#define SECRET_BYTES_MIN   32  /* in the link of an invitation or a request */
#define WORD_BYTES         39  /* in an encoded word (RFC 2047), for lines of 76 characters */
#define LINE_BYTES         57  /* in a line of base64 */
#define PLAIN_BYTES_MAX    900 /* in a line that is not encoded; RFC 5322 allows 998 */

/* libcurl prefers GSSAPI and NTLM, and tries no other mechanism if they fail.  A login always uses
 * TLS, so the second group is only for servers that offer none of the first. */
#define PLAIN_LOGINS "AUTH=PLAIN;AUTH=LOGIN"
#define OTHER_LOGINS "AUTH=CRAM-MD5;AUTH=DIGEST-MD5;AUTH=NTLM"

/* Whether a reply to RCPT blames the recipient's address; the first match decides.  Postfix, Exim
 * and Exchange also refuse the sender, the client and relaying at that step. */
static const struct {
	const char *pattern;
	bool is_address;
} verdicts[] = {
	{"*sender*", false},             /* Exim quotes the reply to its check of the sender */
	{"5?? 5.1.[12346] *", true},     /* RFC 3463 */
	{"5?? 5.1.10 *", true},          /* Exchange: not found; RFC 7505: no mail server */
	{"5?? 5.2.1 *", true},           /* a disabled mailbox */
	{"550 5.4.1 recipient *", true}, /* Exchange Online: not in the directory */
	{"5?? 5.[0-9].*", false},
	/* Exim sends no enhanced status codes. */
	{"*relay*", false},
	{"*auth*", false},
	{"*host*", false},
	{"55[013] *unrouteable*", true},
	{"55[013] *unknown*", true},
	{"55[013] *no such*", true},
	/* Neither do NetEase, Tencent, 263 and Coremail. */
	{"55[013] *user not found*", true},
	{"55[013] *mailbox not found*", true},
	{"55[013] *user not exist*", true},
	{"55[013] *user not known*", true},
	{"55[013] *invalid user*", true},
};

/* Replies to any command which say that the sender has reached a limit.  "Quota" alone could be
 * the recipient's full mailbox. */
static const char *const limits[] = {
	"5?? 5.4.5 *",                 /* Gmail */
	"*daily*relay*limit*",         /* the relay of Google Workspace */
	"5?? 5.1.90 *",                /* Exchange Online */
	"5?? 5.2.255 *",               /* likewise */
	"5?? 5.7.23[23] *",            /* likewise */
	"*submission*quota*exceeded*", /* likewise */
	"*daily message quota*",       /* Amazon SES */
	"*sending quota exceeded*",
	"*sender frequency limited*", /* Tencent */
	"55? RP:TRC*",                /* NetEase: recipients in a day */
	"55? MI:STC*",                /* NetEase: connections in a day */
};

struct dialogue {
	const char *from, *to;
	char command[5]; /* the last one before QUIT */
	bool has_login, is_addressed, has_quit;
	char reply[EDITOR_SMTP_REPLY_BYTES]; /* a refusal of that command; lines end in a space */
};

static bool equals(const char *word, size_t len, const char *text, size_t text_len)
{
	return len == text_len && strncasecmp(word, text, len) == 0;
}

/* Append a line of a refusal.  Servers can quote the recipient, its local part or its aliases, and
 * content filters a link. */
static void quote(struct dialogue *dialogue, const char *line, size_t len)
{
	char *reply = dialogue->reply;

	for (size_t i = 0, n = 0; i < len; i += n, n = 0) {
		size_t used = strlen(reply), room = sizeof dialogue->reply - used;
		const char *word = line + i;

		while (i + n < len && (isalnum((unsigned char)word[n]) ||
				       (word[n] != '\0' && strchr("@.-_+'=&", word[n]) != NULL)))
			n++;
		while (n > 0 && word[n - 1] == '.')
			n--;
		if (n == 0) {
			snprintf(reply + used, room, "%c",
				 *word >= ' ' && *word <= '~' ? *word : '?');
			n = 1;
		} else if (memchr(word, '@', n) != NULL
				   ? !equals(word, n, dialogue->from, strlen(dialogue->from))
				   : equals(word, n, dialogue->to, strcspn(dialogue->to, "@"))) {
			snprintf(reply + used, room, "[address]");
		} else if (n >= SECRET_BYTES_MIN && memchr(word, '.', n) == NULL &&
			   memmem(word, n, "Exception", 9) == NULL) { /* Exchange's long names */
			snprintf(reply + used, room, "[...]");
		} else {
			snprintf(reply + used, room, "%.*s", (int)n, word);
		}
	}
	snprintf(reply + strlen(reply), sizeof dialogue->reply - strlen(reply), " ");
}

/* libcurl reports neither the text of a reply nor the command that was refused. */
static int trace(CURL *curl, curl_infotype type, char *data, size_t len, void *arg)
{
	struct dialogue *dialogue = arg;

	(void)curl;
	while (len > 0 && (data[len - 1] == '\n' || data[len - 1] == '\r'))
		len--;
	dialogue->has_quit |= type == CURLINFO_HEADER_OUT && equals(data, len, "QUIT", 4);
	if (type == CURLINFO_HEADER_OUT && len >= 4 && !dialogue->has_quit) {
		memcpy(dialogue->command, data, 4);
		dialogue->has_login |= strcmp(dialogue->command, "AUTH") == 0;
		dialogue->is_addressed |= len > 4 && memcmp(data, "RCPT ", 5) == 0;
		dialogue->reply[0] = '\0';
	} else if (type == CURLINFO_HEADER_IN && len >= 3 && !dialogue->has_quit &&
		   (data[0] == '4' || data[0] == '5')) {
		if (dialogue->reply[0] == '\0') /* the code, which every line repeats */
			quote(dialogue, data, 3);
		if (len > 4)
			quote(dialogue, data + 4, len - 4);
	}
	return 0;
}

static int progress(void *is_stopped, curl_off_t a, curl_off_t b, curl_off_t c, curl_off_t d)
{
	(void)a, (void)b, (void)c, (void)d;
	return atomic_load((atomic_bool *)is_stopped);
}

static bool needs_tls(const struct editor_mail_settings *settings)
{
	struct node_socket_address address;
	char place[NODE_CONFIG_PLACE_BYTES];

	node_config_print_place(&settings->place, place);
	return settings->user[0] != '\0' || settings->ca_file[0] != '\0' ||
	       node_config_address(place, &address, NULL) != 0 ||
	       !node_config_is_loopback(&address);
}

/* Options fail only for lack of memory, which the transfer then reports. */
static int set_server(CURL *curl, const struct editor_mail_settings *settings,
		      struct node_error *error)
{
	char password[PASSWORD_BYTES_MAX + 1] = "",
					   url[sizeof settings->server + sizeof settings->from];
	size_t len = 0;
	int r;

	/* The path is the name in EHLO.  Servers refuse the default, a host name without a domain.
	 */
	snprintf(url, sizeof url, "%s/%s", settings->server, strchr(settings->from, '@') + 1);
	(void)curl_easy_setopt(curl, CURLOPT_URL, url);
	(void)curl_easy_setopt(curl, CURLOPT_PROXY, "");
	(void)curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
	(void)curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, CONNECT_TIMEOUT_S);
	(void)curl_easy_setopt(curl, CURLOPT_TIMEOUT, TIMEOUT_S);
	(void)curl_easy_setopt(curl, CURLOPT_MAIL_FROM, settings->from);
	(void)curl_easy_setopt(curl, CURLOPT_SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2);
	if (needs_tls(settings))
		(void)curl_easy_setopt(curl, CURLOPT_USE_SSL, (long)CURLUSESSL_ALL);
	if (settings->ca_file[0] != '\0')
		(void)curl_easy_setopt(curl, CURLOPT_CAINFO, settings->ca_file);
	if (settings->user[0] == '\0')
		return 0;
	r = node_secretfile_read(settings->password_file, NODE_SECRETFILE_TO_USE, password,
				 PASSWORD_BYTES_MAX, &len, error);
	if (r == 0 && len == PASSWORD_BYTES_MAX)
		r = node_error_set(error, -E2BIG, "mail-password-file must be under 1 KiB");
	password[strcspn(password, "\r\n")] = '\0';
	(void)curl_easy_setopt(curl, CURLOPT_USERNAME, settings->user);
	(void)curl_easy_setopt(curl, CURLOPT_PASSWORD, password);
	sodium_memzero(password, sizeof password);
	return r;
}

static bool blames_address(const struct dialogue *dialogue)
{
	for (size_t i = 0; strcmp(dialogue->command, "RCPT") == 0 && i < COUNT(verdicts); i++)
		if (fnmatch(verdicts[i].pattern, dialogue->reply, FNM_CASEFOLD) == 0)
			return verdicts[i].is_address;
	return false;
}

static int explain(CURLcode code, const struct dialogue *dialogue,
		   struct editor_smtp_failure *failure)
{
	const char *reply = failure->reply,
		   *verb = dialogue->reply[0] == '5' ? "refused" : "deferred";
	int r = dialogue->is_addressed ? -EAGAIN : -ENOTCONN, len = (int)strlen(dialogue->reply);

	snprintf(failure->reply, sizeof failure->reply, "%.*s", len > 0 ? len - 1 : 0,
		 dialogue->reply);
	for (size_t i = 0; i < COUNT(limits); i++)
		if (fnmatch(limits[i], dialogue->reply, FNM_CASEFOLD) == 0)
			return node_error_set(&failure->error, -EDQUOT,
					      "the mail server %s a message (SMTP %s) because of "
					      "its sending limit; lower mail-rate",
					      verb, reply);
	if (code == CURLE_LOGIN_DENIED && !dialogue->has_login)
		return node_error_set(
			&failure->error, r,
			"the mail server offers no login with a password; use a relay");
	if (code == CURLE_LOGIN_DENIED || strncmp(reply, "530", 3) == 0)
		return node_error_set(&failure->error, -ENOTCONN,
				      "the login to the mail server failed (SMTP %s); check "
				      "mail-user and mail-password-file",
				      len > 0 ? reply : "gave no reason");
	if (code == CURLE_PEER_FAILED_VERIFICATION)
		return node_error_set(
			&failure->error, r,
			"the mail server's certificate is not trusted; check its name and "
			"expiry, and set mail-ca-file for a private authority");
	if (len == 0)
		return node_error_set(&failure->error, r, "%s; check mail-server and mail-ca-file",
				      curl_easy_strerror(code));
	if (blames_address(dialogue))
		return node_error_set(&failure->error, -EPERM,
				      "the mail server refused the recipient (SMTP %s)", reply);
	if (dialogue->is_addressed)
		return node_error_set(&failure->error, r, "the mail server %s a message (SMTP %s)",
				      verb, reply);
	return node_error_set(
		&failure->error, r,
		"the mail server %s the %s (SMTP %s); check mail-server and mail-from", verb,
		strcmp(dialogue->command, "MAIL") == 0 ? "sender" : "connection", reply);
}

/* Whether text is ASCII in short lines, and cannot be mistaken for an encoded word. */
static bool is_plain(const char *text)
{
	for (size_t len = 0; *text != '\0'; text++) {
		len = *text == '\n' ? 0 : len + 1;
		if ((unsigned char)*text >= 0x7f || len > PLAIN_BYTES_MAX ||
		    strncmp(text, "=?", 2) == 0)
			return false;
	}
	return true;
}

/* Append text in base64.  An encoded word must not split a character. */
static int encode(struct catalog_buffer *out, const char *text, bool is_header)
{
	int r = 0;

	while (r == 0 && *text != '\0') {
		size_t len = strnlen(text, is_header ? WORD_BYTES : LINE_BYTES);
		char line[2 * LINE_BYTES];

		while (is_header && len > 1 && (text[len] & 0xc0) == 0x80)
			len--;
		sodium_bin2base64(line, sizeof line, (const uint8_t *)text, len,
				  sodium_base64_VARIANT_ORIGINAL);
		r = catalog_buffer_print(out, is_header ? " =?UTF-8?B?%s?=\r\n" : "%s\r\n", line);
		text += len;
	}
	return r;
}

static int format_from(const char *from, const char *name, struct catalog_buffer *text)
{
	int r;

	if (name == NULL || name[0] == '\0')
		return catalog_buffer_print(text, "From: %s\r\n", from);
	if (is_plain(name) && strpbrk(name, "\"\\\r\n") == NULL)
		return catalog_buffer_print(text, "From: \"%s\" <%s>\r\n", name, from);
	r = catalog_buffer_print(text, "From:");
	if (r == 0)
		r = encode(text, name, true);
	return r != 0 ? r : catalog_buffer_print(text, " <%s>\r\n", from);
}

static int format(const char *from, const struct editor_smtp_message *message,
		  struct catalog_buffer *text)
{
	char date[NODE_HTTP_DATE_BYTES], id[21];
	int r;

	node_http_date_write(message->time_s, date);
	snprintf(id, sizeof id, "%010u%010u", randombytes_random(), randombytes_random());
	r = format_from(from, message->sender, text);
	if (r == 0 && message->reply_to != NULL)
		r = catalog_buffer_print(text, "Reply-To: %s\r\n", message->reply_to);
	if (r == 0 && message->unsubscribe != NULL && is_plain(message->unsubscribe))
		r = catalog_buffer_print(text, "List-Unsubscribe: <%s>\r\n", message->unsubscribe);
	if (r != 0)
		return r;
	r = catalog_buffer_print(text,
				 "Date: %.25s +0000\r\nTo: %s\r\nMessage-ID: <%.20s.fedcat%s>\r\n"
				 "Auto-Submitted: auto-generated\r\nMIME-Version: 1.0\r\n"
				 "Content-Type: text/plain; charset=UTF-8\r\n"
				 "Content-Transfer-Encoding: %s\r\nSubject:",
				 date, message->to, message->id != NULL ? message->id : id,
				 strchr(from, '@'), is_plain(message->body) ? "7bit" : "base64");
	if (r == 0)
		r = is_plain(message->subject)
			    ? catalog_buffer_print(text, " %s\r\n", message->subject)
			    : encode(text, message->subject, true);
	if (r == 0)
		r = catalog_buffer_append(text, "\r\n", 2);
	if (r != 0)
		return r;
	return is_plain(message->body) ? catalog_buffer_print(text, "%s", message->body)
				       : encode(text, message->body, false);
}

static CURLcode transfer(CURL *curl, struct dialogue *dialogue)
{
	CURLcode code;

	(void)curl_easy_setopt(curl, CURLOPT_DEBUGFUNCTION, trace);
	(void)curl_easy_setopt(curl, CURLOPT_DEBUGDATA, dialogue);
	(void)curl_easy_setopt(curl, CURLOPT_VERBOSE, 1L);
	/* Otherwise the cleanup sends QUIT, and its wait cannot be interrupted. */
	(void)curl_easy_setopt(curl, CURLOPT_FORBID_REUSE, 1L);
	(void)curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, PLAIN_LOGINS);
	code = curl_easy_perform(curl);
	if (code != CURLE_LOGIN_DENIED || dialogue->has_login)
		return code;
	dialogue->has_quit = false;
	(void)curl_easy_setopt(curl, CURLOPT_LOGIN_OPTIONS, OTHER_LOGINS);
	return curl_easy_perform(curl);
}

int editor_smtp_send(const struct editor_mail_settings *settings,
		     const struct editor_smtp_message *message, atomic_bool *is_stopped,
		     struct editor_smtp_failure *ret_failure)
{
	struct dialogue dialogue = {.from = settings->from, .to = message->to};
	struct curl_slist *recipients = curl_slist_append(NULL, message->to);
	struct catalog_buffer text = {0};
	CURL *curl = curl_easy_init();
	FILE *stream = format(settings->from, message, &text) == 0
			       ? fmemopen(text.bytes, text.len, "r")
			       : NULL;
	int r = node_error_set(&ret_failure->error, -ENOTCONN, "out of memory");

	ret_failure->reply[0] = '\0';
	if (curl != NULL && recipients != NULL && stream != NULL &&
	    set_server(curl, settings, &ret_failure->error) == 0) {
		CURLcode code;

		(void)curl_easy_setopt(curl, CURLOPT_MAIL_RCPT, recipients);
		(void)curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
		(void)curl_easy_setopt(curl, CURLOPT_READDATA, stream);
		(void)curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, progress);
		(void)curl_easy_setopt(curl, CURLOPT_XFERINFODATA, is_stopped);
		(void)curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
		code = transfer(curl, &dialogue);
		r = code == CURLE_OK ? 0 : explain(code, &dialogue, ret_failure);
	}
	curl_easy_cleanup(curl);
	curl_slist_free_all(recipients);
	if (stream != NULL)
		(void)fclose(stream); /* only read */
	catalog_buffer_close(&text);
	return r;
}
