#include "catalog/reader/xml/download.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "catalog/base/count.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/tree.h"
#include "catalog/reader/xml/iso_online.h"

#define COMPARED_MAX 100 /* distributions in which a repeated link is looked for */

static const struct catalog_reader_build_row rows[] = {
	{"accessURL", "accessURL", catalog_reader_field_url},
	{"downloadURL", "downloadURL", catalog_reader_field_url},
	{"title", "title", catalog_reader_field_title},
	{"description", "description", catalog_reader_field_text},
	{"format", "format", catalog_reader_field_line},
	{"mediaType", "mediaType", catalog_reader_field_line},
	{"byteSize", "byteSize", catalog_reader_field_bytes},
};

static const char *url_of(const struct catalog_value *link)
{
	const char *url = catalog_value_text(catalog_value_get(link, "accessURL"));

	return url != NULL ? url : catalog_value_text(catalog_value_get(link, "downloadURL"));
}

/* Add link to an earlier distribution that has the same URL and nothing else.
 * Returns whether there is one. */
static bool merge(struct catalog_reader_build *build, const struct catalog_value *link)
{
	const struct catalog_value *files = catalog_value_get(build->listing, "distribution");

	for (size_t i = 0; i < catalog_value_count(files) && i < COMPARED_MAX; i++) {
		/* The listing is ours to change. */
		struct catalog_value *file =
			(struct catalog_value *)(uintptr_t)catalog_value_at(files, i, NULL);
		char path[CATALOG_READER_BUILD_PATH_BYTES];

		if (catalog_value_count(file) != 1 || url_of(file) == NULL ||
		    strcmp(url_of(file), url_of(link)) != 0)
			continue;
		(void)snprintf(path, sizeof path, "/distribution/%zu", i); /* it fits */
		catalog_reader_build_object(build, rows, COUNT(rows), link, file, path);
		return true;
	}
	return false;
}

void catalog_reader_download_put(struct catalog_reader_build *build, struct catalog_value *link)
{
	const struct catalog_reader_build_target target = {build->listing, "", "distribution",
							   "distribution"};
	const char *url = url_of(link), *request, *service, *format;
	char room[32];

	if (url == NULL) {
		build->error = -ENOMEM;
		catalog_value_free(link);
		return;
	}
	request = strcasestr(url, "?service=");
	if (request == NULL)
		request = strcasestr(url, "&service=");
	service = request == NULL ? NULL : catalog_reader_iso_online_service(request + 1);
	format = catalog_reader_build_text(catalog_value_get(link, "format"), room);
	if (format != NULL && strchr(format, '/') != NULL && strchr(format, ' ') == NULL &&
	    format[0] >= 'a' && format[0] <= 'z')
		catalog_reader_tree_set(build, link, "mediaType",
					catalog_value_take(link, "format"));
	if (service != NULL) {
		catalog_reader_tree_set(build, link, "accessURL",
					catalog_value_take(link, "downloadURL"));
		if (catalog_value_get(link, "format") == NULL)
			catalog_reader_tree_set(build, link, "format",
						catalog_value_new_string(service));
	}
	if (build->error == 0 && !merge(build, link))
		catalog_reader_part_each(build, &target, link, rows, COUNT(rows));
	catalog_value_free(link);
}
