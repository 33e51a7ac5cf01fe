#include "tools/editor/secretariat/register.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "catalog/base/wordlist.h"
#include "node/home/age.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"
#include "tools/editor/account/outbox.h"
#include "tools/editor/hosted/succession.h"
#include "tools/editor/http/embedded.h"
#include "tools/editor/inbox/application.h"
#include "tools/editor/mail/notify.h"

#define FILE_NAME      "register.json"
#define FILE_BYTES_MAX ((size_t)EDITOR_REGISTER_ENTRIES_MAX * 4096)
#define KEEP_S         ((int64_t)EDITOR_INBOX_DAYS * 24 * 3600)
#define FOLLOW_MS      3600000
#define DIGEST_FILE    "mailed-keys" /* modified with each digest */
#define DIGEST_S       ((int64_t)6 * 3600)

extern const struct catalog_wordlist catalog_list_register_languages;

static struct editor_state_file register_file = EDITOR_STATE_FILE(FILE_NAME, FILE_BYTES_MAX, false);

int editor_register_open(struct editor *host, struct editor_state *ret_register,
			 struct node_error *ret_error)
{
	return editor_state_open(host->dir, &register_file, ret_register, ret_error);
}

int editor_register_put(struct editor_state *stored, const char *name, struct catalog_value *fields)
{
	const struct catalog_value *old = catalog_value_get(stored->map, name);

	if (old == NULL && catalog_value_count(stored->map) >= EDITOR_REGISTER_ENTRIES_MAX) {
		catalog_value_free(fields);
		return -E2BIG;
	}
	catalog_map_count(&fields, "changed", (uint64_t)time(NULL));
	for (size_t i = 0; i < catalog_value_count(old); i++) {
		const char *key = "";
		const struct catalog_value *value = catalog_value_at(old, i, &key);

		if (catalog_value_get(fields, key) == NULL)
			catalog_map_named(&fields, key, catalog_value_clone(value));
	}
	return catalog_value_set(stored->map, name, fields);
}

bool editor_register_is_of(const struct catalog_value *entry, const struct catalog_member *member)
{
	return member != NULL &&
	       (catalog_value_get_bool(entry, "member") ||
		strcmp(catalog_value_get_text(entry, "title"), member->title) == 0);
}

const char *editor_register_language(size_t i)
{
	return i == 0 ? "en" : i <= editor_words_count ? editor_words_table[i - 1].tag : NULL;
}

const char *editor_register_language_of(const char *country)
{
	const char *tag = catalog_wordlist_concept(&catalog_list_register_languages, country);

	return tag != NULL ? tag : "en";
}

int editor_register_mail(const struct editor *host, const char *name,
			 const struct catalog_value *entry, const char *kind, const char *token,
			 char ret_link[EDITOR_REGISTER_LINK_BYTES], struct node_error *ret_error)
{
	const struct editor_message message = {.kind = kind,
					       .to = catalog_value_get_text(entry, "email"),
					       .language =
						       catalog_value_get_text(entry, "language"),
					       .link = ret_link,
					       .base = host->url,
					       .hosted = name,
					       .invitation = catalog_value_get(entry, "invitation"),
					       .invitee = catalog_value_get_text(entry, "title")};

	snprintf(ret_link, EDITOR_REGISTER_LINK_BYTES, "%s/" EDITOR_HOSTED_DIR "/%s/%s%s%s%s",
		 host->url, name, token[0] != '\0' ? "invitation/" : "", token,
		 message.language[0] != '\0' ? "?lang=" : "", message.language);
	if (catalog_value_get_bool(entry, "elsewhere"))
		ret_link[0] = '\0';
	return host->settings.mail.server[0] != '\0'
		       ? editor_outbox_add(host->dir, &message, ret_error)
		       : 0;
}

/* --- following the charter -------------------------------------------------------------------- */

struct follower {
	struct editor_request context;
	struct editor_state stored;
};

static int keep_contact(void *arg, const struct editor_inbox_request *item)
{
	struct follower *follower = arg;
	struct editor_application application;
	struct catalog_value *fields;

	if (item->kind != EDITOR_INBOX_APPLICATION ||
	    editor_application_read(&follower->context, item, NULL, &application, NULL) != 0 ||
	    application.admitted == NULL ||
	    catalog_value_get(follower->stored.map, application.admitted->name) != NULL)
		return 0;
	fields = catalog_map_of("member", catalog_value_new_bool(true));
	catalog_map_text(&fields, "title", application.admitted->title);
	catalog_map_text(&fields, "other_title", item->application.other_title);
	catalog_map_text(&fields, "email", item->email);
	if (strlen(item->name) <= EDITOR_REGISTER_TEXT_BYTES_MAX)
		catalog_map_text(&fields, "person", item->name);
	catalog_map_text(&fields, "language", item->language);
	return editor_register_put(&follower->stored, application.admitted->name, fields);
}

/* A successor becomes the contact only once, so that an officer can change that afterwards. */
static int follow_successor(struct follower *follower, const struct catalog_member *member,
			    const struct catalog_value *entry)
{
	struct editor_succession next;
	struct catalog_value *fields;

	if (editor_succession_read(&follower->context, member->name, &next) != 0 ||
	    next.step != EDITOR_SUCCESSION_DONE ||
	    strcmp(catalog_value_get_text(entry, "successor_key"),
		   editor_enrolment_key_text(&next.key).hex) == 0)
		return 0; /* the member's page reports a failure */
	fields = catalog_map_of("email", catalog_value_new_string(next.email));
	catalog_map_bool(&fields, "listed", false);
	catalog_map_text(&fields, "successor_key", editor_enrolment_key_text(&next.key).hex);
	return editor_register_put(&follower->stored, member->name, fields);
}

static int follow_entry(struct follower *follower, size_t i, int64_t now_s)
{
	struct editor_state *stored = &follower->stored;
	const char *name = "";
	const struct catalog_value *entry = catalog_value_at(stored->map, i, &name);
	const struct catalog_member *member =
		catalog_charter_member_named(follower->context.charter, name);
	char link[EDITOR_REGISTER_LINK_BYTES];
	int r = 0;

	if (!editor_register_is_of(entry, member) ||
	    member->standing == CATALOG_STANDING_EXPELLED) {
		if (catalog_value_get_int(entry, "changed", now_s) < now_s - KEEP_S)
			catalog_value_free(catalog_value_take(stored->map, name));
		return 0;
	}
	if (catalog_value_get_bool(entry, "member"))
		return follow_successor(follower, member, entry);
	if (catalog_value_get_count(entry, "invited") != 0 &&
	    editor_outbox_is_address(catalog_value_get_text(entry, "email")))
		r = editor_register_mail(follower->context.editor, name, entry, "welcome", "", link,
					 NULL);
	return r != 0 ? r
		      : editor_register_put(stored, member->name,
					    catalog_map_of("member", catalog_value_new_bool(true)));
}

static void follow(struct editor *host, const struct catalog_charter *charter)
{
	int64_t now_s = node_age_now(host->dir, (int64_t)time(NULL));
	struct follower follower = {.context = {.editor = host, .charter = charter}};
	struct catalog_value *old;
	int r;

	r = editor_register_open(host, &follower.stored, NULL);
	old = r == 0 ? catalog_value_clone(follower.stored.map) : NULL;
	if (r == 0)
		r = editor_inbox_each(host->dir, keep_contact, &follower);
	for (size_t i = catalog_value_count(follower.stored.map); r == 0 && i > 0; i--)
		r = follow_entry(&follower, i - 1, now_s);
	if (old != NULL && !catalog_value_equal(old, follower.stored.map) &&
	    editor_state_save(&follower.stored, NULL) != 0)
		r = -EIO;
	if (r != 0)
		node_log_line(host->log, NODE_LOG_WARNING, "cannot update editor/" FILE_NAME ": %s",
			      node_error_words(r));
	catalog_value_free(old);
	editor_state_close(&follower.stored);
}

void editor_register_tick(struct editor_register_follower *state, uint64_t now_ms)
{
	struct editor_charter *held = editor_take_charter(state->host);
	const struct catalog_hash *head = catalog_charter_head(held->charter);

	if ((!catalog_hash_equal(head, &state->head) || now_ms >= state->due_ms) &&
	    pthread_mutex_trylock(&register_file.mutex) == 0) {
		follow(state->host, held->charter);
		pthread_mutex_unlock(&register_file.mutex);
		state->head = *head;
		state->due_ms = now_ms + FOLLOW_MS;
	}
	editor_return_charter(state->host, held);
}

/* path is cut to the tenant's directory. */
static bool is_new_key(const struct catalog_charter *charter, char *path, time_t time_s)
{
	struct editor_enrolment enrolment;
	struct stat file;

	if (stat(path, &file) != 0 || file.st_mtime < time_s)
		return false;
	*strrchr(path, '/') = '\0';
	return editor_enrolment_read(path, strrchr(path, '/') + 1, charter, &enrolment, NULL) ==
		       0 &&
	       enrolment.step == EDITOR_ENROLMENT_WAITING;
}

void editor_register_announce_keys(struct editor *host)
{
	struct editor_charter *held = editor_take_charter(host);
	int fd = editor_directory_open(host->dir, NULL, false);
	struct stat digest = {0};
	bool has_news = false;
	glob_t found = {0};

	(void)fstatat(fd, DIGEST_FILE, &digest, 0); /* or there was none */
	if (fd >= 0 && time(NULL) >= digest.st_mtime + DIGEST_S)
		(void)tools_tree_find(host->dir,
				      "/" EDITOR_HOSTED_DIR "/*/" EDITOR_ENROLMENT_REQUEST_FILE,
				      &found); /* or none */
	for (size_t i = 0; !has_news && i < found.gl_pathc; i++)
		has_news = is_new_key(held->charter, found.gl_pathv[i], digest.st_mtime);
	if (has_news && editor_notify_officers(host, "keys", "council", "members", NULL))
		(void)editor_directory_replace(fd, DIGEST_FILE, /* or the email is repeated */
					       (struct catalog_span){(const uint8_t *)"\n", 1});
	globfree(&found);
	editor_return_charter(host, held);
	if (fd >= 0)
		close(fd);
}
