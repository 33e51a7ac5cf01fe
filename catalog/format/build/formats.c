#include "catalog/format/build/formats.h"

#include <errno.h>
#include <string.h>

#include "catalog/base/map.h"
#include "catalog/format/build/part.h"
#include "catalog/format/build/tree.h"
#include "catalog/base/size.h"

#define NAME_BYTES_MAX 12 /* "GeoPackage"; longer is a sentence */

static const struct catalog_reader_build_row rows[] = {
	{"accessURL", "accessURL", catalog_reader_field_url},
	{"mediaType", "mediaType", catalog_reader_field_line},
	{"format", "format", catalog_reader_field_line},
	{"byteSize", "byteSize", catalog_reader_field_bytes},
};

/* "text/csv" is a media type, "CSV" a format, "1 file, 20 p." neither. */
static const char *key_of(const char *text)
{
	if (text == NULL || strpbrk(text, " ,;:\n") != NULL)
		return NULL;
	if (strchr(text, '/') != NULL)
		return "mediaType";
	return strlen(text) <= NAME_BYTES_MAX && strpbrk(text, "0123456789") != text ? "format"
										     : NULL;
}

static void put_one(struct catalog_reader_build *build, const char *key,
		    const struct catalog_value *format, const struct catalog_value *size)
{
	const struct catalog_reader_build_target target = {build->listing, "", "distribution",
							   "format"};
	const struct catalog_value *page = catalog_value_get(build->listing, "landingPage");
	struct catalog_value *node = catalog_map_check(&build->error, catalog_value_new_map());
	char room[32];
	const char *text = size == NULL ? NULL : catalog_reader_build_text(size, room);
	int64_t bytes;
	bool changed;

	catalog_reader_tree_set(build, node, "accessURL", catalog_value_clone(page));
	catalog_reader_tree_set(build, node, key, catalog_value_clone(format));
	if (text != NULL && catalog_size_read(text, &bytes, &changed) == 0)
		catalog_reader_tree_set(build, node, "byteSize", catalog_value_new_int(bytes));
	else if (size != NULL)
		catalog_reader_tree_keep(build, build->listing, "size", size);
	if (build->error == 0)
		catalog_reader_part_each(build, &target, node, rows, sizeof rows / sizeof *rows);
	catalog_value_free(node);
}

void catalog_reader_formats_put(struct catalog_reader_build *build,
				const struct catalog_value *formats,
				const struct catalog_value *sizes)
{
	bool may = catalog_value_get(build->listing, "landingPage") != NULL &&
		   catalog_value_get(build->listing, "distribution") == NULL;
	bool is_one =
		catalog_reader_build_count(formats) == 1 && catalog_reader_build_count(sizes) == 1;
	bool has_size = false;

	for (size_t i = 0; i < catalog_reader_build_count(formats) && build->error == 0; i++) {
		const struct catalog_value *format = catalog_reader_build_at(formats, i);
		char room[32];
		const char *key = may ? key_of(catalog_reader_build_text(format, room)) : NULL;

		if (key == NULL) {
			catalog_reader_tree_keep(build, build->listing, "format", format);
			continue;
		}
		put_one(build, key, format, is_one ? catalog_reader_build_at(sizes, 0) : NULL);
		has_size = is_one;
	}
	if (sizes != NULL && !has_size)
		catalog_reader_tree_keep(build, build->listing, "size", sizes);
}
