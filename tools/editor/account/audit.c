#include "tools/editor/account/audit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "catalog/base/json.h"
#include "catalog/base/map.h"
#include "catalog/base/utf8.h"
#include "catalog/base/value_get.h"
#include "catalog/base/values.h"
#include "tools/editor/account/directory.h"

/* Longer than any line: JSON escaping makes a text at most six times as long. */
#define WINDOW_BYTES ((size_t)(EDITOR_AUDIT_LINE_IDS_MAX + 16) * 6 * EDITOR_AUDIT_TEXT_BYTES_MAX)

/* A copy of text within the length limit, with U+FFFD for invalid bytes. */
static struct catalog_value *clean_text(const char *text)
{
	char clean[EDITOR_AUDIT_TEXT_BYTES_MAX + 4];
	size_t len = 0;

	for (size_t left = strlen(text); left > 0;) {
		uint32_t c = 0;
		int taken = catalog_utf8_next(text, left, &c);
		size_t written = catalog_utf8_write(taken > 0 ? c : 0xfffd, clean + len);

		if (len + written > EDITOR_AUDIT_TEXT_BYTES_MAX)
			break;
		len += written;
		text += taken > 0 ? taken : 1;
		left -= taken > 0 ? (size_t)taken : 1;
	}
	return catalog_value_new_string_n(clean, len);
}

static void add_text(struct catalog_value **line, const char *key, const char *text)
{
	if (text != NULL && text[0] != '\0')
		catalog_map_value(line, key, clean_text(text));
}

/* Append the line with the ids from position first. */
static int format_line(const struct editor_audit_event *event, int64_t now_s, size_t first,
		       struct catalog_buffer *ret_text)
{
	struct catalog_value *line = catalog_map_new();
	int r = 0;

	catalog_map_time(&line, "time", now_s);
	add_text(&line, "action", event->action);
	add_text(&line, "user", event->user);
	add_text(&line, "token", event->token);
	add_text(&line, "client", event->client);
	add_text(&line, "draft", event->draft);
	add_text(&line, "digest", event->digest);
	add_text(&line, "detail", event->detail);
	if (first > 0)
		catalog_map_bool(&line, "continued", true);
	if (event->id_count > 0) {
		struct catalog_value *ids = catalog_value_new_list();

		for (size_t i = first; i < event->id_count && i - first < EDITOR_AUDIT_LINE_IDS_MAX;
		     i++)
			catalog_map_push(&r, ids, clean_text(event->ids[i]));
		catalog_map_value(&line, "ids", ids);
		catalog_map_count(&line, "count", event->id_count);
	}
	if (r == 0)
		r = line != NULL ? catalog_json_write(line, CATALOG_JSON_COMPACT, ret_text)
				 : -ENOMEM;
	catalog_value_free(line);
	return r == 0 ? catalog_buffer_append(ret_text, "\n", 1) : r;
}

/* text starts with a line feed, which is written only if a crash left the last line incomplete. */
static int append(int dir_fd, struct catalog_span text)
{
	int r = 0,
	    fd = editor_directory_open_file(dir_fd, EDITOR_AUDIT_FILE, O_RDWR | O_APPEND | O_CREAT);
	struct stat file = {0};
	char last = '\n';

	if (fd < 0)
		return fd;
	if (flock(fd, LOCK_EX) != 0 || fstat(fd, &file) != 0 ||
	    (file.st_size > 0 ? pread(fd, &last, 1, file.st_size - 1) : fsync(dir_fd)) < 0)
		r = -errno;
	if (last == '\n')
		text = (struct catalog_span){text.bytes + 1, text.len - 1};
	if (r == 0)
		r = editor_directory_flush(fd, text);
	close(fd);
	return r;
}

int editor_audit_write(const char *dir, const struct editor_audit_event *event)
{
	struct catalog_buffer text = {0};
	int64_t now_s = (int64_t)time(NULL);
	int r, fd = editor_directory_open(dir, NULL, false);

	if (fd < 0)
		return fd;
	r = catalog_buffer_append(&text, "\n", 1);
	for (size_t i = 0; r == 0 && (i == 0 || i < event->id_count);
	     i += EDITOR_AUDIT_LINE_IDS_MAX)
		r = format_line(event, now_s, i, &text);
	if (r == 0)
		r = append(fd, catalog_buffer_span(&text));
	catalog_buffer_close(&text);
	close(fd);
	return r;
}

/* --- reading -------------------------------------------------------------------------------- */

static bool is_wanted(const struct catalog_value *event, const char *match)
{
	if (match[0] != '\0' && catalog_values_contain_text(catalog_value_get(event, "ids"), match))
		return true;
	if (catalog_value_get_bool(event, "continued") ||
	    catalog_value_get(event, "action") == NULL)
		return false;
	return match[0] == '\0' || strcmp(catalog_value_get_text(event, "user"), match) == 0 ||
	       strcmp(catalog_value_get_text(event, "token"), match) == 0 ||
	       strcmp(catalog_value_get_text(event, "draft"), match) == 0;
}

static int take_line(struct catalog_span line, const char *match, struct catalog_value *events)
{
	struct catalog_value *event = NULL;
	int r = catalog_json_read(line, &event, NULL);

	if (r == 0 && is_wanted(event, match))
		return catalog_value_append(events, event);
	catalog_value_free(event);
	return r == -ENOMEM ? r : 0;
}

/* Take lines backwards from one window that ends at *end, and move *end before them. */
static int read_window(int fd, uint8_t *window, const char *match, size_t count_max,
		       struct catalog_value *events, int64_t *end)
{
	int64_t start = *end > (int64_t)WINDOW_BYTES ? *end - (int64_t)WINDOW_BYTES : 0;
	size_t whole = (size_t)(*end - start), len = whole;
	int r = 0;

	if (pread(fd, window, len, start) != (ssize_t)len)
		return -EIO;
	while (r == 0 && len > 0 && catalog_value_count(events) < count_max) {
		const uint8_t *feed = memrchr(window, '\n', len - 1);
		size_t from = feed != NULL ? (size_t)(feed - window) + 1 : 0;

		if (feed == NULL && start > 0 && len < whole)
			break; /* the line begins in the next window */
		r = take_line((struct catalog_span){window + from, len - from}, match, events);
		len = from;
	}
	*end = start + (int64_t)len;
	return r;
}

static int read_file(int fd, int64_t before, const char *match, size_t count_max,
		     struct catalog_value *events, int64_t *ret_next)
{
	uint8_t *window;
	struct stat file;
	int r;

	if (fstat(fd, &file) != 0)
		return -errno;
	if (before < 0 || before > file.st_size)
		before = file.st_size;
	*ret_next = before;
	window = malloc(WINDOW_BYTES);
	r = window != NULL ? 0 : -ENOMEM;
	while (r == 0 && *ret_next > 0 && before - *ret_next < EDITOR_AUDIT_SCAN_BYTES_MAX &&
	       catalog_value_count(events) < count_max)
		r = read_window(fd, window, match, count_max, events, ret_next);
	free(window);
	return r;
}

int editor_audit_read(const char *dir, int64_t before, const char *match, size_t count_max,
		      struct catalog_value **ret_events, int64_t *ret_next)
{
	struct catalog_value *events;
	int fd, r, dir_fd = editor_directory_open(dir, NULL, false);

	if (dir_fd < 0)
		return dir_fd;
	fd = editor_directory_open_file(dir_fd, EDITOR_AUDIT_FILE, O_RDONLY);
	close(dir_fd);
	if (fd < 0 && fd != -ENOENT)
		return fd;
	*ret_next = 0;
	events = catalog_value_new_list();
	r = events != NULL ? 0 : -ENOMEM;
	if (r == 0 && fd >= 0)
		r = read_file(fd, before, match, count_max, events, ret_next);
	if (fd >= 0)
		close(fd);
	if (r == 0)
		*ret_events = events;
	else
		catalog_value_free(events);
	return r;
}
