#include "node/security.h"

#include <inttypes.h>
#include <pthread.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <sodium.h>

#include "catalog/base/utf8.h"

#define CUT           "..."
#define ENCODED_BYTES 13 /* of one character, with the NUL */
#define PASSWD_BYTES  4096
#define CLIENT_BYTES  64
#define KEY_BYTES     32
#define UID_UNMAPPED  65534 /* what a user namespace shows for the users outside it */

/* --- fields ----------------------------------------------------------------------------------- */

/* Whether a character could separate fields or lines, or change the direction of text. */
static bool needs_encoding(uint32_t c)
{
	return c <= ' ' || c == '"' || c == '%' || c == '=' || c == '\\' ||
	       (c >= 0x7f && c <= 0xa0) || c == 0x61c || c == 0x1680 ||
	       (c >= 0x2000 && c <= 0x206f) || c == 0x3000 || c == 0xfeff;
}

/* Encode the first character of text.  Returns how many bytes of text it took. */
static size_t encode(const char *text, char ret_encoded[ENCODED_BYTES])
{
	uint32_t c = 0;
	int step = catalog_utf8_next(text, strnlen(text, 4), &c);
	size_t len = step > 0 ? (size_t)step : 1;

	if (step > 0 && !needs_encoding(c)) {
		memcpy(ret_encoded, text, len);
		ret_encoded[len] = '\0';
		return len;
	}
	for (size_t i = 0; i < len; i++)
		(void)snprintf(ret_encoded + 3 * i, 4, "%%%02X", (uint8_t)text[i]); /* it fits */
	return len;
}

/* The caller has checked that it fits. */
static void append(struct node_security_fields *fields, const char *text)
{
	size_t len = strlen(text);

	memcpy(fields->text + fields->len, text, len + 1);
	fields->len += len;
}

void node_security_text(struct node_security_fields *fields, const char *key, const char *value)
{
	size_t end = sizeof fields->text - sizeof CUT;

	if (value == NULL || value[0] == '\0' || fields->len + strlen(key) + 2 > end)
		return;
	append(fields, fields->len > 0 ? " " : "");
	append(fields, key);
	append(fields, "=");
	if (end > fields->len + NODE_SECURITY_VALUE_MAX)
		end = fields->len + NODE_SECURITY_VALUE_MAX;
	while (value[0] != '\0') {
		char encoded[ENCODED_BYTES];

		value += encode(value, encoded);
		if (fields->len + strlen(encoded) > end) {
			append(fields, CUT);
			return;
		}
		append(fields, encoded);
	}
}

void node_security_number(struct node_security_fields *fields, const char *key, uint64_t value)
{
	char text[24];

	(void)snprintf(text, sizeof text, "%" PRIu64, value); /* it fits */
	node_security_text(fields, key, text);
}

static void add_all(struct node_security_fields *fields, const struct node_security_fields *more)
{
	if (more == NULL || more->len == 0 || fields->len + 1 + more->len >= sizeof fields->text)
		return;
	append(fields, " ");
	append(fields, more->text);
}

void node_security_init(struct node_security_fields *event, const char *name,
			const struct node_security_fields *actor)
{
	event->len = 0;
	node_security_text(event, "event", name);
	add_all(event, actor);
}

void node_security_write(struct node_log *log, const struct node_security_fields *event)
{
	node_log_fields(log, NODE_LOG_INFO, "security", event->text);
}

/* --- local users ------------------------------------------------------------------------------ */

static void add_user(struct node_security_fields *fields, const char *key, uid_t uid)
{
	struct passwd entry, *found = NULL;
	char room[PASSWD_BYTES];

	if (getpwuid_r(uid, &entry, room, sizeof room, &found) == 0 && found != NULL)
		node_security_text(fields, key, found->pw_name);
	else
		node_security_number(fields, key, uid);
}

/* The kernel keeps the user who logged in across sudo and su.  Returns (uid_t)-1 if unknown. */
static uid_t read_login(pid_t pid)
{
	char path[48], text[16] = "";
	FILE *file;

	(void)snprintf(path, sizeof path, "/proc/%ld/loginuid", (long)pid); /* it fits */
	file = fopen(path, "re");
	if (file == NULL)
		return (uid_t)-1;
	if (fgets(text, sizeof text, file) == NULL)
		text[0] = '\0';
	(void)fclose(file); /* it was only read */
	return text[0] != '\0' ? (uid_t)strtoul(text, NULL, 10) : (uid_t)-1;
}

void node_security_user(uid_t uid, pid_t pid, struct node_security_fields *ret_actor)
{
	uid_t login = read_login(pid);

	*ret_actor = (struct node_security_fields){0};
	add_user(ret_actor, "user", uid);
	node_security_number(ret_actor, "uid", uid);
	if (login != (uid_t)-1 && login != UID_UNMAPPED && login != uid)
		add_user(ret_actor, "login", login);
	if (pid > 0) /* 0: in another container */
		node_security_number(ret_actor, "pid", (uint64_t)pid);
}

void node_security_self(struct node_security_fields *ret_actor)
{
	node_security_user(geteuid(), getpid(), ret_actor);
}

/* --- failed authentication -------------------------------------------------------------------- */

struct tally {
	const char *method; /* NULL: unused */
	char client[CLIENT_BYTES];
	uint64_t count;
};

struct period {
	struct tally tallies[NODE_SECURITY_CLIENTS_MAX];
	uint64_t others; /* failures of clients for which there was no room */
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct period period;

/* Count a failure.  Returns whether it gets a line of its own. */
static bool count_failure(const char *method, const char *client)
{
	for (size_t i = 0; i < NODE_SECURITY_CLIENTS_MAX; i++) {
		struct tally *tally = &period.tallies[i];

		if (tally->method == NULL) {
			tally->method = method;
			(void)snprintf(tally->client, CLIENT_BYTES, "%s", client); /* it fits */
		}
		if (strcmp(tally->method, method) == 0 &&
		    strncmp(tally->client, client, CLIENT_BYTES - 1) == 0)
			return ++tally->count <= NODE_SECURITY_REPEATS_MAX;
	}
	period.others++;
	return false;
}

void node_security_failure(struct node_log *log, const char *method, const char *client,
			   const char *reason, const struct node_security_fields *details)
{
	struct node_security_fields event;
	bool is_written;

	(void)pthread_mutex_lock(&mutex); /* neither fails on a default mutex */
	is_written = count_failure(method, client);
	(void)pthread_mutex_unlock(&mutex);
	if (!is_written)
		return;
	node_security_init(&event, "auth-failed", NULL);
	node_security_text(&event, "method", method);
	node_security_text(&event, "client", client);
	node_security_text(&event, "reason", reason);
	add_all(&event, details);
	node_security_write(log, &event);
}

void node_security_peer_failure(struct node_log *log, const char *client, const char *reason,
				const uint8_t *key)
{
	struct node_security_fields details = {0};
	char hex[2 * KEY_BYTES + 1];

	if (!sodium_is_zero(key, KEY_BYTES))
		node_security_text(&details, "key",
				   sodium_bin2hex(hex, sizeof hex, key, KEY_BYTES));
	node_security_failure(log, "peer", client, reason, &details);
}

static void write_count(struct node_log *log, const char *method, const char *client,
			uint64_t count)
{
	struct node_security_fields event;

	node_security_init(&event, "auth-failed", NULL);
	node_security_text(&event, "method", method);
	node_security_text(&event, "client", client);
	node_security_number(&event, "count", count);
	node_security_write(log, &event);
}

void node_security_summarise(struct node_log *log)
{
	struct period ended;

	(void)pthread_mutex_lock(&mutex); /* neither fails on a default mutex */
	ended = period;
	period = (struct period){0};
	(void)pthread_mutex_unlock(&mutex);
	for (size_t i = 0; i < NODE_SECURITY_CLIENTS_MAX; i++) {
		const struct tally *tally = &ended.tallies[i];

		if (tally->count > NODE_SECURITY_REPEATS_MAX)
			write_count(log, tally->method, tally->client,
				    tally->count - NODE_SECURITY_REPEATS_MAX);
	}
	if (ended.others > 0)
		write_count(log, NULL, "others", ended.others);
}
