/* tools/editor/hosted/succession.c - gives a hosted member to a new person when all its users
 * have left.
 *
 * Replacing all accounts is also how a member could be stolen, so an officer cannot do it alone.
 * For example, an officer names Ada, and the existing accounts are warned.  Ada opens her link,
 * and one of two procedures follows:
 *
 *   With a vote                            With a notice (only the host has the key)
 *   1. Ada creates a key and an account.   1. Ada creates an account, the "heir".
 *   2. The council rotates to that key.    2. Seven days pass without an objection.
 *   3. The charter has the key.            3. The date is signed into the member's details.
 *   4. complete() replaces the accounts.   4. complete() replaces the accounts.
 *
 * Step 3 is the point of no return.  It is recorded in the charter or the member's log, which
 * peers give back after a restore, whereas the accounts and successor.json return to the state
 * of the backup.  The editor therefore keeps comparing the two.  If the file has the successor's
 * account, complete() runs again.  If the backup is older than that, repeat() closes the old
 * accounts, and the successor must be invited again.
 *
 * Invariants:
 * - The existing accounts work until step 3, and the successor's account only after it.
 * - open_file() completes a succession whose key is in the charter, and every request of a
 *   hosted member's user opens the file before the account is identified.
 * - The notice counts only running time (node/home/age.h), so a clock that jumps cannot shorten
 *   it.
 * - One mutex orders all uses of the files, so an objection either precedes the signing of the
 *   date or is refused.
 *
 * successor.json is {named: {email, link, expires}, ready: {key, account}, done, KEY: true...},
 * with an entry for every successor's key so far.  A restore keeps only the entries on which both
 * states agree.  The file therefore outlasts the succession: a restore revives no cancelled link,
 * but repeats a succession that the backup had not completed.  If the council has adopted a
 * successor's key that the file lacks, the accounts come from an even older backup.
 *
 * A succession without a vote has {notice: {wall, steady, epoch}, heir: account, signing: date} in
 * place of ready, and an entry for its date in place of the key's.  An objection deletes notice. */
#include "tools/editor/hosted/succession.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/count.h"
#include "catalog/base/date.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/ledger/council/remark.h"
#include "node/home/mail.h"
#include "tools/command/call.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/gate.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/account/record.h"
#include "tools/editor/account/recovery.h"
#include "tools/editor/account/restored.h"
#include "tools/editor/account/state.h"
#include "tools/editor/hosted/enrolment.h"
#include "tools/editor/http/response.h"
#include "tools/editor/signing/custody.h"
#include "tools/editor/signing/token.h"

#define CHECK_MS 60000 /* after a restore, a motion can arrive later than its amendment */
#define NOTICE_S ((int64_t)7 * 24 * 3600)

/* A damaged file is an error, because the accounts may be due to be closed. */
static struct editor_state_file successor_file =
	EDITOR_STATE_FILE(EDITOR_SUCCESSION_FILE, EDITOR_RECORD_BYTES_MAX, false);
static atomic_bool has_saved; /* since the last check of all members */

/* A member's file, from open_file() to close_file(), which hold the mutex. */
struct file {
	struct editor *host;
	const char *member;
	struct editor_succession *state;
	struct editor_state record;
	bool has_editor; /* the member has a directory here */
};

static int save(const struct file *file)
{
	int r = editor_state_save(&file->record, NULL);

	atomic_store(&has_saved, true);
	return r;
}

static int audit(const struct file *file, const char *action, const char *user)
{
	return editor_audit_write(file->state->dir,
				  &(struct editor_audit_event){.action = action,
							       .user = user,
							       .detail = file->state->email});
}

/* Queue a message whose link is a path in the member's editor.  Returns whether it was queued. */
static bool send_mail(const struct file *file, struct editor_message message,
		      char ret_link[EDITOR_SUCCESSION_LINK_BYTES])
{
	struct node_error error;

	snprintf(ret_link, EDITOR_SUCCESSION_LINK_BYTES, "%s/" EDITOR_HOSTED_DIR "/%s/%s",
		 file->host->url, file->member, message.link);
	message.link = ret_link;
	message.base = file->host->url;
	message.hosted = file->member;
	if (file->host->settings.mail.server[0] == '\0' || message.to[0] == '\0')
		return false;
	if (editor_outbox_add(file->host->dir, &message, &error) == 0)
		return true;
	node_log_line(file->host->log, NODE_LOG_WARNING, "mail \"%s\" about %s was not queued: %s",
		      message.kind, file->member, error.text);
	return false;
}

static void tell(const struct file *file, const char *kind, const struct editor_account *account)
{
	char link[EDITOR_SUCCESSION_LINK_BYTES];

	(void)send_mail(file, /* it logs a failure */
			(struct editor_message){.kind = kind,
						.to = account->email[0] != '\0'
							      ? account->email
							      : account->invited_email,
						.language = account->language,
						.link = ""},
			link);
}

static int warn_account(const struct editor_account *account, void *context)
{
	const struct file *file = context;

	tell(file,
	     catalog_value_get(file->record.map, "notice") != NULL ? "successor_notice"
								   : "successor_named",
	     account);
	return 0;
}

static int copy_account(struct editor_account *account, void *successor)
{
	*account = *(const struct editor_account *)successor;
	return 0;
}

/* Delete the queued messages that link into the member's editor, except the warning. */
static void drop_mail(const struct file *file, const char *pattern)
{
	char prefix[EDITOR_SUCCESSION_LINK_BYTES];
	glob_t found = {0};

	snprintf(prefix, sizeof prefix, "\"%s/" EDITOR_HOSTED_DIR "/%s/", file->host->url,
		 file->member);
	(void)tools_tree_find(file->host->dir, pattern, &found); /* or none */
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(file->host->dir) + 1;
		struct catalog_buffer text = {0};

		if (tools_tree_read(file->host->dir, name, &text) == 0 &&
		    catalog_buffer_append(&text, "", 1) == 0 &&
		    strstr((char *)text.bytes, prefix) != NULL &&
		    strstr((char *)text.bytes, "\"successor_named\"") == NULL)
			(void)tools_tree_unlink(file->host->dir,
						name); /* its link needs an account */
		catalog_buffer_close(&text);
	}
	globfree(&found);
}

/* Each step can be repeated, and nobody can sign in before the last.  Sessions, invitations and
 * email addresses are part of the accounts. */
static int complete(struct file *file, const char *text, int64_t signed_s)
{
	const char *dir = file->state->dir;
	struct editor_account account;
	struct node_error ignored;
	int r = tools_tree_remove(dir, EDITOR_STORE_DIR, &ignored);

	drop_mail(file, "/" NODE_MAIL_DIR "/*.json");
	drop_mail(file, "/" NODE_MAIL_DIR "/" EDITOR_OUTBOX_BULK_DIR "/*.json");
	if (r == 0)
		r = tools_tree_remove(dir, "account-changes.json", &ignored);
	if (r == 0)
		r = editor_enrolment_set_next_key(dir, NULL);
	if (r == 0) /* a restore may have brought it back */
		r = editor_enrolment_finish(dir);
	if (r == 0)
		r = editor_record_read((struct catalog_span){(const uint8_t *)text, strlen(text)},
				       &account);
	if (signed_s > 0) /* it must not count as older than the succession */
		account.created_s = signed_s + 1;
	account.recovered = node_age_begin(file->host->dir, (int64_t)time(NULL));
	if (r == 0)
		r = editor_store_change(dir, account.name, true, copy_account, &account);
	if (r == 0)
		r = audit(file, "replace-accounts", "");
	catalog_map_bool(&file->record.map, "done", true);
	if (r == 0 && (r = save(file)) == 0)
		tell(file, signed_s > 0 ? "successor_done" : "successor_admin", &account);
	file->state->step = EDITOR_SUCCESSION_DONE;
	return r;
}

static int interpret(struct file *file, const struct catalog_charter *charter)
{
	const struct catalog_value *named = catalog_value_get(file->record.map, "named"),
				   *ready = catalog_value_get(file->record.map, "ready");
	const struct catalog_member *member = catalog_charter_member_named(charter, file->member);
	bool is_done = catalog_value_get_bool(file->record.map, "done");
	struct editor_succession *state = file->state;
	struct catalog_hash key;

	state->was_named = true;
	if (named == NULL || member == NULL)
		return 0;
	snprintf(state->email, sizeof state->email, "%s", catalog_value_get_text(named, "email"));
	snprintf(state->link.hash, sizeof state->link.hash, "%s",
		 catalog_value_get_text(named, "link"));
	state->link.expires_s = catalog_value_get_int(named, "expires", 0);
	state->step = state->link.expires_s > time(NULL) ? EDITOR_SUCCESSION_NAMED
							 : EDITOR_SUCCESSION_EXPIRED;
	state->has_objection = catalog_value_get_bool(file->record.map, "objection");
	state->has_notice = state->step == EDITOR_SUCCESSION_NAMED && !is_done &&
			    strcmp(catalog_value_get_text(
					   catalog_value_get(file->record.map, "notice"), "epoch"),
				   editor_recovery_epoch()) == 0;
	state->notice_end_s =
		catalog_value_get_int(catalog_value_get(file->record.map, "notice"), "wall", 0) +
		NOTICE_S;
	state->has_heir = state->has_notice && catalog_value_get(file->record.map, "heir") != NULL;
	if (catalog_hash_from_hex(is_done && ready == NULL ? state->link.hash
							   : catalog_value_get_text(ready, "key"),
				  &key) != 0)
		return 0;
	memcpy(state->key.bytes, key.bytes, sizeof key.bytes);
	state->step = is_done ? EDITOR_SUCCESSION_DONE : EDITOR_SUCCESSION_READY;
	return state->step == EDITOR_SUCCESSION_READY &&
			       editor_enrolment_had_key(charter, member, &state->key)
		       ? complete(file, catalog_value_get_text(ready, "account"), 0)
		       : 0;
}

static int open_file(struct editor *host, const struct catalog_charter *charter, const char *member,
		     struct editor_succession *state, struct file *ret_file)
{
	int r;

	*state = (struct editor_succession){0};
	snprintf(state->dir, sizeof state->dir, "%s/" EDITOR_HOSTED_DIR "/%s", host->dir, member);
	*ret_file = (struct file){.host = host,
				  .member = member,
				  .state = state,
				  .has_editor = access(state->dir, F_OK) == 0};
	r = editor_state_open(state->dir, &successor_file, &ret_file->record, NULL);
	return r == 0 && tools_tree_check_absent(state->dir, NULL, successor_file.name, NULL) != 0
		       ? interpret(ret_file, charter)
		       : r;
}

static int close_file(struct file *file, int r, struct node_error *error)
{
	editor_state_close(&file->record);
	return r >= 0 || r == -ESTALE
		       ? r
		       : node_error_set(error, r == -ENOSPC ? r : -EIO,
					"cannot use %s/" EDITOR_SUCCESSION_FILE ": %s",
					file->state->dir, node_error_words(r));
}

int editor_succession_read(struct editor_request *request, const char *member,
			   struct editor_succession *ret_succession)
{
	struct file file;
	int r = open_file(request->editor->host, request->charter, member, ret_succession, &file);

	return close_file(&file, r, &request->error);
}

/* Act as the member, and send message unless that is NULL.  The caller owns the last answer, which
 * is NULL after a failure. */
static struct catalog_value *ask(const struct editor *host, const char *member,
				 struct catalog_value *message, struct node_error *error)
{
	struct catalog_value *answer = NULL;

	(void)editor_custody_call(host, editor_token_act_as(host->node_dir, member), message,
				  &answer, error); /* or no answer */
	return answer;
}

/* Whether nobody but the host can have the member's key. */
static bool is_exclusive(const struct catalog_value *custody)
{
	return catalog_value_get_bool(custody, "kept") &&
	       !catalog_value_get_bool(custody, "restored") &&
	       catalog_value_get(custody, "lost") == NULL &&
	       catalog_value_get_count(custody, "downloaded") == 0;
}

static bool give_notice(struct file *file)
{
	struct catalog_value *answer = ask(file->host, file->member, NULL, NULL), *notice;
	struct node_age_mark mark = node_age_begin(file->host->dir, (int64_t)time(NULL));
	bool needs_vote = !is_exclusive(catalog_value_get(answer, "custody"));

	catalog_value_free(answer);
	if (needs_vote)
		return false;
	notice = catalog_map_new();
	catalog_map_count(&notice, "wall", (uint64_t)mark.wall_s);
	catalog_map_count(&notice, "steady", (uint64_t)mark.steady_s);
	catalog_map_text(&notice, "epoch", editor_recovery_epoch());
	catalog_map_value(&file->record.map, "notice", notice);
	return true;
}

static int end_notice(struct file *file)
{
	char link[EDITOR_SUCCESSION_LINK_BYTES];
	int r;

	catalog_value_free(catalog_value_take(file->record.map, "notice"));
	r = save(file);
	if (r == 0)
		(void)send_mail(
			file, /* it logs a failure */
			(struct editor_message){
				.kind = "successor_vote",
				.to = file->state->email,
				.language = catalog_value_get_text(
					catalog_value_get(file->record.map, "named"), "language"),
				.link = ""},
			link);
	return r;
}

static int invite(struct file *file, const char *language,
		  char ret_link[EDITOR_SUCCESSION_LINK_BYTES])
{
	char token[CATALOG_HASH_HEX_BYTES], path[sizeof "successor/" + sizeof token];
	struct catalog_value *named = catalog_map_new();
	const char *kind = give_notice(file) ? "successor_kept" : "successor";
	struct catalog_hash hash;
	int r;

	randombytes_buf(&hash, sizeof hash);
	catalog_hash_to_hex(&hash, token);
	catalog_hash_of(token, strlen(token), &hash);
	catalog_map_text(&named, "email", file->state->email);
	catalog_map_text(&named, "language", language);
	catalog_map_hash(&named, "link", &hash);
	catalog_map_count(&named, "expires", (uint64_t)time(NULL) + EDITOR_SUCCESSION_LINK_S);
	catalog_map_value(&file->record.map, "named", named);
	r = save(file);
	if (r == 0)
		r = editor_store_each(file->state->dir, warn_account, file, NULL);
	snprintf(path, sizeof path, "successor/%s", token);
	return r != 0 ? r
		      : send_mail(file,
				  (struct editor_message){.kind = kind,
							  .to = file->state->email,
							  .language = language,
							  .link = path},
				  ret_link);
}

int editor_succession_name(struct editor_request *request, const char *member, const char *email,
			   char ret_link[EDITOR_SUCCESSION_LINK_BYTES])
{
	static const char *const keys[] = {"named", "ready",   "done",     "notice",
					   "heir",  "signing", "objection"};
	struct editor_succession state;
	struct file file;
	int r = open_file(request->editor, request->charter, member, &state, &file);

	if (r == 0 && email == NULL && state.step < EDITOR_SUCCESSION_NAMED)
		r = -ESTALE;
	if (email != NULL)
		snprintf(state.email, sizeof state.email, "%s", email);
	if (r == 0)
		r = audit(&file, email != NULL ? "name-successor" : "cancel-successor",
			  request->user.name);
	for (size_t i = 0; file.record.map != NULL && i < COUNT(keys); i++)
		catalog_value_free(catalog_value_take(file.record.map, keys[i]));
	/* The charter forgets a key that has signed nothing, so its request would seem refused. */
	if (r == 0 && email != NULL)
		r = editor_enrolment_finish(state.dir);
	if (r == 0)
		r = email != NULL ? invite(&file, request->page.words->tag, ret_link) : save(&file);
	return close_file(&file, r, &request->error);
}

int editor_succession_accept(struct editor_request *request, const struct catalog_key *key,
			     const struct editor_account *account)
{
	struct editor *editor = request->editor;
	struct catalog_buffer text = {0};
	struct editor_succession state;
	struct file file;
	int r = open_file(editor->host, request->charter, editor->hosted, &state, &file);

	if (r == 0 && (state.step != EDITOR_SUCCESSION_NAMED || state.has_heir ||
		       state.has_notice != (key == NULL) ||
		       !editor_store_matches(&state.link, request->segment, time(NULL))))
		r = -ESTALE;
	if (r == 0)
		r = editor_record_write(account, &text);
	if (r == 0)
		r = audit(&file, key != NULL ? "request-key" : "accept-invitation", account->name);
	if (r == 0 && key == NULL) {
		catalog_map_text_n(&file.record.map, "heir", (const char *)text.bytes, text.len);
		r = save(&file);
	} else if (r == 0) {
		struct catalog_value *ready = catalog_map_new();

		catalog_map_text(&ready, "key", editor_enrolment_key_text(key).hex);
		catalog_map_text_n(&ready, "account", (const char *)text.bytes, text.len);
		catalog_map_value(&file.record.map, "ready", ready);
		catalog_map_named(&file.record.map, editor_enrolment_key_text(key).hex,
				  catalog_value_new_bool(true));
		r = save(&file);
	}
	catalog_buffer_close(&text);
	return close_file(&file, r, &request->error);
}

int editor_succession_object(struct editor_request *request)
{
	struct editor *editor = request->editor;
	struct editor_succession state;
	struct file file;
	int r = open_file(editor->host, request->charter, editor->hosted, &state, &file);

	if (r == 0 && !state.has_notice)
		r = -ESTALE;
	if (r == 0) {
		catalog_map_bool(&file.record.map, "objection", true);
		r = end_notice(&file);
	}
	if (r == 0)
		r = audit(&file, "object-successor", request->user.name);
	return close_file(&file, r, &request->error);
}

/* --- successions that a backup lacks ---------------------------------------------------------- */

struct closing {
	const char *dir, *time; /* of the motion */
	size_t count;
};

static int close_older(const struct editor_account *account, void *arg)
{
	char created[CATALOG_DATE_BYTES_MAX + 1];
	struct closing *closing = arg;

	catalog_date_from_seconds(account->created_s, created);
	if (strcmp(created, closing->time) > 0)
		return 0;
	closing->count++;
	return editor_store_remove(closing->dir, account->name);
}

/* The successor's own account was lost with the key's entry, so the operator must invite it. */
static int repeat(struct file *file, const char *key, const char *time)
{
	struct closing closing = {.dir = file->state->dir, .time = time};
	struct node_error ignored;
	int r = editor_store_each(closing.dir, close_older, &closing, NULL);

	if (r == 0 && closing.count > 0) {
		node_log_line(
			file->host->log, NODE_LOG_WARNING,
			"closed the restored accounts of %s, which a successor has replaced; "
			"invite the successor with 'fedcat editor invite NAME --member %s --role "
			"admin'",
			file->member, file->member);
		r = tools_tree_remove(closing.dir, "account-changes.json", &ignored);
		if (r == 0)
			r = editor_enrolment_set_next_key(closing.dir, NULL);
		if (r == 0)
			r = audit(file, "replace-accounts", "");
	}
	catalog_map_named(&file->record.map, key, catalog_value_new_bool(true));
	return r != 0 ? r : save(file);
}

static void check_motion(struct editor *host, const struct catalog_charter *charter,
			 const struct catalog_value *motion)
{
	const struct catalog_value *changes = catalog_value_get(motion, "changes");
	const char *marks = catalog_value_get_text(motion, "marks");

	for (size_t i = 0; i < catalog_value_count(changes) && marks[i] != '\0'; i++) {
		const struct catalog_value *change = catalog_value_at(changes, i, NULL);
		const char *member = catalog_value_get_text(change, "member"),
			   *key = catalog_value_get_text(change, "key");
		struct editor_succession state;
		struct node_error error;
		struct file file;
		int r;

		if (marks[i] != CATALOG_REMARK_SUCCESSOR || !editor_settings_is_member(member) ||
		    strcmp(catalog_value_get_text(change, "verb"), "rotate") != 0)
			continue;
		r = open_file(host, charter, member, &state, &file);
		if (r == 0 && file.has_editor && catalog_value_get(file.record.map, key) == NULL)
			r = repeat(&file, key, catalog_value_get_text(motion, "time"));
		if (close_file(&file, r, &error) != 0) /* the next check tries again */
			node_log_line(host->log, NODE_LOG_WARNING, "%s", error.text);
	}
}

/* Only the host's own marks are trusted.  Returns false if the node is not running. */
static bool check_motions(struct editor *host, const struct catalog_charter *charter)
{
	struct catalog_value *request, *answer = NULL;
	const struct catalog_value *motions;
	char own[EDITOR_MEMBER_BYTES];
	struct node_error ignored;

	if (tools_tree_check_absent(host->dir, NULL, EDITOR_HOSTED_DIR, NULL) == 0)
		return true;
	if (editor_member(host, own, &ignored) != 0)
		return false;
	request = tools_call_request("council");
	catalog_map_bool(&request, "earlier", true);
	if (editor_custody_call(host, request, NULL, &answer, &ignored) == -ENOTCONN)
		return false;
	motions = catalog_value_get(answer, "motions");
	for (size_t i = 0; i < catalog_value_count(motions); i++) {
		const struct catalog_value *motion = catalog_value_at(motions, i, NULL);

		if (strcmp(catalog_value_get_text(motion, "state"), "adopted") == 0 &&
		    strcmp(catalog_value_get_text(motion, "member"), own) == 0)
			check_motion(host, charter, motion);
	}
	catalog_value_free(answer);
	return true;
}

/* --- successions with a kept key -------------------------------------------------------------- */

static int adopt_date(struct file *file, int64_t date_s)
{
	const struct catalog_value *heir = catalog_value_get(file->record.map, "heir");
	char date[CATALOG_DATE_BYTES_MAX + 1];

	catalog_date_from_seconds(date_s, date);
	if (catalog_value_get(file->record.map, date) != NULL)
		return 0;
	if (heir == NULL || catalog_value_get_int(file->record.map, "signing", 0) != date_s) {
		/* A successor who was named before that date is one of a restored state. */
		if (file->state->link.expires_s - EDITOR_SUCCESSION_LINK_S <= date_s &&
		    file->record.map != NULL)
			catalog_value_free(catalog_value_take(file->record.map, "named"));
		return repeat(file, date, date);
	}
	catalog_map_named(&file->record.map, date, catalog_value_new_bool(true));
	return file->record.map != NULL ? complete(file, catalog_value_text(heir), date_s)
					: -ENOMEM;
}

/* The date is stored first, so that adopt_date() recognises it after a crash.  The caller's mutex
 * orders this and an objection. */
static int sign_date(struct file *file, int64_t last_s)
{
	const struct catalog_value *notice = catalog_value_get(file->record.map, "notice");
	const struct node_age_mark mark = {catalog_value_get_int(notice, "wall", 0),
					   catalog_value_get_int(notice, "steady", 0)};
	int64_t now_s = (int64_t)time(NULL), date_s = now_s > last_s ? now_s : last_s + 1;
	struct node_error error = {.text = "out of memory"};
	struct catalog_value *request, *answer;
	int r;

	if (node_age_elapsed(file->host->dir, mark, now_s) < NOTICE_S)
		return 0;
	catalog_map_count(&file->record.map, "signing", (uint64_t)date_s);
	r = save(file);
	if (r != 0)
		return r;
	request = tools_call_request("custody-sign");
	catalog_map_count(&request, "succeeded", (uint64_t)date_s);
	answer = request != NULL ? ask(file->host, file->member, request, &error) : NULL;
	r = answer != NULL;
	catalog_value_free(answer);
	if (r == 1)
		return adopt_date(file, date_s);
	node_log_line(file->host->log, NODE_LOG_WARNING, "the succession at %s is waiting: %s",
		      file->member, error.text);
	return 0;
}

/* custody is the node's map for the member, or NULL.  Returns false after a failure, or if a notice
 * period is running. */
static bool follow(struct editor *host, const struct catalog_charter *charter, const char *member,
		   const struct catalog_value *custody, bool may_sign)
{
	int64_t last_s = catalog_value_get_int(custody, "succeeded", 0);
	struct editor_succession state;
	struct node_error error;
	struct file file;
	int r = open_file(host, charter, member, &state, &file);

	if (r == 0 && file.has_editor && last_s > 0)
		r = adopt_date(&file, last_s);
	if (r == 0 && state.has_notice && state.step == EDITOR_SUCCESSION_NAMED &&
	    catalog_value_get(file.record.map, "named") != NULL)
		r = !is_exclusive(custody)       ? end_notice(&file)
		    : may_sign && state.has_heir ? sign_date(&file, last_s)
						 : 0;
	if (close_file(&file, r, &error) != 0) /* the next check tries again */
		node_log_line(host->log, NODE_LOG_WARNING, "%s", error.text);
	return r >= 0 && !(state.has_notice && state.step == EDITOR_SUCCESSION_NAMED);
}

/* Returns false if it must be repeated even without a change. */
static bool follow_all(struct editor *host, const struct catalog_charter *charter)
{
	struct catalog_value *answer = NULL;
	const struct catalog_value *members;
	bool is_done =
		tools_tree_check_absent(host->dir, NULL, EDITOR_HOSTED_DIR, NULL) == 0 ||
		editor_custody_call(host, tools_call_request("hosted"), NULL, &answer, NULL) == 0;

	members = catalog_value_get(answer, "members");
	for (size_t i = 0; i < catalog_value_count(members); i++) {
		const struct catalog_value *row = catalog_value_at(members, i, NULL);

		if (editor_settings_is_member(catalog_value_get_text(row, "name")) &&
		    !follow(host, charter, catalog_value_get_text(row, "name"),
			    catalog_value_get(row, "custody"), true))
			is_done = false;
	}
	catalog_value_free(answer);
	return is_done;
}

int editor_succession_identify(struct editor_request *request)
{
	const char *member = request->editor->hosted;
	struct editor_succession state = {0};
	int r;

	/* After a restore, a replaced account must change nothing before the next check. */
	if (member[0] != '\0' && request->is_post) {
		struct catalog_value *answer = ask(request->editor->host, member, NULL, NULL);

		if (answer != NULL)
			(void)follow(request->editor->host, request->charter, member,
				     catalog_value_get(answer, "custody"), false);
		catalog_value_free(answer);
	}
	r = member[0] != '\0' ? editor_succession_read(request, member, &state) : 0;
	if (r == 0)
		r = editor_gate_identify(request);
	if (state.step >= EDITOR_SUCCESSION_NAMED && request->user.role != EDITOR_ROLE_NONE) {
		struct node_view *view = node_view_map(request->view, "succession");

		node_view_text(view, "email", state.email);
		node_view_flag(view, "has_notice", state.has_notice);
		editor_response_add_time(view, "notice_end", NODE_VIEW_DATE, state.notice_end_s);
	}
	if (member[0] != '\0' && request->user.role != EDITOR_ROLE_NONE &&
	    strcspn(request->target, "?") == 1)
		editor_recovery_add_notices(request->editor->host, member,
					    node_view_map(request->view, "own_resets"));
	if (request->user.role != EDITOR_ROLE_NONE && strcspn(request->target, "?") == 1)
		editor_restored_add_notice(request->editor,
					   node_view_map(request->view, "own_restore"));
	return r;
}

void editor_succession_tick(struct editor_succession_follower *follower, uint64_t now_ms)
{
	struct editor *host = follower->host;
	struct editor_charter *held = editor_take_charter(host);
	glob_t found = {0};

	if (!catalog_hash_equal(&follower->head, catalog_charter_head(held->charter))) {
		follower->due_ms = 0;
		follower->activity = (struct tools_activity){0};
		(void)tools_tree_find(host->dir, "/" EDITOR_HOSTED_DIR "/*/" EDITOR_SUCCESSION_FILE,
				      &found); /* or none */
	}
	follower->head = *catalog_charter_head(held->charter);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		struct editor_succession state;
		struct node_error error;
		struct file file;
		int r;

		*strrchr(found.gl_pathv[i], '/') = '\0';
		r = open_file(host, held->charter, strrchr(found.gl_pathv[i], '/') + 1, &state,
			      &file);
		if (close_file(&file, r, &error) != 0) /* the next request tries again */
			node_log_line(host->log, NODE_LOG_WARNING, "%s", error.text);
	}
	globfree(&found);
	if (now_ms >= follower->due_ms) {
		bool has_changed = tools_activity_check(&follower->activity, host->node_dir);
		bool is_needed = atomic_exchange(&has_saved, false) || has_changed;
		bool is_down = is_needed && !check_motions(host, held->charter);

		if (is_down || (is_needed && !follow_all(host, held->charter)))
			follower->activity = (struct tools_activity){0};
		follower->due_ms = is_down ? 0 : now_ms + CHECK_MS;
	}
	editor_return_charter(host, held);
}
