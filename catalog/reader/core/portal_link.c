#include "catalog/reader/core/portal_link.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/value_get.h"

#define NAME_BYTES_MAX 200

static const char *path_of(const char *url)
{
	return url != NULL && strstr(url, "://") != NULL ? catalog_url_split(url).path : "";
}

/* The length of url before these whole segments of its path; 0 if it lacks them. */
static int len_before(const char *url, const char *segments)
{
	const char *path = path_of(url), *end = path + strcspn(path, "?#");

	for (const char *at = path; (at = strcasestr(at, segments)) != NULL && at < end; at++)
		if (strchr("/?.", at[strlen(segments)]) != NULL)
			return (int)(at - url);
	return 0;
}

/* The length of url without a final slash; 0 if it names a file or has a query. */
static int len_of_root(const char *url)
{
	const char *path = path_of(url), *dot = strrchr(path, '.');

	if (url == NULL || url[0] == '\0' || strpbrk(path, "?#") != NULL ||
	    (dot != NULL && isalpha((unsigned char)dot[1]) && strchr(dot, '/') == NULL))
		return 0;
	return (int)strlen(url) - (url[strlen(url) - 1] == '/');
}

bool catalog_reader_portal_link_ckan(const char *base, bool is_fetched,
				     const struct catalog_value *package,
				     char ret_url[CATALOG_URL_BYTES_MAX])
{
	const char *name = catalog_value_get_text(package, "name");
	char segment[3 * NAME_BYTES_MAX + 1];
	int len = len_before(base, "/api/3/action");

	if (len == 0)
		len = len_before(base, "/api/action");
	if (len == 0 && !is_fetched)
		len = len_of_root(base);
	if (len == 0 || strlen(name) > NAME_BYTES_MAX || catalog_url_segment(name, segment) == 0)
		return false;
	len = snprintf(ret_url, CATALOG_URL_BYTES_MAX, "%.*s/dataset/%s", len, base, segment);
	return len < CATALOG_URL_BYTES_MAX && catalog_url_check(ret_url) == 0;
}

bool catalog_reader_portal_link_sdmx(const char *base, const struct catalog_value *flow,
				     char ret_url[CATALOG_URL_BYTES_MAX])
{
	const char *agency = catalog_value_get_text(flow, "agencyID");
	const char *id = catalog_value_get_text(flow, "id");
	const char *version = catalog_value_get_text(flow, "version");
	const char *external = catalog_value_get_text(flow, "structureURL");
	int len;

	if (len_before(external, "/dataflow") > 0)
		base = external;
	if ((len = len_before(base, "/structure/dataflow")) > 0) /* version 2 of the REST API */
		len = snprintf(ret_url, CATALOG_URL_BYTES_MAX, "%.*s/data/dataflow/%s/%s/%s", len,
			       base, *agency != '\0' ? agency : "*", id,
			       *version != '\0' ? version : "~");
	else if ((len = len_before(base, "/dataflow")) > 0 ||
		 (len = len_before(base, "/datastructure")) > 0 || (len = len_of_root(base)) > 0)
		len = snprintf(ret_url, CATALOG_URL_BYTES_MAX, "%.*s/data/%s,%s,%s", len, base,
			       *agency != '\0' ? agency : "all", id,
			       *version != '\0' ? version : "latest");
	return len > 0 && len < CATALOG_URL_BYTES_MAX && *id != '\0' &&
	       catalog_url_check(ret_url) == 0;
}
