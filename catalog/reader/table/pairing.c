#include "catalog/reader/table/pairing.h"

#include <string.h>
#include <strings.h>

#include "catalog/base/text.h"
#include "catalog/base/url.h"
#include "catalog/base/value_get.h"
#include "catalog/format/text/separator.h"
#include "catalog/model/file.h"
#include "catalog/vocabulary/format.h"

#define JOINED_MAX 32 /* further formats of a row are not compared with its files */

/* Whether cell i has as many bars as the row's links or, without links, as another file cell. */
static bool has_equal_list(const struct catalog_reader_columns *columns,
			   const struct catalog_value *cells, size_t i, size_t bars)
{
	bool has_link = false, has_equal = false;

	for (size_t k = 0; k < columns->count; k++) {
		const struct catalog_reader_column *column = &columns->columns[k];
		char room[32];
		const char *text = catalog_reader_columns_value(columns, cells, k, room);
		bool is_link = catalog_reader_columns_is(
			column, "distribution.accessURL distribution.downloadURL");

		if (k == i || text == NULL || column->is_left_out ||
		    !(catalog_reader_put_is_of_file(column) ||
		      catalog_reader_columns_is(column, "landingPage")))
			continue;
		if (is_link && catalog_text_count(text, strlen(text), '|') == bars)
			return true;
		has_link |= is_link;
		has_equal |= catalog_text_count(text, strlen(text), '|') == bars;
	}
	return has_equal && !has_link;
}

enum catalog_reader_pairing
catalog_reader_pairing_find(const struct catalog_reader_columns *columns,
			    const struct catalog_value *cells, size_t i, const char *text)
{
	const struct catalog_reader_property *property = columns->columns[i].header.property;
	bool is_size = property->kind == CATALOG_READER_PROPERTY_SIZE, is_numbered = false;

	if (strncmp(text, "[{", 2) == 0 || /* a program's list of whole files */
	    !catalog_reader_columns_is(
		    &columns->columns[i],
		    "distribution.format distribution.mediaType distribution.byteSize"))
		return CATALOG_READER_PAIRING_PLACE;
	if (catalog_text_count(text, strlen(text), '|') > 0 &&
	    has_equal_list(columns, cells, i, catalog_text_count(text, strlen(text), '|')))
		return CATALOG_READER_PAIRING_BARS;
	/* Beside "Format 2", "Format" is the first. */
	for (size_t k = 0; k < columns->count; k++)
		is_numbered |= columns->columns[k].header.property == property &&
			       columns->columns[k].header.number > 0;
	text += catalog_reader_separator_find_outside(text, is_size ? ";|\n" : ",;|\n");
	return is_numbered && *text == '\0' ? CATALOG_READER_PAIRING_PLACE
					    : CATALOG_READER_PAIRING_LOOSE;
}

static bool is_format(const char *text, size_t len, struct catalog_span format)
{
	struct catalog_span found = catalog_format_find(text, len);

	return found.len > 0 && found.len == format.len &&
	       strncasecmp((const char *)found.bytes, (const char *)format.bytes, format.len) == 0;
}

/* Whether a file already has a format or, if it has none, its link's extension names that one. */
static bool has_format(const struct catalog_value *file, struct catalog_span format)
{
	const char *own = catalog_value_get_text(file, "format");
	const char *url = catalog_value_get_text(file, "downloadURL"), *dot;
	struct catalog_url_parts parts;

	if (own[0] == '\0')
		own = catalog_value_get_text(file, "mediaType");
	if (own[0] != '\0')
		return is_format(own, strlen(own), format);
	if (url[0] == '\0')
		url = catalog_value_get_text(file, "accessURL");
	parts = catalog_url_split(url); /* a host has no extension */
	dot = memrchr(parts.path, '.', (size_t)(parts.query - parts.path));
	return dot != NULL && memchr(dot, '/', (size_t)(parts.query - dot)) == NULL &&
	       is_format(dot + 1, (size_t)(parts.query - dot - 1), format);
}

/* Add a copy of a value to a file, or to a new one if file is NULL.  Returns that file, or NULL. */
static struct catalog_value *add_to(struct catalog_reader_dataset *dataset,
				    struct catalog_value *file, const char *key,
				    const struct catalog_value *value)
{
	const struct catalog_reader_header header = {
		.property = catalog_reader_property_named("distribution.format")};

	if (file == NULL || catalog_value_get(file, key) != NULL)
		file = catalog_reader_put_map(dataset, &header,
					      dataset->file_count - dataset->row_files +
						      dataset->row_excess);
	if (file != NULL)
		catalog_reader_put_add(dataset, file, key, catalog_value_clone(value));
	return file;
}

/* Add a format to the files of the row that have it.  Returns the last of them, or NULL. */
static struct catalog_value *join(struct catalog_reader_dataset *dataset, const char *key,
				  const struct catalog_value *value, struct catalog_span format)
{
	struct catalog_value *found = NULL;

	for (size_t i = dataset->row_files; i < dataset->file_count; i++) {
		if (!has_format(dataset->files[i], format))
			continue;
		found = dataset->files[i];
		if (catalog_value_get(found, key) == NULL)
			catalog_reader_put_add(dataset, found, key, catalog_value_clone(value));
	}
	return found;
}

/* Whether the extension of a file's link shows that it does not have a format. */
static bool contradicts(const struct catalog_value *file, const struct catalog_value *value)
{
	const char *format = catalog_value_text(value);
	unsigned own;

	if (catalog_value_get(file, "downloadURL") == NULL ||
	    catalog_value_get(file, "format") != NULL || format == NULL)
		return false;
	own = catalog_file_classes(file) &
	      (CATALOG_FILE_TABULAR | CATALOG_FILE_JSON | CATALOG_FILE_XML);
	return own != 0 && (own & catalog_file_format_classes(format)) == 0;
}

/* How many formats a value names; "CSV/JSON" is not split, but names two. */
static size_t name_formats(const struct catalog_value *value,
			   struct catalog_span names[CATALOG_FORMAT_NAMES_MAX])
{
	const char *text = catalog_value_text(value);

	return text != NULL ? catalog_format_find_all(text, strlen(text), names) : 0;
}

void catalog_reader_pairing_place(struct catalog_reader_dataset *dataset, bool is_file_row)
{
	static const char *const keys[] = {"format", "mediaType"};
	struct catalog_value *loose = dataset->parts[CATALOG_READER_PROPERTY_DISTRIBUTION];
	const struct catalog_value *size = catalog_value_get(loose, "byteSize");
	struct catalog_value *only = NULL, *download = NULL, *file;
	struct catalog_span names[CATALOG_FORMAT_NAMES_MAX];
	size_t files = dataset->file_count - dataset->row_files, links = 0, downloads = 0;
	bool has_several = false;

	if (loose == NULL)
		return;
	for (size_t i = dataset->row_files; i < dataset->file_count; i++) {
		bool is_download = catalog_value_get(dataset->files[i], "downloadURL") != NULL;

		links += is_download || catalog_value_get(dataset->files[i], "accessURL") != NULL;
		downloads += is_download;
		download = is_download ? dataset->files[i] : download;
		only = files == 1 ? dataset->files[i] : NULL;
	}
	for (size_t k = 0; k < 2; k++) {
		const struct catalog_value *values = catalog_value_get(loose, keys[k]);

		has_several |=
			catalog_reader_build_count(values) > 1 || name_formats(values, names) > 1;
	}
	/* The file that takes the row's only format, even if its link does not name that. */
	file = downloads == 1 ? download : is_file_row || links == 0 ? only : NULL;
	for (size_t k = 0; k < 2; k++) {
		const struct catalog_value *values = catalog_value_get(loose, keys[k]);

		for (size_t i = 0; i < catalog_reader_build_count(values); i++) {
			const struct catalog_value *value = catalog_reader_build_at(values, i);
			struct catalog_value *found = NULL;

			if (i < JOINED_MAX && name_formats(value, names) == 1)
				found = join(dataset, keys[k], value, names[0]);
			if (has_several || (!is_file_row && contradicts(file, value)))
				file = NULL;
			if (found == NULL)
				found = add_to(dataset, file, keys[k], value);
			only = file = found;
		}
	}
	if (size != NULL)
		(void)add_to(dataset, has_several || links > 1 ? NULL : only, "byteSize", size);
	catalog_value_free(loose);
	dataset->parts[CATALOG_READER_PROPERTY_DISTRIBUTION] = NULL;
}
