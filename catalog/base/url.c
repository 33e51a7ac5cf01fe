/* catalog/base/url.c - the grammar of RFC 3986, as far as it decides what is a URL at all. */
#include "catalog/base/url.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/scan.h"
#include "catalog/base/span.h"
#include "catalog/base/utf8.h"

static bool is_alpha(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* Length of the scheme, without its colon; 0 if there is none. */
static size_t scheme_len(const char *text)
{
	size_t len = 0;

	if (!is_alpha(*text))
		return 0;
	while (is_alpha(text[len]) || (text[len] >= '0' && text[len] <= '9') ||
	       (text[len] != '\0' && strchr("+-.", text[len]) != NULL))
		len++;
	return text[len] == ':' ? len : 0;
}

/* Letters, digits, and -._~:/?#[]@!$&'()*+,;=% */
static bool is_url_character(char c)
{
	/* A bit for each character of ASCII. */
	static const uint32_t are[4] = {0, 0xaffffffa, 0xafffffff, 0x47fffffe};
	uint8_t byte = (uint8_t)c;

	return byte < 0x80 && (are[byte / 32] >> byte % 32 & 1) != 0;
}

static bool needs_host(const char *text, size_t scheme)
{
	return (scheme == 4 && strncasecmp(text, "http", 4) == 0) ||
	       (scheme == 5 && strncasecmp(text, "https", 5) == 0) ||
	       (scheme == 3 && strncasecmp(text, "ftp", 3) == 0);
}

/* What follows "//": user, host and port, up to the first of "/?#". */
static bool authority_is_good(const char *text)
{
	size_t len = strcspn(text, "/?#"), host = 0, host_len;
	const char *at = memchr(text, '@', len), *bracket;

	if (at != NULL)
		host = (size_t)(at - text) + 1;
	if (text[host] == '[') {
		bracket = memchr(text + host, ']', len - host);
		return bracket != NULL && bracket > text + host + 2;
	}
	host_len = strcspn(text + host, ":/?#");
	return host_len > 0 && memchr(text, '[', len) == NULL && memchr(text, ']', len) == NULL;
}

/* How many of sixteen bytes, from the first on, may stand anywhere in a URL. */
static size_t usual_len(const char *text)
{
	catalog_scan_sixteen held = catalog_scan_load(text);

	return catalog_scan_first((catalog_scan_sixteen)(((held | 0x20) - 'a' >= 26) &
							   (held - '&' > ';' - '&') &
							   (held != '_') & (held != '=')));
}

int catalog_url_check(const char *text)
{
	size_t scheme = scheme_len(text), len = strlen(text), fragments = 0;
	const char *rest = text + scheme + 1;
	bool in_authority;

	if (scheme == 0 || len > CATALOG_URL_BYTES_MAX || *rest == '\0')
		return -EBADMSG;
	for (size_t i = 0; i < len; i++) {
		while (len - i > CATALOG_SCAN_BYTES && usual_len(text + i) == CATALOG_SCAN_BYTES)
			i += CATALOG_SCAN_BYTES;
		if (!is_url_character(text[i]))
			return -EBADMSG;
		if (text[i] == '%' && catalog_url_escape(text + i, len - i) < 0)
			return -EBADMSG;
		fragments += text[i] == '#';
	}
	if (fragments > 1)
		return -EBADMSG;
	in_authority = strncmp(rest, "//", 2) == 0;
	if (in_authority && needs_host(text, scheme))
		return authority_is_good(rest + 2) ? 0 : -EBADMSG;
	return needs_host(text, scheme) ? -EBADMSG : 0;
}

/* Whether the label of a host is one below which institutions have theirs: "go" of "water.go.ke".
 */
static bool is_second_level(const char *label, size_t len)
{
	static const char *const labels[] = {"gov", "go", "gob", "gouv", "gub", "gv", "com", "co",
					     "org", "or", "ac",  "edu",  "net", "ne", "mil", "sch"};

	for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
		if (strlen(labels[i]) == len && strncasecmp(labels[i], label, len) == 0)
			return true;
	return false;
}

bool catalog_url_has_bare_host(const char *text)
{
	static const char *const ends[] = {"com", "org", "net", "edu", "gov", "int", "info", "eu"};
	size_t len = 0, last = 0, before = 0, dots = 0, end;

	for (; is_alpha(text[len]) || (text[len] >= '0' && text[len] <= '9') || text[len] == '-' ||
	       text[len] == '.';
	     len++)
		if (text[len] == '.') {
			if (len == last)
				return false; /* "..", ".x" */
			before = last;
			last = len + 1;
			dots++;
		}
	end = len - last;
	if (dots == 0 || end < 2 || (text[len] != '\0' && strchr("/?#:", text[len]) == NULL) ||
	    text[len + strcspn(text + len, " \t\r\n")] != '\0')
		return false;
	for (size_t i = last; i < len; i++)
		if (!is_alpha(text[i]))
			return false;
	for (size_t i = 0; i < sizeof ends / sizeof *ends; i++)
		if (strlen(ends[i]) == end && strncasecmp(ends[i], text + last, end) == 0)
			return true;
	/* A country's, which may be the end of a file's name, too: "notes.md". */
	return end == 2 && (text[len] == '/' ||
			    (dots > 1 && is_second_level(text + before, last - 1 - before)));
}

int catalog_url_repair(const char *text, struct catalog_buffer *ret_url)
{
	static const char space[] = " \t\r\n";
	size_t before = ret_url->len, len;
	int r = 0;

	text += strspn(text, space);
	len = strlen(text);
	while (len > 0 && strchr(space, text[len - 1]) != NULL)
		len--;
	if (len > 2 && text[0] == '<' && text[len - 1] == '>') { /* RFC 3986, appendix C */
		text++;
		len -= 2;
	}
	if (strncasecmp(text, "www.", 4) == 0 || catalog_url_has_bare_host(text))
		r = catalog_buffer_append(ret_url, "http://", 7);
	else if (strncmp(text, "//", 2) == 0 &&
		 memchr(text, '.', strcspn(text + 2, "/") + 2) != NULL)
		r = catalog_buffer_append(ret_url, "https:", 6); /* as the page that it stood in */
	if (r == 0)
		r = catalog_url_append(ret_url, text, len, "/:?=&%#[]@!$'()*+,;");
	if (r == 0)
		r = catalog_buffer_append(ret_url, "", 1);
	if (r == 0)
		r = catalog_url_check((const char *)ret_url->bytes + before);
	if (r != 0)
		ret_url->len = before;
	return r;
}

struct catalog_span catalog_url_core(const char *url)
{
	const char *start = url;
	size_t len;

	if (strncmp(start, "https://", 8) == 0)
		start += 8;
	else if (strncmp(start, "http://", 7) == 0)
		start += 7;
	if (start > url && strncmp(start, "www.", 4) == 0)
		start += 4;
	len = strlen(start);
	while (len > 0 && (start[len - 1] == '/' || start[len - 1] == '#'))
		len--;
	return (struct catalog_span){(const uint8_t *)start, len};
}

struct catalog_span catalog_url_tail(const char *text, size_t len)
{
	const char *part, *end;

	if (len < 4 || catalog_scan_find(text, len, "://") == NULL)
		return (struct catalog_span){(const uint8_t *)text, len};
	while (len > 0 && (text[len - 1] == '/' || text[len - 1] == '#'))
		len--;
	end = text + len;
	for (part = end; part > text && part[-1] != '/' && part[-1] != '#' && part[-1] != '=';)
		part--;
	return (struct catalog_span){(const uint8_t *)part, (size_t)(end - part)};
}

size_t catalog_url_segment(const char *text, char *ret_segment)
{
	return catalog_url_encode(text, strlen(text), "", ret_segment);
}

size_t catalog_url_encode(const char *text, size_t len, const char *kept, char *ret_text)
{
	char *to = ret_text;

	for (size_t i = 0; i < len; i++) {
		char c = text[i];

		if (is_alpha(c) || (c >= '0' && c <= '9') || c == '-' || c == '.' || c == '_' ||
		    c == '~' ||
		    (c != '\0' && strchr(kept, c) != NULL &&
		     (c != '%' || catalog_url_escape(text + i, len - i) >= 0))) {
			*to++ = c;
			continue;
		}
		*to++ = '%';
		*to++ = "0123456789ABCDEF"[(unsigned char)c >> 4];
		*to++ = "0123456789ABCDEF"[c & 0xf];
	}
	*to = '\0';
	return (size_t)(to - ret_text);
}

int catalog_url_append(struct catalog_buffer *out, const char *text, size_t len, const char *kept)
{
	int r = catalog_buffer_reserve(out, 3 * len + 1);

	if (r == 0)
		out->len += catalog_url_encode(text, len, kept, (char *)out->bytes + out->len);
	return r;
}

int catalog_url_append_segment(struct catalog_buffer *out, const char *text)
{
	return catalog_url_append(out, text, strlen(text), "");
}

int catalog_url_escape(const char *text, size_t len)
{
	if (len < 3 || text[0] != '%' || !isxdigit((unsigned char)text[1]) ||
	    !isxdigit((unsigned char)text[2]))
		return -1;
	return (int)strtol((const char[]){text[1], text[2], '\0'}, NULL, 16);
}

size_t catalog_url_character(const char *text, char ret_bytes[4], uint32_t *ret_character)
{
	size_t count = 0;
	int byte, len;

	while (count < 4 && (byte = catalog_url_escape(text + 3 * count, 3)) >= 0)
		ret_bytes[count++] = (char)byte;
	len = catalog_utf8_next(ret_bytes, count, ret_character);
	return len > 0 ? (size_t)len : 0;
}

size_t catalog_url_decode(const char *text, size_t len, char *ret_bytes)
{
	size_t count = 0;

	for (size_t i = 0; i < len; i++) {
		int byte = catalog_url_escape(text + i, len - i);

		ret_bytes[count++] = (char)(byte < 0 ? text[i] : byte);
		i += byte < 0 ? 0 : 2;
	}
	return count;
}

struct catalog_url_parts catalog_url_split(const char *url)
{
	const char *mark = strstr(url, "://"), *authority = mark != NULL ? mark + 3 : url;
	const char *path = authority + strcspn(authority, "/?#");
	const char *at = memrchr(authority, '@', (size_t)(path - authority));

	return (struct catalog_url_parts){authority, at != NULL ? at + 1 : authority, path,
					  path + strcspn(path, "?#")};
}

struct catalog_span catalog_url_last(const char *url, const char *separators)
{
	size_t end = strcspn(url, "?#"), start = end;

	while (start > 0 && strchr(separators, url[start - 1]) == NULL)
		start--;
	return (struct catalog_span){(const uint8_t *)url + start, end - start};
}

bool catalog_url_is_http(const char *url)
{
	return url != NULL &&
	       (strncasecmp(url, "http://", 7) == 0 || strncasecmp(url, "https://", 8) == 0);
}

bool catalog_url_is_http_or_ftp(const char *url)
{
	return catalog_url_is_http(url) || (url != NULL && strncasecmp(url, "ftp://", 6) == 0);
}

bool catalog_url_is_same(const char *a, const char *b)
{
	return catalog_span_equal(catalog_url_core(a), catalog_url_core(b));
}
