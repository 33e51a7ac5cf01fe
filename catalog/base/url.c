/* catalog/base/url.c - the grammar of RFC 3986, as far as it decides what is a URL at all. */
#include "catalog/base/url.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/scan.h"

static bool is_alpha(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

static bool is_hex(char c)
{
	return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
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
		if (text[i] == '%' && (!is_hex(text[i + 1]) || !is_hex(text[i + 2])))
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
	size_t before = ret_url->len, len, done = 0;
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
	for (size_t i = 0; i < len && r == 0; i++) {
		bool bare_percent = text[i] == '%' &&
				    !(i + 2 < len && is_hex(text[i + 1]) && is_hex(text[i + 2]));

		if (is_url_character(text[i]) && !bare_percent)
			continue;
		r = catalog_buffer_append(ret_url, text + done, i - done);
		if (r == 0)
			r = catalog_buffer_print(ret_url, "%%%02X", (unsigned char)text[i]);
		done = i + 1;
	}
	if (r == 0)
		r = catalog_buffer_append(ret_url, text + done, len - done);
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
	static const char digits[] = "0123456789ABCDEF";
	size_t len = 0;

	for (; *text != '\0'; text++) {
		if (is_alpha(*text) || (*text >= '0' && *text <= '9') ||
		    strchr("-._~", *text) != NULL) {
			ret_segment[len++] = *text;
			continue;
		}
		ret_segment[len++] = '%';
		ret_segment[len++] = digits[(unsigned char)*text >> 4];
		ret_segment[len++] = digits[*text & 0xf];
	}
	ret_segment[len] = '\0';
	return len;
}
