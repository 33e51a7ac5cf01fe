/* catalog/model/file.h - decides which distributions are files, for `fedcat scan`, `fedcat get` and
 * the dataset page.
 *
 * The names in a downloaded folder depend on these rules, so they are a stored format
 * (docs/formats.md) and do not use the editable vocabulary of formats.
 */
#ifndef CATALOG_MODEL_FILE_H
#define CATALOG_MODEL_FILE_H

#include "catalog/base/url.h"
#include "catalog/base/value.h"

#define CATALOG_FILE_EXTENSION_MAX 10 /* characters, without the dot */

/* Classes of formats, as bits. */
enum {
	CATALOG_FILE_TABLE = 1 << 0,
	CATALOG_FILE_WORKBOOK = 1 << 1,
	CATALOG_FILE_GZIP = 1 << 2,
	CATALOG_FILE_BINARY = 1 << 3,
	CATALOG_FILE_JSON = 1 << 4,
	CATALOG_FILE_XML = 1 << 5,
	CATALOG_FILE_OTHER = 1 << 6,
	CATALOG_FILE_PAGE = 1 << 7,
	CATALOG_FILE_SERVICE = 1 << 8,
	CATALOG_FILE_DATA = CATALOG_FILE_PAGE - 1,
	CATALOG_FILE_TABULAR = CATALOG_FILE_TABLE | CATALOG_FILE_WORKBOOK,
};

/* Whether a distribution is a file that HTTP can fetch.  Access rights are not considered. */
bool catalog_file_is(const struct catalog_value *listing, const struct catalog_value *distribution);

/* The classes that a format or media type names. */
unsigned catalog_file_format_classes(const char *text);

/* The classes of the format, media type and extension of a distribution that has a URL. */
unsigned catalog_file_classes(const struct catalog_value *distribution);

/* The length of the extension of text, with its dot; 0 if it has none.  An extension consists of
 * ASCII letters and digits, with at least one letter. */
size_t catalog_file_extension_len(const char *text, size_t len);

/* Percent-decode the last segment of a URL's path, and drop what precedes an encoded slash or
 * backslash.  Returns the length. */
size_t catalog_file_segment(const char *url, char ret_segment[CATALOG_URL_BYTES_MAX]);

/* The extension, with its dot, that the format or else the media type suggests; or "". */
void catalog_file_format_extension(const struct catalog_value *distribution,
				   char ret_extension[CATALOG_FILE_EXTENSION_MAX + 2]);

/* Whether an extension, with its dot, is that of a server's script. */
bool catalog_file_is_script(const char *extension, size_t len);

#endif
