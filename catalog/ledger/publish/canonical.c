#include "catalog/ledger/publish/canonical.h"

#include <ctype.h>
#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/compose.h"
#include "catalog/base/date.h"
#include "catalog/base/trim.h"
#include "catalog/base/url.h"
#include "catalog/base/utf8.h"

/* --- moments ----------------------------------------------------------------------------- */

/* The number that count digits spell; whoever asks has checked that they are. */
static int number_of(const char *digits, int count)
{
	int number = 0;

	for (int i = 0; i < count; i++)
		number = number * 10 + (digits[i] - '0');
	return number;
}

/* Copy a date with a time, and the colon that "+0200" lacks.  Returns false if text is none. */
static bool copy_moment(const char *text, char ret_date[CATALOG_DATE_BYTES_MAX + 2])
{
	size_t len = strlen(text);

	if (len < strlen("2024-05-01T12:00") || len > CATALOG_DATE_BYTES_MAX || text[10] != 'T')
		return false;
	memcpy(ret_date, text, len + 1);
	if (strchr("+-", text[len - 5]) != NULL && strspn(text + len - 4, "0123456789") == 4) {
		memcpy(ret_date + len - 2, ":", 1);
		memcpy(ret_date + len - 1, text + len - 2, 3);
	}
	return catalog_date_check(ret_date) == 0;
}

/* Append a moment: in UTC if it names a zone.  Midnight without one says no more than the day. */
static int write_moment(const char *date, struct catalog_buffer *out)
{
	int32_t days = catalog_date_days(number_of(date, 4), number_of(date + 5, 2),
					 number_of(date + 8, 2));
	int64_t clock = number_of(date + 11, 2) * 3600 + number_of(date + 14, 2) * 60;
	const char *zone = date + strlen("2024-05-01T12:00"), *fraction = "";
	char utc[CATALOG_DATE_BYTES_MAX + 1];
	size_t digits = 0;
	int away = 0;

	if (*zone == ':') {
		clock += number_of(zone + 1, 2);
		zone += 3;
	}
	if (*zone == '.') {
		fraction = zone;
		digits = 1 + strspn(zone + 1, "0123456789");
		zone += digits;
		digits = catalog_trim_end(fraction, digits, ".0");
	}
	if (*zone == '\0' && clock == 0 && digits == 0)
		return catalog_buffer_append(out, date, strlen("2024-05-01"));
	if (*zone == '+' || *zone == '-')
		away = (number_of(zone + 1, 2) * 60 + number_of(zone + 4, 2)) *
		       (*zone == '+' ? 60 : -60);
	catalog_date_from_seconds((int64_t)days * 86400 + clock - away, utc);
	return catalog_buffer_print(out, "%.19s%.*s%s", utc, (int)digits, fraction,
				    *zone == '\0' ? "" : "Z");
}

/* --- URLs -------------------------------------------------------------------------------- */

static bool is_url(const char *text)
{
	const char *colon = strchr(text, ':');

	return colon != NULL && colon > text && strncmp(colon, "://", 3) == 0 && colon[3] != '\0' &&
	       text + strspn(text, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				   "0123456789+-.") ==
		       colon &&
	       strpbrk(text, " \t\r\n") == NULL;
}

static int append_lower(const char *text, size_t len, struct catalog_buffer *out)
{
	size_t begin = out->len;
	int r = catalog_buffer_append(out, text, len);

	for (size_t i = begin; i < out->len; i++)
		out->bytes[i] = (uint8_t)tolower(out->bytes[i]);
	return r;
}

/* How long host and port are without a port that the scheme has anyway. */
static size_t without_port(const char *url, const char *host, size_t len)
{
	static const char *const ports[][2] = {
		{"http:", ":80"}, {"https:", ":443"}, {"ftp:", ":21"}, {"", ":"}};

	for (size_t i = 0; i < sizeof ports / sizeof *ports; i++) {
		size_t port = strlen(ports[i][1]);

		if (strncasecmp(url, ports[i][0], strlen(ports[i][0])) == 0 && len > port &&
		    memcmp(host + len - port, ports[i][1], port) == 0)
			return len - port;
	}
	return len;
}

/* Append what follows the host: with "%7E" as "~", and other escapes in capitals. */
static int write_path(const char *path, struct catalog_buffer *out)
{
	int r = *path == '/' ? 0 : catalog_buffer_append(out, "/", 1);

	while (r == 0 && *path != '\0') {
		int character = catalog_url_escape(path, 3);
		size_t len = character < 0 ? 1 + strcspn(path + 1, "%") : 3;

		if (character < 0)
			r = catalog_buffer_append(out, path, len);
		else if (character < 0x80 && character > 0 &&
			 (isalnum(character) || strchr("-._~", character) != NULL))
			r = catalog_buffer_print(out, "%c", character);
		else
			r = catalog_buffer_print(out, "%%%02X", (unsigned)character);
		path += len;
	}
	return r;
}

/* Append a URL (RFC 3986 section 6.2.2 and 6.2.3). */
static int write_url(const char *url, struct catalog_buffer *out)
{
	const char *host = strstr(url, "://") + 3;
	size_t len = strcspn(host, "/?#");
	const char *user = memchr(host, '@', len);
	int r = append_lower(url, (size_t)(host - url), out);

	if (r == 0 && user != NULL) {
		r = catalog_buffer_append(out, host, (size_t)(user + 1 - host));
		len -= (size_t)(user + 1 - host);
		host = user + 1;
	}
	if (r == 0)
		r = append_lower(host, without_port(url, host, len), out);
	return r == 0 ? write_path(host + len, out) : r;
}

/* --- words ------------------------------------------------------------------------------- */

/* Append text with one space or up to two line ends for any white space within, and none around. */
static int write_words(const char *text, size_t len, struct catalog_buffer *out)
{
	size_t begin = out->len, lines = 0;
	bool has_space = false;
	int r = 0;

	for (size_t i = 0; r == 0 && i < len;) {
		uint32_t character;
		int used = catalog_utf8_next(text + i, len - i, &character);

		if (used > 0 && catalog_utf8_is_space(character)) {
			has_space = true;
			lines += text[i] == '\n' || (text[i] == '\r' && text[i + 1] != '\n');
		} else {
			if (has_space && out->len > begin)
				r = lines == 0
					    ? catalog_buffer_append(out, " ", 1)
					    : catalog_buffer_append(out, "\n\n", lines > 1 ? 2 : 1);
			if (r == 0)
				r = catalog_buffer_append(out, text + i,
							  used > 0 ? (size_t)used : 1);
			has_space = false;
			lines = 0;
		}
		i += used > 0 ? (size_t)used : 1;
	}
	return r;
}

/* Whether text is printable ASCII with single spaces between its words. */
static bool is_plain(const char *text)
{
	unsigned char previous = ' ';

	for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; previous = *at++)
		if (*at < ' ' || *at > '~' || (*at == ' ' && previous == ' '))
			return false;
	return previous != ' ';
}

int catalog_canonical_write(const char *text, struct catalog_buffer *out)
{
	char date[CATALOG_DATE_BYTES_MAX + 2], *composed = NULL;
	struct catalog_buffer url = {0};
	int r;

	if (copy_moment(text, date))
		return write_moment(date, out);
	r = is_url(text) ? catalog_url_repair(text, &url) : -EBADMSG;
	if (r == 0)
		r = write_url((const char *)url.bytes, out);
	catalog_buffer_close(&url);
	if (r != -EBADMSG)
		return r;
	if (is_plain(text))
		return catalog_buffer_append(out, text, strlen(text));
	r = catalog_compose_text(text, &composed);
	if (r == 0)
		r = write_words(composed != NULL ? composed : text,
				strlen(composed != NULL ? composed : text), out);
	free(composed);
	return r;
}
