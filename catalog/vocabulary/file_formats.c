#include "catalog/vocabulary/file_formats.h"

#include <string.h>

#include "catalog/base/span.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/model/scanned.h"

static size_t find_stated(const struct catalog_value *map, const char *key,
			  struct catalog_span ret_names[CATALOG_FORMAT_NAMES_MAX])
{
	const char *text = catalog_value_find_text(map, key);

	return text != NULL ? catalog_format_find_all(text, strlen(text), ret_names) : 0;
}

/* The longest known ending of a path's last segment decides, so "tides.csv.gz" is csv.  A web page
 * only leads to the data, whose format is then unknown. */
static size_t find_extension(const char *url, struct catalog_span *ret_name)
{
	const char *path = catalog_url_split(url).path, *end = path + strcspn(path, "?#;");
	const char *at = end;
	size_t count = 0;

	for (int dots = 0; dots < 2 && at > path && *--at != '/';) {
		struct catalog_span name;

		if (*at != '.')
			continue;
		dots++;
		name = catalog_format_find(at + 1, (size_t)(end - at - 1));
		/* An unknown name is borrowed from the text. */
		if (name.len == 0 || (uintptr_t)name.bytes - (uintptr_t)at < (size_t)(end - at))
			break;
		*ret_name = name;
		count = !catalog_span_is(name, "html");
	}
	return count;
}

size_t catalog_file_formats(const struct catalog_value *distribution,
			    struct catalog_span ret_names[CATALOG_FILE_FORMATS_MAX])
{
	size_t count = find_stated(distribution, "format", ret_names);
	struct catalog_scanned scan;

	count += find_stated(distribution, "mediaType", ret_names + count);
	if (count == 0 && catalog_scanned_read(distribution, &scan))
		count = find_stated(scan.table, "format", ret_names);
	if (count == 0 && catalog_scanned_url(distribution) != NULL)
		count = find_extension(catalog_scanned_url(distribution), ret_names);
	return count;
}
