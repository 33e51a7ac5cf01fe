#include "catalog/format/text/relative.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/url.h"

static const char space[] = " \t\r\n";

bool catalog_reader_relative_is_local(const char *text)
{
	static const char *const schemes[] = {"file:", "smb://", "cifs://", "afp://", "nfs://"};

	text += strspn(text, space);
	for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
		if (strncasecmp(text, schemes[i], strlen(schemes[i])) == 0)
			return true;
	/* A relative link may have backslashes too, but then no colon. */
	return strncmp(text, "\\\\", 2) == 0 ||
	       (strchr(text, '\\') != NULL && strcspn(text, ":") < strcspn(text, "\\/") &&
		strstr(text, "://") == NULL && strncasecmp(text, "http", 4) != 0) ||
	       ((unsigned char)((text[0] | 0x20) - 'a') < 26 && text[1] == ':' &&
		(text[2] == '\\' || text[2] == '/'));
}

bool catalog_reader_relative_is(const char *text)
{
	const char *dot = strrchr(text, '.');

	text += strspn(text, space);
	if (catalog_reader_relative_is_local(text) || strncmp(text, "//", 2) == 0 ||
	    strncmp(text, "10.", 3) == 0 || /* a DOI */
	    catalog_url_has_bare_host(text) || strchr(text, ':') != NULL ||
	    strncasecmp(text, "www.", 4) == 0 || strchr(text, '@') != NULL ||
	    strcasecmp(text, "n/a") == 0)
		return false;
	/* A path, or a file with an extension; "none" and "see our page" are neither. */
	return *text == '/' || (strchr(text, '/') != NULL && strchr(text, ' ') == NULL) ||
	       (dot != NULL && dot > text && strlen(dot) >= 3 && strlen(dot) <= 8 &&
		strpbrk(dot, space) == NULL);
}
