#include "tools/editor/mail/sender.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/clock.h"
#include "node/home/age.h"
#include "node/home/mail.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/store.h"
#include "tools/editor/inbox/offer.h"
#include "tools/editor/mail/compose.h"
#include "tools/editor/mail/concerns.h"
#include "tools/editor/mail/ended_tokens.h"
#include "tools/editor/mail/notify.h"
#include "tools/editor/mail/smtp.h"

#define FILE_BYTES_MAX 16384
#define KEEP_S         ((int64_t)3 * 24 * 3600)
#define DELAY_MS_MIN   2000
#define DELAY_MS_MAX   900000
#define SOURCES_MS     30000
#define CHECK_MS       300000
#define BULK_PAUSE_MS  30000 /* after a failure, which may be the server's own rate limit */
#define TICK_MS        1000
#define FAILURE_KEEP_S ((int64_t)90 * 24 * 3600)
#define PRUNE_MS       3600000
#define SENDER_BYTES   ((size_t)2 * CATALOG_CHARTER_TITLE_BYTES_MAX + sizeof " via ")

struct pass {
	struct editor_sender *sender;
	int fd, mail_fd; /* of this queue, and of NODE_MAIL_DIR */
	int64_t now_s;   /* of node_age_now() */
	bool is_bulk, is_down, has_sent, has_kept;
	unsigned tried_count;
	struct editor_smtp_failure failure;     /* the last one */
	struct node_error error, failing, lost; /* for the files of these names */
};

static bool is_invitation(const struct catalog_value *message)
{
	const char *kind = catalog_value_get_text(message, "kind");

	return strcmp(kind, "invitation") == 0 || strcmp(kind, "joining") == 0 ||
	       strcmp(kind, "moving") == 0 || strcmp(kind, "officer_invitation") == 0;
}

/* Whether the message's request is deleted, or its invitation no longer works.  The caller closes
 * *ret_request, which stays empty if there is none. */
static bool is_obsolete(const struct pass *pass, const struct catalog_value *message,
			struct editor_inbox_request *ret_request)
{
	const char *id = catalog_value_get_text(message, "request");
	const char *hosted = catalog_value_get_text(message, "hosted");
	char token[EDITOR_STORE_TOKEN_BYTES]; /* without any query */
	const char *slash = strrchr(catalog_value_get_text(message, "link"), '/');
	struct editor *editor = pass->sender->host;
	struct editor_account account;
	/* A reminder without a link goes to a member that has no editor here. */
	int r = hosted[0] != '\0' && (id[0] != '\0' || slash != NULL)
			? editor_tenants_find(pass->sender->tenants, hosted, &editor)
			: 0;

	if (r == 0 && id[0] != '\0' &&
	    strcmp(catalog_value_get_text(message, "kind"), "withdrawn") != 0)
		r = editor_inbox_get(editor->dir, id, ret_request);
	snprintf(token, sizeof token, "%s", slash != NULL ? slash + 1 : "");
	if (r == 0 && slash != NULL && is_invitation(message)) {
		editor_store_await_change(editor->dir); /* the message can precede its account */
		r = editor_store_find_invitation(editor->dir, token, pass->now_s, &account);
	}
	return r == -ENOENT;
}

static struct editor_message recipient_of(const struct catalog_value *message)
{
	return (struct editor_message){.to = catalog_value_get_text(message, "to"),
				       .hosted = catalog_value_get_text(message, "hosted"),
				       .request = catalog_value_get_text(message, "request")};
}

/* Returns room, or NULL unless the member is known to have an address that fits into a header. */
static const char *find_contact(struct editor *host, const char *member,
				char room[EDITOR_STORE_EMAIL_BYTES])
{
	struct catalog_value *request = tools_call_request("member"), *answer;
	const char *contact;

	catalog_map_text(&request, "member", member);
	answer = editor_notify_ask(host, request);
	contact = catalog_value_get_text(catalog_value_get(answer, "details"), "contact");
	snprintf(room, EDITOR_STORE_EMAIL_BYTES, "%s",
		 editor_outbox_is_address(contact) ? contact : "");
	catalog_value_free(answer);
	return room[0] != '\0' ? room : NULL;
}

/* The kind identifies the requester's mail, because a steward may have the same address. */
static struct editor_compose_request describe(const struct catalog_value *message,
					      const struct editor_inbox_request *request)
{
	const char *kind = catalog_value_get_text(message, "kind");
	bool is_for_requester = strcmp(kind, "receipt") == 0 || strcmp(kind, "reply") == 0;
	bool is_translated =
		is_for_requester && request->record != NULL && request->translation[0] != '\0';

	if (request->record == NULL || request->kind >= EDITOR_INBOX_APPLICATION)
		return (struct editor_compose_request){0};
	return (struct editor_compose_request){.title = is_translated ? request->translation
							: is_for_requester
								? request->title
								: editor_inbox_staff_title(request),
					       .is_translated = is_translated,
					       .is_for_requester = is_for_requester,
					       .code = is_for_requester ? request->code : NULL};
}

/* "COMPANY via HOST", or the one title that is known.  Returns room. */
static const char *name_sender(const struct catalog_charter *charter, const char *own,
			       const char *hosted, char room[SENDER_BYTES])
{
	const struct catalog_member *host = catalog_charter_member_named(charter, own);
	const struct catalog_member *company = catalog_charter_member_named(charter, hosted);

	snprintf(room, SENDER_BYTES, "%s%s%s", company != NULL ? company->title : "",
		 company != NULL && host != NULL ? " via " : "", host != NULL ? host->title : "");
	return room;
}

static int deliver(struct pass *pass, const struct catalog_value *message,
		   const struct editor_inbox_request *request, const char *name, int64_t queued_s)
{
	struct editor_smtp_message letter = {
		.to = catalog_value_get_text(message, "to"), .id = name, .time_s = queued_s};
	struct editor *host = pass->sender->host;
	const struct editor_message recipient = recipient_of(message);
	char own[EDITOR_MEMBER_BYTES] = "", account_url[2 * NODE_CONFIG_URL_BYTES];
	struct catalog_buffer text = {0};
	struct editor_compose_request about = describe(message, request);
	char sender[SENDER_BYTES], contact[EDITOR_STORE_EMAIL_BYTES];
	struct editor_charter *charter;
	int r;

	if (host->settings.mail.server[0] == '\0')
		return node_error_set(&pass->failure.error, -ENOTCONN, "mail-server is not set");
	(void)editor_member(host, own, NULL); /* or the sender has no name */
	charter = editor_take_charter(host);
	letter.sender = name_sender(charter->charter, own,
				    about.is_for_requester ? recipient.hosted : "", sender);
	if (about.is_for_requester)
		about.reply_to = find_contact(
			host, recipient.hosted[0] != '\0' ? recipient.hosted : own, contact);
	letter.reply_to = about.reply_to;
	snprintf(account_url, sizeof account_url, "%s%s%s/account", host->url,
		 recipient.hosted[0] != '\0' ? "/" EDITOR_HOSTED_DIR "/" : "", recipient.hosted);
	letter.unsubscribe = catalog_value_get(message, "figures") != NULL ? account_url : NULL;
	r = editor_compose_message(host, message, &about, &text, &letter.body);
	letter.subject = (const char *)text.bytes;
	if (r == 0)
		r = editor_smtp_send(&host->settings.mail, &letter, &pass->sender->is_stopped,
				     &pass->failure);
	else
		pass->failure = (struct editor_smtp_failure){.error = {.text = "out of memory"}};
	catalog_buffer_close(&text);
	editor_return_charter(host, charter);
	editor_backoff_record(&pass->sender->backoff, r,
			      editor_outbox_add_failure(host->dir, &recipient, NULL),
			      node_clock_ms());
	if (r == 0)
		editor_concerns_record(host, message);
	pass->is_down = r == -ENOTCONN || r == -EDQUOT;
	pass->has_sent |= r == 0;
	pass->tried_count++;
	return r;
}

/* Record the result for the pages of those who wait for the message.  path is NULL after a
 * delivery.  If the record cannot be written, only the log has the failure. */
static void record(const struct pass *pass, const struct catalog_value *message, const char *path)
{
	char dir[NODE_DATADIR_PATH_BYTES], name[CATALOG_HASH_HEX_BYTES];
	const struct editor_message recipient = recipient_of(message);
	struct catalog_value *failure = catalog_map_new();
	struct catalog_buffer old = {0}, now = {0};
	int fd = node_datadir_path(pass->sender->host->dir, NODE_MAIL_DIR, dir, NULL);

	if (fd == 0)
		fd = editor_directory_open(dir, EDITOR_OUTBOX_FAILED_DIR, path != NULL);
	editor_outbox_failure_name(&recipient, name);
	catalog_map_text(&failure, "file", path);
	catalog_map_text(&failure, "reply", pass->failure.reply);
	(void)editor_directory_read(fd, name, FILE_BYTES_MAX, &old);
	if (path == NULL)
		(void)unlinkat(fd, name, 0);
	else if (failure != NULL && catalog_json_write(failure, CATALOG_JSON_INDENTED, &now) == 0 &&
		 (now.len != old.len || memcmp(now.bytes, old.bytes, now.len) != 0))
		(void)editor_directory_replace(fd, name, catalog_buffer_span(&now));
	catalog_value_free(failure);
	catalog_buffer_close(&old);
	catalog_buffer_close(&now);
	if (fd >= 0)
		close(fd);
}

static void prune_records(const struct editor *host, const char *pattern)
{
	int64_t limit_s = node_age_now(host->dir, (int64_t)time(NULL)) - FAILURE_KEEP_S;
	glob_t found = {0};
	struct stat file;

	(void)tools_tree_find(host->dir, pattern, &found); /* or none */
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (stat(found.gl_pathv[i], &file) == 0 && file.st_mtime < limit_s)
			(void)unlink(found.gl_pathv[i]); /* or at the next attempt */
	globfree(&found);
}

void editor_sender_note(int mail_fd, const char *name, const struct node_error *error)
{
	if (error->text[0] != '\0') /* the log has it too */
		(void)editor_directory_replace(
			mail_fd, name,
			(struct catalog_span){(const uint8_t *)error->text, strlen(error->text)});
}

/* The log outlives a request, so it gets the id instead of the requester's address. */
static void finish(const struct pass *pass, const struct catalog_value *message, const char *name,
		   const char *problem)
{
	const char *id = catalog_value_get_text(message, "request");

	node_log_line(pass->sender->host->log, problem != NULL ? NODE_LOG_WARNING : NODE_LOG_INFO,
		      "mail \"%s\" %s %s was %s%s", catalog_value_get_text(message, "kind"),
		      id[0] != '\0' ? "about request" : "to",
		      id[0] != '\0' ? id : catalog_value_get_text(message, "to"),
		      problem != NULL ? "given up: " : "sent", problem != NULL ? problem : "");
	if (unlinkat(pass->fd, name, 0) == 0)
		(void)fsync(pass->fd); /* or a power cut repeats the message */
}

/* The age of the bulk queue says nothing, so an outage that delays it is reported as failing. */
static void keep(struct pass *pass, const char *path, int64_t age_s)
{
	pass->has_kept = true;
	pass->error = pass->failure.error;
	if (pass->failure.reply[0] == '5' ||
	    (pass->is_bulk && pass->is_down && age_s > DELAY_MS_MAX / 1000))
		pass->failing = pass->error;
	if (!pass->is_down)
		snprintf(pass->sender->kept, sizeof pass->sender->kept, "%s", path);
}

/* The time that a reset link has spent in the queue does not count. */
static void note_sent(const struct pass *pass, const struct catalog_value *message)
{
	struct editor *tenant;

	if (strcmp(catalog_value_get_text(message, "kind"), "reset") == 0 &&
	    editor_tenants_find(pass->sender->tenants, catalog_value_get_text(message, "hosted"),
				&tenant) == 0)
		(void)editor_recovery_note_sent(tenant, /* or its first hour applies */
						catalog_value_get_text(message, "link"));
}

static void process(struct pass *pass, const char *name)
{
	struct catalog_value *message = NULL;
	struct editor_inbox_request request = {0};
	struct stat file = {.st_mtime = pass->now_s};
	char path[sizeof pass->sender->kept];
	/* On a read-only disk, the message would be sent again and again. */
	int r = faccessat(pass->fd, ".", W_OK, 0) == 0 && fstatat(pass->fd, name, &file, 0) == 0
			? editor_directory_load(pass->fd, name, FILE_BYTES_MAX, &message)
			: -errno;

	if (r == 0 && !editor_outbox_is_address(catalog_value_get_text(message, "to")))
		r = -EBADMSG;
	snprintf(path, sizeof path, "%s%s", pass->is_bulk ? EDITOR_OUTBOX_BULK_DIR "/" : "", name);
	if (r != 0) {
		pass->failure.reply[0] = '\0';
		node_error_set(&pass->failure.error, r, "cannot use mail/%s: %s", path,
			       node_error_words(r));
	} else if (is_obsolete(pass, message, &request)) {
		r = -ESTALE;
	} else {
		r = pass->is_down ? -ENOTCONN
				  : deliver(pass, message, &request, name, file.st_mtime);
		if (r == 0 || !atomic_load(&pass->sender->is_stopped))
			record(pass, message, r == 0 ? NULL : path);
	}
	if (r == 0)
		note_sent(pass, message);
	if (r == -EPERM && is_invitation(message))
		node_error_set(&pass->lost, r, "the invitation to %s was given up: %s",
			       catalog_value_get_text(message, "to"), pass->failure.error.text);
	if (r == -ESTALE)
		finish(pass, message, name, "its link is no longer valid");
	else if (r == 0 || r == -EPERM || r == -EBADMSG ||
		 pass->now_s - file.st_mtime > (pass->is_bulk ? EDITOR_OFFER_INVITATION_S : KEEP_S))
		finish(pass, message, name, r == 0 ? NULL : pass->failure.error.text);
	else
		keep(pass, path, pass->now_s - file.st_mtime);
	editor_inbox_close(&request);
	catalog_value_free(message);
}

/* A delivery does not clear the failure of another message that is still queued. */
static void report(const struct pass *pass)
{
	if (pass->has_sent || pass->sender->host->settings.mail.server[0] == '\0')
		(void)unlinkat(pass->mail_fd, NODE_MAIL_DELAYED, 0); /* it may be missing */
	if (pass->has_sent && faccessat(pass->mail_fd, pass->sender->kept, F_OK, 0) != 0) {
		(void)unlinkat(pass->mail_fd, NODE_MAIL_FAILING, 0); /* they may be missing */
		(void)unlinkat(pass->mail_fd, NODE_MAIL_ERROR, 0);
	}
	editor_sender_note(pass->mail_fd, NODE_MAIL_FAILING, &pass->failing);
	editor_sender_note(pass->mail_fd, NODE_MAIL_LOST, &pass->lost);
	editor_sender_note(pass->mail_fd, NODE_MAIL_ERROR, &pass->error);
	if (pass->error.text[0] != '\0')
		node_log_line(pass->sender->host->log, NODE_LOG_WARNING, "mail will be retried: %s",
			      pass->error.text);
}

static void send_queue(struct editor_sender *sender, int fd)
{
	struct pass pass = {.sender = sender,
			    .fd = fd,
			    .mail_fd = fd,
			    .now_s = node_age_now(sender->host->dir, (int64_t)time(NULL))};
	bool is_retry = node_clock_ms() >= sender->retry_ms;
	struct dirent **entries = NULL;
	int count = scandirat(fd, ".", &entries, node_mail_is_message, alphasort);

	for (int i = 0; i < count; i++) {
		const char *name = entries[i]->d_name;

		if (!atomic_load(&sender->is_stopped) &&
		    (is_retry || strcmp(name, sender->tried) > 0)) {
			process(&pass, name);
			memcpy(sender->tried, name, strlen(name) + 1);
		}
		free(entries[i]);
	}
	free(entries);
	if (atomic_load(&sender->is_stopped))
		return;
	if (is_retry) {
		sender->delay_ms =
			pass.has_kept ? MIN(2 * sender->delay_ms + DELAY_MS_MIN, DELAY_MS_MAX) : 0;
		sender->retry_ms = node_clock_ms() + sender->delay_ms;
	}
	report(&pass);
}

static void send_bulk(struct editor_sender *sender, int mail_fd)
{
	uint64_t now_ms = node_clock_ms(), step_ms = 3600000 / sender->host->settings.mail.rate;
	struct pass pass = {
		.sender = sender,
		.fd = openat(mail_fd, EDITOR_OUTBOX_BULK_DIR, O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC),
		.now_s = node_age_now(sender->host->dir, (int64_t)time(NULL)),
		.mail_fd = mail_fd,
		.is_bulk = true};
	struct dirent **entries = NULL;
	int count = scandirat(pass.fd, ".", &entries, node_mail_is_message, alphasort);

	if (count > 0 && strcmp(entries[count - 1]->d_name, sender->bulk_tried) <= 0 &&
	    now_ms >= sender->bulk_retry_ms)
		sender->bulk_tried[0] = '\0';
	sender->bulk_ms = MAX(sender->bulk_ms + TICK_MS, now_ms) - TICK_MS;
	for (int i = 0; i < count; i++) {
		const char *name = entries[i]->d_name;

		if (!atomic_load(&sender->is_stopped) &&
		    MAX(sender->bulk_ms, sender->backoff.resume_ms) <= now_ms &&
		    strcmp(name, sender->bulk_tried) > 0) {
			pass.tried_count = 0;
			pass.has_kept = false;
			process(&pass, name);
			memcpy(sender->bulk_tried, name, strlen(name) + 1);
			sender->bulk_ms += pass.tried_count * step_ms;
			if (pass.has_kept && !pass.is_down && pass.failure.reply[0] == '5')
				sender->bulk_retry_ms = now_ms + DELAY_MS_MAX;
			else if (pass.has_kept && !pass.is_down)
				sender->bulk_ms += BULK_PAUSE_MS;
		}
		free(entries[i]);
	}
	free(entries);
	if (!atomic_load(&sender->is_stopped))
		report(&pass);
	if (pass.fd >= 0)
		close(pass.fd);
}

static void *run(void *arg)
{
	struct editor_sender *sender = arg;
	bool is_on = sender->host->settings.mail.server[0] != '\0';
	int fd;

	if (is_on && node_clock_ms() >= sender->sources_ms) {
		editor_notify_members(sender->host, sender->tenants, &sender->progress);
		editor_concerns_notify(sender->host, sender->tenants);
		editor_ended_tokens_notify(sender->host, sender->tenants);
		editor_notify_motions(sender->host, (int64_t)time(NULL));
		sender->sources_ms = node_clock_ms() + SOURCES_MS;
	}
	if (is_on && node_clock_ms() >= sender->check_ms) {
		sender->check(sender->host);
		sender->check_ms = node_clock_ms() + CHECK_MS;
	}
	if (node_clock_ms() >= sender->prune_ms) {
		prune_records(sender->host, "/" NODE_MAIL_DIR "/" EDITOR_OUTBOX_FAILED_DIR "/*");
		prune_records(sender->host, "/" EDITOR_CONCERNS_INFORMED_DIR "/*");
		sender->prune_ms = node_clock_ms() + PRUNE_MS;
	}
	fd = editor_directory_open(sender->host->dir, NODE_MAIL_DIR, is_on);
	if (fd >= 0) {
		if (!is_on)
			(void)unlinkat(fd, NODE_MAIL_FAILING, 0); /* it may be missing */
		send_queue(sender, fd);
		if (node_clock_ms() >= MAX(sender->bulk_ms, sender->backoff.resume_ms))
			send_bulk(sender, fd);
		close(fd);
	}
	return NULL;
}

/* Without a server, one pass after the start expires the messages that were left. */
void editor_sender_tick(struct editor_sender *sender)
{
	if (!sender->has_thread || (sender->host->settings.mail.server[0] != '\0' &&
				    pthread_tryjoin_np(sender->thread, NULL) == 0))
		sender->has_thread = pthread_create(&sender->thread, NULL, run, sender) == 0;
}

void editor_sender_close(struct editor_sender *sender)
{
	atomic_store(&sender->is_stopped, true);
	if (sender->has_thread)
		(void)pthread_join(sender->thread, NULL); /* cannot fail */
	catalog_value_free(sender->progress.pending);
}
