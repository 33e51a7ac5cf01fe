#include "catalog/format/build/link_format.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "catalog/base/count.h"
#include "catalog/base/span.h"
#include "catalog/base/url.h"
#include "catalog/base/wordlist.h"
#include "catalog/vocabulary/fold.h"
#include "catalog/vocabulary/format.h"

#define EXTENSION_BYTES 12

extern const struct catalog_wordlist catalog_list_formats;

/* Write the extension of the path of a URL, or "". */
static void find_extension(const char *url, char ret_extension[EXTENSION_BYTES])
{
	const char *path = strstr(url, "://") == NULL ? url : catalog_url_split(url).path;
	size_t len = strcspn(path, "?#;");
	const char *dot = memrchr(path, '.', len);

	len = dot == NULL ? 0 : (size_t)(path + len - dot) - 1;
	ret_extension[0] = '\0';
	if (len > 0 && len < EXTENSION_BYTES && memchr(dot, '/', len + 1) == NULL)
		snprintf(ret_extension, EXTENSION_BYTES, "%.*s", (int)len, dot + 1);
}

static bool is_among(const char *extension, const char *const *list, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcasecmp(extension, list[i]) == 0)
			return true;
	return false;
}

/* Whether files of a format have the extension of another. */
static bool is_stored_as(struct catalog_span format, const char *other)
{
	static const char *const pairs[][2] = {
		{"csv", "txt"}, {"geojson", "json"}, {"geotiff", "tiff"},
		{"gml", "xml"}, {"kml", "kmz"},      {"xls", "xlsx"},
	};

	for (size_t i = 0; i < COUNT(pairs); i++)
		if (catalog_span_is(format, pairs[i][0]) && strcmp(other, pairs[i][1]) == 0)
			return true;
	return catalog_span_is(format, other);
}

enum catalog_reader_link_format catalog_reader_link_format_compare(const char *url,
								   const char *name)
{
	static const char *const archives[] = {"7z", "bz2", "gz", "rar", "tar", "tgz", "xz", "zip"};
	static const char *const scripts[] = {"asp", "aspx", "jsp", "php"};
	struct catalog_span formats[CATALOG_FORMAT_NAMES_MAX];
	size_t count = catalog_format_find_all(name, strlen(name), formats);
	char extension[EXTENSION_BYTES];
	const char *known;

	find_extension(url, extension);
	if (is_among(extension, archives, COUNT(archives)))
		return CATALOG_READER_LINK_FORMAT_SAME;
	if (strlen(extension) >= 3 && strcasestr(name, extension) != NULL)
		return CATALOG_READER_LINK_FORMAT_SAME; /* "MapInfo TAB" */
	known = catalog_fold_concept(&catalog_list_formats, extension, strlen(extension));
	if (known == NULL || is_among(extension, scripts, COUNT(scripts)))
		return CATALOG_READER_LINK_FORMAT_UNKNOWN;
	for (size_t i = 0; i < count; i++)
		if (is_stored_as(formats[i], known))
			return CATALOG_READER_LINK_FORMAT_SAME;
	return CATALOG_READER_LINK_FORMAT_OTHER;
}
