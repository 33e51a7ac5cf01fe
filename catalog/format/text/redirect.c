#include "catalog/format/text/redirect.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"

/* A part of the address, and what stands before and behind the one that it leads to. */
static const struct {
	const char *host, *before, *end;
} redirects[] = {
	{"://www.google.com/url?", "q=", "&"},
	{"://www.google.com/url?", "url=", "&"},
	{".safelinks.protection.outlook.com/", "url=", "&"},
	{"://urldefense.com/v3/", "__", "__;"},
};

/* Where the address in url begins that is named so: behind "?" or "&", or at once. */
static const char *find_value(const char *url, const char *before)
{
	for (const char *at = url; (at = strstr(at, before)) != NULL; at++)
		if (at == url || strchr("?&", at[-1]) != NULL)
			return at + strlen(before);
	return NULL;
}

/* Append text without the percent signs with which it was packed. */
static int append_plain(const char *text, size_t len, struct catalog_buffer *target)
{
	int r = catalog_buffer_reserve(target, len);

	if (r == 0 && memmem(text, len, "%00", 3) != NULL)
		return -ENOENT;
	if (r == 0)
		target->len += catalog_url_decode(text, len, (char *)target->bytes + target->len);
	return r == 0 ? catalog_buffer_append(target, "", 1) : r;
}

/* Append the address at which a DOI or a handle is resolved: "10.5072/x", "doi:10.5072/x",
 * "hdl:11304/x".
 */
static int append_resolved(const char *name, struct catalog_buffer *target)
{
	bool is_handle = strncasecmp(name, "hdl:", 4) == 0;
	const char *plain = name;

	if (is_handle || strncasecmp(name, "doi:", 4) == 0)
		plain += 4 + strspn(name + 4, " ");
	if ((!is_handle && strncmp(plain, "10.", 3) != 0) ||
	    plain[strspn(plain, "0123456789.")] != '/' || strpbrk(plain, " \t\r\n") != NULL)
		return -ENOENT;
	return catalog_buffer_print(target, "https://%s/%s%c",
				    is_handle ? "hdl.handle.net" : "doi.org", plain, '\0');
}

/* Append where a hyperlink of Access leads, "Wells#https://example.org/a#" or "#https://...#": no
 * address has two such signs.  Behind the second stands the fragment. */
static int append_of_access(const char *text, struct catalog_buffer *target)
{
	const char *begin = strcasestr(text, "#http");
	size_t len = begin == NULL ? 0 : strcspn(begin + 1, "#"), fragment;

	if (len == 0 || begin[1 + len] == '\0' || memmem(begin, len, "://", 3) == NULL ||
	    strpbrk(begin, " \t\r\n") != NULL)
		return -ENOENT;
	fragment = strcspn(begin + 2 + len, "#");
	len += fragment > 0 ? 1 + fragment : 0;
	return catalog_buffer_print(target, "%.*s%c", (int)len, begin + 1, '\0');
}

int catalog_reader_redirect_find(const char *url, struct catalog_buffer *ret_target)
{
	int r = append_resolved(url, ret_target);

	if (r == -ENOENT && strchr(url, '#') != NULL)
		r = append_of_access(url, ret_target);
	/* Most addresses lead nowhere else, and hold no other one. */
	if (r != -ENOENT || strncasecmp(url, "http", 4) != 0 || strcasestr(url + 4, "http") == NULL)
		return r;
	for (size_t i = 0; i < sizeof redirects / sizeof *redirects; i++) {
		const char *host = strcasestr(url, redirects[i].host);
		const char *text = host == NULL ? NULL
						: find_value(host + strlen(redirects[i].host),
							     redirects[i].before);
		const char *end = text == NULL ? NULL : strstr(text, redirects[i].end);

		size_t len = end != NULL ? (size_t)(end - text) : text != NULL ? strlen(text) : 0;

		/* A mail filter writes a star for what it keeps elsewhere. */
		if (len == 0 || strncasecmp(text, "http", 4) != 0 || memchr(text, '*', len) != NULL)
			continue;
		return append_plain(text, len, ret_target);
	}
	return -ENOENT;
}
