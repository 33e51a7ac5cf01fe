#include "catalog/base/digest.h"
#include "node/motion/description.h"
#include "tools/editor/account/outbox.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/value_get.h"
#include "node/home/mail.h"
#include "tools/command/operate/tree.h"
#include "tools/editor/account/directory.h"

#define DOMAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-"

/* "%" and "!" could route a message to another address, and "=?" starts an encoded word. */
bool editor_outbox_is_address(const char *text)
{
	const char *at = text + strspn(text, DOMAIN "_+'=&");
	size_t len = strlen(text);

	return len < EDITOR_STORE_EMAIL_BYTES && at != text && at[0] == '@' && at[1] != '.' &&
	       at[1 + strspn(at + 1, DOMAIN)] == '\0' && strchr(at, '.') != NULL &&
	       text[len - 1] != '.';
}

void editor_outbox_mailbox(const char *address, char ret_mailbox[EDITOR_STORE_EMAIL_BYTES])
{
	size_t len = 0;

	for (const char *c = address; *c != '\0' && len < EDITOR_STORE_EMAIL_BYTES - 1; c++)
		if (*c == '+')
			c += strcspn(c, "@") - 1;
		else if (*c != '.')
			ret_mailbox[len++] = (char)tolower((unsigned char)*c);
	ret_mailbox[len] = '\0';
}

/* Names sort by time.  The lock on the directory makes them unique. */
static int store(int fd, const struct editor_message *message)
{
	struct catalog_value *map = catalog_map_new();
	struct timespec now;
	char name[64];
	int r;

	catalog_map_text(&map, "kind", message->kind);
	catalog_map_text(&map, "to", message->to);
	catalog_map_text(&map, "language", message->language);
	catalog_map_text(&map, "link", message->link);
	catalog_map_optional(&map, message->is_for_inbox ? "inbox_url" : "url", message->base);
	catalog_map_text(&map, "hosted", message->hosted);
	catalog_map_text(&map, "request", message->request);
	catalog_map_optional(&map, "invitee", message->invitee);
	catalog_map_optional(&map, "named", message->named);
	catalog_map_optional(&map, "reason", message->reason);
	catalog_map_optional(&map, "motion_id",
			     catalog_value_text(catalog_value_get(message->motion, "id")));
	if (message->invitation != NULL)
		catalog_map_value(&map, "invitation", catalog_value_clone(message->invitation));
	if (message->facts != NULL)
		catalog_map_value(&map, "facts", catalog_value_clone(message->facts));
	if (message->figures != NULL)
		catalog_map_value(&map, "figures", catalog_value_clone(message->figures));
	if (message->motion != NULL)
		catalog_map_value(&map, "motion",
				  node_description_summarise(message->motion, message->about));
	(void)clock_gettime(CLOCK_REALTIME, &now); /* cannot fail with this clock */
	snprintf(name, sizeof name, "%011lld%09ld.json", (long long)now.tv_sec, now.tv_nsec);
	r = editor_directory_save(fd, name, map, CATALOG_JSON_INDENTED);
	catalog_value_free(map);
	return r;
}

size_t editor_outbox_count_bulk(const char *dir)
{
	glob_t found = {0};
	size_t count;

	(void)tools_tree_find(dir, "/" NODE_MAIL_DIR "/" EDITOR_OUTBOX_BULK_DIR "/*.json",
			      &found); /* or none */
	count = found.gl_pathc;
	globfree(&found);
	return count;
}

static int store_bulk(const char *dir, const struct editor_message *message)
{
	char path[NODE_DATADIR_PATH_BYTES];
	int fd, r = node_datadir_path(dir, NODE_MAIL_DIR, path, NULL);

	fd = r != 0 ? r : editor_directory_open(path, EDITOR_OUTBOX_BULK_DIR, true);
	if (fd < 0)
		return fd;
	r = editor_outbox_count_bulk(dir) < EDITOR_OUTBOX_BULK_MAX ? store(fd, message) : -EMLINK;
	close(fd);
	return r;
}

int editor_outbox_add(const char *dir, const struct editor_message *message,
		      struct node_error *ret_error)
{
	bool is_own =
		message->request == NULL && (message->hosted == NULL || message->hosted[0] == '\0');
	struct node_mail_state state = {0};
	int fd, r;

	if (!editor_outbox_is_address(message->to))
		return node_error_set(ret_error, -EINVAL, "the address is not supported");
	fd = editor_directory_open(dir, NODE_MAIL_DIR, true);
	r = fd < 0 ? fd : flock(fd, LOCK_EX) == 0 ? node_mail_state(dir, &state) : -errno;
	if (r == 0 && (message->is_bulk || message->invitee != NULL))
		r = store_bulk(dir, message);
	else if (r == 0)
		r = state.count < EDITOR_OUTBOX_MESSAGES_MAX / (is_own ? 1U : 2U)
			    ? store(fd, message)
			    : -EMLINK;
	if (fd >= 0)
		close(fd);
	return r == 0 ? 0
		      : node_error_set(ret_error, r, "%s/" NODE_MAIL_DIR ": %s", dir,
				       r == -EMLINK ? "the queue is full" : node_error_words(r));
}

void editor_outbox_failure_name(const struct editor_message *message,
				char ret_name[CATALOG_HASH_HEX_BYTES])
{
	char key[2 * EDITOR_STORE_EMAIL_BYTES];

	snprintf(key, sizeof key, "%s %s %s", message->hosted != NULL ? message->hosted : "",
		 message->request != NULL ? message->request : "", message->to);
	catalog_digest(key, strlen(key), ret_name);
}

bool editor_outbox_add_failure(const char *dir, const struct editor_message *message,
			       struct node_view *view)
{
	char name[CATALOG_HASH_HEX_BYTES], path[2 * NODE_DATADIR_PATH_BYTES];
	struct catalog_value *failure = NULL;
	struct catalog_buffer text = {0};
	bool has_failed;

	editor_outbox_failure_name(message, name);
	snprintf(path, sizeof path, NODE_MAIL_DIR "/" EDITOR_OUTBOX_FAILED_DIR "/%s", name);
	has_failed = tools_tree_read(dir, path, &text) == 0 &&
		     catalog_json_read(catalog_buffer_span(&text), &failure, NULL) == 0;
	if (has_failed && view != NULL) {
		view = node_view_map(view, "undelivered");
		snprintf(path, sizeof path, "%s/" NODE_MAIL_DIR "/%s", dir,
			 catalog_value_get_text(failure, "file"));
		node_view_flag(view, "is_kept", access(path, F_OK) == 0);
		node_view_text(view, "to", message->to);
		node_view_copy(view, failure, "reply");
	}
	catalog_value_free(failure);
	catalog_buffer_close(&text);
	return has_failed;
}
